"""Cards about organisations and their people. Only the secretariat sees mail addresses."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence

from bot.domain.groups.groups import Group, Role
from bot.domain.people.organisations import Organisation
from bot.domain.people.people import Member
from bot.facts.directory import Entry
from bot.facts.elections import name_held_seats
from bot.facts.organisations import describe_category, has_organisations, list_own_delegations
from bot.facts.people import describe_member
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Button, Element, Strong, Style, Text, join_sentences

MOST_PEOPLE = 40
"""How many people of an organisation a message shows."""
MOST_NAMES = 6


def count_people(count: int, l10n: Localizer) -> str:
    return l10n.count_words("{count} person", "{count} people", count)


def count_entries(tx: Transaction, l10n: Localizer) -> str:
    """“96 people of 40 organisations”."""
    people = count_people(tx.directory.count_people(), l10n)
    return l10n.count_words(
        "{people} from {count} organisation",
        "{people} from {count} organisations",
        tx.directory.count_organisations(),
        people=people,
    )


def name_groups(groups: Iterable[Group], l10n: Localizer) -> str:
    return ", ".join(group.name_in(l10n.language) for group in groups)


def describe_person(tx: Transaction, member: Member, l10n: Localizer, *, with_address: bool) -> str:
    """A member's mandates, offices and groups."""
    roles: dict[Group, list[str]] = {}
    for membership in tx.memberships.of_member(member.id):
        special = [l10n.name("role", membership.role.value)] * (membership.role is not Role.REPRESENTATIVE)
        roles.setdefault(tx.groups.get(membership.group_id), []).extend(special)
    mandates = (held for held in list_own_delegations(tx, member.id) if held.group_id is None)
    facts = (
        *dict.fromkeys(l10n.name("rank", held.rank.value) for held in mandates),
        *(l10n.name("office", office) for office in sorted(member.community_roles)),
        name_held_seats(tx, member.id, l10n),
        *(
            group.name_in(l10n.language) + (f" ({', '.join(names)})" if names else "")
            for group, names in roles.items()
        ),
        member.mail if with_address else "",
    )
    return " · ".join(fact for fact in facts if fact)


def list_facts(tx: Transaction, organisation: Organisation, l10n: Localizer) -> Iterator[str]:
    yield describe_category(tx, organisation, l10n)
    if organisation.parent_id is not None:
        parent = tx.organisations.get(organisation.parent_id)
        yield l10n.words("part of {organisation}", organisation=parent.name)
    if organisation.former_names:
        yield l10n.words("formerly {name}", name=", ".join(organisation.former_names))


def render_people(
    tx: Transaction, people: Sequence[Member], l10n: Localizer, *, with_address: bool
) -> Iterator[Text]:
    for member in people[:MOST_PEOPLE]:
        about = describe_person(tx, member, l10n, with_address=with_address)
        name = member.name if has_organisations(tx) else describe_member(tx, member)
        yield l10n.paragraph(name, *((" · ", about) if about else ()))
    yield from l10n.count_more(len(people) - MOST_PEOPLE)


def render_entry(tx: Transaction, entry: Entry, l10n: Localizer, *, with_address: bool) -> Iterator[Element]:
    yield l10n.paragraph(" · ".join(list_facts(tx, entry.organisation, l10n)), style=Style.MUTED)
    yield from render_people(tx, entry.people, l10n, with_address=with_address)
    if not entry.people:
        yield l10n.text("No one from this organisation has joined yet.")
    if entry.groups:
        yield l10n.fields([(l10n.words("Groups"), name_groups(entry.groups, l10n))])


def render_line(entry: Entry, l10n: Localizer) -> Text:
    """An organisation with its first people and its groups."""
    people = l10n.join_some([member.name for member in entry.people[:MOST_NAMES]], len(entry.people))
    facts = (fact for fact in (people, name_groups(entry.groups, l10n)) if fact)
    return l10n.paragraph(Strong(entry.organisation.name), *(f" · {fact}" for fact in facts))


def build_upkeep_buttons(organisation: Organisation, l10n: Localizer) -> tuple[Button, ...]:
    """What the secretariat can do with an organisation."""
    return (
        l10n.button("Invite a person", "invite", organisation.name, style=Style.PRIMARY),
        l10n.button("Appoint delegate", "delegate", organisation.name),
        l10n.button("Change name or category", "rename", organisation.name, form=True),
        l10n.button("End membership", "end membership", organisation.name, style=Style.MUTED),
    )


def render_added(
    tx: Transaction, added: Organisation, delegate: Member, l10n: Localizer
) -> tuple[Text, Button]:
    """Where a new organisation votes, and who votes for it."""
    listed = l10n.say(
        "{organisation} has been added to the list ({kind}).",
        organisation=added.name,
        kind=describe_category(tx, added, l10n),
    )
    named = l10n.say("{person} is the organisation’s delegate.", person=delegate.name)
    return l10n.paragraph(*join_sentences(listed, named)), l10n.button(
        "Appoint delegate", "delegate", added.name
    )
