"""Cards as mail, in plain text and HTML. Buttons become links to a page that asks for confirmation."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from dataclasses import dataclass
from functools import lru_cache
from itertools import pairwise, takewhile
from types import ModuleType
from typing import Any, TypeGuard, assert_never
from urllib.parse import quote

from jinja2 import Environment, PackageLoader, StrictUndefined

from adapters.text.blocks import format_plain_text
from adapters.text.card_text import prepare_paragraph, shorten_title
from adapters.text.directions import isolate_rtl_names
from adapters.text.prose_html import HtmlAttributes, render_prose_html
from adapters.text.times import format_moment
from bot import views
from bot.phrases import Localizers
from bot.ports.messenger import Envelope

LONGEST_SUBJECT = 200
_IN_FOOTER = ("why", "fewer")
"""Buttons whose job the footer of every mail does."""
_PLAIN = Envelope()
_ADDRESS = re.compile(r"https?://[^\s<>\"\\]+")
_PROSE = HtmlAttributes(
    heading=' style="margin-bottom:4px"',
    box=' style="list-style-type:none;margin-left:-1.15em"',
    frame=' style="margin:12px 0;overflow-x:auto;overflow-wrap:normal"',
    table=' border="1" cellpadding="6" style="border-collapse:collapse;border:1px solid #d9dfda"',
    cell=' align="left"',
    figure=' align="right"',
)


@dataclass(frozen=True, slots=True)
class Mail:
    subject: str
    text: str
    html: str


@dataclass(frozen=True, slots=True)
class Writer:
    """Writes cards for readers in a time zone. `url` is the address of our web pages."""

    localizers: Localizers
    url: str
    zone: str
    proof: str = ""
    """lets the reader ask for fewer mails or none without signing in"""

    def write_mail(self, card: views.Card, envelope: Envelope = _PLAIN) -> Mail:
        """Writes a card. The footer says why it came, and has the buttons that few people need."""
        l10n = self.localizers(card.language)
        body = [part for part in map(_keep_usual_buttons, card.body) if part]
        rare = [button for button in card.buttons if _is_rare(button) and button.command not in _IN_FOOTER]
        links = [(button.label, self._write_link(button)) for button in rare]
        if not envelope.is_private:
            links.append((l10n.words("Receive fewer emails"), self._fewer_link))
            links.append((l10n.words("All messages"), f"{self.url}/messages"))
        if self.proof:
            links.append((l10n.words("Stop all emails"), self.stop_link))
        reasons = [self._write_plain(reason.spans, reason.language) for reason in envelope.reasons]
        colon = l10n.words(": ")
        foot = "\n".join(("-- ", *reasons, *(f"{label}{colon}{url}" for label, url in links)))
        is_headed = any(_is_heading(part) for part in takewhile(_is_text, body[:2]))
        blocks = (block for element in body for block in self._write_text(element))
        text = "\n\n".join(filter(None, ("" if is_headed else isolate_rtl_names(card.title), *blocks, foot)))
        html = _load_macros().mail(
            title=card.title,
            is_headed=is_headed,
            lang=card.language,
            community=envelope.community,
            body=[self._write_html(element) for element in body],
            reasons=[self._render_spans(reason.spans, reason.language) for reason in envelope.reasons],
            links=links,
        )
        return Mail(self._write_subject(card, envelope), f"{text}\n", html)

    def _write_subject(self, card: views.Card, envelope: Envelope) -> str:
        """The title. A mail with several parts also names the second one, and counts the others.

        Outlook names an appointment after the subject of its invitation, and again with every update.
        """
        if envelope.invitation and not envelope.invitation.event.cancelled:
            return shorten_title(envelope.invitation.event.title, LONGEST_SUBJECT)
        parts = [b for a, b in pairwise(card.body) if isinstance(a, views.Divider) and _is_heading(b)]
        named = (*parts[:1], *self.localizers(card.language).count_more(len(parts) - 1))
        titles = [card.title, *(views.plain(part.spans) for part in named)]
        return " · ".join(shorten_title(title, LONGEST_SUBJECT // len(titles)) for title in titles)

    @property
    def _fewer_link(self) -> str:
        return f"{self.url}/chat?fewer={self.proof or 'mails'}"

    @property
    def stop_link(self) -> str:
        return f"{self.url}/mails?reader={self.proof}" if self.proof else self._fewer_link

    def _write_text(self, element: views.Element) -> Iterator[str]:
        match element:
            case views.Text(spans=spans, language=language):
                yield self._write_plain(spans, language)
            case views.Prose():
                yield format_plain_text(element.lines)
            case views.Fields(pairs=pairs, language=language):
                colon = self._get_colon(language)
                yield "\n".join(self._write_plain((label, colon, *value), language) for label, value in pairs)
            case views.Table(header=header, rows=rows, language=language):
                lines = ([span for cell in row for span in (" · ", *cell)] for row in rows)
                written = (self._write_plain(tuple(line[1:]), language) for line in lines)
                yield "\n".join((" · ".join(header), *written))
            case views.Chart(title=title, bars=bars, language=language):
                colon = self._get_colon(language)
                yield "\n".join(
                    (title, *(self._write_plain((label, f"{colon}{n}"), "") for label, n in bars))
                )
            case views.OptionRows():
                for part in self._simplify(element):
                    yield from self._write_text(part)
            case views.Divider():
                yield "* * *"
            case views.Actions(buttons=buttons):
                yield "\n".join(
                    f"{b.label} <{b.url}>" if b.url else f"{b.label}:\n{self._write_link(b)}" for b in buttons
                )
            case _:
                assert_never(element)

    def _write_html(self, element: views.Element) -> str:
        macros: Any = _load_macros()
        match element:
            case views.Text(spans=spans, language=language, style=style):
                name = macros.heading if style is views.Style.HEADING else macros.paragraph
                return str(name(self._render_spans(spans, language), style.value, language))
            case views.Prose():
                return render_prose_html(element.lines, _PROSE)
            case views.Fields(pairs=pairs, language=language):
                rows = [(label, self._render_spans(value, language)) for label, value in pairs]
                return str(macros.fields(rows, language))
            case views.Table(header=header, rows=rows, language=language):
                cells = [[self._render_spans(cell, language) for cell in row] for row in rows]
                return str(macros.table(header, cells, language))
            case views.Chart(title=title, bars=bars, language=language):
                return str(macros.chart(title, bars, language, self._get_colon(language)))
            case views.OptionRows():
                return "".join(map(self._write_html, self._simplify(element)))
            case views.Divider():
                return str(macros.divider())
            case views.Actions(buttons=buttons):
                links = [(b.label, self._write_link(b), b.style is views.Style.PRIMARY) for b in buttons]
                return str(macros.actions(links))
            case _:
                assert_never(element)

    def _simplify(self, options: views.OptionRows) -> Iterator[views.Element]:
        """A line for each option, and then the links. A link that names its option needs no line."""
        colon = self._get_colon(options.language)
        for row in options.rows:
            if row.figures or not row.button:
                yield views.Text(row.to_line(colon), options.language)
        if options.buttons:
            yield views.Actions(options.buttons)

    def _write_link(self, button: views.Button) -> str:
        """The page that a button opens, or the one that shows what it would do and asks for confirmation."""
        if button.url:
            return button.url
        if button.page:
            return f"{self.url}/{button.page}"
        press = json.dumps((button.command, *button.args), ensure_ascii=False, separators=(",", ":"))
        return f"{self.url}/chat?press={quote(press, safe='')}"

    def _get_colon(self, language: views.Language) -> str:
        return self.localizers(language).words(": ")

    def _write_plain(self, spans: views.Spans, language: views.Language) -> str:
        return "".join(self._write_word(span, language) for span in prepare_paragraph(spans))

    def _write_word(self, span: views.Span, language: views.Language) -> str:
        match span:
            case views.Moment(at=at):
                return format_moment(at, self.zone, language)
            case views.Link(text=text, url=url):
                return f"{text} <{url}>" if text and text != url else url
            case _:
                return views.plain((span,))

    def _render_spans(self, spans: views.Spans, language: views.Language) -> list[Any]:
        """The parts of a paragraph. The template escapes plain text."""
        return [self._render_span(span, language) for span in prepare_paragraph(spans)]

    def _render_span(self, span: views.Span, language: views.Language) -> Any:  # noqa: ANN401 - text, or markup that a macro macros
        macros: Any = _load_macros()
        match span:
            case str():
                return span
            case views.Strong(text=text):
                return macros.strong(text)
            case views.Code(text=text) | views.Typed(text=text):
                return macros.code(text)
            case views.Person(name=name):
                return macros.person(name)
            case views.Moment(at=at):
                return format_moment(at, self.zone, language)
            case views.Link(text=text, url=url):
                return macros.link(text or url, url) if _ADDRESS.fullmatch(url) else text
            case _:
                assert_never(span)


def _is_rare(button: views.Button) -> bool:
    return button.style is views.Style.MUTED or button.command == "fewer"


def _keep_usual_buttons(element: views.Element) -> views.Element | None:
    if not isinstance(element, views.Actions):
        return element
    usual = tuple(button for button in element.buttons if not _is_rare(button))
    return views.Actions(usual) if usual else None


def _is_text(element: views.Element) -> bool:
    return isinstance(element, views.Text)


def _is_heading(element: views.Element) -> TypeGuard[views.Text]:
    """A card that begins with a heading uses its title only as the subject."""
    return isinstance(element, views.Text) and element.style is views.Style.HEADING


@lru_cache(maxsize=1)
def _load_macros() -> ModuleType:
    """The template's macros. They escape everything except their own markup."""
    environment = Environment(
        loader=PackageLoader("adapters.mail"), autoescape=True, undefined=StrictUndefined,
        trim_blocks=True, lstrip_blocks=True,
    )  # fmt: skip
    macros: ModuleType = environment.get_template("mail.html").module  # type: ignore[assignment]
    return macros
