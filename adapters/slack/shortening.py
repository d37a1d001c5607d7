"""Shortens cards to the size that Slack accepts, from the end. Files and buttons are the last to go."""

from __future__ import annotations

import math
from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from typing import TypeVar, assert_never

from adapters.slack.button_data import write_button
from adapters.text.card_text import shorten_text
from bot.domain.files import MAX_ATTACHED_FILES
from bot.files.chat_lines import find_file_link
from bot.views import (
    Actions,
    Button,
    Chart,
    Divider,
    Element,
    Fields,
    OptionRow,
    OptionRows,
    Prose,
    Spans,
    Table,
    Text,
    plain,
)

BUTTONS_A_BLOCK = 8
"""Slack accepts 25; these are three buttons and a menu with five more."""
LONGEST_LABEL = 75
LONGEST_VALUE = 2000
MOST_LINES = 99  # a table has 100 rows, including its header
MOST_SECTIONS = 100  # of a rich text or a list
MOST_COLUMNS = 20
MOST_PARTS = 1000  # of a rich text
A_DATE = 80  # characters of a date in mrkdwn
MOST_ROWS = 10  # options that get blocks of their own
A_PART = 5  # characters that count for the braces around a span, cell or line

Item = TypeVar("Item")


@dataclass(frozen=True, slots=True)
class Room:
    """The space that is left in a message or view."""

    blocks: int
    characters: int


# Slack refuses messages from about 11,000 characters, and counts more than it documents.
MESSAGE = Room(blocks=50, characters=10_000)
VIEW = Room(blocks=100, characters=12_000)


@dataclass(slots=True)
class Spare:
    """The room that the content leaves. Tables use it for a better layout, so that they push nothing out."""

    blocks: int
    characters: int
    has_table: bool
    """whether a table block is still allowed"""

    def take(self, characters: int) -> bool:
        fits = characters <= self.characters
        self.characters -= characters if fits else 0
        return fits


def fit_elements(body: tuple[Element, ...], room: Room) -> tuple[tuple[Element, ...], Room]:
    """Returns the part of `body` that fits, in its order, and the room that it leaves."""
    if left := _measure_rest(body, room):
        return body, left
    blocks = room.blocks
    characters = room.characters
    kept: dict[int, Element] = {}
    for at in _order_by_need(body):
        element = _shorten(body[at], Room(blocks, characters))
        if element is not None:
            kept[at] = element
            blocks -= _count_blocks(element)
            characters -= _weigh_element(element)
    return tuple(kept[at] for at in sorted(kept)), Room(blocks, characters)


def _order_by_need(body: Sequence[Element]) -> list[int]:
    """The places of the buttons, of one text's files, and then of everything else."""
    buttons = [at for at, element in enumerate(body) if isinstance(element, Actions | OptionRows)]
    files = [at for at, element in enumerate(body) if find_file_link(element)][:MAX_ATTACHED_FILES]
    return list(dict.fromkeys((*buttons, *files, *range(len(body)))))


def _measure_rest(body: Sequence[Element], room: Room) -> Room | None:
    """The room that is left if everything fits, as it does on nearly every card."""
    blocks, characters = room.blocks, room.characters
    for element in body:
        weight = _weigh_element(element)
        blocks -= _count_blocks(element)
        characters -= weight
        if not _is_whole(element, weight):
            return None
    return Room(blocks, characters) if blocks >= 0 and characters >= 0 else None


def _is_whole(element: Element, weight: int) -> bool:
    if isinstance(element, Prose):
        return _count_parts(element) <= MOST_PARTS
    if isinstance(element, Table):
        return len(element.header) <= MOST_COLUMNS and len(element.rows) <= MOST_LINES
    if isinstance(element, OptionRows) and len(element.rows) > MOST_LINES:
        return False
    if not isinstance(element, Actions | OptionRows):
        return True
    # If all buttons together are this small, so is each of them.
    return weight <= LONGEST_VALUE or all(map(is_small, element.buttons))


def is_compact(options: OptionRows) -> bool:
    """Whether the options are lines of one block, because there are many and they have no buttons."""
    return len(options.rows) > MOST_ROWS and not options.buttons


def is_small(button: Button) -> bool:
    """Whether Slack accepts the button's complete value. Otherwise the button is left out."""
    return len(write_button(button.command, button.args)) <= LONGEST_VALUE


def _shorten(element: Element, room: Room) -> Element | None:
    """Returns as much of the element as fits, or None."""
    if room.blocks < 1:
        return None
    match element:
        case Text(spans=spans):
            left = _cut_spans(spans, room.characters)
            return replace(element, spans=left) if left else None
        case Prose():
            return _cut_prose(element, room.characters)
        case Fields(pairs=pairs):
            return replace(element, pairs=_take_leading(pairs, _weigh_pair, room.characters))
        case Table():
            return _cut_table(element, room.characters)
        case Chart(title=title, bars=bars):
            left_over = room.characters - len(title) - A_PART
            return (
                replace(element, bars=_take_leading(bars, _weigh_bar, left_over)) if left_over > 0 else None
            )
        case OptionRows():
            return _cut_options(element, room)
        case Divider():
            return element
        case Actions(buttons=buttons):
            small = tuple(filter(is_small, buttons))
            kept = _take_leading(small, _weigh_button, room.characters)[: room.blocks * BUTTONS_A_BLOCK]
            return replace(element, buttons=kept)
        case _:
            assert_never(element)


def _take_leading(items: tuple[Item, ...], weight: Callable[[Item], int], room: int) -> tuple[Item, ...]:
    """Returns the first items that fit into `room` together."""
    for count, item in enumerate(items):
        room -= weight(item)
        if room < 0:
            return items[:count]
    return items


def _cut_spans(spans: Spans, room: int) -> Spans:
    """Returns the first spans that fit, and the start of the next one if it is plain text."""
    kept = _take_leading(spans, lambda span: _weigh_spans((span,)), room)
    left_over = room - _weigh_spans(kept) - A_PART
    following = spans[len(kept)] if len(kept) < len(spans) else None
    return (
        (*kept, shorten_text(following, left_over)) if isinstance(following, str) and left_over > 1 else kept
    )


def _cut_prose(prose: Prose, room: int) -> Prose | None:
    characters = len(prose.words)
    while not (_weigh_element(prose) <= room and _count_parts(prose) <= MOST_PARTS):
        characters = min(characters * 9 // 10, room)
        if characters <= 0:
            return None
        prose = prose.cut(characters=characters)
    return prose


def _count_parts(prose: Prose) -> int:
    """At most: a gap, a break and a marker for each line, and a host after each link."""
    return sum(3 + len(line.runs) + sum(bool(run.url) for run in line.runs) for line in prose.lines)


def _cut_table(table: Table, room: int) -> Table | None:
    """Returns the columns and rows that fit."""
    if len(table.header) > MOST_COLUMNS:
        table = Table(
            table.header[:MOST_COLUMNS], tuple(row[:MOST_COLUMNS] for row in table.rows), table.language
        )
    left_over = room - _weigh_row(tuple((name,) for name in table.header))
    rows = _take_leading(table.rows, _weigh_row, left_over)[:MOST_LINES]
    return replace(table, rows=rows) if left_over >= 0 else None


def _cut_options(options: OptionRows, room: Room) -> OptionRows:
    rows = tuple(row for row in options.rows if not row.button or is_small(row.button))
    kept = replace(options, rows=_take_leading(rows, _weigh_option, room.characters)[:MOST_LINES])
    return kept if _count_blocks(kept) <= room.blocks else replace(kept, rows=kept.rows[: room.blocks // 2])


def _count_blocks(element: Element) -> int:
    if isinstance(element, OptionRows) and not is_compact(element):
        return 2 * len(element.rows)
    if isinstance(element, Actions):
        return math.ceil(len(element.buttons) / BUTTONS_A_BLOCK) + bool(element.above)
    return 1


def _weigh_element(element: Element) -> int:
    match element:
        case Text():
            return _weigh_spans(element.spans)
        case Prose():
            cells = sum(line.plain_text.count("\t") for line in element.lines if line.is_row)
            return len(element.words) + A_PART * (_count_parts(element) + cells)
        case Actions():
            return len(element.above) + sum(map(_weigh_button, element.buttons))
        case Fields(pairs=pairs):
            return sum(map(_weigh_pair, pairs))
        case Table(header=header, rows=rows):
            return _weigh_row(tuple((name,) for name in header)) + sum(map(_weigh_row, rows))
        case Chart(title=title, bars=bars):
            return len(title) + A_PART + sum(map(_weigh_bar, bars))
        case OptionRows(rows=options):
            return sum(map(_weigh_option, options))
        case Divider():
            return 0
        case _:
            assert_never(element)


def _weigh_spans(spans: Spans) -> int:
    return len(plain(spans)) + A_PART * len(spans)


def _weigh_pair(pair: tuple[str, Spans]) -> int:
    label, value = pair
    return len(label) + A_PART + _weigh_spans(value)


def _weigh_row(row: tuple[Spans, ...]) -> int:
    return sum(_weigh_spans(cell) + A_PART for cell in row)


def _weigh_bar(bar: tuple[str, int]) -> int:
    label, _ = bar
    return len(label) + 30 + A_PART


def _weigh_option(row: OptionRow) -> int:
    label = len(row.label) if isinstance(row.label, str) else A_DATE
    button = _weigh_button(row.button) + LONGEST_LABEL if row.button else 0
    return label + len(row.names) + 30 + 3 * A_PART + button


def _weigh_button(button: Button) -> int:
    return min(len(button.label), LONGEST_LABEL) + len(write_button(button.command, button.args))
