"""Decides which optional features a community is offered in buttons, help and guesses.

A club is offered a feature, such as sessions, venues or mandates, only once it has begun to use it. A
coalition of organisations is offered nearly all of them from the start.
"""

from collections.abc import Callable, Mapping

from bot.domain.community import GroupKind
from bot.domain.groups.groups import Role
from bot.facts.organisations import has_organisations
from bot.ports import Transaction


def uses_focal_points(tx: Transaction) -> bool:
    """Whether groups are expected to have a focal point.

    In a coalition, these come from the advisory group.
    """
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
    """Whether members are shown mandates and endorsements.

    A club is shown them once it has a mandate in force, or a vote about an endorsement.
    """
    return not tx.community.is_club or bool(tx.mandates.map_current() or tx.votes.subjects())


def elects_officers(tx: Transaction) -> bool:
    """Whether the community elects officers, as a club does. A coalition fills seats with `call-election`."""
    return tx.community.is_club


def allows_proxies(tx: Transaction) -> bool:
    return tx.community.proxies.per_holder > 0


def shows_verification_codes(tx: Transaction) -> bool:
    """Whether votes and minutes show their verification codes and fingerprints.

    Otherwise these appear only where people verify a result.
    """
    return has_organisations(tx)


_COMMANDS_BY_FEATURE: Mapping[Callable[[Transaction], bool], tuple[str, ...]] = {
    uses_sessions: ("session", "add-session", "cancel-session"),
    uses_sites: ("site", "add-site", "change-site"),
    uses_outputs: ("output", "outputs", "add translation"),
    uses_seats: ("seat", "vacate", "offer"),
    uses_mandates: ("mandate", "amend", "adopt"),
    elects_officers: ("elect",),
    allows_proxies: ("proxy", "proxies", "enter-proxy"),
}
"""The commands of each feature. They always work when typed, so that a club can begin to use the feature."""
_FEATURE_BY_COMMAND = {name: is_used for is_used, names in _COMMANDS_BY_FEATURE.items() for name in names}


def is_command_unused(tx: Transaction, command: str) -> bool:
    """Whether a command belongs to an unused feature, so that no button, help or guess leads to it."""
    is_used = _FEATURE_BY_COMMAND.get(command)
    return is_used is not None and not is_used(tx)


def list_unused_commands(tx: Transaction) -> frozenset[str]:
    return frozenset(
        name for is_used, names in _COMMANDS_BY_FEATURE.items() if not is_used(tx) for name in names
    )
