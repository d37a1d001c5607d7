"""Erases the members whose erasure is due, in short transactions, so that votes do not have to wait."""

from collections.abc import Sequence
from functools import partial

from bot.people import erasure
from bot.people.name_reviews import NameSearch, open_name_review, search_name_parts
from bot.phrases import Localizers
from bot.ports import Store, Transaction
from bot.ports.people import Mention
from bot.ports.viewed_store import ViewedStore
from bot.ports.viewers import EVERYTHING
from bot.ports.votes import Seals


async def erase_due_people(store: Store, seals: Seals, localizers: Localizers) -> None:
    """Erases each member who is due.

    It first removes the member's name from other people's texts (`mentions`), one batch at a time. This has
    to come first, because the name is no longer known after the erasure.
    """
    store = ViewedStore(store, EVERYTHING)
    for member_id in await store.read(erasure.list_due_member_ids):
        # The erasure is cancelled for the last secretary, and for an inactive member who has come back.
        if await store.run(partial(erasure.cancel_erasure_if_needed, member_id=member_id)):
            continue
        # Number all new entries of the audit log, which adds them to its hash tree. Only an entry in that
        # tree can be erased with a proof.
        while await store.run(lambda tx: tx.log.number_events()):
            pass
        previous_mentions: Sequence[Mention] = ()
        while mentions := await store.read(partial(erasure.list_mentions, member_id=member_id)):
            # Stop if the last batch made no progress.
            if mentions == previous_mentions:
                break
            previous_mentions = mentions
            await store.run(
                partial(erasure.remove_name, member_id=member_id, mentions=mentions, localizers=localizers)
            )
        search = await store.read(partial(search_name_parts, member_id=member_id))
        await store.run(
            partial(_finish_erasure, member_id=member_id, search=search, seals=seals, localizers=localizers)
        )


def _finish_erasure(
    tx: Transaction, member_id: int, search: NameSearch, seals: Seals, localizers: Localizers
) -> None:
    erasure.remember_addresses(tx, member_id, seals)
    erasure.erase_member(tx, member_id, localizers)
    open_name_review(tx, member_id, search)
