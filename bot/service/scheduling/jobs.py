"""Runs the background work. The scheduler calls `ScheduledJobs.round` every second.

A round fires the due timers, plans reminders into the outbox, and wakes the workers. A worker is a task that
sends the outbox's messages to one Slack workspace, Teams tenant or email server.

All pending work is in the database, so a restart loses none, and several replicas can share it.
"""

import logging
from collections.abc import Awaitable, Callable, Iterable
from dataclasses import dataclass, field
from datetime import datetime, timedelta

from bot.commands.due_timers import DueTimer, TimerHandlers
from bot.domain.keys import Key
from bot.domain.people.people import Platform
from bot.domain.prompts.prompts import BEGINNING_OF_TIME
from bot.domain.refusal import Refusal
from bot.domain.votes.votes import COUNTED_STATES, VoteState
from bot.elections.stages import ELECTION_TIMERS
from bot.groups.lifecycle import GROUP_TIMERS
from bot.meetings.agenda import plan_agenda
from bot.meetings.calendar import MEETING_TIMERS
from bot.meetings.routine import ROUTINE_TIMERS
from bot.minutes.search import INDEX_TIMERS
from bot.people.timers import PEOPLE_TIMERS
from bot.phrases import Localizers, fit_localizers
from bot.ports import Store, Transaction
from bot.ports.timers import ListOccurrences, Timer, TimerKind
from bot.ports.viewed_store import ViewedStore
from bot.ports.viewers import EVERYTHING
from bot.ports.votes import Seals
from bot.prompts import planning
from bot.sending import RetryingStore, Sender, Workers, log_failure
from bot.sending.rosters import RosterKeeper
from bot.service.after_vote import AFTER_VOTE_HOOKS
from bot.service.messages.button_check import FindRefusedButtons
from bot.service.messages.message_builder import MessageBuilder
from bot.service.messages.outbox import Deliverer
from bot.service.messages.redrawing import Redrawer
from bot.service.scheduling.account_checks import AccountChecker
from bot.service.scheduling.planner import Planner
from bot.tools.webhook_calls import WebhookSender
from bot.votes.closing import VOTE_TIMERS, list_fully_voted_ids, schedule_immediate_close

log = logging.getLogger("plenary.duties")

TIMER_RETRY_DELAY = timedelta(minutes=1)
MAX_TIMERS_PER_ROUND = 1000
"""Ensures that a timer that keeps setting itself cannot stop the other jobs."""
CLOCK_TOLERANCE = timedelta(minutes=1)
"""The clock counts as set back if it goes back by more than this."""

TIMER_HANDLERS: TimerHandlers = {
    **ELECTION_TIMERS,
    **GROUP_TIMERS,
    **INDEX_TIMERS,
    **MEETING_TIMERS,
    **PEOPLE_TIMERS,
    **ROUTINE_TIMERS,
    **VOTE_TIMERS,
}
"""The handler for each kind of timer. The planning timer is missing because `Planner` handles it."""


@dataclass(slots=True)
class ScheduledJobs:
    """Creates the background workers, and runs them in order."""

    store: Store
    seals: Seals
    """The keys that encrypt secret ballots."""
    sender: Sender
    localizers: Localizers
    occurrences: ListOccurrences
    """Lists the dates of recurring meetings."""
    url: str
    on_change: Callable[[], None]
    """Called when the web pages have something new to show."""
    webhooks: WebhookSender | None = None
    without_pages: frozenset[Platform] = frozenset()
    """The platforms whose users cannot reach the pages at `url`."""
    find_refused: FindRefusedButtons = field(kw_only=True)
    """Finds the buttons to leave out of a private message."""
    retrying_store: RetryingStore = field(init=False)
    """The same store, with retries while it is busy."""
    _full_store: Store = field(init=False)
    """The same store with all private groups, for the jobs that must miss nothing and show nothing."""
    planner: Planner = field(init=False)
    deliverer: Deliverer = field(init=False)
    redrawer: Redrawer = field(init=False)
    workers: Workers = field(init=False)
    rosters: RosterKeeper = field(init=False)
    """Fetches the member lists of channels."""
    accounts: AccountChecker = field(init=False)
    _last_clock_reading: datetime = field(init=False, default=BEGINNING_OF_TIME)

    def __post_init__(self) -> None:
        self.retrying_store = RetryingStore(self.store)
        builder = MessageBuilder(
            self.localizers, self.url, self.sender.messengers, self.find_refused, self.without_pages
        )
        self._full_store = ViewedStore(self.store, EVERYTHING)
        retrying_full_store = RetryingStore(self._full_store)
        self.planner = Planner(self._full_store, retrying_full_store, self.sender)
        self.deliverer = Deliverer(self.store, self.retrying_store, self.sender, builder)
        self.redrawer = Redrawer(self.store, builder, self.sender.monotonic)
        self.workers = Workers(self.deliverer, self.sender.messengers)
        self.rosters = RosterKeeper(retrying_full_store, self.sender.messengers, self.sender.monotonic)
        self.accounts = AccountChecker(retrying_full_store, self.sender.messengers, self.sender.monotonic)

    async def round(self, *, debounce: bool = True) -> None:
        """Runs each job once, without waiting for a platform. A failed job does not stop the others.

        With `debounce`, reminders are planned only every few seconds during a burst of writes.
        """
        plan_reminders = self.planner.plan_debounced if debounce else self.planner.plan_if_due
        jobs: list[Callable[[], Awaitable[None]]] = [
            self.rosters.round,  # starts to fetch the members of channels, which some reminders wait for
            self.accounts.round,  # starts to check for closed accounts
            self._fire_timers,
            plan_reminders,  # after the timers, because it can take seconds and a vote may have to close
            self.destroy_keys,
            self.number_log_entries,
            self.deliverer.route,  # assigns each due message to a worker
            self.redrawer.round,  # queues edits of sent messages that are outdated
        ]
        if self.webhooks:
            jobs.append(self.webhooks.round)
        for job in jobs:
            try:
                await job()
            except Exception as error:  # noqa: BLE001 - the other jobs go on
                log_failure(log, "duty failed", error, duty=job.__qualname__)
        self.workers.wake()

    async def tick(self) -> None:
        """Runs a round and waits until its messages are sent. `plenary tick` and the demo use this."""
        await self.round(debounce=False)
        await self.redrawer.finish()
        await self.workers.round()
        has_checked_accounts = await self.accounts.finish()
        has_fetched_rosters = await self.rosters.finish()
        if has_checked_accounts or has_fetched_rosters:  # messages may have waited for the results
            await self.round(debounce=False)
            await self.workers.round()
            await self.rosters.finish()
            await self.accounts.finish()
        if self.webhooks:
            await self.webhooks.finish()

    async def fire_timers_and_plan(self) -> None:
        """Fires the due timers and plans the reminders at once, but sends nothing."""
        try:
            await self._fire_timers()
        finally:
            await self.planner.plan_if_due()

    async def _fire_timers(self) -> None:
        """Fires each due timer in its own transaction, so that a failed one does not delay the others."""
        await self._hasten_complete_votes()
        for _ in range(MAX_TIMERS_PER_ROUND):
            if not await self._fire_next():
                break

    async def _hasten_complete_votes(self) -> None:
        """Brings forward the closing timer of votes that end once everybody has voted."""
        try:
            # This reads a snapshot, so that no ballot waits.
            complete = await self._full_store.read(list_fully_voted_ids)
            if complete:
                await self._full_store.run(lambda tx: schedule_immediate_close(tx, complete))
        except Exception as error:  # noqa: BLE001 - the timers must still fire
            log_failure(log, "duty failed", error, duty=list_fully_voted_ids.__qualname__)

    async def _fire_next(self) -> bool:
        """Fires the oldest due timer. Returns False if none is due."""
        claimed: Timer | None = None

        def claim_and_fire(tx: Transaction) -> None:
            nonlocal claimed  # a return value would be lost if the transaction fails
            self._check_clock(tx)
            # This claims at most one timer. `PROMPTS` is the timer for planning reminders, which `Planner`
            # handles.
            for timer in tx.timers.claim_due(1, except_kind=TimerKind.PROMPTS):
                claimed = timer
                self._fire_timer(tx, timer)

        try:
            await self._full_store.run(claim_and_fire)
        except Exception as error:
            if claimed is None:
                raise
            log_failure(log, "timer failed", error, timer=claimed.key)
            await self._retry_later(claimed)
        return claimed is not None

    def _fire_timer(self, tx: Transaction, timer: Timer) -> None:
        """Runs a timer's handler. If the rules refuse it, that is logged and not retried."""
        localizers = fit_localizers(self.localizers, tx.community)
        due_timer = DueTimer(
            tx, timer.subject_id, timer.due_at, self.seals, AFTER_VOTE_HOOKS, localizers, self.occurrences
        )
        try:
            TIMER_HANDLERS[timer.kind](due_timer)
        except Refusal as refusal:
            reason = refusal.phrase.message
            log.warning("timer refused", extra={"timer": timer.key, "reason": reason})
            tx.log.append("timer-refused", Key.TIMER.of(timer.key), {"reason": reason})
        tx.timers.mark_fired(timer.key)

    async def _retry_later(self, timer: Timer) -> None:
        await self._full_store.run(
            lambda tx: tx.timers.move(timer.key, old_due_at=timer.due_at, due_at=tx.now + TIMER_RETRY_DELAY)
        )

    def _check_clock(self, tx: Transaction) -> None:
        """Resets the timers if the clock was set back, either while Plenary ran or before it started."""
        latest_plausible_time = tx.now + CLOCK_TOLERANCE
        has_gone_back = self._last_clock_reading > latest_plausible_time
        # The planning timer is never set more than a day ahead. If it is later, it was set while the clock
        # was ahead.
        next_planning = tx.timers.get_due_time(TimerKind.PROMPTS) or tx.now
        is_planning_too_far = next_planning > latest_plausible_time + planning.DAY
        if has_gone_back or is_planning_too_far:
            _reset_timers(tx)
        self._last_clock_reading = tx.now

    async def destroy_keys(self) -> None:
        """Destroys the encryption keys of sealed (secret) votes whose result is committed."""
        vote_ids = self.seals.list_votes()
        if vote_ids:
            for vote_id in await self._full_store.read(lambda tx: _list_finished(tx, vote_ids)):
                self.seals.destroy(vote_id)

    async def number_log_entries(self) -> None:
        """Numbers the new entries of the audit log, which adds them to its hash tree.

        It also notifies open web pages.
        """
        if await self._full_store.run(lambda tx: tx.log.number_events()):
            self.on_change()


def _reset_timers(tx: Transaction) -> None:
    """Repairs the timers after the clock was ahead.

    A meeting's timers that have fired too early become pending again, and an agenda that has closed too early
    opens again. The two daily timers, which were set too late, become due now.
    """
    tx.timers.reset_fired_early((TimerKind.AGENDA_FREEZE, TimerKind.MEETING_OVER, TimerKind.MEETING_DAY))
    for meeting in tx.meetings.upcoming():
        plan_agenda(tx, meeting)
        # `tx.days` records the organisations and people as they were on a meeting's day, for its minutes.
        # That day has not come yet, so any such record was made too early.
        tx.days.delete_snapshot(meeting.id)
    tx.poll_schedules.rewind()
    for daily in (TimerKind.PROMPTS, TimerKind.RETENTION):
        tx.timers.ensure_due_by(key=daily, kind=daily, subject_id=0, due_at=tx.now)


def _list_finished(tx: Transaction, vote_ids: Iterable[int]) -> list[int]:
    """Returns the ids of the finished votes among these.

    An unknown vote may belong to another database, so it is left out and keeps its key.
    """
    votes = (tx.votes.get(vote_id) for vote_id in vote_ids)
    return [vote.id for vote in votes if vote and vote.state in (*COUNTED_STATES, VoteState.VOID)]
