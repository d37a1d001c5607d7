"""The secretariat's own wordings and translations of the texts in the minutes."""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class MinuteText:
    key: str
    """names the text, such as “report-7”"""
    language: str
    """empty for the wording of a title or a report, which replaces a text in any language"""
    text: str | None
    """None after it was taken back"""
    source: str = ""
    """the digest of the original that it translates; empty if it is the original"""
