"""Notes when our app is installed in a workspace, or removed from it or from one conversation."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import replace
from datetime import datetime
from itertools import islice

from bot.domain.expecting import expect
from bot.domain.keys import Key, join_key
from bot.domain.people.people import IdentityKey, Member, Unreachable
from bot.facts.client_secrets import list_expiring_secrets
from bot.facts.prompts import find_private_address, list_secretaries, list_secretary_ids, replan_prompts, tell
from bot.people.prompts import CONNECTION_CUT, MAIL_INVITATION, SECRET_EXPIRES, WORKSPACE_WAITS
from bot.ports import Transaction
from bot.ports.messenger import BY_MAIL, Connection
from bot.ports.outgoing import PromptState
from bot.ports.people import Installation, Tenant
from bot.requests import ConversationKey
from bot.sending.sender import mark_cut

REMOVED = "the app was removed there"
LOOKED_AT = 20
"""How many people to check for the next one to invite."""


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
        keepers = [asked.member.id for asked in list_secretaries(tx)]
        tell(tx, join_key("installed", tenant.id), WORKSPACE_WAITS, tenant.id, keepers)
    return tenant


def record_removal(tx: Transaction, connection: Connection, at: datetime) -> None:
    """Messages wait until the app is back. Platforms may say this late and repeatedly."""
    installation = tx.installations.get(connection)
    if installation is None or not installation.token or at <= installation.installed_at:
        return
    tx.installations.save(replace(installation, token=""))
    mark_cut(tx, connection, REMOVED)
    tenant = tx.tenants.get(*connection)
    about = {"platform": connection[0].value, "key": connection[1]}
    tx.log.append("workspace-removed", Key.TENANT.of(tenant.id if tenant else 0), about)


def leave_conversation(tx: Transaction, by: IdentityKey, here: ConversationKey) -> None:
    """Sends nothing more there until somebody writes or installs the app again: nobody might see it."""
    if here.personal:
        tx.accounts.mark_unreachable(by, Unreachable.BLOCKED)
        replan_prompts(tx)  # so that their substitutes are asked immediately
    else:
        tx.conversations.park(here, REMOVED)


def tell_about_cuts(tx: Transaction) -> None:
    """Tells the secretariat once about each cut connection, and has reminders planned for substitutes."""
    replan_prompts(tx)
    keepers = [asked.member.id for asked in list_secretaries(tx)]
    for (platform, tenant), cut in tx.senders.list_broken().items():
        place = join_key(platform.value, tenant)
        tell(tx, join_key("cut", place, f"{cut.since:%Y-%m-%dT%H:%M:%S}"), CONNECTION_CUT, 0, keepers, place)


def warn_about_secrets(tx: Transaction) -> None:
    for secret in list_expiring_secrets(tx):
        tell(tx, secret.key, SECRET_EXPIRES, 0, list_secretary_ids(tx), secret.key)


Invited = Mapping[int, tuple[datetime, str]]
"""The due time and state of the last invitation, by member."""


_INVITED: Mapping[str, Unreachable] = {
    PromptState.NEW: Unreachable.INVITED,
    PromptState.SENT: Unreachable.INVITED,
    PromptState.PARKED: Unreachable.BOUNCED,
}
"""The reason by the state of the last invitation, for people without an account."""


def find_obstacle(tx: Transaction, member: Member, invited: Invited | None = None) -> Unreachable | None:
    """Why messages do not reach a member; None if they do. `invited` saves a query for each member."""
    cut = tx.senders.list_broken()
    if way := find_private_address(tx, member, mails=BY_MAIL in cut):
        if way.connection not in cut:
            return None
        return Unreachable.UNMAILED if way.connection == BY_MAIL else Unreachable.CUT
    accounts = tx.accounts.of_member(member.id)
    if known := next((account.unreachable for account in accounts if account.unreachable), None):
        return known
    if not accounts and not member.mail:
        return Unreachable.ADDRESSLESS
    if invited is None:
        letters = tx.deliveries.list_about((MAIL_INVITATION.name,), member.id)
        fate: str = letters[-1].fate if letters else ""
    else:
        _, fate = invited.get(member.id, (None, ""))
    return _INVITED.get(fate, Unreachable.NEW)


def list_unreached(tx: Transaction) -> list[tuple[Member, Unreachable]]:
    acting = tx.people.list_acting_without_chat()
    tx.read_people(acting)
    return select_unreached(tx, acting)


def list_next_unreached(tx: Transaction, after: int) -> list[tuple[Member, Unreachable]]:
    """The first of them with a number above `after`. Few are checked, because votes may wait for this."""
    following = (member for member in tx.people.list_acting_without_chat() if member.id > after)
    return select_unreached(tx, islice(following, LOOKED_AT))


def select_unreached(tx: Transaction, members: Iterable[Member]) -> list[tuple[Member, Unreachable]]:
    invited = tx.deliveries.latest_by_member(MAIL_INVITATION.name)
    return [(member, why) for member in members if (why := find_obstacle(tx, member, invited))]
