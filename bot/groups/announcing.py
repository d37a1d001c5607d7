"""Delivers an announcement: in the channels of its audience, and privately to everybody outside them."""

from __future__ import annotations

from datetime import datetime

from bot.commands.context import DUPLICATE_WINDOW, Context
from bot.domain.expecting import expect
from bot.domain.groups.groups import Group
from bot.domain.groups.updates import Update
from bot.domain.keys import Key, join_key
from bot.facts.channels import show_in_channels
from bot.facts.prompts import NEWS_LIFETIME
from bot.files.attaching import attach_offered_files
from bot.groups.cards.replies import await_reply
from bot.groups.cards.updates import render_announcement
from bot.notifications.audience import list_group_member_ids
from bot.notifications.invited import render_invited_teaser
from bot.notifications.notification import Notification, RenderContext
from bot.notifications.options import Redraw, Timing
from bot.notifications.reach import Reach, find_reach
from bot.ports import Transaction
from bot.views import Card


class AnnouncementPosted(Notification):
    """Brings an announcement to the people of its audience who are in none of its channels."""

    name = "announced"
    timing = Timing.ALONE_IN_WORKING_HOURS
    redraw = Redraw.REMOVED_WORDS_ONLY

    update_id: int

    def render(self, ctx: RenderContext) -> Card | None:
        update = expect(ctx.tx.updates.get(self.update_id))
        if update.withdrawn_at is not None:
            return None
        return await_reply(render_announcement(ctx.tx, update, ctx.l10n, ctx.url), update)

    def render_expired(self, ctx: RenderContext) -> Card:
        return render_announcement(ctx.tx, expect(ctx.tx.updates.get(self.update_id)), ctx.l10n, ctx.url)

    def render_for_invited(self, ctx: RenderContext) -> Card:
        return render_invited_teaser(ctx, ctx.l10n.words("New announcement"), f"/updates/{self.update_id}")

    @classmethod
    def list_channel_groups(cls, tx: Transaction, subject_id: int) -> list[int]:
        return [expect(tx.updates.get(subject_id)).group_id]


def find_announcement_reach(ctx: Context, group: Group) -> Reach:
    return find_reach(
        ctx.tx,
        AnnouncementPosted,
        list_group_member_ids(ctx.tx, group.id),
        group.id,
        deadline=ctx.now + NEWS_LIFETIME,
        can_send_email=ctx.can_send_email,
        sender_id=ctx.member.id,
    )


def post_announcement(ctx: Context, group: Group, text: str, *, is_urgent: bool = False) -> Update:
    """Posts it, unless the sender has just announced the same. An urgent one ignores quiet hours."""
    tx = ctx.tx
    tx.groups.lock(group.id)
    for latest in tx.updates.list_by_author(ctx.member.id, 1):
        is_same = latest.is_announcement and (latest.group_id, latest.text) == (group.id, text)
        if is_same and ctx.can_be_duplicate(latest.via) and latest.posted_at > ctx.now - DUPLICATE_WINDOW:
            attach_offered_files(ctx, Key.UPDATE.of(latest.id))
            if is_urgent:  # the messages that still wait are planned again
                tx.deliveries.delete_untried(AnnouncementPosted.name, latest.id)
                _send_privately(tx, latest, is_urgent=True)
            return latest
    # Each row needs an organisation, but a secretary may have none. Nothing shows or counts it.
    home = ctx.member.organisation_id or tx.organisations.all_listed()[0].id
    update = tx.updates.add(
        group.id, ctx.member.id, home, text, None, is_announcement=True, via=ctx.token_name
    )
    key = Key.UPDATE.of(update.id)
    attach_offered_files(ctx, key)
    ctx.log("update-posted", key, group=group.slug)
    show_in_channels(tx, key, group.id)
    _send_privately(tx, update, is_urgent=is_urgent)
    return update


def _send_privately(tx: Transaction, update: Update, *, is_urgent: bool) -> None:
    readers = list_group_member_ids(tx, update.group_id) - {update.member_id}
    key = join_key(Key.UPDATE.of(update.id), AnnouncementPosted.name)
    deadline = choose_deadline(tx.now, is_urgent=is_urgent)
    AnnouncementPosted(update.id).send(tx, readers, key=key, deadline=deadline)


def choose_deadline(now: datetime, *, is_urgent: bool) -> datetime:
    """A message waits for its reader's hours only if they begin before its deadline."""
    return now if is_urgent else now + NEWS_LIFETIME
