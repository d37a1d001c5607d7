"""What happens to an arriving ballot, and which of a unit's ballots counts."""

from __future__ import annotations

import secrets
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import Enum, StrEnum, auto
from operator import mul

from bot.domain.people.delegations import Rank
from bot.domain.people.people import Platform
from bot.domain.spelling import read_number
from bot.domain.votes.votes import Ballot, Vote

RESEND_WINDOW = timedelta(minutes=2)
"""Within this time, a Teams press that repeats a superseded ballot counts as a resend."""


class CastOutcome(StrEnum):
    COUNTED = "counted"
    """it is the unit's ballot now"""
    RESERVE = "reserve"
    """from an alternate, kept in reserve"""
    AGAIN = "again"
    """the platform delivered the same press twice"""
    OLDER = "older"
    """the same account has pressed again since"""
    RESENT = "resent"
    """looks like a resend of a superseded ballot"""


@dataclass(frozen=True, slots=True)
class Press:
    """An arriving ballot with what is needed to decide about it."""

    ballot: Ballot
    platform: Platform
    last_click: datetime | None
    """when this account last pressed in this vote"""
    current: Ballot | None
    superseded: tuple[Ballot, ...] = ()
    """earlier ballots of this account, newest first; only read if they can matter"""
    came_before: bool = False
    """whether this request was already carried out; for typed ballots and forms, which have no click time"""


def needs_superseded(press: Press) -> bool:
    clicked = press.ballot.clicked_at
    if clicked is None or press.current is None:
        return False
    ahead = clicked > press.ballot.cast_at  # then the arrival time counts, which differs for each delivery
    newest = press.last_click is None or clicked > press.last_click
    return press.platform is Platform.TEAMS or ahead or not newest


def decide_outcome(press: Press) -> CastOutcome:
    """Click times order the presses of one account, commits everything else."""
    ballot = press.ballot
    if press.came_before:
        return CastOutcome.AGAIN
    if ballot.pressed_at is not None:
        if press.last_click is not None and ballot.pressed_at < press.last_click:
            return CastOutcome.OLDER
        if _is_known(press):
            return CastOutcome.AGAIN
        if _is_resend(press):
            return CastOutcome.RESENT
    return outcome_for_rank(ballot)


def outcome_for_rank(ballot: Ballot) -> CastOutcome:
    """The outcome for a ballot that is accepted."""
    return CastOutcome.COUNTED if ballot.rank is Rank.DELEGATE else CastOutcome.RESERVE


def _is_known(press: Press) -> bool:
    """Whether a press with the same time and choice was already carried out."""
    known = (press.current, *press.superseded)
    return any(
        old is not None and (old.clicked_at, old.choice) == (press.ballot.clicked_at, press.ballot.choice)
        for old in known
    )


def _is_resend(press: Press) -> bool:
    """Whether this looks like a resend. Teams changes its id and time, so only the choice shows it."""
    if press.platform is not Platform.TEAMS or press.current is None:
        return False
    if press.current.choice == press.ballot.choice:
        return False
    return any(
        old.choice == press.ballot.choice and press.ballot.cast_at - old.cast_at <= RESEND_WINDOW
        for old in press.superseded
    )


def ballots_that_count(ballots: Iterable[Ballot]) -> Mapping[str, Ballot]:
    """The ballot that counts for each unit: the delegate's, or the alternate's if there is no other."""
    chosen: dict[str, Ballot] = {}
    for ballot in sorted(ballots, key=lambda b: b.rank is Rank.DELEGATE):
        chosen[ballot.unit] = ballot
    return chosen


_DIGITS = "23456789ABCDEFGHJKMNPQRSTUVWXYZ"
"""31 characters that are hard to confuse. As 31 is a prime, one wrong or swapped character is detected."""
_BASE = len(_DIGITS)
_SIGNS = 11
_PLACES = [_BASE**place for place in reversed(range(_SIGNS))]
_BEGINNING = 13
"""Hexadecimal digits of the nonce in a code: 52 bits, which fit into `_SIGNS` characters."""
_BALANCE = pow(-(_SIGNS + 1), -1, _BASE)


def new_nonce() -> str:
    return secrets.token_hex(16)


def receipt_code(nonce: str) -> str:
    """The code of a ballot, such as "3NP5-P4NY-E5MJ". The last character is a check digit."""
    number = int(nonce[:_BEGINNING], 16)
    digits = [number // place % _BASE for place in _PLACES]
    digits.append(_checksum(digits) * _BALANCE % _BASE)
    signs = "".join([_DIGITS[digit] for digit in digits])
    return f"{signs[:4]}-{signs[4:8]}-{signs[8:]}"


def nonce_start(code: str) -> str | None:
    """The beginning of the nonce for a typed code; None if the code is wrong."""
    digits = [_DIGITS.find(sign) for sign in code.upper() if sign.isalnum()]
    if len(digits) != _SIGNS + 1 or -1 in digits or _checksum(digits) % _BASE:
        return None
    number = sum(map(mul, digits, _PLACES))
    return f"{number:0{_BEGINNING}x}" if number < 16**_BEGINNING else None


def _checksum(digits: list[int]) -> int:
    return sum(map(mul, digits, range(1, len(digits) + 1)))


FIELD = "stamp"
"""The form field that holds the numbers and stamps of its votes."""
_BETWEEN = "~"


class StampMatch(Enum):
    """Whether a button or form belongs to a vote."""

    THIS = auto()
    ANOTHER = auto()
    UNSAID = auto()
    """it has no stamp, although every ballot of this vote has one"""


def number_with_stamp(vote: Vote) -> str:
    """The vote's number with its stamp, as its ballots carry it."""
    return f"{vote.id}{_BETWEEN}{vote.stamp}" if vote.stamp else str(vote.id)


def parse_vote_number(word: str) -> int:
    """The vote number in a typed word or on a ballot; 0 if there is none."""
    return read_number(word.partition(_BETWEEN)[0])


def without_stamp(word: str) -> str:
    """The word as somebody would type it, without the stamp."""
    called, between, _ = word.partition(_BETWEEN)
    return called if between and called.isdecimal() else word


def match_stamp(vote: Vote, carried: Sequence[str]) -> StampMatch:
    """Whether `carried`, the vote numbers of a button or a form, includes this vote."""
    if number_with_stamp(vote) in carried:
        return StampMatch.THIS
    stamp = next((word.partition(_BETWEEN)[2] for word in carried if parse_vote_number(word) == vote.id), "")
    if stamp == vote.stamp:
        return StampMatch.THIS
    return StampMatch.ANOTHER if stamp else StampMatch.UNSAID
