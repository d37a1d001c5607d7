"""The parts of the minutes, drafted from the facts. The secretariat corrects them part by part.

`minutes_sheet` puts the votes, decisions and actions under their items when the minutes are read.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from itertools import groupby
from operator import attrgetter

from bot.domain.groups.updates import Update
from bot.domain.instants import to_local
from bot.domain.meetings.actions import ActionPoint
from bot.domain.meetings.agenda import Item, Source, SourceKind
from bot.domain.meetings.decisions import Entry
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.minutes import Part
from bot.facts.agenda import list_agenda_items
from bot.facts.decisions import list_decisions
from bot.facts.meeting_day import list_agreed_actions
from bot.facts.minutes import list_minuted_elections, list_minuted_votes
from bot.facts.proceedings import Proceedings, read_proceedings
from bot.groups.cards.reports import name_state, render_text_and_links
from bot.meetings.cards import agenda
from bot.meetings.cards.decisions import render_text
from bot.meetings.cards.minutes_attendance import render_attendance, render_meeting
from bot.meetings.cards.minutes_persons import keep_person, mark_spans
from bot.meetings.cards.minutes_votes import (
    list_candidate_labels,
    list_election_votes,
    render_elections,
    render_votes,
)
from bot.phrases import Speech, marked
from bot.ports import Transaction
from bot.views import Card, Element, Spans, Strong, Style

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
"""The order of the parts in a form, and in versions that were drafted without item numbers."""
NO_ITEM = "–"


def render_minutes_part(
    tx: Transaction, meeting: Meeting, which: Part, speech: Speech, kept: Collection[str] = ()
) -> Card:
    """A part of the minutes from current data; it may be empty. People are stored by id.

    The items with the numbers in `kept` get their heading even if nothing is recorded.
    """
    render = partial(_render_agenda, kept=kept) if which is Part.AGENDA else _PARTS[which]
    return speech.card(speech.words(TITLES[which]), *render(tx, meeting, speech))


@dataclass(frozen=True, slots=True)
class MinutedItem:
    item: Item
    number: int
    """its place on the agenda"""
    reports: Sequence[Update]
    proceedings: Proceedings

    @property
    def is_empty(self) -> bool:
        held = self.proceedings
        return not (self.reports or held.discussion or held.decisions or held.votes or held.actions)


def list_minuted_items(tx: Transaction, meeting: Meeting) -> list[MinutedItem]:
    """All items of the agenda, also the empty ones, which the minutes leave out."""
    proceedings = read_proceedings(tx, meeting)
    reports = _list_minuted_reports(tx, meeting)
    return [
        MinutedItem(
            item,
            number,
            [report for report in reports if item.source == Source(SourceKind.GROUP, report.group_id)],
            proceedings[item.id],
        )
        for number, item in enumerate(list_agenda_items(tx, meeting), 1)
    ]


def number_items(tx: Transaction, meeting: Meeting) -> Mapping[int | None, str]:
    """The number of each item on the agenda, by its id."""
    return {item.id: str(number) for number, item in enumerate(list_agenda_items(tx, meeting), 1)}


def write_item_heading(tx: Transaction, minuted: MinutedItem, speech: Speech) -> str:
    return f"{minuted.number}. {agenda.name_item(tx, minuted.item, speech)}"


def _list_minuted_reports(tx: Transaction, meeting: Meeting) -> list[Update]:
    """The groups' reports. Minutes print no update, not even in place of a missing report."""
    return [report for report in tx.updates.list_reports(meeting.id) if report.is_report]


def _render_agenda(tx: Transaction, meeting: Meeting, speech: Speech, kept: Collection[str]) -> list[Element]:
    body: list[Element] = []
    for minuted in list_minuted_items(tx, meeting):
        is_bare = minuted.is_empty or _has_only_unprinted_votes(tx, meeting, minuted)
        if is_bare and str(minuted.number) not in kept:
            continue
        heading = _keep_heading(tx, minuted.item, write_item_heading(tx, minuted, speech), speech)
        body += _render_reports(tx, heading, minuted.reports, speech)
        if minuted.reports and minuted.proceedings.discussion:
            body.append(speech.paragraph(Strong(speech.words("Discussion."))))
        body += [render_text(point, speech) for point in minuted.proceedings.discussion]
    return [*body, *_render_other_notes(tx, meeting, speech)]


def _has_only_unprinted_votes(tx: Transaction, meeting: Meeting, minuted: MinutedItem) -> bool:
    """An election is printed once, under its first vote. A vote about these minutes is not printed."""
    held = minuted.proceedings
    if minuted.reports or held.discussion or held.decisions or held.actions:
        return False
    printed = {vote.id for vote in list_minuted_votes(tx, meeting)}
    for election in list_minuted_elections(tx, meeting):
        printed -= {vote.id for vote in list_election_votes(tx, meeting, election)[1:]}
    return printed.isdisjoint(vote.id for vote in held.votes)


def _keep_heading(tx: Transaction, item: Item, heading: str, speech: Speech) -> Spans:
    """The question of an election can name a candidate, who must be stored by id."""
    is_vote = item.source is not None and item.source.kind is SourceKind.VOTE
    election = tx.elections.of_vote(item.source.id) if item.source and is_vote else None
    return mark_spans((heading,), list_candidate_labels(tx, election, speech)) if election else (heading,)


def _render_other_notes(tx: Transaction, meeting: Meeting, speech: Speech) -> Iterator[Element]:
    """The notes whose item is not on the agenda."""
    notes: dict[int | None, list[Entry]] = {}
    for point in read_proceedings(tx, meeting)[None].discussion:
        notes.setdefault(point.item_id, []).append(point)
    items: Mapping[int | None, Item] = {item.id: item for item in tx.agenda.of_meeting(meeting.id)}
    for item_id, points in notes.items():
        if item := items.get(item_id):
            heading = _keep_heading(tx, item, agenda.name_item(tx, item, speech), speech)
        else:
            heading = speech.say("Other notes")
        yield speech.paragraph(*heading, style=Style.SUBHEADING)
        yield from (render_text(point, speech) for point in points)


def _render_other_reports(tx: Transaction, meeting: Meeting, speech: Speech) -> list[Element]:
    """The reports that have no item on the agenda."""
    on_agenda = {report.id for minuted in list_minuted_items(tx, meeting) for report in minuted.reports}
    others = (report for report in _list_minuted_reports(tx, meeting) if report.id not in on_agenda)
    body: list[Element] = []
    for group_id, reports in groupby(sorted(others, key=attrgetter("group_id")), attrgetter("group_id")):
        name = tx.groups.get(group_id).name_in(speech.language)
        body += _render_reports(tx, (name,), [*reports], speech)
    return body


def _render_reports(
    tx: Transaction, heading: Spans, reports: Sequence[Update], speech: Speech
) -> Iterator[Element]:
    """A heading that ends with the group's state, and the reports below it."""
    states = (report.state for report in reports if report.withdrawn_at is None)
    remark = next((name_state(state, speech) for state in states if state), "")
    yield speech.paragraph(*heading, *((" — ", remark) if remark else ()), style=Style.SUBHEADING)
    for report in reports:
        if report.withdrawn_at is not None:
            yield speech.text("The report was withdrawn.", Style.MUTED)
            continue
        yield from render_text_and_links(report, speech)
        who = keep_person(tx, report.member_id, report.author_organisation_id, speech)
        yield speech.text("Reported by {who}", Style.MUTED, who=who)


def _render_decisions(tx: Transaction, meeting: Meeting, speech: Speech) -> list[Element]:
    """Each decision begins with its reference, by which the sheet finds its item."""
    entries = list_decisions(tx, meeting)
    return [speech.paragraph(Strong(decision.reference), ". ", decision.text) for decision in entries]


def _render_actions(tx: Transaction, meeting: Meeting, speech: Speech) -> list[Element]:
    numbers = number_items(tx, meeting)
    rows = tuple(
        (numbers.get(action.item_id, NO_ITEM), action.text, _say_owner(tx, action, speech))
        for action in list_agreed_actions(tx, meeting)
    )
    header = (speech.words("Item"), speech.words("Action"), speech.words("Owner"))
    return [speech.table(header, rows)] if rows else []


def _say_owner(tx: Transaction, action: ActionPoint, speech: Speech) -> Spans:
    who = keep_person(tx, action.member_id, action.organisation_id, speech)
    day = to_local(action.due_at, tx.people.member(action.giver_id).zone).date()
    return speech.say("{who}, by {day}", who=who, day=day)


_PARTS: Mapping[Part, Callable[[Transaction, Meeting, Speech], list[Element]]] = {
    Part.MEETING: render_meeting,
    Part.ATTENDANCE: render_attendance,
    Part.UPDATES: _render_other_reports,
    Part.DECISIONS: _render_decisions,
    Part.VOTES: render_votes,
    Part.ELECTIONS: render_elections,
    Part.ACTIONS: _render_actions,
}
