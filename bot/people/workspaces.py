"""Notes when our app is installed in a workspace or removed, and warns about connections to it."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime

from bot.domain.expecting import expect
from bot.domain.keys import Key, join_key
from bot.domain.people.people import IdentityKey, UnreachableReason
from bot.facts.client_secrets import list_expiring_secrets
from bot.facts.prompts import list_secretary_ids, replan_prompts
from bot.notifications.audience import list_secretaries
from bot.people.cards.workspaces import (
    ClientSecretExpiring,
    ConnectionCut,
    WorkspaceAdmitted,
    WorkspaceWaiting,
)
from bot.ports import Transaction
from bot.ports.messenger import Connection
from bot.ports.people import Installation, Tenant
from bot.requests import ConversationKey
from bot.sending.sender import mark_connection_broken

REMOVED = "the app was removed there"


def record_installation(tx: Transaction, installation: Installation) -> None:
    """Waiting messages are sent now, but the secretariat still has to admit the workspace."""
    platform, key = installation.connection
    tx.installations.save(installation)
    tx.senders.mark_repaired(installation.connection)
    tenant = ask_to_admit(tx, installation.connection, installation.name)
    about = {"platform": platform.value, "key": key, "scopes": installation.scopes}
    tx.log.append("workspace-installed", Key.TENANT.of(tenant.id), about)


def ask_to_admit(tx: Transaction, connection: Connection, name: str) -> Tenant:
    """Stores the name of a tenant, and asks the secretariat once to admit it."""
    tx.tenants.save_name(*connection, name)
    tenant = expect(tx.tenants.get(*connection))
    if tenant.admitted_at is None:
        secretaries = [asked.member.id for asked in list_secretaries(tx)]
        WorkspaceWaiting(tenant.id).send(tx, secretaries, key=join_key("installed", tenant.id))
    return tenant


def admit_workspace(tx: Transaction, connection: Connection, owner_id: int | None, by: int) -> None:
    """Lets the people of a workspace or tenant take part. `owner_id` is its organisation."""
    platform, key = connection
    has_waited = any((entry.platform, entry.key) == connection for entry in tx.tenants.list_pending())
    tx.tenants.admit(platform, key, owner_id)
    tenant = expect(tx.tenants.get(platform, key))
    if has_waited:
        keys = (IdentityKey(platform, key, user) for user in tx.accounts.list_user_ids(platform, key))
        waiting = {account.member_id for account in map(tx.accounts.get, keys) if account} - {by}
        WorkspaceAdmitted(tenant.id).send(tx, waiting, key=join_key("admitted", tenant.id))
    tx.log.append("tenant-admitted", Key.TENANT.of(tenant.id), {"platform": platform.value, "key": key}, by)


def record_removal(tx: Transaction, connection: Connection, at: datetime) -> None:
    """Messages wait until the app is back. Platforms may say this late and repeatedly."""
    installation = tx.installations.get(connection)
    if installation is None or not installation.token or at <= installation.installed_at:
        return
    tx.installations.save(replace(installation, token=""))
    mark_connection_broken(tx, connection, REMOVED)
    tenant = tx.tenants.get(*connection)
    about = {"platform": connection[0].value, "key": connection[1]}
    tx.log.append("workspace-removed", Key.TENANT.of(tenant.id if tenant else 0), about)


def leave_conversation(tx: Transaction, by: IdentityKey, here: ConversationKey) -> None:
    """Sends nothing more there until somebody writes or installs the app again: nobody might see it."""
    if here.personal:
        tx.accounts.mark_unreachable(by, UnreachableReason.BLOCKED)
    else:
        doubt_channel(tx, here)
        tx.conversations.park(here, REMOVED)


def note_members(tx: Transaction, channel: ConversationKey, left: Sequence[str]) -> None:
    """Removes the users who have `left` at once, and has the members of the channel or team read again."""
    for conversation_id in tx.rosters.list_affected(channel):
        tx.rosters.remove_users(conversation_id, channel.platform, left)
        tx.rosters.refresh_soon(conversation_id)
    for user in left:  # Teams gives no other sign when an account is deleted
        if account := tx.accounts.get(IdentityKey(channel.platform, channel.tenant, user)):
            tx.accounts.plan_check(account.id, tx.now)


def doubt_channel(tx: Transaction, channel: ConversationKey) -> None:
    """Forgets who is in a channel, or in the channels of a team, until the platform says so again."""
    for conversation_id in tx.rosters.list_affected(channel):
        tx.rosters.delete(conversation_id)


def tell_about_cuts(tx: Transaction) -> None:
    """Tells the secretariat once about each cut connection, and has reminders planned for substitutes."""
    replan_prompts(tx)  # writes to `senders` cause no planning
    secretaries = [asked.member.id for asked in list_secretaries(tx)]
    for (platform, tenant), cut in tx.senders.list_broken().items():
        key = join_key("cut", join_key(platform.value, tenant), f"{cut.since:%Y-%m-%dT%H:%M:%S}")
        ConnectionCut(platform, tenant).send(tx, secretaries, key=key)


def warn_about_secrets(tx: Transaction) -> None:
    for secret in list_expiring_secrets(tx):
        warning = ClientSecretExpiring(secret.key)
        warning.send(tx, list_secretary_ids(tx), key=secret.key, deadline=secret.expires_at)
