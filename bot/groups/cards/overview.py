"""A group at a glance: its mandate, people, links and outputs."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from bot.domain.community import GroupKind
from bot.domain.groups.groups import OFFICE_ROLES, Group
from bot.domain.groups.mandates import classify_deliverables
from bot.domain.groups.memberships import Membership, find_represented_organisations
from bot.domain.votes.endorsements import EndorsementSubject
from bot.facts.groups import list_last_representatives
from bot.facts.organisations import has_organisations
from bot.facts.people import name_organisation
from bot.groups.cards.lifecycle import render_gaps
from bot.groups.cards.mandates import build_progress_chart, choose_text, render_objective
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Element, Link, Style, Table, Text
from bot.votes.cards import endorsements

MOST_GOALS = 2
"""How many objectives a phone shows."""


MOST_PEOPLE, MOST_OUTPUTS = 40, 3
"""Maximum numbers to show with a group."""


def name_kind(group: Group, l10n: Localizer) -> str:
    return l10n.name("group kind", group.kind.value)


def render_purpose(group: Group, l10n: Localizer) -> list[Text]:
    purpose = group.purpose_in(l10n.language)
    return [l10n.paragraph(purpose)] if purpose else []


def render_mandate(tx: Transaction, group: Group, l10n: Localizer, url: str) -> list[Element]:
    kind = (l10n.words("Type"), name_kind(group, l10n))
    body: list[Element] = [
        *render_purpose(group, l10n),
        l10n.fields((kind, *_list_facts(group, tx.memberships.of_group(group.id), l10n))),
        *render_gaps(tx, group, l10n),
    ]
    in_force = tx.mandates.get_current(group.id)
    if in_force is None:
        return body
    charter = in_force.charter
    body.append(l10n.paragraph(*choose_text(charter.purpose, l10n)))
    body += [render_objective(objective, l10n) for objective in charter.objectives]
    progress = classify_deliverables(in_force, tx.now, tx.community.zone)
    if progress.total:
        body.append(build_progress_chart(progress, l10n))
    body.append(l10n.text("The mandate ends on {end}.", Style.MUTED, end=charter.end))
    return [
        *body,
        endorsements.render_endorsement(
            tx, EndorsementSubject.of_mandate(group, in_force.version), l10n, url
        ),
    ]


def _list_facts(group: Group, memberships: Iterable[Membership], l10n: Localizer) -> list[tuple[str, str]]:
    state = (l10n.words("Status"), l10n.name("group state", group.state))
    size = (l10n.words("Organisations"), str(len(find_represented_organisations(memberships))))
    return [state] if group.kind is GroupKind.PLENARY else [state, size]  # nobody joins the plenary


def render_outputs(tx: Transaction, group: Group, l10n: Localizer, url: str) -> list[Element]:
    """The newest outputs; the command “outputs” shows all."""
    outputs = tx.outputs.list_latest(group.id)
    body: list[Element] = [l10n.text("Outputs", Style.HEADING)] if outputs else []
    for output in outputs[:MOST_OUTPUTS]:
        body += endorsements.render_output(tx, output, l10n, url)
    return body


def render_summary(tx: Transaction, group: Group, l10n: Localizer, *, names: bool) -> list[Element]:
    """The purpose and first objectives of a group, its size, and with `names` who is in charge."""
    memberships, in_force = tx.memberships.of_group(group.id), tx.mandates.get_current(group.id)
    charge = ", ".join(_describe_officer(tx, held, l10n) for held in memberships if held.role in OFFICE_ROLES)
    charter = in_force.charter if in_force else None
    goals = [*(entry.texts for entry in charter.objectives), charter.purpose] if charter else []
    aims = [*render_purpose(group, l10n), *(l10n.paragraph(*choose_text(t, l10n)) for t in goals)]
    return [
        *aims[:MOST_GOALS],
        l10n.fields(_list_facts(group, memberships, l10n)),
        *([l10n.paragraph(charge)] if charge and names else []),
        *(render_lapses(tx, list_last_representatives(tx, group), l10n) if names else ()),
    ]


def _describe_officer(tx: Transaction, held: Membership, l10n: Localizer) -> str:
    name = tx.people.member(held.member_id).name
    employer = name_organisation(tx, held.organisation_id)
    role = l10n.name("role", held.role.value)
    return f"{name} ({employer}): {role}" if employer else f"{name}: {role}"


def render_people(tx: Transaction, group: Group, l10n: Localizer) -> list[Element]:
    """One row per person, with all their roles. Those in charge come first."""
    people: dict[int, list[Membership]] = {}
    for held in sorted(tx.memberships.of_group(group.id), key=lambda held: held.role not in OFFICE_ROLES):
        people.setdefault(held.member_id, []).append(held)
    body: list[Element] = [_build_table(tx, list(people.values())[:MOST_PEOPLE], l10n)] if people else []
    body += l10n.count_more(len(people) - MOST_PEOPLE)
    return [*body, *render_lapses(tx, list_last_representatives(tx, group), l10n)]


def render_lapses(tx: Transaction, last: Iterable[Membership], l10n: Localizer) -> list[Text]:
    return [
        l10n.text(
            "Nobody represents {organisation} in {group}, so the organisation will be removed "
            "from the group on {at}.",
            Style.NOTICE,
            organisation=tx.organisations.get(lapse.organisation_id).name,
            group=tx.groups.get(lapse.group_id),
            at=lapse.unrepresented_until,
        )
        for lapse in last
        if lapse.unrepresented_until is not None
    ]


def _build_table(tx: Transaction, people: Iterable[Sequence[Membership]], l10n: Localizer) -> Table:
    employers = (l10n.words("Organisation"),) if has_organisations(tx) else ()
    header = (l10n.words("Person"), *employers, l10n.words("Role"))
    rows = tuple(
        (
            tx.people.member(roles[0].member_id).name,
            *([name_organisation(tx, roles[0].organisation_id)] if employers else ()),
            ", ".join(l10n.name("role", held.role.value) for held in roles),
        )
        for roles in people
    )
    return l10n.table(header, rows)


def render_links(tx: Transaction, group: Group, l10n: Localizer) -> list[Text]:
    return [l10n.paragraph(Link(link.title, link.url)) for link in tx.groups.list_links(group.id)]
