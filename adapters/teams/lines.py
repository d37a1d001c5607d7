"""Renders one line of a card, as text runs or as a TextBlock.

Teams reads Markdown in a TextBlock, but not in a TextRun, so most lines are text runs. Mentions, headings for
screen readers, and links that every client can open only work in a TextBlock.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import groupby
from typing import Any

from adapters.teams.markdown import DATE_FUNCTION, Mention, can_escape, encode_address, write_line
from bot.domain.prose import Run

Block = dict[str, Any]

ENDLESS = 30  # characters of a word that phones have to break
_WITHOUT_END = re.compile(rf"\S{{{ENDLESS}}}")


@dataclass(frozen=True, slots=True)
class Monospace(Run):
    """Words to type or to copy."""


def render_line(runs: Sequence[Run], look: Block) -> list[Block]:
    """One block. In a line with links, words that Markdown would change get a block of their own."""
    if not any(_is_active(run) or _WITHOUT_END.search(run.text) for run in runs):
        return [_render_text_runs(runs, look)]
    return _render_parts(runs, look, {})


def render_heading(runs: Sequence[Run], size: str) -> list[Block]:
    """A heading, which screen readers recognise unless Markdown would change its words."""
    return _render_parts(runs, {"size": size, "weight": "Bolder"}, {"style": "heading"})


def _is_active(run: Run) -> bool:
    return bool(run.url) or isinstance(run, Mention)


def _render_parts(runs: Sequence[Run], look: Block, style: Block) -> list[Block]:
    if can_escape(runs):
        return [_render_text_block(runs, look | style)]
    if not any(map(_is_active, runs)):
        return [_render_text_runs(runs, look)]
    first, *others = (
        _render_text_block(part, look | style)
        if any(map(_is_active, part))
        else _render_text_runs(part, look)
        for part in _split_line(runs)
    )
    return [first, *(block | {"spacing": "None"} for block in others)]


def _split_line(runs: Sequence[Run]) -> Iterator[Sequence[Run]]:
    """Parts that can be escaped, or that have no link and no mention."""
    separated = (piece for run in runs for piece in _separate_title(run))
    for is_escapable, same in groupby(separated, lambda run: _is_active(run) or can_escape([run])):
        part = list(same)
        yield from ([run] for run in part) if is_escapable and not can_escape(part) else [part]


def _separate_title(run: Run) -> Iterator[Run]:
    """A link whose title cannot be escaped shows its address after the title."""
    if not run.url or can_escape([run]):
        yield run
        return
    if run.text != run.url:
        yield replace(run, url="")
    yield Run(encode_address(run.url), url=run.url)


def _render_text_block(runs: Sequence[Run], look: Block) -> Block:
    return {"type": "TextBlock", "text": write_line(runs) or " ", "wrap": True, **look}


def _render_text_runs(runs: Sequence[Run], look: Block) -> Block:
    """Some clients fill in a date function even here, but not one that is in two runs."""
    inlines = [
        {"type": "TextRun", "text": words, **_describe_look(run), **look}
        for run in runs
        for words in DATE_FUNCTION.split(run.text)
        if words
    ]
    return {"type": "RichTextBlock", "inlines": inlines or [{"type": "TextRun", "text": " "}]}


def _describe_look(run: Run) -> Block:
    look: Block = {"fontType": "Monospace"} if isinstance(run, Monospace) else {}
    if run.bold:
        look["weight"] = "Bolder"
    if run.italic:
        look["italic"] = True
    return look
