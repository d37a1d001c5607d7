"""Merges two members who turn out to be the same person."""

from __future__ import annotations

from typing import Any

from sqlalchemy import delete, exists, select, update

from bot.domain.elections.candidates import Consent
from bot.domain.people.delegations import Rank
from bot.domain.people.people import Member, merge_profiles
from bot.domain.spelling import fold_text
from store.people import People, name_own_membership
from store.quick_polls import drop_counts
from store.schema.elections import candidates
from store.schema.groups import memberships
from store.schema.inventory import all_member_columns
from store.schema.people import (
    calendar_entries,
    claims,
    community_roles,
    delegations,
    feeds,
    identities,
    mailboxes,
    members,
    organisations,
)
from store.schema.votes import quick_answers
from store.statements.sql import Sql


def merge_members(sql: Sql, gone: int, kept: int) -> None:
    """Moves everything from `gone` to `kept`, without duplicates, and deletes `gone`."""
    was, becomes = People(sql).member(gone), People(sql).member(kept)
    listed = sql.execute(select(identities.c.id).where(identities.c.member_id == kept)).first() is None
    _drop_doubles(sql, gone, kept)
    _withdraw_doubles(sql, gone, kept)
    for column in all_member_columns():
        sql.execute(update(column.table).where(column == gone).values({column.name: kept}))
    _end_lower_rank(sql, kept)
    _inherit(sql, was, becomes, listed=listed)
    sql.execute(delete(members).where(members.c.id == gone))
    sql.execute(update(organisations).where(organisations.c.person_id == gone).values(person_id=kept))
    name_own_membership(sql, kept, People(sql).member(kept).name)


def _drop_doubles(sql: Sql, gone: int, kept: int) -> None:
    own_role = select(community_roles.c.role).where(community_roles.c.member_id == kept)
    sql.execute(
        delete(community_roles).where(
            community_roles.c.member_id == gone, community_roles.c.role.in_(own_role)
        )
    )
    for table in (claims, mailboxes, feeds):  # at most one row per member
        if sql.execute(select(table).filter_by(member_id=kept)).first():
            sql.execute(delete(table).filter_by(member_id=gone))
    mailed = select(calendar_entries.c.uid).where(calendar_entries.c.member_id == kept)
    sql.execute(delete(calendar_entries).filter_by(member_id=gone).where(calendar_entries.c.uid.in_(mailed)))
    drop_counts(sql, gone)
    answered = select(quick_answers.c.poll_id).where(quick_answers.c.member_id == kept)
    sql.execute(
        delete(quick_answers).where(quick_answers.c.member_id == gone, quick_answers.c.poll_id.in_(answered))
    )
    same = memberships.alias("same")
    held_by_both = exists().where(
        same.c.member_id == kept,
        same.c.group_id == memberships.c.group_id,
        same.c.role == memberships.c.role,
        same.c.until.is_(None),
    )
    sql.execute(
        update(memberships)
        .where(memberships.c.member_id == gone, memberships.c.until.is_(None), held_by_both)
        .values(until=sql.now)
    )


def _withdraw_doubles(sql: Sql, gone: int, kept: int) -> None:
    """Withdraws the second candidacy of a person in the same election."""
    same = candidates.alias("same")
    stands_twice = exists().where(same.c.member_id == kept, same.c.election_id == candidates.c.election_id)
    sql.execute(
        update(candidates)
        .where(candidates.c.member_id == gone, stands_twice)
        .values(consent=Consent.WITHDRAWN.value)
    )


def _end_lower_rank(sql: Sql, kept: int) -> None:
    """Ends mandates as alternate where the member is also the delegate."""
    higher = delegations.alias("higher")
    is_delegate = exists().where(
        higher.c.member_id == kept,
        higher.c.rank == Rank.DELEGATE.value,
        higher.c.organisation_id == delegations.c.organisation_id,
        higher.c.group_id.is_not_distinct_from(delegations.c.group_id),
        higher.c.until.is_(None),
    )
    sql.execute(
        update(delegations)
        .where(
            delegations.c.member_id == kept,
            delegations.c.rank == Rank.ALTERNATE.value,
            delegations.c.until.is_(None),
            is_delegate,
        )
        .values(until=sql.now)
    )


def _inherit(sql: Sql, gone: Member, kept: Member, *, listed: bool) -> None:
    """Copies profile fields that only the deleted member had."""
    values: dict[str, Any] = dict(merge_profiles(gone, kept, survivor_is_listed=listed))
    if own := gone.own & values.keys():
        values["own"] = ",".join(sorted(kept.own | own))
    for field, searched in (("name", "folded"), ("mail", "folded_mail")):
        if field in values:
            values[searched] = fold_text(values[field])
    if kept.organisation_id is None and gone.organisation_id is not None:
        values["organisation_id"] = gone.organisation_id
    if gone.has_stopped_mail:
        values["has_stopped_mail"] = True
    if kept.wants_invitations is None and gone.wants_invitations is not None:
        values["wants_invitations"] = gone.wants_invitations
    if values:
        sql.update(members, kept.id, **values)
