"""Webhooks and the news that they still have to get."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import datetime, timedelta
from functools import partial
from typing import Any

from sqlalchemy import Select, bindparam, delete, func, select

from bot.domain.tools.webhooks import Webhook, WebhookTopic
from bot.ports.webhooks import RecordEntry, WebhookCall
from store.schema.record import events
from store.schema.tools import NEWS, webhooks
from store.schema.types import Instant
from store.statements.queries import is_free, read_row, update_leased
from store.statements.subject import Subject


class Webhooks(Subject):
    """Webhooks. Each has a place in the record, and later entries are still to be sent, in order."""

    def add(self, address: str, news: Collection[WebhookTopic], secret: str, member_id: int) -> Webhook:
        """Adds a webhook that gets news from now on; `secret` is sealed."""
        latest = self._sql.execute(select(func.coalesce(func.max(events.c.number), -1))).scalar_one()
        new = {"address": address, "news": sorted(news), "secret": secret, "member_id": member_id}
        times = {"made_at": self._sql.now, "next_at": self._sql.now}
        return _read_webhook(self._sql.add(webhooks, **new, **times, heard=latest, attempts=0, trouble=""))

    def all(self) -> Sequence[Webhook]:
        return self._list(_read_webhook, select(webhooks).order_by(webhooks.c.id))

    def get(self, webhook_id: int) -> Webhook | None:
        return self._sql.find(webhooks, webhook_id, _read_webhook)

    def delete(self, webhook_id: int) -> None:
        self._sql.execute(delete(webhooks).where(webhooks.c.id == webhook_id))

    def set_secret(self, webhook_id: int, secret: str) -> None:
        """Stores the same secret, sealed with another key."""
        self._sql.update(webhooks, webhook_id, secret=secret)

    def set_owner(self, webhook_id: int, member_id: int) -> None:
        self._sql.update(webhooks, webhook_id, member_id=member_id)

    def wake(self, webhook_id: int) -> None:
        """Tries waiting news now, even after failures."""
        self._sql.update(webhooks, webhook_id, next_at=self._sql.now, attempts=0, trouble_since=None)

    def list_waiting(self) -> Sequence[int]:
        """Webhooks for which there may be news and that are not leased."""
        return [row.id for row in self._sql.rows(_ready, now=self._sql.now) if self._find_next_entry(row)]

    def claim(self, webhook_id: int, time: timedelta) -> WebhookCall | None:
        """Leases a webhook with its next entry; None if there is none, or another process has the lease."""
        ready = _ready().where(webhooks.c.id == webhook_id).with_for_update(skip_locked=True)
        row = self._sql.execute(ready, {"now": self._sql.now}).first()
        entry = self._find_next_entry(row) if row else None
        if row is None or entry is None:
            return None
        until = self._sql.lease(webhooks, [row], time)
        return WebhookCall(_read_webhook(row), entry, row.attempts + 1, until)

    def mark_told(self, call: WebhookCall, *, heard: bool = True) -> None:
        """Moves a webhook past an entry. It has `heard` the entry, or the entry was no news for it."""
        now = self._sql.now
        well = {"heard_at": now, "trouble": "", "trouble_since": None} if heard else {}
        self._settle(call, heard=call.entry.number, attempts=0, next_at=now, **well)

    def mark_failed(self, call: WebhookCall, trouble: str, next_at: datetime | None) -> None:
        """Stores a failed call. The next one is at `next_at`; None pauses the webhook."""
        since = call.webhook.trouble_since or self._sql.now
        self._settle(call, next_at=next_at, trouble=trouble, trouble_since=since)

    def _find_next_entry(self, row: Any) -> RecordEntry | None:  # noqa: ANN401 - a row
        """The first entry after the webhook's place that may be news."""
        columns = (events.c.number, events.c.kind, events.c.subject, events.c.at, events.c.leaf)
        after = select(*columns).where(NEWS, events.c.number > row.heard).order_by(events.c.number)
        return self._first(partial(read_row, RecordEntry), after.limit(1))

    def _settle(self, call: WebhookCall, **values: Any) -> None:  # noqa: ANN401 - columns of any type
        settled = update_leased(webhooks, call.webhook.id, call.lease_until)
        self._sql.execute(settled.values(lease_until=None, **values))


def _read_webhook(row: Any) -> Webhook:  # noqa: ANN401 - a row
    return read_row(Webhook, row, news=tuple(map(WebhookTopic, row.news)))


def _ready() -> Select[Any]:
    now = bindparam("now", type_=Instant)
    return select(webhooks).where(webhooks.c.next_at <= now, is_free(now, webhooks)).order_by(webhooks.c.id)
