"""Fits an organisation, or words such as “the chair”, into a sentence in place of a name.

The patterns know English, French and Spanish at once, because nobody stores the language of a sentence.
"""

from __future__ import annotations

import re
from itertools import accumulate

from bot.domain.people.name_spellings import SEAM

CHAIR_WORDS = r"(?:(?:the|our|le|la|el) )?(?:chair(?:man|woman|person)?|pr[eé]siden(?:t[ae]?|ce|cia))"
"""How people write the office next to the chair's name."""

_GAP = r"[ \u00a0\0]*+"
_TITLE = r"(?-i:Mrs?|Ms|Mx|Dra?|Prof|M|Mme|Sra?)\.?"
_OF = rf"(?:of|from|de[ls]?|du|d['’]){_GAP}(?:the |la |l['’])?"
_SENTENCE_START = r"(?:^|\n|(?<!\b[^\W\d])[.!?…][\0\"”»)]*+ )[ \u00a0\0\"“«(¿¡]*+"
_CONTRACTIONS = {
    "de le secrétariat": "du secrétariat",
    "à le secrétariat": "au secrétariat",
    "de un membre": "d’un membre",
    "que un membre": "qu’un membre",
}


def drop_titles(text: str, mark: str) -> str:
    """Removes “Ms” or “Dr” before the `mark` that stands for a name."""
    return _reduce(text, rf"(?<![\w-]){_TITLE}{_GAP}{mark}", mark)


def drop_organisation(text: str, mark: str, name: str) -> str:
    """Removes it from “Ana Reyes of Cordillera Relief”. In brackets, its first words are enough."""
    beginnings = "|".join(map(re.escape, accumulate(name.split(), "{} {}".format)))
    in_brackets = rf"\({_GAP}(?:{beginnings}){_GAP}\)"
    return _reduce(text, rf"{mark}{_GAP}(?:{in_brackets}|{_OF}{re.escape(name)}(?![\w'’-]))", mark)


def drop_repetitions(text: str, mark: str, pattern: str) -> str:
    """Removes a label next to the name, as in “The chair, Ana Reyes,”, and joins people with one label."""
    label = rf"(?<![\w-])(?:{pattern})(?![\w-])"
    end = r"\0*(?:,|(?=[.;:)]|$))"
    for repetition in (
        rf"{mark}{_GAP}(?:\({_GAP}{label}{_GAP}\)|,{_GAP}(?:{_OF})?{label}{end})",
        rf"{label}{_GAP}(?:\({_GAP}{mark}{_GAP}\)|,{_GAP}{mark}{end}|(?:['’]s)?{_GAP}{mark})",
        rf"{mark}(?:{_GAP},{_GAP}{mark})*{_GAP}(?:and|et|y){_GAP}{mark}",
    ):
        text = _reduce(text, repetition, mark)
    return text


def insert_label(text: str, mark: str, first: str, later: str) -> str:
    """Writes `first` for the mark where a sentence begins, and otherwise `later`."""
    if not re.match("(?i)[aeiouéèh]", later):
        text = re.sub(rf"(?i)\b(d|qu)['’](?=\0*{mark})", r"\1e ", text)
    text = re.sub(f"({_SENTENCE_START}){mark}", lambda start: start[1] + first, text).replace(mark, later)
    for apart, contracted in _CONTRACTIONS.items():
        text = re.sub(rf"\b{apart}", contracted, text)
    return text


def _reduce(text: str, pattern: str, mark: str) -> str:
    return re.sub(pattern, lambda found: mark + SEAM * found[0].count(SEAM), text, flags=re.IGNORECASE)
