"""The list of organisations and their people, read one part at a time."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from sqlalchemy import ColumnElement, exists, func, or_, select

from bot.domain.people.organisations import Organisation
from bot.domain.people.people import Member
from store.organisations import read_organisation
from store.people import read_member, select_members
from store.schema.groups import memberships
from store.schema.people import members, organisations
from store.statements.subject import Subject

_IS_LISTED = organisations.c.unlisted.is_(None)


class Directory(Subject):
    def count_organisations(self) -> int:
        query = select(func.count()).select_from(organisations).where(_IS_LISTED)
        return self._sql.execute(query).scalar() or 0

    def count_people(self) -> int:
        joined = members.join(organisations, members.c.organisation_id == organisations.c.id)
        return self._sql.execute(select(func.count()).select_from(joined).where(_IS_LISTED)).scalar() or 0

    def list_organisations(
        self, limit: int, skip: int, words: Collection[str] = ()
    ) -> Sequence[Organisation]:
        """Members of the community by name. Folded words leave out those that they cannot find."""
        person = members.alias("person")
        name = func.coalesce(person.c.folded, organisations.c.folded)
        order = name.collate("C") if self._sql.is_postgres else name
        query = select(organisations).outerjoin(person, person.c.id == organisations.c.person_id)
        query = query.where(_IS_LISTED, *map(_may_have, words))
        query = query.order_by(order, organisations.c.id)
        return self._list(read_organisation, query.limit(limit).offset(skip))

    def list_people(self, organisation_ids: Collection[int]) -> Sequence[Member]:
        query = select_members().where(members.c.organisation_id.in_(organisation_ids))
        return self._list(read_member, query.order_by(members.c.id))

    def find_groups(self, organisation_ids: Collection[int]) -> set[tuple[int, int]]:
        """The ids of each organisation and of a group in which it has somebody."""
        query = select(memberships.c.organisation_id, memberships.c.group_id).distinct()
        held = query.where(memberships.c.organisation_id.in_(organisation_ids), memberships.c.until.is_(None))
        return {(row.organisation_id, row.group_id) for row in self._sql.execute(held)}


def _may_have(word: str) -> ColumnElement[bool]:
    """Former names are not stored folded, so the caller compares those."""
    is_named = or_(
        *(text.contains(word, autoescape=True) for text in (members.c.folded, members.c.folded_mail))
    )
    return or_(
        organisations.c.folded.contains(word, autoescape=True),
        organisations.c.former_names != "",
        organisations.c.name.contains(word, autoescape=True),
        exists().where(members.c.organisation_id == organisations.c.id, is_named),
    )
