"""One community for all lines of a module. Typing there changes nothing."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.rigs.office import Office
from tests.typed.slash import prepare_team
from tests.typed.stage import Stage, prepare_office, show_first_vote


@pytest.fixture(scope="module")
def stage(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Stage]:
    stage = Stage(tmp_path_factory.mktemp("typed"))
    with stage.office:
        yield stage


@pytest.fixture
def prepared(tmp_path: Path) -> Iterator[Office]:
    """The office of the stage, in which lines have their effect."""
    with prepare_office(tmp_path) as office:
        yield office


@pytest.fixture(scope="module")
def prepared_team(tmp_path_factory: pytest.TempPathFactory) -> Office:
    with prepare_team(tmp_path_factory.mktemp("team")) as office:
        return office


@pytest.fixture
def team(prepared_team: Office, tmp_path: Path) -> Iterator[Office]:
    """A copy of the community of `prepare_team`, in which lines have their effect."""
    with prepared_team.copy_to(tmp_path) as office:
        yield office


@pytest.fixture(scope="module")
def vote_in_channel(stage: Stage) -> None:
    stage.office.do(show_first_vote)


@pytest.fixture
def closable_votes(monkeypatch: pytest.MonkeyPatch) -> None:
    """Lets the stage's votes close early. Otherwise no answer would offer to close them."""
    monkeypatch.setattr("bot.votes.commands.closing.may_close_early", lambda *_: True)
