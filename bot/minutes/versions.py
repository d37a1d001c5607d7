"""Drafts and stores versions of the minutes, for commands, timers and the end of a consensus call."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import replace
from datetime import datetime

from bot.domain.expecting import expect
from bot.domain.instants import to_local
from bot.domain.keys import Key, join_key
from bot.domain.meetings.corrections import FactKind
from bot.domain.meetings.meetings import Meeting, Phase
from bot.domain.meetings.minutes import Minutes, MinutesState
from bot.domain.meetings.routine import Routine
from bot.domain.profiles import Kind
from bot.domain.votes.consensus import MIN_TIME_LEFT
from bot.domain.votes.history import Step
from bot.domain.votes.votes import Vote
from bot.facts import votes as vote_facts
from bot.facts.channels import show_to_community
from bot.facts.corrections import list_differences, save_current_facts
from bot.facts.meetings import find_phases, read_meeting
from bot.facts.minutes import (
    are_minutes_unsent,
    can_publish,
    find_minutes_of,
    list_awaited_votes,
    list_minutes_calls,
    needs_new_version,
    read_minutes_state,
)
from bot.facts.routine import find_notice, is_step_automatic, replan_routine_steps
from bot.minutes.cards.actions import ActionAssigned, ActionUnassigned
from bot.minutes.cards.minutes import MinutesCorrected, write_number
from bot.minutes.cards.steps import MinutesStepDue
from bot.minutes.content import Content, read_content
from bot.minutes.drafts import draft_content
from bot.minutes.earlier_drafts import list_earlier_texts
from bot.minutes.search import index_minutes
from bot.minutes.sent_content import correct_content, update_content
from bot.minutes.typed_names import note_typed_names
from bot.phrases import Localizers
from bot.ports import Transaction
from bot.ports.outgoing import PromptState
from bot.ports.timers import TimerKind
from bot.votes.objections import ask_objectors
from bot.votes.officers import list_certifiers


def draft_minutes(tx: Transaction, meeting: Meeting, localizers: Localizers, by: int | None) -> Minutes:
    """Stores a version of unsent minutes from today's facts, if anything has changed."""
    before = tx.minutes.get(meeting.id)
    if before:
        _keep_earlier_texts(tx, before, localizers, by)
    spoken = map(localizers, tx.community.languages)
    content = note_typed_names(tx, meeting.id, draft_content(tx, meeting, before, spoken))
    save_current_facts(tx, meeting.id)
    return _store_version(tx, meeting, content, by)


def send_corrections(
    tx: Transaction, before: Minutes, localizers: Localizers, by: int, answered: Collection[Step] = ()
) -> Minutes:
    """Stores the corrected version, and tells the voters of an open call. Agreed minutes become a draft.

    The authors of the `answered` objections are asked whether it settles them.
    """
    meeting = read_meeting(tx, before.meeting_id)
    content = correct_content(tx, meeting, before, [localizers(code) for code in tx.community.languages])
    _keep_earlier_texts(tx, before, localizers, by)
    _tell_owners(tx, before, by)
    save_current_facts(tx, meeting.id)
    minutes = _store_version(tx, meeting, note_typed_names(tx, meeting.id, content), by)
    vote = list_minutes_calls(tx, minutes)[-1]
    if vote.rule.kind is Kind.CONSENSUS and vote_facts.is_open(tx, vote):
        _circulate_again(tx, minutes, vote, by, answered)
    follow_changed_entry(tx, meeting.id)
    return minutes


def _keep_earlier_texts(tx: Transaction, minutes: Minutes, localizers: Localizers, by: int | None) -> None:
    """Stores the corrections of an earlier release as texts, because the next version may lack them."""
    for earlier in list_earlier_texts(tx, minutes, localizers(tx.community.languages[0])):
        tx.minute_texts.add(minutes.meeting_id, earlier, by)


def _store_version(tx: Transaction, meeting: Meeting, content: Content, by: int | None) -> Minutes:
    before = tx.minutes.get(meeting.id)
    text = content.to_json()
    if before and before.latest.content == text:
        return before
    minutes = tx.minutes.add_version(meeting.id, text, by)
    tx.log.append(
        "note-drafted",
        Key.MINUTES.of(meeting.id),
        {"version": minutes.latest.number, "hash": minutes.latest.hash},
        by,
    )
    return minutes


def _circulate_again(
    tx: Transaction, minutes: Minutes, vote: Vote, by: int, answered: Collection[Step]
) -> None:
    """Gives everybody at least 48 hours to object to a correction, as after an objection."""
    call = vote_facts.read_consensus_call(tx, vote)
    if not call.objections and call.closes_at < tx.now + MIN_TIME_LEFT:
        tx.votes.set_deadline(vote.id, tx.now + MIN_TIME_LEFT)
        tx.timers.set(Key.VOTE.of(vote.id, "close"), TimerKind.VOTE_CLOSE, vote.id, tx.now + MIN_TIME_LEFT)
    key = join_key("note-corrected", minutes.meeting_id, minutes.latest.number)
    objectors = ask_objectors(tx, vote, answered, minutes.latest.number, by)
    readers = vote_facts.list_asked_member_ids(tx, vote) - objectors - {by}
    MinutesCorrected(minutes.meeting_id, minutes.latest.number).send(tx, readers, key=key)


def _tell_owners(tx: Transaction, minutes: Minutes, by: int | None) -> None:
    """Tells people about the actions that the unsent corrections have given them, changed or taken."""
    corrected = (one for one in list_differences(tx, minutes) if one.fact.kind is FactKind.ACTION)
    for difference in corrected:
        action = expect(tx.actions.get_including_withdrawn(int(difference.fact.key)))
        if action.done_at:
            continue
        key = Key.ACTION.of(action.id, "corrected", minutes.latest.number)
        owners = {action.member_id} if difference.after else set()
        ActionAssigned(action.id).send(tx, owners - {by}, key=key, deadline=action.due_at)
        if difference.before:
            former = {difference.before.member_id or action.member_id, action.member_id}
            ActionUnassigned(action.id).send(tx, former - owners - {by}, key=join_key(key, "taken"))


def publish_minutes(tx: Transaction, meeting: Meeting, localizers: Localizers, by: int | None) -> Minutes:
    """Publishes the agreed version. The caller has asked `find_obstacle`."""
    minutes = expect(tx.minutes.get(meeting.id))
    _tell_owners(tx, minutes, by)  # an action that stays out of the minutes still has to be done
    agreed = read_content(minutes.latest.content)
    if agreed.has_earlier_layout:  # it has members' updates, and results that cannot be marked as final
        draft_minutes(tx, meeting, localizers, None)
    else:
        content = update_content(tx, meeting, agreed, localizers)
        _store_version(tx, meeting, _hide_new_names(tx, meeting, content), None)
    tx.minutes.set_facts(meeting.id, ())
    published = tx.minutes.publish(meeting.id, to_local(meeting.starts_at, meeting.zone).year)
    key = Key.MINUTES.of(meeting.id)
    facts = {"number": write_number(tx, published), "hash": published.latest.hash}
    tx.log.append("note-published", key, facts, by)
    index_minutes(tx, published, localizers)
    show_to_community(tx, key)
    replan_routine_steps(tx)
    return published


def _hide_new_names(tx: Transaction, meeting: Meeting, agreed: Content) -> Content:
    """Also hides the names of people who have joined since. The other names keep their agreed labels."""
    noted = note_typed_names(tx, meeting.id, agreed)
    if not (isinstance(agreed.typed_names, Mapping) and isinstance(noted.typed_names, Mapping)):
        return noted
    labels = {name: label for label, names in agreed.typed_names.items() for name in names}
    merged: dict[str, list[str]] = {}
    for label, names in noted.typed_names.items():
        for name in names:
            merged.setdefault(labels.get(name, label), []).append(name)
    return replace(noted, typed_names=merged)


def follow_changed_entry(tx: Transaction, meeting_id: int) -> None:
    """Takes back the notice that Plenary will publish the minutes, after a correction."""
    if find_notice(tx, Routine.PUBLISH, meeting_id):
        replan_routine_steps(tx)


def follow_changed_list(tx: Transaction, meeting: Meeting, localizers: Localizers, by: int) -> None:
    """Brings changed apologies or guests into a draft. In sent minutes they are a correction."""
    if not are_minutes_unsent(tx, meeting.id):
        follow_changed_entry(tx, meeting.id)
    elif tx.minutes.get(meeting.id) and meeting.has_begun(tx.now):
        draft_minutes(tx, meeting, localizers, by)


def plan_minutes(tx: Transaction, meeting: Meeting) -> None:
    """Plans when the minutes are drafted, unless somebody does it earlier. It can run again without harm."""
    due = find_phases(tx, meeting)[Phase.RECORD]
    # Each time has its own key, because a timer that has fired cannot be set again.
    tx.timers.set(
        Key.MEETING.of(meeting.id, "note", f"{due:%Y-%m-%dT%H:%M:%S}"),
        TimerKind.MINUTES_DRAFT,
        meeting.id,
        due,
    )


def draft_when_due(tx: Transaction, meeting_id: int, due_at: datetime, localizers: Localizers) -> None:
    """Drafts the minutes, unless their deadline has moved, and asks the secretariat to check them."""
    meeting = tx.meetings.get(meeting_id)
    if meeting is None or meeting.dropped_at is not None or find_phases(tx, meeting)[Phase.RECORD] != due_at:
        return
    if tx.minutes.get(meeting_id) is None:
        draft_minutes(tx, meeting, localizers, None)
        ask_secretariat(tx, meeting_id, "drafted")


def ask_next_step(tx: Transaction, vote: Vote) -> None:
    """Asks the secretariat for the next step after a vote that the minutes have waited for."""
    if minutes := find_minutes_of(tx, vote):
        ask_secretariat(tx, minutes.meeting_id, f"vote-{vote.id}")
    elif vote.meeting_id and (minutes := tx.minutes.get(vote.meeting_id)):
        if can_publish(tx, minutes):
            ask_secretariat(tx, minutes.meeting_id, f"vote-{vote.id}")
        elif tx.community.runs_itself and _can_go_round_first_time(tx, minutes):
            ask_secretariat(tx, minutes.meeting_id, "counted")


def _can_go_round_first_time(tx: Transaction, minutes: Minutes) -> bool:
    """Plenary drafts the minutes while votes are still open, so it asks again when a result is final."""
    return not minutes.calls and not list_awaited_votes(tx, read_meeting(tx, minutes.meeting_id))


def ask_secretariat(tx: Transaction, meeting_id: int, occasion: str) -> None:
    """Asks the secretariat for the next step, once for each occasion, unless Plenary takes it."""
    minutes = tx.minutes.get(meeting_id)
    if (
        minutes
        and is_step_automatic(tx, Routine.PUBLISH, meeting_id)
        and read_minutes_state(tx, minutes) is MinutesState.AGREED
        and not needs_new_version(tx, minutes)
    ):
        return
    planned = tx.deliveries.list_about(MinutesStepDue.list_names(), meeting_id)
    # A message that is still to be sent will show this step too.
    waiting = {one.prompt.member_id for one in planned if one.state is PromptState.NEW}
    readers = (member.id for member in list_certifiers(tx) if member.id not in waiting)
    MinutesStepDue(meeting_id).send(tx, readers, key=Key.MINUTES.of(meeting_id, occasion))
