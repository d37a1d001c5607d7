"""Queries about people: their organisation, voting rights and accounts, and how to write their names.

A newcomer makes a `Claim` to work for an organisation, and has no `organisation_id` until it is confirmed. A
`Delegation` appoints somebody as an organisation's delegate or alternate. A seat has a holder and may have an
alternate (`stand_in_id`). An organisation that `votes` can vote in the plenary; others may have a vote in
groups only (`has_group_vote`). In a club, each person is stored as an organisation of their own
(`is_person`).

An `Identity` is an account. A tenant is a Slack workspace or a Teams tenant.
"""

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
    """Returns a member's pending claim to work for an organisation, if any."""
    return next((claim for claim in tx.claims.list_open() if claim.member_id == member.id), None)


def list_confirmers(tx: Transaction, organisation_id: int) -> list[Member]:
    """Returns the people who are asked to confirm a claim to work for an organisation.

    These are its delegates. If all of them are away or have no account, the secretaries are asked too.
    """
    delegations = tx.delegations.of_organisation(organisation_id)
    delegates = [
        tx.people.member(delegation.member_id) for delegation in delegations if delegation.is_plenary_delegate
    ]
    not_away = (person for person in delegates if person.find_absence_end(tx.now) is None)
    if any(tx.accounts.of_member(person.id) for person in not_away):
        return delegates
    secretaries = [person for person in tx.people.list_with_role("secretary") if person not in delegates]
    return delegates + secretaries


def find_represented_organisation(tx: Transaction, member: Member) -> Organisation | None:
    """Returns the organisation whose delegate or alternate the member is, if it can vote anywhere."""
    organisations = (tx.organisations.get(d.organisation_id) for d in tx.delegations.of_member(member.id))
    return next((o for o in organisations if tx.community.has_group_vote(o) and not o.is_person), None)


def describe_affiliation(tx: Transaction, member: Member, l10n: Localizer) -> Spans:
    """Returns a sentence that tells a confirmed member for whom they work or vote, and where."""
    represented = find_represented_organisation(tx, member)
    organisation = represented or tx.organisations.get(expect(member.organisation_id))
    name = Strong(organisation.name)
    if represented is None:
        return l10n.say("You work for {organisation}.", organisation=name)
    if represented.is_person and not represented.votes:
        return l10n.say("You are a member without a vote.")
    if represented.votes:
        return l10n.say("You vote on behalf of {organisation}.", organisation=name)
    return l10n.say("You vote on behalf of {organisation}, but only in group votes.", organisation=name)


def has_a_vote(tx: Transaction, member: Member, organisation: Organisation) -> bool:
    """Whether a member's organisation can vote.

    It may do so in the plenary, or in a group where the member represents it.
    """
    is_in_group = any(m.role is Role.REPRESENTATIVE for m in tx.memberships.of_member(member.id))
    return organisation.votes or (is_in_group and tx.community.has_group_vote(organisation))


def load_voting_positions(tx: Transaction, member_id: int) -> tuple[VotingPosition, ...]:
    """Returns each position in which a member votes as delegate or seat holder, with their alternate."""
    # Only seats from the community file count. This leaves out a club's offices, which are stored as seats
    # too.
    seats = [seat for seat in tx.seats.of_member(member_id) if tx.community.find_seat(seat.slug)]
    return list_voting_positions(member_id, _list_related_delegations(tx, member_id), seats)


def list_fellow_delegates(tx: Transaction, member_id: int) -> list[Member]:
    """Returns a member's fellow delegates.

    These are the other delegates, holders and alternates of the organisations and seats that the member votes
    for.
    """
    others = {d.member_id for d in _list_related_delegations(tx, member_id)}
    for seat in tx.seats.of_member(member_id):
        others |= {m for m in (seat.holder_id, seat.stand_in_id) if m is not None}
    return [tx.people.member(m) for m in sorted(others - {member_id})]


def _list_related_delegations(tx: Transaction, member_id: int) -> list[Delegation]:
    """Returns all delegations of the organisations for which the member is a delegate or alternate."""
    if tx.community.is_club:  # a person has no alternate
        return []
    organisation_ids = sorted({d.organisation_id for d in tx.delegations.of_member(member_id)})
    return [d for o in organisation_ids for d in tx.delegations.of_organisation(o)]


def list_accounts_in(tx: Transaction, accounts: Iterable[Identity], organisation_id: int) -> list[Identity]:
    """Returns those of these accounts that are in the organisation's own workspaces and tenants."""
    return [account for account in accounts if find_account_owner(tx, account) == organisation_id]


def is_admitted_individually(tx: Transaction, member: Member) -> bool:
    """Whether somebody may take part although their workspace is not admitted.

    A club's confirmed members may.
    """
    return member.organisation_id is not None and tx.community.is_club


def find_tenant(tx: Transaction, key: IdentityKey) -> Tenant | None:
    return None if key.platform is Platform.WEB else tx.tenants.get(key.platform, key.tenant)


def find_account(tx: Transaction, key: IdentityKey) -> Identity | None:
    """Returns the stored account of a user who appears in a tenant. In Slack it may be in any workspace.

    Slack gives a person the same id in all shared channels and all workspaces of an enterprise.
    """
    if key.platform is not Platform.SLACK:
        return tx.accounts.get(key)
    # Prefers an account whose owner is in the community, and then the one in this very workspace.
    return max(
        tx.accounts.list_by_user_id(key.platform, key.user),
        key=lambda account: (tx.people.member(account.member_id).is_in_community, account.key == key),
        default=None,
    )


def find_account_owner(tx: Transaction, account: Identity) -> int | None:
    """Returns the id of the organisation that owns an account's workspace or tenant, if it is known."""
    tenant = find_tenant(tx, account.key)
    return tenant.organisation_id if tenant else None


def name_account(tx: Transaction, key: IdentityKey) -> str:
    """Returns an account's platform with the name of its workspace or tenant, such as “Slack (Acme)”."""
    tenant = find_tenant(tx, key)
    platform = key.platform.value.capitalize()
    return f"{platform} ({tenant.name})" if tenant and tenant.name else platform


def name_own_organisation(tx: Transaction, member: Member, l10n: Localizer) -> str:
    if member.organisation_id is None:
        return l10n.words("no organisation yet")
    return tx.organisations.get(member.organisation_id).name


def name_organisation(tx: Transaction, organisation_id: int | None) -> str:
    """Returns the organisation's name to show next to a person.

    It is "" if they have no organisation, or are a member in their own name.
    """
    organisation = tx.organisations.get(organisation_id) if organisation_id is not None else None
    return "" if organisation is None or organisation.is_person else organisation.name


def name_in_document(member: Member, l10n: Localizer) -> str:
    """Returns a person's name for a text that is passed on.

    If somebody has not given a name, `Member.name` is their email address, which such a text must not reveal.
    """
    if member.has_name:
        return member.name
    return l10n.words("the secretariat") if "secretary" in member.community_roles else l10n.words("a member")


def name_with_organisation(tx: Transaction, member_id: int, organisation_id: int | None) -> str:
    """Returns “Ana Reyes (Cordillera Relief)”, or the name alone.

    Ballots and documents store this text. So if the name is an email address, only the part before the “@” is
    used.
    """
    member = tx.people.member(member_id)
    if member.has_name:
        return _add_organisation(tx, member.name, organisation_id)
    name = member.name.partition("@")[0]
    organisation = "" if organisation_id is None else name_organisation(tx, organisation_id)
    return f"{name} ({organisation})" if organisation else name


def describe_member(tx: Transaction, member: Member) -> str:
    """Returns a member's name, followed by their current organisation in brackets."""
    return _add_organisation(tx, member.name, member.organisation_id)


def _add_organisation(tx: Transaction, name: str, organisation_id: int | None) -> str:
    if organisation_id is None:
        return name
    organisation = tx.organisations.get(organisation_id)
    return organisation.name if organisation.is_person else f"{name} ({organisation.name})"


def build_mention(tx: Transaction, member_id: int) -> Person:
    """Returns a reference to a member that each platform can render as an @-mention.

    A platform no longer knows a closed account, so the name stays plain text there.
    """
    accounts = (identity.key for identity in tx.accounts.of_member(member_id) if not identity.is_closed)
    references = tuple((key.platform.value, key.tenant, key.user) for key in accounts)
    return Person(tx.people.member(member_id).name, references)


def describe_via(via: str | None, l10n: Localizer) -> str:
    """Returns “via Nightly build” if an API token of that name made the post, and otherwise ""."""
    return l10n.words("via {tool}", tool=via) if via else ""


def add_via(name: str, via: str | None, l10n: Localizer) -> str:
    """Returns “Pia Novak via Nightly build”, or the name alone if no API token made the post."""
    return f"{name} {describe_via(via, l10n)}" if via else name


def has_workspace(tx: Transaction) -> bool:
    """Whether a Slack workspace or a Teams tenant is connected."""
    return any(tenant.admitted_at and tenant.platform is not Platform.WEB for tenant in tx.tenants.all())
