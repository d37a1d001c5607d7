"""Handles an edit that fails because the platform does not find the message or its conversation.

Such a failure, called a *miss*, proves little: Teams sometimes reports it for a valid edit. So the edit is
retried, and its reader never counts as unreachable because of it. To *park* a message is to give up on it and
keep it for `plenary doctor` to report. Outages and rate limits are left to `bot.sending.sender`.
"""

from datetime import timedelta

from bot.domain.elections.elections import is_nominating
from bot.domain.keys import Key, split_key
from bot.domain.votes.votes import VoteState
from bot.ports import ContentRejected, Forbidden, Missing, Transaction, Undelivered
from bot.ports.outgoing import ChannelMessage, Delivery

RETRY_DELAYS = (timedelta(seconds=2), timedelta(seconds=10), timedelta(minutes=10), timedelta(hours=6))
"""The delay before each retry, in order."""
RETRIES_BEFORE_REPOST = 2
"""If people still need a deleted channel message, it is posted again after this many retries."""


def handle_private_failure(tx: Transaction, error: Undelivered, edit: Delivery) -> None:
    """Retries the edit of a private message, and skips it in the end. Rejected content is parked at once."""
    if isinstance(error, ContentRejected):
        tx.deliveries.park(edit, str(error))
    elif edit.misses < len(RETRY_DELAYS):
        tx.deliveries.record_miss(edit, tx.now + RETRY_DELAYS[edit.misses])
    else:
        tx.deliveries.skip(edit, str(error))


def handle_channel_failure(tx: Transaction, error: Undelivered, slot: ChannelMessage) -> None:
    """Retries the edit of a channel message, posts the message again, or gives up.

    `slot` is the outbox's row for the message. A deleted message is posted again only once, and only if
    people still need it. If nobody does, its edit is dropped in the end and not parked, because
    `plenary doctor` need not report it.
    """
    is_deleted = isinstance(error, Missing)
    is_needed = is_deleted and _is_still_needed(tx, slot.key)
    if isinstance(error, ContentRejected | Forbidden):
        tx.slots.park(slot, str(error))
    elif is_needed and slot.misses >= RETRIES_BEFORE_REPOST and not slot.is_reposted:
        tx.slots.repost_once(slot)
    elif slot.misses < len(RETRY_DELAYS):
        tx.slots.mark_not_found(slot, tx.now + RETRY_DELAYS[slot.misses])
    elif is_deleted and not is_needed:
        tx.slots.drop_edit(slot)
    else:
        tx.slots.park(slot, str(error))


def _is_still_needed(tx: Transaction, key: str) -> bool:
    """Whether people still have to act on the message with this key, such as "vote:42".

    Any other message would be stale if it were posted again.
    """
    kind, number = split_key(key)
    match kind:
        case Key.VOTE if vote := tx.votes.get(int(number)):
            return vote.state in (VoteState.OPEN, VoteState.SUSPENDED)
        case Key.POLL if poll := tx.quick_polls.get(int(number)):
            return poll.is_open(tx.now)
        case Key.ELECTION if election := tx.elections.get(int(number)):
            return is_nominating(election, tx.now)
        case Key.CALL if first_call := tx.calls.get(int(number)):
            calls = (first_call, *tx.calls.list_remaining_in_series(first_call.id))
            return any(call.is_ahead(tx.now) for call in calls)
        case Key.AGENDA | "briefing" if meeting := tx.meetings.get(int(number)):
            return meeting.cancelled_at is None and tx.now < meeting.starts_at
    return False
