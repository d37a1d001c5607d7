"""The private messages about a group's call: the reminder, the notice that it begins, and the follow-up.

A call is a group's own appointment, online or in person. A member is "expected" at it unless they have
declined it or muted the group's call reminders. The deadline of a `CallReminder` is the call's start at the
time of planning. If the two differ later, the call has been moved.

The classes set these options:

- `Audience` leaves out people who are away and, with `is_optional`, those who want fewer messages.
- `whom` is the value that the rule in the community file must have. `recipients` selects the readers.
- `asks_nothing` keeps the message off the reader's to-do list.
- `has_start` lets the rule send the message when the period of its `Deadline` begins.
- `list_channel_groups` names the groups whose channels show the same. People in them get no private message.
"""

from collections.abc import Collection, Iterator
from dataclasses import replace
from datetime import timedelta

from bot.domain.groups.calls import EARLY_JOIN_WINDOW, START_NOTICE_WINDOW, Call
from bot.domain.groups.groups import ENDED_STATES
from bot.domain.groups.updates import CallPart
from bot.domain.people.people import Member
from bot.domain.prompts.daytime import is_within_hours
from bot.domain.prompts.prompts import BEGINNING_OF_TIME, Deadline
from bot.facts.calls import is_for_everybody
from bot.facts.groups import list_lead_ids
from bot.groups.cards import call_papers, call_titles
from bot.groups.cards import calls as cards
from bot.groups.cards.call_notifications import CallChanged, CallPlanned, CallSeriesChanged
from bot.groups.cards.call_titles import format_call_title
from bot.groups.cards.news_requests import describe_how_to_answer
from bot.notifications.audience import Recipient, list_group_member_ids
from bot.notifications.notification import RenderContext
from bot.notifications.options import Audience, IfAway
from bot.notifications.overtaken import mark_outdated
from bot.notifications.reminder import PlanningContext, Reminder
from bot.ports import Transaction
from bot.ports.outgoing import PromptState
from bot.views import Actions, Asks, Card, Style, TextAnswer

RECENT_NOTICE_WINDOW = timedelta(days=2)
"""A member who got a message about a call within this time before its start gets no reminder."""
FOLLOW_UP_WINDOW = timedelta(days=4)
"""How long after the end of a call its leads can be asked for an update."""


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
                # The two times are the period in which reminders can be sent.
                yield Deadline(call.id, BEGINNING_OF_TIME, call.starts_at)

    @classmethod
    def recipients(cls, ctx: PlanningContext) -> Iterator[Recipient]:
        """Yields the expected members who have neither a recent message nor a calendar invitation.

        A regular call, which belongs to a series and has not been moved, has only one reminder. It goes only
        to the members who cannot get the message that the call begins.
        """
        tx = ctx.tx
        call = tx.calls.get(ctx.deadline.subject_id)
        if call is None:
            return
        people = list_expected_attendees(tx, call) - _list_recently_notified(tx, call)
        people -= _list_invited_by_email(tx, call, people)
        series = tx.calls.get_series(call.series_id)
        is_regular = series is not None and not series.has_moved(call)
        if is_regular:
            people -= {member.id for member in list_reachable_at_start(tx, call, people)}
            # `ctx.history` is keyed by the members who have already had a reminder of this call.
            people -= ctx.history.keys()
        # For a regular online call, members who see it in a channel need no private message.
        despite_channel = call.is_in_person or not is_regular
        for member in tx.people.list_by_ids(people):
            yield Recipient(member, despite_channel=despite_channel)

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
        card = _render_reminder(ctx, call)
        if reminders_button := cards.toggle_reminders_button(tx, call.group_id, reader, l10n):
            card = replace(card, body=(*card.body, Actions((reminders_button,))))
        return card

    def render_expired(self, ctx: RenderContext) -> Card | None:
        call = ctx.tx.calls.get(self.call_id)
        if call is None:
            return None
        card = _render_reminder(ctx, call)
        status = cards.describe_call_outcome(
            call, ctx.tx.now, ctx.l10n, has_moved=call.starts_at != ctx.deadline
        )
        return mark_outdated(card, status, *card.buttons)


def _render_reminder(ctx: RenderContext, call: Call) -> Card:
    agenda = call_papers.quote_agenda(ctx.tx, call, ctx.l10n)
    card = cards.render_call(ctx.tx, call, ctx.l10n, *agenda, reader=ctx.reader)
    if agenda:
        card = replace(
            card, body=(*card.body, Actions((call_papers.call_details_button(call.id, ctx.l10n),)))
        )
    was_live_when_sent = call.starts_at - EARLY_JOIN_WINDOW <= ctx.sent_at
    wording = call_titles.LIVE_TITLE if was_live_when_sent else call_titles.REMINDER_TITLE
    return replace(card, title=format_call_title(ctx.tx, call, wording, ctx.l10n))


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
        return cards.render_call_start(ctx.tx, call, ctx.reader, ctx.sent_at, ctx.l10n)

    def render_expired(self, ctx: RenderContext) -> Card | None:
        call = ctx.tx.calls.get(self.call_id)
        return cards.render_call_start(ctx.tx, call, ctx.reader, ctx.sent_at, ctx.l10n) if call else None


class CallFollowUp(cards.CallNotification, Reminder):
    """Asks the leads for the notes of a call and offers to schedule the next, until both are done."""

    name = "call-over"
    audience = Audience(if_away=IfAway.SKIP)
    whom = "leads"
    has_start = True
    asks_nothing = True

    @classmethod
    def deadlines(cls, tx: Transaction) -> Iterator[Deadline]:
        for group in tx.groups.all():
            for call in tx.calls.list_held(group.id, tx.now - FOLLOW_UP_WINDOW):
                if _needs_follow_up(tx, call):
                    yield Deadline(call.id, call.ends_at, call.ends_at + FOLLOW_UP_WINDOW)

    @classmethod
    def recipients(cls, ctx: PlanningContext) -> Iterator[Recipient]:
        """Yields the leads, unless the outcome of the call is posted and a next call exists."""
        tx = ctx.tx
        call = tx.calls.get(ctx.deadline.subject_id)
        if call is None:
            return
        if _has_outcome(tx, call) and tx.calls.get_next(call.group_id):
            return
        for lead in sorted(list_lead_ids(tx, call.group_id)):
            yield Recipient(tx.people.member(lead))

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
        if not can_repeat and _has_outcome(tx, call):
            return None
        question = _render_outcome_question(ctx, call)
        suggestion = None
        repeat_button = None
        if can_repeat:
            suggestion = l10n.text("Suggested time for the next call: {at}.", at=call.suggested_next_at)
            repeat_button = l10n.button("Repeat in 4 weeks", "repeat call", str(call.id))
        card = l10n.card(
            question.title,
            *question.body,
            suggestion,
            l10n.button("Add notes", call_papers.NOTES_COMMAND, str(call.id), style=Style.PRIMARY, form=True),
            repeat_button,
            l10n.button("Assign action item", call_papers.ACTION_COMMAND, str(call.id), form=True),
        )
        # A typed answer is previewed as the call's notes.
        answer = TextAnswer(call_papers.NOTES_COMMAND, field="text", args=(("call", str(call.id)),))
        return replace(card, asks=Asks(text=answer))

    def render_expired(self, ctx: RenderContext) -> Card | None:
        call = ctx.tx.calls.get(self.call_id)
        if call is None:
            return None
        return mark_outdated(
            _render_outcome_question(ctx, call), ctx.l10n.say("You no longer need to reply.")
        )


def find_call_awaiting_notes(tx: Transaction, member: Member) -> Call | None:
    """Returns the call about whose outcome a lead was asked last, if that is recent and it has no notes."""
    for prompt, _ in tx.messages.list_sent_to(member.id, limit=1, kinds=[CallFollowUp.name]):
        call = tx.calls.get(prompt.subject_id)
        is_due = call and tx.now < prompt.deadline and member.id in list_lead_ids(tx, call.group_id)
        if is_due and not tx.updates.find_of_call(prompt.subject_id, CallPart.NOTES):
            return call
    return None


def _has_outcome(tx: Transaction, call: Call) -> bool:
    """Whether the call has notes, or a lead has written another update since it began."""
    if tx.updates.find_of_call(call.id, CallPart.NOTES):
        return True
    leads = list_lead_ids(tx, call.group_id)
    return any(
        # A publication is the automatic update that announces an output.
        update.member_id in leads and not (update.is_publication or update.call_id)
        for update in tx.updates.list_since(call.starts_at, [call.group_id])
    )


def _render_outcome_question(ctx: RenderContext, call: Call) -> Card:
    l10n = ctx.l10n
    title = l10n.words("What came out of the {group} call?", group=ctx.tx.groups.get(call.group_id))
    return l10n.card(title, l10n.paragraph(*describe_how_to_answer(ctx.tx, ctx.reader, l10n)))


def list_expected_attendees(tx: Transaction, call: Call) -> set[int]:
    """Returns the ids of the group's members who have neither declined the call nor muted its reminders."""
    people = list_group_member_ids(tx, call.group_id)
    return people - tx.calls.list_absent(call) - tx.calls.list_muting_members(call.group_id)


def list_reachable_at_start(tx: Transaction, call: Call, member_ids: Collection[int]) -> list[Member]:
    """Returns those of the members who can get the message that the call begins.

    They have a chat account, and the message falls within their working hours. A call in person has no such
    message.
    """
    if call.is_in_person:
        return []
    chat_members = tx.people.list_by_ids(tx.accounts.list_members_in_chat(member_ids))
    return [
        member
        for member in chat_members
        if is_within_hours(call.starts_at - START_NOTICE_WINDOW, member.zone, member.hours)
    ]


def _list_invited_by_email(tx: Transaction, call: Call, member_ids: set[int]) -> set[int]:
    """Returns those of the members who use email and have or will get the call's calendar invitation."""
    readers = tx.people.list_by_ids(member_ids.intersection(tx.mailboxes.list_email_readers()))
    # Email readers have no chat account. For them, the default of `wants_invitations`, None, means yes.
    return {
        member.id
        for member in readers
        if member.wants_invitations is not False or _has_calendar_entry(tx, member, call)
    }


def _has_calendar_entry(tx: Transaction, member: Member, call: Call) -> bool:
    """Whether the member's calendar has the call at its current start time."""
    entries = tx.calendar_entries.list_current([call.uid], member.id)
    # An entry records what was last sent to the calendar. Its `digest` is empty if the event is not in the
    # calendar.
    return any(
        entry.digest and (entry.uid, entry.starts_at) == (call.uid, call.starts_at) for entry in entries
    )


def _list_recently_notified(tx: Transaction, call: Call) -> set[int | None]:
    """Returns the ids of the members who hear of the call within `RECENT_NOTICE_WINDOW` before it.

    The message is about its scheduling or a change, and is sent or still pending. The member who scheduled
    the call within that time is included.
    """
    since = call.starts_at - RECENT_NOTICE_WINDOW
    if call.changed_at < since:
        return set()
    messages = [*tx.deliveries.list_about((CallPlanned.name, CallChanged.name), call.id)]
    if call.series_id:
        messages += tx.deliveries.list_about((CallSeriesChanged.name,), call.series_id)
    recent_messages = (message for message in messages if (message.sent_at or message.prompt.due_at) > since)
    notified_ids = {
        message.prompt.member_id
        for message in recent_messages
        if message.state in (PromptState.NEW, PromptState.SENT)
    }
    if call.planned_at > since:
        notified_ids.add(call.member_id)
    return notified_ids


def _needs_follow_up(tx: Transaction, call: Call) -> bool:
    """Whether the leads are asked for an update after this call.

    That is never so for a call of the whole community, and about once a month for a series.
    """
    if is_for_everybody(tx, call.group_id):
        return False
    series = tx.calls.get_series(call.series_id)
    if series is None:
        return True
    past_calls = tx.calls.list_held(call.group_id, tx.groups.get(call.group_id).founded_at)
    return call in series.list_calls_with_follow_up(past_calls)
