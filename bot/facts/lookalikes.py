"""Finds the profiles that may belong to one person (RULES §2).

Two profiles are *lookalikes* if they have the same email address or the same full name. Neither proves that
they are one person: couples share addresses, and the administrator of a workspace can set any. They form a
`Pair` until they are merged, or a secretary says that they differ. A new name or address that they
choose themselves does not end it.
"""

from dataclasses import dataclass

from bot.domain.keys import Key
from bot.domain.people.names import is_same_name, split_full_name
from bot.domain.people.people import Identity, Member, have_two_organisations
from bot.domain.spelling import fold_text
from bot.facts.people import find_claim, find_tenant
from bot.ports import Transaction

DIFFERS_EVENT = "lookalike-denied"
"""The log event with which a lookalike says that they are somebody else."""


@dataclass(frozen=True, slots=True)
class Pair:
    """Two lookalikes. `known` is in the community. If both are, `newcomer` is the later profile."""

    newcomer: Member
    known: Member

    @property
    def shares_name(self) -> bool:
        return is_same_name(self.newcomer.name, self.known.name)

    @property
    def shares_address(self) -> bool:
        return bool(self.known.mail) and fold_text(self.newcomer.mail) == fold_text(self.known.mail)


def has_account(tx: Transaction, member: Member) -> bool:
    """Whether somebody has ever signed in as this member. A closed account counts too."""
    return bool(tx.accounts.of_member(member.id) or tx.mailboxes.get(member.id).address)


def list_pairs(tx: Transaction) -> list[Pair]:
    """Returns all pairs that are not settled, sorted by their newcomer."""
    id_pairs = tx.people.list_alike_pairs() | tx.people.list_remembered_pairs()
    member_ids = {member_id for pair in id_pairs for member_id in pair}
    members = {member.id: member for member in tx.people.list_by_ids(member_ids)}
    pairs = (find_pair(tx, members[one], members[other]) for one, other in id_pairs)
    return sorted(filter(None, pairs), key=lambda pair: (pair.newcomer.id, pair.known.id))


def list_pairs_of(tx: Transaction, member: Member) -> list[Pair]:
    """Returns the unsettled pairs to which a member belongs, on either side."""
    address_holders = tx.people.find_by_email(member.mail) if member.mail else ()
    remembered_ids = {
        other_id for ids in tx.people.list_remembered_pairs() if member.id in ids for other_id in ids
    }
    candidates = (*address_holders, *list_namesakes(tx, member.name), *tx.people.list_by_ids(remembered_ids))
    others = {other.id: other for other in candidates}
    return [pair for other in others.values() if (pair := find_pair(tx, member, other))]


def list_closest_pairs(tx: Transaction, newcomer: Member) -> list[Pair]:
    """Returns the pairs with the members whom a newcomer resembles most, by name before address."""
    pairs = [pair for pair in list_pairs_of(tx, newcomer) if pair.newcomer.id == newcomer.id]
    closest = max(((pair.shares_name, pair.shares_address) for pair in pairs), default=None)
    return [pair for pair in pairs if (pair.shares_name, pair.shares_address) == closest]


def says_they_differ(tx: Transaction, newcomer: Member) -> bool:
    return tx.log.has_event(DIFFERS_EVENT, Key.MEMBER.of(newcomer.id))


def is_waiting(tx: Transaction, member: Member) -> bool:
    """Whether somebody cannot become a member yet, because they look like one."""
    return not member.is_in_community and bool(list_pairs_of(tx, member))


def list_namesakes(tx: Transaction, name: str) -> list[Member]:
    """Returns all profiles with this full name, sorted by id."""
    words = split_full_name(name)
    candidates = tx.people.list_with_words(words) if words else ()
    return [member for member in candidates if split_full_name(member.name) == words]


def find_pair(tx: Transaction, one: Member, other: Member) -> Pair | None:
    """Returns two profiles as a pair, or None if Plenary does not suspect them to be one person."""
    known, newcomer = sorted((one, other), key=lambda member: (not member.is_in_community, member.id))
    pair = Pair(newcomer, known)
    if one.id == other.id or not known.is_in_community or tx.people.are_different(one.id, other.id):
        return None
    had_likeness = (min(one.id, other.id), max(one.id, other.id)) in tx.people.list_remembered_pairs()
    has_likeness = pair.shares_name or had_likeness
    if newcomer.is_in_community:
        # Each organisation vouches for its own people, and a list may give a family one address.
        are_vouched_for = have_two_organisations(one, other) and not tx.community.is_club
        is_in_use = has_account(tx, one) or has_account(tx, other)
        is_suspected = not are_vouched_for and (has_likeness or (pair.shares_address and is_in_use))
    else:
        is_suspected = pair.shares_address or (has_likeness and _can_come_in(tx, newcomer))
    return pair if is_suspected else None


def _can_come_in(tx: Transaction, member: Member) -> bool:
    """Whether somebody outside the community has an open account in an admitted place, or has asked to join.

    Anybody can give themselves a member's name in a workspace of their own, which concerns nobody.
    """
    accounts = [account for account in tx.accounts.of_member(member.id) if not account.is_closed]
    is_admitted = any(_is_admitted(tx, account) for account in accounts)
    return is_admitted or (bool(accounts) and find_claim(tx, member) is not None)


def _is_admitted(tx: Transaction, account: Identity) -> bool:
    tenant = find_tenant(tx, account.key)
    return tenant is None or tenant.admitted_at is not None  # a browser has no tenant


def has_left(tx: Transaction, member: Member) -> bool:
    """Whether somebody was in the community, and is not any more."""
    return not member.is_in_community and tx.log.has_event("left-organisation", Key.MEMBER.of(member.id))
