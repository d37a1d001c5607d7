"""Words for changes of roles: the choices, what a change means for the vote, and the message about it."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from typing import Self

from bot.domain.groups.groups import JOINABLE_KINDS, NON_VOTING_ROLES, OFFICE_ROLES, Group, Role
from bot.domain.groups.roles import NO_ROLE, ROLES_BY_RANK, RoleChange, Roles, collect_roles, find_main_role
from bot.facts.groups import list_group_voters, list_held_roles
from bot.facts.organisations import has_organisations
from bot.groups.notices import GroupNotice
from bot.notifications.notification import RenderContext
from bot.phrases import Localizer, PlaceholderValue
from bot.ports import Transaction
from bot.views import Card, Element, Strong, Style, Text

MEMBER = "member"
"""What lists of roles call a representative."""
MOST_HOLDERS = 10


def name_role(role: Role | None, l10n: Localizer) -> str:
    return l10n.name("role", MEMBER if role is Role.REPRESENTATIVE else role or NO_ROLE)


def label_choice(role: Role | None, l10n: Localizer) -> str:
    return name_role(role, l10n).capitalize() if role else l10n.words("Remove from group")


def label_choices(roles: Iterable[Role | None], l10n: Localizer) -> list[tuple[str, str]]:
    return [(role.value if role else NO_ROLE, label_choice(role, l10n)) for role in roles]


def _join_roles(roles: Roles, l10n: Localizer) -> str:
    return ", ".join(name_role(role, l10n) for role in ROLES_BY_RANK if role in roles)


def render_holders(tx: Transaction, group: Group, l10n: Localizer) -> list[Element]:
    """Who has another role than that of a member."""
    officers = sorted(tx.memberships.list_officers(group.id), key=lambda held: ROLES_BY_RANK.index(held.role))
    holders = list(collect_roles(officers).items())
    lines = [
        l10n.paragraph(Strong(tx.people.member(member_id).name), f" · {_join_roles(roles, l10n)}")
        for member_id, roles in holders[:MOST_HOLDERS]
    ]
    return [*lines, *l10n.count_more(len(holders) - MOST_HOLDERS)]


def render_losses(change: RoleChange, l10n: Localizer) -> Iterator[Text]:
    """What a question says before somebody loses an office or their vote."""
    if change.ends_office:
        yield l10n.text(
            "This person will lose their role as {role}.", role=_join_roles(change.ended & OFFICE_ROLES, l10n)
        )
    if change.added & NON_VOTING_ROLES:
        yield l10n.text("Observers and guests cannot vote in their group.")


def render_change(group: Group, change: RoleChange, reader_id: int, l10n: Localizer) -> Text:
    names: dict[str, PlaceholderValue] = {
        "person": Strong(change.person.name),
        "group": Strong(group.name_in(l10n.language)),
    }
    role = find_main_role(change.added or change.after)
    if role is None:
        return l10n.text("{person} is no longer in {group}.", Style.NORMAL, **names)
    names["role"] = name_role(role, l10n)
    if change.person.id == reader_id:
        return l10n.text("You have the {role} role in {group}.", Style.NORMAL, **names)
    return l10n.text("{person} now has the {role} role in {group}.", Style.NORMAL, **names)


def render_votes(tx: Transaction, group: Group, changes: Sequence[RoleChange], l10n: Localizer) -> list[Text]:
    """What the changes mean for the group's votes. They have been made."""
    concerned = [change for change in changes if change.concerns_vote]
    if not concerned:
        return []
    if group.kind not in JOINABLE_KINDS:
        return [l10n.text("Roles do not affect who can vote in {group}.", group=group)]
    lines = [line for change in concerned for line in _explain_vote(tx, group, change, l10n)]
    return [*dict.fromkeys(lines), *_explain_open_votes(tx, group, l10n)]


def _explain_vote(tx: Transaction, group: Group, change: RoleChange, l10n: Localizer) -> Iterator[Text]:
    name, home = change.person.name, change.person.organisation_id
    if change.after & NON_VOTING_ROLES:
        yield l10n.text("{person} cannot vote in {group}.", person=name, group=group)
    elif not has_organisations(tx) and change.after:
        yield l10n.text("{person} can take part in the group’s future votes.", person=name)
    elif not has_organisations(tx):
        yield l10n.text("{person} cannot take part in the group’s future votes.", person=name)
    if has_organisations(tx) and home is not None:
        yield _explain_organisation(tx, group, home, l10n)


def _explain_organisation(tx: Transaction, group: Group, organisation_id: int, l10n: Localizer) -> Text:
    organisation = tx.organisations.get(organisation_id)
    related = tx.organisations.of_unit(organisation_id)
    is_represented = any(tx.memberships.list_representatives(group.id, other) for other in related)
    if not (is_represented and tx.community.has_group_vote(organisation)):
        return l10n.text(
            "{organisation} cannot take part in the group’s future votes.", organisation=organisation.name
        )
    if voters := list_group_voters(tx, group.id, organisation_id):
        names = ", ".join(voter.name for voter in voters)
        return l10n.text(
            "In this group, {people} can vote on behalf of {organisation}.",
            organisation=organisation.name,
            people=names,
        )
    return l10n.text(
        "Nobody can vote on behalf of {organisation} in this group until it has a delegate for the group.",
        Style.NOTICE,
        organisation=organisation.name,
    )


def _explain_open_votes(tx: Transaction, group: Group, l10n: Localizer) -> Iterator[Text]:
    if tx.votes.list_live_in_group(group.id):
        yield l10n.text(
            "The voter list and the quorum stay the same for votes that are already open. "
            "Votes already cast still count."
        )


class GroupRoleChanged(GroupNotice):
    """Tells somebody that another person has changed their role in a group."""

    name = "role-changed"

    role: Role | None
    """their new main role; None if they were removed from the group"""

    def render(self, ctx: RenderContext) -> Card | None:
        """None if the role has changed again."""
        group = ctx.tx.groups.get(self.group_id)
        role = find_main_role(frozenset(list_held_roles(ctx.tx, group.id, ctx.reader.id)))
        if role != self.role:
            return None
        card = render_own_role(ctx, self.group_id)
        return (
            card
            if role
            else replace(card, title=ctx.l10n.words("You were removed from {group}", group=group))
        )

    def render_expired(self, ctx: RenderContext) -> Card:
        return render_own_role(ctx, self.group_id)

    def dump(self) -> tuple[int, str]:
        return self.group_id, self.role.value if self.role else NO_ROLE

    @classmethod
    def load(cls, subject_id: int, data: str) -> Self:
        return cls(subject_id, next((role for role in Role if role.value == data), None))


def render_own_role(ctx: RenderContext, group_id: int) -> Card:
    """What the reader is in a group now."""
    l10n = ctx.l10n
    group = ctx.tx.groups.get(group_id)
    held = frozenset(list_held_roles(ctx.tx, group.id, ctx.reader.id))
    role = find_main_role(held)
    show = l10n.button("View group", "show", group.slug)
    if role is None:
        return l10n.card(l10n.words("You are no longer a member of {community}", community=group), show)
    title = l10n.words("Your role in {group}: {role}", group=group, role=name_role(role, l10n))
    if held.isdisjoint(NON_VOTING_ROLES) or group.kind not in JOINABLE_KINDS:
        return l10n.card(title, show)
    return l10n.card(
        title,
        l10n.text(
            "With this role, you cannot vote in the group. Any votes you have already cast still count."
        ),
        show,
    )
