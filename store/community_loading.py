"""Loads a community's file: adds, renames and deletes its groups and seats."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from sqlalchemy import ColumnElement, Table, delete, exists, or_, select, update

from bot.domain.community import (
    Community,
    CommunityFileRefused,
    EntryChanges,
    GroupEntry,
    GroupKind,
    KnownEntry,
    Names,
    compare_entries,
)
from bot.domain.groups.groups import FINAL_GROUP_STATES
from bot.domain.meetings.agenda import ItemState
from bot.domain.spelling import fold_text
from bot.ports.timers import TimerKind
from store.groups import CHANGES, ENTRY, entry_to_json, read_changes, read_entry
from store.mandates import Mandates
from store.schema import metadata
from store.schema.groups import (
    group_steps,
    groups,
    mandate_drafts,
    mandates,
    memberships,
    proposals,
    seats,
    updates,
)
from store.schema.meetings import agenda_items, meetings, registrations
from store.schema.outgoing import timers
from store.schema.people import organisations
from store.schema.votes import votes
from store.statements.sql import Sql
from store.vote_rules import store_chosen_closes

_IS_ORGANISATION = organisations.c.person_id.is_(None)
_MADE_BY_PEOPLE: dict[str, ColumnElement[bool]] = {
    "mandates": mandates.c.version > 1,
    "group_steps": group_steps.c.member_id.is_not(None),
    "agenda_items": or_(
        agenda_items.c.title != "",
        agenda_items.c.state != ItemState.PROPOSED,
        agenda_items.c.placed_at.is_not(None),
    ),
    "seats": or_(seats.c.holder_id.is_not(None), seats.c.stand_in_id.is_not(None)),
}
"""Conditions for tables that also have automatic rows: which rows show that somebody did something."""


def plan_successions(
    sql: Sql, before: Community | None, file: Community
) -> tuple[EntryChanges, EntryChanges]:
    """What a file changes in groups and seats. Raises FileRefused if it cannot be loaded."""
    _check_same_members(sql, before, file)
    groups_, seats_ = _compare_community(sql, before, file)
    _check_nothing_missing(sql, groups_, seats_, file)
    _check_names_free([*_unlisted_groups(sql), *_list_renamed(sql, groups_)], file.groups)
    return groups_, seats_


def load_groups_and_seats(sql: Sql, before: Community | None, file: Community) -> None:
    groups_, seats_ = plan_successions(sql, before, file)
    if before:
        _drop_overtaken_changes(sql, groups_, before, file)
    _apply_successions(sql, groups_, seats_, before, file)
    if before:
        store_chosen_closes(sql, before)
    slugs = set(sql.execute(select(groups.c.slug)).scalars())
    for group in file.groups:
        if group.slug not in slugs:
            sql.insert(groups, slug=group.slug, state="active", state_since=sql.now, founded_at=sql.now)
        _add_first_mandate(sql, group)
    for seat in file.seats:
        body = sql.execute(select(groups.c.id).where(groups.c.slug == seat.body)).scalar_one()
        # The file takes over an office with the same short name, and its holder stays.
        is_office = seats.c.slug == seat.slug, seats.c.office.is_not(None)
        sql.execute(update(seats).where(*is_office).values(group_id=body, office=None))
        if sql.execute(select(seats.c.id).where(seats.c.slug == seat.slug)).first() is None:
            sql.insert(seats, slug=seat.slug, group_id=body)


def _compare_community(
    sql: Sql, before: Community | None, file: Community
) -> tuple[EntryChanges, EntryChanges]:
    """Compares the stored groups and seats with a new file; `before` is the current file."""
    names = {entry.slug: tuple(entry.list_names()) for entry in (before.groups if before else ())}
    names |= {entry.slug: tuple(n for _, n in entry.names) for entry in (before.seats if before else ())}
    given = _read_given_names(sql)
    own = [
        KnownEntry(
            row.slug,
            (*names[row.slug], *dict(given.get(row.slug, ())).values()),
            is_used=row.used,
            has_ended=row.state in FINAL_GROUP_STATES,
        )
        for row in sql.execute(select(groups.c.slug, groups.c.state, _is_used(groups).label("used")))
        if row.slug in names
    ]
    taken = [
        KnownEntry(row.slug, names.get(row.slug, ()), is_used=row.used)
        for row in sql.execute(
            select(seats.c.slug, or_(_MADE_BY_PEOPLE["seats"], _is_used(seats)).label("used")).where(
                or_(seats.c.office.is_(None), seats.c.slug.in_([seat.slug for seat in file.seats]))
            )
        )
    ]
    return compare_entries(own, file.groups), compare_entries(taken, file.seats)


def _read_all_changes(sql: Sql) -> dict[str, dict[str, Names]]:
    changed = select(groups.c.slug, CHANGES).where(CHANGES.is_not(None))
    return {row.slug: read_changes(row.changes) for row in sql.execute(changed)}


def _read_given_names(sql: Sql) -> dict[str, Names]:
    """The names that a secretary has given to groups, by slug."""
    return {slug: changes["names"] for slug, changes in _read_all_changes(sql).items() if "names" in changes}


def _list_renamed(sql: Sql, groups_: EntryChanges) -> list[GroupEntry]:
    """The same as entries, with the slugs of the new file."""
    return [
        GroupEntry(groups_.renamed.get(slug, slug), GroupKind.WORKING, names, ())
        for slug, names in _read_given_names(sql).items()
        if slug not in groups_.dropped
    ]


def _drop_overtaken_changes(sql: Sql, groups_: EntryChanges, before: Community, file: Community) -> None:
    """The later change counts: what a secretary gave a group holds until the file changes that very key."""
    for slug, changes in _read_all_changes(sql).items():
        old = before.find_group(slug)
        new = file.find_group(groups_.renamed.get(slug, slug))
        if new is None:
            continue
        kept = {
            key: texts
            for key, texts in changes.items()
            if not _is_reworded(getattr(old, key) if old else (), getattr(new, key))
        }
        if kept != changes:
            sql.execute(update(groups).where(groups.c.slug == slug).values(changes=kept))


def _is_reworded(old: Names, new: Names) -> bool:
    """Whether a text has changed. Adding or removing one of its languages is no change."""
    earlier = dict(old)
    return bool(old) != bool(new) or any(earlier.get(language, text) != text for language, text in new)


def _check_same_members(sql: Sql, before: Community | None, file: Community) -> None:
    if before and before.members is not file.members and sql.execute(select(votes.c.id).limit(1)).first():
        problem = f"This community already has votes, so its members must remain {before.members}."
        raise CommunityFileRefused([f"{problem} Write `members: {before.members}`."])


def _check_nothing_missing(sql: Sql, groups_: EntryChanges, seats_: EntryChanges, file: Community) -> None:
    """Raises FileRefused if the file lacks something in use, and lists everything that is missing."""
    problems = [
        (
            f"The file is missing the group “{slug}”, which people have worked in. Close the group first "
            f"(`group {slug} close`), or add “{slug}” to the aliases of the group that replaces it."
        )
        for slug in groups_.missing
    ]
    problems += [
        f"The file is missing the seat “{slug}”, which someone holds or has held. Keep it in the file."
        for slug in seats_.missing
    ]
    kinds = set() if file.is_club else {kind.slug for kind in file.kinds}
    in_use = sql.execute(select(organisations.c.kind).distinct().where(_IS_ORGANISATION)).scalars()
    problems += [
        (
            f"The file is missing the category “{kind}”, which organisations still belong to. "
            "Keep it in the file."
        )
        for kind in sorted({*in_use} - kinds)
        if kinds
    ]
    if problems:
        raise CommunityFileRefused(problems)


def _apply_successions(
    sql: Sql, groups_: EntryChanges, seats_: EntryChanges, before: Community | None, file: Community
) -> None:
    """Renames groups and seats, deletes unused ones, and stores the names of closed groups.

    If nobody has done anything yet, the file of another community also deletes the meetings. This helps after
    a first start with the wrong file.
    """
    for table, succession in ((seats, seats_), (groups, groups_)):
        for old, new in succession.renamed.items():
            sql.execute(update(table).where(table.c.slug == old).values(slug=new))
        if succession.dropped:
            gone = [*sql.execute(select(table.c.id).where(table.c.slug.in_(succession.dropped))).scalars()]
            _delete_rows(sql, table, gone)
    if before and before.slug != file.slug and _is_new(sql):
        sql.execute(delete(timers))
        _delete_rows(sql, meetings, [*sql.execute(select(meetings.c.id)).scalars()])
    for entry in before.groups if before else ():
        if entry.slug in groups_.recorded:
            sql.execute(
                update(groups).where(groups.c.slug == entry.slug).values(last_entry=entry_to_json(entry))
            )


def _check_names_free(own: Iterable[GroupEntry], entries: Iterable[GroupEntry]) -> None:
    """Raises FileRefused if a name in the file already belongs to another group."""
    taken = {fold_text(name): entry.slug for entry in entries for name in entry.list_names()}
    problems = [
        (
            f"The file gives {taken[fold_text(name)]} the name “{name}”, which is already a name of "
            f"another group: {entry.slug}."
        )
        for entry in own
        for name in entry.list_names()
        if taken.get(fold_text(name), entry.slug) != entry.slug
    ]
    if problems:
        raise CommunityFileRefused(problems)


def _is_new(sql: Sql) -> bool:
    """Whether nobody has done anything here."""
    return not any(
        sql.execute(select(table).limit(1)).first()
        for table in (organisations, memberships, votes, updates, registrations)
    )


def _is_used(table: Table) -> ColumnElement[bool]:
    """Whether a row is referred to by anything that did not come from a file."""
    return or_(
        *(
            exists().where(
                column == table.c.id,
                *([_MADE_BY_PEOPLE[other.name]] if other.name in _MADE_BY_PEOPLE else []),
            )
            for other, column in _references_to(table)
        )
    )


def _delete_rows(sql: Sql, table: Table, gone: Sequence[int]) -> None:
    """Deletes rows and everything that refers to them."""
    for other, column in _references_to(table):
        if "id" in other.c and other is not table:
            _delete_rows(sql, other, [*sql.execute(select(other.c.id).where(column.in_(gone))).scalars()])
        else:
            sql.execute(delete(other).where(column.in_(gone)))
    if table is groups:
        sql.execute(
            delete(timers).where(timers.c.kind == TimerKind.GROUP_LIFE, timers.c.subject_id.in_(gone))
        )
    sql.execute(delete(table).where(table.c.id.in_(gone)))


def _references_to(table: Table) -> list[tuple[Table, ColumnElement[int]]]:
    return [
        (other, key.parent)
        for other in metadata.sorted_tables
        for key in other.foreign_keys
        if key.column is table.c.id
    ]


def _unlisted_groups(sql: Sql) -> list[GroupEntry]:
    """Groups that the file does not name: proposed, created by a secretary, or closed."""
    named = select(groups.c.slug, ENTRY).outerjoin(proposals, proposals.c.group_id == groups.c.id)
    return [read_entry(row.slug, row.entry) for row in sql.execute(named.where(ENTRY.is_not(None)))]


def _add_first_mandate(sql: Sql, group: GroupEntry) -> None:
    """Adopts the file's mandate, unless the group has a mandate or a draft."""
    group_id = sql.execute(select(groups.c.id).where(groups.c.slug == group.slug)).scalar_one()
    held = (
        sql.execute(select(table.c.group_id).where(table.c.group_id == group_id)).first()
        for table in (mandates, mandate_drafts)
    )
    if group.charter and not any(held):
        Mandates(sql).adopt(group_id, group.charter, "")
