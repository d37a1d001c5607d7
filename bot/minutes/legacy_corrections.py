"""Applies the corrections in versions that earlier releases have stored. Its behaviour must not change.

Those releases stored a correction as the plain text of a whole part, next to the drafted card. To display it,
this module compares the two paragraph by paragraph, and restores the styles and tables that plain text lacks.
The current release stores no such corrections.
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

_MIN_SHARED_WORD_RATIO = 0.6
"""A line is a rewording of another if they share this fraction of the shorter one's words."""


def format_plain_part(card: Card) -> str:
    """Returns the plain text of a part, as earlier releases showed it in the correction form."""
    return "\n".join(_list_paragraphs(card))


def removes_words(drafted: Card, correction: str) -> bool:
    """Whether the correction lacks any word of the drafted part."""
    return bool(_count_words(format_plain_part(drafted)) - _count_words(correction))


def replace_part_text(drafted: Card, correction: str) -> Card:
    """Returns the correction's lines, followed by the part's tables. It is for versions without a summary."""
    tables = (element for element in drafted.body if not isinstance(element, Text))
    paragraphs = (Text((line,), drafted.language) for line in correction.splitlines() if line.strip())
    return replace(drafted, body=(*paragraphs, *tables))


def apply_correction(drafted: Card, correction: str) -> Card:
    """Returns the part with the corrected text.

    Unchanged paragraphs keep their style, and all tables stay.
    """
    leading_tables: list[Element] = []
    blocks: list[list[Element]] = []  # each paragraph with the tables below it
    for element in drafted.body:
        if _format_paragraph(element):
            blocks.append([element])
        else:
            (blocks[-1] if blocks else leading_tables).append(element)
    before = _list_paragraphs(drafted)
    after = _split_paragraphs(correction, before)
    body: list[Element] = []
    for opcode, old_start, old_end, new_start, new_end in SequenceMatcher(
        None, before, after, autojunk=False
    ).get_opcodes():
        if opcode == "equal":
            body += [element for block in blocks[old_start:old_end] for element in block]
            continue
        # A paragraph that is replaced by exactly one other passes on its style.
        reworded = blocks[old_start][0] if old_end - old_start == new_end - new_start == 1 else None
        style = reworded.style if isinstance(reworded, Text) else Style.NORMAL
        styles = dict.fromkeys(
            _find_reworded_headings(drafted, before[old_start:old_end], after[new_start:new_end]),
            Style.SUBHEADING,
        )
        body += [
            Text((paragraph,), drafted.language, styles.get(paragraph, style))
            for paragraph in after[new_start:new_end]
        ]
        body += [table for block in blocks[old_start:old_end] for table in block[1:]]
    return replace(drafted, body=(*body, *leading_tables))


def _find_reworded_headings(drafted: Card, removed_lines: list[str], added_lines: list[str]) -> list[str]:
    """Returns the added lines that resemble the removed heading of an agenda item, and have its number."""
    titles = (
        element for element in drafted.body if isinstance(element, Text) and element.style is Style.SUBHEADING
    )
    headings = [
        line for line in map(_format_paragraph, titles) if line in removed_lines and read_item_number((line,))
    ]
    pairs = (
        (headings[old_index], added_lines[new_index])
        for old_index, new_index in _pair_lines(headings, added_lines).items()
    )
    return [
        added_line
        for heading, added_line in pairs
        if read_item_number((added_line,)) == read_item_number((heading,))
    ]


def _count_words(line: str) -> Counter[str]:
    return Counter(re.findall(r"\w+", line.casefold()))


def _find_similar(line: str, candidates: Mapping[int, Counter[str]]) -> int | None:
    """Returns the index of the candidate that most resembles `line`, or None if none is similar enough.

    `candidates` has the word counts of other lines, by their index.
    """
    words = _count_words(line)
    scores = {}
    for index, candidate_words in candidates.items():
        shared_count = (words & candidate_words).total()
        if shared_count and shared_count >= _MIN_SHARED_WORD_RATIO * min(
            words.total(), candidate_words.total()
        ):
            scores[index] = shared_count / max(words.total(), candidate_words.total())
    return max(scores, key=scores.__getitem__, default=None)


def _pair_lines(before: Sequence[str], after: Sequence[str]) -> dict[int, int]:
    """Maps the index of each line in `before` to that of the same or a reworded line in `after`.

    Lines without a counterpart are left out. The pairs keep the order of the lines.
    """
    pairs: dict[int, int] = {}
    for opcode, old_start, old_end, new_start, new_end in SequenceMatcher(
        None, before, after, autojunk=False
    ).get_opcodes():
        if opcode == "equal":
            pairs.update(zip(range(old_start, old_end), range(new_start, new_end), strict=True))
            continue
        unpaired_new = {index: _count_words(after[index]) for index in range(new_start, new_end)}
        old_words = {index: _count_words(before[index]) for index in range(old_start, old_end)}
        for old_index in old_words:
            index = _find_similar(before[old_index], unpaired_new)
            remaining_old = {later: words for later, words in old_words.items() if later >= old_index}
            # Two lines are a pair only if each is the other's best match.
            if index is not None and _find_similar(after[index], remaining_old) == old_index:
                pairs[old_index] = index
                unpaired_new = {later: words for later, words in unpaired_new.items() if later > index}
    return pairs


def drop_from_correction(correction: str, drafted: Card, dropped: Iterable[Element]) -> str:
    """Removes the `dropped` elements of a part from its correction, even if they were reworded or moved."""
    before = _list_paragraphs(drafted)
    after = _split_paragraphs(correction, before)
    dropped_texts = {
        text for paragraph in map(_format_paragraph, dropped) for text in (paragraph, *paragraph.splitlines())
    }
    kept_paragraphs: list[str] = []
    for opcode, old_start, old_end, new_start, new_end in SequenceMatcher(
        None, before, after, autojunk=False
    ).get_opcodes():
        if opcode == "equal" or dropped_texts.isdisjoint(before[old_start:old_end]):
            kept_paragraphs += (
                paragraph for paragraph in after[new_start:new_end] if paragraph not in dropped_texts
            )
    return "\n".join(kept_paragraphs)


def _list_paragraphs(card: Card) -> list[str]:
    return [text for element in card.body if (text := _format_paragraph(element))]


def _format_paragraph(element: Element) -> str:
    """Returns the plain text of a paragraph, without people's names, or "" for any other element."""
    match hide_persons((element,)):
        case (Text(spans=spans),):
            return tidy_lines(plain(spans))
        case (Prose() as prose,):
            return tidy_lines(prose.words)
        case _:
            return ""


def _split_paragraphs(text: str, drafted: list[str]) -> list[str]:
    """Splits a text into one paragraph per line, but keeps a drafted paragraph of several lines together."""
    text = f"\n{tidy_lines(text)}\n"
    # "\r" temporarily replaces the line breaks at which the text must not be split.
    for paragraph in drafted:
        text = text.replace(f"\n{paragraph}\n", "\n" + paragraph.replace("\n", "\r") + "\n")
    return [line.replace("\r", "\n") for line in text.split("\n") if line]
