"""Web addresses that members type: which are accepted, and how they are stored."""

from __future__ import annotations

import re
from urllib.parse import urlsplit

from bot.domain.refusal import Phrase, Refusal, phrase

LONGEST_LINK = 2000
"""In code points."""
_NOT_IN_A_LINK = re.compile(r"""[\s<>"'`\\^{}|]""")


def check_link(text: str, remedy: Phrase | None = None) -> str:
    """The link as it will be stored, or "". Refuses anything except a public web address."""
    scheme, mark, rest = text.strip().partition("://")
    link = f"{scheme.casefold()}{mark}{rest}"  # phones write the first letter as a capital
    if link and not is_public(link):
        raise Refusal(
            "“{link}” is not a link that members can open.",
            link=text.strip()[:80],
            remedy=remedy or phrase("Enter the full link, as it appears in your browser."),
        )
    return link


def is_public(link: str) -> bool:
    """Whether a link is an http(s) address with a host and without user name and password."""
    if len(link) > LONGEST_LINK or _NOT_IN_A_LINK.search(link) or not link.isprintable():
        return False
    try:
        parts = urlsplit(link)
        return parts.scheme in ("http", "https") and bool(parts.hostname) and "@" not in parts.netloc
    except ValueError:
        return False
