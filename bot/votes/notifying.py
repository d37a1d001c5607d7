"""Sends the private messages about votes, and chooses who gets them.

Each message has a key, and a member gets only one message per key. The opener is the member who opened a
vote, or its mover if it opened automatically. Officers are those who must act on a vote, such as chairs and
secretaries.
"""

from __future__ import annotations

from collections.abc import Iterable

from bot.domain.keys import Key, join_key
from bot.domain.people.people import Member
from bot.domain.profiles import Body, Kind
from bot.domain.votes.history import INCONCLUSIVE_RESULTS, is_final, list_open_challenges
from bot.domain.votes.votes import Vote, VoteState
from bot.facts import vote_figures
from bot.facts import votes as facts
from bot.facts.minutes import find_minutes_of
from bot.facts.prompts import NEWS_LIFETIME
from bot.notifications.audience import list_group_member_ids
from bot.notifications.notification import Notification
from bot.ports import Transaction
from bot.votes.cards.consensus_notices import ConsensusCallOpened
from bot.votes.cards.notice_bases import OfficerRequest
from bot.votes.cards.notices import VoteCancelled
from bot.votes.cards.officers import ResultChallenged
from bot.votes.cards.result_notices import OwnVoteResult, VoteResult
from bot.votes.officers import list_judges
from bot.votes.reminders import VoteReminder


def ask_for_objections(tx: Transaction, vote: Vote) -> None:
    """Asks everybody on the roll (the voter list) of a consensus call for objections, once.

    Silence means consent, so this message does not depend on the community's reminder rules.
    """
    if vote.rule.kind is Kind.CONSENSUS:
        key = join_key(ConsensusCallOpened.name, vote.id)
        ends_at = facts.read_consensus_call(tx, vote).ends_at
        readers = facts.list_asked_member_ids(tx, vote) - {find_minutes_sender(tx, vote)}
        ConsensusCallOpened(vote.id).send(tx, readers, key=key, deadline=ends_at)


def find_minutes_sender(tx: Transaction, vote: Vote) -> int | None:
    """Returns the id of the member who sent minutes for review with this call, or None for other votes.

    They need no message about it.
    """
    return vote.mover_id if tx.minutes.find_by_consensus_call(vote.id) else None


def send_result(tx: Transaction, vote: Vote) -> None:
    """Sends a result to the vote's opener, and to the people who would not see it otherwise.

    The results of a meeting are in the message about its outcome, so they are sent separately only when an
    endorsement becomes final. A recount changes what people have read, so everybody who has voted gets it.
    """
    is_final_endorsement = vote.rule.endorses and vote.state is not VoteState.VOID and is_final(vote)
    if vote.opened_at is None or tx.minutes.find_by_consensus_call(vote.id):
        return
    key = Key.RESULT.of(vote.id, str(vote.result), *(["final"] if is_final_endorsement else []))
    if recounts := vote_figures.find_withdrawals(tx, vote).after:
        key = join_key(key, "recount", len(recounts))
    opener_id = facts.find_opener_id(tx, vote)
    if _opener_needs_result(tx, facts.read_vote(tx, vote.id), opener_id):
        OwnVoteResult(vote.id).send(tx, [opener_id], key=key, deadline=tx.now + NEWS_LIFETIME)
    readers = (
        _list_result_readers(tx, vote)
        if is_final_endorsement or not _is_in_meeting_outcome(tx, vote)
        else set()
    )
    if recounts:
        readers |= {ballot.member_id for ballot in tx.ballots.list_current(vote.id)}
    VoteResult(vote.id).send(tx, readers - {opener_id}, key=key, deadline=tx.now + NEWS_LIFETIME)


def _list_result_readers(tx: Transaction, vote: Vote) -> set[int]:
    """Returns the ids of the members who need the result as a message of its own.

    Most chat users do not: their request to vote turns into the result, and a group's results are in the
    weekly digest. That leaves those who read email, and those without a request, such as a member who voted
    before it was sent. Members who are told that the vote was cancelled are left out.
    """
    people = list_group_member_ids(tx, vote.group_id)
    email_reader_ids = {*tx.mailboxes.list_email_readers()}
    readers = people & email_reader_ids
    if vote.rule.body != Body.PLENARY:
        readers |= {reader for reader in email_reader_ids if tx.voters.find_unit_of(vote, reader)}
    concerned_ids = {ballot.member_id for ballot in tx.ballots.list_current(vote.id)}
    if vote.group_id == tx.groups.plenary.id:
        concerned_ids |= people
    readers |= concerned_ids - {
        *tx.messages.list_readers((*VoteReminder.list_names(), facts.GROUP_NOTICE_KIND), vote.id)
    }
    return readers - {
        planned.prompt.member_id for planned in tx.deliveries.list_about(VoteCancelled.list_names(), vote.id)
    }


def _opener_needs_result(tx: Transaction, vote: Vote, opener_id: int) -> bool:
    """Whether the opener needs the result: they did not end the vote, and no other message tells them."""
    actor_id = tx.vote_history.steps(vote.id)[-1].member_id
    if vote.state is VoteState.VOID:
        return actor_id is None  # otherwise `VoteCancelled` tells them
    if vote.result in INCONCLUSIVE_RESULTS:
        return tx.elections.of_vote(vote.id) is not None  # otherwise `VoteWithoutResult` tells them
    return actor_id != opener_id


def _is_in_meeting_outcome(tx: Transaction, vote: Vote) -> bool:
    """Whether the message about a meeting's outcome includes this vote's result."""
    meeting = tx.meetings.get(vote.meeting_id) if vote.meeting_id and vote.rule.body == Body.PLENARY else None
    sends_outcomes = any(rule.about == "outcome" for rule in tx.community.prompts)
    return (
        sends_outcomes
        and meeting is not None
        and meeting.starts_at <= vote.ended_at
        and vote.state is not VoteState.VOID
        and find_minutes_of(tx, vote) is None
    )


def ask_officers(
    tx: Transaction,
    vote: Vote,
    request_type: type[OfficerRequest],
    members: Iterable[Member],
    *occasion: str | int,
) -> None:
    """Asks members to act on a vote, with buttons. `occasion` is as in `inform_members`."""
    inform_members(tx, request_type(vote.id, is_asked=True), members, *occasion)


def ask_judges(tx: Transaction, vote: Vote) -> None:
    """Asks those who decide on the pending challenges to a result, unless they were asked before."""
    for step in list_open_challenges(tx.vote_history.steps(vote.id)):
        ask_officers(tx, vote, ResultChallenged, list_judges(tx, vote), step.unit)


def inform_members(
    tx: Transaction, notice: Notification, members: Iterable[Member], *occasion: str | int
) -> None:
    """Sends a message about a vote.

    `occasion` becomes a part of its key. Each member gets the message once per occasion, whether it asks them
    to act or only informs them.
    """
    vote_id, _ = notice.dump()
    notice.send(tx, (member.id for member in members), key=join_key(notice.name, vote_id, *occasion))
