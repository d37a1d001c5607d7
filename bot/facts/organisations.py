"""Queries about organisations: their category, their voting unit and their people.

An organisation's category (`kind`) comes from the community file, and decides where it can vote. An
`OrganisationRow` is one row of a list to import.
"""

from collections.abc import Iterable, Sequence

from bot.domain.community import OrganisationRow, choose_name
from bot.domain.people.delegations import Delegation, Vacancy, find_vacancy
from bot.domain.people.organisations import Organisation, find_subtree
from bot.domain.people.people import Member
from bot.domain.spelling import fold_text
from bot.domain.votes.rolls import find_top_organisation
from bot.domain.votes.votes import Unit, Vote, VoteState
from bot.phrases import Localizer
from bot.ports import Transaction


def has_organisations(tx: Transaction) -> bool:
    """Whether the community is a coalition of organisations, and not a club of people."""
    return not tx.community.is_club


def list_own_delegations(tx: Transaction, member_id: int) -> Sequence[Delegation]:
    """Returns a member's appointments as delegate or alternate. Voting for oneself in a club is not one."""
    return tx.delegations.of_member(member_id) if has_organisations(tx) else ()


def describe_voting_rights(
    tx: Transaction, organisation: Organisation | OrganisationRow, l10n: Localizer
) -> str:
    """Returns a phrase that says where an organisation can vote."""
    if organisation.votes:
        return l10n.words("can vote in groups and at meetings")
    if tx.community.has_group_vote(organisation):
        return l10n.words("can vote in groups only")
    return l10n.words("cannot vote")


def describe_category(tx: Transaction, organisation: Organisation | OrganisationRow, l10n: Localizer) -> str:
    """Returns an organisation's category and voting rights, such as “NGO · can vote in groups only”."""
    name = choose_name(tx.community.get_organisation_kind(organisation.kind).names, l10n.language)
    return f"{name} · {describe_voting_rights(tx, organisation, l10n)}"


def list_categories(tx: Transaction, l10n: Localizer) -> list[tuple[str, str]]:
    """Returns the slug and the description of each of the community's categories."""
    rows = (OrganisationRow(name="", kind=kind.slug, votes=kind.votes) for kind in tx.community.kinds)
    return [(row.kind, describe_category(tx, row, l10n)) for row in rows]


def list_related_organisations(tx: Transaction, organisation: Organisation) -> tuple[Organisation, ...]:
    """Returns the organisations in the same voting unit.

    The first is the topmost, whose delegate votes for all.
    """
    unit = tx.organisations.of_unit(organisation.id)
    top = find_top_organisation(organisation.id, unit)
    return (top, *(other for other in unit.values() if other != top and not other.unlisted))


def list_people_of(tx: Transaction, organisation: Organisation) -> list[Member]:
    """Returns the confirmed people of an organisation and of all organisations below it."""
    related = tx.organisations.of_unit(organisation.id)
    return [
        member
        for organisation_id in sorted(find_subtree(organisation.id, related))
        for member in tx.people.list_confirmed(organisation_id)
    ]


def find_unit_vacancy(tx: Transaction, organisation: Organisation) -> Vacancy | None:
    """Returns the delegate vacancy of an organisation's voting unit, or None if it has a delegate."""
    related = list_related_organisations(tx, organisation)
    top = related[0]
    delegations = [delegation for one in related for delegation in tx.delegations.of_organisation(one.id)]
    return find_vacancy(top, delegations)


def select_new_rows(tx: Transaction, rows: Iterable[OrganisationRow]) -> list[OrganisationRow]:
    """Returns the rows whose organisations are not registered yet, under a current or former name."""
    known_names = {
        fold_text(name)
        for organisation in tx.organisations.all_listed()
        for name in (organisation.name, *organisation.former_names)
    }
    return [row for row in rows if fold_text(row.name) not in known_names]


def list_votes_open_to(tx: Transaction, unit: Unit) -> list[Vote]:
    return [vote for vote in tx.votes.list_in_state(states=(VoteState.OPEN,)) if unit.id in vote.rule.units]
