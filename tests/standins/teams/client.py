"""Actions of people in Teams, as HTTP requests to the bot's endpoint."""

import http.client
import json
import uuid
from collections.abc import Callable, Mapping
from datetime import datetime, timedelta
from typing import TypedDict, Unpack
from urllib.parse import urlsplit

from tests.rigs.waiting import PATIENCE

from .activities import invoke_violations
from .answers import Answer, Dialog
from .cards import REFRESHERS
from .keys import KeyServer
from .messages import Log, Message
from .people import App, Channel, Conversation, Directory, Json, Team, User
from .reading import Button, button, filled
from .shapes import Shapes, drop_channel_files, overridden, stamp

GIVES_UP = timedelta(seconds=15)  # the time-out of Teams; here it is `PATIENCE`, for slow machines


class How(TypedDict, total=False):
    """Differences between a request and the usual one."""

    activity: Json  # merged into the usual activity; shapes.ABSENT removes a field
    timestamp: datetime  # the time of the press


class Client:
    """Sends the activities of people to one bot. Each method returns the bot's answer."""

    def __init__(
        self,
        base_url: str,
        app: App,
        directory: Directory,
        keys: KeyServer,
        log: Log,
        service_url: str,
        clock: Callable[[], datetime],
    ) -> None:
        self._url = f"{base_url.rstrip('/')}/api/messages"
        self._app = app
        self._directory = directory
        self._keys = keys
        self._log = log
        self._clock = clock
        self.shapes = Shapes(app, log, service_url)

    def install(
        self, where: User | Team | Channel, by: User | None = None, **how: Unpack[How]
    ) -> list[Answer]:
        """Installs the app for a person or in a team, with an installationUpdate and a conversationUpdate."""
        return self._changed(where, by, how, added=True)

    def uninstall(
        self, where: User | Team | Channel, by: User | None = None, **how: Unpack[How]
    ) -> list[Answer]:
        """Removes the app."""
        return self._changed(where, by, how, added=False)

    def _changed(
        self, where: User | Team | Channel, by: User | None, how: How, *, added: bool
    ) -> list[Answer]:
        scope = where.team if isinstance(where, Channel) and where.members is None else where
        (self._directory.install if added else self._directory.uninstall)(self._app, scope)
        members: list[Json] = [{"id": self._app.mri}]
        if isinstance(where, User):
            user, selected = where, self._directory.personal(self._app, where)
            about = selected
            members.append({"id": where.mri(self._app), "aadObjectId": where.aad_id})
        else:
            channel = where.general if isinstance(where, Team) else where
            user = by or channel.team.members[0]
            selected = self._place(channel)
            about = self._place(channel.team.general) if channel.members is None else selected
        now = self._clock()
        told = [self.shapes.installed(user, selected, now, "add" if added else "remove")]
        if added or selected.channel is not None:
            told.append(
                self.shapes.members_changed(user, about, now, members, added=added, selected=selected)
            )
        return [self.deliver(activity, **how) for activity in told]

    def joins(self, user: User, team: Team, **how: Unpack[How]) -> Answer:
        """Adds somebody to a team that has the app."""
        team.members.append(user)
        return self._report_member(user, team, how, added=True)

    def leaves(self, user: User, team: Team, **how: Unpack[How]) -> Answer:
        team.members.remove(user)
        return self._report_member(user, team, how, added=False)

    def _report_member(self, user: User, team: Team, how: How, *, added: bool) -> Answer:
        members: list[Json] = [{"id": user.mri(self._app), "aadObjectId": user.aad_id}]
        activity = self.shapes.members_changed(user, self._place(team), self._clock(), members, added=added)
        return self.deliver(activity, **how)

    def rename(self, user: User, channel: Channel, name: str) -> Answer:
        renamed = self._directory.rename_channel(channel, name)
        return self.deliver(self.shapes.renamed(user, self._place(channel.team), renamed, self._clock()))

    def message(
        self, user: User, text: str, *, mentioning: tuple[User, ...] = (), **how: Unpack[How]
    ) -> Answer:
        """Types in the private chat with the bot. `@Name` mentions the given people."""
        place = self._directory.personal(self._app, user)
        self._directory.require_roster(self._app, place)
        return self._say(user, place, text, None, mentioning, how)

    def mention(
        self,
        user: User,
        channel: Channel | Team,
        text: str,
        *,
        thread: Message | None = None,
        mentioning: tuple[User, ...] = (),
        **how: Unpack[How],
    ) -> Answer:
        """Mentions the bot in a channel, in a new thread or in an existing one."""
        place = self._place(channel)
        self._directory.require_roster(self._app, place)
        if user not in place.roster:
            raise LookupError(f"{user.name} is not in the team")
        return self._say(user, place, text, thread.thread if thread else None, mentioning, how)

    def talk(
        self,
        user: User,
        channel: Channel | Team,
        text: str,
        *,
        thread: Message | None = None,
        mentioning: tuple[User, ...] = (),
        **how: Unpack[How],
    ) -> Answer:
        """Writes in a channel without mentioning the bot. The bot only gets this if the team has agreed."""
        place = self._place(channel)
        assert place.channel
        if not self._directory.hears(self._app, place.channel.team):
            raise LookupError("the bot is not told of what does not name it")
        return self._say(user, place, text, thread.thread if thread else None, mentioning, how, to_bot=False)

    def edit(self, typed: Answer, text: str, **how: Unpack[How]) -> Answer:
        """Replaces the text of the message that got this answer."""
        now = how.get("timestamp") or self._clock()
        return self.deliver(self.shapes.edited(typed.activity, text, now), **how)

    def erase(self, typed: Answer, **how: Unpack[How]) -> Answer:
        """Deletes the message that got this answer."""
        now = how.get("timestamp") or self._clock()
        return self.deliver(self.shapes.erased(typed.activity, now), **how)

    def undelete(self, typed: Answer, **how: Unpack[How]) -> Answer:
        """Presses *Undo* on the deleted message that got this answer."""
        now = how.get("timestamp") or self._clock()
        return self.deliver(self.shapes.undeleted(typed.activity, now), **how)

    def _say(
        self,
        user: User,
        place: Conversation,
        text: str,
        thread: str | None,
        mentioning: tuple[User, ...],
        how: How,
        *,
        to_bot: bool = True,
    ) -> Answer:
        activity = self.shapes.message(
            user, place, text, self._clock(), thread=thread, mentioning=mentioning, to_bot=to_bot
        )
        self._log.add(place, thread, activity, user, message_id=activity["id"])
        return self.deliver(activity, **how)

    def press(
        self,
        user: User,
        message: Message,
        which: str | int,
        inputs: Mapping[str, object] | None = None,
        **how: Unpack[How],
    ) -> Answer:
        """Presses an Action.Execute. The card in the answer replaces the message for this person."""
        pressed = self._button(user, message, which)
        if pressed.action["type"] != "Action.Execute":
            raise LookupError(f"{which!r} is an {pressed.action['type']}: submit or fetch_dialog")
        return self._execute(user, message, pressed.action, filled(pressed, inputs), "manual", how)

    def reload(self, user: User) -> None:
        """Starts Teams again. It does not keep the cards that came in the answers to presses."""
        for message in self._log.all():
            message.reload(user)

    def refresh(self, user: User, message: Message, *, by_hand: bool = False, **how: Unpack[How]) -> Answer:
        """Refreshes a card like Teams does for everybody named in it, or like any person by hand.

        If a card names nobody, it is refreshed for all members of a conversation with at most sixty.
        """
        refresh = message.card["refresh"]
        there = [one.mri(self._app) for one in message.place.roster]
        named = refresh.get("userIds", there if len(there) <= REFRESHERS else [])
        if not by_hand and user.mri(self._app) not in named:
            raise LookupError(f"the card is not refreshed for {user.name}")
        action, trigger = refresh["action"], "manual" if by_hand else "automatic"
        return self._execute(user, message, action, action.get("data") or {}, trigger, how)

    def _execute(
        self, user: User, message: Message, action: Json, data: Json, trigger: str, how: How
    ) -> Answer:
        kept = {key: action[key] for key in ("type", "id", "title", "verb") if key in action}
        value = {"action": kept | {"data": data}, "trigger": trigger}
        answer = self._invoke(user, message, "adaptiveCard/action", value, how)
        if trigger == "automatic" and answer.error:
            self._log.violation("a refresh got an error, so the card says “Something went wrong”")
        if answer.card is not None:
            message.show(user, answer.card)
        return answer

    def submit(
        self,
        user: User,
        message: Message,
        which: str | int,
        inputs: Mapping[str, object] | None = None,
        **how: Unpack[How],
    ) -> Answer:
        """Presses an Action.Submit, or the fallback of an Action.Execute like an old client."""
        pressed = self._button(user, message, which)
        if pressed.action["type"] == "Action.Execute":
            pressed = Button(pressed.action["fallback"], pressed.inputs)
        if pressed.action["type"] != "Action.Submit":
            raise LookupError(f"{which!r} is an {pressed.action['type']}")
        data = filled(pressed, inputs)
        if isinstance(message.by, User):  # pasted from the message extension
            return self._extend(user, message.place, message, "onCardButtonClicked", data, how)
        now = how.get("timestamp") or self._clock()
        return self.deliver(self.shapes.submitted(user, message, data, now), **how)

    def fetch_dialog(self, user: User, message: Message, which: str | int, **how: Unpack[How]) -> Dialog:
        """Presses a button that opens a dialog."""
        pressed = self._button(user, message, which)
        data = pressed.action.get("data") or {}
        if (data.get("msteams") or {}).get("type") != "task/fetch":
            raise LookupError(f"{which!r} opens no dialog")
        value = {"data": filled(pressed, None), "context": {"theme": "default"}}
        if isinstance(message.by, User):
            return Dialog(user, message, self._extend(user, message.place, message, "fetchTask", value, how))
        return Dialog(user, message, self._invoke(user, message, "task/fetch", value, how))

    def submit_dialog(
        self,
        user: User,
        dialog: Dialog,
        inputs: Mapping[str, object] | None = None,
        *,
        which: str | int = 0,
        **how: Unpack[How],
    ) -> Dialog:
        """Fills in a dialog and presses a button, by default the first."""
        value = {"data": filled(button(dialog.card, which), inputs), "context": {"theme": "default"}}
        answer = self._invoke(user, dialog.shown, "task/submit", value, how)
        return Dialog(user, dialog.shown, answer)

    def open_action(
        self, user: User, message: Message, command: str = "putvote", **how: Unpack[How]
    ) -> Dialog:
        """Chooses an action of the message extension in the menu of any message."""
        value = {
            "commandId": command,
            "commandContext": "message",
            "requestId": uuid.uuid4().hex,
            "messagePayload": self.shapes.payload(message),
            "context": {"theme": "default"},
        }
        return Dialog(user, message, self._extend(user, message.place, message, "fetchTask", value, how))

    def submit_action(
        self,
        user: User,
        dialog: Dialog,
        inputs: Mapping[str, object] | None = None,
        *,
        which: str | int = 0,
        **how: Unpack[How],
    ) -> Dialog:
        """Fills in the dialog of an action. One that asks for it first adds the app to the conversation."""
        data, place = filled(button(dialog.card, which), inputs), dialog.shown.place
        if (data.get("msteams") or {}).get("justInTimeInstall"):
            assert place.channel
            self._directory.install(self._app, place.channel.team)
        value = {"commandId": "putvote", "commandContext": "message", "context": {"theme": "default"}}
        value |= {"data": data}
        answer = self._extend(user, place, dialog.shown, "submitAction", value, how)
        return Dialog(user, dialog.shown, answer)

    def search(self, user: User, channel: Channel | Team, text: str, **how: Unpack[How]) -> Answer:
        """Searches in the message extension. Without a text it asks for `initialRun`."""
        place = self._place(channel)
        typed = {"name": "search", "value": text} if text else {"name": "initialRun", "value": "true"}
        value = {"commandId": "findvote", "parameters": [typed], "queryOptions": {"skip": 0, "count": 25}}
        return self._extend(user, place, None, "query", value, how)

    def paste(self, user: User, channel: Channel | Team, found: Answer) -> Message:
        """Sends the first card that the search has found, as the person's own message."""
        place = self._place(channel)
        one = found.json["composeExtension"]["attachments"][0]
        activity = {"attachments": [{name: one[name] for name in ("contentType", "content")}]}
        assert place.channel
        self._directory.install(self._app, place.channel.team)  # its buttons bring the bot along
        return self._log.add(place, None, activity, user)

    def _extend(
        self,
        user: User,
        place: Conversation,
        message: Message | None,
        name: str,
        value: Json,
        how: How,
    ) -> Answer:
        thread = message.thread if message else None
        answer = self.deliver(self.shapes.extend(user, place, thread, name, value, self._clock()), **how)
        return self._checked(place, f"composeExtension/{name}", answer)

    def resend(self, answer: Answer, *, new_id: bool = True) -> Answer:
        """Repeats a press whose answer came too late, with a new id and a later time."""
        again = dict(answer.activity)
        if new_id:
            again["id"] = f"f:{uuid.uuid4()}" if again["type"] == "invoke" else self._log.new_id()
            again["timestamp"] = stamp(datetime.fromisoformat(again["timestamp"]) + GIVES_UP)
        return self.deliver(again)

    def deliver(self, usual: Json, /, **how: Unpack[How]) -> Answer:
        """Sends an activity with a valid token. Without an answer the status is 504."""
        if "timestamp" in how:
            usual = usual | {"timestamp": stamp(how["timestamp"])}
        activity = drop_channel_files(overridden(usual, how.get("activity")))
        answer = self._post(activity)
        if answer.status in (500, 501, 504):
            self._log.violation(f"the bot answered {answer.status} to {activity.get('type')}")
        return answer

    def _post(self, activity: Json) -> Answer:
        headers = {
            "Content-Type": "application/json; charset=utf-8",
            "User-Agent": "Microsoft-SkypeBotApi (Microsoft-BotFramework/3.0)",
            "Authorization": f"Bearer {self._keys.token(self._app, self.shapes.service_url)}",
        }
        body = json.dumps(activity, ensure_ascii=False).encode("utf-8", "surrogatepass")
        address = urlsplit(self._url)
        connection = http.client.HTTPConnection(address.netloc, timeout=PATIENCE)
        try:
            connection.request("POST", address.path, body, headers)
            port = connection.sock.getsockname()[1]
            response = connection.getresponse()
            return Answer(response.status, dict(response.getheaders()), response.read(), activity, port)
        except TimeoutError:
            return Answer(504, {}, b"", activity)
        finally:
            connection.close()

    def _invoke(self, user: User, message: Message, name: str, value: Json, how: How) -> Answer:
        now = how.get("timestamp") or self._clock()
        answer = self.deliver(self.shapes.invoke(user, message, name, value, now), **how)
        return self._checked(message.place, name, answer)

    def _checked(self, place: Conversation, name: str, answer: Answer) -> Answer:
        """The answer to an invoke; what is wrong with it is noted."""

        def knows(known_as: str) -> bool:
            return self._directory.find_in(self._app, place, known_as) is not None

        try:
            body = answer.json
        except ValueError:
            body = None
        for problem in invoke_violations(name, answer.status, body, knows):
            self._log.violation(problem)
        return answer

    def _button(self, user: User, message: Message, which: str | int) -> Button:
        if user not in message.place.roster or message.only_for not in (None, user):
            raise LookupError(f"{user.name} does not see the message")
        return button(message.seen_by(user), which)

    def _place(self, channel: Channel | Team) -> Conversation:
        """A team has the id of its General channel."""
        return self._directory.conversation(self._app, channel.id)
