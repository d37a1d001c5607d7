"""What a community of people reads in all its commands, messages and pages, and what others learn of it."""

import json
import re
from collections.abc import Iterable, Iterator, Mapping
from contextlib import closing
from pathlib import Path

import pytest
from sqlalchemy import select

from adapters.formats.record import files
from adapters.text.catalogues import list_shipped_languages
from bot.args import Args, split_command
from bot.commands.params import format_example
from bot.domain.expecting import expect
from bot.domain.people.retention import ERASURE_DELAY
from bot.views import Button, Card
from manifest import verify
from store.schema.record import events
from tests.people.club_life import (
    GUEST,
    LEAD,
    MEMBER,
    NAMES,
    OBJECTOR,
    SECRETARY,
    LivelyClub,
    list_page_lines,
)
from tests.people.foreign_words import OF_MANDATES, OF_ORGANISATIONS, OF_PROCEDURE, OF_UNUSED, OF_WAITING
from tests.people.new_club import WEEKS, NewClub
from tests.rights.web_client import Request, WebClient, list_routes
from tests.rights.web_world import Credentials
from tests.rigs.finding import find_in
from tests.rigs.office import REGISTRY, WORDS

pytestmark = pytest.mark.slow

READERS = (MEMBER, LEAD, SECRETARY, GUEST)
DOUBLED = re.compile(rf"({'|'.join(NAMES)}).*\1")
CHAIR = re.compile(r"(Chair|Presidencia|Présidence)\W+[^.]+\.")
"""In the head of the minutes. One person may chair a meeting and take its minutes."""
NO_PAGE = re.compile(
    r"/(static|api|demo|slack|chat/events)\b|\.(pdf|docx|zip|json|ics|py|csv)$|press=|my-data\."
)
FOR_CHECKING = re.compile(r"^/(record|receipts|votes|drafts|my-data)|/downloads$|: result ")
"""The places that show codes: a vote's page and result, the record, and downloads."""
LINK = re.compile(r'href="(/[^"#]*)')


@pytest.fixture
def club(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[LivelyClub]:
    with LivelyClub(tmp_path, getattr(request, "param", "en")) as club:
        club.live()
        yield club


def list_faults(lines: Mapping[str, str]) -> list[str]:
    patterns = (OF_ORGANISATIONS, OF_MANDATES, OF_WAITING)
    return [
        f"{line} <- {where}"
        for line, where in lines.items()
        if any(pattern.search(line) for pattern in patterns) or DOUBLED.search(CHAIR.sub("", line))
    ]


def try_every_command(club: LivelyClub, language: str, readers: Iterable[str] = READERS) -> None:
    """Types each command that the help lists, alone and as in its example, and presses what it offers."""
    club.save()
    community = club.do(lambda tx: tx.community)
    l10n = WORDS(language).fit(community)
    shown = {line.partition(": ")[0] for line in read_help(club)}
    listed = [c for c in REGISTRY.commands.values() if l10n.name("verb", c.name).casefold() in shown]
    assert len(listed) > 70
    examples = [format_example(l10n, c, community).replace("12", str(club.open_vote)) for c in listed]
    for command in listed:
        club.says(MEMBER, f"help {command.name}")
    for reader in readers:
        pressed: set[tuple[str, tuple[str, ...]]] = set()
        for text in (*(command.name for command in listed), *examples):
            view = club.asks(reader, *split_command(text)).view
            press_new(club, reader, view.buttons if isinstance(view, Card) else (), pressed)
            club.rewind()


def read_help(club: LivelyClub) -> list[str]:
    for button in club.chats(MEMBER, "help all").buttons:
        club.asks(MEMBER, button.command, Args.from_button(*button.args))
    return [line for line, where in club.lines.items() if "help all" in where]


def press_new(
    club: LivelyClub, reader: str, buttons: Iterable[Button], pressed: set[tuple[str, tuple[str, ...]]]
) -> None:
    for button in buttons:
        if button.command in REGISTRY.commands and (button.command, button.args) not in pressed:
            pressed.add((button.command, button.args))
            club.asks(reader, button.command, Args.from_button(*button.args))


def read_pages(client: WebClient, reader: Credentials) -> dict[str, str]:
    """Every page that the reader can open, by its address: those of the routes, and all that they link to."""
    paths = (route.path for route in list_routes(client.webs["public"]) if "GET" in (route.methods or ()))
    waiting = [re.sub(r"\{\w+:int\}", "1", path) for path in paths]
    pages: dict[str, str] = {}
    while waiting:
        address = waiting.pop()
        if address not in pages and "{" not in address and not NO_PAGE.search(address):
            outcome = client.send(Request("GET", address), reader, "public")
            assert outcome.statuses[-1] < 500, address
            pages[address] = outcome.text
            waiting += LINK.findall(outcome.text)
    return pages


@pytest.mark.timeout(600)  # every command and every page, for four readers
@pytest.mark.parametrize(
    ("club", "language"), [(code, code) for code in list_shipped_languages()], indirect=["club"]
)
def test_nobody_reads_of_organisations_or_a_name_twice(club: LivelyClub, language: str) -> None:
    readers = {name: club.sign_in(name) for name in READERS}
    try_every_command(club, language)
    lines = club.list_read()
    with closing(WebClient(club)) as client:
        for name, reader in readers.items():
            for address, page in read_pages(client, reader).items():
                shown = page.splitlines() if address.endswith(".md") else list_page_lines(page)
                lines |= dict.fromkeys(shown, f"{name}: {address}")

    assert len({sent.card.title for sent in club.platform.sent}) > 20
    faults = list_faults(lines)
    assert not faults, "\n".join(faults)


@pytest.mark.timeout(600)
def test_a_new_club_is_quiet_and_reads_of_nothing_that_it_does_not_use(tmp_path: Path) -> None:
    with NewClub(tmp_path) as club:
        club.live()
        to_secretary = [sent.card.title for sent in club.platform.sent if sent.user == SECRETARY]
        published = club.do(lambda tx: [minutes.number for minutes in tx.minutes.list_latest()])
        reader = club.sign_in(SECRETARY)
        try_every_command(club, "en", (MEMBER, LEAD, SECRETARY))
        lines = club.list_read()
        with closing(WebClient(club)) as client:
            for address, page in read_pages(client, reader).items():
                lines |= dict.fromkeys(list_page_lines(page), address)

    faults = [
        f"{line} <- {where}"
        for line, where in lines.items()
        if OF_UNUSED.search(line) or (OF_PROCEDURE.search(line) and not FOR_CHECKING.search(where))
    ]
    assert not faults, "\n".join(faults)
    reminder_count = to_secretary.count("The members’ meeting is tomorrow")
    assert reminder_count == 3
    assert WEEKS < len(to_secretary) - reminder_count <= 1.75 * WEEKS, to_secretary
    assert not [title for title in to_secretary if title.endswith(("are ready", "have been published"))]
    assert len([number for number in published if number]) == 2


def test_visitors_and_other_tools_get_no_names(club: LivelyClub) -> None:
    token = find_in(club.does(SECRETARY, "token “Website” as members"), r"plenary_[\w-]+")
    member = club.sign_in(MEMBER)
    with closing(WebClient(club)) as client:
        seen = read_pages(client, Credentials())
        for resource in ("groups", "meetings", "updates", "decisions", "results"):
            address = f"/api/v1/{resource}"
            seen[address] = client.send(Request("GET", address), Credentials(token=token), "public").text
        minutes = client.send(Request("GET", "/notes/1"), member, "public").text

    assert "Veto of a member: “We need it.”" in list_page_lines(seen["/notes/1"])
    assert "Vetoed by a member: “We need it.”" in list_page_lines(seen["/votes/4"])
    assert "The lathe is repaired." in seen["/api/v1/updates"]
    assert [(address, name) for address, text in seen.items() for name in NAMES if name in text] == []
    lines = list_page_lines(minutes)
    assert f"Veto of {OBJECTOR}: “We need it.”" in lines
    assert any(line.startswith("In the room") and OBJECTOR in line for line in lines)


def export_record(club: LivelyClub) -> files.Files:
    signer = club.seals.signer
    record = club.do(
        lambda tx: files.write_record(tx, expect(files.find_export_scope(tx, "community")), signer.public_key)
    )
    return files.sign_files(record, signer)


def test_the_record_holds_after_a_voter_is_erased_and_nothing_names_them(club: LivelyClub) -> None:
    before = export_record(club)
    logged = json.dumps(club.do(lambda tx: [str(row) for row in tx._sql.execute(select(events))]))
    for name in (MEMBER, OBJECTOR):
        club.acts(name, "forget me yes")
    club.now += ERASURE_DELAY
    club.fire()
    club.forget()
    club.ticks()
    after = export_record(club)
    secretary = club.sign_in(SECRETARY)
    with closing(WebClient(club)) as client:
        pages = read_pages(client, secretary)
    pages |= {name: content.decode() for name, content in after.items()}

    assert [name for name in NAMES if name in logged] == []
    assert MEMBER.encode() in before["ballots.csv"]
    for record, votes in map(verify.check, (before, after)):
        assert record.wrong == []
        assert len(votes) == 6
    assert [place for place, text in pages.items() if MEMBER in text or OBJECTOR in text] == []
