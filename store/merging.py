"""Merges two members who turn out to be the same person.

The duplicate is merged into the survivor. In a club, each of them also has a personal membership, which is a
row of `organisations`, and those two are merged as well.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any

from sqlalchemy import Column, ColumnElement, FromClause, delete, exists, false, select, update

from bot.domain.elections.candidates import Consent
from bot.domain.meetings.corrections import FactKind
from bot.domain.people.delegations import Rank
from bot.domain.people.hours import DEFAULT_HOURS
from bot.domain.people.organisations import UnlistedReason
from bot.domain.people.people import Member, merge_profiles
from bot.domain.spelling import fold_text
from bot.ports.timers import TimerKind
from store.attendance import keep_presences
from store.meeting_days import MeetingDays
from store.people import People, rename_personal_membership
from store.quick_polls import delete_poll_counts
from store.schema import metadata
from store.schema.elections import candidates, seconders
from store.schema.groups import (
    call_absences,
    call_presences,
    memberships,
    muted_calls,
    muted_news,
    seats,
    wishes,
)
from store.schema.inventory import list_all_member_columns
from store.schema.meetings import day_organisations, marks, minuted_facts
from store.schema.outgoing import timers
from store.schema.people import (
    calendar_entries,
    claims,
    community_roles,
    delegations,
    erasures,
    feeds,
    identities,
    mailboxes,
    members,
    name_reviews,
    organisations,
)
from store.schema.votes import muted_polls, quick_answers
from store.sign_ups import delete_older_registrations
from store.statements.sql import Sql


@dataclass(frozen=True, slots=True)
class OneRow:
    """A member or an organisation has at most one row of a table for each value of the columns `per`."""

    per: tuple[str, ...] = ()
    beats: Callable[[FromClause, FromClause], ColumnElement[bool]] = lambda _row, _other: false()
    """The SQL condition that the duplicate's row replaces the survivor's. By default it never does."""


ONE_ROW_RULES: Mapping[Column[Any], OneRow] = {
    calendar_entries.c.member_id: OneRow(("uid",)),
    call_absences.c.member_id: OneRow(("call_id", "starts_at")),
    call_presences.c.member_id: OneRow(("call_id",)),
    claims.c.member_id: OneRow(),
    community_roles.c.member_id: OneRow(("role",)),
    day_organisations.c.organisation_id: OneRow(("meeting_id",)),
    # An erasure that nobody has asked for is due to inactivity, and lapses when the person returns.
    erasures.c.member_id: OneRow(beats=lambda _row, other: other.c.asked_by.is_(None)),
    feeds.c.member_id: OneRow(),
    name_reviews.c.member_id: OneRow(),
    mailboxes.c.member_id: OneRow(),
    muted_calls.c.member_id: OneRow(("group_id",)),
    muted_news.c.member_id: OneRow(("group_id",)),
    muted_polls.c.member_id: OneRow(("schedule_id",)),
    quick_answers.c.member_id: OneRow(("poll_id",), lambda row, other: row.c.at > other.c.at),
    seconders.c.organisation_id: OneRow(("candidate_id",)),
    wishes.c.member_id: OneRow(("group_id",), lambda row, other: row.c.id > other.c.id),
}
"""Which row stays if both have one. A test checks that no unique key is forgotten."""

_CONSENT_PRECEDENCE = (Consent.WITHDRAWN, Consent.ASKED, Consent.DECLINED, Consent.ACCEPTED)
"""The weakest comes first."""


def merge_personal_memberships(sql: Sql, duplicate_id: int, survivor_id: int) -> None:
    """Moves everything from one personal membership to another. Both ids are those of organisations.

    The duplicate stays as an unlisted organisation with its delegations, because ballots and voter lists
    refer to it.
    """
    days = MeetingDays(sql)
    days.snapshot_ended_meetings()
    days.merge_non_voters(duplicate_id, survivor_id)
    keep_presences(sql, marks.c.organisation_id, duplicate_id, survivor_id)
    delete_older_registrations(sql, duplicate_id, survivor_id)
    for table in metadata.sorted_tables:
        if table not in (members, delegations):
            for column in table.columns:
                if column.references(organisations.c.id):
                    _move_rows(sql, column, duplicate_id, survivor_id)
    # The `detail` of an apology is its organisation. If it differed, the minutes would seem to be corrected.
    apologies = update(minuted_facts).filter_by(kind=FactKind.APOLOGY, detail=str(duplicate_id))
    sql.execute(apologies.values(detail=str(survivor_id)))
    merged_earlier = update(organisations).filter_by(merged_into_id=duplicate_id)
    sql.execute(merged_earlier.values(merged_into_id=survivor_id))
    sql.update(organisations, duplicate_id, unlisted=UnlistedReason.ENDED, merged_into_id=survivor_id)


def merge_members(sql: Sql, duplicate_id: int, survivor_id: int) -> None:
    """Moves everything from the duplicate to the surviving member, and deletes the duplicate."""
    duplicate = People(sql).member(duplicate_id)
    survivor = People(sql).member(survivor_id)
    # Here, “listed” means that the survivor has no account, and so has their profile from an imported list.
    survivor_accounts = select(identities.c.id).where(identities.c.member_id == survivor_id)
    survivor_is_listed = sql.execute(survivor_accounts).first() is None
    # Deleting an answer would make a poll's running counts wrong. Without them, the answers are counted.
    delete_poll_counts(sql, duplicate_id)
    keep_presences(sql, marks.c.member_id, duplicate_id, survivor_id)
    _end_second_memberships(sql, duplicate_id, survivor_id)
    _merge_candidacies(sql, duplicate_id, survivor_id)
    for column in list_all_member_columns():
        _move_rows(sql, column, duplicate_id, survivor_id)
    planned_absences = update(timers).filter_by(kind=TimerKind.ABSENCE_BEGINS, subject_id=duplicate_id)
    sql.execute(planned_absences.values(subject_id=survivor_id))
    sql.execute(
        update(seats).filter_by(holder_id=survivor_id, stand_in_id=survivor_id).values(stand_in_id=None)
    )
    _end_alternate_delegations(sql, survivor_id)
    _inherit_profile(sql, duplicate, survivor, survivor_is_listed=survivor_is_listed)
    _inherit_settings(sql, duplicate, survivor)
    sql.execute(delete(members).where(members.c.id == duplicate_id))
    # In a community of people, each person also has a row in `organisations`: their personal membership.
    sql.execute(
        update(organisations).where(organisations.c.person_id == duplicate_id).values(person_id=survivor_id)
    )
    rename_personal_membership(sql, survivor_id, People(sql).member(survivor_id).name)


def _move_rows(sql: Sql, column: Column[Any], duplicate_id: int, survivor_id: int) -> None:
    """Replaces the duplicate's id in a column. Of two rows that would conflict, it first deletes one."""
    table = column.table
    if rule := ONE_ROW_RULES.get(column):
        other = table.alias("other")
        has_other = exists().where(*(other.c[name] == table.c[name] for name in rule.per))
        is_beaten = has_other.where(other.c[column.name] == duplicate_id, rule.beats(other, table))
        sql.execute(delete(table).where(column == survivor_id, is_beaten))
        is_second = has_other.where(other.c[column.name] == survivor_id)
        sql.execute(delete(table).where(column == duplicate_id, is_second))
    sql.execute(update(table).where(column == duplicate_id).values({column.name: survivor_id}))


def _end_second_memberships(sql: Sql, duplicate_id: int, survivor_id: int) -> None:
    """Ends the later membership where both have the same role in a group.

    The earlier one stays, because a newcomer to a group may have to wait before they can vote.
    """
    current = select(memberships).where(
        memberships.c.member_id.in_((duplicate_id, survivor_id)), memberships.c.until.is_(None)
    )
    first_ids: dict[tuple[int, str], int] = {}
    for row in sql.execute(current.order_by(memberships.c.since, memberships.c.id)).all():
        if first_ids.setdefault((row.group_id, row.role), row.id) != row.id:
            sql.update(memberships, row.id, until=sql.now)


def _merge_candidacies(sql: Sql, duplicate_id: int, survivor_id: int) -> None:
    """Keeps one candidacy in each election, the one that has got furthest, and withdraws the other.

    The remaining one gets the other's seconders, and its statement if it has none.
    """
    rows = sql.execute(select(candidates).where(candidates.c.member_id.in_((duplicate_id, survivor_id))))
    furthest_first = sorted(
        rows,
        key=lambda row: (
            bool(row.seat),
            _CONSENT_PRECEDENCE.index(row.consent),
            bool(row.key),
            row.member_id == survivor_id,
        ),
        reverse=True,
    )
    kept_by_election: dict[int, Any] = {}
    for row in furthest_first:
        kept = kept_by_election.setdefault(row.election_id, row)
        if kept is row:
            continue
        sql.update(candidates, row.id, consent=Consent.WITHDRAWN)
        if row.statement and not kept.statement:
            sql.update(candidates, kept.id, statement=row.statement)
        for seconder in sql.execute(select(seconders).filter_by(candidate_id=row.id)).mappings().all():
            sql.insert_if_new(seconders, **{**seconder, "candidate_id": kept.id})


def _end_alternate_delegations(sql: Sql, survivor_id: int) -> None:
    """Ends the member's appointments as alternate where they are also the delegate."""
    higher = delegations.alias("higher")
    is_delegate = exists().where(
        higher.c.member_id == survivor_id,
        higher.c.rank == Rank.DELEGATE.value,
        higher.c.organisation_id == delegations.c.organisation_id,
        higher.c.group_id.is_not_distinct_from(delegations.c.group_id),
        higher.c.until.is_(None),
    )
    sql.execute(
        update(delegations)
        .where(
            delegations.c.member_id == survivor_id,
            delegations.c.rank == Rank.ALTERNATE.value,
            delegations.c.until.is_(None),
            is_delegate,
        )
        .values(until=sql.now)
    )


def _inherit_profile(sql: Sql, duplicate: Member, survivor: Member, *, survivor_is_listed: bool) -> None:
    """Copies the duplicate's profile fields that the survivor lacks.

    It also copies those that the survivor has from a weaker source.

    A value that was set by hand beats one from an account, and that beats one from an imported list.
    """
    values: dict[str, Any] = dict(merge_profiles(duplicate, survivor, survivor_is_listed=survivor_is_listed))
    # `own` names the fields that were set by hand, which no platform may overwrite.
    if set_by_hand := duplicate.own & values.keys():
        values["own"] = ",".join(sorted(survivor.own | set_by_hand))
    # The folded columns hold the same values without case and accents, for searching.
    for field, folded_column in (("name", "folded"), ("mail", "folded_mail")):
        if field in values:
            values[folded_column] = fold_text(values[field])
    if survivor.organisation_id is None and duplicate.organisation_id is not None:
        values["organisation_id"] = duplicate.organisation_id
    if values:
        sql.update(members, survivor.id, **values)


def _inherit_settings(sql: Sql, duplicate: Member, survivor: Member) -> None:
    """Copies the duplicate's choices about messages, unless the survivor has made their own."""
    values: dict[str, Any] = {}
    if duplicate.has_stopped_mail:
        values["has_stopped_mail"] = True
    if survivor.wants_invitations is None and duplicate.wants_invitations is not None:
        values["wants_invitations"] = duplicate.wants_invitations
    if duplicate.wants_fewer:
        values["wants_fewer"] = True
    for field in ("away_until", "snoozed_until"):
        if ends := [end for member in (duplicate, survivor) if (end := getattr(member, field))]:
            values[field] = max(ends)
    if survivor.hours == DEFAULT_HOURS != duplicate.hours:
        People(sql).set_hours(survivor.id, duplicate.hours)
    if values:
        sql.update(members, survivor.id, **values)
