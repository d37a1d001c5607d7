"""Reads when a call takes place and how it repeats, and prepares these inputs of a form."""

from __future__ import annotations

import re
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.periods import format_period, split_period
from bot.commands.proposals import OPEN_FORM_FIELD
from bot.commands.urls import complete_url
from bot.commands.values import read_period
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
    split_monthly_day,
)
from bot.domain.rhythms import Rhythm, fit_rhythm
from bot.domain.typed_words import split_normalised
from bot.domain.zones import find_abbreviated_zones, is_iana_zone
from bot.groups.cards.call_series import label_rhythm
from bot.requests import Args

_HAS_HOUR = re.compile(r"\d:\d\d|^\D+\d+ ?(?:h|min)")
"""An hour of the day, or hours from now. “15h” alone could be either."""
_DAY = timedelta(days=1)
_LONGEST_TIME = 12
"""In words."""


def _list_rhythms(ctx: Context, first: date | None = None) -> list[tuple[str, str]]:
    """The rhythms that can begin on a day, as the options of a form."""
    fitting = (rhythm for rhythm in Rhythm if first is None or fit_rhythm(rhythm, first) is rhythm)
    return [(rhythm.value, label_rhythm(rhythm, first, ctx.l10n)) for rhythm in fitting]


DATE = Param("date", Takes.PERIOD, "When", optional=True, hint="In your time zone", is_new_time=True)
LINK = Param("link", Takes.LINK, "Link to join", optional=True)
PLACE = Param(
    "place",
    Takes.LINE,
    "Location",
    optional=True,
    keyword="place",
    hint="Leave this blank if you are only meeting online.",
    is_topic_word=True,
)
TOPIC = Param("topic", Takes.LINE, "Topic", optional=True)
LASTS = Param(
    "lasts",
    Takes.LINE,
    "Duration",
    optional=True,
    keyword="lasts",
    hint="For example, “4h” or “90 min”",
    typed_only=True,
)
REPEAT = Param("repeat", Takes.RHYTHM, "Repeat", optional=True, keyword="repeats", options=_list_rhythms)


@dataclass(frozen=True, slots=True)
class CallTime:
    starts_at: datetime
    length: timedelta | None
    """None if the request gives none"""
    zone: str
    """whose clocks its repetitions follow"""
    rhythm: Rhythm | None = None
    is_later: bool = False
    """whether the named day does not fit the rhythm, so that it begins on a later one"""


def read_call_time(ctx: Context, before: Call | None) -> CallTime:
    """The time of a new call, or of one that was planned `before`."""
    with blame_parameter("repeat"):
        repetition = _read_repetition(ctx)
    if repetition is None:
        return _read_time(ctx, before)
    time = _read_time(ctx.with_values(date=_add_day(ctx, repetition, before)), before)
    named = to_local(time.starts_at, time.zone)
    day = repetition.find_first_day(named.date())
    rhythm = fit_rhythm(repetition.rhythms[0], day)
    if day == named.date():
        return replace(time, rhythm=rhythm)
    starts_at = from_local(datetime.combine(day, named.time()), time.zone)
    return replace(time, starts_at=starts_at, rhythm=rhythm, is_later=True)


def _read_repetition(ctx: Context) -> Repetition | None:
    words = ctx.text("repeat")
    if words in ("", NO_REPETITION):
        return None
    repetition = parse_repetition(words, ctx.l10n.vocabulary)
    if repetition.has_end:
        refusal = Refusal(
            "A recurring call cannot have an end date.",
            remedy="Leave out the end date. You can cancel the remaining calls later.",
        )
        raise _offer_form(ctx, refusal)
    if not repetition.rhythms:
        refusal = Refusal(
            "“{words}” is not a supported frequency for calls.",
            words=words,
            remedy="Choose every week, every two or four weeks, or a day such as the first Monday of the "
            "month.",
        )
        raise _offer_form(ctx, refusal)
    if not repetition.is_clear:
        raise _offer_rhythms(ctx, Refusal("What do you mean by “{words}”?", words=words), repetition)
    return repetition


def _offer_form(ctx: Context, refusal: Refusal) -> Refusal:
    return refusal.offer("Choose frequency", ctx.command.name, *_fill_form(ctx))


def _fill_form(ctx: Context) -> tuple[str, ...]:
    """The arguments of a button that opens the form with all that was typed."""
    return Args.from_names({**ctx.raw_values, OPEN_FORM_FIELD: "yes"}).to_button()


def _offer_rhythms(ctx: Context, refusal: Refusal, repetition: Repetition) -> Refusal:
    for rhythm in repetition.rhythms:
        day = replace(repetition, rhythms=(rhythm,)).find_first_day(ctx.now.date())
        label = label_rhythm(rhythm, None if repetition.ordinal is None else day, ctx.l10n)
        _offer_value(ctx, refusal, label, repetition.format_button_value(rhythm))
    return refusal


def _offer_value(ctx: Context, refusal: Refusal, label: str, repeat: str) -> None:
    values = Args.from_names({**ctx.raw_values, "repeat": repeat})
    refusal.offer(phrase("{name}", name=label), ctx.command.name, *values.to_button())


def ask_about_topic(ctx: Context) -> None:
    """Asks if a topic without quotation marks may say how the call repeats: “Weekly review”."""
    args = ctx.request.args
    topic = ctx.text("topic")
    is_quoted = any(token == topic and args.is_quoted(at) for at, token in enumerate(args.tokens))
    if args.line and not is_quoted and not ctx.text("repeat"):
        _ask_whether_repeated(ctx, topic)


def _ask_whether_repeated(ctx: Context, topic: str) -> None:
    vocabulary = ctx.l10n.vocabulary
    words = " ".join(topic[place.start : place.stop] for place in find_rhythm_spans(topic, vocabulary))
    if words or vocabulary.mask_phrases("rhythm every", split_normalised(topic))[:1] == [None]:
        refusal = Refusal(
            "Is this a recurring call? Its topic contains the words “{words}”.", words=words or topic
        )
        _offer_value(ctx, refusal, ctx.l10n.words("Once"), NO_REPETITION)
        repetition = parse_repetition(words, vocabulary)
        raise _offer_rhythms(ctx, refusal, repetition) if repetition.rhythms else _offer_form(ctx, refusal)


def _add_day(ctx: Context, repetition: Repetition, before: Call | None) -> str:
    """The words of the time. If they only name an hour, they get the rhythm's next day."""
    words = ctx.text("date")
    zone = ctx.member.zone

    def find_times(day: date) -> tuple[str, ...]:
        line = f"{day} {split_period(words).start}"
        return find_dates(line, ctx.now, zone, ctx.l10n.vocabulary, ctx.l10n.zones_of)

    day = repetition.find_first_day(to_local(before.starts_at if before else ctx.now, zone).date())
    # Words with a day of their own cannot fit two days. These are a week ahead, where no hour is past.
    for other in (day + 8 * _DAY, day + 9 * _DAY):
        if not words or {time[:10] for time in find_times(other)} != {str(other)}:
            return words
    if all(parse_instant(time, BEGINNING_OF_TIME, zone) <= ctx.now for time in find_times(day)):
        day = repetition.find_first_day(day + _DAY)
    return f"{day} {words}"


def _read_time(ctx: Context, before: Call | None) -> CallTime:
    zone = ctx.member.zone
    with blame_parameter("lasts"):
        words = shorten_units(ctx.text("lasts"), ctx.l10n.vocabulary)
        lasts = parse_duration(words) if words else None
    if before and ctx.text("date") in ("", format_period(before.starts_at, before.ends_at, zone)):
        return CallTime(before.starts_at, lasts, before.zone)
    with blame_parameter("date"):
        period = read_period(ctx, "date", before.starts_at if before else None, zone)
        if period.length == timedelta(0):
            raise Refusal("The start and end times of the call are the same.", remedy="Choose a later time.")
        starts_at = _read_later_start(ctx, period.start, before) if before else _read_start(ctx, period.start)
    usual = before.zone if before and before.starts_at == starts_at else zone
    return CallTime(starts_at, period.length or lasts, _find_named_zone(period.start, zone) or usual)


def _find_named_zone(exact: str, own: str) -> str:
    name = exact.rpartition(" ")[2]
    return next(iter(find_abbreviated_zones(name, own)), name if is_iana_zone(name) else "")


def _read_start(ctx: Context, words: str) -> datetime:
    if not is_exact_time(words):
        if ctx.request.args.line:
            _ask_about_monthly_day(ctx)
            _ask_about_last_words(ctx)
        remedy = (
            None if ctx.request.args.fields else phrase("If you include a topic, put it in quotation marks.")
        )
        refusal = Refusal("“{words}” is not a valid date or time.", words=words, remedy=remedy)
        raise refusal.offer("Schedule a call", "call", *_fill_form(ctx))
    if not _HAS_HOUR.search(words):
        raise Refusal(
            "What time does the call start?", remedy="For example, Friday 15:00 (in your time zone)"
        )
    return parse_instant(words, ctx.now, ctx.member.zone)


def _is_time(ctx: Context, words: str) -> bool:
    start = split_period(words).start
    meant = find_dates(start, ctx.now, ctx.member.zone, ctx.l10n.vocabulary, ctx.l10n.zones_of)
    return any(":" in one for one in meant)


def _ask_about_monthly_day(ctx: Context) -> None:
    """Asks whether “the second Tuesday 10:00” is one call or a series."""
    words = ctx.raw_values.get("date", "")
    found = split_monthly_day(words, ctx.l10n.vocabulary)
    if found is None:
        return
    repetition, hour = found
    day = repetition.find_first_day(to_local(ctx.now, ctx.member.zone).date() + _DAY)
    if _is_time(ctx, f"{day} {hour}"):
        dated = replace(ctx, raw_values={**ctx.raw_values, "date": f"{day} {hour}"})
        refusal = _offer_rhythms(dated, Refusal("What do you mean by “{words}”?", words=words), repetition)
        _offer_value(
            dated, refusal, ctx.l10n.words("Only on {day}", day=ctx.l10n.weekday(day)), NO_REPETITION
        )
        raise refusal


def _ask_about_last_words(ctx: Context) -> None:
    """Asks whether the words after a time are the topic: “Thursday 12:00 Budget”."""
    words = [] if ctx.text("topic") else ctx.raw_values.get("date", "").split()
    lengths = range(min(len(words) - 1, _LONGEST_TIME), 0, -1)
    length = next((count for count in lengths if _is_time(ctx, " ".join(words[:count]))), None)
    if length is None:
        return
    small = ctx.l10n.vocabulary.words("small")
    while length > 1 and words[length - 1] in small:  # “19:30 in the back room”
        length -= 1
    topic = " ".join(words[length:])
    split = replace(ctx, raw_values={**ctx.raw_values, "date": " ".join(words[:length]), "topic": topic})
    if not ctx.text("repeat"):
        _ask_whether_repeated(split, topic)
    refusal = Refusal(
        "Is “{words}” the topic of the call?",
        words=topic,
        remedy="If you include a topic, put it in quotation marks.",
    )
    refusal.offer("Use as topic", ctx.command.name, *Args.from_names(split.raw_values).to_button())
    if ctx.optional_group() == ctx.tx.groups.plenary and not ctx.text("place"):
        located = {**split.raw_values, "topic": "", "place": topic}
        refusal.offer("Use as location", ctx.command.name, *Args.from_names(located).to_button())
    raise refusal.offer("Schedule a call", "call", *_fill_form(split))


def _read_later_start(ctx: Context, words: str, before: Call) -> datetime:
    """The start of a planned call. It may stay in the past, so that a running call can last longer."""
    zone = ctx.member.zone
    if words == format_local_time(before.starts_at, zone):
        return before.starts_at
    return parse_new_time(words, before.starts_at, ctx.now, zone, to_local(before.starts_at, zone).time())


def keep_exact(ctx: Context, call: Call, rhythm: Rhythm | None = None, *, has_zone: bool = False) -> None:
    """Notes a call's time for the button of a question, so that a later press means the same."""
    if rhythm and ctx.text("repeat"):
        ctx.pinned_values["repeat"] = rhythm.value
    if (
        (rhythm or (has_zone and ctx.text("date")))
        and call.zone != ctx.member.zone
        and call.starts_at > ctx.now
    ):
        ctx.pinned_values["date"] = f"{format_period(call.starts_at, call.ends_at, call.zone)} {call.zone}"
    elif rhythm or ctx.text("date"):
        ctx.pinned_values["date"] = format_period(call.starts_at, call.ends_at, ctx.member.zone)


def prepare_inputs(
    ctx: Context, values: Mapping[str, str], before: Call | None, *, has_once: bool = False
) -> tuple[list[Param], Mapping[str, str]]:
    """The parameters and values of a call's form. Words that cannot be read stay as they were typed."""
    shown = {name: complete_url(text) if name == "link" else text for name, text in values.items()}
    repetition = parse_repetition(values.get("repeat", ""), ctx.l10n.vocabulary)
    is_readable = bool(repetition.rhythms) and repetition.is_clear
    if is_readable and repetition.weekday is None:
        shown["repeat"] = repetition.rhythms[0].value
    weekday_only = "" if repetition.weekday is None else repetition.format_button_value(Rhythm.WEEKLY)
    given = {"date": values.get("date", ""), "lasts": values.get("lasts", "")}
    typed = ctx.with_values(**given, repeat=values["repeat"] if is_readable else weekday_only)
    first = None
    with suppress(Refusal):
        if given["date"]:
            time = read_call_time(replace(typed, raw_values=values), before)
            length = time.length or (before.length if before else DEFAULT_CALL_LENGTH)
            shown["date"] = format_period(time.starts_at, time.starts_at + length, ctx.member.zone)
            shown.pop("lasts", None)
            first = to_local(time.starts_at, time.zone).date()
            if time.rhythm and is_readable:
                shown["repeat"] = time.rhythm.value
    options = _list_rhythms(ctx, first)
    if has_once:
        options.insert(0, (NO_REPETITION, ctx.l10n.words("Once")))
        shown["repeat"] = shown.get("repeat") or NO_REPETITION
    if (words := shown.get("repeat")) and words not in dict(options):
        options.insert(0, (words, words))
    needed = {
        "date": replace(DATE, optional=False),
        "repeat": replace(REPEAT, optional=False, options=lambda _: options),
    }
    params = [needed[p.name] if p.name in needed and not p.typed_only else p for p in ctx.command.params]
    return params, shown
