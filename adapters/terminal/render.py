"""Writes a card as rows of text, with a number for each button."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from datetime import datetime
from itertools import groupby, takewhile
from typing import assert_never

from adapters.chat.addressing import SLASH_COMMAND
from adapters.terminal.entries import Fragment, Look, Row
from adapters.text.bars import format_bar
from adapters.text.blocks import format_plain_text
from adapters.text.times import format_local_time
from bot import views
from bot.phrases import Localizer

WIDTH = 80
"""Characters after which a row of buttons is broken."""
INDENT = Fragment(Look.PLAIN, "  ")
_GAP = Fragment(Look.PLAIN, "   ")
_LOOKS = {
    views.Style.HEADING: Look.STRONG,
    views.Style.SUBHEADING: Look.STRONG,
    views.Style.MUTED: Look.MUTED,
    views.Style.NOTICE: Look.NOTICE,
}


Pressable = views.Button | views.Actions
"""A button, or a closed menu."""


def get_label(pressable: Pressable) -> str:
    return pressable.label if isinstance(pressable, views.Button) else pressable.menu


def render_number(number: int, label: str) -> Row:
    return (Fragment(Look.NUMBER, f"[{number}]"), Fragment(Look.PLAIN, f" {label}"))


def flow_choices(choices: Iterable[Row]) -> list[Row]:
    """Puts buttons or options next to each other, in as many rows as they need."""
    rows: list[Row] = []
    for choice in choices:
        if rows and _measure((*rows[-1], _GAP, *choice)) <= WIDTH:
            rows[-1] = (*rows[-1], _GAP, *choice)
        else:
            rows.append((INDENT, *choice))
    return rows


def _measure(row: Row) -> int:
    return sum(len(fragment.text) for fragment in row)


@dataclass(slots=True)
class Renderer:
    """Writes for one reader. The numbers of the buttons continue from one card to the next."""

    l10n: Localizer
    zone: str
    now: datetime
    buttons: list[Pressable] = field(default_factory=list)
    """those that have a number so far, from 1"""

    def write_time(self, at: datetime) -> str:
        return format_local_time(at, self.zone, self.l10n.language, self.now)

    def render_card(self, card: views.Card) -> list[Row]:
        title = [(Fragment(Look.STRONG, card.title),)] if card.is_headed and card.title else []
        own = card.own
        own_view = (
            [views.Actions((views.Button(own.label, own.command, own.args),))] if own and own.label else []
        )
        return [*title, *self.render_body((*card.body, *own_view))]

    def render_body(self, body: Iterable[views.Element]) -> list[Row]:
        rows: list[Row] = []
        for are_buttons, elements in groupby(
            map(_simplify, body), lambda part: isinstance(part, views.Actions)
        ):
            rendered = [row for element in elements for row in self._render_element(element)]
            rows += flow_choices(rendered) if are_buttons else rendered
        return rows

    def _render_element(self, element: views.Element) -> Iterator[Row]:
        colon = self.l10n.words(": ")
        match element:
            case views.Text(spans=spans, style=style):
                yield self._render_spans(spans, _LOOKS.get(style, Look.PLAIN))
            case views.Prose(lines=lines):
                yield (Fragment(Look.PLAIN, format_plain_text(lines)),)
            case views.Fields(pairs=pairs):
                for label, value in pairs:
                    yield (Fragment(Look.MUTED, f"{label}{colon}"), *self._render_spans(value))
            case views.Table(header=header, rows=rows):
                yield (Fragment(Look.MUTED, " · ".join(filter(None, header))),)
                yield from (self._render_spans(views.join_facts(*row)) for row in rows)
            case views.Chart():
                yield from _render_chart(element)
            case views.Divider():
                yield ()
            case views.Actions(menu=menu) if menu:
                yield self._render_button(element, menu)
            case views.Actions(buttons=buttons):
                yield from self._render_buttons(buttons)
            case views.OptionRows():
                yield from self._render_options(element)
            case _:
                assert_never(element)

    def _render_buttons(self, buttons: tuple[views.Button, ...]) -> Iterator[Row]:
        """As in a chat, a menu has the buttons that few people need."""
        usual = tuple(takewhile(lambda button: button.style is not views.Style.MUTED, buttons))
        rare = buttons[len(usual) :]
        if len(rare) < 2:
            yield from (self._render_button(button, button.label) for button in buttons)
            return
        yield from (self._render_button(button, button.label) for button in usual)
        more = self.l10n.words("More…")
        yield self._render_button(views.Actions(rare, more), more)

    def render_menu(self, menu: views.Actions) -> list[Row]:
        return flow_choices(self._render_button(button, button.label) for button in menu.buttons)

    def _render_options(self, options: views.OptionRows) -> Iterator[Row]:
        for row in options.rows:
            label = row.label if isinstance(row.label, str) else self.write_time(row.label.at)
            name = self._render_button(row.button, label) if row.button else (Fragment(Look.PLAIN, label),)
            bar = () if row.count is None else (f"  {format_bar(row.count, options.total)} ",)
            yield (INDENT, *name, *self._render_spans((*bar, *row.figures)))

    def _render_button(self, button: Pressable, label: str) -> Row:
        if isinstance(button, views.Button) and button.url:
            return self._render_spans((views.Link(label, button.url),))
        self.buttons.append(button)
        return render_number(len(self.buttons), label)

    def _render_spans(self, spans: views.Spans, look: Look = Look.PLAIN) -> Row:
        return [self._render_span(span, look) for span in spans]

    def _render_span(self, span: views.Span, look: Look) -> Fragment:
        match span:
            case str():
                return Fragment(look, span)
            case views.Strong(text=text):
                return Fragment(Look.STRONG, text)
            case views.Link(text=text, url=url):
                return Fragment(look, url if text in ("", url) else f"{text} <{url}>")
            case views.Person(name=name):
                return Fragment(look, name)
            case views.Moment(at=at):
                return Fragment(look, self.write_time(at))
            case views.Code(text=text):
                return Fragment(Look.CODE, text)
            case views.Typed(text=text):
                return Fragment(Look.CODE, f"{SLASH_COMMAND} {text}")
            case _:
                assert_never(span)


def _simplify(element: views.Element) -> views.Element:
    """Options that nobody has chosen yet need no bars, only their buttons."""
    if isinstance(element, views.OptionRows) and all(row.button and not row.count for row in element.rows):
        return views.Actions(element.buttons)
    return element


def _render_chart(chart: views.Chart) -> Iterator[Row]:
    yield (Fragment(Look.STRONG, chart.title),)
    total = sum(count for _, count in chart.bars)
    for label, count in chart.bars:
        yield (INDENT, Fragment(Look.PLAIN, f"{label}  {format_bar(count, total)} {count}"))
