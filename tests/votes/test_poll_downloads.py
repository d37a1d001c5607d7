"""The button *Download answers* is for a poll's author, and for a secretary who can see the poll."""

import pytest

from bot.domain.expecting import expect
from bot.domain.groups.groups import Role
from bot.ports import Transaction
from bot.views import Button, Card
from bot.votes.cards.quick_polls import render_poll
from bot.votes.poll_downloads import PERMIT_LIFETIME, may_download_answers
from tests.rigs.office import WORDS, Office, find_group

POLL = 'poll "Lunch?" "Pizza" "Curry"'
DOWNLOAD = Button("Download answers", "web", ("polls/1/answers.xlsx",))
LINK = "&to=/polls/1/answers.xlsx"
NOT_FOUND = "This poll was not found"


@pytest.fixture
def team(office: Office) -> Office:
    office.member("clerk", "secretary")
    office.members("ana", "ben")
    return office


def has_button(card: Card) -> bool:
    return any(button.page == DOWNLOAD.page for button in card.buttons)


def render_shared(office: Office) -> Card:
    return office.do(lambda tx: render_poll(tx, expect(tx.quick_polls.get(1)), WORDS("en")))


def may_download(office: Office, name: str) -> bool:
    def check(tx: Transaction) -> bool:
        return may_download_answers(tx, expect(tx.quick_polls.get(1)), tx.people.find_by_name(name)[0])

    return office.do(check)


@pytest.mark.parametrize("line", ["answers 1", "poll 1"])
def test_the_author_and_a_secretary_get_the_button_and_the_link(team: Office, line: str) -> None:
    team.chats("ana", POLL, "C1")

    for name in ("ana", "clerk"):
        assert LINK in repr(team.presses(name, team.chats(name, line, "C1"), DOWNLOAD.label, "C1"))
    assert not has_button(team.chats("ben", line, "C1"))
    assert not has_button(render_shared(team))


def test_the_author_of_an_anonymous_poll_finds_the_button_from_its_message(team: Office) -> None:
    team.chats("ana", f"{POLL} anonymous", "C1")
    assert has_button(team.presses("ana", render_shared(team), "Show my answer", "C1"))

    team.do(lambda tx: tx.quick_polls.close(1))

    assert LINK in repr(team.presses("ana", render_shared(team), DOWNLOAD.label, "C1"))
    refusal = team.presses("ben", render_shared(team), DOWNLOAD.label, "C1")
    assert refusal.title == "Only the poll’s author or the secretariat can download its answers"
    assert not may_download(team, "ben")


def test_a_secretary_must_ask_in_the_polls_conversation_and_then_has_a_short_time(team: Office) -> None:
    team.member("deputy", "secretary")
    team.chats("ana", POLL, "C1")

    assert [team.chats("clerk", DOWNLOAD, channel).title for channel in ("", "C2")] == [NOT_FOUND] * 2
    assert not may_download(team, "clerk")

    team.chats("clerk", DOWNLOAD, "C1")
    assert (may_download(team, "clerk"), may_download(team, "deputy")) == (True, False)

    team.now += PERMIT_LIFETIME
    assert (may_download(team, "clerk"), may_download(team, "ana")) == (False, True)


def test_a_secretary_outside_a_private_group_gets_no_link(team: Office) -> None:
    team.joins("ana", Role.REPRESENTATIVE)
    team.does("ana", "askgroup training “Lunch?” “Pizza” “Curry”")
    assert LINK in repr(team.chats("clerk", DOWNLOAD))

    team.do(lambda tx: tx.groups.set_private(find_group(tx).id, is_private=True))

    assert team.chats("clerk", DOWNLOAD).title == NOT_FOUND
    assert LINK in repr(team.chats("ana", DOWNLOAD))
