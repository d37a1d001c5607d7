"""Renders a card as an email, in plain text and in HTML.

Buttons become links to a web page that asks for confirmation. A card's body consists of elements, such as
paragraphs (`Text`), a member's formatted text (`Prose`) and rows of buttons (`Actions`). Their text consists
of spans, such as links and times. An `Envelope` has the email's other details, such as the `reasons` why the
reader gets it. The HTML comes from the macros in the template `mail.html`.
"""

import json
import re
from collections.abc import Callable, Iterator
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
from bot.people.cards.account_changes import AGREE_COMMAND
from bot.phrases import Localizer, Localizers
from bot.ports.messenger import Envelope

MAX_SUBJECT_LENGTH = 200
_FOOTER_COMMANDS = ("why", "fewer")
"""Buttons with these commands are left out.

The footer of every email already says why it was sent, and links to the page for receiving fewer emails.
"""
_EMPTY_ENVELOPE = Envelope()
_WEB_URL = re.compile(r"https?://[^\s<>\"\\]+")
_PROSE_ATTRIBUTES = HtmlAttributes(
    heading=' style="margin-bottom:4px"',
    box=' style="list-style-type:none;margin-left:-1.15em"',
    frame=' style="margin:12px 0;overflow-x:auto;overflow-wrap:normal"',
    table=' border="1" cellpadding="6" style="border-collapse:collapse;border:1px solid #d9dfda"',
    cell=' align="left"',
    figure=' align="right"',
)
"""The inline styles for a member's formatted text."""


@dataclass(frozen=True, slots=True)
class RenderedEmail:
    subject: str
    text: str
    html: str


@dataclass(frozen=True, slots=True)
class EmailRenderer:
    """Renders cards for a reader in the time zone `zone`. `url` is the base URL of Plenary's web pages."""

    localizers: Localizers
    url: str
    zone: str
    proof: str = ""
    """A signed token that lets the reader ask for fewer emails or none without signing in; may be empty."""
    sign_answer: Callable[[int], str] | None = None
    """Returns the token that lets the reader answer the account change with this id without signing in."""

    def render_email(self, card: views.Card, envelope: Envelope = _EMPTY_ENVELOPE) -> RenderedEmail:
        """Renders a card.

        The footer says why the email was sent, and has the buttons that few people need.
        """
        l10n = self.localizers(card.language)
        body = [part for part in map(_drop_rare_buttons, card.body) if part]
        links = self._list_footer_links(card, envelope, l10n)
        reasons = [self._format_spans(reason.spans, reason.language) for reason in envelope.reasons]
        colon = l10n.words(": ")
        footer = "\n".join(("-- ", *reasons, *(f"{label}{colon}{url}" for label, url in links)))
        # If a heading is the card's first element, or follows one paragraph, the title is only used as the
        # subject.
        has_heading = any(_is_heading(part) for part in takewhile(_is_text, body[:2]))
        title = "" if has_heading else isolate_rtl_names(card.title)
        blocks = (block for element in body for block in self._render_text(element))
        text = "\n\n".join(filter(None, (title, *blocks, footer)))
        html = _load_macros().mail(
            title=card.title,
            is_headed=has_heading,
            lang=card.language,
            community=envelope.community,
            body=[self._render_html(element) for element in body],
            reasons=[self._render_spans(reason.spans, reason.language) for reason in envelope.reasons],
            links=links,
        )
        return RenderedEmail(self._format_subject(card, envelope), f"{text}\n", html)

    def _list_footer_links(
        self, card: views.Card, envelope: Envelope, l10n: Localizer
    ) -> list[tuple[str, str]]:
        """Returns the label and the URL of each link in the footer."""
        rare_buttons = [
            button
            for button in card.buttons
            if _is_rarely_used(button) and button.command not in _FOOTER_COMMANDS
        ]
        links = [(button.label, self._build_button_url(button)) for button in rare_buttons]
        # A private email contains a secret, and its reader may have no account.
        if not envelope.is_private:
            links.append((l10n.words("Receive fewer emails"), self._fewer_emails_url))
            links.append((l10n.words("All messages"), f"{self.url}/messages"))
        if self.proof:
            links.append((l10n.words("Stop all emails"), self.unsubscribe_url))
        return links

    def _format_subject(self, card: views.Card, envelope: Envelope) -> str:
        """Returns the subject, which is usually the card's title.

        If the email combines several messages, the subject also names the second and counts the others:
        “First · Second · and 3 more”.

        An invitation gets the title of its event instead, because Outlook names the appointment after the
        subject, and does so again with every update.
        """
        if envelope.invitation and not envelope.invitation.event.cancelled:
            return shorten_title(envelope.invitation.event.title, MAX_SUBJECT_LENGTH)
        # Each message after the first begins with a divider and a heading.
        headings = [b for a, b in pairwise(card.body) if isinstance(a, views.Divider) and _is_heading(b)]
        and_more = self.localizers(card.language).count_more(len(headings) - 1)  # “and 3 more”, or nothing
        additions = (*headings[:1], *and_more)
        titles = [card.title, *(views.plain(part.spans) for part in additions)]
        return " · ".join(shorten_title(title, MAX_SUBJECT_LENGTH // len(titles)) for title in titles)

    @property
    def _fewer_emails_url(self) -> str:
        # "mails" is only a filler. Without a valid proof, the page asks the reader to sign in.
        return f"{self.url}/chat?fewer={self.proof or 'mails'}"

    @property
    def unsubscribe_url(self) -> str:
        """The page that stops all emails. Without a `proof`, it is the page for receiving fewer."""
        return f"{self.url}/mails?reader={self.proof}" if self.proof else self._fewer_emails_url

    def _render_text(self, element: views.Element) -> Iterator[str]:
        """Yields the plain-text paragraphs of an element."""
        match element:
            case views.Text(spans=spans, language=language):
                yield self._format_spans(spans, language)
            case views.Prose():
                yield format_plain_text(element.lines)
            case views.Fields(pairs=pairs, language=language):
                colon = self._get_colon(language)
                yield "\n".join(
                    self._format_spans((label, colon, *value), language) for label, value in pairs
                )
            case views.Table(header=header, rows=rows, language=language):
                lines = ([span for cell in row for span in (" · ", *cell)] for row in rows)
                # Leave out the separator before the first cell.
                row_texts = (self._format_spans(tuple(line[1:]), language) for line in lines)
                yield "\n".join((" · ".join(header), *row_texts))
            case views.Chart(title=title, bars=bars, language=language):
                colon = self._get_colon(language)
                bar_texts = (self._format_spans((label, f"{colon}{n}"), language="") for label, n in bars)
                yield "\n".join((title, *bar_texts))
            case views.OptionRows():
                for part in self._expand_options(element):
                    yield from self._render_text(part)
            case views.Divider():
                yield "* * *"
            case views.Actions(buttons=buttons):
                yield "\n".join(
                    f"{b.label} <{b.url}>" if b.url else f"{b.label}:\n{self._build_button_url(b)}"
                    for b in buttons
                )
            case _:
                assert_never(element)

    def _render_html(self, element: views.Element) -> str:
        macros: Any = _load_macros()
        match element:
            case views.Text(spans=spans, language=language, style=style):
                macro = macros.heading if style is views.Style.HEADING else macros.paragraph
                return str(macro(self._render_spans(spans, language), style.value, language))
            case views.Prose():
                return render_prose_html(element.lines, _PROSE_ATTRIBUTES)
            case views.Fields(pairs=pairs, language=language):
                rows = [(label, self._render_spans(value, language)) for label, value in pairs]
                return str(macros.fields(rows, language))
            case views.Table(header=header, rows=rows, language=language):
                cells = [[self._render_spans(cell, language) for cell in row] for row in rows]
                return str(macros.table(header, cells, language))
            case views.Chart(title=title, bars=bars, language=language):
                return str(macros.chart(title, bars, language, self._get_colon(language)))
            case views.OptionRows():
                return "".join(map(self._render_html, self._expand_options(element)))
            case views.Divider():
                return str(macros.divider())
            case views.Actions(buttons=buttons):
                links = [
                    (b.label, self._build_button_url(b), b.style is views.Style.PRIMARY) for b in buttons
                ]
                return str(macros.actions(links))
            case _:
                assert_never(element)

    def _expand_options(self, options: views.OptionRows) -> Iterator[views.Element]:
        """Yields a line for each option of a poll or vote, and then the buttons.

        An option's `figures` are its count and its voters' names, if these are visible. An option without
        figures needs no line if it has a button, because the button names it.
        """
        colon = self._get_colon(options.language)
        for row in options.rows:
            if row.figures or not row.button:
                yield views.Text(row.to_line(colon), options.language)
        if options.buttons:
            yield views.Actions(options.buttons)

    def _build_button_url(self, button: views.Button) -> str:
        """Returns the URL for a button.

        That is the button's own `url` or `page` of Plenary, if it has one. Otherwise it is the page that asks
        to confirm the button's command.
        """
        if button.url:
            return button.url
        if button.page:
            return f"{self.url}/{button.page}"
        if button.command == AGREE_COMMAND and self.sign_answer:
            (change_id,) = button.args
            return f"{self.url}/link-request?change={change_id}&proof={self.sign_answer(int(change_id))}"
        press = json.dumps((button.command, *button.args), ensure_ascii=False, separators=(",", ":"))
        return f"{self.url}/chat?press={quote(press, safe='')}"

    def _get_colon(self, language: views.Language) -> str:
        return self.localizers(language).words(": ")

    def _format_spans(self, spans: views.Spans, language: views.Language) -> str:
        return "".join(self._format_span(span, language) for span in prepare_paragraph(spans))

    def _format_span(self, span: views.Span, language: views.Language) -> str:
        match span:
            case views.Moment(at=at):
                return format_moment(at, self.zone, language)
            case views.Link(text=text, url=url):
                return f"{text} <{url}>" if text and text != url else url
            case _:
                return views.plain((span,))

    def _render_spans(self, spans: views.Spans, language: views.Language) -> list[Any]:
        """Returns the pieces of a paragraph for the HTML template.

        The template escapes the pieces that are plain text.
        """
        return [self._render_span(span, language) for span in prepare_paragraph(spans)]

    # Returns plain text, or the markup from a macro.
    def _render_span(self, span: views.Span, language: views.Language) -> Any:  # noqa: ANN401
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
                return macros.link(text or url, url) if _WEB_URL.fullmatch(url) else text
            case _:
                assert_never(span)


def _is_rarely_used(button: views.Button) -> bool:
    """Whether the button belongs in the footer instead of the body."""
    return button.style is views.Style.MUTED or button.command == "fewer"


def _drop_rare_buttons(element: views.Element) -> views.Element | None:
    """Returns the element without its rarely used buttons; None if nothing remains."""
    if not isinstance(element, views.Actions):
        return element
    usual = tuple(button for button in element.buttons if not _is_rarely_used(button))
    return views.Actions(usual) if usual else None


def _is_text(element: views.Element) -> bool:
    return isinstance(element, views.Text)


def _is_heading(element: views.Element) -> TypeGuard[views.Text]:
    return isinstance(element, views.Text) and element.style is views.Style.HEADING


@lru_cache(maxsize=1)
def _load_macros() -> ModuleType:
    """Returns the template's macros. They escape everything except their own markup."""
    environment = Environment(
        loader=PackageLoader("adapters.mail"), autoescape=True, undefined=StrictUndefined,
        trim_blocks=True, lstrip_blocks=True,
    )  # fmt: skip
    macros: ModuleType = environment.get_template("mail.html").module  # type: ignore[assignment]
    return macros
