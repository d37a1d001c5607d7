"""The base class of private messages. A subclass has typed fields, and renders itself when it is sent.

    class UpdateDeleted(Notification):
        name = "update-deleted"

        update_id: int

        def render(self, ctx: RenderContext) -> Card | None: ...

    UpdateDeleted(update.id).send(tx, [update.member_id], key=…)

`send` stores one `Prompt` per reader in the outbox. It has the fields but no text, so a message that is sent
or edited later shows the facts of that moment.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Sequence
from dataclasses import Field, dataclass, fields
from datetime import datetime
from typing import Any, ClassVar, Self, dataclass_transform

from bot.domain.calendar_events import Event
from bot.domain.keys import join_key
from bot.domain.people.people import Member
from bot.domain.policy import Action
from bot.domain.prompts.prompts import Prompt
from bot.notifications.audience import choose_audience, list_recipients
from bot.notifications.options import Audience, Position, Redraw, Timing, ToDo
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Card, Text

_PARSERS: dict[object, Callable[[str], object]] = {
    "int": int,
    "str": str,
    "int | None": lambda text: int(text) if text else None,
}
"""How to read a stored field, by its annotation. `from __future__ import annotations` makes it a string."""


@dataclass(frozen=True, slots=True)
class RenderContext:
    """Everything that a notification needs to render itself for one reader."""

    tx: Transaction
    reader: Member
    l10n: Localizer
    url: str
    """the URL of the pages"""
    key: str
    """identifies this message in the outbox"""
    due_at: datetime
    """when the message was planned to go out"""
    deadline: datetime
    """the time by which the reader should act, or after which the message is no news any more"""
    sent_at: datetime
    """when the message was sent; now, if it is still to be sent. “Tomorrow” and tenses count from it"""
    has_mail_server: bool = True

    @classmethod
    def of(
        cls,
        tx: Transaction,
        prompt: Prompt,
        reader: Member,
        l10n: Localizer,
        url: str = "",
        *,
        mails: bool = True,
    ) -> Self:
        sent_at = prompt.sent_at or tx.now
        return cls(
            tx, reader, l10n, url, prompt.key, prompt.due_at, prompt.deadline, sent_at, has_mail_server=mails
        )


@dataclass_transform(frozen_default=True)
class Notification:
    """A kind of private message. Each subclass is a frozen dataclass.

    Its first field is the id of its subject, such as a vote. The others are stored in one column.
    If they are not `int`, `str` or `int | None`, the subclass overrides `dump` and `load`.
    """

    __dataclass_fields__: ClassVar[dict[str, Field[Any]]]

    name: ClassVar[str]
    """its name in the database, which must never change"""
    topic: ClassVar[str] = gettext_noop("Notification")
    """the title of a sent message that has no card any more"""
    reason: ClassVar[str] = ""
    """why the reader gets it, for an email's footer and for *Why?*. Mark it with `gettext_noop`"""
    timing: ClassVar[Timing] = Timing.AT_ONCE
    audience: ClassVar[Audience] = Audience()
    redraw: ClassVar[Redraw] = Redraw.ALWAYS
    position: ClassVar[Position] = Position.MIDDLE
    to_do: ClassVar[ToDo] = ToDo.NOT_LISTED
    has_secret: ClassVar[bool] = False
    """whether it is an email with a code, which `bot.people.code_mails` writes in place of `render`"""

    def __init_subclass__(cls) -> None:
        dataclass(frozen=True)(cls)
        unreadable = [field.name for field in fields(cls)[1:] if field.type not in _PARSERS]
        if unreadable and not cls.overrides("load"):
            raise TypeError(f"{cls.__name__} must override `dump` and `load` to store {unreadable}")

    # What it says.

    def render(self, ctx: RenderContext) -> Card | None:
        """The current card; None if there is nothing left to say. An unsent message is then skipped."""
        return None

    def render_expired(self, ctx: RenderContext) -> Card | None:
        """What a sent message shows once `render` returns None. Without a card it shows only its topic.

        A reminder keeps its words: see `mark_overtaken`.
        """
        return None

    def name_topic(self, ctx: RenderContext) -> str:
        return ctx.l10n.words(self.topic)

    def explain(self, ctx: RenderContext) -> Text | None:
        return ctx.l10n.text(self.reason) if self.reason else None

    @property
    def asks_reader(self) -> bool:
        """Whether this message asks its reader to act, although its kind only informs others."""
        return False

    def find_due_time(self, tx: Transaction, deadline: datetime) -> datetime:
        """When the reader's work is due. That may be before the deadline, if late work is still accepted."""
        return deadline

    # What is different in an email.

    def adapt_for_mail(self, ctx: RenderContext, card: Card) -> Card:
        """An email has a subject, and more room."""
        return card

    def render_for_invited(self, ctx: RenderContext) -> Card | None:
        """The email for people who were invited and never came. They only get kinds that override this.

        `ctx.url` is then the link of a fresh invitation, which leads on to the path that is appended.
        """
        return None

    def list_events(self, ctx: RenderContext) -> Sequence[Event]:
        """The events that it is about. A calendar invitation that is due for one is attached."""
        return ()

    def find_writer(self, tx: Transaction) -> Member | None:
        """The member whose words it passes on, and who gets the replies. Such a kind is sent at once."""
        return None

    # Who gets it.

    @classmethod
    def list_channel_groups(cls, tx: Transaction, subject_id: int) -> Iterable[int]:
        """The groups whose channels show the same. The people in these channels get no private message."""
        return ()

    @classmethod
    def list_awake(cls, tx: Transaction, subject_id: int) -> Collection[int]:
        """The members who get it at any hour right now, such as those in a running meeting."""
        return ()

    def note_delivery(self, tx: Transaction) -> None:
        """Runs when a chat or the mail server has accepted the message, but not if only a page shows it."""

    # How it is stored.

    def send(self, tx: Transaction, to: Iterable[int], *, key: str, deadline: datetime | None = None) -> None:
        """Queues it for those of these members whom it is for. Nobody gets the same `key` twice."""
        subject_id, _ = self.dump()
        audience = choose_audience(tx, type(self), list_recipients(tx, {*to}), subject_id)
        readers = (recipient.member.id for recipient, way in audience if way.is_planned)
        prompts = [self.to_prompt(join_key(key, one), one, tx.now, deadline or tx.now) for one in readers]
        if tx.deliveries.plan(prompts):
            tx.drawings.note_notification(subject_id)

    def to_prompt(self, key: str, reader_id: int | None, due_at: datetime, deadline: datetime) -> Prompt:
        subject_id, data = self.dump()
        return Prompt(key, self.name, subject_id, due_at, deadline, data, reader_id)

    @classmethod
    def from_prompt(cls, prompt: Prompt) -> Self:
        return cls.load(prompt.subject_id, prompt.data)

    def dump(self) -> tuple[int, str]:
        """The subject's id, and the other fields joined by colons.

        A kind with another format overrides this and `load`. Stored formats must never change.
        """
        subject_id, *others = [getattr(self, field.name) for field in fields(self)] or [0]
        return subject_id, ":".join("" if value is None else str(value) for value in others)

    @classmethod
    def load(cls, subject_id: int, data: str) -> Self:
        """The opposite of `dump`. A field that may be stored empty must be `str` or `int | None`."""
        declared = fields(cls)
        others = declared[1:]
        texts = data.split(":", len(others) - 1) + [""] * len(others)
        values = [_PARSERS[field.type](text) for field, text in zip(others, texts, strict=False)]
        return cls(*[subject_id, *values][: len(declared)])

    # What the outbox and the planner ask about a kind.

    @classmethod
    def list_names(cls) -> tuple[str, ...]:
        """The names under which its messages are stored."""
        return (cls.name,)

    @classmethod
    def is_question(cls) -> bool:
        """Whether the message waits for an answer. Such a kind needs `render_expired`."""
        return cls.to_do is not ToDo.NOT_LISTED

    @classmethod
    def overrides(cls, method: str) -> bool:
        """Whether the kind has its own version of an optional method."""
        return sum(method in vars(base) for base in cls.__mro__) > 1


class MessageEdit(Notification):
    """Edits an earlier private message, because it is out of date."""

    name = "rewritten"
    audience = Audience(right=Action.HELP)

    message_number: int
