"""How things were when a meeting ended: who was a member, who owned its actions, and its quorum."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from sqlalchemy import ColumnElement, Select, Table, case, delete, exists, literal, select

from bot.domain.meetings.actions import ActionPoint
from bot.domain.meetings.agenda import MAX_OVERRUN
from bot.domain.votes.quorum import MeetingQuorum
from bot.domain.votes.rule import read_quorum, write_quorum
from store.actions import Actions
from store.schema.meetings import actions, day_organisations, day_owners, day_people, day_quorums, meetings
from store.schema.people import community_roles, members, organisations
from store.schema.types import Id
from store.statements.queries import insert_or
from store.statements.subject import Subject, remembered

_ORGANISATIONS = select(
    organisations.c.id.label("organisation_id"),
    case((organisations.c.person_id.is_(None), organisations.c.name), else_="").label("name"),
).where(organisations.c.unlisted.is_(None))
_PEOPLE = select(
    members.c.id.label("member_id"), members.c.organisation_id, community_roles.c.role
).outerjoin(community_roles)


class MeetingDays(Subject):
    def keep_ended(self) -> None:
        """Stores the members of each meeting that has ended since the last call.

        A timer calls it. So does each change of the list, because an operator can import one while Plenary
        is down.
        """
        is_kept = exists().where(day_people.c.meeting_id == meetings.c.id)
        ended = select(meetings.c.id).where(self._has_ended(), ~is_kept)
        for meeting_id in self._sql.execute(ended).scalars().all():
            meeting = literal(meeting_id, Id).label("meeting_id")
            self._copy(day_organisations, _ORGANISATIONS.add_columns(meeting))
            self._copy(day_people, _PEOPLE.add_columns(meeting).order_by(members.c.id))

    def keep_quorum(self, meeting_id: int, rule: MeetingQuorum) -> None:
        """Stores the rule, unless the meeting already has one."""
        keeping = insert_or(day_quorums).values(
            meeting_id=meeting_id, quorum=write_quorum(rule.quorum), non_voters=sorted(rule.non_voters)
        )
        self._sql.execute(keeping.on_conflict_do_nothing())

    def find_quorum(self, meeting_id: int) -> MeetingQuorum | None:
        row = self._sql.execute(select(day_quorums).filter_by(meeting_id=meeting_id)).first()
        return MeetingQuorum(read_quorum(row.quorum), frozenset(row.non_voters)) if row else None

    def forget_quorum(self, meeting_id: int) -> None:
        self._sql.execute(delete(day_quorums).filter_by(meeting_id=meeting_id))

    def keep_owner(self, action_id: int) -> None:
        """Stores the owner of an action before it is handed over, if its meeting has ended."""
        owner = select(actions.c.id.label("action_id"), actions.c.member_id, actions.c.organisation_id)
        self._copy(day_owners, owner.join(meetings).where(actions.c.id == action_id, self._has_ended()))

    def forget_owner(self, action_id: int) -> None:
        """Makes the present owner of an action the one in the minutes."""
        self._sql.execute(delete(day_owners).filter_by(action_id=action_id))

    def forget(self, meeting_id: int) -> None:
        """Deletes the day of a coming meeting, which was stored while the clock was ahead."""
        own_actions = select(actions.c.id).filter_by(meeting_id=meeting_id)
        self._sql.execute(delete(day_owners).where(day_owners.c.action_id.in_(own_actions)))
        self._sql.execute(delete(day_organisations).filter_by(meeting_id=meeting_id))
        self._sql.execute(delete(day_people).filter_by(meeting_id=meeting_id))

    @remembered
    def list_organisations(self, meeting_id: int | None) -> Mapping[int, str]:
        """The names of the members by id, or of today's if no day is stored. A person's is empty."""
        kept = select(day_organisations).filter_by(meeting_id=meeting_id)
        rows = self._sql.execute(kept).all() or self._sql.execute(_ORGANISATIONS).all()
        return {row.organisation_id: row.name for row in rows}

    def list_people(self, meeting_id: int) -> Sequence[tuple[int, int | None, str | None]]:
        """Each person's id, organisation and role in the community, in one row per role.

        People whom the day does not know are listed as they are today.
        """
        kept = select(day_people.c.member_id, day_people.c.organisation_id, day_people.c.role)
        kept = kept.filter_by(meeting_id=meeting_id)
        others = _PEOPLE.where(members.c.id.not_in(kept.with_only_columns(day_people.c.member_id)))
        return self._list(tuple, kept.union_all(others))

    def list_actions(self, meeting_id: int) -> Sequence[ActionPoint]:
        """A meeting's actions with the owners that it chose. A correction counts, a hand-over does not."""
        kept = self._sql.execute(
            select(day_owners).join(actions).filter_by(meeting_id=meeting_id, withdrawn_at=None)
        )
        agreed = {action.id: action for action in Actions(self._sql).of_meeting(meeting_id)}
        for row in kept.all():
            owner = {"member_id": row.member_id or 0, "organisation_id": row.organisation_id}
            agreed[row.action_id] = replace(agreed[row.action_id], **owner)
        return [*agreed.values()]

    def _has_ended(self) -> ColumnElement[bool]:
        is_adjourned = meetings.c.adjourned_at.is_not(None) & (meetings.c.ends_at <= self._sql.now)
        return is_adjourned | (meetings.c.ends_at <= self._sql.now - MAX_OVERRUN)

    def _copy(self, table: Table, rows: Select[Any]) -> None:
        copying = insert_or(table).from_select(rows.selected_columns.keys(), rows)
        self._sql.execute(copying.on_conflict_do_nothing())
