"""Commands to set quiet hours and to pause reminders."""

from __future__ import annotations

import re
from dataclasses import replace
from datetime import datetime, time

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.forms import show_form
from bot.commands.registry import Router
from bot.domain.instants import read_instant, write_moment
from bot.domain.keys import Key
from bot.domain.people.hours import Hours
from bot.domain.policy import Action
from bot.domain.prompts.daytime import FRIDAY, SATURDAY, SUNDAY, THURSDAY, find_weekend
from bot.domain.refusal import Refusal
from bot.facts.prompts import replan_prompts
from bot.phrases import marked
from bot.requests import Reply

router = Router()


_HOURS = re.compile(r"(\d{1,2})[:h](\d{2})\s*[-–—]\s*(\d{1,2})[:h](\d{2})")


@router.command(
    "quiet",
    Action.OWN_SETTINGS,
    summary="The hours without reminders",
    example="quiet 19:00-08:00 weekends",
    params=(
        Param(
            "hours",
            Takes.HOURS,
            "Quiet hours",
            optional=True,
            hint="For example 19:00-08:00",
            stored=lambda ctx: f"{ctx.member.hours.end:%H:%M}-{ctx.member.hours.start:%H:%M}",
        ),
        Param(
            "weekends",
            Takes.FLAG,
            "Weekends too",
            optional=True,
            after="weekends",
            stored=lambda ctx: "" if ctx.member.hours.weekends else "weekends",
        ),
    ),
    title="Quiet hours",
)
def set_quiet_hours(ctx: Context) -> Reply:
    """Sets quiet hours and quiet weekends. Reminders then come before them."""
    weekends = "weekends" in ctx.values
    if not ctx.text("hours") and not weekends:
        return show_form(ctx, {})
    wanted = _read_hours(ctx.text("hours")) if ctx.text("hours") else ctx.member.hours
    ctx.tx.people.set_hours(ctx.member.id, replace(wanted, weekends=not weekends))
    ctx.tx.deliveries.hurry(ctx.member.id)
    replan_prompts(ctx.tx)
    free = find_weekend(ctx.member.zone)
    return ctx.done(
        "Quiet hours",
        ctx.speech.text(
            "I send reminders between {start} and {end}, your time ({zone}).",
            start=f"{wanted.start:%H:%M}",
            end=f"{wanted.end:%H:%M}",
            zone=ctx.member.zone,
        ),
        ctx.muted(FREE[free]) if weekends else ctx.muted("On every day of the week."),
        ctx.muted("If something is urgent, I write before your quiet hours, not after."),
    )


FREE = {
    (SATURDAY, SUNDAY): marked("Not on Saturdays and Sundays."),
    (FRIDAY, SATURDAY): marked("Not on Fridays and Saturdays."),
    (THURSDAY, FRIDAY): marked("Not on Thursdays and Fridays."),
    (FRIDAY, SUNDAY): marked("Not on Fridays and Sundays."),
    (FRIDAY,): marked("Not on Fridays."),
    (SATURDAY,): marked("Not on Saturdays."),
}


def _read_hours(words: str) -> Hours:
    """The remaining hours for reminders."""
    match = _HOURS.fullmatch(words.strip())
    try:
        ends = [time(int(h), int(m)) for h, m in (match.group(1, 2), match.group(3, 4))] if match else []
    except ValueError:
        ends = []
    if not ends or ends[0] == ends[1]:
        raise Refusal(
            "“{hours}” is not a span of hours.",
            hours=words,
            remedy="Write it like 19:00-08:00, and leave some time of the day for reminders.",
        )
    return Hours(start=ends[1], end=ends[0])


def _write_pause_end(ctx: Context) -> str:
    until = ctx.member.snoozed_until
    return write_moment(until, ctx.member.zone) if until and until > ctx.now else ""


@router.command(
    "snooze",
    Action.OWN_SETTINGS,
    summary="No reminders for a while",
    example="snooze 3d",
    params=(
        Param(
            "until",
            Takes.MOMENT,
            "How long",
            hint="“3d”, “12h” or a date",
            day=True,
            stored=_write_pause_end,
        ),
    ),
    title="Pause reminders",
)
def snooze(ctx: Context) -> Reply:
    """Pauses reminders. They still come in the last 24 hours before a deadline."""
    if ctx.means("choice", "back", ctx.text("until")):
        _set_snooze(ctx, None)
        return ctx.done("Reminders are on again.")
    until = read_instant(ctx.text("until"), ctx.now, ctx.member.zone)
    _set_snooze(ctx, until)
    return ctx.done(
        "Reminders are paused",
        ctx.speech.text("No reminders until {at}. Then I send what is still open in one message.", at=until),
        ctx.muted("I still tell you when a vote opens, and what ends within 24 hours."),
        ctx.button("Resume reminders", "snooze", "back"),
    )


def _set_snooze(ctx: Context, until: datetime | None) -> None:
    ctx.tx.people.set(ctx.member.id, snoozed_until=until)
    ctx.tx.deliveries.hurry(ctx.member.id)
    payload = {"until": until.isoformat()} if until else {}
    ctx.log("snoozed", Key.MEMBER.of(ctx.member.id), **payload)
