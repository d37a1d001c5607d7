"""Reads the shape of what people write in Teams. The addresses of links are only in a message's HTML."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Iterator
from dataclasses import replace
from html import escape
from html.parser import HTMLParser

from adapters.chat.fields import list_at
from adapters.teams.payloads import BOT, Json, as_object, as_text, list_mentions
from adapters.text.prose import LONGEST_URL, is_followable, name_file, read_markdown
from bot.domain.prose import (
    BULLET,
    DEEPEST,
    LONGEST_SHAPE,
    Lines,
    ProseLine,
    Run,
    join_lines,
    mend_paste,
    split_runs,
)
from bot.requests import LONGEST_LINE, Written

_NO_MARKUP = re.compile(r"&(?!#?\w+;)|<(?![^<>]*>)")
"""Python's parser would read “&region=” as “®ion=”, and is slow with tags that never end."""
_SHAPE = re.compile(r"<(?!/?(?:div|span|at)\b)")
"""Without such an element the HTML says no more than the text."""
_BLANKS = re.compile(r"[ \r\n]+")
_HEADINGS = frozenset({"h1", "h2", "h3", "h4", "h5", "h6"})
_BLOCKS = _HEADINGS | {"blockquote", "div", "li", "ol", "p", "pre", "tr", "ul"}
_BOLD, _ITALIC, _STRUCK = _HEADINGS | {"b", "strong", "th"}, {"em", "i"}, {"del", "s", "strike"}
_KNOWN = _BLOCKS | _BOLD | _ITALIC | _STRUCK | {"a", "at", "script", "span", "style"}
_FILES = ("reference", "application/vnd.microsoft.teams.file.download.info")
MOST_OPEN = 100
"""Levels of elements. Deeper ones give only their words."""


def read_activity_text(raw: Json, line: str) -> Written:
    """A message to us in its shape. `line` is its text, which may be Markdown."""
    attachments = [as_object(attachment) for attachment in list_at(raw, "attachments")]
    twins = (twin.get("content") for twin in attachments if twin.get("contentType") == "text/html")
    html = next(twins, raw.get("text") if raw.get("textFormat") == "xml" else None)
    tags = (tag for who, tag in list_mentions(raw) if as_text(who.get("id")).startswith(BOT))
    bots = {re.sub("</?at>", "", tag) for tag in tags}
    files = tuple(_list_files(attachments))
    if len(line) > LONGEST_SHAPE:
        return Written(line, ())
    if isinstance(html, str) and _SHAPE.search(html):
        return Written(line, _Reader(bots).read(html), files)
    return Written(line, read_markdown(mend_paste(line)), files)


def read_chosen_message(message: Json) -> Written:
    """The message whose menu somebody has used."""
    body = as_object(message.get("body"))
    content = as_text(body.get("content"), LONGEST_LINE)
    reader = _Reader(())
    lines = (
        reader.read(content) if body.get("contentType") == "html" else join_lines(split_runs([Run(content)]))
    )
    files = (*_list_files(list_at(message, "attachments")), *reader.pictures)
    return Written("\n".join(line.words for line in lines), lines, files)


def _list_files(attachments: Iterable[Json]) -> Iterator[Run]:
    """Pasted pictures get no link, because only we could open their addresses."""
    for attachment in map(as_object, attachments):
        kind, name = as_text(attachment.get("contentType")), as_text(attachment.get("name"))
        if kind in _FILES:
            yield name_file(name, as_text(attachment.get("contentUrl"), LONGEST_URL + 1))
        elif name or kind.startswith(("image/", "audio/", "video/")):
            yield Run(name)


class _Reader(HTMLParser):
    """Collects what people see of a message, without a quoted message and without mentions of bots."""

    def __init__(self, bots: Collection[str]) -> None:
        super().__init__()
        self.pictures: list[Run] = []
        self._bots = bots
        self._lines: list[ProseLine] = []
        self._runs: list[Run] = []
        self._marker, self._depth = "", 0
        self._open: list[tuple[str, dict[str, str]]] = []

    def read(self, html: str) -> Lines:
        self.feed(_NO_MARKUP.sub(lambda sign: escape(sign[0]), html.replace("\0", "")))
        self.close()
        self._end_line()
        return join_lines(self._lines)

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        attributes = {name: value or "" for name, value in attrs}
        if tag == "br" or (tag in _BLOCKS and self._has_words()):
            self._end_line()
        if tag == "li":
            self._begin_item()
        elif tag == "emoji" or (tag == "img" and "Emoji" in attributes.get("itemtype", "")):
            self.handle_data(attributes.get("alt", ""))
        elif tag == "img":
            self.pictures.append(Run(""))
        elif tag in ("td", "th") and self._has_words():
            self._runs.append(Run(" · "))
        elif tag in _STRUCK:
            self.handle_data("~")  # unmarked, struck words would look valid
        if tag in _KNOWN and len(self._open) < MOST_OPEN:
            self._open.append((tag, attributes))

    def handle_endtag(self, tag: str) -> None:
        if tag in _STRUCK:
            self.handle_data("~")
        if tag in _BLOCKS and (self._has_words() or any("\xa0" in run.text for run in self._runs)):
            self._end_line()
        if places := [at for at, (name, _) in enumerate(self._open) if name == tag]:
            del self._open[places[-1] :]

    def handle_data(self, data: str) -> None:
        tags = {tag for tag, _ in self._open}
        kinds = {attributes.get("itemtype", "").rpartition("/")[2] for _, attributes in self._open}
        is_mention = "at" in tags or "Mention" in kinds
        if "Reply" in kinds or tags & {"script", "style"} or (is_mention and data.strip() in self._bots):
            return
        url = next((attributes.get("href", "") for tag, attributes in self._open if tag == "a"), "").replace(
            " ", "%20"
        )
        look = Run("", bool(tags & _BOLD), bool(tags & _ITALIC), url if is_followable(url) else "")
        self._runs.append(replace(look, text=data if "pre" in tags else _BLANKS.sub(" ", data)))

    def _begin_item(self) -> None:
        lists = [(tag, attributes) for tag, attributes in self._open if tag in ("ol", "ul")] or [("ul", {})]
        tag, attributes = lists[-1]
        start = attributes.get("start", "")
        number = int(start) if start.isdecimal() and len(start) < 4 else 1
        attributes["start"] = str(number + 1)
        self._marker, self._depth = f"{number}." if tag == "ol" else BULLET, min(len(lists), DEEPEST) - 1

    def _has_words(self) -> bool:
        return any(run.text.strip() for run in self._runs)

    def _end_line(self) -> None:
        first, *others = split_runs(self._runs)
        self._lines += [replace(first, marker=self._marker, depth=self._depth), *others]
        self._runs, self._marker, self._depth = [], "", 0
