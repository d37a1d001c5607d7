"""Commands with which a secretary views the community's settings, and changes reminders and voting rules.

A `Setting` is a key of the community file that can also be changed in chat, such as "votes.quorum". Its `key`
is the part after the dot. `Settings` maps settings to their values, as text. A setting is read-only if a form
cannot express its value, or if a vote profile in the file overrides it.

`plenary_profiles` are the sets of rules for votes of the whole community, and the first of them is the
default. Only a club can change these rules in chat. The briefing is the summary that members get before a
meeting.

The handlers save first and then call `ctx.confirm`, so that the question can describe the new state. Until
the secretary confirms, the change is rolled back. `meeting_settings.py` shares the public helpers.
"""

import re
from collections.abc import Iterator, Mapping
from dataclasses import replace
from datetime import datetime, timedelta
from fractions import Fraction

from bot.commands.command import Effect, Param, StoredValues, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form, open_form, read_option
from bot.commands.registry import Router
from bot.domain.community import Setting, choose_name
from bot.domain.community_comparison import CommunityFileRefused
from bot.domain.dates import shorten_units
from bot.domain.instants import to_local
from bot.domain.keys import Key
from bot.domain.meetings.meetings import Phase
from bot.domain.policy import Action
from bot.domain.profiles import Quorum, QuorumOf, Share
from bot.domain.prompts.daytime import find_next_within_hours
from bot.domain.refusal import Refusal, blame_parameter
from bot.domain.settings import (
    Settings,
    collect_periods,
    describe_settings,
    format_period_setting,
    format_quorum_setting,
    list_read_only_settings,
)
from bot.domain.votes.quorum import count_needed
from bot.facts.briefing import find_briefing_time
from bot.facts.calendar import MIN_PLANNED_MEETINGS
from bot.facts.meetings import find_phases, has_no_time_for_papers
from bot.home.commands.settings import show_profile
from bot.meetings.calendar import plan_calendar
from bot.people.cards import community_settings as cards
from bot.people.founding import change_settings
from bot.prompts.forecast import find_next_sign_up_request_time
from bot.requests import Reply
from bot.views import Form, Style, Text, plain
from bot.votes.cards.rule_descriptions import name_share

router = Router()

_MAX_PERIOD_DAYS = 365
_MAX_FIXED_QUORUM = 30
"""The largest fixed number of members that the menu offers as a quorum. The community file can set any."""
_QUORUM_SHARES = (
    *(Share(Fraction(1, parts), at_least=True) for parts in (20, 10, 5, 4, 3, 2)),
    Share(Fraction(1, 2), at_least=False),
    Share(Fraction(2, 3), at_least=True),
    Share(Fraction(3, 4), at_least=True),
)
"""The shares of the voters that the menu offers as a quorum. `at_least=False` means “more than”."""
_REMINDER_SETTINGS = (Setting.NOTICE, Setting.REPORTS, Setting.BRIEFING)
"""How long before a meeting the invitation is sent, reports are due and the briefing is sent."""


@router.command(
    "settings",
    Action.BASICS,
    summary="View your settings. Secretaries can also set the meeting day, reminders and quorum",
    example="settings",
    title="Settings",
    effect=Effect.READS,
)
def show_settings(ctx: Context) -> Reply:
    """Shows the community's settings to a secretary. Anybody else gets their own profile."""
    if not ctx.is_allowed(Action.ADMINISTER):
        return show_profile(ctx)
    name = choose_name(ctx.tx.community.names, ctx.language)
    return show_settings_overview(ctx, ctx.l10n.words("Settings for {community}", community=name))


def show_settings_overview(ctx: Context, title: str) -> Reply:
    return ctx.show(
        title,
        *cards.render_overview(ctx.tx, ctx.l10n),
        ctx.button("Meetings", "set-meetings", form=True),
        ctx.button("Reminders", "set-reminders", form=True),
        ctx.button("Votes", "set-votes", form=True) if cards.has_club_votes(ctx.tx) else None,
        ctx.button("Proxies", "set-proxies", form=True) if cards.has_club_votes(ctx.tx) else None,
        ctx.button("My settings", "me"),
    )


def save_settings(ctx: Context, requested: Settings) -> Settings:
    """Saves the settings that differ from the current ones, and replans the meetings.

    Returns the changed settings, which are empty if nothing differs. Refuses if the community file does not
    allow the change.
    """
    # `ctx.occurrences` is a function that lists the dates of a recurrence rule. Without it, no meetings can
    # be planned.
    if ctx.occurrences is None:
        raise Refusal("This feature is not available in this community.")
    current = describe_settings(ctx.tx.community)
    changes = {setting: value for setting, value in requested.items() if value != current[setting]}
    if not changes:
        return changes
    # A new recurrence rule is always saved with its first date, even if that date is unchanged.
    if changes.get(Setting.RULE):
        changes[Setting.FIRST] = requested[Setting.FIRST]
    refusal = Refusal(
        "This change conflicts with the community’s configuration file.",
        remedy="Ask the person who runs Plenary to make the change in the configuration file.",
    )
    if changes.keys() & list_read_only_settings(ctx.tx.community):
        raise refusal
    try:
        # Changing one setting can move another: the report deadline follows the briefing unless it has a time
        # of its own. So `plan_settings` predicts the result, without storing anything. Any requested value
        # that the change would displace is then saved explicitly too.
        changed_community = ctx.tx.plan_settings(changes).after
        predicted = describe_settings(changed_community)
        displaced = {setting: value for setting, value in requested.items() if value != predicted[setting]}
        change_settings(ctx.tx, changes | displaced)
    except CommunityFileRefused:
        raise refusal from None
    plan_calendar(ctx.tx, ctx.occurrences)
    ctx.log("settings-changed", Key.GROUP.of(ctx.tx.groups.plenary.id), keys=" ".join(changes))
    return changes


def render_read_only_setting(ctx: Context, setting: Setting, value: str) -> Text:
    label = cards.format_setting_label(setting, ctx.l10n)
    return ctx.l10n.text(
        "{label}: {value}. This setting can only be changed in the community’s configuration file "
        "(usually community.yaml).",
        label=label,
        value=value,
    )


def render_next_invitation(ctx: Context) -> Text | None:
    """Returns a sentence about when the next meeting invitation will be sent, or None if none is due."""
    at = find_next_sign_up_request_time(ctx.tx, can_send_email=ctx.can_send_email)
    if at is None:
        return None
    if at <= ctx.now:
        return ctx.l10n.text(
            "The invitation to the next meeting will be sent now because its send date has already passed."
        )
    return ctx.l10n.text("The next invitation will be sent on {day}.", day=format_community_day(ctx, at))


def format_community_day(ctx: Context, at: datetime) -> str:
    """Returns the date in the community's time zone, with its weekday if it is in the current year."""
    day = to_local(at, ctx.tx.community.zone).date()
    text = ctx.l10n.weekday(day) if day.year == ctx.now.year else ctx.l10n.day(day)
    return text.removesuffix(".")  # avoids two full stops if “17 sept.” ends a sentence


def _list_command_settings(ctx: Context) -> list[Setting]:
    """Returns the settings that the running command changes.

    Each parameter is named after a setting's key.
    """
    names = {param.name for param in ctx.command.params}
    return [setting for setting in Setting if setting.key in names]


def _read_saved(ctx: Context) -> StoredValues:
    """Returns the form's initial values: the command's editable settings, with periods as numbers of days."""
    ctx.authorise(Action.ADMINISTER)
    values = describe_settings(ctx.tx.community)
    values |= {setting: str(period.days) for setting, period in collect_periods(ctx.tx.community).items()}
    read_only = list_read_only_settings(ctx.tx.community)
    return StoredValues(
        {setting.key: values[setting] for setting in _list_command_settings(ctx) if setting not in read_only}
    )


def _build_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """Builds a form with a required input for each editable setting, and a note for each read-only one."""
    editable = _read_saved(ctx).values
    params = tuple(replace(param, optional=False) for param in ctx.command.params if param.name in editable)
    read_only = (setting for setting in _list_command_settings(ctx) if setting.key not in editable)
    intro = tuple(
        render_read_only_setting(ctx, setting, _format_read_only_value(ctx, setting)) for setting in read_only
    )
    return build_form(ctx, replace(ctx.command, params=params), values, intro)


def _format_read_only_value(ctx: Context, setting: Setting) -> str:
    if setting is Setting.QUORUM:
        quorums = dict.fromkeys(profile.quorum for profile in ctx.tx.community.plenary_profiles)
        voter_count = cards.count_voters(ctx.tx)
        return " / ".join(_describe_quorum(ctx, quorum, voter_count) for quorum in quorums)
    period = collect_periods(ctx.tx.community).get(setting)
    return "—" if period is None else cards.format_period(period, ctx.l10n)


def _show_form(ctx: Context) -> Reply:
    """Replies with the command's form, or only with its notes if all settings are read-only."""
    form = open_form(ctx, ctx.raw_values)
    return Reply(form) if form.inputs else ctx.show(form.title, *form.intro)


def _read_days(ctx: Context, setting: Setting) -> timedelta:
    """Returns the period that was entered for a setting, such as “14”, “14 days” or “2 weeks”."""
    # This turns the unit, in the sender's language, into “d” or “w”.
    text = shorten_units(ctx.text(setting.key), ctx.l10n.vocabulary)
    match = re.fullmatch(r"([0-9]{1,3}) ?([dw]?)", text.strip())
    days = 0
    if match:
        number, unit = match.groups()
        days = int(number) * 7 if unit == "w" else int(number)
    if not 1 <= days <= _MAX_PERIOD_DAYS:
        with blame_parameter(setting.key):
            raise Refusal("Enter a number of days between 1 and {most}.", most=_MAX_PERIOD_DAYS)
    return timedelta(days=days)


def _list_send_options(ctx: Context) -> list[tuple[str, str]]:
    return [("yes", ctx.l10n.words("Send")), ("no", ctx.l10n.words("Do not send"))]


_PERIOD_PARAMS = tuple(
    Param(
        setting.key,
        Takes.WORD,
        cards.SETTING_LABELS[setting],
        optional=True,
        hint="Number of days before the meeting",
    )
    for setting in _REMINDER_SETTINGS
)
_DAY_BEFORE_PARAM = Param(
    "day_before",
    Takes.WORD,
    "Reminder the day before",
    optional=True,
    hint="Sent to people who have signed up",
    options=_list_send_options,
)


@router.command(
    "set-reminders",
    Action.ADMINISTER,
    summary="Set when invitations are sent, when reports are due and when the briefing is sent",
    example="set-reminders",
    params=(*_PERIOD_PARAMS, _DAY_BEFORE_PARAM),
    title="Meeting reminders",
    submit="Preview",
    hidden=True,
    stored=_read_saved,
    form=_build_form,
)
def set_reminders(ctx: Context) -> Reply:
    if not ctx.values:
        return _show_form(ctx)
    periods = {setting: _read_days(ctx, setting) for setting in _REMINDER_SETTINGS if ctx.text(setting.key)}
    _check_deadline_order(collect_periods(ctx.tx.community) | periods)
    values = {setting: format_period_setting(period) for setting, period in periods.items()}
    if ctx.text(_DAY_BEFORE_PARAM.name):
        values[Setting.DAY_BEFORE] = read_option(ctx, _DAY_BEFORE_PARAM)
    if not save_settings(ctx, values):
        return show_settings_overview(ctx, ctx.l10n.words("No changes were made"))
    ctx.confirm(
        ctx.l10n.words("Change the reminder schedule?"),
        ctx.l10n.text("New schedule: {times}.", times=cards.describe_reminders(ctx.tx.community, ctx.l10n)),
        render_next_invitation(ctx),
        *_render_deadlines(ctx),
        yes=ctx.l10n.words("Change reminders"),
    )
    return show_settings_overview(ctx, ctx.l10n.words("Settings saved"))


def _check_deadline_order(periods: Mapping[Setting, timedelta]) -> None:
    """Refuses if the invitation or the report deadline would come after the briefing.

    The periods count back from the meeting, so a shorter one is later.
    """
    briefing = periods[Setting.BRIEFING]
    for setting in (Setting.NOTICE, Setting.REPORTS):
        if setting in periods and periods[setting] < briefing:
            with blame_parameter(setting.key):
                raise Refusal(
                    "The invitation date and the report deadline cannot be later than the briefing.",
                    remedy=(
                        "Move the invitation and the report deadline to the day of the briefing or earlier."
                    ),
                )


def _render_deadlines(ctx: Context) -> Iterator[Text]:
    """Yields the report deadline and briefing date of the next meetings whose briefing is not due yet."""
    for meeting in ctx.tx.meetings.upcoming()[:MIN_PLANNED_MEETINGS]:
        briefing_due_at = find_briefing_time(ctx.tx, meeting)
        if briefing_due_at <= ctx.now:
            continue
        # The phases are the meeting's deadlines. `PAPERS` is the one for the groups' reports.
        reports_due_at = find_phases(ctx.tx, meeting)[Phase.PAPERS]
        # The reader's own briefing waits for their working hours.
        briefing_arrives_at = find_next_within_hours(briefing_due_at, ctx.member.zone, ctx.member.hours)
        yield ctx.l10n.text(
            "For the meeting on {day}, reports are due by {reports} and the briefing will "
            "be sent on {briefing}.",
            day=format_community_day(ctx, meeting.starts_at),
            reports=format_community_day(ctx, reports_due_at),
            briefing=format_community_day(ctx, briefing_arrives_at),
        )
        if has_no_time_for_papers(ctx.tx, meeting):
            yield ctx.muted(
                "These deadlines cannot apply to the meeting above because it is too soon after "
                "the previous meeting."
            )


def _describe_quorum(ctx: Context, quorum: Quorum, voter_count: int) -> str:
    l10n = ctx.l10n
    if quorum.of is QuorumOf.NONE:
        return l10n.words("no quorum")
    if quorum.share is None:
        return l10n.count_words("fixed at {count} member", "fixed at {count} members", quorum.number)
    share = plain(l10n.phrase(name_share(quorum.share)))
    needed = count_needed(quorum, voter_count)
    # The count is also 0 if the voters depend on who signs up for a meeting.
    if not voter_count:
        return share
    return l10n.words("{share} (currently {needed} of {all})", share=share, needed=needed, all=voter_count)


def _list_quorums(ctx: Context) -> list[tuple[str, str]]:
    """Returns the options of the quorum menu. They include the current quorum, even if it is unusual."""
    voter_count = cards.count_voters(ctx.tx)
    quorums = [
        # With `CAST`, this share of the voters must cast a ballot, which may be an abstention.
        *(Quorum(QuorumOf.CAST, share) for share in _QUORUM_SHARES),
        Quorum(QuorumOf.NONE),
        *(Quorum(QuorumOf.NUMBER, number=number) for number in range(2, _MAX_FIXED_QUORUM + 1)),
    ]
    if profiles := ctx.tx.community.plenary_profiles:
        quorums.append(profiles[0].quorum)
    # The current quorum is usually in the list already, so a dictionary removes the duplicate.
    label_by_value = {
        format_quorum_setting(quorum): _describe_quorum(ctx, quorum, voter_count) for quorum in quorums
    }
    return list(label_by_value.items())


def _explain_quorum(ctx: Context) -> Text | None:
    """Explains how many members must be present for a vote in the room, or warns that the club is too small.

    Returns None if there is no quorum, if there are no voters, or if the voters depend on who signs up.
    """
    voter_count = cards.count_voters(ctx.tx)
    needed = count_needed(ctx.tx.community.plenary_profiles[0].quorum, voter_count)
    if not (voter_count and needed):
        return None
    if needed > voter_count:
        return ctx.l10n.text(
            "The community has fewer members than this quorum, so no vote could pass yet.", Style.NOTICE
        )
    return ctx.l10n.count_text(
        "A vote in the room can be opened if at least {count} member is present.",
        "A vote in the room can be opened if at least {count} members are present.",
        needed,
    )


def require_club_votes(ctx: Context) -> None:
    ctx.authorise(Action.ADMINISTER)
    if not cards.has_club_votes(ctx.tx):
        raise Refusal("This feature is not available in this community.")


_QUORUM_PARAM = Param(
    "quorum",
    Takes.WORD,
    "Quorum",
    optional=True,
    hint=(
        "Applies to decisions and elections in which all members vote, including secret votes "
        "and votes in the room."
    ),
    options=_list_quorums,
)
_VOTING_PERIOD_PARAM = Param(
    "open_for",
    Takes.WORD,
    "Voting period (days)",
    optional=True,
    hint=(
        "Applies to decisions in which all members vote. "
        "You can still set a different deadline for an individual vote."
    ),
)


@router.command(
    "set-votes",
    Action.ADMINISTER,
    summary="Set the quorum and how long votes stay open",
    example="set-votes",
    params=(_QUORUM_PARAM, _VOTING_PERIOD_PARAM),
    title="Community-wide votes",
    submit="Preview",
    hidden=True,
    requires=require_club_votes,
    stored=_read_saved,
    form=_build_form,
)
def set_votes(ctx: Context) -> Reply:
    if not ctx.values:
        return _show_form(ctx)
    requested = {}
    if ctx.text(_QUORUM_PARAM.name):
        requested[Setting.QUORUM] = read_option(ctx, _QUORUM_PARAM)
    if ctx.text(_VOTING_PERIOD_PARAM.name):
        requested[Setting.OPEN_FOR] = format_period_setting(_read_days(ctx, Setting.OPEN_FOR))
    if not save_settings(ctx, requested):
        return show_settings_overview(ctx, ctx.l10n.words("No changes were made"))
    voting_period = ctx.tx.community.plenary_profiles[0].window
    closes_at = ctx.now + voting_period
    ctx.confirm(
        ctx.l10n.words("Change the voting rules?"),
        ctx.l10n.paragraph(*cards.describe_voting_rules(ctx.tx, ctx.l10n)),
        _explain_quorum(ctx),
        ctx.l10n.text(
            "A vote that opens today would close on {day}.", day=format_community_day(ctx, closes_at)
        ),
        ctx.muted("Votes that are already open will keep their current rules."),
        yes=ctx.l10n.words("Change rules"),
    )
    return show_settings_overview(ctx, ctx.l10n.words("Settings saved"))
