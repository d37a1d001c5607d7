"""Reads the options of a new poll as dates, in the sender's time zone.

`bot.domain.votes.option_dates` decides which options are dates.
"""

from collections.abc import Mapping, Sequence
from datetime import UTC, datetime, timedelta

from bot.commands.context import Context
from bot.domain.instants import parse_instant, to_local
from bot.domain.prompts.prompts import BEGINNING_OF_TIME
from bot.domain.votes.option_dates import OptionDate, read_option_dates

_DATE_LENGTH = len("2027-05-14")


def read_dates(ctx: Context, options: Sequence[str]) -> Mapping[str, OptionDate]:
    """Maps each option to its date, except for a “none of these”. Empty if the options are not dates."""
    dates = read_option_dates(options, ctx.now, ctx.member.zone, ctx.l10n.vocabulary)
    return {option: day._replace(readings=_skip_today(ctx, day.readings)) for option, day in dates.items()}


def _skip_today(ctx: Context, readings: tuple[str, ...]) -> tuple[str, ...]:
    """Drops today from the readings of a weekday.

    On a Tuesday, “Tuesday 10:00” means next week, because people need time to answer.
    """
    today = to_local(ctx.now, ctx.member.zone).date()
    latest = max(readings)
    time_of_day = latest[_DATE_LENGTH:]
    is_in_a_week = latest.startswith(str(today + timedelta(weeks=1)))
    if is_in_a_week and set(readings) == {f"{today}{time_of_day}", latest}:
        return (latest,)
    return readings


def convert_to_iso_times(ctx: Context, options: Sequence[str]) -> tuple[str, ...]:
    """Returns the options with each date replaced by its ISO time in UTC.

    The result is empty unless every date is an exact time, and has no remark that would be lost.
    """
    dates = read_dates(ctx, options)
    if not dates or any(day.remark or not day.exact_time for day in dates.values()):
        return ()
    instants = {
        option: parse_instant(day.exact_time, ctx.now, ctx.member.zone) for option, day in dates.items()
    }
    return tuple(instants[text].astimezone(UTC).isoformat() if text in instants else text for text in options)


def list_start_times(ctx: Context, options: Sequence[str]) -> list[datetime]:
    """Returns every time at which one of the options may begin, or nothing if they are not dates."""
    starts = (
        reading if ":" in reading else f"{reading[:_DATE_LENGTH]} 00:00"
        for day in read_dates(ctx, options).values()
        for reading in day.readings
    )
    # `parse_instant` refuses times before `now`, and a start may have passed.
    return [parse_instant(start, now=BEGINNING_OF_TIME, zone=ctx.member.zone) for start in starts]
