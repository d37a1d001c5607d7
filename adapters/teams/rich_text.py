"""Reads the shape of a Teams message and what is attached to it. Only its HTML has tables and links."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from html import escape

import orjson

from adapters.chat.downloads import add_attachments
from adapters.chat.json_fields import list_at, value_at
from adapters.teams import TeamsConnection
from adapters.teams.files import read_document, read_picture
from adapters.teams.html_text import Reading, read_html
from adapters.teams.payloads import BOT, Json, as_object, as_text, list_mentions, write_tag
from adapters.text.prose import MAX_URL_LENGTH, build_file_link
from bot.domain.prose import Lines, ProseLine, Run, parse_plain_text
from bot.requests import MAX_LINE_LENGTH, Download, Written
from bot.views import Prose

LONGEST_HTML = 2 * MAX_LINE_LENGTH  # Teams sends messages of up to 100 KB
MOST_TAGS = 10_000  # more would keep others waiting for seconds
LONGEST_QUOTE = 40  # characters by which we name a quoted message

_FORMATTING = re.compile(r"<(?!/?(?:p|br|div|span|at)\b)|schema\.skype\.com/(?!Mention)")
"""Any element except those for lines and mentions."""
_BEYOND_TEXT = re.compile(r"<(?:table|blockquote|codeblock)\b", re.IGNORECASE)
_HTML = "text/html"
_FILES = ("reference", "application/vnd.microsoft.teams.file.download.info")
_LOOP = "application/vnd.microsoft.card.fluidEmbedCard"
_FORWARDED = "forwardedMessageReference"
_QUOTED = "messageReference"


@dataclass(frozen=True, slots=True)
class Shape:
    """The lines have the same tags for mentions as the text."""

    lines: Lines
    files: tuple[Run | Download, ...]
    replaces_text: bool = False
    """whether the text may run cells together, lack a forwarded message or include a quoted one"""
    is_formatted: bool = False
    """whether the HTML has more than lines and mentions"""


def read_activity_shape(raw: Json, bot: TeamsConnection) -> Shape:
    """The shape of a message to us."""
    attachments = [as_object(attachment) for attachment in list_at(raw, "attachments")]
    twins = (twin.get("content") for twin in attachments if twin.get("contentType") == _HTML)
    html = next(twins, raw.get("text") if raw.get("textFormat") == "xml" else None)
    if not isinstance(html, str):
        return Shape((), tuple(_list_files(attachments, Reading(), bot)))
    tags = {re.sub("</?at>", "", tag): tag for _, tag in list_mentions(raw)}
    return _read_shape(html, attachments, tags, bot)


def read_chosen_message(message: Json, bot: TeamsConnection, mentioned: Iterable[str] = ()) -> Written:
    """The message whose menu somebody has used. The subject of a post becomes its heading.

    The `mentioned` names get the same tags as in a typed text.
    """
    body = as_object(message.get("body"))
    content = as_text(body.get("content"), LONGEST_HTML + 1)
    attachments = [as_object(attachment) for attachment in list_at(message, "attachments")]
    if body.get("contentType") == "html":
        shape = _read_shape(content, attachments, {name: write_tag(name) for name in mentioned}, bot)
    else:
        shape = Shape(parse_plain_text(content), tuple(_list_files(attachments, Reading(), bot)))
    subject = " ".join(as_text(message.get("subject"), MAX_LINE_LENGTH).split())
    lines = (ProseLine((Run(subject),), is_heading=True), *shape.lines) if subject else shape.lines
    return add_attachments(Written("\n".join(line.plain_text for line in lines), lines), shape.files)


def _read_shape(
    html: str, attachments: Sequence[Json], tags: Mapping[str, str], bot: TeamsConnection
) -> Shape:
    others = []
    for attachment in attachments:
        if forwarded := _write_forwarded(attachment):
            html = _insert_forwarded(html, forwarded, as_text(attachment.get("id")))
        else:
            others.append(attachment)
    if len(html) > LONGEST_HTML or html.count("<") > MOST_TAGS:
        return Shape((), (*_list_files(others, Reading(), bot), Run("")))
    reading = read_html(html, tags)
    return Shape(
        reading.lines,
        tuple(_list_files(others, reading, bot)),
        replaces_text=_BEYOND_TEXT.search(html) is not None,
        is_formatted=_FORMATTING.search(html) is not None,
    )


def _read_content(attachment: Json) -> Json:
    """Teams sends the content of some attachments as a text of JSON."""
    content = attachment.get("content")
    try:
        return as_object(orjson.loads(content) if isinstance(content, str) else content)
    except orjson.JSONDecodeError:
        return {}


def _write_forwarded(attachment: Json) -> str:
    """The HTML of a forwarded message below its author's name; empty for any other attachment."""
    content = _read_content(attachment) if attachment.get("contentType") == _FORWARDED else {}
    html = as_text(content.get("originalMessageContent"), LONGEST_HTML + 1)
    author = as_text(value_at(content, "originalMessageSender", "user", "displayName"))
    above = f"<p>{escape(author)}:</p>" if author else ""
    return f"<blockquote>{above}{html}</blockquote>" if html else ""


def _insert_forwarded(html: str, forwarded: str, attachment_id: str) -> str:
    place = f'<attachment id="{attachment_id}"></attachment>'
    if place in html:
        return html.replace(place, forwarded, 1)
    return html if "schema.skype.com/Forward" in html else html + forwarded


def _list_files(
    attachments: Sequence[Json], reading: Reading, bot: TeamsConnection
) -> Iterator[Run | Download]:
    """Everything that is not in the lines. The HTML and the attachments may both have the same thing."""
    pictures = 0
    others = 0
    for attachment in attachments:
        kind = as_text(attachment.get("contentType"))
        is_emoji = as_text(attachment.get("contentUrl"), MAX_URL_LENGTH) in reading.emoji - {""}
        if kind == _HTML or is_emoji:
            continue
        pictures += kind.startswith("image/")
        others += not kind.startswith("image/")
        picture = read_picture(attachment, pictures, bot) if kind.startswith("image/") else None
        yield from [picture] if picture else _name_attachment(kind, attachment, bot)
    yield from [Run("")] * (max(reading.pictures - pictures, 0) + max(reading.embedded - others, 0))
    if reading.quoted_author and not reading.quoted_author.startswith(BOT):
        yield _name_quote(reading.quoted)


def _name_attachment(kind: str, attachment: Json, bot: TeamsConnection) -> Iterator[Run | Download]:
    name = as_text(attachment.get("name"))
    if kind in _FILES:
        file = build_file_link(name, as_text(attachment.get("contentUrl"), MAX_URL_LENGTH + 1))
        yield read_document(file, attachment, bot)
    elif kind == _LOOP:
        yield build_file_link(
            name or "Loop", as_text(_read_content(attachment).get("componentUrl"), MAX_URL_LENGTH + 1)
        )
    elif kind == _QUOTED:
        content = _read_content(attachment)
        if value_at(content, "messageSender", "user"):
            yield _name_quote(as_text(content.get("messagePreview")))
    elif attachment.get("id") != "placeholderCard":  # it comes with every Loop component
        yield Run(name)


def _name_quote(words: str) -> Run:
    """Names a quoted message by its first words, because Teams does not send all of it."""
    excerpt = Prose(parse_plain_text(words), "").excerpt(LONGEST_QUOTE)
    return Run(f"“{excerpt}”" if excerpt else "")
