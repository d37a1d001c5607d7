"""Sends the private messages about votes, and chooses who gets them.

Each message has a key, and a member gets only one message per key. The opener is the member who opened a
vote, or its mover (who proposed it) if it opened automatically. Officers are those who must act on a vote,
such as chairs and secretaries.

A consensus call is a vote without ballots, which is agreed unless somebody objects. An endorsement is a vote
that approves a group's output or mandate.
"""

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
    """If the vote is a consensus call that reviews minutes, returns the id of the member who sent them.

    They need no message about it. For other votes, it returns None.
    """
    return vote.mover_id if tx.minutes.find_by_consensus_call(vote.id) else None


def send_result(tx: Transaction, vote: Vote) -> None:
    """Sends a result to the vote's opener, and to the people who would not see it otherwise.

    After a meeting, one message about its outcome lists the results of its votes. Such a result gets a
    message of its own only if it is an endorsement that has become final. A recount changes a result that
    people have already read, so it also goes to everybody who has voted.
    """
    if vote.opened_at is None:
        return
    if tx.minutes.find_by_consensus_call(vote.id):  # minutes have their own messages
        return
    is_final_endorsement = vote.rule.endorses and vote.state is not VoteState.VOID and is_final(vote)
    # An election's vote is recounted each time that candidates withdraw after its winners were announced.
    # `after` has one item for each of these times.
    recount_number = len(vote_figures.find_withdrawals(tx, vote).after)
    key = _build_result_key(vote, recount_number, is_final_endorsement=is_final_endorsement)

    opener_id = facts.find_opener_id(tx, vote)
    if _opener_needs_result(tx, vote, opener_id):
        OwnVoteResult(vote.id).send(tx, [opener_id], key=key, deadline=tx.now + NEWS_LIFETIME)

    readers: set[int] = set()
    if is_final_endorsement or not _is_in_meeting_outcome(tx, vote):
        readers = _list_result_readers(tx, vote)
    if recount_number:
        readers |= {ballot.member_id for ballot in tx.ballots.list_current(vote.id)}
    VoteResult(vote.id).send(tx, readers - {opener_id}, key=key, deadline=tx.now + NEWS_LIFETIME)


def _build_result_key(vote: Vote, recount_number: int, *, is_final_endorsement: bool) -> str:
    """Returns the key of a result's message. It changes whenever people should get the result again."""
    parts = [str(vote.result)]
    if is_final_endorsement:
        parts.append("final")
    key = Key.RESULT.of(vote.id, *parts)
    return join_key(key, "recount", recount_number) if recount_number else key


def _list_result_readers(tx: Transaction, vote: Vote) -> set[int]:
    """Returns the ids of the members who need the result as a message of its own.

    Most chat users do not: their request to vote turns into the result, and a group's results are in the
    weekly digest. That leaves those who read email, and those without a request, such as a member who voted
    before it was sent. Members who get the notice of its cancellation are left out.
    """
    group_member_ids = list_group_member_ids(tx, vote.group_id)
    email_reader_ids = _list_email_readers(tx, vote, group_member_ids)
    ids_without_request = _list_members_without_request(tx, vote, group_member_ids)
    cancellations = tx.deliveries.list_about(VoteCancelled.list_names(), vote.id)
    ids_told_of_cancellation = {delivery.prompt.member_id for delivery in cancellations}
    return (email_reader_ids | ids_without_request) - ids_told_of_cancellation


def _list_email_readers(tx: Transaction, vote: Vote, group_member_ids: set[int]) -> set[int]:
    """Returns the ids of the email readers who are in the group or, except in the plenary, may vote."""
    all_email_readers = {*tx.mailboxes.list_email_readers()}
    readers = group_member_ids & all_email_readers
    if vote.rule.body != Body.PLENARY:
        readers |= {reader for reader in all_email_readers if tx.voters.find_unit_of(vote, reader)}
    return readers


def _list_members_without_request(tx: Transaction, vote: Vote, group_member_ids: set[int]) -> set[int]:
    """Returns the ids of those who have voted, but got no request or notice about the vote.

    In the plenary, members who have not voted count too.
    """
    concerned_ids = {ballot.member_id for ballot in tx.ballots.list_current(vote.id)}
    if vote.group_id == tx.groups.plenary.id:
        concerned_ids |= group_member_ids
    carried_lines = (*VoteReminder.list_names(), facts.GROUP_NOTICE_KIND)
    return concerned_ids - {*tx.messages.list_readers(carried_lines, vote.id)}


def _opener_needs_result(tx: Transaction, vote: Vote, opener_id: int) -> bool:
    """Whether the opener needs the result: they did not end the vote, and no other message tells them."""
    last_actor_id = tx.vote_history.steps(vote.id)[-1].member_id  # None if Plenary took that step itself
    if vote.state is VoteState.VOID:
        # The vote was cancelled. If a member did that, the opener already gets `VoteCancelled`.
        return last_actor_id is None
    if vote.result in INCONCLUSIVE_RESULTS:
        # The vote had no quorum or too few ballots. The opener then already gets `VoteWithoutResult`, unless
        # the vote is for an election.
        return tx.elections.of_vote(vote.id) is not None
    return last_actor_id != opener_id


def _is_in_meeting_outcome(tx: Transaction, vote: Vote) -> bool:
    """Whether the message about a meeting's outcome includes this vote's result."""
    meeting = tx.meetings.get(vote.meeting_id) if vote.meeting_id and vote.rule.body == Body.PLENARY else None
    # `community.prompts` has the community file's rules for reminders and similar messages.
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
    for challenge in list_open_challenges(tx.vote_history.steps(vote.id)):
        occasion = challenge.unit  # one message for each unit that challenges
        ask_officers(tx, vote, ResultChallenged, list_judges(tx, vote), occasion)


def inform_members(
    tx: Transaction, notice: Notification, members: Iterable[Member], *occasion: str | int
) -> None:
    """Sends a message about a vote.

    `occasion` becomes a part of its key. Each member gets the message once per occasion, whether it asks them
    to act or only informs them.
    """
    vote_id, _ = notice.dump()  # the id of the notice's subject, and its other fields
    notice.send(tx, (member.id for member in members), key=join_key(notice.name, vote_id, *occasion))
