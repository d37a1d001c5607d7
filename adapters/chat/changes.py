"""Lets the chat adapters store what a platform reports outside any command.

Examples are new ids, changes of a channel's members, closed accounts, the removal of Plenary from a
conversation, and the messages in which replies were posted.

- A tenant is a Slack workspace or a Teams tenant.
- A roster is the stored list of a channel's members.
- A reference is the platform's id of a message.
- A slot is the outbox's row for a posted message, which lets Plenary edit the message when its data changes.
  `tx.slots` calls a private reply with such a row an “answer”.
"""

import logging
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from bot.domain.people.people import IdentityKey, Platform
from bot.facts.channels import find_thread_key
from bot.people import closed_accounts, home_workspaces, workspaces
from bot.ports import Store, Transaction
from bot.privacy.channels import unlink_public_channel
from bot.requests import ConversationKey, Reply
from bot.sending import log_failure

log = logging.getLogger("plenary.answers")


@dataclass(frozen=True, slots=True)
class PlatformChanges:
    """Stores the reports of one platform.

    If a method raises `Overloaded` because the database is busy, the platform repeats its report.
    """

    store: Store
    platform: Platform

    async def move_channel(self, tenant: str, old_id: str, new_id: str) -> None:
        """Records that a channel has a new id."""
        key = ConversationKey(self.platform, tenant, old_id, personal=False)
        await self.store.run(lambda tx: tx.conversations.change_external_id(key, new_id))

    async def record_member_change(self, channel: ConversationKey, leavers: Sequence[str] = ()) -> None:
        """Records that the members of a channel or team have changed. `leavers` are user ids."""
        # Read first, because most channels follow no group, and so have no roster to update.
        if await self.store.read(lambda tx: tx.rosters.list_affected(channel)):
            await self.store.run(lambda tx: workspaces.record_channel_member_change(tx, channel, leavers))

    async def discard_roster(self, channel: ConversationKey) -> None:
        """Discards the roster of a channel to which Plenary may have lost access.

        The channel counts as reaching nobody until its members have been fetched again.
        """
        await self.store.run(lambda tx: workspaces.invalidate_rosters(tx, channel))

    async def record_public_channel(self, key: ConversationKey) -> None:
        """Records that a channel has become public, which ends its link to a private group at once."""

        def unlink(tx: Transaction) -> None:
            if channel := tx.conversations.get(key):
                unlink_public_channel(tx, channel)

        await self.store.run(unlink)

    async def shares_thread(self, channel: ConversationKey, origin: str) -> bool:
        """Whether the replies under a person's message are shared, because that has become an update."""
        return bool(await self.store.read(lambda tx: find_thread_key(tx, channel, origin)))

    async def has_account_changed(self, account: IdentityKey, *, is_closed: bool) -> bool:
        """Whether the account is known, and its stored state differs from `is_closed`."""
        stored = await self.store.read(lambda tx: tx.accounts.get_with_status(account))
        return stored is not None and stored.is_closed != is_closed

    async def record_account_state(self, account: IdentityKey, *, is_closed: bool) -> None:
        await self.store.run(
            lambda tx: closed_accounts.record_account_status(tx, account, is_closed=is_closed)
        )

    async def list_user_ids(self, tenant: str) -> Sequence[str]:
        return await self.store.run(lambda tx: tx.accounts.list_user_ids(self.platform, tenant))

    async def add_user_ids(self, tenant: str, ids: Mapping[str, str]) -> None:
        """Gives accounts a second user id, as Slack does when a workspace joins an enterprise.

        `ids` maps each known id to the new one. If the new id already belongs to another member, the two
        members are merged.
        """
        await self.store.run(lambda tx: home_workspaces.add_account_ids(tx, self.platform, tenant, ids))

    async def record_reply(self, reader: IdentityKey, reference: str, reply: Reply, *, is_new: bool) -> None:
        """Records that the private message `reference` now shows `reply`. It never raises.

        If the reply repeats a member's text, such as an update, it has a `slot`. That slot is stored, so that
        the message is edited when the text changes. The slot of an earlier reply in the same message is
        deleted in any case. `is_new` says that the message was just posted, and so cannot have an earlier
        reply.
        """

        def store_slot(tx: Transaction) -> None:
            tx.slots.delete_answer(reference)
            account = tx.accounts.get(reader)
            if not reply.slot or not account:
                return
            private_chat = tx.conversations.get_private(account)
            if not private_chat:
                return
            # A message that the outbox has sent, such as a poll, is already kept up to date and needs no
            # second row. It is either in `tx.slots` or in `tx.messages`.
            if tx.slots.find_key(private_chat.key, reference):
                return
            if tx.messages.find_by_reference(reference, account.member_id):
                return
            tx.slots.add_answer(reply.slot, private_chat.id, reference)

        async def has_earlier_reply() -> bool:
            return not is_new and await self.store.read(lambda tx: tx.slots.has_answer(reference))

        try:
            if reply.slot or await has_earlier_reply():
                await self.store.run(store_slot)
        except Exception as error:  # noqa: BLE001 - the person still has their reply
            log_failure(log, "an answer was not stored", error)

    async def claim(self, key: str, claimant: str) -> str:
        """Returns the first claimant of `key`.

        It stores `claimant` under `key`, unless any process has already claimed that key.

        A claim is remembered for a day, in the table of idempotency keys. Slack may send two events for one
        message, and its adapter uses this to answer only one of them.
        """
        return await self.store.run(lambda tx: tx.requests.store_answer_if_new(key, claimant))

    async def leave_conversation(self, remover: IdentityKey, conversation: ConversationKey) -> None:
        """Records that `remover` has removed Plenary from a conversation."""
        await self.store.run(lambda tx: workspaces.leave_conversation(tx, remover, conversation))
