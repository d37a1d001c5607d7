"""Erases members: their names disappear from every table, and what they did for others stays."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from itertools import islice
from typing import Any

from sqlalchemy import (
    Column,
    ColumnElement,
    Table,
    Text,
    delete,
    exists,
    false,
    or_,
    select,
    type_coerce,
    update,
)

from bot.domain.elections.elections import Consent
from bot.domain.people.people import Member, Rank, merge_profiles
from bot.domain.spelling import fold_text
from bot.domain.votes.rule import Rule, read_rule
from bot.ports.people import Mention
from store.accounts import member_of, with_roles
from store.quick_polls import drop_counts
from store.rules import replace_rule
from store.schema import metadata
from store.schema.groups import memberships
from store.schema.inventory import HOLDINGS, all_member_columns, member_columns
from store.schema.people import (
    claims,
    community_roles,
    conversations,
    delegations,
    erasures,
    feeds,
    identities,
    mailboxes,
    members,
)
from store.schema.record import codes, events, quotes, requests
from store.schema.votes import candidates, quick_answers, votes
from store.statements.sql import Sql

FOLDED = frozenset({"folded", "folded_mail", "words"})
"""Columns with text in lower case and without accents."""
OWN = frozenset({members, identities, conversations, mailboxes})
"""Tables that hold a member's own names."""
NOBODYS = "forgotten-"
"""Prefix of the number that replaces the platform's id of an account or conversation."""


def find_mentions(sql: Sql, member_id: int, limit: int) -> Sequence[Mention]:
    return list(islice(_mentions(sql, _names(sql, member_id)), limit))


def _mentions(sql: Sql, names: Sequence[str]) -> Iterator[Mention]:
    for table in metadata.sorted_tables:
        for column in () if table in OWN else _texts(table):
            keys = list(table.primary_key.columns)
            written = _name_pattern(column, names)
            for row in sql.execute(
                select(*keys, type_coerce(column, Text)).where(_contains_name(column, names))
            ):
                if written.search(row[-1]):
                    yield Mention(table.name, column.name, tuple(row[:-1]))


def replace_name(sql: Sql, member_id: int, mentions: Sequence[Mention], called: str) -> tuple[int, ...]:
    """Replaces a member's name by `called`; returns the numbers of erased log entries."""
    names, gone = _names(sql, member_id), []
    for mention in mentions:
        table = metadata.tables[mention.table]
        column = table.c[mention.column]
        this = [key == value for key, value in zip(table.primary_key.columns, mention.key, strict=True)]
        if table is events and (entry := _erase_entry(sql, this)) is not None:
            gone.append(entry)
            continue
        if table is quotes:  # a changed text would not match the digest in the log
            sql.execute(delete(quotes).where(*this))
            continue
        text = sql.execute(select(type_coerce(column, Text)).where(*this)).scalar() or ""
        instead = fold_text(called) if column.name in FOLDED else called
        if column is votes.c.rule:
            replace_rule(
                sql,
                int(mention.key[0]),
                _rule_without_name(read_rule(text), _name_pattern(column, names), called),
            )
            continue
        becomes = _name_pattern(column, names).sub(instead, text)
        sql.execute(update(table).where(*this).values({column.name: type_coerce(becomes, Text)}))
    return tuple(gone)


def _rule_without_name(rule: Rule, written: re.Pattern[str], called: str) -> Rule:
    """A rule without the name. A veiled name disappears with its salt, so the rule's code stays the same."""
    for veil in rule.veils:
        names = rule.names_under(veil.over)
        if any(written.search(name) for _, name in names):
            instead = tuple((language, written.sub(called, name)) for language, name in names)
            rule = rule.without_name(veil.over, instead)
    return read_rule(written.sub(called, rule.to_json()))


def _erase_entry(sql: Sql, this: Sequence[ColumnElement[bool]]) -> int | None:
    """Erases a log entry. Its hash is in the tree, so the text cannot be changed."""
    numbered = update(events).where(*this, events.c.number.is_not(None))
    gone: int | None = sql.execute(
        numbered.values(payload={}, canonical=None).returning(events.c.number)
    ).scalar()
    return gone


def erase_member(sql: Sql, member_id: int, called: str) -> None:
    """Deletes a member's own data. The member and account rows stay without names, because ballots refer to
    them.
    """
    accounts = select(identities.c.id).where(identities.c.member_id == member_id)
    for account in sql.execute(accounts).scalars().all():
        sql.execute(delete(requests).where(requests.c.id.startswith(f"{account}:")))
    told = type_coerce(codes.c.payload, Text)
    sql.execute(delete(codes).where(or_(*(told.contains(f'"member":{member_id}{end}') for end in ",}"))))
    drop_counts(sql, member_id)
    for table in reversed(metadata.sorted_tables):
        holding = HOLDINGS[table.name]
        if holding.goes and member_columns(table):
            sql.execute(delete(table).where(or_(*(column == member_id for column in member_columns(table)))))
        if own := holding.own.split():
            theirs = update(table).where(table.c.member_id == member_id)
            sql.execute(theirs.values(dict.fromkeys(own, "")))
    _clear_names(sql, member_id, called)
    sql.execute(update(erasures).where(erasures.c.member_id == member_id).values(done_at=sql.now))


def _clear_names(sql: Sql, member_id: int, called: str) -> None:
    sql.update(
        members,
        member_id,
        name=called,
        folded=fold_text(called),
        mail="",
        folded_mail="",
        organisation_id=None,
        zone="UTC",
        away_until=None,
        snoozed_until=None,
        weekends=None,
        own=None,
        wants_fewer=None,
    )
    places = select(identities.c.conversation_id).where(identities.c.member_id == member_id)
    nobodys = {"reference": "", "zone": "UTC", "parked": "forgotten"}
    sql.execute(
        update(conversations)
        .where(conversations.c.id.in_(places), conversations.c.personal == 1)
        .values(external=NOBODYS + conversations.c.id.cast(Text), **nobodys)
    )
    unknown = {"name": None, "mail": None, "zone": "", "locale": "", "unreachable": "closed"}
    sql.execute(
        update(identities)
        .where(identities.c.member_id == member_id)
        .values(external=NOBODYS + identities.c.id.cast(Text), **unknown)
    )


def _names(sql: Sql, member_id: int) -> tuple[str, ...]:
    """All names and addresses that identify only this member, longest first; never a first name alone."""
    member = sql.execute(select(members).where(members.c.id == member_id)).one()
    accounts = sql.execute(select(identities).where(identities.c.member_id == member_id)).all()
    box = sql.execute(select(mailboxes).where(mailboxes.c.member_id == member_id)).first()
    others = {*sql.execute(select(members.c.folded).where(members.c.id != member_id)).scalars()}
    called = {member.name, *(account.name for account in accounts)} - {None, ""}
    names = {name for name in called if " " in name.strip() and fold_text(name) not in others}
    names |= {
        member.mail,
        *(account.mail for account in accounts),
        *((box.address, box.asked) if box else ()),
    }
    names |= {account.external for account in accounts if not account.external.startswith(NOBODYS)}
    return tuple(sorted(names - {None, ""}, key=len, reverse=True))


def _contains_name(column: Column[Any], names: Sequence[str]) -> ColumnElement[bool]:
    text = type_coerce(column, Text)
    return or_(false(), *(text.icontains(name, autoescape=True) for name in _as_stored(column, names)))


def _name_pattern(column: Column[Any], names: Sequence[str]) -> re.Pattern[str]:
    """Matches names only as whole words."""
    either = "|".join(map(re.escape, _as_stored(column, names)))
    return re.compile(rf"(?<!\w)(?:{either})(?!\w)" if either else r"(?!)", re.IGNORECASE)


def _as_stored(column: Column[Any], names: Sequence[str]) -> list[str]:
    return [fold_text(name) for name in names] if column.name in FOLDED else list(names)


def _texts(table: Table) -> Iterator[Column[Any]]:
    holding = HOLDINGS[table.name]
    return (table.c[name] for name in (*holding.own.split(), *holding.words.split()))


def merge_members(sql: Sql, gone: int, kept: int) -> None:
    """Moves everything from `gone` to `kept`, without duplicates, and deletes `gone`."""
    was, becomes = _read_member(sql, gone), _read_member(sql, kept)
    listed = sql.execute(select(identities.c.id).where(identities.c.member_id == kept)).first() is None
    _drop_doubles(sql, gone, kept)
    _withdraw_doubles(sql, gone, kept)
    for column in all_member_columns():
        sql.execute(update(column.table).where(column == gone).values({column.name: kept}))
    _end_lower_rank(sql, kept)
    _inherit(sql, was, becomes, listed=listed)
    sql.execute(delete(members).where(members.c.id == gone))


def _drop_doubles(sql: Sql, gone: int, kept: int) -> None:
    own_role = select(community_roles.c.role).where(community_roles.c.member_id == kept)
    sql.execute(
        delete(community_roles).where(
            community_roles.c.member_id == gone, community_roles.c.role.in_(own_role)
        )
    )
    if sql.execute(select(claims.c.id).where(claims.c.member_id == kept)).first():
        sql.execute(delete(claims).where(claims.c.member_id == gone))
    if sql.execute(select(mailboxes.c.member_id).where(mailboxes.c.member_id == kept)).first():
        sql.execute(delete(mailboxes).where(mailboxes.c.member_id == gone))
    if sql.execute(select(feeds.c.since).where(feeds.c.member_id == kept)).first():
        sql.execute(delete(feeds).where(feeds.c.member_id == gone))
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
    values: dict[str, Any] = dict(merge_profiles(gone, kept, listed=listed))
    if own := gone.own & values.keys():
        values["own"] = ",".join(sorted(kept.own | own))
    for field, searched in (("name", "folded"), ("mail", "folded_mail")):
        if field in values:
            values[searched] = fold_text(values[field])
    if kept.organisation_id is None and gone.organisation_id is not None:
        values["organisation_id"] = gone.organisation_id
    if values:
        sql.update(members, kept.id, **values)


def _read_member(sql: Sql, member_id: int) -> Member:
    return member_of(sql.execute(with_roles().where(members.c.id == member_id)).one())
