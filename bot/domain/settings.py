"""The values of the community file that a secretary can also set in chat, and which of the two applies.

A value from chat overrides the file. When a new file is loaded, the value is dropped if the file has changed
that key itself, or if the two are not valid together (`select_surviving_settings`).

A `Setting` is a key of the file, such as "calendar.place", and its `section` is the part before the dot.
Secretaries edit the settings in a form. `community.prompts` are the reminder rules, and
`community.calendar.rule` is the meetings' recurrence rule (RFC 5545).
"""

from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass
from datetime import timedelta

from bot.domain.community import Community, PromptRule, Setting
from bot.domain.meetings.meeting_days import read_meeting_days
from bot.domain.profiles import Profile, Quorum

Settings = Mapping[Setting, str]
"""Values from chat, in the file's syntax.

An empty value removes its key, and an empty `Setting.RULE` removes the whole calendar.
"""

DAY = timedelta(days=1)
MINUTE = timedelta(minutes=1)
OPEN_FOR_PROFILES = ("plenary-motion", "plenary-choice", "plenary-secret-motion", "plenary-secret-choice")
"""The slugs of the vote profiles whose duration `Setting.OPEN_FOR` sets."""
DAY_BEFORE_REMINDER = "eve"
"""The kind of reminder that `Setting.DAY_BEFORE` turns on or off."""
_RECURRENCE_SETTINGS = frozenset({Setting.RULE, Setting.FIRST})
"""The calendar's rule and its first date only make sense together, so they are kept or dropped together."""


@dataclass(frozen=True, slots=True)
class LoadPlan:
    """A community file and the values from chat, checked together and ready to be stored."""

    before: Community | None
    """The community that is replaced. None at the first start."""
    after: Community
    source: str
    """The text of the file."""
    settings: Settings
    instead_of: str
    """The value of the environment variable `PLENARY_COMMUNITY`, or "".

    It is set only if an operator loads this file in place of the one that the variable names.
    """


def find_invitation_rule(community: Community) -> PromptRule | None:
    """Returns the reminder rule that asks people to sign up, or None if the file has none or several."""
    rules = [rule for rule in community.prompts if rule.about == "registration"]
    return rules[0] if len(rules) == 1 else None


def reminds_on_day_before(community: Community) -> bool:
    return any(rule.about == DAY_BEFORE_REMINDER for rule in community.prompts)


def list_open_for_profiles(community: Community) -> list[Profile]:
    return [profile for profile in community.plenary_profiles if profile.slug in OPEN_FOR_PROFILES]


def collect_periods(community: Community) -> dict[Setting, timedelta]:
    """Returns the settings that the form shows as a number of days, if the community has them.

    `OPEN_FOR` is how long a vote is open. The others count back from the start of a meeting: reports are due
    (`REPORTS`), the agenda closes and the briefing is sent (`BRIEFING`), and people are first asked to sign
    up (`NOTICE`).
    """
    periods = {Setting.REPORTS: community.phases.papers, Setting.BRIEFING: community.phases.freeze}
    if rule := find_invitation_rule(community):
        periods[Setting.NOTICE] = max(rule.before)
    if profiles := list_open_for_profiles(community):
        periods[Setting.OPEN_FOR] = profiles[0].window
    return periods


def format_period_setting(period: timedelta) -> str:
    """Formats a period in the file's syntax: "14d", or "90 min" if it is not whole days."""
    return f"{period // MINUTE} min" if period % DAY else f"{period.days}d"


def format_quorum_setting(quorum: Quorum) -> str:
    """Formats a quorum in the file's syntax: "none", "10" or "more than 1/2"."""
    if quorum.share is None:
        return str(quorum.number or "none")
    share = quorum.share
    return f"{'at least' if share.at_least else 'more than'} {share.of.numerator}/{share.of.denominator}"


def describe_settings(community: Community) -> dict[Setting, str]:
    """Returns the current value of every setting in the file's syntax, or "" where there is none."""
    values = dict.fromkeys(Setting, "")
    values |= {
        setting: format_period_setting(period) for setting, period in collect_periods(community).items()
    }
    values[Setting.DAY_BEFORE] = "yes" if reminds_on_day_before(community) else "no"
    values[Setting.PROXIES] = str(community.proxies.per_holder)
    values[Setting.PROXIES_IN_QUORUM] = "yes" if community.proxies.counts_for_quorum else "no"
    if profiles := community.plenary_profiles:
        values[Setting.QUORUM] = format_quorum_setting(profiles[0].quorum)
    if calendar := community.calendar:
        # A simple rule, such as “every second Tuesday”, is written in a standard form. For any other rule,
        # `days` is None.
        days = read_meeting_days(calendar.rule)
        values |= {
            Setting.RULE: days.to_rrule() if days else calendar.rule,
            Setting.FIRST: calendar.first.isoformat(),
            Setting.AT: calendar.at.isoformat("minutes"),
            Setting.LASTS: format_period_setting(calendar.lasts),
            Setting.PLACE: calendar.place,
            Setting.LINK: calendar.link,
        }
    return values


def list_read_only_settings(community: Community) -> set[Setting]:
    """Returns the settings whose value a form cannot express, or which a vote profile overrides."""
    periods = collect_periods(community)
    # The form shows a period as one or more whole days.
    read_only = {setting for setting, period in periods.items() if period % DAY or not period}
    # These two are missing if the file has no reminder rule or vote profile to which they would apply.
    read_only |= {Setting.NOTICE, Setting.OPEN_FOR} - periods.keys()
    # The form can only express simple recurrence rules, such as “every second Tuesday”.
    if community.calendar and read_meeting_days(community.calendar.rule) is None:
        read_only.add(Setting.RULE)
    return read_only | community.overridden_settings


def select_surviving_settings(
    settings: Settings, old_file: Community, new_file: Community, are_valid: Callable[[Settings], bool]
) -> Settings:
    """Returns the values from chat that still apply when `new_file` replaces `old_file`.

    A value survives if the file has not changed its key, and `are_valid` accepts it together with the new
    file.
    """
    values_in_only_one_file = _list_explicit_values(old_file) ^ _list_explicit_values(new_file)
    changed = {setting for setting, _ in values_in_only_one_file}
    if changed & _RECURRENCE_SETTINGS:
        changed |= _RECURRENCE_SETTINGS
    unchanged = {setting: value for setting, value in settings.items() if setting not in changed}
    survivors: Settings = {}
    for subset in _list_subsets(unchanged):
        adds_settings = subset.keys() - survivors.keys()
        if adds_settings and are_valid({**survivors, **subset}):
            survivors = {**survivors, **subset}
    return survivors


def _list_explicit_values(file: Community) -> set[tuple[Setting, str]]:
    """Returns the settings that the file itself states, with their values. Defaults are left out."""
    return {
        (setting, value)
        for setting, value in describe_settings(file).items()
        if setting in file.explicit_settings
    }


def _list_subsets(settings: Settings) -> Iterator[Settings]:
    """Yields all values, then each section, then single values.

    In this order, a conflict drops as few values as possible.
    """
    yield settings
    for section in dict.fromkeys(setting.section for setting in settings):
        yield {setting: value for setting, value in settings.items() if setting.section == section}
    yield {setting: value for setting, value in settings.items() if setting in _RECURRENCE_SETTINGS}
    yield from (
        {setting: value} for setting, value in settings.items() if setting not in _RECURRENCE_SETTINGS
    )
