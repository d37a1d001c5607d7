"""The record: reads the numbered events of the log and their hashes, for checking."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from sqlalchemy import Select, Text, cast, literal, select, type_coerce, update

from bot.domain.keys import Key
from bot.ports.record import Entry, Quote, Witness
from store.hash_tree import extend_edge, node_hash, root_hash
from store.schema.record import ERASURES, NUMBERED, UNNUMBERED, events, quotes, tree, witnesses
from store.schema.types import Id
from store.schema.votes import votes
from store.statements.sql import Sql
from store.statements.subject import Subject

BLOCK = 1024
"""The number of leaves to read at once. The hashes of full blocks never change and are cached."""


Blocks = dict[int, bytes]
"""Hashes of full blocks, by their first leaf."""


_ENTRY = (
    events.c.number,
    type_coerce(events.c.at, Id).label("at"),
    events.c.kind,
    events.c.subject,
    events.c.nonce,
    events.c.leaf,
    events.c.canonical,
)


class Record(Subject):
    def __init__(self, sql: Sql, blocks: Blocks) -> None:
        super().__init__(sql)
        self._blocks = blocks

    def size(self) -> int:
        return self._sql.execute(select(tree.c.size)).scalar() or 0

    def set_public_key(self, key: str) -> None:
        known = self._sql.execute(select(tree.c.key)).first()
        if known is None:
            self._sql.insert(tree, id=1, size=0, hashes="", key=key)
        elif known.key != key:
            self._sql.execute(update(tree).values(key=key))

    def entries(self, subjects: Iterable[str]) -> Sequence[Entry]:
        """The entries about these subjects, in order."""
        return self._list_entries(select(*_ENTRY).where(events.c.subject.in_(list(subjects)), NUMBERED))

    def erasures(self) -> Sequence[Entry]:
        """The entries that say which others were erased, in order."""
        return self._list_entries(select(*_ENTRY).where(ERASURES, NUMBERED))

    def find_by_nonce(self, beginning: str) -> Entry | None:
        """The entry about a vote whose nonce begins like this. Searches vote by vote, to use the index."""
        subjects = select(literal(Key.VOTE.of("")).concat(cast(votes.c.id, Text)))
        among = events.c.nonce.between(beginning, f"{beginning}g")
        entries = self._list_entries(select(*_ENTRY).where(events.c.subject.in_(subjects), among, NUMBERED))
        return entries[0] if entries else None

    def is_behind(self, subject: str) -> bool:
        """Whether there are events about a subject that have no number yet."""
        return self._has(select(events.c.id).where(events.c.subject == subject, UNNUMBERED))

    def hash_range(self, first: int, size: int) -> str:
        """The RFC 6962 hash of `size` leaves from `first` on."""
        return self._hash_range(first, size).hex()

    def witness(self, vote_id: int) -> Witness | None:
        row = self._sql.execute(select(witnesses).filter_by(vote_id=vote_id)).first()
        return None if row is None else Witness(row.size, row.root, row.key)

    def quotes(self, digests: Iterable[str]) -> Mapping[str, Quote]:
        """The quoted texts by digest, except erased ones."""
        rows = self._sql.execute(select(quotes).where(quotes.c.digest.in_(list(digests))))
        return {row.digest: Quote(row.words, row.salt) for row in rows}

    def _list_entries(self, query: Select[*tuple[Any, ...]]) -> list[Entry]:
        rows = self._sql.execute(query)
        return sorted((Entry(**row) for row in rows.mappings()), key=lambda entry: entry.number)

    def _hash_range(self, first: int, size: int) -> bytes:
        if size > BLOCK:
            left = 1 << (size - 1).bit_length() - 1
            return node_hash(self._hash_range(first, left), self._hash_range(first + left, size - left))
        if size < BLOCK:
            return self._read(first, size)
        if first not in self._blocks:
            self._blocks[first] = self._read(first, size)
        return self._blocks[first]

    def _read(self, first: int, size: int) -> bytes:
        leaves = select(events.c.leaf).where(events.c.number.between(first, first + size - 1), NUMBERED)
        edge: list[bytes] = []
        for at, row in enumerate(self._sql.execute(leaves.order_by(events.c.number))):
            edge = extend_edge(edge, at, bytes.fromhex(row.leaf))
        return root_hash(edge)
