"""Writes a member's text as HTML for pages and mails, with all words and addresses escaped."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from html import escape

from adapters.text.blocks import SHORT_CELL, WIDE_SPACE, Block, Item, nest_blocks
from bot.domain.prose import Cells, Lines, Run, detect_numeric_columns, join_run_texts


@dataclass(frozen=True, slots=True)
class Look:
    """The attributes of each part, each after a space. Pages allow only classes, and mails only styles."""

    heading: str = ""
    box: str = ""
    """an item with a box, which needs no bullet"""
    frame: str = ""
    """around a table, to scroll it"""
    table: str = ""
    cell: str = ""
    figure: str = ""
    """a cell in a column of figures"""


def write_html(lines: Lines, look: Look) -> str:
    return _write_blocks(nest_blocks(lines), look)


def _write_blocks(blocks: Iterable[Block], look: Look) -> str:
    return "".join(_write_block(block, look) for block in blocks)


def _write_block(block: Block, look: Look) -> str:
    if block.lines:
        return f'<p dir="auto">{"<br>".join(map(_write_line, block.lines))}</p>'
    if block.heading:  # no <h3>: it would compete with the headings of the page
        return f'<p dir="auto"{look.heading}><strong>{_write_line(block.heading)}</strong></p>'
    if block.rows:
        return _write_table(block.rows, look)
    tag = "ol" if block.items[0].number else "ul"
    return f'<{tag} dir="auto">{"".join(_write_item(item, look) for item in block.items)}</{tag}>'


def _write_item(item: Item, look: Look) -> str:
    content = _write_line(item.runs) + _write_blocks(item.inner, look)
    if item.box:
        return f"<li{look.box}>{item.box} {content}</li>"
    return f'<li value="{item.number}">{content}</li>' if item.number else f"<li>{content}</li>"


def _write_table(rows: Sequence[Cells], look: Look) -> str:
    looks = [look.figure if has_figures else look.cell for has_figures in detect_numeric_columns(rows)]

    def write_row(cells: Cells, tag: str) -> str:
        written = (_write_cell(cell, tag, own) for cell, own in zip(cells, looks, strict=True))
        return f"<tr>{''.join(written)}</tr>"

    label = escape(", ".join(filter(None, map(join_run_texts, rows[0]))))
    body = "".join(write_row(row, "td") for row in rows[1:])
    table = f"<table{look.table}><thead>{write_row(rows[0], 'th')}</thead><tbody>{body}</tbody></table>"
    return f'<div dir="auto" role="group" tabindex="0" aria-label="{label}"{look.frame}>{table}</div>'


def _write_cell(runs: Sequence[Run], tag: str, attributes: str) -> str:
    words = join_run_texts(runs)
    is_unbroken = tag == "td" and len(words) <= SHORT_CELL and not words.isalnum()
    return f"<{tag}{attributes}{' nowrap' if is_unbroken else ''}>{_write_line(runs)}</{tag}>"


def _write_line(runs: Iterable[Run]) -> str:
    return "".join(map(_write_run, runs))


def _write_run(run: Run) -> str:
    html = escape(run.text).replace("\t", WIDE_SPACE)
    html = f"<em>{html}</em>" if run.italic else html
    html = f"<strong>{html}</strong>" if run.bold else html
    return f'<a href="{escape(run.url)}" rel="noopener noreferrer">{html}</a>' if run.url else html
