"""Reads the members of conversations from Teams: their ids, tenants, names and mail addresses."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from typing import Any
from urllib.parse import quote

from adapters.chat.json_fields import list_at
from adapters.chat.lookup_cache import LookupCache
from adapters.teams.api import Connector
from adapters.teams.payloads import BOT, LONGEST_ID, as_object, as_text, make_contact
from adapters.teams.reference import Reference
from bot.ports import ContentRejected, Gone, Undelivered
from bot.ports.rosters import RosterPage
from bot.requests import NO_PROFILE, Hints

MOST_LOOKUPS = 5  # of people mentioned in one message
MOST_PAGES = 4  # of a roster, 500 members each
MOST_PLACES = 30  # teams and chats in which we look for one person
ROSTER_KEPT = timedelta(hours=1)


@dataclass(frozen=True, slots=True)
class Member:
    """A member of a conversation: their id for this bot, and the tenant of their account."""

    id: str
    home: str = ""


def _read_entra_id(member: Mapping[str, Any]) -> str:
    """A member's Entra id. It is documented as objectId, but Microsoft's library reads aadObjectId."""
    return as_text(member.get("aadObjectId") or member.get("objectId"))


def _read_user(member: Mapping[str, Any]) -> str:
    """The id under which we store a member's account."""
    return _read_entra_id(member) or as_text(member.get("id"), LONGEST_ID)


def _read_member(member: Mapping[str, Any], here: str) -> Member:
    """A member of a conversation in the tenant `here`. Guests have an account of this tenant."""
    home = here if _is_guest(member) else as_text(member.get("tenantId"))
    return Member(as_text(member.get("id"), LONGEST_ID), home)


def _is_guest(member: Mapping[str, Any]) -> bool:
    return "#EXT#" in as_text(member.get("userPrincipalName"))


def _read_domain(member: Mapping[str, Any]) -> str:
    """The tenant's own domain. Its display name needs a permission that bots do not have."""
    domain = as_text(member.get("userPrincipalName")).rpartition("@")[2]
    return domain.removesuffix(".onmicrosoft.com")


def _read_name(member: Mapping[str, Any]) -> str:
    """A roster may only have the parts of a name."""
    parts = f"{as_text(member.get('givenName'))} {as_text(member.get('surname'))}"
    return as_text(member.get("name")).strip() or as_text(parts.strip())


def _read_profile(member: Mapping[str, Any], near: Reference) -> Hints:
    # Only a guest's own tenant could confirm their address.
    is_own = member.get("tenantId") in (None, near.tenant)
    mail = as_text(member.get("email")) if is_own else ""
    is_outsider = not is_own or _is_guest(member) or member.get("userRole") in ("guest", "anonymous")
    return Hints(name=_read_name(member), mail=mail, workspace=_read_domain(member), may_be_guest=is_outsider)


def _read_listed(member: Mapping[str, Any], near: Reference) -> Hints:
    """The profile of somebody in a roster, with the contact for their private chat. A bot has none."""
    known_as = as_text(member.get("id"), LONGEST_ID)
    if known_as.startswith(BOT) or not _read_entra_id(member):
        return NO_PROFILE
    return replace(_read_profile(member, near), contact=make_contact(near, known_as).dump())


class People:
    """The members of the conversations of one bot. `now` returns aware UTC."""

    def __init__(self, connector: Connector, now: Callable[[], datetime]) -> None:
        self._connector = connector
        self._rosters = LookupCache[Mapping[str, Member]](now, {}, ROSTER_KEPT)
        self._newcomers = LookupCache[Member](now, Member(""), ROSTER_KEPT)

    async def fetch_entra_ids(self, near: Reference, ids: Iterable[str]) -> dict[str, str]:
        """Returns the Entra ids of members by the ids that this bot knows, as far as we find them."""
        entra_ids: dict[str, str] = {}
        for known_as in list(ids)[:MOST_LOOKUPS]:
            with suppress(Undelivered):
                if entra_id := _read_entra_id(await self._fetch_member(near, known_as)):
                    entra_ids[known_as] = entra_id
        return entra_ids

    async def fetch_bot_id(self, places: Sequence[Reference], user: str) -> str:
        """Returns a person's id for this bot; raises `Gone` if they are in none of these conversations.

        Teams come first, and each is asked once for all its channels.
        """
        teams_first = sorted(places, key=lambda place: not place.team)
        distinct = {place.team or place.root: place for place in teams_first}
        for conversation, place in list(distinct.items())[:MOST_PLACES]:
            with suppress(Gone, ContentRejected):
                member = await self._fetch_member(replace(place, conversation=conversation), user)
                if known_as := as_text(member.get("id"), LONGEST_ID):
                    return known_as
        raise Gone("in no team or chat that has the app")

    async def fetch_profile(self, near: Reference, user: str) -> Hints:
        """Returns the name and mail address of a member, according to the tenant."""
        return _read_profile(await self._fetch_member(near, user), near)

    async def find_home(self, near: Reference, user: str) -> str:
        """The tenant of a member's account, which differs in shared channels; empty if it is unknown."""
        roster = await self.get_roster(near)
        member = roster.get(user)
        if member is None and roster:

            async def fetch() -> Member:
                return _read_member(await self._fetch_member(near, user), near.tenant)

            member = await self._newcomers.get(f"{near.root}/{user}", fetch)
        return member.home if member else ""

    async def _fetch_member(self, near: Reference, user: str) -> dict[str, Any]:
        return await self._connector.call(
            "GET", near, f"/{quote(near.root, safe='')}/members/{quote(user, safe='')}"
        )

    async def get_roster(self, near: Reference) -> Mapping[str, Member]:
        return await self._rosters.get(near.root, lambda: self._fetch_roster(near))

    async def _fetch_roster(self, near: Reference) -> Mapping[str, Member]:
        """The members of a conversation, by their Entra ids and by their ids for this bot.

        Private and shared channels have members of their own.
        """
        roster: dict[str, Member] = {}
        token = ""
        for _ in range(MOST_PAGES):
            entries, token = await self._fetch_page(near, token)
            for entry in entries:
                if (member := _read_member(entry, near.tenant)).id:
                    roster |= {member.id: member, _read_user(entry): member}
            if not token:
                break
        return roster

    async def list_members(self, near: Reference, token: str) -> RosterPage:
        """One page of the members of a conversation. A group chat has only one."""
        entries, following = await self._fetch_page(near, token)
        profiles = {user: _read_listed(entry, near) for entry in entries if (user := _read_user(entry))}
        return RosterPage([*profiles], following, profiles)

    async def _fetch_page(self, near: Reference, token: str) -> tuple[list[dict[str, Any]], str]:
        """The entries of a page, and the token of the next one."""
        more = f"&continuationToken={quote(token, safe='')}" if token else ""
        page = await self._connector.call(
            "GET", near, f"/{quote(near.root, safe='')}/pagedmembers?pageSize=500{more}"
        )
        following = page.get("continuationToken")
        return [*map(as_object, list_at(page, "members"))], following if isinstance(following, str) else ""
