"""Plans the mails that keep people's calendars true. Each has one event, because mail programs act on one."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime, timedelta
from typing import Self

from bot.domain.keys import join_key
from bot.domain.people.people import Member
from bot.domain.policy import Action
from bot.domain.prompts.daytime import choose_send_time
from bot.domain.prompts.prompts import Prompt
from bot.facts.changes import find_change_notice_time
from bot.meetings.calendar_entries import Difference, list_all_differences, list_differences
from bot.meetings.cards.calendar_invitations import build_invitation, render_invitation
from bot.notifications.notification import Notification, RenderContext
from bot.notifications.options import Audience
from bot.phrases import gettext_noop
from bot.ports import Transaction
from bot.views import Card

AWAKE = timedelta(minutes=70)
"""Somebody who has used Plenary within this time gets a mail at any hour. That time is exact to an hour."""


class CalendarInvitation(Notification):
    """Always a mail, also for people in a chat. It is left out if another mail has taken its event along."""

    name = "calendar-invitation"
    topic = gettext_noop("Calendar invitation")
    reason = gettext_noop("This email keeps your calendar up to date.")
    audience = Audience(right=Action.HELP)  # somebody who has left gets the cancellations

    uid: str
    sequence: int
    digest: str

    @classmethod
    def of(cls, difference: Difference) -> Self:
        entry = difference.entry
        return cls(entry.uid, entry.sequence, entry.digest)

    def find_difference(self, tx: Transaction, member: Member) -> Difference | None:
        """What is left to mail about its event."""
        return next((one for one in list_differences(tx, member) if one.entry.uid == self.uid), None)

    def render(self, ctx: RenderContext) -> Card | None:
        difference = self.find_difference(ctx.tx, ctx.reader)
        if difference is None:
            return None
        event = build_invitation(ctx.tx, difference, ctx.reader, ctx.l10n, ctx.url).event
        return render_invitation(ctx.tx, difference, event, ctx.reader.zone, ctx.l10n)

    def dump(self) -> tuple[int, str]:
        return 0, f"{self.uid} {self.sequence} {self.digest}"

    @classmethod
    def load(cls, _subject_id: int, data: str) -> Self:
        uid, _, rest = data.partition(" ")
        sequence, _, digest = rest.partition(" ")
        return cls(uid, int(sequence or 0), digest)


def list_invitations(tx: Transaction) -> list[Prompt]:
    """A prompt for every difference that has none yet."""
    differences = [*list_all_differences(tx)]
    if not differences:
        return []
    stored = tx.calendar_entries.list_unsent(CalendarInvitation.name)
    unsent = {(member_id, CalendarInvitation.load(0, data)) for member_id, data in stored}
    awake = tx.calendar_entries.list_members_active_since(tx.now - AWAKE)
    return [
        _build_prompt(one, _find_due_time(tx, one, is_awake=one.entry.member_id in awake), tx.now)
        for one in differences
        if (one.entry.member_id, CalendarInvitation.of(one)) not in unsent
    ]


def invite_now(tx: Transaction, differences: Iterable[Difference]) -> None:
    """Mails invitations that their reader has just asked for."""
    tx.deliveries.plan([_build_prompt(one, tx.now, tx.now) for one in differences])


def _find_due_time(tx: Transaction, difference: Difference, *, is_awake: bool) -> datetime:
    """A change waits for corrections, and every mail waits for its reader's hours."""
    entry = difference.entry
    at = tx.now if difference.is_new else find_change_notice_time(tx.now, entry.starts_at)
    member = tx.people.member(entry.member_id)
    return at if is_awake else choose_send_time(at, entry.starts_at, member.zone, member.hours)


def _build_prompt(difference: Difference, due_at: datetime, now: datetime) -> Prompt:
    entry = difference.entry
    invitation = CalendarInvitation.of(difference)
    _, data = invitation.dump()
    key = join_key(invitation.name, data, now, entry.member_id)
    return invitation.to_prompt(key, entry.member_id, due_at, entry.starts_at)
