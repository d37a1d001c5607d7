"""Reads the shape of what people write in Slack, and gives an input its text to edit.

Messages and modals have rich text. A slash command has only mrkdwn.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from dataclasses import replace
from itertools import groupby
from typing import Any

from adapters.chat.fields import list_at, optional_text_at, value_at
from adapters.slack.spans import write_run
from adapters.slack.typed_text import decode_text, insert_names, list_unnamed
from adapters.text.emoji_names import replace_emoji_names
from adapters.text.prose import is_followable, name_file
from bot.domain.prose import BULLET, DEEPEST, LONGEST_SHAPE, Lines, ProseLine, Run, join_lines, split_runs
from bot.requests import Written

_MRKDWN = re.compile(
    r"`[^`\n]+`|https?://[^\s<]+|(?P<tag><[^<>\n]+>)"
    r"|(?<![^\W_])(?P<mark>[*_])(?=\S)(?P<inner>(?:<[^<>\n]*>|(?!(?P=mark))[^<\n])+)(?<=\S)(?P=mark)(?![^\W_])"
)
_NAMED = re.compile(r"<(?:#|!subteam\^)(\w+)\|[^<>]+>")


def read_message(message: object, mrkdwn: str, bot: object = None) -> Written:
    """A message in its shape. `mrkdwn` is its mrkdwn, after the mention of the `bot` if there is one."""
    line, text = decode_text(mrkdwn), optional_text_at(message, "text")
    if len(line) > LONGEST_SHAPE:
        return Written(line, ())
    blocks = [block for block in list_at(message, "blocks") if value_at(block, "type") == "rich_text"]
    named = {tag[1]: tag[0] for tag in _NAMED.finditer(text)}
    lines = [line for block in blocks for line in _read_block(block, named)]
    if lines and text != mrkdwn:
        lines = _drop_mention(lines, f"<@{bot}|" if isinstance(bot, str) else "<@")
    files = (
        name_file(optional_text_at(file, "name"), optional_text_at(file, "permalink"))
        for file in list_at(message, "files")
    )
    return Written(line, join_lines(lines or split_runs(_read_mrkdwn(mrkdwn, Run("")))), tuple(files))


def read_input(block: object) -> Lines:
    return join_lines(_read_block(block, {}))


def add_names(written: Written, names: Mapping[str, str]) -> Written:
    def name_people(run: Run) -> Run:
        return replace(run, text=insert_names(run.text.replace("|…>", ">"), names))

    lines = tuple(replace(line, runs=tuple(map(name_people, line.runs))) for line in written.lines)
    return replace(written, line=insert_names(written.line, names), lines=lines)


def _drop_mention(lines: list[ProseLine], mention: str) -> list[ProseLine]:
    for number, line in enumerate(lines):
        for at, run in enumerate(line.runs):
            if run.text.startswith(mention):
                return [ProseLine(line.runs[at + 1 :]), *lines[number + 1 :]]
    return lines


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
        return replace(look, text=decode_text(insert_names(tag, dict.fromkeys(list_unnamed(tag), "…"))))
    url, _, words = tag[1:-1].partition("|")
    return _make_link(decode_text(words), url.replace("&amp;", "&"), look)


def _make_link(words: str, url: str, look: Run) -> Run:
    if is_followable(url):
        return replace(look, text=words.strip() or url, url=url)
    return replace(look, text=f"{words} ({url})" if words and words not in url else words or url)


def _read_block(block: object, named: Mapping[str, str]) -> Iterator[ProseLine]:
    for part in list_at(block, "elements"):
        if value_at(part, "type") != "rich_text_list":
            lines = split_runs(_read_runs(part, named))
            yield from lines if lines[-1].words else lines[:-1]  # a part ends its last line itself
            continue
        depth = min(_number_at(part, "indent"), DEEPEST - 1)
        for number, item in enumerate(list_at(part, "elements"), _number_at(part, "offset") + 1):
            first, *others = split_runs(_read_runs(item, named))
            marker = f"{number}." if value_at(part, "style") == "ordered" else BULLET
            yield from (replace(first, marker=marker, depth=depth), *others)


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
            return replace_emoji_names(f":{optional_text_at(element, 'name')}:")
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
    """Rich text with real lists, so that people can go on writing them."""
    parts: list[dict[str, Any]] = []
    for (kind, depth), same in groupby(lines, lambda line: (line.marker[-1:], line.depth)):
        group = list(same)
        if parts and group[0].gap:
            parts.append(_write_section([Run("\n")]))
        if not kind:
            runs = [run for line in group for run in (Run("\n\n" if line.gap else "\n"), *line.runs)]
            parts.append(_write_section(runs[1:]))
            continue
        style = (
            {"style": "bullet"}
            if kind == BULLET
            else {"style": "ordered", "offset": int(group[0].marker[:-1]) - 1}
        )
        items = [_write_section(list(line.runs)) for line in group]
        parts.append({"type": "rich_text_list", **style, "indent": depth, "elements": items})
    return {"type": "rich_text", "elements": parts}


def _write_section(runs: list[Run]) -> dict[str, Any]:
    return {"type": "rich_text_section", "elements": [part for run in runs for part in write_run(run)]}
