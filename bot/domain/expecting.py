"""Values that must exist, such as the row that a stored id refers to."""

from __future__ import annotations

from typing import TypeVar

T = TypeVar("T")


def expect(value: T | None) -> T:
    """The value. None is a fault of the program, so never pass what depends on somebody's input."""
    if value is None:
        raise AssertionError("a value that must exist is missing")
    return value
