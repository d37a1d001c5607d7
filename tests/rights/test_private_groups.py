"""No command, route or kind of message shows a private group's texts to somebody outside it.

The cases come from the registries, so a new command, route or kind is tried too.
"""

from collections import defaultdict
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace
from functools import partial
from http import HTTPStatus
from itertools import product
from unittest.mock import Mock

import pytest

from bot.prompts import kinds
from bot.votes.restoring import begin_epoch
from store.engine.backup import back_up
from store.engine.restoring import restore_into
from tests.rights import contents as c
from tests.rights.sweeping import REQUESTS, ask, draw_messages, fill_in_request, list_arguments
from tests.rights.web_client import UNLIMITED, WebReader
from tests.rights.web_world import NAMES, WebWorld
from tests.rigs.office import REGISTRY, Office, find_group

pytestmark = [pytest.mark.slow, pytest.mark.timeout(900)]

REPLY = "Karl is in arrears"
ACTION = "Warn the tenant of plot nine"
ANNOUNCEMENT = "The lock has a new code"
MARKED = (
    c.CLOSED_GROUP_VOTE, c.OPEN_GROUP_VOTE, c.LEADS_DRAFT, c.ORPHANED_DRAFT, c.COMMENT, c.UPDATE, c.POLL,
    c.HIDDEN_UPDATE, c.REPORT_DRAFT, c.CALL, c.FILE_NAME, c.FILE, c.REPLYS_FILE_NAME, c.REPLYS_FILE, REPLY,
    ACTION, ANNOUNCEMENT, c.POLL_OPTION,
)  # fmt: skip
FAILURE = "Something went wrong"


@pytest.fixture(scope="module", params=["sqlite", pytest.param("postgres", marks=pytest.mark.lab)])
def private(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[WebWorld]:
    """The world of the routes, in which Training has become private."""
    folder = tmp_path_factory.mktemp("private")
    with Office(folder) as office:
        world = WebWorld(office)
        world.build()
        office.does(NAMES["lead"], f"reply update {world.places['update']} {REPLY}")
        office.does(NAMES["lead"], f"action “{ACTION}” “{NAMES['group-member']}” 2027-06-01")
        office.confirms(NAMES["lead"], f"announce training: {ANNOUNCEMENT}")
        office.do(lambda tx: tx.groups.set_private(find_group(tx).id, is_private=True))
        if request.param == "sqlite":
            yield world
            return
    # The world's story knows its numbers, and PostgreSQL would skip those of previews. So it gets a copy.
    url = request.getfixturevalue("postgres_server").create()
    back_up(office.url, folder / "backup", progress=Mock())
    with (
        restore_into(url, folder / "backup", replace=False, progress=Mock()),
        Office(folder, url=url) as copy,
    ):
        copy.now = office.now
        copy.do(begin_epoch)
        restored = replace(world, office=copy)
        restored.renew_credentials()
        yield restored


def show_commands(world: WebWorld, reader: str) -> Iterator[tuple[str, object]]:
    for command in REGISTRY.commands.values():
        for args, in_chat in product(list_arguments(command), (False, True) if command.reads else (False,)):
            yield f"command {command.name}", ask(world, reader, command.name, args, in_chat=in_chat)


def show_messages(world: WebWorld, reader: str) -> Iterator[tuple[str, object]]:
    for name in kinds.KINDS_BY_NAME:
        # Some kinds cannot be drawn from invented data, whether or not the group is private.
        with suppress(AssertionError, ValueError):
            yield f"message {name}", world.office.do(partial(draw_messages, reader=reader, name=name))


def show_routes(world: WebWorld, reader: str) -> Iterator[tuple[str, object]]:
    with pytest.MonkeyPatch.context() as patch:  # the web reads its limits when it starts
        patch.setattr("adapters.web.api.routes.TOKEN_RATE_LIMIT", UNLIMITED)
        patch.setattr("adapters.web.api.routes.IP_RATE_LIMIT", UNLIMITED)
        client = WebReader(world.office)
    for name, request in REQUESTS.items():
        if request.method == "GET":
            outcome = client.send(fill_in_request(request, world, reader), world.readers[reader], "members")
            yield name, FAILURE if HTTPStatus.INTERNAL_SERVER_ERROR in outcome.statuses else outcome.text
    client.close()


def find_marked(world: WebWorld, reader: str) -> dict[str, set[str]]:
    """The marked texts that the reader can see, by the place that shows them. A failure counts as one."""
    sweeps = (show_commands, show_messages, show_routes) if reader in NAMES else (show_routes,)
    found = defaultdict(set)
    reads_common_file = False
    for sweep in sweeps:
        for place, shown in sweep(world, reader):
            text = repr(shown)
            reads_common_file |= c.SHARED_FILE in text
            for words in filter(text.__contains__, (*MARKED, FAILURE)):
                found[place].add(words)
    assert reads_common_file, "the reader is not signed in, so the sweep of the routes proves nothing"
    return dict(found)


@pytest.mark.parametrize("reader", ["member", "secretary", "members-token"])
def test_outsiders_see_nothing(private: WebWorld, reader: str) -> None:
    assert find_marked(private, reader) == {}


def test_the_lead_finds_every_text(private: WebWorld) -> None:
    seen = set().union(*find_marked(private, "lead").values())

    assert seen == set(MARKED) - {c.HIDDEN_UPDATE}


@pytest.mark.parametrize(
    "line", ["update training: Hello", "output training “Guide” https://example.org/guide"]
)
def test_an_outside_secretary_changes_nothing_in_it(private: WebWorld, line: str) -> None:
    assert "Training is a private group" in private.office.says(NAMES["secretary"], line)
