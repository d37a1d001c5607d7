"""A list of people adds them with their organisations, groups and roles, and undoes nothing."""

import re
from collections.abc import Iterator
from pathlib import Path

import pytest

from bot.args import Args
from bot.domain.groups.groups import GroupState
from bot.domain.people.people import Platform
from bot.ports import Transaction
from bot.views import Choice, Form
from tests.people.loading import load, read, send, show
from tests.rigs.club import Club
from tests.rigs.office import HOME, Office, as_form, find_group

pytestmark = pytest.mark.slow

LIST = """\
Name,Organisation,Email,Class
Ada Alder,Otter Logistics,ada@example.org,ngo
Ben Birch,Otter Logistics,ben@example.org,ngo
Cleo Cedar,Harbour Aid,cleo@example.org,ngo
"""


def test_everybody_on_a_list_of_people_is_loaded(tmp_path: Path) -> None:
    with Office(tmp_path) as office:
        office.member("clerk", "secretary")
        preview = office.asks("clerk", "load", Args.from_form({"list": LIST})).view
        assert isinstance(preview, Form)

        office.fills("clerk", preview.command, {"list": LIST, **dict(preview.args)})

        for name in ("Ada Alder", "Ben Birch", "Cleo Cedar"):
            assert office.do(lambda tx, name=name: tx.people.find_by_name(name)), name


HEAD = "Name,Organisation,Class,Email,Group,Role\n"
TEAM = f"""{HEAD}\
Ada Alder,Otter Logistics,ngo,ada@example.org,Training,member
Ada Alder,Otter Logistics,,ADA@example.org,Drones,lead
Ada Alder,,,ada@example.org,,delegate
Ben Birch,Otter Logistics,,,Drones; Training,observer
Ben Birch,Otter Logistics,,ben@example.org,,suppléant
Cleo Cedar,Harbour Aid,ngo,cleo@example.org,Drones,"Co lead, punto focal"
"""


@pytest.fixture
def club(tmp_path: Path) -> Iterator[Club]:
    with Club(tmp_path) as made:
        made.member("clerk", "secretary")
        yield made


def list_roles(office: Office, name: str) -> set[str]:
    """The ranks of the only person with this name, and their roles in groups."""

    def find(tx: Transaction) -> set[str]:
        (member,) = tx.people.find_by_name(name)
        held = tx.memberships.of_member(member.id)
        roles = {f"{tx.groups.get(one.group_id).slug} {one.role}" for one in held}
        return roles | {mandate.rank.value for mandate in tx.delegations.of_member(member.id)}

    return office.do(find)


def count_people(office: Office) -> int:
    return office.do(lambda tx: len(tx.people_lists.list_everybody()))


def test_several_lines_are_one_person_with_all_their_roles(staffed: Office) -> None:
    preview = load(staffed, TEAM)

    assert "3 people will be added" in preview
    assert "1 group will be created: Drones" in preview
    assert "No delegate is listed for: Harbour Aid\n" in preview + "\n"
    ada = {"delegate", "training representative", "drones lead", "drones representative"}
    assert list_roles(staffed, "Ada") == ada
    assert list_roles(staffed, "ben@example.org") == {"alternate", "drones observer", "training observer"}
    assert list_roles(staffed, "Cleo") == {"drones co-lead", "drones focal-point", "drones representative"}
    drones = staffed.do(lambda tx: find_group(tx, "drones"))
    assert drones.state is GroupState.ACTIVE
    assert staffed.do(lambda tx: tx.mandates.get_current(drones.id)) is None


def test_somebody_on_the_list_is_recognised_when_they_write(staffed: Office) -> None:
    staffed.do(lambda tx: tx.tenants.admit(Platform.SLACK, "T1", None))
    load(staffed, TEAM)

    assert "Otter Logistics (delegate)" in staffed.writes("U1", mail="ada@example.org")
    assert count_people(staffed) == 4


def test_the_same_list_again_changes_nothing(staffed: Office) -> None:
    def read_state(tx: Transaction) -> object:
        lists = tx.people_lists
        return (
            lists.list_everybody(),
            lists.list_memberships(),
            tx.groups.all(),
            tx.organisations.all_listed(),
        )

    load(staffed, TEAM)
    before = staffed.do(read_state)

    preview = load(staffed, TEAM)

    assert "0 people will be added" in preview
    assert "3 people are already in Plenary" in preview
    assert "Line" not in preview
    assert staffed.do(read_state) == before


def test_known_people_and_organisations_need_only_address_and_name(staffed: Office) -> None:
    load(staffed, LIST)

    load(staffed, "Name,Email,Group,Role\nA. Alder,Ada@Example.org,Training,lead")
    load(staffed, "Name,Organisation\nDan Dogwood,Harbour Aid")

    assert "training lead" in list_roles(staffed, "Ada Alder")
    assert count_people(staffed) == 5


@pytest.mark.parametrize(
    ("line", "note"),
    [
        (
            "Ada Alder,Harbour Aid,,ada@example.org,Training,lead",
            r"`Ada Alder` already belongs to another organisation \(`Otter Logistics`\)",
        ),
        ("Dan Dogwood,,,dan@example.org,Training,", "a person is listed without an organisation – skipped"),
        ("Ben Birch,Otter Logistics,,,,delegate", "`Ada Alder` already has this role"),
        ("Ben Birch,Otter Logistics,,,,lead", "a role is listed without a group"),
        (",Otter Logistics,,,Training,", "a group or role is listed without a person"),
        (
            "Ben Birch,Otter Logistics,,,sag,member",
            "`Strategic Advisory Group` is not open for people to join",
        ),
        (f"Ben Birch,Otter Logistics,,,{'Very ' * 13}long,", "too long or is not a valid group name"),
    ],
)
def test_a_line_that_cannot_be_followed_is_named_and_changes_nothing(
    staffed: Office, line: str, note: str
) -> None:
    load(staffed, TEAM)
    before = list_roles(staffed, "Ada"), list_roles(staffed, "Ben"), count_people(staffed)

    assert re.search(f"Line 2: .*{note}", load(staffed, HEAD + line))
    assert (list_roles(staffed, "Ada"), list_roles(staffed, "Ben"), count_people(staffed)) == before


def test_an_old_list_brings_back_no_organisation_person_or_role(staffed: Office) -> None:
    load(staffed, TEAM)
    staffed.does("clerk", "end membership “Harbour Aid”")
    staffed.does("clerk", "left ben@example.org")
    (ada,) = staffed.do(lambda tx: tx.people.find_by_name("Ada"))
    staffed.do(lambda tx: tx.memberships.leave(find_group(tx).id, ada.id))

    preview = load(staffed, TEAM)

    assert "membership has ended: Harbour Aid" in preview
    assert "Lines 5, 6: `Ben Birch` has left" in preview
    assert "Line 2: `Ada Alder` has left the group `Training`" in preview
    assert staffed.do(lambda tx: tx.organisations.find_by_name("Harbour Aid")) is None
    assert list_roles(staffed, "Ben") == list_roles(staffed, "Cleo") == set()
    assert "training representative" not in list_roles(staffed, "Ada")


def test_a_part_of_an_ended_organisation_is_added_without_it(staffed: Office) -> None:
    load(staffed, LIST)
    staffed.does("clerk", "end membership “Harbour Aid”")

    preview = load(staffed, "name,class,parent\nHarbour Aid,ngo,\nDakar Docks,ngo,Harbour Aid")

    assert "added without a parent" in preview
    assert staffed.do(lambda tx: tx.organisations.find_by_name("Dakar Docks").parent_id) is None
    assert staffed.do(lambda tx: tx.organisations.find_by_name("Harbour Aid")) is None


@pytest.mark.parametrize("is_foreign", [False, True])
def test_a_newcomer_is_confirmed_unless_another_organisation_gives_the_address(
    staffed: Office, is_foreign: bool
) -> None:
    staffed.do(lambda tx: tx.tenants.admit(Platform.SLACK, "T1", staffed.home(tx).id if is_foreign else None))
    staffed.writes("U1", name="Ada Alder", mail="ada@example.org")

    preview = load(staffed, f"{HEAD}Ada Alder,Otter Logistics,ngo,ada@example.org,,delegate")

    assert ("another organisation’s workspace" if is_foreign else "will be confirmed: Ada Alder") in preview
    assert list_roles(staffed, "Ada") == (set() if is_foreign else {"delegate"})


def test_the_secretary_says_which_column_is_which_and_what_words_mean(staffed: Office) -> None:
    refused = show(staffed, "Who,Works at,Sort,Job\nAda Alder,Otter,National NGO,Boss")
    columns = {"Full name": "1", "Organisation": "2", "Category": "3"}

    words = as_form(send(staffed, refused, {**columns, "Role": "4"}).view)
    preview = as_form(send(staffed, words, {"Meaning of “Boss”": "delegate"}).view)

    assert count_people(staffed) == 1
    again = as_form(send(staffed, preview, {"Meaning of “National NGO”": "academia"}).view)
    assert send(staffed, again).view.title == "List imported"
    assert list_roles(staffed, "Ada") == {"delegate"}
    assert staffed.do(lambda tx: tx.organisations.find_by_name("Otter").kind) == "academia"


def test_a_column_can_be_left_out_in_the_preview(staffed: Office) -> None:
    again = as_form(send(staffed, show(staffed, LIST), {"Email address": "none"}).view)

    assert "Skipped columns: Email" in read(again)
    assert count_people(staffed) == 1


def test_lines_with_problems_are_left_out_only_on_request_and_named(staffed: Office) -> None:
    lines = "Dan Dogwood,Harbour Aid,dan@,ngo\nFay Fir,Harbour Aid,,un"
    refused = show(staffed, LIST + lines)

    assert "The list could not be imported" in read(refused)
    preview = as_form(send(staffed, refused, {"Skip lines with errors": "yes"}).view)
    assert "Line 5: `dan@` is not a valid email address – skipped" in read(preview)
    assert "Line 6: `Harbour Aid` is also listed on line 4 with different details" in read(preview)
    send(staffed, preview)
    assert count_people(staffed) == 4


@pytest.mark.parametrize(
    ("lines", "name", "other"),
    [
        ("Dan Dogwood,Blue Ridge Releif,ngo,,,", "Blue Ridge Releif", HOME),
        ("Dan Dogwood,Ibis Aid,ngo,,,\nEve Elm,Ibis Aid Ltd.,ngo,,,", "Ibis Aid Ltd.", "Ibis Aid"),
        ("Dan Dogwood,Harbour Aid,,,Trainning,", "Trainning", "Training"),
        ("Cleo Ceder,Harbour Aid,,,Training,", "Cleo Ceder", "Cleo Cedar"),
        ("Cleo Cedar,Harbour Aid,,cc@example.org,,", "Cleo Cedar", "Cleo Cedar"),
    ],
)
@pytest.mark.parametrize("is_same", [False, True])
def test_a_name_that_is_nearly_another_is_asked_about(
    staffed: Office, lines: str, name: str, other: str, is_same: bool
) -> None:
    def count_named(tx: Transaction) -> int:
        every = (*tx.organisations.all_listed(), *tx.people_lists.list_everybody())
        return [*(one.name for one in every), *(group.name_in("en") for group in tx.groups.all())].count(name)

    load(staffed, LIST)
    before = staffed.do(count_named)
    unanswered = as_form(send(staffed, show(staffed, HEAD + lines)).view)
    question = unanswered.inputs[0]
    assert isinstance(question, Choice)
    assert (question.options[0][0], name in question.label) == (other, True)

    reply = send(staffed, unanswered, {question.label: question.options[0 if is_same else 1][0]})
    reply = send(staffed, as_form(reply.view)) if is_same else reply

    assert reply.view.title == "List imported"
    assert staffed.do(count_named) == before + (not is_same)


def test_a_club_enrols_the_people_of_a_list_and_speaks_only_of_people(club: Club) -> None:
    text = (
        "Nom;E-mail;Groupe;Rôle\nAda Alder;ada@example.org;Menuiserie;responsable\nBen Birch;;Pottery;membre"
    )
    preview = show(club, text)
    loaded = send(club, preview)

    assert {"woodwork lead", "woodwork representative"} <= list_roles(club, "Ada")
    assert "pottery representative" in list_roles(club, "Ben")
    assert club.do(lambda tx: sorted(own.name for own in tx.organisations.all_listed())) == [
        "Ada Alder",
        "Ben Birch",
        "clerk",
    ]
    assert "0 people will be added" in load(club, text)
    refused = (show(club, ""), show(club, "Who\nAda"), show(club, "Name,Role\nAda,Boss"))
    assert not re.search(
        "organi[sz]|delegate|class|categor|mandate", repr((preview, loaded, refused)), re.IGNORECASE
    )


def test_somebody_who_has_left_a_club_stays_out(club: Club) -> None:
    load(club, "Name\nAda Alder")
    club.does("clerk", "left “Ada Alder”")

    assert "`Ada Alder` has left" in load(club, "Name\nAda Alder")
    assert club.do(lambda tx: [own.name for own in tx.organisations.all_listed()]) == ["clerk"]


def test_an_observer_whom_a_list_names_as_lead_is_no_observer_any_more(club: Club) -> None:
    club.member("Ada Alder")
    club.says("Ada Alder", "join woodwork as observer")

    load(club, "Name,Group,Role\nAda Alder,Woodwork,lead\n")

    assert not [role for role in list_roles(club, "Ada Alder") if "observer" in role]
    assert [role for role in list_roles(club, "Ada Alder") if "lead" in role]
