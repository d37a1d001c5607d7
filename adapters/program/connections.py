"""Connects to the configured platforms, for both incoming requests and outgoing messages.

A gate is the ASGI application that receives the requests to one path, such as Slack's events. A messenger
sends messages through one connection, which is a pair of a platform and a tenant (a Slack workspace or a
Teams tenant). The connections stay open until the caller closes its exit stack.
"""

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
from adapters.program import public_url
from adapters.program.chat_platforms import CHAT_PLATFORMS
from adapters.program.refused_requests import open_refusal_counter
from adapters.program.settings import Settings
from adapters.web.messenger import WebMessenger
from bot.domain.people.people import Platform
from bot.phrases import Localizers
from bot.ports import Store
from bot.ports.messenger import EMAIL_CONNECTION, Connection
from bot.service.dispatch import Dispatch


@dataclass(frozen=True, slots=True)
class Platforms:
    """The open connections to all platforms."""

    store: Store
    apps: list[ChatApp]
    gates: dict[str, AsgiApp]
    """The ASGI applications by URL path."""
    messengers: MessengerRegistry
    """Includes the web, which needs no credentials. Workspaces that install the app are added later."""
    installing: InstallationManager | None
    """Lets other workspaces install our app. None if they cannot."""
    logins: dict[Connection, MicrosoftLogin]
    """The logins at Microsoft, whose client secrets can expire."""

    async def warm(self) -> None:
        """Does the slow part of each platform's start, which requests need not wait for.

        The order is reversed so that Teams loads its keys first, because loading an SDK can block for longer
        than a request may take.
        """
        for app in reversed(self.apps):
            await app.warm_up()

    async def refresh(self) -> None:
        """Adds the tenants that other processes have seen or installed."""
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
    refused_requests = await stack.enter_async_context(open_refusal_counter(settings.keys_folder))
    gates = {public_url.INSTALLATION_ROUTE: public_url.build_installation_app(signer)}
    messengers = MessengerRegistry({(Platform.WEB, "web"): WebMessenger()})
    logins: dict[Connection, MicrosoftLogin] = {}
    if server := settings.mail_server:
        founded_at = await store.read(lambda tx: tx.groups.all()[0].founded_at)
        origin = f"{settings.url} {founded_at.isoformat()}"
        messengers[EMAIL_CONNECTION] = mail_messenger = MailMessenger(
            server, localizers, settings.url, origin, real_now, signer
        )
        if mail_messenger.login:
            logins[EMAIL_CONNECTION] = mail_messenger.login
    apps, installers, limits = [], {}, RateLimits()
    for chat in CHAT_PLATFORMS:
        if connections := settings.connections(chat):
            changes = PlatformChanges(store, chat.platform)
            app = await stack.enter_async_context(
                chat.serve(connections, dispatch, localizers, limits, clock, changes)
            )
            gates[chat.route] = refused_requests.wrap_gate(chat, app.asgi)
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
