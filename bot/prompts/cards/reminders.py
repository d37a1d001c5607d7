"""Joins a reader's reminders to one message, and says how many were sent and at which hours (RULES §3)."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace
from datetime import datetime

from bot.domain.people.people import Member
from bot.domain.prompts.arrivals import DeliveryStage, DeliveryStatus
from bot.people.cards import unreachable
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Actions, Button, Card, Divider, Element, Spans, Strong, Style, Text, plain

MOST_PARTS = 6
"""How many cards fit one message. Further ones get a message of their own."""


def gather_cards(
    questions: Sequence[Card], notices: Sequence[Card], l10n: Localizer, *, changes: Sequence[Card] = ()
) -> Card:
    """One message with changes first, then questions, then news. Each keeps its words and buttons."""
    first, *others = cards = (*changes, *questions, *notices)
    body = list(first.body)
    for card in others[: MOST_PARTS - 1]:
        parts = (part for part in card.body if not _repeats_title(part, card))
        body += [Divider(), l10n.paragraph(Strong(card.title), style=Style.HEADING), *parts]
    if len(cards) > MOST_PARTS:  # a message of an earlier version
        body += [Divider(), Actions((l10n.button("Show all", "home"),))]
    meanings = [card.asks for card in cards if card.asks]
    gathered = replace(first, body=tuple(body), asks=meanings[0] if len(meanings) == 1 else None)
    return _add_menu(gathered, l10n) if questions else gathered


def _repeats_title(part: Element, card: Card) -> bool:
    """A mail about a vote has the question both in its subject and as its heading."""
    return isinstance(part, Text) and part.style is Style.HEADING and card.title.endswith(plain(part.spans))


def _add_menu(card: Card, l10n: Localizer) -> Card:
    """A message with requests. Its last buttons get a menu with what few people need."""
    *before, last = card.body or (Actions(()),)
    if not isinstance(last, Actions):
        return replace(card, body=(*card.body, Actions(_build_menu(l10n))))
    return replace(card, body=(*before, Actions((*last.buttons, *_build_menu(l10n)))))


def _build_menu(l10n: Localizer) -> tuple[Button, ...]:
    return (
        l10n.button("Why?", "why", "message", style=Style.MUTED),
        l10n.button("Pause for 3 days", "snooze", "3d", style=Style.MUTED),
    )


def render_sent(
    tx: Transaction,
    arrivals: Collection[DeliveryStatus],
    lost: unreachable.UnreachablePeople,
    l10n: Localizer,
) -> Card:
    count, waiting = len(arrivals), sum(arrival.stage is DeliveryStage.POSTPONED for arrival in arrivals)
    body: list[Element] = [
        l10n.count_text(
            "{count} person will receive a reminder.", "{count} people will receive a reminder.", count
        )
    ]
    if waiting:
        body.append(
            l10n.count_text(
                "{count} reminder will be delivered later, after the recipient’s quiet hours.",
                "{count} reminders will be delivered later, after the recipients’ quiet hours.",
                waiting,
            )
        )
    body += render_lost(tx, lost, l10n)
    body.append(Actions((l10n.button("See progress", "desk"),)))
    return l10n.card(l10n.words("Reminders sent"), *body)


def render_nobody_reached(tx: Transaction, lost: unreachable.UnreachablePeople, l10n: Localizer) -> Card:
    return l10n.card(
        l10n.words("None of the recipients can be reached"),
        *render_lost(tx, lost, l10n),
        l10n.button("See how to reach these people", "desk"),
    )


def render_lost(tx: Transaction, lost: unreachable.UnreachablePeople, l10n: Localizer) -> list[Element]:
    if not lost:
        return []
    summary = l10n.count_text(
        "{count} person cannot be reached:", "{count} people cannot be reached:", len(lost), Style.NOTICE
    )
    return [summary, *unreachable.render_unreachable(tx, lost, l10n)]


def render_settings(member: Member, now: datetime, l10n: Localizer) -> tuple[tuple[str, Spans], ...]:
    hours = f"{member.hours.start:%H:%M}-{member.hours.end:%H:%M}"
    when = hours if member.hours.weekends else l10n.words("{hours}, weekdays only", hours=hours)
    pairs: list[tuple[str, Spans]] = [(l10n.words("Reminder hours"), (when,))]
    if member.snoozed_until and member.snoozed_until > now:
        pairs.append((l10n.words("Reminders paused until"), l10n.say("{at}", at=member.snoozed_until)))
    return tuple(pairs)
