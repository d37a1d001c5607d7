"""Reads the form in which a whole agenda is changed, and compares it with what is stored now."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field

from bot.domain.meetings.agenda import Item, check_item_duration, check_item_title
from bot.domain.refusal import Refusal
from bot.domain.spelling import hash_text, read_number
from bot.minutes.cards.item_names import name_item
from bot.phrases import Localizer
from bot.ports import Transaction

ROWS = "rows"
"""The hidden field that says which items the form has shown, and with which values."""
NEW_MINUTES = 15
_ROW = re.compile(r"(\d{1,9})\.(\d{1,9})\.(\w*)\.(\d{0,9})", re.ASCII)
_NEW_TITLE = re.compile(r"t(\d{1,9})-\d{1,3}", re.ASCII)


@dataclass(frozen=True, slots=True)
class Row:
    """An item as the form has shown it. Its inputs are `t` (title) and `m` (minutes) with its id.

    The open row also has the box `r` (repeats), and the hidden field `s` with what that box has shown.
    """

    id: int
    session_id: int
    digest: str
    """of its title"""
    minutes: str


@dataclass(frozen=True, slots=True)
class NewItem:
    session_id: int
    title: str
    minutes: int


@dataclass(slots=True)
class Edits:
    """What somebody has typed. If there are `faults`, nothing may be saved."""

    titles: dict[int, str] = field(default_factory=dict)
    """by the item's id; empty if it is named after its source again"""
    minutes: dict[int, int | None] = field(default_factory=dict)
    repeats: dict[int, bool] = field(default_factory=dict)
    """by the item's id, if somebody has ticked or cleared its box"""
    new: list[NewItem] = field(default_factory=list)
    touched: set[str] = field(default_factory=set)
    """the names of the inputs of stored items that were changed"""
    faults: dict[str, Refusal] = field(default_factory=dict)
    """by the input's name"""


def write_title(tx: Transaction, item: Item, l10n: Localizer) -> str:
    """An item's name as an input can hold it. A vote's question may have several lines."""
    return _join_words(name_item(tx, item, l10n))


def write_rows(titles: Mapping[Item, str]) -> str:
    rows = (
        f"{item.id}.{item.session_id or 0}.{_digest(title)}.{item.minutes or ''}"
        for item, title in titles.items()
    )
    return ",".join(rows)


def read_rows(fields: Mapping[str, str]) -> list[Row]:
    found = _ROW.findall(fields.get(ROWS, ""))
    return [Row(int(number), int(session), digest, minutes) for number, session, digest, minutes in found]


def list_new_rows(fields: Mapping[str, str]) -> Iterator[tuple[int, str]]:
    """The session and key of each new row that has a text. Its inputs are `t` and `m` with the key."""
    for name, title in fields.items():
        key = name[1:]
        if (row := _NEW_TITLE.fullmatch(name)) and (title + fields.get(f"m{key}", "")).strip():
            yield int(row[1]), key


def read_edits(tx: Transaction, items: Sequence[Item], fields: Mapping[str, str], l10n: Localizer) -> Edits:
    edits = Edits()
    by_id = {item.id: item for item in items}
    for row in read_rows(fields):
        item = by_id.get(row.id)
        name = f"t{row.id}"
        title = _join_words(fields.get(name, ""))
        if name in fields and _digest(title) != row.digest:
            edits.touched.add(name)
            with _note_fault(edits, name):
                _read_title(edits, row, _require_item(item, title), title, tx, l10n)
        name = f"m{row.id}"
        minutes = fields.get(name, row.minutes).strip()
        if minutes != row.minutes:
            edits.touched.add(name)
            with _note_fault(edits, name):
                _read_minutes(edits, row, _require_item(item, title), minutes)
        name = f"r{row.id}"
        is_ticked = bool(fields.get(name))
        if is_ticked != bool(fields.get(f"s{row.id}")):
            with _note_fault(edits, name):
                edits.repeats[_require_item(item, title).id] = is_ticked
    for session_id, key in list_new_rows(fields):
        length = None
        with _note_fault(edits, f"m{key}"):
            length = check_item_duration(fields.get(f"m{key}", ""))
        with _note_fault(edits, f"t{key}"):
            edits.new.append(NewItem(session_id, check_item_title(fields[f"t{key}"]), length or NEW_MINUTES))
    return edits


def _read_title(edits: Edits, row: Row, item: Item, title: str, tx: Transaction, l10n: Localizer) -> None:
    stored = write_title(tx, item, l10n)
    if title == stored:
        return
    if _digest(stored) != row.digest:
        raise _refuse_clash(stored)
    edits.titles[item.id] = check_item_title(title) if title or item.source is None else ""


def _read_minutes(edits: Edits, row: Row, item: Item, words: str) -> None:
    minutes = check_item_duration(words)
    if minutes == item.minutes:
        return
    if (item.minutes or 0) != read_number(row.minutes):
        raise _refuse_clash(str(item.minutes or "–"))
    edits.minutes[item.id] = minutes


def _require_item(item: Item | None, title: str) -> Item:
    if item is None:
        raise Refusal("This item is no longer on the agenda: {title}", title=title)
    return item


def _refuse_clash(theirs: str) -> Refusal:
    return Refusal(
        "Someone else has changed this field to “{words}”.",
        words=theirs,
        remedy="Save again to overwrite their change with yours.",
    )


@contextmanager
def _note_fault(edits: Edits, name: str) -> Iterator[None]:
    try:
        yield
    except Refusal as refusal:
        edits.faults[name] = refusal


def _join_words(text: str) -> str:
    return " ".join(text.split())


def _digest(title: str) -> str:
    return hash_text(title)[:6]
