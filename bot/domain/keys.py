"""Keys such as "vote:12". They name subjects in the log, shared messages, timers and private messages.

They are stored, so their text must never change.
"""

from __future__ import annotations

from datetime import datetime
from enum import StrEnum


def join_key(*parts: str | int | datetime) -> str:
    """A key made of its parts. Use it for an occasion that only one place in the code names."""
    return ":".join([part.isoformat() if isinstance(part, datetime) else str(part) for part in parts])


class Key(StrEnum):
    """The first part of a key that names a thing."""

    ACTION = "action"
    AGENDA = "agenda"
    ANSWER = "answer"
    """to one person, in their private conversation"""
    CALL = "call"
    CHANGE = "change"
    """of a meeting"""
    CALL_START = "call-start"
    """the message that a call begins"""
    CLAIM = "claim"
    DECISION = "decision"
    ELECTION = "election"
    ENQUIRY = "enquiry"
    FILE = "file"
    GROUP = "group"
    ITEM = "item"
    LISTED = "listed"
    """the updates in a list that somebody has asked for"""
    MEETING = "meeting"
    MEMBER = "member"
    MINUTES = "note"
    NOT_PRIVATE = "not-private"
    """the warning in a private channel that its group is open to all members"""
    OPENED = "opened"
    """an update that somebody has asked to read"""
    ORGANISATION = "organisation"
    OUTPUT = "output"
    POLL = "poll"
    POSTED = "posted"
    """an update as its author sees it after posting"""
    REMARK = "remark"
    RESULT = "result"
    SEAT = "seat"
    TENANT = "tenant"
    THREAD = "thread"
    """the note in an update's thread that replies are shared"""
    TIMER = "timer"
    TOKEN = "token"  # noqa: S105
    UPDATE = "update"
    VOTE = "vote"
    WEBHOOK = "webhook"

    def of(self, *parts: str | int | datetime) -> str:
        """`Key.VOTE.of(12, "close")` is "vote:12:close"."""
        return join_key(self, *parts)


def split_key(key: str) -> tuple[str, str]:
    """The first two parts of a key: the kind of thing, and its number or name."""
    kind, _, rest = key.partition(":")
    return kind, rest.partition(":")[0]
