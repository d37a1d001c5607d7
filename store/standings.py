"""The standing of organisations in groups, and their absences."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import asdict
from datetime import datetime
from functools import partial

from sqlalchemy import delete, func, select, true, update

from bot.domain.groups.groups import Role
from bot.domain.groups.standing import Absence, Act, Deed, StandingStep
from bot.domain.people.delegations import organisation_unit
from store.schema.groups import absences, call_presences, calls, memberships, standing_steps, updates
from store.schema.votes import ballots, votes
from store.statements.queries import read_row
from store.statements.subject import Subject


class Standings(Subject):
    """Activity and standing of organisations, and absences of their people."""

    def list_acts(self, group_id: int, since: datetime, units: Collection[str] = ()) -> Sequence[Act]:
        """Ballots, updates and calls in a group from `since` on, oldest first, without withdrawn ones.

        With `units`, it returns only theirs.
        """
        readers = (self._updates, self._ballots, self._calls)
        acts = (act for read in readers for act in read(group_id, since, units))
        return sorted(acts, key=lambda act: act.at)

    def _updates(self, group_id: int, since: datetime, units: Collection[str]) -> list[Act]:
        numbers = [int(unit[1:]) for unit in units if unit.startswith("o")]
        rows = self._sql.execute(
            select(updates.c.organisation_id, updates.c.posted_at).where(
                updates.c.group_id == group_id,
                updates.c.posted_at >= since,
                updates.c.withdrawn_at.is_(None),
                updates.c.organisation_id.in_(numbers) if units else true(),
            )
        )
        return [Act(organisation_unit(row.organisation_id), Deed.UPDATE, row.posted_at) for row in rows]

    def _calls(self, group_id: int, since: datetime, units: Collection[str]) -> list[Act]:
        """One act for each call of an organisation, however many of its people were there."""
        present = call_presences.c
        rows = self._sql.execute(
            select(present.organisation_id, func.min(present.at).label("at"))
            .join(calls)
            .where(calls.c.group_id == group_id, present.at >= since, calls.c.cancelled_at.is_(None))
            .group_by(present.call_id, present.organisation_id)
        )
        acts = (Act(organisation_unit(row.organisation_id), Deed.CALL, row.at) for row in rows)
        return [act for act in acts if not units or act.unit in units]

    def _ballots(self, group_id: int, since: datetime, units: Collection[str]) -> list[Act]:
        rows = self._sql.execute(
            select(ballots.c.unit, ballots.c.cast_at, ballots.c.vote_id)
            .join(votes, votes.c.id == ballots.c.vote_id)
            .where(votes.c.group_id == group_id, ballots.c.cast_at >= since)
            .where(ballots.c.unit.in_(units) if units else true())
        )
        return [Act(row.unit, Deed.BALLOT, row.cast_at, row.vote_id) for row in rows]

    def add_step(self, group_id: int, step: StandingStep) -> None:
        self._sql.insert(standing_steps, group_id=group_id, **asdict(step))

    def steps(self, group_id: int, organisation_id: int | None = None) -> Sequence[StandingStep]:
        """The changes of standing in a group, oldest first; only of one organisation, if given."""
        query = select(standing_steps).where(standing_steps.c.group_id == group_id)
        if organisation_id:
            query = query.where(standing_steps.c.organisation_id == organisation_id)
        return self._list(partial(read_row, StandingStep), query.order_by(standing_steps.c.id))

    def set_absence(self, member_id: int, until: datetime) -> None:
        """Sets an absence from now on, or changes the end of the current one."""
        now, own = self._sql.now, absences.c.member_id == member_id
        running = update(absences).where(own, absences.c.since <= now, absences.c.until > now)
        if not self._sql.change(running.values(until=until)) and until > now:
            self.add_absence(member_id, now, until)

    def add_absence(self, member_id: int, since: datetime, until: datetime) -> None:
        self._sql.insert(absences, member_id=member_id, since=since, until=until)

    def drop_planned_absence(self, member_id: int) -> None:
        own = absences.c.member_id == member_id
        self._sql.execute(delete(absences).where(own, absences.c.since > self._sql.now))

    def list_absences_ahead(self, member_id: int) -> Sequence[Absence]:
        """A member's absences that have not ended."""
        query = select(absences).where(absences.c.member_id == member_id, absences.c.until > self._sql.now)
        return self._list(partial(read_row, Absence), query.order_by(absences.c.since))

    def absences(self, group_id: int) -> Sequence[Absence]:
        """Absences of the group's current representatives."""
        representatives = select(memberships.c.member_id).where(
            memberships.c.group_id == group_id,
            memberships.c.role == Role.REPRESENTATIVE,
            memberships.c.until.is_(None),
        )
        query = select(absences).where(absences.c.member_id.in_(representatives))
        return self._list(partial(read_row, Absence), query.order_by(absences.c.since, absences.c.id))
