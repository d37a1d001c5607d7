"""Fits an organisation, or words such as “the chair”, into a sentence in place of a name.

The patterns know English, French and Spanish at once, because nobody stores the language of a sentence.
"""

from __future__ import annotations

import re
from itertools import accumulate

from bot.domain.people.name_spellings import RUN_SEPARATOR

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
_REPRESENTATIVE = r"(?:(?:an?|the|un[ae]?|le|la|el) )?(?:representatives?|repr[eé]sentante?s?)"
_SEVERAL = "\U000ffffd"
"""The mark for several people of one organisation. It is a character for private use."""


def drop_titles(text: str, mark: str, *, with_article: bool) -> str:
    """Removes “Ms” or “Dr” before the `mark` that stands for a name, and `with_article` all of “la Sra.”."""
    article = "(?:(?:le|la|el) )?" if with_article else ""
    return _reduce(text, rf"(?<![\w-]){article}{_TITLE}{_GAP}{mark}", mark)


def drop_organisation(text: str, mark: str, name: str) -> str:
    """Removes it from “Ana Reyes of Cordillera Relief”. In brackets, its first words are enough."""
    beginnings = "|".join(map(re.escape, accumulate(name.split(), "{} {}".format)))
    in_brackets = rf"\({_GAP}(?:{beginnings}){_GAP}\)"
    return _reduce(text, rf"{mark}{_GAP}(?:{in_brackets}|{_OF}{re.escape(name)}(?![\w'’-]))", mark)


def drop_repetitions(text: str, mark: str, pattern: str) -> str:
    """Removes a label next to the name, as in “The chair, Ana Reyes,”, and joins people with one label."""
    text = _drop_label(text, mark, pattern)
    return _reduce(text, rf"{mark}(?:{_GAP},{_GAP}{mark})*{_GAP}(?:and|et|y){_GAP}{mark}", mark)


def _drop_label(text: str, mark: str, pattern: str) -> str:
    label = rf"(?<![\w-])(?:{pattern})(?![\w-])"
    end = r"\0*(?:,|(?=[.;:)]|$))"
    for repetition in (
        rf"{mark}{_GAP}(?:\({_GAP}{label}{_GAP}\)|,{_GAP}(?:{_OF})?{label}{end})",
        rf"{label}{_GAP}(?:\({_GAP}{mark}{_GAP}\)|,{_GAP}{mark}{end}|(?:['’]s)?{_GAP}{mark})",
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


def insert_representatives(text: str, mark: str, organisation: str, one: str, several: str) -> str:
    """Writes `one` for a person of the organisation, and `several` for a list, whose verb is plural."""
    name = re.escape(organisation)
    label = rf"(?:{_REPRESENTATIVE} {_OF})?{name}(?:(?:['’]s)? representatives?)?"
    text = _drop_label(drop_organisation(text, mark, organisation), mark, label)
    people = rf"{mark}(?:(?:{_GAP},{_GAP}{mark})+,?)?{_GAP}(?:and|et|y|e|&){_GAP}{mark}"
    text = _drop_label(_reduce(text, people, _SEVERAL), _SEVERAL, label)
    return _insert_phrase(_insert_phrase(text, mark, one), _SEVERAL, several)


def _insert_phrase(text: str, mark: str, words: str) -> str:
    """French writes “d’une” for “de une”, and “de” for “de des”."""
    if words.startswith("une "):
        text = re.sub(rf"(?i)\b(d|(?:lors|puis)?qu)e (?=\0*{mark})", r"\1’", text)
    elif words.startswith("des "):
        bare = words.removeprefix("des ")
        text = re.sub(rf"\b([dD])(?:e |['’])(\0*){mark}", lambda of: f"{of[1]}e {of[2]}{bare}", text)
    return insert_label(text, mark, words[:1].upper() + words[1:], words)


def _reduce(text: str, pattern: str, mark: str) -> str:
    return re.sub(
        pattern, lambda found: mark + RUN_SEPARATOR * found[0].count(RUN_SEPARATOR), text, flags=re.IGNORECASE
    )
