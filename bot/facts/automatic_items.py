"""Adds the automatic and the repeating items to a meeting's agenda, and keeps them in the usual order.

Members type some items, and those have no `source`. Plenary adds the others automatically, each with a
`Source` that says what it is for: the opening, open action items, a group, a vote or other business. A series
is a typed item that repeats at every meeting.

A "usual" agenda (`is_usual`, `has_usual_items`) has Plenary's standard layout: an opening, other business, an
item for each group that is expected to report, and default durations. An agenda gets that layout unless its
meeting has begun or somebody has already made it by hand.

An agenda closes ("freezes") some days before its meeting; `tx.agenda.get_freeze` returns None until then. The
"global meeting" is the plenary, the group of all members.
"""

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
from bot.ports.viewed_store import in_common_view


@in_common_view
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
    # Once the meeting has begun, a group that still owes its report gets no new item.
    group_ids = list_groups_on_agenda(tx, meeting, is_usual=is_usual and is_upcoming)
    if is_usual and not has_usual_items(stored):
        _set_usual_durations(tx, stored)
    known_sources = {item.source for item in stored}
    for source in _list_sources(group_ids, is_usual=is_usual):
        if source not in known_sources:
            _add_item(tx, meeting_id, source, is_usual=is_usual)
    _add_vote_items(tx, meeting_id)
    if is_upcoming and meeting.cancelled_at is None:
        _add_repeating_items(tx, meeting_id)
    _apply_usual_order(tx, meeting)


def _list_sources(group_ids: set[int], *, is_usual: bool) -> list[Source]:
    """Returns the sources that get an item, apart from votes."""
    sources = [Source(SourceKind.ACTIONS)]
    sources += [Source(SourceKind.GROUP, group_id) for group_id in sorted(group_ids)]
    if is_usual:
        sources += [Source(SourceKind.OPENING), Source(SourceKind.OTHER_BUSINESS)]
    return sources


def _add_item(tx: Transaction, meeting_id: int, source: Source, *, is_usual: bool) -> None:
    kind = ItemKind.INFORMATION if source.kind is SourceKind.GROUP else ItemKind.DISCUSSION
    minutes = DEFAULT_ITEM_MINUTES[source.kind] if is_usual else None
    group_id = source.id or None  # among these sources, only a group's has an id
    tx.agenda.add_automatic(meeting_id, source, kind, group_id, minutes=minutes)


def _add_vote_items(tx: Transaction, meeting_id: int) -> None:
    """Puts the meeting's votes on its agenda.

    It skips a member's draft, and a draft that was discarded before anybody else saw it. The draft vote of an
    election is added.
    """
    for vote in tx.votes.of_meeting(meeting_id):
        is_members_draft = vote.state is VoteState.DRAFT and tx.elections.of_vote(vote.id) is None
        if not is_members_draft and not was_discarded_unseen(tx, vote):
            put_on_agenda(tx, vote)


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
    """Whether an agenda has an accepted typed item, or its items are no longer in the order of creation."""
    item_ids = [item.id for item in stored]
    has_typed_item = any(item.source is None and item.state is ItemState.ACCEPTED for item in stored)
    is_reordered = item_ids != sorted(item_ids)
    return has_typed_item or is_reordered


def _apply_usual_order(tx: Transaction, meeting: Meeting) -> None:
    """Sorts the agenda into the usual order, unless somebody has ordered it or the meeting has begun."""
    stored = tx.agenda.of_meeting(meeting.id)
    # `placed_at` is when a person last moved the item.
    is_fixed = any(item.placed_at or item.begun_at for item in stored)
    if is_fixed or not has_usual_items(stored) or meeting.starts_at <= tx.now:
        return
    reports = (report for report in tx.updates.list_reports(meeting.id) if report.withdrawn_at is None)
    # A group is troubled if its report says that it needs help or has stalled.
    troubled_group_ids = {report.group_id for report in reports if report.state in TROUBLED_STATES}
    order = sort_in_default_order(stored, troubled_group_ids)
    if order != list(stored):
        tx.agenda.set_order([item.id for item in order])


def put_on_agenda(tx: Transaction, vote: Vote, *, is_accepted: bool = False) -> None:
    """Puts a motion of the global meeting on that meeting's agenda. Until then only its mover sees a draft.

    Does nothing for other votes, for a vote about the meeting's own minutes, or for one that was opened
    during another item (`vote.item_id`).
    """
    # Minutes are approved by a consensus call. After an objection, a motion can follow as a new vote, whose
    # "original" is that call.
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
