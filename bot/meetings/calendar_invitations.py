"""Plans the mails that keep people's calendars true. Each has one event, because mail programs act on one."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime, timedelta

from bot.domain.keys import join_key
from bot.domain.people.people import Member
from bot.domain.policy import Action
from bot.domain.prompts.daytime import choose_send_time
from bot.domain.prompts.prompts import Prompt
from bot.facts.changes import find_telling_time
from bot.meetings.calendar_entries import Difference, list_all_differences, list_differences
from bot.meetings.cards.calendar_invitations import build_invitation, render_invitation
from bot.notifications.legacy import PromptKind
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Card

AWAKE = timedelta(minutes=70)
"""Somebody who has used Plenary within this time gets a mail at any hour. That time is exact to an hour."""


def read_uid(prompt: Prompt) -> str:
    return prompt.data.partition(" ")[0]


def find_difference(tx: Transaction, prompt: Prompt, member: Member) -> Difference | None:
    """What is left to mail about a prompt's event."""
    return next((one for one in list_differences(tx, member) if one.entry.uid == read_uid(prompt)), None)


def _render(tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, url: str) -> Card | None:
    difference = find_difference(tx, prompt, member)
    if difference is None:
        return None
    event = build_invitation(tx, difference, member, l10n, url).event
    return render_invitation(tx, difference, event, member.zone, l10n)


CALENDAR_INVITATION = PromptKind(
    "calendar-invitation",
    _render,
    topic=gettext_noop("A mail for your calendar"),
    right=Action.HELP,  # somebody who has left gets the cancellations
    why=gettext_noop("This mail keeps your calendar up to date."),
)
"""Always a mail, also for people in a chat. It is left out if another mail has taken its event along."""


def list_invitations(tx: Transaction) -> list[Prompt]:
    """A prompt for every difference that has none yet."""
    differences = [*list_all_differences(tx)]
    if not differences:
        return []
    unsent = tx.calendar_entries.list_unsent(CALENDAR_INVITATION.name)
    awake = tx.calendar_entries.list_awake(tx.now - AWAKE)
    return [
        _build_prompt(one, _find_due_time(tx, one, is_awake=one.entry.member_id in awake), tx.now)
        for one in differences
        if (one.entry.member_id, _write_unit(one)) not in unsent
    ]


def invite_now(tx: Transaction, differences: Iterable[Difference]) -> None:
    """Mails invitations that their reader has just asked for."""
    tx.deliveries.plan([_build_prompt(one, tx.now, tx.now) for one in differences])


def _find_due_time(tx: Transaction, difference: Difference, *, is_awake: bool) -> datetime:
    """A change waits for corrections, and every mail waits for its reader's hours."""
    entry = difference.entry
    at = tx.now if difference.is_new else find_telling_time(tx.now, entry.starts_at)
    member = tx.people.member(entry.member_id)
    return at if is_awake else choose_send_time(at, entry.starts_at, member.zone, member.hours)


def _write_unit(difference: Difference) -> str:
    return f"{difference.entry.uid} {difference.entry.sequence} {difference.entry.digest}"


def _build_prompt(difference: Difference, due_at: datetime, now: datetime) -> Prompt:
    entry = difference.entry
    unit = _write_unit(difference)
    key = join_key(CALENDAR_INVITATION.name, unit, now, entry.member_id)
    return Prompt(key, CALENDAR_INVITATION.name, 0, due_at, entry.starts_at, unit, entry.member_id)
