"""Cards and notifications about a member who is away, and about who votes in their place.

While the delegate or holder of a `Unit` is away, their alternate votes.
"""

from dataclasses import dataclass

from bot.commands.context import Context
from bot.domain.community import choose_name
from bot.domain.people.delegations import VotingPosition, read_unit_id, seat_unit
from bot.domain.people.people import Member
from bot.facts.people import load_voting_positions
from bot.notifications.notification import Notification, RenderContext
from bot.notifications.options import Redraw
from bot.people.cards.delegates import format_body_name
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Card, Spans, Strong, Style, Text


@dataclass(frozen=True, slots=True)
class PositionSummary:
    """A position in which a member votes, with its names in the reader's language."""

    position: VotingPosition
    unit_name: str
    body_name: str
    """The name of the group, or of the plenary, in which the vote is cast."""
    alternate: Member | None


def summarise_voting_positions(
    tx: Transaction, member_id: int, l10n: Localizer
) -> tuple[PositionSummary, ...]:
    """Returns each position in which the member votes as a delegate or seat holder."""
    # A stored seat has no name. That comes from the seat's definition in the community file.
    seat_definitions = {
        seat_unit(s.id): tx.community.find_seat(s.slug) for s in tx.seats.of_member(member_id)
    }
    summaries = []
    for position in load_voting_positions(tx, member_id):
        if seat_definition := seat_definitions.get(position.unit):
            unit_name = choose_name(seat_definition.names, l10n.language)
        else:
            unit_name = tx.organisations.get(read_unit_id(position.unit)).name
        body_name = format_body_name(tx, position.group_id, l10n)
        alternate = None if position.alternate_id is None else tx.people.member(position.alternate_id)
        summaries.append(PositionSummary(position, unit_name, body_name, alternate))
    return tuple(summaries)


def render_absence(tx: Transaction, member: Member, l10n: Localizer) -> tuple[tuple[str, Spans], ...]:
    """Returns the field “Away until” as a (label, value) pair, or no field if the member is not away."""
    until = member.find_absence_end(tx.now)
    return ((l10n.words("Away until"), l10n.say("{at}", at=until)),) if until else ()


class AbsenceChanged(Notification):
    """Notifies a member's fellow delegates and alternates that this member is away or back."""

    name = "away"
    # The message reports a moment, so its text is not edited later.
    redraw = Redraw.BUTTONS_ONLY

    member_id: int

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        l10n = ctx.l10n
        member = tx.people.member(self.member_id)
        until = member.find_absence_end(tx.now)
        if until is None:
            title = l10n.words("{person} is back.", person=member.name)
            lines = []
        else:
            title = l10n.words("{person} is away", person=member.name)
            reader_units = [
                summary.unit_name
                for summary in summarise_voting_positions(tx, member.id, l10n)
                if summary.position.alternate_id == ctx.reader.id
            ]
            lines = [l10n.text("{person} is away until {at}.", person=Strong(member.name), at=until)]
            lines += [
                l10n.text(
                    "During this absence, you will vote on behalf of {unit} and receive its reminders.",
                    unit=Strong(unit),
                )
                for unit in dict.fromkeys(reader_units)
            ]
        return l10n.card(title, *lines, l10n.button("See votes", "votes"))


def render_alternate(ctx: Context, summary: PositionSummary) -> Text:
    """Tells the absent member who will vote in their place, or warns that nobody will."""
    if summary.alternate is None:
        return ctx.l10n.text(
            "{unit} ({body}) has no alternate, so no one else can vote on its behalf.",
            Style.NOTICE,
            unit=Strong(summary.unit_name),
            body=summary.body_name,
        )
    return ctx.l10n.text(
        "While you are away, {person} will vote on behalf of {unit} ({body}) and receive the reminders.",
        person=Strong(summary.alternate.name),
        unit=Strong(summary.unit_name),
        body=summary.body_name,
    )
