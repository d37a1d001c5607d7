"""Draws a bar with characters, for chats."""

from __future__ import annotations

LENGTH = 10


def draw_bar(count: int, total: int) -> str:
    """The share as a bar. It is only empty if nobody chose the option, and only full if everybody did."""
    if count <= 0:
        filled = 0
    elif count >= total:
        filled = LENGTH
    else:
        rounded = (2 * LENGTH * count + total) // (2 * total)
        filled = min(max(rounded, 1), LENGTH - 1)
    return "█" * filled + "░" * (LENGTH - filled)
