"""Converts Plenary's `ProseLine`s to Slack's rich text, so that people can edit their text in a modal.

*Rich text* is a JSON block that contains sections and lists. A `ProseLine` consists of `Run`s, which are
pieces of text with one style. `rich_text.py` reads the edited text.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import replace
from itertools import groupby
from typing import Any

from adapters.slack.rich_text import CHECKBOX_PREFIXES
from adapters.slack.shortening import MAX_SECTIONS
from adapters.slack.spans import render_runs
from bot.domain.prose import BULLET, Lines, ProseLine, Run, split_tables


def render_editable_text(lines: Lines) -> dict[str, Any]:
    """Returns the lines as the initial value of a rich text input, with real lists that people can continue.

    Slack's editor has no tables, headings or checkboxes, so these are written as in Markdown.
    """
    parts: list[dict[str, Any]] = []
    editable_lines = (line for passage in split_tables(lines) for line in _spell_out_markdown(passage))
    # The marker's last character tells the kinds apart: "." for numbers, a bullet, or "" outside a list.
    for (list_kind, depth), grouped_lines in groupby(
        editable_lines, lambda line: (line.marker[-1:], line.depth)
    ):
        group = list(grouped_lines)
        if parts and group[0].gap:
            parts.append(_render_section([Run("\n")]))
        if not list_kind:
            runs = [run for line in group for run in (Run("\n\n" if line.gap else "\n"), *line.runs)]
            parts.append(_render_section(runs[1:]))
            continue
        for start in range(0, len(group), MAX_SECTIONS):
            number = group[start].number
            style = {"style": "ordered", "offset": number - 1} if number else {"style": "bullet"}
            items = [_render_section(line.runs) for line in group[start : start + MAX_SECTIONS]]
            parts.append({"type": "rich_text_list", **style, "indent": depth, "elements": items})
    return {"type": "rich_text", "elements": parts}


def _spell_out_markdown(passage: Lines) -> Iterator[ProseLine]:
    """Yields the lines with their tables, headings and checkboxes written out in Markdown."""
    for line in passage:
        if line.is_row:
            runs = (run for cell in line.cells for run in (Run(" "), *map(_escape_pipes, cell), Run(" |")))
            yield ProseLine((Run("|"), *runs), gap=line.gap)
            if line is passage[0]:
                yield ProseLine((Run("|" + " --- |" * len(line.cells)),))
        elif line.is_heading:
            yield ProseLine((Run("## "), *line.runs), gap=line.gap)
        elif line.marker in CHECKBOX_PREFIXES:
            yield replace(line, runs=(Run(CHECKBOX_PREFIXES[line.marker]), *line.runs), marker=BULLET)
        else:
            yield line


def _escape_pipes(run: Run) -> Run:
    url = run.url.replace("|", "%7C")
    return replace(run, text=url if run.text == run.url else run.text.replace("|", "\\|"), url=url)


def _render_section(runs: Iterable[Run]) -> dict[str, Any]:
    return {"type": "rich_text_section", "elements": render_runs(runs)}
