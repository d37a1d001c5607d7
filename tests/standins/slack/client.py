"""Actions of people in Slack. Each sends the product the same request as Slack and shows the answer."""

import html
import json
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from typing import Any, Protocol, TypedDict, Unpack

from . import chat, payloads, views
from .composer import compose
from .delivery import FORM, JSON, Delivery, Forgery, Signed, form, post, signed
from .filling import Impossible, chosen, find, must_be_complete, state_of
from .shapes import Json
from .world import Channel, Message, Refused, User, View, World

COMMAND, INTERACTIVE, EVENT = "slash_commands", "interactive", "events_api"
BOTH_EVENTS = ("message", "app_mention")
"""What Slack sends about a mention in a channel. Their order varies, and sometimes one is missing."""


class How(TypedDict, total=False):
    """`alter` changes the payload before it is signed `at` a time, and `tamper` the signed request."""

    at: float
    alter: Callable[[Json], Json | None]
    tamper: Forgery
    headers: Mapping[str, str]


class Transport(Protocol):
    def deliver(self, kind: str, payload: Json, how: How) -> Delivery: ...


class OverHttp:
    """Sends signed requests to the product's address."""

    def __init__(self, world: World, url: str, patience: float) -> None:
        self._world, self._url, self._patience = world, url, patience

    def deliver(self, kind: str, payload: Json, how: How) -> Delivery:
        written = json.dumps(payload, separators=(",", ":")).replace("/", "\\/")  # Slack escapes slashes too
        if kind == EVENT:
            return self.send(written.encode(), JSON, how)
        return self.send(form(payload if kind == COMMAND else {"payload": written}), FORM, how)

    def send(self, body: bytes, content_type: str, how: How) -> Delivery:
        at, secret = how.get("at", self._world.clock()), self._world.app.signing_secret
        request = signed(secret, body, content_type, at, how.get("headers", {}))
        return self.post(how["tamper"](request) if "tamper" in how else request)

    def post(self, request: Signed) -> Delivery:
        return post(self._url, request, self._patience)


class Client:
    """The people of one workspace. Each method returns the product's answer as a Delivery."""

    def __init__(self, world: World, team: str, transport: Transport, actions_url: str) -> None:
        self._world, self._transport, self._actions = world, transport, actions_url
        self._workspace = world.workspaces[team]

    def command(
        self,
        user: str,
        word: str,
        text: str = "",
        *,
        channel: str | None = None,
        raw: bool = False,
        **how: Unpack[How],
    ) -> Delivery:
        """Types a command, by default in private. @name and #name become ids, unless it is `raw`."""
        person = self._person(user)
        with self._world.lock:
            home, here = person.team, self._workspace
            if home != here.id and here.id not in self._world.workspaces_of(person, here):
                raise Impossible(f"{user} is of another workspace, where the command does not exist")
            conversation = self._in(channel, user)
            url = self._world.response_url(self._workspace.id, conversation.id, user, None)
            said = text if raw else self._escaped(text)
            at = self._world, self._workspace, person, conversation.id
            fields = payloads.command(*at, word, said, self._actions + url)
        delivery = self._deliver(COMMAND, fields, how)
        if delivery.ok and delivery.body.strip() and _genuine(how):
            self._show_answer(delivery, url)
        return delivery

    def press(
        self, user: str, shown: Message | View, what: str, *, action_ts: str | None = None, **how: Unpack[How]
    ) -> Delivery:
        """Presses a button or chooses from a menu, by action id or label, in something that they see."""
        person = self._person(user)
        with self._world.lock:
            self._must_see(person, shown)
            block, element = find(shown.blocks, what)
            picked = {} if element["type"] == "button" else chosen(element, what)
            given = {element["action_id"]: what} if element["type"] == "static_select" else {}
            state = state_of(shown.blocks, given, shown.state if isinstance(shown, View) else {})
            if isinstance(shown, View):
                shown.state, url = state, ""
            else:
                url = self._actions + self._world.response_url(
                    self._workspace.id, shown.channel, person.id, shown
                )
            acted = payloads.action(block, element, picked, action_ts or self._world.new_ts())
            payload = payloads.block_actions(self._world, self._workspace, person, shown, acted, state, url)
        return self._deliver(INTERACTIVE, payload, how)

    def shortcut(
        self, user: str, message: Message, callback_id: str = "put_to_vote", **how: Unpack[How]
    ) -> Delivery:
        """Chooses a shortcut of the app in the menu of any message that this person sees."""
        person = self._person(user)
        with self._world.lock:
            self._must_see(person, message)
            url = self._world.response_url(self._workspace.id, message.channel, user, None)
            at = self._world, self._workspace, person, message
            payload = payloads.message_action(*at, callback_id, self._actions + url)
        return self._deliver(INTERACTIVE, payload, how)

    def submit(self, user: str, values: dict[str, Any] | None = None, **how: Unpack[How]) -> Delivery:
        """Fills in the open modal, by block id, action id or label, and submits it."""
        person = self._person(user)
        with self._world.lock:
            front = self._front(user)
            if "submit" not in front.content:
                raise Impossible("this modal has nothing to submit with")
            front.state = state_of(front.blocks, values or {}, front.state)
            must_be_complete(front.blocks, front.state)
            payload = payloads.submission(self._world, self._workspace, person, front)
        delivery = self._deliver(INTERACTIVE, payload, how)
        if delivery.ok and _genuine(how):
            with self._world.lock:
                views.submitted(self._world, front, delivery.json if delivery.body.strip() else None)
        return delivery

    def close(self, user: str) -> None:
        """Closes the open modal. The product gets no event."""
        with self._world.lock:
            self._world.stack(self._workspace.id, user).remove(self._front(user))

    def reload(self, user: str) -> None:
        """Starts Slack again. It keeps neither modals nor ephemeral messages."""
        with self._world.lock:
            self._world.stack(self._workspace.id, user).clear()
            for message in self._world.ephemerals(self._workspace.id, user):
                message.deleted = True

    def open_home(self, user: str, **how: Unpack[How]) -> Delivery:
        self._person(user)
        with self._world.lock:
            dm, home = self._in(None, user), self._world.homes.get((self._workspace.id, user))
            event: Json = {"type": "app_home_opened", "user": user, "channel": dm.id, "tab": "home"}
            if home is not None:
                event["view"] = views.as_json(self._world, home)
        return self.event(event, **how)

    def mention(
        self,
        user: str,
        channel: str,
        text: str,
        *,
        thread: Message | None = None,
        attachments: Sequence[Json] = (),
        files: Sequence[Json] = (),
        events: Sequence[str] = BOTH_EVENTS,
        **how: Unpack[How],
    ) -> Delivery:
        """Posts a message that begins with a mention of the bot."""
        content = _write_content(f"<@{self._workspace.bot_user}> {text}", attachments, files)
        return self._send_new(self._post(user, self._in(channel, user), content, thread), events, how)

    def say(
        self,
        user: str,
        text: str,
        *,
        attachments: Sequence[Json] = (),
        files: Sequence[Json] = (),
        **how: Unpack[How],
    ) -> Delivery:
        """Writes to the bot in the private conversation."""
        message = self._post(user, self._in(None, user), _write_content(text, attachments, files), None)
        return self._send_new(message, BOTH_EVENTS, how)

    def talk(
        self,
        user: str,
        channel: str,
        text: str,
        *,
        thread: Message | None = None,
        attachments: Sequence[Json] = (),
        files: Sequence[Json] = (),
        events: Sequence[str] = BOTH_EVENTS,
        **how: Unpack[How],
    ) -> tuple[Message, Delivery]:
        """Writes in a channel or thread. Slack sends those of the `events` that apply."""
        message = self._post(user, self._in(channel, user), _write_content(text, attachments, files), thread)
        return message, self._send_new(message, events, how)

    def invite_bot(self, user: str, channel: str, **how: Unpack[How]) -> Delivery:
        """Types /invite in a channel without the bot."""
        here, bot = self._in(channel, user), self._workspace.bot_user
        return self.joins(bot, here.id, inviter=user, **how)

    def joins(self, user: str, channel: str, inviter: str = "", **how: Unpack[How]) -> Delivery:
        """Adds somebody to a channel with the bot, or the bot itself."""
        here = self._workspace.channels[channel]
        with self._world.lock:
            here.members.add(user)
        event: Json = {"type": "member_joined_channel", "user": user, "channel": channel}
        event |= {"channel_type": "C" if here.kind == "public" else "G", "team": self._workspace.id}
        return self.event(event | ({"inviter": inviter} if inviter else {}), **how)

    def leaves(self, user: str, channel: str, **how: Unpack[How]) -> Delivery:
        """Removes somebody from a channel with the bot. The bot itself gets another event."""
        here = self._workspace.channels[channel]
        with self._world.lock:
            here.members.remove(user)
        is_public = here.kind == "public"
        if user == self._workspace.bot_user:
            return self.event(
                {"type": "channel_left" if is_public else "group_left", "channel": channel}, **how
            )
        event: Json = {"type": "member_left_channel", "user": user, "channel": channel}
        return self.event(
            event | {"channel_type": "C" if is_public else "G", "team": self._workspace.id}, **how
        )

    def set_deactivated(self, user: str, *, is_deactivated: bool = True, **how: Unpack[How]) -> Delivery:
        """Deactivates or reactivates an account. Slack keeps it, and sends an event."""
        with self._world.lock:
            person = self._workspace.users[user]
            person.deleted = is_deactivated
        profile = {"id": user, "team_id": person.team, "name": person.name, "deleted": is_deactivated}
        return self.event({"type": "user_change", "user": profile, "cache_ts": 1}, **how)

    def share(self, channel: str, new_id: str, **how: Unpack[How]) -> Delivery:
        """Shares a private channel with another company, which changes its id."""
        with self._world.lock:
            self._world.rename_channel(self._workspace, channel, new_id)
        ids = {"old_channel_id": channel, "new_channel_id": new_id}
        return self.event({"type": "channel_id_changed", **ids}, **how)

    def join_enterprise(self, enterprise: str, **how: Unpack[How]) -> Delivery:
        """Moves the workspace to an enterprise, which gives its people other ids."""
        with self._world.lock:
            self._world.join_enterprise(self._workspace, enterprise)
        return self.event({"type": "grid_migration_finished", "enterprise_id": enterprise}, **how)

    def rewrite(
        self,
        message: Message,
        text: str,
        *,
        attachments: Sequence[Json] = (),
        events: Sequence[str] = BOTH_EVENTS,
        **how: Unpack[How],
    ) -> Delivery:
        """Edits their own message. If it mentions the bot in a channel, that event comes again too."""
        edited = {"edited": {"user": message.author, "ts": self._world.new_ts()}}
        change = self._edit(message, {"blocks": []} | _write_content(text, attachments, ()) | edited)
        return self._send_events(message, change, events, how)

    def remove_file(self, message: Message, file_id: str, **how: Unpack[How]) -> Delivery:
        """Deletes a file of their own message. A tombstone takes its place, and the text stays."""
        if file_id in self._world.files:
            self._world.files[file_id].deleted = True
        tombstone = {"id": file_id, "mode": "tombstone"}
        files = [tombstone if file["id"] == file_id else file for file in message.content["files"]]
        return self._send_events(message, self._edit(message, {"files": files}), ("message",), how)

    def erase(self, message: Message, **how: Unpack[How]) -> Delivery:
        """Deletes their own message."""
        before = self._event_of(message)
        with self._world.lock:
            self._world.delete(message)
        gone = {"deleted_ts": message.ts, "previous_message": before}
        return self._send_events(message, self._build_change("message_deleted", gone), ("message",), how)

    def event(
        self, event: Json, event_id: str | None = None, retry_num: int | None = None, **how: Unpack[How]
    ) -> Delivery:
        """Sends any event. A retry has Slack's headers for it, and the event_id of the first attempt."""
        with self._world.lock:
            payload = payloads.event(self._world, self._workspace, event, event_id)
        if retry_num is not None:
            retry = {"x-slack-retry-num": str(retry_num), "x-slack-retry-reason": "http_timeout"}
            how = {**how, "headers": {**retry, **how.get("headers", {})}}
        return self._deliver(EVENT, payload, how)

    def send(self, body: bytes, content_type: str = FORM, **how: Unpack[How]) -> Delivery:
        """Sends any bytes with a valid signature, over HTTP, even if Slack would never send them."""
        assert isinstance(self._transport, OverHttp)
        return self._transport.send(body, content_type, how)

    def resend(self, delivery: Delivery) -> Delivery:
        """Sends the same signed bytes again, over HTTP. Nobody sees the answer."""
        assert isinstance(self._transport, OverHttp)
        assert delivery.sent
        return self._transport.post(delivery.sent)

    def _deliver(self, kind: str, payload: Json, how: How) -> Delivery:
        if "alter" in how:
            payload = how["alter"](payload) or payload
        return self._transport.deliver(kind, payload, how)

    def _person(self, user: str) -> User:
        person = self._workspace.users.get(user)
        if person is None or person.deleted:
            raise Impossible(f"there is no {user} in {self._workspace.id}")
        return person

    def _in(self, channel: str | None, user: str) -> Channel:
        if channel is None:
            return self._world.dm(self._workspace, user)
        here = self._workspace.channels[channel]
        if user not in here.members:
            raise Impossible(f"{user} is not in {channel}")
        return here

    def _must_see(self, person: User, shown: Message | View) -> None:
        if isinstance(shown, View):
            mine = [*self._world.stack(shown.team, person.id), self._world.homes.get((shown.team, person.id))]
            visible = shown in mine
        else:
            members = self._workspace.channels[shown.channel].members
            visible = shown.ephemeral_to in ("", person.id) and person.id in members and not shown.deleted
        if not visible:
            raise Impossible(f"{person.id} does not see this")

    def _front(self, user: str) -> View:
        stack = self._world.stack(self._workspace.id, user)
        if not stack:
            raise Impossible(f"{user} has no open modal")
        return stack[-1]

    def _escaped(self, text: str) -> str:
        """Like `should_escape`: entities, and people and channels as ids. Channels have no name."""
        text = html.escape(text, quote=False)
        people = {f"@{user.name}": f"<@{user.id}|{user.name}>" for user in self._workspace.users.values()}
        public = [channel for channel in self._workspace.channels.values() if channel.kind == "public"]
        places = {f"#{channel.name}": f"<#{channel.id}|>" for channel in public}
        for typed, token in sorted((people | places).items(), reverse=True):
            text = text.replace(typed, token)
        return text

    def _post(self, user: str, channel: Channel, content: Json, thread: Message | None) -> Message:
        content = content | ({"thread_ts": thread.ts} if thread else {})
        with self._world.lock:
            message = Message(self._workspace.id, channel.id, self._world.new_ts(), user, content)
            return self._world.post(message)

    def _edit(self, message: Message, content: Json) -> Json:
        """Changes a message, and returns the event about that."""
        before = self._event_of(message)
        with self._world.lock:
            self._world.edit(message, message.content | content)
        versions = {"message": self._event_of(message), "previous_message": before}
        return self._build_change("message_changed", versions)

    def _event_of(self, message: Message) -> Json:
        with self._world.lock:
            return payloads.said(self._world, self._workspace, self._person(message.author), message)

    def _build_change(self, subtype: str, what: Json) -> Json:
        return {"type": "message", "subtype": subtype, "hidden": True, "ts": self._world.new_ts(), **what}

    def _send_new(self, message: Message, events: Sequence[str], how: How) -> Delivery:
        return self._send_events(message, self._event_of(message), events, how)

    def _send_events(self, message: Message, event: Json, kinds: Sequence[str], how: How) -> Delivery:
        """Sends the `message` event and the mention, if there is one. A failure is returned first."""
        channel = self._workspace.channels[message.channel]
        events = {"message": payloads.placed(channel, event)}
        if channel.kind != "im" and f"<@{self._workspace.bot_user}>" in message.text:
            author = self._person(message.author)
            events["app_mention"] = payloads.mentioned(self._world, self._workspace, author, message)
            if not payloads.is_granted(self._world, self._workspace, channel.history_scope):
                del events["message"]
        deliveries = [self.event(events[kind], **how) for kind in kinds if kind in events]
        return next((delivery for delivery in deliveries if not delivery.ok), deliveries[-1])

    def _show_answer(self, delivery: Delivery, url: str) -> None:
        """Shows the HTTP answer to a command. If Slack refuses it, that is a violation."""
        body = delivery.json if isinstance(delivery.json, dict) else {"text": delivery.text}
        with self._world.lock, suppress(Refused):
            chat.answer(self._world, self._world.response_urls[url], body, "command response")


def _write_content(text: str, attachments: Sequence[Json], files: Sequence[Json]) -> Json:
    attached = {"attachments": list(attachments), "files": list(files)}
    return compose(text) | {name: parts for name, parts in attached.items() if parts}


def _genuine(how: How) -> bool:
    """Whether Slack, and therefore the person, sees the answer."""
    return "tamper" not in how and "at" not in how
