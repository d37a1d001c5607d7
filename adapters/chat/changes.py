"""Stores what a platform reports: new ids, members of channels, removals of our app, and posted answers."""

from __future__ import annotations

import logging
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from bot.domain.people.people import IdentityKey, Platform
from bot.people import closed_accounts, merging, workspaces
from bot.ports import Store, Transaction
from bot.requests import ConversationKey, Reply
from bot.sending import log_failure

log = logging.getLogger("plenary.answers")


@dataclass(frozen=True, slots=True)
class Changes:
    """Stores what a platform reports. After `Overloaded`, the platform reports it again later."""

    store: Store
    platform: Platform

    async def move_channel(self, tenant: str, before: str, now: str) -> None:
        key = ConversationKey(self.platform, tenant, before, personal=False)
        await self.store.run(lambda tx: tx.conversations.change_external_id(key, now))

    async def note_members(self, channel: ConversationKey, left: Sequence[str] = ()) -> None:
        """Records that the members of a channel or team have changed. Most channels follow no group."""
        if await self.store.read(lambda tx: tx.rosters.list_affected(channel)):
            await self.store.run(lambda tx: workspaces.record_channel_member_change(tx, channel, left))

    async def doubt_channel(self, channel: ConversationKey) -> None:
        """Records that a channel may be closed to us. It reaches nobody until we have asked again."""
        await self.store.run(lambda tx: workspaces.invalidate_rosters(tx, channel))

    async def is_news(self, account: IdentityKey, *, is_closed: bool) -> bool:
        """Whether we know an account, and believe the opposite about it."""
        known = await self.store.read(lambda tx: tx.accounts.get_with_status(account))
        return known is not None and known.is_closed != is_closed

    async def note_account(self, account: IdentityKey, *, is_closed: bool) -> None:
        await self.store.run(
            lambda tx: closed_accounts.record_account_status(tx, account, is_closed=is_closed)
        )

    async def list_people(self, tenant: str) -> Sequence[str]:
        return await self.store.run(lambda tx: tx.accounts.list_user_ids(self.platform, tenant))

    async def add_ids(self, tenant: str, ids: Mapping[str, str]) -> None:
        """Stores additional ids of people, given by their known ids."""
        await self.store.run(lambda tx: merging.add_account_ids(tx, self.platform, tenant, ids))

    async def note_answer(self, reader: IdentityKey, reference: str, reply: Reply, *, is_new: bool) -> None:
        """Records what a message in a private conversation shows from now on. It raises nothing."""

        def store_slot(tx: Transaction) -> None:
            tx.slots.delete_answer(reference)
            account = tx.accounts.get(reader)
            if reply.slot and account and (private := tx.conversations.get_private(account)):
                is_redrawn = tx.slots.find_key(private.key, reference) or tx.messages.find_by_reference(
                    reference, account.member_id
                )
                if not is_redrawn:  # such as a poll that the outbox has sent
                    tx.slots.add_answer(reply.slot, private.id, reference)

        try:
            if reply.slot or (
                not is_new and await self.store.read(lambda tx: tx.slots.has_answer(reference))
            ):
                await self.store.run(store_slot)
        except Exception as error:  # noqa: BLE001 - the person has their answer all the same
            log_failure(log, "an answer was not stored", error)

    async def claim(self, key: str, claimant: str) -> str:
        """Returns the first `claimant` of a key, in any process. It is remembered for a day."""
        return await self.store.run(lambda tx: tx.requests.store_answer_if_new(key, claimant))

    async def leave_conversation(self, by: IdentityKey, here: ConversationKey) -> None:
        """Records that somebody has removed our app from a conversation."""
        await self.store.run(lambda tx: workspaces.leave_conversation(tx, by, here))
