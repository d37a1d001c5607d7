"""Everything that exists in the stand-in: workspaces, people, conversations, messages, views and tokens."""

import copy
import itertools
import threading
from collections import defaultdict
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any

from .blocks import interactive, list_pictures
from .budgets import Budgets, Faults
from .shapes import Json

TRIGGER_SECONDS = 3.0
RESPONSE_USES, RESPONSE_SECONDS = 5, 30 * 60.0
USUAL_SCOPES = frozenset(
    [
        "app_mentions:read",
        "chat:write",
        "commands",
        "files:read",
        "im:history",
        "im:write",
        "users:read",
        "users:read.email",
        "channels:history",
        "channels:read",
        "groups:history",
        "groups:read",
    ]
)
Clock = Callable[[], float]


class Refused(Exception):
    """Slack answers with ok: false and this error."""

    def __init__(self, error: str, **extra: Any) -> None:
        super().__init__(error)
        self.error, self.extra = error, extra


@dataclass
class User:
    id: str
    name: str
    email: str | None
    tz: str
    locale: str
    team: str  # their own workspace; for people from Slack Connect not the one in which they are met
    deleted: bool = False
    enterprise: str = ""
    """the Enterprise Grid of somebody from another company"""
    is_restricted: bool = False
    is_invited: bool = False
    """whether they were invited to the workspace, and have never signed in"""


@dataclass
class Channel:
    id: str
    name: str
    members: set[str]
    kind: str = "public"  # public, private, im, or mpim for a group chat
    archived: bool = False

    @property
    def history_scope(self) -> str:
        return {"public": "channels", "private": "groups"}.get(self.kind, self.kind) + ":history"

    @property
    def read_scope(self) -> str:
        return self.history_scope.replace("history", "read")


@dataclass
class Message:
    """The current message. `versions` contains all its contents; the last one is current."""

    team: str
    channel: str
    ts: str
    author: str
    content: Json
    ephemeral_to: str = ""
    deleted: bool = False
    versions: list[Json] = field(default_factory=list)

    @property
    def text(self) -> str:
        return str(self.content.get("text") or "")

    @property
    def blocks(self) -> list[Json]:
        return list(self.content.get("blocks") or [])

    @property
    def metadata(self) -> Json | None:
        return self.content.get("metadata")


@dataclass
class File:
    """An uploaded file. `about` is its file object."""

    team: str
    about: Json
    content: bytes = field(repr=False)
    deleted: bool = False


@dataclass
class View:
    """An open modal or a Home tab."""

    id: str
    team: str
    user: str
    content: Json
    hash: str
    root: str
    previous: str | None = None
    errors: dict[str, str] = field(default_factory=dict)
    state: dict[str, Json] = field(default_factory=dict)

    @property
    def blocks(self) -> list[Json]:
        return list(self.content["blocks"])


@dataclass
class Workspace:
    id: str
    name: str
    bot_user: str
    bot_id: str
    enterprise: str = ""
    org_install: bool = False
    users: dict[str, User] = field(default_factory=dict)
    global_ids: dict[str, str] = field(default_factory=dict)
    """by the ids from before the workspace joined its enterprise"""
    channels: dict[str, Channel] = field(default_factory=dict)


@dataclass
class App:
    """Our app in Slack's records, with its credentials."""

    id: str = "A0PLENARY"
    client_id: str = "4242.2424"
    client_secret: str = "stand-in client secret"
    signing_secret: str = "stand-in signing secret"
    verification_token: str = "stand-in verification token"
    app_tokens: set[str] = field(default_factory=set)
    longest_page: int = 999
    """messages per page of a conversation; 15 for apps outside the Marketplace"""


@dataclass
class Token:
    value: str
    team: str
    scopes: frozenset[str]
    revoked: bool = False


@dataclass
class Trigger:
    team: str
    user: str
    born: float
    used: bool = False


@dataclass
class ResponseUrl:
    team: str
    channel: str
    user: str
    message: Message | None
    born: float
    uses: int = 0


@dataclass(frozen=True)
class Call:
    """A request of the product, with `ok` or the returned error.

    `url` is the name of the response_url, or empty for a method.
    """

    method: str
    team: str
    args: Json
    outcome: str
    at: float
    took_effect: bool
    url: str = ""


@dataclass(frozen=True)
class Shown:
    """Something that a person has seen: post, edit, delete, ephemeral, home or modal.

    For messages it includes the time and the message.
    """

    kind: str
    team: str
    where: str
    to: str
    content: Json
    at: float = 0.0
    ts: str = ""


class World:
    def __init__(self, clock: Clock) -> None:
        self.clock, self.app = clock, App()
        self.lock = threading.RLock()
        self.budgets, self.faults = Budgets(clock), Faults()
        self.workspaces: dict[str, Workspace] = {}
        self.tokens: dict[str, Token] = {}
        self._messages: dict[tuple[str, str], list[Message]] = defaultdict(list)
        self._by_ts: dict[tuple[str, str, str], Message] = {}
        self._ephemerals: dict[tuple[str, str], list[Message]] = defaultdict(list)
        self._dms: dict[tuple[str, frozenset[str]], Channel] = {}
        self.stacks: dict[tuple[str, str], list[View]] = {}
        self.homes: dict[tuple[str, str], View] = {}
        self.triggers: dict[str, Trigger] = {}
        self.response_urls: dict[str, ResponseUrl] = {}
        self.files: dict[str, File] = {}
        self.fetches_pictures = True
        self.calls: list[Call] = []
        self.shown: list[Shown] = []
        self.violations: list[str] = []
        self._numbers = itertools.count(1)
        self._last_micros = 0

    def workspaces_of(self, user: User, workspace: Workspace) -> list[str]:
        """The person's workspaces in this enterprise; none for people from outside."""
        ours = [w for w in self.workspaces.values() if workspace.enterprise == w.enterprise != ""]
        return [w.id for w in ours if user.id in w.users] if user.team in [w.id for w in ours] else []

    def new_id(self, prefix: str) -> str:
        return f"{prefix}{next(self._numbers):06d}"

    def new_ts(self) -> str:
        """Slack's message ids are unique times in microseconds."""
        self._last_micros = max(int(self.clock() * 1e6), self._last_micros + 1)
        return f"{self._last_micros // 10**6}.{self._last_micros % 10**6:06d}"

    def violation(self, where: str, message: str) -> None:
        self.violations.append(f"{where}: {message}")

    def fetch_pictures(self, blocks: list[Json], error: str) -> None:
        """Slack refuses a whole message or view if it cannot fetch a picture (python-slack-sdk #1782)."""
        if list_pictures(blocks) and not self.fetches_pictures:
            raise Refused(error, messages=["[ERROR] downloading image failed"])

    def trigger(self, team: str, user: str) -> str:
        name = f"{self.new_id('')}.{team}.trigger"
        self.triggers[name] = Trigger(team, user, self.clock())
        return name

    def response_url(self, team: str, channel: str, user: str, message: Message | None) -> str:
        name = self.new_id(f"{team}-")
        self.response_urls[name] = ResponseUrl(team, channel, user, message, self.clock())
        return name

    def dm(self, workspace: Workspace, user: str) -> Channel:
        """The bot's conversation with this person, opened if necessary."""
        key = (workspace.id, frozenset({user}))
        if key not in self._dms:
            channel = Channel(self.new_id("D"), "directmessage", {workspace.bot_user, user}, "im")
            self._dms[key] = workspace.channels[channel.id] = channel
        return self._dms[key]

    def join_enterprise(self, workspace: Workspace, enterprise: str) -> None:
        """Gives everybody an id in the enterprise, which events use. The old ids stay valid."""
        workspace.enterprise = enterprise
        for old, user in [*workspace.users.items()]:
            new = f"W{old.removeprefix('U')}"
            user.id = workspace.global_ids[old] = new
            workspace.users[new] = user
            for channel in workspace.channels.values():
                if old in channel.members:
                    channel.members.add(new)
            if (dm := self._dms.get((workspace.id, frozenset({old})))) is not None:
                self._dms[workspace.id, frozenset({new})] = dm

    def rename_channel(self, workspace: Workspace, old: str, new: str) -> None:
        """Gives the channel and its messages a new id."""
        channel = workspace.channels[new] = workspace.channels.pop(old)
        channel.id = new
        for message in self._messages.pop((workspace.id, old), []):
            del self._by_ts[message.team, old, message.ts]
            message.channel = new
            self._messages[message.team, new].append(message)
            self._by_ts[message.team, new, message.ts] = message

    def post(self, message: Message) -> Message:
        message.content = self._complete(message.content)
        self._by_ts[message.team, message.channel, message.ts] = message
        if message.ephemeral_to:
            self._ephemerals[message.team, message.ephemeral_to].append(message)
        else:
            self._messages[message.team, message.channel].append(message)
        return self._show(message, "ephemeral" if message.ephemeral_to else "post")

    def edit(self, message: Message, content: Json) -> Message:
        message.content = self._complete(content)
        return self._show(message, "edit")

    def delete(self, message: Message) -> None:
        message.deleted = True
        self._show(message, "delete")

    def show_view(self, view: View, content: Json) -> View:
        """Shows new content in the view, with a new hash."""
        view.content, view.hash = self._complete(content), self.new_id("hash")
        there = {block["block_id"] for block in view.content["blocks"]}
        view.errors, view.state = {}, {name: kept for name, kept in view.state.items() if name in there}
        self.shown.append(Shown(content["type"], view.team, view.id, view.user, copy.deepcopy(view.content)))
        return view

    def _complete(self, content: Json) -> Json:
        """Slack adds missing ids to blocks and elements."""
        content = copy.deepcopy(content)
        for block in content.get("blocks") or []:
            block.setdefault("block_id", self.new_id("b"))
        for _, element in interactive(content.get("blocks") or []):
            element.setdefault("action_id", self.new_id("a"))
        return content

    def _show(self, message: Message, kind: str) -> Message:
        message.versions.append(message.content)
        to = message.ephemeral_to
        content, at = copy.deepcopy(message.content), self.clock()
        self.shown.append(Shown(kind, message.team, message.channel, to, content, at, message.ts))
        return message

    def find_message(self, team: str, channel: str, ts: str) -> Message | None:
        """A current message that everybody sees. Like in Slack, ephemeral messages cannot be found."""
        message = self._by_ts.get((team, channel, ts))
        return None if message is None or message.deleted or message.ephemeral_to else message

    def visible(self, team: str, channel: str) -> list[Message]:
        return [message for message in self._messages[team, channel] if not message.deleted]

    def ephemerals(self, team: str, user: str) -> list[Message]:
        return [message for message in self._ephemerals[team, user] if not message.deleted]

    def stack(self, team: str, user: str) -> list[View]:
        """This person's open modals. The last one is in front."""
        return self.stacks.setdefault((team, user), [])
