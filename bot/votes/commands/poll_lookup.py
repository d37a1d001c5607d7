"""Finds the poll that a command is about, and checks who may see or edit it.

The poll commands share this code, and also get the polls for their menus and lists from here.

A poll asks either the people of one conversation, or those of a group (`group_id`). Its author is its
`asker_id`. Of the permissions, newcomers already have `BASICS`, members have `SEE`, and secretaries have
`ADMINISTER`.
"""

from collections.abc import Sequence

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.domain.keys import Key
from bot.domain.policy import Action
from bot.domain.refusal import Refusal
from bot.domain.votes.poll_schedules import PollSchedule
from bot.domain.votes.quick_polls import QuickPoll
from bot.facts.groups import is_in_poll, list_groups_of
from bot.votes.commands.quick_polls import check_may_poll_group

POLL_PARAM = Param("poll", Takes.NUMBER, "Poll", comes_from="poll")
"""If a form has no poll to offer for it, Plenary suggests the command `poll`, which starts one."""
MAX_POLLS_OFFERED = 20


def _read_poll_scope(ctx: Context) -> tuple[int, int, list[int]]:
    """Returns the ids by which the sender's polls are found: member, conversation and groups.

    The conversation's id is 0 if it is not stored. A secretary gets all groups.
    """
    conversation = ctx.tx.conversations.get(ctx.request.conversation)
    groups = list_groups_of(ctx.tx, ctx.member) if ctx.is_allowed(Action.SEE) else ()
    if ctx.is_allowed(Action.ADMINISTER):
        groups = [*ctx.tx.groups.all()]
    conversation_id = conversation.id if conversation else 0
    return ctx.member.id, conversation_id, [group.id for group in groups]


def list_latest_polls(ctx: Context) -> Sequence[QuickPoll]:
    return ctx.tx.quick_polls.list_latest(*_read_poll_scope(ctx), MAX_POLLS_OFFERED)


def list_open_polls(ctx: Context) -> Sequence[QuickPoll]:
    return ctx.tx.quick_polls.list_open(*_read_poll_scope(ctx))


def list_schedules(ctx: Context) -> list[PollSchedule]:
    """Returns the running recurring polls that the sender may see."""
    scope = _read_poll_scope(ctx)
    return [schedule for schedule in ctx.tx.poll_schedules.list_running() if _is_in_scope(schedule, *scope)]


def may_see_schedule(ctx: Context, schedule: PollSchedule) -> bool:
    return _is_in_scope(schedule, *_read_poll_scope(ctx))


def _is_in_scope(schedule: PollSchedule, member_id: int, conversation_id: int, group_ids: list[int]) -> bool:
    return (
        schedule.asker_id == member_id
        or schedule.conversation_id == conversation_id
        or schedule.group_id in group_ids
    )


def build_poll_menu_entry(poll: QuickPoll) -> tuple[str, str]:
    """Returns the value and the label with which a menu offers the poll."""
    return str(poll.id), f"{poll.id}: {poll.question}"


def find_poll(ctx: Context) -> QuickPoll:
    """Returns the poll that the request names. Refuses one that is unknown, hidden or deleted."""
    poll = ctx.tx.quick_polls.get(ctx.number("poll"))
    if poll is None or not may_see_poll(ctx, poll):
        raise Refusal(
            "This poll was not found.",
            remedy="If the poll was posted in a channel, try again in that channel.",
        )
    if poll.withdrawn_at:
        raise Refusal("This poll was deleted")
    return poll


def may_see_poll(ctx: Context, poll: QuickPoll) -> bool:
    """Whether the sender may see a poll.

    If they have pressed the poll's button in a shared conversation, they evidently see it. A typed number
    proves nothing, because they may have guessed it.
    """
    is_private = ctx.request.conversation.personal
    if ctx.request.args.pressed and not is_private:
        return True
    is_group_poll = poll.group_id is not None
    if is_group_poll and is_private and not ctx.is_allowed(Action.SEE):
        return False
    if is_group_poll and ctx.is_allowed(Action.ADMINISTER):
        return True
    conversation = ctx.tx.conversations.get(ctx.request.conversation)
    was_started_here = conversation is not None and poll.conversation_id == conversation.id
    if was_started_here or is_in_poll(ctx.tx, poll, ctx.member):  # as its author, or a member of its group
        return True
    if conversation is None or is_private:
        return False
    # Anybody else sees it only in a channel in which Plenary has posted it.
    return conversation.id in ctx.tx.slots.conversations_showing(Key.POLL.of(poll.id))


def find_open_poll(ctx: Context) -> QuickPoll:
    poll = find_poll(ctx)
    refuse_closed_poll(ctx, poll)
    return poll


def find_editable_poll(ctx: Context) -> QuickPoll:
    """Locks and returns the poll that the request names. Refuses unless it is open and the sender's own."""
    ctx.authorise(Action.BASICS)
    ctx.tx.quick_polls.lock(ctx.number("poll"))
    poll = find_open_poll(ctx)
    if poll.asker_id != ctx.member.id:
        raise Refusal("Only {person} can edit this poll.", person=ctx.tx.people.member(poll.asker_id).name)
    if poll.group_id is not None:
        check_may_poll_group(ctx, ctx.tx.groups.get(poll.group_id))
    return poll


def refuse_closed_poll(ctx: Context, poll: QuickPoll) -> None:
    if not poll.is_open(ctx.now):
        raise Refusal("This poll is closed.")
