"""Routes every verified payload, from HTTP or Socket Mode, to its listener in Bolt, Slack's framework.

Bolt passes arguments to listeners by parameter name, so these names must stay: `ack` acknowledges the
request, `event` is the event inside the payload, and `call` is our own `Call` from the request's context.
"""

import re
from collections.abc import Callable
from dataclasses import dataclass
from functools import partial

from slack_bolt.async_app import AsyncAck, AsyncApp, AsyncBoltRequest
from slack_bolt.authorization import AuthorizeResult
from slack_sdk.web.async_client import AsyncWebClient

from adapters.chat.asgi import JSON_HEADERS, HttpResponse, RequestRejected, is_deeper_than
from adapters.chat.json_fields import value_at
from adapters.chat.rate_limits import RateLimits
from adapters.slack import SlackConnection, events, payloads
from adapters.slack.api import get_quiet_logger
from adapters.slack.button_data import ACTION_ID_PREFIX
from adapters.slack.fields import MAX_PAYLOAD_DEPTH, epoch_at, identifier_at
from adapters.slack.folding import UNFOLD_ACTION_ID, unfold_modal
from adapters.slack.gate import Payload
from adapters.slack.handlers import Handlers
from adapters.slack.interactions import Interaction
from adapters.slack.people import SLACK_SYSTEM_USERS
from adapters.slack.workspace import Workspace
from bot.ports import Overloaded
from bot.requests import ConversationKey

OUR_ACTION_IDS = re.compile(f"^{ACTION_ID_PREFIX}")
ANY_NAME = re.compile("")
CHANNEL_CLOSED_EVENTS = re.compile("^(channel|group)_(archive|deleted|left)$")
"""The events after which we cannot write in a public or private channel."""
MADE_PUBLIC_SUBTYPE = "channel_convert_to_public"
CHANNEL_CONVERTED_SUBTYPES = ("channel_convert_to_private", MADE_PUBLIC_SUBTYPE)
"""The messages with which Slack says that a channel has become private or public."""
BUSY_RETRY_AFTER_SECONDS = 1.0


class Listeners:
    """Each listener reads its payload, lets a handler store the result, and only then acknowledges."""

    def __init__(self, handlers: Handlers, limits: RateLimits) -> None:
        self._handlers = handlers
        self._limits = limits
        self._app = app = _create_app()
        # Bolt tries the listeners in this order and each try takes time, so the most frequent come first.
        app.action(OUR_ACTION_IDS)(self._on_press)
        app.event("message")(self._on_message)
        app.command(ANY_NAME)(self._on_command)  # each workspace may have its own name for it
        app.view(ANY_NAME)(self._on_submission)
        app.action(UNFOLD_ACTION_ID)(self._on_unfold)
        app.message_shortcut(payloads.PUT_TO_VOTE)(self._on_put_to_vote)
        app.message_shortcut(payloads.POST_AS_UPDATE)(self._on_post_as_update)
        app.event("app_home_opened")(self._on_home_opened)
        app.event("app_mention")(self._on_mention)
        app.event("member_joined_channel")(self._on_join)
        app.event("member_left_channel")(self._on_leave)
        app.event(CHANNEL_CLOSED_EVENTS)(self._on_channel_changed)
        app.event("user_change")(self._on_user_changed)
        app.event("channel_id_changed")(self._on_channel_moved)
        app.event("grid_migration_finished")(self._on_migration)
        app.event("app_uninstalled")(self._on_removal)
        app.event("tokens_revoked")(self._on_tokens_revoked)
        app.event(ANY_NAME)(_ignore_event)

    async def answer(self, workspace: Workspace, payload: Payload) -> HttpResponse:
        """Runs the payload's listener, and returns its acknowledgement as an HTTP response.

        Raises `RequestRejected` if the payload is invalid or the store is busy. Other exceptions of a
        listener pass through.
        """
        call = Call(workspace, payload, self._limits)
        if not call.is_press and is_deeper_than(payload, MAX_PAYLOAD_DEPTH):
            raise RequestRejected(400, "too deep")
        try:
            # In this mode Bolt takes a payload that is already verified and parsed.
            request = AsyncBoltRequest(body=payload, mode="socket_mode", context={"call": call})
            response = await self._app.async_dispatch(request)
        except Overloaded:
            raise RequestRejected(503, "busy, please try again", BUSY_RETRY_AFTER_SECONDS) from None
        except Exception:
            if call.has_listener:
                raise
            # Bolt cannot read the payload, or finds no listener for it.
            raise RequestRejected(400, "not understood") from None
        return HttpResponse(response.status, response.body.encode(), JSON_HEADERS if response.body else ())

    async def _on_press(self, ack: AsyncAck, call: Call) -> None:
        if press := await call.read(payloads.read_press):
            await self._handlers.answer_press(call.workspace, press)
        await ack()

    async def _on_unfold(self, ack: AsyncAck, call: Call) -> None:
        """Handles a modal's *More* button, which reveals its hidden inputs."""
        if press := await call.read(payloads.read_press):
            self._handlers.show_modal(call.workspace, press.view_id, unfold_modal(call.payload))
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

    async def _on_message(self, event: Payload, call: Call) -> None:
        if event.get("subtype") == MADE_PUBLIC_SUBTYPE:
            await self._handlers.record_public_channel(call.workspace, identifier_at(event, "channel"))
        if event.get("subtype") in CHANNEL_CONVERTED_SUBTYPES:
            await self._on_channel_changed(event, call)
            return
        if removal := await call.read(events.read_file_removal):
            await self._handlers.answer_message(call.workspace, removal)
        if message := await call.read(events.read_message):
            await self._handlers.answer_message(call.workspace, message)
        elif thread := events.find_foreign_thread(call.payload, call.workspace.connection):
            await self._on_foreign_reply(call, *thread)

    async def _on_foreign_reply(self, call: Call, conversation: ConversationKey, origin: str) -> None:
        """Handles a reply under a person's message. It is read only if that message became an update."""
        call.has_listener = True
        if not await self._handlers.shares_thread(conversation, origin):
            return
        if reply := await call.read(partial(events.read_thread_reply, parent_origin=origin)):
            await self._handlers.answer_message(call.workspace, reply)

    async def _on_mention(self, call: Call) -> None:
        if mention := await call.read(events.read_mention):
            await self._handlers.answer_message(call.workspace, mention)

    # The next four listeners skip the rate limit, because Slack sends hundreds of events when somebody fills
    # a channel. They set `has_listener` themselves; the other listeners leave that to `Call.read` or
    # `Call.check_rate_limit`.

    async def _on_join(self, event: Payload, call: Call) -> None:
        call.has_listener = True
        await self._handlers.record_member_change(call.workspace, identifier_at(event, "channel"))
        if invitation := await call.read(events.read_invitation):
            await self._handlers.answer_message(call.workspace, invitation)

    async def _on_leave(self, event: Payload, call: Call) -> None:
        call.has_listener = True
        departed_users = [identifier_at(event, "user")]
        await self._handlers.record_member_change(
            call.workspace, identifier_at(event, "channel"), departed_users
        )

    async def _on_channel_changed(self, event: Payload, call: Call) -> None:
        call.has_listener = True
        await self._handlers.mark_channel_for_check(call.workspace, identifier_at(event, "channel"))

    async def _on_user_changed(self, event: Payload, call: Call) -> None:
        call.has_listener = True
        is_closed = value_at(event, "user", "deleted") is True
        await self._handlers.record_account_change(
            call.workspace, identifier_at(event, "user", "id"), is_closed=is_closed
        )

    async def _on_home_opened(self, call: Call) -> None:
        if visit := await call.read(events.read_home_opened):
            await self._handlers.show_home(call.workspace, visit.request)

    async def _on_channel_moved(self, event: Payload, call: Call) -> None:
        call.check_rate_limit()
        old_id = identifier_at(event, "old_channel_id")
        new_id = identifier_at(event, "new_channel_id")
        await self._handlers.move_channel(call.workspace, old_id, new_id)

    async def _on_migration(self, call: Call) -> None:
        """Handles a workspace's move into an enterprise (Slack's “Grid”), which gives its people new ids."""
        call.check_rate_limit()
        await self._handlers.store_global_ids(call.workspace)

    async def _on_removal(self, call: Call) -> None:
        call.check_rate_limit()
        await self._handlers.record_removal(call.workspace, epoch_at(call.payload, "event_time"))

    async def _on_tokens_revoked(self, event: Payload, call: Call) -> None:
        if value_at(event, "tokens", "bot"):
            await self._on_removal(call)


async def _ignore_event() -> None:
    """Accepts any other event, because Slack switches off the events of an app that rejects too many."""


@dataclass(slots=True)
class Call:
    """A payload for one of our workspaces. Bolt passes it to the listeners from the request's context."""

    workspace: Workspace
    payload: Payload
    limits: RateLimits
    has_listener: bool = False
    """Whether Bolt could read the payload and has passed it to a listener.

    Until then, an exception means that the payload is invalid.
    """

    @property
    def is_press(self) -> bool:
        """Whether it is a button press.

        Presses skip the depth check and the look-up of channel names, to keep ballots fast.
        """
        return self.payload.get("type") == "block_actions"

    def check_rate_limit(self, person: tuple[str, str] | None = None) -> None:
        """Counts the call towards two rate limits, and raises `RequestRejected` if one is exceeded.

        They are the limits of the workspace and of `person`, who is given as (workspace, user). For an event
        without a person, the workspace takes the person's place.
        """
        self.has_listener = True
        team = self.workspace.connection.team
        if wait_seconds := self.limits.count_request(person or team, team):
            raise RequestRejected(429, "too many requests", wait_seconds)

    async def read[InteractionT: Interaction](
        self, read_act: Callable[[Payload, SlackConnection], InteractionT | None]
    ) -> InteractionT | None:
        """Parses the payload with `read_act`, and applies the sender's rate limit.

        Returns None if the payload does not concern us. Raises `RequestRejected` or `Overloaded`.
        """
        self.has_listener = True
        connection = self.workspace.connection
        interaction = read_act(self.payload, connection)
        if interaction is None or interaction.request.identity.user in SLACK_SYSTEM_USERS:
            return None
        self.check_rate_limit((interaction.request.identity.tenant, interaction.request.identity.user))
        if not self.is_press and await self.workspace.channels.add_channel_names(self.payload):
            # Parse it again, because the payload now contains the names of the mentioned channels.
            interaction = read_act(self.payload, connection) or interaction
        return interaction


def _create_app() -> AsyncApp:
    app = AsyncApp(
        name="plenary.slack.bolt",  # Bolt silences the logger that has this name
        logger=get_quiet_logger(),
        client=AsyncWebClient(retry_handlers=[], logger=get_quiet_logger()),
        authorize=_authorise,
        process_before_response=True,  # otherwise Bolt polls for the acknowledgement and may lose it
        raise_error_for_unhandled_request=True,
        # `Gate` does the next three checks, because Bolt would parse a body of any size before verifying it.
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
    """Gives Bolt the workspace's own token. By default Bolt would ask Slack in every request."""
    connection = call.workspace.connection
    return AuthorizeResult(enterprise_id=None, team_id=connection.team, bot_token=connection.bot_token)


async def _reraise(error: Exception) -> None:
    """Passes errors on, because Bolt's own handler logs what members wrote and answers with status 500."""
    raise error
