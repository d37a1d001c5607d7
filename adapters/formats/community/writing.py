"""Writes a community as YAML, with all keys in a fixed order and without relying on defaults.

Each `_write_…` function returns one part of the file as plain values, in which None means that the key is
left out. docs/community-file.md explains the keys. `Names` is one text in several languages, as (language,
text) pairs, and `prompts` are the reminder rules.
"""

from dataclasses import asdict
from datetime import time, timedelta
from enum import Enum
from typing import Any

import yaml

from adapters.formats.community.defaults import list_implicit_rules
from adapters.formats.community.logo import write_logo
from adapters.formats.community.values import write_duration, write_limit, write_share
from bot.domain.community import (
    CalendarRule,
    Charter,
    Community,
    GroupEntry,
    MandateSource,
    Names,
    PhasePlan,
    PromptRule,
    RecordRule,
    SeatEntry,
    Setting,
)
from bot.domain.profiles import Body, Profile
from bot.domain.settings import collect_periods


class _Dumper(yaml.SafeDumper):
    """Writes no YAML aliases, because they count towards the size limits when the file is read again."""

    def ignore_aliases(self, data: Any) -> bool:  # noqa: ANN401, ARG002 - the base class's signature
        return True


def write_community(community: Community) -> str:
    """Writes a file from which `read_community` gets the same community. Durations must be whole minutes."""
    return yaml.dump(
        build_community_tree(community), Dumper=_Dumper, sort_keys=False, allow_unicode=True, width=100
    )


def build_community_tree(community: Community) -> dict[str, Any]:
    """Returns the complete content of the community's file, as plain values that YAML can represent."""
    record = community.record
    tree = {
        "community": community.slug,
        "name": _write_text(community.names),
        "languages": community.languages,
        "zone": community.zone,
        "members": community.members,
        "runs_itself": community.runs_itself,
        "operator": _write_text(community.operator),
        "strategy": _write_text(community.pillar) if community.pillar else None,
        "organisations": None if community.is_club else _write_organisation_kinds(community),
        "groups": {group.slug: _write_group(group) for group in community.groups},
        "seats": {seat.slug: _write_seat(seat) for seat in community.seats},
        "profiles": {profile.slug: _write_profile(profile) for profile in community.profiles},
        "calendar": _write_calendar(community.calendar, community.phases) if community.calendar else None,
        "reminders": _write_reminders(community),
        "record": _write_record(record) if record else None,
        "prompts": _write_prompts(community),
        "standing": None if community.is_club else asdict(community.standing),
        "keep": {data_kind.value: period for data_kind, period in community.keep.items()},
        "logo": write_logo(community.logo) if community.logo else None,
    }
    return dict(_simplify_values(tree))


def _simplify_values(value: Any) -> Any:  # noqa: ANN401 - a tree of values
    """Converts a tree to values that YAML has. Entries without a value are left out."""
    match value:
        case dict():
            return {key: _simplify_values(inner) for key, inner in value.items() if inner is not None}
        case list() | tuple():
            return [_simplify_values(inner) for inner in value]
        case timedelta():
            return write_duration(value)
        case time():
            return value.strftime("%H:%M")
        case Enum():
            return value.value
        case _:
            return value


def _write_text(names: Names) -> str | dict[str, str]:
    """Returns a text as `{language: text}`, or as a plain string if there is only one language."""
    if len(names) == 1:
        _, text = names[0]
        return text
    return dict(names)


def _write_organisation_kinds(community: Community) -> dict[str, Any]:
    return {
        kind.slug: {
            "name": _write_text(kind.names),
            "votes": kind.votes if kind.votes_in_groups else "nowhere",
        }
        for kind in community.kinds
    }


def _write_group(group: GroupEntry) -> dict[str, Any]:
    return {
        "kind": group.kind,
        "name": _write_text(group.names),
        "purpose": _write_text(group.purpose) if group.purpose else None,
        "aliases": group.aliases,
        "contact": group.contact or None,
        "private": group.is_private or None,
        "mandate": _write_mandate(group.charter) if group.charter else None,
    }


def _write_mandate(charter: Charter) -> dict[str, Any]:
    deliverables = [{"title": _write_text(item.titles), "due": item.due} for item in charter.deliverables]
    return {
        "purpose": _write_text(charter.purpose),
        "pillar": _write_source(charter.pillar) if charter.pillar else None,
        "plan": _write_source(charter.plan) if charter.plan else None,
        "objectives": [_write_text(objective.texts) for objective in charter.objectives],
        "deliverables": deliverables or None,
        "start": charter.start,
        "end": charter.end,
        "review": charter.review,
        "minimum_units": charter.minimum_units,
    }


def _write_source(source: MandateSource) -> dict[str, Any]:
    return {"title": _write_text(source.titles), "link": source.url or None}


def _write_seat(seat: SeatEntry) -> dict[str, Any]:
    return {
        "body": seat.body,
        "name": _write_text(seat.names),
        "kind": seat.kind,
        "constituency": seat.constituency or None,
        "term": seat.term,
        "term_limit": seat.term_limit,
        "chair": seat.chair,
    }


def _write_profile(profile: Profile) -> dict[str, Any]:
    threshold = profile.threshold
    quorum = profile.quorum
    return {
        "name": _write_text(profile.names),
        "body": profile.body,
        "for": profile.group_kinds,
        "roll": profile.roll if profile.body is Body.PLENARY else None,
        "kind": profile.kind,
        "threshold": {
            **asdict(threshold),
            "share": write_share(threshold.share),
            "at_most_against": write_limit(threshold.at_most_against) if threshold.at_most_against else None,
        },
        "quorum": {
            "of": quorum.of,
            "share": write_share(quorum.share) if quorum.share else None,
            "number": quorum.number or None,
        },
        "secrecy": profile.secrecy,
        "window": profile.window,
        # `binds_meeting` says whether `shortest`, the shortest voting period, also applies to votes on a
        # meeting's agenda items. It is false only for a club's plenary whose file omits `shortest`, so the
        # key must stay omitted.
        "shortest": profile.shortest if profile.binds_meeting else None,
        "from_meeting": profile.from_meeting,
        "challenge": profile.challenge,
        "certified": profile.certified,
        "tie_break": profile.tie_break,
        "early_close": profile.early_close,
        "closes_when_all_voted": profile.closes_when_all_voted,
        "recorded": profile.recorded,
        "entered_in_room": profile.entered_in_room or None,
        "endorses": profile.endorses,
        "joined_for": profile.joined_for,
        "seats": profile.seats,
        "straw": profile.straw,
        "recusal": profile.recusal,
        "election": asdict(profile.election) if profile.election else None,
    }


def _write_calendar(calendar: CalendarRule, phases: PhasePlan) -> dict[str, Any]:
    return {
        "rule": calendar.rule,
        "first": calendar.first,
        "at": calendar.at,
        "zone": calendar.zone,
        "days": calendar.days,
        "lasts": calendar.lasts,
        "name": _write_text(calendar.names),
        "place": calendar.place or None,
        "link": calendar.link or None,
        "phases": asdict(phases),
    }


def _write_reminders(community: Community) -> dict[str, timedelta] | None:
    """Returns the section `reminders`, or None if the other sections already say everything.

    Only this section can make the first request to sign up a meeting's formal notice (`is_notice`). The
    deadlines for reports and the briefing are normally written in `calendar.phases`. Without a calendar they
    go here, if the file or a secretary has set them explicitly.
    """
    # The value of each of these settings, as a duration before the meeting.
    periods = collect_periods(community)
    stated: list[Setting] = []
    if any(rule.is_notice for rule in community.prompts):
        stated.append(Setting.NOTICE)
    if not community.calendar:
        deadlines = (Setting.REPORTS, Setting.BRIEFING)
        stated += [setting for setting in deadlines if setting in community.explicit_settings]
    return {setting.key: periods[setting] for setting in stated} or None


def _write_prompts(community: Community) -> dict[str, Any]:
    entries = {prompt.slug: _write_prompt(prompt) for prompt in community.prompts}
    kinds_by_slug = {prompt.slug: prompt.about for prompt in community.prompts}
    # Reading the file would add these default reminders, so they have to be turned off explicitly.
    for slug, rule in list_implicit_rules(kinds_by_slug, community.members):
        entries[slug] = {"about": rule["about"], "sent": False}
    return entries


def _write_prompt(prompt: PromptRule) -> dict[str, Any]:
    return {
        "about": prompt.about,
        "at": prompt.at,
        "before": prompt.before,
        "apart": prompt.apart,
        "whom": prompt.whom,
        "then": prompt.then,
        "stops_after": prompt.stops_after or None,
    }


def _write_record(record: RecordRule) -> dict[str, object]:
    return {"name": _write_text(record.names) if record.names else None, "series": record.series}
