"""Parses recipients copied from an email program: “Ana Reyes <ana@example.org>; tom@example.org”.

The import of a list accepts such text in place of CSV. `email.utils.getaddresses` is not suitable, because it
splits Outlook's “Reyes, Ana <…>” into two people.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence

from bot.domain.people.mail import is_email_address, split_name_and_email
from bot.domain.tables import Row

_HEADER_LABEL = re.compile(r"\s*(?:to|b?cc|from|à|a|cci|de|para|cco)\s*:", re.IGNORECASE)
"""A label such as “To:” or “Cc:”, in English, French or Spanish."""
_PIECE = re.compile(r'((?:"[^"]*+"|[^;,>])++>*)\s*(,?)')
"""Matches the text up to the next separator or the end of an address, and the comma after it, if any."""
_QUOTED_LINE = re.compile(r'"((?:[^"]|"")*+)"')
"""A spreadsheet puts a cell with several recipients in quotes."""
_BRACKETED_ADDRESS = re.compile(r"[<(][^<>()@]++@")
_TAB_SEPARATED_CELLS = re.compile(r"[^\s;,:]\t+\S")


def read_recipients(text: str) -> list[Row]:
    """Returns (line number, [name, address]) for each recipient. It is empty if the text is a table."""
    if "@" not in text or _TAB_SEPARATED_CELLS.search(text):
        return []
    lines = [(number, [*_split_line(line)]) for number, line in _unfold(text)]
    rows = [(number, _read_recipient(recipient)) for number, recipients in lines for recipient in recipients]
    has_only_addresses = not any(name for _, (name, _) in rows)
    is_from_mail = has_only_addresses or _HEADER_LABEL.match(text) or _BRACKETED_ADDRESS.search(text)
    return rows if is_from_mail and not _is_table([recipients for _, recipients in lines]) else []


def _unfold(text: str) -> Iterator[tuple[int, str]]:
    """Yields (line number, text), and joins lines that were wrapped in the middle of a recipient."""
    first, parts = 1, [""]
    for number, line in enumerate(re.split(r"\r\n|\r|\n", text.replace("```", "")), 1):
        is_unfinished = parts[-1].rstrip()[-1:] not in ">;," and not is_email_address(parts[-1].split()[-1])
        if not (is_unfinished and line.startswith((" ", "\t", "<"))):
            yield first, " ".join(parts)
            first, parts = number, []
        parts.append(line)
    yield first, " ".join(parts)


def _split_line(line: str) -> Iterator[str]:
    """Yields the recipients on a line. A comma only ends a recipient if it follows an address."""
    quoted = _QUOTED_LINE.fullmatch(line)
    line = quoted[1].replace('""', '"') if quoted else line
    label = _HEADER_LABEL.match(line)
    name_parts: list[str] = []
    for piece, comma in _PIECE.findall(line, label.end() if label else 0):
        words = piece.split()
        if not name_parts and all(map(is_email_address, words)):
            yield from words
        elif comma and "@" not in piece:
            name_parts.append(piece.strip())
        else:
            yield ", ".join((*name_parts, piece.strip()))
            name_parts = []
    if name_parts:
        yield ", ".join(name_parts)


def _read_recipient(text: str) -> list[str]:
    """Returns [name, address]. An invalid address stays as it is written, so that it is reported later."""
    name, address = split_name_and_email(text)
    if address:
        return [name, address]
    return ["", text] if "@" in text else [text, ""]


def _is_table(lines: Sequence[Sequence[str]]) -> bool:
    """Whether several lines have an address, and each of them has other cells too."""

    def has_cells(recipients: Sequence[str]) -> bool:
        has_one_address = sum("@" in piece for piece in recipients) == 1
        return has_one_address and (len(recipients) > 1 or recipients[0].count(",") > 1)

    addressed = [recipients for recipients in lines if any("@" in piece for piece in recipients)]
    return len(addressed) > 1 and all(map(has_cells, addressed))
