"""Prepares the words of a card for any platform: links addresses, shortens texts and adds remarks."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from adapters.text.directions import has_names, isolate_names, isolate_spans
from adapters.text.prose import find_addresses
from bot.phrases import Localizer
from bot.views import Card, Link, Span, Spans, Strong, plain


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


def cut_title(title: str, most: int) -> str:
    """A title as one short line, for a notification or the subject of a mail."""
    return cut_text(isolate_names(" ".join(title.split())), most)


def mark_repeated(card: Card, l10n: Localizer) -> Card:
    """Says in the title that the message was sent before, because notifications only show the title."""
    return replace(card, title=f"{l10n.words('Resent')}: {card.title}")
