"""Where a reply appears in a chat. Each reply has exactly one `Placement`.

A command's handler may ask for `Replaces` or `UntilRedrawn`. `bot.service.handler.placement` decides the
rest, and the chat adapters carry it out.
"""

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class Usual:
    """After typed text, the reply is a new message. After a press, it replaces that person's card."""


@dataclass(frozen=True, slots=True)
class Replaces:
    """The reply replaces the pressed message, or the reply to the earlier version of an edited message."""


@dataclass(frozen=True, slots=True)
class UntilRedrawn:
    """Like `Usual`, until the redrawer has edited the pressed message to say the same as the reply."""


@dataclass(frozen=True, slots=True)
class Settles:
    """The reply permanently replaces the private message that the request comes from, usually a step."""

    lasts: bool = False
    """Whether the reply must still be in the private conversation after a reload.

    Slack then gets a normal message instead of an ephemeral one.
    """


@dataclass(frozen=True, slots=True)
class Beside:
    """The pressed message stays as it is, and the reply is a message or dialog of its own."""

    lasts: bool = False
    """As in `Settles`."""


type Placement = Usual | Replaces | UntilRedrawn | Settles | Beside
