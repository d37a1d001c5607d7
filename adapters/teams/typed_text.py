"""Reads the text of a Teams message with its mentions, and finds the message to which it replies.

Teams sends a message as plain text and often also as HTML; this module combines the two into a `Written`. Its
`line` is the whole message as plain text, and its `lines` are the same message with formatting.

In both of Teams' versions, a mention is a tag such as `<at>Ann</at>`, and a separate list says who is meant.
A mention of a person becomes `<@id|name>`, with their Entra id (the id of their Microsoft account) if it is
known. A mention of the bot becomes a placeholder character.
"""

import hashlib
import html
import logging
import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace

from adapters.chat.addressing import MENTION_PLACEHOLDER, replace_mentions
from adapters.chat.downloads import add_attachments
from adapters.chat.json_fields import list_at, to_single_word, value_at
from adapters.teams.payloads import (
    BOT_ID_PREFIX,
    MAX_ENTITIES,
    IncomingActivity,
    Json,
    as_object,
    as_text,
    format_mention_tag,
    list_mentions,
)
from adapters.teams.reference import THREAD_SEPARATOR, MessageReference
from adapters.teams.rich_text import RichContent, read_message_payload, read_rich_content
from adapters.text.emoji_names import replace_emoji_names
from adapters.text.prose import read_markdown
from bot.args import MAX_LINE_LENGTH
from bot.domain.markdown_writing import normalise_pasted_text, write_markdown
from bot.domain.prose import MAX_RICH_TEXT_LENGTH, Lines, normalise_lines
from bot.requests import Written

log = logging.getLogger("plenary.teams")

MAX_TEXT_LENGTH = 2 * MAX_LINE_LENGTH  # a text cut to this length is still refused as too long
_BOT_MENTION: Json = {"id": MENTION_PLACEHOLDER}
"""Takes the place of the mentioned person where the bot itself is mentioned."""
_ENTITY = re.compile(r"&#?\w+;")
"""An HTML entity. It needs its semicolon, because “&region=” in a URL must not become “®ion=”."""
_PADDING = re.compile(r"\s{2,}|^\s|\s$")
"""Repeated, leading or trailing whitespace, where Teams' editor turns spaces into no-break spaces.

It does not match a single no-break space between two words, because the writer has typed that one.
"""
QUOTE_SEARCH_LENGTH = 2_000  # characters of HTML to search for a quote, which comes first
_QUOTE_IN_TEXT = re.compile(r"""<quoted\s+messageId=["'](\d{1,20})["']\s*/>""")
"""A quote as newer clients write it in the text. It captures the quoted message's id."""
_QUOTE_IN_HTML = re.compile(
    r"""<blockquote\b[^>]*schema\.skype\.com/Reply["'][^>]*\bitemid=["'](\d{1,20})["']"""
)
"""A quote as older clients write it, only in the HTML. It captures the quoted message's id."""


def hash_message(activity: IncomingActivity) -> str:
    """Returns a hash of a message's text, formatting and files.

    It reveals whether an edit has changed anything, because Teams also reports edits that have not.
    """
    message = read_message(activity, {})
    words = (*message.line.split(), *write_markdown(message.lines).split())
    # Pasted pictures have no link, and their names are only numbered, so only their ids tell them apart.
    picture_ids = (download.id for download in message.downloads if not download.file.url)
    content = " ".join((*words, repr(message.files), *picture_ids))
    return hashlib.sha256(content.encode("utf-8", "replace")).hexdigest()[:16]


def find_replied_message(activity: IncomingActivity) -> str:
    """Returns the reference of the quoted message, or otherwise of the thread's first message.

    It returns "" if there is neither.
    """
    conversation_id, _, first_message_id = activity.thread.conversation.partition(THREAD_SEPARATOR)
    quote = _QUOTE_IN_TEXT.search(as_text(activity.raw.get("text"), MAX_TEXT_LENGTH))
    for attachment in list_at(activity.raw, "attachments"):
        quote = quote or _QUOTE_IN_HTML.search(as_text(value_at(attachment, "content"), QUOTE_SEARCH_LENGTH))
    message_id = quote[1] if quote else first_message_id
    if not message_id or message_id == activity.raw.get("id"):  # a thread's first message replies to nothing
        return ""
    return MessageReference(conversation_id, message_id).dump()


def list_unresolved_mentions(activity: IncomingActivity) -> list[str]:
    """Returns the ids of the mentioned people whose Entra ids are missing from the activity."""
    mentioned_people = (person for person, _ in list_mentions(activity.raw) if _is_person(person))
    return [as_text(person.get("id")) for person in mentioned_people if "aadObjectId" not in person]


def read_message(activity: IncomingActivity, entra_ids: Mapping[str, str]) -> Written:
    """Returns the message with a placeholder for each mention of the bot, and `<@id|name>` for each person.

    `entra_ids` maps the ids in the activity to the Entra ids that it lacks. A text that is too long gets no
    formatting.
    """
    rich_content = read_rich_content(activity.raw, activity.connection)
    text, html_lines = _combine_text_and_html(activity, rich_content, entra_ids)
    if len(text) > MAX_RICH_TEXT_LENGTH:
        return add_attachments(Written(text, lines=()), rich_content.files)
    lines = html_lines or _read_formatting(text)
    return add_attachments(Written(text, lines), rich_content.files)


def _combine_text_and_html(
    activity: IncomingActivity, rich_content: RichContent, entra_ids: Mapping[str, str]
) -> tuple[str, Lines]:
    """Returns the message's plain text and its formatted lines, both with their mentions resolved.

    It returns no lines if the HTML is missing or adds only line breaks, because the text may then be
    Markdown.
    """
    # The HTML and the plain text each need their own result of `_group_mentions_by_tag`, because
    # `_resolve_mentions` removes people from it.
    html_lines = _resolve_mentions_in_lines(rich_content.lines, _group_mentions_by_tag(activity), entra_ids)
    if rich_content.replaces_text:  # Teams' plain text is unreliable, for example for a table
        return "\n".join(line.plain_text for line in html_lines).strip(), html_lines
    raw_text = _QUOTE_IN_TEXT.sub(" ", as_text(activity.raw.get("text"), MAX_TEXT_LENGTH))
    text = _resolve_mentions(raw_text, _group_mentions_by_tag(activity), entra_ids, is_escaped=True).strip()
    if not _has_same_words(text, html_lines):
        return text, html_lines
    text_with_breaks = _restore_line_breaks(text, html_lines)
    if rich_content.is_formatted:
        return text_with_breaks, html_lines
    return text_with_breaks, ()


def _has_same_words(text: str, lines: Lines) -> bool:
    """Whether the plain text and the lines of the HTML differ only in whitespace."""
    return "".join(text.split()) == "".join(word for line in lines for word in line.plain_text.split())


def _restore_line_breaks(text: str, lines: Lines) -> str:
    """Returns the text of the HTML's `lines` if it has more line breaks than `text`, otherwise `text`.

    An activity's plain text may have only a space between paragraphs, or nothing.
    """
    # `gap` means that an empty line comes first.
    line_texts = (f"\n{line.plain_text}" if line.gap else line.plain_text for line in lines)
    html_text = "\n".join(line_texts).strip()
    return html_text if len(html_text.splitlines()) > len(text.splitlines()) else text


def read_menu_message(activity: IncomingActivity, message: Json) -> Written:
    """Returns the message in whose menu somebody has chosen a command.

    Its mentions have the same form as in a typed message.
    """
    mentions = list(_list_menu_mentions(message, activity.thread.bot))
    people_by_tag: dict[str, list[Json]] = {}
    for name, person in mentions:
        people_by_tag.setdefault(format_mention_tag(name), []).append(person)
    chat_message = read_message_payload(message, activity.connection, (name for name, _ in mentions))
    lines = _resolve_mentions_in_lines(chat_message.lines, people_by_tag, entra_ids={})
    text = "\n".join(line.plain_text for line in lines)
    # `replace_mentions` removes the placeholders for the bot, or turns them into its name.
    return replace_mentions(replace(chat_message, line=text, lines=lines))


def _list_menu_mentions(message: Json, bot_id: str) -> Iterator[tuple[str, Json]]:
    """Yields (name, person) for each mention of a person or of the bot in a message whose menu was used.

    Any other mention stays in the text as its name.
    """
    for mention in list_at(message, "mentions")[:MAX_ENTITIES]:
        name = as_text(value_at(mention, "mentionText")).strip()
        app_id = as_text(value_at(mention, "mentioned", "application", "id"))
        if user := as_text(value_at(mention, "mentioned", "user", "id")):
            yield name, {"id": user, "name": name}
        elif bot_id in (app_id, f"{BOT_ID_PREFIX}{app_id}"):
            yield name, _BOT_MENTION


def _read_formatting(line: str) -> Lines:
    """Parses the text as Markdown. Returns no lines if the parser fails.

    The plain text then still reaches the command handler, so that its writer gets an answer.
    """
    try:
        return read_markdown(normalise_pasted_text(line))
    except Exception:
        log.exception("the formatting of a message could not be read")
        return ()


def _group_mentions_by_tag(activity: IncomingActivity) -> dict[str, list[Json]]:
    """Maps each mention's tag to the people that it means, in order. Two people may have the same name."""
    people_by_tag: dict[str, list[Json]] = {}
    for person, tag in list_mentions(activity.raw):
        is_our_bot = person.get("id") == activity.thread.bot
        mentioned = _BOT_MENTION if is_our_bot else person
        people_by_tag.setdefault(tag, []).append(mentioned)
    return people_by_tag


def _resolve_mentions_in_lines(
    lines: Lines, people_by_tag: dict[str, list[Json]], entra_ids: Mapping[str, str]
) -> Lines:
    resolved_lines = []
    for line in lines:
        runs = (replace(run, text=_resolve_mentions(run.text, people_by_tag, entra_ids)) for run in line.runs)
        resolved_lines.append(replace(line, runs=tuple(runs)))
    return normalise_lines(resolved_lines)


def _resolve_mentions(
    text: str, people_by_tag: dict[str, list[Json]], entra_ids: Mapping[str, str], *, is_escaped: bool = False
) -> str:
    """Replaces the mention tags and emoji names in a text.

    With `is_escaped`, it also decodes HTML entities. People who share a tag are removed from `people_by_tag`
    as they are used, so that the next call continues with the next of them.
    """
    pieces = _split_at_tags(text, people_by_tag)
    # The text between the tags is at the even indexes.
    pieces[::2] = [_clean_text(piece, is_escaped=is_escaped) for piece in pieces[::2]]
    parts = _merge_split_names(_replace_tags_with_people(pieces, people_by_tag))
    words = (part if isinstance(part, str) else _format_mention(part, entra_ids) for part in parts)
    return replace_emoji_names("".join(words))


def _split_at_tags(text: str, tags: Collection[str]) -> list[str]:
    """Returns text and tags in turn: "Hi <at>Ann</at>" becomes ["Hi ", "<at>Ann</at>", ""]."""
    if not tags:
        return [text]
    any_tag = "|".join(map(re.escape, tags))
    return re.split(f"({any_tag})", text)


def _clean_text(text: str, *, is_escaped: bool) -> str:
    """Decodes HTML entities if `is_escaped`, and turns the editor's no-break spaces back into spaces."""
    if is_escaped:
        text = _ENTITY.sub(lambda entity: html.unescape(entity[0]), text)
    return _PADDING.sub(lambda match: match[0].replace("\xa0", " "), text)


def _is_person(mentioned: Json) -> bool:
    """Whether a mention refers to a person, and not to a bot."""
    return not as_text(mentioned.get("id")).startswith(BOT_ID_PREFIX)


def _format_mention(person: Json, entra_ids: Mapping[str, str]) -> str:
    """Returns `<@id|name>` for a person, the placeholder for our bot, and a space for any other bot."""
    if person.get("id") == MENTION_PLACEHOLDER:
        return MENTION_PLACEHOLDER
    if not _is_person(person):
        return " "
    bot_user_id = as_text(person.get("id"))
    user = as_text(person.get("aadObjectId")) or entra_ids.get(bot_user_id, bot_user_id)
    return f"<@{to_single_word(user, '')}|{to_single_word(as_text(person.get('name')))}>"


def _replace_tags_with_people(
    pieces: list[str], people_by_tag: dict[str, list[Json]]
) -> Iterator[str | Json]:
    """Yields the pieces, with each tag replaced by the person that it means.

    If several people share a tag, their order in the text decides. They are removed from `people_by_tag` as
    they are used.
    """
    for piece in pieces:
        candidates = people_by_tag.get(piece)
        if candidates is None:
            yield piece
        elif len(candidates) > 1:
            yield candidates.pop(0)
        else:
            yield candidates[0]  # the last one stays, for any further use of the tag


def _merge_split_names(parts: Iterable[str | Json]) -> list[str | Json]:
    """Merges consecutive mentions of one person.

    Teams sends a name of several words as one mention per word, all with the same id.
    """
    merged_parts: list[str | Json] = []
    for part in parts:
        if longer_mention := _extend_previous_mention(merged_parts, part):
            merged_parts[-2:] = [longer_mention]  # in place of that mention and the separator after it
        else:
            merged_parts.append(part)
    return merged_parts


def _extend_previous_mention(earlier_parts: Sequence[str | Json], part: str | Json) -> Json | None:
    """Returns the previous mention with the name in `part` appended; None if `part` does not continue it."""
    if isinstance(part, str) or len(earlier_parts) < 2:
        return None
    # Text and mentions alternate, so the previous mention is two places back.
    previous_mention = as_object(earlier_parts[-2])
    text_between = earlier_parts[-1]
    if not previous_mention or not isinstance(text_between, str):
        return None
    separator = text_between.strip()
    is_adjacent = separator in ("", ",")  # as in “Otieno, Ann”
    if not is_adjacent or part.get("id") != previous_mention.get("id"):
        return None
    name = f"{as_text(previous_mention.get('name'))}{separator} {as_text(part.get('name'))}"
    return {**previous_mention, "name": name}
