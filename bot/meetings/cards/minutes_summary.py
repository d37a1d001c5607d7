"""The beginning of the minutes: the meeting in figures, and what it decided."""

from __future__ import annotations

from collections.abc import Iterator

from bot.domain.meetings.attendance import Presence
from bot.domain.meetings.meetings import Meeting
from bot.domain.votes.history import is_final
from bot.domain.votes.votes import Result, Vote
from bot.elections.cards.elections import name_election
from bot.facts.decisions import list_decisions
from bot.facts.hall import find_minuted_presences
from bot.facts.minutes import list_minuted_elections, list_minuted_votes
from bot.facts.reports import list_reports
from bot.meetings.cards.minutes_persons import keep_person
from bot.phrases import Cell, Speech, marked
from bot.ports import Transaction
from bot.views import Card, Spans, Strong, plain
from bot.votes.cards.questions import say_question
from bot.votes.cards.results import say_outcome

_OPEN, _NOT_FINAL = marked("Still open"), marked("Not final yet")
_ELECTED, _UNDECIDED = marked("Elected"), marked("Not decided")
_RESULTS = {
    Result.PASSED: marked("Passed"),
    Result.NOT_PASSED: marked("Rejected"),
    Result.DECIDED: marked("Decided"),
    Result.AGREED: marked("Agreed"),
}
SETTLED = (_ELECTED, *(word for result, word in _RESULTS.items() if result is not Result.NOT_PASSED))
PENDING = (_OPEN, _NOT_FINAL)


def render_outcomes(tx: Transaction, meeting: Meeting, speech: Speech) -> Card:
    """A sentence, then a table unless nothing was decided. Each result begins with its word in bold."""
    rows: list[tuple[Cell, Cell]] = [*_list_votes(tx, meeting, speech), *_list_elections(tx, meeting, speech)]
    agreed = Strong(speech.words("Agreed in the room"))
    rows += [(decision.text, agreed) for decision in list_decisions(tx, meeting)]
    table = speech.table((speech.words("Question"), speech.words("Result")), rows) if rows else None
    return speech.card(speech.words("Decided"), speech.paragraph(_write_summary(tx, meeting, speech)), table)


def _write_summary(tx: Transaction, meeting: Meeting, speech: Speech) -> str:
    present = sum(
        how in (Presence.IN, Presence.ONLINE) for how in find_minuted_presences(tx, meeting).values()
    )
    votes, actions = len(list_minuted_votes(tx, meeting)), len(tx.actions.of_meeting(meeting.id))
    reports = sum(not report.is_nothing for report in list_reports(tx, meeting) if report.is_report)
    counts = (
        (present, speech.count("{count} organisation took part", "{count} organisations took part", present)),
        (reports, speech.count("{count} report", "{count} reports", reports)),
        (votes, speech.count("{count} vote", "{count} votes", votes)),
        (actions, speech.count("{count} action", "{count} actions", actions)),
    )
    figures = " · ".join(plain(words) for count, words in counts if count)
    return figures or speech.words("Nothing is recorded.")


def _list_votes(tx: Transaction, meeting: Meeting, speech: Speech) -> Iterator[tuple[Spans, Spans]]:
    for vote in list_minuted_votes(tx, meeting):
        if tx.elections.of_vote(vote.id) is None:
            yield (plain(say_question(vote.rule, speech)),), _describe_result(tx, vote, speech)


def _describe_result(tx: Transaction, vote: Vote, speech: Speech) -> Spans:
    if vote.result is None:
        return (Strong(speech.words("Still open")),)
    word = _RESULTS.get(vote.result, _UNDECIDED) if is_final(vote) else _NOT_FINAL
    name = speech.words(word)
    details = plain(say_outcome(tx, vote, speech)).removeprefix(f"{name}.").strip()
    return (Strong(name), " · ", details) if details else (Strong(name),)


def _list_elections(tx: Transaction, meeting: Meeting, speech: Speech) -> Iterator[tuple[Spans, Spans]]:
    for election in list_minuted_elections(tx, meeting):
        votes = [vote for held in tx.elections.votes(election.id) if (vote := tx.votes.get(held.vote_id))]
        seated = (candidate for candidate in tx.elections.candidates(election.id) if candidate.seat)
        people = [keep_person(tx, c.member_id, c.organisation_id, speech) for c in seated]
        if any(vote.result is None for vote in votes):
            word = _OPEN
        elif not all(map(is_final, votes)):
            word = _NOT_FINAL
        else:
            word = _ELECTED if people else _UNDECIDED
        names = [span for person in people for span in (" · ", person)]
        yield (name_election(tx, election, speech),), (Strong(speech.words(word)), *names)
