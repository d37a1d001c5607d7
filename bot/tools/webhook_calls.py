"""Sends the events in the record to webhooks.

The record is the community's numbered log of events. Each webhook works through it in order, in a task of its
own, so a slow webhook does not delay the others. To send an entry, a process leases the webhook, calls it
outside any transaction, and then stores the outcome. The scheduler calls `round` regularly.
"""

import asyncio
import logging
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import timedelta

from bot.domain.keys import split_key
from bot.domain.tools.webhooks import TOPIC_BY_EVENT, WebhookFailure, WebhookTopic, schedule_retry
from bot.domain.votes.endorsements import gives_endorsement
from bot.ports import Store, Transaction
from bot.ports.viewed_store import ViewedStore
from bot.ports.viewers import COMMON
from bot.ports.webhooks import WebhookCall, WebhookCaller, WebhookCallFailed
from bot.sending import RetryingStore, log_failure

log = logging.getLogger("plenary.tools")

LEASE_DURATION = timedelta(seconds=60)
"""Longer than any call. After a crash, an unfinished event is sent again when the lease expires."""


@dataclass(slots=True)
class WebhookSender:
    store: Store
    caller: WebhookCaller
    """Makes the HTTP requests, and encrypts the webhooks' secrets."""
    url: str
    """Plenary's base URL, for the links in events."""
    _retrying: RetryingStore = field(init=False)
    _is_resealed: bool = False
    """Whether the first round has already encrypted the webhooks' secrets with the newest key."""
    _is_stopping: bool = False
    _tasks: dict[int, asyncio.Task[None]] = field(default_factory=dict)
    """The sending task of each webhook, by the webhook's id."""

    def __post_init__(self) -> None:
        self.store = ViewedStore(self.store, COMMON)
        self._retrying = RetryingStore(self.store)

    async def round(self) -> None:
        """Starts sending to all webhooks that have pending events, and does not wait for them."""
        if not self._is_resealed:
            await self.store.run(self._reseal_secrets)
            self._is_resealed = True
        self._tasks = {webhook_id: task for webhook_id, task in self._tasks.items() if not task.done()}
        for webhook_id in await self.store.read(lambda tx: tx.webhooks.list_due_ids()):
            if webhook_id not in self._tasks:
                self._tasks[webhook_id] = asyncio.create_task(self._send_all(webhook_id))

    async def finish(self) -> None:
        """Waits until the running tasks are done."""
        await asyncio.gather(*self._tasks.values())

    async def stop(self) -> None:
        """Starts nothing more, and waits for the current calls, so that their outcome is known."""
        self._is_stopping = True
        await self.finish()

    def _reseal_secrets(self, tx: Transaction) -> None:
        """Encrypts every secret with the newest key, so that the previous one can be removed."""
        for webhook in tx.webhooks.all():
            if sealed := self.caller.reseal(webhook):
                tx.webhooks.set_secret(webhook.id, sealed)

    async def _send_all(self, webhook_id: int) -> None:
        try:
            while not self._is_stopping and await self._send_next(webhook_id):
                pass
        # After any error, the event is sent again when the lease expires.
        except Exception as error:  # noqa: BLE001
            log_failure(log, "telling a webhook failed", error, webhook=str(webhook_id))

    async def _send_next(self, webhook_id: int) -> bool:
        """Sends the webhook's next entry, or skips one that is not for it. Returns whether to continue."""
        claimed = await self._retrying.run(lambda tx: self._claim(tx, webhook_id))
        if claimed is None:
            return False
        call, payload = claimed
        if payload is not None:
            message_id = f"msg_{call.entry.leaf[:32]}"  # `leaf` is the entry's unique hash
            try:
                await self.caller.send(call.webhook, message_id, payload)
            except WebhookCallFailed as failure:
                await self._handle_failure(call, failure)
                return False
        await self._retrying.run(lambda tx: tx.webhooks.mark_done(call, was_delivered=payload is not None))
        return True

    def _claim(
        self, tx: Transaction, webhook_id: int
    ) -> tuple[WebhookCall, Mapping[str, object] | None] | None:
        """Leases the webhook's next entry, and returns it with its payload. An entry to skip has no payload.

        Returns None if there is nothing to lease. If the webhook's owner has left, it pauses the webhook and
        returns None too.
        """
        call = tx.webhooks.claim(webhook_id, LEASE_DURATION)
        if call is None:
            return None
        if not tx.people.member(call.webhook.member_id).is_in_community:
            tx.webhooks.mark_failed(call, WebhookFailure.LEFT, next_at=None)
            return None
        return call, build_event_payload(tx, call, self.url)

    async def _handle_failure(self, call: WebhookCall, failure: WebhookCallFailed) -> None:
        """Schedules a retry. Pauses the webhook if it has failed for too long, or its server answers 410.

        `failure.trouble` is the reason: an HTTP status, or a `WebhookFailure`.
        """
        log.warning("a webhook did not hear", extra={"webhook": call.webhook.host, "reason": failure.trouble})

        def store_failure(tx: Transaction) -> None:
            failing_since = call.webhook.trouble_since or tx.now
            retry_at = schedule_retry(call.attempts, failing_since, tx.now, retry_after=failure.wait)
            if failure.trouble == HTTP_GONE:
                retry_at = None  # without a retry, the webhook is paused
            tx.webhooks.mark_failed(call, failure.trouble, retry_at)

        await self._retrying.run(store_failure)


HTTP_GONE = "410"
"""The HTTP status of a server that wants no more events."""


def build_event_payload(tx: Transaction, call: WebhookCall, base_url: str) -> Mapping[str, object] | None:
    """Returns the JSON payload for a record entry, or None if the entry is not for this webhook.

    The payload has links, but no text that a member has written.
    """
    webhook = call.webhook
    entry = call.entry
    topic = TOPIC_BY_EVENT[entry.kind]
    subject_type, key = split_key(entry.subject)  # such as "vote" and "12"
    subject_id = int(key)
    timestamp = entry.at.isoformat(timespec="seconds").replace("+00:00", "Z")
    # An entry without a topic is a test, which only the tested webhook gets.
    if topic is None:
        return {"type": "ping", "timestamp": timestamp, "data": {}} if subject_id == webhook.id else None
    if topic not in webhook.news:  # the topics that it subscribes to
        return None
    # Each entry that makes a result final has the topic `ENDORSED`, even if the vote endorses no document.
    # Such an entry is skipped.
    if topic is WebhookTopic.ENDORSED:
        vote = tx.votes.get(subject_id)
        if vote is None or not gives_endorsement(vote):
            return None
    # A "note" is a meeting's minutes.
    resource = {"note": "meetings", "vote": "results"}.get(subject_type, f"{subject_type}s")
    data = {
        "id": subject_id,
        "url": f"{base_url}/{subject_type}s/{subject_id}",
        "api_url": f"{base_url}/api/v1/{resource}/{subject_id}",
    }
    # For example "vote.endorsed" from the topic, or "update.posted" from the entry's kind.
    event_type = (
        f"{subject_type}.{topic}" if subject_type in {"vote", "note"} else entry.kind.replace("-", ".")
    )
    return {"type": event_type, "timestamp": timestamp, "data": data}
