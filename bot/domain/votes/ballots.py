"""What happens to an arriving ballot, and which of a unit's ballots counts."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum

from bot.domain.people.delegations import Rank
from bot.domain.people.people import Platform
from bot.domain.votes.votes import Ballot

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
    """One account's presses are ordered by click time. All other ballots are ordered by commit."""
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
    return decide_by_rank(ballot)


def decide_by_rank(ballot: Ballot) -> CastOutcome:
    """The outcome for a ballot that is accepted."""
    return CastOutcome.COUNTED if ballot.rank is Rank.DELEGATE else CastOutcome.RESERVE


def _is_known(press: Press) -> bool:
    """Whether a press with the same time and choice was already carried out."""
    earlier = (press.current, *press.superseded)
    return any(
        old is not None and (old.clicked_at, old.choice) == (press.ballot.clicked_at, press.ballot.choice)
        for old in earlier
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


def select_counting_ballots(ballots: Iterable[Ballot]) -> Mapping[str, Ballot]:
    """The ballot that counts for each unit: the delegate's, or the alternate's if there is no other."""
    by_unit: dict[str, Ballot] = {}
    for ballot in sorted(ballots, key=lambda b: b.rank is Rank.DELEGATE):
        by_unit[ballot.unit] = ballot
    return by_unit
