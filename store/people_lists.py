"""Supports the import of a list of people: reads all existing members at once, and adds new ones."""

from collections.abc import Mapping, Sequence
from functools import partial

from sqlalchemy import insert, select

from bot.domain.groups.memberships import Membership
from bot.domain.keys import split_key
from bot.domain.people.delegations import Rank
from bot.domain.people.people import Member
from store.organisation_lists import build_imported_member_row
from store.people import read_member, select_members
from store.schema.groups import memberships
from store.schema.people import delegations, members
from store.schema.record import events
from store.statements.queries import read_row
from store.statements.subject import Subject


class PeopleLists(Subject):
    def list_everybody(self) -> Sequence[Member]:
        return self._list(read_member, select_members().order_by(members.c.id))

    def list_memberships(self) -> Sequence[Membership]:
        """Returns the memberships of all groups, including those that have ended."""
        return self._list(partial(read_row, Membership), select(memberships))

    def map_plenary_holders(self) -> Mapping[tuple[int, Rank], Member]:
        """Returns the current delegates and alternates for the plenary, by (organisation id, rank)."""
        everybody = {member.id: member for member in self.list_everybody()}
        query = select(delegations.c.organisation_id, delegations.c.rank, delegations.c.member_id).where(
            delegations.c.until.is_(None), delegations.c.group_id.is_(None)
        )
        rows = self._sql.execute(query)
        return {(row.organisation_id, Rank(row.rank)): everybody[row.member_id] for row in rows}

    def list_departures(self) -> set[tuple[int, int]]:
        """Returns (member id, organisation id) for each member who has left an organisation.

        That includes a person who has ended their personal membership. The data comes from the event log.
        """
        query = select(events.c.subject, events.c.payload).where(events.c.kind == "left-organisation")
        rows = self._sql.execute(query)
        return {(int(split_key(row.subject)[1]), row.payload["organisation"]) for row in rows}

    def add_person(
        self, name: str, mail: str, language: str, organisation_id: int | None, defaults: tuple[str, str]
    ) -> int:
        """Adds a member without an account, and returns their id. `defaults` is (language, time zone)."""
        fields = {"name": name, "mail": mail, "language": language}
        row = build_imported_member_row(organisation_id, fields, *defaults, self._sql.now)
        member_id: int = self._sql.execute(_INSERT_MEMBER, row).scalar_one()
        return member_id


_INSERT_MEMBER = insert(members).returning(members.c.id)
