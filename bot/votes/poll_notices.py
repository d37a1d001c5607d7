"""Private messages about a group's poll: its question, a reminder, a correction, and the chosen date.

Once a message's `render` returns None, the sent message shows `render_expired` instead. `reason` or `explain`
tells the reader why they get it. A date poll (`poll.dates`) is one whose options are dates.
"""

from collections.abc import Iterable, Mapping
from dataclasses import replace
from datetime import datetime

from bot.domain.community import GroupKind
from bot.domain.expecting import expect
from bot.domain.keys import Key
from bot.domain.votes.quick_polls import POLL_OPENED_KIND, POLL_REMINDER_KIND, POLL_ROUND_KIND, QuickPoll
from bot.facts.groups import is_in_poll
from bot.facts.prompts import NEWS_LIFETIME
from bot.notifications.notification import Notification, RenderContext
from bot.notifications.options import Audience, IfAway, Timing
from bot.phrases import gettext_noop
from bot.ports import Transaction
from bot.views import Actions, Card, Text
from bot.votes.cards.quick_polls import render_private_poll


class PollNotice(Notification):
    """Base class of the private messages that show a poll."""

    topic = gettext_noop("Poll")
    timing = Timing.IN_WORKING_HOURS

    poll_id: int

    def _render_poll(self, ctx: RenderContext) -> Card | None:
        """Returns the poll's card, or None if the poll is gone or does not include the reader.

        It drops `Card.own`, the variants for particular readers, because a private message is already in its
        reader's time zone.
        """
        poll = ctx.tx.quick_polls.get(self.poll_id)
        if poll is None or not is_in_poll(ctx.tx, poll, ctx.reader):
            return None
        return replace(render_private_poll(ctx.tx, poll, ctx.l10n, ctx.reader.id), own=None)


class PollRequest(PollNotice):
    """Asks the reader to answer a poll, until they have done so or it closes."""

    def render(self, ctx: RenderContext) -> Card | None:
        poll = ctx.tx.quick_polls.get(self.poll_id)
        if (
            poll is None
            or not poll.is_open(ctx.tx.now)
            or ctx.tx.quick_polls.get_answer(poll.id, ctx.reader.id)
        ):
            return None
        return self._render_poll(ctx)

    def render_expired(self, ctx: RenderContext) -> Card | None:
        return self._render_poll(ctx)

    def explain(self, ctx: RenderContext) -> Text:
        poll = expect(ctx.tx.quick_polls.get(self.poll_id))
        group = ctx.tx.groups.get(expect(poll.group_id))
        if group.kind is GroupKind.PLENARY:
            return ctx.l10n.text("This poll was sent to all members.")
        if poll.dates:
            return ctx.l10n.text(
                "You received this date poll because you are a member of {group}.", group=group
            )
        return ctx.l10n.text("This poll was sent to everyone in {group}.", group=group)


class PollOpened(PollRequest):
    """Sends a new poll to the people who are not in a channel of its group."""

    name = POLL_OPENED_KIND

    @classmethod
    def list_channel_groups(cls, tx: Transaction, subject_id: int) -> Iterable[int]:
        """Returns the poll's group. The people in its channels see the poll there, and get no message."""
        return (expect(expect(tx.quick_polls.get(subject_id)).group_id),)


class PollRound(PollOpened):
    """Sends a round of a recurring poll, except to those who have turned it off or have paused reminders."""

    name = POLL_ROUND_KIND
    audience = Audience(if_away=IfAway.SKIP)

    schedule_id: int

    def render(self, ctx: RenderContext) -> Card | None:
        paused_until = ctx.reader.snoozed_until
        is_paused = paused_until is not None and paused_until > ctx.tx.now
        if is_paused or ctx.reader.id in ctx.tx.poll_schedules.list_muted_member_ids(self.schedule_id):
            return None
        card = super().render(ctx)
        if card is None or ctx.tx.poll_schedules.get(self.schedule_id) is None:
            return card
        mute_button = ctx.l10n.button("Stop asking me", "mute-poll", str(self.schedule_id))
        return replace(card, body=(*card.body, Actions((mute_button,))))


class PollReminder(PollRequest):
    """The one reminder that a poll's author can send, also to the people in its channels."""

    name = POLL_REMINDER_KIND
    audience = Audience(if_away=IfAway.SKIP)

    def render(self, ctx: RenderContext) -> Card | None:
        card = super().render(ctx)
        return card and replace(card, title=ctx.l10n.words("Reminder: {question}", question=card.title))

    def explain(self, ctx: RenderContext) -> Text:
        author = ctx.tx.people.member(expect(ctx.tx.quick_polls.get(self.poll_id)).asker_id)
        return ctx.l10n.text(
            "{person} sent a reminder to everyone who had not answered this poll.", person=author.name
        )


class PollCorrected(PollNotice):
    """Sends an edited poll to a member who got the earlier text by email, even if they have answered."""

    name = "poll-corrected"
    reason = gettext_noop("You received this poll by email before it was changed.")

    edits: int
    """How often the poll had been edited when this message was planned."""

    def render(self, ctx: RenderContext) -> Card | None:
        poll = ctx.tx.quick_polls.get(self.poll_id)
        card = self._render_poll(ctx) if poll and poll.is_open(ctx.tx.now) else None
        if card is None:
            return None
        note = ctx.l10n.text("This replaces the text you received earlier.")
        title = ctx.l10n.words("Correction: {title}", title=card.title)
        return replace(card, title=title, body=(note, *card.body))

    def render_expired(self, ctx: RenderContext) -> Card | None:
        return self._render_poll(ctx)


class DatePollClosed(PollNotice):
    """Sends the result of a date poll to its author after the deadline."""

    name = "date-found"
    reason = gettext_noop("You created this poll.")

    def render(self, ctx: RenderContext) -> Card | None:
        poll = ctx.tx.quick_polls.get(self.poll_id)
        is_reopened = poll is not None and poll.is_open(ctx.tx.now)
        return None if is_reopened else self._render_poll(ctx)

    def render_expired(self, ctx: RenderContext) -> Card | None:
        return self._render_poll(ctx)


def read_poll_email_times(tx: Transaction, poll_id: int) -> Mapping[int, datetime]:
    """Maps the id of each member who got the poll by email to the time of their latest such email."""
    kinds = (PollOpened.name, PollRound.name, PollReminder.name, PollCorrected.name)
    return tx.messages.map_last_email_times(kinds, poll_id)


def send_date_poll_result(tx: Transaction, poll: QuickPoll) -> None:
    """Sends the result of a group's date poll to its author, if its deadline has passed."""
    if poll.dates and poll.group_id is not None and poll.closes_at <= tx.now:
        key = Key.POLL.of(poll.id, "found", poll.closes_at.isoformat())
        # The message is due before the next of the proposed dates.
        future_dates = [at for at in poll.times_by_number.values() if at > tx.now]
        deadline = min([tx.now + NEWS_LIFETIME, *future_dates])
        DatePollClosed(poll.id).send(tx, [poll.asker_id], key=key, deadline=deadline)
