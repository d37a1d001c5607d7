"""The stand-in: Teams, its key server and its login on one loopback port, controlled by a test."""

import time
import uuid
from collections.abc import Callable
from datetime import UTC, datetime
from functools import partial
from typing import Self
from urllib.parse import parse_qsl

from .client import Client
from .connector import Answer, Call, Connector
from .files import Files
from .keys import KeyServer, SigningKey
from .limits import CODE_OF_STATUS, STATUS_OF_CODE, Fault, Faults, Throttle
from .login import Login
from .messages import Log, Message
from .people import App, Channel, Conversation, Directory, Json, Team, User
from .server import Route, Server
from .shapes import Shapes

TENANT = "5f4c7f2e-3b0a-4c6e-9d8f-0a1b2c3d4e5f"
APP_ID = "9b1deb4d-3b7d-4bad-9bdd-2b0d7b3dcb6d"
APP_PASSWORD = "a secret of the tests"  # opens nothing but this stand-in
ACTIVITIES = "/emea/v3/conversations/{conversation}/activities"


def _now() -> datetime:
    return datetime.now(UTC)


class FakeTeams:
    """A context manager. `violations` lists everything that Teams would not show or accept as intended.

    `clock` is the platform's time for messages, activities and rate limits. Tokens use the machine's clock,
    because the product checks them with it.
    """

    def __init__(self, *, app_password: str = APP_PASSWORD, clock: Callable[[], datetime] = _now) -> None:
        self.directory = Directory()
        self.tenant = self.directory.add_tenant(TENANT)
        self.app = self.directory.add_app(App(APP_ID, app_password, TENANT))
        self.keys = KeyServer(APP_ID, time.time)
        self.login = Login(self.directory, SigningKey(f"{APP_ID}/entra"), time.time)
        self.log = Log(clock)
        self.throttle = Throttle(clock)
        self.sample_action: Json = {"verb": "help", "data": {}}
        self._clock = clock
        self._faults = Faults()
        self._connector = Connector(self.directory, self.login, self.log, self.throttle, clock)
        self.files = Files(self.login, self.log, clock, lambda: self.base_url)
        self.downloads = self.files.downloads
        self._server = Server(self._routes, self._faults, clock, self.log.violation, self.files)

    def __enter__(self) -> Self:
        self._server.start()
        return self

    def __exit__(self, *exc: object) -> None:
        self._server.stop()

    # Addresses

    @property
    def base_url(self) -> str:
        return f"http://127.0.0.1:{self._server.port}"

    @property
    def openid_url(self) -> str:
        return f"{self.base_url}/v1/.well-known/openidconfiguration"

    @property
    def login_url(self) -> str:
        return f"{self.base_url}/login"

    @property
    def service_url(self) -> str:
        return f"{self.base_url}/emea/"

    @property
    def trap_url(self) -> str:
        """A serviceUrl that is not allowed. Requests to it count as `hits["trap"]`."""
        return f"http://localhost:{self._server.port}/trap/"

    def environment(self) -> dict[str, str]:
        """The settings of a bot that uses this stand-in."""
        return {
            "MICROSOFT_APP_ID": self.app.id,
            "MICROSOFT_APP_PASSWORD": self.app.password,
            "MICROSOFT_APP_TENANT_ID": self.app.tenant,
            "MICROSOFT_APP_TYPE": "SingleTenant",
            "MICROSOFT_OPENID_METADATA_URL": self.openid_url,
            "MICROSOFT_LOGIN_URL": self.login_url,
            "MICROSOFT_SERVICE_HOSTS": "127.0.0.1",
        }

    # People and apps

    def add_app(self, app_id: str, password: str) -> App:
        """Adds another bot in the same cloud."""
        return self.directory.add_app(App(app_id, password, self.directory.add_tenant()))

    def add_tenant(self, tenant: str | None = None) -> str:
        return self.directory.add_tenant(tenant)

    def add_user(
        self,
        tenant: str,
        name: str,
        aad_id: str | None = None,
        *,
        locale: str = "fr-FR",
        timezone: str = "Africa/Nairobi",
    ) -> User:
        """Adds a person to a tenant. The mail address and the default object id depend on the name."""
        aad_id = aad_id or str(uuid.uuid5(uuid.NAMESPACE_DNS, f"{tenant}/{name}"))
        mail = f"{name.lower().replace(' ', '.')}@{tenant[:8]}.example"
        return self.directory.add_user(User(tenant, name, aad_id, mail, tenant, locale, timezone))

    def add_guest(self, tenant: str, user: User) -> User:
        """Adds a person from another tenant as a guest, with another object id and MRI."""
        aad_id = str(uuid.uuid5(uuid.NAMESPACE_DNS, f"{tenant}/{user.aad_id}"))
        return self.directory.add_user(
            User(tenant, user.name, aad_id, user.mail, user.home, user.locale, user.timezone)
        )

    def add_team(self, tenant: str, name: str, *members: User) -> Team:
        return self.directory.add_team(tenant, name, list(members))

    def add_channel(self, team: Team, name: str, *members: User) -> Channel:
        """With members it is a private or shared channel, to which the app must be added by itself."""
        return self.directory.add_channel(team, name, members or None)

    def block(self, user: User) -> None:
        """Blocks the bot in the person's private chat."""
        self.directory.block(self.app, user)

    def client(self, base_url: str) -> Client:
        """The actions of people with the bot at this address."""
        return Client(base_url, self.app, self.directory, self.keys, self.log, self.service_url, self._clock)

    # Activities for the token cases

    def sample_message(self) -> Json:
        """A valid message from a person with the app."""
        user, place = self._sample()
        return Shapes(self.app, self.log, self.service_url).message(user, place, "help", self._clock())

    def sample_invoke(self) -> Json:
        """A valid press of `sample_action` (verb and data) by the same person."""
        user, place = self._sample()
        shown = Message(self.log.new_id(), place, None, {}, self._clock(), self.app)
        value = {"action": {"type": "Action.Execute", **self.sample_action}, "trigger": "manual"}
        shapes = Shapes(self.app, self.log, self.service_url)
        return shapes.invoke(user, shown, "adaptiveCard/action", value, self._clock())

    def _sample(self) -> tuple[User, Conversation]:
        known = self.directory.users(self.tenant)
        user = known[0] if known else self.add_user(self.tenant, "Amina Odhiambo")
        self.directory.install(self.app, user)
        return user, self.directory.personal(self.app, user)

    # Faults

    def fail(
        self,
        status: int | str | None = None,
        *endpoints: str,
        code: str = "",
        conversation: str | None = None,
        retry_after: float | None = None,
        after: bool = False,
        hang: float = 0,
        drop: bool = False,
        times: float = 1,
    ) -> None:
        """Makes the next requests fail, for some or all endpoints and conversations.

        `status` can also be a code such as "BotDisabledByAdmin". With None and `hang` the answer is only
        late. `drop` closes the connection instead of answering. With `after` the request is carried out
        first. `times` can be limits.ALWAYS.
        """
        number = STATUS_OF_CODE[status] if isinstance(status, str) else status
        named = status if isinstance(status, str) else CODE_OF_STATUS.get(status or 0, "ServiceError")
        self._faults.add(
            Fault(number, code or named, endpoints, conversation, retry_after, after, hang, drop, times)
        )

    def heal(self) -> None:
        """Removes all faults."""
        self._faults.clear()

    def rotate_key(self, *, keep_old: bool = False) -> None:
        """Signs activities with a new key, which is published at once."""
        self.keys.rotate(keep_old=keep_old)

    def expire_tokens(self) -> None:
        """Makes all existing bearer tokens expire."""
        self.login.expire_tokens()

    # Results

    @property
    def violations(self) -> list[str]:
        return self.log.violations

    @property
    def calls(self) -> list[Call]:
        return self._server.calls

    @property
    def hits(self) -> dict[str, int]:
        """The number of requests per endpoint."""
        return self._server.hits

    def messages(self, conversation: Conversation | str, *, everyone: bool = False) -> list[Message]:
        """The bot's current messages, oldest first, including threads."""
        wanted = conversation if isinstance(conversation, str) else conversation.id
        return [
            message
            for message in self.log.all()
            if wanted in (message.place.id, message.conversation_id)
            and (everyone or isinstance(message.by, App))
        ]

    def personal(self, user: User) -> list[Message]:
        """The bot's messages in the person's private chat."""
        return self.messages(self.directory.personal(self.app, user))

    def channel(self, channel: Channel | Team | str) -> list[Message]:
        """The bot's messages in a channel, which is given directly, by team (General) or by id."""
        return self.messages(channel if isinstance(channel, str) else channel.id)

    def _routes(self) -> list[Route]:
        rest, one = self._connector, f"{ACTIVITIES}/{{activity}}"
        roster = "/emea/v3/conversations/{conversation}"
        return [
            (
                "GET",
                "/v1/.well-known/openidconfiguration",
                "openid",
                lambda _: (200, self.keys.metadata(self.base_url)),
            ),
            ("GET", "/v1/.well-known/keys", "keys", lambda _: (200, self.keys.jwks())),
            ("POST", "/login/{tenant}/oauth2/v2.0/token", "token", partial(_token, self.login)),
            ("POST", "/emea/v3/conversations", "create", rest.create),
            ("POST", ACTIVITIES, "send", rest.send),
            ("PUT", one, "update", rest.update),
            ("GET", f"{roster}/members/{{member}}", "member", rest.member),
            ("GET", f"{roster}/pagedmembers", "pagedmembers", rest.pagedmembers),
            ("GET", "/emea/v3/teams/{conversation}", "team", rest.team),
            ("GET", "/emea/v3/teams/{conversation}/conversations", "channels", rest.channels),
            ("*", "/trap/{rest:.*}", "trap", lambda _: (200, {"id": "trapped"})),
        ]


def _token(login: Login, call: Call) -> Answer:
    form = dict(parse_qsl(call.body.decode("utf-8", "replace")))
    return 200, login.token(call.named["tenant"], form)
