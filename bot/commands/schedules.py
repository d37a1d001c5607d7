"""Reads the schedule of a recurring poll or update request, from typed words or from a form.

A form has three inputs for it: how often, on which weekday, and at what time. Typed words are first converted
to the values of these inputs, so that both take the same path.
"""

from collections.abc import Mapping
from dataclasses import replace
from datetime import date, datetime, timedelta

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.forms import read_option
from bot.domain.dates import parse_time_of_day
from bot.domain.instants import to_local
from bot.domain.refusal import blame_parameter
from bot.domain.rhythm_grammar import NO_REPETITION, parse_repetition
from bot.domain.rhythms import Rhythm, compute_weekday_ordinal, fit_rhythm
from bot.domain.schedules import DEFAULT_HOUR, Timetable, TypedSchedule
from bot.phrases import Localizer, gettext_noop

_FREQUENCY_LABELS = {
    Rhythm.WEEKDAYS.value: gettext_noop("Every weekday"),
    Rhythm.WEEKLY.value: gettext_noop("Every week"),
    Rhythm.FORTNIGHTLY.value: gettext_noop("Every two weeks"),
    Rhythm.FOUR_WEEKLY.value: gettext_noop("Every four weeks"),
    f"{Rhythm.MONTHLY}::1": gettext_noop("Monthly, in the first week"),
    f"{Rhythm.MONTHLY}::2": gettext_noop("Monthly, in the second week"),
    f"{Rhythm.MONTHLY}::3": gettext_noop("Monthly, in the third week"),
    f"{Rhythm.MONTHLY}::4": gettext_noop("Monthly, in the fourth week"),
    Rhythm.MONTHLY_LAST.value: gettext_noop("Monthly, in the last week"),
}
"""The label of each option, by a value that `parse_repetition` can parse.

The number after “::” is the week of the month.
"""


def list_frequency_options(l10n: Localizer) -> list[tuple[str, str]]:
    return [(value, l10n.words(label)) for value, label in _FREQUENCY_LABELS.items()]


def list_weekday_options(l10n: Localizer) -> list[tuple[str, str]]:
    # After the seven days, the French list has phrases such as « lundi en 8 ».
    names = l10n.vocabulary.weekdays[:7]
    return [(str(number), name.capitalize()) for number, name in enumerate(names)]


FREQUENCY_PARAM = Param(
    "repeat", Takes.WORD, "Frequency", optional=True, options=lambda ctx: list_frequency_options(ctx.l10n)
)
WEEKDAY_PARAM = Param(
    "weekday", Takes.WORD, "Day", optional=True, options=lambda ctx: list_weekday_options(ctx.l10n)
)
HOUR_PARAM = Param("hour", Takes.WORD, "Time", optional=True)


def asks_for_schedule(values: Mapping[str, str]) -> bool:
    """Whether the values name a frequency other than “Once”."""
    return values.get(FREQUENCY_PARAM.name, "") not in ("", NO_REPETITION)


def build_timetable_values(timetable: Timetable) -> dict[str, str]:
    """Returns a timetable as the values of the three inputs."""
    days = _build_day_values(timetable.rhythm, timetable.begins.date())
    return {**days, HOUR_PARAM.name: f"{timetable.begins:%H:%M}"}


def _build_day_values(rhythm: Rhythm, first: date) -> dict[str, str]:
    """Returns the values of both menus for a rhythm that begins on the day `first`."""
    if rhythm is Rhythm.WEEKDAYS:
        return {FREQUENCY_PARAM.name: rhythm.value}
    # `first` decides whether a monthly rhythm means a numbered week or the last one.
    fitted = fit_rhythm(rhythm, first)
    if fitted is Rhythm.MONTHLY:
        week_of_month = compute_weekday_ordinal(first, fitted)
        frequency = f"{fitted}::{week_of_month}"
    else:
        frequency = fitted.value
    return {FREQUENCY_PARAM.name: frequency, WEEKDAY_PARAM.name: str(first.weekday())}


def convert_typed_schedule(ctx: Context, typed: TypedSchedule) -> dict[str, str]:
    """Returns the values of the three inputs for typed words. An unsupported rhythm gives only the hour."""
    repetition = parse_repetition(typed.rhythm, ctx.l10n.vocabulary)
    values = {HOUR_PARAM.name: typed.hour} if typed.hour else {}
    if repetition.rhythms:
        today = to_local(ctx.now, ctx.member.zone).date()
        values |= _build_day_values(repetition.rhythms[0], repetition.find_first_day(today))
    return values


def has_clear_days(ctx: Context, typed: TypedSchedule) -> bool:
    """Whether the words leave no doubt about the days, unlike “weekly” or “every second Tuesday”."""
    repetition = parse_repetition(typed.rhythm, ctx.l10n.vocabulary)
    names_days = repetition.weekday is not None or Rhythm.WEEKDAYS in repetition.rhythms
    return bool(repetition.rhythms) and repetition.is_clear and names_days


def read_timetable(ctx: Context, old: Timetable | None) -> Timetable:
    """Returns the timetable in the three inputs. It begins on the next matching day.

    If its days are those of the `old` timetable, it keeps that one's first day, and so the same weeks.
    """
    vocabulary = ctx.l10n.vocabulary
    repetition = parse_repetition(read_option(ctx, FREQUENCY_PARAM), vocabulary)
    rhythm = repetition.rhythms[0]
    if rhythm is not Rhythm.WEEKDAYS:
        repetition = replace(repetition, weekday=int(read_option(ctx, WEEKDAY_PARAM)))
    with blame_parameter(HOUR_PARAM.name):
        hour_text = ctx.text(HOUR_PARAM.name)
        hour = parse_time_of_day(hour_text, vocabulary) if hour_text else DEFAULT_HOUR
    now = to_local(ctx.now, ctx.member.zone)
    earliest_day = now.date() if now.time() < hour else now.date() + timedelta(days=1)
    first_day = repetition.find_first_day(earliest_day)
    if old and _build_day_values(old.rhythm, old.begins.date()) == _build_day_values(rhythm, first_day):
        first_day = old.begins.date()
    return Timetable(rhythm, datetime.combine(first_day, hour))
