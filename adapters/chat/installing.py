"""Lets workspaces install our app themselves, and serves them in every process."""

from __future__ import annotations

import logging
from collections.abc import Awaitable, Callable, Mapping, MutableMapping
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from enum import Enum
from functools import partial
from typing import Protocol

from adapters.encryption.vault import Locked, Vault
from bot.domain.people.people import IdentityKey, Platform
from bot.people import workspaces
from bot.people.cards.workspaces import render_greeting
from bot.phrases import Localizers
from bot.ports import Address, ConnectionBroken, Messenger, Store, Transaction, Undelivered
from bot.ports.messenger import Connection
from bot.ports.people import Installation
from bot.requests import ConversationKey
from bot.views import Card

log = logging.getLogger("plenary.installing")

WAITS = timedelta(minutes=10)
"""How long somebody may take to agree on the platform's page."""


class Failure(Enum):
    """Why an app was not installed."""

    CANCELLED = "cancelled"
    EXPIRED = "expired"
    WHOLE_ORGANISATION = "whole organisation"
    UNREACHABLE = "unreachable"
    MISCONFIGURED = "misconfigured"
    FORBIDDEN = "forbidden"
    ACCOUNT = "account"


class NotInstalled(Exception):
    def __init__(self, why: Failure, reason: str = "") -> None:
        super().__init__(reason or why.value)
        self.why = why


@dataclass(frozen=True, slots=True)
class Grant:
    """What a platform gives us when a workspace installs our app."""

    tenant: str
    name: str
    app: str
    installer: str
    scopes: str
    token: str = field(repr=False)


class Installer(Protocol):
    """A platform whose workspaces can install our app."""

    def page(self, state: str, back: str) -> str:
        """The address of the platform's page where people agree. It redirects to `back` with `state`."""

    async def exchange_code(self, code: str, back: str) -> Grant:
        """Exchanges the code that the platform sent back for a grant; raises NotInstalled."""

    def connect(self, tenant: str, token: str) -> Messenger:
        """Serves a workspace from now on, or continues with a new token."""

    def when_removed(self, heard: Callable[[str, datetime], Awaitable[None]]) -> None:
        """Registers a callback for workspaces that remove our app. It gets the tenant and the time."""


class Removed:
    """Replaces the messenger of a workspace that has removed our app, so that its messages wait."""

    async def post(self, address: Address, card: Card, mark: str, *, repeat: bool) -> str:  # noqa: ARG002
        raise ConnectionBroken(workspaces.APP_REMOVED_REASON)

    async def edit(self, address: Address, reference: str, card: Card) -> None:  # noqa: ARG002
        raise ConnectionBroken(workspaces.APP_REMOVED_REASON)

    async def find(self, address: Address, mark: str) -> str | None:  # noqa: ARG002
        raise ConnectionBroken(workspaces.APP_REMOVED_REASON)


@dataclass(slots=True)
class Installing:
    """Keeps `messengers` in line with the stored installations, except connections from the settings."""

    store: Store
    vault: Vault
    localizers: Localizers
    installers: Mapping[Platform, Installer]
    messengers: MutableMapping[Connection, Messenger]
    _live: dict[Connection, str] = field(default_factory=dict)
    """the encrypted token with which each workspace is served"""
    _from_settings: frozenset[Connection] = frozenset()

    def __post_init__(self) -> None:
        self._from_settings = frozenset(self.messengers)
        for platform, installer in self.installers.items():
            installer.when_removed(partial(self._note_removal, platform))

    async def install(self, platform: Platform, code: str, back: str) -> Installation:
        """Stores a new installation, serves the workspace and greets the installer; raises NotInstalled."""
        grant = await self.installers[platform].exchange_code(code, back)
        connection = (platform, grant.tenant)
        sealed = self.vault.seal(grant.token, *_sealing_place(connection, grant.app))

        def note(tx: Transaction) -> tuple[Installation, Card]:
            here = Installation(
                connection, grant.app, grant.name, grant.installer, grant.scopes, tx.now, sealed
            )
            workspaces.record_installation(tx, here)
            tenant = tx.tenants.get(*connection)
            admitted = tenant is not None and tenant.admitted_at is not None
            l10n = self.localizers(tx.community.languages[0]).fit(tx.community)
            return here, render_greeting(tx, grant.name, is_admitted=admitted, l10n=l10n)

        installation, greeting = await self.store.run(note)
        await self.refresh()
        await self._greet(installation, greeting)
        return installation

    async def _note_removal(self, platform: Platform, tenant: str, at: datetime) -> None:
        await self.store.run(lambda tx: workspaces.record_removal(tx, (platform, tenant), at))
        await self.refresh()

    async def refresh(self) -> None:
        """Starts to serve new installations and stops serving removed ones."""
        for installation in await self.store.read(lambda tx: tx.installations.all()):
            connection = installation.connection
            is_ours_to_serve = connection[0] in self.installers and connection not in self._from_settings
            if is_ours_to_serve and self._live.get(connection) != installation.token:
                await self._serve(installation)

    async def _serve(self, installation: Installation) -> None:
        """Connects a workspace with its stored token. Without a token that we can read, its messages wait."""
        connection = platform, tenant = installation.connection
        self.messengers[connection] = Removed()
        self._live[connection] = installation.token
        if not installation.token:
            return
        try:
            token = self.vault.open(installation.token, *_sealing_place(connection, installation.app))
        except Locked as locked:
            log.warning("the token of workspace %s cannot be read: %s", tenant, locked)
            return
        self.messengers[connection] = self.installers[platform].connect(tenant, token)
        if not self.vault.is_current(installation.token):
            await self._reseal(installation, token)

    async def _reseal(self, installation: Installation, token: str) -> None:
        """Encrypts the token with the first key, so that the operator can remove the old key."""
        sealed = self.vault.seal(token, *_sealing_place(installation.connection, installation.app))

        def write(tx: Transaction) -> None:
            if tx.installations.get(installation.connection) == installation:
                tx.installations.save(replace(installation, token=sealed))

        await self.store.run(write)

    async def _greet(self, installation: Installation, card: Card) -> None:
        """Greets the person who installed the app. They also see the same in their browser."""
        platform, tenant = installation.connection
        user = installation.installer
        person = IdentityKey(platform, tenant, user)
        address = Address(ConversationKey(platform, tenant, user, personal=True), "", "UTC", person)
        try:
            await self.messengers[installation.connection].post(address, card, "installed", repeat=False)
        except Undelivered as error:
            log.warning("the person who installed the app was not greeted: %s", error)


def _sealing_place(connection: Connection, app: str) -> tuple[str, str, str]:
    """What an encrypted token is bound to. These values stay the same if a workspace joins an enterprise."""
    platform, tenant = connection
    return platform.value, app, tenant
