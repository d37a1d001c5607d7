"""Says what loading a community file would change, for `plenary community check`."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from textwrap import shorten
from typing import Any

from adapters.clock import list_occurrences
from adapters.formats.community.writing import build_community_tree
from bot.domain.community import Community, EntryChanges, GroupKind
from bot.domain.instants import to_local
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.sessions import Occurrence, Sitting
from bot.domain.profiles import Body, Roll
from bot.facts.calendar import compare_calendar, find_new_sittings, has_dependent_vote_or_election
from bot.ports import Transaction

_LONGEST_VALUE = 120
_NAMED_APART = ("groups", "seats", "profiles")
"""Their new and lost entries have lines of their own."""
_VOTERS = {
    Roll.EVERYBODY: "all {members}",
    Roll.SIGNED_UP: "the {members} that have signed up",
    Roll.PRESENT: "the {members} in the room",
    Body.GROUP: "the group’s {members}",
    Body.PERSONS: "the representatives, as individuals",
    Body.SEATS: "the seat holders",
}


def describe_loading(tx: Transaction, file: Community, source: str) -> list[str]:
    """What a file would change, and what would become of each value that was set in chat."""
    loading = tx.plan_file(file, source)
    lines = describe_changes(tx, loading.after)
    for setting, value in tx.read_settings().items():
        fate = (
            "will apply until that key is changed in the file"
            if setting in loading.settings
            else "will be replaced by the value in this file"
        )
        lines.append(f"{setting}: {value or 'none'} was set in chat, and {fate}.")
    return lines


def describe_changes(tx: Transaction, file: Community) -> list[str]:
    """One line per change. Raises FileRefused if the file cannot be loaded."""
    groups, seats = tx.preview_community_changes(file)
    before = build_community_tree(tx.community)
    after = build_community_tree(file)
    for section, succession in (("groups", groups), ("seats", seats)):
        before[section] = {succession.renamed.get(slug, slug): one for slug, one in before[section].items()}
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


def _describe_succession(what: str, changes: EntryChanges) -> Iterator[str]:
    renamed = [f"{old} becomes {new}" for old, new in changes.renamed.items()]
    for change, slugs in (
        ("added", changes.added),
        ("renamed", renamed),
        ("removed, because they were never used", changes.dropped),
        ("ended, but kept in the record", changes.recorded),
    ):
        if slugs:
            yield f"{what} {change}: {', '.join(slugs)}."


def _describe_offices(tx: Transaction, file: Community) -> Iterator[str]:
    for entry in tx.seats.list_entries():
        if entry.office and file.find_seat(entry.slug):
            yield f"The office {entry.office} becomes the seat {entry.slug}, and its holder stays."


def _describe_voters(before: Community, after: Community) -> Iterator[str]:
    for group in after.groups:
        if old := before.find_group(group.slug):
            was = _name_voters(before, old.kind)
            becomes = _name_voters(after, group.kind)
            if was != becomes:
                yield f"Who votes in {group.slug}: {becomes}, instead of {was}."


def _name_voters(community: Community, kind: GroupKind) -> str:
    profiles = (profile for profile in community.profiles if kind in profile.group_kinds)
    voters = {profile.roll if profile.body is Body.PLENARY else profile.body for profile in profiles}
    names = (name.format(members=community.members) for key, name in _VOTERS.items() if key in voters)
    return " or ".join(names) or "nobody"


def _describe_profiles(before: Community, after: Community) -> Iterator[str]:
    for change, having, lacking in (("added", after, before), ("removed", before, after)):
        if names := [
            f"{p.slug} ({p.names[0][1]})" for p in having.profiles if not lacking.find_profile(p.slug)
        ]:
            yield f"Kinds of vote {change}: {', '.join(names)}."
    kept = [profile.slug for profile in after.profiles if before.find_profile(profile.slug)]
    if kept != [profile.slug for profile in before.profiles if after.find_profile(profile.slug)]:
        yield f"The kinds of vote are in a different order, and the first match is used: {', '.join(kept)}."


def _compare_values(path: tuple[str, ...], before: object, after: object) -> Iterator[str]:
    """Compares both files as they are exported, so that it cannot forget a key."""
    place = ".".join(path)
    if before == after:
        return
    if path[:1] == ("groups",) and path[2:] == ("mandate",) and before:
        yield f"{place} differs, but a mandate can be changed only by a decision in Plenary."
    elif isinstance(before, Mapping) and isinstance(after, Mapping):
        for key in {**before, **after}:
            if place not in _NAMED_APART or (key in before and key in after):
                yield from _compare_values((*path, key), before.get(key), after.get(key))
    else:
        yield f"{place}: {_write_value(after)}, instead of {_write_value(before)}."


def _write_value(value: Any) -> str:  # noqa: ANN401 - a tree of values
    match value:
        case None | []:
            return "none"
        case bool():
            return "yes" if value else "no"
        case list():
            return f"[{', '.join(map(_write_value, value))}]"
        case dict():
            return "{" + ", ".join(f"{key}: {_write_value(inner)}" for key, inner in value.items()) + "}"
        case _:
            return shorten(str(value), _LONGEST_VALUE, placeholder="…")


def _describe_meetings(tx: Transaction, file: Community) -> Iterator[str]:
    plan = compare_calendar(tx, file, list_occurrences)
    for meeting, occurrence in plan.following:
        yield from _describe_following(tx, meeting, occurrence)
    for meeting in plan.left_over:
        fate = (
            "will be kept, because a vote depends on it"
            if has_dependent_vote_or_election(tx, meeting)
            else "will be cancelled"
        )
        yield f"{_name_meeting(meeting)} has no date in this calendar and {fate}."
    for occurrence in plan.missing:
        yield f"A new meeting will be scheduled for {_write_sittings(occurrence.sittings)}."
    if file.calendar != tx.community.calendar:
        moved = tx.meetings.list_ids_moved_by_hand()
        for meeting in tx.meetings.upcoming():
            if meeting.id in moved:
                yield f"{_name_meeting(meeting)} will not change, because someone has rescheduled it."


def _describe_following(tx: Transaction, meeting: Meeting, occurrence: Occurrence) -> Iterator[str]:
    sittings = find_new_sittings(tx, meeting, occurrence)
    if meeting.starts_at != occurrence.starts_at:
        own = f"{_write_start(occurrence.sittings[0])}, keeping its current sessions"
        yield f"{_name_meeting(meeting)} will be rescheduled to {_write_sittings(sittings) or own}."
    elif sittings:
        yield f"{_name_meeting(meeting)} will change to {_write_sittings(sittings)}."


def _name_meeting(meeting: Meeting) -> str:
    return f"Meeting {meeting.id} on {_write_start(meeting)}"


def _write_start(event: Meeting | Sitting) -> str:
    return f"{to_local(event.starts_at, event.zone):%A %-d %B %Y, %H:%M}"


def _write_sittings(sittings: Sequence[Sitting]) -> str:
    return " and ".join(
        f"{_write_start(one)} to {to_local(one.ends_at, one.zone):%H:%M} ({one.zone})" for one in sittings
    )
