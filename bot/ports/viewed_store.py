"""Names the viewer of some work, or of all the work that one part of Plenary gives to the store."""

from collections.abc import Callable, Hashable
from dataclasses import dataclass
from functools import wraps
from typing import Concatenate

from bot.ports import Store, Transaction
from bot.ports.viewers import COMMON, EVERYTHING, Viewer


def viewed_by[T](viewer: Viewer, work: Callable[[Transaction], T]) -> Callable[[Transaction], T]:
    """Returns `work` with its viewer."""
    return _fix_viewer(viewer, work)


type _Work[**P, T] = Callable[Concatenate[Transaction, P], T]


def _fix_viewer[**P, T](viewer: Viewer, work: _Work[P, T]) -> _Work[P, T]:
    @wraps(work)
    def work_with_viewer(tx: Transaction, /, *args: P.args, **kwargs: P.kwargs) -> T:
        with tx.viewed_by(viewer):
            return work(tx, *args, **kwargs)

    return work_with_viewer


def in_common_view[**P, T](work: _Work[P, T]) -> _Work[P, T]:
    """Decorates a function whose result is for all members. It must not be a generator."""
    return _fix_viewer(COMMON, work)


def sees_everything[**P, T](work: _Work[P, T]) -> _Work[P, T]:
    """Decorates a function that must miss nothing, and shows no text. It must not be a generator."""
    return _fix_viewer(EVERYTHING, work)


@dataclass(frozen=True, slots=True)
class ViewedStore:
    """A `Store` whose transactions all begin with one viewer."""

    store: Store
    viewer: Viewer

    async def run[T](self, work: Callable[[Transaction], T], *, batched: bool = False) -> T:
        return await self.store.run(viewed_by(self.viewer, work), batched=batched)

    async def read[T](self, work: Callable[[Transaction], T]) -> T:
        return await self.store.read(viewed_by(self.viewer, work))

    async def read_version(self) -> Hashable:
        return await self.store.read_version()

    def listen(self, on_event: Callable[[], None]) -> None:
        self.store.listen(on_event)

    async def healthy(self) -> bool:
        return await self.store.healthy()

    async def close(self) -> None:
        await self.store.close()
