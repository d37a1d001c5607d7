"""Finds the votes that wait on an earlier version, and asks people to choose."""

from __future__ import annotations

from bot.domain.expecting import expect
from bot.domain.groups.groups import LEAD_ROLES
from bot.domain.keys import join_key
from bot.domain.votes.endorsements import EndorsementSubject
from bot.domain.votes.votes import UNOPENED_STATES, Vote
from bot.facts.versions import (
    find_newer_version,
    find_subject_group,
    is_on_closed_agenda,
    needs_version_choice,
)
from bot.ports import Transaction
from bot.votes.cards.version_choice import NewerVersionPublished
from bot.votes.lookup import is_private

MOST_UNOPENED = 1000


def list_undecided(tx: Transaction) -> list[Vote]:
    """All votes that wait on an earlier version, except private drafts."""
    unopened = tx.votes.list_in_state(states=UNOPENED_STATES, limit=MOST_UNOPENED, latest=True)
    return [
        vote for vote in reversed(unopened) if needs_version_choice(tx, vote) and not is_private(tx, vote)
    ]


def ask_about_earlier_votes(tx: Transaction, newer: EndorsementSubject, publisher_id: int) -> list[Vote]:
    """Asks about each vote that waits on an earlier version, and returns these votes.

    Every preview leaves a private draft, so those only count if there is no other vote.
    """
    votes = [vote for vote in tx.votes.about_subject(newer.unversioned) if needs_version_choice(tx, vote)]
    asked = [vote for vote in votes if not is_private(tx, vote)] or votes
    for vote in asked:
        ask_which_version(tx, vote, publisher_id)
    return asked


def ask_which_version(tx: Transaction, vote: Vote, *also: int) -> None:
    """Asks the group's leads, and the secretaries if only they can switch. Nobody is asked twice."""
    newer = expect(find_newer_version(tx, vote))
    officers = tx.memberships.list_officers(find_subject_group(tx, newer).id)
    readers = {*also, *(officer.member_id for officer in officers if officer.role in LEAD_ROLES)}
    if is_private(tx, vote):
        readers = {vote.mover_id}
    elif is_on_closed_agenda(tx, vote):
        readers |= {secretary.id for secretary in tx.people.list_with_role("secretary")}
    question = NewerVersionPublished(vote.id, newer.version)
    key = join_key(question.name, vote.id, newer.version)
    question.send(tx, readers, key=key, deadline=max(vote.opens_at or vote.closes_at, tx.now))
