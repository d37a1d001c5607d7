"""Reads the shape of what people write in Slack, and gives an input its text to edit.

Messages and modals have rich text. A slash command has only mrkdwn.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from itertools import groupby
from typing import Any

from adapters.chat.json_fields import list_at, optional_text_at, value_at
from adapters.slack.shortening import MOST_SECTIONS
from adapters.slack.spans import QUOTE, write_runs
from adapters.slack.typed_text import decode_text
from adapters.text.blocks import render_plain_lines
from adapters.text.emoji_names import replace_emoji_names
from adapters.text.prose import is_safe_url
from bot.domain.prose import (
    BULLET,
    EMPTY_CHECKBOX,
    MAX_LIST_DEPTH,
    TICKED_CHECKBOX,
    Lines,
    ProseLine,
    Run,
    build_table,
    flatten_lines,
    normalise_lines,
    split_into_lines,
    split_tables,
)

_MRKDWN = re.compile(
    r"`[^`\n]+`|https?://[^\s<]+|(?P<tag><[^<>\n]+>)"
    r"|(?<![^\W_])(?P<mark>[*_])(?=\S)(?P<inner>(?:<[^<>\n]*>|(?!(?P=mark))[^<\n])+)(?<=\S)(?P=mark)(?![^\W_])"
)
_CODE_BLOCK = re.compile(r"```(.+?)```", re.DOTALL)
_GUTTER = re.compile(" {2,}")
_RULE = re.compile(r"[-=─ ]{3,}")
_TYPED_BOXES = {EMPTY_CHECKBOX: "[ ] ", TICKED_CHECKBOX: "[x] "}
_APP_TEXTS = ("header", "section", "context")
TABLES = ("table", "data_table")


def read_input(block: object) -> Lines:
    return normalise_lines(_read_block(block, {}))


def read_mrkdwn(text: str) -> list[ProseLine]:
    lines: list[ProseLine] = []
    passages = _CODE_BLOCK.split(text)
    for at, passage in enumerate(passages):
        if at % 2:
            lines += _read_code([Run(decode_text(passage))])
        else:  # a code block begins and ends its lines itself
            words = passage.removeprefix("\n") if at else passage
            lines += _split_part(_read_mrkdwn(words, Run("")))
    return lines


def read_blocks(blocks: Iterable[object], named: Mapping[str, str]) -> list[ProseLine]:
    """The text of a message's blocks. `named` has the tags of its channels and groups, with their names."""
    lines: list[ProseLine] = []
    for block in blocks:
        kind = value_at(block, "type")
        if kind == "rich_text":
            lines += _read_block(block, named)
        elif kind in TABLES:
            lines += _read_table(block, named)
        elif kind in _APP_TEXTS:
            texts = (value_at(block, "text"), *list_at(block, "fields"), *list_at(block, "elements"))
            lines += (line for text in texts for line in _read_app_text(text, is_heading=kind == "header"))
    return lines


def list_unread(blocks: Iterable[object]) -> list[Run]:
    """The names of pictures, videos and other blocks that have no text to keep."""
    return [
        Run(optional_text_at(block, "title", "text") or optional_text_at(block, "alt_text"))
        for block in blocks
        if value_at(block, "type") not in ("rich_text", *TABLES, *_APP_TEXTS, "actions", "divider", "input")
    ]


def _read_app_text(text: object, *, is_heading: bool) -> list[ProseLine]:
    words = optional_text_at(text, "text")
    lines = read_mrkdwn(words) if value_at(text, "type") == "mrkdwn" else _split_part([Run(words)])
    return [replace(line, is_heading=is_heading) for line in lines]


def _read_table(block: object, named: Mapping[str, str]) -> list[ProseLine]:
    """Its rows between empty lines, so that it joins no other table."""
    rows = build_table([_read_cell(cell, named) for cell in list_at(row)] for row in list_at(block, "rows"))
    return [ProseLine(()), *rows, ProseLine(())]


def _read_cell(cell: object, named: Mapping[str, str]) -> list[Run]:
    """A cell is rich text, raw text or a number. An empty one may be null."""
    if value_at(cell, "type") == "rich_text":
        lines = flatten_lines(normalise_lines(_read_block(cell, named)))
        return [run for line in lines for run in line.runs]
    number = value_at(cell, "value")
    return [Run(optional_text_at(cell, "text") or (str(number) if isinstance(number, int | float) else ""))]


def quote_lines(lines: Iterable[ProseLine]) -> Iterator[ProseLine]:
    """The lines as a quotation, as in mails. A table stays a table."""
    for line in lines:
        if line.is_row or not line.plain_text.strip():
            yield line
        else:
            (runs,) = render_plain_lines((line,))
            yield ProseLine((Run(QUOTE), *runs), gap=line.gap)


def _read_mrkdwn(text: str, look: Run) -> Iterator[Run]:
    at = 0
    for markup in _MRKDWN.finditer(text):
        if markup["tag"] or markup["mark"]:
            yield replace(look, text=decode_text(text[at : markup.start()]))
            at = markup.end()
        if markup["tag"]:
            yield _read_tag(markup["tag"], look)
        elif markup["mark"]:
            inner = replace(look, bold=True) if markup["mark"] == "*" else replace(look, italic=True)
            yield from _read_mrkdwn(markup["inner"], inner)
    yield replace(look, text=decode_text(text[at:]))


def _read_tag(tag: str, look: Run) -> Run:
    """A link, or the words for a person or a channel."""
    if tag[1] in "@#!":
        return replace(look, text=decode_text(tag))
    url, _, words = tag[1:-1].partition("|")
    return _make_link(decode_text(words), url.replace("&amp;", "&"), look)


def _make_link(words: str, url: str, look: Run) -> Run:
    if is_safe_url(url):
        return replace(look, text=words.strip() or url, url=url)
    is_plain = words in url or re.sub(r"[^\d+]", "", words) == url.removeprefix("tel:")
    return replace(look, text=words or url if is_plain else f"{words} ({url})")


def _read_block(block: object, named: Mapping[str, str]) -> Iterator[ProseLine]:
    for part in list_at(block, "elements"):
        match value_at(part, "type"):
            case "rich_text_list":
                items = _read_list(part, named)
                yield from quote_lines(items) if _number_at(part, "border") else items
            case "rich_text_quote":
                yield from quote_lines(_split_part(_read_runs(part, named)))
            case "rich_text_preformatted":
                yield from _read_code(_read_runs(part, named))
            case _:
                yield from _split_part(_read_runs(part, named))


def _split_part(runs: Iterable[Run]) -> list[ProseLine]:
    """A part ends its last line itself."""
    lines = split_into_lines(runs)
    return lines if lines[-1].plain_text else lines[:-1]


def _read_list(part: object, named: Mapping[str, str]) -> Iterator[ProseLine]:
    depth = min(_number_at(part, "indent"), MAX_LIST_DEPTH - 1)
    for number, item in enumerate(list_at(part, "elements"), _number_at(part, "offset") + 1):
        first, *others = split_into_lines(_read_runs(item, named))
        marker = f"{number}." if value_at(part, "style") == "ordered" else BULLET
        yield from (_read_box(replace(first, marker=marker, depth=depth)), *others)


def _read_box(item: ProseLine) -> ProseLine:
    for box, typed in _TYPED_BOXES.items():
        if item.marker == BULLET and item.runs and item.runs[0].text.startswith(typed):
            first = replace(item.runs[0], text=item.runs[0].text.removeprefix(typed))
            return replace(item, runs=(first, *item.runs[1:]), marker=box)
    return item


def _read_code(runs: Iterable[Run]) -> list[ProseLine]:
    """The lines of a code block. If spaces line its words up in columns, it is a table."""
    lines = [*normalise_lines(split_into_lines(runs))]
    rows = [line for line in lines if not _RULE.fullmatch(line.plain_text)]
    counts = {len(_GUTTER.findall(row.plain_text.strip())) for row in rows}
    if (
        len(rows) < 2
        or len(counts) > 1
        or 0 in counts
        or any({"|", "\t"} & {*row.plain_text} for row in rows)
    ):
        return lines
    tabbed = [ProseLine(tuple(replace(r, text=_GUTTER.sub("\t", r.text)) for r in row.runs)) for row in rows]
    return [
        ProseLine(()),
        *build_table([cell for cell in row.cells if cell] for row in tabbed),
        ProseLine(()),
    ]


def _read_runs(section: object, named: Mapping[str, str]) -> Iterator[Run]:
    for element in list_at(section, "elements"):
        bold, italic, strike = (
            value_at(element, "style", name) is True for name in ("bold", "italic", "strike")
        )
        words, look = _read_words(element, named), Run("", bold, italic)
        run = (
            _make_link(words, url, look)
            if (url := optional_text_at(element, "url"))
            else replace(look, text=words)
        )
        yield from (Run("~"), run, Run("~")) if strike else (run,)  # unmarked, they would look valid


def _read_words(element: object, named: Mapping[str, str]) -> str:
    match element:
        case {"type": "user", "user_id": str(user)}:
            return f"<@{user}|…>"
        case {"type": "channel", "channel_id": str(channel)}:
            return decode_text(named.get(channel) or f"#{optional_text_at(element, 'name') or '…'}")
        case {"type": "usergroup", "usergroup_id": str(group)}:
            return decode_text(named.get(group, "@…"))
        case {"type": "broadcast"}:
            return f"@{optional_text_at(element, 'range')}"
        case {"type": "emoji"}:
            tone = _number_at(element, "skin_tone")
            modifier = f":skin-tone-{tone}:" if 2 <= tone <= 6 else ""
            return replace_emoji_names(f":{optional_text_at(element, 'name')}:{modifier}")
        case _:
            return (
                optional_text_at(element, "text")
                or optional_text_at(element, "fallback")
                or optional_text_at(element, "value")
            )


def _number_at(source: object, name: str) -> int:
    value = value_at(source, name)
    return value if isinstance(value, int) and value > 0 else 0


def write_input(lines: Lines) -> dict[str, Any]:
    """Rich text with real lists, so that people can go on writing them.

    Slack's editor has no tables, headings and boxes, so they are typed as in Markdown.
    """
    parts: list[dict[str, Any]] = []
    typed = (line for passage in split_tables(lines) for line in _type_marks(passage))
    for (kind, depth), same in groupby(typed, lambda line: (line.marker[-1:], line.depth)):
        group = list(same)
        if parts and group[0].gap:
            parts.append(_write_section([Run("\n")]))
        if not kind:
            runs = [run for line in group for run in (Run("\n\n" if line.gap else "\n"), *line.runs)]
            parts.append(_write_section(runs[1:]))
            continue
        for at in range(0, len(group), MOST_SECTIONS):
            number = group[at].number
            style = {"style": "ordered", "offset": number - 1} if number else {"style": "bullet"}
            items = [_write_section(line.runs) for line in group[at : at + MOST_SECTIONS]]
            parts.append({"type": "rich_text_list", **style, "indent": depth, "elements": items})
    return {"type": "rich_text", "elements": parts}


def _type_marks(passage: Lines) -> Iterator[ProseLine]:
    for line in passage:
        if line.is_row:
            runs = (run for cell in line.cells for run in (Run(" "), *map(_escape_pipes, cell), Run(" |")))
            yield ProseLine((Run("|"), *runs), gap=line.gap)
            if line is passage[0]:
                yield ProseLine((Run("|" + " --- |" * len(line.cells)),))
        elif line.is_heading:
            yield ProseLine((Run("## "), *line.runs), gap=line.gap)
        elif line.marker in _TYPED_BOXES:
            yield replace(line, runs=(Run(_TYPED_BOXES[line.marker]), *line.runs), marker=BULLET)
        else:
            yield line


def _escape_pipes(run: Run) -> Run:
    url = run.url.replace("|", "%7C")
    return replace(run, text=url if run.text == run.url else run.text.replace("|", "\\|"), url=url)


def _write_section(runs: Iterable[Run]) -> dict[str, Any]:
    return {"type": "rich_text_section", "elements": write_runs(runs)}
