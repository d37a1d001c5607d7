"""Lets a workspace install Plenary itself through OAuth, and connects every process to it.

The person who installs it agrees on the platform's page, which redirects back with a code. `install`
exchanges that code for a token, and stores the token encrypted (`Vault.seal` encrypts, and `Vault.open`
decrypts). Each process then calls `refresh`, which creates a messenger for every stored installation.

A messenger sends the outbox's messages to one workspace. A tenant is the id of a workspace, and a
`Connection` is the pair (platform, tenant).
"""

import logging
from collections.abc import Awaitable, Callable, Mapping, MutableMapping
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from enum import Enum
from functools import partial
from typing import Protocol

from adapters.encryption.vault import Vault, VaultLocked
from bot.domain.people.people import IdentityKey, Platform
from bot.people import workspaces
from bot.people.cards.workspaces import render_greeting
from bot.phrases import Localizers
from bot.ports import Address, ConnectionBroken, Messenger, Store, Transaction, Undelivered
from bot.ports.messenger import Connection
from bot.ports.people import Installation
from bot.ports.viewed_store import viewed_by
from bot.ports.viewers import EVERYTHING
from bot.requests import ConversationKey
from bot.views import Card

log = logging.getLogger("plenary.installing")

CONSENT_TIMEOUT = timedelta(minutes=10)
"""How long somebody may take to agree on the platform's page."""


class InstallFailure(Enum):
    """Why Plenary was not installed."""

    CANCELLED = "cancelled"
    EXPIRED = "expired"
    """The installation link has expired or has already been used."""
    WHOLE_ORGANISATION = "whole organisation"
    """The installation is for a whole enterprise instead of one workspace."""
    UNREACHABLE = "unreachable"
    MISCONFIGURED = "misconfigured"
    FORBIDDEN = "forbidden"
    ACCOUNT = "account"
    """The person's account is not ready, for example because its email address is not verified."""


class NotInstalled(Exception):
    def __init__(self, why: InstallFailure, reason: str = "") -> None:
        super().__init__(reason or why.value)
        self.why = why


@dataclass(frozen=True, slots=True)
class Grant:
    """What a platform returns when a workspace installs Plenary."""

    tenant: str
    name: str
    """The name of the workspace."""
    app: str
    installer: str
    """The user id of the person who installed it."""
    scopes: str
    token: str = field(repr=False)


class Installer(Protocol):
    """The platform's side of an installation."""

    def build_consent_url(self, state: str, redirect_url: str) -> str:
        """Returns the URL of the platform's page where people agree.

        It passes `state` on to `redirect_url`.
        """

    async def exchange_code(self, code: str, redirect_url: str) -> Grant:
        """Exchanges the code that the platform sent back for a grant; raises NotInstalled."""

    def connect(self, tenant: str, token: str) -> Messenger:
        """Starts serving a workspace, or continues with a new token, and returns its messenger."""

    def on_removal(self, callback: Callable[[str, datetime], Awaitable[None]]) -> None:
        """Registers a callback for when a workspace removes Plenary. It gets the tenant and the time."""


class DisconnectedMessenger:
    """The messenger of a workspace without a usable token, for example after it has removed Plenary.

    Every call raises `ConnectionBroken`, so that the workspace's messages stay pending.
    """

    async def post(self, address: Address, card: Card, mark: str, *, repeat: bool) -> str:  # noqa: ARG002
        raise ConnectionBroken(workspaces.APP_REMOVED_REASON)

    async def edit(self, address: Address, reference: str, card: Card) -> None:  # noqa: ARG002
        raise ConnectionBroken(workspaces.APP_REMOVED_REASON)

    async def find(self, address: Address, mark: str) -> str | None:  # noqa: ARG002
        raise ConnectionBroken(workspaces.APP_REMOVED_REASON)


@dataclass(slots=True)
class InstallationManager:
    """Keeps `messengers` in sync with the stored installations.

    Connections that are already in `messengers` at the start come from the settings, and are left alone.
    """

    store: Store
    vault: Vault
    localizers: Localizers
    installers: Mapping[Platform, Installer]
    messengers: MutableMapping[Connection, Messenger]
    _tokens_in_use: dict[Connection, str] = field(default_factory=dict)
    """The encrypted token with which each workspace is served."""
    _from_settings: frozenset[Connection] = frozenset()

    def __post_init__(self) -> None:
        self._from_settings = frozenset(self.messengers)
        for platform, installer in self.installers.items():
            installer.on_removal(partial(self._record_removal, platform))

    async def install(self, platform: Platform, code: str, redirect_url: str) -> Installation:
        """Stores a new installation, serves the workspace and greets the installer; raises NotInstalled."""
        grant = await self.installers[platform].exchange_code(code, redirect_url)
        connection = (platform, grant.tenant)
        sealed = self.vault.seal(grant.token, *_build_encryption_context(connection, grant.app))

        def record(tx: Transaction) -> tuple[Installation, Card]:
            new_installation = Installation(
                connection, grant.app, grant.name, grant.installer, grant.scopes, tx.now, sealed
            )
            workspaces.record_installation(tx, new_installation)
            tenant = tx.tenants.get(*connection)
            # Installing does not admit a workspace to the community, so its admission may still be pending.
            is_admitted = tenant is not None and tenant.admitted_at is not None
            # `fit` chooses the wording for a club or for a community of organisations.
            l10n = self.localizers(tx.community.languages[0]).fit(tx.community)
            return new_installation, render_greeting(tx, grant.name, is_admitted=is_admitted, l10n=l10n)

        installation, greeting = await self.store.run(viewed_by(EVERYTHING, record))
        await self.refresh()
        await self._greet(installation, greeting)
        return installation

    async def _record_removal(self, platform: Platform, tenant: str, at: datetime) -> None:
        await self.store.run(
            viewed_by(EVERYTHING, lambda tx: workspaces.record_removal(tx, (platform, tenant), at))
        )
        await self.refresh()

    async def refresh(self) -> None:
        """Starts to serve new installations and stops serving removed ones."""
        for installation in await self.store.read(lambda tx: tx.installations.all()):
            connection = installation.connection
            is_managed_here = connection[0] in self.installers and connection not in self._from_settings
            if is_managed_here and self._tokens_in_use.get(connection) != installation.token:
                await self._serve(installation)

    async def _serve(self, installation: Installation) -> None:
        """Connects a workspace with its stored token. Without a readable token, its messages stay pending."""
        connection = installation.connection
        platform, tenant = connection
        self.messengers[connection] = DisconnectedMessenger()
        self._tokens_in_use[connection] = installation.token
        # A workspace that has removed Plenary has no token.
        if not installation.token:
            return
        try:
            token = self.vault.open(
                installation.token, *_build_encryption_context(connection, installation.app)
            )
        except VaultLocked as error:
            log.warning("the token of workspace %s cannot be read: %s", tenant, error)
            return
        self.messengers[connection] = self.installers[platform].connect(tenant, token)
        if not self.vault.is_current(installation.token):
            await self._reseal(installation, token)

    async def _reseal(self, installation: Installation, token: str) -> None:
        """Encrypts the token again with the current key, so that the operator can remove the old key."""
        sealed = self.vault.seal(token, *_build_encryption_context(installation.connection, installation.app))

        def write(tx: Transaction) -> None:
            # Do not overwrite an installation that has changed in the meantime.
            if tx.installations.get(installation.connection) == installation:
                tx.installations.save(replace(installation, token=sealed))

        await self.store.run(write)

    async def _greet(self, installation: Installation, card: Card) -> None:
        """Greets the person who installed Plenary. They also see the same in their browser."""
        platform, tenant = installation.connection
        user = installation.installer
        person = IdentityKey(platform, tenant, user)
        conversation = ConversationKey(platform, tenant, user, personal=True)
        address = Address(conversation, reference="", zone="UTC", person=person)
        try:
            await self.messengers[installation.connection].post(address, card, "installed", repeat=False)
        except Undelivered as error:
            log.warning("the person who installed the app was not greeted: %s", error)


def _build_encryption_context(connection: Connection, app: str) -> tuple[str, str, str]:
    """Returns the values to which an encrypted token is bound.

    They stay the same if a workspace joins an enterprise.
    """
    platform, tenant = connection
    return platform.value, app, tenant
