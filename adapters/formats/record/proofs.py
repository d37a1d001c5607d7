"""Proves with the record's tree of hashes that an entry is in it (RFC 6962)."""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Callable, Collection, Iterable, Iterator

from bot.domain.keys import split_key
from bot.ports import Transaction
from bot.ports.record import Entry

Over = Callable[[int, int], str]
"""Returns the hash over a number of leaves. The arguments are the first leaf and the number."""


def list_covering_subtrees(
    size: int, leaves: Collection[int], roots: Iterable[int]
) -> Iterator[tuple[int, int]]:
    """The fewest complete subtrees, as (first, size), that cover all leaves except the listed `leaves`.

    They do not cross the earlier tree sizes in `roots`, so that those roots can be calculated from them too.
    """
    marks = sorted({*roots, *leaves, *(number + 1 for number in leaves)})
    left_out = frozenset(leaves)

    def parts(first: int, width: int) -> Iterator[tuple[int, int]]:
        after = bisect_right(marks, first)
        if after < len(marks) and marks[after] < first + width:
            yield from parts(first, width // 2)
            yield from parts(first + width // 2, width // 2)
        elif first not in left_out:
            yield first, width

    first = 0
    for digit in reversed(range(size.bit_length())):
        if size >> digit & 1:
            yield from parts(first, 1 << digit)
            first += 1 << digit


def prove_inclusion(number: int, size: int, over: Over) -> list[str]:
    """The hashes that lead from a leaf up to the root of a tree of this size (RFC 6962, 2.1.1)."""
    first, siblings = 0, []
    while size > 1:
        left = 1 << (size - 1).bit_length() - 1
        if number - first < left:
            siblings.append(over(first + left, size - left))
            size = left
        else:
            siblings.append(over(first, left))
            first, size = first + left, size - left
    return siblings[::-1]


def prove_receipt(tx: Transaction, entry: Entry) -> dict[str, object]:
    """Proves that a ballot is in the record, up to the root shown with the result, or to the latest."""
    witness = tx.record.find_witness(int(split_key(entry.subject)[1]))
    size, root = (witness.size, witness.root) if witness else tx.log.read_size_and_root()
    return {
        "entry": entry.canonical,
        "proof": prove_inclusion(entry.number, size, tx.record.hash_range),
        "root": root,
        "size": size,
    }
