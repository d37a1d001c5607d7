"""Calls to webhooks: what the store returns about them, and who makes them."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Protocol

from bot.domain.tools.webhooks import Webhook


@dataclass(frozen=True, slots=True)
class RecordEntry:
    """An entry of the record that may interest a webhook."""

    number: int
    kind: str
    subject: str
    at: datetime
    leaf: str
    """its hash, which no other entry has"""


@dataclass(frozen=True, slots=True)
class Call:
    """The next entry for a webhook, leased to one process."""

    webhook: Webhook
    entry: RecordEntry
    attempts: int
    """this one included"""
    lease_until: datetime


class CallFailed(Exception):
    def __init__(self, trouble: str, wait: timedelta = timedelta(0)) -> None:
        super().__init__(trouble)
        self.trouble = trouble
        """a `WebhookFailure`, or the status code of the answer"""
        self.wait = wait
        """the pause that it asked for"""


class Caller(Protocol):
    """Calls webhooks and seals their secrets."""

    @property
    def hosts(self) -> Collection[str]:
        """The hosts that the operator named."""

    def seal(self, secret: str, address: str) -> str:
        """Encrypts a secret for the store; it only works for this address."""

    def reseal(self, webhook: Webhook) -> str | None:
        """Encrypts the secret with the newest key; None if it already is, or cannot be read."""

    async def tell(self, webhook: Webhook, message: str, content: Mapping[str, object]) -> None:
        """Sends the content as the message with this id; raises CallFailed."""
