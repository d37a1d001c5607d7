"""Turns a question into search criteria, and the entries that the search finds into results.

A `Piece` identifies an entry of the search index by its kind and number, such as vote 12. A `Hit` has the
texts with which the chat and the web pages list it. `Spans` are the parts of a formatted text.

An *output* is a document that a group has published, and it is *endorsed* if a vote of the plenary has
approved that version. A *decision* (an `Entry` of the minutes) is one that a meeting took without a vote.
Minutes are indexed twice: in the edition for members, and in the public one.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from datetime import datetime

from bot.domain.community import GroupKind
from bot.domain.expecting import expect
from bot.domain.groups.calls import Call
from bot.domain.groups.outputs import Output
from bot.domain.groups.updates import Update
from bot.domain.meetings.actions import ActionPoint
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
from bot.domain.policy import Actor
from bot.domain.profiles import Kind
from bot.domain.text_limits import MAX_TEXT_LENGTH
from bot.domain.votes.endorsements import EndorsementSubject
from bot.domain.votes.remarks import Remark
from bot.domain.votes.votes import COUNTED_STATES, Vote, VoteState
from bot.facts.calls import is_for_everybody
from bot.facts.endorsements import filter_endorsed_versions, find_endorsement, is_endorsing
from bot.facts.meetings import read_meeting
from bot.groups.cards import calls, updates
from bot.groups.cards.replies import name_reply
from bot.home.cards.documents import name_output_version, name_owner
from bot.home.documents import Document, list_documents
from bot.meetings.cards import decisions
from bot.minutes.cards.decisions import describe_show_of_hands, label_with_outcome
from bot.minutes.cards.minutes import format_minutes_number, name_minutes
from bot.minutes.search import EDITION_BY_PIECE_KIND, format_searchable_minutes
from bot.phrases import Localizer, Localizers
from bot.ports import Transaction
from bot.views import Card, Link, Spans, Strong, join_sentences, plain
from bot.votes.cards import consensus, endorsements, questions
from bot.votes.cards.questions import name_vote
from bot.votes.cards.results import describe_outcome


@dataclass(frozen=True, slots=True)
class Hit:
    """One search result, in the reader's language."""

    piece: Piece
    name: str
    """Its kind and number, such as “Update 12”."""
    source_name: str
    """The name of the group or meeting that it belongs to."""
    at: datetime
    excerpt: Spans
    """Its question, its title or part of its text, with the matches in bold."""
    status: Spans
    """Its state and how binding it is, such as a vote's outcome or an endorsement. It may be empty."""
    is_final: bool = True
    """False only for a vote whose result has not been certified."""
    parent_path: str = ""
    """The path of the page that shows it, if it has none of its own."""

    @property
    def path(self) -> str:
        """The URL path of its web page. Both editions of the minutes have the same one."""
        kind = PieceKind.MINUTES if self.piece.kind in EDITION_BY_PIECE_KIND else self.piece.kind
        return self.parent_path or f"/{kind}s/{self.piece.number}"


def parse_search_query(tx: Transaction, text: str, localizers: Localizers) -> SearchCriteria:
    """Returns the criteria for a question: its significant words, and the groups whose names they match.

    It drops the filler words of all the community's languages.
    """
    vocabularies = (localizers(code).vocabulary for code in tx.community.languages)
    # The three classes of filler words are words such as “the” and “of”, polite words, and those that ask a
    # question.
    filler_words = frozenset(
        word for vocabulary in vocabularies for word in vocabulary.words("small", "courtesy", "asking")
    )
    terms = parse_terms(text, filler_words)
    group_ids = [group.id for group in tx.groups.all() if matches_name(terms, group.entry.list_names())]
    return SearchCriteria(terms, group_ids)


def admit_files(
    tx: Transaction, criteria: SearchCriteria, reader: Actor
) -> tuple[SearchCriteria, dict[int, Document]]:
    """Lets the criteria find the files that the reader may download. It also returns them, by their ids."""
    if PieceKind.FILE not in criteria.kinds:
        return criteria, {}
    matching_ids = tx.archive.list_file_ids(criteria.terms) if criteria.terms else None
    documents = list_documents(tx, reader, file_ids=matching_ids) if matching_ids != [] else []
    by_id = {d.file.id: d for d in documents if not criteria.groups or d.group_id in criteria.groups}
    return replace(criteria, file_ids=tuple(by_id)), by_id


def list_hits(
    tx: Transaction,
    pieces: Iterable[Piece],
    l10n: Localizer,
    url: str,
    terms: Collection[Term] = (),
    *,
    only_endorsed: bool = False,
    documents: Mapping[int, Document] | None = None,
) -> Iterator[Hit]:
    """Yields a hit for each piece, except those that do not exist or were withdrawn.

    Questions and titles are complete, and other texts are shortened. `terms` are highlighted. With
    `only_endorsed`, an output only has its endorsed versions, and is skipped if there are none. `documents`
    are those of `admit_files`.
    """
    for piece in pieces:
        match piece.kind:
            case PieceKind.VOTE if vote := tx.votes.get(piece.number):
                yield _build_vote_hit(tx, piece, vote, l10n, terms)
            case PieceKind.DECISION if entry := tx.decisions.get_by_id(piece.number):
                yield _build_decision_hit(tx, piece, entry, l10n, terms)
            case PieceKind.OUTPUT if output := _read_output(tx, piece, only_endorsed=only_endorsed):
                yield _build_output_hit(tx, piece, output, l10n, url, terms)
            case PieceKind.UPDATE if (update := tx.updates.get(piece.number)) and not update.withdrawn_at:
                yield _build_update_hit(tx, piece, update, l10n, terms)
            case PieceKind.REPLY if reply := tx.remarks.get(piece.number):
                yield _build_reply_hit(tx, piece, reply, l10n, terms)
            case PieceKind.FILE if documents:
                yield _build_file_hit(tx, documents[piece.number], l10n, url, terms)
            case PieceKind.ACTION if action := tx.actions.get(piece.number):
                yield _build_action_hit(tx, piece, action, l10n, terms)
            case PieceKind.CALL if call := tx.calls.get(piece.number):
                yield _build_call_hit(tx, piece, call, l10n, terms)
            case PieceKind.MINUTES | PieceKind.PUBLIC_MINUTES:
                yield _build_minutes_hit(tx, piece, l10n, terms)


def render_piece(
    tx: Transaction, piece: Piece, l10n: Localizer, url: str, *, only_endorsed: bool
) -> Card | None:
    """Renders a decision, an output or an update in full.

    Returns None for other kinds, or if the piece does not exist. `only_endorsed` is for visitors who are not
    confirmed, and who only see an output's endorsed versions.
    """
    match piece.kind:
        case PieceKind.DECISION if (entry := tx.decisions.get_by_id(piece.number)) and entry.is_decision:
            return decisions.render_decision(tx, entry, l10n)
        case PieceKind.OUTPUT if output := _read_output(tx, piece, only_endorsed=only_endorsed):
            lines = endorsements.render_output(tx, output, l10n, url, is_public=only_endorsed)
            return l10n.card(output.title, *lines)
        case PieceKind.UPDATE if update := tx.updates.get(piece.number):
            return updates.render_update(tx, update, l10n, url)
        case _:
            return None


def _read_output(tx: Transaction, piece: Piece, *, only_endorsed: bool) -> Output | None:
    output = tx.outputs.get(piece.number)
    if output is None or not output.versions:
        return None
    return filter_endorsed_versions(tx, output) if only_endorsed else output


def _highlight_matches(text: str, terms: Collection[Term], max_length: int = MAX_TEXT_LENGTH) -> Spans:
    return tuple(
        Strong(fragment) if is_match else fragment
        for fragment, is_match in cut_excerpt(text, terms, max_length)
    )


def _build_vote_hit(
    tx: Transaction, piece: Piece, vote: Vote, l10n: Localizer, terms: Collection[Term]
) -> Hit:
    group_name = tx.groups.get(vote.group_id).name_in(l10n.language)
    question = plain(questions.describe_question(vote.rule, l10n))
    status = _describe_vote_status(tx, vote, l10n)
    # This vote has endorsed a mandate or an output, and that endorsement is still valid.
    if is_endorsing(tx, vote):
        status = (Strong(l10n.words("Endorsed by {body}", body=tx.groups.plenary)), ". ", *status)
    at = vote.ended_at if vote.state in COUNTED_STATES else (vote.opened_at or vote.drafted_at)
    return Hit(
        piece,
        name_vote(vote, l10n),
        group_name,
        at,
        _highlight_matches(question, terms),
        status,
        is_final=vote.state is VoteState.CERTIFIED,
    )


def _describe_vote_status(tx: Transaction, vote: Vote, l10n: Localizer) -> Spans:
    if vote.state is VoteState.VOID:
        return l10n.say("This vote has been cancelled.")
    if vote.state not in COUNTED_STATES or vote.result is None:
        if vote.rule.kind is Kind.CONSENSUS:  # a call for objections, not a group's call
            return consensus.describe_call_end(tx, vote, l10n)
        return l10n.say("Closes {at}.", at=vote.closes_at)
    endorsement_notes = (text.spans for text in endorsements.render_endorsement_note(tx, vote, l10n))
    return join_sentences(describe_outcome(tx, vote, l10n), *endorsement_notes)


def _build_decision_hit(
    tx: Transaction, piece: Piece, entry: Entry, l10n: Localizer, terms: Collection[Term]
) -> Hit:
    meeting = read_meeting(tx, entry.meeting_id)
    name = l10n.words("Decision {number}", number=entry.reference)
    show_of_hands = describe_show_of_hands(entry.count, l10n) if entry.count else ()
    status = join_sentences(show_of_hands, decisions.render_not_endorsed_note([entry], l10n).spans)
    excerpt = label_with_outcome(entry, _highlight_matches(entry.text, terms, EXCERPT_LENGTH), l10n)
    return Hit(piece, name, l10n.title(meeting), entry.at, excerpt, status)


def _build_output_hit(
    tx: Transaction, piece: Piece, output: Output, l10n: Localizer, url: str, terms: Collection[Term]
) -> Hit:
    latest = output.latest
    endorsement = find_endorsement(tx, EndorsementSubject.of_output(output))
    return Hit(
        piece,
        l10n.words("Output {number}, version {version}", number=output.id, version=latest.number),
        tx.groups.get(output.group_id).name_in(l10n.language),
        latest.at,
        _highlight_matches(output.title, terms),
        endorsements.describe_endorsement(tx, endorsement, l10n, url),
    )


def _build_update_hit(
    tx: Transaction, piece: Piece, update: Update, l10n: Localizer, terms: Collection[Term]
) -> Hit:
    group_name = tx.groups.get(update.group_id).name_in(l10n.language)
    name = l10n.words("Update {number}", number=update.id)
    if update.is_report:
        name = l10n.words("Report {number}", number=update.id)
    # `request` is what a report asks of the meeting.
    text = f"{l10n.prose(update.markdown).words} {update.request}"
    excerpt = _highlight_matches(text, terms, EXCERPT_LENGTH)
    return Hit(piece, name, group_name, update.posted_at, excerpt, status=())


def _build_reply_hit(
    tx: Transaction, piece: Piece, reply: Remark, l10n: Localizer, terms: Collection[Term]
) -> Hit:
    update = expect(tx.updates.get(expect(reply.update_id)))
    group_name = tx.groups.get(update.group_id).name_in(l10n.language)
    excerpt = _highlight_matches(l10n.prose(reply.markdown).words, terms, EXCERPT_LENGTH)
    path = f"/updates/{update.id}"
    return Hit(piece, name_reply(tx, reply, l10n), group_name, reply.at, excerpt, status=(), parent_path=path)


def _build_file_hit(
    tx: Transaction, document: Document, l10n: Localizer, url: str, terms: Collection[Term]
) -> Hit:
    file = document.file
    version = name_output_version(tx, document, l10n)
    discussion = Link(l10n.words("View discussion"), f"{url}{document.discussion_path}")
    return Hit(
        Piece(PieceKind.FILE, file.id),
        l10n.words("File from {person}", person=tx.people.member(file.member_id).name),
        name_owner(tx, tx.groups.get(document.group_id), l10n),
        document.at,
        _highlight_matches(file.name, terms),
        status=(f"{version} · ", discussion) if version else (discussion,),
    )


def _build_action_hit(
    tx: Transaction, piece: Piece, action: ActionPoint, l10n: Localizer, terms: Collection[Term]
) -> Hit:
    group = tx.groups.get(action.group_id) if action.group_id else tx.groups.plenary
    source_name = name_owner(tx, group, l10n)
    path = f"/groups/{group.slug}" if group.kind is GroupKind.WORKING else "/chat"
    if action.call_id:
        path = f"/calls/{action.call_id}"
    elif action.meeting_id and not action.group_id:
        source_name = l10n.title(read_meeting(tx, action.meeting_id))
        path = f"/meetings/{action.meeting_id}"
    owner = tx.people.member(action.member_id).name
    if action.done_at:
        status = l10n.say("Assigned to {person}, and done.", person=owner)
    else:
        status = l10n.say("Assigned to {person}, due {at}.", person=owner, at=action.due_at)
    name = l10n.words("Action item {number}", number=action.id)
    excerpt = _highlight_matches(action.text, terms, EXCERPT_LENGTH)
    return Hit(piece, name, source_name, action.given_at, excerpt, status, parent_path=path)


def _build_minutes_hit(tx: Transaction, piece: Piece, l10n: Localizer, terms: Collection[Term]) -> Hit:
    minutes = expect(tx.minutes.get(piece.number))
    name = f"{name_minutes(tx, l10n)} {format_minutes_number(tx, minutes)}"
    meeting_title = l10n.title(read_meeting(tx, piece.number))  # minutes have their meeting's id
    text = format_searchable_minutes(tx, minutes, piece.kind, l10n)
    excerpt = _highlight_matches(text, terms, EXCERPT_LENGTH)
    return Hit(piece, name, meeting_title, expect(minutes.published_at), excerpt, status=())


def _build_call_hit(
    tx: Transaction, piece: Piece, call: Call, l10n: Localizer, terms: Collection[Term]
) -> Hit:
    group_name = tx.groups.get(call.group_id).name_in(l10n.language)
    if is_for_everybody(tx, call.group_id):
        group_name = l10n.words("All members")
    excerpt = _highlight_matches(call.topic or calls.name_call(tx, call, l10n), terms)
    status = l10n.say("This call has been cancelled.") if call.cancelled_at else ()
    return Hit(
        piece, l10n.words("Call {number}", number=call.id), group_name, call.starts_at, excerpt, status
    )
