"""The Bolt app. Every verified payload passes through its listeners, from HTTP and from Socket Mode."""

from __future__ import annotations

import re
from collections.abc import Callable
from dataclasses import dataclass
from typing import TypeVar

from slack_bolt.async_app import AsyncAck, AsyncApp, AsyncBoltRequest
from slack_bolt.authorization import AuthorizeResult
from slack_sdk.web.async_client import AsyncWebClient

from adapters.chat.asgi import JSON_HEADERS, HttpResponse, RequestRejected, is_deeper_than
from adapters.chat.json_fields import value_at
from adapters.chat.rate_limits import RateLimits
from adapters.slack import SlackConnection, events, payloads
from adapters.slack.acts import Act
from adapters.slack.api import get_quiet_logger
from adapters.slack.button_data import ACTION
from adapters.slack.fields import DEEPEST, epoch_at, identifier_at
from adapters.slack.folding import UNFOLD, unfold_modal
from adapters.slack.gate import Payload
from adapters.slack.handlers import Handlers
from adapters.slack.people import SLACK_ITSELF
from adapters.slack.workspace import Workspace
from bot.ports import Overloaded

A = TypeVar("A", bound=Act)

OURS = re.compile(f"^{ACTION}")
ANY = re.compile("")
CLOSED = re.compile("^(channel|group)_(archive|deleted|left)$")
"""The events after which we cannot write in a public or private channel."""
BUSY_SECONDS = 1.0


class Listeners:
    """Each listener reads its payload, lets a handler store the result, and only then acknowledges."""

    def __init__(self, handlers: Handlers, limits: RateLimits) -> None:
        self._handlers = handlers
        self._limits = limits
        self._app = app = _create_app()
        # Bolt tries the listeners in this order and each try takes time, so the most frequent come first.
        app.action(OURS)(self._on_press)
        app.event("message")(self._on_message)
        app.command(ANY)(self._on_command)  # each workspace may have its own name for it
        app.view(ANY)(self._on_submission)  # the modals of version 0.1.0 have no callback id
        app.action(UNFOLD)(self._on_unfold)
        app.message_shortcut(payloads.PUT_TO_VOTE)(self._on_put_to_vote)
        app.message_shortcut(payloads.POST_AS_UPDATE)(self._on_post_as_update)
        app.event("app_home_opened")(self._on_home_opened)
        app.event("app_mention")(self._on_mention)
        app.event("member_joined_channel")(self._on_join)
        app.event("member_left_channel")(self._on_leave)
        app.event(CLOSED)(self._on_channel_closed)
        app.event("user_change")(self._on_user_changed)
        app.event("channel_id_changed")(self._on_channel_moved)
        app.event("grid_migration_finished")(self._on_migration)
        app.event("app_uninstalled")(self._on_removal)
        app.event("tokens_revoked")(self._on_tokens_revoked)
        app.event(ANY)(_ignore_event)

    async def answer(self, workspace: Workspace, payload: Payload) -> HttpResponse:
        """Returns the listener's acknowledgement; raises the listener's exception, or Refused."""
        call = Call(workspace, payload, self._limits)
        if not call.is_press and is_deeper_than(payload, DEEPEST):
            raise RequestRejected(400, "too deep")
        try:
            # In this mode Bolt takes a payload that is already verified and parsed.
            request = AsyncBoltRequest(body=payload, mode="socket_mode", context={"call": call})
            response = await self._app.async_dispatch(request)
        except Overloaded:
            raise RequestRejected(503, "busy, please try again", BUSY_SECONDS) from None
        except Exception:
            if call.has_listener:
                raise
            raise RequestRejected(
                400, "not understood"
            ) from None  # Bolt cannot read it, or finds no listener
        return HttpResponse(response.status, response.body.encode(), JSON_HEADERS if response.body else ())

    async def _on_press(self, ack: AsyncAck, call: Call) -> None:
        if press := await call.read(payloads.read_press):
            await self._handlers.answer_press(call.workspace, press)
        await ack()

    async def _on_unfold(self, ack: AsyncAck, call: Call) -> None:
        if press := await call.read(payloads.read_press):
            self._handlers.show_modal(call.workspace, press.view, unfold_modal(call.payload))
        await ack()

    async def _on_command(self, ack: AsyncAck, call: Call) -> None:
        if command := await call.read(payloads.read_command):
            await ack(await self._handlers.answer_command(call.workspace, command) or "")

    async def _on_submission(self, ack: AsyncAck, call: Call) -> None:
        if submission := await call.read(payloads.read_submission):
            await ack(await self._handlers.answer_submission(call.workspace, submission))

    async def _on_put_to_vote(self, ack: AsyncAck, call: Call) -> None:
        if press := await call.read(payloads.read_put_to_vote):
            await self._handlers.answer_press(call.workspace, press)
        await ack()

    async def _on_post_as_update(self, ack: AsyncAck, call: Call) -> None:
        if press := await call.read(payloads.read_post_as_update):
            await self._handlers.answer_press(call.workspace, press)
        await ack()

    # Bolt acknowledges an event when its listener returns. After an error, Slack sends the event again.

    async def _on_message(self, call: Call) -> None:
        if removal := await call.read(events.read_file_removal):
            await self._handlers.answer_mention(call.workspace, removal)
        if mention := await call.read(events.read_message):
            await self._handlers.answer_mention(call.workspace, mention)

    async def _on_mention(self, call: Call) -> None:
        if mention := await call.read(events.read_mention):
            await self._handlers.answer_mention(call.workspace, mention)

    # The next four are not limited, because Slack sends hundreds when somebody fills a channel.

    async def _on_join(self, event: Payload, call: Call) -> None:
        call.has_listener = True
        await self._handlers.note_members(call.workspace, identifier_at(event, "channel"))
        if mention := await call.read(events.read_invitation):
            await self._handlers.answer_mention(call.workspace, mention)

    async def _on_leave(self, event: Payload, call: Call) -> None:
        call.has_listener = True
        left = [identifier_at(event, "user")]
        await self._handlers.note_members(call.workspace, identifier_at(event, "channel"), left)

    async def _on_channel_closed(self, event: Payload, call: Call) -> None:
        call.has_listener = True
        await self._handlers.doubt_channel(call.workspace, identifier_at(event, "channel"))

    async def _on_user_changed(self, event: Payload, call: Call) -> None:
        call.has_listener = True
        is_closed = value_at(event, "user", "deleted") is True
        await self._handlers.note_account(
            call.workspace, identifier_at(event, "user", "id"), is_closed=is_closed
        )

    async def _on_home_opened(self, call: Call) -> None:
        if opened := await call.read(events.read_home_opened):
            await self._handlers.show_home(call.workspace, opened.request)

    async def _on_channel_moved(self, event: Payload, call: Call) -> None:
        call.admit()
        before, now = identifier_at(event, "old_channel_id"), identifier_at(event, "new_channel_id")
        await self._handlers.move_channel(call.workspace, before, now)

    async def _on_migration(self, call: Call) -> None:
        call.admit()
        await self._handlers.store_global_ids(call.workspace)

    async def _on_removal(self, call: Call) -> None:
        call.admit()
        await self._handlers.note_removal(call.workspace, epoch_at(call.payload, "event_time"))

    async def _on_tokens_revoked(self, event: Payload, call: Call) -> None:
        if value_at(event, "tokens", "bot"):
            await self._on_removal(call)


async def _ignore_event() -> None:
    """Slack switches off the events of an app that refuses too many."""


@dataclass(slots=True)
class Call:
    """A payload for one of our workspaces. Bolt passes it to the listeners from the request's context."""

    workspace: Workspace
    payload: Payload
    limits: RateLimits
    has_listener: bool = False
    """whether Bolt could read the payload and has passed it on"""

    @property
    def is_press(self) -> bool:
        """Button presses skip the depth check and the look-up of channel names, to keep ballots fast."""
        return self.payload.get("type") == "block_actions"

    def admit(self, person: tuple[str, str] | None = None) -> None:
        """Counts the call for a person, or for the workspace itself; raises Refused past the limit."""
        self.has_listener = True
        team = self.workspace.connection.team
        if wait := self.limits.count_request(person or team, team):
            raise RequestRejected(429, "too many requests", wait)

    async def read(self, read_act: Callable[[Payload, SlackConnection], A | None]) -> A | None:
        """Returns what somebody did, or None if it does not concern us; raises Refused or `Overloaded`."""
        self.has_listener = True
        ours = self.workspace.connection
        act = read_act(self.payload, ours)
        if act is None or act.request.identity.user in SLACK_ITSELF:
            return None
        self.admit((act.request.identity.tenant, act.request.identity.user))
        if not self.is_press and await self.workspace.channels.add_names(self.payload):
            act = read_act(self.payload, ours) or act
        return act


def _create_app() -> AsyncApp:
    app = AsyncApp(
        name="plenary.slack.bolt",  # Bolt silences the logger with its name
        logger=get_quiet_logger(),
        client=AsyncWebClient(retry_handlers=[], logger=get_quiet_logger()),
        authorize=_authorise,
        process_before_response=True,  # otherwise Bolt polls for the acknowledgement and may lose it
        raise_error_for_unhandled_request=True,
        # The gate does these three, because Bolt would parse a body of any size before it verifies it.
        request_verification_enabled=False,
        ssl_check_enabled=False,
        url_verification_enabled=False,
        ignoring_self_events_enabled=False,
        attaching_function_token_enabled=False,
        attaching_conversation_kwargs_enabled=False,
    )
    app.error(_reraise)
    return app


async def _authorise(call: Call) -> AuthorizeResult:
    """Uses the workspace's own token. By default Bolt would ask Slack in every request."""
    ours = call.workspace.connection
    return AuthorizeResult(enterprise_id=None, team_id=ours.team, bot_token=ours.bot_token)


async def _reraise(error: Exception) -> None:
    """Passes errors on, because Bolt's own handler logs what members wrote and answers with status 500."""
    raise error
