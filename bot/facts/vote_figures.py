"""Counts the stored ballots of a vote, and says how much of the result may be shown.

The ballot of a unit's delegate counts, and the alternate's only if the delegate casts none. A unit can recuse
itself because of a conflict of interest. A consensus call has no ballots, and so no figures.
"""

from collections.abc import Mapping
from functools import lru_cache

from bot.domain.counting.figures import ChoiceCounts, Circumstances, Figures, count_figures
from bot.domain.keys import Key
from bot.domain.meetings.attendance import list_present
from bot.domain.people.delegations import Rank
from bot.domain.profiles import Base, Kind, QuorumOf, Secrecy
from bot.domain.votes.ballots import select_counting_ballots
from bot.domain.votes.history import Withdrawals, awaits_random_draw, read_withdrawals
from bot.domain.votes.rule import Rule
from bot.domain.votes.votes import Ballot, Disclosure, Vote, determine_disclosure
from bot.facts.hall import list_leavers_before_vote
from bot.facts.proxies import map_holders
from bot.facts.votes import list_excluded_units, map_organisation_units
from bot.ports import Transaction
from bot.ports.record import VOTE_CLOSED_EVENT


def find_counted_ballots(tx: Transaction, vote: Vote) -> Mapping[str, Ballot]:
    """Returns the ballot that counts for each unit, by the unit's id."""
    return select_counting_ballots(tx.ballots.list_current(vote.id))


def count_choices(tx: Transaction, vote: Vote) -> ChoiceCounts:
    """Returns how often each choice was made.

    For a sealed (encrypted) vote this is empty before the close.
    """
    if vote.rule.secrecy is Secrecy.SEALED:
        return tx.ballots.get_sealed_counts(vote.id)
    return tx.ballots.count_choices(vote.id)


def calculate_figures(tx: Transaction, vote: Vote) -> Figures:
    """Counts the ballots that are stored now, and returns the figures of the result."""
    # Counting those present reads the whole attendance of the meeting, and most rules do not need it.
    present = _count_present(tx, vote) if _depends_on_presence(vote.rule) else 0
    circumstances = _read_circumstances(tx, vote, present)
    return _count_figures(vote.rule, tuple(count_choices(tx, vote).items()), circumstances)


@lru_cache(16)
def _count_figures(rule: Rule, counts: tuple[tuple[str, int], ...], circumstances: Circumstances) -> Figures:
    """Caches the count, because every voter's message shows the same one.

    The arguments are all that the count depends on, so the cache is never stale.
    """
    return count_figures(rule, dict(counts), circumstances)


def find_disclosure(tx: Transaction, vote: Vote) -> Disclosure:
    """Returns how much of a result may be shown. A secret vote with few ballots shows less."""
    return determine_disclosure(vote.rule.secrecy, _count_people_who_voted(tx, vote))


def _count_people_who_voted(tx: Transaction, vote: Vote) -> int:
    """The holder of proxies counts once, because she knows all ballots that she has cast."""
    if vote.rule.secrecy is Secrecy.OPEN or not map_holders(tx, vote):
        return tx.ballots.count_turnout(vote.id).cast
    ballots = find_counted_ballots(tx, vote).values()
    own_voter_ids = [ballot.member_id for ballot in ballots if ballot.rank is Rank.DELEGATE]
    return len(own_voter_ids) + len({ballot.member_id for ballot in ballots} - {*own_voter_ids})


def find_shown_figures(tx: Transaction, vote: Vote) -> Figures | None:
    """Returns the figures of a finished vote, if they may be shown.

    Returns None for a consensus call, and if they would reveal who voted how, or how a random draw will turn
    out.
    """
    if (
        vote.rule.kind is Kind.CONSENSUS
        or awaits_random_draw(vote)
        or find_disclosure(tx, vote) is not Disclosure.FULL
    ):
        return None
    return calculate_figures(tx, vote)


def find_circumstances(tx: Transaction, vote: Vote) -> Circumstances:
    """Returns what a count depends on besides the rule and the choices."""
    return _read_circumstances(tx, vote, _count_present(tx, vote))


def _read_circumstances(tx: Transaction, vote: Vote, present: int) -> Circumstances:
    # The random numbers that break a tie, once they have been drawn.
    draw = tx.vote_history.find_draw_numbers(vote.id)
    return Circumstances(
        recused=len(tx.ballots.list_recused_units(vote.id)),
        merged=len(tx.vote_history.read_merged_places(vote.id).removed),
        present=present,
        draw_numbers=draw.numbers if draw else (),
        withdrawals=find_withdrawals(tx, vote),
    )


def find_withdrawals(tx: Transaction, vote: Vote) -> Withdrawals:
    """Returns the candidates who were struck from the vote's ballots."""
    steps = () if vote.rule.kind is Kind.MOTION else tx.vote_history.steps(vote.id)
    return read_withdrawals(steps)


def _depends_on_presence(rule: Rule) -> bool:
    return rule.quorum.of is QuorumOf.PRESENT or rule.threshold.base is Base.PRESENT


def _count_present(tx: Transaction, vote: Vote) -> int:
    """Counts the units on the roll that were at the meeting before the close, except the excluded ones.

    A unit that had left before the vote opened is not present. One that is represented by a proxy is.
    """
    if vote.meeting_id is None:
        return 0
    if _depends_on_presence(vote.rule) and vote.closed_at:
        # A closed vote keeps the number that was logged when it closed.
        for event in tx.log.list_since(vote.closed_at, VOTE_CLOSED_EVENT):
            if event.subject == Key.VOTE.of(vote.id) and "present" in event.payload:
                return int(event.payload["present"])
    until = min(vote.closed_at or tx.now, vote.closes_at)
    present = list_present(tx.attendance.of_meeting(vote.meeting_id, until))
    present -= list_leavers_before_vote(tx, vote.meeting_id, vote)
    present_units = set(map_organisation_units(tx, vote, present).values()) | map_holders(tx, vote).keys()
    return len(present_units.intersection(vote.rule.units) - list_excluded_units(tx, vote))
