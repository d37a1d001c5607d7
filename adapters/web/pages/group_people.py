"""The tab “People” of a working group: one list to add people and to change or end their roles."""

from __future__ import annotations

from collections.abc import Container, Mapping, Sequence
from functools import cache, partial
from urllib.parse import urlencode

from starlette.routing import Route

from adapters.web.pages.people import LONGEST_SEARCH
from adapters.web.pages.report import find_working_group
from adapters.web.parts.group_heading import describe_group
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
from bot.groups.cards.role_changes import label_role_option, list_role_options
from bot.groups.commands.roles import MAX_PERSON_OPTIONS, SAVE_ROLES_COMMAND, person_field_name
from bot.groups.role_rights import list_role_choices
from bot.ports import Transaction
from bot.votes.opening import list_group_units

PER_PAGE, MOST_VOTERS = 25, 12


def routes(site: Site) -> list[Route]:
    return [site.route("/groups/{slug}/people", "group_people.html", _build_page, confirmed=True)]


def _build_page(tx: Transaction, slug: str, visit: Visit) -> Content | None:
    """None if there is no such group."""
    group = find_working_group(tx, slug)
    if group is None:
        return None
    roles = collect_roles(tx.memberships.of_group(group.id))
    words = visit.query.get("q", "")[:LONGEST_SEARCH].strip()
    start = read_number(visit.query.get("after", ""))
    found = _find_people(tx, roles, words)
    shown = found[start : start + PER_PAGE]
    stored = {person_field_name(person.id): find_main_role(roles[person.id]) or NO_ROLE for person in shown}
    chosen = {**stored, **_read_unsaved(visit, stored)}
    list_options = cache(partial(_list_options, tx, group, visit.find_asker(tx), visit))
    rows = [
        {
            "name": person.name,
            "field": person_field_name(person.id),
            "chosen": chosen[person_field_name(person.id)],
            "options": list_options(roles[person.id]),
            **_describe_person(tx, person, roles[person.id], visit),
        }
        for person in shown
    ]
    new_roles = list_options(frozenset())
    return describe_group(tx, group, visit) | {
        "rows": rows,
        "seen": format_seen_digests(stored),
        "new_roles": new_roles,
        "others": _list_others(tx, roles) if new_roles else None,
        "words": words,
        "is_long": len(roles) > PER_PAGE,
        "next": urlencode({"q": words, "after": start + PER_PAGE}) if found[start + PER_PAGE :] else "",
        "lapses": render_unrepresented_warnings(
            tx, list_last_representatives(tx, group)[:MOST_VOTERS], visit.l10n
        ),
        **_describe_voters(tx, group, visit),
    }


def _find_people(tx: Transaction, roles: Mapping[int, Roles], words: str) -> Sequence[Member]:
    """The group's people whose name or organisation has the words. Those in charge come first."""
    wanted = fold_text(words)
    people = tx.people.list_by_ids(roles)
    found = (person for person in people if not wanted or wanted in fold_text(describe_member(tx, person)))
    return sorted(
        found, key=lambda one: (rank_roles(roles[one.id] & OFFICE_ROLES), fold_text(one.name), one.id)
    )


def _read_unsaved(visit: Visit, stored: Mapping[str, str]) -> dict[str, str]:
    """The reader's own choices in a list that was refused."""
    command, fields = visit.answer.unsent if visit.answer else ("", {})
    if command != SAVE_ROLES_COMMAND or SEEN_DIGESTS_FIELD not in fields:
        return {}
    return {name: fields[name] for name in compare_with_seen(fields, stored).touched}


def _list_options(
    tx: Transaction, group: Group, reader: MemberActor, visit: Visit, held: Roles
) -> list[tuple[str, str]]:
    """Empty if the reader can change nothing for somebody with these roles."""
    choices = [] if group.state in ENDED_STATES else list_role_choices(tx, reader, group, held)
    return list_role_options(choices, visit.l10n) if set(choices) - {find_main_role(held)} else []


def _describe_person(tx: Transaction, person: Member, held: Roles, visit: Visit) -> Content:
    l10n = visit.l10n
    main = find_main_role(held)
    others = (label_role_option(role, l10n) for role in sorted(held & OFFICE_ROLES) if role is not main)
    vote = l10n.words("non-voting") if held & NON_VOTING_ROLES else ""
    facts = (*others, name_organisation(tx, person.organisation_id), vote)
    return {"role": label_role_option(main, l10n), "about": " · ".join(filter(None, facts))}


def _list_others(tx: Transaction, inside: Container[int]) -> list[tuple[str, str]] | None:
    """The people who can be added; None if they are too many for a list."""
    others = [person for person in tx.people.list_all_confirmed() if person.id not in inside]
    if len(others) > MAX_PERSON_OPTIONS:
        return None
    others.sort(key=lambda person: fold_text(person.name))
    return [(f"#{person.id}", describe_member(tx, person)) for person in others]


def _describe_voters(tx: Transaction, group: Group, visit: Visit) -> Content:
    names = [unit.name for unit in list_group_units(tx, group.id)]
    return {
        "voters": visit.l10n.join_some(names[:MOST_VOTERS], len(names)) if names else "",
        "has_organisations": has_organisations(tx),
    }
