"""Roles are given, changed and ended, and observers and guests do not vote."""

from collections.abc import Iterator
from datetime import timedelta
from pathlib import Path

import pytest

from adapters.formats.record import files
from bot.args import split_command
from bot.domain.expecting import expect
from bot.domain.groups.groups import Role
from bot.domain.people.delegations import Rank
from bot.facts.groups import list_held_roles
from manifest import verify
from tests.rigs.club import Club
from tests.rigs.office import Office, find_group
from tests.rigs.timely import Timely

pytestmark = pytest.mark.slow


def read_roles(office: Office, name: str) -> set[Role]:
    return office.do(lambda tx: {*list_held_roles(tx, find_group(tx).id, tx.people.find_by_name(name)[0].id)})


@pytest.fixture
def club(tmp_path: Path) -> Iterator[Club]:
    """Jo leads Woodwork, in which vote 1 is open."""
    with Club(tmp_path) as club:
        club.member("clerk", "secretary")
        for name in ("jo", "kim", "sam"):
            club.member(name)
            club.says(name, "join woodwork")
        club.does("clerk", "role woodwork jo as lead")
        club.open_motion("jo", "woodwork “Buy a lathe?”")
        yield club


def test_a_lead_is_replaced_and_both_get_a_message(led: Timely) -> None:
    answer = led.chats("clerk", "role training member as lead")
    question = led.presses("clerk", answer, "Remove lead’s role")
    assert Role.LEAD in read_roles(led, "lead")

    led.presses("clerk", question, "Remove role")

    assert read_roles(led, "lead") == {Role.REPRESENTATIVE}
    assert read_roles(led, "member") == {Role.LEAD, Role.REPRESENTATIVE}
    assert led.told("lead") == "[show training]"
    assert "You have the lead role in Training" in led.told("member")


@pytest.mark.parametrize(
    "line",
    [
        "remove Ida Berg as lead of training",
        "Ida Berg is no longer the lead of Training",
        "Ida Berg has stepped down as lead of training",
        "retirer Ida Berg comme responsable de training",
        "Ida Berg ya no es responsable de training",
    ],
)
def test_a_sentence_proposes_to_end_one_role(led: Timely, line: str) -> None:
    led.member("Ida Berg")
    led.joins("Ida Berg", Role.LEAD, Role.FOCAL_POINT)

    question = led.asks("clerk", *split_command(line), is_addressed=False)
    assert Role.LEAD in read_roles(led, "Ida Berg")
    led.agrees("clerk", question)

    assert read_roles(led, "Ida Berg") == {Role.FOCAL_POINT}


def test_a_name_that_is_a_word_is_found_before_its_role(led: Timely) -> None:
    question = led.asks("clerk", *split_command("remove lead as lead of training"), is_addressed=False)
    assert question.view.title == "Remove lead’s role as lead in Training?"


def test_a_role_that_somebody_lacks_is_not_ended(led: Timely) -> None:
    assert "clerk does not have the lead role in Training" in led.reads(
        "clerk", "end role training clerk as lead"
    )
    assert "clerk is not a member of Training" in led.reads("clerk", "role training clerk as none")
    assert "already has the lead" in led.reads("clerk", "role training lead as lead")
    assert read_roles(led, "clerk") == set()


def test_a_lead_changes_only_observers_and_guests(led: Timely) -> None:
    led.joins("clerk", Role.COLEAD)
    for line in ("clerk as observer", "clerk as member", "member as none", "member as co-lead"):
        assert "Only the secretariat" in led.reads("lead", f"role training {line}")

    led.says("lead", "role training member as guest")
    assert read_roles(led, "member") == {Role.GUEST}
    led.says("lead", "role training member as member")
    assert read_roles(led, "member") == {Role.REPRESENTATIVE}


def test_an_organisation_is_told_when_its_last_representative_is_removed(timely: Timely) -> None:
    timely.member("clerk", "secretary")
    timely.members("ana", "ben")
    timely.appoints("ana")
    timely.joins("ben", Role.REPRESENTATIVE)

    answer = timely.reads("clerk", "role training ben as none", is_sure=True)

    assert "cannot take part in the group’s future votes" in answer
    assert "The organisation will be removed from the group" in timely.told("ana")
    assert timely.told("ben") == "[show training]"


def test_the_alternate_takes_the_place_of_a_delegate_who_observes(led: Timely) -> None:
    led.members("ana", "ben")
    led.appoints("ana")
    led.appoints("ben", Rank.ALTERNATE)
    led.open_motion("lead", "training “Shall we?”")
    led.says("ana", "vote 1 yes")

    answer = led.reads("lead", "role training ana as observer")

    assert "ana cannot vote in Training" in answer
    assert "In this group, ben can vote on behalf of Blue Ridge Relief." in answer
    assert "observers and guests cannot vote" in led.reads("ana", "vote 1 no")
    assert "You voted" in led.reads("ben", "vote 1 no")
    assert led.do(lambda tx: [(b.rank, b.choice) for b in tx.ballots.of_unit(1, "o1")]) == [
        (Rank.DELEGATE, "no")
    ]
    assert "Nobody can vote on behalf of" in led.reads("lead", "role training ben as guest")


@pytest.mark.parametrize("role", ["observer", "guest"])
def test_an_open_vote_keeps_its_roll_and_ballots_but_takes_no_new_one(club: Club, role: str) -> None:
    club.says("kim", "vote 1 yes")

    assert "Votes already cast still count" in club.does("jo", f"role woodwork kim as {role}")

    assert "cannot vote" in club.says("kim", "vote 1 no")
    club.open_motion("jo", "woodwork “Buy a saw?”")
    turnouts = club.do(lambda tx: [tx.ballots.count_turnout(number) for number in (1, 2)])
    assert [(one.eligible, one.cast) for one in turnouts] == [(3, 1), (2, 0)]


def test_the_record_verifies_after_a_voter_has_become_an_observer(club: Club) -> None:
    for name in ("kim", "sam"):
        club.says(name, "vote 1 yes")
    club.does("jo", "role woodwork kim as observer")
    club.pass_time(timedelta(weeks=3))
    club.ticks()

    signer = club.seals.signer
    written = club.do(
        lambda tx: files.write_record(tx, expect(files.find_export_scope(tx, "community")), signer.public_key)
    )
    record, votes = verify.check(files.sign_files(written, signer))
    assert (record.wrong, len(votes)) == ([], 1)
    assert "Passed" in club.says("jo", "result 1")


@pytest.mark.parametrize(
    ("name", "line"), [("kim", "leave woodwork"), ("clerk", "role woodwork kim as none")]
)
def test_an_observer_does_not_get_an_open_vote_back_by_leaving(club: Club, name: str, line: str) -> None:
    club.does("jo", "role woodwork kim as observer")
    assert "Observers and guests cannot vote" in club.says("kim", "why 1")

    club.does(name, line)

    assert "cannot vote" in club.says("kim", "vote 1 yes")


def test_an_observer_who_joins_is_a_member_again(club: Club) -> None:
    club.says("kim", "join woodwork as observer")
    assert "cannot vote" in club.says("kim", "vote 1 yes")
    club.says("kim", "join woodwork")
    assert "You voted" in club.says("kim", "vote 1 yes")
    assert "cannot join it as an observer" in club.says("jo", "join woodwork as observer")


def test_groups_that_never_had_a_lead_are_one_task_and_not_proposed_for_dormancy(timely: Timely) -> None:
    timely.member("clerk", "secretary")
    timely.member("ana")
    timely.says("ana", "join training")

    desk = timely.reads("clerk", "desk")
    assert desk.count("Who leads") == 1
    assert "Who leads Training?" in desk

    timely.later(weeks=9)
    assert "dormant" not in timely.told("clerk")


def test_a_sentence_proposes_to_remove_somebody_from_a_group(club: Club) -> None:
    answer = club.chats("clerk", "remove @kim from Woodwork")
    assert "You voted" in club.says("kim", "vote 1 yes")

    assert "Remove kim from Woodwork" in str(answer)
