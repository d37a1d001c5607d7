"""Queries about elections: their votes and winners, the cap on seats, and who fills a vacant seat.

An election fills seats, which are identified by slugs. It takes nominations and then holds one or more votes,
under the rules of its `Profile`. An unopposed candidate is confirmed in a yes/no vote (`Kind.MOTION`). A
rerun is a new vote that repeats an earlier one.

The cap is the maximum number of seats for one `Unit`; 0 means no cap. A seat that becomes vacant soon after
an election is offered to the runners-up.

A `Candidate` has a `key`, which is their option in the votes, once they are on the ballot. Their `seat` is
the one that they have won or were offered, if any. `tx.seats.find_entry` returns a seat's definition, with
its names and constituency.
"""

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
from bot.facts.vote_figures import find_disclosure, find_shown_figures
from bot.phrases import Localizer
from bot.ports import Transaction


def find_voting_group(tx: Transaction, election: Election) -> Group:
    """Returns the group that votes: the plenary, or the group to which the seats belong."""
    profile = tx.community.find_profile(election.profile)
    if profile is None or profile.body is not Body.PLENARY:
        return tx.groups.get(election.group_id)
    return next(g for g in tx.groups.all() if g.kind.value in profile.group_kinds)


def find_opening_meeting(tx: Transaction, election: Election) -> Meeting | None:
    """Returns the meeting with which the vote opens and the terms begin, or None if they wait for no meeting.

    They wait if the profile says `from_meeting`. If everybody votes, having a meeting is enough: such an
    election only has one because its rules said so when it was called. The election of a club's officer
    (`office`) never waits.
    """
    profile = tx.community.find_profile(election.profile)
    if election.meeting_id is None or election.office or profile is None:
        return None
    opens_with_meeting = profile.from_meeting or profile.roll is Roll.EVERYBODY
    return tx.meetings.get(election.meeting_id) if opens_with_meeting else None


def find_item_meeting(tx: Transaction, election: Election) -> Meeting | None:
    """Returns the meeting on whose agenda the election has an item, if any."""
    return tx.meetings.get(election.meeting_id) if election.item_id and election.meeting_id else None


def find_constituency(tx: Transaction, election: Election) -> str:
    """Returns the constituency to which candidates must belong, or "" for any.

    All seats of an election have the same constituency.
    """
    entry = tx.seats.find_entry(election.seats[0])
    return entry.constituency if entry else ""


def map_top_organisations(tx: Transaction) -> dict[int, int]:
    """Maps each organisation's id to the id of its topmost parent, which is its voting unit."""
    organisations = tx.organisations.by_id()
    return {
        organisation_id: find_top_organisation(organisation_id, organisations).id
        for organisation_id in organisations
    }


def list_current_votes(tx: Transaction, election: Election) -> list[Vote]:
    """Returns the latest votes of an election: a single one, or one to confirm each unopposed candidate."""
    rounds = tx.elections.list_votes(election.id)
    confirmations = [round_ for round_ in rounds if round_.candidate_id is not None]
    current_rounds = confirmations or rounds[-1:]
    votes = (_find_latest_rerun(tx, round_.vote_id) for round_ in current_rounds)
    return [vote for vote in votes if vote]


def _find_latest_rerun(tx: Transaction, vote_id: int) -> Vote | None:
    """Returns the last rerun of a vote, or the vote itself if it was never rerun."""
    while rerun_id := tx.vote_history.find_rerun_id(vote_id):
        vote_id = rerun_id
    return tx.votes.get(vote_id)


def list_counted_votes(tx: Transaction, election: Election) -> list[Vote]:
    """Returns the votes that have ranked the candidates, oldest first. All but the first are run-offs."""
    votes = (_find_latest_rerun(tx, round_.vote_id) for round_ in tx.elections.list_votes(election.id))
    return [vote for vote in votes if vote and has_ranked_candidates(vote)]


def has_ranked_candidates(vote: Vote) -> bool:
    """Whether a vote between candidates has ended with winners or a tie."""
    return vote.rule.kind is not Kind.MOTION and vote.result in (Result.DECIDED, Result.TIED)


def awaits_terms(tx: Transaction, election: Election) -> bool:
    """Whether an election is settled, and its winners have not taken their seats yet."""
    # This timer begins the winners' terms.
    return tx.timers.get_due_time(Key.ELECTION.of(election.id, "terms")) is not None


def can_candidates_still_change(tx: Transaction, election: Election) -> bool:
    """Whether candidates can still leave the ballot or change their statement."""
    if list_counted_votes(tx, election):
        return False
    return can_change_candidates(election, [vote.state for vote in list_current_votes(tx, election)])


def has_withdrawn(tx: Transaction, candidate: candidates.Candidate) -> bool:
    """Whether a candidate has withdrawn, or has left the organisation for which they were nominated."""
    organisation_id = tx.people.member(candidate.member_id).organisation_id
    return (
        candidate.consent is not candidates.Consent.ACCEPTED or organisation_id != candidate.organisation_id
    )


def list_withdrawn_option_keys(tx: Transaction, vote: Vote) -> list[str]:
    """Returns the keys of a vote's options whose candidates have withdrawn. Empty outside elections."""
    election = None if vote.rule.kind is Kind.MOTION else tx.elections.of_vote(vote.id)
    if election is None:
        return []
    withdrawn_keys = {
        c.key for c in tx.elections.list_candidates(election.id) if c.key and has_withdrawn(tx, c)
    }
    return [option.key for option in vote.rule.options if option.key in withdrawn_keys]


def list_ranked_candidates(tx: Transaction, election: Election, vote: Vote) -> list[candidates.Candidate]:
    """Returns the candidates of a vote whose position in the ranking is stored, best first."""
    keys = {option.key for option in vote.rule.options}
    return candidates.sort_ranked(tx.elections.list_candidates(election.id), keys)


def list_winners(tx: Transaction, vote: Vote) -> list[candidates.Candidate]:
    """Returns the candidates who have won a vote, whether or not they get a seat. Empty outside elections."""
    if vote.result is Result.PASSED:  # a yes/no vote, which may confirm an unopposed candidate
        confirmed = tx.elections.find_candidate_to_confirm(vote.id)
        return [confirmed] if confirmed else []
    election = tx.elections.of_vote(vote.id) if vote.result in (Result.DECIDED, Result.TIED) else None
    if election is None:
        return []
    # The count is made without the vote's meeting, because the meeting's attendance is slow to read.
    figures = find_shown_figures(tx, replace(vote, meeting_id=None))
    if isinstance(figures, Contest):  # a count between candidates that may be shown
        return [c for c in tx.elections.list_candidates(election.id) if c.key in figures.count.winners]
    # Without figures that may be shown, the stored ranking has the winners.
    if vote.result is Result.DECIDED:
        return list_ranked_candidates(tx, election, vote)[: vote.rule.seats]
    return []


def has_secret_ranking(tx: Transaction, election: Election) -> bool:
    """Whether a vote has chosen its winners, but had too few secret ballots to rank the other candidates."""
    return any(
        vote.result is Result.DECIDED
        # Only the outcome may be shown, without any numbers.
        and find_disclosure(tx, vote) is Disclosure.OUTCOME
        and len(list_ranked_candidates(tx, election, vote)) < len(vote.rule.options)
        for vote in list_current_votes(tx, election)
    )


def build_cap(tx: Transaction, election: Election, candidates: Iterable[candidates.Candidate]) -> SeatCap:
    """Returns the cap for the remaining seats.

    Seats that are not up for election, or are already won, count towards it.
    """
    units = map_top_organisations(tx)
    all_candidates = tuple(candidates)
    unit_by_candidate = {c.key: units[c.organisation_id] for c in all_candidates if c.key}
    seated_ids = _list_seated_organisations(tx, election.group_id, excluded_seats=election.seats)
    winning_ids = [c.organisation_id for c in all_candidates if c.seat]
    seats_held = Counter(units[organisation_id] for organisation_id in (*seated_ids, *winning_ids))
    return SeatCap(election.rules.cap, unit_by_candidate, seats_held)


def _list_seated_organisations(tx: Transaction, group_id: int, excluded_seats: Collection[str]) -> list[int]:
    """Returns the id of the holder's organisation for each elected seat of a group.

    The given seats are left out.
    """
    return [
        term.organisation_id
        for term in tx.seats.terms(group_id)
        if term.ended_at is None
        and term.organisation_id is not None
        and term.seat not in excluded_seats
        and is_election_seat(tx, term.seat)
    ]


def is_election_seat(tx: Transaction, slug: str) -> bool:
    """Whether a seat is filled by elections."""
    entry = tx.seats.find_entry(slug)
    return entry is not None and is_elected_seat(entry)


def find_last_election(tx: Transaction, seat: Seat) -> Election | None:
    """Returns the election that last filled a seat, or None once its runners-up can no longer take it."""
    elections = (
        e for e in tx.elections.list_in_state(ElectionState.SETTLED, limit=100) if seat.slug in e.seats
    )
    latest = next(elections, None)
    return latest if latest and tx.now < find_runner_up_deadline(latest) else None


def was_holder_elected(tx: Transaction, seat: Seat) -> bool:
    """Whether the seat's current holder has won it in an election."""
    candidacies = tx.elections.list_candidacies(seat.holder_id) if seat.holder_id else ()
    return any(candidate.seat == seat.slug for candidate in candidacies)


def find_asked_runner_up(tx: Transaction, seat: Seat) -> candidates.Candidate | None:
    """Returns the runner-up who was offered the seat and has not answered yet."""
    election = find_last_election(tx, seat)
    candidates = tx.elections.list_candidates(election.id) if election else ()
    return next((c for c in candidates if c.seat == seat.slug and c.consent is Consent.ASKED), None)


def find_next_runner_up(tx: Transaction, seat: Seat) -> candidates.Candidate | None:
    """Returns the next runner-up who can take a seat.

    They must belong to its constituency, hold no other seat in the group, and stay within the cap.
    """
    election = find_last_election(tx, seat)
    entry = tx.seats.find_entry(seat.slug)
    if election is None or entry is None:
        return None
    units = map_top_organisations(tx)
    holders = {other.holder_id for other in tx.seats.all() if other.group_id == seat.group_id}
    seated_ids = _list_seated_organisations(tx, seat.group_id, excluded_seats=(seat.slug,))
    seats_held = Counter(units[organisation_id] for organisation_id in seated_ids)
    for candidate in list_runners_up(tx.elections.list_candidates(election.id)):
        organisation = tx.organisations.get(candidate.organisation_id)
        is_at_cap = election.rules.cap and seats_held[units[organisation.id]] >= election.rules.cap
        if has_withdrawn(tx, candidate) or candidate.member_id in holders or is_at_cap:
            continue
        if is_in_constituency(organisation, entry.constituency):
            return candidate
    return None


def name_candidate(tx: Transaction, candidate: candidates.Candidate) -> str:
    """Returns a candidate's name with their organisation."""
    return name_with_organisation(tx, candidate.member_id, candidate.organisation_id)


def name_seat(tx: Transaction, slug: str, l10n: Localizer) -> str:
    """Returns the name of a seat, even if the community file no longer lists it."""
    entry = tx.seats.find_entry(slug)
    return choose_name(entry.names, l10n.language) if entry else slug


def name_held_seats(tx: Transaction, member_id: int, l10n: Localizer) -> str:
    """Returns the names of the seats that a member holds, separated by commas."""
    seats = (seat for seat in tx.seats.of_member(member_id) if seat.holder_id == member_id)
    return ", ".join(name_seat(tx, seat.slug, l10n) for seat in seats)


def list_contested_seats(tx: Transaction) -> set[str]:
    """Returns the seats of the elections that are under way. No other election can be called for them."""
    return {
        slug
        for election in tx.elections.list_in_state(*ACTIVE_ELECTION_STATES, limit=100)
        for slug in election.seats
    }


def is_vacant(tx: Transaction, slug: str) -> bool:
    return any(seat.slug == slug and seat.holder_id is None for seat in tx.seats.all())
