"""Sends one message to its platform, and stores the outcome or schedules a retry.

Transactions run before and after the platform's call, never around it. The caller has claimed the message,
which leases it for `LEASE_DURATION`. A call only starts if it is certain to end within that lease.

A connection (a Slack workspace, a Teams tenant or the email server) is broken, or “cut”, if no message gets
through. All its messages are then paused, and the secretariat is notified.
"""

import asyncio
import logging
import random
from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass, field
from datetime import datetime, timedelta

from bot import ports
from bot.domain.people.people import IdentityKey
from bot.ports.messenger import Connection, MessengerCall
from bot.ports.timers import TimerKind
from bot.ports.viewed_store import viewed_by
from bot.ports.viewers import EVERYTHING
from bot.requests import ConversationKey
from bot.sending.rate_limits import CallBudgets
from bot.sending.retrying_store import RetryingStore
from bot.views import Card

log = logging.getLogger("plenary.sending")

LEASE_DURATION = timedelta(seconds=60)
"""How long a claim lasts, and so how long the messages of a crashed sender wait.

The first third is for starting a call, and the rest for finishing it.
"""
CALL_START_WINDOW = LEASE_DURATION / 3
"""A call must start within this time after the claim. Otherwise the message is left for the next claim."""
CALL_TIMEOUT = timedelta(seconds=30)
"""Enough for three responses of 10 seconds each, and well within the lease."""
FIRST_RETRY_DELAY = timedelta(seconds=5)
MAX_RETRY_DELAY = timedelta(minutes=10)
MIN_CONNECTION_PAUSE = timedelta(minutes=1)
MAX_CONNECTION_PAUSE = timedelta(minutes=15)
CONNECTION_RECHECK_INTERVAL = timedelta(seconds=5)
"""The time between two checks of whether a broken connection works again."""
MAX_THROTTLED_DURATION = timedelta(hours=1)
"""A connection that is throttled for this long counts as broken."""

Messengers = Mapping[Connection, ports.Messenger]


class TooLateToSend(Exception):
    """It is too late to start a call, because the lease may end before the call does."""


@dataclass(frozen=True, slots=True)
class OutgoingMessage:
    """A message to send, with the callbacks that store each possible outcome."""

    address: ports.Address
    card: Card
    mark: str
    """The id by which a retry finds the message, if an earlier attempt has posted it."""
    attempts: int
    """The number of attempts including this one. Above 1, the message may already have been sent."""
    on_sent: Callable[[ports.Transaction, str], None]
    """Stores the success. It gets the platform's reference to the message."""
    on_retry: Callable[[ports.Transaction, datetime, bool], None]
    """Schedules another attempt.

    It gets the earliest time for that, and whether the message may have been sent.
    """
    on_refused: Callable[[ports.Transaction, ports.Undelivered], None]
    """Handles a refusal by the platform that concerns only this message or its conversation."""
    reference: str = ""
    """The platform's reference to the message to edit; "" for a new message."""
    is_live: bool = False
    """Whether it shows a current state, which may have changed since an earlier attempt."""
    is_awaited: bool = False
    """Whether its reader is waiting for it. It then ignores the rate limit of its conversation."""


@dataclass(slots=True)
class Sender:
    """Calls the platforms' messengers. `monotonic` is the clock, in seconds, for rate limits and leases."""

    store: RetryingStore
    messengers: Messengers
    monotonic: Callable[[], float]
    budgets: CallBudgets = field(default_factory=CallBudgets)
    _last_success_at: dict[Connection, float] = field(default_factory=dict)
    """When a message last got through on each connection."""
    _forbidden_since: dict[ConversationKey | IdentityKey, float] = field(default_factory=dict)
    """By reader or conversation, since when a rule of the platform has blocked their messages."""

    async def send(self, outgoing: OutgoingMessage, claimed_at: float) -> None:
        """Sends the message if the rate limits allow it, and otherwise postpones it.

        `claimed_at` is the monotonic time just before the message was claimed.
        """
        messenger = self.messengers.get(outgoing.address.connection)
        if messenger is None:
            await self._postpone(outgoing, MAX_RETRY_DELAY.total_seconds())
        elif wait := self._take_budget(outgoing):
            await self._postpone(outgoing, wait)
        else:
            await self._send(messenger, outgoing, claimed_at)

    def _take_budget(self, outgoing: OutgoingMessage) -> float:
        """Counts the call and returns 0, or returns the seconds until the budget allows it."""
        call: MessengerCall = "edit" if outgoing.reference else "post"
        return self.budgets.take(outgoing.address, self.monotonic(), call, is_awaited=outgoing.is_awaited)

    async def _send(self, messenger: ports.Messenger, outgoing: OutgoingMessage, claimed_at: float) -> None:
        """Delivers the message, and handles each possible outcome.

        The messenger's exception says how much is affected:

        - `Throttled`: the connection has hit a rate limit. `Deferred`: only this conversation must wait.
        - `ConnectionBroken`: nothing gets through until somebody repairs the connection.
        - `Forbidden`: a rule of the platform blocks this reader, or perhaps everybody.
        - `Gone`: the conversation cannot be reached any more. `Missing`: the message to edit or reply to is
          not found. `ContentRejected`: the platform refuses this content.
        - `Uncertain`: the message may or may not have been sent, for example after a timeout.
        """
        try:
            reference = await self._deliver(
                messenger, outgoing, claimed_at + CALL_START_WINDOW.total_seconds()
            )
        except TooLateToSend:
            log.warning("too late to send; left alone")
            await self._postpone(outgoing, seconds=0)
        except ports.Throttled as throttled:
            await self._handle_throttled(outgoing, throttled)
        except ports.Deferred as deferred:
            await self._postpone(outgoing, deferred.seconds)
        except ports.ConnectionBroken as broken:
            await self._handle_broken_connection(outgoing, str(broken))
        except ports.Forbidden as forbidden:
            await self._handle_forbidden(outgoing, forbidden)
        except (ports.Gone, ports.Missing, ports.ContentRejected) as refused:
            await self._handle_refusal(outgoing, refused)
        except ports.Uncertain as uncertain:
            log.warning("no clear answer; tried again later", extra={"reason": str(uncertain)[:200]})
            await self._handle_failure(outgoing, str(uncertain))
        except Exception as error:
            log.exception("sending failed")
            await self._handle_failure(outgoing, type(error).__name__)
        else:
            self._last_success_at[outgoing.address.connection] = self.monotonic()
            self._forbidden_since.pop(_find_reader_key(outgoing), None)
            await self.store.run(viewed_by(EVERYTHING, lambda tx: _note_success(tx, outgoing, reference)))

    async def _deliver(self, messenger: ports.Messenger, outgoing: OutgoingMessage, start_by: float) -> str:
        """Edits or posts the message, and returns the platform's reference to it.

        A retry first looks for the message, because an earlier attempt may have posted it. No call starts
        after the monotonic time `start_by`.
        """
        address = outgoing.address
        card = outgoing.card
        mark = outgoing.mark
        if outgoing.reference:
            await self._call_in_time(start_by, lambda: messenger.edit(address, outgoing.reference, card))
            return outgoing.reference
        # "" means that the message is not posted, and None that the platform cannot tell.
        message_id: str | None = ""
        if outgoing.attempts > 1:
            message_id = await self._call_in_time(start_by, lambda: messenger.find(address, mark))
        if message_id:
            if outgoing.is_live:
                await self._call_in_time(start_by, lambda: messenger.edit(address, message_id, card))
            return message_id
        may_be_posted = message_id is None
        return await self._call_in_time(
            start_by, lambda: messenger.post(address, card, mark, repeat=may_be_posted)
        )

    async def _call_in_time[T](self, start_by: float, call: Callable[[], Awaitable[T]]) -> T:
        """Makes a call only if the lease is certain to last until its end."""
        if self.monotonic() > start_by:
            raise TooLateToSend
        try:
            async with asyncio.timeout(CALL_TIMEOUT.total_seconds()):
                return await call()
        except TimeoutError:
            raise ports.Uncertain("no answer in time") from None

    async def _postpone(self, outgoing: OutgoingMessage, seconds: float) -> None:
        wait = timedelta(seconds=seconds)
        await self.store.run(lambda tx: _schedule_retry(tx, outgoing, tx.now + wait, may_be_sent=False))

    async def _handle_refusal(self, outgoing: OutgoingMessage, refused: ports.Undelivered) -> None:
        """Logs and stores a refusal.

        Rejected content is logged as an error, because that is a bug in Plenary.
        """
        level = logging.ERROR if isinstance(refused, ports.ContentRejected) else logging.WARNING
        log.log(level, "a message was refused", extra={"reason": str(refused)[:200]})
        await self.store.run(viewed_by(EVERYTHING, lambda tx: outgoing.on_refused(tx, refused)))

    async def _handle_forbidden(self, outgoing: OutgoingMessage, forbidden: ports.Forbidden) -> None:
        """Finds out whether a rule of the platform blocks only this reader or the whole connection.

        The message is retried after a minute. If it is forbidden again while other messages have got through,
        only this reader is blocked. If none has got through, the connection counts as broken.
        """
        now = self.monotonic()
        pause = MIN_CONNECTION_PAUSE.total_seconds()
        since = self._forbidden_since.setdefault(_find_reader_key(outgoing), now)
        have_others_got_through = self._last_success_at.get(outgoing.address.connection, since) > since
        if now - since < pause:
            await self._postpone(outgoing, pause)
        elif have_others_got_through:
            self._forbidden_since.pop(_find_reader_key(outgoing), None)
            await self._handle_refusal(outgoing, forbidden)
        else:
            await self._handle_broken_connection(outgoing, str(forbidden))

    async def _handle_broken_connection(self, outgoing: OutgoingMessage, reason: str) -> None:
        """Pauses the whole connection. The longer it has been broken, the longer the pause."""
        connection = outgoing.address.connection
        log.warning("a connection is cut", extra={"connection": ":".join(connection), "reason": reason[:200]})

        def note(tx: ports.Transaction) -> timedelta:
            broken_since = mark_connection_broken(tx, connection, reason)
            pause = min(max(tx.now - broken_since, MIN_CONNECTION_PAUSE), MAX_CONNECTION_PAUSE)
            tx.senders.pause(connection, tx.now + pause, reason)
            _schedule_retry(tx, outgoing, tx.now + pause, may_be_sent=False)
            return pause

        stored_pause = await self.store.run(note)
        # The database has the whole pause. This process's own rate limiter is only paused until the next
        # check of whether the connection works again.
        pause_in_memory = min(stored_pause, CONNECTION_RECHECK_INTERVAL)
        self.budgets.pause(connection, pause_in_memory.total_seconds(), self.monotonic())

    async def _handle_throttled(self, outgoing: OutgoingMessage, throttled: ports.Throttled) -> None:
        """Pauses one kind of call (posts or edits), or the whole connection if the platform names none."""
        connection = outgoing.address.connection
        self.budgets.pause(connection, throttled.seconds, self.monotonic(), throttled.call)
        if throttled.call:
            await self._postpone(outgoing, throttled.seconds)
            return

        def note(tx: ports.Transaction) -> None:
            until = tx.now + timedelta(seconds=throttled.seconds)
            failing_since = tx.senders.pause(connection, until, throttled.reason)
            if tx.now - failing_since >= MAX_THROTTLED_DURATION:
                mark_connection_broken(tx, connection, throttled.reason)
            _schedule_retry(tx, outgoing, until, may_be_sent=False)

        await self.store.run(note)

    async def _handle_failure(self, outgoing: OutgoingMessage, reason: str) -> None:
        """Schedules a retry with exponential backoff.

        It adds jitter, so that messages do not all retry at once.
        """
        wait = min(FIRST_RETRY_DELAY * 2 ** min(outgoing.attempts - 1, 10), MAX_RETRY_DELAY)
        wait *= random.uniform(0.75, 1.25)  # noqa: S311 - no secret depends on it

        def note(tx: ports.Transaction) -> None:
            tx.senders.mark_failed(outgoing.address.connection, reason)
            _schedule_retry(tx, outgoing, tx.now + wait, may_be_sent=True)

        await self.store.run(note)


def mark_connection_broken(tx: ports.Transaction, connection: Connection, reason: str) -> datetime:
    """Records that nothing gets through, and returns since when. A timer then notifies the secretariat."""
    tx.timers.ensure_due_by(
        key=TimerKind.CONNECTION_CUT, kind=TimerKind.CONNECTION_CUT, subject_id=0, due_at=tx.now
    )
    return tx.senders.mark_broken(connection, reason)


def _schedule_retry(
    tx: ports.Transaction, outgoing: OutgoingMessage, at: datetime, *, may_be_sent: bool
) -> None:
    outgoing.on_retry(tx, at, may_be_sent)


def _find_reader_key(outgoing: OutgoingMessage) -> ConversationKey | IdentityKey:
    return outgoing.address.person or outgoing.address.conversation


def _note_success(tx: ports.Transaction, outgoing: OutgoingMessage, reference: str) -> None:
    outgoing.on_sent(tx, reference)
    tx.senders.mark_working(outgoing.address.connection)
