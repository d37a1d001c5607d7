"""The parts of the minutes, drafted from the facts: agenda, reports, votes, attendance and actions."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import groupby
from operator import attrgetter

from bot.domain.community import choose_name
from bot.domain.elections.elections import Election
from bot.domain.groups.updates import Update
from bot.domain.meetings import attendance
from bot.domain.meetings.agenda import Item, Source, SourceKind
from bot.domain.meetings.attendance import Presence
from bot.domain.meetings.decisions import Entry
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.minutes import Part
from bot.domain.votes.votes import COUNTED_STATES, Vote, VoteState
from bot.elections.cards import elections
from bot.facts import elections as election_facts
from bot.facts.agenda import list_agenda_items
from bot.facts.decisions import list_decisions, list_discussion
from bot.facts.elections import name_seat
from bot.facts.hall import find_minuted_presences
from bot.facts.minutes import list_minuted_elections, list_minuted_votes
from bot.groups.cards.reports import name_state, render_text_and_links
from bot.meetings.cards import agenda, decisions
from bot.meetings.cards.decisions import render_text
from bot.meetings.cards.minutes_persons import keep_for_members, keep_person, keep_voters, mark_persons
from bot.phrases import Cell, Speech, marked
from bot.ports import Transaction
from bot.views import Card, Element, Person, Strong, Style, Table, Text, join_facts
from bot.votes.cards import endorsements, questions, result_sheet, votes
from bot.votes.cards.questions import name_vote

TITLES = {
    Part.MEETING: marked("The meeting"),
    Part.ATTENDANCE: marked("Attendance"),
    Part.AGENDA: marked("Agenda and discussion"),
    Part.UPDATES: marked("More from the groups"),
    Part.DECISIONS: marked("Decisions of the room"),
    Part.VOTES: marked("Votes"),
    Part.ELECTIONS: marked("Elections"),
    Part.ACTIONS: marked("Actions"),
}
ORDER = (
    Part.AGENDA, Part.UPDATES, Part.DECISIONS, Part.ACTIONS, Part.VOTES, Part.ELECTIONS, Part.ATTENDANCE,
    Part.MEETING,
)  # fmt: skip
"""The order of the parts, below what was decided."""


def render_minutes_part(tx: Transaction, meeting: Meeting, which: Part, speech: Speech) -> Card:
    """A part of the minutes from current data; it may be empty. People are stored by id."""
    return speech.card(speech.words(TITLES[which]), *_PARTS[which](tx, meeting, speech))


def _render_votes(tx: Transaction, meeting: Meeting, speech: Speech) -> list[Element]:
    """The votes of a meeting that are no elections, as on their result sheets."""
    return [
        element
        for vote in list_minuted_votes(tx, meeting)
        if tx.elections.of_vote(vote.id) is None
        for element in _render_vote(tx, vote, speech, Style.SUBHEADING)
    ]


def _render_vote(tx: Transaction, vote: Vote, speech: Speech, style: Style = Style.NORMAL) -> list[Element]:
    title = speech.paragraph(Strong(name_vote(vote, speech)), style=style)
    if vote.state is VoteState.OPEN:
        question = speech.paragraph(*questions.say_question(vote.rule, speech))
        return [title, question, speech.text("It is open until {at}.", at=vote.closes_at)]
    count = result_sheet.render_arithmetic(tx, vote, speech) if vote.state in COUNTED_STATES else []
    return [
        title,
        *keep_voters(votes.render_vote(tx, vote, speech, "").body, speech),
        *map(_flatten_heading, count),
    ]


def _flatten_heading(element: Element) -> Element:
    """Turns headings into normal text, because they would look like parts of the minutes."""
    if not isinstance(element, Text) or element.style is not Style.HEADING:
        return element
    return Text(tuple(Strong(s) if isinstance(s, str) else s for s in element.spans), element.language)


def _render_elections(tx: Transaction, meeting: Meeting, speech: Speech) -> list[Element]:
    votes_held = [(vote, tx.elections.of_vote(vote.id)) for vote in list_minuted_votes(tx, meeting)]
    body: list[Element] = []
    for election in list_minuted_elections(tx, meeting):
        body.append(speech.paragraph(elections.name_election(tx, election, speech), style=Style.SUBHEADING))
        body.append(_render_seats(tx, election, speech))
        counted = (vote for vote, of in votes_held if of and of.id == election.id)
        sheets = [element for vote in counted for element in _render_vote(tx, vote, speech)]
        body += mark_persons(sheets, _list_labels(tx, election, speech))
    return body


def _render_seats(tx: Transaction, election: Election, speech: Speech) -> Table:
    holders = {c.seat: c for c in tx.elections.candidates(election.id) if c.seat}
    rows: list[tuple[Cell, ...]] = []
    for slug in election.seats:
        holder = holders.get(slug)
        person = (
            keep_person(tx, holder.member_id, holder.organisation_id, speech)
            if holder
            else speech.words("not filled")
        )
        rows.append((name_seat(tx, slug, speech), person))
    return speech.table((speech.words("Seat"), speech.words("Elected")), rows)


def _list_labels(tx: Transaction, election: Election, speech: Speech) -> dict[str, Person]:
    """The names of the candidates, now and as options in the votes."""
    labels: dict[str, Person] = {}
    votes_held = [tx.votes.get(held.vote_id) for held in tx.elections.votes(election.id)]
    for candidate in tx.elections.candidates(election.id):
        who = keep_person(tx, candidate.member_id, candidate.organisation_id, speech)
        labels[election_facts.name_candidate(tx, candidate)] = who
        for vote in filter(None, votes_held):
            options = (option for option in vote.rule.options if option.key == candidate.key)
            labels |= {text: who for option in options for _, text in option.names}
    return labels


def _render_meeting(tx: Transaction, meeting: Meeting, speech: Speech) -> list[Element]:
    sites = ", ".join(f"{site.name} ({site.zone})" for site in tx.sites.of_meeting(meeting.id))
    begins = speech.words("Begins")
    ends = speech.words("Ends")
    pairs: list[tuple[str, Cell]] = [(begins, meeting.starts_at), (ends, meeting.ends_at)]
    if sites:
        pairs.append((speech.words("Sites"), sites))
    facts = speech.fields(pairs)
    sessions = tx.sessions.of_meeting(meeting.id)
    if len(sessions) < 2:
        return [facts]
    rows = tuple(
        (session.sitting.title or str(number), session.starts_at, session.ends_at)
        for number, session in enumerate(sessions, 1)
    )
    return [facts, speech.table((speech.words("Session"), begins, ends), rows)]


_PRESENT = {
    Presence.IN: marked("in the room"),
    Presence.ONLINE: marked("online"),
    Presence.ABSENT: marked("absent"),
    None: marked("not called"),
}


def _render_attendance(tx: Transaction, meeting: Meeting, speech: Speech) -> list[Element]:
    marks = tx.attendance.of_meeting(meeting.id)
    presences = find_minuted_presences(tx, meeting)
    if not presences:
        return []
    counts: list[tuple[str, Cell]] = [
        (speech.words(_PRESENT[how]).capitalize(), str(list(presences.values()).count(how)))
        for how in _PRESENT
        if how in (Presence.IN, Presence.ONLINE) or how in presences.values()
    ]
    if people := attendance.list_people_present(marks):
        counts.append((speech.words("People who checked in"), str(len(people))))
    render_list = _render_people if tx.community.is_of_people else _render_organisations
    body: list[Element] = [speech.fields(counts), render_list(tx, presences, speech)]
    if not marks:
        body.insert(0, speech.text("Nobody was marked as present. This is how organisations had signed up."))
    return body


def _render_people(tx: Transaction, presences: Mapping[int, Presence | None], speech: Speech) -> Table:
    names = {how: speech.words(_PRESENT[how]) for how in _PRESENT}
    members = sorted(map(tx.organisations.get, presences), key=lambda o: (o.name.casefold(), o.id))
    rows = (
        (keep_for_members(o.person_id) if o.person_id else o.name, names[presences[o.id]]) for o in members
    )
    return speech.table((speech.words("Person"), speech.words("Attendance")), rows)


def _render_organisations(tx: Transaction, presences: Mapping[int, Presence | None], speech: Speech) -> Table:
    classes = {kind.slug: choose_name(kind.names, speech.language) for kind in tx.community.kinds}
    names = {how: speech.words(_PRESENT[how]) for how in _PRESENT}
    organisations = sorted(map(tx.organisations.get, presences), key=lambda o: (o.name.casefold(), o.id))
    rows = ((o.name, classes.get(o.kind, o.kind), names[presences[o.id]]) for o in organisations)
    header = (speech.words("Organisation"), speech.words("Class"), speech.words("Attendance"))
    return speech.table(header, rows)


@dataclass(frozen=True, slots=True)
class MinutedItem:
    item: Item
    heading: str
    reports: Sequence[Update]
    discussion: Sequence[Entry]


def list_minuted_items(tx: Transaction, meeting: Meeting, speech: Speech) -> list[MinutedItem]:
    points = list_discussion(tx, meeting)
    items = [item for item in list_agenda_items(tx, meeting) if _is_minuted(tx, item, points)]
    reports = _list_minuted_reports(tx, meeting)
    return [
        MinutedItem(
            item,
            f"{place}. {agenda.name_item(tx, item, speech)}",
            [report for report in reports if item.source == Source(SourceKind.GROUP, report.group_id)],
            [point for point in points if point.item_id == item.id],
        )
        for place, item in enumerate(items, 1)
    ]


def _list_minuted_reports(tx: Transaction, meeting: Meeting) -> list[Update]:
    """The groups' reports. Minutes print no update, not even in place of a missing report."""
    return [report for report in tx.updates.list_reports(meeting.id) if report.is_report]


def _is_minuted(tx: Transaction, item: Item, points: Sequence[Entry]) -> bool:
    """Whether an item belongs in the minutes. A draft that was neither opened nor discussed does not."""
    vote = tx.votes.get(item.source.id) if item.source and item.source.kind is SourceKind.VOTE else None
    return (
        vote is None or vote.state is not VoteState.DRAFT or any(point.item_id == item.id for point in points)
    )


def _render_agenda(tx: Transaction, meeting: Meeting, speech: Speech) -> list[Element]:
    body: list[Element] = []
    for minuted in list_minuted_items(tx, meeting, speech):
        purpose = speech.words("for {purpose}", purpose=speech.name("item kind", minuted.item.kind.value))
        body += _render_reports(tx, minuted.heading, purpose, minuted.reports, speech)
        body += [render_text(point, speech) for point in minuted.discussion]
    return body


def _render_other_reports(tx: Transaction, meeting: Meeting, speech: Speech) -> list[Element]:
    """The reports that have no item on the agenda."""
    on_agenda = {
        report.id for minuted in list_minuted_items(tx, meeting, speech) for report in minuted.reports
    }
    others = (report for report in _list_minuted_reports(tx, meeting) if report.id not in on_agenda)
    body: list[Element] = []
    for group_id, reports in groupby(sorted(others, key=attrgetter("group_id")), attrgetter("group_id")):
        body += _render_reports(tx, tx.groups.get(group_id).name_in(speech.language), "", [*reports], speech)
    return body


def _render_reports(
    tx: Transaction, heading: str, purpose: str, reports: Sequence[Update], speech: Speech
) -> Iterator[Element]:
    """A heading that ends with the group's state, or with the item's purpose, and the reports below it."""
    states = (report.state for report in reports if report.withdrawn_at is None)
    remark = next((name_state(state, speech) for state in states if state), purpose)
    yield speech.paragraph(heading, *((" — ", remark) if remark else ()), style=Style.SUBHEADING)
    for report in reports:
        if report.withdrawn_at is not None:
            yield speech.text("The report was withdrawn.", Style.MUTED)
            continue
        yield from render_text_and_links(report, speech)
        who = keep_person(tx, report.member_id, report.author_organisation_id, speech)
        signed = speech.say("{who}, {at}", who=who, at=report.posted_at)
        yield speech.paragraph(*join_facts(signed, endorsements.say_shared(tx, speech)), style=Style.MUTED)


def _render_decisions(tx: Transaction, meeting: Meeting, speech: Speech) -> list[Element]:
    entries = list_decisions(tx, meeting)
    paragraphs = [speech.paragraph(Strong(decision.reference), ". ", decision.text) for decision in entries]
    return [*paragraphs, decisions.render_worth(speech)] if entries else []


def _render_actions(tx: Transaction, meeting: Meeting, speech: Speech) -> list[Element]:
    rows = tuple(
        (
            str(action.id),
            action.text,
            keep_person(tx, action.member_id, action.organisation_id, speech),
            action.due_at,
        )
        for action in tx.actions.of_meeting(meeting.id)
    )
    header = (speech.words("No."), speech.words("Action"), speech.words("Owner"), speech.words("Due"))
    return [speech.table(header, rows)] if rows else []


_PARTS: Mapping[Part, Callable[[Transaction, Meeting, Speech], list[Element]]] = {
    Part.MEETING: _render_meeting,
    Part.ATTENDANCE: _render_attendance,
    Part.AGENDA: _render_agenda,
    Part.UPDATES: _render_other_reports,
    Part.DECISIONS: _render_decisions,
    Part.VOTES: _render_votes,
    Part.ELECTIONS: _render_elections,
    Part.ACTIONS: _render_actions,
}
