"""Describes the days on which a call, a poll or an update request repeats."""

from datetime import date

from bot.domain.rhythms import LAST_IN_MONTH, Rhythm, compute_weekday_ordinal
from bot.phrases import Localizer, gettext_noop

_WEEKLY_TEMPLATES = {
    Rhythm.WEEKDAYS: gettext_noop("every weekday"),
    Rhythm.WEEKLY: gettext_noop("every {weekday}"),
    Rhythm.FORTNIGHTLY: gettext_noop("every other {weekday}"),
    Rhythm.FOUR_WEEKLY: gettext_noop("every four weeks on {weekday}"),
}
_MONTHLY_TEMPLATES = {
    1: gettext_noop("on the first {weekday} of every month"),
    2: gettext_noop("on the second {weekday} of every month"),
    3: gettext_noop("on the third {weekday} of every month"),
    4: gettext_noop("on the fourth {weekday} of every month"),
    LAST_IN_MONTH: gettext_noop("on the last {weekday} of every month"),
}
"""The templates for monthly rhythms, by the weekday's position in its month."""


def describe_days(rhythm: Rhythm, day: date, l10n: Localizer) -> str:
    """Returns a text such as “every other Thursday”. `day` is any date on which the rhythm falls."""
    weekday = l10n.vocabulary.weekdays[day.weekday()]
    if rhythm.is_monthly:
        ordinal = compute_weekday_ordinal(day, rhythm)
        return l10n.words(_MONTHLY_TEMPLATES[ordinal], weekday=weekday)
    return l10n.words(_WEEKLY_TEMPLATES[rhythm], weekday=weekday)
