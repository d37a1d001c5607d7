"""Reads the text of a message or command, in which Slack encodes links and mentions."""

from __future__ import annotations

import re

from adapters.chat.addressing import MENTION_PLACEHOLDER
from adapters.text.emoji_names import replace_emoji_names

_LINK = re.compile(r"<(?:mailto:)?([^<>|@#!][^<>|]*)(?:\|[^<>]*)?>")
_CALLED = re.compile(r"<(#)\w+(?:\|([^<>]*))?>|<!(\w+)[^<>|]*(?:\|@?([^<>]*))?>")
_UNNAMED = re.compile(r"<@(\w+)>")


def decode_text(text: str) -> str:
    """Returns links, channels and emoji as people see them, and people as <@U123|…> for `insert_names`."""
    labelled = _UNNAMED.sub(r"<@\1|…>", text)
    bare = replace_emoji_names(_CALLED.sub(_name_mention, _LINK.sub(r"\1", labelled)))
    return bare.replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&").replace("\0", "")


def _name_mention(match: re.Match[str]) -> str:
    """A channel's name, or the name of a group such as @here."""
    is_channel, channel, everybody, group = match.groups()
    if is_channel:
        return f"#{channel or '…'}"
    return f"@{group or ('…' if everybody == 'subteam' else everybody)}"


def mark_mentions(text: str, bot: str) -> str:
    """Returns the text with `MENTION_PLACEHOLDER` for each mention of the bot."""
    return re.sub(rf"<@{re.escape(bot)}(?:\|[^<>]*)?>", MENTION_PLACEHOLDER, text)


def find_first_mentioned(text: str) -> str:
    mention = re.search(r"<@(\w+)", text)
    return mention[1] if mention else ""
