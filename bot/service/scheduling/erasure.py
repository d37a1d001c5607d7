"""Erases people who are due, in short steps, so that ballots and closing votes do not have to wait."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial

from bot.people import erasure
from bot.phrases import Localizers
from bot.ports import Store
from bot.ports.people import Mention


async def erase_due_people(store: Store, localizers: Localizers) -> None:
    """Removes each name from other people's texts first, because nobody knows it after the erasure."""
    for member_id in await store.read(erasure.list_due):
        if await store.run(partial(erasure.spare_if_needed, member_id=member_id)):
            continue
        while await store.run(
            lambda tx: tx.log.sequence()
        ):  # only a numbered entry can be erased with a proof
            pass
        before: Sequence[Mention] = ()
        while mentions := await store.read(partial(erasure.list_mentions, member_id=member_id)):
            if mentions == before:
                break
            before = mentions
            await store.run(
                partial(erasure.remove_name, member_id=member_id, mentions=mentions, localizers=localizers)
            )
        await store.run(partial(erasure.erase_member, member_id=member_id, localizers=localizers))
