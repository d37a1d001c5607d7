"""Tells the members of a group about its vote, if neither a channel nor a request to vote does."""

from __future__ import annotations

from collections.abc import Iterator

from bot.domain.community import PromptRule
from bot.domain.profiles import Kind
from bot.domain.prompts.prompts import Deadline
from bot.facts import votes as facts
from bot.facts.prompts import NEWS_FOR
from bot.notifications.audience import Recipient, list_people_in, list_recipients
from bot.notifications.legacy import OldReminder
from bot.notifications.reminder import History, PlanningContext
from bot.ports import Transaction
from bot.votes.cards import group_notices, notices
from bot.votes.prompts import CALLED, VOTE


def _list_group_votes(tx: Transaction) -> Iterator[Deadline]:
    """The deadline is after the close, so that a short vote wakes nobody who has nothing to do in it."""
    for vote in facts.list_open_votes(tx):
        if vote.opened_at and vote.group_id != tx.groups.plenary.id:
            yield Deadline(vote.id, vote.opened_at, vote.closes_at + NEWS_FOR)


def _list_unaware(tx: Transaction, deadline: Deadline, rule: PromptRule, history: History) -> list[Recipient]:
    vote = facts.read_vote(tx, deadline.subject_id)
    people = list_people_in(tx, vote.group_id) - {facts.find_opener(tx, vote)}
    people -= {
        *tx.messages.list_readers((facts.GROUP_NOTICE, *VOTE.list_names(), *CALLED.list_names()), vote.id)
    }
    if not people:
        return []
    if vote.rule.kind is Kind.CONSENSUS:
        aware = facts.list_asked(tx, vote)
    else:
        aware = {
            one.member.id
            for one in VOTE.recipients(PlanningContext(tx, deadline, rule, history))
            if one.since <= tx.now
        }
        aware |= {ballot.member_id for ballot in tx.ballots.current_ballots(vote.id)}
    return list_recipients(tx, people - aware)


GROUP_VOTE = OldReminder(
    facts.GROUP_NOTICE,
    group_notices.render_notice,
    afterwards=notices.render_vote_over,
    topic=VOTE.topic,
    deadlines=_list_group_votes,
    readers=_list_unaware,
    channels=lambda tx, vote_id: (facts.read_vote(tx, vote_id).group_id,),
    whom="members",
    why=group_notices.explain_notice,
    has_start=True,
    asks_nothing=True,
    optional=True,
    skips_absent=True,
)
