"""Calls that repeat: their rhythm in words, and the one message of a series."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from datetime import date
from itertools import dropwhile

from bot.domain.groups.call_series import Series, SeriesPattern
from bot.domain.groups.calls import Call
from bot.domain.people.people import Member
from bot.domain.rhythms import LAST_IN_MONTH, Rhythm, compute_weekday_ordinal
from bot.groups.cards import call_names, calls
from bot.groups.cards.call_names import write_title
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Button, Card, Style, Text, join_facts

_WEEKLY = {
    Rhythm.WEEKLY: gettext_noop("every {weekday}"),
    Rhythm.FORTNIGHTLY: gettext_noop("every other {weekday}"),
    Rhythm.FOUR_WEEKLY: gettext_noop("every four weeks on {weekday}"),
}
_MONTHLY = {
    1: gettext_noop("on the first {weekday} of every month"),
    2: gettext_noop("on the second {weekday} of every month"),
    3: gettext_noop("on the third {weekday} of every month"),
    4: gettext_noop("on the fourth {weekday} of every month"),
    LAST_IN_MONTH: gettext_noop("on the last {weekday} of every month"),
}
_WITHOUT_DAY = {
    Rhythm.WEEKLY: gettext_noop("Every week"),
    Rhythm.FORTNIGHTLY: gettext_noop("Every two weeks"),
    Rhythm.FOUR_WEEKLY: gettext_noop("Every four weeks"),
    Rhythm.MONTHLY: gettext_noop("Monthly, on the same weekday (such as the second Tuesday)"),
    Rhythm.MONTHLY_LAST: gettext_noop("Monthly, in the last week"),
}


def name_days(rhythm: Rhythm, day: date, l10n: Localizer) -> str:
    weekday = l10n.vocabulary.weekdays[day.weekday()]
    if rhythm.is_monthly:
        place = compute_weekday_ordinal(day, rhythm)
        return l10n.words(_MONTHLY[place], weekday=weekday)
    return l10n.words(_WEEKLY[rhythm], weekday=weekday)


def _capitalise(words: str) -> str:
    return words[:1].upper() + words[1:]


def label_rhythm(rhythm: Rhythm, first: date | None, l10n: Localizer) -> str:
    """A rhythm as an option of a form, or as a button."""
    if first and rhythm.is_monthly:
        return _capitalise(name_days(rhythm, first, l10n))
    return l10n.words(_WITHOUT_DAY[rhythm])


def name_pattern(pattern: SeriesPattern, l10n: Localizer) -> str:
    """“every other Thursday, 16:00 (Rome time)”."""
    days = name_days(pattern.rhythm, pattern.example.date(), l10n)
    return f"{days}, {l10n.hour(pattern.example, pattern.zone)}"


def describe_pattern(series: Series, l10n: Localizer) -> Text:
    return l10n.paragraph(_capitalise(name_pattern(series.pattern, l10n)))


def name_series(tx: Transaction, series: Series, l10n: Localizer) -> str:
    times = name_pattern(series.pattern, l10n)
    return write_title(tx, series, call_names.SERIES, l10n, times=times)


def list_coming(tx: Transaction, series: Series) -> list[Call]:
    return [call for call in tx.calls.list_remaining_in_series(series.id) if call.cancelled_at is None]


def offer_dates(tx: Transaction, series: Series, l10n: Localizer) -> Button:
    return l10n.button("See calls", "calls", tx.groups.get(series.group_id).slug)


def describe_end(tx: Transaction, series: Series, l10n: Localizer) -> Text | None:
    """Says which call is the last one of a series that has been ended."""
    coming = list_coming(tx, series) if series.ended_at else ()
    return l10n.text("The last call is on {at}.", at=coming[-1].starts_at) if coming else None


def render_ended(tx: Transaction, series: Series, l10n: Localizer, *more: Text | None) -> Card:
    title = write_title(tx, series, call_names.SERIES_CANCELLED, l10n)
    return l10n.card(title, describe_pattern(series, l10n), describe_end(tx, series, l10n), *more)


def _describe_exceptions(tx: Transaction, series: Series, l10n: Localizer) -> Iterator[Text]:
    """The calls after the next one that do not follow the rhythm."""
    later = [*dropwhile(lambda call: call.cancelled_at, tx.calls.list_remaining_in_series(series.id))][1:]
    for call in later:
        if call.cancelled_at is None:
            if series.has_moved(call):
                yield l10n.text("One call has been moved to {at}", Style.MUTED, at=call.starts_at)
        elif call.cancelled_at != series.ended_at:
            yield l10n.text("No call on {at}", Style.MUTED, at=call.starts_at)


def render_series(tx: Transaction, series: Series, reader: Member | None, l10n: Localizer) -> Card:
    """A series with its next call, for one reader or for a channel."""
    call = next(iter(list_coming(tx, series)), None)
    if call is None:
        return l10n.card(write_title(tx, series, call_names.SERIES_ENDED, l10n))
    when = l10n.say(
        gettext_noop("Current call: {at}") if call.is_live(tx.now) else gettext_noop("Next call: {at}"),
        at=call.starts_at,
    )
    described = calls.omit_title(tx, call) if call.topic == series.topic else call
    buttons = calls.list_buttons(call, tx.now, l10n, calls.choose_excuse(tx, call, reader, l10n))
    return l10n.card(
        name_series(tx, series, l10n),
        l10n.paragraph(*join_facts(when, *calls.list_topic_and_place(described))),
        *(_describe_exceptions(tx, series, l10n) if reader else ()),
        describe_end(tx, series, l10n),
        *buttons[:2],
        *(replace(button, style=Style.MUTED) for button in buttons[2:] if reader),
    )


def render_notice(tx: Transaction, call: Call, l10n: Localizer) -> Card:
    """A call in a channel. The message of a series' first call stands for all of them."""
    series = tx.calls.get_series(call.id)
    return render_series(tx, series, None, l10n) if series else calls.render_call(tx, call, l10n)
