"""Names files, and sends them as downloads."""

from __future__ import annotations

import re
import unicodedata
from urllib.parse import quote

from starlette.responses import Response

from bot.phrases import Localizer

LONGEST_NAME = 150
"""Bytes of a title in the name of a file. File systems allow 255 in all."""


def say_missing_font(l10n: Localizer) -> str:
    return l10n.words(
        "Some characters appear as boxes in this PDF because the server has no font for them. "
        "You can read them on the web page or in the Word file."
    )


def name_file(title: str, ending: str) -> str:
    """A title in any script as the name of a file. It has only letters and digits, joined by hyphens."""
    words = "".join(char if unicodedata.category(char)[0] in "LMN" else " " for char in title).split()
    beginning = "-".join(words).encode()[:LONGEST_NAME].decode(errors="ignore")
    return f"{beginning.rstrip('-')}-{ending}"


def write_disposition(name: str, kind: str = "attachment") -> str:
    """Programs that only read ASCII names get one without accents and other scripts (RFC 6266)."""
    unaccented = unicodedata.normalize("NFKD", name).encode("ascii", "ignore").decode()
    simple = "-".join(re.findall(r"[\w.]+", unaccented)).lstrip(".")
    whole = "" if name == simple else f"; filename*=UTF-8''{quote(name)}"
    return f'{kind}; filename="{simple}"{whole}'


def attach_file(content: bytes | memoryview, media: str, name: str) -> Response:
    headers = {
        "content-type": media,
        "content-disposition": write_disposition(name),
        "cache-control": "no-store",
    }
    return Response(content, 200, headers)
