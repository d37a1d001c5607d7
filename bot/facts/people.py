"""Questions about people: their claims, mandates and accounts, and how they are named."""

from __future__ import annotations

from collections.abc import Iterable

from bot.domain.expecting import expect
from bot.domain.groups.groups import Role
from bot.domain.people.delegations import Delegation, VotingPosition, list_voting_positions
from bot.domain.people.organisations import Claim, Organisation
from bot.domain.people.people import Identity, IdentityKey, Member, Platform
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.ports.people import Tenant
from bot.views import Person, Spans, Strong


def find_claim(tx: Transaction, member: Member) -> Claim | None:
    """A member's claim to work for an organisation, while it waits to be confirmed."""
    return next((claim for claim in tx.claims.list_open() if claim.member_id == member.id), None)


def list_confirmers(tx: Transaction, organisation_id: int) -> list[Member]:
    """Who is asked about a claim: the delegate, and the secretariat unless the delegate can answer now."""
    mandates = tx.delegations.of_organisation(organisation_id)
    delegates = [tx.people.member(mandate.member_id) for mandate in mandates if mandate.is_plenary_delegate]
    if any(
        person.find_absence_end(tx.now) is None and tx.accounts.of_member(person.id) for person in delegates
    ):
        return delegates
    return [
        *delegates,
        *(person for person in tx.people.list_with_role("secretary") if person not in delegates),
    ]


def find_voted_for(tx: Transaction, member: Member) -> Organisation | None:
    """The organisation whose delegate or alternate somebody is, if it has a vote anywhere."""
    mandated = (tx.organisations.get(d.organisation_id) for d in tx.delegations.of_member(member.id))
    return next((o for o in mandated if tx.community.has_group_vote(o) and not o.is_person), None)


def describe_affiliation(tx: Transaction, member: Member, l10n: Localizer) -> Spans:
    """For whom a confirmed member works or votes, and where."""
    voted_for = find_voted_for(tx, member)
    name = Strong((voted_for or tx.organisations.get(expect(member.organisation_id))).name)
    if voted_for is None:
        return l10n.say("You work for {organisation}.", organisation=name)
    if voted_for.votes:
        return l10n.say("You vote on behalf of {organisation}.", organisation=name)
    return l10n.say("You vote on behalf of {organisation}, but only in group votes.", organisation=name)


def has_a_vote(tx: Transaction, member: Member, organisation: Organisation) -> bool:
    """Whether a member's organisation votes at the global meeting, or the member represents it in a group."""
    is_in_group = any(m.role is Role.REPRESENTATIVE for m in tx.memberships.of_member(member.id))
    return organisation.votes or (is_in_group and tx.community.has_group_vote(organisation))


def list_places(tx: Transaction, member_id: int) -> tuple[VotingPosition, ...]:
    """Everything in which a member is delegate or seat holder, and who replaces them."""
    seats = [
        seat for seat in tx.seats.of_member(member_id) if tx.community.find_seat(seat.slug)
    ]  # no offices
    return list_voting_positions(member_id, _list_delegations_around(tx, member_id), seats)


def list_mandate_partners(tx: Transaction, member_id: int) -> list[Member]:
    """The other delegates, alternates and stand-ins for everything in which the member has a mandate."""
    others = {d.member_id for d in _list_delegations_around(tx, member_id)}
    for seat in tx.seats.of_member(member_id):
        others |= {m for m in (seat.holder_id, seat.stand_in_id) if m is not None}
    return [tx.people.member(m) for m in sorted(others - {member_id})]


def _list_delegations_around(tx: Transaction, member_id: int) -> list[Delegation]:
    if tx.community.is_club:  # nobody stands in for a person
        return []
    organisations = sorted({d.organisation_id for d in tx.delegations.of_member(member_id)})
    return [d for o in organisations for d in tx.delegations.of_organisation(o)]


def list_accounts_in(tx: Transaction, accounts: Iterable[Identity], organisation_id: int) -> list[Identity]:
    """The accounts in workspaces and tenants of an organisation."""
    return [account for account in accounts if find_account_owner(tx, account) == organisation_id]


def is_admitted_alone(tx: Transaction, member: Member) -> bool:
    """Whether somebody may take part although their workspace is not admitted: a confirmed person may."""
    return member.organisation_id is not None and tx.community.is_club


def find_tenant(tx: Transaction, key: IdentityKey) -> Tenant | None:
    return None if key.platform is Platform.WEB else tx.tenants.get(key.platform, key.tenant)


def find_account(tx: Transaction, key: IdentityKey) -> Identity | None:
    """The account of a user who appears in a tenant. In Slack it may be in any workspace.

    Slack gives a person one id in all shared channels and all workspaces of an enterprise.
    """
    if key.platform is not Platform.SLACK:
        return tx.accounts.get(key)
    return max(
        tx.accounts.list_by_user_id(key.platform, key.user),
        key=lambda account: (tx.people.member(account.member_id).is_in_community, account.key == key),
        default=None,
    )


def find_account_owner(tx: Transaction, account: Identity) -> int | None:
    """The organisation that owns the workspace or tenant of an account, if known."""
    tenant = find_tenant(tx, account.key)
    return tenant.organisation_id if tenant else None


def name_account(tx: Transaction, key: IdentityKey) -> str:
    """An account by its platform and what its workspace or tenant calls itself."""
    tenant = find_tenant(tx, key)
    platform = key.platform.value.capitalize()
    return f"{platform} ({tenant.name})" if tenant and tenant.name else platform


def name_own_organisation(tx: Transaction, member: Member, l10n: Localizer) -> str:
    if member.organisation_id is None:
        return l10n.words("no organisation yet")
    return tx.organisations.get(member.organisation_id).name


def name_organisation(tx: Transaction, organisation_id: int | None) -> str:
    """The organisation to show next to a person; empty if they have none, or are a member themselves."""
    organisation = tx.organisations.get(organisation_id) if organisation_id is not None else None
    return "" if organisation is None or organisation.is_person else organisation.name


def name_in_document(member: Member, l10n: Localizer) -> str:
    """A person's name in a text that is passed on, which must not give away their mail address."""
    if member.has_name:
        return member.name
    return l10n.words("the secretariat") if "secretary" in member.community_roles else l10n.words("a member")


def name_with_organisation(tx: Transaction, member_id: int, organisation_id: int | None) -> str:
    """“Ana Reyes (Cordillera Relief)”, or the name alone.

    Ballots and documents keep this text, so it has only the part of a mail address before the “@”.
    """
    member = tx.people.member(member_id)
    if member.has_name:
        return _add_organisation(tx, member.name, organisation_id)
    name = member.name.partition("@")[0]
    organisation = "" if organisation_id is None else name_organisation(tx, organisation_id)
    return f"{name} ({organisation})" if organisation else name


def describe_member(tx: Transaction, member: Member) -> str:
    return _add_organisation(tx, member.name, member.organisation_id)


def _add_organisation(tx: Transaction, name: str, organisation_id: int | None) -> str:
    if organisation_id is None:
        return name
    organisation = tx.organisations.get(organisation_id)
    return organisation.name if organisation.is_person else f"{name} ({organisation.name})"


def mention(tx: Transaction, member_id: int) -> Person:
    """A platform no longer knows a closed account, so the name stays plain there."""
    accounts = (identity.key for identity in tx.accounts.of_member(member_id) if not identity.is_closed)
    references = tuple((key.platform.value, key.tenant, key.user) for key in accounts)
    return Person(tx.people.member(member_id).name, references)


def say_via(via: str | None, l10n: Localizer) -> str:
    """“via Nightly build” for the post of an API token; otherwise an empty string."""
    return l10n.words("via {tool}", tool=via) if via else ""


def add_via(name: str, via: str | None, l10n: Localizer) -> str:
    """“Pia Novak via Nightly build”, or the name alone."""
    return f"{name} {say_via(via, l10n)}" if via else name
