"""Messages about roles in a group: a new one, a vacant one, and an organisation without a representative."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import timedelta

from bot.domain.groups.groups import ENDED_STATES, IN_CHARGE, Group, Role
from bot.domain.groups.memberships import find_represented
from bot.domain.people.delegations import read_unit_id
from bot.domain.people.people import Member
from bot.domain.prompts.prompts import Prompt
from bot.facts.groups import list_held_roles, list_last_representatives, list_vacant_roles
from bot.groups.cards.lifecycle import render_state
from bot.groups.cards.role_changes import render_own_role
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Actions, Button, Card, Strong, Style, Text


def render_vacancy(
    tx: Transaction, prompt: Prompt, _member: Member, l10n: Localizer, _url: str
) -> Card | None:
    group = tx.groups.get(prompt.subject_id)
    vacant = list_vacant_roles(tx, group)
    if not vacant or group.state in ENDED_STATES:
        return None
    title = l10n.words("A role is vacant: {group}", group=group)
    labels = {
        Role.LEAD: l10n.words("Name a lead"),
        Role.FOCAL_POINT: l10n.words("Name a focal point"),
    }
    missing = [l10n.text("It has no {role}.", role=l10n.name("role", role.value)) for role in vacant]
    buttons = (Button(labels[role], "role", (group.slug, "as", role.value)) for role in vacant)
    show = l10n.button("Show the group", "show", group.slug)
    return l10n.card(title, *missing, Actions((*buttons, show)))


def render_vacancy_over(tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, url: str) -> Card:
    group = tx.groups.get(prompt.subject_id)
    if group.state in ENDED_STATES:
        return render_state(tx, prompt, member, l10n, url)
    title = l10n.words("No role is vacant in {group} any more", group=group)
    return l10n.card(title, l10n.button("Show the group", "show", group.slug))


def render_unrepresented(
    tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, _url: str
) -> Card | None:
    group = tx.groups.get(prompt.subject_id)
    organisation = tx.organisations.get(read_unit_id(prompt.data))
    if organisation.id in find_represented(tx.memberships.of_group(group.id)):
        return None
    lapsed = [m for m in list_last_representatives(tx, group) if m.organisation_id == organisation.id]
    names = {"organisation": organisation.name, "group": group.name_in(l10n.language)}
    buttons = [l10n.button("Show {group}", "show", group.slug, group=group)]
    if member.organisation_id == organisation.id:
        buttons.insert(0, l10n.button("Represent it", "join", group.slug, style=Style.PRIMARY))
    until = next((lapse.unrepresented_until for lapse in lapsed if lapse.unrepresented_until), None)
    if until is None:
        title = l10n.words("{organisation} is out of {group}: nobody represented it for 4 weeks.", **names)
        return l10n.card(title, *buttons)
    title = l10n.words("Nobody represents {organisation} in {group}", **names)
    return l10n.card(title, l10n.text("It leaves the group {at}.", at=until), *buttons)


def render_represented(tx: Transaction, prompt: Prompt, _member: Member, l10n: Localizer, _url: str) -> Card:
    group = tx.groups.get(prompt.subject_id)
    name = tx.organisations.get(read_unit_id(prompt.data)).name
    title = l10n.words("Somebody represents {organisation} in {group} again", organisation=name, group=group)
    return l10n.card(title, l10n.button("Show {group}", "show", group.slug, group=group))


FRESH = timedelta(weeks=4)
"""Somebody is new in a role for this long. After that, the sheet is only sent on request."""


def render_new_role(
    tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, url: str
) -> Card | None:
    """Tells somebody their new role; None if it is old news, or if they no longer have it."""
    held = list_held_roles(tx, prompt.subject_id, member.id)
    if tx.now > prompt.deadline + FRESH or IN_CHARGE.isdisjoint(held):
        return None
    return render_role_sheet(tx, prompt, member, l10n, url)


def render_role_sheet(tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, url: str) -> Card:
    """The reader's role, with the sheet behind a button while they are in charge."""
    group = tx.groups.get(prompt.subject_id)
    roles = render_roles_in_charge(tx, group, member, l10n)
    if not roles:
        return render_own_role(tx, prompt, member, l10n, url)
    return offer_sheet(group.name_in(l10n.language), group.slug, roles, l10n)


def offer_sheet(title: str, name: str, roles: Iterable[Text], l10n: Localizer) -> Card:
    """What somebody is now, and a button for the hand-over sheet of `name`."""
    return l10n.card(
        l10n.words("To start with: {name}", name=title),
        *roles,
        l10n.button("Hand-over sheet", "handover", name, style=Style.PRIMARY),
        l10n.button("My to-do list", "home"),
    )


def render_roles_in_charge(tx: Transaction, group: Group, member: Member, l10n: Localizer) -> list[Text]:
    return [
        l10n.text(
            "You are {role} of {group}.",
            Style.NOTICE,
            role=l10n.name("role", role.value),
            group=Strong(group.name_in(l10n.language)),
        )
        for role in sorted(IN_CHARGE.intersection(list_held_roles(tx, group.id, member.id)))
    ]
