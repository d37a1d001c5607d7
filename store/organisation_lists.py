"""Loads a list of organisations with their delegates, in a fixed number of statements."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime
from typing import Any

from sqlalchemy import bindparam, insert, select, update

from bot.domain.community import OrganisationRow
from bot.domain.people.delegations import Rank
from bot.domain.spelling import fold_text
from store.people import build_member_row
from store.schema.people import delegations, members, organisations
from store.statements.queries import insert_or
from store.statements.sql import Sql

Person = tuple[int, Rank, Mapping[str, str]]
"""Organisation, rank, and the person's fields in the list."""


def add_organisations(sql: Sql, rows: Sequence[OrganisationRow], language: str, zone: str) -> list[int]:
    values = [
        {
            "name": r.name,
            "folded": fold_text(r.name),
            "kind": r.kind,
            "votes": r.votes,
            "constituency": "",
            "class_word": r.class_word,
        }
        for r in rows
    ]
    adding = insert_or(organisations)
    listed = {name: adding.excluded[name] for name in ("name", "kind", "votes", "parent_id", "unlisted")}
    unlisted = organisations.c.unlisted.is_not(None)
    sql.execute(adding.on_conflict_do_update(index_elements=["folded"], set_=listed, where=unlisted), values)
    every = sql.execute(select(organisations.c.folded, organisations.c.id))
    ids = {row.folded: row.id for row in every}
    below = [{"own": ids[fold_text(r.name)], "above": ids[fold_text(r.parent)]} for r in rows if r.parent]
    if below:
        attach = update(organisations).where(organisations.c.id == bindparam("own"))
        sql.execute(attach.values(parent_id=bindparam("above")), below)
    added = [ids[fold_text(row.name)] for row in rows]
    if people := [
        person for own, row in zip(added, rows, strict=True) for person in _listed_people(own, row)
    ]:
        _add_people(sql, people, language, zone)
    return added


def _listed_people(organisation: int, row: OrganisationRow) -> Iterator[Person]:
    for rank, name, mail in (
        (Rank.DELEGATE, row.delegate, row.mail),
        (Rank.ALTERNATE, row.alternate, ""),
    ):
        if name:
            yield organisation, rank, {"name": name, "mail": mail, "language": row.language}


def build_listed_row(
    organisation: int | None, fields: Mapping[str, str], language: str, zone: str, at: datetime
) -> dict[str, Any]:
    """The row of a person on a list. No platform overwrites what the list says about them."""
    row = build_member_row(fields["name"], fields["language"] or language, zone, at, fields["mail"])
    own = ",".join(sorted(field for field, word in fields.items() if word))
    return {**row, "organisation_id": organisation, "own": own}


def _add_people(sql: Sql, people: Sequence[Person], language: str, zone: str) -> None:
    """Adds the people and their mandates."""
    values = [build_listed_row(own, fields, language, zone, sql.now) for own, _, fields in people]
    sql.execute(insert(members), values)
    first = min(organisation for organisation, *_ in people)
    added = select(members.c.id, members.c.organisation_id, members.c.folded)
    rows = sql.execute(added.where(members.c.organisation_id >= first))
    ids = {(row.organisation_id, row.folded): row.id for row in rows}
    mandates = [
        {
            "organisation_id": organisation,
            "member_id": ids[organisation, fold_text(fields["name"])],
            "rank": rank.value,
            "since": sql.now,
            "reference": "",
        }
        for organisation, rank, fields in people
    ]
    sql.execute(insert(delegations), mandates)
