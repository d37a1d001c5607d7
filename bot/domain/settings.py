"""The values of the community file that a secretary can also set in chat, and which of the two holds."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass
from datetime import timedelta

from bot.domain.community import Community, PromptRule, Setting
from bot.domain.meetings.meeting_days import read_meeting_days
from bot.domain.profiles import Profile, Quorum

Settings = Mapping[Setting, str]
"""Values in the syntax of the file. An empty one removes its key, and an empty rule the whole calendar."""

DAY = timedelta(days=1)
MINUTE = timedelta(minutes=1)
TIMED_PROFILES = ("plenary-motion", "plenary-choice", "plenary-secret-motion", "plenary-secret-choice")
"""The profiles that `Setting.OPEN_FOR` covers."""
EVE = "eve"
"""The kind of reminder that `Setting.DAY_BEFORE` turns on or off."""
_RHYTHM = frozenset({Setting.RULE, Setting.FIRST})
"""These two only fit together."""


@dataclass(frozen=True, slots=True)
class Loading:
    """A file and the values from chat, checked together and ready to be stored."""

    before: Community | None
    """None at the first start"""
    after: Community
    source: str
    settings: Settings
    instead_of: str
    """the community in `PLENARY_COMMUNITY` that this file replaces"""


def find_invitation_rule(community: Community) -> PromptRule | None:
    """The rule that asks people to sign up. None if the file has none or several."""
    rules = [rule for rule in community.prompts if rule.about == "registration"]
    return rules[0] if len(rules) == 1 else None


def reminds_on_day_before(community: Community) -> bool:
    return any(rule.about == EVE for rule in community.prompts)


def list_timed_profiles(community: Community) -> list[Profile]:
    return [profile for profile in community.plenary_profiles if profile.slug in TIMED_PROFILES]


def collect_periods(community: Community) -> dict[Setting, timedelta]:
    """The settings that a form counts in days, as far as the community has them."""
    periods = {Setting.REPORTS: community.phases.papers, Setting.BRIEFING: community.phases.freeze}
    if rule := find_invitation_rule(community):
        periods[Setting.NOTICE] = max(rule.before)
    if timed := list_timed_profiles(community):
        periods[Setting.OPEN_FOR] = timed[0].window
    return periods


def write_period(period: timedelta) -> str:
    return f"{period // MINUTE} min" if period % DAY else f"{period.days}d"


def write_quorum(quorum: Quorum) -> str:
    if quorum.share is None:
        return str(quorum.number or "none")
    share = quorum.share
    return f"{'at least' if share.at_least else 'more than'} {share.of.numerator}/{share.of.denominator}"


def describe_settings(community: Community) -> dict[Setting, str]:
    """The value of every setting, wherever it comes from."""
    values = dict.fromkeys(Setting, "")
    values |= {setting: write_period(period) for setting, period in collect_periods(community).items()}
    values[Setting.DAY_BEFORE] = "yes" if reminds_on_day_before(community) else "no"
    if profiles := community.plenary_profiles:
        values[Setting.QUORUM] = write_quorum(profiles[0].quorum)
    if calendar := community.calendar:
        days = read_meeting_days(calendar.rule)
        values |= {
            Setting.RULE: days.write_rule() if days else calendar.rule,
            Setting.FIRST: calendar.first.isoformat(),
            Setting.AT: calendar.at.isoformat("minutes"),
            Setting.LASTS: write_period(calendar.lasts),
            Setting.PLACE: calendar.place,
            Setting.LINK: calendar.link,
        }
    return values


def list_read_only(community: Community) -> set[Setting]:
    """The settings for which the file has something that a form cannot express."""
    periods = collect_periods(community)
    fixed = {setting for setting, period in periods.items() if period % DAY or not period}
    fixed |= {Setting.NOTICE, Setting.OPEN_FOR} - periods.keys()
    if community.calendar and read_meeting_days(community.calendar.rule) is None:
        fixed.add(Setting.RULE)
    return fixed | community.overruled


def keep_settings(
    settings: Settings, old_file: Community, new_file: Community, fit: Callable[[Settings], bool]
) -> Settings:
    """The values from chat that still hold: the file has not changed their keys, and they `fit` it."""
    changed = {setting for setting, _ in _list_stated(old_file) ^ _list_stated(new_file)}
    if changed & _RHYTHM:
        changed |= _RHYTHM
    unchanged = {setting: value for setting, value in settings.items() if setting not in changed}
    kept: Settings = {}
    for part in _list_parts(unchanged):
        if part.keys() - kept.keys() and fit({**kept, **part}):
            kept = {**kept, **part}
    return kept


def _list_stated(file: Community) -> set[tuple[Setting, str]]:
    return {(setting, value) for setting, value in describe_settings(file).items() if setting in file.stated}


def _list_parts(settings: Settings) -> Iterator[Settings]:
    """All values, then each section, then single ones. So one conflict costs as few as possible."""
    yield settings
    for section in dict.fromkeys(setting.section for setting in settings):
        yield {setting: value for setting, value in settings.items() if setting.section == section}
    yield {setting: value for setting, value in settings.items() if setting in _RHYTHM}
    yield from ({setting: value} for setting, value in settings.items() if setting not in _RHYTHM)
