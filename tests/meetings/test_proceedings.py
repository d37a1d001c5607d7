"""Notes, decisions, actions and votes belong to the item that the room is at."""

from collections.abc import Mapping
from dataclasses import replace
from datetime import timedelta

import pytest

from bot.domain.keys import Key
from bot.domain.meetings.agenda import SourceKind
from bot.domain.meetings.sessions import Sitting
from bot.facts.agenda import list_agenda_items
from bot.facts.proceedings import Proceedings, read_proceedings
from bot.meetings.cards.briefing_message import render_briefing
from bot.ports import Transaction
from bot.views import Form
from tests.meetings.noting import HeldMeeting
from tests.rigs.office import WORDS, Office

pytestmark = pytest.mark.slow


@pytest.fixture
def hall(office: Office) -> HeldMeeting:
    hall = HeldMeeting(office)
    hall.says("clerk", "item Fleet")
    hall.says("clerk", "item Fuel")
    hall.begins(hall.first)
    return hall


def begin(hall: HeldMeeting, title: str) -> int:
    items = hall.office.do(lambda tx: tx.agenda.of_meeting(hall.first.id))
    item = next(item for item in items if item.title == title)
    hall.office.now += timedelta(minutes=2)
    hall.office.fills("chair", "item-step", {"item": str(item.id), "step": "now"})
    return item.id


def read(hall: HeldMeeting) -> Mapping[int | None, Proceedings]:
    return hall.office.do(lambda tx: read_proceedings(tx, hall.first))


def test_what_is_typed_in_a_chat_belongs_to_the_current_item(hall: HeldMeeting) -> None:
    hall.does("chair", "decide “We begin late.”")
    fleet = begin(hall, "Fleet")
    hall.does("chair", "decide “We sell the trucks.”")
    hall.says("chair", "action “Find a buyer” ana in 5d")
    fuel = begin(hall, "Fuel")
    items = read(hall).keys()
    hall.office.open_motion("chair", "plenary “Take a break?” as show-of-hands")
    hall.says("chair", "action “Ask for prices” bob in 5d")

    found = read(hall)

    assert found.keys() == items
    assert [decision.text for decision in found[None].decisions] == ["We begin late."]
    assert [decision.text for decision in found[fleet].decisions] == ["We sell the trucks."]
    assert [action.text for action in found[fleet].actions] == ["Find a buyer"]
    assert [held.id for held in found[fuel].votes] == [1]


def test_a_meeting_that_runs_over_can_still_ask_the_room(hall: HeldMeeting) -> None:
    hall.office.now = hall.first.ends_at + timedelta(minutes=10)
    fleet = begin(hall, "Fleet")

    hall.office.confirms("chair", "ask the room Go home?")

    assert [vote.meeting_id for vote in read(hall)[fleet].votes] == [hall.first.id]


def test_the_briefing_does_not_announce_a_question_that_came_up_in_the_meeting(hall: HeldMeeting) -> None:
    begin(hall, "Fleet")
    hall.office.confirms("chair", "ask the room Go home?")

    briefing = hall.office.do(lambda tx: render_briefing(tx, hall.first, WORDS("en")))

    assert "Go home?" not in repr(briefing)


def test_the_items_keep_their_lengths_when_the_meeting_ends_early(hall: HeldMeeting) -> None:
    def list_lengths() -> list[int | None]:
        return [item.minutes for item in hall.office.do(lambda tx: list_agenda_items(tx, hall.first))]

    planned = list_lengths()
    begin(hall, "Fleet")

    hall.office.confirms("chair", f"end-meeting {hall.first.id}")

    assert list_lengths() == planned


def test_the_items_keep_their_numbers_when_the_meeting_ends_early(hall: HeldMeeting) -> None:
    def list_ids() -> list[int]:
        return [item.id for item in hall.office.do(lambda tx: list_agenda_items(tx, hall.first))]

    def move_to_next_day(tx: Transaction) -> None:
        (today,) = tx.sessions.of_meeting(hall.first.id)
        day = timedelta(days=1)
        sitting = replace(today.sitting, starts_at=today.starts_at + day, ends_at=today.ends_at + day)
        tx.sessions.add(hall.first.id, sitting)
        tx.agenda.change(first, session_id=tx.sessions.of_meeting(hall.first.id)[-1].id)

    first = list_ids()[0]
    hall.office.do(move_to_next_day)
    planned = list_ids()
    begin(hall, "Fleet")

    hall.office.confirms("chair", f"end-meeting {hall.first.id}")

    assert planned[0] != first
    assert hall.office.do(lambda tx: tx.meetings.get(hall.first.id)).adjourned_at
    assert list_ids() == planned


@pytest.mark.parametrize("has_worked", [True, False])
def test_a_session_counts_as_held_if_the_room_has_worked_during_its_check_in(
    hall: HeldMeeting, has_worked: bool
) -> None:
    starts_at = hall.first.ends_at + timedelta(hours=20)
    sitting = Sitting(starts_at, starts_at + timedelta(hours=2), hall.first.zone)
    hall.office.do(lambda tx: tx.sessions.add(hall.first.id, sitting))
    begin(hall, "Fleet")
    hall.office.now = starts_at - timedelta(minutes=20)
    if has_worked:
        begin(hall, "Fuel")

    hall.office.confirms("chair", f"end-meeting {hall.first.id}")

    sessions = hall.office.do(lambda tx: tx.sessions.of_meeting(hall.first.id))
    ends = [hall.first.ends_at, hall.office.now] if has_worked else [hall.first.ends_at]
    assert [session.ends_at for session in sessions] == ends
    assert all(session.starts_at < session.ends_at for session in sessions)


@pytest.mark.parametrize("text", ["3 people will carry it.", "Ana showed the quotes: £420 and £455."])
@pytest.mark.parametrize("start", ["discussion:", "discussion :"])
def test_a_note_after_a_colon_goes_whole_to_the_current_item(
    hall: HeldMeeting, start: str, text: str
) -> None:
    fuel = begin(hall, "Fuel")

    hall.says("clerk", f"{start} {text}")

    (note,) = hall.office.do(lambda tx: tx.decisions.of_meeting(hall.first.id))
    assert (note.item_id, note.text) == (fuel, text)


def test_a_chat_offers_the_steps_of_the_desk_and_at_last_the_end(hall: HeldMeeting) -> None:
    last = len(hall.office.do(lambda tx: list_agenda_items(tx, hall.first)))
    card = hall.office.chats("clerk", f"item {last} now")

    for label in ("Add a note", "Assign action item", "Ask the room"):
        assert isinstance(hall.office.presses("clerk", card, label), Form)
    question = hall.office.presses("clerk", card, "End meeting")
    assert hall.office.chats("clerk", question.buttons[0]).title == "The meeting has ended"


def test_the_labels_of_the_desk_can_be_typed(hall: HeldMeeting) -> None:
    fuel = begin(hall, "Fuel")

    hall.office.does("chair", "ask the room Take a break?")
    hall.office.confirms("chair", "end the meeting")

    assert hall.office.do(lambda tx: tx.votes.get(1)).item_id == fuel
    assert hall.office.do(lambda tx: tx.meetings.get(hall.first.id)).adjourned_at


def test_a_challenge_waits_on_the_desk_until_there_is_a_chair_to_ask(held: HeldMeeting) -> None:
    held.office.now -= timedelta(days=6)
    held.office.do(lambda tx: tx.people.remove_roles(tx.people.find_by_name("chair")[0].id))

    assert "The secretariat has been notified" in held.says("Alba", "challenge 1 We could not vote.")
    assert "The result of vote 1 has been challenged" in held.office.says("clerk", "secretariat")
    held.office.does("clerk", "office bob as chair")

    assert "Reject challenge" in [button.label for button in held.messages("challenged")["bob"].buttons]


def test_a_vote_that_is_run_again_after_the_meeting_stays_under_its_item(hall: HeldMeeting) -> None:
    hall.office.open_motion("clerk", "plenary “Buy a truck?”")
    hall.passes(days=7)
    items = hall.office.do(lambda tx: list_agenda_items(tx, hall.first))

    hall.says("clerk", "rerun 1 People forgot to vote.")
    assert "This vote was rerun" not in hall.says("ana", "result 1")
    hall.office.does("clerk", "open 2")

    assert "This vote was rerun as vote 2" in hall.says("ana", "result 1")
    assert hall.office.do(lambda tx: list_agenda_items(tx, hall.first)) == items


def test_a_motion_that_is_cancelled_after_its_discussion_keeps_its_item(hall: HeldMeeting) -> None:
    hall.office.open_motion("clerk", "plenary “Buy a truck?”")
    items = hall.office.do(lambda tx: list_agenda_items(tx, hall.first))
    place = next(at for at, item in enumerate(items, 1) if item.source_kind is SourceKind.VOTE)
    hall.says("chair", f"item {place} now")

    hall.office.does("clerk", "void 1 The question was wrong.")

    after = hall.office.do(lambda tx: list_agenda_items(tx, hall.first))
    assert [item.id for item in after] == [item.id for item in items]


def test_a_reason_in_a_sentence_goes_with_the_ballot_and_a_result_offers_its_challenge(
    hall: HeldMeeting,
) -> None:
    hall.office.open_motion("clerk", "plenary “Meet in March?”")
    for name in ("Beni", "Cora"):
        hall.says(name, "vote 1 yes")

    proposal = hall.office.chats("Alba", "I vote no because March is too early")
    hall.office.presses("Alba", proposal, "Vote and include reason")
    hall.passes(days=6)

    assert "March is too early" in hall.office.says("Beni", "comments 1")
    assert "Challenge result" in hall.says("Alba", "result 1")
    assert "Challenge result" not in hall.says("ana", "result 1")


def test_a_proposed_decision_stays_with_the_item_at_which_it_was_typed(hall: HeldMeeting) -> None:
    fleet = begin(hall, "Fleet")
    proposal = hall.office.chats("clerk", "decide We buy two trucks")
    begin(hall, "Fuel")

    hall.office.presses("clerk", proposal, "Agreed")

    assert [entry.item_id for entry in hall.office.do(lambda tx: tx.decisions.of_meeting(1))] == [fleet]


def test_a_meeting_that_began_early_can_end_before_its_scheduled_start(hall: HeldMeeting) -> None:
    hall.office.now = hall.first.starts_at - timedelta(minutes=20)
    assert "has not started yet" in hall.says("chair", f"end-meeting {hall.first.id}")
    begin(hall, "Fleet")
    begun_at = hall.office.now
    hall.office.confirms("chair", "ask the room Go home?")
    vote = hall.office.do(lambda tx: tx.votes.get(1))
    hall.office.now += timedelta(minutes=5)

    hall.office.confirms("chair", f"end-meeting {hall.first.id}")

    meeting = hall.office.do(lambda tx: tx.meetings.get(hall.first.id))
    assert (meeting.starts_at, meeting.ends_at) == (begun_at, hall.office.now)
    assert meeting.adjourned_at == hall.office.now
    assert hall.office.do(lambda tx: tx.votes.get(1)) == vote
    assert not hall.office.do(lambda tx: tx.log.has_event("meeting-moved", Key.MEETING.of(meeting.id)))
