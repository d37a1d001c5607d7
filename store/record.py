"""Reads the record and its hashes, so that results can be verified.

The record consists of the events of the log that have been given a number. These are its entries, and their
hashes are the leaves of a Merkle tree (RFC 6962). `store/log.py` writes the events.

An entry's `leaf` is its hash, and `canonical` is the text that was hashed, or NULL after an erasure. The
table `tree` has a single row, with the number of leaves and the public key that verifies exports of the
record.
"""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from sqlalchemy import Select, Text, cast, literal, select, type_coerce, update

from bot.domain.keys import Key
from bot.ports.record import Entry, Quote, Witness
from bot.ports.viewers import EVERYTHING
from store.hash_tree import extend_edge, node_hash, root_hash
from store.schema.record import IS_ERASURE, IS_NUMBERED, IS_UNNUMBERED, events, quotes, tree, witnesses
from store.schema.types import Id
from store.schema.votes import votes
from store.statements.sql import Sql
from store.statements.subject import Subject

BLOCK_SIZE = 1024
"""The number of leaves to read at once. The hashes of full blocks never change and are cached."""


BlockHashes = dict[int, bytes]
"""The cached hashes of full blocks, by the number of their first leaf."""


_ENTRY_COLUMNS = (
    events.c.number,
    type_coerce(events.c.at, Id).label("at"),
    events.c.kind,
    events.c.subject,
    events.c.nonce,
    events.c.leaf,
    events.c.canonical,
)


class Record(Subject):
    def __init__(self, sql: Sql, blocks: BlockHashes) -> None:
        super().__init__(sql)
        self._blocks = blocks

    def size(self) -> int:
        """Returns the number of entries."""
        return self._sql.execute(select(tree.c.size)).scalar() or 0

    def set_public_key(self, key: str) -> None:
        row = self._sql.execute(select(tree.c.key)).first()
        if row is None:
            self._sql.insert(tree, id=1, size=0, hashes="", key=key)
        elif row.key != key:
            self._sql.execute(update(tree).values(key=key))

    def entries(self, subjects: Iterable[str]) -> Sequence[Entry]:
        """Returns the entries about these subjects, such as "vote:12", in order."""
        return self._list_entries(
            select(*_ENTRY_COLUMNS).where(events.c.subject.in_(list(subjects)), IS_NUMBERED)
        )

    def erasures(self) -> Sequence[Entry]:
        """Returns the entries that say which other entries were erased, in order."""
        return self._list_entries(select(*_ENTRY_COLUMNS).where(IS_ERASURE, IS_NUMBERED))

    def find_by_nonce(self, prefix: str) -> Entry | None:
        """Finds the entry about a vote whose nonce begins with `prefix`.

        It searches vote by vote, so that the database can use the index.
        """
        subjects = select(literal(Key.VOTE.of("")).concat(cast(votes.c.id, Text)))
        # Nonces are hexadecimal, so "g" sorts after every continuation of the prefix.
        has_prefix = events.c.nonce.between(prefix, f"{prefix}g")
        entries = self._list_entries(
            select(*_ENTRY_COLUMNS).where(events.c.subject.in_(subjects), has_prefix, IS_NUMBERED)
        )
        return entries[0] if entries else None

    def has_unnumbered_events(self, subject: str) -> bool:
        """Whether the log has events about a subject that are not in the record yet."""
        return self._has(select(events.c.id).where(events.c.subject == subject, IS_UNNUMBERED))

    def hash_range(self, first: int, size: int) -> str:
        """Returns the RFC 6962 hash of `size` leaves from number `first` on, in hexadecimal."""
        return self._hash_range(first, size).hex()

    def find_witness(self, vote_id: int) -> Witness | None:
        """Returns the tree's size and root hash after a vote's close, or None if they are not stored yet."""
        row = self._sql.execute(select(witnesses).filter_by(vote_id=vote_id)).first()
        return None if row is None else Witness(row.size, row.root, row.key)

    def quotes(self, digests: Iterable[str]) -> Mapping[str, Quote]:
        """Returns the texts that entries contain only as a digest, by that digest.

        Erased ones are missing.
        """
        rows = self._sql.execute(select(quotes).where(quotes.c.digest.in_(list(digests))))
        return {row.digest: Quote(row.words, row.salt) for row in rows}

    def _list_entries(self, query: Select[*tuple[Any, ...]]) -> list[Entry]:
        rows = self._sql.execute(query)
        return sorted((Entry(**row) for row in rows.mappings()), key=lambda entry: entry.number)

    def _hash_range(self, first: int, size: int) -> bytes:
        if size > BLOCK_SIZE:
            # RFC 6962 splits a tree at the largest power of two that is less than its size.
            exponent = (size - 1).bit_length() - 1
            left_size = 1 << exponent
            return node_hash(
                self._hash_range(first, left_size), self._hash_range(first + left_size, size - left_size)
            )
        if size < BLOCK_SIZE:
            return self._hash_stored_leaves(first, size)
        if first not in self._blocks:
            self._blocks[first] = self._hash_stored_leaves(first, size)
        return self._blocks[first]

    def _hash_stored_leaves(self, first: int, size: int) -> bytes:
        leaves = select(events.c.leaf).where(events.c.number.between(first, first + size - 1), IS_NUMBERED)
        # The tree's right edge: the roots of its complete subtrees, largest first.
        edge: list[bytes] = []
        with self._sql.viewing.viewed_by(EVERYTHING):  # a hash reveals nothing, and none may be missing
            rows = self._sql.execute(leaves.order_by(events.c.number))
        for index, row in enumerate(rows):
            edge = extend_edge(edge, index, bytes.fromhex(row.leaf))
        return root_hash(edge)
