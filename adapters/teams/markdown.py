"""Writes Markdown that Teams shows in the same way on desktops and on phones.

Desktops read CommonMark. Phones remove a backslash only before `* _ [ ] )`, and show HTML entities as they
are written. Some text therefore cannot be escaped for both. Callers check that with `can_escape`, and put
such text into TextRun elements, which have no Markdown. A `Run` is a piece of text with one style.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass
from urllib.parse import quote

from bot.domain.markdown_writing import write_runs
from bot.domain.prose import Run

WORD_JOINER = "\u2060"
"""An invisible character that keeps a line from becoming a list or another block.

It is never put inside a word.
"""
DATE_FUNCTION = re.compile(r"(?<=\{)(?=\{\s*(?:DATE|TIME)\s*\()")
"""Matches between the opening braces of `{{DATE(…)}}` or `{{TIME(…)}}`, which Adaptive Cards would
evaluate.
"""

_MARKUP = re.compile(r"[*\[\]]|(?<![^\W_])_|_(?![^\W_])")
"""The characters that get a backslash: `*`, square brackets, and `_` unless it is inside a word."""
_UNESCAPABLE = re.compile(
    r"\\[!-/:-@\[-`{-~]|`[^`]*`|~~|&#?\w+;|<[A-Za-z/!?]|<[^\s<]*@|!\[|" + DATE_FUNCTION.pattern
)
"""Markup that cannot be escaped for all clients.

In order: a backslash before punctuation, a code span, strikethrough, an entity, an HTML tag, an email address
after “<”, an image, and a date function.
"""
_FALSE_LINK = re.compile(
    r"://[^\s*_\[\]@]{0,999}[*_\[\]@]|(?<![\w@./(-])(?!www\.)[\w.-]+\.[a-z]{2}(?![\w@-]|\.\w)"
)
"""Text that desktops would turn into a link that nobody meant, such as the file name “report.md”."""
_UNSAFE_IN_URL = re.compile(r"[()`]|~(?=~)|(?<=!)\[")
_ENTITY = re.compile(r"(&#?\w+);")
_BLOCK_START = re.compile(r"^(?=[>\s]|-[- \t]*$|(?:#+|\+|\d+[.)])$|(?:#+|\d+\))\s)")
"""Matches at the start of a line that Markdown would read as a quote, indented code, a rule, a heading or a
list.
"""
_LIST_MARKER = re.compile(r"(?:^|(?<=[\[\])]))[-+\d]*(?:[-+]|\d\.)(?=[ \t])")
"""A list marker such as “-” or “1.”, at the start of a line or after a bracket, where phones also begin a
list.
"""
_LINE_FEED = re.compile(r"\r\n|[\n\r]")


@dataclass(frozen=True, slots=True)
class Mention(Run):
    """A mentioned person's name. The card must declare it in its `entities`."""


def can_escape(runs: Sequence[Run]) -> bool:
    """Whether Markdown can show exactly this text on every client."""
    for run in runs:
        text = run.text.strip()
        if "\\" in (text[:1], text[-1:]):  # it could escape the markup that we put next to it
            return False
        if not (run.url or isinstance(run, Mention)) and _FALSE_LINK.search(text):
            return False
    return not _UNESCAPABLE.search("".join([f"[{run.text}]" if run.url else run.text for run in runs]))


def format_markdown_line(runs: Sequence[Run]) -> str:
    """Returns the runs as one line of Markdown. `can_escape` must be true for them."""
    markdown = write_runs(runs, _format_run).strip(" ")
    return _BLOCK_START.sub(WORD_JOINER, _LIST_MARKER.sub(rf"\g<0>{WORD_JOINER}", markdown))


def encode_url(url: str) -> str:
    """Percent-encodes the characters of a URL that would end a link or be read as markup."""
    encoded = _UNSAFE_IN_URL.sub(lambda match: quote(match[0]).replace("~", "%7E"), url)
    return _ENTITY.sub(r"\1%3B", encoded)


def _format_run(run: Run) -> str:
    if isinstance(run, Mention):
        return f"<at>{run.text}</at>"
    text = _MARKUP.sub(r"\\\g<0>", _LINE_FEED.sub(" ", run.text))
    return f"[{text}]({encode_url(run.url)})" if run.url else text
