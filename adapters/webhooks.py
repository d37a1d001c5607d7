"""Sends signed messages to webhooks, and connects only to addresses that are allowed."""

from __future__ import annotations

import socket
import time
from collections.abc import Collection, Mapping
from datetime import timedelta

import orjson
from aiohttp import (
    ClientConnectorDNSError,
    ClientError,
    ClientSession,
    ClientSSLError,
    ClientTimeout,
    DefaultResolver,
    DummyCookieJar,
    TCPConnector,
)
from aiohttp.abc import AbstractResolver, ResolveResult
from yarl import URL

from adapters.encryption.vault import Locked, Vault
from bot.domain.tools.webhooks import Webhook, WebhookFailure, can_connect, find_url_problem, sign_message
from bot.ports.webhooks import WebhookCallFailed

TIMEOUT = ClientTimeout(total=15, sock_connect=5)
READ = 4096
"""Size of the read buffer in bytes. Only the head of the answer matters."""


class CheckedResolver(AbstractResolver):
    """Resolves a host name to the addresses that we may connect to.

    aiohttp connects to the checked address and does not resolve the name again.
    """

    def __init__(self, hosts: Collection[str], inner: AbstractResolver) -> None:
        self._hosts = hosts
        self._inner = inner

    async def resolve(
        self, host: str, port: int = 0, family: socket.AddressFamily = socket.AF_INET
    ) -> list[ResolveResult]:
        """Raises CallFailed if none of the addresses is allowed."""
        addresses = await self._inner.resolve(host, port, family)
        allowed = [address for address in addresses if can_connect(host, address["host"], self._hosts)]
        if addresses and not allowed:
            raise WebhookCallFailed(WebhookFailure.INSIDE)
        return allowed

    async def close(self) -> None:
        await self._inner.close()


class Webhooks:
    """Implements `bot.ports.webhooks.WebhookCaller`."""

    def __init__(self, hosts: Collection[str], vault: Vault) -> None:
        self.hosts = frozenset(hosts)
        self._vault = vault

    def seal(self, secret: str, address: str) -> str:
        return self._vault.seal(secret, "webhook", address)

    def reseal(self, webhook: Webhook) -> str | None:
        try:
            secret = self._vault.open(webhook.secret, "webhook", webhook.address)
        except Locked:
            return None
        return None if self._vault.is_current(webhook.secret) else self.seal(secret, webhook.address)

    async def send(self, webhook: Webhook, message: str, content: Mapping[str, object]) -> None:
        if trouble := find_url_problem(webhook.address, self.hosts):
            raise WebhookCallFailed(trouble)
        try:
            secret = self._vault.open(webhook.secret, "webhook", webhook.address)
        except Locked:
            raise WebhookCallFailed(WebhookFailure.LOCKED) from None
        body, at = orjson.dumps(content), int(time.time())
        headers = {
            "content-type": "application/json",
            "user-agent": "Plenary",
            "webhook-id": message,
            "webhook-timestamp": str(at),
            "webhook-signature": sign_message(secret, message, at, body),
        }
        status, wait = await self._post(webhook.address, body, headers)
        if not 200 <= status < 300:
            raise WebhookCallFailed(str(status), wait)

    async def _post(self, address: str, body: bytes, headers: Mapping[str, str]) -> tuple[int, timedelta]:
        """Returns the status of the answer and the pause that it asks for. Does not read its body."""
        connector = TCPConnector(
            resolver=CheckedResolver(self.hosts, DefaultResolver()), use_dns_cache=False, force_close=True
        )
        try:
            async with (
                ClientSession(
                    connector=connector, timeout=TIMEOUT, cookie_jar=DummyCookieJar(), read_bufsize=READ
                ) as session,
                session.post(
                    URL(address, encoded=True), data=body, headers=headers, allow_redirects=False
                ) as answer,
            ):
                later = answer.headers.get("retry-after", "")
                return answer.status, timedelta(seconds=int(later[:6]) if later.isdecimal() else 0)
        except ClientConnectorDNSError:
            raise WebhookCallFailed(WebhookFailure.UNKNOWN) from None
        except ClientSSLError:
            raise WebhookCallFailed(WebhookFailure.CERTIFICATE) from None
        except TimeoutError:
            raise WebhookCallFailed(WebhookFailure.SILENT) from None
        except (ClientError, OSError):
            raise WebhookCallFailed(WebhookFailure.UNREACHABLE) from None
