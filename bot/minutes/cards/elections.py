"""Renders the elections in the minutes: who has won, and the turnout of each vote.

An election fills one or more seats, and can take several votes. Their counts are on the votes' pages. Winners
are provisional, and get their seats only when the whole election is final (`SETTLED`). Candidates become
`Person` spans, which a stored version of the minutes keeps as ids, so that the public edition can leave out
their names.
"""

from bot.domain.elections.candidates import Candidate, list_seat_winners
from bot.domain.elections.elections import Election, ElectionState
from bot.domain.meetings.meetings import Meeting
from bot.domain.votes.history import is_final
from bot.domain.votes.votes import COUNTED_STATES, Disclosure, Vote, VoteState
from bot.elections.cards.elections import name_election
from bot.facts.elections import has_withdrawn, list_winners, name_candidate, name_seat
from bot.facts.minutes import list_minuted_elections, list_minuted_votes
from bot.facts.vote_figures import find_disclosure
from bot.minutes.cards.persons import build_person_span, replace_labels_with_persons
from bot.minutes.cards.quorum import describe_required_majority, describe_vote_quorum
from bot.phrases import Cell, Localizer
from bot.ports import Transaction
from bot.views import Element, Person, Spans, Strong, Style, Table, Text, join_list, join_sentences, plain
from bot.votes.cards import results
from bot.votes.cards.questions import name_vote
from bot.votes.cards.winners import describe_seat_changes


def list_election_votes(tx: Transaction, meeting: Meeting, election: Election) -> list[Vote]:
    """Returns those votes of an election that this meeting's minutes report."""
    vote_ids = {election_vote.vote_id for election_vote in tx.elections.list_votes(election.id)}
    return [vote for vote in list_minuted_votes(tx, meeting) if vote.id in vote_ids]


def render_elections(tx: Transaction, meeting: Meeting, l10n: Localizer) -> list[Element]:
    body: list[Element] = []
    for election in list_minuted_elections(tx, meeting):
        body.append(l10n.paragraph(name_election(tx, election, l10n), style=Style.SUBHEADING))
        body.append(render_seats(tx, election, l10n))
        if winners := _list_provisional_winners(tx, election):
            names = _build_candidate_spans(tx, election, winners, l10n)
            body.append(
                l10n.minutes.text("{label}: {text}", label=_build_provisional_label(l10n), text=names)
            )
        labels = map_candidate_labels(tx, election, l10n)
        for vote in list_election_votes(tx, meeting, election):
            description = replace_labels_with_persons(_describe_vote(tx, vote, l10n), labels)
            body.append(l10n.minutes.text("{label}: {text}", label=name_vote(vote, l10n), text=description))
        if _list_seated(tx, election) and not _list_valid_votes(tx, election):
            body.append(l10n.minutes.text("Elected unopposed, without a vote."))
    return body


def _build_provisional_label(l10n: Localizer) -> Strong:
    return Strong(l10n.minutes.words("Provisional result"))


def is_provisional_result(element: Element, l10n: Localizer) -> bool:
    """Whether a stored element is the line that lists the provisional winners."""
    return isinstance(element, Text) and element.spans[:1] == (_build_provisional_label(l10n),)


def is_undecided_seat(holder: Spans, l10n: Localizer) -> bool:
    """Whether a stored cell of `render_seats` says that the election is not over."""
    return plain(holder) in (
        l10n.minutes.words("Still open"),
        l10n.minutes.words("Not final yet"),
        l10n.minutes.words("Not decided"),
    )


def _describe_vote(tx: Transaction, vote: Vote, l10n: Localizer) -> Spans:
    if vote.state is VoteState.VOID:
        return l10n.minutes.say("Cancelled.")
    if vote.result is None:
        return l10n.minutes.say("It is open until {at}.", at=vote.closes_at)
    if find_disclosure(tx, vote) is Disclosure.NOTHING:  # nothing of the result may be shown
        return results.describe_count(tx, vote, l10n)
    turnout = tx.ballots.count_turnout(vote.id)
    return join_sentences(
        *results.describe_turnout_sentences(turnout, l10n),
        results.describe_count_notes(tx, vote, l10n),
        describe_vote_quorum(vote, turnout.eligible, l10n),
        describe_required_majority(vote.rule, l10n),
        *describe_seat_changes(tx, vote, l10n),
        results.describe_challenge(tx, vote, l10n),
    )


def render_seats(tx: Transaction, election: Election, l10n: Localizer) -> Table:
    """Renders the table of seats, each with its winner or with the reason why it has none."""
    holders = {candidate.seat: candidate for candidate in _list_seated(tx, election)}
    is_over = election.state is ElectionState.SETTLED
    vacancy_label = _describe_pending_state(tx, election, l10n)
    if not vacancy_label:
        vacancy_label = l10n.minutes.words("not filled") if is_over else l10n.minutes.words("Not decided")
    rows: list[tuple[Cell, ...]] = [
        (
            name_seat(tx, slug, l10n),
            _build_candidate_span(tx, election, holders[slug], l10n) if slug in holders else vacancy_label,
        )
        for slug in election.seats
    ]
    return l10n.table((l10n.minutes.words("Seat"), l10n.minutes.words("Elected")), rows)


def describe_election_result(tx: Transaction, election: Election, l10n: Localizer) -> Spans:
    """Returns the result for the list of decisions, such as “Elected: Ana” or “Not final yet: Ana”."""
    seated = _list_seated(tx, election)
    if seated:
        outcome = l10n.minutes.words("Elected")
    elif election.state is ElectionState.SETTLED:
        outcome = l10n.minutes.words("No seat filled")
    else:
        outcome = l10n.minutes.words("Not decided")
    label = Strong(_describe_pending_state(tx, election, l10n) or outcome)
    people = _build_candidate_spans(tx, election, [*seated, *_list_provisional_winners(tx, election)], l10n)
    return l10n.minutes.say("{label}: {text}", label=label, text=people) if people else (label,)


def _describe_pending_state(tx: Transaction, election: Election, l10n: Localizer) -> str:
    """Returns “Still open” or “Not final yet”, or "" once all votes of the election are final."""
    votes = _list_valid_votes(tx, election)
    if any(vote.result is None for vote in votes):
        return l10n.minutes.words("Still open")
    return "" if all(map(is_final, votes)) else l10n.minutes.words("Not final yet")


def _list_valid_votes(tx: Transaction, election: Election) -> list[Vote]:
    """Returns the election's votes that were not cancelled."""
    votes = (tx.votes.get(election_vote.vote_id) for election_vote in tx.elections.list_votes(election.id))
    return [vote for vote in votes if vote and vote.state is not VoteState.VOID]  # such as a replaced draft


def _list_seated(tx: Transaction, election: Election) -> list[Candidate]:
    return list_seat_winners(tx.elections.list_candidates(election.id))


def _list_provisional_winners(tx: Transaction, election: Election) -> list[Candidate]:
    """Returns the winners of a count who get their seats only when the whole election is final."""
    if election.state is not ElectionState.VOTING:
        return []
    counted = (vote for vote in _list_valid_votes(tx, election) if vote.state in COUNTED_STATES)
    winners = {winner.id: winner for vote in counted for winner in list_winners(tx, vote)}
    return [winner for winner in winners.values() if not winner.seat and not has_withdrawn(tx, winner)]


def _build_candidate_spans(
    tx: Transaction, election: Election, candidates: list[Candidate], l10n: Localizer
) -> Spans:
    return join_list((_build_candidate_span(tx, election, candidate, l10n),) for candidate in candidates)


def _build_candidate_span(
    tx: Transaction, election: Election, candidate: Candidate, l10n: Localizer
) -> Person:
    return build_person_span(tx, candidate.member_id, candidate.organisation_id, l10n, election.meeting_id)


def map_candidate_labels(tx: Transaction, election: Election, l10n: Localizer) -> dict[str, Person]:
    """Maps each text that can name a candidate to their `Person` span.

    These texts are the candidate's current name, and the label of their option in each vote and language.
    """
    labels: dict[str, Person] = {}
    votes = [tx.votes.get(election_vote.vote_id) for election_vote in tx.elections.list_votes(election.id)]
    for candidate in tx.elections.list_candidates(election.id):
        person = _build_candidate_span(tx, election, candidate, l10n)
        labels[name_candidate(tx, candidate)] = person
        for vote in filter(None, votes):
            options = (option for option in vote.rule.options if option.key == candidate.key)
            labels |= {text: person for option in options for _, text in option.names}
    return labels
