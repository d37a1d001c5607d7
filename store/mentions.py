"""Finds and replaces a person's name in every column that has people's words."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Any

from sqlalchemy import Column, ColumnElement, Text, delete, select, tuple_, type_coerce, update

from bot.domain.keys import Key
from bot.domain.meetings.search import PieceKind
from bot.domain.people.name_spellings import NameMatcher
from bot.domain.spelling import fold_text
from bot.domain.votes.rule import Rule, read_rule
from bot.ports.people import Mention
from store.archive import Archive
from store.elections import Elections
from store.minutes import note_changed_text
from store.schema import metadata
from store.schema.archive import archive
from store.schema.groups import calls, outputs, updates
from store.schema.inventory import HOLDINGS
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
from store.schema.people import channel_members, conversations, identities, mailboxes, members
from store.schema.record import events, quotes
from store.schema.votes import rolls, votes
from store.statements.sql import Sql
from store.vote_rules import replace_rule

NOT_SEARCHED = frozenset({members, identities, conversations, mailboxes, channel_members, archive})
"""Tables with people's own names, and the search index, which is written again from each changed text."""
AT_ONCE = 2000
"""How many texts are in memory during a search."""

_INDEXED = {
    updates: (PieceKind.UPDATE, "{text} {request}"),
    minutes: (PieceKind.DECISION, "{text}"),
    outputs: (PieceKind.OUTPUT, "{title}"),
    calls: (PieceKind.CALL, "call {topic}"),
}
"""What the search index has of a table's rows."""


def find_mentions(sql: Sql, spellings: NameMatcher) -> Iterator[Mention]:
    """No query can find every spelling, so this reads all texts."""
    for table in metadata.sorted_tables:
        if table in NOT_SEARCHED:
            continue
        holding = HOLDINGS[table.name]
        for name in (*holding.own.split(), *holding.words.split()):
            yield from find_in_column(sql, spellings, table.c[name])


def find_meeting_mentions(sql: Sql, spellings: NameMatcher, meeting_id: int) -> Iterator[Mention]:
    """The mentions in the agenda, notes, decisions, actions and minutes of one meeting, and as its chair."""
    tables = (agenda_items, minutes, minute_texts, minuted_facts, actions, note_versions)
    scopes = {table: table.c.meeting_id == meeting_id for table in tables}
    scopes[minute_versions] = minute_versions.c.minute_id.in_(select(minutes.c.id).where(scopes[minutes]))
    scopes[meetings] = meetings.c.id == meeting_id
    for table, scope in scopes.items():
        for name in HOLDINGS[table.name].words.split():
            yield from find_in_column(sql, spellings, table.c[name], scope)


def find_in_column(
    sql: Sql, spellings: NameMatcher, column: Column[Any], *conditions: ColumnElement[bool]
) -> Iterator[Mention]:
    for *key, text in _read_texts(sql, column, *conditions):
        if spellings.is_in(text):
            yield Mention(column.table.name, column.name, tuple(key))


def _read_texts(sql: Sql, column: Column[Any], *conditions: ColumnElement[bool]) -> Iterator[Any]:
    """The key and the text of each row that has one."""
    keys = list(column.table.primary_key.columns)
    text = type_coerce(column, Text)
    query = select(*keys, text).where(text != "", *conditions).order_by(*keys).limit(AT_ONCE)
    rows = sql.execute(query).all()
    yield from rows
    while len(rows) == AT_ONCE:
        rows = sql.execute(query.where(tuple_(*keys) > tuple(rows[-1][:-1]))).all()
        yield from rows


def replace_mention(sql: Sql, mention: Mention, spellings: NameMatcher, label: str) -> list[int]:
    """Replaces the name in one text. Returns the numbers of the log entries that had to be erased."""
    table = metadata.tables[mention.table]
    column = table.c[mention.column]
    this = [key == value for key, value in zip(table.primary_key.columns, mention.key, strict=True)]
    text = sql.execute(select(type_coerce(column, Text)).where(*this)).scalar() or ""
    changed = spellings.replace(text, fold_text(label) if column.name == "folded" else label)
    if changed == text:
        return []
    if table is events and (entries := _erase_entries(sql, *this)):
        return entries
    if table is quotes:  # a changed text would not match the digest in the log
        sql.execute(delete(quotes).where(*this))
        return []
    if column is votes.c.rule:
        _change_rule(sql, int(mention.key[0]), _remove_from_rule(read_rule(text), spellings, label))
        return []
    written = update(table).where(*this).values({column.name: type_coerce(changed, Text)})
    row = sql.execute(written.returning(table)).mappings().one()
    if table in _INDEXED:
        kind, words = _INDEXED[table]
        Archive(sql).replace_words(kind, row["id"], words.format_map(row))
    if table is note_versions:
        note_changed_text(sql, row["meeting_id"], row["version"])
    return _erase_frozen_roll(sql, row["vote_id"]) if table is rolls else []


def _remove_from_rule(rule: Rule, spellings: NameMatcher, label: str) -> Rule:
    """A rule without the name. A veiled name disappears with its salt, so the rule's code stays the same."""
    for veil in rule.veils:
        names = rule.names_under(veil.over)
        instead = tuple((language, spellings.replace(name, label)) for language, name in names)
        if instead != names:
            rule = rule.without_name(veil.over, instead)
    erased = read_rule(spellings.replace(rule.to_json(), label))
    # A very short name can equal the key of an option, which the ballots still use.
    options = (replace(new, key=old.key) for new, old in zip(erased.options, rule.options, strict=True))
    return replace(erased, options=tuple(options), veils=rule.veils)


def _change_rule(sql: Sql, vote_id: int, rule: Rule) -> None:
    replace_rule(sql, vote_id, rule)
    words = rule.searchable_text(people=Elections(sql).of_vote(vote_id) is not None)
    Archive(sql).replace_words(PieceKind.VOTE, vote_id, words)


def _erase_frozen_roll(sql: Sql, vote_id: int) -> list[int]:
    """Erases the entry with the hash of a roll's names, after one of these names has changed."""
    opening = (events.c.subject == Key.VOTE.of(vote_id), events.c.kind == "vote-opened")
    return _erase_entries(sql, *opening, type_coerce(events.c.payload, Text).contains('"roll":'))


def _erase_entries(sql: Sql, *which: ColumnElement[bool]) -> list[int]:
    """Erases numbered log entries. Their hashes are in the tree, so their texts cannot be changed."""
    numbered = update(events).where(*which, events.c.number.is_not(None))
    return list(sql.execute(numbered.values(payload={}, canonical=None).returning(events.c.number)).scalars())
