"""Parses a list of organisations or people in the community's languages, and imports what is new.

An import has three steps: `parse_import_list` parses the text, `bot.people.list_planning` compares the result
with the stored data, and `apply_import_plan` stores that plan.

- An organisation's "class" or "kind" is its category of member.
- A `row` is an organisation on the list, and an `entry` is a person. An entry's `member` is None if the
  person is new.
- A `Rank` is delegate or alternate, and a `Role` is a role in a group. The ordinary role is representative.
- A member is confirmed once they have an `organisation_id`.
"""

from collections.abc import Iterable, Mapping, Sequence

from bot.domain.community import GroupEntry, GroupKind, OrganisationRow
from bot.domain.counting.motion import NO, YES
from bot.domain.expecting import expect
from bot.domain.groups.groups import LEAD_ROLES, NON_VOTING_ROLES, OFFICE_ROLES, Group, GroupState, Role
from bot.domain.keys import Key, join_key
from bot.domain.people.delegations import Rank
from bot.domain.people.list_choices import Choices, build_choice_name
from bot.domain.people.list_lines import WordMeanings, find_kind, fold_role
from bot.domain.people.list_plans import ImportPlan, PlannedPerson
from bot.domain.people.organisation_columns import TRANSLATED_COLUMNS
from bot.domain.people.organisation_import import ParsedList, read_list
from bot.domain.people.people import Member
from bot.domain.spelling import fold_text
from bot.facts.automatic_items import fill_upcoming_agendas
from bot.facts.organisations import select_new_rows
from bot.facts.people import find_claim
from bot.facts.prompts import list_secretary_ids
from bot.facts.voting_rights import find_club_membership
from bot.groups.joining import join_group, make_leads_representatives
from bot.groups.lifecycle import plan_next_step
from bot.groups.names import make_slug
from bot.groups.voting_rights import remove_vote
from bot.people.cards.claims import ClaimConfirmed
from bot.people.claims import finish_confirmation
from bot.people.enrolment import enrol
from bot.people.identity_rules import keep_listed_apart
from bot.people.list_planning import index_organisations
from bot.phrases import Localizer, Localizers
from bot.ports import Transaction


def parse_import_list(
    tx: Transaction, text: str, localizers: Localizers, choices: Choices = (), *, infers_names: bool = False
) -> ParsedList:
    """Parses a list. Its columns and roles may be named in English or in any language of the community.

    `choices` are the user's corrections of how the list is read. Classes that were chosen for earlier lists
    are remembered. `infers_names` allows guessing the name columns under unknown headings. It applies only to
    a community of people, because elsewhere a column “Member” may hold organisations.

    Raises `ListRefused` with all problems.
    """
    community = tx.community
    list_localizers = tuple(map(localizers, dict.fromkeys((*community.languages, "en"))))
    boolean_words = tuple(
        (fold_text(l10n.name("choice", key)), key == YES) for l10n in list_localizers for key in (YES, NO)
    )
    language_names = tuple(
        (name, code)
        for code in community.languages
        for l10n in list_localizers
        for name in l10n.names("language", code)
    )
    # Reuse the classes that were chosen for the words of earlier lists, such as “National NGO”. Skip a word
    # that is itself the name of a class.
    class_words = tx.organisations.map_class_words().items()
    earlier_choices = (
        (build_choice_name("class", word), kind)
        for word, kind in class_words
        if not find_kind(community.kinds, word)
    )
    headings = list_column_names(list_localizers)
    organisation_names = tuple(o.name for o in tx.organisations.all_listed() if not o.is_person)
    return read_list(
        text,
        community.kinds,
        headings,
        organisation_names,
        boolean_words,
        language_names,
        (*earlier_choices, *choices),
        roles=list_role_names(list_localizers, is_of_people=community.is_club),
        # This includes old names, and organisations whose membership has ended.
        former=tuple(index_organisations(tx)),
        is_of_people=community.is_club,
        infers_names=infers_names and community.is_club,
    )


def list_column_names(l10ns: Iterable[Localizer]) -> WordMeanings:
    """Returns each accepted column heading, as (normalised heading, column)."""
    localizers = tuple(l10ns)
    headings = []
    for column in TRANSLATED_COLUMNS:
        translations = [word for l10n in localizers for word in l10n.names("column", column)]
        headings += [(fold_text(word), column) for word in (column, *translations)]
    return tuple(headings)


def list_role_names(localizers: Sequence[Localizer], *, is_of_people: bool) -> WordMeanings:
    """Returns each accepted word for a rank or a group role, as (normalised word, rank or role).

    A club (`is_of_people`) has no ranks. The words for ranks are those of the column headings. As a heading,
    “Representative” may mean the column of delegates, but here it means the group role.
    """
    ranks = () if is_of_people else tuple(Rank)
    names = [
        (word, rank.value)
        for rank in ranks
        for localizer in localizers
        for word in localizer.names("column", rank.value)
    ]
    names += [
        (word, role.value)
        for role in Role
        for localizer in localizers
        for word in localizer.names("role", role.value)
    ]
    names += [(l10n.words("member"), Role.REPRESENTATIVE.value) for l10n in localizers]
    names += [(role.value, role.value) for role in Role]
    return tuple((fold_role(word), role) for word, role in names)


def apply_import_plan(tx: Transaction, plan: ImportPlan, actor_id: int | None) -> None:
    """Stores the plan's organisations, people, groups and roles. It sends no invitations.

    `actor_id` is None if the import runs from the command line.
    """
    import_organisations(tx, plan.new_organisations)
    if not plan.people:
        return
    organisation_ids = {organisation.name: organisation.id for organisation in tx.organisations.all_listed()}
    members = {entry: _import_person(tx, entry, organisation_ids, actor_id) for entry in plan.people}
    new_ids = {member.id for entry, member in members.items() if entry.member is None}
    keep_listed_apart(tx, new_ids, {member.id for member in members.values()}, actor_id)
    # A group needs a founder, and the operator may import a list before there is a secretary.
    founder_id = actor_id or _choose_founder_id(tx, members.values())
    for name in plan.new_groups:
        _add_working_group(tx, name, founder_id, actor_id)
    if plan.new_groups:
        # Add the automatic agenda items for the new groups.
        fill_upcoming_agendas(tx)
    _import_memberships(tx, members, actor_id)


def _choose_founder_id(tx: Transaction, imported_members: Iterable[Member]) -> int:
    """Returns the id of the first secretary, or otherwise that of the first imported member."""
    candidate_ids = [*list_secretary_ids(tx), *(member.id for member in imported_members)]
    return candidate_ids[0]


def _add_working_group(tx: Transaction, name: str, founder_id: int, actor_id: int | None) -> None:
    names = ((tx.community.languages[0], name),)
    group_entry = GroupEntry(make_slug(tx, names), GroupKind.WORKING, names, aliases=())
    group = tx.groups.add_active(group_entry, founder_id)
    tx.log.append("group-founded", Key.GROUP.of(group.id), {"group": group.slug}, actor_id)


def _import_memberships(
    tx: Transaction, members: Mapping[PlannedPerson, Member], actor_id: int | None
) -> None:
    """Gives each member their planned roles in groups (`places`), and then updates these groups."""
    groups = {group.name_in(tx.community.languages[0]): group for group in tx.groups.all()}
    for entry, member in members.items():
        for name, role in entry.places:
            _assign_role(tx, groups[name], member, role, actor_id)
    joined_group_ids = {groups[name].id for entry in members for name, _ in entry.places}
    for group in tx.groups.all():  # read again, because joining can change a group's state
        if group.id in joined_group_ids:
            make_leads_representatives(tx, group)
            # Set the timer for the next automatic step in the group's lifecycle.
            plan_next_step(tx, group)


def _import_person(
    tx: Transaction, entry: PlannedPerson, organisation_ids: Mapping[str, int], actor_id: int | None
) -> Member:
    """Adds or completes a person, confirms them, and gives them their planned rank. Returns the member."""
    organisation_id = None if tx.community.is_club else organisation_ids[entry.organisation]
    member = entry.member
    if member is None:
        defaults = (tx.community.languages[0], tx.community.zone)
        new_id = tx.people_lists.add_person(entry.name, entry.mail, entry.language, organisation_id, defaults)
        member = tx.people.member(new_id)
    elif entry.mail and not member.mail and not tx.accounts.of_member(member.id):
        tx.people.override_profile(member.id, mail=entry.mail)
    if member.organisation_id is None:
        member = _confirm(tx, member, organisation_id, actor_id)
        if entry.votes is False and (membership := find_club_membership(tx, member)):
            remove_vote(tx, membership, actor_id, is_new=True)
    if entry.rank:
        tx.delegations.appoint(expect(organisation_id), member.id, entry.rank, group_id=None)
    return member


def _confirm(tx: Transaction, member: Member, organisation_id: int | None, actor_id: int | None) -> Member:
    """Confirms somebody for an organisation or, without one, as a member in their own right."""
    claim = find_claim(tx, member)  # their pending statement "I work for X"
    # Somebody who has asked to join a group gets a message about that instead.
    if claim and not tx.join_wishes.of_member(member.id):
        ClaimConfirmed(claim.id).send(tx, [member.id], key=join_key("confirmed", claim.id))
    if organisation_id is None:
        return enrol(tx, member)
    tx.people.set(member.id, organisation_id=organisation_id)
    tx.log.append("claim-confirmed", Key.MEMBER.of(member.id), {"organisation": organisation_id}, actor_id)
    return finish_confirmation(tx, member.id)


def _assign_role(tx: Transaction, group: Group, member: Member, role: Role, actor_id: int | None) -> None:
    organisation_id = expect(member.organisation_id)
    # A lead or representative stops being an observer or guest.
    if role in LEAD_ROLES or role is Role.REPRESENTATIVE:
        tx.memberships.leave(group.id, member.id, NON_VOTING_ROLES)
    # A group's offices are lead, co-lead and focal point.
    if role in OFFICE_ROLES or role is Role.GUEST:
        tx.memberships.join(group.id, member.id, organisation_id, role)
        tx.log.append(
            "role-given", Key.GROUP.of(group.id), {"member": member.id, "role": role.value}, actor_id
        )
    else:  # an earlier line may have made an approved group active
        current_group = tx.groups.get(group.id) if group.state is GroupState.APPROVED else group
        join_group(tx, current_group, member.id, organisation_id, role)


def import_organisations(tx: Transaction, rows: Sequence[OrganisationRow]) -> tuple[int, int]:
    """Adds the organisations that are not stored yet, and leaves the others unchanged.

    Returns how many were added, and how many were already known.
    """
    new_rows = select_new_rows(tx, rows)
    new_ids = tx.organisations.import_all(new_rows, tx.community.languages[0], tx.community.zone)
    for organisation_id in new_ids:
        tx.log.append(
            "organisation-added", Key.ORGANISATION.of(organisation_id), {"organisation": organisation_id}
        )
    return len(new_rows), len(rows) - len(new_rows)
