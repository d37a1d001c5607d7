"""Caches values per database snapshot, so that pages rendered from the same snapshot share the work.

A snapshot is a read-only transaction. One round of live updates renders all open pages from a single one.
"""

from collections.abc import Callable, Hashable
from typing import Any, Concatenate
from weakref import WeakKeyDictionary

from bot.ports import Transaction

_CACHES: WeakKeyDictionary[Transaction, dict[Hashable, Any]] = WeakKeyDictionary()


def build_once[**P, T](
    tx: Transaction, build: Callable[Concatenate[Transaction, P], T], *args: P.args, **kwargs: P.kwargs
) -> T:
    """Returns `build(tx, …)`. Do not mutate it.

    On a snapshot, it is built once for equal arguments and for viewers who see the same groups.
    """
    cache = _CACHES.setdefault(tx, {}) if tx.is_snapshot else {}
    key = (build, tx.find_hidden_groups(), args, *kwargs.items())
    if key not in cache:
        cache[key] = build(tx, *args, **kwargs)
    value: T = cache[key]
    return value
