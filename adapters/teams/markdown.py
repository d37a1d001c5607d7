"""Writes Markdown that Teams shows alike on desktops and on phones.

Desktops read CommonMark. Phones remove a backslash only before `* _ [ ] )`, and show entities as they are
written. Some words can therefore not be escaped for both, and must go into text runs.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass
from urllib.parse import quote

from bot.domain.prose import Run, write_runs

JOINER = "\u2060"
"""A character without width. It keeps a line from becoming a list, and is never inside a word."""
DATE_FUNCTION = re.compile(r"(?<=\{)(?=\{\s*(?:DATE|TIME)\s*\()")
"""The place between the opening braces of `{{DATE(…)}}`."""

_MARKUP = re.compile(r"[*\[\]]|(?<![^\W_])_|_(?![^\W_])")
_UNESCAPABLE = re.compile(
    r"\\[!-/:-@\[-`{-~]|`[^`]*`|~~|&#?\w+;|<[A-Za-z/!?]|<[^\s<]*@|!\[|" + DATE_FUNCTION.pattern
)
_FALSE_ADDRESS = re.compile(
    r"://[^\s*_\[\]@]{0,999}[*_\[\]@]|(?<![\w@./(-])(?!www\.)[\w.-]+\.[a-z]{2}(?![\w@-]|\.\w)"
)
"""Words that desktops would link to a place that nobody meant, such as the file “report.md”."""
_BREAKS_ADDRESS = re.compile(r"[()`]|~(?=~)|(?<=!)\[")
_ENTITY = re.compile(r"(&#?\w+);")
_BLOCK_START = re.compile(r"^(?=[>\s]|-[- \t]*$|(?:#+|\+|\d+[.)])$|(?:#+|\d+\))\s)")
_ITEM_MARK = re.compile(r"(?:^|(?<=[\[\])]))[-+\d]*(?:[-+]|\d\.)(?=[ \t])")
"""Phones also begin a list after a bracket."""
_LINE_FEED = re.compile(r"\r\n|[\n\r]")


@dataclass(frozen=True, slots=True)
class Mention(Run):
    """A name for which the card has an entity."""


def can_escape(runs: Sequence[Run]) -> bool:
    """Whether Markdown can show exactly these words on every client."""
    for run in runs:
        words = run.text.strip()
        if "\\" in (words[:1], words[-1:]):  # our own marks may be next to it
            return False
        if not (run.url or isinstance(run, Mention)) and _FALSE_ADDRESS.search(words):
            return False
    return not _UNESCAPABLE.search("".join([f"[{run.text}]" if run.url else run.text for run in runs]))


def write_line(runs: Sequence[Run]) -> str:
    """One line of Markdown, for runs that `can_escape`."""
    markdown = write_runs(runs, _write_run).strip(" ")
    return _BLOCK_START.sub(JOINER, _ITEM_MARK.sub(rf"\g<0>{JOINER}", markdown))


def encode_address(url: str) -> str:
    """The same address without anything that would end a link or be read as markup."""
    encoded = _BREAKS_ADDRESS.sub(lambda sign: quote(sign[0]).replace("~", "%7E"), url)
    return _ENTITY.sub(r"\1%3B", encoded)


def _write_run(run: Run) -> str:
    if isinstance(run, Mention):
        return f"<at>{run.text}</at>"
    words = _MARKUP.sub(r"\\\g<0>", _LINE_FEED.sub(" ", run.text))
    return f"[{words}]({encode_address(run.url)})" if run.url else words
