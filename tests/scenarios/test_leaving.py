"""Somebody leaves their organisation: what ends at once, what stays, and what they can do next."""

import pytest

from tests.rigs.finding import code_in
from tests.rigs.waiting import until
from tests.scenarios.people import Person, counted, told
from tests.scenarios.town import OTHER_TEAM, Town

pytestmark = pytest.mark.lab
DATABASES = ("sqlite", "postgres")


def _moves(stage: Town, person: Person, to: str, confirmed_by: Person) -> None:
    person.says(f"organisation {to}")
    assert f"is now a confirmed member of {to}" in confirmed_by.says(f"confirm “{person.name}”")
    told(person, f"{to} has been confirmed as your organisation")
    _named(stage, person, to)


def _named(stage: Town, person: Person, to: str) -> None:
    """Appoints a delegate and waits for the notice. In Teams it could be mistaken for an answer."""
    assert "is now the delegate" in stage.secretary.says(f"delegate “{to}” “{person.name}”")
    told(person, f"Getting started: {to}")


def _roll_call(stage: Town, person: Person, number: int) -> str:
    def closed() -> str:
        answer = person.says(f"result {number}")
        return answer.replace(" | ", " ") if "voted." in answer else ""

    stage.later(days=6)
    return until(closed)


def test_a_delegate_who_moves_leaves_the_ballot_behind_and_casts_no_second(
    stage: Town, platform: str
) -> None:
    left, joined = next(stage.organisations), next(stage.organisations)
    mover, alternate = stage.delegate(platform, left), stage.member("slack", left, "alternate")
    colleague = stage.delegate("teams", joined)
    number = stage.opens("training", f"Does {left} keep its ballot?", mover, colleague)
    assert counted(mover.says(f"vote {number} yes"), "Yes")

    preview = mover.says("left me")
    assert "You cannot undo this" in preview
    assert f"delegate of {left} for the global meeting" in preview
    assert "representative in Training" in preview
    assert f"You vote on behalf of {left}" in mover.says(f"vote {number}")
    mover.says("left me")
    assert f"You have left {left}" in mover.presses("Yes, I have left")

    assert f"In the meantime, {alternate.name} votes on its behalf" in told(
        alternate, f"{mover.name} has left {left}"
    )
    assert "you have not chosen your organisation yet" in mover.says(f"vote {number} no")
    assert "as a backup" in alternate.says(f"vote {number} no")

    _moves(stage, mover, joined, colleague)
    assert "already voted on behalf of another organisation" in mover.says(f"vote {number} no")
    result = _roll_call(stage, mover, number)
    assert f"{left} Yes" in result
    assert f"{joined} did not vote" in result


def test_the_new_delegate_replaces_the_ballot_that_was_left_behind(stage: Town, platform: str) -> None:
    organisation = next(stage.organisations)
    mover, successor = stage.delegate("slack", organisation), stage.member(platform, organisation)
    number = stage.opens("training", f"Who follows {mover.name}?", mover)
    mover.says(f"vote {number} yes")
    assert "Only the person themselves" in successor.says(f"left {mover.mail} yes")
    assert f"{mover.name} has left" in stage.secretary.says(f"left {mover.mail} yes")
    told(mover, "You have been marked as having left")
    told(successor, f"No one has been appointed to vote for {organisation} yet")

    _named(stage, successor, organisation)
    assert "has already voted Yes. Their vote will count unless you vote" in successor.says(f"vote {number}")
    assert counted(successor.says(f"vote {number} no"), "No")
    assert f"{organisation} No" in _roll_call(stage, successor, number)


def test_an_organisation_that_nobody_represents_leaves_the_group_after_four_weeks(
    stage: Town, platform: str
) -> None:
    organisation = next(stage.organisations)
    delegate = stage.delegate("slack", organisation)
    first, last, new = (stage.member(platform, organisation) for _ in range(3))
    unrepresented = f"Nobody represents {organisation} in Procurement"
    first.says("join procurement")
    last.says("join procurement")
    assert unrepresented not in first.says("leave procurement")
    assert unrepresented in last.says("leave procurement")
    told(delegate, unrepresented)

    assert "You represent" in new.says("join procurement")
    assert unrepresented not in new.says("show procurement")
    stage.later(days=2)
    assert f"{new.name} has left" in delegate.says(f"left {new.mail} yes")
    assert unrepresented in delegate.says("show procurement")
    stage.later(days=27)
    assert unrepresented in delegate.says("show procurement")
    stage.later(days=1)
    told(delegate, f"{organisation} has been removed from Procurement")
    assert unrepresented not in delegate.says("show procurement")


def test_the_delegate_of_whoever_leaves_a_group_is_told_and_can_step_in(stage: Town) -> None:
    organisation = next(stage.organisations)
    delegate, member = stage.delegate("web", organisation), stage.member("teams", organisation)
    member.says("join partnerships")
    member.says("leave partnerships")

    told(delegate, f"Nobody represents {organisation} in Partnerships")
    assert "You represent" in delegate.presses(
        "Represent this organisation", f"Nobody represents {organisation}"
    )


def test_a_seat_is_given_up_and_the_secretariat_is_told(stage: Town) -> None:
    holder, other = (
        stage.member("slack", next(stage.organisations)),
        stage.member("web", next(stage.organisations)),
    )
    stage.secretary.says(f"seat sag-ngo-1 {holder.mail} with {other.mail}")
    stage.makes_lead(holder, "training")
    assert "Seats" in holder.says("left me")
    holder.presses("Yes, I have left")

    told(stage.secretary, "lead in Training")
    assert f"Alternate: {other.name}" in told(stage.secretary, "has left their organisation")


@pytest.mark.parametrize("platform", ["slack", "teams"])
def test_leaving_unlinks_the_workspace_account_and_a_code_links_a_new_one(stage: Town, platform: str) -> None:
    left, joined = next(stage.organisations), next(stage.organisations)
    tenant = OTHER_TEAM if platform == "slack" else stage.teams.tenant
    member = stage.delegate(platform, left, **({"team": OTHER_TEAM} if platform == "slack" else {}))
    colleague = stage.delegate("slack", joined)
    number = stage.opens("training", f"Where is {member.name}?", member, colleague)
    member.says(f"vote {number} yes")
    stage.secretary.says(f"admit {tenant} of “{left}”")
    assert "The following will end immediately" in member.says("left me")
    code = code_in(member.presses("Yes, I have left"))
    stage.secretary.says(f"admit {tenant}")
    told(member, "so it has been unlinked from your profile")
    assert "not confirmed yet" in member.says("me")

    again = stage.newcomer("slack", name=f"{member.name} again")
    _moves(stage, again, joined, colleague)
    assert f"Are you {member.name}?" in again.says(f"link {code}")
    assert "has been confirmed as your organisation" in again.presses("Yes, that is me")
    assert "already voted on behalf of another organisation" in again.says(f"vote {number} no")


def test_nobody_leaves_twice(stage: Town) -> None:
    member = stage.member("web", next(stage.organisations))
    member.says("left me yes")
    assert "Only confirmed members of an organisation can leave it" in member.says("left me yes")
    assert "My organisation" in member.offered() or "organisation" in member.says("home")
