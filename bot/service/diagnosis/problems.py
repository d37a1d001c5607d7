"""Finds problems in the database that an operator should know about and can fix, for `plenary doctor`.

Like the whole command line, the texts are in English and are not translated.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from datetime import datetime, timedelta
from itertools import chain

from bot.domain.keys import Key, join_key
from bot.domain.profiles import Secrecy
from bot.domain.tools.tokens import EXPIRED_DISPLAY_PERIOD
from bot.domain.votes.votes import VoteState
from bot.facts.groups import list_outdated_groups
from bot.people.cards.unreachable import REASON_TEXTS
from bot.people.unreachable import select_unreachable
from bot.ports import Transaction
from bot.ports.outgoing import RESTORED_REASON, ConnectionQueue
from bot.ports.votes import Seals
from bot.service.diagnosis.findings import Problem
from bot.votes.restoring import COPY_FOUND_LOG_KIND

MAX_NORMAL_WAIT = timedelta(minutes=15)
"""When everything works, no timer or message waits this long."""
REPORTING_PERIOD = timedelta(days=7)
"""How long a failure that cannot be retried stays in the report."""
MAX_VOTES_CHECKED = 1000


def find_problems(tx: Transaction, seals: Seals | None) -> list[Problem]:
    """Returns the problems that the database shows.

    The keys of secret votes are checked only with `seals`.
    """
    key_problems = _find_lost_keys(tx, seals) if seals else ()
    database_problems = (
        _find_undeliverable(tx),
        _find_late(tx),
        _find_refused_timers(tx),
        _find_database_rollbacks(tx),
        _find_suspended_votes(tx),
        _find_tool_problems(tx),
        _find_outdated_mandates(tx),
    )
    return [*chain(*database_problems), *key_problems]


def _find_undeliverable(tx: Transaction) -> Iterator[Problem]:
    """Yields one problem per message that was given up on, or only one for a member whom no message
    reaches.
    """
    prompts = tx.deliveries.list_parked()
    parked_counts = Counter(prompt.member_id for prompt in prompts if prompt.member_id is not None)
    unreachable = {
        member.id: why for member, why in select_unreachable(tx, map(tx.people.member, sorted(parked_counts)))
    }
    for member_id, why in unreachable.items():
        cause = REASON_TEXTS[why].format(person=tx.people.member(member_id).name)
        yield Problem(
            "undeliverable",
            Key.MEMBER.of(member_id),
            f"{cause} Messages not sent: {parked_counts[member_id]}.",
            "The secretariat to-do list shows how to fix this.",
        )
    for parked in (
        *tx.slots.list_parked(),
        *(prompt for prompt in prompts if prompt.member_id not in unreachable),
    ):
        yield Problem(
            "undeliverable",
            parked.key,
            f"{parked.key} cannot reach {parked.recipient}: {parked.reason}.",
            "Nothing is broken. If the message matters, ask whether it has arrived."
            if parked.reason == RESTORED_REASON
            else "Invite or install Plenary there again, or unlink the channel with “unfollow”.",
        )


def _find_late(tx: Transaction) -> Iterator[Problem]:
    """Yields a problem for overdue timers, and one for each connection whose messages are overdue."""
    wait = tx.backlog.waiting_times(tx.now)["timer"]
    if wait > MAX_NORMAL_WAIT:
        yield Problem(
            "late",
            "timer",
            f"A timer has been due for {_count_minutes(wait)} minutes.",
            "Start Plenary. If it is already running, look for “duty failed” and “timer failed” in its log.",
        )
    for queue in tx.senders.list_queues():
        # A failure stays recorded until the next success, even if nothing is sent for weeks. So it counts
        # only while attempts are being made.
        failing_since = queue.trouble_since if _is_being_tried(queue, tx.now) else None
        wait = tx.now - min(queue.since, failing_since or queue.since)
        if wait > MAX_NORMAL_WAIT:
            name = join_key(queue.connection[0].value, queue.connection[1]) if queue.connection else "anybody"
            why, remedy = _explain_wait(queue, tx.now)
            what = (
                f"{queue.messages} messages are queued for {name}, the oldest for "
                f"{_count_minutes(wait)} minutes"
            )
            yield Problem("late", name, f"{what}: {why}.", remedy)


def _is_paused(queue: ConnectionQueue, now: datetime) -> bool:
    return queue.paused_until is not None and queue.paused_until > now


def _is_being_tried(queue: ConnectionQueue, now: datetime) -> bool:
    return _is_paused(queue, now) or (queue.tried_at is not None and now - queue.tried_at <= MAX_NORMAL_WAIT)


def _explain_wait(queue: ConnectionQueue, now: datetime) -> tuple[str, str]:
    """Returns why the messages of a connection are waiting, and what the operator can do."""
    if not _is_being_tried(queue, now):
        return (
            "no attempt has been made to send them",
            (
                "Start Plenary. If it is already running, look for “claiming failed” and "
                "“duty failed” in its log."
            ),
        )
    if queue.trouble and queue.trouble_since:
        until = f"; Plenary will retry at {queue.paused_until:%H:%M} UTC" if _is_paused(queue, now) else ""
        since = f"{queue.trouble_since:%Y-%m-%d %H:%M} UTC"
        return (
            f"nothing has been delivered since {since} ({queue.trouble}){until}",
            (
                "Check whether the platform is down and whether the credentials are valid. "
                "The messages will be sent once the connection works."
            ),
        )
    return (
        "the platform limits how fast Plenary can send messages",
        "No action is needed. The messages will be sent gradually.",
    )


def _count_minutes(wait: timedelta) -> int:
    return wait // timedelta(minutes=1)


def _find_refused_timers(tx: Transaction) -> Iterator[Problem]:
    for event in tx.log.list_since(tx.now - REPORTING_PERIOD, "timer-refused"):
        yield Problem(
            "timer-refused",
            event.subject.removeprefix("timer:"),
            f"{event.subject} was refused on {event.at:%Y-%m-%d %H:%M} UTC: {event.payload['reason']}",
            "If it is still needed, do it with a command.",
        )


def _find_database_rollbacks(tx: Transaction) -> Iterator[Problem]:
    """Yields a problem for each recent discovery that the database was replaced with an older copy."""
    for event in tx.log.list_since(tx.now - REPORTING_PERIOD, COPY_FOUND_LOG_KIND):
        since, until = (datetime.fromisoformat(event.payload[name]) for name in ("since", "until"))
        yield Problem(
            "copy",
            "database",
            f"The database was replaced with an older copy. {event.payload['missing']} entries are missing "
            f"from its record, from {since:%Y-%m-%d %H:%M} to {until:%Y-%m-%d %H:%M} UTC.",
            "Tell the secretariat. The missing entries may include ballots, new votes, roles and departures.",
        )


def _find_suspended_votes(tx: Transaction) -> Iterator[Problem]:
    for vote in tx.votes.list_in_state(states=(VoteState.SUSPENDED,), limit=MAX_VOTES_CHECKED):
        yield Problem(
            "suspended",
            Key.VOTE.of(vote.id),
            f"Vote {vote.id} was open in the restored backup, and is now suspended.",
            f"Someone who can open the vote must send “resume {vote.id}” or “void {vote.id} …” by "
            f"{vote.closes_at:%Y-%m-%d %H:%M} UTC.",
        )


def _find_tool_problems(tx: Transaction) -> Iterator[Problem]:
    """Yields the webhooks that are failing, and the API tokens that need to be replaced."""
    for webhook in (hook for hook in tx.webhooks.all() if hook.trouble_since):
        retry_state = "Plenary will retry" if webhook.next_at else "Plenary has stopped retrying"
        yield Problem(
            "webhook",
            Key.WEBHOOK.of(webhook.id),
            f"{webhook.host} has received nothing since {webhook.trouble_since:%Y-%m-%d %H:%M} UTC "
            f"({webhook.trouble}); {retry_state}.",
            "Ask the person who runs that tool. Then press “Try again” on the secretariat to-do list.",
        )
    for token in (
        token
        for token in tx.tokens.list_expiring_after(tx.now - EXPIRED_DISPLAY_PERIOD)
        if token.needs_replacement(tx.now)
    ):
        yield Problem(
            "token",
            Key.TOKEN.of(token.id),
            f"The token “{token.name}” {'expires' if token.ends_at > tx.now else 'expired'} on "
            f"{token.ends_at:%Y-%m-%d} UTC.",
            "The secretariat can create a new token with “token”, and revoke this one with “tools”.",
        )


def _find_outdated_mandates(tx: Transaction) -> Iterator[Problem]:
    if slugs := [group.slug for group in list_outdated_groups(tx)]:
        yield Problem(
            "mandates",
            "community",
            f"These mandates had already ended when they were loaded: {', '.join(slugs)}.",
            "The groups can work as usual. "
            "You can extend all of these mandates at once from the secretariat to-do list.",
        )


def _find_lost_keys(tx: Transaction, seals: Seals) -> Iterator[Problem]:
    votes_with_keys = seals.list_votes()
    for vote in tx.votes.list_in_state(states=(VoteState.OPEN,), limit=MAX_VOTES_CHECKED):
        if vote.rule.secrecy is Secrecy.SEALED and vote.id not in votes_with_keys:
            yield Problem(
                "key-lost",
                Key.VOTE.of(vote.id),
                f"The key for encrypted vote {vote.id} is missing. "
                "Nobody can vote, and the vote will be cancelled.",
                f"Put the key back into PLENARY_KEYS before {vote.closes_at:%Y-%m-%d %H:%M} UTC.",
            )
