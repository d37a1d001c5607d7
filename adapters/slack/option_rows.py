"""Renders the options of a poll or a vote, each with its bar and its button."""

from __future__ import annotations

from adapters.slack.buttons import render_choice
from adapters.slack.shortening import is_compact
from adapters.slack.spans import (
    LONGEST_CONTEXT,
    LONGEST_PART,
    Json,
    Place,
    render_date_text,
    render_lines,
    render_plain,
)
from adapters.text.bars import format_bar
from bot.views import Moment, OptionRow, OptionRows, Spans

DATE = "{date_long}, {time}"
"""With the day of the week."""


def render_option_rows(options: OptionRows, place: Place, name: str) -> list[Json]:
    """A section and a line in small type for each option. Only a section can have a button next to it."""
    if is_compact(options):
        return render_lines([_write_lines(row, options.total) for row in options.rows], place)
    blocks = []
    for at, row in enumerate(options.rows):
        section: Json = {"type": "section", "text": _render_label(row.label, place)}
        if row.button:
            section["accessory"] = render_choice(row.button, options.choose, f"{name}:{at}")
        blocks.append(section)
        if row.count is not None:
            blocks.append(_render_figures(row.count, options.total, row.names))
    return blocks


def _write_lines(row: OptionRow, total: int) -> Spans:
    return row.to_line(f"\n{format_bar(row.count or 0, total)} ")


def _render_label(label: str | Moment, place: Place) -> Json:
    """Members' words are never mrkdwn."""
    return (
        render_plain(label, LONGEST_PART)
        if isinstance(label, str)
        else render_date_text(label.at, place, DATE)
    )


def _render_figures(count: int, total: int, names: str) -> Json:
    elements = [{"type": "mrkdwn", "text": f"{format_bar(count, total)} *{count}*"}]
    if names:
        elements.append(render_plain(f"· {names}", LONGEST_CONTEXT))
    return {"type": "context", "elements": elements}
