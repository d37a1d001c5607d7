"""The private messages before a group's call, when it begins, and after it."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from dataclasses import replace
from datetime import timedelta

from bot.domain.groups.calls import EARLY_JOIN_WINDOW, START_NOTICE_WINDOW, Call
from bot.domain.groups.groups import ENDED_STATES
from bot.domain.people.people import Member
from bot.domain.prompts.daytime import is_within_hours
from bot.domain.prompts.prompts import BEGINNING_OF_TIME, Deadline
from bot.facts.calls import is_for_everybody
from bot.facts.groups import list_lead_ids
from bot.groups.cards import call_names
from bot.groups.cards import calls as cards
from bot.groups.cards.call_names import write_title
from bot.groups.cards.call_news import CallChanged, CallPlanned, CallSeriesChanged
from bot.groups.cards.news_requests import ask_for_two_lines
from bot.notifications.audience import Recipient, list_group_member_ids
from bot.notifications.notification import RenderContext
from bot.notifications.options import Audience, IfAway
from bot.notifications.overtaken import mark_outdated
from bot.notifications.reminder import PlanningContext, Reminder
from bot.ports import Transaction
from bot.ports.outgoing import PromptState
from bot.views import Actions, Asks, Card, Style, TextAnswer

FRESH = timedelta(days=2)
"""If somebody got a message about a call less than this long before it, they get no reminder."""
FOLLOWED_UP_WITHIN = timedelta(days=4)


class CallReminder(cards.CallNotification, Reminder):
    """Reminds the people who are expected at a call, before it begins."""

    name = "call"
    audience = Audience(if_away=IfAway.SKIP, is_optional=True)
    whom = "members"
    asks_nothing = True

    @classmethod
    def deadlines(cls, tx: Transaction) -> Iterator[Deadline]:
        for call in tx.calls.list_upcoming([group.id for group in tx.groups.all()]):
            if call.starts_at > tx.now:
                yield Deadline(call.id, BEGINNING_OF_TIME, call.starts_at)

    @classmethod
    def recipients(cls, ctx: PlanningContext) -> Iterator[Recipient]:
        """A regular call has one reminder, and only for those who cannot get the message that it begins."""
        tx = ctx.tx
        call = tx.calls.get(ctx.deadline.subject_id)
        if call is None:
            return
        people = list_expected(tx, call) - _list_freshly_told(tx, call)
        people -= _list_invited_by_mail(tx, call, people)
        series = tx.calls.get_series(call.series_id)
        is_regular = series is not None and not series.has_moved(call)
        if is_regular:
            people -= {member.id for member in list_listening(tx, call, people)}
            people -= ctx.history.keys()
        for member in tx.people.list_by_ids(people):
            yield Recipient(member, despite_channel=call.is_in_person or not is_regular)

    @classmethod
    def list_channel_groups(cls, tx: Transaction, subject_id: int) -> list[int]:
        return cards.list_group_ids(tx, subject_id)

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        reader = ctx.reader
        l10n = ctx.l10n
        call = tx.calls.get(self.call_id)
        if call is None or call.starts_at != ctx.deadline or not call.is_ahead(tx.now):
            return None
        if reader.id in tx.calls.list_absent(call) or tx.calls.is_muted(call.group_id, reader.id):
            return None
        card = _remind(ctx, call)
        if stop := cards.offer_reminders(tx, call.group_id, reader, l10n):
            card = replace(card, body=(*card.body, Actions((stop,))))
        return card

    def render_expired(self, ctx: RenderContext) -> Card | None:
        call = ctx.tx.calls.get(self.call_id)
        if call is None:
            return None
        card = _remind(ctx, call)
        fate = cards.say_fate(call, ctx.tx.now, ctx.l10n, has_moved=call.starts_at != ctx.deadline)
        return mark_outdated(card, fate, *card.buttons)


def _remind(ctx: RenderContext, call: Call) -> Card:
    card = cards.render_call(ctx.tx, call, ctx.l10n, reader=ctx.reader)
    title = call_names.NOW if call.starts_at - EARLY_JOIN_WINDOW <= ctx.sent_at else call_names.REMINDER
    return replace(card, title=write_title(ctx.tx, call, title, ctx.l10n))


class CallBegins(cards.CallNotification):
    """Tells the people who are expected at a call that it begins in a few minutes."""

    name = "call-begins"
    audience = Audience(if_away=IfAway.SKIP, is_optional=True)

    @classmethod
    def list_channel_groups(cls, tx: Transaction, subject_id: int) -> list[int]:
        return cards.list_group_ids(tx, subject_id)

    def render(self, ctx: RenderContext) -> Card | None:
        call = ctx.tx.calls.get(self.call_id)
        if call is None or not call.is_beginning(ctx.tx.now):
            return None
        return cards.render_start(ctx.tx, call, ctx.reader, ctx.sent_at, ctx.l10n)

    def render_expired(self, ctx: RenderContext) -> Card | None:
        call = ctx.tx.calls.get(self.call_id)
        return cards.render_start(ctx.tx, call, ctx.reader, ctx.sent_at, ctx.l10n) if call else None


class CallFollowUp(cards.CallNotification, Reminder):
    """Asks the leads for two lines about a call, and offers the next one, until both are settled."""

    name = "call-over"
    audience = Audience(if_away=IfAway.SKIP)
    whom = "leads"
    has_start = True
    asks_nothing = True

    @classmethod
    def deadlines(cls, tx: Transaction) -> Iterator[Deadline]:
        for group in tx.groups.all():
            for call in tx.calls.list_held(group.id, tx.now - FOLLOWED_UP_WITHIN):
                if _is_followed_up(tx, call):
                    yield Deadline(call.id, call.ends_at, call.ends_at + FOLLOWED_UP_WITHIN)

    @classmethod
    def recipients(cls, ctx: PlanningContext) -> Iterator[Recipient]:
        """The leads, unless one of them has posted an update since the call began and planned the next."""
        tx = ctx.tx
        if call := tx.calls.get(ctx.deadline.subject_id):
            leads = list_lead_ids(tx, call.group_id)
            posted = tx.updates.list_since(call.starts_at, [call.group_id])
            authors = {update.member_id for update in posted if not update.is_publication}
            if leads.isdisjoint(authors) or not tx.calls.get_next(call.group_id):
                yield from (Recipient(tx.people.member(lead)) for lead in sorted(leads))

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        reader = ctx.reader
        l10n = ctx.l10n
        call = tx.calls.get(self.call_id)
        if call is None or call.cancelled_at or call.ends_at > tx.now:
            return None
        group = tx.groups.get(call.group_id)
        leads = list_lead_ids(tx, group.id)
        if reader.id not in leads or group.state in ENDED_STATES:
            return None
        can_repeat = tx.calls.get_next(group.id) is None and call.suggested_next_at > tx.now
        if not (can_repeat or leads.isdisjoint(tx.updates.list_author_ids(group.id, call.starts_at))):
            return None
        question = _ask_what_came(ctx, call)
        card = l10n.card(
            question.title,
            *question.body,
            l10n.text("Suggested time for the next call: {at}.", at=call.suggested_next_at)
            if can_repeat
            else None,
            l10n.button("Write an update", "update", group.slug, style=Style.PRIMARY, form=True),
            l10n.button("Repeat in 4 weeks", "repeat call", str(call.id)) if can_repeat else None,
            l10n.button("Assign action item", "action", form=True),
        )
        answer = TextAnswer("preview-update", "text", (("group", group.slug),))
        return replace(card, asks=Asks(text=answer))

    def render_expired(self, ctx: RenderContext) -> Card | None:
        call = ctx.tx.calls.get(self.call_id)
        if call is None:
            return None
        return mark_outdated(_ask_what_came(ctx, call), ctx.l10n.say("You no longer need to reply."))


def _ask_what_came(ctx: RenderContext, call: Call) -> Card:
    l10n = ctx.l10n
    title = l10n.words("What came out of the {group} call?", group=ctx.tx.groups.get(call.group_id))
    return l10n.card(title, l10n.paragraph(*ask_for_two_lines(ctx.tx, ctx.reader, l10n)))


def list_expected(tx: Transaction, call: Call) -> set[int]:
    """The group's people who have not declined a call, and want to be reminded of it."""
    people = list_group_member_ids(tx, call.group_id)
    return people - tx.calls.list_absent(call) - tx.calls.list_muting_members(call.group_id)


def list_listening(tx: Transaction, call: Call, member_ids: Collection[int]) -> list[Member]:
    """Those of these members who have a chat, and are within their hours when an online call begins."""
    if call.is_in_person:
        return []
    in_chat = tx.people.list_by_ids(tx.accounts.list_members_in_chat(member_ids))
    return [
        member
        for member in in_chat
        if is_within_hours(call.starts_at - START_NOTICE_WINDOW, member.zone, member.hours)
    ]


def _list_invited_by_mail(tx: Transaction, call: Call, member_ids: set[int]) -> set[int]:
    """Those of these members who read mail, and have or will get the calendar invitation to a call."""
    readers = tx.people.list_by_ids(member_ids.intersection(tx.mailboxes.list_email_readers()))
    return {one.id for one in readers if one.wants_invitations is not False or _has_entry(tx, one, call)}


def _has_entry(tx: Transaction, member: Member, call: Call) -> bool:
    entries = tx.calendar_entries.list_current([call.uid], member.id)
    return any(one.digest and (one.uid, one.starts_at) == (call.uid, call.starts_at) for one in entries)


def _list_freshly_told(tx: Transaction, call: Call) -> set[int | None]:
    since = call.starts_at - FRESH
    if call.changed_at < since:
        return set()
    news = [*tx.deliveries.list_about((CallPlanned.name, CallChanged.name), call.id)]
    if call.series_id:
        news += tx.deliveries.list_about((CallSeriesChanged.name,), call.series_id)
    fresh = (one for one in news if (one.sent_at or one.prompt.due_at) > since)
    told = {one.prompt.member_id for one in fresh if one.state in (PromptState.NEW, PromptState.SENT)}
    return told | {call.member_id} if call.planned_at > since else told


def _is_followed_up(tx: Transaction, call: Call) -> bool:
    if is_for_everybody(tx, call.group_id):
        return False
    series = tx.calls.get_series(call.series_id)
    if series is None:
        return True
    held = tx.calls.list_held(call.group_id, tx.groups.get(call.group_id).founded_at)
    return call in series.list_calls_with_follow_up(held)
