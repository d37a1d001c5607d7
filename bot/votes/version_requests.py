"""Asks which version an endorsement vote should be about, after a newer one has been published.

A vote that has not opened yet can be switched to the newer version of its output or mandate, or keep the
earlier one. It is “outdated” here until a member has made that choice.

A private draft is one that only its mover, the member who proposed it, can see.
"""

from collections.abc import Iterator

from bot.domain.expecting import expect
from bot.domain.groups.groups import LEAD_ROLES
from bot.domain.keys import join_key
from bot.domain.policy import Actor
from bot.domain.votes.endorsements import EndorsementSubject
from bot.domain.votes.votes import UNOPENED_STATES, Vote
from bot.facts.versions import (
    find_newer_version,
    find_subject_group,
    is_on_closed_agenda,
    list_votes_awaiting_choice,
    needs_version_choice,
)
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Button, Element, Style
from bot.votes.cards.version_choice import (
    NewerVersionPublished,
    build_version_choice_title,
    may_choose_version,
    render_version_choice,
)
from bot.votes.endorsements import build_endorsement_buttons
from bot.votes.lookup import is_private_draft

MAX_UNOPENED_VOTES = 1000


def list_outdated_votes(tx: Transaction) -> list[Vote]:
    """Returns all outdated votes, except private drafts."""
    unopened = tx.votes.list_in_state(states=UNOPENED_STATES, limit=MAX_UNOPENED_VOTES, latest=True)
    return [
        vote
        for vote in reversed(unopened)
        if needs_version_choice(tx, vote) and not is_private_draft(tx, vote)
    ]


def ask_about_earlier_votes(tx: Transaction, newer: EndorsementSubject, publisher_id: int) -> None:
    """Asks about each vote that the version `newer` has made outdated."""
    for vote in _list_earlier_votes(tx, newer):
        ask_which_version(tx, vote, publisher_id)


def _list_earlier_votes(tx: Transaction, newer: EndorsementSubject) -> list[Vote]:
    """Returns the votes that the version `newer` has made outdated.

    Every preview of a vote leaves a private draft behind. Private drafts are therefore ignored, unless they
    are the only outdated votes.
    """
    votes = list_votes_awaiting_choice(tx, newer)
    return [vote for vote in votes if not is_private_draft(tx, vote)] or votes


def render_endorsement_actions(
    tx: Transaction, actor: Actor, newest: EndorsementSubject, l10n: Localizer, *, in_chat: bool = False
) -> Iterator[Element | Button]:
    """Yields the buttons for having the newest version endorsed.

    If the actor can choose the version of an outdated vote, it yields that choice instead. For a chat it only
    mentions the choice, which arrives as a message of its own.
    """
    votes_to_decide = [
        vote for vote in _list_earlier_votes(tx, newest) if may_choose_version(tx, actor, vote)
    ]
    for vote in votes_to_decide:
        yield l10n.paragraph(f"{build_version_choice_title(tx, vote, l10n)}.", style=Style.NOTICE)
    if not votes_to_decide:
        yield from build_endorsement_buttons(tx, actor, newest, l10n)
    elif not in_chat:
        yield from render_version_choice(tx, actor, votes_to_decide[0], l10n)


def ask_which_version(tx: Transaction, vote: Vote, *extra_reader_ids: int) -> None:
    """Asks the group's leads and `extra_reader_ids`, and the secretaries if only they can switch the vote.

    For a private draft, only its mover is asked. Nobody is asked twice about the same version.
    """
    newer = expect(find_newer_version(tx, vote))
    officers = tx.memberships.list_officers(find_subject_group(tx, newer).id)
    readers = {*extra_reader_ids, *(officer.member_id for officer in officers if officer.role in LEAD_ROLES)}
    if is_private_draft(tx, vote):
        readers = {vote.mover_id}
    elif is_on_closed_agenda(tx, vote):
        readers |= {secretary.id for secretary in tx.people.list_with_role("secretary")}
    question = NewerVersionPublished(vote.id, newer.version)
    key = join_key(question.name, vote.id, newer.version)
    question.send(tx, readers, key=key, deadline=max(vote.opens_at or vote.closes_at, tx.now))
