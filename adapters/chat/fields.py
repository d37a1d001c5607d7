"""Reads the fields of a platform's JSON, which may have any shape."""

from __future__ import annotations

import re
from typing import Any

_NOT_IN_A_NAME = re.compile(r"[\s<>|\"“”«»„]+")


def value_at(source: object, *path: str | int) -> object:
    """Returns the value at `path`, or None."""
    for step in path:
        if isinstance(source, dict):
            source = source.get(step)
        elif isinstance(source, list) and isinstance(step, int) and step < len(source):
            source = source[step]
        else:
            return None
    return source


def optional_text_at(source: object, *path: str | int) -> str:
    """Returns the text at `path` without NUL, which databases cannot store; empty if there is none."""
    value = value_at(source, *path)
    return value.replace("\0", "") if isinstance(value, str) else ""


def list_at(source: object, *path: str | int) -> list[Any]:
    """Returns the list at `path`, or an empty one."""
    value = value_at(source, *path)
    return value if isinstance(value, list) else []


def join_name(name: str, joint: str = "_") -> str:
    """A name as one word, without characters that end a mention such as <@U123|Ana_Reyes>."""
    return _NOT_IN_A_NAME.sub(joint, name)


def is_storable(value: object) -> bool:
    """Whether a value from a platform is a text that databases can store."""
    return isinstance(value, str) and "\0" not in value
