"""Shortens a card's body to the size that Slack accepts, and defines those limits.

Slack limits both the blocks and the characters of a message or view. An element's *weight* is an estimate of
the characters that it uses. If the body does not fit, buttons get their space first, then links to files, and
then the other elements from the top, so that the end is cut off.

A `Text` is a paragraph that consists of *spans*, such as strings, links and times. A `Prose` is a member's
formatted text, whose lines consist of *runs*, which are pieces with one style. Both are rendered as *parts*,
the inline elements of Slack's rich text. `Actions` are a group of buttons, and `OptionRows` the options of a
poll or vote.
"""

import math
from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from typing import assert_never

from adapters.slack.button_data import MAX_BUTTON_VALUE_LENGTH, encode_button_value, fits_in_button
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

BUTTONS_PER_BLOCK = 8
"""Three visible buttons and an overflow menu with five more. Slack would accept 25."""
MAX_LABEL_LENGTH = 75
MAX_TABLE_ROWS = 99  # Slack allows 100, including the header
MAX_SECTIONS = 100  # in one rich text block or list
MAX_TABLE_COLUMNS = 20
MAX_RICH_TEXT_PARTS = 1000
DATE_WEIGHT = 80  # the characters of a date in Slack's markup
_BAR_WEIGHT = 30  # the characters counted for a bar and its number
MAX_SEPARATE_OPTIONS = 10  # more options share one block, unless they have buttons
PART_WEIGHT = 5  # the characters counted for the JSON around each span, cell or line


@dataclass(frozen=True, slots=True)
class Capacity:
    """The space that is available in a message or view."""

    blocks: int
    characters: int


# Slack refuses messages from about 11,000 characters, and counts more than it documents.
MESSAGE_CAPACITY = Capacity(blocks=50, characters=10_000)
VIEW_CAPACITY = Capacity(blocks=100, characters=12_000)
"""The space in a modal or on the Home tab."""


@dataclass(slots=True)
class SpareCapacity:
    """The space that is left after all content is in.

    Tables may use this space for a better layout, so that their layout never pushes other content out.
    """

    blocks: int
    characters: int
    allows_table: bool
    """Whether a table block is still allowed. A message can have only one."""

    def try_reserve(self, characters: int) -> bool:
        """Uses up this many characters if they are left, and returns whether they were."""
        fits = characters <= self.characters
        if fits:
            self.characters -= characters
        return fits


def fit_elements(body: tuple[Element, ...], capacity: Capacity) -> tuple[tuple[Element, ...], Capacity]:
    """Returns as much of `body` as fits, in its original order, and the space that is then left."""
    if remaining := _measure_remaining(body, capacity):
        return body, remaining
    blocks = capacity.blocks
    characters = capacity.characters
    kept_elements: dict[int, Element] = {}
    for index in _order_by_priority(body):
        element = _shorten(body[index], Capacity(blocks, characters))
        if element is not None:
            kept_elements[index] = element
            blocks -= _count_blocks(element)
            characters -= _weigh_element(element)
    return tuple(kept_elements[index] for index in sorted(kept_elements)), Capacity(blocks, characters)


def _order_by_priority(body: Sequence[Element]) -> list[int]:
    """Returns the elements' indexes: buttons, then as many files as one text can have, then the rest."""
    buttons = [index for index, element in enumerate(body) if isinstance(element, Actions | OptionRows)]
    files = [index for index, element in enumerate(body) if find_file_link(element)][:MAX_ATTACHED_FILES]
    all_indexes = range(len(body))
    return list(dict.fromkeys((*buttons, *files, *all_indexes)))  # each index only where it first occurs


def _measure_remaining(body: Sequence[Element], capacity: Capacity) -> Capacity | None:
    """Returns the space that is left if everything fits, as on nearly every card; otherwise None."""
    blocks = capacity.blocks
    characters = capacity.characters
    for element in body:
        weight = _weigh_element(element)
        blocks -= _count_blocks(element)
        characters -= weight
        if not _is_within_element_limits(element, weight):
            return None
    return Capacity(blocks, characters) if blocks >= 0 and characters >= 0 else None


def _is_within_element_limits(element: Element, weight: int) -> bool:
    """Whether the element respects Slack's limits for its own kind, such as the rows of a table."""
    if isinstance(element, Prose):
        return _count_parts(element) <= MAX_RICH_TEXT_PARTS
    if isinstance(element, Table):
        return len(element.header) <= MAX_TABLE_COLUMNS and len(element.rows) <= MAX_TABLE_ROWS
    if isinstance(element, OptionRows) and len(element.rows) > MAX_TABLE_ROWS:
        return False
    if not isinstance(element, Actions | OptionRows):
        return True
    # The weight includes every button's value. If it is within the limit for one value, so is each value.
    return weight <= MAX_BUTTON_VALUE_LENGTH or all(map(has_acceptable_value, element.buttons))


def is_compact(options: OptionRows) -> bool:
    """Whether the options share one block, because there are many and they have no buttons."""
    return len(options.rows) > MAX_SEPARATE_OPTIONS and not options.buttons


def has_acceptable_value(button: Button) -> bool:
    """Whether Slack accepts the button's complete value. Otherwise the button is left out."""
    return fits_in_button(button.command, button.args)


def _shorten(element: Element, capacity: Capacity) -> Element | None:
    """Returns as much of the element as fits, or None."""
    if capacity.blocks < 1:
        return None
    match element:
        case Text(spans=spans):
            kept_spans = _cut_spans(spans, capacity.characters)
            return replace(element, spans=kept_spans) if kept_spans else None
        case Prose():
            return _cut_prose(element, capacity.characters)
        case Fields(pairs=pairs):
            return replace(element, pairs=_take_leading(pairs, _weigh_pair, capacity.characters))
        case Table():
            return _cut_table(element, capacity.characters)
        case Chart(title=title, bars=bars):
            remaining = capacity.characters - len(title) - PART_WEIGHT
            if remaining <= 0:
                return None
            return replace(element, bars=_take_leading(bars, _weigh_bar, remaining))
        case OptionRows():
            return _cut_options(element, capacity)
        case Divider():
            return element
        case Actions(buttons=buttons):
            usable_buttons = tuple(filter(has_acceptable_value, buttons))
            kept_buttons = _take_leading(usable_buttons, _weigh_button, capacity.characters)
            max_count = capacity.blocks * BUTTONS_PER_BLOCK
            return replace(element, buttons=kept_buttons[:max_count])
        case _:
            assert_never(element)


def _take_leading[Item](
    items: tuple[Item, ...], weigh: Callable[[Item], int], budget: int
) -> tuple[Item, ...]:
    """Returns the first items whose weights add up to at most `budget`."""
    for count, item in enumerate(items):
        budget -= weigh(item)
        if budget < 0:
            return items[:count]
    return items


def _cut_spans(spans: Spans, budget: int) -> Spans:
    """Returns the first spans that fit, and the start of the next one if it is plain text."""
    kept_spans = _take_leading(spans, lambda span: _weigh_spans((span,)), budget)
    remaining = budget - _weigh_spans(kept_spans) - PART_WEIGHT
    next_span = spans[len(kept_spans)] if len(kept_spans) < len(spans) else None
    if isinstance(next_span, str) and remaining > 1:
        return (*kept_spans, shorten_text(next_span, remaining))
    return kept_spans


def _cut_prose(prose: Prose, budget: int) -> Prose | None:
    """Shortens the text by at least a tenth at a time until it fits. Returns None if nothing of it does."""
    characters = len(prose.words)  # `words` is the plain text as one string
    while _weigh_element(prose) > budget or _count_parts(prose) > MAX_RICH_TEXT_PARTS:
        characters = min(characters * 9 // 10, budget)
        if characters <= 0:
            return None
        prose = prose.cut(characters=characters)
    return prose


def _count_parts(prose: Prose) -> int:
    """Returns an upper bound for the parts of a text.

    Each run is one part, and a link needs another for the host that is shown after it. Each line may need
    three more: an empty line before it, a line break and a list marker.
    """
    return sum(3 + len(line.runs) + sum(bool(run.url) for run in line.runs) for line in prose.lines)


def _cut_table(table: Table, budget: int) -> Table | None:
    """Returns the columns and rows that fit; None if not even the header does."""
    if len(table.header) > MAX_TABLE_COLUMNS:
        table = Table(
            table.header[:MAX_TABLE_COLUMNS],
            tuple(row[:MAX_TABLE_COLUMNS] for row in table.rows),
            table.language,
        )
    remaining = budget - _weigh_header(table.header)
    rows = _take_leading(table.rows, _weigh_row, remaining)[:MAX_TABLE_ROWS]
    return replace(table, rows=rows) if remaining >= 0 else None


def _cut_options(options: OptionRows, capacity: Capacity) -> OptionRows:
    """Returns the first options that fit. Unless they share one block, each option needs two blocks."""
    usable_rows = tuple(row for row in options.rows if not row.button or has_acceptable_value(row.button))
    kept_rows = _take_leading(usable_rows, _weigh_option, capacity.characters)[:MAX_TABLE_ROWS]
    kept_options = replace(options, rows=kept_rows)
    if _count_blocks(kept_options) <= capacity.blocks:
        return kept_options
    return replace(options, rows=kept_rows[: capacity.blocks // 2])


def _count_blocks(element: Element) -> int:
    if isinstance(element, OptionRows) and not is_compact(element):
        return 2 * len(element.rows)  # one for the label, and one for the bar
    if isinstance(element, Actions):
        text_blocks = 1 if element.above else 0  # `above` is the text above a menu
        return text_blocks + math.ceil(len(element.buttons) / BUTTONS_PER_BLOCK)
    return 1


def _weigh_element(element: Element) -> int:
    match element:
        case Text():
            return _weigh_spans(element.spans)
        case Prose():
            cells = sum(line.plain_text.count("\t") for line in element.lines if line.is_row)
            return len(element.words) + PART_WEIGHT * (_count_parts(element) + cells)
        case Actions():
            return len(element.above) + sum(map(_weigh_button, element.buttons))
        case Fields(pairs=pairs):
            return sum(map(_weigh_pair, pairs))
        case Table(header=header, rows=rows):
            return _weigh_header(header) + sum(map(_weigh_row, rows))
        case Chart(title=title, bars=bars):
            return len(title) + PART_WEIGHT + sum(map(_weigh_bar, bars))
        case OptionRows(rows=options):
            return sum(map(_weigh_option, options))
        case Divider():
            return 0
        case _:
            assert_never(element)


def _weigh_spans(spans: Spans) -> int:
    return len(plain(spans)) + PART_WEIGHT * len(spans)


def _weigh_pair(pair: tuple[str, Spans]) -> int:
    label, value = pair
    return len(label) + PART_WEIGHT + _weigh_spans(value)


def _weigh_header(names: tuple[str, ...]) -> int:
    return _weigh_row(tuple((name,) for name in names))


def _weigh_row(row: tuple[Spans, ...]) -> int:
    return sum(_weigh_spans(cell) + PART_WEIGHT for cell in row)


def _weigh_bar(bar: tuple[str, int]) -> int:
    label, _ = bar
    return len(label) + _BAR_WEIGHT + PART_WEIGHT


def _weigh_option(row: OptionRow) -> int:
    label_weight = len(row.label) if isinstance(row.label, str) else DATE_WEIGHT
    weight = label_weight + len(row.count_text) + len(row.details) + _BAR_WEIGHT + 3 * PART_WEIGHT
    if row.button:  # it has a visible text in addition to its label for screen readers
        weight += _weigh_button(row.button) + MAX_LABEL_LENGTH
    return weight


def _weigh_button(button: Button) -> int:
    return min(len(button.label), MAX_LABEL_LENGTH) + len(encode_button_value(button.command, button.args))
