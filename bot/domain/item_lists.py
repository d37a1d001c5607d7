"""Lists as people write them: one item per line, with or without bullets, numbers or letters."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Iterable, Sequence
from itertools import count, islice
from string import ascii_lowercase

from bot.domain.refusal import Refusal, name_parameter
from bot.domain.typed_words import split_texts

_BULLET = re.compile(
    r"([-–—−*+·•‣⁃∙◦○●▪▫■□◆◇►▸▶→>✓✔☐☑o\ue000-\uf8ff]|->|\[[ xX]?\])(?:\s+(?=\S)|(?<=[-–•])(?=[^\W\d]))"
)
"""What editors and mail programs put before the items. Word's own symbols are in the private use area."""
_NUMBER = re.compile(
    r"\(?(\d{1,2}|[a-z]|[ivx]{1,5})°?(?:[.):/]\s+|\)|\.(?=[^\W\d])|\.?\s*[-–—]\s+(?=\D))(?=\S)", re.IGNORECASE
)
"""“1. Dakar”, “(b) Dakar”, “3 - Dakar”, but not “2 - 3 days”"""
_IN_A_SIGN = re.compile(r"(\d)\ufe0f?\u20e3\s*|([①-⑳❶-❿➀-➓])\s*")
"""“1️⃣ Dakar”, “① Dakar”"""
_ROMAN = ("i", "ii", "iii", "iv", "v", "vi", "vii", "viii", "ix", "x", "xi", "xii", "xiii", "xiv", "xv")
_QUOTED = re.compile(r"“([^“”]+)”|\"([^\"]+)\"|«\s*([^«»]+?)\s*»|„([^„“”]+)[“”]")
_HEADING = re.compile(r".*[:：][*_]*")
_ANNOUNCING = frozenset(
    split_texts("""options choices alternatives answers candidates choose pick choix réponses candidats
    choisissez opciones alternativas respuestas candidatos elija elige""")
)
"""Words of a heading that only announces the list."""
_DAY = re.compile(r"\d{1,2}\.\s*([^\W\d]+)")
"""“1. Mai”, if the word is a month"""
_MONTHS = frozenset(
    split_texts("""januar jänner februar märz april mai juni juli august september oktober november dezember
    january february march may june july october december jan feb mar apr jun jul aug sep sept okt oct nov dez
    dec janvier février mars avril juin juillet août septembre octobre novembre décembre enero febrero marzo
    abril mayo junio julio agosto septiembre octubre noviembre diciembre""")
)
"""German has no catalogue, but its speakers write a dot after the day, in other languages too."""


@name_parameter("options")
def split_items(text: str) -> tuple[str, ...]:
    """The items of a text with one per line, without the marks before them and without “Options:”.

    Refuses other headings, because the items may mean something else without them: “Monday:”.
    """
    items = tuple(filter(None, map(_strip_ends, text.splitlines())))
    if items and announces_items(items[0]):
        items = items[1:]
    headings = [*filter(_HEADING.fullmatch, items)]
    if 0 < len(headings) < len(items):
        raise Refusal(
            "“{line}” looks like a heading rather than an option.",
            line=headings[0],
            remedy="Remove this line, or make it part of the question or the options.",
        )
    while not are_days(items) and (bare := drop_marks(items)):
        items = bare
    return items


def announces_items(line: str) -> bool:
    """Whether a line is a heading such as “Options:”."""
    return bool(_HEADING.fullmatch(line)) and not _ANNOUNCING.isdisjoint(split_texts(line))


def are_days(items: Iterable[str]) -> bool:
    """Whether every item begins with a day and a month, so that its number is no mark: “1. Mai”."""
    days = map(_DAY.match, items)
    return all(day and _MONTHS.issuperset(split_texts(day[1])) for day in days)


def drop_marks(lines: Sequence[str]) -> tuple[str, ...] | None:
    """The lines without their bullets, numbers or letters. None if they are no list of that kind.

    Lines that differ only in such a mark keep it: “1. May” and “2. May”.
    """
    if len(lines) < 2:
        return None
    signed = [_IN_A_SIGN.sub(_write_number, line, count=1) for line in lines]
    for pattern, belong in ((_BULLET, _are_alike), (_NUMBER, _count_up)):
        marks = [match for line in signed if (match := pattern.match(line))]
        if len(marks) == len(lines) and belong([mark[1].casefold() for mark in marks]):
            bare = tuple(_strip_ends(mark.string[mark.end() :]) for mark in marks)
            return bare if all(bare) and len({*map(str.casefold, bare)}) == len(lines) else None
    return None


def _write_number(sign: re.Match[str]) -> str:
    if sign.start():
        return sign[0]
    return f"{sign[1] or int(unicodedata.numeric(sign[2]))}) "


def _strip_ends(item: str) -> str:
    """The item without blanks, a comma at its end and quotation marks around all of it."""
    bare = item.strip().rstrip(",;").strip()
    quoted = _QUOTED.fullmatch(bare)
    return next(filter(None, quoted.groups()), "").strip() if quoted else bare


def _are_alike(marks: Iterable[str]) -> bool:
    return len({"[]" if mark[0] == "[" else mark for mark in marks}) == 1


def _count_up(marks: Sequence[str]) -> bool:
    """Whether they are 1, 2, 3…, a, b, c… or i, ii, iii and so on."""
    if all(mark.isdecimal() for mark in marks):
        return [int(mark) for mark in marks] == list(islice(count(1), len(marks)))
    return any(tuple(marks) == tuple(known[: len(marks)]) for known in (ascii_lowercase, _ROMAN))
