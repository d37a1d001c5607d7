"""Text preparation for all platforms: right-to-left names, links, shortening and emoji."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Iterator, Mapping
from dataclasses import replace
from functools import lru_cache
from importlib.resources import files

from adapters.text.prose import find_addresses
from bot.phrases import Speech
from bot.views import Card, Link, Paragraph, Person, Span, Spans, Strong, plain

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
    shown = tuple([_isolate_span(span, alone=False) for span in spans])
    return (RIGHTWARDS, *shown) if _starts_right_to_left(plain(spans[:1])) else shown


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


def link_addresses(spans: Spans) -> Spans:
    return tuple(piece for span in spans for piece in _split_span(span))


def _split_span(span: Span) -> Iterator[Span]:
    match span:
        case str():
            yield from _split_text(span)
        case Strong(text=text):
            yield from (
                replace(span, text=piece) if isinstance(piece, str) else piece for piece in _split_text(text)
            )
        case _:
            yield span


def _split_text(text: str) -> Iterator[str | Link]:
    for piece, is_address in find_addresses(text):
        if piece:
            yield Link(piece, piece) if is_address else piece


def prepare_paragraph(spans: Spans) -> Spans:
    """Links addresses and isolates right-to-left names.

    Most paragraphs contain neither. The quick checks save time while somebody waits for an answer.
    """
    words = plain(spans)
    if "://" in words:
        spans = link_addresses(spans)
    return isolate_spans(spans) if has_names(words) else spans


def cut_text(text: str, most: int) -> str:
    """Shortens `text` to `most` characters, at the end of a word and with an ellipsis.

    If that would remove more than half, it cuts within a word: some languages do not use spaces.
    """
    if len(text) <= most:
        return text
    kept = text[: most - 1]
    if kept[-1:].strip() and text[most - 1].strip():  # within a word
        words = kept[: -len(kept.split()[-1])]
        kept = words if len(words) * 2 >= len(kept) else kept
    return f"{kept.rstrip()}…"


_NAMED = re.compile(r"(?<!\w):([a-z0-9_+'-]+):(?!\w)")


def replace_emoji_names(text: str) -> str:
    """Replaces names such as :tada: by the emoji. Names of a workspace's own emoji stay."""
    return _NAMED.sub(lambda name: _load_emoji().get(name[1], name[0]), text) if ":" in text else text


@lru_cache(1)
def _load_emoji() -> Mapping[str, str]:
    """Emoji by name. Each line of the file contains an emoji and its names."""
    lines = (files("adapters.text") / "emoji.txt").read_text("utf-8").splitlines()
    rows = (line.split() for line in lines if not line.startswith("#"))
    return {name: picture for picture, *names in rows for name in names}


def add_limit(field: Paragraph, speech: Speech) -> str:
    """The hint of an input with its limit, which browsers and Teams would enforce by cutting a paste."""
    return f"{field.hint} {speech.words('At most {limit} characters.', limit=field.limit)}".strip()


def mark_repeated(card: Card, speech: Speech) -> Card:
    """Says in the title that the message was sent before, because notifications only show the title."""
    return replace(card, title=f"{speech.words('The same message again')}: {card.title}")


_NOT_IN_A_NAME = re.compile(r"[\s<>|\"“”«»„]+")


def join_name(name: str, joint: str = "_") -> str:
    """A name as one word, without characters that end a mention such as <@U123|Ana_Reyes>."""
    return _NOT_IN_A_NAME.sub(joint, name)


def is_storable(value: object) -> bool:
    """Whether a value from a platform is a text that databases can store."""
    return isinstance(value, str) and "\0" not in value
