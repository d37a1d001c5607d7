"""Parses a list of organisations or people in the community's languages, and imports what is new.

An import has three steps: `parse_import_list` parses the text, `bot.people.list_planning` compares the result
with the stored data, and `apply_import_plan` stores that plan. An organisation's "class" or "kind" is its
category of member.
"""

from __future__ import annotations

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
from bot.domain.people.people import Member, Platform
from bot.domain.spelling import fold_text
from bot.facts.automatic_items import fill_upcoming_agendas
from bot.facts.organisations import select_new_rows
from bot.facts.people import find_claim
from bot.facts.prompts import list_secretary_ids
from bot.groups.joining import join_group, make_leads_representatives
from bot.groups.lifecycle import plan_next_step
from bot.groups.names import make_slug
from bot.people.cards.claims import ClaimConfirmed
from bot.people.claims import finish_confirmation
from bot.people.enrolment import enrol
from bot.people.list_planning import index_organisations
from bot.people.merging import ask_whether_same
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
    languages = tuple(
        (name, code)
        for code in community.languages
        for l10n in list_localizers
        for name in l10n.names("language", code)
    )
    class_words = tx.organisations.map_class_words().items()
    earlier_choices = (
        (build_choice_name("class", word), kind)
        for word, kind in class_words
        if not find_kind(community.kinds, word)
    )
    return read_list(
        text,
        community.kinds,
        list_column_names(list_localizers),
        tuple(
            organisation.name for organisation in tx.organisations.all_listed() if not organisation.is_person
        ),
        boolean_words,
        languages,
        (*earlier_choices, *choices),
        roles=list_role_names(list_localizers, is_of_people=community.is_club),
        former=tuple(index_organisations(tx)),
        is_of_people=community.is_club,
        infers_names=infers_names and community.is_club,
    )


def list_column_names(l10ns: Iterable[Localizer]) -> WordMeanings:
    """Returns each accepted column heading, as (normalised heading, column)."""
    localizers = tuple(l10ns)
    return tuple(
        (fold_text(word), column)
        for column in TRANSLATED_COLUMNS
        for word in (column, *(word for l10n in localizers for word in l10n.names("column", column)))
    )


def list_role_names(localizers: Sequence[Localizer], *, is_of_people: bool) -> WordMeanings:
    """Returns each accepted word for a rank or a group role, as (normalised word, rank or role).

    “Representative” means the group role here, although as a heading it may mean the column of delegates.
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
    # A group needs a founder, and the operator may import a list before there is a secretary.
    founder_id = actor_id or (*list_secretary_ids(tx), *(member.id for member in members.values()))[0]
    for name in plan.new_groups:
        names = ((tx.community.languages[0], name),)
        new_group = tx.groups.add_active(
            GroupEntry(make_slug(tx, names), GroupKind.WORKING, names, ()), founder_id
        )
        tx.log.append("group-founded", Key.GROUP.of(new_group.id), {"group": new_group.slug}, actor_id)
    if plan.new_groups:
        fill_upcoming_agendas(tx)
    groups = {group.name_in(tx.community.languages[0]): group for group in tx.groups.all()}
    for entry, member in members.items():
        for name, role in entry.places:
            _assign_role(tx, groups[name], member, role, actor_id)
    joined_group_ids = {groups[name].id for entry in members for name, _ in entry.places}
    for group in (group for group in tx.groups.all() if group.id in joined_group_ids):
        make_leads_representatives(tx, group)
        plan_next_step(tx, group)


def _import_person(
    tx: Transaction, entry: PlannedPerson, organisation_ids: Mapping[str, int], actor_id: int | None
) -> Member:
    """Adds or completes a person, confirms them, and gives them their planned rank. Returns the member."""
    organisation_id = None if tx.community.is_club else organisation_ids[entry.organisation]
    member = entry.member
    if member is None:
        defaults = (tx.community.languages[0], tx.community.zone)
        member = tx.people.member(
            tx.people_lists.add_person(entry.name, entry.mail, entry.language, organisation_id, defaults)
        )
    elif entry.mail and not member.mail and not tx.accounts.of_member(member.id):
        tx.people.override_profile(member.id, mail=entry.mail)
    if member.organisation_id is None:
        member = _confirm(tx, member, organisation_id, actor_id)
    if entry.rank:
        tx.delegations.appoint(expect(organisation_id), member.id, entry.rank, None)
    return member


def _confirm(tx: Transaction, member: Member, organisation_id: int | None, actor_id: int | None) -> Member:
    """Confirms somebody for an organisation or, without one, as a member in their own right."""
    # Somebody who has asked to join a group gets a message about that instead.
    if (claim := find_claim(tx, member)) and not tx.join_wishes.of_member(member.id):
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
    for organisation_id in tx.organisations.import_all(
        new_rows, tx.community.languages[0], tx.community.zone
    ):
        tx.log.append(
            "organisation-added", Key.ORGANISATION.of(organisation_id), {"organisation": organisation_id}
        )
    for mail in filter(None, (row.mail for row in new_rows)):
        _merge_former_member(tx, mail)
    return len(new_rows), len(rows) - len(new_rows)


def _merge_former_member(tx: Transaction, mail: str) -> None:
    """Merges somebody who has left an organisation with the newly imported member of the same email address.

    That happens at once only if they have no account. If they use only a browser, the secretariat is asked.
    People in a chat are recognised when they next write.
    """
    address_owners = tx.people.find_by_email(mail)
    confirmed = [member for member in address_owners if member.organisation_id is not None]
    for former in address_owners if len(confirmed) == 1 else ():
        platforms = {account.key.platform for account in tx.accounts.of_member(former.id)}
        if former.organisation_id is None and not platforms:
            tx.merge_members(former.id, confirmed[0].id)
        elif former.organisation_id is None and platforms == {Platform.WEB}:
            ask_whether_same(tx, former, confirmed[0])
