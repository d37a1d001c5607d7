"""Every `/wg` line in the guides works, in a club and in a coalition.

If the name of its page or its heading has one of these two words, it is tried only there.
"""

import re
from collections.abc import Iterator
from datetime import date, timedelta
from pathlib import Path

import pytest

from adapters.clock import list_occurrences
from adapters.program.setup_community import NewCommunity
from bot.args import Args, split_command
from bot.domain.people.people import IdentityKey, Platform
from bot.meetings.calendar import plan_calendar
from bot.requests import ConversationKey, Reply, Request
from bot.sources import Sent
from tests.crowd.screens import read_view
from tests.rigs.club import Club
from tests.rigs.office import Office, as_form, read_untouched
from tests.rigs.server import ROOT

pytestmark = pytest.mark.slow

KINDS = ("club", "coalition")
GUIDES = (
    "members",
    "leads",
    "voting",
    "club",
    "club-evening",
    "coalition",
    "polls",
    "meeting",
    "reminders",
    "secretariat",
    "deployment",
    "commands",
)
MISUNDERSTOOD = re.compile(r"What would you like to do|post this|No options are available", re.IGNORECASE)


def list_examples() -> Iterator[tuple[str, str, str]]:
    for page in (ROOT / "README.md", *(ROOT / "docs" / f"{name}.md" for name in GUIDES)):
        for section in page.read_text("utf-8").split("\n## "):
            heading = f"{page.stem} {section.splitlines()[0]}"
            kinds = [kind for kind in KINDS if kind in heading] or KINDS
            for line in re.findall(r"(?m)(?:^|`)/wg ([^`\n]+)", section):
                yield from ((kind, page.stem, line) for kind in kinds)


@pytest.fixture(scope="module")
def club_file(tmp_path_factory: pytest.TempPathFactory) -> str:
    source = NewCommunity("Elm Street", "people", "monthly").format_file(date(2026, 9, 15))
    path = tmp_path_factory.mktemp("manual") / "community.yaml"
    path.write_text(source.replace("groups:\n", "groups:\n  training: {name: Training}\n"), "utf-8")
    return str(path)


def types(office: Office, line: str) -> Reply:
    """The reply to Sam's slash command in a channel."""
    sender = IdentityKey(Platform.WEB, "web", "Sam")
    channel = ConversationKey(Platform.WEB, "web", "general", personal=False)
    office.now += timedelta(seconds=1)
    return office.replies(
        Request(str(office.now), sender, channel, *split_command(line), source=Sent(is_addressed=True))
    )


def prepare(office: Office) -> None:
    """Sam is the secretary and leads Training. There is an update, a series of calls and an open vote."""
    office.do(lambda tx: plan_calendar(tx, list_occurrences))
    if isinstance(office, Club):
        office.member("Sam", "secretary")
        office.does("Sam", "role training Sam as lead")
    else:
        office.add_voting_lead("Sam", "secretary")
    office.members("Ana Reyes", "Jo")
    for name in ("Ana Reyes", "Jo"):
        office.does(name, "join training")
    office.does("Sam", "update training: We have a room.")
    office.does("Sam", "call training every Thursday 15:00 https://meet.example.org/old")
    office.does("Sam", "motion training “Adopt the plan?”")
    office.does("Sam", "open 1")


def elect_treasurer(office: Office) -> None:
    fields = read_untouched(as_form(office.chats_form("Sam", "election new"))) | {
        "office": "Treasurer",
        "when": "now",
    }
    office.agrees("Sam", office.asks("Sam", "elect", Args.from_form(fields)))
    office.does("Jo", "nominate 1 me")
    office.does("Sam", "close-nominations 1")
    office.ticks()
    assert "Jo · Treasurer" in read_view(types(office, "people").view)


def hold_meeting(office: Office, *, is_over: bool) -> None:
    office.now = office.do(lambda tx: tx.meetings.current_or_next().starts_at)
    office.chats(
        "Sam", next(one for one in office.chats("Sam", "agenda").buttons if one.label == "Next item")
    )
    if is_over:
        office.does("Sam", "end-meeting 1")
        office.does("Sam", "note 1 draft")


@pytest.mark.parametrize(("kind", "page", "line"), dict.fromkeys(list_examples()))
def test_an_example_is_understood_and_accepted(
    tmp_path: Path, club_file: str, kind: str, page: str, line: str
) -> None:
    with Club(tmp_path, file=club_file) if kind == "club" else Office(tmp_path) as office:
        prepare(office)
        if page == "club":
            elect_treasurer(office)
        if page in {"members", "polls"}:
            types(office, "poll Lunch? Pizza, Curry")
        if page == "secretariat":
            office.do(lambda tx: tx.files.attach("update:1", tx.files.add(1, "room.jpg").id))
        if page == "club-evening" or line == "minutes":
            hold_meeting(office, is_over=line == "minutes")

        reply = types(office, line)

    assert not reply.refused, read_view(reply.view)
    assert not MISUNDERSTOOD.search(reply.view.title)
