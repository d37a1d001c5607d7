"""Runs activities through Microsoft's Bot Framework SDK. No other module imports it.

It takes most of a second to load, so that happens after the start, and ballots never need it. Microsoft has
archived the SDK. Our own code handles tokens, keys, credentials and sending, so that only this file depends
on it.
"""

from __future__ import annotations

import logging
from collections.abc import Mapping
from functools import partial

from botbuilder.core import ActivityHandler, BotAdapter, TurnContext
from botbuilder.schema import Activity, ActivityTypes, ConversationReference, ResourceResponse

from adapters.chat.asgi import HttpResponse
from adapters.chat.background import TEMPORARY_ERRORS
from adapters.teams.handlers import Handlers, find_step
from adapters.teams.payloads import Arrival, as_text
from adapters.teams.reference import Reference
from adapters.teams.replies import Replies
from bot.ports import Undelivered
from bot.requests import Reply

ARRIVAL = "plenary.arrival"
REPLY = "plenary.reply"
TARGET = "plenary.target"

log = logging.getLogger("plenary.teams")


class SdkTurns:
    """Runs a turn of the SDK for each activity."""

    def __init__(self, handlers: Handlers) -> None:
        self._adapter = _Adapter(handlers.replies)
        self._handler = _Handler(handlers)
        self._handlers = handlers

    async def process(self, arrival: Arrival) -> HttpResponse:
        """A message can be slow, because its answer waits for its files."""
        if arrival.type == ActivityTypes.message or arrival.is_edit:
            await self._handlers.run_in_time(arrival, partial(self._run_turn, arrival))
        else:
            await self._run_turn(arrival)
        return HttpResponse()

    async def _run_turn(self, arrival: Arrival) -> None:
        """An undelivered reply is only logged, because the request itself was successful."""
        turn = TurnContext(self._adapter, _make_sdk_activity(arrival))
        turn.turn_state[ARRIVAL] = arrival
        try:
            await self._adapter.run_pipeline(turn, self._handler.on_turn)
        except Undelivered as error:
            log.warning("a reply was not delivered: %s", type(error).__name__)


def _make_sdk_activity(arrival: Arrival) -> Activity:
    """Only passes on the fields that the SDK needs, because it fails on many others."""
    thread = arrival.thread
    fields = {
        "id": as_text(arrival.raw.get("id")),
        "type": arrival.type,
        "name": arrival.name,
        "action": arrival.raw.get("action") if isinstance(arrival.raw.get("action"), str) else None,
        "channelId": "msteams",
        "serviceUrl": thread.service_url,
        "from": {"id": arrival.identity.user},
        "recipient": {"id": thread.bot},
        "conversation": {"id": thread.conversation, "conversationType": thread.kind},
    }
    return parse_activity(fields)


def parse_activity(fields: Mapping[str, object]) -> Activity:
    return Activity().deserialize(fields)


class _Adapter(BotAdapter):  # type: ignore[misc]  # the SDK has no types
    """Sends the SDK's messages with our messenger."""

    def __init__(self, replies: Replies) -> None:
        super().__init__()
        self._replies = replies

    async def send_activities(
        self, context: TurnContext, activities: list[Activity]
    ) -> list[ResourceResponse]:
        arrival: Arrival = context.turn_state[ARRIVAL]
        reply: Reply = context.turn_state[REPLY]
        sent = []
        for activity in activities:
            target: Reference = context.turn_state.get(TARGET, arrival.thread)
            message = {
                "type": activity.type,
                "summary": activity.summary,
                "attachments": activity.attachments,
            }
            if activity.reply_to_id and target == arrival.thread:
                message["replyToId"] = activity.reply_to_id
            sent.append(ResourceResponse(id=await self._replies.deliver(arrival, reply, target, message)))
        return sent

    async def update_activity(self, context: TurnContext, activity: Activity) -> None:
        raise NotImplementedError("messages are edited by the messenger")

    async def delete_activity(self, context: TurnContext, reference: ConversationReference) -> None:
        raise NotImplementedError("messages are never deleted")


class _Handler(ActivityHandler):  # type: ignore[misc]  # the SDK has no types
    """Handles each kind of activity. Kinds without a method are ignored."""

    def __init__(self, handlers: Handlers) -> None:
        super().__init__()
        self._handlers = handlers

    async def on_message_activity(self, turn_context: TurnContext) -> None:
        arrival: Arrival = turn_context.turn_state[ARRIVAL]
        if arrival.by_bot:
            return
        if arrival.data is not None:
            pressed = await self._handlers.answer_press(arrival, arrival.data)
            await self._handlers.replies.settle(arrival, find_step(arrival, arrival.data), pressed)
            await self._say(turn_context, pressed)
        elif (reply := await self._handlers.answer_typed(arrival)) is not None:
            await self._say(turn_context, reply)

    async def on_message_update_activity(self, turn_context: TurnContext) -> None:
        arrival: Arrival = turn_context.turn_state[ARRIVAL]
        if arrival.is_edit:
            await self.on_message_activity(turn_context)
        elif arrival.is_undeletion and not arrival.by_bot:
            await self._handlers.note_undeletion(arrival)

    async def on_message_delete_activity(self, turn_context: TurnContext) -> None:
        arrival: Arrival = turn_context.turn_state[ARRIVAL]
        if not arrival.by_bot:
            await self._handlers.note_deletion(arrival)

    async def on_installation_update(self, turn_context: TurnContext) -> None:
        await self._welcome(turn_context)

    async def on_conversation_update_activity(self, turn_context: TurnContext) -> None:
        await self._handlers.note_update(turn_context.turn_state[ARRIVAL])
        await self._welcome(turn_context)

    async def _welcome(self, turn: TurnContext) -> None:
        arrival: Arrival = turn.turn_state[ARRIVAL]
        if arrival.is_removal:
            await self._handlers.note_removal(arrival)
        reply = await self._handlers.answer_installation(arrival) if arrival.is_installation else None
        if reply is not None:
            await self._say(turn, reply)

    async def _say(self, turn: TurnContext, reply: Reply) -> None:
        arrival: Arrival = turn.turn_state[ARRIVAL]
        replies = self._handlers.replies
        try:
            messages = await replies.address_reply(arrival, reply)
        except TEMPORARY_ERRORS:
            replies.run_later(replies.say(arrival, reply))
            return
        turn.turn_state[REPLY] = reply
        for target, message in messages:
            turn.turn_state[TARGET] = target
            activity = Activity(type=ActivityTypes.message, summary=message["summary"])
            activity.attachments = message["attachments"]
            await turn.send_activity(activity)
