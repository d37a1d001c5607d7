"""An organisation leaves a group if nobody has represented it there for four weeks."""

from __future__ import annotations

from datetime import datetime

from bot.domain.groups.groups import LEAD_ROLES, Group
from bot.domain.groups.memberships import UNREPRESENTED_GRACE_PERIOD, Membership, find_last_representatives
from bot.domain.keys import Key, join_key
from bot.facts.groups import list_last_representatives
from bot.groups.cards.roles import OrganisationUnrepresented
from bot.ports import Transaction
from bot.ports.timers import TimerKind


def start_unrepresented_terms(tx: Transaction, group: Group) -> tuple[Membership, ...]:
    """Sets a timer for organisations whose last representative has just left, and returns them."""
    lapsed = tuple(m for m in list_last_representatives(tx, group) if m.until == tx.now)
    for last in lapsed:
        tx.timers.set(
            join_key("unrepresented", group.id, last.organisation_id, tx.now),
            TimerKind.UNREPRESENTED,
            group.id,
            tx.now + UNREPRESENTED_GRACE_PERIOD,
        )
    return lapsed


def remove_unrepresented(tx: Transaction, group_id: int, at: datetime) -> None:
    """Removes organisations that had no representative until `at`, and tells them and the leads."""
    since = at - UNREPRESENTED_GRACE_PERIOD
    memberships = [*tx.memberships.of_group(group_id), *tx.memberships.list_ended(group_id, since)]
    leads = {m.member_id for m in memberships if m.role in LEAD_ROLES and m.until is None}
    for last in (m for m in find_last_representatives(memberships, since) if m.until == since):
        delegates = {d.member_id for d in tx.delegations.of_organisation(last.organisation_id)}
        key = join_key("left-group", last.id)
        OrganisationUnrepresented(group_id, last.organisation_id).send(tx, leads | delegates, key=key)
        tx.log.append(
            "organisation-left-group", Key.GROUP.of(group_id), {"organisation": last.organisation_id}
        )
