"""Loads a list of organisations with their delegates, in a fixed number of statements."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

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
            fields = {"name": name, "mail": mail, "language": row.language}
            yield organisation, rank, {field: word for field, word in fields.items() if word}


def _add_people(sql: Sql, people: Sequence[Person], language: str, zone: str) -> None:
    """Adds the people and their mandates. No platform overwrites what the list says about them."""
    values = [
        {
            **build_member_row(
                fields["name"], fields.get("language", language), zone, sql.now, fields.get("mail", "")
            ),
            "organisation_id": organisation,
            "own": ",".join(sorted(fields)),
        }
        for organisation, _, fields in people
    ]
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
