"""Applies a community file to the database: adds, renames and deletes its groups and seats.

A seat is a position on a board, council or committee. Its `body` is the slug of that group.

In every function, `file` is the new file, and `before` is the community that it replaces, or None at the
first start. An `EntryChanges` lists by slug what happens to the groups or to the seats. One that the new file
omits is:

- `dropped` if it was never used. It is deleted.
- `recorded` if it has ended. It is kept for the record.
- `missing` if it is still in use. The file is then refused.
"""

from collections.abc import Iterable, Mapping, Sequence

from sqlalchemy import ColumnElement, Table, delete, exists, or_, select, update

from bot.domain.community import Community, GroupEntry, GroupKind, Names
from bot.domain.community_comparison import CommunityFileRefused, EntryChanges, KnownEntry, compare_entries
from bot.domain.groups.groups import FINAL_GROUP_STATES
from bot.domain.meetings.agenda import ItemState
from bot.domain.spelling import fold_text
from bot.domain.votes.votes import LIVE_STATES
from bot.ports.timers import TimerKind
from bot.ports.viewers import EVERYTHING
from store.groups import CHANGES_COLUMN, ENTRY_COLUMN, entry_to_json, read_changes, read_entry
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
from store.vote_rules import backfill_chosen_deadlines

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
"""The condition that a person has made or changed a row.

It is for tables in which Plenary also adds rows by itself.

Only a row that meets the condition makes a group or seat count as used. For example, version 1 of a mandate
can come from the file, an automatic agenda item has no title, and a seat is used once it has a holder or an
alternate (`stand_in_id`).
"""


def plan_entry_changes(
    sql: Sql, before: Community | None, file: Community
) -> tuple[EntryChanges, EntryChanges]:
    """Returns what a file changes in the groups and in the seats.

    Raises `CommunityFileRefused` if it cannot be loaded.
    """
    with sql.viewing.viewed_by(EVERYTHING):  # a group is in use even if the reader cannot see how
        _check_same_member_kind(sql, before, file)
        _check_no_vote_is_hidden(sql, file)
        group_changes, seat_changes = _compare_community(sql, before, file)
    _check_nothing_missing(sql, group_changes, seat_changes, file)
    _check_names_free([*_list_groups_outside_file(sql), *_list_renamed(sql, group_changes)], file.groups)
    return group_changes, seat_changes


def load_groups_and_seats(sql: Sql, before: Community | None, file: Community) -> None:
    """Makes the stored groups and seats match the file.

    Raises `CommunityFileRefused` if it cannot be loaded.
    """
    group_changes, seat_changes = plan_entry_changes(sql, before, file)
    if before:
        _drop_overridden_changes(sql, group_changes, before, file)
    _apply_entry_changes(sql, group_changes, seat_changes, before, file)
    if before:
        # Draft votes of release 0.1.0 do not say whether their deadline was chosen by hand. Only the old file
        # can tell, so this is the last chance to store it.
        backfill_chosen_deadlines(sql, before)
    existing_slugs = set(sql.execute(select(groups.c.slug)).scalars())
    for group in file.groups:
        if group.slug not in existing_slugs:
            sql.insert(groups, slug=group.slug, state="active", state_since=sql.now, founded_at=sql.now)
        _add_first_mandate(sql, group)
    for seat in file.seats:
        group_id = sql.execute(select(groups.c.id).where(groups.c.slug == seat.body)).scalar_one()
        # An office is a seat that an election has created. If the file has a seat with the same slug, the
        # office becomes that seat, and its holder stays.
        is_office = seats.c.slug == seat.slug, seats.c.office.is_not(None)
        sql.execute(update(seats).where(*is_office).values(group_id=group_id, office=None))
        if sql.execute(select(seats.c.id).where(seats.c.slug == seat.slug)).first() is None:
            sql.insert(seats, slug=seat.slug, group_id=group_id)


def _compare_community(
    sql: Sql, before: Community | None, file: Community
) -> tuple[EntryChanges, EntryChanges]:
    """Compares the stored groups and the stored seats with those in the new file."""
    # A group and a seat may have the same slug, so their names are kept apart.
    known_groups = _list_known_groups(sql, _map_group_names(before) if before else {})
    known_seats = _list_known_seats(sql, _map_seat_names(before) if before else {}, file)
    return compare_entries(known_groups, file.groups), compare_entries(known_seats, file.seats)


def _map_group_names(community: Community) -> dict[str, tuple[str, ...]]:
    """Returns the names of a community's groups in all languages, by slug."""
    return {group.slug: tuple(group.list_names()) for group in community.groups}


def _map_seat_names(community: Community) -> dict[str, tuple[str, ...]]:
    """Returns the names of a community's seats in all languages, by slug."""
    return {seat.slug: tuple(name for _, name in seat.names) for seat in community.seats}


def _list_known_groups(sql: Sql, old_names: Mapping[str, tuple[str, ...]]) -> list[KnownEntry]:
    """Returns the stored groups that were in the old file, with their names from it and from a secretary."""
    given_names = _read_given_names(sql)
    query = select(groups.c.slug, groups.c.state, _is_used(groups).label("used"))
    known_groups = []
    for row in sql.execute(query):
        if row.slug in old_names:
            given_name_by_language = dict(given_names.get(row.slug, ()))
            names = (*old_names[row.slug], *given_name_by_language.values())
            has_ended = row.state in FINAL_GROUP_STATES
            known_groups.append(KnownEntry(row.slug, names, is_used=row.used, has_ended=has_ended))
    return known_groups


def _list_known_seats(
    sql: Sql, old_names: Mapping[str, tuple[str, ...]], file: Community
) -> list[KnownEntry]:
    """Returns the stored seats that came from a file, and other seats whose slug is in the new file."""
    is_used = or_(_MADE_BY_PEOPLE["seats"], _is_used(seats))
    came_from_file = seats.c.office.is_(None)
    is_in_new_file = seats.c.slug.in_([seat.slug for seat in file.seats])
    query = select(seats.c.slug, is_used.label("used")).where(or_(came_from_file, is_in_new_file))
    return [KnownEntry(row.slug, old_names.get(row.slug, ()), is_used=row.used) for row in sql.execute(query)]


def _read_secretary_changes(sql: Sql) -> dict[str, dict[str, Names]]:
    """Returns the `names` and `purpose` that a secretary has given to groups, by slug."""
    query = select(groups.c.slug, CHANGES_COLUMN).where(CHANGES_COLUMN.is_not(None))
    return {row.slug: read_changes(row.changes) for row in sql.execute(query)}


def _read_given_names(sql: Sql) -> dict[str, Names]:
    """Returns the names that a secretary has given to groups, by slug."""
    return {
        slug: changes["names"] for slug, changes in _read_secretary_changes(sql).items() if "names" in changes
    }


def _list_renamed(sql: Sql, group_changes: EntryChanges) -> list[GroupEntry]:
    """Returns an entry for each group that a secretary has renamed, with its slug in the new file.

    The entries are only for `_check_names_free`, so their kind is a placeholder.
    """
    return [
        GroupEntry(group_changes.renamed.get(slug, slug), GroupKind.WORKING, names, ())
        for slug, names in _read_given_names(sql).items()
        if slug not in group_changes.dropped
    ]


def _drop_overridden_changes(
    sql: Sql, group_changes: EntryChanges, before: Community, file: Community
) -> None:
    """Drops a secretary's change of a group's names or purpose if the file changes the same key.

    That way, the later change always counts.
    """
    for slug, changes in _read_secretary_changes(sql).items():
        old = before.find_group(slug)
        new = file.find_group(group_changes.renamed.get(slug, slug))
        if new is None:
            continue
        remaining_changes = {
            key: texts
            for key, texts in changes.items()
            if not _is_reworded(getattr(old, key) if old else (), getattr(new, key))
        }
        if remaining_changes != changes:
            sql.execute(update(groups).where(groups.c.slug == slug).values(changes=remaining_changes))


def _is_reworded(old: Names, new: Names) -> bool:
    """Whether a text has changed. Adding or removing one of its languages is no change."""
    old_texts = dict(old)
    return bool(old) != bool(new) or any(old_texts.get(language, text) != text for language, text in new)


def _check_same_member_kind(sql: Sql, before: Community | None, file: Community) -> None:
    """Raises `CommunityFileRefused` if the file changes who the members are although there are already votes.

    The key `members` says whether they are people or organisations.
    """
    if before and before.members is not file.members and sql.execute(select(votes.c.id).limit(1)).first():
        problem = f"This community already has votes, so its members must remain {before.members}."
        raise CommunityFileRefused([f"{problem} Write `members: {before.members}`."])


def _check_no_vote_is_hidden(sql: Sql, file: Community) -> None:
    """Raises `CommunityFileRefused` if the file makes a group private during one of its votes."""
    slugs = [group.slug for group in file.groups if group.is_private]
    voting_groups = select(groups.c.slug).join(votes).where(votes.c.state.in_(LIVE_STATES)).distinct()
    query = voting_groups.where(groups.c.slug.in_(slugs), groups.c.private_since.is_(None))
    if problems := [
        f"The group “{slug}” cannot become private during a vote. Add `private: yes` once that has closed."
        for slug in sql.execute(query).scalars()
    ]:
        raise CommunityFileRefused(problems)


def _check_nothing_missing(
    sql: Sql, group_changes: EntryChanges, seat_changes: EntryChanges, file: Community
) -> None:
    """Raises `CommunityFileRefused` if the file lacks something in use, and lists all that is missing."""
    problems = [
        (
            f"The file is missing the group “{slug}”, which people have worked in. Close the group first "
            f"(`group {slug} close`), or add “{slug}” to the aliases of the group that replaces it."
        )
        for slug in group_changes.missing
    ]
    problems += [
        f"The file is missing the seat “{slug}”, which someone holds or has held. Keep it in the file."
        for slug in seat_changes.missing
    ]
    # A kind is a category of organisations. Clubs, and files without any kinds, are not checked for them.
    kinds = set() if file.is_club else {kind.slug for kind in file.kinds}
    kinds_in_use = sql.execute(select(organisations.c.kind).distinct().where(_IS_ORGANISATION)).scalars()
    missing_kinds = sorted({*kinds_in_use} - kinds)
    if kinds:
        problems += [
            (
                f"The file is missing the category “{kind}”, which organisations still belong to. "
                "Keep it in the file."
            )
            for kind in missing_kinds
        ]
    if problems:
        raise CommunityFileRefused(problems)


def _apply_entry_changes(
    sql: Sql,
    group_changes: EntryChanges,
    seat_changes: EntryChanges,
    before: Community | None,
    file: Community,
) -> None:
    """Renames groups and seats, and deletes unused ones.

    It also stores the names of closed groups that the file omits.

    If nobody has done anything yet, loading the file of another community also deletes the meetings and
    timers. This helps after a first start with the wrong file.
    """
    for table, changes in ((seats, seat_changes), (groups, group_changes)):
        for old, new in changes.renamed.items():
            sql.execute(update(table).where(table.c.slug == old).values(slug=new))
        if changes.dropped:
            dropped_ids = select(table.c.id).where(table.c.slug.in_(changes.dropped))
            _delete_rows(sql, table, [*sql.execute(dropped_ids).scalars()])
    if not before:
        return
    if before.slug != file.slug and _is_community_unused(sql):
        sql.execute(delete(timers))
        _delete_rows(sql, meetings, [*sql.execute(select(meetings.c.id)).scalars()])
    for entry in before.groups:
        if entry.slug in group_changes.recorded:  # it has ended, and the new file omits it
            sql.execute(
                update(groups).where(groups.c.slug == entry.slug).values(last_entry=entry_to_json(entry))
            )


def _check_names_free(stored_entries: Iterable[GroupEntry], file_entries: Iterable[GroupEntry]) -> None:
    """Raises `CommunityFileRefused` if a name in the file already belongs to another group."""
    slugs_by_name = {fold_text(name): entry.slug for entry in file_entries for name in entry.list_names()}
    problems = [
        (
            f"The file gives {slugs_by_name[fold_text(name)]} the name “{name}”, which is already a name of "
            f"another group: {entry.slug}."
        )
        for entry in stored_entries
        for name in entry.list_names()
        if slugs_by_name.get(fold_text(name), entry.slug) != entry.slug
    ]
    if problems:
        raise CommunityFileRefused(problems)


def _is_community_unused(sql: Sql) -> bool:
    """Whether nobody has done anything in this community yet."""
    return not any(
        sql.execute(select(table).limit(1)).first()
        for table in (organisations, memberships, votes, updates, registrations)
    )


def _is_used(table: Table) -> ColumnElement[bool]:
    """Returns the SQL condition that a row of `table` is in use: some other row refers to it.

    Rows that Plenary has added by itself do not count; see `_MADE_BY_PEOPLE`.
    """
    uses = []
    for other, column in _references_to(table):
        conditions = [column == table.c.id]
        if other.name in _MADE_BY_PEOPLE:
            conditions.append(_MADE_BY_PEOPLE[other.name])
        uses.append(exists().where(*conditions))
    return or_(*uses)


def _delete_rows(sql: Sql, table: Table, ids: Sequence[int]) -> None:
    """Deletes rows and, recursively, everything that refers to them."""
    for other, column in _references_to(table):
        if "id" in other.c and other is not table:
            _delete_rows(sql, other, [*sql.execute(select(other.c.id).where(column.in_(ids))).scalars()])
        else:
            sql.execute(delete(other).where(column.in_(ids)))
    # Timers have no foreign key to their group, so the loop has not found them.
    if table is groups:
        sql.execute(delete(timers).where(timers.c.kind == TimerKind.GROUP_LIFE, timers.c.subject_id.in_(ids)))
    sql.execute(delete(table).where(table.c.id.in_(ids)))


def _references_to(table: Table) -> list[tuple[Table, ColumnElement[int]]]:
    """Returns the table and column of each foreign key that refers to the table's id."""
    return [
        (other, key.parent)
        for other in metadata.sorted_tables
        for key in other.foreign_keys
        if key.column is table.c.id
    ]


def _list_groups_outside_file(sql: Sql) -> list[GroupEntry]:
    """Returns the groups that are not in the file: proposed, created by a secretary, or closed.

    Only these have their names in the database, as JSON in `ENTRY_COLUMN`.
    """
    query = select(groups.c.slug, ENTRY_COLUMN).outerjoin(proposals, proposals.c.group_id == groups.c.id)
    return [read_entry(row.slug, row.entry) for row in sql.execute(query.where(ENTRY_COLUMN.is_not(None)))]


def _add_first_mandate(sql: Sql, group: GroupEntry) -> None:
    """Adopts the mandate in the file (`group.charter`), unless the group has a mandate or a draft of one."""
    group_id = sql.execute(select(groups.c.id).where(groups.c.slug == group.slug)).scalar_one()
    existing_rows = (
        sql.execute(select(table.c.group_id).where(table.c.group_id == group_id)).first()
        for table in (mandates, mandate_drafts)
    )
    if group.charter and not any(existing_rows):
        Mandates(sql).adopt(group_id, group.charter, decision="")
