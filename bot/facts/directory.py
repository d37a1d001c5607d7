"""The organisations of the community with their people and groups."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import count, islice

from bot.domain.groups.groups import Group
from bot.domain.people.organisations import Organisation
from bot.domain.people.people import Member
from bot.domain.spelling import fold_text
from bot.ports import Transaction

AT_ONCE = 64
"""Organisations that one query reads. A page needs no more."""
MOST_WORDS = 5
"""Words of a search by which the query narrows it."""


@dataclass(frozen=True, slots=True)
class Entry:
    organisation: Organisation
    people: Sequence[Member]
    """by name"""
    groups: Sequence[Group]


Hit = tuple[Entry, list[Member]]
"""An entry with its people who match a search; none if the organisation does."""


def read_entry(tx: Transaction, organisation: Organisation) -> Entry:
    return _read_entries(tx, [organisation])[0]


def find_entries(tx: Transaction, words: str, *, by_address: bool, skip: int = 0) -> Iterator[Hit]:
    """The entries with all of these words by name, or an office's holders. It reads only as far as asked."""
    wanted = fold_text(words.replace("\0", " ")).split()  # PostgreSQL refuses this character
    if not wanted:
        return ((entry, []) for entry in _walk_entries(tx, skip))
    if holders := _find_holders(tx, " ".join(wanted)):
        return iter(holders[skip:])
    candidates = _walk_entries(tx, 0, [fold_text(word) for word in wanted[:MOST_WORDS]])
    hits = (_match_entry(entry, wanted, by_address=by_address) for entry in candidates)
    return islice(filter(None, hits), skip, None)


def _find_holders(tx: Transaction, name: str) -> list[Hit]:
    """The holders of the office or seat with exactly this folded name."""
    slugs = {
        entry.slug
        for entry in tx.seats.list_entries()
        if name in map(fold_text, (entry.office, *dict(entry.names).values()))
    }
    holders = (tx.people.member(s.holder_id) for s in tx.seats.all() if s.holder_id and s.slug in slugs)
    return [
        (read_entry(tx, tx.organisations.get(holder.organisation_id)), [holder])
        for holder in holders
        if holder.organisation_id
    ]


def _walk_entries(tx: Transaction, skip: int, words: Sequence[str] = ()) -> Iterator[Entry]:
    for start in count(skip, AT_ONCE):
        organisations = tx.directory.list_organisations(AT_ONCE, start, words)
        yield from _read_entries(tx, organisations)
        if len(organisations) < AT_ONCE:
            return


def _read_entries(tx: Transaction, organisations: Sequence[Organisation]) -> list[Entry]:
    ids = [organisation.id for organisation in organisations]
    people = defaultdict(list)
    for member in sorted(tx.directory.list_people(ids), key=lambda member: fold_text(member.name)):
        people[member.organisation_id].append(member)
    joined = tx.directory.list_group_memberships(ids)
    groups = tx.groups.all()
    return [
        Entry(listed, people[listed.id], [group for group in groups if (listed.id, group.id) in joined])
        for listed in organisations
    ]


def _match_entry(entry: Entry, wanted: Sequence[str], *, by_address: bool) -> Hit | None:
    def has_words(*texts: str) -> bool:
        text = fold_text(" ".join(texts))
        return all(word in text for word in wanted)

    names = (entry.organisation.name, *entry.organisation.former_names)
    if has_words(*names):
        return entry, []
    people = [m for m in entry.people if has_words(m.name, m.mail if by_address else "", *names)]
    return (entry, people) if people else None
