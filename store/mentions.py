"""Finds and replaces a person's name in all stored texts, when their data is erased.

A `Mention` is the location of one text that contains the name: its table, column and row. `NameMatcher`
recognises the variants of the name, and `label` is the text that replaces it.

`INVENTORY` names the text columns of each table, separated by spaces. `own` has the columns that members
write in their own name, and `words` those with other texts and names.

The table `events` is the event log. Once an entry has a number, it is part of the record, a Merkle tree with
which results are verified. Its text can then be erased, but not changed.
"""

from collections.abc import Iterator
from dataclasses import replace
from typing import Any

from sqlalchemy import (
    Column,
    ColumnElement,
    RowMapping,
    Table,
    Text,
    delete,
    select,
    tuple_,
    type_coerce,
    update,
)

from bot.domain.keys import Key
from bot.domain.meetings.search import PieceKind, spell_out_file_name
from bot.domain.people.name_spellings import NameMatcher
from bot.domain.spelling import fold_text
from bot.domain.votes.rule import Rule, read_rule
from bot.ports.people import Mention
from store.archive import Archive
from store.elections import Elections
from store.minutes import mark_erased_text
from store.schema import metadata
from store.schema.archive import archive
from store.schema.files import files
from store.schema.groups import calls, outputs, updates
from store.schema.inventory import INVENTORY
from store.schema.meetings import (
    actions,
    agenda_items,
    meetings,
    minute_texts,
    minute_versions,
    minuted_facts,
    minutes,
    note_versions,
)
from store.schema.people import channel_members, conversations, identities, mailboxes, members, name_reviews
from store.schema.record import events, quotes
from store.schema.votes import remarks, rolls, votes
from store.statements.sql import Sql
from store.vote_rules import replace_rule

SKIPPED_TABLES = frozenset(
    {members, identities, conversations, mailboxes, channel_members, name_reviews, archive}
)
"""The tables with people's own names, and the search index, which is updated from each changed text."""
BATCH_SIZE = 2000
"""How many texts are in memory during a search."""

_SEARCH_ENTRIES = {
    updates: (PieceKind.UPDATE, "{text} {request}"),
    minutes: (PieceKind.DECISION, "{text}"),
    outputs: (PieceKind.OUTPUT, "{title}"),
    calls: (PieceKind.CALL, "call {topic}"),
    remarks: (PieceKind.REPLY, "{text}"),
    actions: (PieceKind.ACTION, "{text}"),
    files: (PieceKind.FILE, "{name}"),
}
"""For each table in the search index (`Archive`), the kind of its entries and a template for their text.

Despite its name, the table `minutes` holds a meeting's decisions and its notes on the discussion.
"""


def find_mentions(sql: Sql, spellings: NameMatcher) -> Iterator[Mention]:
    """Yields every mention of the name. It reads all texts, because no query can find every spelling."""
    for table in metadata.sorted_tables:
        if table in SKIPPED_TABLES:
            continue
        inventory = INVENTORY[table.name]
        for name in (*inventory.own.split(), *inventory.words.split()):
            yield from find_mentions_in_column(sql, spellings, table.c[name])


def find_meeting_mentions(sql: Sql, spellings: NameMatcher, meeting_id: int) -> Iterator[Mention]:
    """Yields the mentions in one meeting's details, agenda, notes, decisions, action items and minutes.

    The details include the name of its chair.
    """
    tables = (agenda_items, minutes, minute_texts, minuted_facts, actions, note_versions)
    scopes = {table: table.c.meeting_id == meeting_id for table in tables}
    scopes[minute_versions] = minute_versions.c.minute_id.in_(select(minutes.c.id).where(scopes[minutes]))
    scopes[meetings] = meetings.c.id == meeting_id
    for table, scope in scopes.items():
        for name in INVENTORY[table.name].words.split():
            yield from find_mentions_in_column(sql, spellings, table.c[name], scope)


def find_mentions_in_column(
    sql: Sql, spellings: NameMatcher, column: Column[Any], *conditions: ColumnElement[bool]
) -> Iterator[Mention]:
    for *key, text in read_texts(sql, column, *conditions):
        if spellings.is_in(text):
            yield Mention(column.table.name, column.name, tuple(key))


def read_texts(sql: Sql, column: Column[Any], *conditions: ColumnElement[bool]) -> Iterator[Any]:
    """Yields `(*primary key, text)` for each row whose text is not empty, reading in batches."""
    keys = list(column.table.primary_key.columns)
    text = type_coerce(column, Text)
    query = select(*keys, text).where(text != "", *conditions).order_by(*keys).limit(BATCH_SIZE)
    rows = sql.execute(query).all()
    yield from rows
    while len(rows) == BATCH_SIZE:
        last_row = rows[-1]
        last_key: tuple[Any, ...] = tuple(last_row[:-1])  # every column except the text
        rows = sql.execute(query.where(tuple_(*keys) > last_key)).all()
        yield from rows


def replace_mention(sql: Sql, mention: Mention, spellings: NameMatcher, label: str) -> list[int]:
    """Replaces the name by `label` in one text, and updates what is derived from that text.

    Returns the numbers of the log entries that had to be erased.
    """
    table = metadata.tables[mention.table]
    column = table.c[mention.column]
    key_conditions = [key == value for key, value in zip(table.primary_key.columns, mention.key, strict=True)]
    text = sql.execute(select(type_coerce(column, Text)).where(*key_conditions)).scalar() or ""
    # A `folded` column holds a name without case and accents, for searching.
    replacement = fold_text(label) if column.name == "folded" else label
    new_text = spellings.replace(text, replacement)
    if new_text == text:
        return []

    # Three kinds of text cannot simply be overwritten.
    if table is events:
        erased_numbers = _erase_entries(sql, *key_conditions)
        if erased_numbers:  # an entry that has no number yet is overwritten below
            return erased_numbers
    if table is quotes:  # the log has a digest of each quote, which a changed text would not match
        sql.execute(delete(quotes).where(*key_conditions))
        return []
    # A vote's rule is JSON that contains its question and options.
    if column is votes.c.rule:
        vote_id = int(mention.key[0])
        _change_rule(sql, vote_id, _remove_from_rule(read_rule(text), spellings, label))
        return []

    statement = update(table).where(*key_conditions).values({column.name: type_coerce(new_text, Text)})
    row = sql.execute(statement.returning(table)).mappings().one()
    return _update_derived_data(sql, table, row)


def _update_derived_data(sql: Sql, table: Table, row: RowMapping) -> list[int]:
    """Updates what is derived from a changed row. Returns the numbers of the log entries that it erased."""
    if table in _SEARCH_ENTRIES:
        kind, template = _SEARCH_ENTRIES[table]
        text = template.format_map(row)
        Archive(sql).replace_words(kind, row["id"], spell_out_file_name(text) if table is files else text)
    if table is note_versions:  # the versions of a meeting's minutes
        mark_erased_text(sql, row["meeting_id"], row["version"])
    if table is rolls:
        return _erase_opening_entry(sql, row["vote_id"])
    return []


def _remove_from_rule(rule: Rule, spellings: NameMatcher, label: str) -> Rule:
    """Returns a vote's rule with `label` in place of the name.

    A rule has a verification code, which is a hash of its content. If an option or the question contains a
    person's name, the code hashes a salted digest of that text instead, called a veil. `without_name`
    replaces the text and deletes the salt, but keeps the digest, so the code stays the same.
    """
    for veil in rule.veils:
        # `veil.over` is the key of the option or question that contains the name.
        names = rule.names_under(veil.over)
        new_names = tuple((language, spellings.replace(name, label)) for language, name in names)
        if new_names != names:
            rule = rule.without_name(veil.over, new_names)
    # Then replace the name in the rest of the rule.
    erased = read_rule(spellings.replace(rule.to_json(), label))
    # A very short name can equal the key of an option. Restore the keys, because the ballots refer to them.
    options = (replace(new, key=old.key) for new, old in zip(erased.options, rule.options, strict=True))
    return replace(erased, options=tuple(options), veils=rule.veils)


def _change_rule(sql: Sql, vote_id: int, rule: Rule) -> None:
    """Stores a vote's new rule, and updates the search index."""
    replace_rule(sql, vote_id, rule)
    is_election = Elections(sql).of_vote(vote_id) is not None
    text = rule.searchable_text(people=is_election)
    Archive(sql).replace_words(PieceKind.VOTE, vote_id, text)


def _erase_opening_entry(sql: Sql, vote_id: int) -> list[int]:
    """Erases the log entry of a vote's opening, after a name on its roll (its list of voters) has changed.

    That entry contains a hash of the roll's names.
    """
    opening = (events.c.subject == Key.VOTE.of(vote_id), events.c.kind == "vote-opened")
    return _erase_entries(sql, *opening, type_coerce(events.c.payload, Text).contains('"roll":'))


def _erase_entries(sql: Sql, *conditions: ColumnElement[bool]) -> list[int]:
    """Erases the matching log entries that already have a number, and returns those numbers.

    Their hashes are in the record's Merkle tree, so their texts cannot be changed.
    """
    numbered = update(events).where(*conditions, events.c.number.is_not(None))
    return list(sql.execute(numbered.values(payload={}, canonical=None).returning(events.c.number)).scalars())
