"""The routine steps that Plenary takes in a community that runs itself."""

import re
from datetime import datetime, timedelta

import pytest

from adapters.formats import community
from bot.domain.expecting import expect
from bot.domain.meetings.meeting_progress import MAX_OVERRUN
from bot.domain.meetings.meetings import Attendance
from bot.domain.prompts.prompts import Prompt
from bot.domain.votes.votes import VoteState
from bot.facts.agenda import build_timetable, list_agenda_items
from bot.facts.meetings import read_meeting
from bot.meetings.cards.tasks import list_meeting_tasks
from bot.minutes.cards.steps import MinutesStepDue, find_next_minutes_step
from bot.people.founding import load_community
from bot.ports import Transaction
from bot.prompts.kinds import render_expired_prompt
from bot.prompts.upcoming import forecast_steps
from bot.views import Button, Card, Moment, Text, to_plain_text
from tests.meetings.noting import DELEGATES, HeldMeeting
from tests.rigs.communities import described
from tests.rigs.office import WORDS, Office
from tests.rigs.outgoing import deliver

pytestmark = pytest.mark.slow

MOTION = "“Adopt the plan?”"
ENDORSEMENT = "“Endorse it?” as endorsement on training"


def switch(held: HeldMeeting, answer: str) -> None:
    source = re.sub(
        r"runs_itself: \w+", f"runs_itself: {answer}", community.load_community_text("logistics")[0]
    )
    held.office.do(lambda tx: load_community(tx, described(source), source))
    held.passes()


def read_state(held: HeldMeeting) -> VoteState:
    return expect(held.office.do(lambda tx: tx.votes.get(1))).state


def prepare(held: HeldMeeting, words: str = MOTION, *, is_accepted: bool = True) -> int:
    """Puts a motion on the agenda, and returns its item."""
    held.says("clerk", f"motion plenary {words}")
    held.says("clerk", "hand in 1")

    def settle(tx: Transaction) -> int:
        (item,) = (item for item in tx.agenda.of_meeting(1) if str(item.source) == "vote:1")
        return tx.agenda.change(item.id, state="accepted" if is_accepted else "proposed").id

    return held.office.do(settle)


def begin(held: HeldMeeting, item: int) -> None:
    held.begins(held.first)
    held.passes()
    assert read_state(held) is VoteState.DRAFT
    held.office.fills("chair", "item-step", {"item": str(item), "step": "now"})
    held.passes()


@pytest.fixture
def running(office: Office) -> HeldMeeting:
    held = HeldMeeting(office)
    switch(held, "yes")
    return held


@pytest.fixture
def closed(running: HeldMeeting) -> HeldMeeting:
    """A motion has opened at its item and passed. It can be challenged for one more day."""
    begin(running, prepare(running))
    for name in DELEGATES:
        running.says(name, "vote 1 yes")
    running.passes(days=5)
    running.passes(days=4)
    return running


def find_planned_time(held: HeldMeeting, item_id: int) -> datetime:
    timetable = held.office.do(lambda tx: build_timetable(tx, read_meeting(tx, 1)))
    return next(expect(at) for item, at in timetable if item.id == item_id)


def reach(held: HeldMeeting, at: datetime) -> VoteState:
    held.office.now = at
    held.passes()
    return read_state(held)


def begin_first_item(held: HeldMeeting) -> None:
    held.begins(held.first)
    first = held.office.do(lambda tx: list_agenda_items(tx, held.first))[0]
    held.office.fills("chair", "item-step", {"item": str(first.id), "step": "now"})


@pytest.mark.parametrize("words", [MOTION, ENDORSEMENT])
def test_a_vote_opens_at_the_planned_time_if_nobody_uses_the_desk(running: HeldMeeting, words: str) -> None:
    planned = find_planned_time(running, prepare(running, words))
    assert "which will open automatically" in running.says("Alba", "agenda 1")

    assert reach(running, running.first.starts_at) is VoteState.DRAFT
    assert reach(running, planned - timedelta(seconds=1)) is VoteState.DRAFT
    assert reach(running, planned) is VoteState.OPEN
    assert expect(running.office.do(lambda tx: tx.votes.get(1))).closes_at == planned + timedelta(days=5)


@pytest.mark.parametrize("words", [MOTION, ENDORSEMENT])
def test_a_vote_waits_for_the_desk_and_opens_as_its_item_begins(running: HeldMeeting, words: str) -> None:
    item = prepare(running, words)
    begin_first_item(running)
    assert reach(running, find_planned_time(running, item) + timedelta(minutes=5)) is VoteState.DRAFT
    running.office.do(lambda tx: tx.sign_ups.register(1, 1, Attendance.NO, 1))
    running.says("clerk", "attendance 1 #1 in")

    running.office.fills("chair", "item-step", {"item": str(item), "step": "now"})

    assert "o1" in expect(running.office.do(lambda tx: tx.votes.get(1))).rule.units


@pytest.mark.parametrize("is_ended", [False, True])
def test_a_vote_that_the_room_has_not_reached_is_left_to_people(
    running: HeldMeeting, *, is_ended: bool
) -> None:
    prepare(running, ENDORSEMENT)
    begin_first_item(running)
    running.passes(minutes=5)
    if is_ended:
        running.office.confirms("chair", "end-meeting 1")

    end = running.office.now if is_ended else running.first.ends_at + MAX_OVERRUN
    assert reach(running, end) is VoteState.DRAFT
    assert running.told("not-opened") == {"clerk", "chair"}
    running.office.does("clerk", "open 1")
    assert read_state(running) is VoteState.OPEN


@pytest.mark.parametrize(("days", "state"), [(0, VoteState.OPEN), (5, VoteState.DRAFT)])
def test_a_vote_without_a_time_opens_when_the_meeting_is_over_unless_that_is_long_ago(
    running: HeldMeeting, days: int, state: VoteState
) -> None:
    item = prepare(running, ENDORSEMENT)
    running.office.do(lambda tx: [tx.agenda.set_length(one.id, None) for one in tx.agenda.of_meeting(1)])
    assert item != running.office.do(lambda tx: list_agenda_items(tx, running.first))[0].id

    assert reach(running, running.first.ends_at) is VoteState.DRAFT
    assert reach(running, running.first.ends_at + MAX_OVERRUN + timedelta(days=days)) is state


def test_a_vote_that_is_handed_in_during_the_meeting_opens_at_its_time(running: HeldMeeting) -> None:
    running.begins(running.first)
    running.passes()
    item = prepare(running, ENDORSEMENT)
    assert reach(running, find_planned_time(running, item)) is VoteState.OPEN


@pytest.mark.parametrize("is_accepted", [True, False])
def test_an_endorsement_that_is_opened_ahead_waits_for_its_item(
    running: HeldMeeting, is_accepted: bool
) -> None:
    item = prepare(running, ENDORSEMENT, is_accepted=is_accepted)

    running.office.does("clerk", "open 1")

    assert "The vote will open automatically at the meeting." in running.office.says("clerk", "drafts 1")
    assert reach(running, running.first.starts_at) is VoteState.DRAFT
    assert reach(running, find_planned_time(running, item)) is VoteState.OPEN


def test_an_endorsement_that_was_scheduled_by_hand_opens_with_the_meeting(running: HeldMeeting) -> None:
    switch(running, "no")
    prepare(running, ENDORSEMENT)
    running.office.does("clerk", "open 1")
    switch(running, "yes")

    assert reach(running, running.first.starts_at) is VoteState.OPEN


@pytest.mark.parametrize("is_accepted", [True, False])
@pytest.mark.parametrize("words", ["“Adopt the plan?”", ENDORSEMENT])
def test_a_button_says_whether_it_opens_a_vote(running: HeldMeeting, words: str, is_accepted: bool) -> None:
    item = prepare(running, words, is_accepted=is_accepted)
    running.begins(running.first)
    card = running.office.chats("chair", Button("", "item", (str(item),)))

    running.office.presses("chair", card, "Start item and open voting" if is_accepted else "Start this item")

    assert read_state(running) is (VoteState.OPEN if is_accepted else VoteState.DRAFT)


def test_the_steps_are_listed_before_the_meeting(running: HeldMeeting) -> None:
    prepare(running)
    steps = running.office.do(lambda tx: [*forecast_steps(tx, running.first, WORDS("en"))])
    steps.sort(key=lambda step: step.at)
    assert [step.name for step in steps] == ["Open vote 1", "Draft the minutes", "Make the results final"]


def test_a_motion_that_is_not_accepted_stays_a_draft(running: HeldMeeting) -> None:
    begin(running, prepare(running, is_accepted=False))
    assert read_state(running) is VoteState.DRAFT


def test_a_vote_that_cannot_open_is_left_to_people(running: HeldMeeting) -> None:
    def decline(tx: Transaction) -> None:
        for answer in tx.sign_ups.registrations(1):
            tx.sign_ups.register(1, answer.organisation_id, Attendance.NO, 1)

    running.office.do(decline)
    begin(running, prepare(running))
    assert running.told("not-opened") == {"clerk", "chair"}


def test_a_result_is_final_a_full_day_after_its_notice_has_arrived(closed: HeldMeeting) -> None:
    closed.passes(days=3)
    assert closed.messages("routine-final")["clerk"].title == "1 result will become final tomorrow"
    closed.passes(hours=23)
    assert read_state(closed) is VoteState.CLOSED
    closed.passes(hours=1)
    assert read_state(closed) is VoteState.CERTIFIED


@pytest.mark.parametrize(
    ("name", "line"), [("clerk", "hold-step final 1"), ("Alba", "challenge 1 We could not vote.")]
)
def test_a_hold_or_a_challenge_stops_a_result_from_becoming_final_automatically(
    closed: HeldMeeting, name: str, line: str
) -> None:
    assert closed.told("routine-final") == {"clerk"}
    closed.office.does(name, line)
    closed.passes(days=9)
    assert read_state(closed) is VoteState.CLOSED
    assert closed.told("certify") == ({"clerk"} if name == "clerk" else set())


def test_the_secretariat_is_asked_once_the_key_is_switched_off(closed: HeldMeeting) -> None:
    closed.passes(days=3)
    switch(closed, "no")
    assert closed.told("certify") == {"clerk"}


@pytest.mark.parametrize("waits", [False, True])
def test_minutes_are_drafted_and_published_but_not_sent_round(closed: HeldMeeting, *, waits: bool) -> None:
    assert closed.told("routine-final")
    closed.passes(days=1)
    assert closed.note().calls == ()
    closed.circulate()
    closed.passes(days=15)
    assert closed.told("routine-publish") == {"clerk"}
    assert closed.note().number is None
    if waits:
        closed.office.does("clerk", "hold-step publish 1")
    closed.passes(days=1)
    assert (closed.note().number is None) is waits


def read_tasks(held: HeldMeeting) -> str:
    return held.says("clerk", "secretariat")


def read_step(held: HeldMeeting) -> str:
    """The title of the next step, as the page of the minutes shows it."""
    l10n = WORDS("en")
    return expect(held.office.do(lambda tx: find_next_minutes_step(tx, read_meeting(tx, 1), l10n))).title


def test_the_minutes_do_not_ask_for_a_result_that_plenary_makes_final(closed: HeldMeeting) -> None:
    closed.passes(days=1)
    assert read_state(closed) is VoteState.CLOSED, "the notice has not gone out"
    assert read_step(closed) == "Send the minutes for review"

    closed.office.does("clerk", "hold-step final 1")

    assert read_step(closed) == "Make vote 1 final"


def test_a_kept_result_becomes_a_task_and_a_secretary_makes_it_final(closed: HeldMeeting) -> None:
    assert closed.told("routine-final")
    closed.office.does("clerk", "hold-step final 1")
    closed.office.does("clerk", "hold-step final 1")
    closed.passes(days=2)
    assert "1 result is ready to be made final" in read_tasks(closed)
    closed.office.confirms("clerk", "certify 1")
    assert read_state(closed) is VoteState.CERTIFIED
    assert "1 result is ready to be made final" not in read_tasks(closed)
    assert "No further action is needed" in closed.says("clerk", "hold-step final 1")


def test_an_old_notice_offers_no_result_of_a_cancelled_vote(closed: HeldMeeting) -> None:
    def list_offered_commands(tx: Transaction) -> list[str]:
        (clerk,) = tx.people.find_by_name("clerk")
        notice = Prompt("notice", "routine-final", 1, tx.now, tx.now, member_id=clerk.id)
        card = render_expired_prompt(tx, notice, clerk, WORDS("en"), "")
        return [button.command for button in card.buttons] if card else []

    assert closed.office.do(list_offered_commands) == ["result"]

    closed.office.does("clerk", "void 1 The question was wrong.")

    assert closed.office.do(list_offered_commands) == []


def test_one_notice_names_several_results_and_a_challenge_stops_only_its_own(running: HeldMeeting) -> None:
    begin(running, prepare(running))
    running.office.open_motion("clerk", "plenary “Adopt the budget?”")
    for name in DELEGATES:
        running.says(name, "vote 1 yes")
        running.says(name, "vote 2 yes")
    running.passes(days=5)
    running.passes(days=4)
    assert running.messages("routine-final")["clerk"].title == "2 results will become final tomorrow"
    running.passes(hours=12)
    running.office.does("Alba", "challenge 1 We could not vote.")
    running.passes(hours=13)
    assert read_state(running) is VoteState.CLOSED
    assert expect(running.office.do(lambda tx: tx.votes.get(2))).state is VoteState.CERTIFIED


def test_a_notice_that_is_sent_days_late_still_gives_a_whole_day(closed: HeldMeeting) -> None:
    closed.passes(days=3)
    closed.passes(days=3)
    assert read_state(closed) is VoteState.CLOSED
    assert closed.told("routine-final") == {"clerk"}
    closed.passes(hours=23)
    assert read_state(closed) is VoteState.CLOSED
    closed.passes(hours=1)
    assert read_state(closed) is VoteState.CERTIFIED


def test_an_endorsement_follows_its_meeting_to_a_later_day(running: HeldMeeting) -> None:
    item = prepare(running, ENDORSEMENT)
    later = running.first.starts_at + timedelta(days=14)
    running.office.confirms("clerk", f"meeting 1 date {later:%Y-%m-%d %H:%M} UTC")
    running.office.now = running.first.starts_at
    running.passes(days=3)
    assert read_state(running) is VoteState.DRAFT
    assert running.office.do(lambda tx: tx.minutes.get(1)) is None
    assert reach(running, later) is VoteState.DRAFT
    assert reach(running, find_planned_time(running, item)) is VoteState.OPEN


def test_the_draft_of_an_endorsement_names_the_month_of_its_meeting(running: HeldMeeting) -> None:
    draft = running.office.chats("clerk", f"motion plenary {ENDORSEMENT}")

    assert f"The global meeting will vote in {running.first.starts_at:%B}." in to_plain_text(draft.body)
    assert "Quorum: more than 1/2 of eligible voters." in to_plain_text(draft.body)


def test_a_cancelled_meeting_gets_no_minutes(running: HeldMeeting) -> None:
    prepare(running, "“Endorse it?” as endorsement on training")
    assert "depend on" in running.says("clerk", "meeting 1 drop The hall burnt down.")
    running.office.confirms("clerk", "discard 1")
    running.office.confirms("clerk", "meeting 1 drop The hall burnt down.")
    running.office.now = running.first.starts_at
    running.passes()
    running.passes(days=3)
    assert running.office.do(lambda tx: tx.minutes.get(1)) is None


@pytest.fixture
def agreed(closed: HeldMeeting) -> HeldMeeting:
    """The minutes are agreed, and the secretary has just got the notice."""
    assert closed.told("routine-final")
    closed.passes(days=1)
    closed.circulate()
    closed.passes(days=15)
    assert closed.told("routine-publish") == {"clerk"}
    return closed


def test_kept_minutes_become_a_task_and_a_secretary_publishes_them(agreed: HeldMeeting) -> None:
    assert "Publish" not in read_tasks(agreed)
    assert read_step(agreed) == "The minutes will be published automatically"
    agreed.office.does("clerk", "hold-step publish 1")
    agreed.passes(days=2)
    assert read_step(agreed) == "Publish the minutes"
    assert "Publish" in read_tasks(agreed)
    agreed.office.confirms("clerk", "note 1 publish")
    assert agreed.note().number is not None


@pytest.mark.parametrize("kind", ["routine-publish", MinutesStepDue.name])
def test_an_earlier_message_says_when_the_minutes_were_published(agreed: HeldMeeting, kind: str) -> None:
    def render_notice(tx: Transaction) -> Card:
        (clerk,) = tx.people.find_by_name("clerk")
        notice = Prompt("notice", kind, 1, tx.now, tx.now, member_id=clerk.id)
        return expect(render_expired_prompt(tx, notice, clerk, WORDS("en"), ""))

    assert agreed.office.do(render_notice).title == "The minutes have not been published yet"

    agreed.passes(days=2)

    card = agreed.office.do(render_notice)
    assert card.title.startswith("Minutes: ")
    assert card.body[0] == Text(("Published on ", Moment(expect(agreed.note().published_at)), "."), "en")


def test_minutes_that_change_during_the_notice_go_round_again_and_get_a_new_one(agreed: HeldMeeting) -> None:
    agreed.office.fills(
        "clerk", "decide", {"meeting": "1", "text": "We meet in Nairobi.", "outcome": "agreed"}
    )
    assert agreed.office.do(lambda tx: tx.decisions.of_meeting(1))
    agreed.passes(days=2)
    assert agreed.note().number is None
    assert "Send corrections" in read_tasks(agreed)
    agreed.office.confirms("clerk", "note 1 draft")
    agreed.passes(days=15)
    assert agreed.told("routine-publish") == {"clerk"}
    agreed.passes(hours=23)
    assert agreed.note().number is None
    agreed.passes(hours=1)
    assert agreed.note().number is not None


def test_the_notice_is_taken_back_at_once_if_a_decision_is_added(agreed: HeldMeeting) -> None:
    agreed.office.fills(
        "clerk", "decide", {"meeting": "1", "text": "We meet in Nairobi.", "outcome": "agreed"}
    )

    agreed.passes(minutes=1)

    assert not agreed.office.do(lambda tx: tx.routine.list_notices())
    assert "The corrections have not been sent yet" in str(agreed.office.do(deliver))


def test_a_correction_holds_up_publishing_until_it_is_discarded(agreed: HeldMeeting) -> None:
    agreed.passes(hours=23)
    assert "not been sent yet" in agreed.says("clerk", "correct 1 agenda en Other words.")
    agreed.passes(days=2)
    assert agreed.note().number is None
    agreed.office.confirms("clerk", "discard-corrections 1")
    agreed.passes(minutes=1)
    assert agreed.told("routine-publish") == {"clerk"}
    agreed.passes(days=1)
    assert agreed.note().number is not None
    assert "Other words." not in agreed.note().latest.content


def test_the_secretary_is_asked_to_send_the_minutes_round_once_a_result_is_final(closed: HeldMeeting) -> None:
    assert closed.told("routine-final")
    closed.passes(days=1)
    assert "Send for review" in repr(closed.messages(MinutesStepDue.name)["clerk"])


def test_a_secretary_who_has_not_got_the_draft_yet_is_not_told_twice(closed: HeldMeeting) -> None:
    closed.passes(days=2)
    closed.office.confirms("clerk", "certify 1")

    told = [name for kind, name, _ in closed.office.do(deliver) if kind == MinutesStepDue.name]

    assert told == ["clerk"]


def test_a_proposed_endorsement_is_one_task(running: HeldMeeting) -> None:
    prepare(running, "“Endorse it?” as endorsement on training", is_accepted=False)

    tasks = read_tasks(running)

    assert "has proposed “Endorse it?”" in tasks
    assert "vote to open" not in tasks


def test_the_draft_of_a_motion_for_a_meeting_says_that_its_close_follows_its_opening(
    running: HeldMeeting,
) -> None:
    prepare(running)

    assert " after the vote opens (" in running.office.says("clerk", "drafts 1 everything")


def test_a_member_who_is_named_as_chair_is_offered_the_office(running: HeldMeeting) -> None:
    running.office.fills("clerk", "change-meeting", {"meeting": "1", "chair": "Alba"})
    running.office.now = running.first.starts_at - timedelta(days=2)

    def list_buttons(tx: Transaction) -> list[Button]:
        tasks = list_meeting_tasks(tx, read_meeting(tx, 1), WORDS("en"))
        return [task.buttons[0] for task in tasks if task.title.startswith("Alba is chairing")]

    (button,) = running.office.do(list_buttons)
    running.office.does("clerk", " ".join((button.command, *button.args)))

    assert running.office.do(list_buttons) == []
    running.begins(running.first)
    assert "Now: " in running.says("Alba", "item 1 now")


def test_an_objection_to_the_minutes_is_a_task_until_it_is_withdrawn(closed: HeldMeeting) -> None:
    closed.circulate()
    call = closed.note().calls[-1]
    assert "objected" not in read_tasks(closed)

    closed.says("Dede", f"object {call} We were online.")
    assert "Someone has objected to the minutes" in read_tasks(closed)
    assert "We were online." in read_tasks(closed)

    closed.office.does("Dede", f"retract {call}")
    assert "objected" not in read_tasks(closed)
