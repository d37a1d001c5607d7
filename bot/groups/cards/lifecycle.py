"""A group's state: what it means, what needs attention, and the steps that led to it."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from datetime import datetime
from typing import ClassVar

from bot.domain.groups.groups import ENDED_STATES, WINDING_UP_STATES, Group, GroupState
from bot.domain.groups.lifecycle import DormancyReason, GroupLife
from bot.domain.groups.mandates import classify_deliverables
from bot.domain.policy import Action
from bot.facts.groups import list_vacant_roles, read_group_lifecycle, read_mandate_lifecycle
from bot.groups.notices import GroupNotice
from bot.notifications.notification import RenderContext
from bot.notifications.options import Audience, IfAway, Timing
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Card, Element, Spans, Strong, Style, Text, join_facts

MOST_STEPS = 8
"""Maximum number of steps to show, the latest ones."""
WAITING = frozenset({GroupState.PROPOSED, GroupState.DORMANT})
"""In these states, the meaning of the state already says what is missing."""


def render_gaps(tx: Transaction, group: Group, l10n: Localizer) -> list[Text]:
    """What needs attention, the most urgent first, without names of people."""
    if group.state in ENDED_STATES:
        return []
    return [l10n.paragraph(*gap, style=Style.NOTICE) for gap in _list_gaps(tx, group, l10n)]


def _list_gaps(tx: Transaction, group: Group, l10n: Localizer) -> Iterator[Spans]:
    if group.state in WAITING:
        yield l10n.say(_MEANS[group.state])
    if group.state is GroupState.PROPOSED:
        return
    yield from _list_mandate_gaps(tx, read_mandate_lifecycle(tx, group), l10n)
    for role in list_vacant_roles(tx, group):
        yield l10n.say("This group has no {role}.", role=l10n.name("role", role.value))


def _list_mandate_gaps(tx: Transaction, life: GroupLife, l10n: Localizer) -> Iterator[Spans]:
    if life.mandate is None:
        return
    charter = life.mandate.charter
    if life.has_mandate_ended(tx.now):
        yield l10n.say("The group’s mandate ended on {day}.", day=charter.end)
        if life.dormant_at:
            yield l10n.say(
                "Unless the mandate is renewed, the group will become dormant on {at}.", at=life.dormant_at
            )
    elif life.needs_renewal(tx.now):
        yield l10n.say("The group’s mandate ends on {day} and is due for renewal.", day=charter.end)
    if since := life.review_due_since(tx.now):
        yield l10n.say("The mandate was due for review on {at}.", at=since)
    if late := len(classify_deliverables(life.mandate, tx.now, tx.community.zone).overdue):
        yield l10n.count("{count} deliverable is overdue.", "{count} deliverables are overdue.", late)
    units = tx.memberships.count_organisations(life.group.id)
    if units < charter.minimum_units:
        yield l10n.count(
            "{count} organisation is represented, but the mandate requires at least {least}.",
            "{count} organisations are represented, but the mandate requires at least {least}.",
            units,
            least=charter.minimum_units,
        )


_MEANS = {
    GroupState.PROPOSED: gettext_noop(
        "This group has been proposed. You can join once the secretariat has approved it."
    ),
    GroupState.APPROVED: gettext_noop("This group has been approved and is open to new members."),
    GroupState.ACTIVE: gettext_noop("This group is active."),
    GroupState.UNDER_REVIEW: gettext_noop(
        "This group is under review to assess progress on its mandate and decide what happens next."
    ),
    GroupState.EXTENDED: gettext_noop("The group’s mandate has been extended."),
    GroupState.DORMANT: gettext_noop("This group is dormant. A new update will reactivate it."),
    GroupState.COMPLETED: gettext_noop("This group has completed its work."),
    GroupState.CLOSED: gettext_noop("This group is closed."),
}


def render_decision(at: datetime, decision: str, l10n: Localizer) -> Text:
    return l10n.text("Decided on {at} (decision reference: {decision}).", at=at, decision=Strong(decision))


def render_ending(tx: Transaction, group: Group, l10n: Localizer) -> list[Element]:
    """How and why a group has ended or is ending; empty for other groups."""
    decided = next((step for step in tx.groups.list_steps(group.id) if step.state in ENDED_STATES), None)
    if group.state not in ENDED_STATES or decided is None:
        return []
    body: list[Element] = [l10n.paragraph(*_explain_state(tx, group, l10n), style=Style.NOTICE)]
    if decided.decision:
        body.append(render_decision(decided.at, decided.decision, l10n))
    if decided.report:
        body += [l10n.text("Final report", Style.HEADING), l10n.paragraph(decided.report)]
    if decided.reason:
        body.append(l10n.text("Reason for not having a final report: {reason}", reason=decided.reason))
    return body


def _explain_state(tx: Transaction, group: Group, l10n: Localizer) -> Spans:
    if group.state not in WINDING_UP_STATES:
        return l10n.say(_MEANS[group.state])
    waiting = ", ".join(str(vote.id) for vote in tx.votes.list_live_in_group(group.id))
    return l10n.say(
        "This group is closing, so nothing new can be added. "
        "Its open votes will still end as planned: {numbers}.",
        numbers=waiting,
    )


def render_state(tx: Transaction, group: Group, l10n: Localizer) -> Card:
    """What an old message about a group's state says."""
    return l10n.card(
        name_with_state(group, l10n),
        l10n.paragraph(*_explain_state(tx, group, l10n)),
        l10n.button("View group", "show", group.slug),
    )


def name_with_state(group: Group, l10n: Localizer) -> str:
    return l10n.words("{group}: {state}", group=group, state=l10n.name("group state", group.state.value))


def render_last_step(tx: Transaction, group: Group, l10n: Localizer) -> list[Element]:
    body: list[Element] = [] if group.state in WAITING else [l10n.paragraph(*_explain_state(tx, group, l10n))]
    step = next(reversed(tx.groups.list_steps(group.id)), None)
    if step and step.decision:
        body.append(render_decision(step.at, step.decision, l10n))
    if step and step.report:
        body.append(l10n.text("Outcome of the review: {outcome}", outcome=step.report))
    return [*body, *render_gaps(tx, group, l10n)]


def render_steps(tx: Transaction, group: Group, l10n: Localizer) -> list[Element]:
    steps = tx.groups.list_steps(group.id)[-MOST_STEPS:]
    if not steps:
        return []
    lines = (
        join_facts(
            l10n.say("{at}", at=step.at),
            (l10n.name("group state", step.state.value),),
            (tx.people.member(step.member_id).name if step.member_id else l10n.words("automatically"),),
            tuple(filter(None, (step.decision or step.reason,))),
        )
        for step in steps
    )
    return [l10n.text("Group history", Style.HEADING), *(l10n.paragraph(*line) for line in lines)]


class GroupRestProposed(GroupNotice):
    """Asks the focal point and the secretariat whether an idle or leaderless group should become dormant."""

    name = "group-rest"
    timing = Timing.IN_WORKING_HOURS
    audience = Audience(right=Action.REST_GROUP, if_away=IfAway.HOLD)

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        l10n = ctx.l10n
        group = tx.groups.get(self.group_id)
        proposed = read_group_lifecycle(tx, group).find_dormancy_proposal(tx.now)
        if proposed is None:
            return None
        why = (
            l10n.text("There have been no updates, votes or meetings for six months.")
            if proposed[0] is DormancyReason.IDLE
            else l10n.text("The group has had no lead for four weeks.")
        )
        return l10n.card(
            l10n.words("Is {group} still active?", group=group),
            why,
            l10n.text(
                "Make this group dormant? Nothing can be added to a dormant group until someone "
                "reactivates it by posting an update."
            ),
            l10n.button("Make group dormant", "group", group.slug, "dormant", style=Style.PRIMARY),
            l10n.button("View group", "show", group.slug),
        )

    def render_expired(self, ctx: RenderContext) -> Card:
        return render_state(ctx.tx, ctx.tx.groups.get(self.group_id), ctx.l10n)


class GroupStateNotice(GroupNotice):
    """Tells of a group's new state. Each state has a subclass."""

    timing = Timing.IN_WORKING_HOURS
    state: ClassVar[GroupState]

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        l10n = ctx.l10n
        group = tx.groups.get(self.group_id)
        if group.state is not self.state:
            return None
        buttons = [l10n.button("View group", "show", group.slug)]
        if group.state is GroupState.PROPOSED:
            buttons.append(l10n.button("Approve group", "group", group.slug, "approve", style=Style.PRIMARY))
        body = render_ending(tx, group, l10n) or render_last_step(tx, group, l10n)
        return l10n.card(name_with_state(group, l10n), *body, *buttons)

    def render_expired(self, ctx: RenderContext) -> Card:
        return render_state(ctx.tx, ctx.tx.groups.get(self.group_id), ctx.l10n)


class GroupProposed(GroupStateNotice):
    """Asks the secretariat to approve a new group."""

    name = "group-proposed"
    state = GroupState.PROPOSED
    audience = Audience(right=Action.ADMINISTER)


class GroupApproved(GroupStateNotice):
    """Tells a group's people that it is approved."""

    name = "group-approved"
    state = GroupState.APPROVED


class GroupActive(GroupStateNotice):
    """Tells a group's people that it has become active."""

    name = "group-active"
    state = GroupState.ACTIVE


class GroupUnderReview(GroupStateNotice):
    """Tells a group's people that its review has begun."""

    name = "group-under-review"
    state = GroupState.UNDER_REVIEW


class GroupExtended(GroupStateNotice):
    """Tells a group's people that its mandate is extended."""

    name = "group-extended"
    state = GroupState.EXTENDED


class GroupDormant(GroupStateNotice):
    """Tells a group's people that it has become dormant."""

    name = "group-dormant"
    state = GroupState.DORMANT


class GroupClosing(GroupStateNotice):
    """Tells a group's people that it will close after its open votes."""

    name = "group-closing"
    state = GroupState.CLOSING


class GroupCompleting(GroupStateNotice):
    """Tells a group's people that it will be completed after its open votes."""

    name = "group-completing"
    state = GroupState.COMPLETING


class GroupCompleted(GroupStateNotice):
    """Tells a group's people that it has completed its work."""

    name = "group-completed"
    state = GroupState.COMPLETED


class GroupClosed(GroupStateNotice):
    """Tells a group's people that it is closed."""

    name = "group-closed"
    state = GroupState.CLOSED


COME_TO: Mapping[GroupState, type[GroupStateNotice]] = {
    kind.state: kind
    for kind in (
        GroupProposed,
        GroupApproved,
        GroupActive,
        GroupUnderReview,
        GroupExtended,
        GroupDormant,
        GroupClosing,
        GroupCompleting,
        GroupCompleted,
        GroupClosed,
    )
}
"""The notice for each new state."""
