"""The base class of private messages. A subclass has typed fields, and renders itself when it is sent.

    class UpdateDeleted(Notification):
        name = "update-deleted"

        update_id: int

        def render(self, ctx: RenderContext) -> Card | None: ...

    UpdateDeleted(update.id).send(tx, [update.member_id], key=…)

`send` stores one `Prompt` per reader in the outbox. It has the fields but no text, so a message that is sent
or edited later shows the facts of that moment.
"""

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
    int: int,
    str: str,
    int | None: lambda text: int(text) if text else None,
}
"""The parser of a stored field, by the field's annotation."""


@dataclass(frozen=True, slots=True)
class RenderContext:
    """Everything that a notification needs to render itself for one reader."""

    tx: Transaction
    reader: Member
    l10n: Localizer
    url: str
    """The base URL of Plenary's web pages."""
    key: str
    """The unique key of this message in the outbox."""
    due_at: datetime
    """When the message was planned to go out."""
    deadline: datetime
    """The time by which the reader should act, or after which the message is out of date."""
    sent_at: datetime
    """When the message was sent, or now if it is unsent. “Tomorrow” and tenses are relative to this time."""
    has_mail_server: bool = True

    @classmethod
    def from_prompt(
        cls,
        tx: Transaction,
        prompt: Prompt,
        reader: Member,
        l10n: Localizer,
        url: str = "",
        *,
        can_send_email: bool = True,
    ) -> Self:
        sent_at = prompt.sent_at or tx.now
        return cls(
            tx,
            reader,
            l10n,
            url,
            prompt.key,
            prompt.due_at,
            prompt.deadline,
            sent_at,
            has_mail_server=can_send_email,
        )


@dataclass_transform(frozen_default=True)
class Notification:
    """A kind of private message. Each subclass is a frozen dataclass.

    Its first field is the id of its subject, such as a vote. The other fields are stored together in one
    column. If they are not `int`, `str` or `int | None`, the subclass overrides `dump` and `load`.

    `render` returns a card, and the cards of several notifications can be sent as one message.
    """

    __dataclass_fields__: ClassVar[dict[str, Field[Any]]]

    name: ClassVar[str]
    """The kind's name in the database, which must never change."""
    topic: ClassVar[str] = gettext_noop("Notification")
    """The title that a sent message shows once both `render` and `render_expired` return None."""
    reason: ClassVar[str] = ""
    """Why the reader gets it, for an email's footer and the *Why?* button. Mark it with `gettext_noop`."""
    timing: ClassVar[Timing] = Timing.AT_ONCE
    """When it is sent: at once, or for example in the reader's working hours."""
    audience: ClassVar[Audience] = Audience()
    """Who is left out, such as people who are away, and the permission that a reader needs."""
    redraw: ClassVar[Redraw] = Redraw.ALWAYS
    """Which later changes of the data cause a sent message to be edited."""
    position: ClassVar[Position] = Position.MIDDLE
    """Where its card goes in a message with several cards."""
    to_do: ClassVar[ToDo] = ToDo.NOT_LISTED
    """Whether it is on its reader's to-do list for as long as `render` returns a card."""
    has_secret: ClassVar[bool] = False
    """Whether it is an email with a secret, such as a sign-in link or the code that verifies an address.

    `bot.people.code_mails` builds those emails, so `render` is not used for them. A sign-in link may go to a
    chat instead; see `bot.people.sign_in_links`.
    """

    def __init_subclass__(cls) -> None:
        dataclass(frozen=True)(cls)
        unreadable = [field.name for field in fields(cls)[1:] if field.type not in _PARSERS]
        if unreadable and not cls.overrides("load"):
            raise TypeError(f"{cls.__name__} must override `dump` and `load` to store {unreadable}")

    # Content.

    def render(self, ctx: RenderContext) -> Card | None:
        """Returns the current card, or None if there is nothing left to say.

        An unsent message is then skipped.
        """
        return None

    def render_expired(self, ctx: RenderContext) -> Card | None:
        """Returns the card that a sent message shows once `render` returns None.

        If this returns None too, the message shows only its `topic`. A reminder usually returns its earlier
        text with a line that says what has happened since, which `mark_outdated` adds.
        """
        return None

    def is_subject_hidden(self, tx: Transaction) -> bool:
        """Whether it is about something in a private group that the viewer cannot read.

        Only a kind with `Redraw.BUTTONS_ONLY` has to say so, because the others are rendered again.
        """
        return False

    def name_topic(self, ctx: RenderContext) -> str:
        """Returns `topic` in the reader's language. Override it to name the subject too."""
        return ctx.l10n.words(self.topic)

    def explain(self, ctx: RenderContext) -> Text | None:
        """Returns the sentence that says why the reader gets the message.

        It returns None if the kind has no `reason`.
        """
        return ctx.l10n.text(self.reason) if self.reason else None

    @property
    def asks_reader(self) -> bool:
        """Whether this particular message asks its reader to act, although its kind usually only informs."""
        return False

    def find_due_time(self, tx: Transaction, deadline: datetime) -> datetime:
        """Returns when the reader's work is due.

        That can be before the deadline, if late work is accepted.
        """
        return deadline

    # Differences in an email.

    def adapt_for_mail(self, ctx: RenderContext, card: Card) -> Card:
        """Returns the card as an email should show it. An email has a subject line, and more space."""
        return card

    def render_for_invited(self, ctx: RenderContext) -> Card | None:
        """Returns the email for people who were invited and have never signed in.

        They only get the kinds that override this method. `ctx.url` is then the link of a fresh invitation,
        which leads on to any path that is appended to it.
        """
        return None

    def list_calendar_events(self, ctx: RenderContext) -> Sequence[Event]:
        """Returns the calendar events that the message is about.

        If the reader's calendar needs an invitation for one of them, the email includes that invitation.
        """
        return ()

    def find_writer(self, tx: Transaction) -> Member | None:
        """Returns the member whose text the message passes on, if any. Replies to the email go to them.

        Such a kind is sent at once.
        """
        return None

    # Recipients.

    @classmethod
    def list_channel_groups(cls, tx: Transaction, subject_id: int) -> Iterable[int]:
        """Returns the ids of the groups whose channels show the same content.

        The people in these channels get no private message.
        """
        return ()

    @classmethod
    def list_awake(cls, tx: Transaction, subject_id: int) -> Collection[int]:
        """Returns the ids of the members whose working hours do not apply now, such as those in a meeting."""
        return ()

    @property
    def only_account_id(self) -> int | None:
        """The one account of the reader that gets the message, or None for the one that they used last."""
        return None

    def note_delivery(self, tx: Transaction) -> None:
        """Called when a chat or the email server has accepted the message.

        It is not called if only a page shows the message.
        """

    # Queuing and storage.

    def send(self, tx: Transaction, to: Iterable[int], *, key: str, deadline: datetime | None = None) -> None:
        """Queues the message for those of the members in `to` who should get it (see `choose_audience`).

        Nobody gets the same `key` twice. `deadline` defaults to now.
        """
        subject_id, _ = self.dump()
        audience = choose_audience(tx, type(self), list_recipients(tx, {*to}), subject_id)
        # `is_planned` is false for people who have no account, and whom no email can reach either.
        reader_ids = (recipient.member.id for recipient, reachability in audience if reachability.is_planned)
        prompts = [
            self.to_prompt(join_key(key, reader_id), reader_id, due_at=tx.now, deadline=deadline or tx.now)
            for reader_id in reader_ids
        ]
        if tx.deliveries.plan(prompts):  # true if any of them is new
            # Other messages about the subject may show who was notified, so they may need a redraw.
            tx.drawings.note_notification(subject_id)

    def to_prompt(self, key: str, reader_id: int | None, due_at: datetime, deadline: datetime) -> Prompt:
        subject_id, data = self.dump()
        return Prompt(key, self.name, subject_id, due_at, deadline, data, reader_id)

    @classmethod
    def from_prompt(cls, prompt: Prompt) -> Self:
        return cls.load(prompt.subject_id, prompt.data)

    def dump(self) -> tuple[int, str]:
        """Returns the subject's id (0 for a kind without fields), and the other fields joined by colons.

        A kind with another format overrides this and `load`. Stored formats must never change.
        """
        values = [getattr(self, field.name) for field in fields(self)]
        if not values:
            return 0, ""
        subject_id, *others = values
        return subject_id, ":".join("" if value is None else str(value) for value in others)

    @classmethod
    def load(cls, subject_id: int, data: str) -> Self:
        """The opposite of `dump`. A field that may be stored empty must be `str` or `int | None`."""
        declared = fields(cls)
        if not declared:
            return cls()
        others = declared[1:]
        # The last field may contain colons. Missing fields are read as "".
        texts = data.split(":", len(others) - 1) + [""] * len(others)
        values = [_PARSERS[field.type](text) for field, text in zip(others, texts, strict=False)]
        arguments = [subject_id, *values]
        return cls(*arguments)

    # Properties of the kind, for the outbox and the planner.

    @classmethod
    def list_names(cls) -> tuple[str, ...]:
        """Returns the names under which the messages of this kind are stored."""
        return (cls.name,)

    @classmethod
    def is_question(cls) -> bool:
        """Whether the message expects an answer. Such a kind must override `render_expired`."""
        return cls.to_do is not ToDo.NOT_LISTED

    @classmethod
    def overrides(cls, method: str) -> bool:
        """Whether the kind overrides this method, that is, whether several classes in its MRO define it."""
        return sum(method in vars(base) for base in cls.__mro__) > 1


class MessageEdit(Notification):
    """A row of the outbox that edits an earlier private message, because that message is out of date.

    It has no card of its own. `Action.HELP` means that its reader needs no permission.
    """

    name = "rewritten"
    audience = Audience(right=Action.HELP)

    message_number: int
