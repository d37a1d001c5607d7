"""The command with which a secretary sets when and where the community usually meets.

`community.calendar` is the schedule of the regular meetings, or None if there are none. Each of its fields is
a `Setting`, which can be changed in chat: the recurrence rule (`RULE`), the first day (`FIRST`), the start
time (`AT`), the duration (`LASTS`), `PLACE` and `LINK`. `Setting.NOTICE` is how long before a meeting the
invitation is sent.

The form asks for a rhythm, a weekday and a week of the month. These become `MeetingDays`, which is saved as
the recurrence rule. A rhythm is a string: "weeks:2" (every two weeks), "months:" (every month), "months:3-9"
(in March and September) or "never".
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date

from bot.commands.command import Param, StoredValues, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form, open_form, read_option
from bot.commands.registry import Router
from bot.commands.schedules import WEEKDAY_PARAM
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
    format_community_day,
    render_next_invitation,
    render_read_only_setting,
    save_settings,
    show_settings_overview,
)
from bot.meetings.commands.meeting_details import read_details
from bot.people.cards import community_settings as cards
from bot.phrases import Cell, gettext_noop
from bot.requests import Reply
from bot.views import Element, Form, Link, Style, Text, plain

router = Router()

_NO_RHYTHM = "never"
_MONTHLY_PREFIX = "months:"
_RHYTHM_LABELS = {
    "weeks:1": gettext_noop("Every week"),
    "weeks:2": gettext_noop("Every two weeks"),
    "weeks:4": gettext_noop("Every four weeks"),
    _MONTHLY_PREFIX: gettext_noop("Every month"),
}
_MONTH_PATTERNS = tuple(
    tuple(range(first, 13, step)) for step in (2, 3, 6, 12) for first in range(1, step + 1)
)
"""All sets of months for meeting every 2, 3, 6 or 12 months, such as (1, 4, 7, 10)."""
_WEEK_LABELS = {
    1: gettext_noop("First week of the month"),
    2: gettext_noop("Second week of the month"),
    3: gettext_noop("Third week of the month"),
    4: gettext_noop("Fourth week of the month"),
    LAST_IN_MONTH: gettext_noop("Last week of the month"),
}
_MEETING_LENGTHS = tuple(
    minutes * MINUTE for minutes in (15, 30, 45, 60, 90, 120, 150, 180, 240, 300, 360, 480)
)
_DEFAULT_FORM_VALUES = {"rhythm": _NO_RHYTHM, "weekday": "0", "week": "1", "at": "18:00", "lasts": "120 min"}
"""The form's initial values if the community has no regular meetings."""


def _find_meeting_days(ctx: Context) -> MeetingDays | None:
    """Returns the current meeting days; None if there is no calendar, or the form cannot express its rule."""
    calendar = ctx.tx.community.calendar
    return read_meeting_days(calendar.rule) if calendar else None


def _format_month_rhythm(months: Sequence[int]) -> str:
    return _MONTHLY_PREFIX + "-".join(map(str, months))


def _list_rhythms(ctx: Context) -> list[tuple[str, str]]:
    """Returns the options of the frequency menu.

    They include the current months, even if these are unusual.
    """
    l10n = ctx.l10n
    options = {value: l10n.words(label) for value, label in _RHYTHM_LABELS.items()}
    days = _find_meeting_days(ctx)
    current_months = [days.months] if days and days.months else []
    for months in (*current_months, *_MONTH_PATTERNS):
        options[_format_month_rhythm(months)] = l10n.words(
            "In {months}", months=cards.format_months(months, l10n)
        )
    return [*options.items(), (_NO_RHYTHM, l10n.words("No regular schedule"))]


def _list_weeks(ctx: Context) -> list[tuple[str, str]]:
    return [(str(week), ctx.l10n.words(label)) for week, label in _WEEK_LABELS.items()]


def _list_lengths(ctx: Context) -> list[tuple[str, str]]:
    calendar = ctx.tx.community.calendar
    lengths = {*_MEETING_LENGTHS, calendar.lasts} if calendar else _MEETING_LENGTHS
    return [
        (format_period_setting(length), plain(format_duration(length, ctx.l10n)))
        for length in sorted(lengths)
    ]


RHYTHM_PARAM = Param("rhythm", Takes.WORD, "Frequency", optional=True, options=_list_rhythms)
WEEK_PARAM = Param(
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
START_TIME_PARAM = Param("at", Takes.WORD, "Start time", optional=True)
DURATION_PARAM = Param("lasts", Takes.LINE, "Duration", optional=True, options=_list_lengths)
_LOCATION_PARAMS = (
    Param("place", Takes.LINE, "Usual location", optional=True, keyword="place"),
    Param("link", Takes.WORD, "Usual meeting link", optional=True, keyword="link"),
)


def _read_saved(ctx: Context) -> StoredValues:
    """Returns the current schedule as the form's initial values."""
    ctx.authorise(Action.ADMINISTER)
    settings = describe_settings(ctx.tx.community)
    values = {
        setting.key: settings[setting] for setting in (Setting.AT, Setting.LASTS, Setting.PLACE, Setting.LINK)
    }
    if ctx.tx.community.calendar is None:
        values |= _DEFAULT_FORM_VALUES
    if days := _find_meeting_days(ctx):
        values[RHYTHM_PARAM.name] = f"weeks:{days.weeks}" if days.weeks else _format_month_rhythm(days.months)
        values[WEEKDAY_PARAM.name] = str(days.weekday)
        values[WEEK_PARAM.name] = str(days.week_of_month or 1)
    return StoredValues(values)


def _build_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """Builds the form.

    It does not ask for the days if the recurrence rule can only be changed in the file.
    """
    community = ctx.tx.community
    calendar = community.calendar
    zone = calendar.zone if calendar else community.zone
    intro = [ctx.muted("Time zone: {place}", place=ctx.l10n.place(zone))]
    required_params = [RHYTHM_PARAM, WEEKDAY_PARAM, WEEK_PARAM, START_TIME_PARAM, DURATION_PARAM]
    if calendar and Setting.RULE in list_read_only_settings(community):
        intro.append(render_read_only_setting(ctx, Setting.RULE, calendar.rule))
        required_params = [START_TIME_PARAM, DURATION_PARAM]
    if calendar and calendar.days > 1:
        intro.append(
            ctx.muted(
                "Each meeting lasts {count} days, as set in the community’s configuration file. "
                "These times apply to each day.",
                count=calendar.days,
            )
        )
    params = (*(replace(param, optional=False) for param in required_params), *_LOCATION_PARAMS)
    return build_form(ctx, replace(ctx.command, params=params), values, tuple(intro))


@router.command(
    "set-meetings",
    Action.ADMINISTER,
    summary="Set when and where you usually meet",
    example="set-meetings",
    params=(RHYTHM_PARAM, WEEKDAY_PARAM, WEEK_PARAM, START_TIME_PARAM, DURATION_PARAM, *_LOCATION_PARAMS),
    title="Regular meetings",
    submit="Preview",
    hidden=True,
    stored=_read_saved,
    form=_build_form,
)
def set_meetings(ctx: Context) -> Reply:
    """Saves the schedule, and asks for confirmation with the effect on each upcoming meeting.

    It saves first, so that the question can describe the result. Until the secretary confirms, the change is
    rolled back.
    """
    if not ctx.values:
        return Reply(open_form(ctx, ctx.raw_values))
    old_meetings = ctx.tx.meetings.upcoming()
    changes = save_settings(ctx, _read_requested_settings(ctx))
    if not changes:
        return show_settings_overview(ctx, ctx.l10n.words("No changes were made"))
    l10n = ctx.l10n
    calendar = ctx.tx.community.calendar
    title = l10n.words("Change the regular meeting schedule?")
    confirm_label = l10n.words("Update meeting schedule")
    if calendar is None:
        title = l10n.words("Stop holding regular meetings?")
    elif Setting.RULE in changes:
        title = l10n.words("Hold meetings {days}?", days=cards.describe_meeting_days(calendar, l10n))
        confirm_label = l10n.words("Change meeting day")
    ctx.confirm(
        title,
        *_render_changed_details(ctx, changes),
        *_render_meeting_changes(ctx, old_meetings),
        _explain_first_day(ctx) if changes.get(Setting.RULE) else None,
        render_next_invitation(ctx),
        yes=confirm_label,
    )
    return show_settings_overview(ctx, l10n.words("Settings saved"))


def _read_requested_settings(ctx: Context) -> Settings:
    """Returns the settings that the request asks for.

    Values that a typed command leaves out stay as they are.
    """
    # `read_details` returns a meeting's "place", "link" and "chair", as far as the request has them. Only the
    # first two are settings.
    details = {
        Setting(f"calendar.{name}"): text for name, text in read_details(ctx).items() if name != "chair"
    }
    saved = _read_saved(ctx).values
    has_changed_input = any(ctx.text(name) and ctx.text(name) != value for name, value in saved.items())
    # From here on, `ctx` gives the saved value for any argument that the request leaves out.
    ctx = replace(ctx, values={**saved, **ctx.values})
    if ctx.text(RHYTHM_PARAM.name) == _NO_RHYTHM:
        # Without a calendar, the form preselects “never”. If the secretary has left that but changed another
        # input, such as the start time, saving “never” would silently discard their change.
        if has_changed_input and ctx.tx.community.calendar is None:
            with blame_parameter(RHYTHM_PARAM.name):
                raise Refusal("Choose how often you meet.")
        # An empty rule means no regular meetings.
        return {Setting.RULE: ""}
    with blame_parameter(START_TIME_PARAM.name):
        start_time = parse_time_of_day(ctx.text(START_TIME_PARAM.name), ctx.l10n.vocabulary)
    requested = {
        Setting.AT: start_time.isoformat("minutes"),
        Setting.LASTS: read_option(ctx, DURATION_PARAM),
        **details,
    }
    # There is no rhythm if the form cannot express the current rule. That rule then stays as it is.
    if not ctx.text(RHYTHM_PARAM.name):
        return requested
    days = _read_requested_days(ctx)
    if days != _find_meeting_days(ctx):
        requested[Setting.RULE] = days.to_rrule()
        requested[Setting.FIRST] = days.find_first(_find_earliest_day(ctx)).isoformat()
    return requested


def _read_requested_days(ctx: Context) -> MeetingDays:
    unit, _, numbers = read_option(ctx, RHYTHM_PARAM).partition(":")
    weekday = int(read_option(ctx, WEEKDAY_PARAM))
    if unit == "weeks":
        return MeetingDays(weekday, weeks=int(numbers))
    months = tuple(int(number) for number in numbers.split("-") if number)
    return MeetingDays(weekday, week_of_month=int(read_option(ctx, WEEK_PARAM)), months=months)


def _find_earliest_day(ctx: Context) -> date:
    """Returns the earliest day on which a new schedule can begin, which is never before tomorrow.

    People normally get the usual notice. But a planned meeting can always move up to six days earlier, even
    if that leaves less notice.
    """
    notice = collect_periods(ctx.tx.community).get(Setting.NOTICE, DAY)
    starts = (meeting.starts_at for meeting in ctx.tx.meetings.upcoming() if meeting.starts_at > ctx.now)
    earliest = min([ctx.now + notice, *(start - 6 * DAY for start in starts)])
    return to_local(max(earliest, ctx.now + DAY), ctx.tx.community.zone).date()


def _explain_first_day(ctx: Context) -> Text | None:
    """Warns if a new schedule gives less than the usual notice.

    If the schedule skips dates to give that notice, it says so instead. It returns None if neither applies.
    """
    community = ctx.tx.community
    first_day = expect(community.calendar).first
    notice = collect_periods(community).get(Setting.NOTICE, DAY)
    today = to_local(ctx.now, community.zone).date()
    if first_day < today + notice:
        return ctx.l10n.text(
            "Members will have less than the usual notice of {time}.",
            Style.NOTICE,
            time=cards.format_period(notice, ctx.l10n),
        )
    first_day_without_notice = expect(_find_meeting_days(ctx)).find_first(today + DAY)
    if first_day_without_notice < first_day:
        return ctx.muted(
            "Earlier dates are skipped because they leave too little time to send the invitation."
        )
    return None


def _render_changed_details(ctx: Context, changes: Settings) -> Iterator[Element]:
    """Yields the new start time, duration, location and link, as far as they have changed."""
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
    rows = [
        (cards.format_setting_label(setting, l10n), value)
        for setting, value in values.items()
        if setting in changes
    ]
    if rows:
        yield l10n.fields(rows)


def _render_meeting_changes(ctx: Context, old_meetings: Sequence[Meeting]) -> Iterator[Text]:
    """Yields a sentence for each upcoming meeting that says how the new schedule affects it."""
    l10n = ctx.l10n
    old = {meeting.id: meeting for meeting in old_meetings}
    new = {meeting.id: meeting for meeting in ctx.tx.meetings.upcoming()}
    for meeting_id, meeting in (old | new).items():
        day = format_community_day(ctx, meeting.starts_at)
        if meeting_id not in new:
            yield l10n.text("The meeting on {day} will be cancelled.", day=day)
            continue
        if meeting_id not in old:
            yield l10n.text("A meeting will be scheduled for {day}.", day=day)
            continue
        old_day = format_community_day(ctx, old[meeting_id].starts_at)
        if old_day != day:
            yield l10n.text("The meeting on {was} will be moved to {day}.", was=old_day, day=day)
        elif meeting != old[meeting_id]:
            yield l10n.text("This change will apply to the meeting on {day}.", day=day)
        else:
            yield l10n.text("The meeting on {day} will not change.", day=day)
