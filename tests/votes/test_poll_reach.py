"""A poll to a group asks first, and reaches its members outside the channel. Others say who sees them."""

from datetime import timedelta
from pathlib import Path

import pytest

from bot.args import Args, split_command
from bot.domain.expecting import expect
from bot.domain.groups.groups import Role
from bot.domain.people.people import Platform
from bot.ports import Transaction
from bot.requests import ConversationKey
from tests.crowd.screens import read_view
from tests.rigs.mail_office import MailOffice
from tests.rigs.office import find_group
from tests.rigs.timely import Timely

POLL = "askgroup training “Lunch?” “Pizza” “Curry”"
OTHER = "askgroup training “Drinks?” “Tea” “Coffee”"
TO_ALL = "askgroup plenary “Party?” “Yes” “No”"


@pytest.fixture
def team(timely: Timely) -> Timely:
    """Ana leads Training, Ben and Cleo are in it, and Eva is not."""
    timely.add_voting_lead("ana")
    timely.member("clerk", "secretary")
    timely.members("ben", "cleo", "eva")
    for name in ("ben", "cleo"):
        timely.joins(name, Role.REPRESENTATIVE)
    return timely


def open_channel(team: Timely, *outside: str) -> None:
    team.outside_channels = {*outside}
    for name in ("ana", "ben", "cleo"):
        team.chats(name, "me")
    team.chats("ana", "me", "C1")

    def follow(tx: Transaction) -> None:
        channel = expect(tx.conversations.get(ConversationKey(Platform.SLACK, "T1", "C1", personal=False)))
        tx.conversations.follow(channel.id, find_group(tx).id, ())

    team.do(follow)
    team.chats("ana", "me", "C1")


def count_polls(team: Timely) -> int:
    return sum(team.do(lambda tx, n=n: tx.quick_polls.get(n)) is not None for n in range(1, 9))


def test_only_the_members_outside_the_channel_get_a_message(team: Timely) -> None:
    open_channel(team, "cleo")

    preview = team.chats("ben", POLL)
    assert "2 people will see it in a channel. 1 person will be notified now." in read_view(preview)
    assert "cleo" not in read_view(preview)
    assert not count_polls(team)
    team.presses("ben", preview, "Post")

    names = ("ana", "ben", "cleo", "eva")
    assert [team.told(name).count("[answer 1 2]") for name in names] == [0, 0, 1, 0]


def test_a_poll_without_messages_needs_no_question_and_has_no_limit(team: Timely) -> None:
    open_channel(team)

    titles = [team.chats("ben", line).title for line in (POLL, OTHER)]

    assert titles == ["Lunch?", "Drinks?"]


def test_a_form_asks_first(team: Timely) -> None:
    fields = {"group": "training", "question": "Lunch?", "options": "Pizza, large\nCurry", "several": "yes"}

    question = team.asks("ben", "askgroup", Args.from_form(fields))
    assert "2 people will be notified now." in read_view(question.view)
    assert not count_polls(team)
    team.agrees("ben", question)

    poll = team.do(lambda tx: tx.quick_polls.get(1))
    assert poll
    assert (poll.options, poll.several) == (("Pizza, large", "Curry"), True)


def test_asking_again_asks_first_and_sends_messages(team: Timely) -> None:
    team.confirms("ana", POLL)
    team.says("ana", "endpoll 1")

    team.confirms("ben", "repoll 1")

    assert "[answer 2 2]" in team.told("cleo")
    team.says("ben", "endpoll 2")
    assert "one poll per day" in team.says("ben", "repoll 1")


def test_an_answer_does_not_change_the_messages_of_the_others(team: Timely) -> None:
    team.confirms("ana", POLL)
    before = team.shows("cleo", "date-asked", 1, team.now)

    team.says("ben", "answer 1 1")

    assert before
    assert team.shows("cleo", "date-asked", 1, team.now) == before


def test_a_plain_member_sends_one_poll_a_day_even_after_deleting_it(team: Timely) -> None:
    team.confirms("ben", POLL)
    team.confirms("ben", "deletepoll 1")
    team.now += timedelta(hours=23)

    refusal = team.reads("ben", OTHER)
    assert "You can only send one poll per day" in refusal
    assert "another poll after 2026-09-02 09:00 UTC. In the meantime, ask your group’s lead" in refusal
    assert "post it in a channel" in read_view(team.chats("ben", OTHER))
    assert team.chats("ben", "poll “Tea?” “Yes” “No”", "C2").title == "Tea?"

    team.now += timedelta(hours=1)
    assert "Drinks?" in team.confirms("ben", OTHER)


def test_a_second_press_is_no_second_poll(team: Timely) -> None:
    preview = team.chats("ben", POLL)

    titles = [team.presses("ben", preview, "Post").title for _ in range(2)]

    assert titles == ["Lunch?", "Lunch?"]
    assert count_polls(team) == 1


@pytest.mark.parametrize("name", ["ana", "clerk"])
def test_leads_and_secretaries_have_no_limit(team: Timely, name: str) -> None:
    for line in (POLL, OTHER):
        team.confirms(name, line)

    assert count_polls(team) == 2


def test_a_secretarys_poll_reaches_everybody(team: Timely) -> None:
    posted = team.confirms("clerk", TO_ALL)

    assert "[answer 1 2]" in team.told("eva")
    assert "web only" not in posted


def test_a_leads_poll_to_everybody_says_that_it_is_on_the_web_only(team: Timely) -> None:
    preview = team.chats("ana", "askgroup plenary Party? yes please, no thanks or maybe")
    assert "on the website. No one will be notified." in read_view(preview)

    assert "on the web only" in team.reads("ana", TO_ALL)
    assert "answer" not in team.told("eva")
    assert "web only" not in read_view(team.chats("ana", TO_ALL, "C2"))


@pytest.mark.parametrize("line", ["poll", "poll lunch pizza or curry"])
def test_a_channels_poll_says_who_will_see_it(team: Timely, line: str) -> None:
    view = team.chats_form("ben", line, "C2")

    assert "Only the people in this conversation will see the poll." in read_view(view)


def test_an_email_has_the_answers_and_the_invited_get_none(tmp_path: Path) -> None:
    with MailOffice(tmp_path) as office:
        office.member("clerk", "secretary")
        office.reader("ana")
        office.does("clerk", "invite “Blue Ridge Relief” Ivy Chen ivy@example.org")
        assert office.waits("ivy")

        question = office.asks("clerk", *split_command(TO_ALL))
        assert "1 person will be notified now. Ivy Chen cannot be reached." in read_view(question.view)
        office.agrees("clerk", question)

        (letter,) = office.waits("ana")
        assert letter.mail["Subject"].endswith("Party?")
        assert "This poll was sent to all members." in letter.text
        assert not [one for one in office.letters if "Party?" in one.text and one is not letter]
