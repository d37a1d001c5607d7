"""The private messages about a vacant role, an unrepresented organisation, and a new role in charge.

The people in charge of a group are its leads, co-leads and focal point (`OFFICE_ROLES`). Somebody who is new
in such a role is offered the handover sheet, an overview of the group that the command `handover` shows.

A sent message expires once `render` returns None, and then shows `render_expired`.
"""

from collections.abc import Iterable, Iterator
from dataclasses import replace
from datetime import datetime, timedelta

from bot.domain.groups.groups import ENDED_STATES, OFFICE_ROLES, Group, Role
from bot.domain.groups.memberships import find_represented_organisations
from bot.domain.people.people import Member
from bot.domain.policy import Action
from bot.domain.prompts.prompts import BEGINNING_OF_TIME, Deadline
from bot.facts.groups import list_held_roles, list_last_representatives, list_vacant_roles
from bot.facts.meetings import build_deadline, find_coming_meeting
from bot.groups.cards.role_changes import render_own_role
from bot.groups.notices import GroupNotice, GroupOrganisationNotice
from bot.groups.reminders import list_active_groups
from bot.notifications.audience import Recipient, list_secretaries
from bot.notifications.notification import RenderContext
from bot.notifications.options import Audience, IfAway, ToDo
from bot.notifications.overtaken import mark_outdated
from bot.notifications.reminder import SECRETARY_REASON, PlanningContext, Reminder
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Actions, Button, Card, Strong, Style, Text


class VacantRoleReminder(Reminder):
    """Tells the secretariat before a meeting that a group has no lead or no focal point."""

    name = "role-vacant"
    reason = SECRETARY_REASON
    audience = Audience(right=Action.ADMINISTER, if_away=IfAway.SKIP)
    # The reminder is on the reader's to-do list, unless their desk already shows the same task.
    to_do = ToDo.ON_DESK
    # The value that this reminder's rule must have in the community file. `recipients` selects the readers.
    whom = "secretary"

    group_id: int

    @classmethod
    def deadlines(cls, tx: Transaction) -> Iterator[Deadline]:
        groups_with_vacancy = [group for group in list_active_groups(tx) if list_vacant_roles(tx, group)]
        if meeting := find_coming_meeting(tx):
            deadline = build_deadline(tx, meeting)
            for group in groups_with_vacancy:
                changed_at = tx.memberships.find_last_change(group.id, (Role.LEAD, Role.FOCAL_POINT))
                # The role can still be filled after the meeting. Setting `unchanged_since` tells the planner
                # that the meeting is no real deadline, and only determines when the reminders are sent.
                yield replace(deadline, subject_id=group.id, unchanged_since=changed_at or BEGINNING_OF_TIME)

    @classmethod
    def recipients(cls, ctx: PlanningContext) -> Iterable[Recipient]:
        return list_secretaries(ctx.tx)

    def render(self, ctx: RenderContext) -> Card | None:
        l10n = ctx.l10n
        group = ctx.tx.groups.get(self.group_id)
        vacant_roles = list_vacant_roles(ctx.tx, group)
        if not vacant_roles or group.state in ENDED_STATES:
            return None
        title = l10n.words("Vacant role in {group}", group=group)
        labels = {
            Role.LEAD: l10n.words("Appoint lead"),
            Role.FOCAL_POINT: l10n.words("Appoint focal point"),
        }
        lines = [
            l10n.text("This group has no {role}.", role=l10n.name("role", role.value))
            for role in vacant_roles
        ]
        buttons = (Button(labels[role], "role", (group.slug, "as", role.value)) for role in vacant_roles)
        view_button = l10n.button("View group", "show", group.slug)
        return l10n.card(title, *lines, Actions((*buttons, view_button)))

    def render_expired(self, ctx: RenderContext) -> Card:
        l10n = ctx.l10n
        group = ctx.tx.groups.get(self.group_id)
        has_ended = group.state in ENDED_STATES
        outcome = (
            l10n.say("The group is no longer active.")
            if has_ended
            else l10n.say("There are no longer any vacant roles.")
        )
        card = l10n.card(l10n.words("Vacant role in {group}", group=group))
        return mark_outdated(card, outcome, l10n.button("View group", "show", group.slug))


class OrganisationUnrepresented(GroupOrganisationNotice):
    """Tells an organisation's delegates that nobody represents it in a group.

    When the organisation is removed from the group for that reason, the leads get the message too.
    """

    name = "unrepresented"

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        l10n = ctx.l10n
        group = tx.groups.get(self.group_id)
        organisation = tx.organisations.get(self.organisation_id)
        if organisation.id in find_represented_organisations(tx.memberships.of_group(group.id)):
            return None
        removal_at = _find_removal_time(tx, group, organisation.id)
        names = {"organisation": organisation.name, "group": group.name_in(l10n.language)}
        buttons = [l10n.button("View {group}", "show", group.slug, group=group)]
        if ctx.reader.organisation_id == organisation.id and not group.is_private:
            join_button = l10n.button("Represent this organisation", "join", group.slug, style=Style.PRIMARY)
            buttons.insert(0, join_button)
        if removal_at is None:
            title = l10n.words(
                "{organisation} has been removed from {group} because nobody represented it for 4 weeks.",
                **names,
            )
            return l10n.card(title, *buttons)
        title = l10n.words("Nobody represents {organisation} in {group}", **names)
        return l10n.card(
            title,
            l10n.text("The organisation will be removed from the group on {at}.", at=removal_at),
            *buttons,
        )

    def render_expired(self, ctx: RenderContext) -> Card:
        l10n = ctx.l10n
        group = ctx.tx.groups.get(self.group_id)
        name = ctx.tx.organisations.get(self.organisation_id).name
        title = l10n.words("{organisation} is represented in {group} again", organisation=name, group=group)
        return l10n.card(title, l10n.button("View {group}", "show", group.slug, group=group))


def _find_removal_time(tx: Transaction, group: Group, organisation_id: int) -> datetime | None:
    """Returns when an unrepresented organisation will be removed from the group, or None if it has been."""
    # These are ended memberships. An organisation stays in the group for some weeks after its last
    # representative has left, until `unrepresented_until`.
    for membership in list_last_representatives(tx, group):
        if membership.organisation_id == organisation_id and membership.unrepresented_until:
            return membership.unrepresented_until
    return None


NEW_IN_ROLE_PERIOD = timedelta(weeks=4)
"""How long somebody counts as new in a role. After that, the handover sheet is only sent on request."""


class GroupHandedOver(GroupNotice):
    """Offers the handover sheet to somebody who is newly in charge of a group."""

    name = "handover-group"

    def render(self, ctx: RenderContext) -> Card | None:
        """Returns None if the reader is no longer new in the role, or no longer has it."""
        roles = list_held_roles(ctx.tx, self.group_id, ctx.reader.id)
        # This message is sent without a deadline, so `ctx.deadline` is when it was queued.
        appointed_at = ctx.deadline
        if ctx.tx.now > appointed_at + NEW_IN_ROLE_PERIOD or OFFICE_ROLES.isdisjoint(roles):
            return None
        return self.render_expired(ctx)  # the card is the same before and after the message expires

    def render_expired(self, ctx: RenderContext) -> Card:
        """Shows the reader's role, with a button for the sheet as long as they are in charge."""
        l10n = ctx.l10n
        group = ctx.tx.groups.get(self.group_id)
        roles = render_roles_in_charge(ctx.tx, group, ctx.reader, l10n)
        if not roles:
            return render_own_role(ctx, self.group_id)
        return render_handover_offer(group.name_in(l10n.language), group.slug, roles, l10n)


def render_handover_offer(
    title: str, command_argument: str, role_lines: Iterable[Text], l10n: Localizer
) -> Card:
    """Renders the reader's new roles, with a button for the handover sheet.

    `title` is the displayed name of the group or organisation. `command_argument` identifies it for the
    command `handover`.
    """
    return l10n.card(
        l10n.words("Getting started: {name}", name=title),
        *role_lines,
        l10n.button("Handover sheet", "handover", command_argument, style=Style.PRIMARY),
        l10n.button("My to-do list", "home"),
    )


def render_roles_in_charge(tx: Transaction, group: Group, member: Member, l10n: Localizer) -> list[Text]:
    """Returns one line for each of the member's roles as lead, co-lead or focal point of the group."""
    return [
        l10n.text(
            "You have the {role} role in {group}.",
            Style.NOTICE,
            role=l10n.name("role", role.value),
            group=Strong(group.name_in(l10n.language)),
        )
        for role in sorted(OFFICE_ROLES.intersection(list_held_roles(tx, group.id, member.id)))
    ]
