"""Refusals, which are the expected answers when a rule forbids something, and their translatable texts.

The domain does not know the reader's language. Its messages are therefore `Phrase`s: English templates with
their values, which are translated when they are shown.
"""

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Any

from bot.domain.spelling import spell_out_markup


@dataclass(frozen=True, slots=True)
class Phrase:
    """An English message and the values of its placeholders, such as instants or further phrases."""

    message: str
    values: Mapping[str, Any]


def phrase(message: str, **values: Any) -> Phrase:  # noqa: ANN401 - styled text is defined outside the domain
    """Builds a `Phrase`. The domain's texts are extracted for translation by the name of this function."""
    return Phrase(message, values)


@dataclass(frozen=True, slots=True)
class CommandHint:
    """A command that a message tells the reader to type, as the value of a placeholder."""

    verb: str
    """The command's English name."""
    rest: tuple[str | int | Phrase, ...] = ()
    """The command's arguments. Phrases among them are translated."""


def command_hint(verb: str, *rest: str | int | Phrase) -> CommandHint:
    """Builds the placeholder value for a command that the reader can type.

    phrase("{command} lists them all.", command=command_hint("groups"))
    """
    return CommandHint(verb, rest)


class Refusal(Exception):
    """A refusal with a message for the reader.

    `message` is an English template, and `values` fill its placeholders. `remedy` says what to do next. A
    remedy or a button's label without placeholders may be a plain English string.

    Some refusals ask the sender to choose, with a button for each choice. A form cannot show those buttons,
    so it lists the `choice_labels` as text instead.
    """

    def __init__(
        self,
        message: str,
        *,
        remedy: Phrase | str | None = None,
        **values: Any,  # noqa: ANN401
    ) -> None:
        super().__init__(message)
        # A value may quote typed text, so its encoded mentions and links are made readable.
        placeholders = {
            name: spell_out_markup(value) if isinstance(value, str) else value
            for name, value in values.items()
        }
        self.phrase = Phrase(message, placeholders)
        self.remedy = Phrase(remedy, {}) if isinstance(remedy, str) else remedy
        self.buttons: tuple[tuple[Phrase, str, tuple[str, ...]], ...] = ()
        """The buttons to show with the message, each as (label, command, arguments)."""
        self.quote = ""
        """The sender's own words that the message is about, to show below its first sentence, or ""."""
        self.about = ""
        """The name of the command's parameter that caused the refusal, or ""."""
        self.choice_labels: list[str] = []
        """The labels of the buttons that answer the refusal's question.

        They are for a form that cannot show buttons.
        """

    def offer(self, label: Phrase | str, command: str, *args: str) -> Refusal:
        """Adds a button, and returns this refusal."""
        label_phrase = Phrase(label, {}) if isinstance(label, str) else label
        self.buttons = (*self.buttons, (label_phrase, command, args))
        return self


class NotAllowed(Refusal):
    """A refusal by the permission policy: only other people may do this, or nobody may at present."""


@contextmanager
def blame_parameter(param: str) -> Iterator[None]:
    """Sets `about` to `param` on a refusal in this block, unless it is already set.

    Works as a decorator too.
    """
    try:
        yield
    except Refusal as refusal:
        refusal.about = refusal.about or param
        raise
