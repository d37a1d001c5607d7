"""All messages of all conversations with their history, and the list of violations."""

import threading
from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import datetime

from .people import App, Conversation, Json, User

ADAPTIVE = "application/vnd.microsoft.card.adaptive"


def cards_of(activity: Json) -> list[Json]:
    return [a["content"] for a in activity.get("attachments") or [] if a.get("contentType") == ADAPTIVE]


@dataclass(slots=True, eq=False)
class Message:
    """The current message. `history` contains its earlier activities, oldest first."""

    id: str
    place: Conversation
    thread: str | None
    activity: Json
    sent_at: datetime
    by: App | User
    only_for: User | None = None
    history: list[Json] = field(default_factory=list)
    changed_at: list[datetime] = field(default_factory=list)
    _seen: dict[User, Json] = field(default_factory=dict)

    @property
    def conversation_id(self) -> str:
        """The id in activities about this message; in a channel that of its thread."""
        return f"{self.place.id};messageid={self.thread}" if self.thread else self.place.id

    @property
    def text(self) -> str:
        return self.activity.get("text") or ""

    @property
    def card(self) -> Json:
        """Its only card."""
        (card,) = cards_of(self.activity)
        return card

    def seen_by(self, user: User) -> Json:
        """The activity that this person sees, with the last card that was only for them."""
        card = self._seen.get(user)
        if card is None:
            return self.activity
        return self.activity | {"attachments": [{"contentType": ADAPTIVE, "content": card}]}

    def show(self, user: User, card: Json) -> None:
        """Shows this person another card until the bot edits the message or they reload it."""
        self._seen[user] = card

    def reload(self, user: User) -> None:
        self._seen.pop(user, None)

    def edit(self, activity: Json, at: datetime) -> None:
        self.history.append(self.activity)
        self.changed_at.append(at)
        self.activity = activity
        self._seen.clear()


class Log:
    """Messages by id, in order."""

    def __init__(self, clock: Callable[[], datetime]) -> None:
        self._clock = clock
        self._messages: dict[str, Message] = {}
        self._last_id = 0
        self._lock = threading.Lock()
        self.violations: list[str] = []
        self.takes_pictures = True

    def new_id(self) -> str:
        """A message id: its time in milliseconds, increased if it is already used."""
        with self._lock:
            self._last_id = max(self._last_id + 1, int(self._clock().timestamp() * 1000))
            return str(self._last_id)

    def add(
        self,
        place: Conversation,
        thread: str | None,
        activity: Json,
        by: App | User,
        only_for: User | None = None,
        message_id: str | None = None,
    ) -> Message:
        """Stores a message. In a channel it starts a thread, unless one is given."""
        message_id = message_id or self.new_id()
        if place.channel is not None and thread is None:
            thread = message_id
        message = Message(message_id, place, thread, activity, self._clock(), by, only_for)
        self._messages[message_id] = message
        return message

    def find(self, place: Conversation, message_id: str) -> Message | None:
        """The message with this id in this conversation."""
        message = self._messages.get(message_id)
        return message if message and message.place.id == place.id else None

    def all(self) -> list[Message]:
        return list(self._messages.values())

    def violation(self, what: str) -> None:
        self.violations.append(what)
