"""Names that people know from other bots. The catalogues have the words of each language, under “alias”."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from enum import StrEnum


class Alias(StrEnum):
    UNDO = "undo"
    CONFIG = "config"
    STATUS = "status"
    MEMBERS = "members"
    NOTIFICATIONS = "notifications"
    STANDUP = "standup"
    CHECKIN = "checkin"
    UNDO_VOTE = "vote undo"
    ADD_ITEM = "meeting add agenda item"
    NEXT_MEETING = "meeting next"
    CREATE = "create"
    TASKS = "tasks"
    RECAP = "recap"
    RSVP = "rsvp"
    SURVEY = "survey"
    LIST_TOOLS = "token list"
    ADD_TOKEN = "token add"  # noqa: S105 - a command
    DELETE_TOKEN = "token delete"  # noqa: S105
    ADD_WEBHOOK = "webhook add"
    DELETE_WEBHOOK = "webhook delete"
    TEST_WEBHOOK = "webhook test"


@dataclass(frozen=True, slots=True)
class Destination:
    """The command that an alias usually leads to."""

    command: str
    takes_words: bool = False
    """whether the alias also counts if more words follow it"""


DESTINATIONS: Mapping[Alias, Destination] = {
    Alias.UNDO: Destination("withdraw"),
    Alias.CONFIG: Destination("settings"),
    Alias.STATUS: Destination("home"),
    Alias.MEMBERS: Destination("people", takes_words=True),
    Alias.NOTIFICATIONS: Destination("unsubscribe"),
    Alias.STANDUP: Destination("ask for news", takes_words=True),
    Alias.CHECKIN: Destination("attend", takes_words=True),
    Alias.UNDO_VOTE: Destination("change"),
    Alias.ADD_ITEM: Destination("item", takes_words=True),
    Alias.NEXT_MEETING: Destination("meeting"),
    Alias.CREATE: Destination("new group", takes_words=True),
    Alias.TASKS: Destination("actions"),
    Alias.RECAP: Destination("catch up"),
    Alias.RSVP: Destination("attend"),
    Alias.SURVEY: Destination("poll"),
    Alias.LIST_TOOLS: Destination("tools"),
    Alias.ADD_TOKEN: Destination("token", takes_words=True),
    Alias.DELETE_TOKEN: Destination("tools", takes_words=True),
    Alias.ADD_WEBHOOK: Destination("webhook", takes_words=True),
    Alias.DELETE_WEBHOOK: Destination("tools", takes_words=True),
    Alias.TEST_WEBHOOK: Destination("tools", takes_words=True),
}
