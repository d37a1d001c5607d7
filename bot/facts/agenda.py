"""Reads a meeting's agenda: its items, their times and backgrounds, and who may change them.

Members type some items, and those have no `source`. Plenary adds the others automatically, each with a
`Source` that says what it is for: the opening, open action items, a group, a vote or other business. An item
`is_pending` while it is only proposed. Its background is the text, links and files to read about it.

A "usual" agenda (`is_usual`) has Plenary's standard layout, with an opening, other business, and an item for
each group that is expected to report. Agendas from earlier releases, or made by hand, lack that layout.

An agenda closes ("freezes") some days before its meeting; `tx.agenda.get_freeze` returns None until then.
"""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime

from bot.domain.backgrounds import Background, BackgroundSubject
from bot.domain.community import GroupKind
from bot.domain.elections.elections import ElectionState
from bot.domain.expecting import expect
from bot.domain.groups.groups import ENDED_STATES, Group, GroupState
from bot.domain.meetings.agenda import (
    Item,
    ItemSeries,
    ItemState,
    Source,
    SourceKind,
    assign_sessions,
    schedule_items,
    shorten_automatic_items,
)
from bot.domain.meetings.meeting_progress import find_latest_end, is_under_way
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.sessions import Session
from bot.domain.policy import Action, Actor, Target, is_allowed
from bot.domain.votes.history import StepKind
from bot.domain.votes.votes import UNOPENED_STATES, Vote, VoteState
from bot.facts.votes import read_vote
from bot.ports import Transaction
from bot.ports.viewed_store import in_common_view


def list_agenda_items(tx: Transaction, meeting: Meeting) -> list[Item]:
    """Returns the items on the agenda in order, each with its session.

    Dropped items are left out. So are items whose source no longer exists, except on a usual agenda if
    somebody has changed them. Automatic items are shortened until they fit into the sessions.
    """
    stored = tx.agenda.of_meeting(meeting.id)
    is_usual = has_usual_items(stored)
    group_ids = list_groups_on_agenda(tx, meeting, is_usual=is_usual) if stored else set()
    items = []
    for item in stored:
        if item.state is ItemState.DROPPED:
            continue
        if _has_source(tx, item, meeting, group_ids) or (is_usual and _is_changed(tx, item)):
            items.append(resolve_item_state(tx, item))
    sessions = _list_sessions(tx, meeting)
    return assign_sessions(shorten_automatic_items(items, sessions), sessions)


def read_item_as_listed(tx: Transaction, item: Item) -> Item:
    """Returns a stored item with the state and the duration that its agenda shows."""
    listed = list_agenda_items(tx, expect(tx.meetings.get(item.meeting_id)))
    minutes = next((other.minutes for other in listed if other.id == item.id), item.minutes)
    return replace(resolve_item_state(tx, item), minutes=minutes)


def _list_sessions(tx: Transaction, meeting: Meeting) -> Sequence[Session]:
    """Returns the meeting's sessions. Cancelled ones are included only if the whole meeting is cancelled."""
    return tx.sessions.of_meeting(meeting.id, with_cancelled=meeting.cancelled_at is not None)


def resolve_item_state(tx: Transaction, item: Item) -> Item:
    """Returns the item with its effective state.

    Only a typed item or a member's draft vote has to be accepted. Any other proposed item counts as accepted,
    including the draft vote of an election.
    """
    if item.source is None or not item.is_pending:
        return item
    if item.source.kind is SourceKind.VOTE:
        vote = read_vote(tx, item.source.id)
        if vote.state is VoteState.DRAFT and tx.elections.of_vote(vote.id) is None:
            return item
    return replace(item, state=ItemState.ACCEPTED)


def _has_source(tx: Transaction, item: Item, meeting: Meeting, group_ids: set[int]) -> bool:
    """Whether the reason for an item still exists. A typed item needs none.

    `group_ids` are the groups that have an item on this agenda.
    """
    if item.source is None:
        return True
    match item.source.kind:
        case SourceKind.OPENING | SourceKind.OTHER_BUSINESS:
            return True
        case SourceKind.ACTIONS:
            return bool(tx.actions.list_carried_over(meeting))
        case SourceKind.VOTE:
            vote = tx.votes.get(item.source.id)
            return vote is not None and (vote.state is not VoteState.VOID or item.begun_at is not None)
        case SourceKind.GROUP:
            return item.source.id in group_ids


def _is_changed(tx: Transaction, item: Item) -> bool:
    """Whether somebody has edited or begun an item that Plenary added.

    Always False for the item of a vote: if the vote is withdrawn before the item begins, the item disappears
    too.
    """
    if item.source is None or item.source.kind is SourceKind.VOTE:
        return False
    has_own_length = item.minutes is not None and not item.has_default_length
    return bool(item.title or has_own_length or item.begun_at or read_background(tx, item))


def has_usual_items(stored: Sequence[Item]) -> bool:
    """Whether an agenda has the standard layout, which is recognised by its opening item."""
    return any(item.source_kind is SourceKind.OPENING for item in stored)


@in_common_view
def list_groups_on_agenda(tx: Transaction, meeting: Meeting, *, is_usual: bool) -> set[int]:
    """Returns the ids of the groups that have an item.

    These are the advisory group and the groups with something to report. If `is_usual`, the groups that still
    owe their report are included. A group that has answered “Nothing to report” has no item, and neither has
    one that was private when the meeting began.
    """
    groups = [group for group in tx.groups.all() if not group.was_private_at(meeting.starts_at)]
    advisory_ids = {group.id for group in groups if group.kind is GroupKind.ADVISORY}
    presenting_ids = (
        _list_presenting_group_ids(tx, meeting.id) & {group.id for group in groups}
    ) | advisory_ids
    if not is_usual:
        return presenting_ids
    reported_ids = {r.group_id for r in tx.updates.list_reports(meeting.id) if r.withdrawn_at is None}
    expected_ids = {group.id for group in groups if _is_expected_to_report(tx, group, meeting)}
    return presenting_ids | (expected_ids - reported_ids)


def _is_expected_to_report(tx: Transaction, group: Group, meeting: Meeting) -> bool:
    """Whether a group is expected to report at a meeting.

    A group that ends or becomes dormant after the meeting keeps its item.
    """
    if group.kind is not GroupKind.WORKING or group.state is GroupState.PROPOSED:
        return False
    inactive_states = ENDED_STATES | {GroupState.DORMANT}
    if group.state not in inactive_states:
        return True
    # The group is inactive now, so its last change of state before the meeting decides.
    earlier_states = [step.state for step in tx.groups.list_steps(group.id) if step.at < meeting.starts_at]
    return not earlier_states or earlier_states[-1] not in inactive_states


def _list_presenting_group_ids(tx: Transaction, meeting_id: int) -> set[int]:
    """Returns the ids of the groups that have something to report.

    Meetings from earlier releases have no reports. The store lists their updates instead, which are not
    `is_report`, and any of those counts.
    """
    reports = (report for report in tx.updates.list_reports(meeting_id) if report.withdrawn_at is None)
    return {report.group_id for report in reports if not (report.is_report and report.is_nothing_to_report)}


def find_series(tx: Transaction, item: Item) -> ItemSeries | None:
    """Returns the series of a repeating item, or None if it does not repeat or its series has stopped."""
    if item.series_id is None:
        return None
    return next((series for series in tx.agenda.list_series() if series.id == item.series_id), None)


def can_repeat(tx: Transaction, item: Item) -> bool:
    """Whether an item can become a series, for which it must be typed and accepted.

    An election's item has no source either, but does not count as typed.
    """
    if item.source or item.state is not ItemState.ACCEPTED:
        return False
    elections = tx.elections.list_in_state(*ElectionState, limit=100)
    return all(election.item_id != item.id for election in elections)


def was_on_agenda(tx: Transaction, vote: Vote) -> bool:
    """Whether a vote is or was on the agenda of its meeting, so that others have seen it."""
    items = tx.agenda.of_meeting(vote.meeting_id) if vote.meeting_id is not None else ()
    return any(item.source == Source(SourceKind.VOTE, vote.id) for item in items)


def opens_with_meeting(tx: Transaction, vote: Vote) -> bool:
    """Whether a vote opens at its scheduled time, `opens_at`, and not at its agenda item.

    If Plenary takes routine steps automatically (`runs_itself`), it opens a draft at its agenda item instead.
    """
    is_left_to_plenary = tx.community.runs_itself and vote.state is VoteState.DRAFT
    return vote.opens_at is not None and not is_left_to_plenary


def is_too_early_to_open(tx: Transaction, draft: Vote, meeting: Meeting) -> bool:
    """Whether it is too early to open a draft motion, because the vote would begin before its item."""
    is_early = tx.now < meeting.starts_at and tx.elections.of_vote(draft.id) is None
    return is_early and not opens_with_meeting(tx, draft)


def was_discarded_unseen(tx: Transaction, vote: Vote) -> bool:
    """Whether a vote was discarded while it was a draft that only its mover had seen."""
    if vote.state is not VoteState.VOID or vote.opened_at is not None or was_on_agenda(tx, vote):
        return False
    steps = {step.kind for step in tx.vote_history.steps(vote.id)}
    return StepKind.SCHEDULED not in steps and tx.elections.of_vote(vote.id) is None


def locate_background(item: Item) -> tuple[BackgroundSubject, int]:
    """Returns the kind and the id under which an item's background is stored.

    The item of a vote shares the vote's background.
    """
    if item.source and item.source.kind is SourceKind.VOTE:
        return BackgroundSubject.VOTE, item.source.id
    return BackgroundSubject.ITEM, item.id


def read_background(tx: Transaction, item: Item) -> Background:
    return tx.backgrounds.get(*locate_background(item))


def build_timetable(tx: Transaction, meeting: Meeting) -> list[tuple[Item, datetime | None]]:
    """Returns the items on the agenda, each with its planned start, or None if that is unknown."""
    items = list_agenda_items(tx, meeting)
    starts = schedule_items(items, _list_sessions(tx, meeting))
    return [(item, starts.get(item.id)) for item in items]


def find_item_time(tx: Transaction, meeting: Meeting, item_id: int | None) -> datetime:
    """Returns when the meeting reaches an item.

    Once any item has been marked as begun, only actual starts count. Until then, the planned starts count. An
    item without such a start gets the time at which the meeting is over at the latest, and no result is later
    than that.
    """
    timetable = build_timetable(tx, meeting)
    actual_starts = {item.id: item.begun_at for item, _ in timetable if item.begun_at}
    planned_starts = {item.id: at for item, at in timetable if at}
    end = find_latest_end(meeting)
    starts = actual_starts or planned_starts
    start = starts.get(item_id or 0, end)
    return min(start, end)


def choose_editing_right(meeting: Meeting, now: datetime) -> Action:
    """Returns the permission that is needed to change a whole agenda, even a closed one.

    While the meeting is under way this is `DECIDE`, which the chair has too. Otherwise it is the secretaries'
    `ADMINISTER`.
    """
    return Action.DECIDE if is_under_way(meeting, now) else Action.ADMINISTER


def can_edit_agenda(tx: Transaction, actor: Actor, meeting_id: int) -> bool:
    return is_allowed(actor, choose_editing_right(expect(tx.meetings.get(meeting_id)), tx.now))


def can_manage_item(tx: Transaction, actor: Actor, item: Item) -> bool:
    """Whether the actor may accept, reorder and drop an item.

    The lead of the item's group may do so until the agenda closes.
    """
    if can_edit_agenda(tx, actor, item.meeting_id):
        return True
    is_open = tx.agenda.get_freeze(item.meeting_id) is None
    return is_open and is_allowed(actor, Action.RUN_GROUP, Target(group_id=item.group_id))


def can_edit_background(tx: Transaction, actor: Actor, item: Item) -> bool:
    """Whether the actor may edit an item's background.

    For the item of a vote, its proposer and those who may open plenary votes can, until the vote opens. For
    any other item, those who manage it can, and so can its proposer until the agenda closes.
    """
    background_kind, subject_id = locate_background(item)
    is_own = item.member_id is not None and item.member_id == actor.member_id
    if background_kind is BackgroundSubject.VOTE:
        has_opened = read_vote(tx, subject_id).state not in UNOPENED_STATES
        return not has_opened and (is_own or is_allowed(actor, Action.OPEN_PLENARY_VOTE))
    return can_manage_item(tx, actor, item) or (is_own and tx.agenda.get_freeze(item.meeting_id) is None)


def is_declined(tx: Transaction, vote: Vote) -> bool:
    """Whether a vote's own item was declined, or removed from the agenda."""
    items = tx.agenda.of_meeting(vote.meeting_id) if vote.meeting_id is not None else ()
    source = Source(SourceKind.VOTE, vote.id)
    return any(item.source == source and item.state is ItemState.DROPPED for item in items)
