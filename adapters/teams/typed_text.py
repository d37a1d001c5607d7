"""Reads the text of an activity, and finds the message to which it replies."""

from __future__ import annotations

import hashlib
import html
import logging
import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace

from adapters.chat.addressing import MENTION_PLACEHOLDER, replace_mentions
from adapters.chat.downloads import add_attachments
from adapters.chat.json_fields import list_at, to_single_word, value_at
from adapters.teams.payloads import (
    BOT,
    MOST_ENTITIES,
    Arrival,
    Json,
    as_object,
    as_text,
    list_mentions,
    write_tag,
)
from adapters.teams.reference import THREAD, Posted
from adapters.teams.rich_text import read_activity_shape, read_chosen_message
from adapters.text.emoji_names import replace_emoji_names
from adapters.text.prose import read_markdown
from bot.domain.prose import (
    MAX_RICH_TEXT_LENGTH,
    Lines,
    normalise_lines,
    normalise_pasted_text,
    write_markdown,
)
from bot.requests import MAX_LINE_LENGTH, Written

log = logging.getLogger("plenary.teams")

LONGEST_TEXT = 2 * MAX_LINE_LENGTH  # a text that is cut here is still refused
_OURSELVES: Json = {"id": MENTION_PLACEHOLDER}
_ENTITY = re.compile(r"&#?\w+;")
"""An entity needs its semicolon: “&region=” in an address must not become “®ion=”."""
_PADDING = re.compile(r"\s{2,}|^\s|\s$")
"""Here Teams' editor turns blanks into no-break spaces. One between two words is the writer's own."""
LONGEST_QUOTE = 2_000  # characters; the quote comes first
_QUOTED = re.compile(r"""<quoted\s+messageId=["'](\d{1,20})["']\s*/>""")
"""The way newer clients write a quote in the text. Older ones only have it in the HTML."""
_QUOTED_BEFORE = re.compile(
    r"""<blockquote\b[^>]*schema\.skype\.com/Reply["'][^>]*\bitemid=["'](\d{1,20})["']"""
)


def hash_text(arrival: Arrival) -> str:
    """Identifies a text with its shape and files, because Teams also reports edits that change neither."""
    written = read_written(arrival, {})
    words = (*written.line.split(), *write_markdown(written.lines).split())
    pictures = (download.id for download in written.downloads if not download.file.url)
    content = " ".join((*words, repr(written.files), *pictures))
    return hashlib.sha256(content.encode("utf-8", "replace")).hexdigest()[:16]


def find_answered(arrival: Arrival) -> str:
    """The reference of the quoted message, or of the first in the thread; empty if there is none."""
    root, _, first = arrival.thread.conversation.partition(THREAD)
    quote = _QUOTED.search(as_text(arrival.raw.get("text"), LONGEST_TEXT))
    for attachment in list_at(arrival.raw, "attachments"):
        quote = quote or _QUOTED_BEFORE.search(as_text(value_at(attachment, "content"), LONGEST_QUOTE))
    message = quote[1] if quote else first
    return Posted(root, message).dump() if message and message != arrival.raw.get("id") else ""


def list_unnamed(arrival: Arrival) -> list[str]:
    """The ids of mentioned people whose Entra ids are missing in the activity."""
    people = (person for person, _ in list_mentions(arrival.raw) if _is_person(person))
    return [as_text(person.get("id")) for person in people if "aadObjectId" not in person]


def read_written(arrival: Arrival, known: Mapping[str, str]) -> Written:
    """The message with `MENTION_PLACEHOLDER` for each mention of us, and with `<@id|name>` for each mentioned
    person.

    `known` contains Entra ids that are missing in the activity.
    """
    shape = read_activity_shape(arrival.raw, arrival.connection)
    lines = _name_people(shape.lines, _list_people(arrival), known)
    if shape.replaces_text:
        line = "\n".join(row.plain_text for row in lines).strip()
    else:
        text = _QUOTED.sub(" ", as_text(arrival.raw.get("text"), LONGEST_TEXT))
        line = _insert_names(text, _list_people(arrival), known, is_escaped=True).strip()
        if _has_same_words(line, lines):
            line = _restore_line_breaks(line, lines)
            lines = lines if shape.is_formatted else ()  # the words may be Markdown
    if len(line) > MAX_RICH_TEXT_LENGTH:
        return add_attachments(Written(line, ()), shape.files)
    return add_attachments(Written(line, lines or _read_formatting(line)), shape.files)


def _has_same_words(text: str, lines: Lines) -> bool:
    """Whether the text and the lines of the HTML differ only in blanks and line breaks."""
    return "".join(text.split()) == "".join(word for line in lines for word in line.plain_text.split())


def _restore_line_breaks(text: str, lines: Lines) -> str:
    """The text of an activity may have a blank between paragraphs, or nothing."""
    shown = "\n".join(f"\n{line.plain_text}" if line.gap else line.plain_text for line in lines).strip()
    return shown if len(shown.splitlines()) > len(text.splitlines()) else text


def read_chosen(arrival: Arrival, message: Json) -> Written:
    """The message whose menu somebody has used, with its mentions as if it had been typed to us."""
    mentioned = list(_list_chosen_mentions(message, arrival.thread.bot))
    people: dict[str, list[Json]] = {}
    for name, person in mentioned:
        people.setdefault(write_tag(name), []).append(person)
    chosen = read_chosen_message(message, arrival.connection, (name for name, _ in mentioned))
    lines = _name_people(chosen.lines, people, {})
    return replace_mentions(replace(chosen, line="\n".join(line.plain_text for line in lines), lines=lines))


def _list_chosen_mentions(message: Json, bot: str) -> Iterator[tuple[str, Json]]:
    """Mentions of people and of us, each with its words. Anything else stays in the text as its name."""
    for mention in list_at(message, "mentions")[:MOST_ENTITIES]:
        name = as_text(value_at(mention, "mentionText")).strip()
        app = as_text(value_at(mention, "mentioned", "application", "id"))
        if user := as_text(value_at(mention, "mentioned", "user", "id")):
            yield name, {"id": user, "name": name}
        elif bot in (app, f"{BOT}{app}"):
            yield name, _OURSELVES


def _read_formatting(line: str) -> Lines:
    """If the parser fails, the plain line still reaches the command handler, so its writer gets an answer."""
    try:
        return read_markdown(normalise_pasted_text(line))
    except Exception:
        log.exception("the formatting of a message could not be read")
        return ()


def _list_people(arrival: Arrival) -> dict[str, list[Json]]:
    """Those who are mentioned, by their tag."""
    people: dict[str, list[Json]] = {}
    for person, tag in list_mentions(arrival.raw):
        people.setdefault(tag, []).append(_OURSELVES if person.get("id") == arrival.thread.bot else person)
    return people


def _name_people(lines: Lines, people: dict[str, list[Json]], known: Mapping[str, str]) -> Lines:
    named = []
    for line in lines:
        runs = (replace(run, text=_insert_names(run.text, people, known)) for run in line.runs)
        named.append(replace(line, runs=tuple(runs)))
    return normalise_lines(named)


def _insert_names(
    text: str, people: dict[str, list[Json]], known: Mapping[str, str], *, is_escaped: bool = False
) -> str:
    """Writes out the mentions and emoji in a text. The words of an escaped one have HTML's entities."""
    pieces = re.split(f"({'|'.join(map(re.escape, people))})", text) if people else [text]
    if is_escaped:
        pieces[::2] = (_ENTITY.sub(lambda entity: html.unescape(entity[0]), words) for words in pieces[::2])
    pieces[::2] = (
        _PADDING.sub(lambda blanks: blanks[0].replace("\xa0", " "), words) for words in pieces[::2]
    )
    parts = _join_names(_find_mentioned(pieces, people))
    words = (part if isinstance(part, str) else _write_mention(part, known) for part in parts)
    return replace_emoji_names("".join(words))


def _is_person(mentioned: Json) -> bool:
    """Whether somebody mentioned is a person. Mentions of other bots are left out."""
    return not as_text(mentioned.get("id")).startswith(BOT)


def _write_mention(person: Json, known: Mapping[str, str]) -> str:
    if person.get("id") == MENTION_PLACEHOLDER:
        return MENTION_PLACEHOLDER
    if not _is_person(person):
        return " "
    ours = as_text(person.get("id"))
    user = as_text(person.get("aadObjectId")) or known.get(ours, ours)
    return f"<@{to_single_word(user, '')}|{to_single_word(as_text(person.get('name')))}>"


def _find_mentioned(pieces: list[str], people: dict[str, list[Json]]) -> Iterator[str | Json]:
    """Yields words and mentioned people. If two have the same name, their order in the text decides."""
    for piece in pieces:
        named = people.get(piece)
        if named is None:
            yield piece
        else:
            yield named.pop(0) if len(named) > 1 else named[0]


def _join_names(parts: Iterable[str | Json]) -> list[str | Json]:
    """Teams sends a name of several words as one mention per word, all with the same id."""
    joined: list[str | Json] = []
    for part in parts:
        first = as_object(joined[-2]) if len(joined) > 1 else {}
        gap = joined[-1] if first else None
        is_next = isinstance(gap, str) and gap.strip() in ("", ",")  # as in “Otieno, Ann”
        if is_next and not isinstance(part, str) and part.get("id") == first.get("id"):
            name = f"{as_text(first.get('name'))}{str(gap).strip()} {as_text(part.get('name'))}"
            joined[-2:] = [{**first, "name": name}]
        else:
            joined.append(part)
    return joined
