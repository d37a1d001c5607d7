"""Reads a whole message: its own words, its tables, the messages that it forwards, and its files."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from dataclasses import replace

from adapters.chat.addressing import MENTION_PLACEHOLDER, begins_with_mention, replace_mentions
from adapters.chat.downloads import add_attachments
from adapters.chat.json_fields import list_at, optional_text_at, value_at
from adapters.slack.rich_text import TABLES, list_unread, quote_lines, read_blocks, read_mrkdwn
from adapters.slack.typed_text import decode_text, mark_mentions
from adapters.text.prose import build_file_link, is_safe_url
from bot.domain.prose import MAX_RICH_TEXT_LENGTH, ProseLine, Run, normalise_lines
from bot.requests import Download, Written

_NAMED = re.compile(r"<(?:#|!subteam\^)(\w+)\|[^<>]+>")
_PREVIEW = ("from_url", "original_url", "app_unfurl_url", "is_app_unfurl", "is_msg_unfurl")
"""An attachment with one of these fields shows what is behind a link."""
_GAP = ProseLine(())
_UPLOADED = ("", "hosted", "snippet")
"""The modes of files that Slack has as they were uploaded, unlike a canvas or a list."""


def read_written(message: object, mrkdwn: str, bot: str = "") -> Written:
    """A message in its shape. `mrkdwn` is its mrkdwn, which may mention the `bot`.

    Tables and forwarded messages are only in the shape, so that their words are never part of a command.
    They are the plain line too if the message has no other words.
    """
    marked = mark_mentions(mrkdwn, bot)
    line = (
        decode_text(marked)
        if marked.replace(MENTION_PLACEHOLDER, "").strip()
        else marked + write_pasted(message)
    )
    if len(line) > MAX_RICH_TEXT_LENGTH:
        return replace_mentions(Written(line, ()))
    own = _read_own_lines(list_at(message, "blocks"), mrkdwn, _find_named(message))
    lines = [one if one.is_row else _mark_line(one, bot) for one in own]
    if begins_with_mention(line):
        lines = _put_command_first(lines)
    shape = normalise_lines([*lines, *_read_attachments(message)])
    attached = (*map(read_file, _list_attached(message)), *_list_other_parts(message))
    return replace_mentions(add_attachments(Written(line, shape), attached))


def read_file(file: object) -> Run | Download:
    """A file object. An external file, such as a document in Google Drive, is only a link."""
    link = _name_file(file)
    file_id = optional_text_at(file, "id")
    if file_id.isalnum() and value_at(file, "file_access") == "check_file_info":
        return Download(link, file_id, file_id)
    url = optional_text_at(file, "url_private_download")
    is_uploaded = optional_text_at(file, "mode") in _UPLOADED and not value_at(file, "is_external")
    if not (file_id and "://" in url and is_uploaded):
        return link
    size = value_at(file, "size")
    return Download(link, file_id, url, size if isinstance(size, int) and 0 < size < 2**31 else 0)


def is_stub(download: Download) -> bool:
    """In Slack Connect, a message may have only the id of a file."""
    return download.source == download.id


def _name_file(file: object) -> Run:
    name = optional_text_at(file, "name") or optional_text_at(file, "title")
    return build_file_link(name, optional_text_at(file, "permalink"))


def write_pasted(message: object) -> str:
    """The plain words of a message's tables, and of the messages that it forwards."""
    tables = (block for block in list_at(message, "blocks") if value_at(block, "type") in TABLES)
    lines = normalise_lines([*read_blocks(tables, _find_named(message)), *_read_attachments(message)])
    return "\n".join(line.plain_text for line in lines)


def list_removed_files(message: object, before: object) -> list[str]:
    """The URL of each file that a message has lost since its version `before`.

    Slack may already show the file as deleted in that version too. Then only its id is known.
    """
    kept = {optional_text_at(file, "id") for file in _list_attached(message)}
    lost = (file for file in list_at(before, "files") if optional_text_at(file, "id") not in kept)
    return [optional_text_at(file, "permalink") or optional_text_at(file, "id") for file in lost]


def _list_attached(message: object) -> list[object]:
    """A deleted file leaves a tombstone in its message."""
    return [file for file in list_at(message, "files") if value_at(file, "mode") != "tombstone"]


def _find_named(message: object) -> dict[str, str]:
    """The names of channels and groups are only in the mrkdwn."""
    return {tag[1]: tag[0] for tag in _NAMED.finditer(optional_text_at(message, "text"))}


def _has_text(blocks: list[object]) -> bool:
    return any(value_at(block, "type") in ("rich_text", "section") for block in blocks)


def _read_own_lines(blocks: list[object], mrkdwn: str, named: Mapping[str, str]) -> list[ProseLine]:
    return [*([] if _has_text(blocks) else read_mrkdwn(mrkdwn)), *read_blocks(blocks, named)]


def _mark_line(line: ProseLine, bot: str) -> ProseLine:
    return replace(line, runs=tuple(replace(run, text=mark_mentions(run.text, bot)) for run in line.runs))


def _put_command_first(lines: list[ProseLine]) -> list[ProseLine]:
    """The lines from the first mention on, followed by the tables before it."""
    first = next((number for number, line in enumerate(lines) if MENTION_PLACEHOLDER in line.plain_text), 0)
    return [*lines[first:], *lines[:first]]


def _list_attachments(message: object) -> Iterator[object]:
    """The attachments without the previews of links, which nobody has written."""
    text = optional_text_at(message, "text")
    for attachment in list_at(message, "attachments"):
        url = optional_text_at(attachment, "from_url").partition("?")[0]
        is_forwarded = value_at(attachment, "is_share") and not (url and url in text)
        if is_forwarded or not any(value_at(attachment, name) for name in _PREVIEW):
            yield attachment


def _list_blocks(attachment: object) -> list[object]:
    forwarded = list_at(attachment, "message_blocks", 0, "message", "blocks")
    return forwarded or list_at(attachment, "blocks")


def _read_attachments(message: object) -> Iterator[ProseLine]:
    for attachment in _list_attachments(message):
        text = optional_text_at(attachment, "text")
        lines = _read_own_lines(_list_blocks(attachment), text, _find_named(attachment))
        yield _GAP
        if value_at(attachment, "is_share"):
            yield from quote_lines([*_name_source(attachment), *lines, *_read_attachments(attachment)])
        else:
            yield from lines


def _name_source(forwarded: object) -> list[ProseLine]:
    """Who wrote a forwarded message, as a link to it."""
    url = optional_text_at(forwarded, "from_url")
    url = url if is_safe_url(url) else ""
    author = optional_text_at(forwarded, "author_name") or optional_text_at(forwarded, "author_subname")
    if name := " ".join(author.split()):
        return [ProseLine((Run(name, url=url), Run(":")))]
    return [ProseLine((Run(url, url=url),))] if url else []


def _list_other_parts(message: object) -> Iterator[Run]:
    """The names of everything else that has no text to keep.

    The files of a forwarded message stay links, because its author has not agreed to a copy.
    """
    yield from list_unread(_list_blocks(message))
    for attachment in _list_attachments(message):
        yield from map(_name_file, _list_attached(attachment))
        yield from _list_other_parts(attachment)
        has_text = (
            value_at(attachment, "is_share") or value_at(attachment, "text") or _list_blocks(attachment)
        )
        if not has_text or any(value_at(attachment, name) for name in ("title", "fields", "image_url")):
            yield build_file_link(
                optional_text_at(attachment, "title"), optional_text_at(attachment, "title_link")
            )
