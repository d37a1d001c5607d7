"""What was begun with a right stops when the right ends, and a newcomer learns how to get it."""

from collections.abc import Iterator
from datetime import timedelta
from pathlib import Path

import pytest

from adapters.web.messenger import WebMessenger
from bot.args import Args
from bot.domain.expecting import expect
from bot.domain.groups.groups import Role
from bot.domain.people.people import IdentityKey, Platform
from bot.ports import Address
from bot.requests import ConversationKey, Hints, Request
from bot.views import Button, Card
from tests.rigs.club import Club
from tests.rigs.office import Office, add_person, as_card, list_commands

NEWS = "The convoy leaves from the northern depot."
READ_ALL = Button("Read more", "read-update", ("1",))


class Inbox(WebMessenger):
    """Keeps the new messages of each person."""

    def __init__(self) -> None:
        self.posted: list[tuple[str, str]] = []

    async def post(self, address: Address, card: Card, mark: str, *, repeat: bool) -> str:
        self.posted.append((address.person.user if address.person else "", card.title))
        return await super().post(address, card, mark, repeat=repeat)


@pytest.fixture
def training(tmp_path: Path) -> Iterator[Office]:
    """Ana and Ben are in Training, and Ana has posted an update."""
    with Office(tmp_path) as office:
        office.member("clerk", "secretary")
        for name in ("ana", "ben"):
            office.member(name)
            office.joins(name, Role.REPRESENTATIVE)
        office.says("ana", f"update training {NEWS}")
        yield office


def test_a_newcomer_who_presses_in_a_channel_learns_how_to_be_confirmed(training: Office) -> None:
    training.do(lambda tx: add_person(tx, "nadia", None))

    for button in (READ_ALL, Button("Read replies", "replies", ("1",))):
        card = training.chats("nadia", button, "C1")
        assert NEWS not in repr(card)
        assert [offered.label for offered in card.buttons] == ["My organisation"]


def test_a_newcomer_sees_what_a_group_is_for_and_can_ask_to_join(training: Office) -> None:
    training.do(lambda tx: add_person(tx, "nadia", None))

    card = training.chats("nadia", "show training")

    assert "train together" in repr(card)
    assert "You can read this group’s updates once your membership has been confirmed." in repr(card)
    assert training.presses("nadia", card, "Join").title == "Which organisation do you work for?"


@pytest.mark.parametrize("is_guest", [False, True])
def test_in_a_club_one_press_is_enough_except_for_a_guest(tmp_path: Path, *, is_guest: bool) -> None:
    with Club(tmp_path) as club:
        club.member("ana", "secretary")
        club.does("ana", "join woodwork")
        club.chats("ana", f"update woodwork {NEWS}")
        press = Request(
            "1",
            IdentityKey(Platform.SLACK, "T1", "UNEW"),
            ConversationKey(Platform.SLACK, "T1", "C1", personal=False),
            READ_ALL.command,
            Args.from_button(*READ_ALL.args),
            hints=Hints(name="Nadia", may_be_guest=is_guest),
        )
        card = as_card(club.replies(press).view)

    assert (NEWS in repr(card)) is not is_guest
    assert ("organisation" in [button.command for button in card.buttons]) is is_guest


def test_a_waiting_message_is_dropped_when_its_reader_leaves(training: Office) -> None:
    inbox = Inbox()
    training.connect({(Platform.WEB, "web"): inbox}, lambda: 0.0)
    training.says("ben", "reply update 1 Take the southern road.")
    training.confirms("clerk", "left ana")
    training.now += timedelta(hours=1)

    training.ticks()

    assert [title for name, title in inbox.posted if name == "ana"] == ["You have left Blue Ridge Relief"]


def test_the_tasks_of_the_secretariat_end_with_the_office(training: Office) -> None:
    training.member("other", "secretary")
    training.says("ben", "contact Who can help me?")
    assert "has sent a message to the secretariat" in training.says("other", "home everything")

    training.confirms("clerk", "office other as none")

    assert "has sent a message to the secretariat" not in training.says("other", "home everything")


def test_the_answers_to_a_poll_of_a_group_end_for_its_asker_who_has_left(training: Office) -> None:
    training.does("ana", "askgroup training Tea or coffee?")
    assert "Tea or coffee?" in training.says("ana", "answers 1")

    training.confirms("clerk", "left ana")

    assert "Tea or coffee?" not in training.says("ana", "answers 1")


def test_a_poll_to_everybody_can_be_closed_after_the_office_but_not_edited(training: Office) -> None:
    training.member("other", "secretary")
    training.does("other", "askgroup plenary Tea or coffee?")
    assert not training.asks("other", "editpoll", Args.from_button("1")).refused

    training.confirms("clerk", "office other as none")

    assert training.asks("other", "editpoll", Args.from_names({"poll": "1", "question": "Pay me?"})).refused
    training.does("other", "endpoll 1")
    assert not training.do(lambda tx: expect(tx.quick_polls.get(1)).is_open(tx.now))


def test_a_comment_that_needed_an_office_can_be_taken_back_but_not_reworded(training: Office) -> None:
    training.add_voting_lead("lea")
    training.open_motion("lea", "training “Rome?”")
    training.member("other", "secretary")
    training.does("other", "comment 1 Who pays?")
    assert "reword" in list_commands(training.chats("other", "comments 1"))

    training.confirms("clerk", "office other as none")

    assert training.chats("other", "reword 1 Vote no.").title != "Changes saved"
    assert "reword" not in list_commands(training.chats("other", "comments 1"))
    assert "Withdrawn" in training.confirms("other", "unsay 1")


def test_a_former_delegate_cannot_reword_the_reason_of_the_organisation(training: Office) -> None:
    training.add_voting_lead("lea")
    training.open_motion("lea", "training “Rome?”")
    training.does("lea", "vote 1 yes because it is near")
    assert "Changes saved" in training.does("lea", "reword 1 It is very near")

    training.appoints("ana")

    assert "can do that" in training.does("lea", "reword 1 We were bribed")
    assert "Withdrawn" in training.confirms("lea", "unsay 1")
