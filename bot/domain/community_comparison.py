"""Compares a new community file with the running community, before the file is loaded.

The community file is the configuration of an installation, and a slug is the identifier of an entry in it.
`compare_entries` finds the groups and seats that were added, renamed or removed.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass

from bot.domain.community import GroupEntry, SeatEntry
from bot.domain.spelling import fold_text


class CommunityFileRefused(Exception):
    """A community file does not fit the running community. The message has one line for each problem."""

    def __init__(self, problems: Sequence[str]) -> None:
        super().__init__("\n".join(problems))


@dataclass(frozen=True, slots=True)
class KnownEntry:
    """A group or seat of the running community."""

    slug: str
    names: tuple[str, ...]
    is_used: bool
    """Whether it has been used, so that it cannot simply be deleted."""
    has_ended: bool = False
    """Whether it has ended, and only its record remains."""


@dataclass(frozen=True, slots=True)
class EntryChanges:
    """What a new community file does to the existing groups or seats, by their slugs."""

    added: tuple[str, ...]
    renamed: Mapping[str, str]
    """The new slug for each old one."""
    dropped: tuple[str, ...]
    """Entries that the file omits, and that were never used."""
    recorded: tuple[str, ...]
    """Entries that the file omits, and that have ended. They stay in the record."""
    missing: tuple[str, ...]
    """Entries that the file must not omit, because they are still in use."""


def compare_entries(known: Iterable[KnownEntry], entries: Sequence[GroupEntry | SeatEntry]) -> EntryChanges:
    """Compares the `known` groups or seats with the `entries` of a new file.

    A new entry that shares a name with an omitted one is the same thing under a new slug.
    """
    known_by_slug = {old.slug: old for old in known}
    file_slugs = {entry.slug for entry in entries}
    added_names = {
        entry.slug: {*map(fold_text, _list_entry_names(entry))}
        for entry in entries
        if entry.slug not in known_by_slug
    }
    omitted = [old for slug, old in known_by_slug.items() if slug not in file_slugs]
    renamed: dict[str, str] = {}
    for old in omitted:
        old_names = {*map(fold_text, (old.slug, *old.names))}
        if slug := next((slug for slug, new_names in added_names.items() if new_names & old_names), ""):
            renamed[old.slug] = slug
            del added_names[slug]
    removed = [old for old in omitted if old.slug not in renamed]
    return EntryChanges(
        tuple(added_names),
        renamed,
        tuple(old.slug for old in removed if not old.is_used),
        tuple(old.slug for old in removed if old.is_used and old.has_ended),
        tuple(old.slug for old in removed if old.is_used and not old.has_ended),
    )


def _list_entry_names(entry: GroupEntry | SeatEntry) -> Iterable[str]:
    return (
        entry.list_names()
        if isinstance(entry, GroupEntry)
        else (entry.slug, *(name for _, name in entry.names))
    )
