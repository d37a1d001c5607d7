"""Parses when a call takes place and how it repeats, and prepares these fields of its form.

A `Rhythm` is a frequency: every 1, 2 or 4 weeks, or monthly on a weekday such as the second or the last
Tuesday. `fit_rhythm` adjusts a monthly rhythm to the first day: a fifth Monday makes it “the last Monday”.

A `Repetition` is the parsed form of a text such as “every Tuesday”. It has the `rhythms` that the text can
mean, and perhaps a `weekday` and an `ordinal` (which such weekday of the month). “Every second Tuesday” can
be fortnightly or monthly, so its `is_clear` is False. `find_first_day` returns the first day, from a given
one on, that fits the text.

Ambiguous words are refused, with a button that opens the form with everything that was typed.
"""

import re
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta

from bot.args import Args
from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.periods import format_period, split_period
from bot.commands.proposals import OPEN_FORM_FIELD
from bot.commands.urls import complete_url
from bot.commands.values import read_period
from bot.domain.date_grammar import FROM_NOW_WORDS
from bot.domain.dates import find_dates, shorten_units
from bot.domain.groups.calls import DEFAULT_CALL_LENGTH, Call
from bot.domain.instants import (
    format_local_time,
    from_local,
    is_exact_time,
    parse_duration,
    parse_instant,
    parse_new_time,
    to_local,
)
from bot.domain.prompts.prompts import BEGINNING_OF_TIME
from bot.domain.refusal import Refusal, blame_parameter, phrase
from bot.domain.rhythm_grammar import (
    NO_REPETITION,
    Repetition,
    find_rhythm_spans,
    parse_repetition,
    starts_with_end_clause,
)
from bot.domain.rhythms import Rhythm, fit_rhythm
from bot.domain.spelling import fold_text
from bot.domain.typed_words import split_normalised
from bot.domain.zones import find_abbreviated_zones, is_iana_zone
from bot.groups.cards.call_series import label_rhythm

_HOUR_PATTERN = re.compile(r"\d:\d\d|^\D+\d+ ?(?:h|min)")
"""Matches a time of day (“15:00”) or a time from now (“in 2h”), but not “15h”, which could be either."""
_TIME_OF_DAY = re.compile(r"\d[:h]\d\d|\dh\b|[ap]m$|^\d\d?$", re.IGNORECASE)
"""Finds the last word of a time: “15:00”, “15h30”, “15h”, “3pm”, or “10” in “at 10”."""
_MAX_DATE_WORDS = 20
_DAY = timedelta(days=1)
_CALL_RHYTHMS = tuple(rhythm for rhythm in Rhythm if rhythm is not Rhythm.WEEKDAYS)


def _list_rhythm_options(ctx: Context, first: date | None = None) -> list[tuple[str, str]]:
    """Returns the rhythms that can begin on the day `first`, as a form's options. None allows all."""
    fitting = (rhythm for rhythm in _CALL_RHYTHMS if first is None or fit_rhythm(rhythm, first) is rhythm)
    return [(rhythm.value, label_rhythm(rhythm, first, ctx.l10n)) for rhythm in fitting]


# A period is a start with an optional end. `is_new_time` marks a value that can move a scheduled call.
DATE_PARAM = Param("date", Takes.PERIOD, "When", optional=True, hint="In your time zone", is_new_time=True)
LINK_PARAM = Param("link", Takes.LINK, "Link to join", optional=True)
PLACE_PARAM = Param(
    "place",
    Takes.LINE,
    "Location",
    optional=True,
    keyword="place",
    hint="Leave this blank if you are only meeting online.",
    is_topic_word=True,  # “place” can also be a word of the topic: “Our meeting place”
)
TOPIC_PARAM = Param("topic", Takes.LINE, "Topic", optional=True)
DURATION_PARAM = Param(
    "lasts",
    Takes.LINE,
    "Duration",
    optional=True,
    keyword="lasts",
    hint="For example, “4h” or “90 min”",
    typed_only=True,
)
REPEAT_PARAM = Param(
    "repeat", Takes.RHYTHM, "Repeat", optional=True, keyword="repeats", options=_list_rhythm_options
)


@dataclass(frozen=True, slots=True)
class CallTime:
    starts_at: datetime
    length: timedelta | None
    """None if the request gives no duration."""
    zone: str
    """The time zone in which repeated calls keep the same local hour."""
    rhythm: Rhythm | None = None
    """None if the request names no repetition."""
    is_postponed: bool = False
    """Whether the start was moved to a later day, because the named day does not fit the rhythm."""


def read_call_time(ctx: Context, before: Call | None) -> CallTime:
    """Parses the request's `date`, `lasts` and `repeat` parameters.

    `before` is the call that is being changed, or None for a new call.
    """
    with blame_parameter("repeat"):
        repetition = _read_repetition(ctx)
    if repetition is None:
        return _read_time(ctx, before)
    date_text = _complete_date_text(ctx, repetition, before)
    time = _read_time(ctx.with_values(date=date_text), before)
    local_start = to_local(time.starts_at, time.zone)
    day = repetition.find_first_day(local_start.date())
    rhythm = fit_rhythm(repetition.rhythms[0], day)
    if day == local_start.date():
        return replace(time, rhythm=rhythm)
    starts_at = from_local(datetime.combine(day, local_start.time()), time.zone)
    return replace(time, starts_at=starts_at, rhythm=rhythm, is_postponed=True)


def _parse_call_repetition(ctx: Context, text: str) -> Repetition:
    """Parses a rhythm, and leaves out the meanings that a call cannot have."""
    repetition = parse_repetition(text, ctx.l10n.vocabulary)
    return replace(repetition, rhythms=tuple(one for one in repetition.rhythms if one in _CALL_RHYTHMS))


def _read_repetition(ctx: Context) -> Repetition | None:
    """Parses the `repeat` parameter; None for a single call. Refuses an unsupported or unclear value."""
    text = ctx.text("repeat")
    if text in ("", NO_REPETITION):
        return None
    repetition = _parse_call_repetition(ctx, text)
    if repetition.has_end or _has_last_day(ctx):
        refusal = Refusal(
            "A recurring call cannot have an end date.",
            remedy="Leave out the end date. You can cancel the remaining calls later.",
        )
        raise _add_form_button(ctx, refusal)
    if not repetition.rhythms:
        refusal = Refusal(
            "“{words}” is not a supported frequency for calls.",
            words=text,
            remedy="Choose every week, every two or four weeks, or a day such as the first Monday of the "
            "month.",
        )
        raise _add_form_button(ctx, refusal)
    if not repetition.is_clear:
        raise _add_form_button(ctx, Refusal("What do you mean by “{words}”?", words=text))
    return repetition


def _has_last_day(ctx: Context) -> bool:
    """Whether the start goes on to say when a series ends: “11:00 until 18 December”, “11:00 for 6 weeks”."""
    words = split_period(ctx.raw_values.get("date", "")).start.split()[:_MAX_DATE_WORDS]
    return any(
        starts_with_end_clause(" ".join(words[index:]), ctx.l10n.vocabulary)
        for index in range(1, len(words))
        if _TIME_OF_DAY.search(words[index - 1]) and fold_text(words[index]) not in FROM_NOW_WORDS
    )


def _add_form_button(ctx: Context, refusal: Refusal) -> Refusal:
    """Adds a button that opens the command's form to the refusal, and returns the refusal."""
    return refusal.offer("Choose frequency", ctx.command.name, *_build_form_args(ctx))


def _build_form_args(ctx: Context) -> tuple[str, ...]:
    """Returns the arguments of a button that opens the form, filled with everything that was typed."""
    return Args.from_names({**ctx.raw_values, OPEN_FORM_FIELD: "yes"}).to_button()


def ask_about_details(ctx: Context) -> None:
    """Refuses a typed topic or location without quotation marks that may say when the call takes place."""
    args = ctx.request.args
    if not args.line:
        return
    quoted = {token for index, token in enumerate(args.tokens) if args.is_quoted(index)}
    topic = ctx.text("topic")
    if topic not in quoted and _may_describe_repetition(ctx, topic):  # “Weekly review”
        refusal = Refusal("Is this a recurring call? Its topic contains the words “{words}”.", words=topic)
        raise _add_form_button(ctx, refusal)
    for text in (topic, ctx.text("place")):
        if text not in quoted and (words := _find_time_limit(ctx, text)):
            refusal = Refusal("“{words}” was not recognised.", words=words)
            raise refusal.offer("Schedule a call", "call", *_build_form_args(ctx))


def _find_time_limit(ctx: Context, text: str) -> str:
    """Returns the end of a text such as “The Old Mill until 11:00” or “Boathouse from 3 October”, or ""."""
    vocabulary = ctx.l10n.vocabulary
    words = text.split()
    for index in range(max(len(words) - _MAX_DATE_WORDS, 0), len(words)):
        parts = set(split_normalised(words[index]))  # « jusqu’à » has two
        rest = " ".join(words[index + 1 :])
        if parts & vocabulary.words("rhythm until"):
            return " ".join(words[index:])
        if parts & vocabulary.words("rhythm since") and _find_dates(ctx, rest):
            return " ".join(words[index:])
    return ""


def _may_describe_repetition(ctx: Context, topic: str) -> bool:
    """Whether the topic names a rhythm, begins with a word such as “every”, or may end a series."""
    vocabulary = ctx.l10n.vocabulary
    words = split_normalised(topic)
    if not words:
        return False
    # `mask_phrases` replaces the words of each matching phrase with None.
    if find_rhythm_spans(topic, vocabulary) or vocabulary.mask_phrases("rhythm every", words)[0] is None:
        return True
    return starts_with_end_clause(topic, vocabulary) and bool(ctx.text("repeat"))


def _complete_date_text(ctx: Context, repetition: Repetition, before: Call | None) -> str:
    """Returns the `date` parameter, with a day put in front if it is only a time of day.

    That is the next day that fits the repetition: for “every Tuesday”, “15:00” gets next Tuesday's date.
    """
    date_text = ctx.text("date")
    zone = ctx.member.zone
    since = before.starts_at if before else ctx.now
    day = repetition.find_first_day(to_local(since, zone).date())
    if not date_text or not _is_bare_time_of_day(ctx, date_text, day):
        return date_text
    # Parsing from `BEGINNING_OF_TIME` accepts a time that is in the past.
    has_hour_passed = all(
        parse_instant(time, BEGINNING_OF_TIME, zone) <= ctx.now for time in _read_on_day(ctx, date_text, day)
    )
    if has_hour_passed:
        day = repetition.find_first_day(day + _DAY)
    return f"{day} {date_text}"


def _is_bare_time_of_day(ctx: Context, date_text: str, first_day: date) -> bool:
    """Whether the text is a time of day that names no day, such as “15:00”.

    It tries the text after two different days. If the text names a day itself, it cannot match both. The
    trial days are over a week after `first_day`, so that no hour is in the past.
    """
    for trial_day in (first_day + 8 * _DAY, first_day + 9 * _DAY):
        # The first ten characters of an ISO timestamp are its date.
        found_days = {time[:10] for time in _read_on_day(ctx, date_text, trial_day)}
        if found_days != {str(trial_day)}:
            return False
    return True


def _read_on_day(ctx: Context, date_text: str, day: date) -> tuple[str, ...]:
    """Returns the ISO timestamps that the text's start time can mean, with `day` written in front of it."""
    return _find_dates(ctx, f"{day} {split_period(date_text).start}")


def _find_dates(ctx: Context, text: str) -> tuple[str, ...]:
    return find_dates(text, ctx.now, ctx.member.zone, ctx.l10n.vocabulary, ctx.l10n.zones_of)


def _read_time(ctx: Context, before: Call | None) -> CallTime:
    """Parses the start, duration and time zone. A call whose date is empty or unchanged keeps its start."""
    zone = ctx.member.zone
    with blame_parameter("lasts"):
        duration_text = shorten_units(ctx.text("lasts"), ctx.l10n.vocabulary)
        duration = parse_duration(duration_text) if duration_text else None
    if before and ctx.text("date") in ("", format_period(before.starts_at, before.ends_at, zone)):
        return CallTime(before.starts_at, duration, before.zone)
    with blame_parameter("date"):
        old_start = before.starts_at if before else None
        period = read_period(ctx, "date", old_start, zone)
        if period.length == timedelta(0):
            raise Refusal("The start and end times of the call are the same.", remedy="Choose a later time.")
        if before:
            starts_at = _read_changed_start(ctx, period.start, before)
        else:
            starts_at = _read_start(ctx, period.start)
    named_zone = _find_named_zone(period.start, zone)
    default_zone = before.zone if before and before.starts_at == starts_at else zone
    return CallTime(starts_at, period.length or duration, named_zone or default_zone)


def _find_named_zone(date_text: str, sender_zone: str) -> str:
    """Returns the time zone that the last word of a date names, or "" if it names none.

    An ambiguous abbreviation means `sender_zone` if that fits.
    """
    _, _, last_word = date_text.rpartition(" ")
    abbreviated_zones = find_abbreviated_zones(last_word, sender_zone)  # for “EST”
    full_name = last_word if is_iana_zone(last_word) else ""  # for “America/New_York”
    return abbreviated_zones[0] if abbreviated_zones else full_name


def _read_start(ctx: Context, text: str) -> datetime:
    """Returns the start of a new call. Refuses a text that is no date or has no hour."""
    if not is_exact_time(text) or _has_last_day(ctx):
        is_from_form = bool(ctx.request.args.fields)
        remedy = None if is_from_form else phrase("If you include a topic, put it in quotation marks.")
        refusal = Refusal(
            "“{words}” is not a valid date or time.", words=ctx.raw_values["date"], remedy=remedy
        )
        raise refusal.offer("Schedule a call", "call", *_build_form_args(ctx))
    if not _HOUR_PATTERN.search(text):
        raise Refusal(
            "What time does the call start?", remedy="For example, Friday 15:00 (in your time zone)"
        )
    return parse_instant(text, ctx.now, ctx.member.zone)


def _read_changed_start(ctx: Context, text: str, before: Call) -> datetime:
    """Returns the new start of an existing call.

    An unchanged start may be in the past, so that a running call can be extended.
    """
    if _has_last_day(ctx):
        raise Refusal("“{words}” is not a valid date or time.", words=ctx.raw_values["date"])
    zone = ctx.member.zone
    if text == format_local_time(before.starts_at, zone):
        return before.starts_at
    old_time_of_day = to_local(before.starts_at, zone).time()
    return parse_new_time(text, before.starts_at, ctx.now, zone, default_time=old_time_of_day)


def pin_call_time(ctx: Context, call: Call, rhythm: Rhythm | None = None, *, has_zone: bool = False) -> None:
    """Pins the call's absolute time and its rhythm as the values that a confirmation button will send.

    “Tomorrow” then still means the same day if the button is pressed later. The time is written in the
    sender's zone, except that a future call keeps `call.zone` if it repeats or `has_zone` is set. `has_zone`
    says that `call.zone` is the zone in which the time was requested.
    """
    if rhythm and ctx.text("repeat"):
        ctx.pinned_values["repeat"] = rhythm.value
    if not (rhythm or ctx.text("date")):
        return
    may_keep_zone = bool(rhythm) or has_zone
    if may_keep_zone and call.zone != ctx.member.zone and call.starts_at > ctx.now:
        ctx.pinned_values["date"] = f"{format_period(call.starts_at, call.ends_at, call.zone)} {call.zone}"
    else:
        ctx.pinned_values["date"] = format_period(call.starts_at, call.ends_at, ctx.member.zone)


def prepare_call_inputs(
    ctx: Context, values: Mapping[str, str], before: Call | None, *, offers_once: bool = False
) -> tuple[list[Param], Mapping[str, str]]:
    """Returns the parameters and the initial values of a call's form.

    Typed values are converted to the form's format, and those that cannot be parsed stay as they were typed.
    `before` is the call that is being changed, if any. `offers_once` adds “Once” to the frequencies, as the
    default.
    """
    initial_values = {name: complete_url(text) if name == "link" else text for name, text in values.items()}
    repetition = _parse_call_repetition(ctx, values.get("repeat", ""))
    time = _try_reading_time(ctx, values, repetition, before)
    first_day = None
    if time:
        length = time.length or (before.length if before else DEFAULT_CALL_LENGTH)
        initial_values["date"] = format_period(time.starts_at, time.starts_at + length, ctx.member.zone)
        initial_values.pop("lasts", None)  # the date now includes the end
        first_day = to_local(time.starts_at, time.zone).date()
    if rhythm := _choose_initial_rhythm(repetition, time):
        initial_values["repeat"] = rhythm.value

    options = _list_rhythm_options(ctx, first_day)
    if offers_once:
        options.insert(0, (NO_REPETITION, ctx.l10n.words("Once")))
        initial_values["repeat"] = initial_values.get("repeat") or NO_REPETITION
    # A frequency that is not among the options becomes an option itself, so that it is not lost.
    repeat_text = initial_values.get("repeat")
    if repeat_text and repeat_text not in dict(options):
        options.insert(0, (repeat_text, repeat_text))
    return _list_form_params(ctx, options), initial_values


def _has_clear_rhythm(repetition: Repetition) -> bool:
    return bool(repetition.rhythms) and repetition.is_clear


def _try_reading_time(
    ctx: Context, values: Mapping[str, str], repetition: Repetition, before: Call | None
) -> CallTime | None:
    """Returns the time in `values`, or None if they have no date or cannot be parsed."""
    date_text = values.get("date", "")
    if not date_text:
        return None
    if _has_clear_rhythm(repetition):
        repeat_text = values["repeat"]
    elif repetition.weekday is not None:
        # Even if the rhythm is unclear, a weekday that it names still sets the day of the first call.
        repeat_text = repetition.format_button_value(Rhythm.WEEKLY)
    else:
        repeat_text = ""
    # `read_call_time` reads its arguments from a context, so it gets a copy with these values.
    typed_ctx = ctx.with_values(date=date_text, lasts=values.get("lasts", ""), repeat=repeat_text)
    with suppress(Refusal):
        return read_call_time(replace(typed_ctx, raw_values=values), before)
    return None


def _choose_initial_rhythm(repetition: Repetition, time: CallTime | None) -> Rhythm | None:
    """Returns the rhythm that the form selects, or None if the typed text has to stay."""
    if not _has_clear_rhythm(repetition):
        return None
    if time and time.rhythm:
        return time.rhythm
    # Without a date, a bare rhythm would lose the weekday of “every Tuesday”.
    return repetition.rhythms[0] if repetition.weekday is None else None


def _list_form_params(ctx: Context, rhythm_options: list[tuple[str, str]]) -> list[Param]:
    """Returns the command's parameters for its form, in which `date` and `repeat` are required.

    A parameter that is `typed_only` stays as it is. The form shows it only if the sender has typed a value.
    """
    required_params = {
        "date": replace(DATE_PARAM, optional=False),
        "repeat": replace(REPEAT_PARAM, optional=False, options=lambda _: rhythm_options),
    }
    return [
        param if param.typed_only else required_params.get(param.name, param) for param in ctx.command.params
    ]
