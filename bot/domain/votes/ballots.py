"""Decides what happens to an incoming ballot, and which of a unit's ballots counts.

Both the delegate and the alternate of a `Unit` can cast a ballot, and the delegate's counts. Chat platforms
can deliver a button press twice or out of order, so a ballot is compared with the earlier ones of the same
account before it replaces them.

A ballot has three times. `cast_at` is its arrival. `clicked_at` is when the button was pressed, by the
platform's clock, and is None for typed ballots and forms. `pressed_at` is the click time, but never later
than the arrival.
"""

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
    """The ballot is now the one that counts for the unit."""
    RESERVE = "reserve"
    """The ballot is an alternate's. It is kept, and counts if the delegate does not vote."""
    DUPLICATE = "again"
    """The platform delivered the same press twice."""
    OUTDATED = "older"
    """The same account has made a later press, which arrived first."""
    RESENT = "resent"
    """The press looks like a resend of a superseded ballot."""


@dataclass(frozen=True, slots=True)
class Press:
    """An incoming ballot, with the facts that are needed to decide its outcome."""

    ballot: Ballot
    platform: Platform
    last_click_at: datetime | None
    """When this account last pressed a button in this vote."""
    current: Ballot | None
    """The stored ballot that this one would replace."""
    superseded: tuple[Ballot, ...] = ()
    """This account's earlier ballots, newest first. They are loaded only if `needs_superseded` is true."""
    is_repeated_request: bool = False
    """Whether this request was already carried out.

    Typed ballots and forms have no click time, so only this flag reveals their duplicates.
    """


def needs_superseded(press: Press) -> bool:
    """Whether the outcome can depend on `Press.superseded`, so that the caller has to load those ballots."""
    clicked_at = press.ballot.clicked_at
    if clicked_at is None or press.current is None:
        return False
    # A duplicate of a superseded ballot is normally no newer than the account's last press. But if the
    # platform's clock is ahead, presses are ordered by arrival, and a second delivery then looks like the
    # newest press. So does a resend from Teams, which has a new time.
    is_clock_ahead = clicked_at > press.ballot.cast_at
    is_newest = press.last_click_at is None or clicked_at > press.last_click_at
    return press.platform is Platform.TEAMS or is_clock_ahead or not is_newest


def decide_outcome(press: Press) -> CastOutcome:
    """Returns whether the ballot is accepted, or why it is ignored.

    One account's presses are ordered by click time. All other ballots are ordered by commit.
    """
    ballot = press.ballot
    if press.is_repeated_request:
        return CastOutcome.DUPLICATE
    if ballot.pressed_at is not None:
        if press.last_click_at is not None and ballot.pressed_at < press.last_click_at:
            return CastOutcome.OUTDATED
        if _is_duplicate(press):
            return CastOutcome.DUPLICATE
        if _is_resend(press):
            return CastOutcome.RESENT
    return decide_by_rank(ballot)


def decide_by_rank(ballot: Ballot) -> CastOutcome:
    """Returns the outcome for an accepted ballot, which depends on whether a delegate cast it."""
    return CastOutcome.COUNTED if ballot.rank is Rank.DELEGATE else CastOutcome.RESERVE


def _is_duplicate(press: Press) -> bool:
    """Whether a press with the same time and choice was already carried out."""
    earlier = (press.current, *press.superseded)
    return any(
        old is not None and (old.clicked_at, old.choice) == (press.ballot.clicked_at, press.ballot.choice)
        for old in earlier
    )


def _is_resend(press: Press) -> bool:
    """Whether Teams seems to have sent an earlier press again.

    A resend has a new id and time, so only its choice reveals it: it would change the current ballot back to
    a choice that the account made within `RESEND_WINDOW`.
    """
    if press.platform is not Platform.TEAMS or press.current is None:
        return False
    if press.current.choice == press.ballot.choice:
        return False
    return any(
        old.choice == press.ballot.choice and press.ballot.cast_at - old.cast_at <= RESEND_WINDOW
        for old in press.superseded
    )


def select_counting_ballots(ballots: Iterable[Ballot]) -> Mapping[str, Ballot]:
    """Returns the ballot that counts for each unit: the delegate's, or else the alternate's."""
    by_unit: dict[str, Ballot] = {}
    # Delegates come last, so that their ballots overwrite those of the alternates.
    for ballot in sorted(ballots, key=lambda b: b.rank is Rank.DELEGATE):
        by_unit[ballot.unit] = ballot
    return by_unit
