"""Questions about an agenda: its items, their times and backgrounds, and who may change them."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime

from bot.domain.backgrounds import Background, BackgroundSubject
from bot.domain.community import GroupKind
from bot.domain.elections.elections import ElectionState
from bot.domain.expecting import expect
from bot.domain.groups.groups import ENDED_STATES, Group, GroupState
from bot.domain.groups.reports import TROUBLED_STATES
from bot.domain.meetings.agenda import (
    DEFAULT_ITEM_MINUTES,
    Item,
    ItemKind,
    ItemSeries,
    ItemState,
    Source,
    SourceKind,
    assign_sessions,
    find_latest_end,
    is_under_way,
    schedule_items,
    shorten_automatic_items,
    sort_in_default_order,
)
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.sessions import Session
from bot.domain.policy import Action, Actor, Target, is_allowed
from bot.domain.profiles import Body
from bot.domain.spelling import fold_text
from bot.domain.votes.history import StepKind
from bot.domain.votes.votes import UNOPENED_STATES, Vote, VoteState
from bot.facts.votes import read_vote
from bot.ports import Transaction


def list_agenda_items(tx: Transaction, meeting: Meeting) -> list[Item]:
    """The items on the agenda in order, each with its session.

    Dropped items are left out, and so are those whose source is gone and that nobody has changed.
    """
    stored = tx.agenda.of_meeting(meeting.id)
    is_usual = _is_usual(stored)
    groups = _list_groups_on_agenda(tx, meeting, is_usual=is_usual) if stored else set()
    items = [
        settle_item(tx, item)
        for item in stored
        if item.state is not ItemState.DROPPED
        and (_has_source(tx, item, meeting, groups) or (is_usual and _is_changed(tx, item)))
    ]
    sessions = _list_sessions(tx, meeting)
    return assign_sessions(shorten_automatic_items(items, sessions), sessions)


def read_as_listed(tx: Transaction, item: Item) -> Item:
    """A stored item with the state and the length that its agenda shows."""
    listed = list_agenda_items(tx, expect(tx.meetings.get(item.meeting_id)))
    minutes = next((other.minutes for other in listed if other.id == item.id), item.minutes)
    return replace(settle_item(tx, item), minutes=minutes)


def _list_sessions(tx: Transaction, meeting: Meeting) -> Sequence[Session]:
    return tx.sessions.of_meeting(meeting.id, with_cancelled=meeting.dropped_at is not None)


def settle_item(tx: Transaction, item: Item) -> Item:
    """The item with the state that counts. Only a member's item or draft waits to be accepted."""
    if item.source is None or not item.is_pending:
        return item
    if item.source.kind is SourceKind.VOTE:
        vote = read_vote(tx, item.source.id)
        if vote.state is VoteState.DRAFT and tx.elections.of_vote(vote.id) is None:
            return item
    return replace(item, state=ItemState.ACCEPTED)


def _has_source(tx: Transaction, item: Item, meeting: Meeting, groups: set[int]) -> bool:
    """Whether the reason for an item still exists. A typed item needs none."""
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
            return item.source.id in groups


def _is_changed(tx: Transaction, item: Item) -> bool:
    """Whether somebody has changed or begun an item. A vote that is withdrawn before it takes it along."""
    if item.source is None or item.source.kind is SourceKind.VOTE:
        return False
    has_own_length = item.minutes is not None and not item.has_default_length
    return bool(item.title or has_own_length or item.begun_at or read_background(tx, item))


def _is_usual(stored: Sequence[Item]) -> bool:
    """Whether an agenda began with the usual items. Those of earlier versions did not."""
    return any(item.source_kind is SourceKind.OPENING for item in stored)


def _list_groups_on_agenda(tx: Transaction, meeting: Meeting, *, is_usual: bool) -> set[int]:
    """The groups that have an item. A group that has nothing to report has none."""
    groups = tx.groups.all()
    presenting = _list_presenting(tx, meeting.id) | {g.id for g in groups if g.kind is GroupKind.ADVISORY}
    if not is_usual:
        return presenting
    answered = {r.group_id for r in tx.updates.list_reports(meeting.id) if r.withdrawn_at is None}
    expected = {group.id for group in groups if _is_expected(tx, group, meeting)}
    return presenting | (expected - answered)


def _is_expected(tx: Transaction, group: Group, meeting: Meeting) -> bool:
    """Whether a group is expected to report. If it ends or rests after the meeting, it keeps its item."""
    if group.kind is not GroupKind.WORKING or group.state is GroupState.PROPOSED:
        return False
    silent = ENDED_STATES | {GroupState.DORMANT}
    steps = tx.groups.list_steps(group.id) if group.state in silent else ()
    earlier = [step for step in steps if step.at < meeting.starts_at]
    return not earlier or earlier[-1].state not in silent


def _list_presenting(tx: Transaction, meeting_id: int) -> set[int]:
    """The groups that have something to report. At meetings from before reports, any update was enough."""
    reports = (report for report in tx.updates.list_reports(meeting_id) if report.withdrawn_at is None)
    return {report.group_id for report in reports if not (report.is_report and report.is_nothing_to_report)}


def suggest_items(tx: Transaction, meeting_id: int) -> None:
    """Adds an item for each source to the agenda, until the agenda closes. It can run again without harm.

    Sources are the opening, open actions of earlier meetings, the groups, motions of the global meeting,
    and other business. Items that repeat are added too.
    """
    meeting = tx.meetings.get(meeting_id)
    if meeting is None or tx.agenda.get_freeze(meeting_id) is not None:
        return
    stored = tx.agenda.of_meeting(meeting_id)
    is_coming = tx.now < meeting.starts_at
    is_usual = _is_usual(stored) or (is_coming and not _is_handmade(stored))
    groups = _list_groups_on_agenda(tx, meeting, is_usual=is_usual and is_coming)
    sources = [Source(SourceKind.ACTIONS), *(Source(SourceKind.GROUP, number) for number in sorted(groups))]
    if is_usual:
        sources += [Source(SourceKind.OPENING), Source(SourceKind.OTHER_BUSINESS)]
    if is_usual and not _is_usual(stored):
        _give_usual_lengths(tx, stored)
    known = {item.source for item in stored}
    for source in sources:
        if source not in known:
            is_group = source.kind is SourceKind.GROUP
            kind = ItemKind.INFORMATION if is_group else ItemKind.DISCUSSION
            minutes = DEFAULT_ITEM_MINUTES[source.kind] if is_usual else None
            tx.agenda.add_automatic(meeting_id, source, kind, source.id or None, minutes=minutes)
    for vote in tx.votes.of_meeting(meeting_id):
        is_draft = vote.state is VoteState.DRAFT and tx.elections.of_vote(vote.id) is None
        if not is_draft and not was_discarded_unseen(tx, vote):
            put_on_agenda(tx, vote)
    if is_coming and meeting.dropped_at is None:
        _add_repeating_items(tx, meeting_id)
    _keep_usual_order(tx, meeting)


def _add_repeating_items(tx: Transaction, meeting_id: int) -> None:
    """An item that somebody has already typed with the same title joins the series instead."""
    stored = tx.agenda.of_meeting(meeting_id)
    known = {item.series_id for item in stored}
    typed = {
        fold_text(item.title): item
        for item in stored
        if item.source is None and item.state is not ItemState.DROPPED and not find_series(tx, item)
    }
    for series in tx.agenda.list_series():
        if series.id in known:
            continue
        if twin := typed.get(fold_text(series.title)):
            tx.agenda.change(twin.id, series_id=series.id, state=ItemState.ACCEPTED)
        else:
            tx.agenda.add_from_series(meeting_id, series)


def find_series(tx: Transaction, item: Item) -> ItemSeries | None:
    """The series of an item that repeats; None for any other, and once its series has stopped."""
    if item.series_id is None:
        return None
    return next((series for series in tx.agenda.list_series() if series.id == item.series_id), None)


def can_repeat(tx: Transaction, item: Item) -> bool:
    """Whether an item is accepted and typed. An election's item has no source, but is not typed."""
    if item.source or item.state is not ItemState.ACCEPTED:
        return False
    elections = tx.elections.list_in_state(*ElectionState, limit=100)
    return all(election.item_id != item.id for election in elections)


def suggest_to_coming(tx: Transaction) -> None:
    for meeting in tx.meetings.upcoming():
        suggest_items(tx, meeting.id)


def _give_usual_lengths(tx: Transaction, stored: Sequence[Item]) -> None:
    """Earlier versions added items without a length, and no later item would show a time."""
    for item in stored:
        if item.source and item.minutes is None:
            tx.agenda.change(item.id, minutes=DEFAULT_ITEM_MINUTES[item.source.kind])


def _is_handmade(stored: Sequence[Item]) -> bool:
    """Whether somebody has written or ordered an agenda that has no usual items. It then gets none."""
    item_ids = [item.id for item in stored]
    is_written = any(item.source is None and item.state is ItemState.ACCEPTED for item in stored)
    return is_written or item_ids != sorted(item_ids)


def _keep_usual_order(tx: Transaction, meeting: Meeting) -> None:
    stored = tx.agenda.of_meeting(meeting.id)
    is_fixed = any(item.placed_at or item.begun_at for item in stored)
    if is_fixed or not _is_usual(stored) or meeting.starts_at <= tx.now:
        return
    reports = (report for report in tx.updates.list_reports(meeting.id) if report.withdrawn_at is None)
    order = sort_in_default_order(
        stored, {report.group_id for report in reports if report.state in TROUBLED_STATES}
    )
    if order != list(stored):
        tx.agenda.set_order([item.id for item in order])


def put_on_agenda(tx: Transaction, vote: Vote, *, is_accepted: bool = False) -> None:
    """Puts a motion of the global meeting on its agenda. Only its mover sees a draft before that."""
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
        minutes=DEFAULT_ITEM_MINUTES[SourceKind.VOTE] if _is_usual(stored) else None,
        state=ItemState.ACCEPTED if is_accepted else ItemState.PROPOSED,
    )
    _keep_usual_order(tx, expect(tx.meetings.get(vote.meeting_id)))


def was_on_agenda(tx: Transaction, vote: Vote) -> bool:
    """Whether a vote is or was on the agenda of its meeting, so that others have seen it."""
    items = tx.agenda.of_meeting(vote.meeting_id) if vote.meeting_id is not None else ()
    return any(item.source == Source(SourceKind.VOTE, vote.id) for item in items)


def opens_with_meeting(tx: Transaction, vote: Vote) -> bool:
    """Whether a vote opens at its `opens_at`. A draft that Plenary opens waits for its item instead."""
    is_left_to_plenary = tx.community.runs_itself and vote.state is VoteState.DRAFT
    return vote.opens_at is not None and not (is_left_to_plenary and tx.elections.of_vote(vote.id) is None)


def waits_for_meeting(tx: Transaction, draft: Vote, meeting: Meeting) -> bool:
    """Whether it is too early to open a motion, because it would begin before its item."""
    is_early = tx.now < meeting.starts_at and tx.elections.of_vote(draft.id) is None
    return is_early and not opens_with_meeting(tx, draft)


def was_discarded_unseen(tx: Transaction, vote: Vote) -> bool:
    """Whether a vote was discarded while it was a draft that only its mover had seen."""
    if vote.state is not VoteState.VOID or vote.opened_at is not None or was_on_agenda(tx, vote):
        return False
    steps = {step.kind for step in tx.vote_history.steps(vote.id)}
    return StepKind.SCHEDULED not in steps and tx.elections.of_vote(vote.id) is None


def locate_background(item: Item) -> tuple[BackgroundSubject, int]:
    """Where an item's background is stored. An item for a vote has that of the vote."""
    if item.source and item.source.kind is SourceKind.VOTE:
        return BackgroundSubject.VOTE, item.source.id
    return BackgroundSubject.ITEM, item.id


def read_background(tx: Transaction, item: Item) -> Background:
    return tx.backgrounds.get(*locate_background(item))


def find_timetable(tx: Transaction, meeting: Meeting) -> list[tuple[Item, datetime | None]]:
    """The items on the agenda, with their planned start if it is known."""
    items = list_agenda_items(tx, meeting)
    starts = schedule_items(items, _list_sessions(tx, meeting))
    return [(item, starts.get(item.id)) for item in items]


def find_item_time(tx: Transaction, meeting: Meeting, item_id: int | None) -> datetime:
    """When the room has begun an item, or its planned time if nobody uses the desk.

    Without such a time, and at the latest, it is the end of the meeting.
    """
    timetable = find_timetable(tx, meeting)
    begun = {item.id: item.begun_at for item, _ in timetable if item.begun_at}
    planned = {item.id: at for item, at in timetable if at}
    end = find_latest_end(meeting)
    return min((begun or planned).get(item_id or 0, end), end)


def choose_editing_right(meeting: Meeting, now: datetime) -> Action:
    """The right to change a whole agenda, even a closed one. The chair has it while the meeting runs."""
    return Action.DECIDE if is_under_way(meeting, now) else Action.ADMINISTER


def can_edit_agenda(tx: Transaction, actor: Actor, meeting_id: int) -> bool:
    return is_allowed(actor, choose_editing_right(expect(tx.meetings.get(meeting_id)), tx.now))


def can_handle(tx: Transaction, actor: Actor, item: Item) -> bool:
    """Whether somebody may accept, order and drop an item. Its group's lead may until the agenda closes."""
    if can_edit_agenda(tx, actor, item.meeting_id):
        return True
    is_open = tx.agenda.get_freeze(item.meeting_id) is None
    return is_open and is_allowed(actor, Action.RUN_GROUP, Target(group_id=item.group_id))


def can_describe(tx: Transaction, actor: Actor, item: Item) -> bool:
    """Whether somebody may describe an item. Its proposer may too, but nobody once its vote opens."""
    about, subject_id = locate_background(item)
    is_own = item.member_id is not None and item.member_id == actor.member_id
    if about is BackgroundSubject.VOTE:
        is_fixed = read_vote(tx, subject_id).state not in UNOPENED_STATES
        return not is_fixed and (is_own or is_allowed(actor, Action.OPEN_PLENARY_VOTE))
    return can_handle(tx, actor, item) or (is_own and tx.agenda.get_freeze(item.meeting_id) is None)
