"""Cards for search results."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass
from datetime import datetime

from bot.domain.expecting import expect
from bot.domain.groups.calls import Call
from bot.domain.groups.outputs import Output
from bot.domain.groups.updates import Update
from bot.domain.meetings.decisions import Entry
from bot.domain.meetings.search import (
    EXCERPT_LENGTH,
    Piece,
    PieceKind,
    SearchCriteria,
    Term,
    cut_excerpt,
    matches_name,
    parse_terms,
)
from bot.domain.people.people import Member
from bot.domain.profiles import Kind
from bot.domain.text_limits import MAX_TEXT_LENGTH
from bot.domain.votes.endorsements import EndorsementSubject
from bot.domain.votes.votes import COUNTED_STATES, Vote, VoteState
from bot.facts.calls import is_for_everybody
from bot.facts.endorsements import filter_endorsed_versions, find_endorsement, is_endorsing
from bot.facts.meetings import read_meeting
from bot.groups.cards import calls, updates
from bot.meetings.cards import decisions
from bot.minutes.cards.decisions import describe_show_of_hands, label_with_outcome
from bot.minutes.cards.minutes import format_minutes_number, name_minutes
from bot.minutes.search import EDITION_BY_PIECE_KIND, format_searchable_minutes
from bot.phrases import Localizer, Localizers
from bot.ports import Transaction
from bot.views import Card, Spans, Strong, join_sentences, plain
from bot.votes.cards import consensus, endorsements, questions
from bot.votes.cards.questions import name_vote
from bot.votes.cards.results import describe_outcome


@dataclass(frozen=True, slots=True)
class Hit:
    piece: Piece
    name: str
    whose: str
    at: datetime
    says: Spans
    """a short text, in which matches are strong"""
    stands: Spans
    """how binding it is"""
    final: bool = True
    """whether it is final, which a result is once it is certified"""

    @property
    def path(self) -> str:
        kind = PieceKind.MINUTES if self.piece.kind in EDITION_BY_PIECE_KIND else self.piece.kind
        return f"/{kind}s/{self.piece.number}"


def read_search(tx: Transaction, text: str, localizers: Localizers) -> SearchCriteria:
    """The search for a question: its important words in any language of the community, or a group."""
    spoken = (localizers(code).vocabulary for code in tx.community.languages)
    terms = parse_terms(
        text, frozenset().union(*(words.words("small", "courtesy", "asking") for words in spoken))
    )
    return SearchCriteria(
        terms, [group.id for group in tx.groups.all() if matches_name(terms, group.entry.list_names())]
    )


def list_hits(
    tx: Transaction,
    pieces: Iterable[Piece],
    l10n: Localizer,
    url: str,
    terms: Collection[Term] = (),
    *,
    only_endorsed: bool = False,
) -> Iterator[Hit]:
    """The search results. Questions and titles are complete, other texts are shortened."""
    for piece in pieces:
        match piece.kind:
            case PieceKind.VOTE if vote := tx.votes.get(piece.number):
                yield _describe_vote(tx, piece, vote, l10n, terms)
            case PieceKind.DECISION if entry := tx.decisions.get_by_id(piece.number):
                yield _describe_decision(tx, piece, entry, l10n, terms)
            case PieceKind.OUTPUT if output := _read_output(tx, piece, only_endorsed=only_endorsed):
                yield _describe_output(tx, piece, output, l10n, url, terms)
            case PieceKind.UPDATE if (update := tx.updates.get(piece.number)) and not update.withdrawn_at:
                yield _describe_update(tx, piece, update, l10n, terms)
            case PieceKind.CALL if call := tx.calls.get(piece.number):
                yield _describe_call(tx, piece, call, l10n, terms)
            case PieceKind.MINUTES | PieceKind.PUBLIC_MINUTES:
                yield _describe_minutes(tx, piece, l10n, terms)


def render_piece(
    tx: Transaction, piece: Piece, reader: Member | None, l10n: Localizer, url: str, *, only_endorsed: bool
) -> Card | None:
    """A complete result that is not a vote; None if it does not exist."""
    match piece.kind:
        case PieceKind.DECISION if (entry := tx.decisions.get_by_id(piece.number)) and entry.is_decision:
            return decisions.render_decision(tx, entry, l10n)
        case PieceKind.OUTPUT if output := _read_output(tx, piece, only_endorsed=only_endorsed):
            lines = endorsements.render_output(tx, output, l10n, url, is_public=only_endorsed)
            return l10n.card(output.title, *lines)
        case PieceKind.UPDATE if update := tx.updates.get(piece.number):
            return updates.render_update(tx, update, l10n, url)
        case PieceKind.CALL if call := tx.calls.get(piece.number):
            return calls.render_call(tx, call, l10n, reader=reader)
        case _:
            return None


def _read_output(tx: Transaction, piece: Piece, *, only_endorsed: bool) -> Output | None:
    output = tx.outputs.get(piece.number)
    return filter_endorsed_versions(tx, output) if output and only_endorsed else output


def _mark_matches(text: str, terms: Collection[Term], longest: int = MAX_TEXT_LENGTH) -> Spans:
    return tuple(Strong(words) if hit else words for words, hit in cut_excerpt(text, terms, longest))


def _describe_vote(
    tx: Transaction, piece: Piece, vote: Vote, l10n: Localizer, terms: Collection[Term]
) -> Hit:
    group = tx.groups.get(vote.group_id).name_in(l10n.language)
    question = plain(questions.describe_question(vote.rule, l10n))
    worth = _describe_result(tx, vote, l10n)
    if is_endorsing(tx, vote):
        worth = (Strong(l10n.words("Endorsed by {body}", body=tx.groups.plenary)), ". ", *worth)
    at = vote.ended_at if vote.state in COUNTED_STATES else vote.opened_at or vote.drafted_at
    return Hit(
        piece,
        name_vote(vote, l10n),
        group,
        at,
        _mark_matches(question, terms),
        worth,
        vote.state is VoteState.CERTIFIED,
    )


def _describe_result(tx: Transaction, vote: Vote, l10n: Localizer) -> Spans:
    if vote.state is VoteState.VOID:
        return l10n.say("This vote has been cancelled.")
    if vote.state not in COUNTED_STATES or vote.result is None:
        if vote.rule.kind is Kind.CONSENSUS:
            return consensus.describe_call_end(tx, vote, l10n)
        return l10n.say("Closes {at}.", at=vote.closes_at)
    worth = (text.spans for text in endorsements.render_endorsement_note(tx, vote, l10n))
    return join_sentences(describe_outcome(tx, vote, l10n), *worth)


def _describe_decision(
    tx: Transaction, piece: Piece, entry: Entry, l10n: Localizer, terms: Collection[Term]
) -> Hit:
    meeting = read_meeting(tx, entry.meeting_id)
    name = l10n.words("Decision {number}", number=entry.reference)
    hands = describe_show_of_hands(entry.count, l10n) if entry.count else ()
    worth = join_sentences(hands, decisions.render_not_endorsed_note([entry], l10n).spans)
    excerpt = label_with_outcome(entry, _mark_matches(entry.text, terms, EXCERPT_LENGTH), l10n)
    return Hit(piece, name, l10n.title(meeting), entry.at, excerpt, worth)


def _describe_output(
    tx: Transaction, piece: Piece, output: Output, l10n: Localizer, url: str, terms: Collection[Term]
) -> Hit:
    latest = output.latest
    endorsement = find_endorsement(tx, EndorsementSubject.of_output(output))
    return Hit(
        piece,
        l10n.words("Output {number}, version {version}", number=output.id, version=latest.number),
        tx.groups.get(output.group_id).name_in(l10n.language),
        latest.at,
        _mark_matches(output.title, terms),
        endorsements.describe_endorsement(tx, endorsement, l10n, url),
    )


def _describe_update(
    tx: Transaction, piece: Piece, update: Update, l10n: Localizer, terms: Collection[Term]
) -> Hit:
    group = tx.groups.get(update.group_id).name_in(l10n.language)
    name = l10n.words("Update {number}", number=update.id)
    if update.is_report:
        name = l10n.words("Report {number}", number=update.id)
    excerpt = _mark_matches(f"{l10n.prose(update.markdown).words} {update.request}", terms, EXCERPT_LENGTH)
    return Hit(piece, name, group, update.posted_at, excerpt, ())


def _describe_minutes(tx: Transaction, piece: Piece, l10n: Localizer, terms: Collection[Term]) -> Hit:
    minutes = expect(tx.minutes.get(piece.number))
    name = f"{name_minutes(tx, l10n)} {format_minutes_number(tx, minutes)}"
    meeting = l10n.title(read_meeting(tx, piece.number))
    excerpt = _mark_matches(format_searchable_minutes(tx, minutes, piece.kind, l10n), terms, EXCERPT_LENGTH)
    return Hit(piece, name, meeting, expect(minutes.published_at), excerpt, ())


def _describe_call(
    tx: Transaction, piece: Piece, call: Call, l10n: Localizer, terms: Collection[Term]
) -> Hit:
    group = tx.groups.get(call.group_id).name_in(l10n.language)
    if is_for_everybody(tx, call.group_id):
        group = l10n.words("All members")
    excerpt = _mark_matches(call.topic or calls.name_call(tx, call, l10n), terms)
    state = l10n.say("This call has been cancelled.") if call.cancelled_at else ()
    return Hit(piece, l10n.words("Call {number}", number=call.id), group, call.starts_at, excerpt, state)
