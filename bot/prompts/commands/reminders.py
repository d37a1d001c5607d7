"""The command that shows which reminders come next.

It gets a `ForecastPrompt` for each reminder that one member would get, and groups these into rows. A prompt's
`about` is the name of its kind of reminder.
"""

from collections.abc import Iterator, Sequence
from datetime import datetime, timedelta
from itertools import groupby
from typing import NamedTuple

from bot.commands.command import Effect
from bot.commands.context import Context
from bot.commands.registry import Router
from bot.domain.instants import to_local
from bot.domain.policy import Action
from bot.domain.prompts.prompts import Prompt
from bot.groups.news_schedules import list_scheduled_requests
from bot.notifications.notification import RenderContext
from bot.phrases import gettext_noop
from bot.prompts.forecast import ForecastPrompt, forecast_prompts
from bot.prompts.kinds import REMINDERS_BY_NAME
from bot.prompts.upcoming import describe_audience
from bot.requests import Reply
from bot.views import Strong, Text

router = Router()

_HORIZONS = (timedelta(weeks=5), timedelta(weeks=53))
"""How far to look ahead.

The longer forecast is slower, so it is only used if the shorter one has too few rows.
"""
_MIN_ROWS = 6
_MAX_ROWS = 10
_LABEL_BY_KIND = {
    "mandate-expiring": gettext_noop("A mandate ends soon"),
    "missing": gettext_noop("Outstanding tasks for the meeting"),
    "review-due": gettext_noop("A mandate review is due"),
    "role-vacant": gettext_noop("A role is vacant"),
    "update": gettext_noop("A report is due"),
    "action-due": gettext_noop("An action item is due"),
}
"""Labels for the reminders whose own label or topic does not suit this list."""


class _Row(NamedTuple):
    """One reminder in the list."""

    first_at: datetime
    """When the first person gets it."""
    name: str
    people_count: int


@router.command(
    "reminders",
    Action.SEE,
    summary="See upcoming reminders",
    example="reminders",
    effect=Effect.READS,
)
def show_reminders(ctx: Context) -> Reply:
    """Shows the sender's coming reminders. A secretary sees everybody's."""
    l10n = ctx.l10n
    is_secretary = ctx.is_allowed(Action.ADMINISTER)
    reader_id = None if is_secretary else ctx.member.id
    for horizon in _HORIZONS:
        rows = list(_list_reminders(ctx, reader_id, horizon))
        if len(rows) >= _MIN_ROWS:
            break
    rows = sorted([*rows, *_list_update_requests(ctx, reader_id)])
    pause = _describe_pause(ctx)
    buttons = (
        ctx.button("Resume reminders", "snooze", "back") if pause else None,
        ctx.button("Fewer messages", "unsubscribe"),
        ctx.button("Settings", "settings"),
    )
    if not rows:
        return ctx.show(l10n.words("No reminders are scheduled"), pause, *buttons)
    if is_secretary:
        title = l10n.words("Upcoming reminders for all members")
    else:
        title = l10n.words("Your upcoming reminders")
    return ctx.show(
        title,
        pause,
        *_render_days(ctx, rows[:_MAX_ROWS], shows_counts=is_secretary),
        ctx.muted("More reminders are scheduled for later dates.") if len(rows) > _MAX_ROWS else None,
        ctx.muted("Reminders that are no longer needed will not be sent."),
        *buttons,
    )


def _describe_pause(ctx: Context) -> Text | None:
    end = ctx.member.snoozed_until
    if end is None or end <= ctx.now:
        return None
    return ctx.l10n.text(
        "Your reminders are paused until {at}. "
        "You will still be notified when a vote opens or a deadline is less than 24 hours away.",
        at=end,
    )


def _render_days(ctx: Context, rows: Sequence[_Row], *, shows_counts: bool) -> Iterator[Text]:
    """Yields one line per day, because the reminders of a day usually come in one message."""
    l10n = ctx.l10n
    for day, day_rows in groupby(rows, key=lambda row: to_local(row.first_at, ctx.member.zone).date()):
        names = []
        for row in day_rows:
            if shows_counts:
                audience = describe_audience(row.people_count, channel_count=0, l10n=l10n)
                names.append(f"{row.name} ({audience})")
            else:
                names.append(row.name)
        yield l10n.paragraph(Strong(l10n.weekday(day)), l10n.words(": "), " · ".join(names))


def _list_reminders(ctx: Context, reader_id: int | None, horizon: timedelta) -> Iterator[_Row]:
    """Yields a row for each coming reminder of one member, or of everybody if `reader_id` is None.

    It yields one row more than is shown, so that the caller can tell whether there are more.
    """
    prompts_by_row: dict[object, list[ForecastPrompt]] = {}
    until = ctx.now + horizon
    for prompt in forecast_prompts(ctx.tx, until, can_send_email=ctx.can_send_email, reader_id=reader_id):
        prompts_by_row.setdefault(_build_row_key(prompt), []).append(prompt)
    for prompts in list(prompts_by_row.values())[: _MAX_ROWS + 1]:
        first = prompts[0]
        reader_ids = {prompt.member.id for prompt in prompts}
        yield _Row(first.at, _name_reminder(ctx, first), len(reader_ids))


def _build_row_key(prompt: ForecastPrompt) -> object:
    """Returns a key that is equal for the prompts of one row.

    They have the same kind, and the same time of their rule, such as “1 week before”. Reminders with a fixed
    label share a row per deadline. The others get a row per subject.
    """
    kind_name = prompt.about
    has_fixed_label = kind_name in _LABEL_BY_KIND or REMINDERS_BY_NAME[kind_name].label
    if has_fixed_label:
        return kind_name, prompt.time_name, prompt.deadline
    return kind_name, prompt.time_name, prompt.subject_id


def _name_reminder(ctx: Context, forecast: ForecastPrompt) -> str:
    """Returns the kind's fixed label, or otherwise the reminder's topic, which can name its subject."""
    kind = REMINDERS_BY_NAME[forecast.about]
    if label := _LABEL_BY_KIND.get(forecast.about, kind.label):
        return ctx.l10n.words(label)
    prompt = Prompt(
        key="",  # it is never stored
        kind=kind.name,
        subject_id=forecast.subject_id,
        due_at=forecast.at,
        deadline=forecast.deadline,
        data=forecast.data,
        member_id=forecast.member.id,
    )
    reminder = kind.from_prompt(prompt)
    return reminder.name_topic(RenderContext.from_prompt(ctx.tx, prompt, forecast.member, ctx.l10n))


def _list_update_requests(ctx: Context, reader_id: int | None) -> Iterator[_Row]:
    """Yields a row for each group whose leads have set a recurring update request."""
    times: dict[int, dict[int | None, datetime]] = {}
    # By group and member, the time of the next request. `late_by` leaves out the overdue ones.
    for prompt in list_scheduled_requests(ctx.tx, late_by=timedelta(0)):
        if reader_id in (None, prompt.member_id):
            times.setdefault(prompt.subject_id, {}).setdefault(prompt.member_id, prompt.due_at)
    for group_id, due_times in times.items():
        name = ctx.l10n.words("Any updates for {group}?", group=ctx.tx.groups.get(group_id))
        yield _Row(min(due_times.values()), name, people_count=len(due_times))
