"""Tokens and webhooks for other tools."""

from __future__ import annotations

import hashlib
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import asdict
from datetime import datetime, timedelta
from functools import partial
from typing import Any

from sqlalchemy import BigInteger, Select, bindparam, delete, func, select, type_coerce, update

from bot.domain.people.people import Platform
from bot.domain.tools.webhooks import News, Token, TokenScope, Webhook
from bot.ports.messenger import Connection
from bot.ports.people import Call, Installation, RecordEntry
from store.engine.queries import is_free, read_row, take_lease, update_leased
from store.engine.subject import Subject
from store.schema.people import feeds, installations
from store.schema.record import NEWS, codes, events, tokens, webhooks
from store.schema.types import MICROSECOND


class Tokens(Subject):
    """Tokens, stored by the hashes of their secrets."""

    def add(self, name: str, sees: TokenScope, secret: str, member_id: int, ends_at: datetime) -> Token:
        new = {"name": name, "sees": sees, "hash": _hash(secret), "member_id": member_id}
        return _token(self._sql.add(tokens, **new, made_at=self._sql.now, ends_at=ends_at))

    def list_since(self, since: datetime) -> Sequence[Token]:
        """Tokens that expire after an instant, in order of creation."""
        return self._list(_token, select(tokens).where(tokens.c.ends_at > since).order_by(tokens.c.id))

    def get(self, token_id: int) -> Token | None:
        return self._sql.find(tokens, token_id, _token)

    def find_by_secret(self, secret: str) -> Token | None:
        """The unexpired token with this secret."""
        good = (tokens.c.hash == _hash(secret), tokens.c.ends_at > self._sql.now)
        return self._first(_token, select(tokens).where(*good))

    def delete(self, token_id: int) -> None:
        self._sql.execute(delete(tokens).where(tokens.c.id == token_id))

    def set_owner(self, token_id: int, member_id: int) -> None:
        self._sql.update(tokens, token_id, member_id=member_id)

    def mark_used(self, token_id: int) -> None:
        self._sql.update(tokens, token_id, used_at=self._sql.now)


class Webhooks(Subject):
    """Webhooks. Each has a place in the record, and later entries are still to be sent, in order."""

    def add(self, address: str, news: Collection[News], secret: str, member_id: int) -> Webhook:
        """Adds a webhook that gets news from now on; `secret` is sealed."""
        latest = select(func.coalesce(func.max(events.c.number), -1)).scalar_subquery()
        new = {"address": address, "news": sorted(news), "secret": secret, "member_id": member_id}
        times = {"made_at": self._sql.now, "next_at": self._sql.now}
        return _webhook(self._sql.add(webhooks, **new, **times, heard=latest, attempts=0, trouble=""))

    def all(self) -> Sequence[Webhook]:
        return self._list(_webhook, select(webhooks).order_by(webhooks.c.id))

    def get(self, webhook_id: int) -> Webhook | None:
        return self._sql.find(webhooks, webhook_id, _webhook)

    def delete(self, webhook_id: int) -> None:
        self._sql.execute(delete(webhooks).where(webhooks.c.id == webhook_id))

    def set_secret(self, webhook_id: int, secret: str) -> None:
        """Stores the same secret, sealed with another key."""
        self._sql.update(webhooks, webhook_id, secret=secret)

    def wake(self, webhook_id: int) -> None:
        """Tries waiting news now, even after failures."""
        self._sql.update(webhooks, webhook_id, next_at=self._sql.now, attempts=0, trouble_since=None)

    def list_waiting(self) -> Sequence[int]:
        """Webhooks for which there may be news and that are not leased."""
        return [row.id for row in self._sql.rows(_ready, now=self._sql.now) if self._next(row)]

    def claim(self, webhook_id: int, time: timedelta) -> Call | None:
        """Leases a webhook with its next entry; None if there is none, or another process has the lease."""
        ready = _ready().where(webhooks.c.id == webhook_id).with_for_update(skip_locked=True)
        row = self._sql.execute(ready, {"now": self._sql.now}).first()
        entry = self._next(row) if row else None
        if row is None or entry is None:
            return None
        until = take_lease(self._sql, webhooks, [row], time)
        return Call(_webhook(row), entry, row.attempts + 1, until)

    def mark_told(self, call: Call, *, heard: bool = True) -> None:
        """Moves a webhook past an entry. It has `heard` the entry, or the entry was no news for it."""
        now = self._sql.now
        well = {"heard_at": now, "trouble": "", "trouble_since": None} if heard else {}
        self._settle(call, heard=call.entry.number, attempts=0, next_at=now, **well)

    def mark_failed(self, call: Call, trouble: str, next_at: datetime | None) -> None:
        """Stores a failed call. The next one is at `next_at`; None pauses the webhook."""
        since = call.webhook.trouble_since or self._sql.now
        self._settle(call, next_at=next_at, trouble=trouble, trouble_since=since)

    def _next(self, row: Any) -> RecordEntry | None:  # noqa: ANN401 - a row
        """The first entry after the webhook's place that may be news."""
        columns = (events.c.number, events.c.kind, events.c.subject, events.c.at, events.c.leaf)
        after = select(*columns).where(NEWS, events.c.number > row.heard).order_by(events.c.number)
        return self._first(partial(read_row, RecordEntry), after.limit(1))

    def _settle(self, call: Call, **values: Any) -> None:  # noqa: ANN401 - columns of any type
        settled = update_leased(webhooks, call.webhook.id, call.lease_until)
        self._sql.execute(settled.values(lease_until=None, **values))


def _ready() -> Select[Any]:
    now = bindparam("now", type_=webhooks.c.next_at.type)
    return select(webhooks).where(webhooks.c.next_at <= now, is_free(now, webhooks)).order_by(webhooks.c.id)


def _hash(secret: str) -> str:
    return hashlib.sha256(secret.encode()).hexdigest()


_token = partial(read_row, Token)


def _webhook(row: Any) -> Webhook:  # noqa: ANN401 - a row
    return read_row(Webhook, row, news=tuple(map(News, row.news)))


class Feeds(Subject):
    """Private calendars, at most one per member; only the hash of its secret is stored."""

    def set_token(self, member_id: int, token: str) -> None:
        self._sql.upsert(feeds, ["member_id"], member_id=member_id, hash=_hash(token), since=self._sql.now)

    def delete(self, member_id: int) -> bool:
        """Deletes a member's calendar; False if there was none."""
        return self._sql.change(delete(feeds).where(feeds.c.member_id == member_id)) > 0

    def created_at(self, member_id: int) -> datetime | None:
        """When the calendar got its current secret; None if there is no calendar."""
        found: datetime | None = self._sql.execute(
            select(feeds.c.since).where(feeds.c.member_id == member_id)
        ).scalar()
        return found

    def find_owner(self, token: str) -> int | None:
        found: int | None = self._sql.execute(
            select(feeds.c.member_id).where(feeds.c.hash == _hash(token))
        ).scalar()
        return found


class Codes(Subject):
    """Single-use codes and web sessions; only their hashes are stored."""

    def issue(self, code: str, kind: str, payload: Mapping[str, Any], expires_at: datetime) -> None:
        """Stores a code, replaces an identical earlier one, and deletes expired codes."""
        self._sql.execute(delete(codes).where(codes.c.expires_at <= self._sql.now))
        self._sql.upsert(
            codes, ["hash"], hash=_hash(code), kind=kind, payload=dict(payload), expires_at=expires_at
        )

    def peek(self, code: str, kind: str) -> Mapping[str, Any] | None:
        """The payload of an unexpired code, without using it."""
        found: Mapping[str, Any] | None = self._sql.execute(
            select(codes.c.payload).where(*self._valid(code, kind))
        ).scalar()
        return found

    def renew(self, code: str, kind: str, payload: Mapping[str, Any], expires_at: datetime) -> None:
        """Changes payload and expiry of an unexpired code."""
        self._sql.execute(
            update(codes).where(*self._valid(code, kind)).values(payload=dict(payload), expires_at=expires_at)
        )

    def postpone(self, kinds: Collection[str], by: timedelta) -> None:
        """Extends all codes of these kinds, before the clock is moved forward."""
        later = type_coerce(codes.c.expires_at, BigInteger) + by // MICROSECOND
        self._sql.execute(update(codes).where(codes.c.kind.in_(kinds)).values(expires_at=later))

    def use(self, code: str, kind: str) -> Mapping[str, Any] | None:
        """Uses a code up and returns its payload; None if it is unknown, used or expired.

        It is one statement, so only one of two simultaneous attempts succeeds.
        """
        found: Mapping[str, Any] | None = self._sql.execute(
            delete(codes).where(*self._valid(code, kind)).returning(codes.c.payload)
        ).scalar()
        return found

    def revoke(self, kind: str, is_meant: Callable[[Mapping[str, Any]], bool]) -> bool:
        """Ends the unexpired codes whose payload is meant; False if there are none."""
        valid = select(codes.c.hash, codes.c.payload).where(
            codes.c.kind == kind, codes.c.expires_at > self._sql.now
        )
        ended = [row.hash for row in self._sql.execute(valid) if is_meant(row.payload)]
        return bool(ended) and self._sql.change(delete(codes).where(codes.c.hash.in_(ended))) > 0

    def _valid(self, code: str, kind: str) -> tuple[Any, ...]:
        return (codes.c.hash == _hash(code), codes.c.kind == kind, codes.c.expires_at > self._sql.now)


class Installations(Subject):
    def all(self) -> Sequence[Installation]:
        every = select(installations).order_by(installations.c.platform, installations.c.tenant)
        return self._list(_installation, every)

    def get(self, connection: Connection) -> Installation | None:
        return next((one for one in self.all() if one.connection == connection), None)

    def save(self, installation: Installation) -> None:
        """Adds an installation, or replaces the earlier one of the same workspace."""
        platform, tenant = installation.connection
        values = asdict(installation) | {"platform": platform.value, "tenant": tenant}
        del values["connection"]
        self._sql.upsert(installations, ["platform", "tenant"], **values)


def _installation(row: Any) -> Installation:  # noqa: ANN401 - a row
    return read_row(Installation, row, connection=(Platform(row.platform), row.tenant))
