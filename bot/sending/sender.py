"""Sends one message and stores the outcome. Transactions come before and after the call, never around it."""

from __future__ import annotations

import asyncio
import logging
import random
from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import TypeVar

from bot import ports
from bot.domain.people.people import IdentityKey
from bot.ports.messenger import Connection, MessengerCall
from bot.ports.timers import TimerKind
from bot.requests import ConversationKey
from bot.sending.rate_limits import Budgets
from bot.sending.retrying_store import RetryingStore
from bot.views import Card

T = TypeVar("T")

log = logging.getLogger("plenary.sending")

LEASE = timedelta(seconds=60)
"""How long the messages of a crashed sender wait. A third of it is for starting a call, the rest for
finishing it."""
BEGINS = LEASE / 3
"""Time to start a call after the claim, by a monotonic clock. Later the message is left for the next claim.
"""
LONGEST_CALL = timedelta(seconds=30)
"""Longest call: three answers of 10 s each, which is well within the lease."""
RETRY = timedelta(seconds=5)
LONGEST_RETRY = timedelta(minutes=10)
SHORTEST_CUT, LONGEST_CUT = timedelta(minutes=1), timedelta(minutes=15)
LOOKS_AGAIN = timedelta(seconds=5)
"""Time between two checks whether a cut connection works again."""
AS_GOOD_AS_CUT = timedelta(hours=1)
"""A connection that is throttled for this long counts as broken."""

Messengers = Mapping[Connection, ports.Messenger]


class Late(Exception):
    """It is too late to start a call, because the lease may end before the call does."""


@dataclass(frozen=True, slots=True)
class OutgoingMessage:
    """A message to send, and what to store when its outcome is known."""

    address: ports.Address
    card: Card
    mark: str
    """the id by which a retry finds the message if an earlier attempt has posted it"""
    attempts: int
    """including this one; above 1 an earlier attempt may have been sent"""
    sent: Callable[[ports.Transaction, str], None]
    again: Callable[[ports.Transaction, datetime, bool], None]
    """tries again after an instant; the last argument says whether it may have been sent"""
    park: Callable[[ports.Transaction, ports.Undelivered], None]
    """handles a refusal that concerns only this message or its conversation"""
    reference: str = ""
    """reference of the message to edit; empty for a new one"""
    live: bool = False
    """whether it shows a current state, which may have changed since an earlier attempt"""
    awaited: bool = False
    """whether its reader is waiting for it, so that it ignores the limit for one conversation"""


@dataclass(slots=True)
class Sender:
    """Sends messages. `monotonic` returns seconds for budgets and leases."""

    store: RetryingStore
    messengers: Messengers
    monotonic: Callable[[], float]
    budgets: Budgets = field(default_factory=Budgets)
    _reached: dict[Connection, float] = field(default_factory=dict)
    """when a message last got through"""
    _forbidden: dict[ConversationKey | IdentityKey, float] = field(default_factory=dict)
    """since when a rule blocks messages, by reader"""

    async def send(self, outgoing: OutgoingMessage, claimed: float) -> None:
        """Sends an outgoing message if its budget allows it. `claimed` is the time before the claim."""
        messenger = self.messengers.get(outgoing.address.connection)
        if messenger is None:
            await self._postpone(outgoing, LONGEST_RETRY.total_seconds())
        elif wait := self._take_budget(outgoing):
            await self._postpone(outgoing, wait)
        else:
            await self._send(messenger, outgoing, claimed)

    def _take_budget(self, outgoing: OutgoingMessage) -> float:
        """Counts the call and returns 0, or returns the seconds until the budget allows it."""
        call: MessengerCall = "edit" if outgoing.reference else "post"
        return self.budgets.take(outgoing.address, self.monotonic(), call, awaited=outgoing.awaited)

    async def _send(self, messenger: ports.Messenger, outgoing: OutgoingMessage, claimed: float) -> None:
        try:
            reference = await self._deliver(messenger, outgoing, claimed + BEGINS.total_seconds())
        except Late:
            log.warning("too late to send; left alone")
            await self._postpone(outgoing, 0)
        except ports.Throttled as throttled:
            await self._handle_throttled(outgoing, throttled)
        except ports.Deferred as deferred:
            await self._postpone(outgoing, deferred.seconds)
        except ports.ConnectionBroken as broken:
            await self._handle_cut(outgoing, str(broken))
        except ports.Forbidden as forbidden:
            await self._handle_forbidden(outgoing, forbidden)
        except (ports.Gone, ports.Missing, ports.ContentRejected) as refused:
            await self._park(outgoing, refused)
        except ports.Uncertain as uncertain:
            log.warning("no clear answer; tried again later", extra={"reason": str(uncertain)[:200]})
            await self._handle_failure(outgoing, str(uncertain))
        except Exception as error:
            log.exception("sending failed")
            await self._handle_failure(outgoing, type(error).__name__)
        else:
            self._reached[outgoing.address.connection] = self.monotonic()
            self._forbidden.pop(_find_reader_key(outgoing), None)
            await self.store.run(lambda tx: _note_success(tx, outgoing, reference))

    async def _deliver(self, messenger: ports.Messenger, outgoing: OutgoingMessage, until: float) -> str:
        """Edits or posts a message. If an earlier attempt may have worked, it looks for its message."""
        address = outgoing.address
        card = outgoing.card
        mark = outgoing.mark
        if outgoing.reference:
            await self._call_in_time(until, lambda: messenger.edit(address, outgoing.reference, card))
            return outgoing.reference
        message_id: str | None = ""
        if outgoing.attempts > 1:
            message_id = await self._call_in_time(until, lambda: messenger.find(address, mark))
        if message_id:
            if outgoing.live:
                await self._call_in_time(until, lambda: messenger.edit(address, message_id, card))
            return message_id
        return await self._call_in_time(
            until, lambda: messenger.post(address, card, mark, repeat=message_id is None)
        )

    async def _call_in_time(self, until: float, call: Callable[[], Awaitable[T]]) -> T:
        """Makes a call only if the lease is certain to last until its end."""
        if self.monotonic() > until:
            raise Late
        try:
            async with asyncio.timeout(LONGEST_CALL.total_seconds()):
                return await call()
        except TimeoutError:
            raise ports.Uncertain("no answer in time") from None

    async def _postpone(self, outgoing: OutgoingMessage, seconds: float) -> None:
        wait = timedelta(seconds=seconds)
        await self.store.run(lambda tx: outgoing.again(tx, tx.now + wait, False))

    async def _park(self, outgoing: OutgoingMessage, refused: ports.Undelivered) -> None:
        """A message refused for its content is our mistake."""
        level = logging.ERROR if isinstance(refused, ports.ContentRejected) else logging.WARNING
        log.log(level, "a message was refused", extra={"reason": str(refused)[:200]})
        await self.store.run(lambda tx: outgoing.park(tx, refused))

    async def _handle_forbidden(self, outgoing: OutgoingMessage, forbidden: ports.Forbidden) -> None:
        """Tries again in a minute. If others get messages by then, only this reader is blocked."""
        now, pause = self.monotonic(), SHORTEST_CUT.total_seconds()
        since = self._forbidden.setdefault(_find_reader_key(outgoing), now)
        if now - since < pause:
            await self._postpone(outgoing, pause)
        elif self._reached.get(outgoing.address.connection, since) > since:
            self._forbidden.pop(_find_reader_key(outgoing), None)
            await self._park(outgoing, forbidden)
        else:
            await self._handle_cut(outgoing, str(forbidden))

    async def _handle_cut(self, outgoing: OutgoingMessage, reason: str) -> None:
        """Pauses the whole connection, and tries again at longer intervals."""
        connection = outgoing.address.connection
        log.warning("a connection is cut", extra={"connection": ":".join(connection), "reason": reason[:200]})

        def note(tx: ports.Transaction) -> timedelta:
            pause = min(max(tx.now - mark_cut(tx, connection, reason), SHORTEST_CUT), LONGEST_CUT)
            tx.senders.pause(connection, tx.now + pause, reason)
            outgoing.again(tx, tx.now + pause, False)
            return pause

        pause = await self.store.run(note)
        self.budgets.pause(connection, min(pause, LOOKS_AGAIN).total_seconds(), self.monotonic())

    async def _handle_throttled(self, outgoing: OutgoingMessage, throttled: ports.Throttled) -> None:
        """Pauses one method of the platform, or the whole connection."""
        connection = outgoing.address.connection
        self.budgets.pause(connection, throttled.seconds, self.monotonic(), throttled.call)
        if throttled.call:
            await self._postpone(outgoing, throttled.seconds)
            return

        def note(tx: ports.Transaction) -> None:
            until = tx.now + timedelta(seconds=throttled.seconds)
            if tx.now - tx.senders.pause(connection, until, throttled.reason) >= AS_GOOD_AS_CUT:
                mark_cut(tx, connection, throttled.reason)
            outgoing.again(tx, until, False)

        await self.store.run(note)

    async def _handle_failure(self, outgoing: OutgoingMessage, reason: str) -> None:
        """Tries again at longer intervals, with a random part so that not all messages return at once."""
        wait = min(RETRY * 2 ** min(outgoing.attempts - 1, 10), LONGEST_RETRY)
        wait *= random.uniform(0.75, 1.25)  # noqa: S311 - no secret depends on it

        def note(tx: ports.Transaction) -> None:
            tx.senders.mark_failed(outgoing.address.connection, reason)
            outgoing.again(tx, tx.now + wait, True)

        await self.store.run(note)


def mark_cut(tx: ports.Transaction, connection: Connection, reason: str) -> datetime:
    """Notes that nothing gets through, and returns since when. The secretariat gets a message."""
    tx.timers.ensure_due_by(TimerKind.CONNECTION_CUT, TimerKind.CONNECTION_CUT, 0, tx.now)
    return tx.senders.mark_broken(connection, reason)


def _find_reader_key(outgoing: OutgoingMessage) -> ConversationKey | IdentityKey:
    return outgoing.address.person or outgoing.address.conversation


def _note_success(tx: ports.Transaction, outgoing: OutgoingMessage, reference: str) -> None:
    outgoing.sent(tx, reference)
    tx.senders.mark_working(outgoing.address.connection)
