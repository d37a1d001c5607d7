"""Commands that people know from other bots lead to ours."""

import re
from collections.abc import Iterator
from datetime import timedelta
from pathlib import Path

import pytest

from bot.args import split_command
from bot.home.aliases import DESTINATIONS, Alias
from tests.crowd.screens import read_view
from tests.rigs.chat_club import ChatClub
from tests.rigs.office import REGISTRY, Office, as_card, as_form, list_commands, read_untouched
from tests.typed.slash import slash

UNKNOWN = re.compile(r"I do not (know|recognise)|was not recognised")


@pytest.fixture
def club(tmp_path: Path) -> Iterator[ChatClub]:
    with ChatClub(tmp_path) as made:
        yield made


@pytest.mark.parametrize(
    ("line", "command"),
    [
        ("config", "settings"),
        ("préférences", "settings"),
        ("status", "home"),
        ("estado", "home"),
        ("members", "people"),
        ("members woodwork", "show woodwork everything"),
        ("membres menuiserie", "show woodwork everything"),
        ("stop", "unsubscribe"),
        ("Notifications", "unsubscribe"),
        ("tasks", "actions"),
    ],
)
@pytest.mark.parametrize("channel", ["", "C1"])
def test_an_alias_shows_what_its_command_shows(club: ChatClub, line: str, command: str, channel: str) -> None:
    assert club.chats("Kim", line, channel) == club.chats("Kim", command, channel)


@pytest.mark.parametrize("name", ["Mia", "Lea", "Sam"])
def test_no_alias_acts_or_is_unknown_in_any_language(team: Office, name: str) -> None:
    lines = {word for l10n in REGISTRY.localizers for alias in Alias for word in l10n.names("alias", alias)}
    answers = {line: slash(team, name, line) for line in lines}

    assert DESTINATIONS.keys() == set(Alias)
    assert [line for line, typed in answers.items() if typed.has_acted] == []
    unknown = {line for line, typed in answers.items() if UNKNOWN.search(typed.reply.view.title)}
    assert unknown <= {"create", "créer", "crear"}  # they need a name


def test_no_alias_is_the_name_of_a_command() -> None:
    words = (word for l10n in REGISTRY.localizers for alias in Alias for word in l10n.names("alias", alias))
    resolved = {word: REGISTRY.resolve(*split_command(word)) for word in words}

    assert [word for word, (command, args) in resolved.items() if command and not args.tokens] == []


@pytest.mark.parametrize(
    ("name", "line", "old", "command"),
    [
        ("Lea", "recuse 1", "stay out 1", "recuse"),
        ("Sam", "import", "load", "load"),
        ("Mia", "email mia@example.org", "mail mia@example.org", "mail"),
        ("Lea", "request updates training", "ask for news training", "ask for news"),
        ("Sam", "group training reactivate", "group training revive", "group"),
    ],
)
def test_a_new_word_reaches_the_same_command_as_the_old_one(
    team: Office, name: str, line: str, old: str, command: str
) -> None:
    typed, before = slash(team, name, line), slash(team, name, old)

    assert typed.command == before.command == command
    # A refusal quotes each line as it was typed.
    shown, shown_before = (
        re.sub(r"You wrote:\n.*\n?", "", read_view(one.reply.view)) for one in (typed, before)
    )
    assert shown == shown_before


def test_undo_asks_about_the_latest_update_or_poll(club: ChatClub) -> None:
    club.chats("Kim", "update: The bench is finished")
    club.now += timedelta(minutes=1)
    club.chats("Kim", 'poll "Bring a cake?" "Yes" "No"', "C1")
    club.chats("Lee", "update: The saw is broken")

    about_poll = club.chats("Kim", "undo", "C1")
    assert "Bring a cake?" in read_view(about_poll)
    club.chats("Kim", about_poll.buttons[0], "C1")

    about_update = club.chats("Kim", "undo")
    assert "The bench is finished" in read_view(about_update)
    assert "The bench is finished" in read_view(club.chats("Lee", "updates"))
    club.chats("Kim", about_update.buttons[0])
    assert "The bench is finished" not in read_view(club.chats("Lee", "updates"))


def test_after_an_hour_undo_says_what_can_be_undone(club: ChatClub) -> None:
    club.chats("Kim", "update: The bench is finished")
    club.chats("Kim", 'poll "Bring a cake?" "Yes" "No"', "C1")
    club.now += timedelta(minutes=61)

    shown = read_view(club.chats("Kim", "undo"))

    assert all(command in shown for command in ("update delete", "poll delete", "vote undo"))


@pytest.mark.parametrize("line", ["standup", "stand-up woodwork", "standup create Daily sync", "check-in"])
def test_a_lead_gets_the_form_of_the_update_request(club: ChatClub, line: str) -> None:
    form = as_form(club.chats_form("Jo", line))

    assert form.command == "ask for news"
    assert not read_untouched(form).get("text")


@pytest.mark.parametrize("line", ["checkin every friday 10:00", "standup woodwork every friday 10:00"])
def test_a_frequency_is_proposed_even_if_a_meeting_is_planned(club: ChatClub, line: str) -> None:
    club.does("Sam", "meeting new “AGM” date 2026-09-22 19:00")

    card = club.chats("Jo", line)

    assert card.buttons[0].command == "ask for news"
    assert "every Friday" in read_view(card)


@pytest.mark.parametrize("name", ["Jo", "Kim"])
def test_checkin_signs_up_for_a_planned_meeting(club: ChatClub, name: str) -> None:
    club.does("Sam", "meeting new “AGM” date 2026-09-22 19:00")

    assert as_form(club.chats_form(name, "checkin")).command == "attend"


def test_a_member_can_post_their_standup_as_an_update(club: ChatClub) -> None:
    card = club.chats("Kim", "standup Yesterday I sanded the bench", "C1")

    preview = read_view(club.chats("Kim", card.buttons[0], "C1"))

    assert "Yesterday I sanded the bench" in preview
    assert "standup" not in preview


def test_a_sentence_in_private_may_begin_with_an_alias(club: ChatClub) -> None:
    card = club.chats("Jo", "Members built two benches on Saturday")

    assert "Members built two benches on Saturday" in read_view(card)
    assert "ask for news" not in list_commands(club.chats("Jo", "Standup is cancelled this week"))


@pytest.mark.parametrize("line", ["vote undo", "retract my vote", "cancel my vote", "retirer mon vote"])
def test_a_voter_is_led_to_their_ballot(club: ChatClub, line: str) -> None:
    club.open_motion("Jo", "woodwork “Buy a lathe?” closes in 5d")
    club.open_motion("Jo", "woodwork “Buy a saw?” closes in 5d")
    club.chats("Kim", "vote 1 yes")

    card = club.chats("Kim", line)

    assert [button.command for button in card.buttons] == ["change", "votes"]
    assert "Buy a lathe?" in read_view(club.chats("Kim", card.buttons[0]))


def test_a_lead_can_also_cancel_the_vote(club: ChatClub) -> None:
    assert "void" not in list_commands(club.chats("Jo", "vote undo", "C1"))
    club.open_motion("Jo", "woodwork “Buy a lathe?” closes in 5d")

    assert "void" in list_commands(club.chats("Jo", "vote undo"))
    assert as_form(club.chats_form("Jo", "vote undo 1")).command == "void"


def test_an_agenda_item_is_previewed(club: ChatClub) -> None:
    club.does("Sam", "meeting new “AGM” date 2026-09-22 19:00")

    card = club.chats("Kim", "meeting add agenda item: budget for the fair")
    assert "budget for the fair" not in read_view(club.chats("Sam", "agenda"))
    club.chats("Kim", card.buttons[0])

    assert "budget for the fair" in read_view(club.chats("Sam", "agenda"))


def test_meeting_next_shows_the_call_if_no_meeting_is_planned(club: ChatClub) -> None:
    club.does("Jo", "call woodwork Thursday 19:00")

    assert "next Woodwork call" in read_view(club.chats("Kim", "meeting next"))


def test_polls_lists_the_open_polls(club: ChatClub) -> None:
    club.chats("Kim", 'poll "Bring a cake?" "Yes" "No"', "C1")

    assert "Bring a cake?" in read_view(club.chats("Lee", "polls", "C1"))


@pytest.mark.parametrize(("name", "command"), [("Sam", "new group"), ("Lea", "propose")])
def test_create_opens_the_form_for_a_group(team: Office, name: str, command: str) -> None:
    typed = slash(team, name, "create Cash and markets")

    assert typed.command == command
    assert "Cash and markets" in typed.fields.values()


@pytest.mark.parametrize(
    "line", ["create poll", "create Meeting", "create a reminder", "create task Buy glue"]
)
def test_create_takes_no_noun_or_sentence_as_a_name(team: Office, line: str) -> None:
    assert slash(team, "Sam", line).command != "new group"


def test_a_token_is_added_listed_and_revoked_with_the_usual_verbs(club: ChatClub) -> None:
    club.does("Sam", "token add website")
    listed = read_view(club.chats("Sam", "token list"))
    assert "website" in listed
    assert "add website" not in listed

    club.confirms("Sam", "token revoke 1")

    assert "website" not in read_view(club.chats("Sam", "token list"))


def test_webhook_add_takes_the_next_word_as_the_address(club: ChatClub) -> None:
    address = "https://tools.example.org/hook"

    assert (
        as_card(club.types("Sam", f"webhook add {address}")).title
        == club.types("Sam", f"webhook {address}").title
    )
