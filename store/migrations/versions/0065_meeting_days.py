"""Stores how things were when a meeting ended. For earlier meetings, the log tells what has changed since.

A meeting that has ended after the log's last event is left to the running product, as nothing has changed.
"""

from __future__ import annotations

import json
from collections.abc import Sequence
from typing import Any

import sqlalchemy as sa
from alembic import op

revision = "0065"
down_revision = "0064"

big = sa.BigInteger().with_variant(sa.Integer, "sqlite")

ENDED = """
SELECT * FROM (SELECT id, coalesce(adjourned_at, ends_at + 3600000000) AS at FROM meetings) AS ends
WHERE at <= (SELECT max(at) FROM events)
"""
EVENTS = """
SELECT at, kind, subject, payload FROM events WHERE payload <> '{}' AND kind IN (
    'organisation-added', 'enrolled', 'organisation-ended', 'left-organisation',
    'action-given', 'action-reassigned', 'action-owner-corrected'
) ORDER BY id
"""
PEOPLE = """
SELECT id, organisation_id, added_at, role FROM members LEFT JOIN community_roles ON member_id = id
"""


def upgrade() -> None:
    day_organisations = op.create_table(
        "day_organisations",
        sa.Column("meeting_id", big, sa.ForeignKey("meetings.id"), primary_key=True),
        sa.Column("organisation_id", big, sa.ForeignKey("organisations.id"), primary_key=True),
        sa.Column("name", sa.Text, nullable=False),
        sqlite_strict=True,
        sqlite_with_rowid=False,
    )
    day_people = op.create_table(
        "day_people",
        sa.Column("id", big, primary_key=True),
        sa.Column("meeting_id", big, sa.ForeignKey("meetings.id"), nullable=False, index=True),
        sa.Column("member_id", big, sa.ForeignKey("members.id"), nullable=False, index=True),
        sa.Column("organisation_id", big, sa.ForeignKey("organisations.id")),
        sa.Column("role", sa.Text),
        sqlite_strict=True,
    )
    day_owners = op.create_table(
        "day_owners",
        sa.Column("action_id", big, sa.ForeignKey("actions.id"), primary_key=True, autoincrement=False),
        sa.Column("member_id", big, sa.ForeignKey("members.id")),
        sa.Column("organisation_id", big, sa.ForeignKey("organisations.id")),
        sqlite_strict=True,
    )
    past = Past()
    for meeting_id, end in read(ENDED):
        for table, rows in (
            (day_organisations, past.list_organisations(meeting_id, end)),
            (day_people, past.list_people(meeting_id, end)),
            (day_owners, past.list_owners(meeting_id, end)),
        ):
            if rows:
                op.get_bind().execute(table.insert(), rows)


def read(query: str) -> Sequence[Any]:
    return op.get_bind().execute(sa.text(query)).all()


class Past:
    def __init__(self) -> None:
        self.organisations = {one.id: one for one in read("SELECT * FROM organisations")}
        self.people = read(PEOPLE)
        self.homes = {person.id: person.organisation_id for person in self.people}
        self.actions = read("SELECT id, meeting_id FROM actions")
        self.events = read(EVENTS)
        self.by_subject: dict[str, list[Any]] = {}
        for event in self.events:
            self.by_subject.setdefault(event.subject, []).append(event)

    def list_organisations(self, meeting_id: int, end: int) -> list[dict[str, object]]:
        listed = {one for one in self.organisations.values() if one.unlisted is None}
        for event in reversed(self.events):
            one = self.organisations.get(json.loads(event.payload).get("organisation"))
            if one is None or event.at < end:
                continue
            if event.kind in ("organisation-added", "enrolled"):
                listed.discard(one)
            elif event.kind == "organisation-ended" or (event.kind == "left-organisation" and one.person_id):
                listed.add(one)
        return [
            {"meeting_id": meeting_id, "organisation_id": one.id, "name": "" if one.person_id else one.name}
            for one in listed
        ]

    def list_people(self, meeting_id: int, end: int) -> list[dict[str, object]]:
        return [
            {
                "meeting_id": meeting_id,
                "member_id": person.id,
                "organisation_id": self.find_home(person.id, end),
                "role": person.role,
            }
            for person in self.people
            if person.added_at <= end
        ]

    def list_owners(self, meeting_id: int, end: int) -> list[dict[str, object]]:
        owners: list[dict[str, object]] = []
        for action in (action for action in self.actions if action.meeting_id == meeting_id):
            events = self.by_subject.get(f"action:{action.id}", [])
            agreed = [event for event in events if event.kind != "action-reassigned" or event.at <= end]
            if not agreed or agreed[-1] is events[-1]:
                continue
            facts = json.loads(agreed[-1].payload)
            member_id = facts["member"] if facts["member"] in self.homes else None
            home = facts.get("organisation", self.find_home(member_id, agreed[-1].at))
            owners.append({"action_id": action.id, "member_id": member_id, "organisation_id": home or None})
        return owners

    def find_home(self, member_id: int | None, at: int) -> int | None:
        """The organisation that a member had at an instant."""
        events = self.by_subject.get(f"member:{member_id}", [])
        left = (event for event in events if event.kind == "left-organisation" and event.at >= at)
        return next((json.loads(event.payload)["organisation"] for event in left), self.homes.get(member_id))
