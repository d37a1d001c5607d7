"""Renders views as HTML. Each element has a macro in `elements.html`, which escapes all values."""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Hashable, Iterable, Mapping
from dataclasses import dataclass
from datetime import UTC, datetime
from itertools import count, takewhile
from typing import Any, assert_never
from urllib.parse import quote, urlsplit

from jinja2 import Environment
from jinja2.filters import do_mark_safe

from adapters.chat import ranking
from adapters.chat.form_values import build_hidden_fields, is_folded
from adapters.chat.pickers import build_text_box, list_pickers
from adapters.text.card_text import prepare_paragraph
from adapters.text.directions import isolate_rtl_spans
from adapters.text.prose import read_markdown
from adapters.text.prose_html import HtmlAttributes, render_prose_html
from adapters.text.times import format_local_time
from adapters.web.live_parts import name_parts
from bot import views
from bot.files.cards import upload_button
from bot.home.commands.files import ADD_FILE_COMMAND
from bot.phrases import Localizer
from bot.votes.cards.ballot_forms import name_preview_button

MOST_RANKS = 7
"""Number of ranks that fit next to each other. With more options, each gets a list."""
BESIDE = 20
"""Characters of a label that fit next to a bar. Longer labels are placed above it."""
DEEPEST = 6
"""The deepest heading in HTML."""

# http or https with a host, or a path on our site. “//host” would lead to another site.
ADDRESS = re.compile(r"https?://[^\s/\\@]+(?:[/?#][^\s\\]*)?|/(?![/\\])[^\s\\]*", re.ASCII)

_VOTING = ("vote", "answer")
"""Commands whose buttons are the answers of a ballot, which all look alike."""

_PROSE = HtmlAttributes(
    heading=' class="title"', box=' class="box"', frame=' class="wide"', table=' class="figures"',
    figure=' class="end"',
)  # fmt: skip

_DAY = r"\d{4}-\d\d-\d\d"
_PICKERS = {
    "moment": ("datetime-local", re.compile(rf"{_DAY}T\d\d:\d\d")),
    "day": ("date", re.compile(_DAY)),
}
"""The browser's inputs for a whole time or day, and the values they accept. Other values stay plain text."""


@dataclass(frozen=True, slots=True)
class Keys:
    """Hidden values of every form: the session's form token and a number that is used once."""

    token: str
    once: str
    at: str = ""
    """the page's path, if it can show the form again"""
    back: str = ""
    """the page to which a button leads back"""


@dataclass(frozen=True, slots=True)
class Reader:
    l10n: Localizer
    zone: str
    now: datetime | None = None

    def time(self, at: datetime) -> str:
        """Formats a time in the reader's zone, which the page names at the bottom."""
        return format_local_time(at, self.zone, self.language, self.now)

    @property
    def language(self) -> views.Language:
        return self.l10n.language


class Renderer:
    """Renders the views of one page. All results are safe HTML."""

    def __init__(self, environment: Environment, reader: Reader, keys: Keys | None, root: str) -> None:
        self._environment = environment
        self._macros = environment.get_template("parts/elements.html").module
        self._reader = reader
        self.keys = keys
        self._root = root
        self._numbers = count(1)
        self.unsent: tuple[str, Mapping[str, str]] = ("", {})
        """the command and the fields of a form on this page that was refused"""
        self.people: tuple[tuple[str, str], ...] = ()
        """the people whom the forms of this page offer, as (value, label) pairs"""
        self.unused: frozenset[str] = frozenset()
        """the commands that get no button"""
        self.parts: dict[str, str] = {}
        """the live parts that are rendered so far, by id"""
        self.offered: set[views.Button] = set()
        """the buttons that are rendered so far, except the answers of ballots"""
        self.refused: set[views.Button] = set()
        """the buttons to leave out, because the reader would be refused"""
        self._is_filled = False
        self._moments = 0
        self._form_id = ""

    def clone(self) -> Renderer:
        """Returns a second renderer for the same page. Call it before this one has rendered anything."""
        other = Renderer(self._environment, self._reader, self.keys, self._root)
        other.unsent = self.unsent
        other.people = self.people
        other.unused = self.unused
        return other

    def live(self, part_id: str, caller: Callable[[], str]) -> str:
        """Notes the content of an element that follows changes: `{% call html.live("now") %}`."""
        self.parts[part_id] = caller()
        return self.parts[part_id]

    @property
    def shown(self) -> str:
        return name_parts(self.parts)

    def attach_buttons(self, form_id: str) -> None:
        """Makes all later buttons send the form `form_id`, so that none loses what was typed in it."""
        self._form_id = form_id

    def render_default_button(self) -> str:
        """An unseen button for the top of the page, because Enter presses a form's first button."""
        return self._call("default_button", form_id=self._form_id) if self._form_id else ""

    def view(self, view: views.View, level: int = 2) -> str:
        """Renders a card or form as an article with a heading of `level`."""
        match view:
            case views.Card():
                body = self.elements(view.body, level + 1)
                return self._call(
                    "card", title=view.title, lang=self._lang(view.language), level=level, body=body
                )
            case views.Form():
                return self.form(view, level)
            case _:
                assert_never(view)

    def elements(self, elements: tuple[views.Element, ...], level: int = 3) -> str:
        """Renders elements; headings among them have this `level`."""
        return self._join(self._render_element(element, min(level, DEEPEST)) for element in elements)

    def share(self, rendered: dict[Hashable, str], name: Hashable, caller: Callable[[], str]) -> str:
        """Renders a part once for all who have the same `rendered`: `{% call html.share(kept, "agenda") %}`.

        The part must show nothing about its reader. If it has a `Moment`, each time zone gets its own.
        It has no forms or buttons, because they contain a token of one reader.
        """
        local = (name, self._reader.zone)
        if name in rendered:
            return rendered[name]
        if local in rendered:
            self._moments += 1  # for a shared part around this one
            return rendered[local]
        keys = self.keys
        moments = self._moments
        self.keys = None
        try:
            html = caller()
        finally:
            self.keys = keys
        rendered[name if self._moments == moments else local] = html
        return html

    def spans(self, spans: views.Spans) -> str:
        """Renders a text that may itself be part of a link."""
        return self._join(self._render_span(span) for span in isolate_rtl_spans(spans))

    def linking(self, spans: views.Spans) -> str:
        """Renders a text and turns addresses in it into links."""
        return self._join(self._render_span(span) for span in prepare_paragraph(spans))

    def _render_element(self, element: views.Element, level: int) -> str:
        match element:
            case views.Text(picture=views.Picture(link=link)):
                return self._call("picture", name=link.text, url=self._find_own_path(link.url))
            case views.Text(spans=spans, language=language, style=style):
                name = "heading" if style in (views.Style.HEADING, views.Style.SUBHEADING) else "paragraph"
                level = min(level + (style is views.Style.SUBHEADING), DEEPEST)
                return self._call(
                    name, spans=self.linking(spans), style=style.value, lang=self._lang(language), level=level
                )
            case views.Prose():
                return render_prose(element)
            case views.Fields(pairs=pairs, language=language):
                rows = [(label, self.linking(value)) for label, value in pairs]
                return self._call("fields", rows=rows, lang=self._lang(language))
            case views.Table():
                return self._render_table(element)
            case views.Chart(title=title, bars=bars, language=language):
                most = max((number for _, number in bars), default=0)
                measured = [(label, number, _measure_bar(number, most)) for label, number in bars]
                long = any(len(label) > BESIDE for label, _ in bars)
                return self._call("chart", title=title, bars=measured, lang=self._lang(language), long=long)
            case views.OptionRows():
                return self._render_options(element)
            case views.Divider():
                return self._call("divider")
            case views.Actions(buttons=buttons):
                return self.actions(buttons)
            case _:
                assert_never(element)

    def ballot(
        self, buttons: tuple[views.Button, ...], labelled_by: str, reason: views.Paragraph | None = None
    ) -> str:
        """Renders the answers to a question as buttons of equal size, with an optional input for a reason."""
        return self.actions(buttons, "ballot", labelled_by, reason)

    def actions(
        self,
        buttons: tuple[views.Button, ...],
        kind: str = "actions",
        labelled_by: str = "",
        reason: views.Paragraph | None = None,
    ) -> str:
        """Renders buttons as a form. Pages without a session get none, because they could not send it.

        Buttons that few people need are folded behind the others.
        """
        buttons = tuple(button for button in buttons if button not in self.refused)
        if self.keys is None or not buttons:
            return ""
        self.offered.update(button for button in buttons if button.command not in _VOTING)
        is_chosen = buttons[0].command == "vote" and buttons[0].style is views.Style.PRIMARY  # in a mail
        is_ballot = kind == "ballot" or (sum(b.command in _VOTING for b in buttons) > 1 and not is_chosen)
        described = [
            (
                b.label,
                json.dumps((b.command, *b.args)),
                "" if is_ballot else self._choose_look(b.style),
                self._find_address(b),
            )
            for b in buttons
        ]
        at_once = sum(1 for _ in takewhile(lambda button: button.style is not views.Style.MUTED, buttons))
        return self._call(
            "actions",
            buttons=described[: at_once or None],
            folded=described[at_once:] if at_once else (),
            more=self._reader.l10n.words("More"),
            keys=self.keys,
            root=self._root,
            kind=kind,
            labelled_by=labelled_by,
            form_id=self._form_id,
            reason=reason,
        )

    def _find_address(self, button: views.Button) -> str:
        return button.url or (button.page and f"{self._root}/{button.page}")

    def _find_own_path(self, url: str) -> str:
        """A page may only load pictures from the host under which it was opened."""
        path = f"{self._root}{url}" if url.startswith("/") else urlsplit(url).path
        return "/" + quote(path.lstrip("/"), safe="/%")

    def fill(self) -> str:
        """The class of a filled button for the first one that asks, because a page has only one."""
        was_filled, self._is_filled = self._is_filled, True
        return "" if was_filled else "primary"

    def _choose_look(self, style: str) -> str:
        return self.fill() if style == views.Style.PRIMARY else style

    def button(self, label: str, command: str, *args: object, style: str = "", described_by: str = "") -> str:
        """Renders one button that sends a command. `style` is primary, quiet, danger or empty."""
        button = views.Button(label, command, tuple(map(str, args)))
        if self.keys is None or command in self.unused or button in self.refused:
            return ""
        self.offered.add(button)
        press = json.dumps((command, *button.args))
        return self._call(
            "button",
            label=label,
            value=press,
            style=self._choose_look(style),
            described_by=described_by,
            keys=self.keys,
            root=self._root,
            form_id=self._form_id,
        )

    def upload(self, subject: str, style: str = "") -> str:
        """Renders *Add a file* for a subject such as "update:12", unless the reader would be refused."""
        button = views.Button("", ADD_FILE_COMMAND, (subject,))
        if self.keys is None or ADD_FILE_COMMAND in self.unused or button in self.refused:
            return ""
        self.offered.add(button)
        link = upload_button(subject, self._reader.l10n)
        return self._call("link_button", label=link.label, url=self._find_address(link), style=style)

    def send(self, command: str, /, caller: Callable[[Mapping[str, str]], str], **args: object) -> str:
        """Wraps a template's own inputs in a form: `{% call(typed) html.send("update", group=slug) %}`.

        Inputs are called field-NAME. If the form was refused, `typed` contains their values by NAME.
        """
        if self.keys is None:
            return ""
        refused, fields = self.unsent
        is_refused = refused == command and all(fields.get(name) == str(arg) for name, arg in args.items())
        if is_refused:
            self.unsent = ("", {})
        inputs = caller(fields if is_refused else {})
        return self._call("send", command=command, args=args, inputs=inputs, keys=self.keys, root=self._root)

    def _render_options(self, options: views.OptionRows) -> str:
        """Pages without a session get no buttons, because they could not send them."""
        offered = [button for button in options.buttons if button not in self.refused] if self.keys else []
        rows = [
            {
                "label": self.linking((row.label,)),
                "figures": self.spans(row.figures),
                "share": _measure_bar(row.count or 0, max(options.total, row.count or 0)),
                "name": row.button.label if row.button else "",
                "press": json.dumps((row.button.command, *row.button.args))
                if row.button and row.button in offered
                else "",
            }
            for row in options.rows
        ]
        return self._call(
            "options",
            rows=rows,
            choose=options.choose,
            keys=self.keys if offered else None,
            root=self._root,
            form_id=self._form_id,
            lang=self._lang(options.language),
        )

    def _render_table(self, table: views.Table) -> str:
        rows = [[self.linking(cell) for cell in row] for row in table.rows]
        return self._call(
            "table",
            header=table.header,
            rows=rows,
            lang=self._lang(table.language),
            label=", ".join(table.header),
        )

    def form(self, form: views.Form, level: int = 0, wrong: Mapping[str, str] | None = None) -> str:
        """Renders a form, with the errors in `wrong` next to their inputs."""
        errors = wrong or {}
        folded = [field.name for field in form.inputs if is_folded(form, field)]
        inputs = [
            (field.name, self._render_input(field, errors.get(field.name, ""))) for field in form.inputs
        ]
        return self._call(
            "form",
            form=form,
            carried=build_hidden_fields(form),
            others=[(b.label, json.dumps((b.command, *b.args)), self._find_address(b)) for b in form.others],
            intro=self.elements(form.intro, level + 1 if level else 3),
            inputs=[html for name, html in inputs if name not in folded],
            folded=[html for name, html in inputs if name in folded],
            unfolds=any(name in errors for name in folded),
            keys=self.keys,
            lang=self._lang(form.language),
            level=level,
            root=self._root,
            fill=self.fill(),
            look=name_preview_button(form, self._reader.l10n),
            words=self._reader.l10n.words,
        )

    def inputs(self, form: views.Form, wrong: Mapping[str, str]) -> list[tuple[str, str]]:
        """Renders a form's inputs by name, with one picker per date and the errors in `wrong`."""
        return [
            (field.name, self._render_input(field, wrong.get(field.name, ""), is_whole=True))
            for field in form.inputs
        ]

    def _render_input(self, field: views.Input, wrong: str, *, is_whole: bool = False) -> str:
        shared = {
            "field": field,
            "id": f"in{next(self._numbers)}",
            "optional": self._word_optional(field),
            "wrong": wrong,
        }
        match field:
            case views.Line():
                return self._render_line(field, shared, is_whole=is_whole)
            case views.Paragraph():
                return self._call("paragraph_input", **shared)
            case views.Choice():
                return self._call("choice", **shared)
            case views.Several():
                return self._call("several", **shared, words=self._reader.l10n.words)
            case views.Ranking():
                return self._render_ranking(field, shared)
            case _:
                assert_never(field)

    def _render_line(self, field: views.Line, shared: dict[str, Any], *, is_whole: bool) -> str:
        l10n = self._reader.l10n
        if is_whole:
            picker = _PICKERS.get(field.holds)
            fits = picker and (not field.value or picker[1].fullmatch(field.value))
            return self._call("line", **shared, picker=picker[0] if picker and fits else "")
        if pickers := list_pickers(field, l10n):
            return self._call("times", **shared, pickers=pickers, typed=build_text_box(field, l10n))
        is_listed = field.value in ("", *dict(self.people))
        if field.holds == "person" and self.people and (is_listed or not shared["wrong"]):
            known = () if is_listed else ((field.value, field.value),)
            choice = views.Choice(
                field.name, field.label, (*known, *self.people), field.value, "", field.optional
            )
            return self._call("choice", **{**shared, "field": choice})
        return self._call("line", **shared, picker="")

    def _render_ranking(self, field: views.Ranking, shared: dict[str, Any]) -> str:
        places, name = ranking.get_initial_ranks(field), field.name
        rows = [
            (views.ranking_field(name, value), label or value, places.get(value, ""))
            for value, label in field.options
        ]
        words = self._reader.l10n.words
        macro = "ranking" if len(rows) <= MOST_RANKS else "long_ranking"
        return self._call(macro, **shared, rows=rows, no_opinion=views.NO_OPINION, words=words)

    def _word_optional(self, field: views.Input) -> str:
        return self._reader.l10n.words("optional") if field.optional else ""

    def _render_span(self, span: views.Span) -> str:
        match span:
            case str():
                return span
            case views.Strong(text=text):
                return self._call("strong", text=text)
            case views.Code(text=text) | views.Typed(text=text):
                return self._call("code", text=text)
            case views.Person(name=name):
                return self._call("person", name=name)
            case views.Moment(at=at):
                self._moments += 1
                machines = f"{at.astimezone(UTC):%Y-%m-%dT%H:%M:%SZ}"
                return self._call("time", at=machines, shown=self._reader.time(at))
            case views.Link(text=text, url=url):
                if not ADDRESS.fullmatch(url):
                    return text
                address = f"{self._root}{url}" if url.startswith("/") else url
                return self._call("link", text=text or url, url=address)
            case _:
                assert_never(span)

    def _lang(self, language: views.Language) -> str:
        """The language of an element, if it differs from the page's."""
        return "" if language == self._reader.language else language

    def _join(self, pieces: Iterable[str]) -> str:
        """Joins parts of a page. Plain text among them is escaped."""
        return self._call("all", pieces=pieces)

    def _call(self, macro: str, **values: Any) -> str:  # noqa: ANN401 - whatever the macro takes
        html: str = getattr(self._macros, macro)(**values)
        return html


def render_prose(text: views.Prose | str) -> str:
    """Renders a member's text, or its Markdown. Templates have it as the filter `prose`."""
    lines = read_markdown(text) if isinstance(text, str) else text.lines
    return do_mark_safe(f'<div class="text">{render_prose_html(lines, _PROSE)}</div>')


def _measure_bar(number: int, most: int) -> int:
    """The length of a bar in per cent of the longest. Small numbers stay visible."""
    return max(round(100 * number / most), 2) if number > 0 else 0


def is_empty(field: views.Input) -> bool:
    match field:
        case views.Ranking():
            return not field.places
        case views.Several():
            return not any(field.values)
        case views.Choice():
            return field.value not in {value for value, _ in field.options}
        case _:
            return not field.value.strip()
