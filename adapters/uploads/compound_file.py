"""Reads Microsoft's compound files ([MS-CFB]), the container of Office 97 to 2003.

Each sector is read at most once, so a damaged file cannot take more time or memory than its size.
"""

from __future__ import annotations

import struct
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import IO

from bot.domain.files import MEGABYTE

SIGNATURE = b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1"
MOST_ENTRIES = 20_000

_HEADER = struct.Struct("<30xH12xII8xI4xI4x109I")
_ENTRY = struct.Struct("<64sHBxIII36xII4x")
_LAST_NUMBER = 0xFFFFFFFA
"""Higher numbers mean the end of a chain, or no entry."""
_SMALL_STREAM = 4096
_SMALL_SECTOR = 64


@dataclass(frozen=True, slots=True)
class Entry:
    """A stream, or a folder of streams."""

    name: str
    """in lower case; empty if the entry is unused"""
    siblings: tuple[int, int]
    child: int
    start: int
    size: int


class CompoundFile:
    """Raises ValueError, LookupError or `struct.error` if the file is damaged."""

    def __init__(self, file: IO[bytes]) -> None:
        self._file = file
        self._seen: set[int] = set()
        self._seen_small: set[int] = set()
        file.seek(0)
        shift, tables, directory, self._small_table_start, more, *listed = _HEADER.unpack(file.read(512))
        if shift not in (9, 12):
            raise ValueError("a sector has 512 or 4096 bytes")
        self._sector_size: int = 1 << shift

        while len(listed) < tables:
            *others, more = _parse_numbers(self._read_sector(more))
            listed += others
        self._table = _parse_numbers(b"".join(map(self._read_sector, listed[:tables])))
        entries = self._read_chain(directory)
        if len(entries) > MOST_ENTRIES * _ENTRY.size:
            raise ValueError("too many entries")
        self.entries = [_parse_entry(*fields) for fields in _ENTRY.iter_unpack(entries)]

    def list_top_names(self) -> set[str]:
        """The entries of the document itself, without those of embedded documents."""
        found: set[int] = set()
        pending = [self.entries[0].child]
        while pending:
            number = pending.pop()
            if number <= _LAST_NUMBER and number not in found:
                found.add(number)
                pending += self.entries[number].siblings
        return {self.entries[number].name for number in found}

    def read(self, entry: Entry) -> bytearray:
        if entry.size >= _SMALL_STREAM:
            return self._read_chain(entry.start)
        content = bytearray()
        if not entry.size:
            return content
        for number in _follow(self._small_table, entry.start):
            _visit(self._seen_small, number)
            content += self._small_sectors[number * _SMALL_SECTOR : (number + 1) * _SMALL_SECTOR]
        return content

    @cached_property
    def _small_table(self) -> Sequence[int]:
        return _parse_numbers(self._read_chain(self._small_table_start))

    @cached_property
    def _small_sectors(self) -> bytearray:
        return self._read_chain(self.entries[0].start)

    def _read_chain(self, start: int) -> bytearray:
        content = bytearray()
        for number in _follow(self._table, start):
            content += self._read_sector(number)
        return content

    def _read_sector(self, number: int) -> bytes:
        _visit(self._seen, number)
        self._file.seek((number + 1) * self._sector_size)
        if sector := self._file.read(self._sector_size):
            return sector.ljust(self._sector_size, b"\0")
        raise ValueError("the file is cut off")


def _follow(table: Sequence[int], number: int) -> Iterator[int]:
    while number <= _LAST_NUMBER:
        yield number
        number = table[number]


def _visit(seen: set[int], number: int) -> None:
    if number in seen:
        raise ValueError("a sector is used twice")
    seen.add(number)


def _parse_numbers(content: bytes | bytearray) -> Sequence[int]:
    if len(content) > MEGABYTE:
        raise ValueError("the table is longer than any file needs")
    return struct.unpack(f"<{len(content) // 4}I", content)


def _parse_entry(name: bytes, length: int, kind: int, left: int, right: int, *place: int) -> Entry:
    text = name[:length].decode("utf-16-le", "replace").rstrip("\0") if kind else ""
    return Entry(text.lower(), (left, right), *place)
