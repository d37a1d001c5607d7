"""Stores a reply to an update, shows it in the update's threads, and notifies the people concerned.

A reply is stored as a `Remark`, like a comment on a vote. Its `place` is the chat message in which it was
written, if that is in one of the update's threads.
"""

from collections.abc import Sequence
from datetime import timedelta

from bot.commands.context import Context
from bot.domain.expecting import expect
from bot.domain.groups.updates import Update
from bot.domain.keys import Key, join_key
from bot.domain.policy import Target
from bot.domain.votes.remarks import Remark, RemarkKind
from bot.files.attaching import attach_offered_files, list_offered_ids
from bot.groups.cards import replies as cards
from bot.groups.cards.replies import UpdateReplied
from bot.ports import Transaction
from bot.votes import remarks

REPLY_MERGE_WINDOW = timedelta(minutes=10)
"""How long the notification about a reply is delayed, so that further replies can share it."""


def build_reply_target(ctx: Context) -> Target:
    """Returns the `Target` against which the permission to reply is checked.

    Every member may reply, even from outside an open group, so the target always lists the sender among its
    `voters`.
    """
    return Target(voters=frozenset({ctx.member.id}))


def add_reply(ctx: Context, update: Update, text: str) -> Remark:
    """Stores a reply with the request's files, and returns it. A repetition returns the first one.

    If the request is the edit of a chat message, it changes the reply that was made from that message.
    """
    tx = ctx.tx
    tx.groups.lock(update.group_id)  # simultaneous replies must see each other's notification
    place = remarks.find_place_under(ctx, Key.UPDATE.of(update.id))
    existing_reply = tx.remarks.find_by_message(place) if place else None
    if existing_reply:
        return edit_reply(ctx, existing_reply, text)
    earlier_replies = tx.remarks.of_update(update.id)
    if place is None:
        with_same_files = (reply for reply in earlier_replies if _has_offered_files(ctx, reply))
        duplicate = remarks.find_repeated_remark(ctx, with_same_files, RemarkKind.COMMENT, text)
        if duplicate:
            return duplicate
    reply = expect(tx.remarks.add_reply(update.id, ctx.member.id, ctx.member.organisation_id, text, place))
    attach_offered_files(ctx, Key.REMARK.of(reply.id))
    _show_sharing_note(tx, update)
    # Show the reply in the threads, except the one in which it was written, and log it as "replied".
    remarks.publish_remark(tx, reply, "replied")
    _notify_of_reply(tx, update, reply, earlier_replies)
    return reply


def edit_reply(ctx: Context, reply: Remark, text: str) -> Remark:
    """Changes a reply's text, and adds the request's files unless the reply stays hidden."""
    edited = remarks.reword_remark(ctx.tx, reply, text)
    if edited.is_visible and expect(ctx.tx.updates.get(expect(reply.update_id))).withdrawn_at is None:
        attach_offered_files(ctx, Key.REMARK.of(reply.id))
    return edited


def _has_offered_files(ctx: Context, reply: Remark) -> bool:
    subject = Key.REMARK.of(reply.id)
    return all(subject in ctx.tx.files.list_subjects(file_id) for file_id in list_offered_ids(ctx))


def _show_sharing_note(tx: Transaction, update: Update) -> None:
    """Posts a note in each of the update's threads, once, to say that its replies are shared.

    An update has one thread for each channel that shows it, and a reply appears in all of them.
    """
    # A slot is a channel message, identified by its key and its conversation. `Key.THREAD` is the key of the
    # note, and `Key.UPDATE` that of the update itself.
    key = Key.THREAD.of(update.id)
    conversations_with_note = tx.slots.conversations_showing(key)
    for conversation in tx.slots.conversations_showing(Key.UPDATE.of(update.id)):
        if conversation not in conversations_with_note:
            tx.slots.show(key, conversation)


def _notify_of_reply(
    tx: Transaction, update: Update, reply: Remark, earlier_replies: Sequence[Remark]
) -> None:
    """Queues a notification for each reader who has none pending. A pending one will include this reply."""
    messages = tx.deliveries.list_about(UpdateReplied.list_names(), update.id)
    pending_ids = {message.prompt.member_id for message in messages if message.prompt.due_at > tx.now}
    readers = _list_readers(tx, update, earlier_replies) - pending_ids - {reply.member_id}
    due_at = tx.now + REPLY_MERGE_WINDOW
    notification = UpdateReplied(update.id, reply.id)
    prompts = [
        notification.to_prompt(join_key(notification.name, reply.id, reader), reader, due_at, deadline=due_at)
        for reader in sorted(readers)
    ]
    tx.deliveries.plan(prompts)


def _list_readers(tx: Transaction, update: Update, replies: Sequence[Remark]) -> set[int]:
    """Returns the ids of the update's authors, and of the members who have replied only outside threads.

    Slack and Teams themselves notify the people who have written in a thread.
    """
    repliers = {reply.member_id for reply in replies if reply.is_visible}
    thread_repliers = {reply.member_id for reply in replies if reply.place}
    members = map(tx.people.member, {*cards.list_author_ids(tx, update), *(repliers - thread_repliers)})
    return {member.id for member in members if member.is_in_community}
