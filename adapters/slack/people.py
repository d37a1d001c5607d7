"""Reads people's profiles from Slack: name, language, time zone and mail address."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Mapping, Sequence
from datetime import datetime

from slack_sdk.errors import SlackClientError
from slack_sdk.web.async_client import AsyncWebClient

from adapters.chat.answer_cache import LONGEST_LOOKUP, MOST, Profiles
from adapters.chat.fields import optional_text_at, value_at
from adapters.slack.api import call_slack
from bot.ports import Gone, Uncertain, Undelivered
from bot.requests import Hints
from bot.sending.bounded_dict import BoundedDict

MOST_EXCHANGED = 400
"""Number of people whose new ids Slack returns in one call."""
MOST_NAMED = 10
"""Number of people whose names are looked up for one message."""
_SLACKBOT = "USLACKBOT"
_GUEST_FLAGS = ("is_restricted", "is_ultra_restricted", "is_stranger")


class People:
    """The people of one workspace by user id. `now` returns aware UTC."""

    def __init__(self, team: str, client: AsyncWebClient, now: Callable[[], datetime]) -> None:
        self._team = team
        self._client = client
        self._profiles = Profiles(now)
        self._ours = BoundedDict[str, bool](MOST)
        self._colleagues = BoundedDict[str, bool](MOST)
        self._workspace_name = ""

    async def get_hints(self, user: str) -> Hints:
        """The profile of `user`; empty if Slack does not answer in time."""
        return await self._profiles.get(user, lambda: self._fetch(user))

    async def get_names(self, users: Sequence[str]) -> Mapping[str, str]:
        """The names of people, as far as Slack returns them in time."""
        first_users = users[:MOST_NAMED]
        hints = await asyncio.gather(*map(self.get_hints, first_users))
        return {user: hint.name for user, hint in zip(first_users, hints, strict=True) if hint.name}

    async def get_colleagues(self, users: Sequence[str]) -> Mapping[str, Hints]:
        """The profiles of those users who are people of this workspace, and not apps or former members."""
        profiles = zip(users, await asyncio.gather(*map(self.get_hints, users)), strict=True)
        return {user: hints for user, hints in profiles if self._colleagues.get(user)}

    async def is_ours(self, user: str) -> bool:
        """Whether somebody from another workspace of the enterprise also belongs to ours.

        Raises the exceptions of a `Messenger`, and TimeoutError.
        """
        if user not in self._ours:
            try:
                async with asyncio.timeout(LONGEST_LOOKUP):
                    answer = await call_slack(self._client.users_info(user=user))
            except Gone:
                return False
            teams = value_at(answer["user"], "enterprise_user", "teams")
            self._ours[user] = isinstance(teams, list) and self._team in teams
        return self._ours[user]

    async def fetch_global_ids(self, users: Sequence[str]) -> Mapping[str, str]:
        """The new ids of at most `MOST_EXCHANGED` people after the workspace has joined an enterprise.

        Raises the exceptions of a `Messenger`.
        """
        answer = await call_slack(self._client.migration_exchange(users=users))
        ids = answer.get("user_id_map")
        return ids if isinstance(ids, dict) else {}

    def forget(self) -> None:
        """Clears the cache, for example after the app was removed."""
        self._profiles.forget()
        self._ours.clear()

    async def _fetch(self, user: str) -> Hints:
        try:
            answer = await call_slack(self._client.users_info(user=user, include_locale=True))
        except SlackClientError as error:
            raise Uncertain(type(error).__name__) from error
        person = answer["user"]
        is_nobody = user == _SLACKBOT or any(value_at(person, flag) is True for flag in ("is_bot", "deleted"))
        self._colleagues[user] = value_at(person, "team_id") == self._team and not is_nobody
        # An unconfirmed mail address may belong to somebody else.
        confirmed = value_at(person, "is_email_confirmed") is not False
        return Hints(
            name=optional_text_at(person, "profile", "real_name") or optional_text_at(person, "real_name"),
            locale=optional_text_at(person, "locale"),
            zone=optional_text_at(person, "tz"),
            mail=optional_text_at(person, "profile", "email") if confirmed else "",
            workspace=await self._fetch_workspace_name(),
            may_be_guest=any(value_at(person, flag) is True for flag in _GUEST_FLAGS),
        )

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
