"""Renders a card as plain text, which Slack uses for notifications and screen readers."""

import re
from typing import assert_never

from adapters.slack.spans import EMPTY_PLACEHOLDER, RenderTarget, format_instant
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

MAX_TEXT_LENGTH = 3900  # chat.update takes 4000


def render_fallback_text(card: Card, target: RenderTarget) -> str:
    """Returns the card as escaped text, line by line.

    Buttons are left out, because they do not work there.
    """
    lines = [
        # This keeps right-to-left names from reordering the text around them.
        isolate_rtl_names(card.title),
        *(line for element in card.body for line in _format_element(element, target)),
    ]
    text = "\n".join(line for line in lines if line.strip())
    return escape_text(text or EMPTY_PLACEHOLDER, MAX_TEXT_LENGTH)


def _format_element(element: Element, target: RenderTarget) -> list[str]:
    match element:
        case Text():
            return [_format_spans(element.spans, target)]
        case Prose(lines=lines):
            return ["".join(run.text for run in runs) for runs in render_plain_lines(lines)]
        case Actions():
            return [element.above]  # the text above a menu, if any
        case Fields(pairs=pairs, language=language):
            colon = target.get_colon(language)
            return [_format_spans((label, colon, *value), target) for label, value in pairs]
        case Table(header=header, rows=rows):
            return [" · ".join(header), *(_format_spans(join_cells(row), target) for row in rows)]
        case Chart(title=title, bars=bars, language=language):
            colon = target.get_colon(language)
            return [title, *(_format_spans((label, f"{colon}{count}"), target) for label, count in bars)]
        case OptionRows(rows=options, language=language):
            colon = target.get_colon(language)
            return [_format_spans(_format_option_row(row, colon), target) for row in options]
        case Divider():
            return []
        case _:
            assert_never(element)


def _format_option_row(row: OptionRow, colon: str) -> Spans:
    """Returns an option and its count.

    It omits names, because Slack notifies people whose keywords appear here.
    """
    return (row.label,) if row.count is None else (row.label, f"{colon}{row.shown_count}")


def _format_spans(spans: Spans, target: RenderTarget) -> str:
    # `prepare_paragraph` turns URLs into links, and isolates right-to-left names.
    return "".join([_format_span(span, target) for span in prepare_paragraph(spans)])


def _format_span(span: Span, target: RenderTarget) -> str:
    match span:
        case str():
            return span
        # A command for the reader to type.
        case Typed():
            return target.format_command(span.text)
        case Moment():
            return format_instant(span.at, target.zone)
        case _:
            return plain((span,))


def join_cells(cells: tuple[Spans, ...]) -> Spans:
    """Joins the cells of a table row with “ · ”. An empty cell becomes a dash."""
    spans: list[Span] = []
    for cell in cells:
        if spans:
            spans.append(" · ")
        spans += cell or (EMPTY_PLACEHOLDER,)
    return tuple(spans)


_INCOMPLETE_ENTITY = re.compile(r"&\w{0,4}$")
"""The start of an entity such as `&amp;` that was cut off at the end of a text."""


def escape_text(text: str, max_length: int) -> str:
    """Escapes text for a field in which Slack interprets markup, and cuts it to `max_length`."""
    escaped_text = text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;")
    if len(escaped_text) <= max_length:
        return escaped_text
    without_ellipsis = shorten_text(escaped_text, max_length)[:-1]
    return _INCOMPLETE_ENTITY.sub("", without_ellipsis) + "…"
