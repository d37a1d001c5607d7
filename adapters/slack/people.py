"""Reads people's profiles from Slack: their own workspaces, name, language, time zone and mail address."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from slack_sdk.errors import SlackClientError
from slack_sdk.web.async_client import AsyncWebClient

from adapters.chat.json_fields import list_at, optional_text_at, value_at
from adapters.chat.lookup_cache import LookupCache
from adapters.slack.api import call_slack
from adapters.slack.mentioned_people import insert_names, list_mentioned
from bot.ports import Uncertain, Undelivered
from bot.requests import NO_PROFILE, Hints, Request

MOST_EXCHANGED = 400
"""Number of people whose new ids Slack returns in one call."""
MOST_NAMED = 50
"""Number of people whose names are looked up for one message."""
SLACK_ITSELF = frozenset({"USLACK", "USLACKBOT"})
"""The users under which Slack sends its own notices and reminders. It does not mark them as bots."""
_GUEST_FLAGS = ("is_restricted", "is_ultra_restricted", "is_stranger")


@dataclass(frozen=True, slots=True)
class Profile:
    """What Slack says about a user. The defaults apply if it says nothing."""

    hints: Hints = NO_PROFILE
    homes: tuple[str, ...] = ()
    is_person: bool = False
    """whether it is neither an app nor a closed account"""
    is_invited: bool = False
    """whether they were invited to the workspace, and have never signed in"""

    def is_person_of(self, team: str) -> bool:
        return self.is_person and team in self.homes


class People:
    """The people whom one workspace can see, by user id. `now` returns aware UTC."""

    def __init__(self, team: str, client: AsyncWebClient, now: Callable[[], datetime]) -> None:
        self._team = team
        self._client = client
        self._profiles = LookupCache(now, Profile(), timedelta(days=1))
        self._workspace_name = ""

    async def get_profile(self, user: str) -> Profile:
        """The profile of `user`; empty if Slack does not answer in time."""
        return await self._profiles.get(user, lambda: self._fetch(user))

    async def add_profile(self, request: Request) -> Request:
        profile = await self.get_profile(request.identity.user)
        return replace(request, hints=profile.hints, homes=profile.homes)

    async def add_names(self, request: Request) -> Request:
        """Writes the names of mentioned people into a request, as far as Slack returns them in time."""
        mentioned = list_mentioned(request)
        if not mentioned:
            return request
        profiles = await self._get_profiles(mentioned[:MOST_NAMED])
        return insert_names(request, {user: profile.hints.name for user, profile in profiles.items()})

    async def get_colleagues(self, users: Sequence[str]) -> Mapping[str, Hints]:
        """The profiles of those users who are people of this workspace, and not apps or former members."""
        return {
            user: profile.hints
            for user, profile in (await self._get_profiles(users)).items()
            if profile.is_person_of(self._team)
        }

    async def fetch_global_ids(self, users: Sequence[str]) -> Mapping[str, str]:
        """The new ids of at most `MOST_EXCHANGED` people after the workspace has joined an enterprise.

        Raises the exceptions of a `Messenger`.
        """
        answer = await call_slack(self._client.migration_exchange(users=users))
        ids = answer.get("user_id_map")
        return ids if isinstance(ids, dict) else {}

    def forget(self) -> None:
        """Clears the cache, for example after the app was removed."""
        self._profiles.clear()

    async def _get_profiles(self, users: Sequence[str]) -> Mapping[str, Profile]:
        return dict(zip(users, await asyncio.gather(*map(self.get_profile, users)), strict=True))

    async def _fetch(self, user: str) -> Profile:
        try:
            answer = await call_slack(self._client.users_info(user=user, include_locale=True))
        except SlackClientError as error:
            raise Uncertain(type(error).__name__) from error
        return parse_profile(user, answer["user"], await self._fetch_workspace_name())

    async def _fetch_workspace_name(self) -> str:
        """What the workspace calls itself, asked once."""
        if not self._workspace_name:
            try:
                self._workspace_name = optional_text_at(
                    (await call_slack(self._client.auth_test())).data, "team"
                )
            except Undelivered:
                return ""
        return self._workspace_name


def parse_profile(user: str, person: object, workspace: str = "") -> Profile:
    """Reads the `user` object of `users.info`."""
    is_nobody = user in SLACK_ITSELF or any(value_at(person, flag) is True for flag in ("is_bot", "deleted"))
    # An unconfirmed mail address may belong to somebody else.
    confirmed = value_at(person, "is_email_confirmed") is not False
    hints = Hints(
        name=optional_text_at(person, "profile", "real_name") or optional_text_at(person, "real_name"),
        locale=optional_text_at(person, "locale"),
        zone=optional_text_at(person, "tz"),
        mail=optional_text_at(person, "profile", "email") if confirmed else "",
        workspace=workspace,
        may_be_guest=any(value_at(person, flag) is True for flag in _GUEST_FLAGS),
    )
    is_invited = value_at(person, "is_invited_user") is True
    return Profile(hints, _list_homes(person), is_person=not is_nobody, is_invited=is_invited)


def _list_homes(person: object) -> tuple[str, ...]:
    """The workspaces that somebody belongs to. Of another company, Slack may name only the enterprise.

    In an enterprise, `team_id` is any one workspace, or missing. Somebody in a shared channel is no stranger.
    """
    teams = [team for team in list_at(person, "enterprise_user", "teams") if isinstance(team, str) and team]
    home = optional_text_at(person, "team_id") or optional_text_at(person, "enterprise_user", "enterprise_id")
    return tuple(teams or filter(None, [home]))
