"""Renders cards, forms and their elements as HTML.

Each page gets its own `Renderer`, which templates know as `html`: `{{ html.view(card) }}`. The markup itself
is in the macros of `templates/parts/elements.html`, which escape all values.

A view is a card or a form. A card's body consists of elements, such as texts, tables and rows of buttons
(`Actions`). A text consists of spans, such as strings, links and times (`Moment`). `Prose` is a formatted
text that a member wrote.

A page can be rendered twice. The first pass collects `offered_buttons`, and the caller checks which of them
the reader would be refused. The second pass gets those as `refused_buttons`, and leaves them out.
"""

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
from adapters.web.live_parts import hash_parts
from bot import views
from bot.domain.files import MAX_ATTACHED_FILES, MAX_FILE_BYTES
from bot.files.cards import format_file_size, upload_button
from bot.groups.cards.replies import REPLY_COMMAND
from bot.home.commands.documents import ADD_DOCUMENT_COMMAND
from bot.home.commands.files import ADD_FILE_COMMAND
from bot.phrases import Localizer
from bot.votes.cards.ballot_forms import name_preview_button

MAX_RANKS_IN_ROW = 7
"""How many ranks fit side by side. In a ranking with more options, each option gets a drop-down list."""
MAX_BAR_LABEL_LENGTH = 20
"""How many characters fit next to a bar of a chart. Longer labels are placed above it."""
MAX_HEADING_LEVEL = 6

# Matches "https://example.org/a", or a path on our site such as "/votes/12". "//host" would lead elsewhere.
LINKABLE_URL = re.compile(r"https?://[^\s/\\@]+(?:[/?#][^\s\\]*)?|/(?![/\\])[^\s\\]*", re.ASCII)

FORM_WITH_FILES_PATH = "/files/add/form"
"""Where a form with files is sent. A proxy allows large requests only below `/files/add/`."""
_COMMANDS_WITH_FILE_INPUT = ("update", "announce", REPLY_COMMAND, ADD_DOCUMENT_COMMAND)

_BALLOT_COMMANDS = ("vote", "answer")
"""Commands whose buttons are the answers of a ballot, which all look alike."""

_PROSE_CLASSES = HtmlAttributes(
    heading=' class="title"', box=' class="box"', frame=' class="wide"', table=' class="figures"',
    figure=' class="end"',
)  # fmt: skip
"""The CSS classes for the HTML of a member's text."""

_DATE_PATTERN = r"\d{4}-\d\d-\d\d"
_PICKERS = {
    "moment": ("datetime-local", re.compile(rf"{_DATE_PATTERN}T\d\d:\d\d")),
    "day": ("date", re.compile(_DATE_PATTERN)),
}
"""The browser's input for each kind of value that an input `holds`.

Each entry has the type of that input and the format that it accepts. A value in another format gets a plain
text input.
"""


@dataclass(frozen=True, slots=True)
class HiddenFields:
    """The hidden fields of every form on a page. The attributes have the names of these fields."""

    token: str
    """The CSRF token of the session."""
    once: str
    """A nonce, with which a form that is sent twice counts only once."""
    at: str = ""
    """Identifies the page, such as "votes/12", if it can show a refused form again."""
    back: str = ""
    """The path to return to after the form is sent."""


@dataclass(frozen=True, slots=True)
class Reader:
    """The language, time zone and current time for which a page is rendered."""

    l10n: Localizer
    zone: str
    now: datetime | None = None

    def format_time(self, at: datetime) -> str:
        """Formats a time in the reader's zone, which the page names at the bottom."""
        return format_local_time(at, self.zone, self.language, self.now)

    @property
    def language(self) -> views.Language:
        return self.l10n.language


class Renderer:
    """Renders the views of one page. All results are safe HTML.

    `keys` are the hidden fields of the page's forms, or None for a page without forms and buttons. `root` is
    the path prefix of the site, usually empty.
    """

    def __init__(
        self, environment: Environment, reader: Reader, keys: HiddenFields | None, root: str
    ) -> None:
        self._environment = environment
        self._macros = environment.get_template("parts/elements.html").module
        self._reader = reader
        self.keys = keys
        self._root = root
        self._input_numbers = count(1)
        self.refused_inline_form: tuple[str, Mapping[str, str]] = ("", {})
        """The command and fields of a form on this page that was refused. `command_form` refills it."""
        self.people: tuple[tuple[str, str], ...] = ()
        """The options for inputs that take a person, as (value, label) pairs."""
        self.hidden_commands: frozenset[str] = frozenset()
        """The commands that get no button, because the community does not use them."""
        self.takes_files = False
        """Whether the reader can upload files."""
        self.parts: dict[str, str] = {}
        """The HTML of the live parts that have been rendered so far, by id."""
        self.offered_buttons: set[views.Button] = set()
        """The buttons that have been rendered so far, except the answers of ballots."""
        self.refused_buttons: set[views.Button] = set()
        """The buttons to leave out, because the reader would be refused."""
        self._has_primary_button = False
        self._moment_count = 0
        """How many `Moment` spans have been rendered. It tells `render_once` whether a part has any."""
        self._form_id = ""

    def clone(self) -> Renderer:
        """Returns a second renderer for the same page. Call it before this one has rendered anything."""
        other = Renderer(self._environment, self._reader, self.keys, self._root)
        other.refused_inline_form = self.refused_inline_form
        other.people = self.people
        other.takes_files = self.takes_files
        other.hidden_commands = self.hidden_commands
        return other

    def live_part(self, part_id: str, caller: Callable[[], str]) -> str:
        """Renders and records a live part, a section that is replaced while the page is open.

        Templates use it as `{% call html.live_part("now") %}`.
        """
        self.parts[part_id] = caller()
        return self.parts[part_id]

    @property
    def part_hashes(self) -> str:
        """The hashes of the live parts. The browser sends them back, and gets the parts that have changed."""
        return hash_parts(self.parts)

    def attach_buttons(self, form_id: str) -> None:
        """Makes all later buttons send the form `form_id`, so that none loses what was typed in it."""
        self._form_id = form_id

    def render_default_button(self) -> str:
        """Renders an invisible button for the top of the page, because Enter presses the first button."""
        return self._call_macro("default_button", form_id=self._form_id) if self._form_id else ""

    def view(self, view: views.View, level: int = 2) -> str:
        """Renders a card or form as an article with a heading of `level`."""
        match view:
            case views.Card():
                body = self.elements(view.body, level + 1)
                return self._call_macro(
                    "card", title=view.title, lang=self._lang_attribute(view.language), level=level, body=body
                )
            case views.Form():
                return self.form(view, level)
            case _:
                assert_never(view)

    def elements(self, elements: tuple[views.Element, ...], level: int = 3) -> str:
        """Renders elements; headings among them have this `level`."""
        return self._join(
            self._render_element(element, min(level, MAX_HEADING_LEVEL)) for element in elements
        )

    def render_once(self, cache: dict[Hashable, str], name: Hashable, caller: Callable[[], str]) -> str:
        """Renders a part once for all readers who share `cache`, and keeps it there under `name`.

        Templates use it as `{% call html.render_once(cache, "agenda") %}`. The part must show nothing about
        its reader. If it has a `Moment`, each time zone gets its own copy. Forms and buttons are left out,
        because they contain the token of one reader.
        """
        zone_key = (name, self._reader.zone)
        if name in cache:
            return cache[name]
        if zone_key in cache:
            self._moment_count += 1  # an enclosing cached part depends on the zone too
            return cache[zone_key]
        keys = self.keys
        moments_before = self._moment_count
        self.keys = None
        try:
            html = caller()
        finally:
            self.keys = keys
        depends_on_zone = self._moment_count != moments_before
        cache[zone_key if depends_on_zone else name] = html
        return html

    def spans(self, spans: views.Spans) -> str:
        """Renders a text without turning its URLs into links, so that it can be part of a link."""
        return self._join(self._render_span(span) for span in isolate_rtl_spans(spans))

    def spans_with_links(self, spans: views.Spans) -> str:
        """Renders a text, and turns the URLs in it into links."""
        return self._join(self._render_span(span) for span in prepare_paragraph(spans))

    def _render_element(self, element: views.Element, level: int) -> str:
        match element:
            case views.Text(picture=views.Picture(link=link)):
                return self._call_macro("picture", name=link.text, url=self._to_local_path(link.url))
            case views.Text():
                return self._render_text(element, level)
            case views.Prose():
                return render_prose(element)
            case views.Fields(pairs=pairs, language=language):
                rows = [(label, self.spans_with_links(value)) for label, value in pairs]
                return self._call_macro("fields", rows=rows, lang=self._lang_attribute(language))
            case views.Table():
                return self._render_table(element)
            case views.Chart():
                return self._render_chart(element)
            case views.OptionRows():
                return self._render_options(element)
            case views.Divider():
                return self._call_macro("divider")
            case views.Actions(buttons=buttons):
                return self.actions(buttons)
            case _:
                assert_never(element)

    def _render_text(self, text: views.Text, level: int) -> str:
        is_heading = text.style in (views.Style.HEADING, views.Style.SUBHEADING)
        macro = "heading" if is_heading else "paragraph"
        if text.style is views.Style.SUBHEADING:
            level += 1
        return self._call_macro(
            macro,
            spans=self.spans_with_links(text.spans),
            style=text.style.value,
            lang=self._lang_attribute(text.language),
            level=min(level, MAX_HEADING_LEVEL),
        )

    def _render_chart(self, chart: views.Chart) -> str:
        highest = max((number for _, number in chart.bars), default=0)
        measured_bars = [(label, number, _measure_bar(number, highest)) for label, number in chart.bars]
        has_long_label = any(len(label) > MAX_BAR_LABEL_LENGTH for label, _ in chart.bars)
        return self._call_macro(
            "chart",
            title=chart.title,
            bars=measured_bars,
            lang=self._lang_attribute(chart.language),
            long=has_long_label,
        )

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

        The buttons from the first muted one on are folded under *More*. `kind` is the form's CSS class,
        `labelled_by` the id of the element that labels it, and `reason` an input that is sent with the
        pressed button.
        """
        buttons = tuple(button for button in buttons if button not in self.refused_buttons)
        if self.keys is None or not buttons:
            return ""
        self.offered_buttons.update(button for button in buttons if button.command not in _BALLOT_COMMANDS)
        look_alike = kind == "ballot" or _is_unanswered_ballot(buttons)
        button_rows = []
        for button in buttons:
            css_class = "" if look_alike else self._choose_css_class(button.style)
            button_rows.append((button.label, _encode_press(button), css_class, self._find_url(button)))
        unfolded_count = _count_unfolded(buttons)
        return self._call_macro(
            "actions",
            buttons=button_rows[:unfolded_count],
            folded=button_rows[unfolded_count:],
            more=self._reader.l10n.words("More"),
            keys=self.keys,
            root=self._root,
            kind=kind,
            labelled_by=labelled_by,
            form_id=self._form_id,
            reason=reason,
        )

    def _find_url(self, button: views.Button) -> str:
        """Returns the URL of a button that links to a URL or to one of our pages.

        It returns "" if the button sends a command.
        """
        return button.url or (button.page and f"{self._root}/{button.page}")

    def _to_local_path(self, url: str) -> str:
        """Returns a picture's URL without its host. A page may only load pictures from its own host."""
        path = f"{self._root}{url}" if url.startswith("/") else urlsplit(url).path
        return "/" + quote(path.lstrip("/"), safe="/%")

    def claim_primary_class(self) -> str:
        """Returns the CSS class "primary" the first time, and then "". A page has one primary button."""
        if self._has_primary_button:
            return ""
        self._has_primary_button = True
        return "primary"

    def _choose_css_class(self, style: str) -> str:
        return self.claim_primary_class() if style == views.Style.PRIMARY else style

    def button(self, label: str, command: str, *args: object, style: str = "", described_by: str = "") -> str:
        """Renders one button that sends a command. `style` is "primary", "quiet", "danger" or empty."""
        button = views.Button(label, command, tuple(map(str, args)))
        if self.keys is None or command in self.hidden_commands or button in self.refused_buttons:
            return ""
        self.offered_buttons.add(button)
        return self._call_macro(
            "button",
            label=label,
            value=_encode_press(button),
            style=self._choose_css_class(style),
            described_by=described_by,
            keys=self.keys,
            root=self._root,
            form_id=self._form_id,
        )

    def buttons(self, buttons: Iterable[views.Button], style: str = "") -> str:
        """Renders buttons that the core has chosen, each on its own. `style` applies to all of them."""
        parts = (
            self._call_macro("link_button", label=button.label, url=self._find_url(button), style=style)
            if button.page
            else self.button(button.label, button.command, *button.args, style=style)
            for button in buttons
        )
        return do_mark_safe("".join(parts))  # the macros have escaped each part

    def upload_button(self, subject: str, style: str = "") -> str:
        """Renders *Add a file* for a subject such as "update:12", unless the reader would be refused."""
        # The reader gets a link. This button is never shown, but decides whether they would be refused.
        button = views.Button("", ADD_FILE_COMMAND, (subject,))
        if self.keys is None or ADD_FILE_COMMAND in self.hidden_commands or button in self.refused_buttons:
            return ""
        self.offered_buttons.add(button)
        link = upload_button(subject, self._reader.l10n)
        return self._call_macro("link_button", label=link.label, url=self._find_url(link), style=style)

    def command_form(
        self, command: str, /, caller: Callable[[Mapping[str, str]], str], **args: object
    ) -> str:
        """Wraps a template's own inputs in a form that sends `command` with `args`.

        Templates use it as `{% call(typed) html.command_form("update", group=slug) %}`, and call their inputs
        `field-NAME`. If this form was just refused, `typed` contains the submitted values by NAME.
        """
        if self.keys is None:
            return ""
        refused_command, fields = self.refused_inline_form
        has_same_args = all(fields.get(name) == str(arg) for name, arg in args.items())
        is_refused = refused_command == command and has_same_args
        if is_refused:  # only the first form that matches gets the values
            self.refused_inline_form = ("", {})
        inputs = caller(fields if is_refused else {})
        return self._call_macro(
            "send",
            command=command,
            args=args,
            inputs=inputs,
            keys=self.keys,
            root=self._root,
            files_path=self._find_files_path(command),
        )

    def _find_files_path(self, command: str) -> str:
        """Returns where the command's form is sent if it has an input for files, and otherwise ""."""
        return FORM_WITH_FILES_PATH if self.takes_files and command in _COMMANDS_WITH_FILE_INPUT else ""

    def file_input(self, *, is_required: bool = False) -> str:
        """Renders the input for a form's files, unless the reader cannot upload any."""
        if not self.takes_files:
            return ""
        l10n = self._reader.l10n
        return self._call_macro(
            "file_input",
            id=f"in{next(self._input_numbers)}",
            label=l10n.words("Files"),
            optional="" if is_required else l10n.words("optional"),
            largest=MAX_FILE_BYTES,
            most=MAX_ATTACHED_FILES,
            limits=l10n.words(
                "Choose up to {count} files of up to {limit} each.",
                count=MAX_ATTACHED_FILES,
                limit=format_file_size(MAX_FILE_BYTES, l10n),
            ),
        )

    def _render_options(self, options: views.OptionRows) -> str:
        """Renders options with their bars.

        Pages without a session get no buttons, which they could not send.
        """
        offered = []
        if self.keys:
            offered = [button for button in options.buttons if button not in self.refused_buttons]
        rows = [self._describe_option(row, options.total, offered) for row in options.rows]
        return self._call_macro(
            "options", rows=rows, choose=options.choose, keys=self.keys if offered else None,
            root=self._root, form_id=self._form_id, lang=self._lang_attribute(options.language),
        )  # fmt: skip

    def _describe_option(
        self, row: views.OptionRow, total: int, offered: list[views.Button]
    ) -> dict[str, object]:
        """Returns what the macro shows of one option. `total` is the count at which its bar is full.

        `figures` says how many chose the option and who, and `share` is the bar's length. `name` labels the
        button for screen readers, and `press` is the value that it sends.
        """
        chosen_count = row.count or 0
        button = row.button
        return {
            "label": self.spans_with_links((row.label,)),
            "figures": self.spans(row.figures),
            "share": None if row.count is None else _measure_bar(chosen_count, max(total, chosen_count)),
            "name": button.label if button else "",
            "press": _encode_press(button) if button and button in offered else "",
        }

    def _render_table(self, table: views.Table) -> str:
        rows = [[self.spans_with_links(cell) for cell in row] for row in table.rows]
        return self._call_macro(
            "table", header=table.header, rows=rows, lang=self._lang_attribute(table.language),
            label=", ".join(table.header),
        )  # fmt: skip

    def form(self, form: views.Form, level: int = 0, input_errors: Mapping[str, str] | None = None) -> str:
        """Renders a form, with `input_errors` next to the inputs that they name. Level 0 omits the title."""
        errors = input_errors or {}
        folded_names = [field.name for field in form.inputs if is_folded(form, field)]
        inputs = [
            (field.name, self._render_input(field, errors.get(field.name, ""))) for field in form.inputs
        ]
        secondary_buttons = [
            (button.label, _encode_press(button), self._find_url(button)) for button in form.others
        ]
        intro_level = level + 1 if level else 3
        files_path = self._find_files_path(form.command)
        return self._call_macro(
            "form",
            form=form,
            carried=build_hidden_fields(form),
            others=secondary_buttons,
            intro=self.elements(form.intro, intro_level),
            inputs=[html for name, html in inputs if name not in folded_names],
            folded=[html for name, html in inputs if name in folded_names],
            files_path=files_path,
            file_input=self.file_input() if files_path else "",
            # The collapsed inputs are shown if one of them has an error.
            unfolds=any(name in errors for name in folded_names),
            keys=self.keys,
            lang=self._lang_attribute(form.language),
            level=level,
            root=self._root,
            fill=self.claim_primary_class(),  # the CSS class of the button that submits the form
            # The label of the button that previews a ranked ballot, or "" for any other form.
            look=name_preview_button(form, self._reader.l10n),
            words=self._reader.l10n.words,
        )

    def inputs(self, form: views.Form, errors: Mapping[str, str]) -> list[tuple[str, str]]:
        """Returns the name and HTML of each input, for a template that lays out the form itself.

        A date and its time share one picker. `errors` are shown next to the inputs that they name.
        """
        return [
            (field.name, self._render_input(field, errors.get(field.name, ""), has_single_picker=True))
            for field in form.inputs
        ]

    def _render_input(self, field: views.Input, error: str, *, has_single_picker: bool = False) -> str:
        macro_args = {
            "field": field,
            "id": f"in{next(self._input_numbers)}",
            "optional": self._describe_optional(field),
            "wrong": error,
        }
        match field:
            case views.Line():
                return self._render_line(field, macro_args, has_single_picker=has_single_picker)
            case views.Paragraph():
                return self._call_macro("paragraph_input", **macro_args)
            case views.Choice():
                return self._call_macro("choice", **macro_args)
            case views.Several():
                return self._call_macro("several", **macro_args, words=self._reader.l10n.words)
            case views.Ranking():
                return self._render_ranking(field, macro_args)
            case _:
                assert_never(field)

    def _render_line(self, field: views.Line, macro_args: dict[str, Any], *, has_single_picker: bool) -> str:
        """Renders a one-line input as date and time pickers, as a list of people, or as a text box.

        `field.holds` is the kind of its value, such as "day" or "person". Separate pickers for the day and
        the time come with a text box, in which people can type the value instead.
        """
        l10n = self._reader.l10n
        if has_single_picker:
            return self._call_macro("line", **macro_args, picker=_choose_picker_type(field))
        if pickers := list_pickers(field, l10n):
            return self._call_macro("times", **macro_args, pickers=pickers, typed=build_text_box(field, l10n))
        has_error = bool(macro_args["wrong"])
        value = field.value if has_error else self._find_person_option(field.value)
        is_listed = value in ("", *dict(self.people))
        # A name that is not in the list becomes an extra option. If it has an error, it stays in a text box.
        if field.holds == "person" and self.people and (is_listed or not has_error):
            options = self.people if is_listed else ((value, value), *self.people)
            choice = views.Choice(field.name, field.label, options, value, optional=field.optional)
            return self._call_macro("choice", **{**macro_args, "field": choice})
        return self._call_macro("line", **macro_args, picker="")

    def _find_person_option(self, name: str) -> str:
        """Returns the value of the only listed person with this name, or otherwise the name itself."""
        # In a coalition, the organisation follows the name in brackets.
        values = [value for value, label in self.people if label == name or label.startswith(f"{name} (")]
        return values[0] if len(values) == 1 else name

    def _render_ranking(self, field: views.Ranking, macro_args: dict[str, Any]) -> str:
        ranks = ranking.get_initial_ranks(field)
        rows = [
            (views.ranking_field(field.name, value), label or value, ranks.get(value, ""))
            for value, label in field.options
        ]
        words = self._reader.l10n.words
        macro = "ranking" if len(rows) <= MAX_RANKS_IN_ROW else "long_ranking"
        return self._call_macro(macro, **macro_args, rows=rows, no_opinion=views.NO_OPINION, words=words)

    def _describe_optional(self, field: views.Input) -> str:
        return self._reader.l10n.words("optional") if field.optional else ""

    def _render_span(self, span: views.Span) -> str:
        match span:
            case str():
                return span
            case views.Strong(text=text):
                return self._call_macro("strong", text=text)
            case views.Code(text=text) | views.Typed(text=text):
                return self._call_macro("code", text=text)
            case views.Person(name=name):
                return self._call_macro("person", name=name)
            case views.Moment(at=at):
                self._moment_count += 1
                iso_time = f"{at.astimezone(UTC):%Y-%m-%dT%H:%M:%SZ}"
                return self._call_macro("time", at=iso_time, shown=self._reader.format_time(at))
            case views.Link(text=text, url=url):
                if not LINKABLE_URL.fullmatch(url):
                    return text
                href = f"{self._root}{url}" if url.startswith("/") else url
                return self._call_macro("link", text=text or url, url=href)
            case _:
                assert_never(span)

    def _lang_attribute(self, language: views.Language) -> str:
        """Returns an element's language, or "" if it is the page's."""
        return "" if language == self._reader.language else language

    def _join(self, pieces: Iterable[str]) -> str:
        """Joins parts of a page. Plain text among them is escaped."""
        return self._call_macro("all", pieces=pieces)

    def _call_macro(self, macro: str, **values: Any) -> str:  # noqa: ANN401 - whatever the macro takes
        html: str = getattr(self._macros, macro)(**values)
        return html


def render_prose(text: views.Prose | str) -> str:
    """Renders a member's text, or its Markdown. Templates have it as the filter `prose`."""
    lines = read_markdown(text) if isinstance(text, str) else text.lines
    return do_mark_safe(f'<div class="text">{render_prose_html(lines, _PROSE_CLASSES)}</div>')


def _encode_press(button: views.Button) -> str:
    """Returns the value that a button sends, such as `["join", "training"]`."""
    return json.dumps((button.command, *button.args))


def _is_unanswered_ballot(buttons: tuple[views.Button, ...]) -> bool:
    """Whether the buttons are the answers of a ballot, and the reader has not chosen one in an email.

    After a choice in an email, the page asks for confirmation, and its first button is a primary one that
    casts the ballot.
    """
    first = buttons[0]
    is_chosen = first.command == "vote" and first.style is views.Style.PRIMARY
    answer_count = sum(button.command in _BALLOT_COMMANDS for button in buttons)
    return answer_count > 1 and not is_chosen


def _count_unfolded(buttons: tuple[views.Button, ...]) -> int:
    """Counts the buttons before the first muted one. If the very first is muted, none is folded."""
    leading_buttons = list(takewhile(lambda button: button.style is not views.Style.MUTED, buttons))
    return len(leading_buttons) or len(buttons)


def _choose_picker_type(field: views.Line) -> str:
    """Returns the type of the browser's input, such as "date", or "" for a plain text input."""
    if field.holds not in _PICKERS:
        return ""
    input_type, accepted_format = _PICKERS[field.holds]
    return input_type if not field.value or accepted_format.fullmatch(field.value) else ""


def _measure_bar(number: int, maximum: int) -> int:
    """Returns a bar's length in per cent of `maximum`. Small numbers get 2, so that they stay visible."""
    return max(round(100 * number / maximum), 2) if number > 0 else 0


def is_input_empty(field: views.Input) -> bool:
    match field:
        case views.Ranking():
            return not field.places
        case views.Several():
            return not any(field.values)
        case views.Choice():
            return field.value not in {value for value, _ in field.options}
        case _:
            return not field.value.strip()
