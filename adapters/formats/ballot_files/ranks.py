"""Reads a rank or a place as people write it: “2”, “2.0”, “2nd choice”, “No opinion”."""

from __future__ import annotations

import re
import unicodedata
from functools import lru_cache

from bot.domain.spelling import fold_text, read_number
from bot.domain.tables import EMPTY_CELL_PLACEHOLDER
from bot.domain.typed_words import split_normalised

NO_OPINION = frozenset({
    "", "no opinion", "sans opinion", "sans avis", "sin opinion", "none", "aucun", "aucune", "ninguno",
    "ninguna", "abstain", "abstention", "abstencion",
})  # fmt: skip

_RANK = re.compile(r"0*([1-9]\d{0,8})(?:[.,]0+)?(?:e\+?0+)?")
"""“2” and, from spreadsheets, “2.0” or “2.0E+00”."""
_ORDINALS = {
    word: place
    for place, words in enumerate(
        (
            "first premier premiere primer primera primero",
            "second seconde deuxieme segunda segundo",
            "third troisieme tercer tercera tercero",
            "fourth quatrieme cuarta cuarto",
            "fifth cinquieme quinta quinto",
            "sixth sixieme sexta sexto",
            "seventh septieme septima septimo",
            "eighth huitieme octava octavo",
            "ninth neuvieme novena noveno",
            "tenth dixieme decima decimo",
        ),
        1,
    )
    for word in words.split()
}

_ENDINGS = frozenset({"st", "nd", "rd", "th", "er", "ere", "re", "e", "eme", "a", "o"})
"""The ends of “1st”, “2e” and “3.ª”."""
_CHOICES = frozenset(
    split_normalised("""
    choice preference rank ranking place position priority choix rang priorite opcion eleccion preferencia
    lugar puesto posicion prioridad""")
)  # fmt: skip
"""Words in the heading of a column that has a candidate's name instead of a rank."""
_PLACE = re.compile(
    rf"(?:(?:\d{{1,9}}\.?(?:{'|'.join(_ENDINGS)})?|{'|'.join((*_CHOICES, *_ORDINALS))})(?: +|\Z))+"
)
"""“2nd choice”, but not “-2” or “100%”."""


def read_place(text: str) -> tuple[int, bool]:
    """The place in “Who is your first choice?” or “Rank 1”, or 0, and whether it is an ordinal number."""
    words = split_normalised(text)
    numbers = [read_number(word) or _ORDINALS.get(word, 0) for word in words]
    pairs = zip(numbers, words, [*words[1:], ""], strict=False)
    ordinals = [number for number, word, end in pairs if word in _ORDINALS or end in _ENDINGS]
    after_headings = [number for word, number in zip(words, numbers[1:], strict=False) if word in _CHOICES]
    places = [*filter(None, ordinals)] or [*filter(None, after_headings)] or [*filter(None, numbers)]
    others = {word for word, number in zip(words, numbers, strict=True) if not number} - _ENDINGS
    is_place = len(places) == 1 and (not others or not _CHOICES.isdisjoint(others))
    return (places[0], any(ordinals)) if is_place else (0, False)


@lru_cache(4096)
def parse_rank(cell: str) -> int | None:
    """A rank in the digits of any script, 0 for no opinion or a dash, None for neither."""
    if cell.isascii() and cell.isdecimal() and len(cell) < 10:
        return int(cell) or None
    text = fold_text(cell if cell.isascii() else "".join(str(unicodedata.decimal(c, c)) for c in cell))
    if rank := _RANK.fullmatch(text):
        return int(rank[1])
    if text in NO_OPINION or EMPTY_CELL_PLACEHOLDER.fullmatch(text):
        return 0
    return (read_place(text)[0] or None) if _PLACE.fullmatch(text) else None
