"""Keeps names that are written from right to left from reordering the text around them."""

from __future__ import annotations

import re
import unicodedata
from dataclasses import replace

from bot.views import Link, Person, Span, Spans, Strong, plain

FIRST, LAST = "\u2068", "\u2069"  # first strong isolate, and its end
RIGHTWARDS = "\u200e"  # left-to-right mark
_LETTERS = "\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc"
_NAME = re.compile(rf"[{_LETTERS}](?:[{_LETTERS} \u00a0'’\".&()\d-]*[{_LETTERS}])?")
_BETWEEN = r"\s:;,·–—"
_WORD = re.compile(r"[^\W\d_]+")
_WHOLE = re.compile(rf"[^{_BETWEEN}](?:.*[^{_BETWEEN}])?")


def is_right_to_left(text: str) -> bool:
    """Whether a paragraph runs from right to left.

    Not only its first word counts but most of them, because other paragraphs may begin with a name.
    """
    words = (
        [_is_right_to_left_word(word) for word in _WORD.findall(text)] if _starts_right_to_left(text) else []
    )
    return 2 * sum(words) > len(words)


def has_names(text: str) -> bool:
    return not text.isascii() and _NAME.search(text) is not None


def isolate_names(text: str, *, alone: bool = True) -> str:
    """Isolates right-to-left names, so that they do not reorder the text around them.

    If `text` is `alone`, a line that itself runs from right to left stays unchanged.
    """
    if not has_names(text) or FIRST in text:
        return text
    return "\n".join(_isolate_line(line, alone=alone) for line in text.split("\n"))


def isolate_spans(spans: Spans) -> Spans:
    if len(spans) == 1:
        return (_isolate_span(spans[0], alone=True),)
    isolated = tuple([_isolate_span(span, alone=False) for span in spans])
    return (RIGHTWARDS, *isolated) if _starts_right_to_left(plain(spans[:1])) else isolated


def _starts_right_to_left(text: str) -> bool:
    first = None if text.isascii() else _WORD.search(text)
    return first is not None and _is_right_to_left_word(first[0])


def _is_right_to_left_word(word: str) -> bool:
    return unicodedata.bidirectional(word[0]) in ("R", "AL")


def _isolate_line(line: str, *, alone: bool) -> str:
    if is_right_to_left(line):
        return line if alone else _WHOLE.sub(_isolate_match, line)
    named = _NAME.sub(_isolate_match, line)
    return f"{RIGHTWARDS}{named}" if alone and _starts_right_to_left(line) else named


def _isolate_match(name: re.Match[str]) -> str:
    return f"{FIRST}{name[0]}{LAST}"


def _isolate_span(span: Span, *, alone: bool) -> Span:
    match span:
        case str():
            return isolate_names(span, alone=alone)
        case Strong(text=text) | Link(text=text):
            return span if text.isascii() else replace(span, text=isolate_names(text, alone=alone))
        case Person(name=name, references=()):  # mentions must stay exact
            return span if name.isascii() else replace(span, name=isolate_names(name, alone=alone))
        case _:
            return span
