"""Reads a whole Slack message: its own text, its tables, the messages that it forwards, and its files.

Slack sends the text twice: as *mrkdwn*, its own markup, and as `blocks` of rich text. `attachments` are not
files, but forwarded messages, link previews and the like. The result is a `Written`, with a plain `line` for
the parser and formatted `lines`. Each of those consists of `Run`s, which are pieces of text with one style; a
file's link is a `Run` too.
"""

import re
from collections.abc import Iterator, Mapping
from dataclasses import replace

from adapters.chat.addressing import MENTION_PLACEHOLDER, begins_with_mention, replace_mentions
from adapters.chat.downloads import add_attachments
from adapters.chat.json_fields import list_at, optional_text_at, value_at
from adapters.slack.rich_text import (
    TABLE_BLOCK_TYPES,
    list_non_text_blocks,
    quote_lines,
    read_blocks,
    read_mrkdwn,
)
from adapters.slack.typed_text import decode_text, mark_bot_mentions
from adapters.text.prose import build_file_link, is_safe_url
from bot.domain.prose import MAX_RICH_TEXT_LENGTH, ProseLine, Run, normalise_lines
from bot.requests import Download, Written

_NAMED_TAG = re.compile(r"<(?:#|!subteam\^)(?P<id>\w+)\|[^<>]+>")
"""A mention of a channel or user group with its name, such as `<#C123|general>`."""
_LINK_PREVIEW_KEYS = ("from_url", "original_url", "app_unfurl_url", "is_app_unfurl", "is_msg_unfurl")
"""An attachment with one of these keys is the preview of a link."""
_EMPTY_LINE = ProseLine(())
_UPLOADED_FILE_MODES = ("", "hosted", "snippet")
"""The modes of files that Slack stores as they were uploaded, unlike a canvas or a list."""


def read_written(message: object, mrkdwn: str, bot_id: str = "") -> Written:
    """Returns a message's text, formatting and files.

    `mrkdwn` is its text, which may mention the user `bot_id`.

    Tables and forwarded messages are only in the formatted `lines`, so that their text is never part of a
    command. They become the plain `line` too if the message has no other text.
    """
    # Each mention of the bot becomes a placeholder character. Finally, `replace_mentions` removes those at
    # the beginning and the end of the message, and turns the others into the bot's name.
    marked_text = mark_bot_mentions(mrkdwn, bot_id)
    has_own_text = bool(marked_text.replace(MENTION_PLACEHOLDER, "").strip())
    line = decode_text(marked_text) if has_own_text else marked_text + extract_pasted_text(message)
    # No command takes a longer text, so its formatting is not parsed.
    if len(line) > MAX_RICH_TEXT_LENGTH:
        return replace_mentions(Written(line, lines=()))
    own_lines = _read_own_lines(list_at(message, "blocks"), mrkdwn, _collect_named_tags(message))
    lines = [own_line if own_line.is_row else _mark_bot_mentions(own_line, bot_id) for own_line in own_lines]
    if begins_with_mention(line):
        lines = _put_command_first(lines)
    rich_lines = normalise_lines([*lines, *_read_attachments(message)])
    files = (*map(read_file, _list_files(message)), *_list_non_text_parts(message))
    # Despite its name, `add_attachments` adds the files, and not Slack's `attachments`.
    return replace_mentions(add_attachments(Written(line, rich_lines), files))


def read_file(file: object) -> Run | Download:
    """Reads one of Slack's file objects. Returns a `Download`, or only a link if it cannot be downloaded.

    An external file, such as a document in Google Drive, is only a link.
    """
    link = _build_file_link(file)
    file_id = optional_text_at(file, "id")
    if file_id.isalnum() and value_at(file, "file_access") == "check_file_info":
        # A stub: Slack has sent only the id, and the rest must be looked up. The id takes the place of the
        # URL (see `is_stub`).
        return Download(link, file_id, source=file_id)
    url = optional_text_at(file, "url_private_download")
    is_uploaded = optional_text_at(file, "mode") in _UPLOADED_FILE_MODES and not value_at(file, "is_external")
    if not (file_id and "://" in url and is_uploaded):
        return link
    size = value_at(file, "size")
    if isinstance(size, int) and 0 < size < 2**31:
        return Download(link, file_id, source=url, size=size)
    return Download(link, file_id, source=url)


def is_stub(download: Download) -> bool:
    """Whether only the file's id is known, as may happen in channels shared through Slack Connect."""
    return download.source == download.id


def _build_file_link(file: object) -> Run:
    name = optional_text_at(file, "name") or optional_text_at(file, "title")
    return build_file_link(name, optional_text_at(file, "permalink"))


def extract_pasted_text(message: object) -> str:
    """Returns the plain text of a message's tables, and of the messages that it forwards."""
    tables = (block for block in list_at(message, "blocks") if value_at(block, "type") in TABLE_BLOCK_TYPES)
    lines = normalise_lines([*read_blocks(tables, _collect_named_tags(message)), *_read_attachments(message)])
    return "\n".join(line.plain_text for line in lines)


def list_removed_files(message: object, previous_message: object) -> list[str]:
    """Returns the URL of each file that was in `previous_message`, but is not in `message`.

    Slack may already show the file as deleted in `previous_message` too, without its URL. The list then has
    the file's id instead.
    """
    remaining_ids = {optional_text_at(file, "id") for file in _list_files(message)}
    removed_files = (
        file
        for file in list_at(previous_message, "files")
        if optional_text_at(file, "id") not in remaining_ids
    )
    return [optional_text_at(file, "permalink") or optional_text_at(file, "id") for file in removed_files]


def _list_files(message: object) -> list[object]:
    """Returns a message's files, without the placeholders (“tombstones”) that deleted files leave."""
    return [file for file in list_at(message, "files") if value_at(file, "mode") != "tombstone"]


def _collect_named_tags(message: object) -> dict[str, str]:
    """Returns the tag of each mentioned channel and user group, and the name of each file, by id."""
    tags = {tag["id"]: tag.group() for tag in _NAMED_TAG.finditer(optional_text_at(message, "text"))}
    return tags | {optional_text_at(file, "id"): _build_file_link(file).text for file in _list_files(message)}


def _has_text(blocks: list[object]) -> bool:
    return any(value_at(block, "type") in ("rich_text", "section") for block in blocks)


def _read_own_lines(blocks: list[object], mrkdwn: str, named_tags: Mapping[str, str]) -> list[ProseLine]:
    """Returns the lines of the blocks. If no block has the message's text, the mrkdwn's lines come first."""
    if _has_text(blocks):
        return read_blocks(blocks, named_tags)
    return [*read_mrkdwn(mrkdwn), *read_blocks(blocks, named_tags)]


def _mark_bot_mentions(line: ProseLine, bot_id: str) -> ProseLine:
    return replace(
        line, runs=tuple(replace(run, text=mark_bot_mentions(run.text, bot_id)) for run in line.runs)
    )


def _put_command_first(lines: list[ProseLine]) -> list[ProseLine]:
    """Moves the lines before the first mention of the bot, such as a table, to the end."""
    mention_index = next(
        (index for index, line in enumerate(lines) if MENTION_PLACEHOLDER in line.plain_text), 0
    )
    return [*lines[mention_index:], *lines[:mention_index]]


def _list_attachments(message: object) -> Iterator[object]:
    """Yields the attachments except link previews, which nobody has written."""
    text = optional_text_at(message, "text")
    for attachment in list_at(message, "attachments"):
        url = optional_text_at(attachment, "from_url").partition("?")[0]
        # A shared message whose URL is in the text is only the preview of that link.
        is_linked_in_text = url and url in text
        is_forwarded = value_at(attachment, "is_share") and not is_linked_in_text
        if is_forwarded or not any(value_at(attachment, name) for name in _LINK_PREVIEW_KEYS):
            yield attachment


def _list_blocks(attachment: object) -> list[object]:
    """Returns the blocks of the message that an attachment forwards, or otherwise its own blocks."""
    forwarded_blocks = list_at(attachment, "message_blocks", 0, "message", "blocks")
    return forwarded_blocks or list_at(attachment, "blocks")


def _read_attachments(message: object) -> Iterator[ProseLine]:
    """Yields the text of each attachment after an empty line. A forwarded message becomes a quotation."""
    for attachment in _list_attachments(message):
        text = optional_text_at(attachment, "text")
        lines = _read_own_lines(_list_blocks(attachment), text, _collect_named_tags(attachment))
        yield _EMPTY_LINE
        if value_at(attachment, "is_share"):
            yield from quote_lines([*_build_attribution(attachment), *lines, *_read_attachments(attachment)])
        else:
            yield from lines


def _build_attribution(attachment: object) -> list[ProseLine]:
    """Returns a line with the author of a forwarded message and its link; none if both are unknown."""
    url = optional_text_at(attachment, "from_url")
    url = url if is_safe_url(url) else ""
    author = optional_text_at(attachment, "author_name") or optional_text_at(attachment, "author_subname")
    if name := " ".join(author.split()):
        return [ProseLine((Run(name, url=url), Run(":")))]
    return [ProseLine((Run(url, url=url),))] if url else []


def _list_non_text_parts(message: object) -> Iterator[Run]:
    """Yields a name or link for each part without text to keep, such as a picture or a video.

    The message's own files are not included. The files of a forwarded message are included as links, and are
    not downloaded, because its author has not agreed to a copy.
    """
    yield from list_non_text_blocks(_list_blocks(message))
    for attachment in _list_attachments(message):
        yield from map(_build_file_link, _list_files(attachment))
        yield from _list_non_text_parts(attachment)
        has_text = (
            value_at(attachment, "is_share") or value_at(attachment, "text") or _list_blocks(attachment)
        )
        has_other_parts = any(value_at(attachment, name) for name in ("title", "fields", "image_url"))
        if not has_text or has_other_parts:
            title = optional_text_at(attachment, "title")
            yield build_file_link(title, optional_text_at(attachment, "title_link"))
