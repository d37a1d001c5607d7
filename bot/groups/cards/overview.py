"""A group with its mandate, people and latest updates."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence

from bot.domain.groups import groups as rules
from bot.domain.groups.lifecycle import GroupLife
from bot.domain.groups.mandates import deliverable_progress
from bot.domain.people.people import Member
from bot.domain.prompts.prompts import Prompt
from bot.domain.votes.endorsements import Subject
from bot.facts.groups import (
    find_mandate_life,
    list_last_representatives,
    list_vacant_roles,
)
from bot.groups.cards.mandates import progress_chart, text_or_original
from bot.phrases import Speech, marked
from bot.ports import Transaction
from bot.views import Card, Element, Spans, Strong, Style, Table, Text
from bot.votes.cards import endorsements
from bot.votes.cards.rule_words import join_facts

MOST_GOALS = 2
"""How many objectives a phone shows."""
MOST_STEPS = 8
"""Maximum number of steps to show, the latest ones."""
WAITING = frozenset({rules.GroupState.PROPOSED, rules.GroupState.DORMANT})
"""In these states, the meaning of the state already says what is missing."""


def render_gaps(tx: Transaction, group: rules.Group, speech: Speech) -> list[Text]:
    """What needs attention, the most urgent first, without names of people."""
    if group.state in rules.ENDED_STATES:
        return []
    return [speech.paragraph(*gap, style=Style.NOTICE) for gap in _list_gaps(tx, group, speech)]


def _list_gaps(tx: Transaction, group: rules.Group, speech: Speech) -> Iterator[Spans]:
    if group.state in WAITING:
        yield speech.say(_MEANS[group.state])
    if group.state is rules.GroupState.PROPOSED:
        return
    yield from _mandate_gaps(tx, find_mandate_life(tx, group), speech)
    for role in list_vacant_roles(tx, group):
        yield speech.say("It has no {role}.", role=speech.name("role", role.value))


def _mandate_gaps(tx: Transaction, life: GroupLife, speech: Speech) -> Iterator[Spans]:
    if life.mandate is None:
        return
    charter = life.mandate.charter
    if life.is_over(tx.now):
        yield speech.say("Its mandate ended on {day}.", day=charter.end)
        if life.dormant_at:
            yield speech.say("Unless that is renewed, the group is dormant from {at} on.", at=life.dormant_at)
    elif life.is_to_be_renewed(tx.now):
        yield speech.say("Its mandate ends on {day}: it is time to renew it.", day=charter.end)
    if since := life.unreviewed_since(tx.now):
        yield speech.say("Its review is late, since {at}.", at=since)
    if late := len(deliverable_progress(life.mandate, tx.now, tx.community.zone).overdue):
        yield speech.count("{count} deliverable is overdue.", "{count} deliverables are overdue.", late)
    units = tx.memberships.count_represented(life.group.id)
    if units < charter.minimum_units:
        yield speech.count(
            "{count} organisation is represented; its mandate asks for {least}.",
            "{count} organisations are represented; its mandate asks for {least}.",
            units,
            least=charter.minimum_units,
        )


_MEANS = {
    rules.GroupState.PROPOSED: marked("It is proposed. You can join once the secretariat has approved it."),
    rules.GroupState.APPROVED: marked("It is approved and can be joined."),
    rules.GroupState.ACTIVE: marked("It is active."),
    rules.GroupState.UNDER_REVIEW: marked(
        "It is under review: what has become of its mandate, and how does it go on?"
    ),
    rules.GroupState.EXTENDED: marked("Its mandate is extended."),
    rules.GroupState.DORMANT: marked("It is dormant: an update wakes it."),
    rules.GroupState.COMPLETED: marked("It has completed its work."),
    rules.GroupState.CLOSED: marked("It is closed."),
}


def render_ending(tx: Transaction, group: rules.Group, speech: Speech) -> list[Element]:
    """How and why a group has ended or is ending; empty for other groups."""
    decided = next((step for step in reversed(tx.groups.steps(group.id)) if step.decision), None)
    if group.state not in rules.ENDED_STATES or decided is None:
        return []
    body: list[Element] = [
        speech.paragraph(*_state_meaning(tx, group, speech), style=Style.NOTICE),
        speech.text("Decided {at}, under: {decision}.", at=decided.at, decision=Strong(decided.decision)),
    ]
    if decided.report:
        body += [speech.text("Final report", Style.HEADING), speech.paragraph(decided.report)]
    if decided.reason:
        body.append(speech.text("Without a final report: {reason}", reason=decided.reason))
    return body


def _state_meaning(tx: Transaction, group: rules.Group, speech: Speech) -> Spans:
    if group.state not in rules.WINDING_UP:
        return speech.say(_MEANS[group.state])
    waiting = ", ".join(str(vote.id) for vote in tx.votes.open_in(group.id))
    return speech.say(
        "It is closing and takes nothing new. Its open votes still end as planned: {numbers}.",
        numbers=waiting,
    )


def render_new_state(
    state: rules.GroupState, tx: Transaction, prompt: Prompt, _: Member, speech: Speech
) -> Card | None:
    group = tx.groups.get(prompt.subject_id)
    if group.state is not state:
        return None
    called = speech.name("group state", state.value)
    title = speech.words("{group}: {state}", group=group, state=called)
    buttons = [speech.button("Show the group", "show", group.slug)]
    if group.state is rules.GroupState.PROPOSED:
        buttons.append(speech.button("Approve it", "group", group.slug, "approve", style=Style.PRIMARY))
    body = render_ending(tx, group, speech) or render_last_step(tx, group, speech)
    return speech.card(title, *body, *buttons)


def render_last_step(tx: Transaction, group: rules.Group, speech: Speech) -> list[Element]:
    body: list[Element] = (
        [] if group.state in WAITING else [speech.paragraph(*_state_meaning(tx, group, speech))]
    )
    step = next(reversed(tx.groups.steps(group.id)), None)
    if step and step.decision:
        body.append(
            speech.text("Decided {at}, under: {decision}.", at=step.at, decision=Strong(step.decision))
        )
    if step and step.report:
        body.append(speech.text("Outcome of the review: {outcome}", outcome=step.report))
    return [*body, *render_gaps(tx, group, speech)]


def render_steps(tx: Transaction, group: rules.Group, speech: Speech) -> list[Element]:
    taken = tx.groups.steps(group.id)[-MOST_STEPS:]
    if not taken:
        return []
    lines = (
        join_facts(
            speech.say("{at}", at=step.at),
            (speech.name("group state", step.state.value),),
            (tx.people.member(step.member_id).name if step.member_id else speech.words("by itself"),),
            tuple(filter(None, (step.decision or step.reason,))),
        )
        for step in taken
    )
    return [speech.text("Life of the group", Style.HEADING), *(speech.paragraph(*line) for line in lines)]


MOST_PEOPLE, MOST_OUTPUTS = 40, 3
"""Maximum numbers to show with a group."""


def kind_name(group: rules.Group, speech: Speech) -> str:
    return speech.name("group kind", group.kind.value)


def render_mandate(tx: Transaction, group: rules.Group, speech: Speech, url: str) -> list[Element]:
    units = len(rules.represented_organisations(tx.memberships.of_group(group.id)))
    body: list[Element] = [
        speech.fields(
            (
                (speech.words("Kind"), kind_name(group, speech)),
                (speech.words("State"), speech.name("group state", group.state)),
                (speech.words("Organisations"), str(units)),
            )
        ),
        *render_gaps(tx, group, speech),
    ]
    in_force = tx.mandates.get_current(group.id)
    if in_force is None:
        return body
    charter = in_force.charter
    body.append(speech.paragraph(*text_or_original(charter.purpose, speech)))
    body += [
        speech.paragraph(f"{o.number}. ", *text_or_original(o.texts, speech)) for o in charter.objectives
    ]
    come = deliverable_progress(in_force, tx.now, tx.community.zone)
    if come.total:
        body.append(progress_chart(come, speech))
    body.append(speech.text("Mandate until {end}.", Style.MUTED, end=charter.end))
    return [
        *body,
        endorsements.render_endorsement(tx, Subject.of_mandate(group, in_force.version), speech, url),
    ]


def render_outputs(tx: Transaction, group: rules.Group, speech: Speech, url: str) -> list[Element]:
    """The newest outputs; the command “outputs” shows all."""
    outputs = tx.outputs.list_latest(group.id)
    shown: list[Element] = [speech.text("Outputs", Style.HEADING)] if outputs else []
    for output in outputs[:MOST_OUTPUTS]:
        shown += endorsements.render_output(tx, output, speech, url)
    return shown


def render_summary(tx: Transaction, group: rules.Group, speech: Speech, *, names: bool) -> list[Element]:
    """The first objectives of a group, its size, and with `names` who is in charge."""
    memberships, in_force = tx.memberships.of_group(group.id), tx.mandates.get_current(group.id)
    charge = ", ".join(
        f"{tx.people.member(entry.member_id).name} ({tx.organisations.get(entry.organisation_id).name}): "
        f"{speech.name('role', entry.role.value)}"
        for entry in memberships
        if entry.role in rules.IN_CHARGE
    )
    charter = in_force.charter if in_force else None
    goals = [*(entry.texts for entry in charter.objectives), charter.purpose] if charter else []
    facts = [
        (speech.words("State"), speech.name("group state", group.state)),
        (speech.words("Organisations"), str(len(rules.represented_organisations(memberships)))),
    ]
    return [
        *(speech.paragraph(*text_or_original(texts, speech)) for texts in goals[:MOST_GOALS]),
        speech.fields(facts),
        *([speech.paragraph(charge)] if charge and names else []),
        *(render_lapses(tx, list_last_representatives(tx, group), speech) if names else ()),
    ]


def render_people(tx: Transaction, group: rules.Group, speech: Speech) -> list[Element]:
    """One row per person, with all their roles. Those in charge come first."""
    people: dict[int, list[rules.Membership]] = {}
    for held in sorted(tx.memberships.of_group(group.id), key=lambda held: held.role not in rules.IN_CHARGE):
        people.setdefault(held.member_id, []).append(held)
    body: list[Element] = [_table(tx, list(people.values())[:MOST_PEOPLE], speech)] if people else []
    body += speech.count_more(len(people) - MOST_PEOPLE)
    return [*body, *render_lapses(tx, list_last_representatives(tx, group), speech)]


def render_lapses(tx: Transaction, last: Iterable[rules.Membership], speech: Speech) -> list[Text]:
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


def _table(tx: Transaction, people: Iterable[Sequence[rules.Membership]], speech: Speech) -> Table:
    header = (speech.words("Person"), speech.words("Organisation"), speech.words("Role"))
    rows = tuple(
        (
            tx.people.member(roles[0].member_id).name,
            tx.organisations.get(roles[0].organisation_id).name,
            ", ".join(speech.name("role", held.role.value) for held in roles),
        )
        for roles in people
    )
    return speech.table(header, rows)
