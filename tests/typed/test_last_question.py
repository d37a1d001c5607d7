"""Typed words answer what the conversation has just asked, and nothing else."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from bot.domain.people.people import IdentityKey, Platform
from bot.facts.questions import Question, find_question, load_question
from bot.ports.messenger import BY_MAIL
from bot.requests import Args, Reply
from bot.views import Actions, Asks, Button, Card, Divider, Style, TextAnswer
from tests.prompts.prompted import Coming
from tests.rigs.office import Office


def says(prepared: Office, *lines: str) -> Card:
    """The answer to the last of these lines."""
    return [prepared.chats("delegate", line) for line in lines][-1]


def shows(prepared: Office, card: Card) -> None:
    """Makes the card the latest message."""
    says(prepared, "me")
    key = IdentityKey(Platform.SLACK, "T1", "delegate")
    prepared.do(lambda tx: tx.last_questions.put(tx.accounts.get(key), find_question(Reply(card)).dump()))


def list_choices(prepared: Office) -> list[str]:
    unit = prepared.do(lambda tx: next(iter(tx.votes.get(1).rule.units)))
    return prepared.do(lambda tx: [b.choice for vote in (1, 2) for b in tx.ballots.of_unit(vote, unit)])


@pytest.mark.parametrize(
    ("number", "word", "choice"), [(1, "yes", "yes"), (1, "Non", "no"), (2, "B", "b"), (2, "Hanoi", "c")]
)
def test_a_choice_counts_in_the_vote_that_was_just_shown(
    prepared: Office, number: int, word: str, choice: str
) -> None:
    says(prepared, f"vote {number}", word)

    assert list_choices(prepared) == [choice]


def test_acknowledging_never_votes_and_leaves_the_question_open(prepared: Office) -> None:
    says(prepared, "vote 1", "ok", "d’accord", "vale", "thanks", "ok thanks", "de acuerdo")
    assert list_choices(prepared) == []

    says(prepared, "no")
    assert list_choices(prepared) == ["no"]


def test_yes_after_another_answer_only_asks(prepared: Office) -> None:
    assert says(prepared, "vote 1", "agenda", "yes").title == "Is this your vote?"
    says(prepared, "no", "yes")

    assert list_choices(prepared) == []


@pytest.mark.parametrize("lines", [("yes",), ("agenda", "I vote yes"), ("agenda", "yes"), ("yes", "yes")])
def test_words_without_the_number_ask_before_they_change_a_vote(
    prepared: Office, lines: tuple[str, ...]
) -> None:
    asked = says(prepared, "vote 1 no", *lines)

    assert asked.title == "Change your vote from No to Yes?"
    assert [button.label for button in asked.buttons] == ["Change it to Yes", "Keep No"]
    assert list_choices(prepared) == ["no"]
    prepared.chats("delegate", asked.buttons[0])
    assert list_choices(prepared) == ["yes"]


def test_yes_to_coming_asks_how(prepared: Office) -> None:
    assert says(prepared, "meeting", "yes").title == "In the room or online?"
    assert "online" in repr(says(prepared, "remote"))
    assert list_choices(prepared) == []


@pytest.mark.parametrize(
    ("line", "title"),
    [("yes please", "Training"), ("show it", "Training"), ("no", "All right"), ("no thanks", "All right")],
)
def test_yes_and_no_answer_a_card_with_one_main_button(prepared: Office, line: str, title: str) -> None:
    shows(
        prepared,
        Card("Show it?", (Actions((Button("Show it", "show", ("training",), Style.PRIMARY),)),), "en"),
    )

    assert title in says(prepared, line).title


@pytest.mark.parametrize(
    ("line", "shown"),
    [
        ("Note that the harbour course is full.", "harbour course is full"),
        ("nothing to report", "Procurement"),
        ("rien à signaler", "Procurement"),
        ("when is the next meeting?", "Global meeting"),
    ],
)
def test_a_card_can_take_any_text(prepared: Office, line: str, shown: str) -> None:
    asks = Asks(
        no=Button("No news", "show", ("procurement",)),
        text=TextAnswer("update", "text", (("group", "training"),)),
    )
    shows(prepared, Card("Any news?", (), "en", asks=asks))

    assert shown in repr(says(prepared, line)) + repr(says(prepared, "updates training"))


def test_a_word_does_not_answer_a_message_with_two_questions() -> None:
    ballot = Actions((Button("Yes", "vote", ("1", "1")), Button("No", "vote", ("1", "2"))))
    coming = Actions(
        (Button("Online", "attend", ("1", "online")), Button("Not coming", "attend", ("1", "no")))
    )
    card = Card("Adopt it?", (ballot,), "en")

    assert load_question(find_question(Reply(card)).dump()) == Question(vote="1")
    assert find_question(Reply(replace(card, body=(ballot, Divider(), coming)))) == Question(coming.buttons)


def test_words_in_the_browser_answer_the_last_mail_but_cast_no_ballot(tmp_path: Path) -> None:
    with Coming(tmp_path) as office:
        office.connect({BY_MAIL: office.platform}, lambda: office.now.timestamp())  # noqa: PLW0108 - it changes
        (ben,) = office.do(lambda tx: tx.people.find_by_name("ben"))
        office.do(lambda tx: tx.mailboxes.confirm(ben.id, "ben@example.org"))
        office.later(days=2)
        assert office.got("ben", "Are you coming")
        assert "In the room or online?" in office.says("ben", "yes")

        office.opens("Adopt it?")
        office.later(days=1)
        assert office.got("ben", "Adopt it?")
        assert "Is this your vote?" in office.says("ben", "yes")


def test_a_statement_answers_the_form_for_an_update(prepared: Office) -> None:
    prepared.says("delegate", "join procurement")
    prepared.asks("delegate", "update", Args.from_button("procurement"))

    assert "Post this to Procurement?" in prepared.says("delegate", "We talked with Mekong Bridge.")
    prepared.says("delegate", "yes")
    assert "We talked with" in prepared.says("delegate", "updates procurement")
