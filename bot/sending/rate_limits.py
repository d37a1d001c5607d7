"""The platforms' rate limits, and the token buckets that keep outgoing calls within them.

A tenant is one Slack workspace or Teams tenant, and a `Connection` is the pair (platform, tenant key). Each
connection has one bucket for posts, one for edits, and one for each conversation. Only one replica at a time
sends through a connection, so the counts in its memory are complete.
"""

from cachetools import LRUCache

from bot.domain.people.people import Platform
from bot.ports import EMAIL_TENANT, Address
from bot.ports.messenger import Connection, MessengerCall
from bot.sending.buckets import Rate, TokenBucket

_MAX_BUCKETS = 10_000
"""Dropping the least recently used bucket is harmless, because it is full again by then."""


# Posts and edits have separate rates, so that they do not wait for each other. In a workspace, Slack
# allows several hundred `chat.postMessage` and 50 `chat.update` per minute. Teams allows 30 calls per second
# in a tenant. We use less, because answers to people need some too.
TENANT_POST_RATES = {
    Platform.SLACK: Rate(burst=10, per_second=4.5),
    Platform.TEAMS: Rate(burst=5, per_second=15),
    Platform.WEB: Rate(burst=1e6, per_second=1e6),
}
"""Posts in all conversations of a tenant."""
TENANT_EDIT_RATES = {
    Platform.SLACK: Rate(burst=5, per_second=0.75),
    Platform.TEAMS: Rate(burst=5, per_second=10),
    Platform.WEB: Rate(burst=1e6, per_second=1e6),
}
"""Edits in all conversations of a tenant."""
EMAIL_RATES = Rate(burst=10, per_second=0.5), Rate(burst=5, per_second=1 / 60)
"""The rate of the whole email server (some accept only 30 messages per minute), and that of one recipient."""
# Slack allows one post per second in a channel, and limits edits only for the whole workspace. Teams allows 7
# calls per second and 1,800 per hour in a conversation, including edits.
CONVERSATION_RATES = {
    Platform.SLACK: Rate(burst=1, per_second=1),
    Platform.TEAMS: Rate(burst=5, per_second=0.49),
    Platform.WEB: Rate(burst=1e6, per_second=1e6),
}
# Per minute, Slack allows 100 `conversations.members` and 50 `conversations.info`, which is at most every
# second call. In Teams these calls count towards the tenant's limit, like messages.
ROSTER_RATES = {
    Platform.SLACK: Rate(burst=20, per_second=0.8),
    Platform.TEAMS: Rate(burst=4, per_second=2),
}
"""Calls that read the members of a tenant's channels."""
TOKENS_RESERVED_FOR_POSTS = 2
"""An edit must leave this many tokens in its conversation's bucket."""

_DEFAULT_RATE = Rate(burst=1, per_second=1)
"""The rate of a platform that is not listed above."""


class CallBudgets:
    """Counts the calls that the rate limits still allow. All times are seconds of a monotonic clock."""

    def __init__(self) -> None:
        # The key is (platform, tenant, call) for a tenant, and (platform, tenant, "", id) for a conversation.
        self._buckets = LRUCache[tuple[str, ...], TokenBucket](_MAX_BUCKETS)
        # When each pause ends. The key is (platform, tenant), or (platform, tenant, call) for one kind of
        # call.
        self._paused: dict[tuple[str, ...], float] = {}
        # By connection, the time until which another replica may have used up its budget.
        self._empty_at: dict[tuple[str, ...], float] = {}

    def take_over(self, connection: Connection, idle_seconds: float, now: float) -> None:
        """Resets a connection's buckets after another replica has used it until `idle_seconds` ago.

        That replica may have emptied the buckets. So they are deleted here, and `_get_or_create_bucket`
        creates them again as if they had been empty at that time. The first message in a conversation is let
        through anyway: it does no harm, and a reader may be waiting.
        """
        self._empty_at[connection] = now - idle_seconds
        for key in [key for key in self._buckets if key[:2] == connection]:
            del self._buckets[key]

    def count_allowed_calls(
        self, connection: Connection, now: float, call: MessengerCall = "post"
    ) -> tuple[int, float]:
        """Returns how many calls of this kind the tenant allows now, and the seconds until it allows one."""
        tenant_rate, _ = _find_rates(connection, call)
        bucket = self._get_or_create_bucket((*connection, call), tenant_rate)
        wait = max(self._find_pause(connection, call, now), bucket.find_wait(now))
        allowed_count = 0 if wait else int(bucket.count_tokens(now))
        return allowed_count, wait

    def take(
        self, address: Address, now: float, call: MessengerCall = "post", *, is_awaited: bool = False
    ) -> float:
        """Counts one call and returns 0 if the limits allow it. Otherwise returns the seconds to wait.

        A message that its reader is waiting for (`is_awaited`) ignores the conversation's limit. Later
        messages in that conversation then wait longer.
        """
        connection = address.connection
        conversation_id = address.conversation.id or (address.person.user if address.person else "")
        tenant_rate, conversation_rate = _find_rates(connection, call)
        tenant_bucket = self._get_or_create_bucket((*connection, call), tenant_rate)
        buckets = [tenant_bucket]
        wait = max(self._find_pause(connection, call, now), tenant_bucket.find_wait(now))
        if conversation_rate:
            # After `take_over`, this one token lets the first message in a conversation through.
            conversation_key = (*connection, "", conversation_id)
            conversation_bucket = self._get_or_create_bucket(conversation_key, conversation_rate, tokens=1)
            buckets.append(conversation_bucket)
            if not is_awaited:
                reserved = TOKENS_RESERVED_FOR_POSTS if call == "edit" else 0
                wait = max(wait, conversation_bucket.find_wait(now, needed=1 + reserved))
        if not wait:
            for bucket in buckets:
                bucket.take(now)
        return wait

    def pause(
        self, connection: Connection, seconds: float, now: float, call: MessengerCall | None = None
    ) -> None:
        """Blocks one kind of call, because the platform has asked for a pause.

        If `call` is None, it blocks all calls.
        """
        key = (*connection, call) if call else connection
        self._paused[key] = max(self._paused.get(key, 0.0), now + seconds)

    def _find_pause(self, connection: Connection, call: MessengerCall, now: float) -> float:
        """Returns the seconds until the platform accepts this kind of call again; 0 if it is not paused."""
        all_paused_until = self._paused.get(connection, 0.0)
        call_paused_until = self._paused.get((*connection, call), 0.0)
        return max(all_paused_until - now, call_paused_until - now, 0.0)

    def _get_or_create_bucket(self, key: tuple[str, ...], rate: Rate, tokens: int = 0) -> TokenBucket:
        """Returns the bucket with this key.

        A new bucket is full, because it has been refilling for ever. After `take_over`, it instead starts
        with `tokens` at the time when the other replica stopped.
        """
        if key not in self._buckets:
            connection = key[:2]
            refilling_since = self._empty_at.get(connection, float("-inf"))
            self._buckets[key] = TokenBucket(rate, tokens, refilling_since)
        return self._buckets[key]


def find_roster_rate(connection: Connection) -> Rate:
    platform, _ = connection
    return ROSTER_RATES.get(platform, _DEFAULT_RATE)


def _find_rates(connection: Connection, call: MessengerCall) -> tuple[Rate, Rate | None]:
    """Returns the tenant's rate and the rate of one conversation, which is None if this call has none."""
    platform, tenant = connection
    if tenant == EMAIL_TENANT:
        return EMAIL_RATES
    if call == "post":
        return TENANT_POST_RATES.get(platform, _DEFAULT_RATE), CONVERSATION_RATES.get(platform, _DEFAULT_RATE)
    edit_rate = TENANT_EDIT_RATES.get(platform, _DEFAULT_RATE)
    if platform is Platform.SLACK:  # it limits edits only for the whole workspace
        return edit_rate, None
    return edit_rate, CONVERSATION_RATES.get(platform)
