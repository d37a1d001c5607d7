"""The list of people, and organisations that are added, renamed and ended."""

from __future__ import annotations

import re
from datetime import timedelta

import pytest

from bot.domain.people.delegations import Rank
from bot.ports import Transaction
from bot.requests import Args, split_command
from bot.views import Card, Form
from tests.rigs.office import HOME
from tests.rigs.timely import Timely


@pytest.fixture
def town(timely: Timely) -> Timely:
    """“ana” is the delegate and in Training. “clerk” belongs to no organisation."""
    clerk, ana = timely.member("clerk", "secretary"), timely.member("ana")

    def arrange(tx: Transaction) -> None:
        tx.people.set(clerk.id, organisation_id=None)
        tx.people.set(ana.id, mail="secret@example.org")
        tx.delegations.appoint(timely.home(tx).id, ana.id, Rank.DELEGATE, None)

    timely.do(arrange)
    timely.says("ana", "join training")
    return timely


def _listed(town: Timely) -> list[str]:
    return town.do(lambda tx: [one.name for one in tx.organisations.all()])


def _names_unlisted(town: Timely, user: str, name: str) -> Card:
    refusal = town.asks(user, *split_command(f"organisation {name}")).view
    assert isinstance(refusal, Card)
    waiting = town.asks(user, "organisation", Args.from_button(*refusal.buttons[-1].args)).view
    assert isinstance(waiting, Card)
    return waiting


def _open_vote(town: Timely) -> None:
    town.says("clerk", "motion training “Adopt it?” closes in 5d")
    assert "is open" in town.says("clerk", "open 1")
    assert "You voted" in town.says("ana", "vote 1 yes")


def test_only_the_secretariat_sees_and_finds_addresses(town: Timely) -> None:
    assert f"1 person of 1 organisation {HOME} · ana · Training" in town.reads("ana", "people")
    assert "ana · delegate · Training" in town.reads("ana", "people blue")

    assert "secret@" not in town.says("ana", f"people {HOME}") + town.says("ana", "people ana")
    assert "I find nobody" in town.reads("ana", "people secret@example")
    assert "secret@example.org" in town.reads("clerk", f"people {HOME}")
    assert "secret@example.org" in town.reads("clerk", "people secret@")


def test_the_secretariat_adds_the_organisation_of_a_newcomer_with_one_press(town: Timely) -> None:
    town.says("nadia", "join training")
    assert (
        _names_unlisted(town, "nadia", "Atlas Aid").title == "You will join Training once Atlas Aid is added"
    )
    assert _listed(town) == [HOME]
    assert "Nobody is waiting" in town.reads("ana", "claims")

    add, other, _ = town.chats("clerk", "claims").buttons
    assert isinstance(town.chats_form("clerk", other), Form)
    assert (add.label, _listed(town)) == ("Add Atlas Aid", [HOME])

    assert "NGO · votes in groups and at the meeting" in "".join(map(str, town.chats("clerk", add).body))
    assert "Groups: Training" in town.reads("nadia", "people Atlas Aid")


def test_a_named_organisation_is_forgotten_with_its_last_claim_or_taken_from_a_list(town: Timely) -> None:
    _names_unlisted(town, "nadia", "Atlas Aid")
    _names_unlisted(town, "omar", "Otter Trust")
    town.chats("clerk", town.chats("clerk", "claims").buttons[2])
    assert town.do(lambda tx: len(tx.organisations.by_id())) == 2

    town.says("clerk", "add organisation OTTER Trust as academia")
    assert _listed(town) == [HOME, "OTTER Trust"]
    assert town.chats("clerk", "claims").buttons[0].label.startswith("Confirm")


@pytest.mark.parametrize(
    ("fields", "answer"),
    [
        ({"unlisted": "Blue Ridge"}, "Did you mean"),
        ({"unlisted": "Atlas Aid", "organisation": HOME}, "Which organisation"),
        ({"unlisted": "=1+1"}, "cannot show this name"),
        ({"unlisted": "x" * 1000}, "cannot show this name"),
    ],
)
def test_a_doubtful_name_reaches_nobody(town: Timely, fields: dict[str, str], answer: str) -> None:
    assert answer in town.fills("nadia", "organisation", fields)
    assert town.do(lambda tx: (len(tx.organisations.by_id()), tx.claims.list_open())) == (1, [])


def test_old_results_keep_the_old_name_which_still_finds_the_organisation(town: Timely) -> None:
    _open_vote(town)
    town.later(days=6)

    assert f"formerly {HOME}" in town.reads("clerk", f"rename {HOME} to Blue River")

    result = town.says("ana", "result 1")
    assert (HOME in result, "Blue River" in result) == (True, False)
    assert "Blue River" in town.reads("clerk", f"delegates {HOME}")
    assert "0 organisations would be new" in re.sub(
        r'","', "", town.says("clerk", f"load name,class\n{HOME},ngo")
    )
    assert "already has this name" in town.reads("clerk", f"add organisation {HOME} as ngo")


def test_ending_a_membership_asks_first_and_keeps_what_was_voted(town: Timely) -> None:
    _open_vote(town)
    code = re.findall(r"\w{5}-\w{5}", town.reads("clerk", f"invite “{HOME}” Bo"))[0]
    question = town.chats("clerk", f"end membership {HOME}")
    assert "open votes" in str(question.body)
    assert _listed(town) == [HOME]

    town.chats("clerk", question.buttons[0])

    assert _listed(town) == []
    assert "groups have ended" in town.told("ana")
    assert "does not work" in town.reads("bo", f"link {code}")
    assert "Nobody represents" not in town.reads("clerk", "show training")
    town.later(days=6)
    assert HOME in town.says("clerk", "result 1")
    assert "is added" in town.reads("clerk", f"add organisation {HOME} as ngo")


def test_a_membership_on_which_others_depend_is_not_ended(town: Timely) -> None:
    town.do(lambda tx: tx.organisations.add("Branch", "ngo", True, town.home(tx).id))
    assert "End their membership first: Branch" in town.reads("clerk", f"end membership {HOME} yes")

    town.says("clerk", "end membership Branch yes")
    town.do(lambda tx: tx.people.set(tx.people.find_by_name("clerk")[0].id, organisation_id=town.home(tx).id))
    assert "last secretary" in town.reads("clerk", f"end membership {HOME} yes")
    assert _listed(town) == [HOME]


def test_somebody_who_waits_to_be_confirmed_can_get_an_action(town: Timely) -> None:
    newcomer = town.member("bo")
    town.do(lambda tx: tx.people.set(newcomer.id, organisation_id=None))
    town.says("bo", f"organisation {HOME}")

    town.says("clerk", "action “Call the port” bo in 5d")

    assert "Call the port" in town.reads("clerk", "actions")


def test_an_action_whose_owner_has_left_goes_to_the_secretariat(town: Timely) -> None:
    town.member("bo")
    town.says("clerk", f"action “Share the list” ana {(town.now + timedelta(days=20)).date()}")
    town.says("clerk", "left ana yes")

    assert "[reassign 1]" in town.told("clerk")
    assert "1 action has no owner" in town.reads("clerk", "desk")
    for _ in range(19):
        town.later(days=1)
        assert "Share the list" not in town.told("ana")

    assert "not confirmed" in town.reads("clerk", "reassign 1 ana")
    assert "not confirmed" in town.reads("clerk", "action “Call the port” ana in 5d")
    town.says("clerk", "reassign 1 bo")
    assert "Share the list" in town.told("bo")
    assert "no owner" not in town.reads("clerk", "desk")
