"""Where a request comes from. Each request has exactly one `Source`."""

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class Sent:
    """A person has written to Plenary, pressed a button, submitted a form or opened a page."""

    is_addressed: bool = False
    """Whether the typed text begins with `/wg` or a mention of Plenary.

    The parser then does not take the text as an answer to an earlier message that asks for one.
    """


@dataclass(frozen=True, slots=True)
class Edited:
    """A person has edited a message to Plenary.

    The edit is applied to whatever the message has created, such as an update, or it is refused.
    """

    is_addressed: bool = False
    """As in `Sent`, for the new text."""


@dataclass(frozen=True, slots=True)
class Overheard:
    """A message between people that Plenary can read, such as a reply under a vote.

    Plenary answers it only if it is a ballot, or may be one.
    """

    is_edit: bool = False
    registers_sender: bool = False
    """Whether to register an unknown sender, although they did not write to Plenary.

    The adapter sets it when it repeats the request, after looking up the sender's profile.
    """


@dataclass(frozen=True, slots=True)
class Deleted:
    """A person has deleted a message. That withdraws the update or comment that it has become."""


@dataclass(frozen=True, slots=True)
class Automatic:
    """The platform refreshes a card, or reports that a message was restored or has lost a file."""


@dataclass(frozen=True, slots=True)
class OpenedLink:
    """The link of a button was opened, perhaps only by a virus scanner, so nothing may change.

    If the command would write, the reply asks for confirmation. A dry run of a button has this source too.
    """


type Source = Sent | Edited | Overheard | Deleted | Automatic | OpenedLink


def build_message_source(*, is_edit: bool, is_addressed: bool) -> Sent | Edited:
    """Returns the source of a chat message that was written to Plenary."""
    return Edited(is_addressed) if is_edit else Sent(is_addressed)
