"""The limits of platforms: token buckets per tenant and method, and per conversation.

Only one sender at a time uses a connection, so that the counts in its memory are complete.
"""

from __future__ import annotations

from bot.domain.people.people import Platform
from bot.ports import EMAIL_TENANT, Address
from bot.ports.messenger import Connection, MessengerCall
from bot.sending.bounded_dict import BoundedDict
from bot.sending.buckets import Bucket, Rate

_KEPT = 10_000
"""Most buckets to keep. The least recently used one is full again anyway."""


# Posts and edits have separate rates, so that they do not wait for each other. In a workspace, Slack
# allows several hundred `chat.postMessage` and 50 `chat.update` per minute. Teams allows 30 calls per second
# in a tenant. We use less, because answers to people need some too.
TENANT = {
    Platform.SLACK: Rate(burst=10, per_second=4.5),
    Platform.TEAMS: Rate(burst=5, per_second=15),
    Platform.WEB: Rate(burst=1e6, per_second=1e6),
}
"""Posts in all conversations of a tenant."""
EDITS = {
    Platform.SLACK: Rate(burst=5, per_second=0.75),
    Platform.TEAMS: Rate(burst=5, per_second=10),
    Platform.WEB: Rate(burst=1e6, per_second=1e6),
}
"""Edits in all conversations of a tenant."""
BY_MAIL = Rate(burst=10, per_second=0.5), Rate(burst=5, per_second=1 / 60)
"""For the whole mail server (some accept only 30 messages per minute), and for one recipient."""
# Slack allows one post per second in a channel, and limits edits only for the whole workspace. Teams allows 7
# calls per second and 1,800 per hour in a conversation, including edits.
CONVERSATION = {
    Platform.SLACK: Rate(burst=1, per_second=1),
    Platform.TEAMS: Rate(burst=5, per_second=0.49),
    Platform.WEB: Rate(burst=1e6, per_second=1e6),
}
# Per minute, Slack allows 100 `conversations.members` and 50 `conversations.info`, which is at most every
# second call. In Teams these calls count towards the tenant's limit, like messages.
ROSTERS = {
    Platform.SLACK: Rate(burst=20, per_second=0.8),
    Platform.TEAMS: Rate(burst=4, per_second=2),
}
"""Calls that read the members of a tenant's channels."""
KEPT_FOR_POSTS = 2
"""Calls in a conversation that edits leave for posts."""

_ANY = Rate(burst=1, per_second=1)
"""For any other platform."""


class Budgets:
    """Counts the calls that are still allowed. The caller gives times as seconds of a monotonic clock."""

    def __init__(self) -> None:
        self._buckets = BoundedDict[tuple[str, ...], Bucket](_KEPT)
        self._paused: dict[tuple[str, ...], float] = {}
        self._empty_at: dict[tuple[str, ...], float] = {}

    def take_over(self, connection: Connection, idle: float, now: float) -> None:
        """Takes a connection over. Another sender may have used up its budget until `idle` seconds ago.

        The first message in a conversation is let through anyway: it does no harm, and a reader may be
        waiting.
        """
        self._empty_at[connection] = now - idle
        for key in [key for key in self._buckets if key[:2] == connection]:
            del self._buckets[key]

    def count_free(
        self, connection: Connection, now: float, call: MessengerCall = "post"
    ) -> tuple[int, float]:
        """How many calls of this kind the tenant allows now, and the seconds until there is one."""
        bucket = self._find_bucket((*connection, call), _find_rates(connection, call)[0])
        wait = max(self._find_pause(connection, call, now), bucket.find_wait(now))
        return (0 if wait else int(bucket.count_tokens(now))), wait

    def take(
        self, address: Address, now: float, call: MessengerCall = "post", *, awaited: bool = False
    ) -> float:
        """Takes one call and returns 0, or returns the seconds to wait.

        An `awaited` message does not wait for its conversation, which then has a longer pause afterwards.
        """
        tenant = address.connection
        place = address.conversation.id or (address.person.user if address.person else "")
        tenant_rate, conversation_rate = _find_rates(tenant, call)
        buckets = [self._find_bucket((*tenant, call), tenant_rate)]
        wait = max(self._find_pause(tenant, call, now), buckets[0].find_wait(now))
        if conversation_rate:
            buckets.append(self._find_bucket((*tenant, "", place), conversation_rate, tokens=1))
            if not awaited:
                wait = max(wait, buckets[1].find_wait(now, 1 + (KEPT_FOR_POSTS if call == "edit" else 0)))
        if not wait:
            for bucket in buckets:
                bucket.take(now)
        return wait

    def pause(
        self, connection: Connection, seconds: float, now: float, call: MessengerCall | None = None
    ) -> None:
        """Waits because the platform asked for it, with this kind of call or with all."""
        paused = (*connection, *((call,) if call else ()))
        self._paused[paused] = max(self._paused.get(paused, 0.0), now + seconds)

    def _find_pause(self, connection: Connection, call: MessengerCall, now: float) -> float:
        """Seconds until the platform accepts this kind of call again."""
        return max(
            *(self._paused.get(paused, 0.0) - now for paused in (connection, (*connection, call))), 0.0
        )

    def _find_bucket(self, key: tuple[str, ...], rate: Rate, tokens: int = 0) -> Bucket:
        """A new bucket had `tokens` when its connection was last used by another sender."""
        since = self._empty_at.get(key[:2], float("-inf"))
        bucket = self._buckets[key] = self._buckets.get(key) or Bucket(rate, tokens, since)
        return bucket


def find_roster_rate(connection: Connection) -> Rate:
    return ROSTERS.get(connection[0], _ANY)


def _find_rates(connection: Connection, call: MessengerCall) -> tuple[Rate, Rate | None]:
    """The rates of a tenant and of one of its conversations, if it counts there."""
    platform, key = connection
    if key == EMAIL_TENANT:
        return BY_MAIL
    if call == "post":
        return TENANT.get(platform, _ANY), CONVERSATION.get(platform, _ANY)
    return EDITS.get(platform, _ANY), None if platform is Platform.SLACK else CONVERSATION.get(platform)
