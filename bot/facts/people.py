"""Questions about people: who votes for them, what they have to do, and what is new."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from bot.domain.community import OrganisationRow, choose_name
from bot.domain.expecting import expect
from bot.domain.groups.groups import LEADING, Group, Role
from bot.domain.groups.publications import Update
from bot.domain.meetings.agenda import ActionPoint, Entry, sort_own_first
from bot.domain.meetings.meetings import Meeting, Move
from bot.domain.people import people as rules
from bot.domain.people.delegations import Place, Vacancy, find_places, find_vacancy
from bot.domain.people.retention import Kept
from bot.domain.profiles import Body, Kind, Secrecy
from bot.domain.spelling import fold_text
from bot.domain.votes.rolls import unit_of
from bot.domain.votes.votes import COUNTED_STATES, Unit, Vote, VoteState
from bot.facts.groups import list_reporting_groups
from bot.facts.meetings import find_own_answer, is_asked_for
from bot.facts.votes import find_own_ballot
from bot.phrases import Speech
from bot.ports import Transaction
from bot.ports.people import StoredRow
from bot.views import Person, Spans, Strong

FIRST_LOOK = timedelta(weeks=4)
"""How far back somebody sees who has never looked before."""


def find_claim(tx: Transaction, member: rules.Member) -> rules.Claim | None:
    """A member's claim to work for an organisation, while it waits to be confirmed."""
    return next((claim for claim in tx.claims.list_open() if claim.member_id == member.id), None)


def list_confirmers(tx: Transaction, organisation_id: int) -> list[rules.Member]:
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


def name_voting_rights(
    tx: Transaction, organisation: rules.Organisation | OrganisationRow, speech: Speech
) -> str:
    """Where an organisation votes."""
    if organisation.votes:
        return speech.words("votes in groups and at the meeting")
    if tx.community.has_group_vote(organisation):
        return speech.words("votes in groups only")
    return speech.words("has no vote")


def describe_class(
    tx: Transaction, organisation: rules.Organisation | OrganisationRow, speech: Speech
) -> str:
    """“NGO · votes in groups only”."""
    name = choose_name(tx.community.kind(organisation.kind).names, speech.language)
    return f"{name} · {name_voting_rights(tx, organisation, speech)}"


def list_classes(tx: Transaction, speech: Speech) -> list[tuple[str, str]]:
    """The classes of the community, each with its description."""
    rows = (OrganisationRow("", kind.slug, kind.votes) for kind in tx.community.kinds)
    return [(row.kind, describe_class(tx, row, speech)) for row in rows]


def find_voted_for(tx: Transaction, member: rules.Member) -> rules.Organisation | None:
    """The organisation whose delegate or alternate somebody is, if it has a vote anywhere."""
    mandated = (tx.organisations.get(d.organisation_id) for d in tx.delegations.of_member(member.id))
    return next(filter(tx.community.has_group_vote, mandated), None)


def describe_affiliation(tx: Transaction, member: rules.Member, speech: Speech) -> Spans:
    """For whom a confirmed member works or votes, and where."""
    voted_for = find_voted_for(tx, member)
    name = Strong((voted_for or tx.organisations.get(expect(member.organisation_id))).name)
    if voted_for is None:
        return speech.say("You work for {organisation}.", organisation=name)
    if voted_for.votes:
        return speech.say("You vote for {organisation}.", organisation=name)
    return speech.say("You vote for {organisation}, in groups only.", organisation=name)


def list_related(tx: Transaction, organisation: rules.Organisation) -> tuple[rules.Organisation, ...]:
    """The organisations of its voting unit. The first is the topmost, whose delegate votes for all."""
    unit = tx.organisations.of_unit(organisation.id)
    top = unit_of(organisation.id, unit)
    return (top, *(other for other in unit.values() if other != top and not other.unlisted))


def list_people_of(tx: Transaction, organisation: rules.Organisation) -> list[rules.Member]:
    known = tx.organisations.of_unit(organisation.id)
    return [
        member
        for organisation_id in sorted(rules.find_subtree(organisation.id, known))
        for member in tx.people.list_confirmed(organisation_id)
    ]


def find_unit_vacancy(tx: Transaction, organisation: rules.Organisation) -> Vacancy | None:
    """The vacancy of an organisation's voting unit, or None if it has a delegate."""
    unit, *others = list_related(tx, organisation)
    return find_vacancy(unit, [d for o in (unit, *others) for d in tx.delegations.of_organisation(o.id)])


def has_a_vote(tx: Transaction, member: rules.Member, organisation: rules.Organisation) -> bool:
    """Whether a member's organisation votes at the global meeting, or the member represents it in a group."""
    is_in_group = any(m.role is Role.REPRESENTATIVE for m in tx.memberships.of_member(member.id))
    return organisation.votes or (is_in_group and tx.community.has_group_vote(organisation))


def list_places(tx: Transaction, member_id: int) -> tuple[Place, ...]:
    """Everything in which a member is delegate or seat holder, and who replaces them."""
    return find_places(member_id, _list_delegations_around(tx, member_id), tx.seats.of_member(member_id))


def list_mandate_partners(tx: Transaction, member_id: int) -> list[rules.Member]:
    """The other delegates, alternates and stand-ins for everything in which the member has a mandate."""
    others = {d.member_id for d in _list_delegations_around(tx, member_id)}
    for seat in tx.seats.of_member(member_id):
        others |= {m for m in (seat.holder_id, seat.stand_in_id) if m is not None}
    return [tx.people.member(m) for m in sorted(others - {member_id})]


def _list_delegations_around(tx: Transaction, member_id: int) -> list[rules.Delegation]:
    organisations = sorted({d.organisation_id for d in tx.delegations.of_member(member_id)})
    return [d for o in organisations for d in tx.delegations.of_organisation(o)]


def list_accounts_in(
    tx: Transaction, accounts: Iterable[rules.Identity], organisation_id: int
) -> list[rules.Identity]:
    """The accounts in workspaces and tenants of an organisation."""
    return [account for account in accounts if find_account_owner(tx, account) == organisation_id]


def find_account_owner(tx: Transaction, account: rules.Identity) -> int | None:
    """The organisation that owns the workspace or tenant of an account, if known."""
    key = account.key
    tenant = None if key.platform is rules.Platform.WEB else tx.tenants.get(key.platform, key.tenant)
    return tenant.organisation_id if tenant else None


def name_account(tx: Transaction, key: rules.IdentityKey) -> str:
    """An account by its platform and what its workspace or tenant calls itself."""
    tenant = None if key.platform is rules.Platform.WEB else tx.tenants.get(key.platform, key.tenant)
    platform = key.platform.value.capitalize()
    return f"{platform} ({tenant.name})" if tenant and tenant.name else platform


def describe_member(tx: Transaction, member: rules.Member) -> str:
    if member.organisation_id is None:
        return member.name
    return f"{member.name} ({tx.organisations.get(member.organisation_id).name})"


def mention(tx: Transaction, member_id: int) -> Person:
    accounts = (identity.key for identity in tx.accounts.of_member(member_id))
    references = tuple((key.platform.value, key.tenant, key.user) for key in accounts)
    return Person(tx.people.member(member_id).name, references)


def select_new_rows(tx: Transaction, rows: Iterable[OrganisationRow]) -> list[OrganisationRow]:
    """The rows of a list whose organisations are not registered yet."""
    known = {
        fold_text(name)
        for organisation in tx.organisations.all()
        for name in (organisation.name, *organisation.former_names)
    }
    return [row for row in rows if fold_text(row.name) not in known]


def list_own_votes(
    tx: Transaction, member: rules.Member, most: int = 50
) -> Iterator[tuple[Vote, Unit, rules.Rank]]:
    for vote in tx.votes.list_in_state(states=(VoteState.OPEN,), limit=most):
        if acting := tx.voters.find_unit_of(vote, member.id):
            yield vote, *acting


def list_waiting_votes(tx: Transaction, member: rules.Member) -> list[Vote]:
    """The open votes in which a member has not voted yet for their unit."""
    return [
        vote
        for vote, unit, rank in list_own_votes(tx, member)
        if vote.rule.kind is not Kind.CONSENSUS and find_own_ballot(tx, vote, unit, rank) is None
    ]


@dataclass(frozen=True, slots=True)
class OpenDuties:
    registration: Meeting | None
    """the next meeting, if their organisation has not answered whether it comes"""
    updates: Sequence[Group]
    actions: Sequence[ActionPoint]
    claims: Sequence[rules.Claim]
    """claims to work for an organisation whose delegate the member is"""


def find_open_duties(tx: Transaction, member: rules.Member) -> OpenDuties:
    """What a member has to do. For the next meeting only things about which reminders have begun."""
    meeting, home = tx.meetings.next(), member.organisation_id
    registers = meeting and home is not None and is_asked_for(tx, meeting, "registration")
    reports = meeting and is_asked_for(tx, meeting, "update")
    led = {m.group_id for m in tx.memberships.of_member(member.id) if m.role in LEADING} if reports else ()
    own = (d for d in tx.delegations.of_member(member.id) if d.is_plenary_delegate)
    is_asked = meeting and home and registers and not tx.sign_ups.registration(meeting.id, home)
    return OpenDuties(
        meeting if meeting and is_asked and not find_own_answer(tx, meeting, member) else None,
        [
            g
            for g in list_reporting_groups(tx)
            if meeting and g.id in led and not tx.updates.find_report(g.id, meeting.id)
        ],
        list_own_actions(tx, member),
        [claim for d in own for claim in tx.claims.list_open(d.organisation_id)],
    )


def has_owner(tx: Transaction, action: ActionPoint) -> bool:
    """Whether the person who got an action still works for the organisation for which they got it."""
    return action.organisation_id in (None, tx.people.member(action.member_id).organisation_id)


def list_own_actions(tx: Transaction, member: rules.Member) -> list[ActionPoint]:
    return [
        action for action in tx.actions.list_open() if action.member_id == member.id and has_owner(tx, action)
    ]


def list_votes_open_to(tx: Transaction, unit: Unit) -> list[Vote]:
    return [vote for vote in tx.votes.list_in_state(states=(VoteState.OPEN,)) if unit.id in vote.rule.units]


def list_coming_votes(tx: Transaction, groups: Iterable[Group]) -> list[tuple[datetime, Vote]]:
    """Scheduled votes of these groups and of the global meeting, with their opening time."""
    bodies = {group.id for group in groups}
    return [
        (vote.opens_at, vote)
        for vote in tx.votes.list_in_state(states=(VoteState.SCHEDULED,))
        if vote.opens_at and (vote.group_id in bodies or vote.rule.body == Body.PLENARY)
    ]


def find_last_visit(tx: Transaction, member: rules.Member) -> datetime:
    """The time of a member's last visit. What happened since is new to them."""
    return tx.last_visits.last_at(member.id) or tx.now - FIRST_LOOK


@dataclass(frozen=True, slots=True)
class News:
    """What has happened since an instant in a member's groups and at the global meeting."""

    moves: Sequence[Move]
    opened: Sequence[Vote]
    closed: Sequence[Vote]
    decisions: Sequence[Entry]
    actions: Sequence[ActionPoint]
    """given or done; the member's own come first"""
    updates: Sequence[Update]


def collect_news(tx: Transaction, member: rules.Member, at: datetime) -> News:
    groups = {tx.groups.plenary.id, *(m.group_id for m in tx.memberships.of_member(member.id))}
    under_way = tx.votes.list_in_state(states=(VoteState.OPEN,))
    over = tx.votes.list_in_state(states=COUNTED_STATES, latest=True)
    return News(
        moves=tx.meetings.moves_since(at),
        opened=[v for v in under_way if v.group_id in groups and v.opened_at and v.opened_at > at],
        closed=[v for v in over if v.group_id in groups and v.closed_at and v.closed_at > at],
        decisions=tx.decisions.since(at),
        actions=sort_own_first(tx.actions.changed_since(at), member.id),
        updates=tx.updates.since(at, groups),
    )


def collect_own_data(tx: Transaction, member: rules.Member) -> Mapping[Kept, Sequence[StoredRow]]:
    """All data about a member by kind, in the order of the kinds. Empty kinds are left out."""
    by_kind: dict[Kept, list[StoredRow]] = {kept: [] for kept in Kept}
    for row in tx.personal_data.list_rows(member.id):
        by_kind[row.kept].append(_without_sealed(tx, row))
    return {kept: rows for kept, rows in by_kind.items() if rows}


def _without_sealed(tx: Transaction, row: StoredRow) -> StoredRow:
    """Removes the choice in a sealed vote, which nobody may see, not even the voter."""
    if "choice" not in row.values:
        return row
    vote = tx.votes.get(row.values["vote_id"])
    if vote and vote.rule.secrecy is not Secrecy.SEALED:
        return row
    return replace(row, values={name: value for name, value in row.values.items() if name != "choice"})
