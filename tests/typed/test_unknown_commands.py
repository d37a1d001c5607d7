"""After `/wg`, Plenary admits that it does not know a command, and publishes nothing by mistake."""

from pathlib import Path

import pytest

from bot.args import split_command
from bot.commands.fitting import Fitter
from bot.domain.people.people import IdentityKey, Platform
from bot.home.cards.offers import list_offers
from bot.ports import Transaction
from bot.requests import ConversationKey, Request
from bot.service.parser.message import Message
from bot.sources import Sent
from tests.crowd.screens import read_view
from tests.rigs.office import REGISTRY, Office, as_card, list_commands
from tests.typed.line_files import LINES, Line, lines
from tests.typed.slash import CHANNEL, slash
from tests.typed.stage import Stage

UNKNOWN = "I do not know the command"
FOREIGN = Path(__file__).with_name("foreign_commands.txt")


@pytest.mark.parametrize(
    ("name", "line", "meant", "title"),
    [
        ("Mia", "confg", "settings", "You"),
        ("Mia", "udpate The trucks are here", "update The trucks are here", "Post this to Training?"),
        ("Lea", "standpu", "standup", "Training"),
    ],
)
def test_a_misspelt_command_or_alias_is_suggested(
    team: Office, name: str, line: str, meant: str, title: str
) -> None:
    card = as_card(slash(team, name, line).reply.view)

    assert card.title == f"{UNKNOWN} “{line.split(maxsplit=1)[0]}”"
    assert f"Did you mean {meant}?" in read_view(card)
    assert title in team.chats_form(name, card.buttons[0], CHANNEL).title


def test_nobody_is_suggested_a_command_that_they_may_not_use(team: Office) -> None:
    assert "Did you mean" in read_view(slash(team, "Sam", "tokn Website").reply.view)
    assert "Did you mean" not in read_view(slash(team, "Mia", "tokn Website").reply.view)


@pytest.mark.parametrize("line", ["version", "leaderboard", "dnd 2h", "reopen 1", "subscribe list", "who"])
def test_a_weak_guess_gives_way_to_the_short_help(team: Office, line: str) -> None:
    card = as_card(slash(team, "Sam", line).reply.view)

    assert card.title == f"{UNKNOWN} “{line}”"
    assert "poll Lunch? Pizza, Curry" in read_view(card)
    assert list_commands(card) == {"help"}


def test_a_longer_unknown_command_can_still_be_posted(team: Office) -> None:
    card = as_card(slash(team, "Mia", "kudos to Lea for the great course").reply.view)

    assert card.title == f"{UNKNOWN} “kudos to Lea for the great course”"
    assert "kudos to Lea for the great course" in read_view(team.chats("Mia", card.buttons[0], CHANNEL))


@pytest.mark.parametrize("line", ["Trucks arrived in Goma today", "we met in Goma yesterday"])
def test_a_sentence_is_still_proposed_as_an_update(team: Office, line: str) -> None:
    assert slash(team, "Mia", line).command == "preview-update"


def test_a_private_chat_keeps_its_guesses(team: Office) -> None:
    assert UNKNOWN not in team.chats("Mia", "subscribe list").title


@pytest.mark.parametrize(
    ("line", "example"),
    [
        ("update pin 1", "update list"),
        ("poll export 1", "poll list"),
        ("meeting join", "meeting list"),
        ("away status", "away until"),
        ("announce list", "announce The"),
        ("motion withdraw 1", "Prepare a vote"),
    ],
)
def test_an_unknown_verb_gets_the_help_of_its_command(team: Office, line: str, example: str) -> None:
    card = slash(team, "Sam", line).reply.view

    assert card.title == f"{UNKNOWN} “{line}”"
    assert example in read_view(card)


def test_words_that_looked_like_a_verb_can_still_be_posted(team: Office) -> None:
    card = as_card(slash(team, "Mia", "update room 12").reply.view)

    preview = team.chats("Mia", card.buttons[0], CHANNEL)
    team.chats("Mia", preview.buttons[0], CHANNEL)

    assert "room 12" in read_view(team.chats("Lea", "updates training"))


@pytest.mark.parametrize(
    ("line", "shown", "dropped"),
    [
        ("update withdraw 1", "The course is confirmed", "withdraw 1"),
        ("item add Fleet costs", "Fleet costs", "add Fleet"),
        ("name set Mia Smith", "Mia Smith", "set Mia"),
    ],
)
def test_a_known_verb_is_no_part_of_the_text(team: Office, line: str, shown: str, dropped: str) -> None:
    reply = slash(team, "Mia", line).reply

    assert reply.is_question
    assert shown in read_view(reply.view)
    assert dropped not in read_view(reply.view)


@pytest.mark.parametrize("name", ["Mia", "Lea", "Sam"])
def test_no_command_of_another_bot_publishes_or_changes_anything(team: Office, name: str) -> None:
    foreign = [line for line in FOREIGN.read_text("utf-8").splitlines() if not line.startswith("#")]

    assert len(foreign) > 200
    assert [line for line in foreign if slash(team, name, line).has_acted] == []


def test_nine_in_ten_guesses_for_short_commands_are_right(stage: Stage) -> None:
    """It asks the classifier about every short line, also those that other parsers read first."""
    short = [line for file in LINES for line in lines(file) if line.command and len(line.typed.split()) <= 3]

    verdicts = stage.office.do(lambda tx: [judge_guess(stage, tx, line) for line in short])

    shown = [is_right for is_right in verdicts if is_right is not None]
    assert len(shown) > 100
    assert sum(shown) >= 0.9 * len(shown)


def judge_guess(stage: Stage, tx: Transaction, line: Line) -> bool | None:
    """Whether the guess offers the line's command; None if no guess would be shown."""
    sender = IdentityKey(Platform.WEB, "web", line.who)
    chat = ConversationKey(Platform.WEB, "web", line.who, personal=True)
    request = Request("1", sender, chat, *split_command(line.typed), source=Sent(is_addressed=True))
    ctx = stage.office._dispatch.build_context(tx, request)
    guess = Message(line.typed, Fitter(ctx, REGISTRY)).guess
    offered = {offer.command for offer in list_offers(guess.certain_intention, ctx.commands)}
    meant, _ = REGISTRY.resolve(*split_command(line.command))
    return meant is not None and meant.name in offered if offered and not guess.is_too_weak_to_show else None
