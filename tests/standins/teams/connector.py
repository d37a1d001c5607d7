"""The REST calls of the Bot Connector: their effects and permissions."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from datetime import datetime

from .activities import activity_violations, parsed_activity, require_message
from .limits import Throttle
from .login import Login
from .messages import Log, Message
from .people import App, Channel, Conversation, Directory, Json, Team, User
from .reading import list_pictures
from .refusal import Refused

Answer = tuple[int, Json]


@dataclass(slots=True)
class Call:
    """A request and its result."""

    endpoint: str
    method: str
    path: str
    at: datetime
    headers: Mapping[str, str]
    query: Mapping[str, str]
    named: Mapping[str, str]
    body: bytes = field(repr=False)
    status: int | None = None
    code: str = ""

    @property
    def conversation(self) -> str | None:
        return self.named.get("conversation")


class Connector:
    """The calls by name of the endpoint. Each returns status and body."""

    def __init__(
        self, directory: Directory, login: Login, log: Log, throttle: Throttle, clock: Callable[[], datetime]
    ) -> None:
        self._directory = directory
        self._login = login
        self._log = log
        self._throttle = throttle
        self._clock = clock
        self._page: dict[str, int] = {}

    def create(self, call: Call) -> Answer:
        """Opens the private chat with a person. An Entra id only works if they have the app themselves."""
        app = self._caller(call)
        wish = parsed_activity(call.body)
        bot = wish.get("bot")
        if not isinstance(bot, dict) or bot.get("id") != app.mri:
            raise Refused(400, "BadSyntax", f"bot must name {app.mri}.")
        data = _object(wish.get("channelData", {}), "channelData")
        members = wish.get("members")
        if wish.get("isGroup") or not isinstance(members, list) or len(members) != 1:
            raise Refused(400, "BadSyntax", "members must name one user.")
        tenant = wish.get("tenantId") or _object(data.get("tenant", {}), "channelData.tenant").get("id")
        if tenant not in self._directory.tenants:
            raise Refused(400, "BadSyntax", f"tenantId {tenant!r} is missing or unknown.")
        known_as = str(_object(members[0], "members[0]").get("id"))
        user = self._directory.find(app, tenant, known_as)
        if user is None or known_as == user.upn:
            raise Refused(403, "BotNotInConversationRoster", "Invalid user identity in provided tenant.")
        if known_as == user.aad_id and not self._directory.is_installed(app, user):
            raise Refused(403, "ForbiddenOperationException", "The app is not installed in personal scope.")
        place = self._directory.personal(app, user)
        self._enter(app, place, reading=False)
        return 201, {"id": place.id}

    def send(self, call: Call) -> Answer:
        """Posts a message. In a channel it starts a new thread, unless the address names one."""
        app, place = self._admitted(call)
        thread, activity = self._thread(call, place), parsed_activity(call.body)
        self._accept(call, app, place, activity)
        message = self._log.add(place, thread, activity, app, self._audience(call, app, place, activity))
        return 201, {"id": message.id}

    def update(self, call: Call) -> Answer:
        """Replaces a message."""
        app, place = self._admitted(call)
        message = self._own(app, place, call.named["activity"])
        activity = parsed_activity(call.body)
        if message.only_for is not None and "recipient" in activity:
            raise Refused(400, "BadArgument", "A targeted message keeps its recipient when it is changed.")
        self._accept(call, app, place, activity)
        self._same_audience(call, message)
        message.edit(activity, self._clock())
        return 200, {"id": message.id}

    def member(self, call: Call) -> Answer:
        """Returns a member by MRI, object id or principal name."""
        app, place = self._admitted(call, reading=True)
        user = self._someone(app, place, call.named["member"])
        if user is None:
            raise Refused(404, "MemberNotFoundInConversation", "The member is not in the roster.")
        return 200, user.account(app) | {"name": user.name}

    def pagedmembers(self, call: Call) -> Answer:
        """Returns members in pages of 50 to 500. The default is 200."""
        app, place = self._admitted(call, reading=True)
        asked = call.query.get("pageSize", "200")
        if not asked.isdigit():
            raise Refused(400, "BadArgument", f"pageSize {asked!r}")
        token = call.query.get("continuationToken")
        if token is not None and token not in self._page:
            raise Refused(400, "BadArgument", "The continuation token is not valid.")
        start = self._page.get(token, 0) if token else 0
        end = start + min(max(int(asked), 50), 500)
        answer: Json = {"members": [user.account(app) for user in place.roster[start:end]]}
        if end < len(place.roster):
            answer["continuationToken"] = token = f"next{end}-{place.id}"
            self._page[token] = end
        return 200, answer

    def team(self, call: Call) -> Answer:
        """Returns the details of a team."""
        team = self._team(call)
        return 200, {"id": team.id, "name": team.name, "aadGroupId": team.aad_group_id}

    def channels(self, call: Call) -> Answer:
        """Returns the standard channels of a team. The first one has no name."""
        standard = (
            channel for channel in self._directory.channels(self._team(call)) if channel.members is None
        )
        return 200, {"conversations": [{"id": c.id, "name": c.name, "type": c.type} for c in standard]}

    def _team(self, call: Call) -> Team:
        _, place = self._admitted(call, reading=True)
        if place.channel is None or place.id != place.channel.team.id:
            raise Refused(400, "BadArgument", "This is not the id of a team.")
        return place.channel.team

    def _caller(self, call: Call) -> App:
        app = self._login.app(call.headers.get("Authorization"))
        kind = call.headers.get("Content-Type", "").partition(";")[0].strip()
        if call.method in ("POST", "PUT") and kind != "application/json":
            raise Refused(415, "UnsupportedMediaType", f"Content-Type {kind!r}")
        return app

    def _admitted(self, call: Call, *, reading: bool = False) -> tuple[App, Conversation]:
        app = self._caller(call)
        place = self._directory.conversation(app, call.named["conversation"])
        self._enter(app, place, reading=reading)
        return app, place

    def _enter(self, app: App, place: Conversation, *, reading: bool) -> None:
        self._throttle.take(app.id, place.tenant, place.id, reading=reading)
        self._directory.require_roster(app, place)

    def _thread(self, call: Call, place: Conversation) -> str | None:
        root = call.named["conversation"].partition(";messageid=")[2]
        return self._existing(place, root).thread if root else None

    def _existing(self, place: Conversation, message_id: str) -> Message:
        message = self._log.find(place, message_id)
        if message is None:
            raise Refused(404, "ActivityNotFoundInConversation", "No such message in this conversation.")
        return message

    def _own(self, app: App, place: Conversation, message_id: str) -> Message:
        message = self._existing(place, message_id)
        if message.by != app:
            raise Refused(403, "ForbiddenOperationException", "The message is not the bot's.")
        return message

    def _someone(self, app: App, place: Conversation, known_as: str) -> User | None:
        user = self._directory.find_in(app, place, known_as)
        return user if user in place.roster else None

    def _accept(self, call: Call, app: App, place: Conversation, activity: Json) -> None:
        require_message(activity)
        if not self._log.takes_pictures and list_pictures(activity):
            raise Refused(400, "Bad Argument", "The picture is not accepted.")

        def knows(known_as: str) -> bool:
            return known_as == app.mri or self._directory.find_in(app, place, known_as) is not None

        for problem in activity_violations(activity, place, app, knows):
            self._log.violation(f"{call.endpoint} {_name(place)}: {problem}")

    def _audience(self, call: Call, app: App, place: Conversation, activity: Json) -> User | None:
        """The only recipient of a targeted message; None for everybody."""
        if call.query.get("isTargetedActivity") != "true":
            return None
        recipient = activity.get("recipient")
        user = self._someone(app, place, str(recipient.get("id"))) if isinstance(recipient, dict) else None
        if place.channel is None or user is None:
            raise Refused(400, "BadArgument", "A targeted message is for one member of a channel.")
        return user

    @staticmethod
    def _same_audience(call: Call, message: Message) -> None:
        if (call.query.get("isTargetedActivity") == "true") != (message.only_for is not None):
            raise Refused(400, "BadArgument", "isTargetedActivity differs from how the message was sent.")


def _object(value: object, name: str) -> Json:
    if not isinstance(value, dict):
        raise Refused(400, "BadSyntax", f"{name} is not an object.")
    return value


def _name(place: Conversation) -> str:
    if place.user is not None:
        return f"to {place.user.name}"
    channel = place.channel
    return f"in {channel.team.name}/{channel.name or 'General'}" if isinstance(channel, Channel) else place.id
