"""Elections in the minutes: who has won, and the turnout of each vote. The count is on the vote's page."""

from __future__ import annotations

from bot.domain.elections.candidates import Candidate
from bot.domain.elections.elections import Election, ElectionState
from bot.domain.meetings.meetings import Meeting
from bot.domain.votes.history import is_final
from bot.domain.votes.votes import COUNTED_STATES, Disclosure, Vote, VoteState
from bot.elections.cards.elections import name_election
from bot.facts.elections import has_withdrawn, list_winners, name_candidate, name_seat
from bot.facts.minutes import list_minuted_elections, list_minuted_votes
from bot.facts.votes import find_disclosure
from bot.minutes.cards.persons import keep_person, mark_spans
from bot.minutes.cards.quorum import say_majority, say_vote_quorum
from bot.phrases import Cell, Localizer
from bot.ports import Transaction
from bot.views import Element, Person, Spans, Strong, Style, Table, Text, join_list, join_sentences, plain
from bot.votes.cards import results
from bot.votes.cards.questions import name_vote
from bot.votes.cards.winners import describe_seat_changes


def list_election_votes(tx: Transaction, meeting: Meeting, election: Election) -> list[Vote]:
    own = {held.vote_id for held in tx.elections.list_votes(election.id)}
    return [vote for vote in list_minuted_votes(tx, meeting) if vote.id in own]


def render_elections(tx: Transaction, meeting: Meeting, l10n: Localizer) -> list[Element]:
    body: list[Element] = []
    for election in list_minuted_elections(tx, meeting):
        body.append(l10n.paragraph(name_election(tx, election, l10n), style=Style.SUBHEADING))
        body.append(render_seats(tx, election, l10n))
        if winners := _list_provisional_winners(tx, election):
            names = _keep_candidates(tx, election, winners, l10n)
            body.append(l10n.minutes.text("{label}: {text}", label=_label_provisional(l10n), text=names))
        labels = list_candidate_labels(tx, election, l10n)
        for vote in list_election_votes(tx, meeting, election):
            said = mark_spans(_say_vote(tx, vote, l10n), labels)
            body.append(l10n.minutes.text("{label}: {text}", label=name_vote(vote, l10n), text=said))
        if _list_seated(tx, election) and not _list_valid_votes(tx, election):
            body.append(l10n.minutes.text("Elected unopposed, without a vote."))
    return body


def _label_provisional(l10n: Localizer) -> Strong:
    return Strong(l10n.minutes.words("Provisional result"))


def is_provisional_result(element: Element, l10n: Localizer) -> bool:
    return isinstance(element, Text) and element.spans[:1] == (_label_provisional(l10n),)


def is_waiting_seat(holder: Spans, l10n: Localizer) -> bool:
    """Whether a stored cell of `render_seats` says that the election is not over."""
    return plain(holder) in (
        l10n.minutes.words("Still open"),
        l10n.minutes.words("Not final yet"),
        l10n.minutes.words("Not decided"),
    )


def _say_vote(tx: Transaction, vote: Vote, l10n: Localizer) -> Spans:
    if vote.state is VoteState.VOID:
        return l10n.minutes.say("Cancelled.")
    if vote.result is None:
        return l10n.minutes.say("It is open until {at}.", at=vote.closes_at)
    if find_disclosure(tx, vote) is Disclosure.NOTHING:
        return results.describe_count(tx, vote, l10n)
    turnout = tx.ballots.count_turnout(vote.id)
    return join_sentences(
        *results.describe_turnout_sentences(turnout, l10n),
        results.describe_entered_count(tx, vote, l10n),
        say_vote_quorum(vote, turnout.eligible, l10n),
        say_majority(vote.rule, l10n),
        *describe_seat_changes(tx, vote, l10n),
        results.describe_challenge(tx, vote, l10n),
    )


def render_seats(tx: Transaction, election: Election, l10n: Localizer) -> Table:
    holders = {candidate.seat: candidate for candidate in _list_seated(tx, election)}
    is_over = election.state is ElectionState.SETTLED
    nobody = _name_wait(tx, election, l10n) or (
        l10n.minutes.words("not filled") if is_over else l10n.minutes.words("Not decided")
    )
    rows: list[tuple[Cell, ...]] = [
        (
            name_seat(tx, slug, l10n),
            _keep_candidate(tx, election, holders[slug], l10n) if slug in holders else nobody,
        )
        for slug in election.seats
    ]
    return l10n.table((l10n.minutes.words("Seat"), l10n.minutes.words("Elected")), rows)


def say_elected(tx: Transaction, election: Election, l10n: Localizer) -> Spans:
    """The result for the list of decisions, such as “Elected: Ana” or “Not final yet: Ana”."""
    seated = _list_seated(tx, election)
    if seated:
        outcome = l10n.minutes.words("Elected")
    elif election.state is ElectionState.SETTLED:
        outcome = l10n.minutes.words("No seat filled")
    else:
        outcome = l10n.minutes.words("Not decided")
    word = Strong(_name_wait(tx, election, l10n) or outcome)
    people = _keep_candidates(tx, election, [*seated, *_list_provisional_winners(tx, election)], l10n)
    return l10n.minutes.say("{label}: {text}", label=word, text=people) if people else (word,)


def _name_wait(tx: Transaction, election: Election, l10n: Localizer) -> str:
    """Empty once all votes of the election are final."""
    votes = _list_valid_votes(tx, election)
    if any(vote.result is None for vote in votes):
        return l10n.minutes.words("Still open")
    return "" if all(map(is_final, votes)) else l10n.minutes.words("Not final yet")


def _list_valid_votes(tx: Transaction, election: Election) -> list[Vote]:
    votes = (tx.votes.get(held.vote_id) for held in tx.elections.list_votes(election.id))
    return [vote for vote in votes if vote and vote.state is not VoteState.VOID]  # such as a replaced draft


def _list_seated(tx: Transaction, election: Election) -> list[Candidate]:
    return [candidate for candidate in tx.elections.list_candidates(election.id) if candidate.seat]


def _list_provisional_winners(tx: Transaction, election: Election) -> list[Candidate]:
    """Those who have won a count, and get their seats only when the whole election is final."""
    if election.state is not ElectionState.VOTING:
        return []
    counted = (vote for vote in _list_valid_votes(tx, election) if vote.state in COUNTED_STATES)
    winners = {winner.id: winner for vote in counted for winner in list_winners(tx, vote)}
    return [winner for winner in winners.values() if not winner.seat and not has_withdrawn(tx, winner)]


def _keep_candidates(tx: Transaction, election: Election, people: list[Candidate], l10n: Localizer) -> Spans:
    return join_list((_keep_candidate(tx, election, candidate, l10n),) for candidate in people)


def _keep_candidate(tx: Transaction, election: Election, candidate: Candidate, l10n: Localizer) -> Person:
    return keep_person(tx, candidate.member_id, candidate.organisation_id, l10n, election.meeting_id)


def list_candidate_labels(tx: Transaction, election: Election, l10n: Localizer) -> dict[str, Person]:
    """The names of the candidates, now and as options in the votes."""
    labels: dict[str, Person] = {}
    votes_held = [tx.votes.get(held.vote_id) for held in tx.elections.list_votes(election.id)]
    for candidate in tx.elections.list_candidates(election.id):
        who = _keep_candidate(tx, election, candidate, l10n)
        labels[name_candidate(tx, candidate)] = who
        for vote in filter(None, votes_held):
            options = (option for option in vote.rule.options if option.key == candidate.key)
            labels |= {text: who for option in options for _, text in option.names}
    return labels
