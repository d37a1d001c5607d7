"""Tokens for the API: what they can read and post, and how long they are valid."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum

from bot.domain.people.people import Member

USUAL, LONGEST_LIFE = timedelta(days=90), timedelta(days=365)
"""How long a token is valid by default, and at most."""
SOON, SHOWN = timedelta(days=14), timedelta(days=30)
"""How long before and after its end the secretariat is reminded of it."""
LONGEST_NAME = 60
"""In code points."""
POSTING = "posting"
"""The word for a token that reads what members read, and also posts."""
POSTING_COMMANDS = ("update", "announce", "poll")
POSTING_DAY = timedelta(hours=24)
"""How long a post counts towards the limit, and how long its idempotency key is kept."""
MOST_POSTS = 20


class TokenScope(StrEnum):
    """What a token can read: what visitors of a public board see, or what every confirmed member sees."""

    PUBLIC = "public"
    MEMBERS = "members"


@dataclass(frozen=True, slots=True)
class Token:
    """A stored token. Its secret cannot be recovered."""

    id: int
    name: str
    sees: TokenScope
    member_id: int
    """who is responsible for it"""
    made_at: datetime
    ends_at: datetime
    used_at: datetime | None = None
    """first use on the last day it was used"""
    can_post: bool = False

    def posts_for(self, member: Member) -> bool:
        """Whether it may post in this member's name: they own it, and are still a secretary."""
        return self.can_post and self.member_id == member.id and "secretary" in member.community_roles

    def needs_successor(self, now: datetime) -> bool:
        """Whether its user needs a new one, because it ends soon or has ended."""
        return self.ends_at <= now + SOON


@dataclass(frozen=True, slots=True)
class TokenUse:
    """Says that a request comes from a token."""

    token_id: int
    name: str
    key: str
    """the hash of the request's idempotency key"""
    digest: str
    """the hash of its route and body"""


@dataclass(frozen=True, slots=True)
class TokenPost:
    """A successful request of a token. `key` and `digest` are those of its `TokenUse`."""

    key: str
    digest: str
    subject: str
    """the key of what it has posted, such as `update:12`"""
    at: datetime


class TokenEnded(Exception):
    """The token can no longer post."""


class KeyReused(Exception):
    """The idempotency key belongs to another request."""


class DailyLimitReached(Exception):
    def __init__(self, wait: float) -> None:
        super().__init__("too many posts")
        self.wait = wait
        """seconds until the token can post again"""


def find_replay(recent: Sequence[TokenPost], use: TokenUse) -> TokenPost | None:
    """Returns the post that this request has already made, if it is a retry."""
    earlier = next((post for post in recent if post.key == use.key), None)
    if earlier and earlier.digest != use.digest:
        raise KeyReused
    return earlier


def check_daily_limit(recent: Sequence[TokenPost], now: datetime) -> None:
    """`recent` is oldest first."""
    if len(recent) >= MOST_POSTS:
        raise DailyLimitReached((recent[0].at + POSTING_DAY - now).total_seconds())
