"""Cards about somebody who is away, and who votes in their place."""

from __future__ import annotations

from dataclasses import dataclass

from bot.commands.context import Context
from bot.domain.community import choose_name
from bot.domain.people.delegations import VotingPosition, read_unit_id, seat_unit
from bot.domain.people.people import Member
from bot.facts.people import load_voting_positions
from bot.notifications.notification import Notification, RenderContext
from bot.notifications.options import Redraw
from bot.people.cards.delegates import name_body
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Card, Spans, Strong, Style, Text


@dataclass(frozen=True, slots=True)
class Held:
    """Something in which a member votes, as text for the reader."""

    place: VotingPosition
    unit: str
    body: str
    alternate: Member | None


def describe_mandates(tx: Transaction, member_id: int, l10n: Localizer) -> tuple[Held, ...]:
    entries = {seat_unit(s.id): tx.community.find_seat(s.slug) for s in tx.seats.of_member(member_id)}
    return tuple(
        Held(
            place,
            choose_name(entry.names, l10n.language)
            if (entry := entries.get(place.unit))
            else tx.organisations.get(read_unit_id(place.unit)).name,
            name_body(tx, place.group_id, l10n),
            tx.people.member(place.alternate_id) if place.alternate_id is not None else None,
        )
        for place in load_voting_positions(tx, member_id)
    )


def render_absence(tx: Transaction, member: Member, l10n: Localizer) -> tuple[tuple[str, Spans], ...]:
    """The end of a member's absence as a field; nothing if they are not away."""
    until = member.find_absence_end(tx.now)
    return ((l10n.words("Away until"), l10n.say("{at}", at=until)),) if until else ()


class AbsenceChanged(Notification):
    """Tells those who share a mandate with somebody that this person is away or back."""

    name = "away"
    redraw = Redraw.BUTTONS_ONLY

    member_id: int

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        l10n = ctx.l10n
        absent = tx.people.member(self.member_id)
        until = absent.find_absence_end(tx.now)
        if until is None:
            title = l10n.words("{person} is back.", person=absent.name)
            headline = []
        else:
            title = l10n.words("{person} is away", person=absent.name)
            mine = [
                h.unit
                for h in describe_mandates(tx, absent.id, l10n)
                if h.place.alternate_id == ctx.reader.id
            ]
            headline = [
                l10n.text("{person} is away until {at}.", person=Strong(absent.name), at=until),
                *(
                    l10n.text(
                        "During this absence, you will vote on behalf of {unit} and receive its reminders.",
                        unit=Strong(unit),
                    )
                    for unit in dict.fromkeys(mine)
                ),
            ]
        return l10n.card(title, *headline, l10n.button("See votes", "votes"))


def render_stand_in(ctx: Context, mandate: Held) -> Text:
    if mandate.alternate is None:
        return ctx.l10n.text(
            "{unit} ({body}) has no alternate, so no one else can vote on its behalf.",
            Style.NOTICE,
            unit=Strong(mandate.unit),
            body=mandate.body,
        )
    return ctx.l10n.text(
        "While you are away, {person} will vote on behalf of {unit} ({body}) and receive the reminders.",
        person=Strong(mandate.alternate.name),
        unit=Strong(mandate.unit),
        body=mandate.body,
    )
