"""A sentence after `invite` adds no member, who would count towards the quorum."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.rigs.makers import Makers


@pytest.fixture
def club(tmp_path: Path) -> Iterator[Makers]:
    with Makers(tmp_path) as club:
        assert isinstance(club, Makers)
        club.does("Sam", "new group “Choir” purpose “Sings” with Ana")
        yield club


def list_names(club: Makers) -> set[str]:
    return club.do(lambda tx: {member.name for member in tx.people.list_all_confirmed()})


@pytest.mark.parametrize("words", ["Ben to the meeting", "Ben to Choir", "my sister"])
def test_a_sentence_is_no_name(club: Makers, words: str) -> None:
    before = list_names(club)

    refusal = club.types("Sam", f"invite {words}")

    assert refusal.title.endswith("was not recognised")
    assert words in refusal.buttons[0].args
    assert list_names(club) == before


@pytest.mark.parametrize("name", ["Maria de la Cruz", "maud lee", "“maria de la cruz”"])
def test_a_name_may_have_small_words(club: Makers, name: str) -> None:
    club.does("Sam", f"invite {name}")

    assert name.strip("“”") in list_names(club)
