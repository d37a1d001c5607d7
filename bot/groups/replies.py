"""Steps that store a reply to an update, show it in the update's threads, and tell people of it."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import timedelta

from bot.commands.context import Context
from bot.domain.expecting import expect
from bot.domain.groups.updates import Update
from bot.domain.keys import Key, join_key
from bot.domain.policy import Target
from bot.domain.votes.remarks import Remark, RemarkKind
from bot.groups.cards import replies as cards
from bot.groups.cards.replies import UpdateReplied
from bot.ports import Transaction
from bot.votes import remarks

TOGETHER = timedelta(minutes=10)
"""How long the message about a reply waits for further ones."""


def find_who_may_reply(ctx: Context) -> Target:
    """Every member may, also from outside the group."""
    return Target(voters=frozenset({ctx.member.id}))


def add_reply(ctx: Context, update: Update, text: str) -> Remark:
    """Stores a reply, unless the writer has just sent the same. An edited message changes its reply."""
    tx = ctx.tx
    tx.groups.lock(update.group_id)  # replies at the same moment must find each other's message
    place = remarks.find_place_under(ctx, Key.UPDATE.of(update.id))
    if place and (existing := tx.remarks.find_by_message(place)):
        return remarks.reword_remark(tx, existing, text)
    earlier = tx.remarks.of_update(update.id)
    if place is None and (repeated := remarks.find_repeated_remark(ctx, earlier, RemarkKind.COMMENT, text)):
        return repeated
    reply = expect(tx.remarks.add_reply(update.id, ctx.member.id, ctx.member.organisation_id, text, place))
    _show_note(tx, update)
    remarks.publish_remark(tx, reply, "replied")
    _tell_of_reply(tx, update, reply, earlier)
    return reply


def _show_note(tx: Transaction, update: Update) -> None:
    """Says in each thread of an update that replies are shared, unless that is said already."""
    key = Key.THREAD.of(update.id)
    noted = tx.slots.conversations_showing(key)
    for conversation in tx.slots.conversations_showing(Key.UPDATE.of(update.id)):
        if conversation not in noted:
            tx.slots.show(key, conversation)


def _tell_of_reply(tx: Transaction, update: Update, reply: Remark, earlier: Sequence[Remark]) -> None:
    """Plans a message for each reader. If one is waiting for them already, the reply joins it."""
    planned = tx.deliveries.list_about(UpdateReplied.list_names(), update.id)
    waiting = {p.prompt.member_id for p in planned if p.prompt.due_at > tx.now}
    readers = _list_readers(tx, update, earlier) - waiting - {reply.member_id}
    due_at = tx.now + TOGETHER
    replied = UpdateReplied(update.id, reply.id)
    keys = {reader: join_key(replied.name, reply.id, reader) for reader in sorted(readers)}
    tx.deliveries.plan([replied.to_prompt(key, reader, due_at, due_at) for reader, key in keys.items()])


def _list_readers(tx: Transaction, update: Update, replies: Sequence[Remark]) -> set[int]:
    """The authors, and people who have replied outside a thread. Slack and Teams tell those in a thread."""
    repliers = {reply.member_id for reply in replies if reply.is_visible}
    in_threads = {reply.member_id for reply in replies if reply.place}
    members = map(tx.people.member, {*cards.list_author_ids(tx, update), *(repliers - in_threads)})
    return {member.id for member in members if member.is_in_community}
