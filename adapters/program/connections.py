"""Connects to the configured platforms: their gates, their messengers, and what they load later."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import AsyncExitStack
from dataclasses import dataclass
from datetime import datetime

from adapters.chat.asgi import AsgiApp
from adapters.chat.changes import PlatformChanges
from adapters.chat.installing import InstallationManager
from adapters.chat.messengers import MessengerRegistry
from adapters.chat.platform import ChatApp, real_now
from adapters.chat.rate_limits import RateLimits
from adapters.encryption.key_folder import KeyFolder
from adapters.encryption.vault import Vault
from adapters.mail.messenger import MailMessenger
from adapters.microsoft import MicrosoftLogin
from adapters.program import public_address
from adapters.program.chat_platforms import PLATFORMS
from adapters.program.refused_requests import keep_counting
from adapters.program.settings import Settings
from adapters.web.messenger import WebMessenger
from bot.domain.people.people import Platform
from bot.phrases import Localizers
from bot.ports import Store
from bot.ports.messenger import EMAIL_CONNECTION, Connection
from bot.service.dispatch import Dispatch


@dataclass(frozen=True, slots=True)
class Platforms:
    store: Store
    apps: list[ChatApp]
    gates: dict[str, AsgiApp]
    messengers: MessengerRegistry
    """includes the web, which needs no credentials; installed workspaces are added later"""
    installing: InstallationManager | None
    """None if workspaces cannot install our app"""
    logins: dict[Connection, MicrosoftLogin]

    async def warm(self) -> None:
        """Loads the keys for Teams first, because loading an SDK can block longer than a request may take."""
        for app in reversed(self.apps):
            await app.warm_up()

    async def refresh(self) -> None:
        """Adds the tenants that other processes have met or installed."""
        await self.messengers.discover_tenants(self.store)
        if self.installing:
            await self.installing.refresh()


async def open_platforms(
    settings: Settings,
    store: Store,
    dispatch: Dispatch,
    localizers: Localizers,
    stack: AsyncExitStack,
    clock: Callable[[], datetime] = real_now,
) -> Platforms:
    signer = KeyFolder(settings.keys_folder).signer
    refused = await stack.enter_async_context(keep_counting(settings.keys_folder))
    gates = {public_address.ROUTE: public_address.build_gate(signer)}
    messengers = MessengerRegistry({(Platform.WEB, "web"): WebMessenger()})
    logins: dict[Connection, MicrosoftLogin] = {}
    if server := settings.mail_server:
        founded = await store.read(lambda tx: tx.groups.all()[0].founded_at)
        origin = f"{settings.url} {founded.isoformat()}"
        messengers[EMAIL_CONNECTION] = mail = MailMessenger(
            server, localizers, settings.url, origin, real_now, signer
        )
        if mail.login:
            logins[EMAIL_CONNECTION] = mail.login
    apps, installers, limits = [], {}, RateLimits()
    for chat in PLATFORMS:
        if ours := settings.connections(chat):
            changes = PlatformChanges(store, chat.platform)
            app = await stack.enter_async_context(
                chat.serve(ours, dispatch, localizers, limits, clock, changes)
            )
            gates[chat.route] = refused.watch(chat, app.asgi)
            messengers.update({(chat.platform, tenant): app.messengers[tenant] for tenant in app.messengers})
            logins |= {(chat.platform, tenant): login for tenant, login in app.logins.items()}
            apps.append(app)
            if app.installer:
                installers[chat.platform] = app.installer
            if app.shared_messenger:
                messengers.shared[chat.platform] = app.shared_messenger
        elif chat.without_credentials:
            gates[chat.route] = chat.without_credentials
    installing = None
    if installers and settings.secret_keys:
        installing = InstallationManager(
            store, Vault(settings.secret_keys), localizers, installers, messengers
        )
    platforms = Platforms(store, apps, gates, messengers, installing, logins)
    await platforms.refresh()
    return platforms
