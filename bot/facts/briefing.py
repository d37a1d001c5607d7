"""Questions about what to read before a meeting: its votes, its timetable, and who may add papers."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime

from bot.domain.backgrounds import About, Background
from bot.domain.elections.elections import Election, ElectionState
from bot.domain.groups.groups import LEADING, Group
from bot.domain.groups.updates import Update
from bot.domain.meetings.agenda import Item, Source, SourceKind, schedule_items
from bot.domain.meetings.meetings import Meeting
from bot.domain.people.people import Member
from bot.domain.policy import Action, Actor, Target, is_allowed
from bot.domain.votes.votes import UNOPENED_STATES, Vote, VoteState
from bot.facts.meetings import list_agenda_items
from bot.facts.votes import read_vote
from bot.ports import Transaction


def locate_background(item: Item) -> tuple[About, int]:
    """Where an item's background is stored. An item for a vote has that of the vote."""
    if item.source and item.source.kind is SourceKind.VOTE:
        return About.VOTE, item.source.id
    return About.ITEM, item.id


def read_background(tx: Transaction, item: Item) -> Background:
    return tx.backgrounds.get(*locate_background(item))


def list_votes_to_read(tx: Transaction, meeting: Meeting) -> list[Vote]:
    """The votes of a meeting that members may see: a draft only while it is on the agenda."""
    listed = {item.source for item in list_agenda_items(tx, meeting)}
    return [
        vote
        for vote in tx.votes.of_meeting(meeting.id)
        if vote.state is not VoteState.VOID and tx.minutes.find_by_call(vote.id) is None
        if vote.state is not VoteState.DRAFT or Source(SourceKind.VOTE, vote.id) in listed
    ]


def list_nominating(tx: Transaction, meeting: Meeting) -> list[Election]:
    """The elections of a meeting that have no vote yet."""
    return [e for e in tx.elections.list_in_state(ElectionState.NOMINATING) if e.meeting_id == meeting.id]


def list_news_for(tx: Transaction, meeting: Meeting) -> Mapping[int, Sequence[Update]]:
    """What was posted for a meeting, by group. It takes the place of a missing report."""
    news: dict[int, list[Update]] = {}
    for update in tx.updates.of_meeting(meeting.id):
        news.setdefault(update.group_id, []).append(update)
    return news


def find_timetable(tx: Transaction, meeting: Meeting) -> list[tuple[Item, datetime | None]]:
    """The items on the agenda, with their planned start if it is known."""
    items = list_agenda_items(tx, meeting)
    starts = schedule_items(items, tx.sessions.of_meeting(meeting.id, dropped=meeting.dropped_at is not None))
    return [(item, starts.get(item.id)) for item in items]


def list_presentations(
    tx: Transaction, meeting: Meeting, member: Member
) -> list[tuple[Group, datetime | None]]:
    """The groups whose report a member presents, and when."""
    led = {
        Source(SourceKind.GROUP, m.group_id) for m in tx.memberships.of_member(member.id) if m.role in LEADING
    }
    timetable = find_timetable(tx, meeting) if led else ()
    return [
        (tx.groups.get(item.source.id), at) for item, at in timetable if item.source and item.source in led
    ]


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
