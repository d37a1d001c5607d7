"""Plays the part of Microsoft Teams: sends what people press and type, and receives the answers."""

from __future__ import annotations

import re
import secrets
from collections.abc import Callable, Mapping, Sequence
from datetime import datetime
from typing import Any, cast

import orjson

from adapters.chat.asgi import RequestRejected
from adapters.chat.lookup_cache import ProfileCache
from adapters.demo.cast import ChatPerson
from adapters.teams import DEFAULT_APP_NAME, TeamsConnection
from adapters.teams.api import Connector
from adapters.teams.handlers import Handlers
from adapters.teams.invokes import answer_invoke
from adapters.teams.messenger import TeamsMessenger
from adapters.teams.payloads import IncomingActivity, read_activity
from adapters.teams.reference import CHANNEL, PERSONAL, Reference
from adapters.teams.render import CARD_CONTENT_TYPE, render_view
from adapters.teams.spans import Audience
from adapters.text.prose import parse_runs
from bot.domain.prose import Run
from bot.phrases import Localizers
from bot.ports import Address
from bot.service.dispatch import Dispatch
from bot.views import Card

Payload = dict[str, Any]
CONNECTION = TeamsConnection("demo", "demo", "demo")
_IN_PLACE = {"replace_original": True}
ANSWER_SECONDS = 10.0
"""Seconds to wait for an answer that the bot sends after Teams has its 200."""


def read_markdown(text: str) -> Sequence[tuple[Run, bool]]:
    """The runs of a TextBlock, each with whether it is a mention."""
    pieces = enumerate(re.split(r"(?<!\\)</?at>", text))
    return [(run, at % 2 == 1) for at, piece in pieces for run in parse_runs(piece)]


def write_message(card: Card, address: Address, localizers: Localizers, now: datetime) -> Payload:
    """The Adaptive Card that Teams receives. People who have their own view of it are named in it."""
    is_private = address.person is not None or address.conversation.personal
    voters = tuple(user for *_, user in card.own.readers) if card.own and not is_private else None
    reader = Audience(
        address.zone,
        address.conversation.tenant,
        "" if is_private else DEFAULT_APP_NAME,
        voters,
        year=now.year,
    )
    return render_view(card, reader, localizers)


class _Connector(Connector):
    """Keeps the cards that the bot would send to Teams for one person."""

    def __init__(self, now: Callable[[], datetime]) -> None:
        nothing = cast("Any", None)  # it never reaches the network
        super().__init__(CONNECTION, nothing, nothing, now)
        self.note: Payload | None = None
        """a new message, or with `replace_original` the one that takes the place of the pressed one"""

    async def call(self, method: str, target: Reference, path: str, body: Payload | None = None) -> Payload:
        if body and "attachments" in body and (target.kind == PERSONAL or "isTargetedActivity" in path):
            self.note = {**body["attachments"][0]["content"], **(_IN_PLACE if method == "PUT" else {})}
        return {"id": "1"}


class TeamsPerson(ChatPerson):
    """Somebody who uses the bot in Teams, in one conversation."""

    async def press(
        self, dispatch: Dispatch, action: Payload, fields: Mapping[str, str], views: Sequence[Payload]
    ) -> tuple[Payload | None, list[Payload]]:
        """Presses a button. Returns the private answer and the open dialogs."""
        if not isinstance(action.get("data"), dict):
            raise RequestRejected(400, "nothing that Teams sends")
        data = {**action["data"], **fields}
        if action.get("type") == "Action.Execute":
            return await self._execute(dispatch, {**action, "data": data}), list(views)
        name = "task/submit" if views else "task/fetch"
        response, note = await self._invoke(dispatch, name, {"data": data})
        return note, [response["task"]["value"]["card"]["content"]] if response else []

    async def refresh(self, dispatch: Dispatch, card: Payload) -> Payload | None:
        """The person's own view of a card, for which Teams asks by itself. Without ids, it asks for all."""
        user = self.persona.session.identity.user
        if "refresh" not in card or user not in card["refresh"].get("userIds", [user]):
            return None
        return await self._execute(dispatch, card["refresh"]["action"], trigger="automatic")

    async def say(self, dispatch: Dispatch, text: str) -> tuple[Payload | None, list[Payload]]:
        """Writes to the bot. In a channel, people mention it."""
        mention = {"type": "mention", "text": f"<at>{DEFAULT_APP_NAME}</at>", "mentioned": {"id": "28:demo"}}
        line = text if self.personal else f"<at>{DEFAULT_APP_NAME}</at> {text}"
        arrival = self._arrive({"type": "message", "text": line}, () if self.personal else (mention,))
        handlers, connector = self._answer(dispatch)
        if reply := await handlers.answer_typed(arrival):
            await handlers.replies.send_reply(arrival, reply)
        return connector.note, []

    async def _execute(self, dispatch: Dispatch, action: Payload, trigger: str = "manual") -> Payload | None:
        value = {"action": action, "trigger": trigger}
        response, note = await self._invoke(dispatch, "adaptiveCard/action", value)
        return {**response["value"], **_IN_PLACE} if response["type"] == CARD_CONTENT_TYPE else note

    async def _invoke(self, dispatch: Dispatch, name: str, value: Payload) -> tuple[Payload, Payload | None]:
        """Returns the answer to an invoke, and the message that the bot has sent or edited for it."""
        handlers, connector = self._answer(dispatch)
        arrival = self._arrive({"type": "invoke", "name": name, "value": value, "replyToId": "1"})
        response: Payload = orjson.loads((await answer_invoke(arrival, handlers)).body)
        await handlers.replies.close(ANSWER_SECONDS)
        return response, connector.note

    def _answer(self, dispatch: Dispatch) -> tuple[Handlers, _Connector]:
        connector = _Connector(self.now)
        messengers = {CONNECTION.app_id: TeamsMessenger(connector, self.localizers, self.now)}
        return Handlers(dispatch, self.now, self.localizers, messengers, ProfileCache(self.now)), connector

    def _arrive(self, activity: Payload, mentions: Sequence[Payload] = ()) -> IncomingActivity:
        user, tenant = self.persona.session.identity.user, {"id": self.persona.tenant}
        client = {"type": "clientInfo", "timezone": self.persona.zone, "locale": self.persona.language}
        everywhere = {
            "id": secrets.token_hex(8),
            "timestamp": self.now().isoformat(),
            "from": {"id": f"29:{user}", "aadObjectId": user},
            "recipient": {"id": "28:demo"},
            "conversation": {"id": "19:demo", "conversationType": PERSONAL if self.personal else CHANNEL},
            "channelData": {"tenant": tenant},
            "entities": [client, *mentions],
        }
        return read_activity({**everywhere, **activity}, CONNECTION)
