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
from bot.domain.prompts.prompts import Prompt
from bot.facts.channels import list_outside_channels, show_in_channels
from bot.facts.prompts import NEWS_FOR
from bot.groups.cards.updates import render_announcement
from bot.notifications.audience import Way, choose_audience, list_people_in, list_recipients
from bot.notifications.legacy import PromptKind, tell
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Card


def _render_sent(tx: Transaction, prompt: Prompt, _member: Member, l10n: Localizer, _url: str) -> Card:
    return render_announcement(tx, expect(tx.updates.get(prompt.subject_id)), l10n)


def _render_new(tx: Transaction, prompt: Prompt, _member: Member, l10n: Localizer, _url: str) -> Card | None:
    update = expect(tx.updates.get(prompt.subject_id))
    return None if update.withdrawn_at else render_announcement(tx, update, l10n)


ANNOUNCED = PromptKind(
    "announced",
    _render_new,
    afterwards=_render_sent,
    looks_back=True,
    waits=True,
    comes_alone=True,
    channels=lambda tx, update_id: (expect(tx.updates.get(update_id)).group_id,),
)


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
    audience = choose_audience(tx, ANNOUNCED, list_recipients(tx, outside - {sender_id}), mails=mails)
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
        if is_same and latest.posted_at > ctx.now - AGAIN:
            return latest
    # Each row needs an organisation, but a secretary may have none. Nothing shows or counts it.
    home = ctx.member.organisation_id or tx.organisations.all()[0].id
    update = tx.updates.add(group.id, ctx.member.id, home, text, None, is_announcement=True)
    key = Key.UPDATE.of(update.id)
    ctx.log("update-posted", key, group=group.slug)
    show_in_channels(tx, key, group.id)
    readers = list_people_in(tx, group.id) - {ctx.member.id}
    tell(tx, join_key(key, ANNOUNCED.name), ANNOUNCED, update.id, readers, deadline=ctx.now + NEWS_FOR)
    return update
