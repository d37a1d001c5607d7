"""Words typed right after an announcement can go to its author with the first button."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from bot.args import split_command
from bot.domain.people.people import IdentityKey, Platform
from bot.requests import ConversationKey, Request
from bot.sources import Sent
from bot.views import Card
from tests.crowd.screens import read_view
from tests.rigs.chat_club import ChatClub
from tests.rigs.office import as_card

PROPOSAL = "Post this reply?"
LATE = "ok thanks, I will be 10 min late"


@pytest.fixture
def club(tmp_path: Path) -> Iterator[ChatClub]:
    with ChatClub(tmp_path) as club:
        club.does("Sam", "announce everybody: Tonight we meet in the Old Mill. Bring a torch.")
        club.settle()
        assert any(one.user == "Kim" for one in club.find_sent("Old Mill"))
        yield club


def write(club: ChatClub, words: str, *, is_addressed: bool = False, answers: str = "") -> Card:
    """The answer to Kim's words in her private chat."""
    here = ConversationKey(Platform.SLACK, "T1", "DKim", personal=True)
    kim = IdentityKey(Platform.SLACK, "T1", "Kim")
    typed = Request(words, kim, here, *split_command(words), source=Sent(is_addressed), answers=answers)
    return as_card(club.replies(typed).view)


def list_replies(club: ChatClub) -> list[str]:
    return [reply.text for reply in club.do(lambda tx: tx.remarks.of_update(1))]


@pytest.mark.parametrize("words", ["Which entrance?", LATE, "Can I bring my dog?", "I cannot come tonight"])
def test_the_first_button_replies(club: ChatClub, words: str) -> None:
    proposal = write(club, words)

    assert proposal.buttons[0].label == "Post reply"
    assert "About Sam’s announcement" in read_view(proposal)
    assert "All members will see your reply and your name." in read_view(proposal)
    assert list_replies(club) == []
    club.chats("Kim", proposal.buttons[0])
    club.jump_to("09-01 09:20")
    assert list_replies(club) == [words]
    assert [one.user for one in club.find_sent(words)] == ["Sam"]


@pytest.mark.parametrize("words", ["groups", "away until Friday", "update: We have met", "thanks"])
def test_a_command_or_thanks_is_no_reply(club: ChatClub, words: str) -> None:
    assert write(club, words).title != PROPOSAL
    assert list_replies(club) == []


def test_words_after_the_slash_command_are_for_plenary(club: ChatClub) -> None:
    assert write(club, "we have painted the shed today", is_addressed=True).title != PROPOSAL


def test_a_later_question_of_plenary_gets_the_answer(club: ChatClub) -> None:
    club.does("Jo", "ask for news woodwork")
    club.settle()

    assert write(club, "We have painted the shed").title == "Post this to Woodwork?"


def test_text_is_not_proposed_as_a_reply_once_another_command_was_answered(club: ChatClub) -> None:
    write(club, "groups")

    assert write(club, LATE).title != PROPOSAL


@pytest.mark.parametrize(("moment", "is_reply"), [("09-04 08:00", True), ("09-04 10:00", False)])
def test_it_ends_after_three_days(club: ChatClub, moment: str, is_reply: bool) -> None:
    club.jump_to(moment)

    assert (write(club, LATE).title == PROPOSAL) == is_reply


def test_words_that_quote_an_old_announcement_are_still_a_reply(club: ChatClub) -> None:
    (message,) = (one for one in club.find_sent("Old Mill") if one.user == "Kim")
    club.jump_to("09-05 10:00")

    assert write(club, "Which entrance?", answers=message.mark).title == PROPOSAL


def test_it_ends_with_the_withdrawal(club: ChatClub) -> None:
    club.does("Sam", "withdraw 1")

    assert write(club, "We have painted the shed").title == "Post this to Woodwork?"
