"""The people and channels that hear about a meeting, and why they do."""

from __future__ import annotations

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


def write_stamp(at: datetime) -> str:
    """Part of a prompt's key, so that a message whose time has changed is planned again."""
    return f"{at:%Y%m%dT%H%M}"


def list_untold(
    tx: Transaction, kinds: Iterable[type[Notification]], meeting_id: int, since: datetime, ids: Iterable[int]
) -> set[int]:
    """The readers who have got no message of these kinds `since` then, and have no briefing on its way."""
    informed = {
        posted.prompt.member_id
        for posted in tx.deliveries.list_about([kind.name for kind in kinds], meeting_id)
        if (posted.sent_at or BEGINNING_OF_TIME) >= since
        or (
            posted.state is PromptState.NEW and posted.prompt.kind in (LATE_BRIEFING_KIND, BRIEFING_COPY_KIND)
        )
    }
    return {*ids} - informed


def find_unmoved_meeting(ctx: RenderContext, meeting_id: int) -> Meeting | None:
    """The meeting of a reminder, unless it has begun, moved or been cancelled."""
    meeting = read_meeting(ctx.tx, meeting_id)
    return meeting if meeting.dropped_at is None and ctx.tx.now < meeting.starts_at == ctx.deadline else None


def explain_coming(ctx: RenderContext, meeting_id: int) -> Text:
    meeting = read_meeting(ctx.tx, meeting_id)
    if ctx.reader.id in list_attendees(ctx.tx, meeting, ctx.reader.organisation_id or 0):
        return ctx.l10n.text("You are receiving this message because you signed up for the meeting.")
    return ctx.l10n.text("Everyone receives this message unless they have said that they are not attending.")
