"""The tab “People” of a working group: one list in which to add people and to change or end their roles.

The list is a form with a menu of roles for each person. A person can hold several roles, and the menu shows
their main one. `OFFICE_ROLES` are the roles of those in charge: the leads and the focal point.

The form carries digests of the roles that it showed ("seen"), so that saving applies only the reader's own
changes.
"""

from collections.abc import Container, Mapping, Sequence
from functools import cache, partial
from urllib.parse import urlencode

from starlette.routing import Route

from adapters.web.pages.people import MAX_SEARCH_LENGTH
from adapters.web.pages.report import find_working_group
from adapters.web.parts.group_heading import build_group_heading
from adapters.web.site import Site
from adapters.web.visits import Content, Visit
from bot.commands.access import MemberActor
from bot.commands.seen_values import SEEN_DIGESTS_FIELD, compare_with_seen, format_seen_digests
from bot.domain.groups.groups import ENDED_STATES, NON_VOTING_ROLES, OFFICE_ROLES, Group
from bot.domain.groups.roles import NO_ROLE, Roles, collect_roles, find_main_role, rank_roles
from bot.domain.people.people import Member
from bot.domain.spelling import fold_text, read_number
from bot.facts.groups import list_last_representatives
from bot.facts.organisations import has_organisations
from bot.facts.people import describe_member, name_organisation
from bot.groups.cards.overview import render_unrepresented_warnings
from bot.groups.cards.privacy import MAX_NAMES_IN_OVERVIEW, MAX_RECENT_CHANGES, render_access_changes
from bot.groups.cards.role_changes import label_role_option, list_role_options
from bot.groups.commands.roles import SAVE_ROLES_COMMAND, person_field_name
from bot.groups.role_forms import MAX_PERSON_OPTIONS
from bot.groups.role_rights import list_role_choices
from bot.ports import Transaction
from bot.votes.voter_rolls import list_group_units

PEOPLE_PER_PAGE = 25
MAX_NAMED_VOTERS = 12


def routes(site: Site) -> list[Route]:
    return [site.route("/groups/{slug}/people", "group_people.html", _build_page, confirmed=True)]


def _build_page(tx: Transaction, slug: str, visit: Visit) -> Content | None:
    """Builds the tab. Returns None if there is no such working group."""
    group = find_working_group(tx, slug)
    if group is None:
        return None
    roles_by_member = collect_roles(tx.memberships.of_group(group.id))
    search_text = visit.query.get("q", "")[:MAX_SEARCH_LENGTH].strip()
    start = read_number(visit.query.get("after", ""))
    matches = _find_people(tx, roles_by_member, search_text)
    end = start + PEOPLE_PER_PAGE
    people_on_page = matches[start:end]
    stored_roles = {
        person_field_name(person.id): find_main_role(roles_by_member[person.id]) or NO_ROLE
        for person in people_on_page
    }
    selected_roles = {**stored_roles, **_read_unsaved_roles(visit, stored_roles)}
    # People with the same roles get the same menu, so it is built once for each set of roles.
    list_options = cache(partial(_list_role_options, tx, group, visit.find_asker(tx), visit))
    rows = [
        {
            "name": person.name,
            "field": person_field_name(person.id),
            "chosen": selected_roles[person_field_name(person.id)],
            "options": list_options(roles_by_member[person.id]),
            **_describe_person(tx, person, roles_by_member[person.id], visit),
        }
        for person in people_on_page
    ]
    options_for_newcomers = list_options(frozenset())
    return build_group_heading(tx, group, visit) | {
        "rows": rows,
        "seen": format_seen_digests(stored_roles),
        "new_roles": options_for_newcomers,
        # The people who can be added. With None, the form has an input for typing a name instead.
        "others": _list_addable_people(tx, roles_by_member) if options_for_newcomers else None,
        "words": search_text,
        "is_long": len(roles_by_member) > PEOPLE_PER_PAGE,
        "next": urlencode({"q": search_text, "after": end}) if len(matches) > end else "",
        # Organisations that will be removed from the group, because their last representative has left.
        "lapses": render_unrepresented_warnings(
            tx, list_last_representatives(tx, group)[:MAX_NAMED_VOTERS], visit.l10n
        ),
        "changes": render_access_changes(
            tx,
            tx.access_changes.of_group(group.id)[-MAX_RECENT_CHANGES:],
            visit.l10n,
            name_limit=MAX_NAMES_IN_OVERVIEW,
        ),
        **_describe_voters(tx, group, visit),
    }


def _find_people(tx: Transaction, roles_by_member: Mapping[int, Roles], search_text: str) -> Sequence[Member]:
    """Returns the group's people whose name or organisation contains the text. Those in charge come first."""
    folded_text = fold_text(search_text)
    people = tx.people.list_by_ids(roles_by_member)
    matches = (
        person
        for person in people
        if not folded_text or folded_text in fold_text(describe_member(tx, person))
    )
    return sorted(
        matches,
        key=lambda member: (
            rank_roles(roles_by_member[member.id] & OFFICE_ROLES),
            fold_text(member.name),
            member.id,
        ),
    )


def _read_unsaved_roles(visit: Visit, stored_roles: Mapping[str, str]) -> dict[str, str]:
    """Returns the roles that the reader had changed, by input name, if saving them was just refused."""
    # `visit.answer` is the result of the form from which the reader has just returned, if any.
    command, fields = visit.answer.refused_inline_form if visit.answer else ("", {})
    if command != SAVE_ROLES_COMMAND or SEEN_DIGESTS_FIELD not in fields:
        return {}
    return {name: fields[name] for name in compare_with_seen(fields, stored_roles).touched}


def _list_role_options(
    tx: Transaction, group: Group, reader: MemberActor, visit: Visit, current_roles: Roles
) -> list[tuple[str, str]]:
    """Returns the (value, label) options for a person with these roles.

    Empty if the reader can change nothing.
    """
    choices = [] if group.state in ENDED_STATES else list_role_choices(tx, reader, group, current_roles)
    other_choices = set(choices) - {find_main_role(current_roles)}
    return list_role_options(choices, visit.l10n) if other_choices else []


def _describe_person(tx: Transaction, person: Member, current_roles: Roles, visit: Visit) -> Content:
    l10n = visit.l10n
    main_role = find_main_role(current_roles)
    other_roles = (
        label_role_option(role, l10n)
        for role in sorted(current_roles & OFFICE_ROLES)
        if role is not main_role
    )
    non_voting_label = l10n.words("non-voting") if current_roles & NON_VOTING_ROLES else ""
    facts = (*other_roles, name_organisation(tx, person.organisation_id), non_voting_label)
    return {"role": label_role_option(main_role, l10n), "about": " · ".join(filter(None, facts))}


def _list_addable_people(tx: Transaction, group_member_ids: Container[int]) -> list[tuple[str, str]] | None:
    """Returns (value, label) options for the people who can be added.

    It returns None if there are too many to list.
    """
    others = [person for person in tx.people.list_all_confirmed() if person.id not in group_member_ids]
    if len(others) > MAX_PERSON_OPTIONS:
        return None
    others.sort(key=lambda person: fold_text(person.name))
    return [(f"#{person.id}", describe_member(tx, person)) for person in others]


def _describe_voters(tx: Transaction, group: Group, visit: Visit) -> Content:
    """Names the first entries of the group's voter list, which are usually organisations."""
    names = [unit.name for unit in list_group_units(tx, group.id)]
    return {
        "voters": visit.l10n.join_some(names[:MAX_NAMED_VOTERS], len(names)) if names else "",
        "has_organisations": has_organisations(tx),
    }
