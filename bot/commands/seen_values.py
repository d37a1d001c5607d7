"""Remembers in a form which stored values it has shown, so that saving it changes only what was touched."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass

from bot.domain.spelling import hash_text

SEEN = "seen"
"""The hidden field with a short digest of each stored value."""
_LENGTH = 6


@dataclass(frozen=True, slots=True)
class Comparison:
    touched: frozenset[str]
    """the inputs whose value is neither the one that was shown nor the one that is stored now"""
    overtaken: frozenset[str]
    """the values that somebody has saved since the form was opened"""


def write_seen(stored: Mapping[str, str]) -> str:
    return ",".join(f"{name}:{_digest(value)}" for name, value in stored.items())


def compare_with_seen(fields: Mapping[str, str], stored: Mapping[str, str]) -> Comparison:
    """Compares a submitted form with what it has shown, and with what is stored now."""
    seen = dict(entry.partition(":")[::2] for entry in fields[SEEN].split(","))
    shown = {name: seen.get(name, _digest("")) for name in stored}
    now = {name: _digest(value) for name, value in stored.items()}
    sent = {name: _digest(fields[name]) for name in stored if name in fields}
    return Comparison(
        frozenset(name for name, digest in sent.items() if digest not in (shown[name], now[name])),
        frozenset(name for name in stored if now[name] != shown[name]),
    )


def _digest(value: str) -> str:
    """Platforms change the blanks around a text and at the ends of its lines."""
    lines = (line.rstrip() for line in value.strip().splitlines())
    return hash_text("\n".join(lines))[:_LENGTH]
