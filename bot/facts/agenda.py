"""Questions about an agenda: its items, their times and backgrounds, and who may change them."""

from __future__ import annotations

from datetime import datetime

from bot.domain.backgrounds import About, Background
from bot.domain.community import GroupKind
from bot.domain.meetings.agenda import Item, ItemKind, ItemState, Source, SourceKind, schedule_items
from bot.domain.meetings.meetings import Meeting
from bot.domain.policy import Action, Actor, Target, is_allowed
from bot.domain.profiles import Body
from bot.domain.votes.history import StepKind
from bot.domain.votes.votes import UNOPENED_STATES, Vote, VoteState
from bot.facts.votes import read_vote
from bot.ports import Transaction


def list_agenda_items(tx: Transaction, meeting: Meeting) -> list[Item]:
    """The items on the agenda, in order. Dropped items and those whose source is gone are left out."""
    return [item for item in tx.agenda.of_meeting(meeting.id) if _is_on_agenda(tx, item, meeting)]


def _is_on_agenda(tx: Transaction, item: Item, meeting: Meeting) -> bool:
    if item.state is ItemState.DROPPED:
        return False
    if item.source is None:
        return True
    match item.source.kind:
        case SourceKind.ACTIONS:
            return bool(tx.actions.list_carried_over(meeting))
        case SourceKind.VOTE:
            vote = tx.votes.get(item.source.id)
            return vote is not None and vote.state is not VoteState.VOID
        case SourceKind.GROUP:
            group = tx.groups.get(item.source.id)
            return group.kind is GroupKind.ADVISORY or group.id in _list_presenting(tx, meeting.id)


def _list_presenting(tx: Transaction, meeting_id: int) -> set[int]:
    """The groups that have something to report. At meetings from before reports, any update was enough."""
    reports = (report for report in tx.updates.list_reports(meeting_id) if report.withdrawn_at is None)
    return {report.group_id for report in reports if not (report.is_report and report.is_nothing)}


def suggest_items(tx: Transaction, meeting_id: int) -> None:
    """Adds an item for each source to the agenda, until the agenda closes. It can run again without harm.

    Sources are open actions of earlier meetings, the advisory group, groups with a report for the meeting,
    and motions of the global meeting.
    """
    if tx.agenda.get_freeze(meeting_id) is not None:
        return
    tx.agenda.suggest(meeting_id, Source(SourceKind.ACTIONS), ItemKind.DISCUSSION)
    posted = _list_presenting(tx, meeting_id)
    for group in tx.groups.all():
        if group.kind is GroupKind.ADVISORY or group.id in posted:
            tx.agenda.suggest(meeting_id, Source(SourceKind.GROUP, group.id), ItemKind.INFORMATION, group.id)
    for vote in tx.votes.of_meeting(meeting_id):
        is_draft = vote.state is VoteState.DRAFT and tx.elections.of_vote(vote.id) is None
        if not is_draft and not was_discarded_unseen(tx, vote):
            put_on_agenda(tx, vote)


def put_on_agenda(tx: Transaction, vote: Vote) -> None:
    """Puts a motion of the global meeting on its agenda. Only its mover sees a draft before that."""
    is_motion = vote.rule.body == Body.PLENARY and tx.minutes.find_by_call(vote.id) is None
    if vote.meeting_id is not None and is_motion and vote.item_id is None:
        source = Source(SourceKind.VOTE, vote.id)
        tx.agenda.suggest(vote.meeting_id, source, ItemKind.DECISION, vote.group_id, vote.mover_id)


def was_on_agenda(tx: Transaction, vote: Vote) -> bool:
    """Whether a vote is or was on the agenda of its meeting, so that others have seen it."""
    items = tx.agenda.of_meeting(vote.meeting_id) if vote.meeting_id is not None else ()
    return any(item.source == Source(SourceKind.VOTE, vote.id) for item in items)


def waits_for_meeting(tx: Transaction, draft: Vote, meeting: Meeting) -> bool:
    """Whether it is too early to open a motion, because it would begin at once and not with its meeting."""
    return draft.opens_at is None and tx.now < meeting.starts_at and tx.elections.of_vote(draft.id) is None


def was_discarded_unseen(tx: Transaction, vote: Vote) -> bool:
    """Whether a vote was discarded while it was a draft that only its mover had seen."""
    if vote.state is not VoteState.VOID or vote.opened_at is not None or was_on_agenda(tx, vote):
        return False
    steps = {step.kind for step in tx.vote_history.steps(vote.id)}
    return StepKind.SCHEDULED not in steps and tx.elections.of_vote(vote.id) is None


def locate_background(item: Item) -> tuple[About, int]:
    """Where an item's background is stored. An item for a vote has that of the vote."""
    if item.source and item.source.kind is SourceKind.VOTE:
        return About.VOTE, item.source.id
    return About.ITEM, item.id


def read_background(tx: Transaction, item: Item) -> Background:
    return tx.backgrounds.get(*locate_background(item))


def find_timetable(tx: Transaction, meeting: Meeting) -> list[tuple[Item, datetime | None]]:
    """The items on the agenda, with their planned start if it is known."""
    items = list_agenda_items(tx, meeting)
    starts = schedule_items(items, tx.sessions.of_meeting(meeting.id, dropped=meeting.dropped_at is not None))
    return [(item, starts.get(item.id)) for item in items]


def can_handle(tx: Transaction, actor: Actor, item: Item) -> bool:
    """Whether somebody may accept, order and drop an item. On a closed agenda only the secretariat may."""
    if is_allowed(actor, Action.ADMINISTER):
        return True
    is_open = tx.agenda.get_freeze(item.meeting_id) is None
    return is_open and is_allowed(actor, Action.RUN_GROUP, Target(group_id=item.group_id))


def can_describe(tx: Transaction, actor: Actor, item: Item) -> bool:
    """Whether somebody may describe an item. Its proposer may too, but nobody once its vote opens."""
    about, subject_id = locate_background(item)
    is_own = item.member_id is not None and item.member_id == actor.member_id
    if about is About.VOTE:
        is_fixed = read_vote(tx, subject_id).state not in UNOPENED_STATES
        return not is_fixed and (is_own or is_allowed(actor, Action.OPEN_PLENARY_VOTE))
    return can_handle(tx, actor, item) or (is_own and tx.agenda.get_freeze(item.meeting_id) is None)
