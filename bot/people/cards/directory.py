"""Renders the directory of organisations and their people. Only the secretariat sees email addresses.

An `Entry` is one organisation with its people and groups. A rank is delegate or alternate, an office is chair
or secretary, and a seat is a position on a board or committee.
"""

from collections.abc import Iterable, Iterator, Sequence

from bot.domain.groups.groups import Group, Role
from bot.domain.people.organisations import Organisation
from bot.domain.people.people import Member
from bot.facts.directory import Entry
from bot.facts.elections import name_held_seats
from bot.facts.organisations import describe_category, has_organisations, list_own_delegations
from bot.facts.people import describe_member
from bot.facts.voting_rights import lacks_vote
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Button, Element, Strong, Style, Text, join_sentences

MAX_PEOPLE_SHOWN = 40
"""How many people of an organisation a message shows."""
MAX_NAMES_PER_LINE = 6


def format_people_count(count: int, l10n: Localizer) -> str:
    return l10n.count_words("{count} person", "{count} people", count)


def describe_directory_size(tx: Transaction, l10n: Localizer) -> str:
    """Returns a text such as “96 people from 40 organisations”."""
    people = format_people_count(tx.directory.count_people(), l10n)
    return l10n.count_words(
        "{people} from {count} organisation",
        "{people} from {count} organisations",
        tx.directory.count_organisations(),
        people=people,
    )


def format_group_names(groups: Iterable[Group], l10n: Localizer) -> str:
    return ", ".join(group.name_in(l10n.language) for group in groups)


def describe_person(tx: Transaction, member: Member, l10n: Localizer, *, with_address: bool) -> str:
    """Returns a member's ranks, offices, seats and groups on one line, and optionally their email address."""
    groups = _describe_groups(tx, member, l10n)
    plenary_delegations = (
        delegation for delegation in list_own_delegations(tx, member.id) if delegation.group_id is None
    )
    facts = (
        *dict.fromkeys(l10n.name("rank", delegation.rank.value) for delegation in plenary_delegations),
        *(l10n.name("office", office) for office in sorted(member.community_roles)),
        l10n.words("no vote") if lacks_vote(tx, member) else "",
        name_held_seats(tx, member.id, l10n),
        *groups,
        member.mail if with_address else "",
    )
    return " · ".join(fact for fact in facts if fact)


def _describe_groups(tx: Transaction, member: Member, l10n: Localizer) -> list[str]:
    """Returns the name of each of the member's groups, with their roles there: “Training (lead)”."""
    role_names_by_group: dict[Group, list[str]] = {}
    for membership in tx.memberships.of_member(member.id):
        role_names = role_names_by_group.setdefault(tx.groups.get(membership.group_id), [])
        if membership.role is not Role.REPRESENTATIVE:  # the ordinary role is not named
            role_names.append(l10n.name("role", membership.role.value))
    descriptions = []
    for group, role_names in role_names_by_group.items():
        name = group.name_in(l10n.language)
        descriptions.append(f"{name} ({', '.join(role_names)})" if role_names else name)
    return descriptions


def list_organisation_facts(tx: Transaction, organisation: Organisation, l10n: Localizer) -> Iterator[str]:
    """Yields an organisation's category, and its parent and former names if it has any."""
    yield describe_category(tx, organisation, l10n)
    if organisation.parent_id is not None:
        parent = tx.organisations.get(organisation.parent_id)
        yield l10n.words("part of {organisation}", organisation=parent.name)
    if organisation.former_names:
        yield l10n.words("formerly {name}", name=", ".join(organisation.former_names))


def render_people(
    tx: Transaction, people: Sequence[Member], l10n: Localizer, *, with_address: bool
) -> Iterator[Text]:
    for member in people[:MAX_PEOPLE_SHOWN]:
        description = describe_person(tx, member, l10n, with_address=with_address)
        name = member.name if has_organisations(tx) else describe_member(tx, member)
        if description:
            yield l10n.paragraph(name, " · ", description)
        else:
            yield l10n.paragraph(name)
    yield from l10n.count_more(len(people) - MAX_PEOPLE_SHOWN)


def render_organisation_details(
    tx: Transaction, entry: Entry, l10n: Localizer, *, with_address: bool
) -> Iterator[Element]:
    """Renders an organisation's facts, people and groups."""
    yield l10n.paragraph(" · ".join(list_organisation_facts(tx, entry.organisation, l10n)), style=Style.MUTED)
    yield from render_people(tx, entry.people, l10n, with_address=with_address)
    if not entry.people:
        yield l10n.text("No one from this organisation has joined yet.")
    if entry.groups:
        yield l10n.fields([(l10n.words("Groups"), format_group_names(entry.groups, l10n))])


def render_organisation_line(entry: Entry, l10n: Localizer) -> Text:
    """Renders an organisation on one line, with its first few people and its groups."""
    people = l10n.join_some([member.name for member in entry.people[:MAX_NAMES_PER_LINE]], len(entry.people))
    facts = (fact for fact in (people, format_group_names(entry.groups, l10n)) if fact)
    return l10n.paragraph(Strong(entry.organisation.name), *(f" · {fact}" for fact in facts))


def organisation_admin_buttons(organisation: Organisation, l10n: Localizer) -> tuple[Button, ...]:
    """Returns the buttons with which the secretariat manages an organisation."""
    return (
        l10n.button("Invite a person", "invite", organisation.name, style=Style.PRIMARY),
        l10n.button("Appoint delegate", "delegate", organisation.name),
        l10n.button("Change name or category", "rename", organisation.name, form=True),
        l10n.button("End membership", "end membership", organisation.name, style=Style.MUTED),
    )


def render_added_organisation(
    tx: Transaction, organisation: Organisation, delegate: Member, l10n: Localizer
) -> tuple[Text, Button]:
    """Confirms that an organisation was added and names its delegate, with a button to appoint another."""
    added_sentence = l10n.say(
        "{organisation} has been added to the list ({kind}).",
        organisation=organisation.name,
        kind=describe_category(tx, organisation, l10n),
    )
    delegate_sentence = l10n.say("{person} is the organisation’s delegate.", person=delegate.name)
    confirmation = l10n.paragraph(*join_sentences(added_sentence, delegate_sentence))
    return confirmation, l10n.button("Appoint delegate", "delegate", organisation.name)
