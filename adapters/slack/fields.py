"""Reads and checks fields of payloads. They are signed by Slack, but may still be invalid."""

from __future__ import annotations

import re
from collections.abc import Mapping
from datetime import UTC, datetime, timedelta

from adapters.chat.asgi import Refused
from adapters.text.wording import cut_text, join_name, replace_emoji_names

DEEPEST = 40
"""Levels of objects and lists. Slack's own payloads have fewer."""
_ID = re.compile(r"[A-Za-z0-9_-]{1,64}")
_TOKEN = re.compile(r"[!-~]{1,255}")
_EPOCH = datetime(1970, 1, 1, tzinfo=UTC)
_LAST = 10**11
_TS = re.compile(r"([0-9]{1,11})\.([0-9]{1,6})")


def value_at(source: object, *path: str | int) -> object:
    """Returns the value at `path`, or None."""
    for step in path:
        if isinstance(source, dict):
            source = source.get(step)
        elif isinstance(source, list) and isinstance(step, int) and step < len(source):
            source = source[step]
        else:
            return None
    return source


def text_at(source: object, *path: str | int) -> str:
    """Returns a person's text without NUL characters, which databases cannot store."""
    value = value_at(source, *path)
    if not isinstance(value, str):
        raise Refused(400, f"no {path[-1]}")
    return value.replace("\0", "")


def optional_text_at(source: object, *path: str | int) -> str:
    """Like `text_at`, but returns an empty text if there is none."""
    value = value_at(source, *path)
    return value.replace("\0", "") if isinstance(value, str) else ""


def epoch_at(source: object, *path: str | int) -> datetime:
    """Returns a time in whole seconds."""
    value = value_at(source, *path)
    if not isinstance(value, int) or not 0 <= value < _LAST:
        raise Refused(400, f"no {path[-1]}")
    return _EPOCH + timedelta(seconds=value)


def identifier_at(source: object, *path: str | int) -> str:
    """Returns the id of a user, workspace, conversation or view."""
    return _match_text(_ID, source, path)


def token_at(source: object, *path: str | int) -> str:
    """Returns an opaque value of Slack's."""
    return _match_text(_TOKEN, source, path)


def object_at(source: object, *path: str | int) -> Mapping[str, object]:
    """Returns an object inside the payload."""
    value = value_at(source, *path)
    if not isinstance(value, dict):
        raise Refused(400, f"no {path[-1] if path else 'fields'}")
    return value


def instant_at(source: object, *path: str | int) -> datetime:
    """Returns a time with microseconds, which a float would round."""
    match = _TS.fullmatch(text_at(source, *path))
    if match is None:
        raise Refused(400, f"no {path[-1]}")
    return _EPOCH + timedelta(seconds=int(match[1]), microseconds=int(match[2].ljust(6, "0")))


def _match_text(pattern: re.Pattern[str], source: object, path: tuple[str | int, ...]) -> str:
    value = value_at(source, *path)
    if not isinstance(value, str) or not pattern.fullmatch(value):
        raise Refused(400, f"no {path[-1]}")
    return value


_LINK = re.compile(r"<(?:mailto:)?([^<>|@#!][^<>|]*)(?:\|[^<>]*)?>")
_CALLED = re.compile(r"<(#)\w+(?:\|([^<>]*))?>|<!(\w+)[^<>|]*(?:\|@?([^<>]*))?>")
_UNNAMED = re.compile(r"<@(\w+)>")
_TAIL = re.compile(r"&\w{0,4}$")


def decode_text(text: str) -> str:
    """Returns links, channels and emoji as people see them, and people as <@U123|name> for the core."""
    bare = replace_emoji_names(_CALLED.sub(_name_mention, _LINK.sub(r"\1", text)))
    return bare.replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&").replace("\0", "")


def _name_mention(match: re.Match[str]) -> str:
    """A channel's name, or the name of a group such as @here."""
    is_channel, channel, everybody, group = match.groups()
    if is_channel:
        return f"#{channel or '…'}"
    return f"@{group or ('…' if everybody == 'subteam' else everybody)}"


def list_unnamed(text: str) -> tuple[str, ...]:
    """The ids of people who are mentioned without their names."""
    return tuple(dict.fromkeys(_UNNAMED.findall(text)))


def insert_names(text: str, names: Mapping[str, str]) -> str:
    """Adds the names of mentioned people, each as one word: <@U123|Ana_Reyes>."""
    for user, name in names.items():
        text = text.replace(f"<@{user}>", f"<@{user}|{join_name(name)}>")
    return text


def drop_mention(text: str, bot: object) -> str:
    """Returns the text after the mention of the bot. Slack does not always say the bot's id."""
    match = re.search(
        rf"<@{re.escape(bot)}(?:\|[^<>]*)?>" if isinstance(bot, str) else r"<@\w+(?:\|[^<>]*)?>", text
    )
    return text[match.end() :] if match else text


def escape_text(text: str, most: int) -> str:
    """Escapes text for a field with markup, and shortens it to `most` characters."""
    safe = text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;")
    return safe if len(safe) <= most else _TAIL.sub("", cut_text(safe, most)[:-1]) + "…"
