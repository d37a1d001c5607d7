"""The parts of the minutes, drafted from the facts and from the secretariat's texts.

`sheet` puts the votes, decisions and actions under their items when the minutes are read.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import groupby
from operator import attrgetter

from bot.domain.groups.updates import Update
from bot.domain.instants import to_local
from bot.domain.meetings.actions import ActionPoint
from bot.domain.meetings.agenda import Item, Source, SourceKind
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.minutes import MinutesPart
from bot.facts.agenda import list_agenda_items
from bot.facts.decisions import list_decisions
from bot.facts.minutes import list_minuted_elections, list_minuted_votes
from bot.facts.proceedings import Proceedings, read_proceedings
from bot.groups.cards.reports import name_report_state, render_text_and_links
from bot.minutes.cards.attendance import render_attendance
from bot.minutes.cards.elections import list_candidate_labels, list_election_votes, render_elections
from bot.minutes.cards.head import render_meeting
from bot.minutes.cards.item_names import name_item
from bot.minutes.cards.persons import keep_person, mark_spans
from bot.minutes.cards.votes import name_topic, render_votes, write_question
from bot.minutes.texts import Original, Texts
from bot.phrases import Localizer, minutes_noop
from bot.ports import Transaction
from bot.views import Card, Element, Spans, Strong, Style, Text

TITLES = {
    MinutesPart.MEETING: minutes_noop("The meeting"),
    MinutesPart.ATTENDANCE: minutes_noop("Attendance"),
    MinutesPart.AGENDA: minutes_noop("Agenda and discussion"),
    MinutesPart.UPDATES: minutes_noop("More from the groups"),
    MinutesPart.DECISIONS: minutes_noop("Decisions of the room"),
    MinutesPart.VOTES: minutes_noop("Votes"),
    MinutesPart.ELECTIONS: minutes_noop("Elections"),
    MinutesPart.ACTIONS: minutes_noop("Actions"),
}
ORDER = (
    MinutesPart.AGENDA,
    MinutesPart.UPDATES,
    MinutesPart.DECISIONS,
    MinutesPart.ACTIONS,
    MinutesPart.VOTES,
    MinutesPart.ELECTIONS,
    MinutesPart.ATTENDANCE,
    MinutesPart.MEETING,
)
"""The order of the parts in a form, and in versions that were drafted without item numbers."""
NO_ITEM = "–"


def render_minutes_part(
    tx: Transaction, meeting: Meeting, which: MinutesPart, texts: Texts, l10n: Localizer
) -> Card:
    """A part of the minutes from current data; it may be empty. People are stored by id."""
    l10n = l10n.minutes
    body = _WORDED[which](tx, meeting, texts, l10n) if which in _WORDED else _FIXED[which](tx, meeting, l10n)
    return l10n.card(l10n.minutes.words(TITLES[which]), *body)


def render_remark(l10n: Localizer) -> Text:
    return l10n.minutes.text(
        "You read the original here, because it has no up-to-date translation.", Style.MUTED
    )


@dataclass(frozen=True, slots=True)
class MinutedItem:
    item: Item
    number: int
    """its place on the agenda; 0 if it was taken off"""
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


def list_dropped_items(tx: Transaction, meeting: Meeting) -> list[MinutedItem]:
    """The items that have notes and are no longer on the agenda."""
    notes = read_proceedings(tx, meeting)[None].discussion
    return [
        MinutedItem(item, 0, (), Proceedings(own, (), (), ()))
        for item in tx.agenda.of_meeting(meeting.id)
        if (own := [entry for entry in notes if entry.item_id == item.id])
    ]


def list_other_reports(tx: Transaction, meeting: Meeting) -> list[Update]:
    """The reports that have no item on the agenda, by group."""
    on_agenda = {report.id for minuted in list_minuted_items(tx, meeting) for report in minuted.reports}
    others = (report for report in _list_minuted_reports(tx, meeting) if report.id not in on_agenda)
    return sorted(others, key=attrgetter("group_id"))


def number_items(tx: Transaction, meeting: Meeting) -> Mapping[int | None, str]:
    """The number of each item on the agenda, by its id."""
    return {item.id: str(number) for number, item in enumerate(list_agenda_items(tx, meeting), 1)}


def find_item_title(tx: Transaction, minuted: MinutedItem, l10n: Localizer) -> Original:
    l10n = l10n.minutes
    title = name_item(tx, minuted.item, l10n)
    topics = {write_question(vote, l10n): name_topic(tx, vote, l10n) for vote in minuted.proceedings.votes}
    return Texts(tx, minuted.item.meeting_id).find_title(minuted.item, topics.get(title, title))


def write_item_heading(tx: Transaction, minuted: MinutedItem, l10n: Localizer) -> str:
    title = Texts(tx, minuted.item.meeting_id).read(find_item_title(tx, minuted, l10n), l10n.language)
    return f"{minuted.number}. {title}" if minuted.number else title


def _list_minuted_reports(tx: Transaction, meeting: Meeting) -> list[Update]:
    """The groups' reports. Minutes print no update, not even in place of a missing report."""
    return [report for report in tx.updates.list_reports(meeting.id) if report.is_report]


def _render_agenda(tx: Transaction, meeting: Meeting, texts: Texts, l10n: Localizer) -> Iterator[Element]:
    for minuted in (*list_minuted_items(tx, meeting), *list_dropped_items(tx, meeting)):
        if _is_printed(tx, meeting, minuted):
            yield from _render_item(tx, minuted, texts, l10n)


def _render_item(tx: Transaction, minuted: MinutedItem, texts: Texts, l10n: Localizer) -> Iterator[Element]:
    heading = keep_heading(tx, minuted.item, write_item_heading(tx, minuted, l10n), l10n)
    yield from _render_reports(tx, heading, minuted.reports, texts, l10n)
    discussion = texts.find_discussion(minuted.item.id, minuted.proceedings.discussion)
    if minuted.reports and discussion.text:
        yield l10n.paragraph(Strong(l10n.minutes.words("Discussion.")))
    if discussion.text:
        yield l10n.prose(texts.read(discussion, l10n.language))
    originals = (find_item_title(tx, minuted, l10n), *texts.list_report_texts(minuted.reports), discussion)
    yield from _remark_on(originals, texts, l10n)


def _remark_on(originals: Iterable[Original], texts: Texts, l10n: Localizer) -> Iterator[Text]:
    if any(texts.lacks_translation(original, l10n.language) for original in originals):
        yield render_remark(l10n)


def _is_printed(tx: Transaction, meeting: Meeting, minuted: MinutedItem) -> bool:
    """An election is printed once, under its first vote or else its item. A vote on these minutes is not."""
    held = minuted.proceedings
    if minuted.reports or held.discussion or held.decisions or held.actions:
        return True
    printed = {vote.id for vote in list_minuted_votes(tx, meeting)}
    for election in list_minuted_elections(tx, meeting):
        votes = list_election_votes(tx, meeting, election)
        if not votes and election.item_id == minuted.item.id:
            return True
        printed -= {vote.id for vote in votes[1:]}
    return any(vote.id in printed for vote in held.votes)


def keep_heading(tx: Transaction, item: Item, heading: str, l10n: Localizer) -> Spans:
    """The question of an election can name a candidate, who must be stored by id."""
    is_vote = item.source is not None and item.source.kind is SourceKind.VOTE
    election = tx.elections.of_vote(item.source.id) if item.source and is_vote else None
    return mark_spans((heading,), list_candidate_labels(tx, election, l10n)) if election else (heading,)


def _render_other_reports(
    tx: Transaction, meeting: Meeting, texts: Texts, l10n: Localizer
) -> Iterator[Element]:
    for group_id, (*reports,) in groupby(list_other_reports(tx, meeting), attrgetter("group_id")):
        name = tx.groups.get(group_id).name_in(l10n.language)
        yield from _render_reports(tx, (name,), reports, texts, l10n)
        yield from _remark_on(texts.list_report_texts(reports), texts, l10n)


def _render_reports(
    tx: Transaction, heading: Spans, reports: Sequence[Update], texts: Texts, l10n: Localizer
) -> Iterator[Element]:
    """A heading that ends with the group's state, and the reports below it."""
    states = (report.state for report in reports if report.withdrawn_at is None)
    remark = next((name_report_state(state, l10n) for state in states if state), "")
    yield l10n.paragraph(*heading, *((" — ", remark) if remark else ()), style=Style.SUBHEADING)
    for report in reports:
        if report.withdrawn_at is not None:
            yield l10n.minutes.text("The report was withdrawn.", Style.MUTED)
            continue
        yield from render_text_and_links(_reword_report(report, texts, l10n), l10n)
        who = keep_person(tx, report.member_id, report.author_organisation_id, l10n, report.meeting_id)
        yield l10n.minutes.text("Reported by {who}", Style.MUTED, who=who)


def _reword_report(report: Update, texts: Texts, l10n: Localizer) -> Update:
    """The report as minuted. A reworded text includes the links."""
    original = texts.find_report(report)
    text = texts.read(original, l10n.language)
    minuted = replace(report, request=texts.read(texts.find_request(report), l10n.language))
    return minuted if text == original.recorded else replace(minuted, text=text, markdown_from=1, links=())


def _write_outcome(original: Original, texts: Texts, l10n: Localizer) -> str:
    """A decision or an action has its own remark, because it also appears in a list."""
    text = texts.read(original, l10n.language)
    is_missing = texts.lacks_translation(original, l10n.language)
    return l10n.minutes.words("{text} (not translated)", text=text) if is_missing else text


def _render_decisions(tx: Transaction, meeting: Meeting, texts: Texts, l10n: Localizer) -> Iterator[Element]:
    """Each decision begins with its reference, by which the sheet finds its item."""
    for decision in list_decisions(tx, meeting):
        text = _write_outcome(texts.find_decision(decision), texts, l10n)
        yield l10n.paragraph(Strong(decision.reference), ". ", text)


def _render_actions(tx: Transaction, meeting: Meeting, texts: Texts, l10n: Localizer) -> list[Element]:
    numbers = number_items(tx, meeting)
    rows = tuple(
        (
            numbers.get(action.item_id, NO_ITEM),
            _write_outcome(texts.find_action(action), texts, l10n),
            _say_owner(tx, action, l10n),
        )
        for action in tx.days.list_actions(meeting.id)
    )
    header = (l10n.minutes.words("Item"), l10n.minutes.words("Action"), l10n.minutes.words("Owner"))
    return [l10n.table(header, rows)] if rows else []


def _say_owner(tx: Transaction, action: ActionPoint, l10n: Localizer) -> Spans:
    who = keep_person(tx, action.member_id, action.organisation_id, l10n, action.meeting_id)
    day = to_local(action.due_at, tx.people.member(action.giver_id).zone).date()
    return l10n.minutes.say("{who}, by {day}", who=who, day=day)


_WORDED: Mapping[MinutesPart, Callable[[Transaction, Meeting, Texts, Localizer], Iterable[Element]]] = {
    MinutesPart.AGENDA: _render_agenda,
    MinutesPart.UPDATES: _render_other_reports,
    MinutesPart.DECISIONS: _render_decisions,
    MinutesPart.ACTIONS: _render_actions,
}
_FIXED: Mapping[MinutesPart, Callable[[Transaction, Meeting, Localizer], Iterable[Element]]] = {
    MinutesPart.MEETING: render_meeting,
    MinutesPart.ATTENDANCE: render_attendance,
    MinutesPart.VOTES: render_votes,
    MinutesPart.ELECTIONS: render_elections,
}
