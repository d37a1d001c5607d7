"""Names the live parts of a page by what they show, so that two drawings can be compared.

A template wraps such a part in `{% call html.live("id") %}`. It marks a count that changes with every
check-in or ballot with `data-vote`. Counts are sent separately, so they are not part of a name.
"""

from __future__ import annotations

import re
from collections.abc import Mapping

from bot.domain.spelling import hash_text

_COUNT = re.compile(r'<[^<>]* data-vote="([\w-]+)"[^<>]*>(?:[^<]+|</?i\b[^<>]*>)*')
_FORM_KEY = re.compile(r'<input type="hidden" name="(?:token|once|at|back)"[^<>]*>')


def name_parts(parts: Mapping[str, str]) -> str:
    """The id and a digest of each part, such as “now_1a2b3c4d-course_5e6f7a8b”."""
    return "-".join(_name_part(key, html) for key, html in parts.items())


def select_changed(parts: Mapping[str, str], shown: str) -> dict[str, str]:
    """The parts that differ from those that `shown` names."""
    known = shown.split("-")
    return {key: html for key, html in parts.items() if _name_part(key, html) not in known}


def _name_part(key: str, html: str) -> str:
    lasting = _COUNT.sub("", _FORM_KEY.sub("", html))
    return f"{key}_{hash_text(lasting)[:8]}"


def list_counts(html: str) -> frozenset[str]:
    """The keys of the counts on a page."""
    return frozenset(_COUNT.findall(html))
