"""A link with a title as one word of a typed line: `<!https://example.org/7␣Field␣guide>`.

In this form no keyword or comma in the title can split it, and a button that carries the line keeps both.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from html import escape, unescape

from bot.domain.prose import Lines, Run

TITLED_LINK = re.compile(r"<!(https?://[^\s<>␣]+)␣([^\s<>]+)>", re.IGNORECASE)
_SCHEME = re.compile(r"^(?:mailto:|https?://)?(?:www\.)?", re.IGNORECASE)


def has_title(link: Run) -> bool:
    """Whether its words say something else than its address."""
    words = _SCHEME.sub("", link.text.strip()).rstrip("/")
    return bool(link.url and words) and words.casefold() != _SCHEME.sub("", link.url).rstrip("/").casefold()


def write_link(link: Run) -> str:
    """The word for a link with a title. A title that is only a shortened address is left out."""
    title = _SCHEME.sub("", link.text.strip())
    if title.endswith(("…", "...")) and _SCHEME.sub("", link.url).startswith(title.rstrip("….")):
        return link.url
    return f"<!{link.url}␣{escape('␣'.join(link.text.split()), quote=False)}>"


def read_link(word: re.Match[str]) -> Run:
    return Run(unescape(word[2]).replace("␣", " "), url=word[1])


def find_links(words: str) -> Iterator[Run]:
    return map(read_link, TITLED_LINK.finditer(words))


def spell_out(run: Run) -> str:
    """Plain words, with the address after the title of a link."""
    return f"{run.text.strip()} ({run.url.removeprefix('mailto:')})" if has_title(run) else run.text


def spell_out_lines(lines: Lines) -> str:
    """A shaped text for a place that stores plain text."""
    return "\n".join(f"{line.marker} {''.join(map(spell_out, line.inline))}".strip() for line in lines)


def spell_out_links(words: str) -> str:
    return TITLED_LINK.sub(lambda word: spell_out(read_link(word)), words) if "<!" in words else words


def keep_titles(words: str) -> str:
    """The words without the addresses behind their titles."""
    return TITLED_LINK.sub(lambda word: read_link(word).text, words) if "<!" in words else words
