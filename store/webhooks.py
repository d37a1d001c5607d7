"""Stores webhooks, and how far each has got in delivering its events.

The events are the numbered entries of the event log (the record), and are delivered one at a time, in order.
A process leases a webhook's next entry with `claim`, and then calls `mark_done` or `mark_failed`.

In a row, `address` is the URL and `news` has the topics. `heard` is the number of the last entry that the
webhook has received or does not need, and `heard_at` is when a call last succeeded. `trouble` says why calls
fail.
"""

from collections.abc import Collection, Sequence
from datetime import datetime, timedelta
from functools import partial
from typing import Any

from sqlalchemy import Select, bindparam, delete, func, select

from bot.domain.high_water import Removal, RemovalKind
from bot.domain.tools.webhooks import Webhook, WebhookTopic
from bot.ports.webhooks import RecordEntry, WebhookCall
from store.removals import Removals
from store.schema.record import events
from store.schema.tools import IS_WEBHOOK_EVENT, webhooks
from store.schema.types import Instant
from store.statements.queries import is_unleased, read_row, update_leased
from store.statements.subject import Subject


class Webhooks(Subject):
    def add(self, url: str, topics: Collection[WebhookTopic], secret: str, member_id: int) -> Webhook:
        """Adds a webhook that gets the events of these topics from now on. `secret` is already encrypted."""
        latest = self._sql.execute(select(func.coalesce(func.max(events.c.number), -1))).scalar_one()
        values = {"address": url, "news": sorted(topics), "secret": secret, "member_id": member_id}
        times = {"made_at": self._sql.now, "next_at": self._sql.now}
        return _read_webhook(
            self._sql.insert_returning(webhooks, **values, **times, heard=latest, attempts=0, trouble="")
        )

    def all(self) -> Sequence[Webhook]:
        return self._list(_read_webhook, select(webhooks).order_by(webhooks.c.id))

    def get(self, webhook_id: int) -> Webhook | None:
        return self._sql.find(webhooks, webhook_id, _read_webhook)

    def delete(self, webhook_id: int) -> None:
        self._sql.execute(delete(webhooks).where(webhooks.c.id == webhook_id))
        Removals(self._sql).note(Removal(RemovalKind.WEBHOOK, webhook_id))

    def set_secret(self, webhook_id: int, secret: str) -> None:
        """Stores the same secret, encrypted with another key."""
        self._sql.update(webhooks, webhook_id, secret=secret)

    def set_owner(self, webhook_id: int, member_id: int) -> None:
        self._sql.update(webhooks, webhook_id, member_id=member_id)

    def retry_now(self, webhook_id: int) -> None:
        """Makes a webhook's pending events due now, even if it has failed or is paused."""
        self._sql.update(webhooks, webhook_id, next_at=self._sql.now, attempts=0, trouble_since=None)

    def list_due_ids(self) -> Sequence[int]:
        """Returns the ids of the webhooks that are due, are not leased, and may have an event to deliver."""
        return [
            row.id for row in self._sql.rows(_select_ready, now=self._sql.now) if self._find_next_entry(row)
        ]

    def claim(self, webhook_id: int, duration: timedelta) -> WebhookCall | None:
        """Leases a webhook with its next entry.

        Returns None if there is none, or another process has the lease.
        """
        ready = _select_ready().where(webhooks.c.id == webhook_id).with_for_update(skip_locked=True)
        row = self._sql.execute(ready, {"now": self._sql.now}).first()
        entry = self._find_next_entry(row) if row else None
        if row is None or entry is None:
            return None
        until = self._sql.lease(webhooks, [row], duration)
        return WebhookCall(_read_webhook(row), entry, row.attempts + 1, until)

    def mark_done(self, call: WebhookCall, *, was_delivered: bool = True) -> None:
        """Moves a webhook past an entry. `was_delivered` is False if the webhook did not need the entry."""
        now = self._sql.now
        success = {"heard_at": now, "trouble": "", "trouble_since": None} if was_delivered else {}
        self._end_lease(call, heard=call.entry.number, attempts=0, next_at=now, **success)

    def mark_failed(self, call: WebhookCall, trouble: str, next_at: datetime | None) -> None:
        """Records a failed call and its reason. The retry is at `next_at`; None pauses the webhook."""
        since = call.webhook.trouble_since or self._sql.now
        self._end_lease(call, next_at=next_at, trouble=trouble, trouble_since=since)

    def _find_next_entry(self, row: Any) -> RecordEntry | None:  # noqa: ANN401 - a row
        """Returns the first entry after `heard` of a kind that webhooks can get, or None."""
        columns = (events.c.number, events.c.kind, events.c.subject, events.c.at, events.c.leaf)
        query = (
            select(*columns).where(IS_WEBHOOK_EVENT, events.c.number > row.heard).order_by(events.c.number)
        )
        return self._first(partial(read_row, RecordEntry), query.limit(1))

    def _end_lease(self, call: WebhookCall, **values: Any) -> None:  # noqa: ANN401 - columns of any type
        """Stores the values and ends the lease. It has no effect if the caller has lost the lease."""
        statement = update_leased(webhooks, call.webhook.id, call.lease_until)
        self._sql.execute(statement.values(lease_until=None, **values))


def _read_webhook(row: Any) -> Webhook:  # noqa: ANN401 - a row
    return read_row(Webhook, row, news=tuple(map(WebhookTopic, row.news)))


def _select_ready() -> Select[Any]:
    now = bindparam("now", type_=Instant)
    return (
        select(webhooks).where(webhooks.c.next_at <= now, is_unleased(now, webhooks)).order_by(webhooks.c.id)
    )
