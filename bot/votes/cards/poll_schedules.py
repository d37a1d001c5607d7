"""Describes a recurring poll, and tells its author that it has been stopped."""

from enum import StrEnum

from bot.domain.policy import Action
from bot.domain.votes.poll_schedules import MAX_UNANSWERED_ROUNDS, PollSchedule
from bot.facts.rhythms import describe_days
from bot.notifications.notification import Notification, RenderContext
from bot.notifications.options import Audience, Timing
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Button, Card, Strong, Text


def describe_rhythm(schedule: PollSchedule, l10n: Localizer) -> str:
    """Returns a text such as “every Monday”."""
    return describe_days(schedule.timetable.rhythm, schedule.timetable.begins.date(), l10n)


def name_audience(tx: Transaction, schedule: PollSchedule, l10n: Localizer) -> str:
    """Returns the name of the group or the channel that the poll asks, or "" if the channel's is unknown."""
    if schedule.group_id is None:
        return tx.rosters.find_name(schedule.conversation_id)
    return tx.groups.get(schedule.group_id).name_in(l10n.language)


def render_schedule_line(tx: Transaction, schedule: PollSchedule, l10n: Localizer) -> Text:
    """Renders “Who is in the office? — every Monday, 09:00 (Rome time) · #training”."""
    time = f"{describe_rhythm(schedule, l10n)}, {l10n.hour(schedule.timetable.begins, schedule.zone)}"
    details = " · ".join(filter(None, (time, name_audience(tx, schedule, l10n))))
    return l10n.paragraph(Strong(schedule.question), f" — {details}")


def change_schedule_button(schedule: PollSchedule, l10n: Localizer) -> Button:
    return l10n.button("Change", "edit-recurring-poll", str(schedule.id), form=True)


def stop_schedule_button(schedule: PollSchedule, l10n: Localizer) -> Button:
    return l10n.button("Stop", "stop-recurring-poll", str(schedule.id))


class StopCause(StrEnum):
    """The values are stored."""

    NO_ANSWERS = "no-answers"
    NO_RIGHT = "no-right"
    SECRETARY = "secretary"


class PollScheduleStopped(Notification):
    """Tells its author that a recurring poll has stopped, even if they have left the community."""

    name = "poll-schedule-stopped"
    topic = gettext_noop("Poll")
    reason = gettext_noop("You created this poll.")
    timing = Timing.IN_WORKING_HOURS
    audience = Audience(right=Action.HELP)

    schedule_id: int
    cause: str
    """A `StopCause`."""

    def render(self, ctx: RenderContext) -> Card | None:
        """Leaves out the question if it belongs to a private group that the author has left."""
        l10n = ctx.l10n
        schedule = ctx.tx.poll_schedules.get(self.schedule_id)
        if schedule and (schedule.stopped_at is None or schedule.asker_id != ctx.reader.id):
            return None
        question = l10n.paragraph(Strong(schedule.question)) if schedule else None
        can_restart = schedule is not None and self.cause == StopCause.NO_ANSWERS
        restart = l10n.button("Start again", "edit-recurring-poll", str(self.schedule_id), form=True)
        title = l10n.words("Your recurring poll has stopped")
        return l10n.card(title, question, self._render_cause(l10n), restart if can_restart else None)

    def render_expired(self, ctx: RenderContext) -> Card:
        return ctx.l10n.card(ctx.l10n.words("Your recurring poll is running again"))

    def _render_cause(self, l10n: Localizer) -> Text:
        match self.cause:
            case StopCause.NO_ANSWERS:
                return l10n.text("Nobody answered its last {count} rounds.", count=MAX_UNANSWERED_ROUNDS)
            case StopCause.SECRETARY:
                return l10n.text("The secretariat has stopped it.")
            case _:
                return l10n.text("You no longer have the right to post it.")
