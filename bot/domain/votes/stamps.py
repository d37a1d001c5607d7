"""The stamp on a vote's buttons and forms, which tells it from an earlier vote with the same number."""

from __future__ import annotations

from collections.abc import Sequence
from enum import Enum, auto

from bot.domain.spelling import read_number
from bot.domain.votes.votes import Vote

FIELD = "stamp"
"""The form field that holds the numbers and stamps of its votes."""
_BETWEEN = "~"


class StampMatch(Enum):
    """Whether a button or form belongs to a vote."""

    THIS = auto()
    ANOTHER = auto()
    UNSAID = auto()
    """it has no stamp, although every ballot of this vote has one"""


def stamp_number(vote: Vote) -> str:
    """The vote's number with its stamp, as its ballots carry it."""
    return f"{vote.id}{_BETWEEN}{vote.stamp}" if vote.stamp else str(vote.id)


def parse_vote_number(word: str) -> int:
    """The vote number in a typed word or on a ballot; 0 if there is none."""
    return read_number(word.partition(_BETWEEN)[0])


def drop_stamp(word: str) -> str:
    """The word as somebody would type it, without the stamp."""
    called, between, _ = word.partition(_BETWEEN)
    return called if between and called.isdecimal() else word


def match_stamp(vote: Vote, carried: Sequence[str]) -> StampMatch:
    """Whether `carried`, the vote numbers of a button or a form, includes this vote."""
    if stamp_number(vote) in carried:
        return StampMatch.THIS
    stamp = next((word.partition(_BETWEEN)[2] for word in carried if parse_vote_number(word) == vote.id), "")
    if stamp == vote.stamp:
        return StampMatch.THIS
    return StampMatch.ANOTHER if stamp else StampMatch.UNSAID
