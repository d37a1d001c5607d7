"""Draws a lot that anybody can repeat (RFC 3797)."""

from __future__ import annotations

import hashlib
import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class Lot:
    """A lot. Its order depends only on its RFC 3797 key."""

    key: str

    def order(self, candidates: Iterable[str]) -> tuple[str, ...]:
        """The candidates in the drawn order. They are first sorted by name."""
        pool = sorted(candidates)
        return tuple(pool[number - 1] for number in draw_numbers(self.key, len(pool)))


def make_key(sources: Iterable[Sequence[int]]) -> str:
    """The key string of RFC 3797 §4.1, such as `9319./2.5.8.10.12./`, from the numbers of each source."""
    return "".join("".join(f"{number}." for number in sorted(source)) + "/" for source in sources)


def is_key(text: str) -> bool:
    """Whether `text` is a key string of RFC 3797 with whole numbers."""
    return re.fullmatch(r"((\d+\.)+/)+", text, re.ASCII) is not None


def hash_commitment(code: str, number: int) -> str:
    """The hash shown while a number is secret: the SHA-256, in hexadecimal, of "CODE:NUMBER"."""
    return hashlib.sha256(f"{code}:{number}".encode()).hexdigest()


def draw_numbers(key: str, size: int) -> tuple[int, ...]:
    """The numbers 1 to `size` in the order of RFC 3797 §4."""
    pool = list(range(1, size + 1))
    return tuple(pool.pop(_hash_turn(key, turn) % len(pool)) for turn in range(size))


def _hash_turn(key: str, turn: int) -> int:
    """MD5 is the RFC's choice. The lot is safe because nobody knows the key before the close."""
    index = turn.to_bytes(2, "big")
    digest = hashlib.md5(index + key.encode("ascii") + index, usedforsecurity=False).digest()
    return int.from_bytes(digest, "big")
