"""Reads a list of organisations or people in the community's languages, and adds what is new."""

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
from bot.facts.agenda import fill_upcoming_agendas
from bot.facts.organisations import select_new_rows
from bot.facts.people import find_claim
from bot.facts.prompts import list_secretary_ids
from bot.groups.joining import join_group, make_leads_representatives
from bot.groups.lifecycle import plan_next_step
from bot.groups.names import make_slug
from bot.people.cards.claims import ClaimConfirmed
from bot.people.claims import end_waiting
from bot.people.enrolment import enrol
from bot.people.list_planning import index_organisations
from bot.people.merging import ask_whether_same
from bot.phrases import Localizer, Localizers
from bot.ports import Transaction


def read_organisations(
    tx: Transaction, text: str, localizers: Localizers, chosen: Choices = (), *, infers_names: bool = False
) -> ParsedList:
    """Reads a list. Its columns and roles may be named in English and in any language of the community.

    `chosen` says how the list is meant; classes are remembered from earlier lists. Raises ListRefused with
    all problems. `infers_names` applies only to a club: a coalition's “Member” may be an organisation.
    """
    community = tx.community
    spoken = tuple(map(localizers, dict.fromkeys((*community.languages, "en"))))
    truths = tuple((fold_text(l10n.name("choice", key)), key == YES) for l10n in spoken for key in (YES, NO))
    languages = tuple(
        (name, code)
        for code in community.languages
        for l10n in spoken
        for name in l10n.names("language", code)
    )
    remembered = tx.organisations.map_class_words().items()
    earlier = (
        (build_choice_name("class", word), kind)
        for word, kind in remembered
        if not find_kind(community.kinds, word)
    )
    return read_list(
        text,
        community.kinds,
        list_column_names(spoken),
        tuple(
            organisation.name for organisation in tx.organisations.all_listed() if not organisation.is_person
        ),
        truths,
        languages,
        (*earlier, *chosen),
        roles=list_role_names(spoken, is_of_people=community.is_club),
        former=tuple(index_organisations(tx)),
        is_of_people=community.is_club,
        infers_names=infers_names and community.is_club,
    )


def list_column_names(spoken: Iterable[Localizer]) -> WordMeanings:
    localizers = tuple(spoken)
    return tuple(
        (fold_text(word), column)
        for column in TRANSLATED_COLUMNS
        for word in (column, *(word for l10n in localizers for word in l10n.names("column", column)))
    )


def list_role_names(spoken: Sequence[Localizer], *, is_of_people: bool) -> WordMeanings:
    """The words for ranks and roles. “Representative” is a role here, although it may head the delegates."""
    ranks = () if is_of_people else tuple(Rank)
    names = [(word, rank.value) for rank in ranks for s in spoken for word in s.names("column", rank.value)]
    names += [(word, role.value) for role in Role for s in spoken for word in s.names("role", role.value)]
    names += [(l10n.words("member"), Role.REPRESENTATIVE.value) for l10n in spoken]
    names += [(role.value, role.value) for role in Role]
    return tuple((fold_role(word), role) for word, role in names)


def load_plan(tx: Transaction, plan: ImportPlan, by: int | None) -> None:
    """Carries out a plan. `by` is None on the command line. It sends no invitations."""
    load_organisations(tx, plan.new_organisations)
    if not plan.people:
        return
    homes = {organisation.name: organisation.id for organisation in tx.organisations.all_listed()}
    members = {entry: _load_person(tx, entry, homes, by) for entry in plan.people}
    # A group needs a founder, and the operator may load a list before there is a secretary.
    founder = by or (*list_secretary_ids(tx), *(member.id for member in members.values()))[0]
    for name in plan.new_groups:
        names = ((tx.community.languages[0], name),)
        founded = tx.groups.add_active(
            GroupEntry(make_slug(tx, names), GroupKind.WORKING, names, ()), founder
        )
        tx.log.append("group-founded", Key.GROUP.of(founded.id), {"group": founded.slug}, by)
    if plan.new_groups:
        fill_upcoming_agendas(tx)
    groups = {group.name_in(tx.community.languages[0]): group for group in tx.groups.all()}
    for entry, member in members.items():
        for name, role in entry.places:
            _give_role(tx, groups[name], member, role, by)
    joined = {groups[name].id for entry in members for name, _ in entry.places}
    for group in (group for group in tx.groups.all() if group.id in joined):
        make_leads_representatives(tx, group)
        plan_next_step(tx, group)


def _load_person(tx: Transaction, entry: PlannedPerson, homes: Mapping[str, int], by: int | None) -> Member:
    home = None if tx.community.is_club else homes[entry.organisation]
    member = entry.member
    if member is None:
        defaults = (tx.community.languages[0], tx.community.zone)
        member = tx.people.member(
            tx.people_lists.add_person(entry.name, entry.mail, entry.language, home, defaults)
        )
    elif entry.mail and not member.mail and not tx.accounts.of_member(member.id):
        tx.people.override_profile(member.id, mail=entry.mail)
    if member.organisation_id is None:
        member = _confirm(tx, member, home, by)
    if entry.rank:
        tx.delegations.appoint(expect(home), member.id, entry.rank, None)
    return member


def _confirm(tx: Transaction, member: Member, home: int | None, by: int | None) -> Member:
    """Confirms somebody for their organisation, or without one as a member in their own right."""
    if (claim := find_claim(tx, member)) and not tx.join_wishes.of_member(
        member.id
    ):  # a wish is answered too
        ClaimConfirmed(claim.id).send(tx, [member.id], key=join_key("confirmed", claim.id))
    if home is None:
        return enrol(tx, member)
    tx.people.set(member.id, organisation_id=home)
    tx.log.append("claim-confirmed", Key.MEMBER.of(member.id), {"organisation": home}, by)
    return end_waiting(tx, member.id)


def _give_role(tx: Transaction, group: Group, member: Member, role: Role, by: int | None) -> None:
    home = expect(member.organisation_id)
    if role in LEAD_ROLES or role is Role.REPRESENTATIVE:
        tx.memberships.leave(group.id, member.id, NON_VOTING_ROLES)
    if role in OFFICE_ROLES or role is Role.GUEST:
        tx.memberships.join(group.id, member.id, home, role)
        tx.log.append("role-given", Key.GROUP.of(group.id), {"member": member.id, "role": role.value}, by)
    else:  # an earlier line may have made an approved group active
        now = tx.groups.get(group.id) if group.state is GroupState.APPROVED else group
        join_group(tx, now, member.id, home, role)


def load_organisations(tx: Transaction, rows: Sequence[OrganisationRow]) -> tuple[int, int]:
    """Adds what is not registered yet, and changes nothing else. Returns (added, known before)."""
    new = select_new_rows(tx, rows)
    for added in tx.organisations.import_all(new, tx.community.languages[0], tx.community.zone):
        tx.log.append("organisation-added", Key.ORGANISATION.of(added), {"organisation": added})
    for mail in filter(None, (row.mail for row in new)):
        _join_former_entry(tx, mail)
    return len(new), len(rows) - len(new)


def _join_former_entry(tx: Transaction, mail: str) -> None:
    """Merges the entry of somebody who has left an organisation with their new one, if nobody signs in.

    If they sign in with a browser, it asks the secretariat. People in chat are recognised when they write.
    """
    entries = tx.people.find_by_email(mail)
    listed = [member for member in entries if member.organisation_id is not None]
    for former in entries if len(listed) == 1 else ():
        platforms = {account.key.platform for account in tx.accounts.of_member(former.id)}
        if former.organisation_id is None and not platforms:
            tx.merge_members(former.id, listed[0].id)
        elif former.organisation_id is None and platforms == {Platform.WEB}:
            ask_whether_same(tx, former, listed[0])
