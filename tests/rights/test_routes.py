"""Every route of the web gives each kind of reader what the table in `routes.py` says, and nothing more."""

from collections.abc import Iterator
from http import HTTPStatus
from unittest.mock import Mock

import pytest
from starlette.routing import Match, Route

from adapters.demo.coalition.tour import COALITION_TOUR
from adapters.demo.pages import Demo
from adapters.demo.web_stage import WebStage
from adapters.program.chat_platforms import CHAT_PLATFORMS
from adapters.web.site import BoardVisibility
from tests.rights.readers import BOARDS, READERS
from tests.rights.routes import DEMO_ROUTES, PLATFORM_ROUTES, ROWS, SECRETS, Row
from tests.rights.sweeping import REQUESTS, fill_in, fill_in_request, name_request
from tests.rights.web_client import UNLIMITED, Outcome, Request, WebClient, build_web, list_routes
from tests.rights.web_world import WebWorld

PROBES = {"GET /healthz", "GET /readyz"}
"""The server answers them before it asks the web for a route."""
BOOKKEEPING = frozenset({"identities", "questions", "writes"})
"""Even a refused request notes when an account was last used, and what the answer asks."""


@pytest.fixture(scope="module")
def client(web_world: WebWorld) -> Iterator[WebClient]:
    with pytest.MonkeyPatch.context() as patch:  # the web reads its limits when it starts
        patch.setattr("adapters.web.api.routes.TOKEN_RATE_LIMIT", UNLIMITED)
        patch.setattr("adapters.web.api.routes.IP_RATE_LIMIT", UNLIMITED)
        patch.setattr("adapters.web.pages.sign_in.LINK_RATE", UNLIMITED)
        client = WebClient(web_world.office)
    yield client
    client.close()


def name_routes(routes: list[Route]) -> set[str]:
    """Leaves out HEAD, which is answered by the same code as GET."""
    return {f"{method} {route.path}" for route in routes for method in route.methods - {"HEAD"}}


def find_route(request: Request, routes: list[Route]) -> str:
    """The name of the route that answers the request, or of the request itself if there is none."""
    path = request.address.partition("?")[0]
    for route in routes:
        match, _ = route.matches({"type": "http", "method": request.method, "path": path})
        if match is Match.FULL:
            return f"{request.method} {route.path}"
    return f"{request.method} {path}"


def test_every_route_has_a_row_and_every_row_a_route(web_world: WebWorld, client: WebClient) -> None:
    routes = list_routes(client.webs["public"])
    requests = [fill_in_request(request, web_world, "visitor") for request in REQUESTS.values()]

    with_row = {find_route(request, routes) for request in requests}
    served = name_routes(routes) | PROBES

    assert served - with_row == set(), "Add a row for each of these routes to tests/rights/routes.py."
    assert with_row - served == set(), "These rows of tests/rights/routes.py have no route."


def test_the_route_of_every_platform_is_listed() -> None:
    assert {platform.route for platform in CHAT_PLATFORMS} == set(PLATFORM_ROUTES)


def test_only_the_demonstration_has_its_routes(web_world: WebWorld, client: WebClient) -> None:
    demonstration = build_web(web_world.office, "public", Demo(COALITION_TOUR, Mock(WebStage)))
    usual = name_routes(list_routes(client.webs["public"]))

    assert name_routes(list_routes(demonstration)) - usual == DEMO_ROUTES


def choose_boards(rows: list[Row], reader: str) -> tuple[BoardVisibility, ...]:
    """All settings if the reader's rights depend on them, and otherwise the one that is harder to pass."""
    rights = [{(reader, board) in row.who for board in BOARDS} for row in rows]
    if any(len(right) > 1 for right in rights):
        return BOARDS
    return ("off",) if all(right == {True} for right in rights) else ("public",)


def check_allowed(row: Row, words: str, outcome: Outcome) -> Iterator[str]:
    if words and (words not in outcome.text or outcome.statuses[-1] != HTTPStatus.OK):
        yield f"does not get “{words}”"
    if row.table and row.table not in outcome.changed:
        yield f"does not change {row.table}"


def check_refused(row: Row, words: str, outcome: Outcome) -> Iterator[str]:
    if words and words in outcome.text:
        yield f"gets “{words}”"
    if row.table in outcome.changed:
        yield f"changes {row.table}"
    if row.refuses_others and outcome.statuses[0] == HTTPStatus.OK:
        yield "is not refused"


def check_secrets(rows: list[Row], outcome: Outcome, reader: str, board: BoardVisibility) -> Iterator[str]:
    """After a redirect, the rows of the last address count too."""
    last_rows = [row for row in ROWS if row.request.address == outcome.address]
    granted = {row.words for row in (*rows, *last_rows) if (reader, board) in row.who}
    for words, who in SECRETS.items():
        if words in outcome.text and (reader, board) not in who and words not in granted:
            yield f"gets the secret “{words}”"


def find_mistakes(
    rows: list[Row], outcome: Outcome, world: WebWorld, reader: str, board: BoardVisibility
) -> Iterator[str]:
    if max(outcome.statuses) >= HTTPStatus.INTERNAL_SERVER_ERROR:
        yield "gets an error"
    for row in rows:
        check = check_allowed if (reader, board) in row.who else check_refused
        yield from check(row, fill_in(row.words, world, reader), outcome)
    is_refused = not any((reader, board) in row.who for row in rows)
    changed = outcome.changed - BOOKKEEPING
    if is_refused and rows[0].request.method == "POST" and changed:
        yield f"is refused, but changes {', '.join(sorted(changed))}"
    yield from check_secrets(rows, outcome, reader, board)


@pytest.mark.parametrize("name", REQUESTS)
def test_each_reader_gets_what_the_table_says(web_world: WebWorld, client: WebClient, name: str) -> None:
    rows = [row for row in ROWS if name_request(row.request) == name]
    wrong = []
    for reader in READERS:
        request = fill_in_request(REQUESTS[name], web_world, reader)
        for board in choose_boards(rows, reader):
            outcome = client.send(request, web_world.readers[reader], board)
            mistakes = find_mistakes(rows, outcome, web_world, reader, board)
            wrong += [
                f"{reader} {mistake} (board {board}, statuses {outcome.statuses})" for mistake in mistakes
            ]
    assert not wrong, "\n".join(wrong)
