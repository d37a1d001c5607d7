"""The whole briefing of a meeting, in the parts that its page and its files both show."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from bot.domain.backgrounds import Background, BackgroundSubject, Paper
from bot.domain.community import choose_name
from bot.domain.elections.elections import Election
from bot.domain.groups.groups import Group
from bot.domain.groups.reports import TROUBLED_STATES, choose_printed_updates
from bot.domain.groups.updates import ReportState, Update, UpdateKind
from bot.domain.instants import to_local
from bot.domain.keys import Key
from bot.domain.meetings.agenda import Item, ItemState, SourceKind
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.routine import Routine
from bot.domain.profiles import Kind
from bot.domain.votes.endorsements import EndorsementSubject, SubjectKind
from bot.domain.votes.votes import COUNTED_STATES, Vote, VoteState
from bot.elections.cards.elections import describe_nomination_deadline
from bot.facts import briefing as facts
from bot.facts.agenda import build_timetable, read_background
from bot.facts.briefing import list_announced_votes, list_nominating_elections
from bot.facts.people import name_in_document
from bot.facts.reports import (
    collect_group_activity,
    list_attached_updates,
    list_groups_without_report,
    list_reports,
)
from bot.facts.routine import is_step_automatic
from bot.groups.cards.reports import describe_facts, name_report_state, render_attached_updates
from bot.meetings.cards.sessions import say_clock
from bot.meetings.cards.whereabouts import name_place
from bot.minutes.cards.item_names import name_item
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Card, Element, Link, Spans, Strong, Style, Text, join_sentences, plain
from bot.votes.cards import endorsements
from bot.votes.cards.backgrounds import render_background
from bot.votes.cards.ballots import name_option
from bot.votes.cards.questions import describe_question, name_question, name_vote
from bot.votes.cards.results import describe_outcome
from bot.votes.cards.version_files import find_reading_url

WORDS_A_MINUTE = 200
MOST_NAMED = 3
"""Votes and groups that a summary names."""


@dataclass(frozen=True, slots=True)
class Topic:
    """A vote, a report or an agenda item."""

    anchor: str
    title: str
    path: str = ""
    """the page that has all of it"""
    label: str = ""
    """its kind or state, in a word"""
    state: ReportState | None = None
    background: Background = Background()  # noqa: RUF009 - it is frozen
    request: str = ""
    notes: tuple[Element, ...] = ()
    byline: Spans = ()
    updates: Sequence[Update] = ()
    """those that are attached to a report"""


@dataclass(frozen=True, slots=True)
class Slot:
    """A line of the agenda. `anchor` is that of its topic, if there is something to read."""

    title: str
    at: datetime | None
    anchor: str
    papers: int


@dataclass(frozen=True, slots=True)
class Briefing:
    words: Background
    """from the secretariat"""
    votes: Sequence[Topic]
    reports: Sequence[Topic]
    items: Sequence[Topic]
    """other items that have a background"""
    agenda: Sequence[Slot]
    starts_at: datetime

    @property
    def topics(self) -> tuple[Topic, ...]:
        return (*self.votes, *self.reports, *self.items)

    @property
    def minutes(self) -> int:
        """About how long it takes to read, without the papers and the updates."""
        texts = (self.words.text, *(f"{t.title} {t.background.text} {t.request}" for t in self.topics))
        return sum(len(text.split()) for text in texts) // WORDS_A_MINUTE + 1

    def list_days(self, zone: str) -> list[tuple[datetime, list[tuple[str, Slot]]]]:
        """The agenda by days, with the hour of each item. One without an hour stays with the one before."""
        days: list[tuple[datetime, list[tuple[str, Slot]]]] = []
        at = self.starts_at
        for slot in self.agenda:
            at = slot.at or at
            if not days or to_local(days[-1][0], zone).date() != to_local(at, zone).date():
                days.append((at, []))
            days[-1][1].append((f"{to_local(slot.at, zone):%H:%M}" if slot.at else "", slot))
        return days


def collect_briefing(tx: Transaction, meeting: Meeting, l10n: Localizer, url: str) -> Briefing:
    votes = [
        *(_build_vote(tx, vote, l10n, url) for vote in facts.list_visible_votes(tx, meeting)),
        *(_build_election(tx, election, l10n) for election in facts.list_nominating_elections(tx, meeting)),
    ]
    reports = list(_build_reports(tx, meeting, l10n, url))
    anchors = {topic.anchor: topic for topic in (*votes, *reports)}
    items, slots = [], []
    for item, at in build_timetable(tx, meeting):
        title = name_slot(tx, item, l10n)
        background = read_background(tx, item)
        topic = anchors.get(f"{item.source.kind}-{item.source.id}") if item.source else None
        if background and not (item.source and item.source.kind is SourceKind.VOTE):
            items.append(Topic(f"item-{item.id}", title, background=background))
            topic = topic or items[-1]
        slots.append(Slot(title, at, topic.anchor if topic else "", background.count_papers()))
    return Briefing(
        tx.backgrounds.get(BackgroundSubject.MEETING, meeting.id),
        votes,
        reports,
        items,
        slots,
        meeting.starts_at,
    )


def name_slot(tx: Transaction, item: Item, l10n: Localizer) -> str:
    title = name_item(tx, item, l10n)
    if item.source is None and item.state is ItemState.PROPOSED:
        return l10n.words("{title} (proposed for the agenda)", title=title)
    return title


def _build_vote(tx: Transaction, vote: Vote, l10n: Localizer, url: str) -> Topic:
    profile, rule = tx.community.find_profile(vote.rule.profile), vote.rule
    background, notes = tx.backgrounds.get(BackgroundSubject.VOTE, vote.id), []
    if rule.subject and (paper := _find_paper(tx, EndorsementSubject.parse(rule.subject), l10n, url)):
        background = replace(background, papers=(paper, *background.papers))
    if rule.subject:
        notes.append(endorsements.render_endorsement(tx, EndorsementSubject.parse(rule.subject), l10n, url))
        notes += endorsements.render_version_warnings(tx, vote, l10n)
    if rule.kind not in (Kind.MOTION, Kind.CONSENSUS):
        options = " · ".join(name_option(rule, option.key, l10n.language) for option in rule.options)
        notes.append(l10n.text("Options: {options}", options=options))
    return Topic(
        f"vote-{vote.id}",
        plain(describe_question(rule, l10n)),
        "" if vote.state is VoteState.DRAFT else f"/votes/{vote.id}",
        choose_name(profile.names, l10n.language) if profile else name_vote(vote, l10n),
        background=background,
        notes=tuple(notes),
        byline=_describe_stage(tx, vote, l10n),
    )


def _find_paper(tx: Transaction, subject: EndorsementSubject, l10n: Localizer, url: str) -> Paper | None:
    """Where to read what a vote would endorse."""
    title = l10n.words(
        "{title}, version {version}",
        title=endorsements.name_subject(tx, subject, l10n),
        version=subject.version,
    )
    if subject.kind is SubjectKind.MANDATE:
        return Paper(f"{url}/groups/{subject.key}", title)
    address = find_reading_url(tx, subject, url)
    return Paper(address, title) if address else None


def _describe_stage(tx: Transaction, vote: Vote, l10n: Localizer) -> Spans:
    if vote.state in COUNTED_STATES:
        return describe_outcome(tx, vote, l10n)
    if vote.opened_at:
        return l10n.say("Voting closes {at}", at=vote.closes_at)
    if vote.state is VoteState.SCHEDULED:
        return l10n.say("Voting opens {at}", at=vote.opens_at or vote.closes_at)
    if is_step_automatic(tx, Routine.OPEN, vote.id):
        return l10n.say("Voting opens when the meeting reaches this item")
    return l10n.say("The chair or the secretariat will open this vote")


def _build_election(tx: Transaction, election: Election, l10n: Localizer) -> Topic:
    return Topic(
        f"election-{election.id}",
        choose_name(election.question, l10n.language),
        label=l10n.words("Election"),
        byline=l10n.say("Nominations close {at}", at=describe_nomination_deadline(tx, election, l10n)),
    )


def _build_reports(tx: Transaction, meeting: Meeting, l10n: Localizer, url: str) -> Iterator[Topic]:
    """The reports, those of groups that need help first, and then the groups without one."""
    reported = set()
    for report in list_reports(tx, meeting):
        anchor = f"update-{report.id}" if report.group_id in reported else f"group-{report.group_id}"
        reported.add(report.group_id)
        yield replace(
            build_report(tx, report, meeting, l10n, url, anchor), updates=list_attached_updates(tx, report)
        )
    news = facts.list_meeting_updates(tx, meeting)
    for group in list_groups_without_report(tx, meeting):
        if group.id not in reported:
            posted = [update for update in news.get(group.id, ()) if update.text and not update.withdrawn_at]
            yield _build_missing(group, len(posted), l10n, url)


def build_report(
    tx: Transaction, report: Update, meeting: Meeting, l10n: Localizer, url: str, anchor: str = ""
) -> Topic:
    group = tx.groups.get(report.group_id)
    member = tx.people.member(report.member_id)
    author = name_in_document(member, l10n)
    done = (
        describe_facts(tx, collect_group_activity(tx, group, meeting), l10n, url) if report.is_report else ()
    )
    if report.kind is UpdateKind.ENTERED and member.has_name:
        author = l10n.words("Entered by {person} from the secretariat", person=author)
    label = name_report_state(report.state, l10n) if report.state else ""
    files = tx.files.list_attached(Key.UPDATE.of(report.id))
    return Topic(
        anchor,
        group.name_in(l10n.language),
        f"/updates/{report.id}",
        l10n.words("Nothing to report") if report.is_nothing_to_report else label,
        report.state,
        Background(report.markdown, tuple(map(Paper, report.links)), tuple(files)),
        report.request,
        byline=(author, *(span for line in done for span in (" · ", *line))),
    )


def _build_missing(group: Group, updates: int, l10n: Localizer, url: str) -> Topic:
    path = f"/groups/{group.slug}"
    posted = l10n.count_words(
        "{count} update from group members", "{count} updates from group members", updates
    )
    byline = (Link(posted, url + path),) if updates else ()
    return Topic(
        f"group-{group.id}", group.name_in(l10n.language), path, l10n.words("No report"), byline=byline
    )


def render_document(
    tx: Transaction, meeting: Meeting, zone: str, l10n: Localizer, url: str, *, is_file: bool = False
) -> Card:
    """The briefing as a document. It may be sent on, so it has no link to take part.

    A file has the latest updates, and links to the others. A chat has all, because it may have no pages.
    """
    briefing = collect_briefing(tx, meeting, l10n, url)
    place = name_place(tx, meeting, l10n)
    dates = l10n.say("{begins} to {ends}", begins=meeting.starts_at, ends=meeting.ends_at)
    body: list[Element] = [
        l10n.paragraph(*dates, *((" · ", place) if place else ()), style=Style.MUTED),
        *render_background(briefing.words, l10n, url),
        l10n.text("Summary", Style.HEADING),
        *summarise(tx, meeting, l10n),
        *_render_topics(l10n.words("For decision"), briefing.votes, l10n, url),
        *_render_topics(l10n.words("Group reports"), briefing.reports, l10n, url),
        *(endorsements.render_shared_note(tx, l10n) if briefing.reports else ()),
        *_render_topics(l10n.words("Background and papers"), briefing.items, l10n, url),
    ]
    for at, lines in briefing.list_days(zone):
        day = l10n.day(to_local(at, zone).date())
        body.append(l10n.paragraph(f"{l10n.words('Agenda')} · {day}", style=Style.HEADING))
        body.append(l10n.paragraph(*say_clock(zone, l10n), style=Style.MUTED))
        body += (l10n.paragraph(*((Strong(hour), " ") if hour else ()), slot.title) for hour, slot in lines)
    body += _render_updates(tx, briefing.reports, l10n, url, is_file=is_file)
    return l10n.card(l10n.words("Briefing: {meeting}", meeting=meeting), *body)


def _render_updates(
    tx: Transaction, reports: Sequence[Topic], l10n: Localizer, url: str, *, is_file: bool
) -> Iterator[Element]:
    """A document cannot fold them, so they come last."""
    reports = [report for report in reports if report.updates]
    attached = [report.updates for report in reports]
    if reports:
        yield l10n.text("Updates attached to the reports", Style.HEADING)
    for report, printed in zip(
        reports, choose_printed_updates(attached) if is_file else attached, strict=True
    ):
        yield l10n.paragraph(report.title, style=Style.SUBHEADING)
        if len(printed) < len(report.updates):
            yield l10n.text(
                "This file includes {shown} of {all} updates, newest first. {link}",
                Style.MUTED,
                shown=len(printed),
                all=len(report.updates),
                link=Link(l10n.words("Read more"), url + report.path),
            )
        yield from render_attached_updates(tx, printed, l10n, url)


def _render_topics(heading: str, topics: Sequence[Topic], l10n: Localizer, url: str) -> Iterator[Element]:
    if topics:
        yield l10n.paragraph(heading, style=Style.HEADING)
    for topic in topics:
        yield l10n.paragraph(topic.title, style=Style.SUBHEADING)
        if topic.label or topic.byline:
            label = (Strong(topic.label), " · " if topic.byline else "") if topic.label else ()
            yield l10n.paragraph(*label, *topic.byline, style=Style.MUTED)
        yield from render_background(topic.background, l10n, url)
        if topic.request:
            yield l10n.paragraph(Strong(l10n.words("Request to the meeting:")), " ", topic.request)
        yield from topic.notes


def summarise(
    tx: Transaction, meeting: Meeting, l10n: Localizer, sent_at: datetime | None = None
) -> Iterator[Text]:
    """What the meeting decides, and which groups need its attention.

    A private message stops counting reports once a later one arrives, or each would edit it for everybody.
    """
    questions = [
        *(name_question(vote.rule, l10n) for vote in list_announced_votes(tx, meeting)),
        *(
            choose_name(election.question, l10n.language)
            for election in list_nominating_elections(tx, meeting)
        ),
    ]
    if questions:
        named = " · ".join([*questions[:MOST_NAMED], "…"][: len(questions)])
        yield l10n.count_text(
            "{count} vote: {questions}", "{count} votes: {questions}", len(questions), questions=named
        )
    reports = [report for report in list_reports(tx, meeting) if not report.is_nothing_to_report]
    sentences: list[Spans] = []
    if not reports:
        sentences.append(l10n.say("No reports yet."))
    elif sent_at is None or all(report.posted_at <= sent_at for report in reports):
        sentences.append(l10n.count("{count} report.", "{count} reports.", len(reports)))
    for state in TROUBLED_STATES:
        if names := [tx.groups.get(r.group_id).name_in(l10n.language) for r in reports if r.state is state]:
            groups = l10n.join_some(names[:MOST_NAMED], len(names))
            sentences.append((Strong(name_report_state(state, l10n)), l10n.words(": "), groups, "."))
    if sentences:
        yield l10n.paragraph(*join_sentences(*sentences))
