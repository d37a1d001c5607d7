"""Turns spans into the runs of a line for Teams, with the times and mentions of a card's readers."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass
from typing import assert_never

from adapters.teams.lines import Block, Monospace, render_line
from adapters.teams.markdown import Mention
from adapters.text.card_text import prepare_paragraph
from adapters.text.times import format_moment
from bot.domain.people.people import Platform
from bot.domain.prose import Run
from bot.views import Code, Language, Link, Moment, Person, Span, Spans, Strong, Typed

_LINE_FEED = re.compile(r"\r\n|[\n\r]")
_NOT_IN_A_MENTION = re.compile(r"[\\`*_\[\]<>~|&{\s]+|(?<=\))(?=[-+\d])")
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
        lines = _split_lines(prepare_paragraph(spans))
        return [block for line in lines for block in render_line(self._convert_spans(line, language), look)]

    def list_runs(self, spans: Spans, language: Language) -> tuple[Run, ...]:
        """The spans as a single line."""
        words = tuple([_LINE_FEED.sub(" ", span) if isinstance(span, str) else span for span in spans])
        return self._convert_spans(prepare_paragraph(words), language)

    def _convert_spans(self, spans: Spans, language: Language) -> tuple[Run, ...]:
        runs = [self._convert_span(span, language) for span in spans]
        return tuple([run for run in runs if run.text])

    def _convert_span(self, span: Span, language: Language) -> Run:
        match span:
            case str():
                return Run(span)
            case Strong():
                return Run(span.text, bold=True)
            case Moment():
                reader = self._reader
                return Run(format_moment(span.at, reader.zone, language, year=reader.year))
            case Code():
                return Monospace(span.text)
            case Typed():
                return Monospace(self._reader.typed(span.text))
            case Person():
                mentioned = self._name_mention(span)
                return Mention(mentioned) if mentioned else Run(span.name)
            case Link():
                return Run(span.text or span.url, url=span.url) if is_valid_link(span) else Run(span.text)
            case _:
                assert_never(span)

    def _name_mention(self, person: Person) -> str:
        """The name to mention a person; empty for other tenants, or if somebody else has the same name."""
        name = _NOT_IN_A_MENTION.sub(" ", person.name).strip()
        for platform, tenant, user in person.references:
            if platform == Platform.TEAMS and tenant == self._reader.tenant and name and user:
                return name if self._mentioned.setdefault(name, user) == user else ""
        return ""


def _split_lines(spans: Spans) -> Iterator[Spans]:
    line: list[Span] = []
    for span in spans:
        first, *others = _LINE_FEED.split(span) if isinstance(span, str) else (span,)
        line.append(first)
        for other in others:
            yield tuple(line)
            line = [other]
    yield tuple(line)
