"""Snapshots of how things were on the day of a meeting, so that later changes do not alter its minutes.

This is `tx.days`. It stores three things:

- The member organisations and the people when the meeting ended.
- The quorum rule when it began.
- The “minuted owner” of an action item, whom the minutes name although the item was handed over afterwards.
"""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from sqlalchemy import ColumnElement, Select, Table, case, delete, exists, literal, select, update

from bot.domain.meetings.actions import ActionPoint
from bot.domain.meetings.meeting_progress import MAX_OVERRUN
from bot.domain.meetings.proxies import ProxyRule
from bot.domain.votes.quorum import MeetingQuorum
from bot.domain.votes.rule import read_quorum, write_quorum
from store.actions import Actions
from store.schema.meetings import actions, day_organisations, day_owners, day_people, day_quorums, meetings
from store.schema.people import community_roles, members, organisations
from store.schema.types import Id
from store.statements.queries import insert_into
from store.statements.subject import Subject, cached_read

_CURRENT_ORGANISATIONS = select(
    organisations.c.id.label("organisation_id"),
    case((organisations.c.person_id.is_(None), organisations.c.name), else_="").label("name"),
).where(organisations.c.unlisted.is_(None))
_CURRENT_PEOPLE = select(
    members.c.id.label("member_id"), members.c.organisation_id, community_roles.c.role
).outerjoin(community_roles)


class MeetingDays(Subject):
    def snapshot_ended_meetings(self) -> None:
        """Stores the current organisations and people for each meeting that has ended and has no snapshot.

        A timer calls it. So does each change of the member list, because an operator can import one while
        Plenary is down.
        """
        has_snapshot = exists().where(day_people.c.meeting_id == meetings.c.id)
        query = select(meetings.c.id).where(self._has_ended(), ~has_snapshot)
        for meeting_id in self._sql.execute(query).scalars().all():
            meeting = literal(meeting_id, Id).label("meeting_id")
            self._copy(day_organisations, _CURRENT_ORGANISATIONS.add_columns(meeting))
            self._copy(day_people, _CURRENT_PEOPLE.add_columns(meeting).order_by(members.c.id))

    def save_quorum(self, meeting_id: int, rule: MeetingQuorum) -> None:
        """Stores the quorum rule, unless the meeting already has one."""
        statement = insert_into(day_quorums).values(
            meeting_id=meeting_id,
            quorum=write_quorum(rule.quorum),
            non_voters=sorted(rule.non_voters),
            proxies_per_holder=rule.proxies.per_holder,
            counts_represented=rule.proxies.counts_for_quorum,
        )
        self._sql.execute(statement.on_conflict_do_nothing())

    def find_quorum(self, meeting_id: int) -> MeetingQuorum | None:
        row = self._sql.execute(select(day_quorums).filter_by(meeting_id=meeting_id)).first()
        if row is None:
            return None
        proxies = ProxyRule(row.proxies_per_holder, row.counts_represented)
        return MeetingQuorum(read_quorum(row.quorum), frozenset(row.non_voters), proxies)

    def merge_non_voters(self, duplicate_id: int, survivor_id: int) -> None:
        """Lets a personal membership count for each past quorum for which it or its duplicate counted."""
        both_ids = {duplicate_id, survivor_id}
        for row in self._sql.execute(select(day_quorums)).all():
            if both_ids.isdisjoint(row.non_voters):
                continue
            voter_ids = both_ids.intersection(self.list_organisations(row.meeting_id)) - {*row.non_voters}
            non_voters = {*row.non_voters} - both_ids | (set() if voter_ids else {survivor_id})
            quorum = update(day_quorums).filter_by(meeting_id=row.meeting_id)
            self._sql.execute(quorum.values(non_voters=sorted(non_voters)))

    def delete_quorum(self, meeting_id: int) -> None:
        self._sql.execute(delete(day_quorums).filter_by(meeting_id=meeting_id))

    def save_minuted_owner(self, action_id: int) -> None:
        """Stores the owner of an action item before it is handed over, if its meeting has ended.

        The minutes then continue to name that owner.
        """
        owner = select(actions.c.id.label("action_id"), actions.c.member_id, actions.c.organisation_id)
        self._copy(day_owners, owner.join(meetings).where(actions.c.id == action_id, self._has_ended()))

    def reset_minuted_owner(self, action_id: int) -> None:
        """Makes the minutes name the current owner of an action item."""
        self._sql.execute(delete(day_owners).filter_by(action_id=action_id))

    def delete_snapshot(self, meeting_id: int) -> None:
        """Deletes the snapshot of an upcoming meeting.

        Such a snapshot was taken by mistake while the clock was ahead.
        """
        own_actions = select(actions.c.id).filter_by(meeting_id=meeting_id)
        self._sql.execute(delete(day_owners).where(day_owners.c.action_id.in_(own_actions)))
        self._sql.execute(delete(day_organisations).filter_by(meeting_id=meeting_id))
        self._sql.execute(delete(day_people).filter_by(meeting_id=meeting_id))

    @cached_read
    def list_organisations(self, meeting_id: int | None) -> Mapping[int, str]:
        """Returns the names of the member organisations by id: from the snapshot, or as of today without one.

        The name is empty for a person who is a member in their own name.
        """
        snapshot = select(day_organisations).filter_by(meeting_id=meeting_id)
        rows = self._sql.execute(snapshot).all() or self._sql.execute(_CURRENT_ORGANISATIONS).all()
        return {row.organisation_id: row.name for row in rows}

    def list_people(self, meeting_id: int) -> Sequence[tuple[int, int | None, str | None]]:
        """Returns (member id, organisation id, community role) for each person, with one row per role.

        People who are not in the snapshot are listed as they are today.
        """
        snapshot = select(day_people.c.member_id, day_people.c.organisation_id, day_people.c.role)
        snapshot = snapshot.filter_by(meeting_id=meeting_id)
        others = _CURRENT_PEOPLE.where(
            members.c.id.not_in(snapshot.with_only_columns(day_people.c.member_id))
        )
        return self._list(tuple, snapshot.union_all(others))

    def list_actions(self, meeting_id: int) -> Sequence[ActionPoint]:
        """Returns a meeting's action items with the owners that its minutes name.

        A correction changes that owner, but a later hand-over does not.
        """
        minuted_owners = self._sql.execute(
            select(day_owners).join(actions).filter_by(meeting_id=meeting_id, withdrawn_at=None)
        )
        actions_by_id = {action.id: action for action in Actions(self._sql).of_meeting(meeting_id)}
        for row in minuted_owners.all():
            # `member_id` is NULL if an earlier release merged that member into another.
            owner = {"member_id": row.member_id or 0, "organisation_id": row.organisation_id}
            actions_by_id[row.action_id] = replace(actions_by_id[row.action_id], **owner)
        return [*actions_by_id.values()]

    def _has_ended(self) -> ColumnElement[bool]:
        """Returns the SQL condition that a meeting is over.

        An adjourned meeting is over at `ends_at`. Any other may still be running, so it is only over
        `MAX_OVERRUN` later.
        """
        is_adjourned = meetings.c.adjourned_at.is_not(None) & (meetings.c.ends_at <= self._sql.now)
        return is_adjourned | (meetings.c.ends_at <= self._sql.now - MAX_OVERRUN)

    def _copy(self, table: Table, rows: Select[Any]) -> None:
        """Inserts the rows of a query into a table, skipping those that it already has."""
        statement = insert_into(table).from_select(rows.selected_columns.keys(), rows)
        self._sql.execute(statement.on_conflict_do_nothing())
