"""The bodies of Slack's requests in their real format: commands, actions, views and events."""

import copy
from typing import Any

from . import chat, views
from .filling import Impossible
from .shapes import Json
from .world import Channel, Message, User, View, Workspace, World


def _app(world: World, workspace: Workspace) -> Json:
    return {
        "api_app_id": world.app.id,
        "token": world.app.verification_token,
        "enterprise": {"id": workspace.enterprise, "name": workspace.enterprise}
        if workspace.enterprise
        else None,
        "is_enterprise_install": workspace.org_install,
    }


def _team(workspace: Workspace) -> Json | None:
    if workspace.org_install:
        return None
    enterprise = {"enterprise_id": workspace.enterprise, "enterprise_name": workspace.enterprise}
    return {"id": workspace.id, "domain": workspace.name} | (enterprise if workspace.enterprise else {})


def _user(user: User) -> Json:
    """Contains the person's own workspace, which for people from Slack Connect is another one."""
    return {"id": user.id, "username": user.name, "name": user.name, "team_id": user.team}


def _interaction(kind: str, world: World, workspace: Workspace, user: User) -> Json:
    return {"type": kind, "user": _user(user), "team": _team(workspace), **_app(world, workspace)}


def command(
    world: World, workspace: Workspace, user: User, channel: str, word: str, text: str, url: str
) -> dict[str, str]:
    fields = {
        "token": world.app.verification_token,
        "team_id": workspace.id,
        "team_domain": workspace.name,
        "channel_id": channel,
        "channel_name": workspace.channels[channel].name,
        "user_id": user.id,
        "user_name": user.name,
        "command": word,
        "text": text,
        "api_app_id": world.app.id,
        "is_enterprise_install": str(workspace.org_install).lower(),
        "response_url": url,
        "trigger_id": world.trigger(workspace.id, user.id),
    }
    enterprise = {"enterprise_id": workspace.enterprise, "enterprise_name": workspace.enterprise}
    return fields | (enterprise if workspace.enterprise else {})


def action(block: Json, element: Json, choice: Json, action_ts: str) -> Json:
    fields = {"action_id": element["action_id"], "block_id": block["block_id"], "type": element["type"]}
    if element["type"] == "button":
        fields |= {name: element[name] for name in ("text", "value", "style") if name in element}
    return fields | choice | {"action_ts": action_ts}


def block_actions(
    world: World, workspace: Workspace, user: User, shown: Message | View, acted: Json, state: Json, url: str
) -> Json:
    """A press in a message, which has a response_url, or in a view, which has none."""
    payload = _interaction("block_actions", world, workspace, user)
    payload |= {"trigger_id": world.trigger(workspace.id, user.id), "actions": [acted]}
    if isinstance(shown, View):
        in_view = {"type": "view", "view_id": shown.id}
        return payload | {"container": in_view, "view": views.as_json(world, shown)}
    ephemeral = bool(shown.ephemeral_to)
    container: Json = {"type": "message", "message_ts": shown.ts, "channel_id": shown.channel}
    container |= {"is_ephemeral": ephemeral}
    channel = {"id": shown.channel, "name": workspace.channels[shown.channel].name}
    payload |= {"container": container, "channel": channel, "state": {"values": state}, "response_url": url}
    # Slack does not send the text of an ephemeral message.
    return payload if ephemeral else payload | {"message": chat.as_json(workspace, shown, metadata=False)}


def message_action(
    world: World, workspace: Workspace, user: User, message: Message, callback_id: str, url: str
) -> Json:
    """A shortcut in the menu of a message."""
    here = workspace.channels[message.channel]
    return _interaction("message_action", world, workspace, user) | {
        "callback_id": callback_id,
        "trigger_id": world.trigger(workspace.id, user.id),
        "action_ts": world.new_ts(),
        "channel": {"id": here.id, "name": here.name},
        "message_ts": message.ts,
        "message": chat.as_json(workspace, message, metadata=False),
        "response_url": url,
    }


def submission(world: World, workspace: Workspace, user: User, view: View) -> Json:
    payload = _interaction("view_submission", world, workspace, user)
    payload["view"] = views.as_json(world, view) | {"app_id": world.app.id}
    return payload | {"trigger_id": world.trigger(workspace.id, user.id), "response_urls": []}


def said(world: World, workspace: Workspace, user: User, message: Message) -> Json:
    """A person's message as in events. A reply also has the author of the first message in its thread."""
    event: Json = {"type": "message", "user": user.id, "text": message.text, "ts": message.ts}
    event["team"] = user.team
    for name in ("blocks", "attachments", "files", "edited"):
        if part := message.content.get(name):
            event[name] = copy.deepcopy(part)
    if "files" in event:
        event["subtype"] = "file_share"
    if thread := message.content.get("thread_ts"):
        first = world.find_message(workspace.id, message.channel, thread)
        event |= {"thread_ts": thread} | ({"parent_user_id": first.author} if first else {})
    return event


def mentioned(world: World, workspace: Workspace, user: User, message: Message) -> Json:
    """A message that mentions the bot. Its `team` is not the author's, who may only have an enterprise."""
    event = said(world, workspace, user, message)
    event.pop("subtype", None)
    event |= {"type": "app_mention", "channel": message.channel, "team": workspace.id}
    if user.team == workspace.id:
        return event
    return event | dict.fromkeys(("user_team", "source_team"), user.enterprise or user.team)


_KINDS = {"public": "channel", "private": "group", "im": "im", "mpim": "mpim"}


def placed(channel: Channel, event: Json) -> Json:
    """Adds the conversation to an event about a message."""
    return event | {"channel": channel.id, "channel_type": _KINDS[channel.kind]}


_HISTORY = {
    "channel": "channels:history",
    "group": "groups:history",
    "im": "im:history",
    "mpim": "mpim:history",
}
_JOINED = {"C": "channels:read", "G": "groups:read"}
_NEEDED = {"app_mention": "app_mentions:read"}


def is_granted(world: World, workspace: Workspace, scope: str) -> bool:
    return any(scope in token.scopes for token in world.tokens.values() if token.team == workspace.id)


def event(world: World, workspace: Workspace, inner: Json, event_id: str | None) -> Json:
    """Wraps an event. Slack only sends events for which the app has a scope."""
    kind, place = str(inner.get("type")), str(inner.get("channel_type"))
    needed = _NEEDED.get(kind) or (_JOINED if kind.startswith("member_") else _HISTORY).get(place)
    if needed and not is_granted(world, workspace, needed):
        raise Impossible(f"{workspace.id} has not granted {needed}: Slack would not send this event")
    now = world.clock()
    seen_by: Any = {
        "enterprise_id": workspace.enterprise or None,
        "team_id": None if workspace.org_install else workspace.id,
        "user_id": workspace.bot_user,
        "is_bot": True,
        "is_enterprise_install": workspace.org_install,
    }
    return {
        "token": world.app.verification_token,
        "team_id": workspace.id,
        "enterprise_id": workspace.enterprise or None,
        "context_team_id": workspace.id,
        "context_enterprise_id": workspace.enterprise or None,
        "api_app_id": world.app.id,
        "event": {"event_ts": f"{now:.6f}", **inner},
        "type": "event_callback",
        "event_id": event_id or world.new_id("Ev"),
        "event_time": int(now),
        "authorizations": [seen_by],
        "is_ext_shared_channel": False,
    }
