"""Tokens for the API: what they can read, and how long they are valid."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum

USUAL, LONGEST_LIFE = timedelta(days=90), timedelta(days=365)
"""How long a token is valid by default, and at most."""
SOON, SHOWN = timedelta(days=14), timedelta(days=30)
"""How long before and after its end the secretariat is reminded of it."""
LONGEST_NAME = 60
"""In code points."""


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

    def needs_successor(self, now: datetime) -> bool:
        """Whether its user needs a new one, because it ends soon or has ended."""
        return self.ends_at <= now + SOON
