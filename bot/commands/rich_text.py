"""Gives each parameter as much of a chat message's formatting as it can keep.

Commands are parsed from plain text, so the formatting is restored here. A parameter that `is_rich_text` gets
Markdown, with its lists, tables, links and files. `left_out.py` tells the sender about anything that no
parameter keeps.

A link with a title passes through parsing as one word, `<!https://example.org␣Field␣guide>`. A parameter for
a URL then gets the URL, one for a name gets the title, and any other text gets both.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import replace

from bot.commands.alignment import align_message, list_trailing_lines, slice_formatted_lines, split_at_links
from bot.commands.command import Command, Param, Takes
from bot.commands.context import Context
from bot.commands.values import replace_mentions
from bot.domain.files import split_extension
from bot.domain.markdown_writing import normalise_pasted_text, write_markdown
from bot.domain.prose import ProseLine, Run
from bot.domain.refusal import Refusal, blame_parameter
from bot.domain.spelling import spell_out_markup
from bot.domain.text_limits import check_text
from bot.domain.titled_links import (
    TITLED_LINK,
    decode_link,
    encode_link,
    find_titled_links,
    has_title,
    replace_links_with_titles,
    spell_out_links,
    spell_out_run,
)
from bot.requests import Args, Request, Written, split_command

_UNNAMED_MENTION = re.compile(r"<@(\w+)\\?\|…>")
"""A mention for which the platform gave no name. In a table its pipe is escaped."""
_URL_PARAM_NAMES = ("link", "address")
_NAME_PARAM_NAMES = (
    "called", "choice", "code", "languages", "lasts", "list", "mail", "name", "options", "session", "sites",
    "unlisted", "zone",
)  # fmt: skip
"""Parameters that accept any words, but name something instead of being free text."""


def insert_links(request: Request) -> Request:
    """Returns the request with both the title and the URL of each link in its plain text.

    A platform puts only one of the two there.
    """
    line = request.args.line
    if request.written is None or not line:
        return request
    written = replace(request.written, line=line)
    for span, link in reversed(_locate_titled_links(written)):
        word = spell_out_run(link) if link.url.startswith("mailto:") else encode_link(link)
        line = f"{line[: span.start]}{word}{line[span.stop :]}"
    if line == written.line:
        return request
    command, args = split_command(line)
    return replace(request, command=command, args=args, written=replace(written, line=line))


def _locate_titled_links(written: Written) -> list[tuple[range, Run]]:
    """Returns each link that has a title, with its span in the plain text.

    It skips links that the plain text already has as Markdown or as an email address.
    """
    parts = ((number, *part) for number, line in enumerate(written.lines) for part in split_at_links(line))
    links = [(number, start, link) for number, start, link in parts if has_title(link)]
    pieces = align_message(written) if links else []
    located = []
    for number, start, link in links:
        word_spans = [
            p.plain_range
            for p in pieces
            if p.line == number and 0 <= p.formatted_range.start - start < len(link.text)
        ]
        if word_spans and not written.line.startswith("](", word_spans[-1].stop):
            span = range(word_spans[0].start, word_spans[-1].stop)
            if f"mailto:{written.line[span.start : span.stop]}" != link.url:
                located.append((span, link))
    return located


def restore_formatting(ctx: Context, raw: Mapping[str, str]) -> dict[str, str]:
    """Returns the text of each parameter with the formatting that it can keep.

    It also adds values that were not typed as words, such as a pasted table.
    """
    values = dict(raw)
    for param in ctx.command.params:
        if raw.get(param.name, "").strip():
            values[param.name] = _format_value(ctx, param, raw[param.name])
    return {**_find_implied_values(ctx, raw), **values}


def check_lengths(command: Command, values: Mapping[str, str]) -> None:
    """Refuses a rich text above its limit. Handlers check the other values."""
    for param in command.params:
        if param.is_rich_text and values.get(param.name):
            with blame_parameter(param.name):
                check_text(values[param.name], param.limit)


def _format_value(ctx: Context, param: Param, text: str) -> str:
    if param.is_rich_text:
        return convert_to_markdown(ctx, text)
    if param.name in _URL_PARAM_NAMES:
        return TITLED_LINK.sub(r"\1", text.rstrip(".,;:!?") if TITLED_LINK.match(text) else text)
    is_text = param.takes in (Takes.TEXT, Takes.LINE, Takes.LINES) and not (
        param.options or ctx.command.reads
    )
    return (
        spell_out_links(text)
        if is_text and param.name not in _NAME_PARAM_NAMES
        else replace_links_with_titles(text)
    )


def _find_implied_values(ctx: Context, raw: Mapping[str, str]) -> dict[str, str]:
    """Returns values that were not typed: a pasted table as a text, a link or file as title and URL."""
    if ctx.request.written is None and "link" not in raw:
        return {}
    written = ctx.request.written or Written("", ())
    params = [param for param, _ in ctx.command.positional]
    if text_param := next((param for param in params if param.is_rich_text and param.name not in raw), None):
        added = write_markdown(list_trailing_lines(written, align_message(written)))
        return {text_param.name: append_file_links(added, written.files)} if added else {}
    if {"title", "link"} <= {param.name for param in params}:
        links = (
            [*find_titled_links(raw["link"])]
            if "link" in raw
            else [file for file in written.files if file.url]
        )
        return (
            {"title": links[0].text, "link": links[0].url} if len(links) == 1 else _take_title_from_file(ctx)
        )
    return {}


def _take_title_from_file(ctx: Context) -> dict[str, str]:
    """Returns a required title from the name of the first stored file, or else of any other file."""
    if all(param.name != "title" for param in ctx.command.required_params):
        return {}
    files = sorted(
        ctx.tx.files.list_by_ids(ctx.request.file_ids), key=lambda file: not file.is_kept_or_waiting
    )
    return {"title": split_extension(files[0].name)[0]} if files and files[0].name else {}


def convert_to_markdown(ctx: Context, text: str) -> str:
    """Returns the Markdown for part of a chat message, with the message's tables and files.

    Text that does not come from a chat message is taken to be Markdown already.
    """
    if written := ctx.request.written:
        text = append_file_links(_find_markdown(written, text), written.files)
    with_links = TITLED_LINK.sub(lambda word: write_markdown((ProseLine((decode_link(word),)),)), text)
    with_names = _UNNAMED_MENTION.sub(
        lambda mention: f"@{replace_mentions(ctx, f'<@{mention[1]}|…>')}", with_links
    )
    return spell_out_markup(normalise_pasted_text(with_names)).strip()


def _find_markdown(written: Written, text: str) -> str:
    """Returns the formatted version of `text` as Markdown, with the lines that follow it.

    A text that is not in the plain message is unchanged: it has been converted before, or comes from a
    button.
    """
    start = written.line.rfind(text)
    if start < 0:
        return text
    pieces = align_message(written)
    lines = slice_formatted_lines(written, pieces, range(start, start + len(text)))
    added = list_trailing_lines(written, pieces)
    return write_markdown((*lines, *added)) if lines else f"{text}\n\n{write_markdown(added)}"


def append_file_links(markdown: str, files: tuple[Run, ...]) -> str:
    """Appends a line with a link for each file that the text does not link to yet."""
    links = (ProseLine((file,)) for file in files if file.url and file.url not in markdown)
    return f"{markdown}\n\n{write_markdown(tuple(links))}".strip()


def build_update_preview_request(request: Request, written: Written) -> Request:
    """Returns the request that previews any chat message as an update.

    If the message has no text, the links to its files become the text.
    """
    text = write_markdown(written.lines) or written.line or append_file_links("", written.files)
    files_only = Written("", (), written.files, written.downloads)
    return replace(request, command="preview-update", args=Args.from_form({"text": text}), written=files_only)


def build_edit_refusal() -> Refusal:
    """Returns the refusal for an edited chat message whose edit cannot be applied."""
    return Refusal("Editing your message had no effect.", remedy="To make a change, send a new message.")
