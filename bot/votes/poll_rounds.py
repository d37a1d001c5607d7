"""Posts the rounds of recurring polls, and stops the schedules that should not go on.

The planner calls it, as it does `bot.groups.news_schedules` for update requests.
"""

from collections.abc import Mapping
from dataclasses import replace
from datetime import datetime

from bot.commands.access import MemberActor, find_actor
from bot.domain.expecting import expect
from bot.domain.groups.groups import Group
from bot.domain.keys import Key, join_key
from bot.domain.people.people import Member
from bot.domain.votes.poll_schedules import MAX_UNANSWERED_ROUNDS, PollSchedule
from bot.facts.channels import list_members_outside_channels
from bot.facts.groups import list_polled_ids
from bot.facts.privacy import is_hidden_from_channel
from bot.facts.prompts import NEWS_LIFETIME
from bot.notifications.audience import list_reached_ids, list_recipients
from bot.ports import Transaction
from bot.votes.cards.poll_schedules import PollScheduleStopped, StopCause
from bot.votes.new_votes import list_pollable_groups
from bot.votes.poll_notices import PollOpened, PollRound
from bot.votes.poll_posting import schedule_poll_close, show_poll_in_channels
from bot.votes.poll_reach import find_known_channel
from bot.votes.poll_rights import may_repeat_messages


def map_next_rounds(tx: Transaction) -> Mapping[int, datetime]:
    """Returns when the next round is due, by the id of its schedule. That may be in the past."""
    schedules = tx.poll_schedules.list_running()
    return {schedule.id: schedule.find_next_round(schedule.posted_until) for schedule in schedules}


def post_due_round(tx: Transaction, schedule_id: int) -> None:
    """Posts the latest round if it is due and would still be open. Calling it twice is harmless."""
    schedule = tx.poll_schedules.lock(schedule_id)
    if schedule is None or schedule.stopped_at:
        return
    due_at = schedule.find_due_round(tx.now)
    if due_at is None:
        return
    if not _may_post(tx, schedule):
        stop_schedule(tx, schedule, StopCause.NO_RIGHT)
    elif _is_unanswered(tx, schedule):
        stop_schedule(tx, schedule, StopCause.NO_ANSWERS)
    else:
        tx.poll_schedules.change(replace(schedule, posted_until=tx.now))
        closes_at = schedule.find_deadline(due_at)
        if closes_at > tx.now:
            _post_round(tx, schedule, closes_at)


def _post_round(tx: Transaction, schedule: PollSchedule, closes_at: datetime) -> None:
    poll = tx.quick_polls.add(
        schedule.asker_id,
        schedule.question,
        schedule.options,
        closes_at,
        conversation_id=schedule.conversation_id,
        settings=schedule.settings,
        group_id=schedule.group_id,
        schedule_id=schedule.id,
    )
    schedule_poll_close(tx, poll)
    origin = expect(tx.conversations.get_by_id(schedule.conversation_id)).key
    is_shown_at_origin = not (origin.personal or is_hidden_from_channel(tx, poll.group_id, origin))
    show_poll_in_channels(tx, poll, is_shown_at_origin=is_shown_at_origin)
    if schedule.sends_messages:
        member_ids = list_polled_ids(tx, tx.groups.get(expect(poll.group_id)))
        key = Key.POLL.of(poll.id, "asked")
        PollRound(poll.id, schedule.id).send(tx, member_ids, key=key, deadline=closes_at)


def stop_schedule(tx: Transaction, schedule: PollSchedule, cause: StopCause) -> None:
    """Stops a schedule that the caller has locked, and tells its author."""
    tx.poll_schedules.change(replace(schedule, stopped_at=tx.now))
    key = join_key(PollScheduleStopped.name, schedule.id, tx.now)
    notice = PollScheduleStopped(schedule.id, cause.value)
    notice.send(tx, [schedule.asker_id], key=key, deadline=tx.now + NEWS_LIFETIME)


def _is_unanswered(tx: Transaction, schedule: PollSchedule) -> bool:
    rounds = tx.quick_polls.list_rounds(schedule.id, schedule.set_at, MAX_UNANSWERED_ROUNDS)
    return len(rounds) == MAX_UNANSWERED_ROUNDS and not any(
        tx.quick_polls.tally(one).people for one in rounds
    )


def _may_post(tx: Transaction, schedule: PollSchedule) -> bool:
    """Whether the author could still set up this recurring poll."""
    author = tx.people.member(schedule.asker_id)
    accounts = [
        account
        for account in tx.accounts.of_member(author.id)
        if not account.is_closed and find_actor(tx, account.key, author).admitted
    ]
    if schedule.group_id is None:
        platform = expect(tx.conversations.get_by_id(schedule.conversation_id)).key.platform
        channel = find_known_channel(tx, schedule.conversation_id)
        has_left = channel is not None and not tx.rosters.list_members_in([channel], [author.id])
        return not has_left and any(account.key.platform is platform for account in accounts)
    group = tx.groups.get(schedule.group_id)
    if not accounts or group not in list_pollable_groups(tx, MemberActor(tx, author, admitted=True)):
        return False
    if not schedule.sends_messages or may_repeat_messages(tx, group.id, author):
        return True
    return not list_messaged_ids(tx, group, author)  # a former lead's poll goes on if the channels reach all


def list_messaged_ids(
    tx: Transaction, group: Group, author: Member, *, can_send_email: bool = True
) -> set[int]:
    """Returns whom, apart from the author, a poll to the group would reach by private message."""
    outside_ids = list_members_outside_channels(tx, group.id, list_polled_ids(tx, group) - {author.id})
    return list_reached_ids(tx, PollOpened, list_recipients(tx, outside_ids), can_send_email=can_send_email)
