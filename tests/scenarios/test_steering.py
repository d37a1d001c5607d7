"""A community whose members vote for themselves: ranked seats, vetoes, minimum votes and straw polls."""

import re

import pytest

from tests.rigs.finding import code_in
from tests.rigs.waiting import until
from tests.scenarios.people import AddPeople, Person, counted, open_motion, told
from tests.scenarios.town import CHANNEL, PLATFORMS, Town

pytestmark = pytest.mark.lab
COMMUNITY = "steering"


def _opens(stage: Town, motion: str) -> int:
    """Lets the secretary open a vote; returns its number."""
    return open_motion(stage.secretary, f"maintainers {motion}")


def test_no_opinion_leaves_a_candidate_out_of_a_ballots_pairwise_comparisons(
    stage: Town, add_maintainers: AddPeople
) -> None:
    people = add_maintainers(*PLATFORMS)
    candidates = "“Ana” “Bo” “Cleo” as steering-seats seats 1"
    known = _opens(stage, f"“Who steers, with no opinion?” {candidates}")
    unknown = _opens(stage, f"“Who steers, without?” {candidates}")
    *most, third = people

    for person in most:
        form = person.says(f"fill {known}")
        assert "You are voting on your own behalf." in form
        answer = person.fills(**_places(known, a="1", b="2", c="?"))
        assert "Ana > Bo (no opinion: Cleo)" in answer
        person.says(f"fill {unknown}")
        assert "Ana > Bo" in person.fills(**_places(unknown, a="1", b="2", c=""))
    for number in (known, unknown):
        assert "Cleo > Ana > Bo" in third.says(f"vote {number} C > A > B")

    result = stage.await_closing(known, days=14)
    assert "Selected: Cleo." in result
    assert "3 of 3 voted." in result
    assert re.search(r"Ballots ranking the row’s option above the column’s.* C.* A.* B", result), result
    assert "Selected: Ana." in stage.await_closing(unknown)


def _places(number: int, **places: str) -> dict[str, str]:
    return {f"vote{number}#{key}": place for key, place in places.items()}


def test_a_press_against_asks_for_the_reason_of_the_veto(
    stage: Town, add_maintainers: AddPeople, platform: str
) -> None:
    people = add_maintainers(platform, "web", "web", "web")
    critic, *others = people
    vetoed = _opens(stage, f"“Rewrite it, {platform}?” as change")
    mended = _opens(stage, f"“Rewrite it later, {platform}?” as change")
    for other in others:
        for number in (vetoed, mended):
            assert counted(other.says(f"vote {number} yes"))

    assert "A single vote against counts as a veto and must include a reason" in critic.says(f"vote {vetoed}")
    asked = critic.presses("No", f"Rewrite it, {platform}?")
    assert "A vote against counts as a veto, so you must give a reason" in asked
    assert "3 of 4 have voted" in others[0].says(f"vote {vetoed}")
    answer = critic.fills(reason="It breaks every release")
    assert counted(answer, "No")
    assert "You voted No" in answer
    assert "breaks" not in others[0].says(f"vote {vetoed}")
    assert counted(critic.says(f"vote {mended} no because it is early"), "No")
    assert counted(critic.says(f"vote {mended} yes"), "Yes")

    result = stage.await_closing(vetoed, days=3)
    assert "Rejected. 3 for, 1 against" in result
    assert f"Vetoed by {critic.name}: “It breaks every release”" in result
    assert "Passed. 4 for, 0 against" in stage.await_closing(mended)


def test_a_motion_with_fewer_yes_votes_than_the_minimum_is_rejected(
    stage: Town, add_maintainers: AddPeople
) -> None:
    people = add_maintainers("slack", "teams", "web")
    number = _opens(stage, "“Merge it?” as change")
    for person in people[:2]:
        person.says(f"vote {number} yes")
    assert counted(people[2].says(f"vote {number} abstain"), "Abstain")

    result = stage.await_closing(number, days=3)

    assert "Rejected. 2 for, 0 against, 1 abstained." in result
    assert "In favour: 2. Minimum required: 3." in result


@pytest.mark.parametrize(
    ("roll", "fewest_for", "most_against"),
    [(4, 3, 1), (5, 4, 1), (7, 5, 1), (9, 6, 2)],
)
def test_two_thirds_of_all_with_at_most_a_quarter_against(
    stage: Town, add_maintainers: AddPeople, roll: int, fewest_for: int, most_against: int
) -> None:
    people = add_maintainers(*["web"] * roll)
    outcomes = {(fewest_for, most_against): "Passed.", (fewest_for - 1, 0): "Rejected."}
    if fewest_for + most_against < roll:
        outcomes[fewest_for, most_against + 1] = "Rejected."
    votes = {}
    for yes, no in outcomes:
        votes[yes, no] = number = _opens(stage, f"“{yes} to {no} of {roll}?” as charter")
        for person, choice in zip(people, ["yes"] * yes + ["no"] * no, strict=False):
            assert counted(person.says(f"vote {number} {choice}"))

    stage.later(days=7)

    for (yes, no), outcome in outcomes.items():
        result = stage.await_closing(votes[yes, no])
        assert f"{outcome} {yes} for, {no} against" in result
        assert f"In favour: {yes} of {roll}" in result
        assert f"Against: {no} of {roll} eligible voters" in result


def _links(gone: Person, kept: Person) -> None:
    """Enters a code of one account in the other, up to the final question."""
    gone.says(f"link {code_in(kept.says('link'))}")
    gone.presses("Yes, that is me")
    told(kept, "account yours?")
    kept.says("link pending")


def test_two_accounts_of_one_person_have_one_ballot(stage: Town, add_maintainers: AddPeople) -> None:
    person, twin = add_maintainers("slack")[0], stage.newcomer("teams")
    stranger = stage.member("web", next(stage.organisations))
    number = _opens(stage, "“Move to a new forge?” as charter")
    person.says(f"vote {number} yes")
    _links(twin, person)
    assert "one vote" in person.presses("Yes, link it")

    assert "You voted No" in twin.says(f"vote {number} no")
    assert counted(person.says(f"vote {number}"), "No")
    assert "1 of 1 have voted" in person.says(f"vote {number}")
    assert "You are not eligible to take part in this vote" in stranger.says(f"vote {number} yes")
    assert "You are not eligible to take part in vote" in stranger.says(f"why {number}")
    assert "You are voting on your own behalf." in person.says(f"why {number}")


def test_two_people_on_a_roll_become_one_while_it_is_open(stage: Town, add_maintainers: AddPeople) -> None:
    one, two = add_maintainers("slack", "slack", of=next(stage.organisations))
    number = _opens(stage, "“Rename the branch?” as charter")
    _links(two, one)

    one.presses("Yes, link it")

    assert "You voted No" in two.says(f"vote {number} no")
    assert "1 of 1 have voted" in one.says(f"vote {number}")


def test_a_mood_poll_shows_live_counts_and_is_not_binding(stage: Town, add_maintainers: AddPeople) -> None:
    people = add_maintainers(*PLATFORMS)
    stage.secretary.says("follow maintainers", channel=CHANNEL)
    draft = stage.secretary.says("motion maintainers “Tabs or spaces?” “Tabs” “Spaces” as mood")
    assert "the result is not binding" in draft
    number = int(stage.secretary.presses("Open voting", "Tabs or spaces?").partition("poll ")[2].split()[0])

    def notice() -> str:
        return next((text for text in stage.read_channel() if "Tabs or spaces?" in text), "")

    assert "Question from Maintainers" in until(notice)
    for person, choice in zip(people, ("Spaces", "Spaces", "Tabs"), strict=True):
        answer = (
            person.presses(choice, "Tabs or spaces?")
            if choice == "Tabs"
            else person.says(f"vote {number} {choice}")
        )
        assert f"You voted {choice}" in answer
    until(lambda: re.search(r"Spaces\W+2.*Tabs\W+1", notice()) and "3 of 3 have voted" in notice())

    result = stage.await_closing(number, days=1)
    assert f"Result of straw poll {number}" in result
    assert "Most popular: Spaces. 3 of 3 voted." in result


def test_people_object_for_themselves(stage: Town, add_maintainers: AddPeople) -> None:
    one, two = add_maintainers("slack", "web")
    number = _opens(stage, "“Meet in the evening?” as lazy-consensus")
    assert "You can raise an objection." in one.says(f"vote {number}")

    assert "You have objected." in one.says(f"object {number} I have children")

    assert f"{one.name} objects: “I have children”" in two.says(f"vote {number}")
    assert "Only the person who objected" in two.says(f"retract {number}")
    assert "There are no remaining objections" in one.says(f"retract {number}")
