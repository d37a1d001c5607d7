"""Helps the messages about a meeting to decide who still needs one, and to say why they get it."""

from collections.abc import Iterable
from datetime import datetime

from bot.domain.meetings.meetings import Meeting
from bot.domain.prompts.prompts import BEGINNING_OF_TIME
from bot.facts.briefing import BRIEFING_COPY_KIND, LATE_BRIEFING_KIND
from bot.facts.meetings import list_attendees, read_meeting
from bot.notifications.notification import Notification, RenderContext
from bot.ports import Transaction
from bot.ports.outgoing import PromptState
from bot.views import Text


def format_stamp(at: datetime) -> str:
    """Formats a time for a message's key, so that a message whose time has changed is planned again."""
    return f"{at:%Y%m%dT%H%M}"


def list_unnotified(
    tx: Transaction,
    kinds: Iterable[type[Notification]],
    meeting_id: int,
    since: datetime,
    member_ids: Iterable[int],
) -> set[int]:
    """Returns those of `member_ids` who have got no message of these kinds about the meeting since `since`.

    Two kinds of briefing (the message with the agenda and the reports) already count while they are in the
    outbox: the one for somebody who signs up late, and the copy for the secretary who sends the briefing.
    """
    informed = set()
    for delivery in tx.deliveries.list_about([kind.name for kind in kinds], meeting_id):
        is_sent_since = (delivery.sent_at or BEGINNING_OF_TIME) >= since
        is_queued = delivery.state is PromptState.NEW
        if is_sent_since or (is_queued and delivery.prompt.kind in (LATE_BRIEFING_KIND, BRIEFING_COPY_KIND)):
            informed.add(delivery.prompt.member_id)
    return {*member_ids} - informed


def find_unmoved_meeting(ctx: RenderContext, meeting_id: int) -> Meeting | None:
    """Returns the meeting of a reminder, or None if it has begun, moved or been cancelled."""
    meeting = read_meeting(ctx.tx, meeting_id)
    has_begun = meeting.starts_at <= ctx.tx.now
    has_moved = meeting.starts_at != ctx.deadline  # the start for which the reminder was planned
    return None if meeting.cancelled_at or has_begun or has_moved else meeting


def explain_meeting_message(ctx: RenderContext, meeting_id: int) -> Text:
    """Returns the sentence that tells the reader why they get a message about this meeting."""
    meeting = read_meeting(ctx.tx, meeting_id)
    if ctx.reader.id in list_attendees(ctx.tx, meeting, ctx.reader.organisation_id or 0):
        return ctx.l10n.text("You are receiving this message because you signed up for the meeting.")
    return ctx.l10n.text("Everyone receives this message unless they have said that they are not attending.")
