"""Asks Slack about a bot token: its workspace, and the permissions that it lacks."""

from __future__ import annotations

from dataclasses import dataclass

from aiohttp import ClientSession

from adapters.slack.api import call_slack, make_client
from adapters.slack.manifest import list_scopes


@dataclass(frozen=True, slots=True)
class BotToken:
    team: str
    workspace: str
    """the name of the workspace"""
    missing: tuple[str, ...] | None
    """the scopes of our manifest that the token lacks; None if Slack does not list its scopes"""


async def inspect_token(session: ClientSession, api_url: str, token: str) -> BotToken:
    """Raises the same exceptions as a `Messenger`."""
    answer = await call_slack(make_client(session, api_url, token).auth_test())
    listed = answer.headers.get("X-OAuth-Scopes")
    missing = None
    if listed is not None:
        granted = listed.replace(",", " ").split()
        missing = tuple(scope for scope in list_scopes() if scope not in granted)
    return BotToken(str(answer["team_id"]), str(answer.get("team") or answer["team_id"]), missing)
