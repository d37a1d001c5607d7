"""The standing of organisations in groups, and the acts that keep it."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import asdict
from datetime import datetime
from functools import partial
from typing import Any

from sqlalchemy import Select, bindparam, exists, func, or_, select

from bot.domain.groups.groups import LEAD_ROLES
from bot.domain.groups.standing import Act, ActKind, StandingStep
from bot.domain.groups.updates import UpdateKind
from bot.domain.people.delegations import organisation_unit
from store.schema.groups import IS_ACTIVITY, call_presences, calls, memberships, standing_steps, updates
from store.schema.votes import ballots, votes
from store.statements.queries import among, read_row
from store.statements.subject import Subject


class Standings(Subject):
    def list_acts(self, group_id: int, since: datetime, units: Collection[str] = ()) -> Sequence[Act]:
        """Ballots, updates and calls in a group from `since` on, oldest first, without withdrawn ones.

        With `units`, it returns only theirs.
        """
        numbers = tuple(int(unit[1:]) for unit in units if unit.startswith("o"))
        read = partial(self._sql.rows_since, column="at", since=since, group=group_id)
        posted = read(_updates_of, numbers=numbers) if units else read(_updates)
        cast = read(_ballots_of, units=tuple(units)) if units else read(_ballots)
        called = (Act(organisation_unit(row.organisation_id), ActKind.CALL, row.at) for row in read(_calls))
        acts = (
            *(Act(organisation_unit(row.organisation_id), ActKind.UPDATE, row.at) for row in posted),
            *(Act(row.unit, ActKind.BALLOT, row.at, row.vote_id) for row in cast),
            *(act for act in called if not units or act.unit in units),
        )
        return sorted(acts, key=lambda act: act.at)

    def add_step(self, group_id: int, step: StandingStep) -> None:
        self._sql.insert(standing_steps, group_id=group_id, **asdict(step))

    def steps(self, group_id: int, organisation_id: int | None = None) -> Sequence[StandingStep]:
        """The changes of standing in a group, oldest first; only of one organisation, if given."""
        query = select(standing_steps).where(standing_steps.c.group_id == group_id)
        if organisation_id:
            query = query.where(standing_steps.c.organisation_id == organisation_id)
        return self._list(partial(read_row, StandingStep), query.order_by(standing_steps.c.id))


def _updates() -> Select[Any]:
    """A report that a secretary has entered counts only for the organisation of a lead."""
    row = updates.c
    is_leading = exists().where(
        memberships.c.group_id == row.group_id,
        memberships.c.organisation_id == row.organisation_id,
        or_(*(memberships.c.role == role for role in sorted(LEAD_ROLES))),
        memberships.c.since <= row.posted_at,
        func.coalesce(memberships.c.until, row.posted_at) >= row.posted_at,
    )
    return select(row.organisation_id, row.posted_at.label("at")).where(
        row.group_id == bindparam("group"),
        row.posted_at >= bindparam("since"),
        row.withdrawn_at.is_(None),
        IS_ACTIVITY,
        (row.kind != UpdateKind.ENTERED.value) | is_leading,
    )


def _updates_of() -> Select[Any]:
    return _updates().where(among(updates.c.organisation_id, "numbers"))


def _calls() -> Select[Any]:
    """One act for each call of an organisation, however many of its people were there."""
    present = call_presences.c
    held = calls.c.group_id == bindparam("group"), calls.c.cancelled_at.is_(None)
    first = select(present.organisation_id, func.min(present.at).label("at")).join(calls)
    return first.where(*held, present.at >= bindparam("since")).group_by(
        present.call_id, present.organisation_id
    )


def _ballots() -> Select[Any]:
    cast = select(ballots.c.unit, ballots.c.cast_at.label("at"), ballots.c.vote_id)
    own = cast.join(votes, votes.c.id == ballots.c.vote_id).where(votes.c.group_id == bindparam("group"))
    return own.where(ballots.c.cast_at >= bindparam("since"))


def _ballots_of() -> Select[Any]:
    return _ballots().where(among(ballots.c.unit, "units"))
