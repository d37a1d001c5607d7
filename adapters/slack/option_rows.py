"""Renders the options of a poll or a vote, each with its bar and its button.

An option's `label` is a text or a time (`Moment`). Its `count` is None while the reader may not see it, and
`names` says who chose it. `options.total` is the count at which a bar is full, and `options.choose` is the
text on every button.
"""

from adapters.slack.buttons import render_option_button
from adapters.slack.shortening import is_compact
from adapters.slack.spans import (
    MAX_CONTEXT_LENGTH,
    MAX_PART_LENGTH,
    Json,
    RenderTarget,
    render_date_text,
    render_lines,
    render_plain_text,
)
from adapters.text.bars import format_bar
from bot.views import Moment, OptionRow, OptionRows, Spans

WEEKDAY_DATE_FORMAT = "{date_long}, {time}"
"""Slack's date format that includes the day of the week."""


def render_option_rows(options: OptionRows, target: RenderTarget, id_prefix: str) -> list[Json]:
    """Renders each option as a section block, with its bar in small type below it.

    Only a section can have a button next to it. Many options without buttons share one block instead.
    """
    if is_compact(options):
        return render_lines([_build_compact_row(row, options.total) for row in options.rows], target)
    blocks = []
    for index, row in enumerate(options.rows):
        section: Json = {"type": "section", "text": _render_label(row.label, target)}
        if row.button:
            action_id = f"{id_prefix}:{index}"
            section["accessory"] = render_option_button(row.button, text=options.choose, action_id=action_id)
        blocks.append(section)
        if row.figures:
            blocks.append(_render_figures(row, options.total))
    return blocks


def _build_compact_row(row: OptionRow, total: int) -> Spans:
    """Returns an option's label, and below it its bar and its figures. A hidden count has no bar."""
    return row.to_line("\n" if row.count is None else f"\n{format_bar(row.count, total)} ")


def _render_label(label: str | Moment, target: RenderTarget) -> Json:
    """Renders a member's text as plain text, never as Slack's markup, and a time in each reader's zone."""
    if isinstance(label, str):
        return render_plain_text(label, MAX_PART_LENGTH)
    return render_date_text(label.at, target, WEEKDAY_DATE_FORMAT)


def _render_figures(row: OptionRow, total: int) -> Json:
    """Renders the line below an option: its bar, its count and its details."""
    if row.count is None:
        return {"type": "context", "elements": [render_plain_text(row.details, MAX_CONTEXT_LENGTH)]}
    elements = [{"type": "mrkdwn", "text": f"{format_bar(row.count, total)} *{row.shown_count}*"}]
    if row.details:
        elements.append(render_plain_text(f"· {row.details}", MAX_CONTEXT_LENGTH))
    return {"type": "context", "elements": elements}
