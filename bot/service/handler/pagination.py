"""Shows a card that is too long for one message in parts, each with a button to the next."""

from __future__ import annotations

import math
import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
from typing import TypeVar, assert_never

from bot.commands.context import Context
from bot.domain.prose import Lines, ProseLine, Run, split_tables
from bot.domain.spelling import hash_text, read_number
from bot.requests import Args, Reply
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

ROOM = 8000
"""The weight of a part: its characters, and `MARKUP` for each span. Slack takes about 10,000."""
HEAVIEST = 4000
"""The weight of one element. It keeps a text below Slack's 1,000 spans."""
MARKUP = 5
LIGHTEST_ELEMENT = 200
"""An element counts at least this much, so that a part has at most 40. Slack takes 50."""
LIGHTEST_ROW = 50
"""The same for a row, so that a table has at most 80. Slack takes 100."""
BUTTONS_A_ROW = 8
PLACE = "read-from"
"""Among the values of a button: how many parts were read, and a digest of them."""

_PASSAGE = re.compile(r".{1,1500}(?:\s+|$)|.{1500}", re.DOTALL)

Item = TypeVar("Item")
Part = tuple[Element, ...]


def show_in_parts(ctx: Context, reply: Reply) -> Reply:
    """The part that the request asks for. The command must only read, because each part runs it again."""
    card = reply.view
    if not isinstance(card, Card) or reply.refused or reply.public:
        return reply
    parts = split_body(card.body)
    place = ctx.request.args.by_name.get(PLACE, "")
    read = read_number(place.partition("-")[0])
    notes: list[Text] = []
    if place and (read >= len(parts) or place != _write_place(parts[:read])):
        read = 0
        notes.append(
            ctx.l10n.text(
                "The content changed while you were reading, so you are back at the beginning.", Style.NOTICE
            )
        )
    if len(parts) <= 1:
        return replace(reply, view=replace(card, body=(*notes, *card.body)))
    notes.append(ctx.muted("Part {number} of {count}", number=read + 1, count=len(parts)))
    body: list[Element] = [*notes, *parts[read]]
    if read + 1 < len(parts):
        args = Args.from_names({**ctx.raw_values, PLACE: _write_place(parts[: read + 1])}).to_button()
        body.append(Actions((ctx.button("Continue reading", ctx.command.name, *args, style=Style.PRIMARY),)))
    return replace(reply, view=replace(card, body=tuple(body)))


def _write_place(read: Sequence[Part]) -> str:
    """If these parts change, the next one begins elsewhere, and the reader would miss something."""
    return f"{len(read)}-{hash_text(repr(read))[:8]}"


def split_body(body: Iterable[Element]) -> list[Part]:
    """The parts, each of which fits a message. Headings and buttons stay with their text."""
    passages: list[Part] = []
    for piece in (piece for element in body for piece in _split_element(element)):
        is_attached = bool(passages) and (isinstance(piece, Actions) or _is_heading(passages[-1][-1]))
        if is_attached and _weigh_part((*passages[-1], piece)) <= ROOM:
            passages[-1] += (piece,)
        else:
            passages.append((piece,))
    return [sum(several, ()) for several in _pack(passages, _weigh_part, ROOM)]


def _is_heading(element: Element) -> bool:
    if isinstance(element, Prose):
        return any(line.is_heading for line in element.lines[-1:])
    return isinstance(element, Text) and element.style in (Style.HEADING, Style.SUBHEADING)


def _pack(
    items: Iterable[Item], weigh: Callable[[Item], int], room: int = HEAVIEST
) -> list[tuple[Item, ...]]:
    """Groups of neighbours that fit into `room` together."""
    groups: list[list[Item]] = []
    left = 0
    for item in items:
        weight = weigh(item)
        if not groups or weight > left:
            groups.append([])
            left = room
        groups[-1].append(item)
        left -= weight
    return [tuple(group) for group in groups]


def _split_element(element: Element) -> Iterable[Element]:
    match element:
        case _ if _weigh_element(element) <= HEAVIEST:
            return (element,)
        case Text(spans=spans):
            short = (piece for span in spans for piece in _split_span(span))
            return (replace(element, spans=some) for some in _pack(short, _weigh_span))
        case Prose(lines=lines):
            pieces = (some for passage in split_tables(lines) for some in _split_passage(passage))
            return (replace(element, lines=some) for some in pieces)
        case Fields(pairs=pairs):
            return _split_rows(element, [((label,), value) for label, value in pairs], ())
        case Table(header=header, rows=rows):
            return _split_rows(element, rows, header)
        case Chart(bars=bars):
            return (replace(element, bars=some) for some in _pack(bars, _weigh_bar))
        case OptionRows(rows=options):
            return (replace(element, rows=some) for some in _pack(options, _weigh_option))
        case Actions() | Divider():
            return (element,)
        case _:
            assert_never(element)


def _split_rows(
    element: Fields | Table, rows: Iterable[tuple[Spans, ...]], header: tuple[str, ...]
) -> Iterator[Element]:
    """Each piece of a table repeats its header. A row that is too long by itself becomes paragraphs."""
    for some in _pack(rows, _weigh_row):
        if _weigh_row(some[0]) > HEAVIEST:
            yield from _split_element(Text(join_facts(*some[0]), element.language))
        elif isinstance(element, Table):
            yield Table(header, some, element.language)
        else:
            yield Fields(tuple((plain(label), value) for label, value in some), element.language)


def _split_span(span: Span) -> Iterable[Span]:
    if isinstance(span, Strong):
        return map(Strong, _PASSAGE.findall(span.text))
    return _PASSAGE.findall(span) if isinstance(span, str) else (span,)


def _split_passage(lines: Lines) -> Iterator[Lines]:
    """Each piece of a member's table repeats its header. A row that is too long by itself becomes text."""
    header = lines[0]
    room = HEAVIEST - _weigh_line(header)
    if not header.is_row or len(lines) == 1 or room < HEAVIEST // 2:
        yield from _split_text(lines)
        return
    for rows in _pack(lines[1:], _weigh_line, room):
        yield from [(header, *rows)] if _weigh_line(rows[0]) <= room else _split_text((header, *rows))


def _split_text(lines: Lines) -> list[Lines]:
    """A heading goes with the lines below it."""
    texts = (replace(line, runs=line.inline, is_row=False) if line.is_row else line for line in lines)
    pieces = _pack((piece for line in texts for piece in _split_line(line)), _weigh_line)
    ends = ((some[:-1], some[-1:]) if some[-1].is_heading else (some,) for some in pieces)
    return [some for several in ends for some in several if some]


def _split_line(line: ProseLine) -> Iterator[ProseLine]:
    if _weigh_line(line) <= HEAVIEST:
        yield line
        return
    runs = (replace(run, text=words) for run in line.runs for words in _PASSAGE.findall(run.text))
    first, *others = _pack(runs, _weigh_run)
    yield replace(line, runs=first)
    yield from map(ProseLine, others)


def _weigh_part(part: Part) -> int:
    return sum(max(_weigh_element(element), LIGHTEST_ELEMENT) for element in part)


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
            rows_of_buttons = math.ceil(len(buttons) / BUTTONS_A_ROW) + bool(element.above)
            return max(sum(map(_weigh_span, words)), rows_of_buttons * LIGHTEST_ELEMENT)
        case Divider():
            return 0
        case _:
            assert_never(element)


def _weigh_span(span: Span) -> int:
    return len(plain((span,))) + MARKUP + (len(span.url) if isinstance(span, Link) else 0)


def _weigh_row(row: tuple[Spans, ...]) -> int:
    return max(sum(MARKUP + sum(map(_weigh_span, cell)) for cell in row), LIGHTEST_ROW)


def _weigh_bar(bar: tuple[str, int]) -> int:
    return len(bar[0]) + LIGHTEST_ROW


def _weigh_option(row: OptionRow) -> int:
    """Its label and its bar each take as much room as an element."""
    return sum(map(_weigh_span, row.to_line(""))) + 2 * LIGHTEST_ELEMENT


def _weigh_line(line: ProseLine) -> int:
    """A line also has a gap, a break and a marker, and each cell of a row has markup of its own."""
    weight = 3 * MARKUP + len(line.marker) + 1 + sum(map(_weigh_run, line.runs))
    return max(weight + 2 * MARKUP * len(line.cells), LIGHTEST_ROW) if line.is_row else weight


def _weigh_run(run: Run) -> int:
    return len(run.text) + MARKUP + len(run.url)
