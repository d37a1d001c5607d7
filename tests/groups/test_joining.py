"""Joining and leaving groups, also before somebody is confirmed, and the links of a group."""

from __future__ import annotations

import re
from datetime import timedelta

import pytest

from bot.domain.community import GroupEntry, GroupKind
from bot.domain.groups.groups import GroupState, GroupStep, Role
from bot.domain.people.people import IdentityKey, Platform
from bot.ports import Transaction
from bot.requests import Hints
from bot.views import Actions, Form, Paragraph
from tests.rigs.office import HOME, find_group
from tests.rigs.timely import Timely


@pytest.fixture
def town(timely: Timely) -> Timely:
    """“ana” is the delegate, and “lead” leads Training."""
    timely.member("clerk", "secretary")
    timely.member("ana")
    timely.member("lead")
    timely.appoints("ana")
    timely.says("clerk", "role training lead as lead")
    key = IdentityKey(Platform.WEB, "web", "nadia")
    timely.do(lambda tx: tx.accounts.introduce(key, tx.people.add("Nadia", "en", "UTC").id, Hints()))
    return timely


def _roles(town: Timely, name: str) -> list[Role]:
    return town.do(lambda tx: [m.role for m in tx.memberships.of_member(tx.people.find_by_name(name)[0].id)])


def test_a_chat_shows_each_group_with_its_purpose_and_one_press_joins_it(town: Timely) -> None:
    town.says("lead", "update training The pilot in Dakar is finished.")
    listed = town.chats("ana", "groups")

    assert "Have organisations train together" in str(listed.body)
    assert "global meeting" not in str([button.label for button in listed.buttons])
    welcome = town.chats("ana", next(button for button in listed.buttons if button.label == "Join Training"))
    assert welcome.title == "Welcome to Training"
    assert all(words in str(welcome.body) for words in ("leads it", "pilot in Dakar", "can vote here"))
    assert "Show Training" in [button.label for button in town.chats("ana", "groups").buttons]


def test_of_many_groups_five_are_described_and_the_others_are_in_a_menu(town: Timely) -> None:
    def add_group(tx: Transaction) -> None:
        group = tx.groups.propose(GroupEntry("cash", GroupKind.WORKING, (("en", "Cash"),), ()), 1)
        tx.groups.add_step(group.id, GroupStep(GroupState.APPROVED, tx.now))
        tx.updates.add(group.id, 1, town.home(tx).id, "We have begun.", None)

    town.do(add_group)
    rows = [part for part in town.chats("ana", "groups").body if isinstance(part, Actions)]

    assert rows[0].buttons[0].label == "Join Cash"
    assert [bool(row.menu) for row in rows[:6]] == [False] * 5 + [True]


def test_the_welcome_says_from_when_the_organisation_can_vote(town: Timely) -> None:
    town.now += timedelta(days=100)
    assert "can vote here from" in town.reads("ana", "join procurement")
    town.now += timedelta(days=100)
    assert "can vote here." in town.reads("lead", "join procurement")
    assert "without a vote" in town.reads("clerk", "join procurement as observer")


def test_a_wish_is_kept_until_the_person_is_confirmed(town: Timely) -> None:
    assert "Once that is confirmed, you join Training" in town.reads("nadia", "join training")
    waiting = town.reads("nadia", f"organisation {HOME}")

    assert waiting.startswith(f"You will join Training once {HOME} confirms you I asked ana")
    assert town.reads("nadia", "home").startswith("You will join Training")
    assert "not confirmed yet" in town.reads("nadia", "catch up")
    assert "wishes" in town.do(
        lambda tx: str([*tx.personal_data.list_rows(tx.people.find_by_name("Nadia")[0].id)])
    )
    assert "want to join Training" in town.told("ana")
    assert _roles(town, "Nadia") == []

    town.says("ana", "confirm Nadia")
    assert _roles(town, "Nadia") == [Role.REPRESENTATIVE]
    assert "lead leads it" in town.told("Nadia")


def test_an_invitation_grants_the_wish_and_ends_the_claim(town: Timely) -> None:
    town.says("nadia", "join training")
    town.says("nadia", f"organisation {HOME}")
    code = re.findall(r"\w{5}-\w{5}", town.reads("clerk", f"invite “{HOME}” Nadia n@example.org"))[0]

    town.says("nadia", f"link {code}")

    assert _roles(town, "Nadia") == [Role.REPRESENTATIVE]
    assert "Nobody is waiting" in town.reads("ana", "claims")


def test_a_wish_can_be_taken_back_and_ends_with_its_group(town: Timely) -> None:
    for line in ("join procurement", "join training", f"organisation {HOME}"):
        town.says("nadia", line)
    assert "You will not join Procurement" in town.reads("nadia", "leave procurement")
    town.do(lambda tx: tx.groups.add_step(find_group(tx).id, GroupStep(GroupState.CLOSED, tx.now)))

    town.says("ana", "confirm Nadia")

    assert _roles(town, "Nadia") == []
    assert town.told("Nadia") == "[groups]"


def test_the_organisation_of_a_lead_is_in_the_group_and_stays_there(town: Timely) -> None:
    assert _roles(town, "lead") == [Role.LEAD, Role.REPRESENTATIVE]

    town.says("ana", "join procurement")
    town.says("clerk", "role procurement clerk as co-lead")
    assert _roles(town, "clerk") == [Role.COLEAD]
    assert "Nobody represents" not in town.reads("ana", "leave procurement")
    assert _roles(town, "clerk") == [Role.COLEAD, Role.REPRESENTATIVE]


@pytest.mark.parametrize("role", ["lead", "co-lead", "focal-point", "guest"])
def test_leaving_asks_first_if_it_ends_a_role(town: Timely, role: str) -> None:
    town.says("clerk", f"role procurement ana as {role}")

    question = town.chats("ana", "leave procurement")
    assert question.title == "Leave Procurement and end your role?"
    assert Role(role) in _roles(town, "ana")

    assert town.chats("ana", question.buttons[0]).title == "You have left: Procurement"
    assert _roles(town, "ana") == []


def test_leads_keep_up_to_five_links_which_only_members_see(town: Timely) -> None:
    address = "https://example.org/a_(b)?x=1&region=2"
    town.says("lead", f"links training Shared folder: {address}")
    assert address in town.says("ana", "show training")
    assert address not in town.says("nadia", "show training")

    form = town.chats_form("lead", town.chats("lead", "links training").buttons[0])
    assert isinstance(form, Form)
    assert isinstance(form.inputs[0], Paragraph)
    assert form.inputs[0].value == f"Shared folder {address}"

    def send(*lines: str) -> str:
        return town.fills("lead", "links", {**dict(form.args), "links": "\n".join(lines)})

    assert "can have 5 links" in send(*(f"https://example.org/{number}" for number in range(6)))
    assert "exactly one address" in send("Folder javascript:alert(1)")
    assert "not a link" in send("Folder ftp://example.org")
    assert address in town.says("ana", "links training")
    assert "no link yet" in send()
