"""Posts a new poll: its preview, its messages in channels, and the private messages to everybody else.

A poll asks a group, or without a `group_id` only the conversation in which it was created. It is already
stored when it is previewed. If Plenary asks the sender to confirm, all writes are rolled back, and the
question's button runs the command again.
"""

from bot.commands.context import Context
from bot.domain.groups.groups import Group
from bot.domain.keys import Key, join_key
from bot.domain.policy import Action
from bot.domain.prompts.prompts import BEGINNING_OF_TIME
from bot.domain.refusal import Refusal, command_hint, phrase
from bot.domain.votes.quick_polls import POLL_SENDING_INTERVAL, QuickPoll
from bot.facts.groups import list_polled_ids
from bot.facts.privacy import is_hidden_from_channel
from bot.notifications.reach import find_reach, render_reach
from bot.ports import Transaction
from bot.ports.timers import TimerKind
from bot.requests import Reply
from bot.views import Button, Strong, Text
from bot.votes.cards.poll_options import name_options
from bot.votes.cards.quick_polls import is_in_channel, render_group_offer, render_poll
from bot.votes.poll_notices import PollOpened, PollReminder
from bot.votes.poll_rights import may_send_poll_privately
from bot.votes.poll_settings import render_settings


def post_poll(ctx: Context, poll: QuickPoll, *extras: Text | Button | None) -> Reply:
    """Shows a poll to the people whom it asks. Private messages need the sender's confirmation first.

    `extras` go into the preview of a group's poll, such as a button that asks the question in another way.
    """
    if poll.group_id is None:
        _preview_poll(ctx, poll, render_conversation_only_note(ctx))
    elif not may_send_poll_privately(ctx.tx, poll.group_id, ctx.member):
        _preview_poll(ctx, poll, _render_no_messages_note(ctx, poll), *extras)
    else:
        _send_poll(ctx, poll, ctx.tx.groups.get(poll.group_id), *extras)
    schedule_poll_close(ctx.tx, poll)
    show_poll_in_channels(ctx.tx, poll, is_shown_at_origin=can_show_here(ctx, poll))
    return show_posted_poll(ctx, poll)


def show_poll_in_channels(tx: Transaction, poll: QuickPoll, *, is_shown_at_origin: bool) -> None:
    """Queues the poll for its group's channels, and perhaps for the conversation in which it was created."""
    channels = tx.conversations.list_followers(poll.group_id) if poll.group_id else ()
    channel_ids = [channel.id for channel in channels]
    if is_shown_at_origin:
        channel_ids.append(poll.conversation_id)
    for conversation_id in dict.fromkeys(channel_ids):
        tx.slots.show(Key.POLL.of(poll.id), conversation_id, urgency=0)  # 0 is the most urgent


def can_show_here(ctx: Context, poll: QuickPoll) -> bool:
    """Whether everybody in the sender's conversation may see the poll, which may be a private group's."""
    key = ctx.request.conversation
    return key.personal or not is_hidden_from_channel(ctx.tx, poll.group_id, key)


def show_posted_poll(ctx: Context, poll: QuickPoll) -> Reply:
    """Returns the poll, or a private note if it misses some people of its channel's group."""
    key = Key.POLL.of(poll.id)
    if offer := render_group_offer(ctx.tx, poll, ctx.l10n):
        return Reply(ctx.l10n.card(ctx.l10n.words("Poll posted"), *offer), created=key)
    reader_id = None if ctx.in_chat else ctx.member.id  # a page shows only the reader's own buttons
    return Reply(render_poll(ctx.tx, poll, ctx.l10n, reader_id), posted=can_show_here(ctx, poll), created=key)


def schedule_poll_close(tx: Transaction, poll: QuickPoll) -> None:
    """Sets the timer that closes the poll, even if it has already fired and the poll was reopened."""
    key = join_key("quick-poll", poll.id)
    tx.timers.cancel(key)
    tx.timers.ensure_due_by(key, TimerKind.QUICK_POLL_CLOSE, poll.id, poll.closes_at)


def render_conversation_only_note(ctx: Context) -> Text:
    return ctx.muted("Only the people in this conversation will see the poll.")


def _render_no_messages_note(ctx: Context, poll: QuickPoll) -> Text:
    if is_in_channel(ctx.tx, poll):
        return ctx.muted(
            "Members will see the poll in the channel and on the website. No one will be notified."
        )
    return ctx.muted("Members will only see the poll on the website. No one will be notified.")


def _send_poll(ctx: Context, poll: QuickPoll, group: Group, *extras: Text | Button | None) -> None:
    """Previews a group's poll, and queues its private messages.

    The preview is prepared before the messages are queued. Otherwise Plenary would add a list of their
    readers to the preview, although `audience_note` already describes them.
    """
    member_ids = list_polled_ids(ctx.tx, group)
    # The reach says who only sees the poll in a channel, and when each private message would arrive.
    reach = find_reach(
        ctx.tx,
        PollOpened,
        member_ids,
        group.id,
        deadline=poll.closes_at,
        can_send_email=ctx.can_send_email,
        sender_id=poll.asker_id,
    )
    audience_note = render_reach(reach, ctx.l10n, ctx.member.zone)
    sends_private_messages = bool(reach.arrival_times)
    if not sends_private_messages:
        _preview_poll(ctx, poll, audience_note or _render_no_messages_note(ctx, poll), *extras)
        return
    check_daily_limit(ctx)
    is_from_person = ctx.request.token is None  # not from a program with an API token
    _preview_poll(ctx, poll, audience_note, *extras, must_ask=is_from_person)
    key = Key.POLL.of(poll.id, "asked")
    PollOpened(poll.id).send(ctx.tx, member_ids - {poll.asker_id}, key=key, deadline=poll.closes_at)


def check_daily_limit(ctx: Context) -> None:
    """Refuses if another poll of the sender has begun to send private messages within the last day.

    Leads and secretaries have no limit.
    """
    if ctx.actor.leads or ctx.is_allowed(Action.ADMINISTER):
        return
    since = ctx.now - POLL_SENDING_INTERVAL
    own_polls = ctx.tx.quick_polls.list_by_asker(ctx.member.id, BEGINNING_OF_TIME)
    recent_polls = (poll for poll in own_polls if poll.group_id is not None and poll.closes_at > since)
    kinds = (PollOpened.name, PollReminder.name)
    first_send_times = (ctx.tx.deliveries.find_first_planned(kinds, poll.id) for poll in recent_polls)
    latest = max((sent_at for sent_at in first_send_times if sent_at), default=since)
    if latest <= since:
        return
    if ctx.in_chat:
        remedy = phrase(
            "You can send another poll after {at}. "
            "In the meantime, ask your group’s lead to send it, or post it in a channel: {command}",
            at=latest + POLL_SENDING_INTERVAL,
            command=command_hint("poll"),
        )
    else:
        remedy = phrase(
            "You can send another poll after {at}. In the meantime, ask your group’s lead to send it.",
            at=latest + POLL_SENDING_INTERVAL,
        )
    raise Refusal("You can only send one poll per day by private message.", remedy=remedy)


def _preview_poll(
    ctx: Context,
    poll: QuickPoll,
    audience_note: Text | None,
    *extras: Text | Button | None,
    must_ask: bool = False,
) -> None:
    """Prepares the question that Plenary may ask before it posts a poll, with a preview of the poll.

    `audience_note` says who will see the poll. With `must_ask`, the sender always has to confirm. Otherwise
    Plenary asks only if it has guessed the command, or if many people would get a message.
    """
    if poll.group_id is None:
        title = ctx.l10n.words("Post this as a poll?")
    else:
        title = ctx.l10n.words("Send this poll to {group}?", group=ctx.tx.groups.get(poll.group_id))
    ask = ctx.confirm if must_ask else ctx.propose
    ask(
        title,
        ctx.l10n.paragraph(Strong(poll.question)),
        ctx.l10n.paragraph(" · ".join(name_options(poll, ctx.l10n, ctx.member.zone).values())),
        *render_settings(ctx, poll.settings, len(poll.options_by_number)),
        ctx.muted("Voting closes {at}.", at=poll.closes_at),
        audience_note,
        *extras,
        yes=ctx.l10n.words("Post"),
    )
