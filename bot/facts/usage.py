"""What a club is offered only once it uses it. A community of organisations is offered nearly all."""

from __future__ import annotations

from collections.abc import Callable, Mapping

from bot.domain.community import GroupKind
from bot.domain.groups.groups import Role
from bot.facts.organisations import has_organisations
from bot.ports import Transaction


def uses_focal_points(tx: Transaction) -> bool:
    """Whether groups are expected to have one. Among organisations, they come from the advisory group."""
    if has_organisations(tx):
        return any(group.kind is GroupKind.ADVISORY for group in tx.groups.all())
    return tx.memberships.is_role_held(Role.FOCAL_POINT)


def uses_sessions(tx: Transaction) -> bool:
    return has_organisations(tx) or tx.sessions.has_several()


def uses_sites(tx: Transaction) -> bool:
    return has_organisations(tx) or tx.sites.has_any()


def uses_outputs(tx: Transaction) -> bool:
    return has_organisations(tx) or tx.outputs.has_any()


def uses_seats(tx: Transaction) -> bool:
    return has_organisations(tx) or bool(tx.seats.all())


def uses_mandates(tx: Transaction) -> bool:
    """Whether members read about mandates and endorsement.

    A community of people does so from its first mandate in force, or its first vote about an endorsement.
    """
    return not tx.community.is_club or bool(tx.mandates.map_current() or tx.votes.subjects())


def elects_officers(tx: Transaction) -> bool:
    """Organisations are elected to seats instead, with `call-election`."""
    return tx.community.is_club


def shows_codes(tx: Transaction) -> bool:
    """Whether votes and minutes show their codes. Otherwise these are only where people check a result."""
    return has_organisations(tx)


_COMMANDS: Mapping[Callable[[Transaction], bool], tuple[str, ...]] = {
    uses_sessions: ("session", "add-session", "cancel-session"),
    uses_sites: ("site", "add-site", "change-site"),
    uses_outputs: ("output", "outputs"),
    uses_seats: ("seat", "vacate", "offer"),
    uses_mandates: ("mandate", "amend", "adopt"),
    elects_officers: ("elect",),
}
"""These commands work when somebody types them, so that a club can begin to use their subject."""


def is_unused(tx: Transaction, command: str) -> bool:
    """Whether no button, help or guess leads to a command."""
    return any(command in names and not is_used(tx) for is_used, names in _COMMANDS.items())


def list_unused(tx: Transaction) -> frozenset[str]:
    return frozenset(name for is_used, names in _COMMANDS.items() if not is_used(tx) for name in names)
