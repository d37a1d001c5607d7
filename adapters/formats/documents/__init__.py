"""Writes cards as files that people can keep, send and print: Markdown, DOCX and PDF."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from types import MappingProxyType

from adapters.text.times import format_moment
from bot.domain.community import Logo
from bot.files.cards import FILE_LINE_PREFIX
from bot.views import Card, Element, Language, Link, Moment, Span, Spans, Strong, Style, Text, plain

# Characters that XML forbids or that no page can show.
_UNPRINTABLE = re.compile("[\x00-\x08\x0e-\x1f\x7f-\x9f\ud800-\udfff\ufffe\uffff]")
_BREAKS = re.compile("\r\n?|[\v\f\x85\u2028\u2029]")
_ADDRESS = re.compile(r"https?://[^\s/\\@]+(?:[/?#][^\s\\]*)?", re.ASCII)


_COLONS = {"fr": "\u00a0: "}


@dataclass(frozen=True, slots=True)
class Document:
    """A card that will be a file. Its buttons are left out."""

    card: Card
    zone: str
    """the IANA zone for its times"""
    at: datetime
    """date of the file; with a fixed date, the same document always has the same bytes"""
    author: str
    footer: str
    annex: Element | None = None
    """the element that begins a new page"""
    number: str = ""
    """such as “NFR 2026/2”"""
    logo: Logo | None = None
    font_notice: str = ""
    """printed below the title of a PDF if no font has one of its characters"""

    @property
    def label(self) -> str:
        """The line above the title."""
        return " · ".join(filter(None, (self.author, self.number)))

    @property
    def subtitle(self) -> Spans:
        """A muted text at the beginning belongs to the title."""
        match self.card.body:
            case (Text(spans=spans, style=Style.MUTED), *_):
                return spans
            case _:
                return ()

    @property
    def body(self) -> tuple[Element, ...]:
        return self.card.body[1:] if self.subtitle else self.card.body

    @property
    def colon(self) -> str:
        return _COLONS.get(self.language, ": ")

    @property
    def language(self) -> Language:
        return self.card.language

    def join_words(self, spans: Spans) -> str:
        return "".join(map(self.words, spans))

    def words(self, span: Span) -> str:
        match span:
            case Moment(at=at):
                return format_moment(at, self.zone, self.language)
            case Link(text="", url=url):
                return make_printable(url)
            case str() if span == FILE_LINE_PREFIX:  # most servers have no font with emoji
                return ""
            case _:
                return make_printable(plain((span,)))


def is_lead_in(text: Text) -> bool:
    """Whether it is one bold line, such as the name of a day, which stays on the page of what follows."""
    return [type(span) for span in text.spans] == [Strong]


def fit_logo(logo: Logo) -> float:
    """The width of a logo in centimetres, so that it is at most 5 wide and 1.6 high."""
    return min(5, 1.6 * logo.width / logo.height)


def make_printable(text: str) -> str:
    """Removes characters that documents cannot contain, and uses newlines for all line breaks."""
    return _UNPRINTABLE.sub("", _BREAKS.sub("\n", text))


def find_web_address(link: Link) -> str | None:
    """The link's address, if it leads to the web."""
    return link.url if _ADDRESS.fullmatch(link.url) else None


MEDIA: Mapping[str, str] = MappingProxyType(
    {
        "pdf": "application/pdf",
        "docx": "application/vnd.openxmlformats-officedocument.wordprocessingml.document",
        "md": "text/markdown; charset=utf-8",
    }
)


def write_document(document: Document, ending: str) -> bytes:
    """Writes a document, and loads only the library for its format. The server uses `Workshop` instead."""
    match ending:
        case "pdf":
            from adapters.formats.documents.pdf import write  # noqa: PLC0415
        case "docx":
            from adapters.formats.documents.docx import write  # noqa: PLC0415
        case _:
            from adapters.formats.documents.markdown import write  # noqa: PLC0415
    return write(document)
