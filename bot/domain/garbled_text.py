"""Finds the cells of a table that show whether its letters have survived saving and decoding.

A file that is not Unicode can go wrong in two ways. It may be read in the wrong encoding, so that “Łąka”
becomes “£¹ka”. And the program that saved it may have replaced letters that its encoding lacks: “??ka”.
"""

import re
from collections.abc import Callable

MAX_EXAMPLES = 5
_CELL_BOUNDARY = re.compile(r'[,;\t"]')
_LOST_LETTER = re.compile(r"\?[^\W\d]|\?\?|\ufffd")
"""A question mark before a letter or another one, or Unicode's replacement character."""


def list_accented_cells(text: str) -> list[str]:
    """Returns a few cells with characters outside ASCII, the most suspicious first.

    Each has a character that the ones before it lack.
    """
    cells = _list_cells(text, lambda part: not part.isascii())
    examples: list[str] = []
    shown_characters: set[str] = set()
    for cell in sorted(cells, key=_rate_suspicion, reverse=True):
        if len(examples) < MAX_EXAMPLES and _find_accents(cell) - shown_characters:
            examples.append(cell)
            shown_characters.update(cell)
    return examples


def list_cells_with_lost_letters(text: str) -> list[str]:
    """Returns the first few cells that have “?” in place of a letter, other than links."""
    cells = _list_cells(text, lambda part: _LOST_LETTER.search(part) is not None)
    return [cell for cell in cells if "/" not in cell][:MAX_EXAMPLES]


def _list_cells(text: str, is_wanted: Callable[[str], bool]) -> list[str]:
    """Returns each wanted cell once. The first line comes last, because it usually has no names."""
    if not is_wanted(text):
        return []
    lines = text.splitlines()
    wanted_lines = filter(is_wanted, dict.fromkeys((*lines[1:], *lines[:1])))
    cells = (cell.strip() for line in wanted_lines for cell in _CELL_BOUNDARY.split(line))
    return [*dict.fromkeys(filter(is_wanted, cells))]


def _find_accents(cell: str) -> set[str]:
    return {character for character in cell if not character.isascii()}


def _rate_suspicion(cell: str) -> tuple[bool, int]:
    """A wrong encoding tends to give symbols such as “³”, or many different accents."""
    accents = _find_accents(cell)
    return not all(map(str.isalpha, accents)), len(accents)
