"""The command with which the author of a channel's poll asks the channel's whole group instead."""

from dataclasses import replace

from bot.commands.context import Context
from bot.commands.registry import Router
from bot.domain.expecting import expect
from bot.domain.groups.groups import Group
from bot.domain.keys import Key
from bot.domain.policy import Action
from bot.domain.refusal import Refusal
from bot.domain.votes.quick_polls import QuickPoll
from bot.requests import Reply
from bot.views import Strong
from bot.votes.closing import close_poll
from bot.votes.commands.poll_lookup import POLL_PARAM, find_editable_poll
from bot.votes.commands.quick_polls import check_may_poll_group
from bot.votes.poll_posting import post_poll
from bot.votes.poll_reach import find_known_channel, find_linked_group

router = Router()


def _require_channel_poll(ctx: Context) -> QuickPoll:
    """Locks and returns the sender's open poll, if it asks only a channel of a group that they may ask."""
    poll = find_editable_poll(ctx)
    if poll.group_id is not None:
        raise Refusal("This poll already asks {group}.", group=ctx.tx.groups.get(poll.group_id))
    group = find_linked_group(ctx.tx, poll.conversation_id)
    if group is None:
        raise Refusal("This poll is not in a channel of a group.")
    check_may_poll_group(ctx, group)
    return poll


@router.command(
    "widenpoll",
    Action.BASICS,
    summary="Send a poll in a group’s channel to the whole group",
    example="widenpoll 3",
    params=(replace(POLL_PARAM, key=True),),
    title="Ask the whole group",
    hidden=True,
    never_asks=True,
    requires=_require_channel_poll,
)
def widen_poll(ctx: Context) -> Reply:
    """Keeps the answers only if the channel is known to be open. People gave the others in private."""
    old_poll = _require_channel_poll(ctx)
    group = expect(find_linked_group(ctx.tx, old_poll.conversation_id))
    channel = find_known_channel(ctx.tx, old_poll.conversation_id)
    if channel and not channel.entrance.is_private:
        ctx.tx.quick_polls.set_group(old_poll.id, group.id)
        poll = replace(old_poll, group_id=group.id)
        note = ctx.muted("Existing answers will be kept.")
    else:
        poll = _start_again(ctx, old_poll, group)
        note = ctx.muted(
            "The answers from a private channel stay in that channel. "
            "Its poll closes, and the group gets a new one."
        )
    post_poll(ctx, poll, note)
    view_button = ctx.button("View poll", "answers", str(poll.id), "own")
    title = ctx.l10n.words("This poll now asks {group}", group=group)
    question = ctx.l10n.paragraph(Strong(poll.question))
    return ctx.show(
        title, question, note if poll.id != old_poll.id else None, view_button, quotes=Key.POLL.of(poll.id)
    )


def _start_again(ctx: Context, poll: QuickPoll, group: Group) -> QuickPoll:
    """Closes the poll, and returns a copy for the group, without answers."""
    close_poll(ctx.tx, poll.id)
    return ctx.tx.quick_polls.add(
        poll.asker_id,
        poll.question,
        [*poll.options_by_number.values()],
        poll.closes_at,
        conversation_id=poll.conversation_id,
        settings=poll.settings,
        dates=poll.dates,
        group_id=group.id,
    )
