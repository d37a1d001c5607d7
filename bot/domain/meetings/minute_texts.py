"""Texts in the minutes that the secretariat has reworded or translated."""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class MinuteText:
    key: str
    """Identifies the text within the minutes, such as “report-7”."""
    language: str
    """Empty for a reworded title or report, which replaces the text in every language."""
    text: str | None
    """None after it was withdrawn."""
    source: str = ""
    """For a translation, the digest of the original that it translates. Empty for an original."""
