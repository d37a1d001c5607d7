"""What people do in Slack: each act has a request, and what we need to answer it."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field

from bot.requests import Request


@dataclass(frozen=True, slots=True)
class Press:
    """Somebody pressed one of our buttons in a message, in a modal or on the Home tab.

    `response_url` is empty outside messages, and `view` is empty inside them. Only one person can see an
    `ephemeral` message. If the message lasts in a private conversation, its reference follows the
    response_url after a "#", because a modal that it opens learns nothing else about it.
    """

    request: Request
    trigger: str
    response_url: str = ""
    ephemeral: bool = False
    view: str = ""
    home: bool = False
    step: str = ""
    """the response_url of the step that has the button, or that has opened its modal"""


@dataclass(frozen=True, slots=True)
class Command:
    """Somebody typed the slash command."""

    request: Request
    trigger: str
    response_url: str


@dataclass(frozen=True, slots=True)
class Submission:
    """Somebody submitted one of our forms. `lacking` contains an error for each missing input."""

    request: Request
    lacking: Mapping[str, str]
    view: str = ""
    """the id of the modal with the form"""
    step: str = ""
    """the response_url of the step that has opened the modal"""
    blocks: Mapping[str, str] = field(default_factory=dict)
    """the id of each input's block, by the input's name"""


@dataclass(frozen=True, slots=True)
class HomeOpened:
    """Somebody opened the Home tab."""

    request: Request


@dataclass(frozen=True, slots=True)
class Mention:
    """Somebody wrote a message that concerns the bot. `thread` is the first message of its thread, if any."""

    request: Request
    thread: str
    is_offer: bool = False
    """whether it is only a table or a forwarded message, which we propose as an update"""
    version: str = ""
    """identifies this version of a message that mentions the bot, because Slack may send two events for it"""


Act = Press | Command | Submission | HomeOpened | Mention
