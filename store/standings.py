"""The standing of organisations in groups, and the acts that keep it."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import asdict
from datetime import datetime
from functools import partial

from sqlalchemy import exists, func, select, true

from bot.domain.groups.groups import LEADING
from bot.domain.groups.standing import Act, Deed, StandingStep
from bot.domain.groups.updates import UpdateKind
from bot.domain.people.delegations import organisation_unit
from store.schema.groups import call_presences, calls, memberships, standing_steps, updates
from store.schema.votes import ballots, votes
from store.statements.queries import read_row
from store.statements.subject import Subject


class Standings(Subject):
    def list_acts(self, group_id: int, since: datetime, units: Collection[str] = ()) -> Sequence[Act]:
        """Ballots, updates and calls in a group from `since` on, oldest first, without withdrawn ones.

        With `units`, it returns only theirs.
        """
        readers = (self._list_updates, self._list_ballots, self._list_calls)
        acts = (act for read in readers for act in read(group_id, since, units))
        return sorted(acts, key=lambda act: act.at)

    def _list_updates(self, group_id: int, since: datetime, units: Collection[str]) -> list[Act]:
        """A report that a secretary has entered counts only for the organisation of a lead."""
        numbers = [int(unit[1:]) for unit in units if unit.startswith("o")]
        is_leading = exists().where(
            memberships.c.group_id == group_id,
            memberships.c.organisation_id == updates.c.organisation_id,
            memberships.c.role.in_(sorted(LEADING)),
            memberships.c.since <= updates.c.posted_at,
            func.coalesce(memberships.c.until, updates.c.posted_at) >= updates.c.posted_at,
        )
        rows = self._sql.execute(
            select(updates.c.organisation_id, updates.c.posted_at).where(
                updates.c.group_id == group_id,
                updates.c.posted_at >= since,
                updates.c.withdrawn_at.is_(None),
                (updates.c.kind != UpdateKind.ENTERED) | is_leading,
                updates.c.organisation_id.in_(numbers) if units else true(),
            )
        )
        return [Act(organisation_unit(row.organisation_id), Deed.UPDATE, row.posted_at) for row in rows]

    def _list_calls(self, group_id: int, since: datetime, units: Collection[str]) -> list[Act]:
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

    def _list_ballots(self, group_id: int, since: datetime, units: Collection[str]) -> list[Act]:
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
