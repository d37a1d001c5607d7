"""Stores and publishes versions of the minutes, and notifies the people concerned.

Minutes are drafted, sent for review in a consensus call (a vote that passes unless somebody objects), agreed
and published. Changes after they were sent are collected, until the secretariat sends them as corrections. To
find them, each version saves a snapshot of the meeting's facts, and `list_differences` compares that with the
current data. In some communities (`runs_itself`) Plenary takes routine steps, such as publishing, by itself.

A version's `typed_names` are the names in its texts that the public must not read, each under the label that
replaces it, such as “the chair”. In stored keys and log events, "note" means the minutes.

Commands, timers and the end of a vote call these functions. `by` is the id of the acting member, or None if
Plenary acts.
"""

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
from bot.minutes.cards.minutes import MinutesCorrected, format_minutes_number
from bot.minutes.cards.steps import MinutesStepDue
from bot.minutes.content import Content, parse_content
from bot.minutes.drafts import draft_content
from bot.minutes.legacy_drafts import convert_legacy_corrections
from bot.minutes.search import index_minutes
from bot.minutes.sent_content import apply_automatic_changes, apply_unsent_corrections
from bot.minutes.typed_names import record_typed_names
from bot.phrases import Localizers
from bot.ports import Transaction
from bot.ports.outgoing import PromptState
from bot.ports.timers import TimerKind
from bot.votes.objections import ask_objectors
from bot.votes.officers import list_certifiers


def draft_minutes(tx: Transaction, meeting: Meeting, localizers: Localizers, by: int | None) -> Minutes:
    """Stores a new version from the current data, if anything has changed.

    It is for minutes that are still a draft.
    """
    existing = tx.minutes.get(meeting.id)
    if existing:
        _store_legacy_corrections(tx, existing, localizers, by)
    all_localizers = map(localizers, tx.community.languages)
    content = record_typed_names(tx, meeting.id, draft_content(tx, meeting, existing, all_localizers))
    save_current_facts(tx, meeting.id)
    return _store_version(tx, meeting, content, by)


def send_corrections(
    tx: Transaction, before: Minutes, localizers: Localizers, by: int, answered: Collection[Step] = ()
) -> Minutes:
    """Stores the corrected version, and notifies the voters of an open call. Agreed minutes become a draft.

    The authors of the `answered` objections are asked whether the corrections resolve them.
    """
    meeting = read_meeting(tx, before.meeting_id)
    all_localizers = [localizers(code) for code in tx.community.languages]
    content = apply_unsent_corrections(tx, meeting, before, all_localizers)
    _store_legacy_corrections(tx, before, localizers, by)
    _notify_action_owners(tx, before, by)
    save_current_facts(tx, meeting.id)
    minutes = _store_version(tx, meeting, record_typed_names(tx, meeting.id, content), by)
    # The latest vote about the minutes: their consensus call, or a motion that has followed an objection.
    vote = list_minutes_calls(tx, minutes)[-1]
    if vote.rule.kind is Kind.CONSENSUS and vote_facts.is_open(tx, vote):
        _circulate_again(tx, minutes, vote, by, answered)
    recheck_automatic_publishing(tx, meeting.id)
    return minutes


def _store_legacy_corrections(
    tx: Transaction, minutes: Minutes, localizers: Localizers, by: int | None
) -> None:
    """Stores the corrections of an earlier release as texts, because the next version may lack them."""
    for text in convert_legacy_corrections(tx, minutes, localizers(tx.community.languages[0])):
        tx.minute_texts.add(minutes.meeting_id, text, by)


def _store_version(tx: Transaction, meeting: Meeting, content: Content, by: int | None) -> Minutes:
    """Adds a version, unless its content equals that of the latest one."""
    existing = tx.minutes.get(meeting.id)
    text = content.to_json()
    if existing and existing.latest.content == text:
        return existing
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
    """Notifies the voters of a correction. They get at least 48 hours to object, as after an objection."""
    call = vote_facts.read_consensus_call(tx, vote)
    # While there are objections, the call has their deadline instead of `closes_at`.
    if not call.objections and call.closes_at < tx.now + MIN_TIME_LEFT:
        tx.votes.set_deadline(vote.id, tx.now + MIN_TIME_LEFT)
        tx.timers.set(Key.VOTE.of(vote.id, "close"), TimerKind.VOTE_CLOSE, vote.id, tx.now + MIN_TIME_LEFT)
    key = join_key("note-corrected", minutes.meeting_id, minutes.latest.number)
    asked_objector_ids = ask_objectors(tx, vote, answered, minutes.latest.number, by)
    readers = vote_facts.list_asked_member_ids(tx, vote) - asked_objector_ids - {by}
    MinutesCorrected(minutes.meeting_id, minutes.latest.number).send(tx, readers, key=key)


def _notify_action_owners(tx: Transaction, minutes: Minutes, by: int | None) -> None:
    """Notifies the owners of action items that the unsent corrections assign, change or withdraw."""
    differences = (
        candidate for candidate in list_differences(tx, minutes) if candidate.fact.kind is FactKind.ACTION
    )
    for difference in differences:
        action = expect(tx.actions.get_including_withdrawn(int(difference.fact.key)))
        if action.done_at:
            continue
        key = Key.ACTION.of(action.id, "corrected", minutes.latest.number)
        is_withdrawn = difference.after is None
        owners = set() if is_withdrawn else {action.member_id}
        ActionAssigned(action.id).send(tx, owners - {by}, key=key, deadline=action.due_at)
        if difference.before:
            former_owners = {difference.before.member_id or action.member_id, action.member_id}
            ActionUnassigned(action.id).send(tx, former_owners - owners - {by}, key=join_key(key, "taken"))


def publish_minutes(tx: Transaction, meeting: Meeting, localizers: Localizers, by: int | None) -> Minutes:
    """Publishes the agreed version. The caller must have checked `find_publication_obstacle`."""
    minutes = expect(tx.minutes.get(meeting.id))
    _notify_action_owners(tx, minutes, by)  # an action that stays out of the minutes still has to be done
    agreed = parse_content(minutes.latest.content)
    # A version from an early release prints members' updates, and its results cannot be marked as final. So
    # it is drafted again.
    if agreed.has_earlier_layout:
        draft_minutes(tx, meeting, localizers, by=None)
    else:
        # Marks the results as final, and removes withdrawn reports.
        content = apply_automatic_changes(tx, meeting, agreed, localizers)
        _store_version(tx, meeting, _hide_new_names(tx, meeting, content), by=None)
    tx.minutes.set_facts(meeting.id, ())  # published minutes get no corrections, so they need no snapshot
    published = tx.minutes.publish(meeting.id, to_local(meeting.starts_at, meeting.zone).year)
    key = Key.MINUTES.of(meeting.id)
    facts = {"number": format_minutes_number(tx, published), "hash": published.latest.hash}
    tx.log.append("note-published", key, facts, by)
    index_minutes(tx, published, localizers)
    show_to_community(tx, key)
    replan_routine_steps(tx)
    return published


def _hide_new_names(tx: Transaction, meeting: Meeting, agreed: Content) -> Content:
    """Adds the names of people who have joined since the agreement to `typed_names`.

    The other names keep their agreed labels.
    """
    updated = record_typed_names(tx, meeting.id, agreed)
    # Only a mapping has labels. Otherwise it is None, or the plain list of an earlier release.
    if not (isinstance(agreed.typed_names, Mapping) and isinstance(updated.typed_names, Mapping)):
        return updated
    agreed_labels = {name: label for label, names in agreed.typed_names.items() for name in names}
    merged: dict[str, list[str]] = {}
    for label, names in updated.typed_names.items():
        for name in names:
            merged.setdefault(agreed_labels.get(name, label), []).append(name)
    return replace(updated, typed_names=merged)


def recheck_automatic_publishing(tx: Transaction, meeting_id: int) -> None:
    """Lets Plenary withdraw its notice that it will publish the minutes. Call it after any correction."""
    if find_notice(tx, Routine.PUBLISH, meeting_id):
        replan_routine_steps(tx)


def handle_changed_participants(tx: Transaction, meeting: Meeting, localizers: Localizers, by: int) -> None:
    """Updates a draft after apologies or guests have changed.

    In minutes that were sent, the change is a correction.
    """
    if not are_minutes_unsent(tx, meeting.id):
        recheck_automatic_publishing(tx, meeting.id)
    elif tx.minutes.get(meeting.id) and meeting.has_begun(tx.now):
        draft_minutes(tx, meeting, localizers, by)


def schedule_minutes_draft(tx: Transaction, meeting: Meeting) -> None:
    """Sets the timer that drafts the minutes, unless somebody does it earlier. It is idempotent.

    A phase is a deadline that depends on the meeting's date. `Phase.RECORD` is the one for drafting the
    minutes.
    """
    due = find_phases(tx, meeting)[Phase.RECORD]
    # Each time has its own key, because a timer that has fired cannot be set again.
    tx.timers.set(
        Key.MEETING.of(meeting.id, "note", f"{due:%Y-%m-%dT%H:%M:%S}"),
        TimerKind.MINUTES_DRAFT,
        meeting.id,
        due,
    )


def draft_minutes_when_due(
    tx: Transaction, meeting_id: int, due_at: datetime, localizers: Localizers
) -> None:
    """Drafts the minutes, unless their deadline has moved, and asks the secretariat to check them."""
    meeting = tx.meetings.get(meeting_id)
    if meeting is None or meeting.cancelled_at is not None:
        return
    has_deadline_moved = find_phases(tx, meeting)[Phase.RECORD] != due_at
    if not has_deadline_moved and tx.minutes.get(meeting_id) is None:
        draft_minutes(tx, meeting, localizers, by=None)
        request_minutes_step(tx, meeting_id, "drafted")


def request_minutes_step_after_vote(tx: Transaction, vote: Vote) -> None:
    """Asks the secretariat for the next step after a vote that the minutes have waited for.

    That is either the review of the minutes, or a vote of their meeting.
    """
    if reviewed_minutes := find_minutes_of(tx, vote):
        request_minutes_step(tx, reviewed_minutes.meeting_id, f"vote-{vote.id}")
        return
    minutes = tx.minutes.get(vote.meeting_id) if vote.meeting_id else None
    if minutes is None:
        return
    if can_publish(tx, minutes):
        request_minutes_step(tx, minutes.meeting_id, f"vote-{vote.id}")
    elif tx.community.runs_itself and _is_ready_for_first_review(tx, minutes):
        request_minutes_step(tx, minutes.meeting_id, "counted")


def _is_ready_for_first_review(tx: Transaction, minutes: Minutes) -> bool:
    """Whether the minutes were never sent for review, and every vote of the meeting has a result.

    Plenary drafts the minutes while votes are still open, so it asks again when a result is final.
    """
    return not minutes.calls and not list_awaited_votes(tx, read_meeting(tx, minutes.meeting_id))


def request_minutes_step(tx: Transaction, meeting_id: int, occasion: str) -> None:
    """Asks the secretariat to take the next step with the minutes, unless Plenary takes it by itself.

    `occasion` becomes part of the message's key, so that they are asked once for each occasion.
    """
    minutes = tx.minutes.get(meeting_id)
    if (
        minutes
        and is_step_automatic(tx, Routine.PUBLISH, meeting_id)
        and read_minutes_state(tx, minutes) is MinutesState.AGREED
        and not needs_new_version(tx, minutes)
    ):
        return
    deliveries = tx.deliveries.list_about(MinutesStepDue.list_names(), meeting_id)
    # A message is rendered when it is sent, so one that still waits in the outbox will show this step too.
    pending_reader_ids = {
        delivery.prompt.member_id for delivery in deliveries if delivery.state is PromptState.NEW
    }
    # The certifiers are the secretaries, or the chair if there are none.
    readers = (member.id for member in list_certifiers(tx) if member.id not in pending_reader_ids)
    MinutesStepDue(meeting_id).send(tx, readers, key=Key.MINUTES.of(meeting_id, occasion))
