"""Applies the community file's shorthand sections, `reminders` and `votes`, and the settings from chat.

A "short key" is a key in these two sections, and changes several detailed keys at once:

- `reminders.notice`: when people are first asked to sign up for a meeting. The reminder rule that asks them
  is called the invitation.
- `reminders.reports`: when reports are due (`phases.papers`).
- `reminders.briefing`: when the agenda closes and the briefing goes out (`phases.freeze`).
- `reminders.day_before`: whether participants get a reminder on the day before.
- `votes.quorum` and `votes.open_for`: the quorum and the voting period (`window`) of the plenary's vote
  profiles.
- `votes.proxies` and `votes.proxies_in_quorum`: the rule for proxies.

All times are durations before the meeting, so a longer one is earlier. `community.prompts` are the reminder
rules, each with its kind (`about`) and its times (`before`). A `Setting` is a key that a secretary can also
set in chat: a short key, or one in `calendar`. `tree` is the file's raw YAML, without the defaults.
"""

from collections.abc import Iterator
from dataclasses import replace
from datetime import timedelta
from typing import Any

from adapters.file_problems import Problem
from adapters.formats.community.defaults import find_free_slug
from adapters.formats.community.document import Document
from adapters.formats.community.schema import CommunityShape, RemindersShape, VotesShape
from adapters.formats.community.values import write_duration
from bot.domain.community import Community, PromptRule, Setting
from bot.domain.meetings.proxies import ProxyRule
from bot.domain.profiles import Profile
from bot.domain.settings import (
    DAY,
    DAY_BEFORE_REMINDER,
    Settings,
    collect_periods,
    find_invitation_rule,
    list_open_for_profiles,
    reminds_on_day_before,
)
from bot.prompts.kinds import REMINDERS_BY_NAME

_LAST_INVITATION_DELAY = timedelta(hours=13)
"""The last request to sign up is due this long after the briefing, so that both come in one message."""
_PHASE_KEYS = {Setting.REPORTS: "papers", Setting.BRIEFING: "freeze"}
"""The key in `calendar.phases` that sets the same deadline as each short key."""
_SENT_WITH_INVITATION = ("missing", "role-vacant")
"""The reminders of what is still missing for a meeting, and of vacant roles in groups.

A club's secretary gets them together with a request to sign up, so their times move with the invitation's.
"""


def add_settings(document: Document, settings: Settings) -> Document:
    """Returns the document as if the settings from chat were written in the file. "" removes a key."""
    tree = dict(document.tree)
    # An empty recurrence rule turns the calendar off, which the caller does after validation.
    has_no_calendar = settings.get(Setting.RULE) == ""
    for setting, value in settings.items():
        if setting.section == "calendar" and has_no_calendar:
            continue
        section = {**tree.get(setting.section, {}), setting.key: value}
        tree[setting.section] = {key: text for key, text in section.items() if text != ""}
    return replace(document, tree=tree)


def apply_short_keys(community: Community, shape: CommunityShape, tree: dict[str, Any]) -> Community:
    """Returns the community with the sections `votes` and `reminders` applied.

    It also records which settings the file states explicitly, and which a profile overrules with a value of
    its own.
    """
    community = replace(
        community,
        proxies=ProxyRule(shape.votes.proxies, shape.votes.proxies_in_quorum),
        explicit_settings=frozenset(_list_stated(tree)),
        overridden_settings=frozenset(_list_overruled(community, tree)),
        profiles=tuple(_apply_votes(community, profile, shape.votes, tree) for profile in community.profiles),
    )
    community = _switch_day_before(community, shape.reminders)
    return _move_phases(_move_invitations(community, shape.reminders), shape.reminders)


def _list_stated(tree: dict[str, Any]) -> Iterator[Setting]:
    """Yields the settings that the file states, with the short key or with the detailed keys behind it."""
    yield from (setting for setting in Setting if setting.key in tree.get(setting.section, {}))
    yield from _list_stated_phases(tree)
    if "prompts" in tree:
        yield from (Setting.NOTICE, Setting.DAY_BEFORE)


def _list_stated_phases(tree: dict[str, Any]) -> list[Setting]:
    phases = tree.get("calendar", {}).get("phases", {})
    return [setting for setting, key in _PHASE_KEYS.items() if key in phases]


def _sets_profile_key(tree: dict[str, Any], profile: Profile, key: str) -> bool:
    """Whether the file itself sets `key` for this profile."""
    return any(key in tree.get(name, {}).get(profile.slug, {}) for name in ("profiles", "more_profiles"))


def _list_overruled(community: Community, tree: dict[str, Any]) -> Iterator[Setting]:
    """Yields the keys of `votes` for which at least one affected profile has its own value in the file."""
    if any(_sets_profile_key(tree, profile, "quorum") for profile in community.plenary_profiles):
        yield Setting.QUORUM
    if any(_sets_profile_key(tree, profile, "window") for profile in list_open_for_profiles(community)):
        yield Setting.OPEN_FOR


def _apply_votes(community: Community, profile: Profile, votes: VotesShape, tree: dict[str, Any]) -> Profile:
    """Applies the section `votes` to one profile. A value that the file sets for the profile itself wins."""
    # `open_for` sets the voting period (`window`) of only some of the plenary's profiles.
    follows_open_for = profile in list_open_for_profiles(community)
    is_for_plenary = profile in community.plenary_profiles
    if votes.quorum and is_for_plenary and not _sets_profile_key(tree, profile, "quorum"):
        profile = replace(profile, quorum=votes.quorum)
    if votes.open_for and follows_open_for and not _sets_profile_key(tree, profile, "window"):
        profile = replace(profile, window=votes.open_for)
        if not _sets_profile_key(tree, profile, "shortest"):
            profile = replace(profile, shortest=min(profile.shortest, profile.window))
    return profile


def _switch_day_before(community: Community, reminders: RemindersShape) -> Community:
    """Adds or removes the reminder on the day before a meeting. A rule that is already on keeps its times."""
    if reminders.day_before is None or reminders.day_before == reminds_on_day_before(community):
        return community
    rules = [rule for rule in community.prompts if rule.about != DAY_BEFORE_REMINDER]
    if reminders.day_before:
        slug = find_free_slug(DAY_BEFORE_REMINDER, {rule.slug for rule in rules})
        whom = REMINDERS_BY_NAME[DAY_BEFORE_REMINDER].whom
        rules.append(PromptRule(slug, about=DAY_BEFORE_REMINDER, before=(DAY,), whom=whom))
    return replace(community, prompts=tuple(rules))


def _move_phases(community: Community, reminders: RemindersShape) -> Community:
    """Moves the deadlines for reports (`papers`) and for the briefing (`freeze`).

    If the file gives reports no time of their own, they are due with the briefing at the latest.
    """
    freeze = reminders.briefing or community.phases.freeze
    papers = reminders.reports or community.phases.papers
    if reminders.briefing and Setting.REPORTS not in community.explicit_settings:
        papers = max(papers, freeze)
    return replace(community, phases=replace(community.phases, papers=papers, freeze=freeze))


def _move_invitations(community: Community, reminders: RemindersShape) -> Community:
    """Moves the first request to sign up to `reminders.notice`, and the last one to just after the briefing.

    The last one moves only if `reminders.briefing` changes the time of the briefing.
    """
    invitation = find_invitation_rule(community)
    if invitation is None:
        return community
    old_first = max(invitation.before)
    old_last = min(invitation.before)
    first = reminders.notice or old_first
    last = old_last
    if reminders.briefing and reminders.briefing != community.phases.freeze:
        last = reminders.briefing - _LAST_INVITATION_DELAY
    # Maps old times to new ones. If the invitation has only one time, `old_last` equals `old_first`, and the
    # later entry wins, so that time moves to `first`.
    new_times = {old_last: last, old_first: first}
    rules = []
    for rule in community.prompts:
        moved_times = tuple(dict.fromkeys(new_times.get(time, time) for time in rule.before))
        if rule is invitation:
            # Requests that would now come before the first or after the last are dropped.
            before = tuple(time for time in moved_times if min(last, first) <= time <= first)
            # `is_notice` marks the first request as the meeting's formal notice, which nothing may delay.
            rules.append(replace(rule, before=before, is_notice=reminders.notice is not None))
        elif community.is_club and rule.about in _SENT_WITH_INVITATION:
            rules.append(replace(rule, before=moved_times))
        else:
            rules.append(rule)
    return replace(community, prompts=tuple(rules))


def check_short_keys(community: Community, document: Document, settings: Settings) -> Iterator[Problem]:
    """Yields conflicts between short keys and the rest of `document`, which includes the `settings`."""
    for setting in Setting:
        if setting.key in document.tree.get(setting.section, {}):
            conflicts = _list_conflicts(community, document, setting, is_from_chat=setting in settings)
            for what, remedy in conflicts:
                yield document.problem((setting.section, setting.key), what, remedy)
    if "reminders" in document.tree:
        periods = collect_periods(community)  # durations before the meeting, so a shorter one is later
        briefing = periods[Setting.BRIEFING]
        for setting in (Setting.NOTICE, Setting.REPORTS):
            if periods.get(setting, briefing) < briefing:
                remedy = f"write `{setting.key}: {write_duration(briefing)}` or more"
                yield document.problem(
                    ("reminders", setting.key), "this would be later than the briefing", remedy
                )


def _list_conflicts(
    community: Community, document: Document, setting: Setting, *, is_from_chat: bool
) -> Iterator[tuple[str, str]]:
    """Yields (description, remedy) for each reason why this setting cannot apply."""
    profiles = list_open_for_profiles(community)  # those whose `window` is set by `open_for`
    # `shortest` is the shortest voting period that a profile allows.
    does_open_for_fit = bool(profiles) and all(profile.shortest <= profile.window for profile in profiles)
    if setting.section == "votes" and not (community.is_club and community.plenary_profiles):
        yield "this applies only to a club in which all members vote", "change the rules in `more_profiles`"
    elif setting is Setting.OPEN_FOR and not does_open_for_fit:
        yield "this conflicts with the `plenary-*` profiles", "compare it with their `shortest`, or remove it"
    if setting is Setting.NOTICE and find_invitation_rule(community) is None:
        yield "`prompts` must have one rule about `registration`", "add that rule, or remove this key"
    if is_from_chat and setting in community.overridden_settings:
        yield "a profile sets its own value", "remove one of the two"
    if not is_from_chat and setting in _list_stated_phases(document.tree):
        yield f"`calendar.phases.{_PHASE_KEYS[setting]}` sets the same thing", "remove one of the two"
