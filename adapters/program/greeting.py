"""Greets the operator who runs `plenary serve` in a terminal: what is connected, and what to do next."""

import logging

from adapters.program.chat_platforms import CHAT_PLATFORMS
from adapters.program.connection_checks import check_connections
from adapters.program.settings import Settings
from bot.domain.instants import to_local
from bot.people.start_codes import has_secretary_in_chat
from bot.ports import Store, Transaction
from bot.ports.viewed_store import viewed_by
from bot.ports.viewers import COMMON
from bot.service.diagnosis.findings import Success

log = logging.getLogger("plenary")


async def greet_operator(store: Store, settings: Settings, listen_url: str) -> None:
    """Logs the greeting. `listen_url` is the host and port on which the server accepts requests."""
    names, meeting = await store.read(lambda tx: (tx.community.names, tx.meetings.current_or_next()))
    _language, name = names[0]
    log.info("Plenary is running for %s, at %s", name, listen_url)
    if meeting:
        local_start = to_local(meeting.starts_at, meeting.zone)
        log.info("The next meeting is on %s.", f"{local_start:%A %-d %B %Y at %H:%M}")
    for finding in await check_connections(settings):
        if isinstance(finding, Success):
            log.info("✓ %s", finding.what)
        else:
            log.info("✗ %s %s", finding.what, finding.remedy)

    used_chats, unused_platforms = _split_platforms(settings)
    if unused_platforms:
        log.info("Not set up: %s.", ", ".join(unused_platforms))
    next_step = await store.read(
        viewed_by(COMMON, lambda tx: _describe_next_step(tx, used_chats, settings.url or listen_url))
    )
    log.info("%s", next_step)
    log.info("Keep this window open. Stop Plenary with Ctrl+C.")


def _split_platforms(settings: Settings) -> tuple[list[str], list[str]]:
    """Returns the names of the chats that are set up, and of the platforms that are not, including email."""
    used_chats = []
    unused_platforms = []
    for chat in CHAT_PLATFORMS:
        name = chat.platform.value.capitalize()
        if settings.connections(chat):
            used_chats.append(name)
        else:
            unused_platforms.append(name)
    if not settings.mail_server:
        unused_platforms.append("email")
    return used_chats, unused_platforms


def _describe_next_step(tx: Transaction, chats: list[str], url: str) -> str:
    """Returns what the operator should do next. `chats` has the names of the configured chat platforms."""
    chat_names = " or ".join(chats)
    # The community has started once a secretary has an account in a chat.
    if chats and has_secretary_in_chat(tx):
        return f"Next: send “help” to Plenary in {chat_names}."
    if chats:
        return (
            f"Next: the secretary types the line with the setup code in {chat_names}. "
            "If you do not have a code, stop Plenary and run “plenary start-code”."
        )
    if tx.people.list_with_role("secretary"):
        return f"Next: sign in at {url}/sign-in"
    return "Next: there is no secretary yet, so stop Plenary and run “plenary invite-secretary NAME”."
