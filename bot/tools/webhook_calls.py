"""Sends news from the record to webhooks, in order and independent of each other."""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import timedelta

from bot.domain.keys import split_key
from bot.domain.tools.webhooks import TOPIC_BY_EVENT, WebhookFailure, WebhookTopic, schedule_retry
from bot.domain.votes.endorsements import gives_endorsement
from bot.ports import Store, Transaction
from bot.ports.webhooks import WebhookCall, WebhookCaller, WebhookCallFailed
from bot.sending import RetryingStore, log_failure

log = logging.getLogger("plenary.tools")

LEASE = timedelta(seconds=60)
"""Longer than any call. After a crash, unfinished news is sent again when this ends."""


@dataclass(slots=True)
class WebhookCaller:
    store: Store
    caller: WebhookCaller
    url: str
    _retrying: RetryingStore = field(init=False)
    _is_resealed: bool = False
    _stopping: bool = False
    _under_way: dict[int, asyncio.Task[None]] = field(default_factory=dict)

    def __post_init__(self) -> None:
        self._retrying = RetryingStore(self.store)

    async def round(self) -> None:
        """Starts sending to all webhooks that have news, and does not wait for them."""
        if not self._is_resealed:
            await self.store.run(self._reseal_secrets)
            self._is_resealed = True
        self._under_way = {number: task for number, task in self._under_way.items() if not task.done()}
        for number in await self.store.read(lambda tx: tx.webhooks.list_due_ids()):
            if number not in self._under_way:
                self._under_way[number] = asyncio.create_task(self._send_all(number))

    async def finish(self) -> None:
        await asyncio.gather(*self._under_way.values())

    async def stop(self) -> None:
        """Starts nothing more, and waits for the current calls, so that their outcome is known."""
        self._stopping = True
        await self.finish()

    def _reseal_secrets(self, tx: Transaction) -> None:
        """Encrypts every secret with the newest key, so that the previous one can be removed."""
        for webhook in tx.webhooks.all():
            if sealed := self.caller.reseal(webhook):
                tx.webhooks.set_secret(webhook.id, sealed)

    async def _send_all(self, number: int) -> None:
        try:
            while not self._stopping and await self._send_next(number):
                pass
        except Exception as error:  # noqa: BLE001 - after any error, the news is sent again when the lease ends
            log_failure(log, "telling a webhook failed", error, webhook=str(number))

    async def _send_next(self, number: int) -> bool:
        claimed = await self._retrying.run(lambda tx: self._claim(tx, number))
        if claimed is None:
            return False
        call, content = claimed
        if content is not None:
            try:
                await self.caller.send(call.webhook, f"msg_{call.entry.leaf[:32]}", content)
            except WebhookCallFailed as failure:
                await self._handle_failure(call, failure)
                return False
        await self._retrying.run(lambda tx: tx.webhooks.mark_done(call, was_delivered=content is not None))
        return True

    def _claim(self, tx: Transaction, number: int) -> tuple[WebhookCall, Mapping[str, object] | None] | None:
        call = tx.webhooks.claim(number, LEASE)
        if call is None:
            return None
        if not tx.people.member(call.webhook.member_id).is_in_community:
            tx.webhooks.mark_failed(call, WebhookFailure.LEFT, None)
            return None
        return call, describe_event(tx, call, self.url)

    async def _handle_failure(self, call: WebhookCall, failure: WebhookCallFailed) -> None:
        log.warning("a webhook did not hear", extra={"webhook": call.webhook.host, "reason": failure.trouble})

        def store_failure(tx: Transaction) -> None:
            retry_at = schedule_retry(
                call.attempts, call.webhook.trouble_since or tx.now, tx.now, failure.wait
            )
            tx.webhooks.mark_failed(call, failure.trouble, None if failure.trouble == GONE else retry_at)

        await self._retrying.run(store_failure)


GONE = "410"
"""The HTTP status of a server that wants no more news."""


def describe_event(tx: Transaction, call: WebhookCall, url: str) -> Mapping[str, object] | None:
    """The news about an entry: links, but no member's text. None if it is no news for this webhook."""
    webhook, entry, news = call.webhook, call.entry, TOPIC_BY_EVENT[call.entry.kind]
    about, key = split_key(entry.subject)
    number = int(key)
    event = {"type": "ping", "timestamp": entry.at.isoformat(timespec="seconds").replace("+00:00", "Z")}
    if news is None:
        return {**event, "data": {}} if number == webhook.id else None
    if news not in webhook.news:
        return None
    if news is WebhookTopic.ENDORSED and not ((vote := tx.votes.get(number)) and gives_endorsement(vote)):
        return None
    resource = {"note": "meetings", "vote": "results"}.get(about, f"{about}s")
    data = {"id": number, "url": f"{url}/{about}s/{number}", "api_url": f"{url}/api/v1/{resource}/{number}"}
    kind = f"{about}.{news}" if about in {"vote", "note"} else entry.kind.replace("-", ".")
    return {**event, "type": kind, "data": data}
