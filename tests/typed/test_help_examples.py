"""Every line that the help offers to copy works for its reader, in the state that the community is in."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from itertools import product
from pathlib import Path

import pytest

from bot.domain.expecting import expect
from bot.home.grammar import NOUNS
from bot.home.listed_commands import is_listed
from bot.views import Button, Text, Typed
from tests.crowd.screens import read_view
from tests.rigs.makers import Makers
from tests.rigs.office import REGISTRY, WORDS, Office, as_card
from tests.typed.slash import CHANNEL, prepare_team, slash

pytestmark = pytest.mark.slow

HELPS = ("help", "help my-role", *(f"{noun} help" for noun in NOUNS))


def prepare_new_club(folder: Path) -> Office:
    club = Makers(folder)
    club.member("Mia")
    return club


def prepare_club(folder: Path) -> Office:
    """Sam is the secretary, Lea leads Training, and Mia is in it."""
    club = Makers(folder)
    club.member("Mia")
    club.member("Lea")
    for name in ("Training", "Choir"):
        club.does("Sam", f"new group {name} purpose “Meets” with Lea")
    club.does("Mia", "join training")
    club.does("Sam", "item “New roof”")
    club.does("Sam", "action “Share the list” “Mia” 2026-10-01")
    club.does("Lea", "call training 2026-09-03 15:00")
    club.open_motion("Lea", "training “Adopt the plan?”")
    club.call("Treasurer", "Ana", when=1)
    club.chats("Mia", "update training: The course is confirmed", CHANNEL)
    club.chats("Mia", "poll Tea? Green, Black", CHANNEL)
    return club


def prepare_club_in_meeting(folder: Path) -> Makers:
    club = Makers(folder)
    club.member("Mia")
    club.go_to(club.meeting.starts_at)
    club.later(minutes=10)
    club.does("Sam", "attendance 1 Sam, Ana, Ben, Mia in")
    return club


def prepare_club_after_meeting(folder: Path) -> Office:
    club = prepare_club_in_meeting(folder)
    club.later(hours=1)
    club.does("Sam", "end-meeting 1")
    club.later(days=1)
    return club


def list_examples(office: Office, name: str, line: str) -> Iterator[str]:
    for part in as_card(slash(office, name, line).reply.view).body:
        if isinstance(part, Text):
            yield from (span.text for span in part.spans if isinstance(span, Typed))


@pytest.mark.parametrize(
    ("prepare", "name", "language"),
    [
        *product(
            (prepare_new_club, prepare_club_in_meeting, prepare_club_after_meeting), ("Mia", "Sam"), ("en",)
        ),
        *product((prepare_club,), ("Mia", "Lea", "Sam"), ("en",)),
        *product((prepare_team,), ("Mia", "Lea", "Sam"), ("en", "fr", "es")),
    ],
)
def test_no_example_is_refused(
    tmp_path: Path, prepare: Callable[[Path], Office], name: str, language: str
) -> None:
    refused = {}
    with prepare(tmp_path) as office:
        office.chats(name, "me")
        office.do(lambda tx: tx.people.set(tx.people.find_by_name(name)[0].id, language=language))
        assert WORDS(language).name("noun", "poll") in slash(office, name, "poll help").reply.view.title
        for topic in HELPS:
            for line in list_examples(office, name, topic):
                typed = slash(office, name, line)
                if typed.reply.refused or not typed.command:
                    refused[line] = read_view(typed.reply.view)

    assert refused == {}


def test_a_new_club_has_no_group_to_close(tmp_path: Path) -> None:
    with prepare_new_club(tmp_path) as club:
        club.chats("Sam", "me")
        shown = read_view(slash(club, "Sam", "group help").reply.view)

    assert "group close" not in shown
    assert "Not available right now: edit, close" in shown


def test_examples_have_real_names_and_numbers(tmp_path: Path) -> None:
    with prepare_club(tmp_path) as club:
        club.chats("Sam", "me")
        lines = {
            line for name in ("Mia", "Sam") for topic in HELPS for line in list_examples(club, name, topic)
        }

    assert lines >= {"vote 1 yes", "update show 1", "update edit 1", "poll close 1", "group close training"}


def test_the_example_of_a_command_has_the_number_of_the_coming_meeting(tmp_path: Path) -> None:
    with prepare_club_after_meeting(tmp_path) as club:
        club.chats("Mia", "me")
        coming = expect(club.do(lambda tx: tx.meetings.current_or_next()))

        shown = read_view(slash(club, "Mia", "help attend").reply.view)

        assert coming.id != 1
        assert f"attend {coming.id} online" in shown
        assert "Replace the values in the example with your own." in shown
        assert not slash(club, "Mia", f"attend {coming.id} online").reply.refused


@pytest.mark.parametrize("name", ["Mia", "Sam"])
def test_every_command_has_help_with_an_example(tmp_path: Path, name: str) -> None:
    with prepare_club(tmp_path) as club:
        club.chats(name, "me")
        offered = club.do(lambda tx: [one.name for one in REGISTRY.commands.values() if is_listed(tx, one)])

        for command in offered:
            shown = club.chats(name, Button("Details", "help", ("command", command)))
            assert "Example" in read_view(shown), command
