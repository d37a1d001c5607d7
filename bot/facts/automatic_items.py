"""Adds the automatic and the repeating items to a meeting's agenda, and keeps them in the usual order.

Members type some items. Plenary adds the others, and each of those has a `Source`: the opening, open action
items, a group, a vote or other business. These are the "usual" items. A series is a typed item that repeats
at every meeting.

An agenda closes some days before its meeting; `tx.agenda.get_freeze` returns None until then. The "global
meeting" is the plenary, the group of all members.
"""

from __future__ import annotations

from collections.abc import Sequence

from bot.domain.expecting import expect
from bot.domain.groups.reports import TROUBLED_STATES
from bot.domain.meetings.agenda import (
    DEFAULT_ITEM_MINUTES,
    Item,
    ItemKind,
    ItemState,
    Source,
    SourceKind,
    sort_in_default_order,
)
from bot.domain.meetings.meetings import Meeting
from bot.domain.profiles import Body
from bot.domain.spelling import fold_text
from bot.domain.votes.votes import Vote, VoteState
from bot.facts.agenda import find_series, has_usual_items, list_groups_on_agenda, was_discarded_unseen
from bot.ports import Transaction


def add_automatic_items(tx: Transaction, meeting_id: int) -> None:
    """Adds an item for each source to an agenda that is not closed. It is idempotent.

    The sources are the opening, open action items of earlier meetings, the groups, motions of the global
    meeting, and other business. Repeating items are added too.
    """
    meeting = tx.meetings.get(meeting_id)
    if meeting is None or tx.agenda.get_freeze(meeting_id) is not None:
        return
    stored = tx.agenda.of_meeting(meeting_id)
    is_upcoming = tx.now < meeting.starts_at
    is_usual = has_usual_items(stored) or (is_upcoming and not _is_handmade(stored))
    group_ids = list_groups_on_agenda(tx, meeting, is_usual=is_usual and is_upcoming)
    sources = [
        Source(SourceKind.ACTIONS),
        *(Source(SourceKind.GROUP, group_id) for group_id in sorted(group_ids)),
    ]
    if is_usual:
        sources += [Source(SourceKind.OPENING), Source(SourceKind.OTHER_BUSINESS)]
    if is_usual and not has_usual_items(stored):
        _set_usual_durations(tx, stored)
    known_sources = {item.source for item in stored}
    for source in sources:
        if source not in known_sources:
            is_group = source.kind is SourceKind.GROUP
            kind = ItemKind.INFORMATION if is_group else ItemKind.DISCUSSION
            minutes = DEFAULT_ITEM_MINUTES[source.kind] if is_usual else None
            tx.agenda.add_automatic(meeting_id, source, kind, source.id or None, minutes=minutes)
    for vote in tx.votes.of_meeting(meeting_id):
        is_draft = vote.state is VoteState.DRAFT and tx.elections.of_vote(vote.id) is None
        if not is_draft and not was_discarded_unseen(tx, vote):
            put_on_agenda(tx, vote)
    if is_upcoming and meeting.dropped_at is None:
        _add_repeating_items(tx, meeting_id)
    _apply_usual_order(tx, meeting)


def _add_repeating_items(tx: Transaction, meeting_id: int) -> None:
    """Adds an item for each series that is not on the agenda yet.

    If somebody has already typed an item with the same title, that item joins the series instead.
    """
    stored = tx.agenda.of_meeting(meeting_id)
    known_series_ids = {item.series_id for item in stored}
    typed_by_title = {
        fold_text(item.title): item
        for item in stored
        if item.source is None and item.state is not ItemState.DROPPED and not find_series(tx, item)
    }
    for series in tx.agenda.list_series():
        if series.id in known_series_ids:
            continue
        if namesake := typed_by_title.get(fold_text(series.title)):
            tx.agenda.change(namesake.id, series_id=series.id, state=ItemState.ACCEPTED)
        else:
            tx.agenda.add_from_series(meeting_id, series)


def fill_upcoming_agendas(tx: Transaction) -> None:
    """Adds the automatic items to the agenda of every meeting that has not ended."""
    for meeting in tx.meetings.upcoming():
        add_automatic_items(tx, meeting.id)


def _set_usual_durations(tx: Transaction, stored: Sequence[Item]) -> None:
    """Sets the usual duration on automatic items that have none.

    Earlier releases added items without a duration, and no item after such a one would show a start time.
    """
    for item in stored:
        if item.source and item.minutes is None:
            tx.agenda.change(item.id, minutes=DEFAULT_ITEM_MINUTES[item.source.kind])


def _is_handmade(stored: Sequence[Item]) -> bool:
    """Whether somebody has typed or reordered an agenda. If it has no usual items yet, it then gets none."""
    item_ids = [item.id for item in stored]
    has_typed_item = any(item.source is None and item.state is ItemState.ACCEPTED for item in stored)
    return has_typed_item or item_ids != sorted(item_ids)


def _apply_usual_order(tx: Transaction, meeting: Meeting) -> None:
    """Sorts the agenda into the usual order, unless somebody has ordered it or the meeting has begun."""
    stored = tx.agenda.of_meeting(meeting.id)
    is_fixed = any(item.placed_at or item.begun_at for item in stored)
    if is_fixed or not has_usual_items(stored) or meeting.starts_at <= tx.now:
        return
    reports = (report for report in tx.updates.list_reports(meeting.id) if report.withdrawn_at is None)
    order = sort_in_default_order(
        stored, {report.group_id for report in reports if report.state in TROUBLED_STATES}
    )
    if order != list(stored):
        tx.agenda.set_order([item.id for item in order])


def put_on_agenda(tx: Transaction, vote: Vote, *, is_accepted: bool = False) -> None:
    """Puts a motion of the global meeting on that meeting's agenda. Until then only its mover sees a draft.

    Does nothing for other votes, for a vote about the meeting's own minutes, or for one that was opened
    during another item.
    """
    minutes = tx.minutes.find_by_consensus_call(tx.vote_history.find_original_id(vote.id) or vote.id)
    is_about_own_minutes = minutes is not None and minutes.meeting_id == vote.meeting_id
    is_motion = vote.rule.body == Body.PLENARY and not is_about_own_minutes
    if vote.meeting_id is None or not is_motion or vote.item_id is not None:
        return
    source = Source(SourceKind.VOTE, vote.id)
    stored = tx.agenda.of_meeting(vote.meeting_id)
    if any(item.source == source for item in stored):
        return
    tx.agenda.add_automatic(
        vote.meeting_id,
        source,
        ItemKind.DECISION,
        vote.group_id,
        vote.mover_id,
        minutes=DEFAULT_ITEM_MINUTES[SourceKind.VOTE] if has_usual_items(stored) else None,
        state=ItemState.ACCEPTED if is_accepted else ItemState.PROPOSED,
    )
    _apply_usual_order(tx, expect(tx.meetings.get(vote.meeting_id)))
