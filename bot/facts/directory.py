"""The organisations of the community with their people and groups."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass

from bot.domain.groups.groups import Group
from bot.domain.people.organisations import Organisation
from bot.domain.people.people import Member
from bot.domain.spelling import fold_text
from bot.ports import Transaction


@dataclass(frozen=True, slots=True)
class Entry:
    organisation: Organisation
    people: Sequence[Member]
    """by name"""
    groups: Sequence[Group]


def list_entries(tx: Transaction, organisation: Organisation | None = None) -> list[Entry]:
    """The entries of all organisations by name, or of one."""
    people, groups = defaultdict(list), defaultdict(list)
    members = tx.people.list_confirmed(organisation.id) if organisation else tx.people.list_all_confirmed()
    for member in sorted(members, key=lambda member: fold_text(member.name)):
        people[member.organisation_id].append(member)
    for group in tx.groups.all():
        for organisation_id in {m.organisation_id for m in tx.memberships.of_group(group.id)}:
            groups[organisation_id].append(group)
    listed = [organisation] if organisation else tx.organisations.all()
    return [Entry(entry, people[entry.id], groups[entry.id]) for entry in listed]


def search_entries(
    entries: Sequence[Entry], words: str, *, by_address: bool
) -> list[tuple[Entry, list[Member]]]:
    """The entries with all of these words, each with the people who match; none if the organisation does."""
    wanted = fold_text(words).split()

    def has_words(*texts: str) -> bool:
        text = fold_text(" ".join(texts))
        return all(word in text for word in wanted)

    hits: list[tuple[Entry, list[Member]]] = []
    for entry in entries:
        names = (entry.organisation.name, *entry.organisation.former_names)
        if has_words(*names):
            hits.append((entry, []))
        elif people := [m for m in entry.people if has_words(m.name, m.mail if by_address else "", *names)]:
            hits.append((entry, people))
    return hits
