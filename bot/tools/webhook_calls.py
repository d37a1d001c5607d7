"""Sends news from the record to webhooks, in order and independent of each other."""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import timedelta

from bot.domain.keys import split_key
from bot.domain.tools.webhooks import KINDS, News, schedule_retry
from bot.domain.votes.endorsements import gives_endorsement
from bot.ports import Store, Transaction
from bot.ports.webhooks import Call, Caller, CallFailed
from bot.sending import PatientStore, log_failure

log = logging.getLogger("plenary.tools")

LEASE = timedelta(seconds=60)
"""Longer than any call. After a crash, unfinished news is sent again when this ends."""


@dataclass(slots=True)
class WebhookCaller:
    store: Store
    caller: Caller
    url: str
    _patient: PatientStore = field(init=False)
    _sealed_anew: bool = False
    _stopping: bool = False
    _under_way: dict[int, asyncio.Task[None]] = field(default_factory=dict)

    def __post_init__(self) -> None:
        self._patient = PatientStore(self.store)

    async def round(self) -> None:
        """Starts sending to all webhooks that have news, and does not wait for them."""
        if not self._sealed_anew:
            await self.store.run(self._seal_anew)
            self._sealed_anew = True
        self._under_way = {number: task for number, task in self._under_way.items() if not task.done()}
        for number in await self.store.read(lambda tx: tx.webhooks.list_waiting()):
            if number not in self._under_way:
                self._under_way[number] = asyncio.create_task(self._tell(number))

    async def finish(self) -> None:
        await asyncio.gather(*self._under_way.values())

    async def stop(self) -> None:
        """Starts nothing more, and waits for the current calls, so that their outcome is known."""
        self._stopping = True
        await self.finish()

    def _seal_anew(self, tx: Transaction) -> None:
        """Encrypts every secret with the newest key, so that the previous one can be removed."""
        for webhook in tx.webhooks.all():
            if sealed := self.caller.reseal(webhook):
                tx.webhooks.set_secret(webhook.id, sealed)

    async def _tell(self, number: int) -> None:
        try:
            while not self._stopping and await self._tell_next(number):
                pass
        except Exception as error:  # noqa: BLE001 - after any error, the news is sent again when the lease ends
            log_failure(log, "telling a webhook failed", error, webhook=str(number))

    async def _tell_next(self, number: int) -> bool:
        claimed = await self._patient.run(lambda tx: self._claim(tx, number))
        if claimed is None:
            return False
        call, content = claimed
        if content is not None:
            try:
                await self.caller.tell(call.webhook, f"msg_{call.entry.leaf[:32]}", content)
            except CallFailed as unheard:
                await self._handle_unheard(call, unheard)
                return False
        await self._patient.run(lambda tx: tx.webhooks.mark_told(call, heard=content is not None))
        return True

    def _claim(self, tx: Transaction, number: int) -> tuple[Call, Mapping[str, object] | None] | None:
        call = tx.webhooks.claim(number, LEASE)
        return (call, describe_event(tx, call, self.url)) if call else None

    async def _handle_unheard(self, call: Call, unheard: CallFailed) -> None:
        log.warning("a webhook did not hear", extra={"webhook": call.webhook.host, "reason": unheard.trouble})

        def note(tx: Transaction) -> None:
            since = call.webhook.trouble_since or tx.now
            again = (
                None
                if unheard.trouble == GONE
                else schedule_retry(call.attempts, since, tx.now, unheard.wait)
            )
            tx.webhooks.mark_failed(call, unheard.trouble, again)

        await self._patient.run(note)


GONE = "410"
"""The HTTP status of a server that wants no more news."""


def describe_event(tx: Transaction, call: Call, url: str) -> Mapping[str, object] | None:
    """The news about an entry: only links, no text of anybody. None if it is no news for this webhook."""
    webhook, entry, news = call.webhook, call.entry, KINDS[call.entry.kind]
    about, key = split_key(entry.subject)
    number = int(key)
    happened = {"type": "ping", "timestamp": entry.at.isoformat(timespec="seconds").replace("+00:00", "Z")}
    if news is None:
        return {**happened, "data": {}} if number == webhook.id else None
    if news not in webhook.news:
        return None
    if news is News.ENDORSED and not ((vote := tx.votes.get(number)) and gives_endorsement(vote)):
        return None
    read = {"note": "meetings", "vote": "results"}.get(about, f"{about}s")
    data = {"id": number, "url": f"{url}/{about}s/{number}", "api_url": f"{url}/api/v1/{read}/{number}"}
    kind = f"{about}.{news}" if about in {"vote", "note"} else entry.kind.replace("-", ".")
    return {**happened, "type": kind, "data": data}
