"""Describes a meeting or session that is moved or cancelled, and the votes that stay open."""

from datetime import datetime

from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.sessions import Session
from bot.domain.policy import Action
from bot.domain.votes.meetings import ends_too_early
from bot.domain.votes.votes import Vote, VoteState
from bot.facts.meetings import find_session_number, read_meeting
from bot.facts.votes import read_consensus_call
from bot.meetings.cards.meetings import render_meeting_line
from bot.meetings.cards.sessions import format_session_name
from bot.notifications.notification import Notification, RenderContext
from bot.notifications.options import Audience
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Actions, Button, Card, Element, Strong, Style, Text
from bot.votes.cards import questions


def describe_proposed_move(name: str, old_start: datetime, new_start: datetime, l10n: Localizer) -> Text:
    """Describes a move that is not confirmed yet."""
    return l10n.text(
        "{name} will start on {at} instead of {was}.", name=Strong(name), was=old_start, at=new_start
    )


def describe_completed_move(name: str, old_start: datetime, new_start: datetime, l10n: Localizer) -> Text:
    return l10n.text(
        "{meeting} has been rescheduled from {was} to {at}.",
        meeting=Strong(name),
        was=old_start,
        at=new_start,
    )


def describe_cancelled_session(name: str, old_start: datetime, l10n: Localizer) -> Text:
    return l10n.text("{name}: the session on {at} has been cancelled.", name=Strong(name), at=old_start)


def format_session_with_meeting(tx: Transaction, session: Session, l10n: Localizer) -> str:
    """Returns the meeting's name followed by the session's.

    A cancelled session has no number, so without a title it gets only the meeting's name.
    """
    name = session.sitting.title
    if not name and not session.cancelled_at:
        name = format_session_name(tx, session, find_session_number(tx, session), l10n)
    title = l10n.title(read_meeting(tx, session.meeting_id))
    return title if name in ("", title) else f"{title}, {name}"


def render_open_votes(tx: Transaction, meeting: Meeting, l10n: Localizer) -> list[Element]:
    """Renders the open votes of a meeting that changes, and warns of those that close too early.

    A consensus call that an objection has stopped has no deadline, and is left out.
    """
    elements: list[Element] = []
    for vote in tx.votes.of_meeting(meeting.id):
        if vote.state is not VoteState.OPEN or read_consensus_call(tx, vote).objections:
            continue
        elements.append(l10n.paragraph(*questions.describe_question(vote.rule, l10n)))
        elements += _render_unchanged_deadline(vote, meeting, l10n)
    return elements


def _render_unchanged_deadline(vote: Vote, meeting: Meeting, l10n: Localizer) -> list[Element]:
    if not ends_too_early(vote, meeting):
        return [
            l10n.text(
                "Vote {number} is open and will still close on {at}.", number=vote.id, at=vote.closes_at
            )
        ]
    label = l10n.words("Cancel vote {number}", number=vote.id)
    return [
        l10n.text(
            "Vote {number} is open and will still close on {at}, before the meeting starts. "
            "If that is too early, extend the vote.",
            Style.NOTICE,
            number=vote.id,
            at=vote.closes_at,
        ),
        Actions(
            (
                l10n.button("Extend vote", "extend", str(vote.id), style=Style.PRIMARY),
                Button(label, "void", (str(vote.id),), Style.DANGER),
            )
        ),
    ]


class MeetingMovedWithOpenVotes(Notification):
    """Tells the chairs and secretaries which votes were open when a meeting moved."""

    name = "open-at-move"
    topic = gettext_noop("New date for the meeting")
    audience = Audience(right=Action.OPEN_PLENARY_VOTE)

    move_id: int

    def render(self, ctx: RenderContext) -> Card | None:
        meeting = read_meeting(ctx.tx, ctx.tx.meetings.get_move(self.move_id).meeting_id)
        open_votes = render_open_votes(ctx.tx, meeting, ctx.l10n)
        if not open_votes:
            return None
        title = ctx.l10n.words("The meeting was rescheduled while votes were open")
        return ctx.l10n.card(title, render_meeting_line(meeting, ctx.l10n), *open_votes)
