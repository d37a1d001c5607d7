"""Delivers an announcement: in the channels of its audience, and privately to everybody outside them.

An announcement is stored as a kind of `Update`. Its audience is one group's members, or the whole community
if it belongs to the plenary group.
"""

from datetime import datetime

from bot.commands.context import DUPLICATE_WINDOW, Context
from bot.domain.expecting import expect
from bot.domain.groups.groups import Group
from bot.domain.groups.updates import Update
from bot.domain.keys import Key, join_key
from bot.facts.channels import show_in_channels
from bot.facts.prompts import NEWS_LIFETIME
from bot.files.attaching import attach_offered_files
from bot.groups.cards.replies import accept_typed_reply
from bot.groups.cards.updates import render_announcement
from bot.notifications.audience import list_group_member_ids
from bot.notifications.invited import render_invited_teaser
from bot.notifications.notification import Notification, RenderContext
from bot.notifications.options import Redraw, Timing
from bot.notifications.reach import Reach, find_reach
from bot.ports import Transaction
from bot.views import Card


class AnnouncementPosted(Notification):
    """Sends an announcement to the members of its audience who are in none of its channels."""

    name = "announced"
    timing = Timing.ALONE_IN_WORKING_HOURS
    redraw = Redraw.REMOVED_WORDS_ONLY

    update_id: int

    def render(self, ctx: RenderContext) -> Card | None:
        update = expect(ctx.tx.updates.get(self.update_id))
        if update.withdrawn_at is not None:
            return None
        return accept_typed_reply(render_announcement(ctx.tx, update, ctx.l10n, ctx.url), update)

    def render_expired(self, ctx: RenderContext) -> Card:
        return render_announcement(ctx.tx, expect(ctx.tx.updates.get(self.update_id)), ctx.l10n, ctx.url)

    def render_for_invited(self, ctx: RenderContext) -> Card:
        return render_invited_teaser(ctx, ctx.l10n.words("New announcement"), f"/updates/{self.update_id}")

    @classmethod
    def list_channel_groups(cls, tx: Transaction, subject_id: int) -> list[int]:
        return [expect(tx.updates.get(subject_id)).group_id]


def find_announcement_reach(ctx: Context, group: Group) -> Reach:
    """Returns who would get an announcement to the group, by which route and when. It sends nothing."""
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
    """Posts an announcement and returns it. An urgent one ignores quiet hours.

    If the sender has just announced the same text, it returns that announcement and posts no second one.
    """
    tx = ctx.tx
    tx.groups.lock(group.id)
    if duplicate := _find_duplicate(ctx, group, text):
        # The "offered" files are those that the sender has supplied with this request.
        attach_offered_files(ctx, Key.UPDATE.of(duplicate.id))
        if is_urgent:  # queue the pending messages again, this time as urgent
            tx.deliveries.delete_untried(AnnouncementPosted.name, duplicate.id)
            _send_privately(tx, duplicate, is_urgent=True)
        return duplicate
    update = add_announcement(ctx, group, text)
    deliver_announcement(tx, update, is_urgent=is_urgent)
    return update


def add_announcement(ctx: Context, group: Group, text: str) -> Update:
    """Stores an announcement with the request's files. Pages show it, but nobody gets a message."""
    # Every stored update needs an organisation, but a secretary may have none. Any will do, because an
    # announcement's organisation is never shown or counted.
    organisation_id = ctx.member.organisation_id or ctx.tx.organisations.all_listed()[0].id
    update = ctx.tx.updates.add(
        group.id,
        ctx.member.id,
        organisation_id,
        text,
        meeting_id=None,
        is_announcement=True,
        via=ctx.token_name,
    )
    attach_offered_files(ctx, Key.UPDATE.of(update.id))
    ctx.log("update-posted", Key.UPDATE.of(update.id), group=group.slug)
    return update


def deliver_announcement(tx: Transaction, update: Update, *, is_urgent: bool) -> None:
    show_in_channels(tx, Key.UPDATE.of(update.id), update.group_id)
    _send_privately(tx, update, is_urgent=is_urgent)


def _find_duplicate(ctx: Context, group: Group, text: str) -> Update | None:
    """Returns the sender's latest post if it is the same announcement and was sent just now."""
    latest = next(iter(ctx.tx.updates.list_by_author(ctx.member.id, limit=1)), None)
    # `via` names the API token that made a post. Posts by a token never count as duplicates.
    if latest is None or not ctx.can_be_duplicate(earlier_token_name=latest.via):
        return None
    is_same = latest.is_announcement and latest.group_id == group.id and latest.text == text
    is_recent = latest.posted_at > ctx.now - DUPLICATE_WINDOW
    return latest if is_same and is_recent else None


def _send_privately(tx: Transaction, update: Update, *, is_urgent: bool) -> None:
    readers = list_group_member_ids(tx, update.group_id) - {update.member_id}
    key = join_key(Key.UPDATE.of(update.id), AnnouncementPosted.name)
    deadline = choose_delivery_deadline(tx.now, is_urgent=is_urgent)
    AnnouncementPosted(update.id).send(tx, readers, key=key, deadline=deadline)


def choose_delivery_deadline(now: datetime, *, is_urgent: bool) -> datetime:
    """Returns the deadline for the private messages about an announcement.

    A message waits for its reader's working hours only if they begin before its deadline, so a deadline of
    `now` sends it at once.
    """
    return now if is_urgent else now + NEWS_LIFETIME
