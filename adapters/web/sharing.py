"""Builds a value once for all readers whose pages are drawn from the same snapshot."""

from __future__ import annotations

from collections.abc import Callable, Hashable
from typing import Any, Concatenate, ParamSpec, TypeVar
from weakref import WeakKeyDictionary

from bot.ports import Transaction

P = ParamSpec("P")
T = TypeVar("T")

_BUILT: WeakKeyDictionary[Transaction, dict[Hashable, Any]] = WeakKeyDictionary()


def share(
    tx: Transaction, build: Callable[Concatenate[Transaction, P], T], *args: P.args, **named: P.kwargs
) -> T:
    """Returns `build(tx, …)`. On a snapshot, equal arguments get the same value. Do not change it."""
    built = _BUILT.setdefault(tx, {}) if tx.is_snapshot else {}
    key = (build, args, *named.items())
    if key not in built:
        built[key] = build(tx, *args, **named)
    value: T = built[key]
    return value
