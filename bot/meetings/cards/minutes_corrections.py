"""The secretariat's wording of a part of the minutes, laid over the text that is drafted from the facts."""

from __future__ import annotations

import re
from collections.abc import Iterable
from dataclasses import replace
from difflib import SequenceMatcher
from itertools import pairwise

from bot.domain.meetings.rewording import pair_lines
from bot.domain.spelling import hash_text
from bot.meetings.cards.minutes_persons import hide_persons
from bot.phrases import Speech
from bot.views import Card, Element, Prose, Spans, Style, Text, plain

_NUMBER = re.compile(r"(\d+)\. ")


def write_part(card: Card) -> str:
    """The text of a part for a form, without its tables and without the names of people."""
    return "\n".join(_list_paragraphs(card))


def write_hint(speech: Speech, *, has_decisions: bool) -> str:
    """Says what a form for a correction changes."""
    if has_decisions:
        return speech.words(
            "A decision that you reword or delete changes everywhere. "
            "To undo all corrections, write only “-”."
        )
    return speech.words("This changes the text, not the tables. To undo all corrections, write only “-”.")


def list_lines(card: Card) -> list[str]:
    return write_part(card).splitlines()


def list_headings(card: Card) -> list[str]:
    return [
        _write_element(one) for one in card.body if isinstance(one, Text) and one.style is Style.SUBHEADING
    ]


def read_item_number(heading: Spans) -> str:
    found = _NUMBER.match(plain(heading))
    return found[1] if found else ""


def tidy_lines(text: str) -> str:
    return "\n".join(filter(None, map(str.strip, text.splitlines())))


def digest_text(text: str) -> str:
    """What a form carries to say with which text it began."""
    return hash_text(tidy_lines(text))[:12]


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
    headings = [line for line in list_headings(drafted) if line in struck and _NUMBER.match(line)]
    pairs = ((headings[at], written[place]) for at, place in pair_lines(headings, written).items())
    return [own for heading, own in pairs if read_item_number((own,)) == read_item_number((heading,))]


def find_passage(card: Card, item: str) -> tuple[str, range] | None:
    """The heading of the item with this number, and which lines of the part are below it."""
    headings: list[tuple[str, int]] = []
    length = 0
    for element in card.body:
        words = _write_element(element)
        if isinstance(element, Text) and element.style is Style.SUBHEADING:
            headings.append((words, length))
        length += len(words.splitlines())
    for (heading, start), (_, end) in pairwise([*headings, ("", length)]):
        if heading.startswith(f"{item}. "):
            return heading, range(start + len(heading.splitlines()), end)
    return None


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
