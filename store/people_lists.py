"""What loading a list of people needs to know about everybody at once, and adding them."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial

from sqlalchemy import insert, select

from bot.domain.groups.memberships import Membership
from bot.domain.keys import split_key
from bot.domain.people.people import Member
from store.organisation_lists import build_listed_row
from store.people import read_member, select_members
from store.schema.groups import memberships
from store.schema.people import members
from store.schema.record import events
from store.statements.queries import read_row
from store.statements.subject import Subject


class PeopleLists(Subject):
    def list_everybody(self) -> Sequence[Member]:
        return self._list(read_member, select_members().order_by(members.c.id))

    def list_memberships(self) -> Sequence[Membership]:
        """The memberships in all groups, also those that have ended."""
        return self._list(partial(read_row, Membership), select(memberships))

    def list_departures(self) -> set[tuple[int, int]]:
        """Each member who has left an organisation or their own membership, with its id."""
        left = select(events.c.subject, events.c.payload).where(events.c.kind == "left-organisation")
        rows = self._sql.execute(left)
        return {(int(split_key(row.subject)[1]), row.payload["organisation"]) for row in rows}

    def add_person(
        self, name: str, mail: str, language: str, organisation_id: int | None, defaults: tuple[str, str]
    ) -> int:
        """Adds somebody without an account, and returns their id. `defaults` are a language and a zone."""
        fields = {"name": name, "mail": mail, "language": language}
        row = build_listed_row(organisation_id, fields, *defaults, self._sql.now)
        added: int = self._sql.execute(_ADD, row).scalar_one()
        return added


_ADD = insert(members).returning(members.c.id)
