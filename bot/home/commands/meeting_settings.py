"""The command with which a secretary sets when and where the community usually meets."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date

from bot.commands.command import Param, StoredValues, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form, open_form, read_option
from bot.commands.registry import Router
from bot.commands.rhythm_inputs import WEEKDAY_PARAM
from bot.domain.community import Setting
from bot.domain.dates import parse_time_of_day
from bot.domain.expecting import expect
from bot.domain.instants import to_local
from bot.domain.meetings.meeting_days import MeetingDays, read_meeting_days
from bot.domain.meetings.meetings import Meeting
from bot.domain.policy import Action
from bot.domain.refusal import Refusal, blame_parameter
from bot.domain.rhythms import LAST_IN_MONTH
from bot.domain.settings import (
    DAY,
    MINUTE,
    Settings,
    collect_periods,
    describe_settings,
    format_period_setting,
    list_read_only_settings,
)
from bot.groups.cards.calls import format_duration
from bot.home.commands.community_settings import (
    name_day,
    render_next_invitation,
    render_read_only,
    save_settings,
    show_overview,
)
from bot.meetings.commands.meeting_details import read_details
from bot.people.cards import community_settings as cards
from bot.phrases import Cell, gettext_noop
from bot.requests import Reply
from bot.views import Element, Form, Link, Style, Text, plain

router = Router()

_NEVER = "never"
_MONTHLY = "months:"
_RHYTHMS = {
    "weeks:1": gettext_noop("Every week"),
    "weeks:2": gettext_noop("Every two weeks"),
    "weeks:4": gettext_noop("Every four weeks"),
    _MONTHLY: gettext_noop("Every month"),
}
_MONTHS = tuple(tuple(range(first, 13, step)) for step in (2, 3, 6, 12) for first in range(1, step + 1))
"""Every second month, every quarter, twice a year, and once."""
_WEEKS = {
    1: gettext_noop("First week of the month"),
    2: gettext_noop("Second week of the month"),
    3: gettext_noop("Third week of the month"),
    4: gettext_noop("Fourth week of the month"),
    LAST_IN_MONTH: gettext_noop("Last week of the month"),
}
_LENGTHS = tuple(minutes * MINUTE for minutes in (15, 30, 45, 60, 90, 120, 150, 180, 240, 300, 360, 480))
_WITHOUT_CALENDAR = {"rhythm": _NEVER, "weekday": "0", "week": "1", "at": "18:00", "lasts": "120 min"}


def _find_days(ctx: Context) -> MeetingDays | None:
    calendar = ctx.tx.community.calendar
    return read_meeting_days(calendar.rule) if calendar else None


def _write_months(months: Sequence[int]) -> str:
    return _MONTHLY + "-".join(map(str, months))


def _list_rhythms(ctx: Context) -> list[tuple[str, str]]:
    l10n = ctx.l10n
    options = {value: l10n.words(label) for value, label in _RHYTHMS.items()}
    days = _find_days(ctx)
    own = [days.months] if days and days.months else []
    for months in (*own, *_MONTHS):
        options[_write_months(months)] = l10n.words("In {months}", months=cards.format_months(months, l10n))
    return [*options.items(), (_NEVER, l10n.words("No regular schedule"))]


def _list_weeks(ctx: Context) -> list[tuple[str, str]]:
    return [(str(place), ctx.l10n.words(label)) for place, label in _WEEKS.items()]


def _list_lengths(ctx: Context) -> list[tuple[str, str]]:
    calendar = ctx.tx.community.calendar
    lengths = {*_LENGTHS, calendar.lasts} if calendar else _LENGTHS
    return [
        (format_period_setting(length), plain(format_duration(length, ctx.l10n)))
        for length in sorted(lengths)
    ]


RHYTHM = Param("rhythm", Takes.WORD, "Frequency", optional=True, options=_list_rhythms)
WEEK = Param(
    "week",
    Takes.WORD,
    "Week of the month",
    optional=True,
    hint=(
        "Only for meetings that are a month or more apart. "
        "For example, “Second week of the month” means the second Tuesday if you meet on Tuesdays."
    ),
    options=_list_weeks,
)
HOUR = Param("at", Takes.WORD, "Start time", optional=True)
LENGTH = Param("lasts", Takes.LINE, "Duration", optional=True, options=_list_lengths)
_DETAILS = (
    Param("place", Takes.LINE, "Usual location", optional=True, keyword="place"),
    Param("link", Takes.WORD, "Usual meeting link", optional=True, keyword="link"),
)


def _read_saved(ctx: Context) -> StoredValues:
    ctx.authorise(Action.ADMINISTER)
    settings = describe_settings(ctx.tx.community)
    values = {one.key: settings[one] for one in (Setting.AT, Setting.LASTS, Setting.PLACE, Setting.LINK)}
    if ctx.tx.community.calendar is None:
        values |= _WITHOUT_CALENDAR
    if days := _find_days(ctx):
        values[RHYTHM.name] = f"weeks:{days.weeks}" if days.weeks else _write_months(days.months)
        values[WEEKDAY_PARAM.name] = str(days.weekday)
        values[WEEK.name] = str(days.week_of_month or 1)
    return StoredValues(values)


def _build_form(ctx: Context, values: Mapping[str, str]) -> Form:
    community = ctx.tx.community
    calendar = community.calendar
    zone = calendar.zone if calendar else community.zone
    intro = [ctx.muted("Time zone: {place}", place=ctx.l10n.place(zone))]
    needed = [RHYTHM, WEEKDAY_PARAM, WEEK, HOUR, LENGTH]
    if calendar and Setting.RULE in list_read_only_settings(community):
        intro.append(render_read_only(ctx, Setting.RULE, calendar.rule))
        needed = [HOUR, LENGTH]
    if calendar and calendar.days > 1:
        intro.append(
            ctx.muted(
                "Each meeting lasts {count} days, as set in the community’s configuration file. "
                "These times apply to each day.",
                count=calendar.days,
            )
        )
    params = (*(replace(param, optional=False) for param in needed), *_DETAILS)
    return build_form(ctx, replace(ctx.command, params=params), values, tuple(intro))


@router.command(
    "set-meetings",
    Action.ADMINISTER,
    summary="Set when and where you usually meet",
    example="set-meetings",
    params=(RHYTHM, WEEKDAY_PARAM, WEEK, HOUR, LENGTH, *_DETAILS),
    title="Regular meetings",
    submit="Preview",
    hidden=True,
    stored=_read_saved,
    form=_build_form,
)
def set_meetings(ctx: Context) -> Reply:
    if not ctx.values:
        return Reply(open_form(ctx, ctx.raw_values))
    before = ctx.tx.meetings.upcoming()
    changes = save_settings(ctx, _read_wanted(ctx))
    if not changes:
        return show_overview(ctx, ctx.l10n.words("No changes were made"))
    l10n = ctx.l10n
    calendar = ctx.tx.community.calendar
    title = l10n.words("Change the regular meeting schedule?")
    yes = l10n.words("Update meeting schedule")
    if calendar is None:
        title = l10n.words("Stop holding regular meetings?")
    elif Setting.RULE in changes:
        title = l10n.words("Hold meetings {days}?", days=cards.describe_meeting_days(calendar, l10n))
        yes = l10n.words("Change meeting day")
    ctx.confirm(
        title,
        *_render_details(ctx, changes),
        *_render_dates(ctx, before),
        _explain_first_day(ctx) if changes.get(Setting.RULE) else None,
        render_next_invitation(ctx),
        yes=yes,
    )
    return show_overview(ctx, l10n.words("Settings saved"))


def _read_wanted(ctx: Context) -> Settings:
    """A typed line can leave values out, and these stay."""
    details = {
        Setting(f"calendar.{name}"): text for name, text in read_details(ctx).items() if name != "chair"
    }
    saved = _read_saved(ctx).values
    is_changed = any(ctx.text(name) not in ("", value) for name, value in saved.items())
    ctx = replace(ctx, values={**saved, **ctx.values})
    if ctx.text(RHYTHM.name) == _NEVER:
        if is_changed and ctx.tx.community.calendar is None:
            with blame_parameter(RHYTHM.name):
                raise Refusal("Choose how often you meet.")
        return {Setting.RULE: ""}
    with blame_parameter(HOUR.name):
        hour = parse_time_of_day(ctx.text(HOUR.name), ctx.l10n.vocabulary)
    wanted = {Setting.AT: hour.isoformat("minutes"), Setting.LASTS: read_option(ctx, LENGTH), **details}
    if ctx.text(RHYTHM.name) and (days := _read_days(ctx)) != _find_days(ctx):
        wanted[Setting.RULE] = days.to_rrule()
        wanted[Setting.FIRST] = days.find_first(_find_earliest_day(ctx)).isoformat()
    return wanted


def _read_days(ctx: Context) -> MeetingDays:
    unit, _, numbers = read_option(ctx, RHYTHM).partition(":")
    weekday = int(read_option(ctx, WEEKDAY_PARAM))
    if unit == "weeks":
        return MeetingDays(weekday, weeks=int(numbers))
    months = tuple(int(number) for number in numbers.split("-") if number)
    return MeetingDays(weekday, week_of_month=int(read_option(ctx, WEEK)), months=months)


def _find_earliest_day(ctx: Context) -> date:
    """People get the usual notice. A meeting that is sooner than that can still move by a few days."""
    notice = collect_periods(ctx.tx.community).get(Setting.NOTICE, DAY)
    starts = (meeting.starts_at for meeting in ctx.tx.meetings.upcoming() if meeting.starts_at > ctx.now)
    earliest = min([ctx.now + notice, *(start - 6 * DAY for start in starts)])
    return to_local(max(earliest, ctx.now + DAY), ctx.tx.community.zone).date()


def _explain_first_day(ctx: Context) -> Text | None:
    """Says if a new rhythm leaves people less than the usual notice, or skips dates to give them that."""
    community = ctx.tx.community
    first = expect(community.calendar).first
    notice = collect_periods(community).get(Setting.NOTICE, DAY)
    today = to_local(ctx.now, community.zone).date()
    if first < today + notice:
        return ctx.l10n.text(
            "Members will have less than the usual notice of {time}.",
            Style.NOTICE,
            time=cards.format_period(notice, ctx.l10n),
        )
    if expect(_find_days(ctx)).find_first(today + DAY) < first:
        return ctx.muted(
            "Earlier dates are skipped because they leave too little time to send the invitation."
        )
    return None


def _render_details(ctx: Context, changes: Settings) -> Iterator[Element]:
    l10n = ctx.l10n
    calendar = ctx.tx.community.calendar
    if calendar is None:
        return
    values: dict[Setting, Cell] = {
        Setting.AT: l10n.hour(calendar.at, calendar.zone),
        Setting.LASTS: format_duration(calendar.lasts, l10n),
        Setting.PLACE: calendar.place or "—",
        Setting.LINK: (Link(calendar.link, calendar.link),) if calendar.link else "—",
    }
    if rows := [
        (cards.format_setting_label(one, l10n), value) for one, value in values.items() if one in changes
    ]:
        yield l10n.fields(rows)


def _render_dates(ctx: Context, before: Sequence[Meeting]) -> Iterator[Text]:
    """What becomes of each coming meeting."""
    l10n = ctx.l10n
    old = {meeting.id: meeting for meeting in before}
    new = {meeting.id: meeting for meeting in ctx.tx.meetings.upcoming()}
    for number, meeting in (old | new).items():
        day = name_day(ctx, meeting.starts_at)
        if number not in new:
            yield l10n.text("The meeting on {day} will be cancelled.", day=day)
        elif number not in old:
            yield l10n.text("A meeting will be scheduled for {day}.", day=day)
        elif (was := name_day(ctx, old[number].starts_at)) != day:
            yield l10n.text("The meeting on {was} will be moved to {day}.", was=was, day=day)
        elif meeting != old[number]:
            yield l10n.text("This change will apply to the meeting on {day}.", day=day)
        else:
            yield l10n.text("The meeting on {day} will not change.", day=day)
