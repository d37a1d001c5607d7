"""Sets up Jinja with its filters, and loads the static files: style sheets, scripts and icons."""

from __future__ import annotations

import hashlib
import re
import zlib
from collections.abc import Mapping
from dataclasses import dataclass
from functools import cache
from importlib.resources import files
from importlib.resources.abc import Traversable
from typing import Any
from urllib.parse import urlsplit

from jinja2 import Environment, PackageLoader, StrictUndefined, Template
from jinja2.runtime import Context

from adapters.web.render import LINKABLE_URL, render_prose
from bot.files.cards import render_file_links

HUE_COUNT = 5
"""Number of colours for initials in style.css."""

_CONTEXTS_VARIABLE = "_contexts"
"""The template variable in which `render_page` collects Jinja's contexts."""
_MEDIA_TYPES = {
    "css": "text/css; charset=utf-8",
    "js": "text/javascript; charset=utf-8",
    "svg": "image/svg+xml",
}


@dataclass(frozen=True, slots=True)
class Asset:
    """A static file."""

    content: bytes
    type: str
    """The media type."""
    version: str
    """A short hash of the content."""


def _minify_css(source: bytes) -> bytes:
    """Removes comments and unnecessary whitespace."""
    return re.sub(rb"/\*.*?\*/\s*|\s+(?=[{}>])|(?<=[{};:,>])\s+", b"", source, flags=re.DOTALL)


def _minify_script(source: bytes) -> bytes:
    """Removes indentation, empty lines and lines that are comments."""
    lines = (line.strip() for line in source.splitlines())
    return b"\n".join(line for line in lines if line and not line.startswith(b"//"))


def _read_asset(file: Traversable) -> bytes:
    """Reads a static file, and minifies it if it is a style sheet or `page.js`, which every page loads.

    The other scripts stay readable, above all `check.js`, which recounts a vote in the browser.
    """
    if file.name.endswith(".css"):
        return _minify_css(file.read_bytes())
    return _minify_script(file.read_bytes()) if file.name == "page.js" else file.read_bytes()


def load_assets() -> Mapping[str, Asset]:
    assets = {}
    for file in (files("adapters.web") / "static").iterdir():
        extension = file.name.rpartition(".")[2]
        if extension in _MEDIA_TYPES:
            content = _read_asset(file)
            assets[file.name] = Asset(
                content, _MEDIA_TYPES[extension], hashlib.sha256(content).hexdigest()[:8]
            )
    return assets


class _TrackedContext(Context):
    """A Jinja context that registers itself, so that `render_page` can clear it afterwards.

    Each template that a page imports has its own context.
    """

    def __init__(self, *args: Any, **kwargs: Any) -> None:  # noqa: ANN401 - Jinja's own
        super().__init__(*args, **kwargs)
        self.parent.get(_CONTEXTS_VARIABLE, []).append(self)


def render_page(template: Template, content: Mapping[str, object], /, **values: object) -> str:
    """Renders a template, and frees its variables at once.

    Jinja's contexts and macros refer to each other, so they would keep each page's data in memory until the
    garbage collector runs.
    """
    contexts: list[Context] = []
    try:
        return template.render({**content, **values, _CONTEXTS_VARIABLE: contexts})
    finally:
        for context in contexts:
            context.vars.clear()
            context.parent.clear()


@cache
def make_environment() -> Environment:
    """Returns the Jinja environment, which escapes all values and fails on undefined names."""
    environment = Environment(
        loader=PackageLoader("adapters.web"), autoescape=True, undefined=StrictUndefined,
        trim_blocks=True, lstrip_blocks=True,
    )  # fmt: skip
    environment.context_class = _TrackedContext
    environment.filters.update(
        initials=_format_initials, hue=_choose_hue, host=_find_host, prose=render_prose
    )
    environment.filters.update(file_links=render_file_links)
    environment.globals["ui"] = environment.get_template("parts/ui.html").module
    return environment


def _format_initials(name: str) -> str:
    """Returns the initials of the first and the last word: "WT" for Wei Lin Tan."""
    # The first letter or digit of each word, after any punctuation.
    initials = re.findall(r"(?<!\S)[^\w\s]*(\w)", name) or ["?"]
    return "".join(initials[:1] + initials[1:][-1:]).upper()


def _choose_hue(name: str) -> int:
    return zlib.crc32(name.encode(errors="replace")) % HUE_COUNT


def _find_host(url: str) -> str:
    """Returns the host of a URL, or "" for anything that must not become a link."""
    try:
        return (urlsplit(url).hostname or "") if LINKABLE_URL.fullmatch(url) else ""
    except ValueError:
        return ""
