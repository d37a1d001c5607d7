"""Renders spans for Teams, as literal text or as escaped Markdown.

Teams interprets Markdown and mentions in a TextBlock, but not in a TextRun. Members' text is therefore in
text runs. Mentions, headings for screen readers, and links on phones only work in a TextBlock.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime
from string import punctuation
from typing import Any, assert_never

from adapters.text.card_text import prepare_paragraph
from adapters.text.directions import isolate_spans
from adapters.text.prose import draw_lines, show_hosts
from adapters.text.times import format_moment
from bot.domain.people.people import Platform
from bot.domain.prose import Lines, Run, write_runs
from bot.views import Code, Language, Link, Moment, Person, Span, Spans, Strong, Typed

Block = dict[str, Any]

ENDLESS = 30  # characters of a word that phones have to break

# Characters that can start markup or an address.
_MARKUP = re.compile(r"[\\`*_\[\]<>~|&]|//|(?<=\w)(?:\.(?=[^\W\d])|@(?=\w))")
_LINE_START = re.compile(r"^(\s*(?:\d+(?=[.)]))?)([#+.)-])")
_WITHOUT_END = re.compile(rf"\S{{{ENDLESS}}}")
_LINE_FEED = re.compile(r"\r\n|[\n\r]")
_ESCAPES = str.maketrans({sign: f"\\{sign}" for sign in punctuation})
_NOT_IN_A_MENTION = re.compile(r"[\\`*_\[\]<>~|&\s]+")
_ADDRESS = re.compile(r"(?:https?://|mailto:)[^\s<>\"\\]+")


@dataclass(frozen=True, slots=True)
class Reader:
    """The readers of a card: their time zone, and the tenant whose people can be mentioned.

    `calls` is the name by which people must mention us; empty in a private chat. `voters` are the ids of at
    most 60 people who have their own view of a shared message.
    """

    zone: str
    tenant: str
    calls: str = ""
    voters: tuple[str, ...] | None = None
    crowded: bool = False
    """whether more people vote there than Teams refreshes a message for"""
    year: int = 0
    """the current year, which dates leave out"""
    step: str = ""
    """what buttons say about the message that their answer may replace; see `button_data.STEP`"""

    def typed(self, words: str) -> str:
        """What people type for the command `words`."""
        return f"@{self.calls} {words}" if self.calls else words


def _escape_words(text: str) -> str:
    return _MARKUP.sub(lambda markup: markup[0].translate(_ESCAPES), text)


def _escape_start(line: str) -> str:
    """Keeps a line from becoming a heading or list. Its number and its full stop may come from two spans."""
    return _LINE_START.sub(r"\1\\\2", line)


def escape_line(text: str) -> str:
    """A text that Markdown shows as it is."""
    return _escape_start(_escape_words(text))


def _write_link(text: str, url: str) -> str:
    """A bracket would end the address, and Markdown would read “&copy;” in it as a character."""
    address = re.sub(r"&(?=#?\w+;)", "&amp;", url).replace("(", "%28").replace(")", "%29")
    return f"[{_escape_words(text)}]({address})"


def write_prose(lines: Lines) -> list[Block]:
    """A block for each line. Markers are text, because Teams would number the items of a list again."""
    blocks: list[Block] = []
    spacing: Block = {}
    for runs in draw_lines(lines):
        if runs:
            blocks.append(_write_line(show_hosts(runs)) | spacing)
        spacing = {"spacing": "None"} if runs else {}
    return blocks


def _write_line(runs: tuple[Run, ...]) -> Block:
    if any(run.url or _WITHOUT_END.search(run.text) for run in runs):
        text = write_runs(
            runs, lambda run: _write_link(run.text, run.url) if run.url else _escape_words(run.text)
        )
        return {"type": "TextBlock", "text": _escape_start(text), "wrap": True}
    looks = (
        (run, {"weight": "Bolder"} if run.bold else {}, {"italic": True} if run.italic else {})
        for run in runs
    )
    return {
        "type": "RichTextBlock",
        "inlines": [_render_text_run(run.text) | bold | italic for run, bold, italic in looks],
    }


def is_valid_link(span: Span) -> bool:
    """Whether the span is a link with a valid address."""
    return isinstance(span, Link) and _ADDRESS.fullmatch(span.url) is not None


class SpanWriter:
    """Renders the spans of one card and collects its mentions."""

    def __init__(self, reader: Reader) -> None:
        self._reader = reader
        self._mentioned: dict[str, str] = {}

    @property
    def entities(self) -> list[Block]:
        """The mentions that the card must declare."""
        return [
            {"type": "mention", "text": f"<at>{name}</at>", "mentioned": {"id": user, "name": name}}
            for name, user in self._mentioned.items()
        ]

    def render_paragraphs(self, spans: Spans, language: Language, look: Block) -> list[Block]:
        """Renders each line as a block, because not all clients show line breaks within a block."""
        return [self._render_line(line, language, look) for line in _split_lines(prepare_paragraph(spans))]

    def render_heading(self, spans: Spans, language: Language, look: Block) -> Block:
        """Renders a heading that screen readers recognise."""
        text = self.write_markdown(isolate_spans(spans), language)
        return {"type": "TextBlock", "text": text or " ", "wrap": True, "style": "heading", **look}

    def _render_line(self, spans: Spans, language: Language, look: Block) -> Block:
        runs: list[Block] = []
        for span in spans:
            if self._needs_markdown(span):
                return {
                    "type": "TextBlock",
                    "text": self.write_markdown(spans, language),
                    "wrap": True,
                    **look,
                }
            if span != "":
                runs.append({**self._render_run(span, language), **look})
        return {"type": "RichTextBlock", "inlines": runs or [_render_text_run("")]}

    def _needs_markdown(self, span: Span) -> bool:
        """Whether a text run would lose the span's meaning, or let a long word leave the card."""
        if isinstance(span, str):
            return _WITHOUT_END.search(span) is not None
        if isinstance(span, Person):
            return bool(self._name_mention(span))
        return is_valid_link(span) or (isinstance(span, Code) and len(span.text) >= ENDLESS)

    def _render_run(self, span: Span, language: Language) -> Block:
        match span:
            case str():
                return _render_text_run(span)
            case Strong():
                return _render_text_run(span.text) | {"weight": "Bolder"}
            case Moment():
                return _render_text_run(self._format_instant(span.at, language))
            case Code():
                return _render_text_run(span.text) | {"fontType": "Monospace"}
            case Typed():
                return _render_text_run(self._reader.typed(span.text)) | {"fontType": "Monospace"}
            case Person():
                return _render_text_run(span.name)
            case Link():
                return _render_text_run(span.text)  # its address is not valid
            case _:
                assert_never(span)

    def write_markdown(self, spans: Spans, language: Language) -> str:
        """Renders spans as one line of escaped Markdown."""
        return _escape_start(
            "".join([self._write_span(span, language) for span in _drop_line_feeds(spans)]).strip()
        )

    def _write_span(self, span: Span, language: Language) -> str:
        match span:
            case str():
                return _escape_words(span)
            case Strong(text=text):
                # Next to a space or punctuation, asterisks are not Markdown.
                mark = "**" if text[:1].isalnum() and text[-1:].isalnum() else ""
                return f"{mark}{_escape_words(text)}{mark}"
            case Code(text=text):
                return _escape_words(text)
            case Typed(text=text):
                return _escape_words(self._reader.typed(text))
            case Person(name=name):
                mentioned = self._name_mention(span)
                return f"<at>{mentioned}</at>" if mentioned else _escape_words(name)
            case Moment(at=at):
                return _escape_words(self._format_instant(at, language))
            case Link(text=text, url=url):
                return _write_link(text or url, url) if is_valid_link(span) else _escape_words(text)
            case _:
                assert_never(span)

    def _format_instant(self, at: datetime, language: Language) -> str:
        reader = self._reader
        return format_moment(at, reader.zone, language, own=not reader.calls, year=reader.year)

    def _name_mention(self, person: Person) -> str:
        """The name to mention a person; empty for other tenants, or if somebody else has the same name."""
        name = _NOT_IN_A_MENTION.sub(" ", person.name).strip()
        for platform, tenant, user in person.references:
            if platform == Platform.TEAMS and tenant == self._reader.tenant and name and user:
                return name if self._mentioned.setdefault(name, user) == user else ""
        return ""


def _render_text_run(text: str) -> Block:
    return {"type": "TextRun", "text": text or " "}


def _split_lines(spans: Spans) -> Iterator[Spans]:
    line: list[Span] = []
    for span in spans:
        first, *others = _LINE_FEED.split(span) if isinstance(span, str) else (span,)
        line.append(first)
        for other in others:
            yield tuple(line)
            line = [other]
    yield tuple(line)


def _drop_line_feeds(spans: Spans) -> Spans:
    return tuple([_LINE_FEED.sub(" ", span) if isinstance(span, str) else span for span in spans])
