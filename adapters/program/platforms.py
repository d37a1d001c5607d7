"""Opens the configured platforms: their gates, their messengers, and what they load after the start."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Mapping
from contextlib import AsyncExitStack
from dataclasses import dataclass
from datetime import datetime
from functools import partial

from adapters.chat.asgi import App
from adapters.chat.installing import Installing
from adapters.chat.limits import Limits
from adapters.chat.platform import Changes, Connections, real_now
from adapters.clock import repeating
from adapters.mail.messenger import MailMessenger
from adapters.program.chat_platforms import PLATFORMS
from adapters.program.settings import Settings
from adapters.seals import Vault
from adapters.web.events import WebMessenger
from bot.domain.people.people import Platform
from bot.phrases import Speeches
from bot.ports import MAIL, Messenger, Store
from bot.ports.messenger import Connection
from bot.service.dispatch import Dispatch


@dataclass(frozen=True, slots=True)
class Platforms:
    gates: dict[str, App]
    messengers: Mapping[Connection, Messenger]
    """includes the web, which needs no credentials; installed workspaces are added later"""
    installing: Installing | None
    """None if workspaces cannot install our app"""
    warm: Callable[[], Awaitable[None]]


async def open_platforms(
    settings: Settings,
    store: Store,
    dispatch: Dispatch,
    words: Speeches,
    stack: AsyncExitStack,
    clock: Callable[[], datetime] = real_now,
) -> Platforms:
    gates: dict[str, App] = {}
    messengers = Connections({(Platform.WEB, "web"): WebMessenger()})
    if server := settings.mail_server:
        founded = await store.read(lambda tx: tx.groups.all()[0].founded_at)
        origin = f"{settings.url} {founded.isoformat()}"
        messengers[Platform.WEB, MAIL] = MailMessenger(server, words, settings.url, origin, real_now)
    apps, installers, limits = [], {}, Limits()
    for chat in PLATFORMS:
        if ours := settings.connections(chat):
            changes = Changes(store, chat.platform)
            app = await stack.enter_async_context(chat.served(ours, dispatch, words, limits, clock, changes))
            gates[chat.route] = app.asgi
            messengers.update({(chat.platform, tenant): one for tenant, one in app.messengers.items()})
            apps.append(app)
            if app.installer:
                installers[chat.platform] = app.installer
            if app.shared:
                messengers.shared[chat.platform] = app.shared
        elif chat.unset:
            gates[chat.route] = chat.unset
    looks: list[Callable[[], Awaitable[None]]] = [partial(messengers.look, store)]
    installing = None
    if installers and settings.secret_keys:
        installing = Installing(store, Vault(settings.secret_keys), words, installers, messengers)
        looks.append(installing.refresh)
    for look in looks:
        await look()
        stack.enter_context(repeating(look))

    async def warm() -> None:
        """Loads the keys for Teams first, because loading an SDK can block longer than a request may take."""
        for app in reversed(apps):
            await app.warm()

    return Platforms(gates, messengers, installing, warm)
