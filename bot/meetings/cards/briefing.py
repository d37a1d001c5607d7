"""Collects the whole briefing of a meeting, in the reader's language.

The briefing is what members read before a meeting: the votes, the groups' reports and the agenda.
`collect_briefing` builds a `Briefing`, which both the web page and `briefing_document.py` show. A
`Background` is an explanatory text with its papers (links) and files.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from bot.domain.backgrounds import Background, BackgroundSubject, Paper
from bot.domain.community import choose_name
from bot.domain.elections.elections import Election
from bot.domain.groups.groups import Group
from bot.domain.groups.updates import ReportState, Update, UpdateKind
from bot.domain.instants import to_local
from bot.domain.keys import Key
from bot.domain.meetings.agenda import Item, SourceKind
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.routine import Routine
from bot.domain.profiles import Kind
from bot.domain.votes.endorsements import EndorsementSubject, SubjectKind
from bot.domain.votes.votes import COUNTED_STATES, Vote, VoteState
from bot.elections.cards.elections import describe_nomination_deadline
from bot.facts import briefing as facts
from bot.facts.agenda import build_timetable, read_background
from bot.facts.endorsements import find_subject_file
from bot.facts.people import name_in_document
from bot.facts.reports import (
    collect_group_activity,
    list_attached_updates,
    list_groups_without_report,
    list_reports,
)
from bot.facts.routine import is_step_automatic
from bot.groups.cards.reports import describe_facts, name_report_state
from bot.minutes.cards.item_names import name_item
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.ports.viewed_store import in_common_view
from bot.views import Element, Link, Spans, plain
from bot.votes.cards import endorsements
from bot.votes.cards.ballots import name_option
from bot.votes.cards.questions import describe_question, name_vote
from bot.votes.cards.results import describe_outcome
from bot.votes.cards.version_files import find_reading_url

WORDS_PER_MINUTE = 200


@dataclass(frozen=True, slots=True)
class BriefingTopic:
    """One section of the briefing: a vote, an election, a group's report or an agenda item."""

    anchor: str
    """Identifies the section on the page, such as "vote-12"."""
    title: str
    path: str = ""
    """The path of the page that shows it in full, or "" if there is none."""
    label: str = ""
    """Its kind or state, such as “Election” or “No report”."""
    state: ReportState | None = None
    """How a group says in its report that it is doing, for example that it needs help."""
    background: Background = Background()  # noqa: RUF009 - it is frozen
    request: str = ""
    """What a group's report asks of the meeting."""
    notes: tuple[Element, ...] = ()
    """Further lines about a vote, such as its options or what it would endorse."""
    byline: Spans = ()
    """A report's author and facts, or the stage of a vote or an election."""
    updates: Sequence[Update] = ()
    """The updates that are attached to a report."""


@dataclass(frozen=True, slots=True)
class AgendaLine:
    """A line of the briefing's agenda."""

    title: str
    at: datetime | None
    """The item's planned start, if it has one."""
    anchor: str
    """The anchor of the item's `BriefingTopic`, or "" if there is nothing to read."""
    papers: int
    """The number of its papers."""


@dataclass(frozen=True, slots=True)
class Briefing:
    introduction: Background
    """Written by the secretariat."""
    votes: Sequence[BriefingTopic]
    reports: Sequence[BriefingTopic]
    items: Sequence[BriefingTopic]
    """The agenda items, other than votes, that have a background."""
    agenda: Sequence[AgendaLine]
    starts_at: datetime

    @property
    def topics(self) -> tuple[BriefingTopic, ...]:
        return (*self.votes, *self.reports, *self.items)

    @property
    def reading_minutes(self) -> int:
        """About how long it takes to read, without the papers and the updates."""
        texts = (self.introduction.text, *(f"{t.title} {t.background.text} {t.request}" for t in self.topics))
        return sum(len(text.split()) for text in texts) // WORDS_PER_MINUTE + 1

    def list_days(self, zone: str) -> list[tuple[datetime, list[tuple[str, AgendaLine]]]]:
        """Groups the agenda by local day. An item without a start stays on the day of the one before it.

        Each day is a time on that day, and a list of pairs: a start such as "14:30" or "", and its line.
        """
        days: list[tuple[datetime, list[tuple[str, AgendaLine]]]] = []
        at = self.starts_at
        current_day = None
        day_lines: list[tuple[str, AgendaLine]] = []
        for line in self.agenda:
            at = line.at or at
            day = to_local(at, zone).date()
            if day != current_day:
                current_day = day
                day_lines = []
                days.append((at, day_lines))
            hour = f"{to_local(line.at, zone):%H:%M}" if line.at else ""
            day_lines.append((hour, line))
        return days


@in_common_view
def collect_briefing(tx: Transaction, meeting: Meeting, l10n: Localizer, url: str) -> Briefing:
    votes = [
        *(_build_vote_topic(tx, vote, l10n, url) for vote in facts.list_visible_votes(tx, meeting)),
        *(
            _build_election_topic(tx, election, l10n)
            for election in facts.list_nominating_elections(tx, meeting)
        ),
    ]
    reports = list(_build_report_topics(tx, meeting, l10n, url))
    topics_by_anchor = {topic.anchor: topic for topic in (*votes, *reports)}
    item_topics = []
    agenda_lines = []
    for item, starts_at in build_timetable(tx, meeting):
        title = format_agenda_line(tx, item, l10n)
        background = read_background(tx, item)
        # Plenary adds items for votes and groups itself. Such an item links to the topic of its `source`,
        # such as "vote-12" or "group-3".
        topic = topics_by_anchor.get(f"{item.source.kind}-{item.source.id}") if item.source else None
        is_vote = item.source is not None and item.source.kind is SourceKind.VOTE
        if background and not is_vote:  # a vote's own topic already has its background
            item_topic = BriefingTopic(f"item-{item.id}", title, background=background)
            item_topics.append(item_topic)
            topic = topic or item_topic
        anchor = topic.anchor if topic else ""
        agenda_lines.append(AgendaLine(title, starts_at, anchor, background.count_papers()))
    return Briefing(
        tx.backgrounds.get(BackgroundSubject.MEETING, meeting.id),
        votes,
        reports,
        item_topics,
        agenda_lines,
        meeting.starts_at,
    )


def format_agenda_line(tx: Transaction, item: Item, l10n: Localizer) -> str:
    """Returns an item's name, with a note if it is only a member's proposal."""
    title = name_item(tx, item, l10n)
    if item.is_pending:
        return l10n.words("{title} (proposed for the agenda)", title=title)
    return title


def _build_vote_topic(tx: Transaction, vote: Vote, l10n: Localizer, url: str) -> BriefingTopic:
    rule = vote.rule
    profile = tx.community.find_profile(rule.profile)
    background = tx.backgrounds.get(BackgroundSubject.VOTE, vote.id)
    notes = []
    if rule.subject:  # the mandate or document that the vote would endorse
        subject = EndorsementSubject.parse(rule.subject)
        file = find_subject_file(tx, subject)
        if file and file.is_kept_or_waiting:
            background = replace(background, files=(file, *background.files))
        elif paper := _find_paper(tx, subject, l10n, url):
            background = replace(background, papers=(paper, *background.papers))
        notes.append(endorsements.render_endorsement(tx, subject, l10n, url))
        notes += endorsements.render_version_warnings(tx, vote, l10n)
    if rule.kind not in (Kind.MOTION, Kind.CONSENSUS):
        options = " · ".join(name_option(rule, option.key, l10n.language) for option in rule.options)
        notes.append(l10n.text("Options: {options}", options=options))
    return BriefingTopic(
        anchor=f"vote-{vote.id}",
        title=plain(describe_question(rule, l10n)),
        path="" if vote.state is VoteState.DRAFT else f"/votes/{vote.id}",
        label=choose_name(profile.names, l10n.language) if profile else name_vote(vote, l10n),
        background=background,
        notes=tuple(notes),
        byline=_describe_stage(tx, vote, l10n),
    )


def _find_paper(tx: Transaction, subject: EndorsementSubject, l10n: Localizer, url: str) -> Paper | None:
    """Returns a link to the mandate or document that a vote would endorse, or None if there is none."""
    title = l10n.words(
        "{title}, version {version}",
        title=endorsements.name_subject(tx, subject, l10n),
        version=subject.version,
    )
    if subject.kind is SubjectKind.MANDATE:
        return Paper(f"{url}/groups/{subject.key}", title)
    reading_url = find_reading_url(tx, subject, url)
    return Paper(reading_url, title) if reading_url else None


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


def _build_election_topic(tx: Transaction, election: Election, l10n: Localizer) -> BriefingTopic:
    return BriefingTopic(
        f"election-{election.id}",
        choose_name(election.question, l10n.language),
        label=l10n.words("Election"),
        byline=l10n.say("Nominations close {at}", at=describe_nomination_deadline(tx, election, l10n)),
    )


def _build_report_topics(
    tx: Transaction, meeting: Meeting, l10n: Localizer, url: str
) -> Iterator[BriefingTopic]:
    """Yields the reports, those of groups that need help first, and then the groups without a report."""
    reported_group_ids = set()
    for report in list_reports(tx, meeting):
        # The group's agenda item links to "group-ID". A further post of the same group needs another anchor.
        is_first_of_group = report.group_id not in reported_group_ids
        anchor = f"group-{report.group_id}" if is_first_of_group else f"update-{report.id}"
        reported_group_ids.add(report.group_id)
        yield replace(
            build_report_topic(tx, report, meeting, l10n, url, anchor),
            updates=list_attached_updates(tx, report),
        )
    updates_by_group = facts.list_meeting_updates(tx, meeting)
    for group in list_groups_without_report(tx, meeting):
        if group.id not in reported_group_ids:
            updates = [
                update
                for update in updates_by_group.get(group.id, ())
                if update.text and not update.withdrawn_at
            ]
            yield _build_missing_report_topic(group, len(updates), l10n, url)


def build_report_topic(
    tx: Transaction, report: Update, meeting: Meeting, l10n: Localizer, url: str, anchor: str = ""
) -> BriefingTopic:
    group = tx.groups.get(report.group_id)
    member = tx.people.member(report.member_id)
    author = name_in_document(member, l10n)
    # These say what the group has done, such as its outputs and calls. An older meeting has ordinary updates
    # in place of reports, and they get no such lines.
    fact_lines = (
        describe_facts(tx, collect_group_activity(tx, group, meeting), l10n, url) if report.is_report else ()
    )
    if report.kind is UpdateKind.ENTERED and member.has_name:
        author = l10n.words("Entered by {person} from the secretariat", person=author)
    label = name_report_state(report.state, l10n) if report.state else ""
    files = tx.files.list_attached(Key.UPDATE.of(report.id))
    return BriefingTopic(
        anchor=anchor,
        title=group.name_in(l10n.language),
        path=f"/updates/{report.id}",
        label=l10n.words("Nothing to report") if report.is_nothing_to_report else label,
        state=report.state,
        background=Background(report.markdown, tuple(map(Paper, report.links)), tuple(files)),
        request=report.request,
        byline=(author, *(span for line in fact_lines for span in (" · ", *line))),
    )


def _build_missing_report_topic(group: Group, update_count: int, l10n: Localizer, url: str) -> BriefingTopic:
    path = f"/groups/{group.slug}"
    link_text = l10n.count_words(
        "{count} update from group members", "{count} updates from group members", update_count
    )
    byline = (Link(link_text, url + path),) if update_count else ()
    return BriefingTopic(
        f"group-{group.id}", group.name_in(l10n.language), path, l10n.words("No report"), byline=byline
    )
