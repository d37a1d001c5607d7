"""Prompts that keep a group going: reviews, renewals and vacant roles."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import timedelta

from bot.domain.groups import groups as rules
from bot.domain.groups.lifecycle import RestReason
from bot.domain.people.delegations import read_unit_id
from bot.domain.people.people import Member
from bot.domain.prompts.prompts import Prompt
from bot.domain.votes.votes import Vote, VoteState
from bot.facts.groups import (
    find_group_life,
    list_last_representatives,
    list_people_in_charge,
    list_roles,
    list_vacant_roles,
)
from bot.facts.reports import list_groups_without_report
from bot.groups.cards import overview as overview_cards
from bot.groups.cards import updates
from bot.phrases import Speech
from bot.ports import Transaction
from bot.views import Actions, Button, Card, Element, Span, Spans, Strong, Style, Text
from bot.votes.cards import endorsements, questions
from bot.votes.lookup import is_private


def render_rest_proposal(tx: Transaction, prompt: Prompt, _: Member, speech: Speech) -> Card | None:
    group = tx.groups.get(prompt.subject_id)
    proposed = find_group_life(tx, group).rest_proposal(tx.now)
    if proposed is None:
        return None
    why = (
        speech.text("No update, vote or meeting for half a year.")
        if proposed[0] is RestReason.IDLE
        else speech.text("Nobody has led it for four weeks.")
    )
    return speech.card(
        speech.words("Is it still active? {group}", group=group),
        why,
        speech.text("Shall it rest? A dormant group takes nothing new until an update wakes it."),
        speech.button("Make it dormant", "group", group.slug, "dormant", style=Style.PRIMARY),
        speech.button("Show the group", "show", group.slug),
    )


def render_renewal_request(tx: Transaction, prompt: Prompt, member: Member, speech: Speech) -> Card | None:
    group = tx.groups.get(prompt.subject_id)
    life = find_group_life(tx, group)
    if life.mandate is None or group.state not in rules.ACTIVE_STATES or not life.is_to_be_renewed(tx.now):
        return None
    day = Strong(speech.day(life.mandate.charter.end))
    headline = (
        speech.text("The mandate of {group} ended on {day}.", group=group, day=day)
        if life.is_over(tx.now)
        else speech.text("The mandate of {group} ends on {day}.", group=group, day=day)
    )
    meaning = speech.text(
        "Without a decision to renew, extend or complete it, the group goes under review then, and is "
        "dormant 90 days later."
    )
    title = speech.words("A mandate to renew: {group}", group=group)
    return speech.card(title, headline, meaning, Actions(tuple(_renewals(tx, group, member, speech))))


def _renewals(tx: Transaction, group: rules.Group, member: Member, speech: Speech) -> list[Button]:
    held = list_roles(tx, group, member)
    buttons = [speech.button("Show the mandate", "mandate", group.slug)]
    if held - {rules.Role.FOCAL_POINT}:
        buttons.insert(0, speech.button("Draft a new version", "amend", group.slug, style=Style.PRIMARY))
    if "secretary" in held:
        buttons += [
            speech.button("Extend it", "group", group.slug, "extend"),
            speech.button("Complete it", "group", group.slug, "complete"),
        ]
    return buttons


def render_review_request(tx: Transaction, prompt: Prompt, _: Member, speech: Speech) -> Card | None:
    group = tx.groups.get(prompt.subject_id)
    due = find_group_life(tx, group).unreviewed_since(tx.now)
    if due is None:
        return None
    title = speech.words("A review is due: {group}", group=group)
    headline = speech.text(
        "The review is late, since {at}. What is done, what is left, is the mandate still right?", at=due
    )
    start = speech.button("Start the review", "review", group.slug, style=Style.PRIMARY)
    show = speech.button("Show the mandate", "mandate", group.slug)
    return speech.card(title, headline, Actions((start, show)))


def render_vacancy(tx: Transaction, prompt: Prompt, _: Member, speech: Speech) -> Card | None:
    group = tx.groups.get(prompt.subject_id)
    vacant = list_vacant_roles(tx, group)
    if not vacant:
        return None
    title = speech.words("A role is vacant: {group}", group=group)
    named = {
        rules.Role.LEAD: speech.words("Name a lead"),
        rules.Role.FOCAL_POINT: speech.words("Name a focal point"),
    }
    missing = [speech.text("It has no {role}.", role=speech.name("role", role.value)) for role in vacant]
    buttons = (Button(named[role], "role", (group.slug, "as", role.value)) for role in vacant)
    show = speech.button("Show the group", "show", group.slug)
    return speech.card(title, *missing, Actions((*buttons, show)))


def render_unrepresented(tx: Transaction, prompt: Prompt, member: Member, speech: Speech) -> Card | None:
    group = tx.groups.get(prompt.subject_id)
    called = group.name_in(speech.language)
    organisation = tx.organisations.get(read_unit_id(prompt.unit))
    if organisation.id in rules.represented_organisations(tx.memberships.of_group(group.id)):
        return None
    lapsed = [m for m in list_last_representatives(tx, group) if m.organisation_id == organisation.id]
    names = {"organisation": organisation.name, "group": called}
    buttons = [speech.button("Show {group}", "show", group.slug, group=called)]
    if member.organisation_id == organisation.id:
        buttons.insert(0, speech.button("Represent it", "join", group.slug, style=Style.PRIMARY))
    until = next((lapse.unrepresented_until for lapse in lapsed if lapse.unrepresented_until), None)
    if until is None:
        title = speech.words("{organisation} is out of {group}: nobody represented it for 4 weeks.", **names)
        return speech.card(title, *buttons)
    title = speech.words("Nobody represents {organisation} in {group}", **names)
    return speech.card(title, speech.text("It leaves the group {at}.", at=until), *buttons)


MOST_VOTES = 5
FRESH = timedelta(weeks=4)
"""Somebody is new in a role for this long. After that, the sheet is only sent on request."""
LEADS = ("update", "report", "motion", "open", "output", "role", "follow", "votes")
READS = ("show", "updates", "votes", "update")
"""Useful commands for leads, and for others."""


def render_handover(tx: Transaction, prompt: Prompt, member: Member, speech: Speech) -> Card | None:
    """Tells somebody their new role, with the sheet behind a button; None if they no longer have it."""
    own = tx.groups.get(prompt.subject_id)
    roles = _list_roles_in_charge(tx, own, member, speech)
    if tx.now > prompt.deadline + FRESH or not roles:
        return None
    return offer_sheet(own.name_in(speech.language), own.slug, roles, speech)


def offer_sheet(called: str, name: str, roles: Iterable[Text], speech: Speech) -> Card:
    """What somebody is now, and a button for the hand-over sheet of `name`."""
    return speech.card(
        speech.words("To start with: {name}", name=called),
        *roles,
        speech.button("Hand-over sheet", "handover", name, style=Style.PRIMARY),
        speech.button("My to-do list", "home"),
    )


def vote_line(vote: Vote, state: Spans, speech: Speech) -> Text:
    return speech.paragraph(*questions.say_numbered_question(vote, speech), " — ", *state)


def more_votes_line(count: int, speech: Speech) -> list[Text]:
    if count <= MOST_VOTES:
        return []
    return [speech.count_text("{count} more vote.", "{count} more votes.", count - MOST_VOTES, Style.MUTED)]


def handover_card(tx: Transaction, group: rules.Group, reader: Member, speech: Speech, url: str) -> Card:
    """The sheet of a group. Only those who lead see drafts."""
    roles = _roles(tx, group, reader)
    return speech.card(
        speech.words("To start with: {name}", name=group),
        *_list_roles_in_charge(tx, group, reader, speech),
        *overview_cards.render_mandate(tx, group, speech, url),
        speech.text("People", Style.HEADING),
        *overview_cards.render_people(tx, group, speech),
        _whom_to_ask(tx, group, reader, speech),
        speech.text("Votes", Style.HEADING),
        *_group_votes(tx, group, reader, speech, url, leads=bool(roles & rules.LEADING)),
        *overview_cards.render_outputs(tx, group, speech, url),
        *_updates(tx, group, speech),
        first_commands(LEADS if roles & rules.LEADING else READS, speech),
        speech.button("Show {group}", "show", group.slug, group=group),
    )


def _list_roles_in_charge(tx: Transaction, group: rules.Group, member: Member, speech: Speech) -> list[Text]:
    return [
        speech.text(
            "You are {role} of {group}.",
            Style.NOTICE,
            role=speech.name("role", role.value),
            group=Strong(group.name_in(speech.language)),
        )
        for role in sorted(_roles(tx, group, member) & rules.IN_CHARGE)
    ]


def _roles(tx: Transaction, group: rules.Group, member: Member) -> set[rules.Role]:
    return {m.role for m in tx.memberships.of_member(member.id) if m.group_id == group.id}


def _whom_to_ask(tx: Transaction, group: rules.Group, reader: Member, speech: Speech) -> Text:
    names = [person.name for person in list_people_in_charge(tx, group) if person.id != reader.id]
    return speech.text("Whom to ask: {names}.", names=", ".join(names) or "—")


def _group_votes(
    tx: Transaction, group: rules.Group, reader: Member, speech: Speech, url: str, *, leads: bool
) -> list[Element]:
    states = (VoteState.OPEN, VoteState.SCHEDULED, *((VoteState.DRAFT,) if leads else ()))
    listed = [v for v in tx.votes.list_in_state(states=states) if v.group_id == group.id]
    votes = [v for v in listed if v.mover_id == reader.id or not is_private(tx, v)]
    if not votes:
        return [speech.text("No vote is open.")]
    lines: list[Element] = []
    for vote in votes[:MOST_VOTES]:
        lines += [
            vote_line(vote, _state(vote, speech), speech),
            *endorsements.render_subject(tx, vote, speech, url),
        ]
    return [*lines, *more_votes_line(len(votes), speech)]


def _state(vote: Vote, speech: Speech) -> Spans:
    if vote.state is VoteState.OPEN:
        return speech.say("closes {at}", at=vote.closes_at)
    if vote.state is VoteState.SCHEDULED and vote.opens_at:
        return speech.say("opens {at}", at=vote.opens_at)
    return speech.say("a draft")


def _updates(tx: Transaction, group: rules.Group, speech: Speech) -> list[Element]:
    meeting = tx.meetings.next()
    lines = updates.render_latest(tx, group, speech) or [speech.text("No updates yet.")]
    if meeting is None or group not in list_groups_without_report(tx, meeting):
        return lines
    return [
        *lines,
        speech.text(
            "{group} has no report yet for {meeting}, which begins {at}.",
            Style.NOTICE,
            group=group,
            meeting=meeting,
            at=meeting.starts_at,
        ),
        Actions((speech.button("Finish the report", "report", group.slug, style=Style.PRIMARY, form=True),)),
    ]


def first_commands(verbs: Iterable[str], speech: Speech) -> Text:
    spans: list[Span] = []
    for verb in verbs:
        spans += [", ", speech.write_command(verb)] if spans else [speech.write_command(verb)]
    return speech.text("Commands to start with: {commands}.", Style.MUTED, commands=tuple(spans))
