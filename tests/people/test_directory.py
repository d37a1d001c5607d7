"""The list of people, and organisations that are added, renamed and ended."""

import re
from datetime import timedelta

import pytest

from bot.args import Args, split_command
from bot.views import Card, Form
from tests.crowd.screens import read_view
from tests.rigs.office import HOME, Office, add_person, as_card, list_commands
from tests.rigs.timely import Timely
from tests.store.scene import branch


def _listed(directory: Timely) -> list[str]:
    return directory.do(lambda tx: [one.name for one in tx.organisations.all_listed()])


def _names_unlisted(directory: Timely, user: str, name: str) -> Card:
    refusal = as_card(directory.asks(user, *split_command(f"organisation {name}")).view)
    return as_card(directory.asks(user, "organisation", Args.from_button(*refusal.buttons[-1].args)).view)


def _open_vote(directory: Timely) -> None:
    directory.open_motion("clerk", "training “Adopt it?” closes in 5d")
    assert "You voted" in directory.says("ana", "vote 1 yes")


def test_only_the_secretariat_sees_and_finds_addresses(directory: Timely) -> None:
    assert f"1 person from 1 organisation {HOME} · ana · Training" in directory.reads("ana", "people")
    assert "ana · delegate · Training" in directory.reads("ana", "people blue")

    assert "secret@" not in directory.says("ana", f"people {HOME}") + directory.says("ana", "people ana")
    assert "No person or organisation called" in directory.reads("ana", "people secret@example")
    assert "secret@example.org" in directory.reads("clerk", f"people {HOME}")
    assert "secret@example.org" in directory.reads("clerk", "people secret@")


def test_the_secretariat_adds_the_organisation_of_a_newcomer_with_one_press(directory: Timely) -> None:
    directory.says("nadia", "join training")
    assert (
        _names_unlisted(directory, "nadia", "Atlas Aid").title
        == "You will join Training once Atlas Aid has been added to the community"
    )
    assert _listed(directory) == [HOME]
    assert "No one is awaiting confirmation" in directory.reads("ana", "claims")

    add, other, _ = directory.chats("clerk", "claims").buttons
    assert isinstance(directory.chats_form("clerk", other), Form)
    assert (add.label, _listed(directory)) == ("Add Atlas Aid", [HOME])

    assert "NGO · can vote in groups and at meetings" in "".join(map(str, directory.chats("clerk", add).body))
    assert "Groups: Training" in directory.reads("nadia", "people Atlas Aid")


def test_an_unlisted_organisation_is_deleted_with_its_last_claim_unless_added(
    directory: Timely,
) -> None:
    _names_unlisted(directory, "nadia", "Atlas Aid")
    _names_unlisted(directory, "omar", "Otter Trust")
    question = directory.chats("clerk", directory.chats("clerk", "claims").buttons[2])
    directory.presses("clerk", question, "Decline request")
    assert directory.do(lambda tx: len(tx.organisations.by_id())) == 2

    directory.says("clerk", "add organisation OTTER Trust as academia")
    assert _listed(directory) == [HOME, "OTTER Trust"]
    assert directory.chats("clerk", "claims").buttons[0].label.startswith("Confirm")


@pytest.mark.parametrize(
    ("fields", "answer"),
    [
        ({"unlisted": "Blue Ridge"}, "Did you mean"),
        ({"unlisted": "Atlas Aid", "organisation": HOME}, "Which one do you work for?"),
        ({"unlisted": "=1+1"}, "This name cannot be used"),
        ({"unlisted": "x" * 1000}, "This name cannot be used"),
    ],
)
def test_an_ambiguous_or_invalid_organisation_name_creates_no_claim(
    directory: Timely, fields: dict[str, str], answer: str
) -> None:
    assert answer in directory.fills("nadia", "organisation", fields)
    assert directory.do(lambda tx: (len(tx.organisations.by_id()), tx.claims.list_open())) == (1, [])


def test_old_results_keep_the_old_name_which_still_finds_the_organisation(directory: Timely) -> None:
    _open_vote(directory)
    directory.later(days=6)

    assert f"formerly {HOME}" in directory.reads("clerk", f"rename {HOME} to Blue River")

    result = directory.says("ana", "result 1")
    assert (HOME in result, "Blue River" in result) == (True, False)
    assert "Blue River" in directory.reads("clerk", f"delegates {HOME}")
    assert "0 organisations will be added" in re.sub(
        r'","', "", directory.says("clerk", f"load name,class\n{HOME},ngo")
    )
    assert "This name is already used by" in directory.reads("clerk", f"add organisation {HOME} as ngo")


def test_ending_a_membership_asks_first_and_keeps_what_was_voted(directory: Timely) -> None:
    _open_vote(directory)
    code = re.findall(r"\w{5}-\w{5}", directory.reads("clerk", f"invite “{HOME}” Bo"))[0]
    question = directory.chats("clerk", f"end membership {HOME}")
    assert "open votes" in str(question.body)
    assert _listed(directory) == [HOME]

    directory.chats("clerk", question.buttons[0])

    assert _listed(directory) == []
    assert "group memberships have ended" in directory.told("ana")
    assert "This code is not valid" in directory.reads("bo", f"link {code}")
    assert "Nobody represents" not in directory.reads("clerk", "show training")
    directory.later(days=6)
    assert HOME in directory.says("clerk", "result 1")
    assert "has been added" in directory.reads("clerk", f"add organisation {HOME} as ngo")


def test_a_membership_on_which_others_depend_is_not_ended(directory: Timely) -> None:
    directory.do(lambda tx: branch(tx, "Branch", directory.home(tx)))
    assert "End the membership of these organisations first: Branch" in directory.reads(
        "clerk", f"end membership {HOME} yes"
    )

    directory.says("clerk", "end membership Branch yes")
    directory.do(
        lambda tx: tx.people.set(tx.people.find_by_name("clerk")[0].id, organisation_id=directory.home(tx).id)
    )
    assert "only remaining secretary" in directory.reads("clerk", f"end membership {HOME} yes")
    assert _listed(directory) == [HOME]


def test_somebody_who_waits_to_be_confirmed_can_get_an_action(directory: Timely) -> None:
    newcomer = directory.member("bo")
    directory.do(lambda tx: tx.people.set(newcomer.id, organisation_id=None))
    directory.says("bo", f"organisation {HOME}")

    directory.says("clerk", "action “Call the port” bo in 5d")

    assert "Call the port" in directory.reads("clerk", "actions")


def test_an_action_whose_owner_has_left_goes_to_the_secretariat(directory: Timely) -> None:
    directory.member("bo")
    directory.says("clerk", f"action “Share the list” ana {(directory.now + timedelta(days=20)).date()}")
    directory.says("clerk", "left ana yes")

    assert "[reassign 1]" in directory.told("clerk")
    assert "1 action item has no owner" in directory.reads("clerk", "desk")
    for _ in range(19):
        directory.later(days=1)
        assert "[done 1]" not in directory.told("ana")

    assert "has not yet been confirmed" in directory.reads("clerk", "reassign 1 ana")
    assert "has not yet been confirmed" in directory.reads("clerk", "action “Call the port” ana in 5d")
    directory.says("clerk", "reassign 1 bo")
    assert "[done 1]" in directory.told("bo")
    assert "no owner" not in directory.reads("clerk", "desk")


def test_an_action_names_its_last_owner_until_they_are_erased(directory: Timely) -> None:
    owner = directory.member("bo")
    directory.says("clerk", "action “Call the port” bo in 5d")
    directory.says("clerk", "left bo yes")
    assert "no owner (bo has left)" in directory.reads("clerk", "actions")

    directory.do(lambda tx: tx.erasures.schedule(owner.id, owner.id, tx.now))
    directory.forget()

    assert "no owner, due" in directory.reads("clerk", "actions")


def test_the_person_for_whom_an_organisation_is_added_votes_for_it(staffed: Office) -> None:
    staffed.do(lambda tx: add_person(tx, "nadia", None))
    staffed.says("nadia", "join training")
    staffed.says("nadia", "organisation unlisted “Sahel Bridge”")
    assert "is the organisation’s delegate" in staffed.does("clerk", "confirm nadia as ngo")
    number = staffed.open_motion("clerk", "training “Buy a lathe?”")

    staffed.says("nadia", f"vote {number} yes")

    assert staffed.do(lambda tx: tx.ballots.count_turnout(number)).cast == 1


def test_a_secretary_who_ends_their_own_membership_is_not_led_to_the_list(directory: Timely) -> None:
    directory.member("second", "secretary")

    answer = directory.chats("second", directory.chats("second", f"end membership {HOME}").buttons[0])

    assert (answer.title, list_commands(answer)) == (f"{HOME} is no longer a member", set())


@pytest.mark.parametrize(("count", "has_menu"), [(100, True), (101, False), (130, False)])
def test_a_long_directory_says_how_many_it_leaves_out(directory: Timely, count: int, has_menu: bool) -> None:
    directory.do(lambda tx: [tx.organisations.add(f"Aid {n}", "ngo", votes=True) for n in range(count - 1)])

    card = directory.chats("ana", "people")

    assert f"{count - 5} more" in read_view(card)
    assert any(button.label == "Aid 50" for button in card.buttons) is has_menu
