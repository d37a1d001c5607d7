"""A form that could only be refused does not open."""

from datetime import timedelta

import pytest

from bot.args import Args, split_command
from bot.domain.groups.groups import GroupState, GroupStep
from bot.views import Choice
from tests.rigs.office import Office, as_card, as_form, find_group, read_untouched


@pytest.fixture
def team(office: Office) -> Office:
    office.member("sol", "secretary")
    office.member("ana")
    office.add_voting_lead("lea")
    return office


@pytest.mark.parametrize(
    ("name", "line", "reason"),
    [
        ("ana", "organisation", "You already belong to Blue Ridge Relief"),
        ("ana", "second", "No options are available"),
        ("ana", "askgroup training", "You are not a member of Training"),
        ("lea", "motion procurement", "can do that"),
        ("sol", "reply 7", "This message is no longer available"),
        ("sol", "reply", "No options are available"),
        ("sol", "call-election", "requires a meeting, but none is scheduled"),
        ("sol", "report", "No meeting is scheduled"),
        ("sol", "forget me", "Appoint secretary"),
        ("ana", "nominate", "No election is currently open for nominations"),
        ("ana", "item-step 1", "Agenda item 1 was not found"),
        ("sol", "prolong", "No imported mandates need to be extended"),
        ("sol", "vacate sag-ngo-1", "already vacant"),
        ("sol", "confirm", "No options are available"),
    ],
)
def test_the_refusal_comes_before_the_form(team: Office, name: str, line: str, reason: str) -> None:
    reply = team.asks(name, *split_command(line))

    assert reply.refused
    assert reason in str(as_card(reply.view))


def test_nobody_is_asked_for_a_message_to_a_secretariat_that_does_not_exist(office: Office) -> None:
    office.member("ana")

    assert "There is no one in the secretariat" in office.chats("ana", "contact").title


@pytest.mark.parametrize("command", ["edit-minutes", "translate-minutes"])
def test_no_editor_opens_before_the_meeting(team: Office, command: str) -> None:
    begins = team.now + timedelta(days=9)
    team.do(lambda tx: tx.meetings.add("Autumn", begins, begins + timedelta(hours=2), "UTC", "autumn"))

    assert "nothing to write up yet" in team.says("sol", f"{command} 1")


def test_a_draft_cannot_be_translated_into_its_own_language(team: Office) -> None:
    team.says("lea", "motion training “Rome?”")
    team.says("lea", "motion training “Lima?”")

    first = as_form(team.chats_form("lea", "translate"))
    second = team.asks("lea", first.command, Args.from_form(read_untouched(first) | {"vote": "1"}))

    (languages,) = as_form(second.view).inputs
    assert isinstance(languages, Choice)
    assert [code for code, _ in languages.options] == ["fr", "es"]


def test_a_plain_member_can_only_say_that_they_have_left_themselves(team: Office) -> None:
    (people,) = as_form(team.chats_form("ana", "left")).inputs

    assert isinstance(people, Choice)
    assert [name for _, name in people.options] == ["ana"]


def test_a_closed_group_is_not_offered_for_updates_or_polls(team: Office) -> None:
    team.chats("lea", "follow training", "C1")
    team.do(lambda tx: tx.groups.add_step(find_group(tx).id, GroupStep(GroupState.CLOSED, tx.now, None, "")))

    assert team.chats("lea", "preview-update training").title == "Training is closed"
    assert "group" not in read_untouched(as_form(team.chats_form("lea", "poll", "C1")))
