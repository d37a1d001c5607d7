"""Reads the options of a poll as dates."""

from __future__ import annotations

import re
from collections.abc import Sequence
from datetime import UTC, datetime, timedelta

from bot.commands.context import Context
from bot.domain.dates import find_dates
from bot.domain.instants import parse_instant, to_local
from bot.domain.prompts.prompts import BEGINNING_OF_TIME
from bot.domain.text_limits import MAX_OPTIONS_LENGTH
from bot.domain.votes.drafts import MAX_VOTE_OPTIONS

_NUMBERED_DAY = re.compile(r"(?!\d\. ).*\d")


def _read_options(ctx: Context, options: Sequence[str]) -> dict[str, tuple[str, ...]]:
    """What each option can mean, or nothing if they are no dates. It leaves out one like “none of these”."""
    different = dict.fromkeys(options)
    if len(different) > MAX_VOTE_OPTIONS or sum(map(len, different)) > MAX_OPTIONS_LENGTH:
        return {}  # no poll or vote takes them, and reading dates is slow
    readings = {one: find_dates(one, ctx.now, ctx.member.zone, ctx.l10n.vocabulary) for one in different}
    dates = {option: _skip_today(ctx, meant) for option, meant in readings.items() if meant}
    others = [option for option in readings if option not in dates]
    is_way_out = len(others) == 1 and len(dates) > 1 and not any(map(str.isdecimal, others[0]))
    return dates if is_way_out or not others else {}


def _skip_today(ctx: Context, meant: tuple[str, ...]) -> tuple[str, ...]:
    """On a Tuesday, “Tuesday 10:00” is next week, because people need time to answer."""
    today = to_local(ctx.now, ctx.member.zone).date()
    later = max(meant)
    is_same_weekday = later.startswith(str(today + timedelta(weeks=1)))
    return (later,) if is_same_weekday and {*meant} == {later, f"{today}{later[10:]}"} else meant


def write_instants(ctx: Context, options: Sequence[str]) -> tuple[str, ...]:
    """The options with instants for their dates, if each date has an hour; otherwise nothing."""
    dates = _read_options(ctx, options)
    if not dates or any(len(meant) != 1 or ":" not in meant[0] for meant in dates.values()):
        return ()
    instants = {option: parse_instant(meant[0], ctx.now, ctx.member.zone) for option, meant in dates.items()}
    return tuple(instants[one].astimezone(UTC).isoformat() if one in instants else one for one in options)


def are_days(ctx: Context, options: Sequence[str]) -> bool:
    """Whether the options name days, even if only as “Tuesday, Wednesday”."""
    dates = _read_options(ctx, options)
    return bool(dates) and all(meant[0][:1].isdecimal() for meant in dates.values())


def are_dates(ctx: Context, options: Sequence[str]) -> bool:
    """Whether these days have a number or an hour. “1. Mai, 2. Mai” may also be a numbered list."""
    dates = _read_options(ctx, options).items()
    is_exact = all(":" in meant[0] or _NUMBERED_DAY.match(option) for option, meant in dates)
    return is_exact and are_days(ctx, options)


def list_starts(ctx: Context, options: Sequence[str]) -> list[datetime]:
    """Every instant at which one of these dates may begin."""
    dates = _read_options(ctx, options).values() if are_dates(ctx, options) else ()
    starts = (one if ":" in one else f"{one[:10]} 00:00" for meant in dates for one in meant)
    return [parse_instant(start, BEGINNING_OF_TIME, ctx.member.zone) for start in starts]
