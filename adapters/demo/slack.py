"""Plays the part of Slack: sends what people press and type, and receives the answers."""

from __future__ import annotations

import secrets
from collections.abc import Mapping, Sequence
from datetime import UTC, datetime
from typing import Any

import orjson

from adapters.chat.asgi import RequestRejected
from adapters.chat.rate_limits import RateLimits
from adapters.demo.cast import ChatPerson, Persona
from adapters.slack import DEFAULT_SLASH_COMMAND, SlackConnection, rich_text
from adapters.slack.channels import Channels
from adapters.slack.handlers import Handlers
from adapters.slack.listeners import Listeners
from adapters.slack.people import People, Profile
from adapters.slack.render import render_message
from adapters.slack.replies import Replies
from adapters.slack.spans import RenderTarget
from adapters.slack.workspace import Workspace
from adapters.text.prose import read_markdown
from bot.domain.prose import write_markdown
from bot.phrases import Localizers
from bot.ports import Address
from bot.requests import Reply, Request
from bot.service.dispatch import Dispatch
from bot.views import Card, View

Payload = dict[str, Any]
USER = "U1"
"""Everybody's id, because Slack's ids have no accents. The stage puts the persona's account in its place."""
ANSWER_SECONDS = 10.0
"""Seconds to wait for an answer that the bot sends after Slack has its 200."""
_NO_NETWORK: Any = None
"""Takes the place of a session or a client, which the demonstration never uses."""
_CHOSEN = {
    "datepicker": "selected_date", "timepicker": "selected_time", "users_select": "selected_user",
}  # fmt: skip


def write_message(card: Card, address: Address, localizers: Localizers) -> Payload:
    """The message that Slack receives for a card."""
    return render_message(card, RenderTarget(address.conversation.tenant, localizers, address.zone))


def write_editable(value: Payload | str) -> str:
    """The first value of an input. Rich text is edited as Markdown, because the page has no script."""
    return value if isinstance(value, str) else write_markdown(rich_text.read_rich_text(value))


class _KnownPeople(People):
    """The bot has met the cast before, and asks for no profiles."""

    async def get_profile(self, user: str) -> Profile:  # noqa: ARG002
        return Profile()


class _KnownChannels(Channels):
    """The only direct message is the chat with the bot, and there is no Slack to ask for names."""

    async def classify_direct_message(self, request: Request) -> None:
        """Does nothing."""

    async def add_channel_names(self, payload: object) -> bool:  # noqa: ARG002
        return False


class _Replies(Replies):
    """Keeps what the bot would send to Slack for one person. `views` are their open modals."""

    def __init__(self, workspace: Workspace, localizers: Localizers, views: list[Payload]) -> None:
        super().__init__(workspace.connection, _NO_NETWORK, workspace.channels, localizers)
        self.views = views
        self.note: Payload | None = None

    async def respond(self, url: str, content: Payload) -> None:  # noqa: ARG002
        self.keep(content)

    async def open_modal(
        self, reply: Reply, request: Request, trigger_id: str, response_url: str, step_url: str = ""
    ) -> None:
        del trigger_id, response_url
        self.views.append(self.render_modal(reply.view, request, step_url))

    async def update_modal(self, view_id: str, reply: Reply, request: Request, step_url: str = "") -> None:  # noqa: ARG002
        self.views[-1:] = [self.render_modal(reply.view, request, step_url)]

    def render_modal(self, view: View, request: Request, step_url: str = "") -> Payload:
        return {**super().render_modal(view, request, step_url), "hash": secrets.token_hex(8)}

    async def post(self, reply: Reply, request: Request, thread: str | None = None) -> None:
        """Does nothing, because the stage shows public answers to everybody."""

    async def try_post_permanently(self, reply: Reply, request: Request) -> bool:  # noqa: ARG002
        """Posts nothing, because the stage keeps one private answer for each person."""
        return False

    async def add_invite_hint(self, reply: Reply, request: Request) -> Reply:  # noqa: ARG002
        return reply

    def keep(self, message: Payload) -> None:
        """Keeps a message that only this person sees; an empty one if it was deleted."""
        if message.get("delete_original"):
            self.note = {}
        elif message["response_type"] == "ephemeral":
            self.note = message


class SlackPerson(ChatPerson):
    """Somebody who uses the bot in Slack, in one conversation."""

    async def press(
        self, dispatch: Dispatch, action: Payload, fields: Mapping[str, str], views: Sequence[Payload]
    ) -> tuple[Payload | None, list[Payload]]:
        """Presses a button, or submits the modal in front. Returns the private answer and the open modals."""
        payload: Payload = {"view": {**views[-1], "id": "V1"}} if views else {}
        if not action and "submit" not in payload.get("view", ()):
            return None, list(views)  # a second press finds the answer in the form's place
        if not action:
            payload["type"] = "view_submission"
            payload["view"]["state"] = {"values": _read_state(views[-1], fields, self.persona)}
        else:
            payload["type"] = "block_actions"
            payload["container"] = {"is_ephemeral": self.is_ephemeral}
            payload["actions"] = [{**action, "action_ts": f"{self.now().timestamp():.6f}"}]
        return await self._send(dispatch, payload, views)

    async def refresh(self, dispatch: Dispatch, message: Payload) -> None:
        """Does nothing, because Slack shows everybody the same message."""

    async def say(self, dispatch: Dispatch, text: str) -> tuple[Payload | None, list[Payload]]:
        """Types the slash command."""
        return await self._send(dispatch, {"command": DEFAULT_SLASH_COMMAND, "text": text}, ())

    async def _send(
        self, dispatch: Dispatch, payload: Payload, views: Sequence[Payload]
    ) -> tuple[Payload | None, list[Payload]]:
        team, channel = self.persona.tenant, "D1" if self.personal else "C1"
        everywhere = {
            "user": {"id": USER}, "user_id": USER, "team": {"id": team}, "team_id": team,
            "channel": {"id": channel}, "channel_id": channel,
            "trigger_id": secrets.token_hex(8), "response_url": "demo",
        }  # fmt: skip
        workspace = Workspace(
            SlackConnection(team, "", "demo", "demo"), _NO_NETWORK, self.localizers, self.now
        )
        workspace.people = _KnownPeople(team, _NO_NETWORK, self.now)
        workspace.channels = _KnownChannels(_NO_NETWORK, self.now)
        workspace.replies = replies = _Replies(workspace, self.localizers, list(views))
        handlers = Handlers(dispatch)
        answer = await Listeners(handlers, RateLimits()).answer(workspace, {**everywhere, **payload})
        await handlers.close(ANSWER_SECONDS)
        _apply_answer(replies, orjson.loads(answer.body or b"{}"))
        return replies.note, replies.views


def _apply_answer(replies: _Replies, answer: Payload) -> None:
    """Does what the answer to a command or a modal asks Slack to do."""
    match answer.get("response_action"):
        case None if answer:
            replies.keep(answer)
        case "errors":
            replies.views[-1] = {**replies.views[-1], "errors": answer["errors"]}
        case "update":
            replies.views[-1] = answer["view"]
        case "push":
            replies.views.append(answer["view"])
        case "clear":
            replies.views.clear()


def _read_state(view: Payload, fields: Mapping[str, str], persona: Persona) -> Payload:
    """The inputs of a modal as Slack reports them."""
    return {
        block["block_id"]: {block["element"]["action_id"]: _read_input(block["element"], fields, persona)}
        for block in view["blocks"]
        if block["type"] == "input"
    }


def _read_input(element: Payload, fields: Mapping[str, str], persona: Persona) -> Payload:
    kind, name = element["type"], element["action_id"]
    value = fields.get(name) or None
    match kind:
        case "plain_text_input" | "number_input":
            return {"type": kind, "value": value}
        case "rich_text_input":
            return {
                "type": kind,
                "rich_text_value": value and rich_text.render_editable_text(read_markdown(value)),
            }
        case "radio_buttons" | "static_select":
            return {"type": kind, "selected_option": value and {"value": value}}
        case "checkboxes" | "multi_static_select":
            options = [option["value"] for option in element["options"]]
            chosen = [{"value": option} for option in options if f"{name}={option}" in fields]
            return {"type": kind, "selected_options": chosen}
        case "datetimepicker":
            try:
                at = value and datetime.fromisoformat(value).replace(tzinfo=persona.clock).astimezone(UTC)
            except (ValueError, OverflowError):
                raise RequestRejected(400, "nothing that this field can hold") from None
            return {"type": kind, "selected_date_time": at and int(at.timestamp())}
        case _:
            return {"type": kind, _CHOSEN[kind]: value}
