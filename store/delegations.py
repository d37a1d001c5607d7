"""Delegates and alternates, who vote for organisations, and their successors."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial
from typing import Any

from sqlalchemy import Select, bindparam, delete, or_, select, update

from bot.domain.people.delegations import Delegation, Rank
from store.schema.people import delegations, members, successions
from store.statements.queries import read_row
from store.statements.subject import Subject


class Delegations(Subject):
    def of_organisation(self, organisation_id: int) -> Sequence[Delegation]:
        """The mandates in force now, for the plenary and for groups, oldest first."""
        return [
            read_delegation(row) for row in self._sql.rows(delegations_for, organisation_id=organisation_id)
        ]

    def list_represented(self) -> frozenset[int]:
        """The organisations that have a delegate for the plenary."""
        acts = delegations.c.rank == Rank.DELEGATE.value, delegations.c.group_id.is_(None)
        held = select(delegations.c.organisation_id).where(delegations.c.until.is_(None), *acts)
        return frozenset(self._sql.execute(held).scalars())

    def read_all(self) -> None:
        """Reads the delegations of all organisations at once, if thousands are going to be looked up."""
        self._sql.read_all(delegations_for, _all_delegations(), "organisation_id")

    def of_member(self, member_id: int) -> Sequence[Delegation]:
        """The mandates a member holds now, oldest first."""
        return [read_delegation(row) for row in self._sql.rows(_delegations_of, member_id=member_id)]

    def appoint(
        self, organisation_id: int, member_id: int, rank: Rank, group_id: int | None, reference: str = ""
    ) -> Delegation:
        """Appoints a delegate or alternate, and ends the mandates that this replaces.

        `reference` names the letter of mandate. It can be added later by appointing the same person again.
        """
        self._end_succession(organisation_id, rank, group_id)
        place = (
            delegations.c.organisation_id == organisation_id,
            delegations.c.group_id.is_not_distinct_from(group_id),
            delegations.c.until.is_(None),
        )
        held = (*place, delegations.c.member_id == member_id, delegations.c.rank == rank.value)
        if (row := self._sql.execute(select(delegations).where(*held)).first()) is not None:
            if not reference:
                return read_delegation(row)
            referring = update(delegations).where(*held).values(reference=reference).returning(delegations)
            return read_delegation(self._sql.execute(referring).one())
        given_up = or_(delegations.c.rank == rank.value, delegations.c.member_id == member_id)
        self._sql.execute(update(delegations).where(*place, given_up).values(until=self._sql.now))
        office = {"organisation_id": organisation_id, "rank": rank.value, "group_id": group_id}
        named = {"member_id": member_id, "since": self._sql.now, "reference": reference}
        return read_delegation(self._sql.add(delegations, **office, **named))

    def name_successor(
        self, organisation_id: int, member_id: int, rank: Rank, group_id: int | None, reference: str = ""
    ) -> Delegation:
        """Names somebody who takes over with their first account, in place of an earlier successor."""
        self._end_succession(organisation_id, rank, group_id)
        office = {"organisation_id": organisation_id, "rank": rank.value, "group_id": group_id}
        named = {"member_id": member_id, "since": self._sql.now, "reference": reference}
        return _read_successor(self._sql.add(successions, **office, **named))

    def successors(self, organisation_id: int) -> Sequence[Delegation]:
        """The people who take over from a delegate or alternate once they have an account."""
        return self._list_by(_read_successor, successions.c.organisation_id, organisation_id)

    def take_over(self, member_id: int) -> Sequence[Delegation]:
        """Appoints a member to everything for which they were named as successor."""
        waiting = select(successions).where(successions.c.member_id == member_id).order_by(successions.c.id)
        return [
            self.appoint(row.organisation_id, member_id, row.rank, row.group_id, row.reference)
            for row in self._sql.execute(waiting).all()
        ]

    def end_all(self, member_id: int) -> None:
        self._sql.execute(delete(successions).where(successions.c.member_id == member_id))
        held = update(delegations).where(delegations.c.member_id == member_id, delegations.c.until.is_(None))
        self._sql.execute(held.values(until=self._sql.now))

    def _end_succession(self, organisation_id: int, rank: Rank, group_id: int | None) -> None:
        place = (successions.c.organisation_id == organisation_id, successions.c.rank == rank)
        self._sql.execute(
            delete(successions).where(*place, successions.c.group_id.is_not_distinct_from(group_id))
        )


def read_delegation(row: Any) -> Delegation:  # noqa: ANN401 - a row
    return Delegation(
        row.id,
        row.organisation_id,
        row.member_id,
        Rank(row.rank),
        row.group_id,
        row.since,
        row.until,
        row.reference,
    )


_read_successor = partial(read_row, Delegation, awaited=True)


def delegations_for() -> Select[Any]:
    return _all_delegations().where(delegations.c.organisation_id == bindparam("organisation_id"))


def _delegations_of() -> Select[Any]:
    return _all_delegations().where(delegations.c.member_id == bindparam("member_id"))


def _all_delegations() -> Select[Any]:
    """The mandates in force, each with the end of its holder's absence."""
    current = select(delegations, members.c.away_until).where(delegations.c.until.is_(None))
    held = current.join(members, members.c.id == delegations.c.member_id)
    return held.order_by(delegations.c.since, delegations.c.id)
