"""The command that shows which reminders come next."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import datetime, timedelta
from itertools import groupby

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
from bot.prompts.kinds import REMINDERS
from bot.prompts.upcoming import count_audience
from bot.requests import Reply
from bot.views import Strong, Text

router = Router()

_HORIZONS = (timedelta(weeks=5), timedelta(weeks=53))
"""The longer one costs more, so it is only used if the shorter one has too few reminders."""
_FEW = 6
_MOST = 10
_NAMES = {
    "mandate-expiring": gettext_noop("A mandate ends soon"),
    "missing": gettext_noop("Outstanding tasks for the meeting"),
    "review-due": gettext_noop("A mandate review is due"),
    "role-vacant": gettext_noop("A role is vacant"),
    "update": gettext_noop("A report is due"),
    "action-due": gettext_noop("An action item is due"),
}
"""For the reminders that have no label or topic that suits this list."""

_Row = tuple[datetime, str, int]
"""When the first person gets it, its name, and how many people get it."""


@router.command(
    "reminders",
    Action.SEE,
    summary="See upcoming reminders",
    example="reminders",
    effect=Effect.READS,
)
def show_reminders(ctx: Context) -> Reply:
    """A secretary sees everybody's."""
    l10n = ctx.l10n
    is_secretary = ctx.is_allowed(Action.ADMINISTER)
    reader = None if is_secretary else ctx.member.id
    for horizon in _HORIZONS:
        rows = list(_list_reminders(ctx, reader, horizon))
        if len(rows) >= _FEW:
            break
    rows = sorted([*rows, *_list_requests(ctx, reader)])
    pause = _describe_pause(ctx)
    buttons = (
        ctx.button("Resume reminders", "snooze", "back") if pause else None,
        ctx.button("Fewer messages", "unsubscribe"),
        ctx.button("Settings", "settings"),
    )
    if not rows:
        return ctx.show(l10n.words("No reminders are scheduled"), pause, *buttons)
    return ctx.show(
        l10n.words("Upcoming reminders for all members")
        if is_secretary
        else l10n.words("Your upcoming reminders"),
        pause,
        *_render_days(ctx, rows[:_MOST], has_counts=is_secretary),
        ctx.muted("More reminders are scheduled for later dates.") if len(rows) > _MOST else None,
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


def _render_days(ctx: Context, rows: Sequence[_Row], *, has_counts: bool) -> Iterator[Text]:
    """One line per day, because the reminders of a day usually come in one message."""
    l10n = ctx.l10n
    for day, of_day in groupby(rows, key=lambda row: to_local(row[0], ctx.member.zone).date()):
        names = (
            f"{name} ({count_audience(people, 0, l10n)})" if has_counts else name
            for _, name, people in of_day
        )
        yield l10n.paragraph(Strong(l10n.weekday(day)), l10n.words(": "), " · ".join(names))


def _list_reminders(ctx: Context, reader: int | None, horizon: timedelta) -> Iterator[_Row]:
    alike: dict[object, list[ForecastPrompt]] = {}
    for one in forecast_prompts(ctx.tx, ctx.now + horizon, mails=ctx.can_send_email, reader=reader):
        is_named_alike = one.about in _NAMES or REMINDERS[one.about].label
        subject = one.deadline if is_named_alike else one.subject_id
        alike.setdefault((one.about, one.time_name, subject), []).append(one)
    for prompts in list(alike.values())[: _MOST + 1]:
        yield prompts[0].at, _name_reminder(ctx, prompts[0]), len({one.member.id for one in prompts})


def _name_reminder(ctx: Context, one: ForecastPrompt) -> str:
    kind = REMINDERS[one.about]
    if label := _NAMES.get(one.about, kind.label):
        return ctx.l10n.words(label)
    prompt = Prompt("", kind.name, one.subject_id, one.at, one.deadline, one.data, one.member.id)
    return kind.from_prompt(prompt).name_topic(
        RenderContext.from_prompt(ctx.tx, prompt, one.member, ctx.l10n)
    )


def _list_requests(ctx: Context, reader: int | None) -> Iterator[_Row]:
    """The regular requests for news that leads have set."""
    times: dict[int, list[datetime]] = {}
    for prompt in list_scheduled_requests(ctx.tx, late_by=timedelta(0)):
        if reader in (None, prompt.member_id):
            times.setdefault(prompt.subject_id, []).append(prompt.due_at)
    for group_id, due in times.items():
        yield (
            min(due),
            ctx.l10n.words("Any updates for {group}?", group=ctx.tx.groups.get(group_id)),
            len(due),
        )
