"""Loads the templates with their filters, and the style sheet, scripts and icons."""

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

from adapters.web.render import ADDRESS, render_prose
from bot.files.cards import render_file_links

HUES = 5
"""Number of colours for initials in style.css."""

_CONTEXTS = "_contexts"
_TYPES = {"css": "text/css; charset=utf-8", "js": "text/javascript; charset=utf-8", "svg": "image/svg+xml"}


@dataclass(frozen=True, slots=True)
class Asset:
    content: bytes
    type: str
    version: str


def _compact_css(source: bytes) -> bytes:
    """Removes comments and the spaces that only help readers."""
    return re.sub(rb"/\*.*?\*/\s*|\s+(?=[{}>])|(?<=[{};:,>])\s+", b"", source, flags=re.DOTALL)


def _compact_script(source: bytes) -> bytes:
    """Removes indentation, empty lines and lines that are comments."""
    lines = (line.strip() for line in source.splitlines())
    return b"\n".join(line for line in lines if line and not line.startswith(b"//"))


def _read_asset(file: Traversable) -> bytes:
    """What every page loads is made small. The other scripts stay readable, above all the one that counts."""
    if file.name.endswith(".css"):
        return _compact_css(file.read_bytes())
    return _compact_script(file.read_bytes()) if file.name == "page.js" else file.read_bytes()


def load_assets() -> Mapping[str, Asset]:
    assets = {}
    for file in (files("adapters.web") / "static").iterdir():
        kind = file.name.rpartition(".")[2]
        if kind in _TYPES:
            content = _read_asset(file)
            assets[file.name] = Asset(content, _TYPES[kind], hashlib.sha256(content).hexdigest()[:8])
    return assets


class _ListedContext(Context):
    """Adds itself to the list of `render_page`. Each template that a page imports has its own context."""

    def __init__(self, *args: Any, **named: Any) -> None:  # noqa: ANN401 - Jinja's own
        super().__init__(*args, **named)
        self.parent.get(_CONTEXTS, []).append(self)


def render_page(template: Template, content: Mapping[str, object], /, **values: object) -> str:
    """Renders a template, and frees its values at once.

    Jinja's contexts and macros refer to each other. They would keep each page until a garbage collection.
    """
    contexts: list[Context] = []
    try:
        return template.render({**content, **values, _CONTEXTS: contexts})
    finally:
        for context in contexts:
            context.vars.clear()
            context.parent.clear()


@cache
def make_environment() -> Environment:
    """Templates that escape all values and fail on undefined names."""
    environment = Environment(
        loader=PackageLoader("adapters.web"), autoescape=True, undefined=StrictUndefined,
        trim_blocks=True, lstrip_blocks=True,
    )  # fmt: skip
    environment.context_class = _ListedContext
    environment.filters.update(initials=_write_initials, hue=_choose_hue, host=_find_host, prose=render_prose)
    environment.filters.update(file_links=render_file_links)
    environment.globals["ui"] = environment.get_template("parts/ui.html").module
    return environment


def _write_initials(name: str) -> str:
    """The first characters of the first and the last word: “WT” for Wei Lin Tan."""
    initials = re.findall(r"(?<!\S)[^\w\s]*(\w)", name) or ["?"]
    return "".join(initials[:1] + initials[1:][-1:]).upper()


def _choose_hue(name: str) -> int:
    return zlib.crc32(name.encode(errors="replace")) % HUES


def _find_host(url: str) -> str:
    """The host of a web address; empty for everything that must not become a link."""
    try:
        return (urlsplit(url).hostname or "") if ADDRESS.fullmatch(url) else ""
    except ValueError:
        return ""
