"""Tells somebody which offices of the community they hold."""

from __future__ import annotations

from collections.abc import Iterator

from bot.domain.people.people import OFFICES, Member
from bot.domain.policy import Action
from bot.facts.elections import name_held_seats, name_seat
from bot.notifications.notification import Notification, RenderContext
from bot.notifications.options import Audience
from bot.phrases import Cell, Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Actions, Card, Element, Strong


def name_offices(member: Member, l10n: Localizer) -> str:
    return ", ".join(l10n.name("office", office) for office in OFFICES if office in member.community_roles)


def list_seat_fields(tx: Transaction, member: Member, l10n: Localizer) -> list[tuple[str, Cell]]:
    seats = name_held_seats(tx, member.id, l10n)
    return [(l10n.words("Seats"), seats)] if seats else []


def render_offices(tx: Transaction, member: Member, l10n: Localizer) -> Card:
    offices = name_offices(member, l10n)
    seats = name_held_seats(tx, member.id, l10n)
    if offices:
        title = l10n.words("You now hold this office: {office}.", office=offices)
    elif seats:
        title = l10n.words("You no longer have chair or secretary permissions.")
    else:
        title = l10n.words("You no longer hold an office in the community.")
    kept = l10n.text("Elected offices are not affected: {seats}.", seats=seats) if seats else None
    return l10n.card(title, kept, l10n.button("Help", "help"), l10n.button("My to-do list", "home"))


def render_elected_offices(tx: Transaction, member: Member, l10n: Localizer) -> Iterator[Element]:
    """Each seat that somebody holds, with the buttons that change it. `office` only changes rights."""
    for seat in tx.seats.all():
        if seat.holder_id == member.id:
            yield l10n.text(
                "Elected offices are not affected: {seats}.", seats=Strong(name_seat(tx, seat.slug, l10n))
            )
            change = l10n.button("Appoint someone else", "seat", seat.slug, form=True)
            yield Actions((change, l10n.button("Mark as vacant", "vacate", seat.slug, form=True)))


class OfficeChanged(Notification):
    """Tells somebody which offices they hold, after they got or lost one."""

    name = "office"
    topic = gettext_noop("Offices")
    audience = Audience(right=Action.HELP)

    member_id: int

    def render(self, ctx: RenderContext) -> Card:
        return render_offices(ctx.tx, ctx.reader, ctx.l10n)
