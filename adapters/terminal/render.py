"""Renders a card as rows of text for the terminal, with a number for each button.

The user presses a button by typing its number. A `Row` is a sequence of `Fragment`s, which are pieces of text
in one style.

A card's body consists of elements, such as paragraphs (`Text`) and a member's formatted text (`Prose`).
`Actions` is a group of buttons, or a menu of them if it has a name in `menu`.
"""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from datetime import datetime
from itertools import groupby, takewhile
from typing import assert_never

from adapters.chat.addressing import SLASH_COMMAND
from adapters.terminal.entries import Fragment, Row, TextStyle
from adapters.text.bars import format_bar
from adapters.text.blocks import format_plain_text
from adapters.text.times import format_local_time
from bot import views
from bot.phrases import Localizer

MAX_ROW_LENGTH = 80
"""The number of characters after which a row of buttons wraps."""
INDENT = Fragment(TextStyle.PLAIN, "  ")
_GAP = Fragment(TextStyle.PLAIN, "   ")
_TEXT_STYLES = {
    views.Style.HEADING: TextStyle.STRONG,
    views.Style.SUBHEADING: TextStyle.STRONG,
    views.Style.MUTED: TextStyle.MUTED,
    views.Style.NOTICE: TextStyle.NOTICE,
}


Pressable = views.Button | views.Actions
"""Something that gets a number: a button, or a closed menu of buttons."""


def get_label(pressable: Pressable) -> str:
    return pressable.label if isinstance(pressable, views.Button) else pressable.menu


def render_numbered_label(number: int, label: str) -> Row:
    return (Fragment(TextStyle.NUMBER, f"[{number}]"), Fragment(TextStyle.PLAIN, f" {label}"))


def wrap_choices(choices: Iterable[Row]) -> list[Row]:
    """Puts buttons or options next to each other, in as many rows as they need."""
    rows: list[Row] = []
    for choice in choices:
        if rows and _count_characters((*rows[-1], _GAP, *choice)) <= MAX_ROW_LENGTH:
            rows[-1] = (*rows[-1], _GAP, *choice)
        else:
            rows.append((INDENT, *choice))
    return rows


def _count_characters(row: Row) -> int:
    return sum(len(fragment.text) for fragment in row)


@dataclass(slots=True)
class Renderer:
    """Renders cards for one reader. The buttons' numbers continue from one card to the next."""

    l10n: Localizer
    zone: str
    now: datetime
    buttons: list[Pressable] = field(default_factory=list)
    """The buttons and menus that are numbered so far. The first has the number 1."""

    def format_time(self, at: datetime) -> str:
        return format_local_time(at, self.zone, self.l10n.language, self.now)

    def render_card(self, card: views.Card) -> list[Row]:
        """Renders the title, unless the card hides it (`is_headed`), and the body.

        A shared card may have a personal view (`own`), such as the reader's ballot. If that has a label, a
        last button opens it.
        """
        title = [(Fragment(TextStyle.STRONG, card.title),)] if card.is_headed and card.title else []
        personal_view = card.own
        personal_view_button = (
            [views.Actions((views.Button(personal_view.label, personal_view.command, personal_view.args),))]
            if personal_view and personal_view.label
            else []
        )
        return [*title, *self.render_body((*card.body, *personal_view_button))]

    def render_body(self, body: Iterable[views.Element]) -> list[Row]:
        """Renders the elements. Consecutive groups of buttons share their rows."""
        rows: list[Row] = []
        for are_buttons, elements in groupby(
            map(_simplify_options, body), lambda part: isinstance(part, views.Actions)
        ):
            rendered = [row for element in elements for row in self._render_element(element)]
            rows += wrap_choices(rendered) if are_buttons else rendered
        return rows

    def _render_element(self, element: views.Element) -> Iterator[Row]:
        colon = self.l10n.words(": ")
        match element:
            case views.Text(spans=spans, style=style):
                yield self._render_spans(spans, _TEXT_STYLES.get(style, TextStyle.PLAIN))
            case views.Prose(lines=lines):
                yield (Fragment(TextStyle.PLAIN, format_plain_text(lines)),)
            case views.Fields(pairs=pairs):
                for label, value in pairs:
                    yield (Fragment(TextStyle.MUTED, f"{label}{colon}"), *self._render_spans(value))
            case views.Table(header=header, rows=rows):
                yield (Fragment(TextStyle.MUTED, " · ".join(filter(None, header))),)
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
        """Yields one row for each button.

        As in Slack and Teams, rarely needed buttons go into a *More…* menu: the first muted one and all after
        it, if they are at least two.
        """
        main_buttons = tuple(takewhile(lambda button: button.style is not views.Style.MUTED, buttons))
        menu_buttons = buttons[len(main_buttons) :]
        if len(menu_buttons) < 2:
            yield from (self._render_button(button, button.label) for button in buttons)
            return
        yield from (self._render_button(button, button.label) for button in main_buttons)
        more_label = self.l10n.words("More…")
        yield self._render_button(views.Actions(menu_buttons, more_label), more_label)

    def render_menu(self, menu: views.Actions) -> list[Row]:
        """Renders the buttons of an opened menu."""
        return wrap_choices(self._render_button(button, button.label) for button in menu.buttons)

    def _render_options(self, options: views.OptionRows) -> Iterator[Row]:
        """Yields a row for each option of a poll or vote.

        If its count is visible, the row has a bar and the `figures`, which are the count and the voters'
        names.
        """
        for row in options.rows:
            label = row.label if isinstance(row.label, str) else self.format_time(row.label.at)
            name = (
                self._render_button(row.button, label) if row.button else (Fragment(TextStyle.PLAIN, label),)
            )
            bar = "" if row.count is None else f"{format_bar(row.count, options.total)} "
            figures = (f"  {bar}", *row.figures) if row.figures else ()
            yield (INDENT, *name, *self._render_spans(figures))

    def _render_button(self, button: Pressable, label: str) -> Row:
        """Gives the button the next number. A button with a URL is rendered as a link instead."""
        if isinstance(button, views.Button) and button.url:
            return self._render_spans((views.Link(label, button.url),))
        self.buttons.append(button)
        return render_numbered_label(len(self.buttons), label)

    def _render_spans(self, spans: views.Spans, look: TextStyle = TextStyle.PLAIN) -> Row:
        return [self._render_span(span, look) for span in spans]

    def _render_span(self, span: views.Span, look: TextStyle) -> Fragment:
        match span:
            case str():
                return Fragment(look, span)
            case views.Strong(text=text):
                return Fragment(TextStyle.STRONG, text)
            case views.Link(text=text, url=url):
                return Fragment(look, url if text in ("", url) else f"{text} <{url}>")
            case views.Person(name=name):
                return Fragment(look, name)
            case views.Moment(at=at):
                return Fragment(look, self.format_time(at))
            case views.Code(text=text):
                return Fragment(TextStyle.CODE, text)
            case views.Typed(text=text):
                return Fragment(TextStyle.CODE, f"{SLASH_COMMAND} {text}")
            case _:
                assert_never(span)


def _simplify_options(element: views.Element) -> views.Element:
    """Replaces options that have no counts yet with just their buttons, because they need no bars."""
    if not isinstance(element, views.OptionRows):
        return element
    is_bare = all(row.button and not (row.count or row.count_text) for row in element.rows)
    return views.Actions(element.buttons) if is_bare else element


def _render_chart(chart: views.Chart) -> Iterator[Row]:
    yield (Fragment(TextStyle.STRONG, chart.title),)
    total = sum(count for _, count in chart.bars)
    for label, count in chart.bars:
        yield (INDENT, Fragment(TextStyle.PLAIN, f"{label}  {format_bar(count, total)} {count}"))
