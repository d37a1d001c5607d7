"""Cards as plain text, for notifications and screen readers."""

from __future__ import annotations

import re
from typing import assert_never

from adapters.slack.spans import NOTHING, Place, format_instant
from adapters.text.blocks import render_plain_lines
from adapters.text.card_text import prepare_paragraph, shorten_text
from adapters.text.directions import isolate_rtl_names
from bot.views import (
    Actions,
    Card,
    Chart,
    Divider,
    Element,
    Fields,
    Moment,
    OptionRow,
    OptionRows,
    Prose,
    Span,
    Spans,
    Table,
    Text,
    Typed,
    plain,
)

LONGEST_TEXT = 3900  # chat.update takes 4000


def summarise_card(card: Card, place: Place) -> str:
    """The card as escaped text with one line per element, without buttons, which do not work there."""
    lines = [
        isolate_rtl_names(card.title),
        *(line for element in card.body for line in _summarise(element, place)),
    ]
    return escape_text("\n".join(line for line in lines if line.strip()) or NOTHING, LONGEST_TEXT)


def _summarise(element: Element, place: Place) -> list[str]:
    match element:
        case Text():
            return [_write_spans(element.spans, place)]
        case Prose(lines=lines):
            return ["".join(run.text for run in runs) for runs in render_plain_lines(lines)]
        case Actions():
            return [element.above]
        case Fields(pairs=pairs, language=language):
            colon = place.colon(language)
            return [_write_spans((label, colon, *value), place) for label, value in pairs]
        case Table(header=header, rows=rows):
            return [" · ".join(header), *(_write_spans(join_cells(row), place) for row in rows)]
        case Chart(title=title, bars=bars, language=language):
            colon = place.colon(language)
            return [title, *(_write_spans((label, f"{colon}{count}"), place) for label, count in bars)]
        case OptionRows(rows=options, language=language):
            colon = place.colon(language)
            return [_write_spans(_write_count(row, colon), place) for row in options]
        case Divider():
            return []
        case _:
            assert_never(element)


def _write_count(row: OptionRow, colon: str) -> Spans:
    """Without names, because Slack notifies people whose keywords are in this text."""
    return (row.label,) if row.count is None else (row.label, f"{colon}{row.count}")


def _write_spans(spans: Spans, place: Place) -> str:
    return "".join([_write_span(span, place) for span in prepare_paragraph(spans)])


def _write_span(span: Span, place: Place) -> str:
    match span:
        case str():
            return span
        case Typed():
            return place.typed(span.text)
        case Moment():
            return format_instant(span.at, place.zone)
        case _:
            return plain((span,))


def join_cells(cells: tuple[Spans, ...]) -> Spans:
    """A table row as text."""
    spans = [span for cell in cells for span in (" · ", *(cell or (NOTHING,)))]
    return tuple(spans[1:])


_TAIL = re.compile(r"&\w{0,4}$")


def escape_text(text: str, most: int) -> str:
    """Escapes text for a field with markup, and shortens it to `most` characters."""
    safe = text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;")
    return safe if len(safe) <= most else _TAIL.sub("", shorten_text(safe, most)[:-1]) + "…"
