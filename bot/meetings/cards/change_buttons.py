"""Decides which changes of a meeting are offered to somebody now, in a chat and on a page.

Each card or page picks the ones for which it has room, in its own order.
"""

from collections.abc import Iterator
from enum import Enum, auto

from bot.domain.meetings.meetings import Meeting
from bot.domain.policy import Action, Actor, is_allowed
from bot.meetings.cards.notices import list_notice_buttons
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Button


class Change(Enum):
    """What the secretariat can do with a meeting."""

    ATTENDANCE = auto()
    PARTICIPANTS = auto()
    DETAILS = auto()
    NOTICE = auto()
    DEADLINE = auto()
    DATE = auto()
    NEW_SESSION = auto()
    SESSION = auto()
    VENUE = auto()
    SIGN_UP = auto()
    AGENDA = auto()
    """Closes the agenda, or reopens it."""
    BRIEFING = auto()
    CANCELLATION = auto()


def list_change_buttons(
    tx: Transaction, meeting: Meeting, actor: Actor, l10n: Localizer, *wanted: Change
) -> list[Button]:
    """Returns the buttons for those of the `wanted` changes that the actor can make now."""
    if meeting.cancelled_at or not is_allowed(actor, Action.ADMINISTER):
        return []
    buttons = dict(_offer_changes(tx, meeting, l10n))
    return [buttons[change] for change in wanted if change in buttons]


def _offer_changes(tx: Transaction, meeting: Meeting, l10n: Localizer) -> Iterator[tuple[Change, Button]]:
    number = str(meeting.id)
    if any(session.has_begun(tx.now) for session in tx.sessions.of_meeting(meeting.id)):
        yield Change.ATTENDANCE, l10n.button("Take attendance", "attendance", number)
    yield Change.PARTICIPANTS, l10n.button("Participants", "participants", number)
    yield Change.DETAILS, l10n.button("Edit meeting details", "change-meeting", number, form=True)
    yield from ((Change.NOTICE, button) for button in list_notice_buttons(meeting, l10n))
    yield Change.DEADLINE, l10n.button("Set a deadline", "meeting", number, "phase")
    if not meeting.is_ahead(tx.now):
        return
    yield Change.DATE, l10n.button("Change date", "meeting", number, "date")
    yield Change.NEW_SESSION, l10n.button("Add a session", "session", number)
    yield Change.SESSION, l10n.button("Edit session", "change-session", number, form=True)
    yield Change.VENUE, l10n.button("Add venue", "site", number)
    yield Change.SIGN_UP, l10n.button("Cancel sign-up", "signoff", number)
    yield Change.CANCELLATION, l10n.button("Cancel meeting", "meeting", number, "drop")
    if tx.agenda.get_freeze(meeting.id) is None:
        yield Change.AGENDA, l10n.button("Close agenda", "freeze", number)
        return
    yield Change.AGENDA, l10n.button("Reopen agenda", "freeze", number, "lift")
    if tx.now < meeting.starts_at:
        yield Change.BRIEFING, l10n.button("Resend briefing", "brief", number)
