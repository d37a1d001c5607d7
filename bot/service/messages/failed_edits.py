"""What happens if a platform does not find a message, or its conversation, when Plenary edits it.

The answer proves little: Teams sometimes gives it to a valid edit. So the edit is retried, and its reader
never counts as unreachable because of it. Outages and rate limits are left to `bot.sending.sender`.
"""

from __future__ import annotations

from datetime import timedelta

from bot.domain.elections.elections import is_nominating
from bot.domain.keys import Key, split_key
from bot.domain.votes.votes import VoteState
from bot.ports import ContentRejected, Forbidden, Missing, Transaction, Undelivered
from bot.ports.outgoing import ChannelMessage, Delivery

PAUSES = (timedelta(seconds=2), timedelta(seconds=10), timedelta(minutes=10), timedelta(hours=6))
"""The time before each retry."""
QUICK_RETRIES = 2
"""If people need a deleted message, it is posted again after so many retries."""


def handle_private_failure(tx: Transaction, error: Undelivered, edit: Delivery) -> None:
    if isinstance(error, ContentRejected):
        tx.deliveries.park(edit, str(error))
    elif edit.misses < len(PAUSES):
        tx.deliveries.note_miss(edit, tx.now + PAUSES[edit.misses])
    else:
        tx.deliveries.skip(edit, str(error))


def handle_channel_failure(tx: Transaction, error: Undelivered, slot: ChannelMessage) -> None:
    """`doctor` reports a parked message. It need not report one that has only expired."""
    is_deleted = isinstance(error, Missing)
    is_needed = is_deleted and _is_still_needed(tx, slot.key)
    if isinstance(error, ContentRejected | Forbidden):
        tx.slots.park(slot, str(error))
    elif is_needed and slot.misses >= QUICK_RETRIES and not slot.is_reposted:
        tx.slots.repost_once(slot)
    elif slot.misses < len(PAUSES):
        tx.slots.note_miss(slot, tx.now + PAUSES[slot.misses])
    elif is_deleted and not is_needed:
        tx.slots.drop_edit(slot)
    else:
        tx.slots.park(slot, str(error))


def _is_still_needed(tx: Transaction, key: str) -> bool:
    """Whether people have to act on a message. Any other would be old news if it were posted again."""
    kind, number = split_key(key)
    match kind:
        case Key.VOTE if vote := tx.votes.get(int(number)):
            return vote.state in (VoteState.OPEN, VoteState.SUSPENDED)
        case Key.POLL if poll := tx.quick_polls.get(int(number)):
            return poll.is_open(tx.now)
        case Key.ELECTION if election := tx.elections.get(int(number)):
            return is_nominating(election, tx.now)
        case Key.CALL if first := tx.calls.get(int(number)):
            return any(call.is_ahead(tx.now) for call in (first, *tx.calls.list_rest(first.id)))
        case Key.AGENDA | "briefing" if meeting := tx.meetings.get(int(number)):
            return meeting.dropped_at is None and tx.now < meeting.starts_at
    return False
