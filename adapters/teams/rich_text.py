"""Reads the formatting and the attachments of a Teams message.

Teams sends a message as plain text, and often also as an HTML attachment. Only the HTML has tables and links.

An attachment becomes a `Download` if Plenary can fetch it. Otherwise it becomes a `Run` (a piece of text)
with its name and perhaps a link, so that Plenary can tell the sender what was left out. `Run("")` represents
something that was left out and has no name.
"""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from html import escape

import orjson

from adapters.chat.downloads import add_attachments
from adapters.chat.json_fields import list_at, value_at
from adapters.teams import TeamsConnection
from adapters.teams.files import read_document, read_picture
from adapters.teams.html_text import ParsedHtml, read_html
from adapters.teams.payloads import BOT_ID_PREFIX, Json, as_object, as_text, format_mention_tag, list_mentions
from adapters.text.prose import MAX_URL_LENGTH, build_file_link
from bot.args import MAX_LINE_LENGTH
from bot.domain.prose import Lines, ProseLine, Run, parse_plain_text
from bot.requests import Download, Written
from bot.views import Prose

# HTML and URLs are read with one character more than their limit, so that we notice if they are too long.
MAX_HTML_LENGTH = 2 * MAX_LINE_LENGTH  # Teams sends messages of up to 100 KB
MAX_HTML_TAGS = 10_000  # parsing more would keep other requests waiting for seconds
QUOTE_EXCERPT_LENGTH = 40

_FORMATTING = re.compile(r"<(?!/?(?:p|br|div|span|at)\b)|schema\.skype\.com/(?!Mention)")
"""Any element except those for lines and mentions.

It is a tag such as `<b>`, or one of Teams' own item types, such as "schema.skype.com/Emoji".
"""
_COMPLEX_ELEMENTS = re.compile(r"<(?:table|blockquote|codeblock)\b", re.IGNORECASE)
"""The elements whose content the plain text may not represent correctly."""
# The content types of attachments.
_HTML_TYPE = "text/html"
_FILE_TYPES = ("reference", "application/vnd.microsoft.teams.file.download.info")
_LOOP_COMPONENT_TYPE = "application/vnd.microsoft.card.fluidEmbedCard"
_FORWARDED_TYPE = "forwardedMessageReference"
_QUOTED_TYPE = "messageReference"


@dataclass(frozen=True, slots=True)
class RichContent:
    """The formatted lines and the attachments of a message."""

    lines: Lines
    """Empty if there is no usable HTML. Mentions have the same `<at>` tags as in the plain text."""
    files: tuple[Run | Download, ...]
    replaces_text: bool = False
    """Whether to use `lines` instead of the plain text.

    That text may run table cells together, lack a forwarded message or include a quoted one.
    """
    is_formatted: bool = False
    """Whether the HTML has more than lines and mentions."""


def read_rich_content(raw: Json, bot: TeamsConnection) -> RichContent:
    """Returns the formatted lines and the attachments of a message that the bot has received."""
    attachments = [as_object(attachment) for attachment in list_at(raw, "attachments")]
    html_versions = (
        html_attachment.get("content")
        for html_attachment in attachments
        if html_attachment.get("contentType") == _HTML_TYPE
    )
    text_as_html = raw.get("text") if raw.get("textFormat") == "xml" else None
    html = next(html_versions, text_as_html)
    if not isinstance(html, str):
        return RichContent(lines=(), files=tuple(_list_files(attachments, ParsedHtml(), bot)))
    # For example {"Ann": "<at>Ann</at>"}.
    mention_tags = {re.sub("</?at>", "", tag): tag for _, tag in list_mentions(raw)}
    return _parse_html_message(html, attachments, mention_tags, bot)


def read_message_payload(message: Json, bot: TeamsConnection, mentioned_names: Iterable[str] = ()) -> Written:
    """Parses the message in whose menu somebody has chosen a command. A post's subject becomes its heading.

    Mentions of the `mentioned_names` get the same `<at>` tags as in a typed message.
    """
    body = as_object(message.get("body"))
    content = as_text(body.get("content"), MAX_HTML_LENGTH + 1)
    attachments = [as_object(attachment) for attachment in list_at(message, "attachments")]
    if body.get("contentType") == "html":
        mention_tags = {name: format_mention_tag(name) for name in mentioned_names}
        rich_content = _parse_html_message(content, attachments, mention_tags, bot)
    else:
        rich_content = RichContent(
            parse_plain_text(content), tuple(_list_files(attachments, ParsedHtml(), bot))
        )
    subject = " ".join(as_text(message.get("subject"), MAX_LINE_LENGTH).split())
    lines = rich_content.lines
    if subject:
        heading = ProseLine((Run(subject),), is_heading=True)
        lines = (heading, *lines)
    plain_text = "\n".join(line.plain_text for line in lines)
    return add_attachments(Written(plain_text, lines), rich_content.files)


def _parse_html_message(
    html: str, attachments: Sequence[Json], mention_tags: Mapping[str, str], bot: TeamsConnection
) -> RichContent:
    """Parses a message's HTML together with any forwarded messages. HTML that is too large is left out."""
    other_attachments = []
    for attachment in attachments:
        if forwarded_html := _build_forwarded_html(attachment):
            html = _insert_forwarded(html, forwarded_html, as_text(attachment.get("id")))
        else:
            other_attachments.append(attachment)
    if len(html) > MAX_HTML_LENGTH or html.count("<") > MAX_HTML_TAGS:
        files = _list_files(other_attachments, ParsedHtml(), bot)
        return RichContent(lines=(), files=(*files, Run("")))  # `Run("")` reports the HTML as left out
    parsed_html = read_html(html, mention_tags)
    return RichContent(
        parsed_html.lines,
        tuple(_list_files(other_attachments, parsed_html, bot)),
        replaces_text=_COMPLEX_ELEMENTS.search(html) is not None,
        is_formatted=_FORMATTING.search(html) is not None,
    )


def _read_content(attachment: Json) -> Json:
    """Returns an attachment's content as an object. Teams sends some of them as a JSON string."""
    content = attachment.get("content")
    try:
        return as_object(orjson.loads(content) if isinstance(content, str) else content)
    except orjson.JSONDecodeError:
        return {}


def _build_forwarded_html(attachment: Json) -> str:
    """Returns a forwarded message as an HTML quote below its author's name; "" for any other attachment."""
    if attachment.get("contentType") != _FORWARDED_TYPE:
        return ""
    content = _read_content(attachment)
    html = as_text(content.get("originalMessageContent"), MAX_HTML_LENGTH + 1)
    author = as_text(value_at(content, "originalMessageSender", "user", "displayName"))
    author_line = f"<p>{escape(author)}:</p>" if author else ""
    return f"<blockquote>{author_line}{html}</blockquote>" if html else ""


def _insert_forwarded(html: str, forwarded_html: str, attachment_id: str) -> str:
    """Puts a forwarded message in place of its placeholder.

    Without a placeholder, it is appended, unless the HTML already contains a forwarded message.
    """
    placeholder = f'<attachment id="{attachment_id}"></attachment>'
    if placeholder in html:
        return html.replace(placeholder, forwarded_html, 1)
    return html if "schema.skype.com/Forward" in html else html + forwarded_html


def _list_files(
    attachments: Sequence[Json], parsed_html: ParsedHtml, bot: TeamsConnection
) -> Iterator[Run | Download]:
    """Yields everything that is not in the lines: files, pictures, embedded objects and a quoted message."""
    picture_count = 0
    other_count = 0
    for attachment in attachments:
        content_type = as_text(attachment.get("contentType"))
        is_emoji = as_text(attachment.get("contentUrl"), MAX_URL_LENGTH) in parsed_html.emoji_urls - {""}
        if content_type == _HTML_TYPE or is_emoji:
            continue
        picture = None
        if content_type.startswith("image/"):
            picture_count += 1
            picture = read_picture(attachment, picture_count, bot)
        else:
            other_count += 1
        if picture:
            yield picture
        else:
            yield from _read_attachment(content_type, attachment, bot)
    # The HTML and the attachments may describe the same pictures and objects. If the HTML has more of them,
    # add a nameless entry for each additional one.
    excess_pictures = max(parsed_html.picture_count - picture_count, 0)
    excess_objects = max(parsed_html.embedded_count - other_count, 0)
    for _ in range(excess_pictures + excess_objects):
        yield Run("")
    # Only a quote of a person is reported, not one of a bot.
    if parsed_html.quoted_author and not parsed_html.quoted_author.startswith(BOT_ID_PREFIX):
        yield _describe_quote(parsed_html.quoted_text)


def _read_attachment(content_type: str, attachment: Json, bot: TeamsConnection) -> Iterator[Run | Download]:
    """Yields the entry for one attachment, or nothing if it is not worth reporting."""
    name = as_text(attachment.get("name"))
    if content_type in _FILE_TYPES:
        file = build_file_link(name, as_text(attachment.get("contentUrl"), MAX_URL_LENGTH + 1))
        yield read_document(file, attachment, bot)
    elif content_type == _LOOP_COMPONENT_TYPE:
        url = as_text(_read_content(attachment).get("componentUrl"), MAX_URL_LENGTH + 1)
        yield build_file_link(name or "Loop", url)
    elif content_type == _QUOTED_TYPE:
        content = _read_content(attachment)
        if value_at(content, "messageSender", "user"):  # a person wrote it, not a bot
            yield _describe_quote(as_text(content.get("messagePreview")))
    elif attachment.get("id") != "placeholderCard":  # it comes with every Loop component
        yield Run(name)


def _describe_quote(text: str) -> Run:
    """Returns the first words of a quoted message as its name, because Teams does not send all of it."""
    excerpt = Prose(parse_plain_text(text), language="").excerpt(QUOTE_EXCERPT_LENGTH)
    return Run(f"“{excerpt}”" if excerpt else "")
