"""Connects to the configured platforms, for both incoming requests and outgoing messages.

- A `ChatApp` is the running adapter of one chat platform.
- A gate is the ASGI application that receives the requests to one path, such as Slack's events.
- A messenger sends messages through one connection, which is a pair of a platform and a tenant (a Slack
  workspace or a Teams tenant).

The connections stay open until the caller closes its exit stack.
"""

from collections.abc import Callable, Mapping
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
from bot.ports.viewed_store import ViewedStore
from bot.ports.viewers import EVERYTHING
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

        `apps` has Slack before Teams. The order is reversed so that Teams loads its keys first, because
        loading an SDK can block for longer than a request may take.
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
    """Sets up the web and email, and starts the adapter of each chat platform in the settings."""
    signer = KeyFolder(settings.keys_folder).signer
    refused_requests = await stack.enter_async_context(open_refusal_counter(settings.keys_folder))
    # This gate has nothing to do with installing the app. It answers with a fingerprint of our key, so that
    # `plenary doctor --try` can check that the public URL leads here.
    gates = {public_url.INSTALLATION_ROUTE: public_url.build_installation_app(signer)}
    messengers = MessengerRegistry({(Platform.WEB, "web"): WebMessenger()})
    logins: dict[Connection, MicrosoftLogin] = {}

    if server := settings.mail_server:
        origin = await _identify_database(store, settings.url)
        mail_messenger = MailMessenger(server, localizers, settings.url, origin, real_now, signer)
        messengers[EMAIL_CONNECTION] = mail_messenger
        if mail_messenger.login:
            logins[EMAIL_CONNECTION] = mail_messenger.login

    apps: dict[Platform, ChatApp] = {}
    limits = RateLimits()
    for chat in CHAT_PLATFORMS:
        if credentials := settings.connections(chat):
            # With `changes` the adapter stores what the platform reports, such as a channel's new id.
            changes = PlatformChanges(ViewedStore(store, EVERYTHING), chat.platform)
            app = await stack.enter_async_context(
                chat.serve(credentials, dispatch, localizers, limits, clock, changes)
            )
            apps[chat.platform] = app
            gates[chat.route] = refused_requests.wrap_gate(chat, app.asgi)
            _register_messengers(messengers, chat.platform, app)
            logins |= {(chat.platform, tenant): login for tenant, login in app.logins.items()}
        elif chat.without_credentials:  # the gate to use until the platform is configured
            gates[chat.route] = chat.without_credentials

    installing = _build_installation_manager(settings, store, localizers, apps, messengers)
    platforms = Platforms(store, list(apps.values()), gates, messengers, installing, logins)
    await platforms.refresh()
    return platforms


async def _identify_database(store: Store, url: str) -> str:
    """Returns a text that is unique to this database, so that its emails get unique Message-IDs."""
    founded_at = await store.read(lambda tx: tx.groups.all()[0].founded_at)
    return f"{url} {founded_at.isoformat()}"


def _register_messengers(messengers: MessengerRegistry, platform: Platform, app: ChatApp) -> None:
    """Adds the app's messenger for each tenant, and the one that all its tenants share, if any."""
    messengers.update({(platform, tenant): app.messengers[tenant] for tenant in app.messengers})
    if app.shared_messenger:
        messengers.shared[platform] = app.shared_messenger


def _build_installation_manager(
    settings: Settings,
    store: Store,
    localizers: Localizers,
    apps: Mapping[Platform, ChatApp],
    messengers: MessengerRegistry,
) -> InstallationManager | None:
    """Returns None unless other workspaces can install an app, and there is a key to encrypt their tokens."""
    installers = {platform: app.installer for platform, app in apps.items() if app.installer}
    if not installers or not settings.secret_keys:
        return None
    return InstallationManager(store, Vault(settings.secret_keys), localizers, installers, messengers)
