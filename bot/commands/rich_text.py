"""Gives each parameter as much of a chat message's formatting as it can keep.

A message (`Written`) has its plain text in `line` and its formatted version in `lines`. A formatted line
consists of *runs*, which are pieces of text with one style or link. An attached file is a run too, with its
name and URL. The formatted version may have *trailing lines* that the plain text lacks, such as a pasted
table.

Commands are parsed from the plain text, so the formatting is restored here. A parameter that `is_rich_text`
gets Markdown, with its lists, tables, links and files. `left_out.py` tells the sender about anything that no
parameter keeps.

A link with a title passes through parsing as one word, `<!https://example.org␣Field␣guide>`, which
`TITLED_LINK` matches. A parameter for a URL then gets the URL, one for a name gets the title, and any other
text gets both.
"""

import re
from collections.abc import Mapping
from dataclasses import replace

from bot.args import Args, split_command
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
from bot.requests import Request, Written

_UNNAMED_MENTION = re.compile(r"<@(\w+)\\?\|…>")
"""A mention for which the platform gave no name: “<@U123|…>”. In a table its pipe is escaped."""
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
    for span, link in reversed(_locate_titled_links(written)):  # backwards, so that the spans stay valid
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
    links = [
        (line_index, start, part)
        for line_index, line in enumerate(written.lines)
        for start, part in split_at_links(line)
        if has_title(part)
    ]
    if not links:
        return []
    pieces = align_message(written)  # each word with its position in both versions
    located = []
    for line_index, start, link in links:
        title_range = range(start, start + len(link.text))
        word_spans = [
            piece.plain_range
            for piece in pieces
            if piece.line == line_index and piece.formatted_range.start in title_range
        ]
        if not word_spans:
            continue
        span = range(word_spans[0].start, word_spans[-1].stop)
        is_markdown = written.line.startswith("](", span.stop)
        is_email_address = link.url == f"mailto:{written.line[span.start : span.stop]}"
        if not (is_markdown or is_email_address):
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
        bare_text = text.rstrip(".,;:!?") if TITLED_LINK.match(text) else text
        return TITLED_LINK.sub(r"\1", bare_text)  # keeps only the URL
    takes_any_words = param.takes in (Takes.TEXT, Takes.LINE, Takes.LINES)
    names_something = param.options or ctx.command.reads or param.name in _NAME_PARAM_NAMES
    if takes_any_words and not names_something:
        return spell_out_links(text)  # “title (URL)”
    return replace_links_with_titles(text)


def _find_implied_values(ctx: Context, raw: Mapping[str, str]) -> dict[str, str]:
    """Returns the values that were not typed as words.

    A pasted table fills a missing rich text. A link or a file gives the parameters “title” and “link” their
    values.
    """
    if ctx.request.written is None and "link" not in raw:
        return {}
    written = ctx.request.written or Written(line="", lines=())
    params = [param for param, _ in ctx.command.positional]
    missing_text = next((param for param in params if param.is_rich_text and param.name not in raw), None)
    if missing_text:
        pasted = write_markdown(list_trailing_lines(written, align_message(written)))
        return {missing_text.name: append_file_links(pasted, written.files)} if pasted else {}
    param_names = {param.name for param in params}
    if "title" in param_names and "link" in param_names:
        return _find_title_and_link(ctx, raw, written)
    return {}


def _find_title_and_link(ctx: Context, raw: Mapping[str, str], written: Written) -> dict[str, str]:
    """Returns the title and URL of the only link or linked file, or else a title from a file's name."""
    if "link" in raw:
        links = list(find_titled_links(raw["link"]))
    else:
        links = [file for file in written.files if file.url]
    if len(links) == 1:
        return {"title": links[0].text, "link": links[0].url}
    return _take_title_from_file(ctx)


def _take_title_from_file(ctx: Context) -> dict[str, str]:
    """Returns the name of an attached file as the title, if the command requires a title.

    A file that is stored or waiting for its download is preferred to any other.
    """
    if all(param.name != "title" for param in ctx.command.required_params):
        return {}
    files = sorted(
        ctx.tx.files.list_by_ids(ctx.request.file_ids), key=lambda file: not file.is_kept_or_waiting
    )
    if not files or not files[0].name:
        return {}
    title, _extension = split_extension(files[0].name)
    return {"title": title}


def convert_to_markdown(ctx: Context, text: str) -> str:
    """Returns the Markdown for part of a chat message, with the message's tables and files.

    Text that does not come from a chat message is taken to be Markdown already.
    """
    if written := ctx.request.written:
        text = append_file_links(_find_markdown(written, text), written.files)
    with_links = TITLED_LINK.sub(_write_markdown_link, text)
    with_names = _UNNAMED_MENTION.sub(lambda mention: _name_mention(ctx, user_id=mention[1]), with_links)
    return spell_out_markup(normalise_pasted_text(with_names)).strip()


def _write_markdown_link(titled_link: re.Match[str]) -> str:
    line = ProseLine(runs=(decode_link(titled_link),))
    return write_markdown((line,))


def _name_mention(ctx: Context, user_id: str) -> str:
    """Returns “@Ana Reyes”, or “@…” if that user is not a member."""
    name = replace_mentions(ctx, f"<@{user_id}|…>")
    return f"@{name}"


def _find_markdown(written: Written, text: str) -> str:
    """Returns the formatted version of `text` as Markdown, with the message's trailing lines.

    A text that is not in the plain message is unchanged: it has been converted before, or comes from a
    button.
    """
    start = written.line.rfind(text)
    if start < 0:
        return text
    pieces = align_message(written)
    lines = slice_formatted_lines(written, pieces, range(start, start + len(text)))
    trailing_lines = list_trailing_lines(written, pieces)
    if not lines:  # the formatted version lacks these words, or they begin inside a table row
        return f"{text}\n\n{write_markdown(trailing_lines)}"
    return write_markdown((*lines, *trailing_lines))


def append_file_links(markdown: str, files: tuple[Run, ...]) -> str:
    """Appends a line with a link for each file that the text does not link to yet."""
    links = (ProseLine((file,)) for file in files if file.url and file.url not in markdown)
    return f"{markdown}\n\n{write_markdown(tuple(links))}".strip()


def build_update_preview_request(request: Request, written: Written) -> Request:
    """Returns the request that previews any chat message as an update.

    If the message has no text, the links to its files become the text.
    """
    text = write_markdown(written.lines) or written.line or append_file_links("", written.files)
    files_only = Written(line="", lines=(), files=written.files, downloads=written.downloads)
    return replace(request, command="preview-update", args=Args.from_form({"text": text}), written=files_only)


def build_edit_refusal() -> Refusal:
    """Returns the refusal for an edited chat message whose edit cannot be applied."""
    return Refusal("Editing your message had no effect.", remedy="To make a change, send a new message.")
