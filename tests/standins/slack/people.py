"""People and conversations: auth.test, and the users and conversations methods."""

from .budgets import SPECIAL, TIER_2, TIER_3, TIER_4
from .chat import as_json
from .method import Method, Request
from .shapes import Json
from .world import Channel, Message, Refused, User


def auth_test(request: Request) -> Json:
    workspace = request.workspace
    return {
        "url": f"https://{workspace.name}.slack.com/",
        "team": workspace.name,
        "user": "plenary",
        "team_id": workspace.id,
        "user_id": workspace.bot_user,
        "bot_id": workspace.bot_id,
        "enterprise_id": workspace.enterprise or None,
        "is_enterprise_install": workspace.org_install,
    }


def _user(request: Request, user: User) -> Json:
    """The language needs a flag and the mail address a scope. People of other companies have neither.

    They are strangers only if they are in no shared channel.
    """
    teams = request.world.workspaces_of(user, request.workspace)
    is_external = user.team != request.workspace.id and not teams
    shares_channel = any(user.id in channel.members for channel in request.workspace.channels.values())
    known: Json = {"id": user.id, "team_id": user.team, "name": user.name, "tz": user.tz}
    known |= {
        "real_name": user.name,
        "deleted": user.deleted,
        "is_bot": False,
        "is_stranger": is_external and not shares_channel,
        "is_restricted": user.is_restricted,
        "is_app_user": False,
    }
    if user.is_invited:
        known["is_invited_user"] = True
    profile = {"real_name": user.name, "display_name": user.name, "team": user.team}
    if user.email and not is_external and "users:read.email" in request.token.scopes:
        profile["email"] = user.email
    if request.flag("include_locale") and not is_external:
        known["locale"] = user.locale
    if grid := request.workspace.enterprise if teams else user.enterprise:
        known["enterprise_user"] = {"id": user.id, "enterprise_id": grid, "enterprise_name": grid}
        known["enterprise_user"] |= {"is_admin": False, "is_owner": False, "teams": teams}
    return known | {"profile": profile}


def users_info(request: Request) -> Json:
    return {"user": _user(request, request.user())}


def exchange(request: Request) -> Json:
    """Converts people's old ids to those in the enterprise."""
    workspace, users = request.workspace, request.need("users")
    if not workspace.enterprise:
        raise Refused("not_enterprise_team")
    asked = users if isinstance(users, list) else str(users).split(",")
    if len(asked) > 400:
        raise Refused("too_many_users")
    known = {user: workspace.global_ids.get(user, user) for user in asked if user in workspace.users}
    unknown = [user for user in asked if user not in known]
    return {
        "enterprise_id": workspace.enterprise,
        "team_id": workspace.id,
        "user_id_map": known,
        "invalid_user_ids": unknown,
    }


def _channel(channel: Channel, request: Request) -> Json:
    known: Json = {"id": channel.id, "is_archived": channel.archived, "context_team_id": request.workspace.id}
    known |= {"is_channel": channel.kind == "public", "is_group": channel.kind == "private"}
    known |= {"is_im": channel.kind == "im", "is_mpim": channel.kind == "mpim"}
    known["is_private"] = channel.kind != "public"
    if channel.kind == "im":
        return known | {"user": next(iter(channel.members - {request.workspace.bot_user}))}
    return known | {"name": channel.name, "is_member": request.workspace.bot_user in channel.members}


def conversations_info(request: Request) -> Json:
    channel = request.channel()
    request.scope(channel.read_scope)
    return {"channel": _channel(channel, request)}


def conversations_members(request: Request) -> Json:
    """A page of ids. The last page has an empty cursor."""
    channel = request.channel()
    request.scope(channel.read_scope)
    limit = request.whole("limit", 100)
    if not 1 <= limit <= 999:
        raise Refused("invalid_limit")
    cursor = str(request.args.get("cursor") or "user:")
    if not cursor.startswith("user:"):
        raise Refused("invalid_cursor")
    rest = sorted(user for user in channel.members if user >= cursor.removeprefix("user:"))
    following = f"user:{rest[limit]}" if len(rest) > limit else ""
    return {"members": rest[:limit], "response_metadata": {"next_cursor": following}}


def conversations_open(request: Request) -> Json:
    """The bot's private conversation with one person."""
    users = request.need("users")
    users = ",".join(users) if isinstance(users, list) else users
    if "," in users:
        request.scope("mpim:write")
    person = request.workspace.users.get(users)
    if person is None:
        raise Refused("user_not_found")
    if person.deleted:
        raise Refused("user_disabled")
    return {"channel": {"id": request.world.dm(request.workspace, person.id).id}}


def conversations_history(request: Request) -> Json:
    """The messages of the conversation without threads, newest first."""
    messages = request.world.visible(request.workspace.id, _readable(request).id)
    return _page(request, [m for m in messages if "thread_ts" not in m.content][::-1])


def conversations_replies(request: Request) -> Json:
    """A message and its replies, oldest first."""
    ts, messages = request.need("ts"), request.world.visible(request.workspace.id, _readable(request).id)
    thread = [m for m in messages if ts in (m.ts, m.content.get("thread_ts"))]
    if not thread:
        raise Refused("thread_not_found")
    return _page(request, thread)


def _readable(request: Request) -> Channel:
    channel = request.joined()
    request.scope(channel.history_scope)
    return channel


def _page(request: Request, messages: list[Message]) -> Json:
    """The first `limit` messages. Plenary never asks for a second page."""
    limit = request.whole("limit", 100)
    if not 1 <= limit <= 999:
        raise Refused("invalid_limit")
    page = messages[: min(limit, request.world.app.longest_page)]
    shown = [as_json(request.workspace, message, request.flag("include_all_metadata")) for message in page]
    return {"messages": shown, "has_more": len(page) < len(messages)}


_HISTORY = ("channels:history", "groups:history", "im:history", "mpim:history")
_READ = ("channels:read", "groups:read", "im:read", "mpim:read")
_PAGE = "channel limit include_all_metadata"
METHODS = {
    "auth.test": Method(auth_test, SPECIAL, ""),
    "migration.exchange": Method(exchange, TIER_2, "users", takes_json=False),
    "users.info": Method(users_info, TIER_4, "user include_locale", ("users:read",), takes_json=False),
    "conversations.info": Method(conversations_info, TIER_3, "channel", _READ, takes_json=False),
    "conversations.members": Method(
        conversations_members, TIER_4, "channel cursor limit", _READ, takes_json=False
    ),
    "conversations.open": Method(conversations_open, TIER_3, "users", ("im:write",)),
    "conversations.history": Method(conversations_history, TIER_3, _PAGE, _HISTORY, takes_json=False),
    "conversations.replies": Method(conversations_replies, TIER_3, f"{_PAGE} ts", _HISTORY, takes_json=False),
}
