"""A group at a glance: its mandate, people, links and outputs."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from bot.domain.community import GroupKind
from bot.domain.groups.groups import IN_CHARGE, Group
from bot.domain.groups.mandates import sort_deliverables
from bot.domain.groups.memberships import Membership, find_represented
from bot.domain.votes.endorsements import Subject
from bot.facts.groups import list_last_representatives
from bot.facts.organisations import has_organisations
from bot.facts.people import name_organisation
from bot.groups.cards.lifecycle import render_gaps
from bot.groups.cards.mandates import build_progress_chart, choose_text, render_objective
from bot.phrases import Speech
from bot.ports import Transaction
from bot.views import Element, Link, Style, Table, Text
from bot.votes.cards import endorsements

MOST_GOALS = 2
"""How many objectives a phone shows."""


MOST_PEOPLE, MOST_OUTPUTS = 40, 3
"""Maximum numbers to show with a group."""


def name_kind(group: Group, speech: Speech) -> str:
    return speech.name("group kind", group.kind.value)


def render_purpose(group: Group, speech: Speech) -> list[Text]:
    purpose = group.purpose_in(speech.language)
    return [speech.paragraph(purpose)] if purpose else []


def render_mandate(tx: Transaction, group: Group, speech: Speech, url: str) -> list[Element]:
    kind = (speech.words("Kind"), name_kind(group, speech))
    body: list[Element] = [
        *render_purpose(group, speech),
        speech.fields((kind, *_list_facts(group, tx.memberships.of_group(group.id), speech))),
        *render_gaps(tx, group, speech),
    ]
    in_force = tx.mandates.get_current(group.id)
    if in_force is None:
        return body
    charter = in_force.charter
    body.append(speech.paragraph(*choose_text(charter.purpose, speech)))
    body += [render_objective(objective, speech) for objective in charter.objectives]
    progress = sort_deliverables(in_force, tx.now, tx.community.zone)
    if progress.total:
        body.append(build_progress_chart(progress, speech))
    body.append(speech.text("Mandate until {end}.", Style.MUTED, end=charter.end))
    return [
        *body,
        endorsements.render_endorsement(tx, Subject.of_mandate(group, in_force.version), speech, url),
    ]


def _list_facts(group: Group, memberships: Iterable[Membership], speech: Speech) -> list[tuple[str, str]]:
    state = (speech.words("State"), speech.name("group state", group.state))
    size = (speech.words("Organisations"), str(len(find_represented(memberships))))
    return [state] if group.kind is GroupKind.PLENARY else [state, size]  # nobody joins the plenary


def render_outputs(tx: Transaction, group: Group, speech: Speech, url: str) -> list[Element]:
    """The newest outputs; the command “outputs” shows all."""
    outputs = tx.outputs.list_latest(group.id)
    body: list[Element] = [speech.text("Outputs", Style.HEADING)] if outputs else []
    for output in outputs[:MOST_OUTPUTS]:
        body += endorsements.render_output(tx, output, speech, url)
    return body


def render_summary(tx: Transaction, group: Group, speech: Speech, *, names: bool) -> list[Element]:
    """The purpose and first objectives of a group, its size, and with `names` who is in charge."""
    memberships, in_force = tx.memberships.of_group(group.id), tx.mandates.get_current(group.id)
    charge = ", ".join(_describe_officer(tx, held, speech) for held in memberships if held.role in IN_CHARGE)
    charter = in_force.charter if in_force else None
    goals = [*(entry.texts for entry in charter.objectives), charter.purpose] if charter else []
    aims = [*render_purpose(group, speech), *(speech.paragraph(*choose_text(t, speech)) for t in goals)]
    return [
        *aims[:MOST_GOALS],
        speech.fields(_list_facts(group, memberships, speech)),
        *([speech.paragraph(charge)] if charge and names else []),
        *(render_lapses(tx, list_last_representatives(tx, group), speech) if names else ()),
    ]


def _describe_officer(tx: Transaction, held: Membership, speech: Speech) -> str:
    name = tx.people.member(held.member_id).name
    employer = name_organisation(tx, held.organisation_id)
    role = speech.name("role", held.role.value)
    return f"{name} ({employer}): {role}" if employer else f"{name}: {role}"


def render_people(tx: Transaction, group: Group, speech: Speech) -> list[Element]:
    """One row per person, with all their roles. Those in charge come first."""
    people: dict[int, list[Membership]] = {}
    for held in sorted(tx.memberships.of_group(group.id), key=lambda held: held.role not in IN_CHARGE):
        people.setdefault(held.member_id, []).append(held)
    body: list[Element] = [_build_table(tx, list(people.values())[:MOST_PEOPLE], speech)] if people else []
    body += speech.count_more(len(people) - MOST_PEOPLE)
    return [*body, *render_lapses(tx, list_last_representatives(tx, group), speech)]


def render_lapses(tx: Transaction, last: Iterable[Membership], speech: Speech) -> list[Text]:
    return [
        speech.text(
            "Nobody represents {organisation} in {group}. It leaves the group {at}.",
            Style.NOTICE,
            organisation=tx.organisations.get(lapse.organisation_id).name,
            group=tx.groups.get(lapse.group_id),
            at=lapse.unrepresented_until,
        )
        for lapse in last
        if lapse.unrepresented_until is not None
    ]


def _build_table(tx: Transaction, people: Iterable[Sequence[Membership]], speech: Speech) -> Table:
    employers = (speech.words("Organisation"),) if has_organisations(tx) else ()
    header = (speech.words("Person"), *employers, speech.words("Role"))
    rows = tuple(
        (
            tx.people.member(roles[0].member_id).name,
            *([name_organisation(tx, roles[0].organisation_id)] if employers else ()),
            ", ".join(speech.name("role", held.role.value) for held in roles),
        )
        for roles in people
    )
    return speech.table(header, rows)


def render_links(tx: Transaction, group: Group, speech: Speech) -> list[Text]:
    return [speech.paragraph(Link(link.title, link.url)) for link in tx.groups.links(group.id)]
