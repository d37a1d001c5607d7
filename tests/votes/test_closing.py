"""What the timers of a vote do: the opening, the count, and the deadlines after it."""

from dataclasses import replace
from datetime import timedelta

import pytest

from bot.args import Args, split_command
from bot.domain.counting.random_draw import hash_commitment
from bot.domain.expecting import expect
from bot.domain.profiles import Body, Kind, Quorum, QuorumOf, Secrecy
from bot.domain.spelling import hash_json
from bot.domain.votes.votes import Result, VoteState
from bot.ports import Transaction
from bot.views import Form
from bot.votes.opening import schedule_vote
from tests.rigs.office import list_commands
from tests.rigs.timely import Timely
from tests.store import scene
from tests.votes.voters import PLACES, VOTERS, WINDOW, draft_vote, get_vote, read_entry, start_vote

pytestmark = pytest.mark.usefixtures("five_voters")


def test_a_scheduled_vote_opens_at_its_time_and_gets_its_key(timely: Timely) -> None:
    def schedule(tx: Transaction) -> None:
        draft = draft_vote(tx, secrecy=Secrecy.SEALED)
        schedule_vote(tx, replace(draft, opens_at=tx.now + scene.DAY), None)

    timely.do(schedule)
    timely.later(days=1, microseconds=-1)
    assert get_vote(timely).state is VoteState.SCHEDULED

    timely.later(microseconds=1)

    assert (get_vote(timely).state, len(get_vote(timely).rule.units)) == (VoteState.OPEN, 5)
    assert timely.seals.list_votes() == {1}


def test_the_record_has_the_rule_the_roll_and_the_close_from_the_opening_on(timely: Timely) -> None:
    vote = start_vote(timely)
    roll = {unit.id: unit.name for unit in timely.do(lambda tx: tx.rolls.of_vote(1))}

    assert read_entry(timely, "vote-opened") == {
        "rule": vote.rule.canonical(),
        "code": vote.rule.code(),
        "closes": (timely.now + WINDOW).isoformat(),
        "roll": hash_json(roll),
    }


@pytest.mark.parametrize(
    ("choices", "result", "stored"),
    [
        (("yes", "yes"), Result.VOID, {}),
        (("yes", "yes", "no"), Result.PASSED, {}),
        (("yes", "yes", "no", "no", "no"), Result.NOT_PASSED, {"yes": 2, "no": 3}),
    ],
)
def test_a_sealed_vote_needs_three_ballots_for_a_result_and_five_for_figures(
    timely: Timely, choices: tuple[str, ...], result: Result, stored: dict[str, int]
) -> None:
    start_vote(timely, *choices, secrecy=Secrecy.SEALED, quorum=Quorum(QuorumOf.NONE))

    timely.later(days=WINDOW.days)

    assert get_vote(timely).result is result
    assert timely.do(lambda tx: tx.ballots.get_sealed_counts(1)) == stored
    counted = {"result": result.value, "ballots": len(choices), "cast": len(choices), "present": 0}
    assert read_entry(timely, "vote-closed") == counted | ({"choices": hash_json(stored)} if stored else {})


def test_a_sealed_vote_without_its_key_takes_no_ballot_and_is_cancelled_at_its_close(timely: Timely) -> None:
    start_vote(timely, "yes", "yes", "yes", secrecy=Secrecy.SEALED)
    timely.seals.destroy(1)
    assert "the key for vote 1 is missing" in timely.reads("dan", "vote 1 yes")

    timely.later(days=WINDOW.days)

    assert (get_vote(timely).state, get_vote(timely).result) == (VoteState.VOID, Result.VOID)
    assert "key" in read_entry(timely, "vote-voided")["reason"]
    assert "Ask the operator" in timely.told("clerk")


def test_a_tie_is_rejected_if_the_chair_is_silent_for_72_hours(timely: Timely) -> None:
    start_vote(timely, "yes", "no", "abstain", tie_break=True)
    timely.later(days=WINDOW.days)
    timely.later(hours=72, microseconds=-1)
    assert get_vote(timely).result is Result.TIED

    timely.later(microseconds=1)

    assert get_vote(timely).result is Result.NOT_PASSED
    assert read_entry(timely, "vote-tie-broken") == read_entry(timely, "vote-final")
    assert read_entry(timely, "vote-final") == {"result": "not-passed"}


@pytest.mark.parametrize("entered", [{}, {"number": "42"}])
def test_a_lot_waits_72_hours_for_the_number_of_the_chair(timely: Timely, entered: dict[str, str]) -> None:
    vote = start_vote(timely, "Lima", "Oslo", "abstain", kind=Kind.IRV, options=PLACES)
    timely.later(days=WINDOW.days)
    assert "[lot 1]" in timely.told("chair")
    timely.later(hours=72, microseconds=-1)
    assert get_vote(timely).result is Result.TIED

    if entered:
        question = timely.asks("chair", "lot", Args.from_form({"vote": "1", **entered}))
        assert get_vote(timely).result is Result.TIED
        assert "Lima" not in repr(question)
        timely.agrees("chair", question)
        assert timely.do(lambda tx: tx.timers.get_due_time("vote:1:lot")) is None
    timely.later(microseconds=1)

    assert get_vote(timely).result is Result.DECIDED
    assert read_entry(timely, "vote-lot-drawn") == {"result": "decided", **entered}
    lot = expect(timely.do(lambda tx: tx.vote_history.find_draw_numbers(1)))
    assert lot.entered == (42 if entered else None)
    assert read_entry(timely, "vote-opened")["lot"] == hash_commitment(vote.rule.code(), lot.committed)


def test_the_secretary_is_asked_to_certify_when_the_time_for_challenges_ends(timely: Timely) -> None:
    start_vote(timely, "yes", "yes", "no", certified=True, challenge=timedelta(days=2))
    timely.later(days=WINDOW.days)
    timely.later(days=2, microseconds=-1)
    assert "[certify 1]" not in timely.told("clerk")

    timely.later(microseconds=1)

    assert "[certify 1]" in timely.told("clerk")


def test_a_scheduled_vote_that_cannot_open_is_a_draft_for_its_openers(timely: Timely) -> None:
    def schedule(tx: Transaction) -> None:
        draft = draft_vote(tx, profile="plenary-motion", body=Body.PLENARY)  # nobody has signed up
        schedule_vote(tx, replace(draft, opens_at=tx.now + scene.DAY), None)

    timely.do(schedule)
    timely.later(days=1)

    assert get_vote(timely).state is VoteState.DRAFT
    assert "Try opening the vote manually" in timely.told("chair")
    card = expect(timely.shows("chair", "not-opened", 1, timely.now))
    assert "This vote cannot be opened because there are no eligible voters" in str(
        timely.chats("chair", card.buttons[0])
    )


def test_only_somebody_who_may_extend_a_vote_is_offered_to(timely: Timely) -> None:
    start_vote(timely)
    timely.member("former")

    assert "extend" in list_commands(expect(timely.shows("clerk", "forecast", 1, timely.now)))
    assert "extend" not in list_commands(expect(timely.shows("former", "forecast", 1, timely.now)))


def test_an_organisation_that_stays_out_is_offered_no_ballot(timely: Timely) -> None:
    start_vote(timely, recusal=True)
    assert "Yes" in [button.label for button in timely.chats(VOTERS[0], "vote 1").buttons]
    timely.does(VOTERS[0], "stay out 1")

    assert "Yes" not in [button.label for button in timely.chats(VOTERS[0], "vote 1").buttons]


def test_no_form_asks_why_a_vote_should_close_that_cannot_close_early(timely: Timely) -> None:
    timely.add_voting_lead("lea")
    number = timely.open_motion("lea", "training “Shall we meet in Goma?” closes in 5d")
    assert timely.asks("lea", *split_command(f"close {number} We are in a hurry.")).refused

    assert not isinstance(timely.asks("lea", *split_command(f"close {number}")).view, Form)
