"""Names the viewer of some work, or of all the work that one part of Plenary gives to the store."""

from collections.abc import Callable, Hashable
from dataclasses import dataclass

from bot.ports import Store, Transaction
from bot.ports.viewers import Viewer


def viewed_by[T](viewer: Viewer, work: Callable[[Transaction], T]) -> Callable[[Transaction], T]:
    """Returns `work` with its viewer."""

    def work_with_viewer(tx: Transaction) -> T:
        with tx.viewed_by(viewer):
            return work(tx)

    return work_with_viewer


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

    def listen(self, heard: Callable[[], None]) -> None:
        self.store.listen(heard)

    async def healthy(self) -> bool:
        return await self.store.healthy()

    async def close(self) -> None:
        await self.store.close()
