"""Asks the leads to review or renew their group's mandate."""

from __future__ import annotations

from bot.domain.groups.groups import ACTIVE_STATES, Group, Role
from bot.domain.groups.lifecycle import GroupMove, can_take
from bot.domain.people.people import Member
from bot.domain.prompts.prompts import Prompt
from bot.facts.groups import find_group_life, list_roles
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Actions, Button, Card, Strong, Style


def render_renewal_request(
    tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, _url: str
) -> Card | None:
    group = tx.groups.get(prompt.subject_id)
    life = find_group_life(tx, group)
    if life.mandate is None or group.state not in ACTIVE_STATES or not life.is_to_be_renewed(tx.now):
        return None
    day = Strong(l10n.day(life.mandate.charter.end))
    headline = (
        l10n.text("The mandate of {group} ended on {day}.", group=group, day=day)
        if life.is_over(tx.now)
        else l10n.text("The mandate of {group} ends on {day}.", group=group, day=day)
    )
    meaning = l10n.text(
        "Without a decision to renew, extend or complete it, the group goes under review then, and is "
        "dormant 90 days later."
    )
    title = l10n.words("A mandate to renew: {group}", group=group)
    return l10n.card(title, headline, meaning, Actions(tuple(_offer_renewals(tx, group, member, l10n))))


def render_mandate_over(
    tx: Transaction, prompt: Prompt, _member: Member, l10n: Localizer, _url: str
) -> Card | None:
    """Replaces a request to review or renew a mandate."""
    group = tx.groups.get(prompt.subject_id)
    mandate = tx.mandates.get_current(prompt.subject_id)
    if mandate is None:
        return None
    is_active = group.state in ACTIVE_STATES
    return l10n.card(
        l10n.words("The mandate of {group} needs nothing now", group=group),
        l10n.text("The mandate of {group} ends on {day}.", group=group, day=mandate.charter.end)
        if is_active
        else l10n.text("The group no longer works."),
        l10n.button("Show the mandate", "mandate", group.slug),
    )


def _offer_renewals(tx: Transaction, group: Group, member: Member, l10n: Localizer) -> list[Button]:
    held = list_roles(tx, group, member)
    buttons = [l10n.button("Show the mandate", "mandate", group.slug)]
    if held - {Role.FOCAL_POINT}:
        buttons.insert(0, l10n.button("Draft a new version", "amend", group.slug, style=Style.PRIMARY))
    if "secretary" in held and can_take(GroupMove.COMPLETE, group.state):
        buttons += [
            l10n.button("Extend it", "group", group.slug, "extend"),
            l10n.button("Complete it", "group", group.slug, "complete"),
        ]
    return buttons


def render_review_request(
    tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, _url: str
) -> Card | None:
    group = tx.groups.get(prompt.subject_id)
    due = find_group_life(tx, group).unreviewed_since(tx.now)
    if due is None:
        return None
    title = l10n.words("A review is due: {group}", group=group)
    headline = l10n.text(
        "It is time to review the mandate. What is done, what is left, and is it still right?"
    )
    start = l10n.button("Start the review", "review", group.slug, style=Style.PRIMARY)
    show = l10n.button("Show the mandate", "mandate", group.slug)
    may_review = bool(list_roles(tx, group, member) - {Role.FOCAL_POINT})
    return l10n.card(title, headline, Actions((start, show) if may_review else (show,)))
