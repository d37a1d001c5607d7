"""Reads the corrections in versions that earlier releases have stored. Nothing here may change.

Those releases stored a correction as the plain text of a whole part, next to the drafted part. Today's
versions have no corrections.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from difflib import SequenceMatcher

from bot.minutes.cards.persons import hide_persons
from bot.minutes.references import read_item_number
from bot.minutes.texts import tidy_lines
from bot.views import Card, Element, Prose, Style, Text, plain

_SIMILAR = 0.6
"""A line is a rewording of another if they share this part of the shorter one's words."""


def write_plain_part(card: Card) -> str:
    """The text of a part as those releases put it into a form."""
    return "\n".join(_list_paragraphs(card))


def strikes_words(drafted: Card, correction: str) -> bool:
    return bool(_count_words(write_plain_part(drafted)) - _count_words(correction))


def replace_words(drafted: Card, correction: str) -> Card:
    """The corrected part in the first versions, which had no summary."""
    tables = (element for element in drafted.body if not isinstance(element, Text))
    words = (Text((line,), drafted.language) for line in correction.splitlines() if line.strip())
    return replace(drafted, body=(*words, *tables))


def apply_correction(drafted: Card, correction: str) -> Card:
    """The part in the corrected words. Unchanged paragraphs keep their look, and all tables stay."""
    leading: list[Element] = []
    blocks: list[list[Element]] = []  # each paragraph with the tables below it
    for element in drafted.body:
        if _write_element(element):
            blocks.append([element])
        else:
            (blocks[-1] if blocks else leading).append(element)
    before = _list_paragraphs(drafted)
    after = _split_paragraphs(correction, before)
    body: list[Element] = []
    for change, start, end, first, last in SequenceMatcher(None, before, after, autojunk=False).get_opcodes():
        if change == "equal":
            body += [element for block in blocks[start:end] for element in block]
            continue
        reworded = blocks[start][0] if end - start == last - first == 1 else None
        style = reworded.style if isinstance(reworded, Text) else Style.NORMAL
        styles = dict.fromkeys(
            _find_reworded_headings(drafted, before[start:end], after[first:last]), Style.SUBHEADING
        )
        body += [Text((words,), drafted.language, styles.get(words, style)) for words in after[first:last]]
        body += [table for block in blocks[start:end] for table in block[1:]]
    return replace(drafted, body=(*body, *leading))


def _find_reworded_headings(drafted: Card, struck: list[str], written: list[str]) -> list[str]:
    """The written lines that resemble the struck heading of an item, and have its number."""
    titles = (one for one in drafted.body if isinstance(one, Text) and one.style is Style.SUBHEADING)
    headings = [line for line in map(_write_element, titles) if line in struck and read_item_number((line,))]
    pairs = ((headings[at], written[place]) for at, place in _pair_lines(headings, written).items())
    return [own for heading, own in pairs if read_item_number((own,)) == read_item_number((heading,))]


def _count_words(line: str) -> Counter[str]:
    return Counter(re.findall(r"\w+", line.casefold()))


def _find_similar(line: str, candidates: Mapping[int, Counter[str]]) -> int | None:
    words = _count_words(line)
    scores = {}
    for place, others in candidates.items():
        common = (words & others).total()
        if common and common >= _SIMILAR * min(words.total(), others.total()):
            scores[place] = common / max(words.total(), others.total())
    return max(scores, key=scores.__getitem__, default=None)


def _pair_lines(before: Sequence[str], after: Sequence[str]) -> dict[int, int]:
    """The lines that are the same or reworded, in their order."""
    pairs: dict[int, int] = {}
    for kind, start, end, first, last in SequenceMatcher(None, before, after, autojunk=False).get_opcodes():
        if kind == "equal":
            pairs.update(zip(range(start, end), range(first, last), strict=True))
            continue
        free = {place: _count_words(after[place]) for place in range(first, last)}
        old = {place: _count_words(before[place]) for place in range(start, end)}
        for at in old:
            place = _find_similar(before[at], free)
            rest = {later: words for later, words in old.items() if later >= at}
            if place is not None and _find_similar(after[place], rest) == at:
                pairs[at] = place
                free = {later: words for later, words in free.items() if later > place}
    return pairs


def drop_from_correction(correction: str, drafted: Card, dropped: Iterable[Element]) -> str:
    """A correction without these elements of the drafted text, also where it has reworded or moved them."""
    before = _list_paragraphs(drafted)
    own = _split_paragraphs(correction, before)
    gone = {
        words for paragraph in map(_write_element, dropped) for words in (paragraph, *paragraph.splitlines())
    }
    kept: list[str] = []
    for change, start, end, first, last in SequenceMatcher(None, before, own, autojunk=False).get_opcodes():
        if change == "equal" or gone.isdisjoint(before[start:end]):
            kept += (paragraph for paragraph in own[first:last] if paragraph not in gone)
    return "\n".join(kept)


def _list_paragraphs(card: Card) -> list[str]:
    return [words for element in card.body if (words := _write_element(element))]


def _write_element(element: Element) -> str:
    match hide_persons((element,)):
        case (Text(spans=spans),):
            return tidy_lines(plain(spans))
        case (Prose() as prose,):
            return tidy_lines(prose.words)
        case _:
            return ""


def _split_paragraphs(text: str, drafted: list[str]) -> list[str]:
    """One paragraph per line, except that a drafted paragraph of several lines stays together."""
    text = f"\n{tidy_lines(text)}\n"
    for paragraph in drafted:
        text = text.replace(f"\n{paragraph}\n", "\n" + paragraph.replace("\n", "\r") + "\n")
    return [line.replace("\r", "\n") for line in text.split("\n") if line]
