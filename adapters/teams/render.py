"""Renders views as Adaptive Cards of version 1.5, the latest that Teams shows.

After a press, that person sees another card instead of the first. When the message is edited, Teams asks
again for the personal view of everybody whom the card names. A form would lose its input then, so forms open
in a dialog if several people see the message.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from functools import lru_cache
from typing import assert_never

import orjson

from adapters.chat import ranking
from adapters.teams import buttons
from adapters.teams.button_data import OWN_VIEW, STEP
from adapters.teams.inputs import render_inputs
from adapters.teams.lines import Block, render_heading
from adapters.teams.option_rows import render_option_rows
from adapters.teams.pictures import render_picture
from adapters.teams.prose import write_prose
from adapters.teams.shortening import shorten_view
from adapters.teams.spans import Reader, SpanWriter, is_valid_link
from adapters.teams.tables import write_table
from adapters.text.card_text import shorten_text, shorten_title
from bot.files.chat_lines import keep_first_picture
from bot.phrases import Localizer, Localizers
from bot.views import (
    Actions,
    Button,
    Card,
    Chart,
    Divider,
    Element,
    Fields,
    Form,
    Link,
    OptionRows,
    Prose,
    Strong,
    Style,
    Table,
    Text,
    View,
    plain,
)
from bot.votes.cards.ballot_forms import PREVIEW_FIELD, name_preview_button

CONTENT_TYPE = "application/vnd.microsoft.card.adaptive"
LARGEST_CARD = 28 * 1024  # bytes of JSON
LONGEST_TITLE = 400
LONGEST_SUMMARY = 60  # characters of a notification that phones show
LONGEST_NAME = 100
LONGEST_FALLBACK = 600
BAR = 10  # characters of the longest bar, which fits next to a short label on a phone

_LOOKS: dict[Style, Block] = {Style.MUTED: {"isSubtle": True}, Style.DANGER: {"weight": "Bolder"}}


def render_view(view: View, reader: Reader, localizers: Localizers, *, dialog: bool = False) -> Block:
    """Renders a view as an Adaptive Card. If it is too long for Teams, shortens it and says so."""
    l10n = localizers(view.language)

    def render(view: View, *, shortened: bool = False) -> Block:
        card = _CardRenderer(reader, l10n, dialog, is_compact=False).render(view, shortened=shortened)
        if _fits(card):
            return card
        return _CardRenderer(reader, l10n, dialog, is_compact=True).render(view, shortened=shortened)

    if isinstance(view, Card) and view.brief:
        view = replace(view, body=view.brief)
    card = render(view)
    while not _fits(card):
        if shorter := shorten_view(view):
            view = shorter
            card = render(shorter, shortened=True)
        elif isinstance(view, Form):
            view = ranking.render_form_too_long(view, l10n, "Teams")
            card = render(view)
        else:
            return render(Card(view.title, (), view.language), shortened=True)
    return card


def _fits(card: Block) -> bool:
    return len(orjson.dumps(card)) <= LARGEST_CARD


def summarise_view(view: View) -> str:
    """One line for notifications and the list of chats."""
    return shorten_title(view.title, LONGEST_SUMMARY)


@lru_cache(buttons.CACHE_SIZE)
def _render_title(text: str) -> tuple[Block, ...]:
    """A title is plain text, so it is the same for all readers."""
    return tuple(render_heading(SpanWriter(Reader("UTC", "")).list_runs((text,), ""), "Large"))


class _CardRenderer:
    """Renders one card. A compact one writes members' tables as lines, which take far fewer bytes."""

    def __init__(self, reader: Reader, l10n: Localizer, dialog: bool, *, is_compact: bool) -> None:
        self._is_compact = is_compact
        self._reader = reader
        self._writer = SpanWriter(reader)
        self._l10n = l10n
        self._dialog = dialog
        self._menus = 0

    def render(self, view: View, *, shortened: bool) -> Block:
        elements = view.body if isinstance(view, Card) else view.intro
        own = view.own if isinstance(view, Card) and self._reader.voters is not None else None
        body = self._render_elements(keep_first_picture(elements))
        if isinstance(view, Form) or view.is_headed or not elements:
            body[:0] = _render_title(shorten_text(view.title, LONGEST_TITLE))
        if own and own.label:
            row = self._render_actions(Actions((Button(own.label, own.command, own.args),)), elements)
            body += buttons.add_data(row, {OWN_VIEW: True})
        if isinstance(view, Form):
            body += self._render_form(view)
        if shortened:
            body += self._render_text(
                self._l10n.text("This message is too long for Teams, so the end was cut off.", Style.MUTED)
            )
        if self._reader.crowded:
            body = buttons.mark_refreshed(body, self._reader)
        if self._reader.step:
            body = buttons.add_data(body, {STEP: self._reader.step})
        return {
            "$schema": "http://adaptivecards.io/schemas/adaptive-card.json",
            "type": "AdaptiveCard",
            "version": "1.5",
            "lang": view.language,
            "fallbackText": shorten_text(_write_fallback(view.title, elements), LONGEST_FALLBACK),
            "body": body,
            "msteams": {"width": "Full", "entities": self._writer.entities},
            **({"refresh": buttons.render_refresh(own, self._reader)} if own else {}),
        }

    def _render_form(self, form: Form) -> list[Block]:
        inputs = render_inputs(form, self._writer, self._l10n)
        if look := name_preview_button(form, self._l10n):
            form = replace(form, submit=look, args=(*form.args, (PREVIEW_FIELD, "1")))
        return [*inputs, buttons.render_submit(form, self._l10n, dialog=self._dialog)]

    def _render_elements(self, elements: Sequence[Element]) -> list[Block]:
        body: list[Block] = []
        is_divided = False
        for element in elements:
            blocks = (
                self._render_actions(element, elements)
                if isinstance(element, Actions)
                else self._render_element(element)
            )
            if is_divided and blocks:
                blocks[0] = {**blocks[0], "separator": True, "spacing": "Medium"}
            is_divided = isinstance(element, Divider) or (is_divided and not blocks)
            body += blocks
        return body

    def _render_actions(self, actions: Actions, among: Sequence[Element]) -> list[Block]:
        """The buttons or their menu, and above them what they cannot show."""
        if actions.menu:
            self._menus += 1
            lines = [actions.above] if actions.above else []
            rows: Sequence[Block] = [
                buttons.render_menu(actions, self._menus, self._l10n, dialog=self._dialog)
            ]
        else:
            titles, lines = buttons.fit_labels(actions.buttons, among)
            rows = buttons.render_rows(actions.buttons, tuple(titles), dialog=self._dialog)
        return [
            *(block for line in lines for block in self._render_text(self._l10n.paragraph(line))),
            *rows,
        ]

    def _render_element(
        self, element: Text | Prose | Fields | Table | Chart | OptionRows | Divider
    ) -> list[Block]:
        match element:
            case Text():
                line = self._render_text(element)
                return render_picture(element.picture, line) if element.picture else line
            case Prose():
                return write_prose(element.lines, is_compact=self._is_compact)
            case Fields():
                return self._render_fields(element)
            case Table():
                return list(write_table(element, self._writer))
            case Chart():
                return self._render_chart(element)
            case OptionRows():
                return render_option_rows(element, self._writer, dialog=self._dialog)
            case Divider():
                return []  # becomes a line above the next element
            case _:
                assert_never(element)

    def _render_text(self, text: Text) -> list[Block]:
        link = text.spans[0] if len(text.spans) == 1 else None
        if isinstance(link, Link) and is_valid_link(link) and 0 < len(link.text) <= buttons.SHORT_LABEL:
            return [buttons.render_link(link.text, link.url)]
        if text.style is Style.HEADING:
            return render_heading(self._writer.list_runs(text.spans, text.language), "Medium")
        blocks = self._writer.render_paragraphs(text.spans, text.language, _LOOKS.get(text.style, {}))
        for block in blocks[1:]:
            block["spacing"] = "None"
        if text.style is Style.NOTICE:
            return [{"type": "Container", "style": "emphasis", "items": blocks}]
        return blocks

    def _render_fields(self, fields: Fields) -> list[Block]:
        blocks: list[Block] = []
        for label, value in fields.pairs:
            spans = (Strong(shorten_text(label, LONGEST_NAME)), "  ", *value)
            blocks += self._writer.render_paragraphs(spans, fields.language, {})
        return [{**block, "spacing": "Small"} for block in blocks]

    def _render_chart(self, chart: Chart) -> list[Block]:
        most = max((count for _, count in chart.bars), default=0)
        blocks = self._writer.render_paragraphs((Strong(chart.title),), chart.language, {})
        for label, count in chart.bars:
            bar = "█" * round(BAR * max(count, 0) / most) if most > 0 else ""
            blocks += self._writer.render_paragraphs(
                (f"{shorten_text(label, LONGEST_NAME)}  ", Strong(str(count)), f"  {bar}"), chart.language, {}
            )
        return [{**block, "spacing": "Small"} for block in blocks]


def _write_fallback(title: str, elements: Sequence[Element]) -> str:
    """The text of a card, for clients that cannot show it."""
    lines = [title]
    for element in elements:
        match element:
            case Text(spans=spans):
                lines.append(plain(spans))
            case Prose(words=words):
                lines.append(words)
            case OptionRows(rows=rows):
                lines += (plain(row.to_line(" ")) for row in rows)
    return "\n".join(lines)
