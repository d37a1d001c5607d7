"""Five organisations in the training group, and votes among them under any rule."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from datetime import timedelta
from fractions import Fraction
from typing import Any

from bot.domain.groups.groups import Role
from bot.domain.people.people import Rank
from bot.domain.profiles import Kind, Quorum, QuorumOf, Secrecy, Share, Threshold
from bot.domain.votes.rule import Option, Rule, draft_rule
from bot.domain.votes.votes import Vote
from bot.facts.votes import read_vote
from bot.ports import Transaction
from bot.votes.opening import open_vote
from tests.rigs.office import Office
from tests.store import scene

VOTERS = ("ana", "ben", "cleo", "dan", "eva")
WINDOW = timedelta(days=5)
PLACES = (Option("a", (("en", "Lima"),)), Option("b", (("en", "Oslo"),)))


def add_voters(office: Office) -> None:
    """Each voter is the delegate of an organisation, such as “Team ana”."""
    members = [office.member(name) for name in VOTERS]

    def join(tx: Transaction) -> None:
        for member in members:
            own = tx.organisations.add(f"Team {member.name}", tx.community.kinds[0].slug, votes=True)
            tx.people.set(member.id, organisation_id=own.id)
            tx.organisations.delegate(own.id, member.id, Rank.DELEGATE, None)
            tx.groups.join(scene.group_id(tx), member.id, own.id, Role.REPRESENTATIVE, founder=True)

    office.do(join)


def draft_vote(tx: Transaction, **changes: Any) -> Vote:
    """A decision of the group, with these changes to its rule."""
    profile = tx.community.profile("group-decision")
    assert profile
    rule = replace(draft_rule(profile, (("en", "Shall we?"),), scene.OPTIONS), **changes)
    (mover,) = tx.people.find_by_name(VOTERS[0])
    return tx.votes.add_draft(scene.group_id(tx), mover.id, rule, tx.now + WINDOW, None, None)


def start_vote(office: Office, *choices: str, **changes: Any) -> Vote:
    """Opens vote 1. The first voters cast these choices."""
    vote = office.do(lambda tx: open_vote(tx, draft_vote(tx, **changes), office.seals, None))
    for name, choice in zip(VOTERS, choices, strict=False):
        office.says(name, f"vote 1 {choice}")
    return vote


def get_vote(office: Office) -> Vote:
    return office.do(lambda tx: read_vote(tx, 1))


def list_choices(office: Office) -> list[str]:
    return [ballot.choice for ballot in office.do(lambda tx: tx.ballots.current_ballots(1))]


def read_entry(office: Office, kind: str) -> Mapping[str, Any]:
    """The content of the record's only entry of this kind, which must be about vote 1."""
    (event,) = office.do(lambda tx: tx.log.list_since(kind, tx.now - 9 * WINDOW))
    assert event.subject == "vote:1"
    return event.payload


ROLL = 5
HALF = Share(Fraction(1, 2), at_least=False)
UNITS = tuple(f"o{n}" for n in range(ROLL))


def ruled(kind: Kind = Kind.MOTION, **more: object) -> Rule:
    rule = Rule(
        (), (), kind, "group", Quorum(QuorumOf.NONE), Threshold(HALF), Secrecy.OPEN, "p", tie_break=False,
        endorses=False, units=UNITS,
    )  # fmt: skip
    return replace(rule, **more)  # type: ignore[arg-type]
