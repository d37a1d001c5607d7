"""Keys such as "vote:12".

A key identifies a channel message, a timer, a private message, or what a log entry is about.

Keys are stored, so their text must never change.
"""

from datetime import datetime
from enum import StrEnum


def join_key(*parts: str | int | datetime) -> str:
    """Joins the parts with colons.

    Use it for a key that only one place in the code needs. If several need it, add it to `Key`.
    """
    return ":".join([part.isoformat() if isinstance(part, datetime) else str(part) for part in parts])


class Key(StrEnum):
    """The first part of a key, which says what kind of thing the key identifies."""

    ACCESS = "access"
    """A change of who can read a private group."""
    ACTION = "action"
    """An action item."""
    AGENDA = "agenda"
    ANSWER = "answer"
    """A reply to one person, in their private conversation."""
    CALL = "call"
    CHANGE = "change"
    """A change to a meeting."""
    CALL_START = "call-start"
    """The message that announces the start of a call."""
    CLAIM = "claim"
    """A person's claim to belong to an organisation."""
    DECISION = "decision"
    ELECTION = "election"
    ENQUIRY = "enquiry"
    """A question to the secretariat."""
    FILE = "file"
    GROUP = "group"
    ITEM = "item"
    """An agenda item."""
    LISTED = "listed"
    """A message that lists several updates at a member's request."""
    MEETING = "meeting"
    MEMBER = "member"
    MINUTES = "note"
    NOT_PRIVATE = "not-private"
    """The warning in a private channel that its group is open to all members."""
    OPENED = "opened"
    """A message that shows one update to a member who asked to read it."""
    ORGANISATION = "organisation"
    OUTPUT = "output"
    POLL = "poll"
    POLL_SCHEDULE = "poll-schedule"
    """A recurring poll."""
    POSTED = "posted"
    """The message that shows an update to its author after posting."""
    REMARK = "remark"
    """A comment on a vote, the reason for a ballot, or a reply to an update."""
    RESULT = "result"
    SEAT = "seat"
    TENANT = "tenant"
    """A Slack workspace or a Teams tenant."""
    THREAD = "thread"
    """The note in an update's thread that replies are shared."""
    TIMER = "timer"
    TOKEN = "token"  # noqa: S105
    TRANSLATION = "translation"
    """The translation of an output's version: "translation:3:2:fr" is version 2 of output 3 in French."""
    UPDATE = "update"
    VOTE = "vote"
    WEBHOOK = "webhook"

    def of(self, *parts: str | int | datetime) -> str:
        """Builds a key of this kind: `Key.VOTE.of(12, "close")` is "vote:12:close"."""
        return join_key(self, *parts)


def split_key(key: str) -> tuple[str, str]:
    """Returns the first two parts of a key: the kind of thing, and its number or name."""
    kind, _, rest = key.partition(":")
    return kind, rest.partition(":")[0]
