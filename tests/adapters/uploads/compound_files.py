"""Writes the container of Office 97 to 2003."""

import struct
from collections.abc import Mapping

END = 0xFFFFFFFE
NONE = 0xFFFFFFFF
TABLE = 512
"""Where the table of sectors is in the file."""
RIGHT_SIBLING, FIRST_SECTOR, SIZE = 72, 116, 120
"""Where these fields are in a directory entry."""


def make_compound_file(streams: Mapping[str, bytes]) -> bytes:
    """Streams under 4096 bytes share small sectors, as the format demands."""
    large = _Sectors(512, taken=1)
    small = _Sectors(64)
    entries = []
    for number, (name, content) in enumerate(streams.items(), 1):
        start = (small if len(content) < 4096 else large).add(content)
        right = number + 1 if number < len(streams) else NONE
        entries.append(_pack_entry(name, 2, right, NONE, start, len(content)))
    root = _pack_entry("Root Entry", 5, NONE, 1, large.add(small.content), len(small.content))
    directory = large.add(root + b"".join(entries))
    small_table = large.add(_pack_numbers(small.table, 128))

    start = b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1" + struct.pack("<16x5H6x", 0x3E, 3, 0xFFFE, 9, 6)
    places = struct.pack("<9I", 0, 1, directory, 0, 4096, small_table, 1, END, 0)
    return start + places + _pack_numbers([0], 109) + _pack_numbers(large.table, 128) + large.content


def find_entry(content: bytes, name: str) -> int:
    """Returns where the directory entry with this name is in the file."""
    return content.index(f"{name}\0".encode("utf-16-le"))


def set_number(content: bytes, offset: int, number: int) -> bytes:
    return content[:offset] + struct.pack("<I", number) + content[offset + 4 :]


def unlist_second_entry(content: bytes) -> bytes:
    """The entry stays in the directory, but no folder lists it."""
    first_entry = find_entry(content, "Root Entry") + 128
    return set_number(content, first_entry + RIGHT_SIBLING, NONE)


def make_looping_table_list() -> bytes:
    """The header declares 50 more sectors that list the table's sectors, but one sector follows itself."""
    content = make_compound_file({"Workbook": b""})
    list_sector = len(content) // 512 - 1
    for offset, number in {44: 109 + 50 * 127, 68: list_sector, 72: 50}.items():
        content = set_number(content, offset, number)
    return content + _pack_numbers([0] * 127 + [list_sector], 128)


def make_overlapping_workbooks() -> bytes:
    """The second workbook begins in the second sector of the first. Each sector is a valid beginning."""
    content = make_compound_file({"Workbook": b"\x0a\0\0\0" * 128 * 20, "Book": b""})
    second_entry = find_entry(content, "Book")
    return set_number(set_number(content, second_entry + FIRST_SECTOR, 2), second_entry + SIZE, 512 * 19)


def make_nested_folders(depth: int) -> bytes:
    """Each folder contains the next one. The sectors have 4096 bytes, so that one of them holds the table."""
    children = [*range(2, depth + 1), NONE]
    folders = b"".join(_pack_entry("Folder", 1, NONE, child, 0, 0) for child in children)
    sectors = _Sectors(4096, taken=1)
    directory = sectors.add(_pack_entry("Root Entry", 5, NONE, 1, END, 0) + folders)
    start = b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1" + struct.pack("<16x5H6x", 0x3E, 4, 0xFFFE, 12, 6)
    places = struct.pack("<9I", 0, 1, directory, 0, 4096, END, 0, END, 0)
    header = (start + places + _pack_numbers([0], 109)).ljust(4096, b"\0")
    return header + _pack_numbers(sectors.table, 1024) + sectors.content


class _Sectors:
    def __init__(self, size: int, taken: int = 0) -> None:
        self.size = size
        self.table = [END] * taken
        self.content = b""

    def add(self, content: bytes) -> int:
        if not content:
            return END
        start = len(self.table)
        count = -(-len(content) // self.size)
        self.table += [*range(start + 1, start + count), END]
        self.content += content.ljust(count * self.size, b"\0")
        return start


def _pack_entry(name: str, kind: int, right: int, child: int, start: int, size: int) -> bytes:
    encoded = f"{name}\0".encode("utf-16-le")
    return struct.pack("<64sHBx3I36xIQ", encoded, len(encoded), kind, NONE, right, child, start, size)


def _pack_numbers(numbers: list[int], length: int) -> bytes:
    return struct.pack(f"<{length}I", *numbers, *[NONE] * (length - len(numbers)))
