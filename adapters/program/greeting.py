"""What `plenary serve` says in a terminal: what is connected, and what to do next."""

from __future__ import annotations

import logging

from adapters.program.chat_platforms import PLATFORMS
from adapters.program.connection_checks import check_connections
from adapters.program.settings import Settings
from bot.domain.instants import to_local
from bot.people.start_codes import has_secretary_in_chat
from bot.ports import Store, Transaction
from bot.service.diagnosis.problems import Success

log = logging.getLogger("plenary")


async def greet(store: Store, settings: Settings, listening: str) -> None:
    """`listening` is the address on which the server takes requests."""
    name, meeting = await store.read(lambda tx: (tx.community.names[0][1], tx.meetings.current_or_next()))
    log.info("Plenary is running for %s, at %s", name, listening)
    if meeting:
        begins = to_local(meeting.starts_at, meeting.zone)
        log.info("The next meeting is on %s.", f"{begins:%A %-d %B %Y at %H:%M}")
    for finding in await check_connections(settings):
        if isinstance(finding, Success):
            log.info("✓ %s", finding.what)
        else:
            log.info("✗ %s %s", finding.what, finding.remedy)
    chats = {chat.platform.value.capitalize(): bool(settings.connections(chat)) for chat in PLATFORMS}
    if unused := [
        way for way, is_set in {**chats, "email": bool(settings.mail_server)}.items() if not is_set
    ]:
        log.info("Not set up: %s.", ", ".join(unused))
    used = [chat for chat, is_set in chats.items() if is_set]
    log.info("%s", await store.read(lambda tx: _say_next_step(tx, used, settings.url or listening)))
    log.info("Keep this window open. Stop Plenary with Ctrl+C.")


def _say_next_step(tx: Transaction, chats: list[str], url: str) -> str:
    where = " or ".join(chats)
    if chats and has_secretary_in_chat(tx):
        return f"Next: send “help” to Plenary in {where}."
    if chats:
        return (
            f"Next: the secretary types the line with the setup code in {where}. "
            "If you do not have a code, stop Plenary and run “plenary start-code”."
        )
    if tx.people.list_with_role("secretary"):
        return f"Next: sign in at {url}/sign-in"
    return "Next: there is no secretary yet, so stop Plenary and run “plenary invite-secretary NAME”."
