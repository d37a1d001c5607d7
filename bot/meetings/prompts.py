"""The messages to people about meetings and actions."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import timedelta

from bot.domain.people.people import Member
from bot.domain.policy import Action
from bot.domain.prompts.prompts import BEGINNING_OF_TIME, Deadline, Prompt
from bot.facts import meetings as facts
from bot.facts.to_do import has_owner
from bot.meetings.cards import missing
from bot.meetings.cards.sign_ups import (
    render_answered,
    render_invited_request,
    render_registration_over,
    render_registration_request,
    render_signed_off,
)
from bot.minutes.cards.actions import render_action_over, render_due_action
from bot.minutes.prompts import ACTION_GIVEN, ACTION_TOPIC
from bot.notifications.audience import Recipient, list_secretaries
from bot.notifications.legacy import OldReminder, PromptKind
from bot.notifications.reminder import AS_SECRETARY
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Text


def _list_unanswered(tx: Transaction, deadline: Deadline, *_: object) -> list[Recipient]:
    answers = tx.sign_ups.answers(deadline.subject_id)
    return [Recipient(member) for member in tx.people.list_all_confirmed() if member.id not in answers]


REGISTRATION = OldReminder(
    "registration",
    render_registration_request,
    afterwards=render_registration_over,
    topic=gettext_noop("Signing up for the meeting"),
    deadlines=facts.list_coming_meeting_starts,
    readers=_list_unanswered,
    for_invited=render_invited_request,
    whom="everybody",
    why=gettext_noop("You had not said if you are coming."),
    can_nudge=facts.is_for_next_meeting,
    skips_absent=True,
    label=gettext_noop("“Are you coming?”"),
)
MISSING = OldReminder(
    "missing",
    missing.render_missing,
    afterwards=missing.render_missing_over,
    right=Action.ADMINISTER,
    deadlines=facts.list_coming_meeting_starts,
    readers=lambda tx, *_: list_secretaries(tx),
    skips_absent=True,
    whom="secretary",
    why=AS_SECRETARY,
    is_on_desk=True,
)


def _list_owner(tx: Transaction, deadline: Deadline, *_: object) -> Iterator[Recipient]:
    """The message that gives somebody an action replaces the reminders until a day after it."""
    action = tx.actions.get(deadline.subject_id)
    if action and action.done_at is None and has_owner(tx, action):
        given = tx.deliveries.list_about(ACTION_GIVEN.list_names(), action.id)
        told_at = max((one.prompt.due_at for one in given), default=BEGINNING_OF_TIME)
        yield Recipient(tx.people.member(action.member_id), since=told_at + timedelta(days=1))


def _list_due_actions(tx: Transaction) -> Iterator[Deadline]:
    for action in tx.actions.list_open():
        if action.due_at > tx.now:
            yield Deadline(action.id, action.given_at, action.due_at)


def _explain_action(_tx: Transaction, _prompt: Prompt, _member: Member, l10n: Localizer) -> Text:
    return l10n.text("This action is yours and was still open.")


ACTION_DUE = OldReminder(
    "action-due",
    render_due_action,
    afterwards=render_action_over,
    topic=ACTION_TOPIC,
    deadlines=_list_due_actions,
    readers=_list_owner,
    skips_absent=True,
    whom="owner",
    why=_explain_action,
)

SIGNED_OFF = PromptKind("signed-off", render_signed_off, afterwards=render_answered, topic=REGISTRATION.topic)
