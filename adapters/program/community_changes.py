"""Describes what loading a community file would change, for `plenary community check`.

Groups, seats, kinds of vote (profiles) and meetings get sentences of their own. All other differences are
found by exporting both communities as nested dictionaries and comparing these key by key.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from textwrap import shorten
from typing import Any

from adapters.clock import list_occurrences
from adapters.formats.community.writing import build_community_tree
from bot.domain.community import Community, GroupKind
from bot.domain.community_comparison import EntryChanges
from bot.domain.instants import to_local
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.sessions import Occurrence, Sitting
from bot.domain.profiles import Body, Roll
from bot.facts.calendar import compare_calendar, find_new_sittings, has_dependent_vote_or_election
from bot.ports import Transaction

_MAX_VALUE_LENGTH = 120
_SEPARATE_SECTIONS = ("groups", "seats", "profiles")
"""Sections whose added and removed entries are described separately, so `_compare_values` skips them."""
_VOTER_DESCRIPTIONS = {
    Roll.EVERYBODY: "all {members}",
    Roll.SIGNED_UP: "the {members} that have signed up",
    Roll.PRESENT: "the {members} in the room",
    Body.GROUP: "the group’s {members}",
    Body.PERSONS: "the representatives, as individuals",
    Body.SEATS: "the seat holders",
}
"""Who votes, by a profile's body or, in the plenary, by its rule for who is entitled to vote (`Roll`)."""


def describe_loading(tx: Transaction, file: Community, source: str) -> list[str]:
    """Returns what loading the file would change, and what would happen to each value set in chat.

    `file` is the parsed community file, and `source` is its text.
    """
    loading = tx.plan_file(file, source)
    lines = describe_changes(tx, loading.after)
    for setting, value in tx.read_settings().items():
        outcome = (
            "will apply until that key is changed in the file"
            if setting in loading.settings
            else "will be replaced by the value in this file"
        )
        lines.append(f"{setting}: {value or 'none'} was set in chat, and {outcome}.")
    return lines


def describe_changes(tx: Transaction, file: Community) -> list[str]:
    """Returns one line per change. Raises `CommunityFileRefused` if the file cannot be loaded."""
    groups, seats = tx.preview_community_changes(file)
    before = build_community_tree(tx.community)
    after = build_community_tree(file)
    # Give renamed entries their new slugs, so that each is compared with its successor.
    for section, succession in (("groups", groups), ("seats", seats)):
        before[section] = {
            succession.renamed.get(slug, slug): entry for slug, entry in before[section].items()
        }
    lines = [
        *_describe_succession("Groups", groups),
        *_describe_succession("Seats", seats),
        *_describe_offices(tx, file),
        *_describe_voters(tx.community, file),
        *_describe_profiles(tx.community, file),
        *_compare_values((), before, after),
        *_describe_meetings(tx, file),
    ]
    return lines or ["Loading this file would change nothing."]


def _describe_succession(label: str, changes: EntryChanges) -> Iterator[str]:
    """Yields which groups or seats are added, renamed, removed or ended. `label` begins each line."""
    renamed = [f"{old} becomes {new}" for old, new in changes.renamed.items()]
    for change, slugs in (
        ("added", changes.added),
        ("renamed", renamed),
        ("removed, because they were never used", changes.dropped),
        ("ended, but kept in the record", changes.recorded),
    ):
        if slugs:
            yield f"{label} {change}: {', '.join(slugs)}."


def _describe_offices(tx: Transaction, file: Community) -> Iterator[str]:
    """Yields a line for each office that the file turns into a seat."""
    for entry in tx.seats.list_entries():
        if entry.office and file.find_seat(entry.slug):
            yield f"The office {entry.office} becomes the seat {entry.slug}, and its holder stays."


def _describe_voters(before: Community, after: Community) -> Iterator[str]:
    """Yields a line for each group in which other people would vote."""
    for group in after.groups:
        if old_group := before.find_group(group.slug):
            old_voters = _format_voters(before, old_group.kind)
            new_voters = _format_voters(after, group.kind)
            if old_voters != new_voters:
                yield f"Who votes in {group.slug}: {new_voters}, instead of {old_voters}."


def _format_voters(community: Community, kind: GroupKind) -> str:
    """Returns who votes in this kind of group, such as “the seat holders”."""
    profiles = (profile for profile in community.profiles if kind in profile.group_kinds)
    voters = {profile.roll if profile.body is Body.PLENARY else profile.body for profile in profiles}
    names = (
        name.format(members=community.members) for key, name in _VOTER_DESCRIPTIONS.items() if key in voters
    )
    return " or ".join(names) or "nobody"


def _describe_profiles(before: Community, after: Community) -> Iterator[str]:
    """Yields which kinds of vote are added or removed, and whether their order changes."""
    for change, having, lacking in (("added", after, before), ("removed", before, after)):
        # `names` has pairs of a language and a text, so `[0][1]` is the name in the first language.
        if names := [
            f"{p.slug} ({p.names[0][1]})" for p in having.profiles if not lacking.find_profile(p.slug)
        ]:
            yield f"Kinds of vote {change}: {', '.join(names)}."
    common_slugs = [profile.slug for profile in after.profiles if before.find_profile(profile.slug)]
    if common_slugs != [profile.slug for profile in before.profiles if after.find_profile(profile.slug)]:
        yield (
            "The kinds of vote are in a different order, and the first match is used: "
            f"{', '.join(common_slugs)}."
        )


def _compare_values(path: tuple[str, ...], before: object, after: object) -> Iterator[str]:
    """Yields a line for each value that differs, recursively. `path` has the keys that lead to the values.

    It compares both files as they are exported, so that it cannot miss a key.
    """
    dotted_path = ".".join(path)
    if before == after:
        return
    # The path is `groups.SLUG.mandate`, and the group already has a mandate.
    if path[:1] == ("groups",) and path[2:] == ("mandate",) and before:
        yield f"{dotted_path} differs, but a mandate can be changed only by a decision in Plenary."
    elif isinstance(before, Mapping) and isinstance(after, Mapping):
        for key in {**before, **after}:
            if dotted_path not in _SEPARATE_SECTIONS or (key in before and key in after):
                yield from _compare_values((*path, key), before.get(key), after.get(key))
    else:
        yield f"{dotted_path}: {_format_value(after)}, instead of {_format_value(before)}."


def _format_value(value: Any) -> str:  # noqa: ANN401 - a tree of values
    match value:
        case None | []:
            return "none"
        case bool():
            return "yes" if value else "no"
        case list():
            return f"[{', '.join(map(_format_value, value))}]"
        case dict():
            return "{" + ", ".join(f"{key}: {_format_value(inner)}" for key, inner in value.items()) + "}"
        case _:
            return shorten(str(value), _MAX_VALUE_LENGTH, placeholder="…")


def _describe_meetings(tx: Transaction, file: Community) -> Iterator[str]:
    """Yields which meetings the file's calendar would reschedule, cancel, add or leave unchanged."""
    plan = compare_calendar(tx, file, list_occurrences)
    for meeting, occurrence in plan.following:
        yield from _describe_rescheduling(tx, meeting, occurrence)
    for meeting in plan.left_over:
        outcome = (
            "will be kept, because a vote depends on it"
            if has_dependent_vote_or_election(tx, meeting)
            else "will be cancelled"
        )
        yield f"{_format_meeting(meeting)} has no date in this calendar and {outcome}."
    for occurrence in plan.missing:
        yield f"A new meeting will be scheduled for {_format_sittings(occurrence.sittings)}."
    if file.calendar != tx.community.calendar:
        rescheduled_ids = tx.meetings.list_ids_moved_by_hand()
        for meeting in tx.meetings.upcoming():
            if meeting.id in rescheduled_ids:
                yield f"{_format_meeting(meeting)} will not change, because someone has rescheduled it."


def _describe_rescheduling(tx: Transaction, meeting: Meeting, occurrence: Occurrence) -> Iterator[str]:
    """Yields how the meeting would change to match its date in the new calendar, if at all."""
    sittings = find_new_sittings(tx, meeting, occurrence)
    if meeting.starts_at != occurrence.starts_at:
        new_start = f"{_format_start(occurrence.sittings[0])}, keeping its current sessions"
        yield f"{_format_meeting(meeting)} will be rescheduled to {_format_sittings(sittings) or new_start}."
    elif sittings:
        yield f"{_format_meeting(meeting)} will change to {_format_sittings(sittings)}."


def _format_meeting(meeting: Meeting) -> str:
    return f"Meeting {meeting.id} on {_format_start(meeting)}"


def _format_start(event: Meeting | Sitting) -> str:
    return f"{to_local(event.starts_at, event.zone):%A %-d %B %Y, %H:%M}"


def _format_sittings(sittings: Sequence[Sitting]) -> str:
    """Returns the date and times of each of a meeting's sessions, or "" if there are none."""
    return " and ".join(
        f"{_format_start(sitting)} to {to_local(sitting.ends_at, sitting.zone):%H:%M} ({sitting.zone})"
        for sitting in sittings
    )
