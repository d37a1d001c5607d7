"""Encodes a link with a title as one word of a typed line: `<!https://example.org/7␣Field␣guide>`.

In this form, no keyword or comma in the title can split the link, and a button that carries the line keeps
both the title and the URL. A decoded link is a `Run`, whose `text` is the title.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from html import escape, unescape

from bot.domain.prose import Lines, Run

TITLED_LINK = re.compile(r"<!(https?://[^\s<>␣]+)␣([^\s<>]+)>", re.IGNORECASE)
_SCHEME = re.compile(r"^(?:mailto:|https?://)?(?:www\.)?", re.IGNORECASE)


def has_title(link: Run) -> bool:
    """Whether the run is a link whose text is more than a repetition of its URL."""
    title = _SCHEME.sub("", link.text.strip()).rstrip("/")
    return bool(link.url and title) and title.casefold() != _SCHEME.sub("", link.url).rstrip("/").casefold()


def encode_link(link: Run) -> str:
    """Encodes a link as one word. If its title is only the shortened URL, returns the bare URL."""
    title = _SCHEME.sub("", link.text.strip())
    if title.endswith(("…", "...")) and _SCHEME.sub("", link.url).startswith(title.rstrip("….")):
        return link.url
    return f"<!{link.url}␣{escape('␣'.join(link.text.split()), quote=False)}>"


def decode_link(match: re.Match[str]) -> Run:
    """Decodes a match of `TITLED_LINK`."""
    return Run(unescape(match[2]).replace("␣", " "), url=match[1])


def find_titled_links(text: str) -> Iterator[Run]:
    return map(decode_link, TITLED_LINK.finditer(text))


def spell_out_run(run: Run) -> str:
    """Returns the run as plain text. A link with a title becomes “title (URL)”."""
    return f"{run.text.strip()} ({run.url.removeprefix('mailto:')})" if has_title(run) else run.text


def spell_out_lines(lines: Lines) -> str:
    """Converts rich text to plain text, with each titled link as “title (URL)”."""
    return "\n".join(
        f"{line.marker} {''.join(map(spell_out_run, line.inline_runs))}".strip() for line in lines
    )


def spell_out_links(text: str) -> str:
    """Replaces each encoded link in the text with “title (URL)”."""
    return TITLED_LINK.sub(lambda match: spell_out_run(decode_link(match)), text) if "<!" in text else text


def replace_links_with_titles(text: str) -> str:
    """Replaces each encoded link in the text with its title, and drops the URL."""
    return TITLED_LINK.sub(lambda match: decode_link(match).text, text) if "<!" in text else text
