"""Sends the private messages about votes, and chooses who gets them."""

from __future__ import annotations

from collections.abc import Iterable

from bot.domain.keys import Key, join_key
from bot.domain.people.people import Member
from bot.domain.profiles import Body, Kind
from bot.domain.votes.history import INCONCLUSIVE_RESULTS, is_final, list_open_challenges
from bot.domain.votes.votes import Vote, VoteState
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
    """Tells everybody on the roll of a consensus call once. Silence means consent, so no rule stops it."""
    if vote.rule.kind is Kind.CONSENSUS:
        key = join_key(ConsensusCallOpened.name, vote.id)
        ends_at = facts.read_consensus_call(tx, vote).ends_at
        readers = facts.list_asked_member_ids(tx, vote) - {find_minutes_sender(tx, vote)}
        ConsensusCallOpened(vote.id).send(tx, readers, key=key, deadline=ends_at)


def find_minutes_sender(tx: Transaction, vote: Vote) -> int | None:
    """The person who has sent the minutes round with this call. They need no message about it."""
    return vote.mover_id if tx.minutes.find_by_consensus_call(vote.id) else None


def send_result(tx: Transaction, vote: Vote) -> None:
    """Sends a result to the vote's opener, and to the people who would not see it otherwise.

    Votes held at a meeting are in its outcome, so they are only sent when an endorsement becomes final.
    A recount changes what people have read, so everybody who has voted gets it.
    """
    is_endorsement = vote.rule.endorses and vote.state is not VoteState.VOID and is_final(vote)
    if vote.opened_at is None or tx.minutes.find_by_consensus_call(vote.id):
        return
    key = Key.RESULT.of(vote.id, str(vote.result), *(["final"] if is_endorsement else []))
    if recounts := facts.find_withdrawals(tx, vote).after:
        key = join_key(key, "recount", len(recounts))
    opener = facts.find_opener_id(tx, vote)
    if _is_news_to(tx, facts.read_vote(tx, vote.id), opener):
        OwnVoteResult(vote.id).send(tx, [opener], key=key, deadline=tx.now + NEWS_LIFETIME)
    readers = _list_result_readers(tx, vote) if is_endorsement or not _is_in_outcome(tx, vote) else set()
    if recounts:
        readers |= {ballot.member_id for ballot in tx.ballots.list_current(vote.id)}
    VoteResult(vote.id).send(tx, readers - {opener}, key=key, deadline=tx.now + NEWS_LIFETIME)


def _list_result_readers(tx: Transaction, vote: Vote) -> set[int]:
    """In a chat, a request to vote turns into the result, and a group's results are in the week's news.

    Somebody who has voted before their request was sent has no such message.
    """
    people = list_group_member_ids(tx, vote.group_id)
    by_mail = {*tx.mailboxes.list_email_readers()}
    readers = people & by_mail
    if vote.rule.body != Body.PLENARY:
        readers |= {reader for reader in by_mail if tx.voters.find_unit_of(vote, reader)}
    concerned = {ballot.member_id for ballot in tx.ballots.list_current(vote.id)}
    if vote.group_id == tx.groups.plenary.id:
        concerned |= people
    readers |= concerned - {
        *tx.messages.list_readers((*VoteReminder.list_names(), facts.GROUP_NOTICE_KIND), vote.id)
    }
    return readers - {
        planned.prompt.member_id for planned in tx.deliveries.list_about(VoteCancelled.list_names(), vote.id)
    }


def _is_news_to(tx: Transaction, vote: Vote, opener_id: int) -> bool:
    """Whether the opener learns how a vote ended neither by their own step nor from another message."""
    actor_id = tx.vote_history.steps(vote.id)[-1].member_id
    if vote.state is VoteState.VOID:
        return actor_id is None  # otherwise `VoteCancelled` tells them
    if vote.result in INCONCLUSIVE_RESULTS:
        return tx.elections.of_vote(vote.id) is not None  # otherwise `VoteWithoutResult` tells them
    return actor_id != opener_id


def _is_in_outcome(tx: Transaction, vote: Vote) -> bool:
    meeting = tx.meetings.get(vote.meeting_id) if vote.meeting_id and vote.rule.body == Body.PLENARY else None
    is_sent = any(rule.about == "outcome" for rule in tx.community.prompts)
    return (
        is_sent
        and meeting is not None
        and meeting.starts_at <= vote.ended_at
        and vote.state is not VoteState.VOID
        and find_minutes_of(tx, vote) is None
    )


def ask_officers(
    tx: Transaction, vote: Vote, kind: type[OfficerRequest], members: Iterable[Member], *occasion: str | int
) -> None:
    """Asks members to act, with buttons. Each member gets the request once per occasion."""
    inform_members(tx, kind(vote.id, is_asked=True), members, *occasion)


def ask_judges(tx: Transaction, vote: Vote) -> None:
    """Asks those who now decide on the open challenges of a result, unless they were asked before."""
    for step in list_open_challenges(tx.vote_history.steps(vote.id)):
        ask_officers(tx, vote, ResultChallenged, list_judges(tx, vote), step.unit)


def inform_members(
    tx: Transaction, notice: Notification, members: Iterable[Member], *occasion: str | int
) -> None:
    """Sends a message about a vote. Each member gets it once per occasion, whether asked or only informed."""
    vote_id, _ = notice.dump()
    notice.send(tx, (member.id for member in members), key=join_key(notice.name, vote_id, *occasion))
