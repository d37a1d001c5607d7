"""Delivers an announcement: in the channels of its audience, and privately to everybody outside them."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from bot.commands.context import AGAIN, Context
from bot.domain.expecting import expect
from bot.domain.groups.groups import Group
from bot.domain.groups.updates import Update
from bot.domain.keys import Key, join_key
from bot.domain.people.people import Member
from bot.domain.prompts.daytime import find_next_decent
from bot.facts.channels import list_outside_channels, show_in_channels
from bot.facts.prompts import NEWS_FOR
from bot.files.attaching import attach_offered_files
from bot.groups.cards.updates import render_announcement
from bot.notifications.audience import Way, choose_audience, list_people_in, list_recipients
from bot.notifications.notification import Notification, RenderContext
from bot.notifications.options import Redraw, Timing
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
        return None if update.withdrawn_at else render_announcement(ctx.tx, update, ctx.l10n, ctx.url)

    def render_expired(self, ctx: RenderContext) -> Card:
        return render_announcement(ctx.tx, expect(ctx.tx.updates.get(self.update_id)), ctx.l10n, ctx.url)

    @classmethod
    def list_channel_groups(cls, tx: Transaction, subject_id: int) -> list[int]:
        return [expect(tx.updates.get(subject_id)).group_id]


@dataclass(frozen=True, slots=True)
class Reach:
    """How an announcement would get to its audience. Only `size` includes a sender outside the channels."""

    size: int
    in_channels: int
    in_private: int
    last_at: datetime
    """when the last person's hours let them get it"""
    unreached: Sequence[Member]
    has_newcomers: bool
    """whether some of the unreached have no account"""


def find_reach(tx: Transaction, group: Group, sender_id: int, *, mails: bool) -> Reach:
    people = list_people_in(tx, group.id)
    outside = list_outside_channels(tx, group.id, people)
    recipients = list_recipients(tx, outside - {sender_id})
    audience = choose_audience(tx, AnnouncementPosted, recipients, mails=mails)
    reached = [one.member for one, way in audience if way.arrives]
    clocks = {(member.zone, member.hours) for member in reached}
    return Reach(
        size=len(people),
        in_channels=len(people - outside),
        in_private=len(reached),
        last_at=max((find_next_decent(tx.now, zone, hours) for zone, hours in clocks), default=tx.now),
        unreached=[one.member for one, way in audience if not way.arrives],
        has_newcomers=any(way is Way.NOT_HERE for _, way in audience),
    )


def post_announcement(ctx: Context, group: Group, text: str) -> Update:
    """Posts it, unless the sender has just announced the same."""
    tx = ctx.tx
    tx.groups.lock(group.id)
    for latest in tx.updates.list_by_author(ctx.member.id, 1):
        is_same = latest.is_announcement and (latest.group_id, latest.text) == (group.id, text)
        if is_same and ctx.may_repeat(latest.via) and latest.posted_at > ctx.now - AGAIN:
            attach_offered_files(ctx, Key.UPDATE.of(latest.id))
            return latest
    # Each row needs an organisation, but a secretary may have none. Nothing shows or counts it.
    home = ctx.member.organisation_id or tx.organisations.all()[0].id
    update = tx.updates.add(group.id, ctx.member.id, home, text, None, is_announcement=True, via=ctx.via)
    key = Key.UPDATE.of(update.id)
    attach_offered_files(ctx, key)
    ctx.log("update-posted", key, group=group.slug)
    show_in_channels(tx, key, group.id)
    readers = list_people_in(tx, group.id) - {ctx.member.id}
    AnnouncementPosted(update.id).send(
        tx, readers, key=join_key(key, AnnouncementPosted.name), deadline=ctx.now + NEWS_FOR
    )
    return update
