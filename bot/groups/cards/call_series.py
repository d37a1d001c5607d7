"""Renders a series of recurring calls, and describes when they take place.

A `Rhythm` is a frequency, such as weekly. A `SeriesPattern` adds the time zone, and a sample start
(`example`) that gives the weekday and the hour. A series has one message for all its calls, which shows the
next one.

Only the next few calls of a series are stored. `ended_at` is when somebody stopped the series, which may
still have calls left after that.
"""

from collections.abc import Iterator
from dataclasses import replace
from datetime import date
from itertools import dropwhile

from bot.domain.groups.call_series import Series, SeriesPattern
from bot.domain.groups.calls import Call
from bot.domain.people.people import Member
from bot.domain.rhythms import Rhythm
from bot.facts.rhythms import describe_days
from bot.groups.cards import call_titles, calls
from bot.groups.cards.call_titles import format_call_title
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Button, Card, Style, Text, join_facts

_RHYTHM_LABELS = {
    Rhythm.WEEKLY: gettext_noop("Every week"),
    Rhythm.FORTNIGHTLY: gettext_noop("Every two weeks"),
    Rhythm.FOUR_WEEKLY: gettext_noop("Every four weeks"),
    Rhythm.MONTHLY: gettext_noop("Monthly, on the same weekday (such as the second Tuesday)"),
    Rhythm.MONTHLY_LAST: gettext_noop("Monthly, in the last week"),
}
"""The labels that do not name a weekday."""


def _capitalise(text: str) -> str:
    return text[:1].upper() + text[1:]


def label_rhythm(rhythm: Rhythm, first_day: date | None, l10n: Localizer) -> str:
    """Returns a rhythm's label for a form's option or a button.

    A monthly rhythm names its weekday if the date of the first call is known.
    """
    if first_day and rhythm.is_monthly:
        return _capitalise(describe_days(rhythm, first_day, l10n))
    return l10n.words(_RHYTHM_LABELS[rhythm])


def format_pattern(pattern: SeriesPattern, l10n: Localizer) -> str:
    """Returns a text such as “every other Thursday, 16:00 (Rome time)”."""
    days = describe_days(pattern.rhythm, pattern.example.date(), l10n)
    return f"{days}, {l10n.hour(pattern.example, pattern.zone)}"


def render_pattern(series: Series, l10n: Localizer) -> Text:
    return l10n.paragraph(_capitalise(format_pattern(series.pattern, l10n)))


def name_series(tx: Transaction, series: Series, l10n: Localizer) -> str:
    """Returns a title such as “Training call, every Monday, 16:00 (Rome time)”."""
    times = format_pattern(series.pattern, l10n)
    return format_call_title(tx, series, call_titles.SERIES_TITLE, l10n, times=times)


def list_upcoming_calls(tx: Transaction, series: Series) -> list[Call]:
    """Returns the stored calls of a series that are neither over nor cancelled, earliest first."""
    return [call for call in tx.calls.list_remaining_in_series(series.id) if call.cancelled_at is None]


def see_calls_button(tx: Transaction, series: Series, l10n: Localizer) -> Button:
    return l10n.button("See calls", "calls", tx.groups.get(series.group_id).slug)


def describe_last_call(tx: Transaction, series: Series, l10n: Localizer) -> Text | None:
    """Says when the last call of an ended series is. None if it has not been ended, or no call is left."""
    upcoming_calls = list_upcoming_calls(tx, series) if series.ended_at else ()
    return l10n.text("The last call is on {at}.", at=upcoming_calls[-1].starts_at) if upcoming_calls else None


def render_cancelled_series(
    tx: Transaction, series: Series, l10n: Localizer, *extra_lines: Text | None
) -> Card:
    title = format_call_title(tx, series, call_titles.SERIES_CANCELLED_TITLE, l10n)
    return l10n.card(title, render_pattern(series, l10n), describe_last_call(tx, series, l10n), *extra_lines)


def _describe_exceptions(tx: Transaction, series: Series, l10n: Localizer) -> Iterator[Text]:
    """Yields a line for each call after the next one that has been moved or cancelled by itself."""
    remaining_calls = tx.calls.list_remaining_in_series(series.id)
    from_next_call = list(dropwhile(lambda call: call.cancelled_at, remaining_calls))
    for call in from_next_call[1:]:
        if call.cancelled_at is None:
            if series.has_moved(call):
                yield l10n.text("One call has been moved to {at}", Style.MUTED, at=call.starts_at)
        elif call.cancelled_at != series.ended_at:  # it was not cancelled by ending the series
            yield l10n.text("No call on {at}", Style.MUTED, at=call.starts_at)


def render_series(tx: Transaction, series: Series, reader: Member | None, l10n: Localizer) -> Card:
    """Renders a series with its next call. `reader` is None for a channel.

    Only a private message lists the later calls that were moved or cancelled, and has more than two buttons.
    """
    upcoming_calls = list_upcoming_calls(tx, series)
    if not upcoming_calls:
        return l10n.card(format_call_title(tx, series, call_titles.SERIES_ENDED_TITLE, l10n))
    call = upcoming_calls[0]
    # A call is live from shortly before its start until its end.
    if call.is_live(tx.now):
        next_call_line = l10n.say("Current call: {at}", at=call.starts_at)
    else:
        next_call_line = l10n.say("Next call: {at}", at=call.starts_at)
    # The title of a series for all members already has the topic, so repeat it only if it differs.
    shown_call = calls.drop_topic_if_in_title(tx, call) if call.topic == series.topic else call
    absence_button = calls.choose_absence_button(tx, call, reader, l10n)
    buttons = calls.list_call_buttons(call, tx.now, l10n, absence_button)
    further_buttons = [replace(button, style=Style.MUTED) for button in buttons[2:]] if reader else []
    title = name_series(tx, series, l10n)
    exceptions = list(_describe_exceptions(tx, series, l10n)) if reader else []
    return l10n.card(
        title,
        l10n.paragraph(*join_facts(next_call_line, *calls.format_topic_and_place(shown_call))),
        *exceptions,
        describe_last_call(tx, series, l10n),
        *buttons[:2],
        *further_buttons,
    )


def render_channel_message(tx: Transaction, call: Call, l10n: Localizer) -> Card:
    """Renders a call's message in a channel. For the first call of a series, it shows the whole series."""
    if series := tx.calls.get_series(call.id):  # a series has the id of its first call
        return render_series(tx, series, reader=None, l10n=l10n)
    return calls.render_call(tx, call, l10n)
