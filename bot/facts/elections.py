"""Questions about elections: their votes, the cap on seats, and who follows on a vacant seat."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable
from dataclasses import replace

from bot.domain.community import choose_name
from bot.domain.counting.figures import Contest
from bot.domain.elections import candidates
from bot.domain.elections.candidates import Consent, list_runners_up
from bot.domain.elections.elections import (
    ACTIVE_ELECTION_STATES,
    Election,
    ElectionState,
    can_change_candidates,
)
from bot.domain.elections.seats import SeatCap, find_runner_up_deadline, is_elected_seat, is_in_constituency
from bot.domain.groups.groups import Group
from bot.domain.keys import Key
from bot.domain.meetings.meetings import Meeting
from bot.domain.people.delegations import Seat
from bot.domain.profiles import Body, Kind, Roll
from bot.domain.votes.rolls import find_top_organisation
from bot.domain.votes.votes import Disclosure, Result, Vote
from bot.facts.people import name_with_organisation
from bot.facts.votes import find_disclosure, find_shown_figures
from bot.phrases import Localizer
from bot.ports import Transaction


def find_voting_group(tx: Transaction, election: Election) -> Group:
    """The group that votes: the plenary or the body itself."""
    profile = tx.community.find_profile(election.profile)
    if profile is None or profile.body is not Body.PLENARY:
        return tx.groups.get(election.group_id)
    return next(g for g in tx.groups.all() if g.kind.value in profile.group_kinds)


def find_opening_meeting(tx: Transaction, election: Election) -> Meeting | None:
    """The meeting with which the vote opens and terms begin, if its rules say so.

    If everybody votes, an election only has a meeting because its rules said so when it was called.
    """
    profile = tx.community.find_profile(election.profile)
    if election.meeting_id is None or election.office or profile is None:
        return None
    waits = profile.from_meeting or profile.roll is Roll.EVERYBODY
    return tx.meetings.get(election.meeting_id) if waits else None


def find_item_meeting(tx: Transaction, election: Election) -> Meeting | None:
    """The meeting on whose agenda an election has its item."""
    return tx.meetings.get(election.meeting_id) if election.item_id and election.meeting_id else None


def find_constituency(tx: Transaction, election: Election) -> str:
    """The constituency of its candidates; "" for any. All its seats have the same one."""
    entry = tx.seats.find_entry(election.seats[0])
    return entry.constituency if entry else ""


def find_voting_units(tx: Transaction) -> dict[int, int]:
    units = tx.organisations.by_id()
    return {o: find_top_organisation(o, units).id for o in units}


def list_current_votes(tx: Transaction, election: Election) -> list[Vote]:
    """The latest votes of an election: one, or one for each candidate to confirm."""
    held = tx.elections.list_votes(election.id)
    latest = [round_ for round_ in held if round_.candidate_id is not None] or held[-1:]
    return [vote for round_ in latest if (vote := _find_latest(tx, round_.vote_id))]


def _find_latest(tx: Transaction, vote_id: int) -> Vote | None:
    """The vote, or the last one that repeated it."""
    while again := tx.vote_history.find_rerun_id(vote_id):
        vote_id = again
    return tx.votes.get(vote_id)


def list_counted_votes(tx: Transaction, election: Election) -> list[Vote]:
    """The votes that have ranked candidates, oldest first. The later ones are run-offs."""
    votes = (_find_latest(tx, round_.vote_id) for round_ in tx.elections.list_votes(election.id))
    return [vote for vote in votes if vote and has_ranked(vote)]


def has_ranked(vote: Vote) -> bool:
    return vote.rule.kind is not Kind.MOTION and vote.result in (Result.DECIDED, Result.TIED)


def awaits_terms(tx: Transaction, election: Election) -> bool:
    """Whether an election is settled, and its winners have not taken their seats yet."""
    return tx.timers.get_due_time(Key.ELECTION.of(election.id, "terms")) is not None


def may_still_change(tx: Transaction, election: Election) -> bool:
    """Whether candidates can still leave the ballot or change their statement."""
    if list_counted_votes(tx, election):
        return False
    return can_change_candidates(election, [vote.state for vote in list_current_votes(tx, election)])


def has_withdrawn(tx: Transaction, candidate: candidates.Candidate) -> bool:
    """Whether a candidate has withdrawn or left the organisation they stood for."""
    organisation = tx.people.member(candidate.member_id).organisation_id
    return candidate.consent is not candidates.Consent.ACCEPTED or organisation != candidate.organisation_id


def list_withdrawn(tx: Transaction, vote: Vote) -> list[str]:
    """The keys of a vote's options whose candidates have withdrawn. Empty outside elections."""
    election = None if vote.rule.kind is Kind.MOTION else tx.elections.of_vote(vote.id)
    if election is None:
        return []
    gone = {c.key for c in tx.elections.list_candidates(election.id) if c.key and has_withdrawn(tx, c)}
    return [option.key for option in vote.rule.options if option.key in gone]


def list_ranked(tx: Transaction, election: Election, vote: Vote) -> list[candidates.Candidate]:
    """The candidates of a vote whose place is stored, best first."""
    keys = {option.key for option in vote.rule.options}
    return candidates.sort_ranked(tx.elections.list_candidates(election.id), keys)


def list_winners(tx: Transaction, vote: Vote) -> list[candidates.Candidate]:
    """The candidates who have won a vote, whether or not they get a seat. Empty outside elections."""
    if vote.result is Result.PASSED:
        confirmed = tx.elections.find_candidate_to_confirm(vote.id)
        return [confirmed] if confirmed else []
    election = tx.elections.of_vote(vote.id) if vote.result in (Result.DECIDED, Result.TIED) else None
    if election is None:
        return []
    figures = find_shown_figures(tx, replace(vote, meeting_id=None))  # attendance takes long to read
    if isinstance(figures, Contest):
        return [c for c in tx.elections.list_candidates(election.id) if c.key in figures.count.winners]
    return list_ranked(tx, election, vote)[: vote.rule.seats] if vote.result is Result.DECIDED else []


def has_secret_ranking(tx: Transaction, election: Election) -> bool:
    """Whether a vote has chosen its winners with too few secret ballots to rank the others."""
    return any(
        vote.result is Result.DECIDED
        and find_disclosure(tx, vote) is Disclosure.OUTCOME
        and len(list_ranked(tx, election, vote)) < len(vote.rule.options)
        for vote in list_current_votes(tx, election)
    )


def find_cap(tx: Transaction, election: Election, candidates: Iterable[candidates.Candidate]) -> SeatCap:
    """The cap for the remaining seats. Seats that are kept or already won count."""
    units, all_candidates = find_voting_units(tx), tuple(candidates)
    won = [c.organisation_id for c in all_candidates if c.seat]
    return SeatCap(
        election.rules.cap,
        {c.key: units[c.organisation_id] for c in all_candidates if c.key},
        Counter(units[o] for o in (*_list_seated(tx, election.group_id, election.seats), *won)),
    )


def _list_seated(tx: Transaction, group_id: int, but: Collection[str]) -> list[int]:
    return [
        term.organisation_id
        for term in tx.seats.terms(group_id)
        if term.ended_at is None
        and term.organisation_id is not None
        and term.seat not in but
        and is_election_seat(tx, term.seat)
    ]


def is_election_seat(tx: Transaction, slug: str) -> bool:
    """Whether a seat is filled by elections."""
    entry = tx.seats.find_entry(slug)
    return entry is not None and is_elected_seat(entry)


def find_last_election(tx: Transaction, seat: Seat) -> Election | None:
    """The election that last filled a seat, while its runners-up still follow."""
    elections = (
        e for e in tx.elections.list_in_state(ElectionState.SETTLED, limit=100) if seat.slug in e.seats
    )
    latest = next(elections, None)
    return latest if latest and tx.now < find_runner_up_deadline(latest) else None


def find_asked_runner_up(tx: Transaction, seat: Seat) -> candidates.Candidate | None:
    """The runner-up who was offered a seat and has not answered."""
    election = find_last_election(tx, seat)
    candidates = tx.elections.list_candidates(election.id) if election else ()
    return next((c for c in candidates if c.seat == seat.slug and c.consent is Consent.ASKED), None)


def find_next_runner_up(tx: Transaction, seat: Seat) -> candidates.Candidate | None:
    """The next runner-up who can take a seat: from its constituency, on no other seat, and within the cap."""
    election = find_last_election(tx, seat)
    entry = tx.seats.find_entry(seat.slug)
    if election is None or entry is None:
        return None
    units = find_voting_units(tx)
    holders = {other.holder_id for other in tx.seats.all() if other.group_id == seat.group_id}
    seats_held = Counter(units[o] for o in _list_seated(tx, seat.group_id, (seat.slug,)))
    for candidate in list_runners_up(tx.elections.list_candidates(election.id)):
        organisation = tx.organisations.get(candidate.organisation_id)
        is_full = election.rules.cap and seats_held[units[organisation.id]] >= election.rules.cap
        if not (
            has_withdrawn(tx, candidate) or candidate.member_id in holders or is_full
        ) and is_in_constituency(organisation, entry.constituency):
            return candidate
    return None


def name_candidate(tx: Transaction, candidate: candidates.Candidate) -> str:
    """A candidate's name and organisation."""
    return name_with_organisation(tx, candidate.member_id, candidate.organisation_id)


def name_seat(tx: Transaction, slug: str, l10n: Localizer) -> str:
    """What a seat is called, also once the file does not name it any more."""
    entry = tx.seats.find_entry(slug)
    return choose_name(entry.names, l10n.language) if entry else slug


def name_held_seats(tx: Transaction, member_id: int, l10n: Localizer) -> str:
    held = (seat for seat in tx.seats.of_member(member_id) if seat.holder_id == member_id)
    return ", ".join(name_seat(tx, seat.slug, l10n) for seat in held)


def list_contested_seats(tx: Transaction) -> set[str]:
    """The seats of the elections that are under way. No other election can be called for them."""
    return {
        slug
        for election in tx.elections.list_in_state(*ACTIVE_ELECTION_STATES, limit=100)
        for slug in election.seats
    }


def is_vacant(tx: Transaction, slug: str) -> bool:
    return any(seat.slug == slug and seat.holder_id is None for seat in tx.seats.all())
