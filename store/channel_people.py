"""The profiles of people in a club's channels who are no members yet, and the accounts that are left out."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import asdict
from datetime import datetime, timedelta
from typing import Any

from sqlalchemy import delete, null, select, update

from bot.domain.people.people import IdentityKey, Platform
from bot.ports.rosters import ChannelPerson, ClubChannel
from bot.requests import ConversationKey, Hints
from store.rosters import hash_account
from store.schema.people import channel_members, conversations, left_out_accounts, rosters
from store.statements.subject import Subject

LEFT_OUT_FOR = timedelta(days=90)
"""How long an account stays left out after it was last in a channel."""
CODE_LENGTH = 10


class ChannelPeople(Subject):
    def list_channels(self) -> Sequence[ClubChannel]:
        """The channels that have a roster or wait for one."""
        query = select(conversations, rosters).join(rosters).where(conversations.c.parked == "")
        return self._list(_read_channel, query.order_by(conversations.c.id))

    def list_people(self, channel: ClubChannel) -> Sequence[ChannelPerson]:
        """The people in a channel whose profile is stored."""
        rows = self._sql.rows_by(channel_members.c.conversation_id, channel.id)
        people = []
        for row in (row for row in rows if row.profile):
            key = IdentityKey(channel.key.platform, channel.key.tenant, row.profile["user"])
            people.append(ChannelPerson(row.hash[:CODE_LENGTH], key, Hints(**row.profile["hints"])))
        return people

    def list_lookups(self, conversation_id: int, keys: Iterable[IdentityKey]) -> dict[IdentityKey, datetime]:
        """When each of these accounts was last looked up. Those that never were are missing."""
        rows = self._sql.rows_by(channel_members.c.conversation_id, conversation_id)
        times = {row.hash: row.looked_up_at for row in rows}
        return {key: at for key in keys if (at := times.get(_hash(key)))}

    def save_profiles(self, conversation_id: int, profiles: Mapping[IdentityKey, Hints | None]) -> None:
        """Stores the results of lookups. None is for an account that cannot be added."""
        for key, hints in profiles.items():
            profile = {"user": key.user, "hints": asdict(hints)} if hints else null()
            row = update(channel_members).filter_by(conversation_id=conversation_id, hash=_hash(key))
            self._sql.execute(row.values(profile=profile, looked_up_at=self._sql.now))

    def note_progress(self, conversation_id: int, *, lacks_profiles: bool) -> None:
        roster = update(rosters).filter_by(conversation_id=conversation_id)
        differs = rosters.c.lacks_profiles.is_distinct_from(int(lacks_profiles))
        self._sql.change(roster.where(differs).values(lacks_profiles=lacks_profiles))

    def drop_profile(self, key: IdentityKey) -> None:
        row = channel_members.c
        in_any_channel = row.conversation_id.in_(select(rosters.c.conversation_id))  # uses the primary key
        stored = update(channel_members).where(
            in_any_channel, row.hash == _hash(key), row.profile.is_not(None)
        )
        self._sql.change(stored.values(profile=null()))

    def leave_out(self, key: IdentityKey, *, is_erased: bool = False) -> None:
        """Keeps an account from being looked up and offered again."""
        self._sql.upsert(
            left_out_accounts, ["hash"], hash=_hash(key), is_erased=is_erased, seen_at=self._sql.now
        )
        self.drop_profile(key)

    def let_in(self, key: IdentityKey) -> None:
        self._sql.change(delete(left_out_accounts).filter_by(hash=_hash(key)))

    def is_left_out(self, key: IdentityKey) -> bool:
        return bool(self._sql.rows_by(left_out_accounts.c.hash, _hash(key)))

    def is_declined(self, key: IdentityKey) -> bool:
        """Whether a secretary has left the account out, and not an erasure."""
        return any(not row.is_erased for row in self._sql.rows_by(left_out_accounts.c.hash, _hash(key)))

    def prune_left_out(self) -> None:
        """Forgets the accounts that have been in no channel for a long time. It must run regularly."""
        row = left_out_accounts.c
        inside = update(left_out_accounts).where(row.hash.in_(select(channel_members.c.hash)))
        with self._sql.unnoticed():
            self._sql.execute(inside.values(seen_at=self._sql.now))
        self._sql.change(delete(left_out_accounts).where(row.seen_at < self._sql.now - LEFT_OUT_FOR))


def _hash(key: IdentityKey) -> str:
    return hash_account(key.platform, key.user)


def _read_channel(row: Any) -> ClubChannel:  # noqa: ANN401 - a row
    is_unread = row.read_at is None
    is_unreadable = is_unread and row.failures > 0
    return ClubChannel(
        row.id,
        ConversationKey(Platform(row.platform), row.tenant, row.external, personal=False),
        row.name or "",
        row.follows,
        is_loading=not is_unreadable and (is_unread or bool(row.lacks_profiles)),
        is_unreadable=is_unreadable,
    )
