"""The people and channels that hear about a meeting, and why they do."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime

from bot.domain.meetings.meetings import Meeting
from bot.domain.people.people import Member
from bot.domain.prompts.prompts import BEGINNING_OF_TIME, Deadline, Prompt
from bot.facts.briefing import AGAIN, NOW
from bot.facts.meetings import list_attendees, read_meeting
from bot.notifications.audience import Recipient, list_recipients
from bot.notifications.legacy import Raw
from bot.notifications.notification import Notification
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.ports.outgoing import PromptState
from bot.views import Text


def write_stamp(at: datetime) -> str:
    """Part of a prompt's key, so that a message whose time has changed is planned again."""
    return f"{at:%Y%m%dT%H%M}"


def list_untold(
    tx: Transaction,
    kinds: Iterable[type[Notification]],
    deadline: Deadline,
    since: datetime,
    ids: Iterable[int],
) -> list[Recipient]:
    """The readers who have got no message of these kinds `since` then, and have no briefing on its way."""
    informed = {
        posted.prompt.member_id
        for posted in tx.deliveries.list_about([kind.name for kind in kinds], deadline.subject_id)
        if (posted.sent_at or BEGINNING_OF_TIME) >= since
        or (posted.fate is PromptState.NEW and posted.prompt.kind in (NOW, AGAIN))
    }
    return list_recipients(tx, {*ids} - informed, Raw(write_stamp(deadline.runs_from)))


def find_unmoved_meeting(tx: Transaction, prompt: Prompt) -> Meeting | None:
    """The meeting of a prompt, unless it has begun, moved or been cancelled."""
    meeting = read_meeting(tx, prompt.subject_id)
    return meeting if meeting.dropped_at is None and tx.now < meeting.starts_at == prompt.deadline else None


def explain_coming(tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer) -> Text:
    if member.id in list_attendees(tx, read_meeting(tx, prompt.subject_id), member.organisation_id or 0):
        return l10n.text("You get this because you have signed up.")
    return l10n.text("Everybody gets this unless they have said that they are not coming.")


def explain_delegate(tx: Transaction, _prompt: Prompt, member: Member, l10n: Localizer) -> Text:
    name = tx.organisations.get(member.organisation_id).name if member.organisation_id else "—"
    return l10n.text("You get this because you speak for {organisation}.", organisation=name)
