"""Values that every request creates by the dozen."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import TypeVar, dataclass_transform

T = TypeVar("T")


@dataclass_transform(frozen_default=True, field_specifiers=(field,))
def immutable(cls: type[T]) -> type[T]:
    """A dataclass that only mypy keeps frozen, because Python's own check makes creating it slow."""
    return dataclass(slots=True, unsafe_hash=True)(cls)
