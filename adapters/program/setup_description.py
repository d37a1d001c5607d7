"""Reads what an operator says about a new community, in an answer or an option."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from functools import partial

from adapters.clock import Clock
from adapters.formats.community import CommunityErrors, read_community
from adapters.program.settings import SettingsErrors
from adapters.program.setup_community import FILE, IRREGULAR, MEETINGS, RHYTHMS, NewCommunity, write_day
from adapters.program.setup_terminal import WrongAnswer, read_choice
from adapters.text.catalogues import load_localizers
from bot.domain import zones
from bot.domain.dates import find_dates
from bot.domain.rhythm_grammar import parse_repetition


def read_name(typed: str) -> str:
    try:
        read_community(NewCommunity(typed).write(Clock().now().date()), FILE)
    except CommunityErrors:
        raise WrongAnswer("Enter a name of at most 100 characters.") from None
    return typed


def read_day(typed: str) -> str:
    """Returns “first Tuesday” as a rule has it: 1TU."""
    meant = parse_repetition(f"monthly {typed}", load_localizers()("en").vocabulary)
    if not meant.rhythms or meant.ordinal is None or meant.weekday is None:
        raise WrongAnswer("Enter only the day of the month, such as “first Tuesday” or “last Friday”.")
    return write_day(meant.ordinal, meant.weekday)


def read_hour(typed: str) -> str:
    """Returns “7pm” as 19:00."""
    now = Clock().now()
    day = f"{now.year + 1}-06-15"  # after a day, “19h” is no length of time
    meant = find_dates(f"{day} {typed}", now, "UTC", load_localizers()("en").vocabulary)
    hour = re.fullmatch(rf"{day} (\d\d:\d\d)", " ".join(meant))
    if hour is None:
        raise WrongAnswer("Enter a time without a time zone, such as 7pm, 9am or 19:30.")
    return hour[1]


def read_zone(typed: str) -> str:
    meant = zones.find_zones(typed, Clock().now())
    if len(meant) != 1:
        examples = ", ".join(meant[:5]) or "Europe/Rome or Nairobi"
        raise WrongAnswer(f"Enter a time zone or a large city in that zone, such as {examples}.")
    return meant[0]


READERS: Mapping[str, Callable[[str], str]] = {
    "name": read_name,
    "members": partial(read_choice, choices=(*MEETINGS,), default="people"),
    "rhythm": partial(read_choice, choices=(*RHYTHMS, IRREGULAR), default="quarterly"),
    "day": read_day,
    "hour": read_hour,
    "zone": read_zone,
}
"""By the field of `NewCommunity`, which is also the name of its option."""


def read_description(options: Mapping[str, str | None], *, has_file: bool, asks: bool) -> dict[str, str]:
    """Reads the options that are given; raises SettingsErrors with all that are wrong."""
    given = {option: typed for option, typed in options.items() if typed is not None}
    described = {}
    problems = []
    for option, typed in given.items():
        try:
            described[option] = READERS[option](typed)
        except WrongAnswer as wrong:
            problems.append(f"--{option}: {wrong}")
    if given and has_file:
        problems.append(
            f"--{next(iter(given))}: describes a new community, so it cannot be used with --community."
        )
    elif given and not asks and "name" not in given:
        problems.append("--name: is missing. A new community needs a name.")
    if given.keys() & {"day", "hour"} and described.get("rhythm", "" if asks else IRREGULAR) == IRREGULAR:
        problems.append(f"--rhythm: is required with --day or --hour. Use one of: {', '.join(RHYTHMS)}.")
    if problems:
        raise SettingsErrors(problems)
    return described
