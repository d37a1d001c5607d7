"""Renders the options of a poll or a vote, each with its bar and its button.

The bar shows how many chose the option, and the row's `figures` follow it, as in “3 · Ana, Ben, Li”. Both are
left out while the reader may not see the count. A `Block` is one JSON element of an Adaptive Card.
"""

from adapters.teams.buttons import render_option_button
from adapters.teams.lines import Block
from adapters.teams.spans import SpanWriter
from adapters.text.bars import format_bar
from bot.views import OptionRow, OptionRows

_SMALL_TEXT = {"isSubtle": True, "size": "Small"}


def render_option_rows(options: OptionRows, writer: SpanWriter, *, in_dialog: bool) -> list[Block]:
    return [_render_row(row, options, writer, in_dialog=in_dialog) for row in options.rows]


def _render_row(row: OptionRow, options: OptionRows, writer: SpanWriter, *, in_dialog: bool) -> Block:
    lines = writer.render_paragraphs((row.label,), options.language, text_style={})
    if row.figures:
        bar = () if row.count is None else (f"{format_bar(row.count, options.total)} ",)
        figures = writer.render_paragraphs((*bar, *row.figures), options.language, _SMALL_TEXT)
        lines += [block | {"spacing": "None"} for block in figures]
    columns = [_render_column("stretch", lines)]
    if row.button:
        option_name = "".join(run.text for run in writer.list_runs((row.label,), options.language))
        button_label = options.choose  # the same in every row
        button = render_option_button(row.button, button_label, option_name, in_dialog=in_dialog)
        columns.append(_render_column("auto", [button]))
    return {"type": "ColumnSet", "columns": columns}


def _render_column(width: str, items: list[Block]) -> Block:
    return {"type": "Column", "width": width, "verticalContentAlignment": "Center", "items": items}
