"""The one reader for members' text: gives each parameter what it can keep of a chat message.

A `shaped` text keeps its lists, tables, links and files. Of a link with a title, an address takes the
address, a name the title, and any other text both. `left_out.py` names the rest.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import replace

from bot.commands.alignment import align, cut_shape, list_additions, split_at_links
from bot.commands.command import Command, Param, Takes
from bot.commands.context import Context
from bot.commands.values import replace_mentions
from bot.domain.files import split_extension
from bot.domain.prose import ProseLine, Run, mend_paste, write_markdown
from bot.domain.refusal import Refusal, name_parameter
from bot.domain.spelling import replace_ids
from bot.domain.text_limits import check_text
from bot.domain.titled_links import (
    TITLED_LINK,
    find_links,
    has_title,
    keep_titles,
    read_link,
    spell_out,
    spell_out_links,
    write_link,
)
from bot.requests import Args, Request, Written, split_command

_UNNAMED = re.compile(r"<@(\w+)\\?\|…>")
"""A mention for which the platform gave no name. In a table its pipe is escaped."""
_ADDRESSES = ("link", "address")
_NAMES = (
    "called", "choice", "code", "languages", "lasts", "list", "mail", "name", "options", "session", "sites",
    "unlisted", "zone",
)  # fmt: skip
"""Parameters that take any words, although these name something and are no text."""


def insert_links(request: Request) -> Request:
    """The request with title and address of each link in its line, of which a platform sends only one."""
    line = request.args.line
    if request.written is None or not line:
        return request
    written = replace(request.written, line=line)
    for place, link in reversed(_locate_titled_links(written)):
        word = spell_out(link) if link.url.startswith("mailto:") else write_link(link)
        line = f"{line[: place.start]}{word}{line[place.stop :]}"
    if line == written.line:
        return request
    command, args = split_command(line)
    return replace(request, command=command, args=args, written=replace(written, line=line))


def _locate_titled_links(written: Written) -> list[tuple[range, Run]]:
    """The places of these links in the plain line, unless it has them as Markdown or as mail addresses."""
    parts = ((number, *part) for number, line in enumerate(written.lines) for part in split_at_links(line))
    links = [(number, start, link) for number, start, link in parts if has_title(link)]
    pieces = align(written) if links else []
    located = []
    for number, start, link in links:
        own = [p.typed for p in pieces if p.line == number and 0 <= p.shaped.start - start < len(link.text)]
        if own and not written.line.startswith("](", own[-1].stop):
            place = range(own[0].start, own[-1].stop)
            if f"mailto:{written.line[place.start : place.stop]}" != link.url:
                located.append((place, link))
    return located


def shape_values(ctx: Context, raw: Mapping[str, str]) -> dict[str, str]:
    """The words of each parameter, in the form that it can keep."""
    values = dict(raw)
    for param in ctx.command.params:
        if raw.get(param.name, "").strip():
            values[param.name] = _shape_value(ctx, param, raw[param.name])
    return {**_find_untyped(ctx, raw), **values}


def check_lengths(command: Command, values: Mapping[str, str]) -> None:
    """Refuses a shaped text above its limit. Handlers check the other values."""
    for param in command.params:
        if param.shaped and values.get(param.name):
            with name_parameter(param.name):
                check_text(values[param.name], param.limit)


def _shape_value(ctx: Context, param: Param, words: str) -> str:
    if param.shaped:
        return shape_words(ctx, words)
    if param.name in _ADDRESSES:
        return TITLED_LINK.sub(r"\1", words.rstrip(".,;:!?") if TITLED_LINK.match(words) else words)
    is_text = param.takes in (Takes.TEXT, Takes.LINE, Takes.LINES) and not (
        param.options or ctx.command.reads
    )
    return spell_out_links(words) if is_text and param.name not in _NAMES else keep_titles(words)


def _find_untyped(ctx: Context, raw: Mapping[str, str]) -> dict[str, str]:
    """Values that need no words: a pasted table is a text, and a link or file is a title and an address."""
    if ctx.request.written is None and "link" not in raw:
        return {}
    written = ctx.request.written or Written("", ())
    params = [param for param, _ in ctx.command.positional]
    if text := next((param for param in params if param.shaped and param.name not in raw), None):
        added = write_markdown(list_additions(written, align(written)))
        return {text.name: add_files(added, written.files)} if added else {}
    if {"title", "link"} <= {param.name for param in params}:
        links = [*find_links(raw["link"])] if "link" in raw else [file for file in written.files if file.url]
        return {"title": links[0].text, "link": links[0].url} if len(links) == 1 else _name_after_file(ctx)
    return {}


def _name_after_file(ctx: Context) -> dict[str, str]:
    """A required title from the name of the first file that is stored, or else of any other."""
    if all(param.name != "title" for param in ctx.command.required):
        return {}
    files = sorted(
        ctx.tx.files.list_by_ids(ctx.request.file_ids), key=lambda file: not file.is_kept_or_waiting
    )
    return {"title": split_extension(files[0].name)[0]} if files and files[0].name else {}


def shape_words(ctx: Context, words: str) -> str:
    """The Markdown for words of a chat message, with its tables and files. Other words are Markdown."""
    if written := ctx.request.written:
        words = add_files(_find_shape(written, words), written.files)
    linked = TITLED_LINK.sub(lambda word: write_markdown((ProseLine((read_link(word),)),)), words)
    named = _UNNAMED.sub(lambda mention: f"@{replace_mentions(ctx, f'<@{mention[1]}|…>')}", linked)
    return replace_ids(mend_paste(named)).strip()


def _find_shape(written: Written, words: str) -> str:
    """Words that are not in the message's line have been shaped before, or come from a button."""
    start = written.line.rfind(words)
    if start < 0:
        return words
    pieces = align(written)
    lines = cut_shape(written, pieces, range(start, start + len(words)))
    added = list_additions(written, pieces)
    return write_markdown((*lines, *added)) if lines else f"{words}\n\n{write_markdown(added)}"


def add_files(markdown: str, files: tuple[Run, ...]) -> str:
    """Appends a line with a link for each file that the text does not link to yet."""
    links = (ProseLine((file,)) for file in files if file.url and file.url not in markdown)
    return f"{markdown}\n\n{write_markdown(tuple(links))}".strip()


def offer_as_update(request: Request, written: Written) -> Request:
    """The request to preview any message as an update. The text of one without words is its files' links."""
    text = write_markdown(written.lines) or written.line or add_files("", written.files)
    files_only = Written("", (), written.files, written.downloads)
    return replace(request, command="preview-update", args=Args.from_form({"text": text}), written=files_only)


def refuse_edit() -> Refusal:
    return Refusal("Editing your message had no effect.", remedy="To make a change, send a new message.")
