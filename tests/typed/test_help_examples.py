"""Every line that the help offers to copy works for its reader, in the state that the community is in."""

import re
from collections.abc import Callable, Iterator
from datetime import timedelta
from itertools import product
from pathlib import Path

import pytest

from bot.args import Args
from bot.commands.params import format_example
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


def read_help(office: Office, name: str, command: str) -> str:
    return read_view(office.asks(name, "help", Args.from_button("command", command)).view)


def test_the_example_of_a_command_has_a_group_or_number_that_suits_its_reader(tmp_path: Path) -> None:
    with prepare_club(tmp_path) as club:
        assert "join choir" in read_help(club, "Mia", "join")
        assert "leave training" in read_help(club, "Mia", "leave")
        assert "vote 1 yes" in read_help(club, "Mia", "vote")
        assert "withdraw 1\n" in read_help(club, "Mia", "withdraw")
        assert "background item 2 " in read_help(club, "Mia", "background")


def test_the_date_in_an_example_has_never_passed(tmp_path: Path) -> None:
    with prepare_new_club(tmp_path) as club:
        assert "away until 2027-05-14" in read_help(club, "Mia", "away")

        club.now += timedelta(days=700)

        assert "away until 2029-05-14" in read_help(club, "Mia", "away")


def test_the_help_of_a_command_has_its_keywords_and_nothing_that_is_meant_for_buttons(tmp_path: Path) -> None:
    with prepare_team(tmp_path) as office:
        extend = read_help(office, "Sam", "extend")
        shown = "\n".join(
            read_help(office, "Sam", name)
            for name, command in REGISTRY.commands.items()
            if not command.hidden
        )

    assert "Reason: required · because …" in extend
    assert re.findall(r"Yes, I am sure|Answer: |\?: |Try it: ", shown) == []


def test_the_help_of_a_command_says_who_may_use_it_if_the_reader_may_not(tmp_path: Path) -> None:
    with prepare_club(tmp_path) as club:
        assert "Only the secretariat can do that." in read_help(club, "Mia", "freeze")
        assert "Only" not in read_help(club, "Sam", "freeze")


@pytest.mark.parametrize("command", ["cancel call", "cancel calls", "edit group", "new group"])
def test_help_can_follow_a_command_that_is_also_a_verb_and_a_noun(tmp_path: Path, command: str) -> None:
    with prepare_team(tmp_path) as office:
        shown = read_view(slash(office, "Sam", f"{command} help").reply.view)

    assert REGISTRY.commands[command].summary in shown


@pytest.mark.parametrize("language", ["en", "fr", "es"])
def test_the_examples_of_a_club_are_not_about_logistics(tmp_path: Path, language: str) -> None:
    with prepare_new_club(tmp_path) as club:
        community = club.do(lambda tx: tx.community)
    l10n = WORDS(language).fit(community)
    listed = (command for command in REGISTRY.commands.values() if not command.hidden)

    examples = "\n".join(format_example(l10n, command, community) for command in listed)

    assert re.findall(r"Dakar|warehouse|entrepôt|almacen|trucks|camion|[Cc]ustoms|uane|duana", examples) == []


def test_a_member_is_shown_how_to_propose_an_agenda_item(tmp_path: Path) -> None:
    with prepare_club(tmp_path) as club:
        assert "agenda new Budget for next year" in list_examples(club, "Mia", "agenda help")
