"""How the clients of Teams read the Markdown of a card.

Desktops and browsers use markdown-it. Phones use `MarkDownBlockParser.cpp` in Microsoft's repository
Teams-AdaptiveCards-Mobile. It knows only emphasis, links and lists, and shows an entity as it is written.
"""

import re
from functools import lru_cache

from markdown_it import MarkdownIt

AT = re.compile(r"<at>(.*?)</at>")
JOINER = "\u2060"
"""A character without width, which no client shows."""

_DESKTOP = MarkdownIt("commonmark").enable("strikethrough")
_PHONE = MarkdownIt("zero").enable(["escape", "emphasis", "link", "list"])
_PLAIN = re.compile(r"[^\W\d_][^\\*_\[\])<&`~\r\n]*")
_SHOWN_BACKSLASH = re.compile(r"\\(?![*_\[\])])")
_INNER_LIST = re.compile(r"(?<!\\)([\[\])])\d*(?:[-+]|\d\.) ")
"""Phones also begin a list after a bracket."""


def read_on_desktop(text: str) -> str:
    """The words that people see. HTML, pictures and the markers of lists are not among them."""
    return _read(text, _DESKTOP)


def read_on_phone(text: str) -> str:
    return _read(_INNER_LIST.sub("\\1\n", _SHOWN_BACKSLASH.sub(r"\\\\", text)), _PHONE)


@lru_cache(4096)
def _read(text: str, parser: MarkdownIt) -> str:
    if _PLAIN.fullmatch(text):
        return text.replace(JOINER, "").strip(" ")
    blocks = (block.children or () for block in parser.parse(AT.sub(f"{JOINER}\\1", text)))
    words = (
        "\n" if token.type.endswith("break") else token.content
        for tokens in blocks
        for token in tokens
        if token.type not in ("html_inline", "image")
    )
    return "".join(words).replace(JOINER, "").strip(" ")
