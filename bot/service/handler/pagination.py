"""Shows a card that is too long for one message in parts, each with a button to the next.

Sizes are estimated as a *weight*: roughly the number of characters, with a surcharge for markup. Minimum
weights for elements and rows also keep a part within Slack's limits on their number. Nothing is stored:
*Continue reading* runs the command again, with a cursor.

`split_body` first splits each element that is too heavy into *pieces*. Pieces that must stay together form a
*block*, and neighbouring blocks are packed into *parts*. A part is one message.

A card has two sorts of text:

- `Text` is a paragraph that Plenary has written. It consists of *spans*: plain strings, bold text, links and
  so on.
- `Prose` is a member's formatted text. It has lines, and each line consists of *runs*, which are stretches of
  text in one style. A line can be a heading, a list item or a table's row (`is_row`).
"""

import math
import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import chain
from typing import assert_never

from bot.args import Args
from bot.commands.context import Context
from bot.domain.prose import Lines, ProseLine, Run, split_tables
from bot.domain.spelling import hash_text, read_number
from bot.requests import Reply
from bot.views import (
    Actions,
    Card,
    Chart,
    Divider,
    Element,
    Fields,
    Link,
    OptionRow,
    OptionRows,
    Prose,
    Span,
    Spans,
    Strong,
    Style,
    Table,
    Text,
    join_facts,
    plain,
)

MAX_PART_WEIGHT = 8000
"""The greatest weight of a part. Slack accepts about 10,000 characters."""
MAX_ELEMENT_WEIGHT = 4000
"""A heavier element is split. This keeps a text below Slack's limit of 1,000 spans."""
MARKUP_WEIGHT = 5
"""The weight that each span has in addition to its characters."""
MIN_ELEMENT_WEIGHT = 200
"""An element weighs at least this much, so that a part has at most 40. Slack accepts 50."""
MIN_ROW_WEIGHT = 50
"""A row weighs at least this much, so that a table has at most 80. Slack accepts 100."""
BUTTONS_PER_ROW = 8
CURSOR_FIELD = "read-from"
"""The button's argument with the cursor: the number of parts read and their digest, as in "2-9f3a01bc"."""

# Matches up to 1,500 characters that end at whitespace or at the end, or else exactly 1,500.
_TEXT_CHUNK = re.compile(r".{1,1500}(?:\s+|$)|.{1500}", re.DOTALL)

Part = tuple[Element, ...]


def paginate_reply(ctx: Context, reply: Reply) -> Reply:
    """Returns the reply with only the part that the request's cursor asks for, by default the first.

    The command must only read, because each part runs it again.
    """
    card = reply.view
    if not isinstance(card, Card) or reply.refused or reply.public:
        return reply
    parts = split_body(card.body)
    cursor = ctx.request.args.by_name.get(CURSOR_FIELD, "")
    count_text, _, _ = cursor.partition("-")
    read_count = read_number(count_text)
    notes: list[Text] = []
    if cursor and (read_count >= len(parts) or cursor != _format_cursor(parts[:read_count])):
        read_count = 0
        notes.append(
            ctx.l10n.text(
                "The content changed while you were reading, so you are back at the beginning.", Style.NOTICE
            )
        )
    if len(parts) <= 1:
        return replace(reply, view=replace(card, body=(*notes, *card.body)))
    notes.append(ctx.muted("Part {number} of {count}", number=read_count + 1, count=len(parts)))
    body: list[Element] = [*notes, *parts[read_count]]
    if read_count + 1 < len(parts):
        next_cursor = _format_cursor(parts[: read_count + 1])
        args = Args.from_names({**ctx.raw_values, CURSOR_FIELD: next_cursor}).to_button()
        body.append(Actions((ctx.button("Continue reading", ctx.command.name, *args, style=Style.PRIMARY),)))
    return replace(reply, view=replace(card, body=tuple(body)))


def _format_cursor(parts_read: Sequence[Part]) -> str:
    """Returns the cursor after these parts.

    It includes their digest: if they change, the next part begins elsewhere, and the reader would miss
    something.
    """
    return f"{len(parts_read)}-{hash_text(repr(parts_read))[:8]}"


def split_body(body: Iterable[Element]) -> list[Part]:
    """Splits a card's body into parts that each fit a message. Headings and buttons stay with their text."""
    pieces = (piece for element in body for piece in _split_element(element))
    blocks: list[Part] = []  # each block has pieces that must stay together
    for piece in pieces:
        if blocks and _belongs_to_block(piece, blocks[-1]):
            blocks[-1] += (piece,)
        else:
            blocks.append((piece,))
    blocks_per_part = _pack_by_weight(blocks, _weigh_part, MAX_PART_WEIGHT)
    return [tuple(chain.from_iterable(part_blocks)) for part_blocks in blocks_per_part]


def _belongs_to_block(piece: Element, block: Part) -> bool:
    """Whether the piece is a row of buttons or follows a heading, and fits into one part with the block."""
    is_attached = isinstance(piece, Actions) or _ends_with_heading(block[-1])
    return is_attached and _weigh_part((*block, piece)) <= MAX_PART_WEIGHT


def _ends_with_heading(element: Element) -> bool:
    if isinstance(element, Prose):
        return bool(element.lines) and element.lines[-1].is_heading
    return isinstance(element, Text) and element.style in (Style.HEADING, Style.SUBHEADING)


def _pack_by_weight[Item](
    items: Iterable[Item], weigh: Callable[[Item], int], max_weight: int = MAX_ELEMENT_WEIGHT
) -> list[tuple[Item, ...]]:
    """Splits `items`, in order, into groups of at most `max_weight`. A heavier item gets its own group."""
    groups: list[list[Item]] = []
    remaining = 0
    for item in items:
        weight = weigh(item)
        if not groups or weight > remaining:
            groups.append([])
            remaining = max_weight
        groups[-1].append(item)
        remaining -= weight
    return [tuple(group) for group in groups]


def _split_element(element: Element) -> Iterable[Element]:
    match element:
        case _ if _weigh_element(element) <= MAX_ELEMENT_WEIGHT:
            return (element,)
        case Text(spans=spans):
            short_spans = (piece for span in spans for piece in _split_span(span))
            return (replace(element, spans=chunk) for chunk in _pack_by_weight(short_spans, _weigh_span))
        case Prose(lines=lines):
            pieces = (chunk for passage in split_tables(lines) for chunk in _split_passage(passage))
            return (replace(element, lines=chunk) for chunk in pieces)
        case Fields(pairs=pairs):
            return _split_rows(element, [((label,), value) for label, value in pairs], header=())
        case Table(header=header, rows=rows):
            return _split_rows(element, rows, header)
        case Chart(bars=bars):
            return (replace(element, bars=chunk) for chunk in _pack_by_weight(bars, _weigh_bar))
        case OptionRows(rows=options):
            return (replace(element, rows=chunk) for chunk in _pack_by_weight(options, _weigh_option))
        case Actions() | Divider():
            return (element,)
        case _:
            assert_never(element)


def _split_rows(
    element: Fields | Table, rows: Iterable[tuple[Spans, ...]], header: tuple[str, ...]
) -> Iterator[Element]:
    """Splits a table or a list of fields between its rows.

    Each piece of a table repeats the header. A row that is too long by itself becomes paragraphs.
    """
    for chunk in _pack_by_weight(rows, _weigh_row):
        if _weigh_row(chunk[0]) > MAX_ELEMENT_WEIGHT:
            yield from _split_element(Text(join_facts(*chunk[0]), element.language))
        elif isinstance(element, Table):
            yield Table(header, chunk, element.language)
        else:
            yield Fields(tuple((plain(label), value) for label, value in chunk), element.language)


def _split_span(span: Span) -> Iterable[Span]:
    if isinstance(span, Strong):
        return map(Strong, _TEXT_CHUNK.findall(span.text))
    return _TEXT_CHUNK.findall(span) if isinstance(span, str) else (span,)


def _split_passage(lines: Lines) -> Iterator[Lines]:
    """Splits a passage of a member's text, which is either one table or the lines between tables.

    Each piece of a table repeats the header. A row that is too long by itself becomes text.
    """
    header = lines[0]
    max_rows_weight = MAX_ELEMENT_WEIGHT - _weigh_line(header)
    is_table = header.is_row and len(lines) > 1
    is_header_too_heavy = max_rows_weight < MAX_ELEMENT_WEIGHT // 2
    if not is_table or is_header_too_heavy:
        yield from _split_text(lines)
        return
    for rows in _pack_by_weight(lines[1:], _weigh_line, max_rows_weight):
        if _weigh_line(rows[0]) <= max_rows_weight:
            yield (header, *rows)
        else:
            yield from _split_text((header, *rows))


def _split_text(lines: Lines) -> list[Lines]:
    """Splits the lines of a member's text without regard to tables.

    A heading goes with the lines below it.
    """
    # A table's row becomes an ordinary line. `inline_runs` is its text with “|” between the cells.
    text_lines = (
        replace(line, runs=line.inline_runs, is_row=False) if line.is_row else line for line in lines
    )
    short_lines = (short_line for line in text_lines for short_line in _split_line(line))
    pieces: list[Lines] = []
    for chunk in _pack_by_weight(short_lines, _weigh_line):
        if len(chunk) > 1 and chunk[-1].is_heading:
            # Detach the heading. `split_body` then joins it to the piece that follows.
            pieces += [chunk[:-1], chunk[-1:]]
        else:
            pieces.append(chunk)
    return pieces


def _split_line(line: ProseLine) -> Iterator[ProseLine]:
    """Splits a line that is too heavy. Only the first piece keeps its bullet or its style as a heading."""
    if _weigh_line(line) <= MAX_ELEMENT_WEIGHT:
        yield line
        return
    runs = (replace(run, text=chunk) for run in line.runs for chunk in _TEXT_CHUNK.findall(run.text))
    first, *others = _pack_by_weight(runs, _weigh_run)
    yield replace(line, runs=first)
    yield from map(ProseLine, others)


def _weigh_part(part: Part) -> int:
    return sum(max(_weigh_element(element), MIN_ELEMENT_WEIGHT) for element in part)


def _weigh_element(element: Element) -> int:
    match element:
        case Text(spans=spans):
            return sum(map(_weigh_span, spans))
        case Prose(lines=lines):
            return sum(map(_weigh_line, lines))
        case Fields(pairs=pairs):
            return sum(_weigh_row(((label,), value)) for label, value in pairs)
        case Table(header=header, rows=rows):
            return _weigh_row(tuple((name,) for name in header)) + sum(map(_weigh_row, rows))
        case Chart(title=title, bars=bars):
            return len(title) + sum(map(_weigh_bar, bars))
        case OptionRows(rows=options):
            return sum(map(_weigh_option, options))
        case Actions(buttons=buttons):
            words = (word for button in buttons for word in (button.label, button.command, *button.args))
            row_count = math.ceil(len(buttons) / BUTTONS_PER_ROW)
            caption_count = 1 if element.above else 0  # the text above a menu
            return max(sum(map(_weigh_span, words)), (row_count + caption_count) * MIN_ELEMENT_WEIGHT)
        case Divider():
            return 0
        case _:
            assert_never(element)


def _weigh_span(span: Span) -> int:
    url = span.url if isinstance(span, Link) else ""
    return len(plain((span,))) + MARKUP_WEIGHT + len(url)


def _weigh_row(row: tuple[Spans, ...]) -> int:
    return max(sum(MARKUP_WEIGHT + sum(map(_weigh_span, cell)) for cell in row), MIN_ROW_WEIGHT)


def _weigh_bar(bar: tuple[str, int]) -> int:
    label, _ = bar
    return len(label) + MIN_ROW_WEIGHT


def _weigh_option(row: OptionRow) -> int:
    """Returns the weight of a poll's option: its label and figures as one line of text, plus two elements.

    The two elements are its label and its bar.
    """
    return sum(map(_weigh_span, row.to_line(colon=""))) + 2 * MIN_ELEMENT_WEIGHT


def _weigh_line(line: ProseLine) -> int:
    """Returns the weight of a line of a member's text.

    Each line pays for three bits of markup: an empty line before it, its line break, and its `marker`, which
    is the bullet or number of a list item. In a table's row, each cell has markup of its own.
    """
    weight = 3 * MARKUP_WEIGHT + len(line.marker) + 1 + sum(map(_weigh_run, line.runs))
    return max(weight + 2 * MARKUP_WEIGHT * len(line.cells), MIN_ROW_WEIGHT) if line.is_row else weight


def _weigh_run(run: Run) -> int:
    return len(run.text) + MARKUP_WEIGHT + len(run.url)
