"""Describes a running meeting, called the “hall”: its current item, its votes, and who is present.

The meeting's page, the chair's desk and the screen in the room all use it. Live updates rebuild these for
every open browser, so `build_once` caches the parts that do not depend on the reader.

A show of hands is a short vote among those who are present. Other votes can stay open for days. A panel is
the dict that describes an open vote for one reader. A `Gathering` counts the voters who are present,
eligible, and needed for a quorum.
"""

from collections.abc import Iterator, Sequence
from datetime import timedelta
from math import ceil

from adapters.web.parts.vote_panel import build_vote_row
from adapters.web.snapshot_cache import build_once
from adapters.web.visits import RELATIVE_BASE_URL, Content, Visit
from bot.domain.instants import to_local
from bot.domain.meetings.agenda import Item, Source, SourceKind
from bot.domain.meetings.decisions import Entry
from bot.domain.meetings.meeting_progress import is_under_way
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.time_spent import measure_time_spent
from bot.domain.votes.quorum import Gathering
from bot.domain.votes.votes import COUNTED_STATES, Vote
from bot.facts import votes as facts
from bot.facts.agenda import read_background
from bot.facts.decisions import list_decisions
from bot.facts.hall import is_show_of_hands
from bot.facts.meetings import list_votes_held, number_sessions
from bot.facts.proceedings import read_progress
from bot.facts.quorum import count_present
from bot.meetings.cards import sessions
from bot.meetings.cards.briefing import BriefingTopic, build_report_topic
from bot.meetings.cards.participants import MAX_INLINE_PARTICIPANTS
from bot.minutes.cards.decisions import describe_decision_result
from bot.minutes.cards.item_names import name_item
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Spans
from bot.votes.cards.questions import describe_question
from bot.votes.cards.results import name_result_badge

MAX_SHOWN_VOTES = 3
"""How many open votes the page shows. The others are on the reader's home page."""
MINUTE = timedelta(minutes=1)
HOUR = timedelta(hours=1)
RECENT_RESULT_WINDOW = timedelta(minutes=5)
"""How long the result of a show of hands stays visible, even if the meeting has moved on."""


DecisionRow = tuple[Spans, Spans, int]
"""A decision's outcome, its question, and its vote's id. The id is 0 if the room decided without a vote."""


def list_decision_rows(tx: Transaction, meeting: Meeting, visit: Visit) -> list[DecisionRow]:
    """Returns the meeting's decisions so far: first the results of votes, then those made in the room."""
    return [
        *(_describe_result(tx, vote, visit) for vote in _list_counted_votes(tx, meeting)),
        *(_describe_decision(entry, visit) for entry in list_decisions(tx, meeting)),
    ]


def _describe_decision(decision: Entry, visit: Visit) -> DecisionRow:
    if decision.result or decision.lacks_quorum:
        return describe_decision_result(decision, visit.l10n), (decision.text,), 0
    return visit.l10n.say("Decided in the room, without a vote"), (decision.text,), 0


def _list_counted_votes(tx: Transaction, meeting: Meeting) -> Iterator[Vote]:
    return (vote for vote in list_votes_held(tx, meeting) if vote.state in COUNTED_STATES and vote.result)


def _describe_result(tx: Transaction, vote: Vote, visit: Visit) -> DecisionRow:
    return name_result_badge(tx, vote, visit.l10n), describe_question(vote.rule, visit.l10n), vote.id


def build_hall(tx: Transaction, meeting: Meeting, visit: Visit) -> Content | None:
    """Describes a running meeting for one reader. Returns None if it is not running.

    "vote" is the panel of the open vote that the room is dealing with, and "votes" are those of other open
    votes. "counted" is the vote that ended last under the current item, if that was within the past hour.
    """
    if not is_under_way(meeting, tx.now):
        return None
    hall = build_once(tx, _describe_hall, meeting, visit.anonymous)
    return hall | {
        "vote": build_vote_row(tx, hall["vote"], visit) if hall["vote"] else None,
        "votes": [build_vote_row(tx, vote, visit) for vote in hall["votes"]],
    }


def _describe_hall(tx: Transaction, meeting: Meeting, visit: Visit) -> Content:
    """Builds the part that is the same for all readers. It has votes in place of their panels."""
    l10n = visit.l10n
    progress = build_once(tx, read_progress, meeting)
    running_sessions = [
        (number, session)
        for number, session in number_sessions(tx, meeting)
        # This is true from shortly before the session starts until it ends.
        if session.is_open_for_check_in(tx.now)
    ]
    votes = [vote for vote in facts.list_open_votes(tx) if vote.meeting_id == meeting.id]
    current_vote = _find_current_vote(tx, votes, progress.current)
    counted_vote = _find_latest_result(tx, meeting, progress.current)
    # An open vote must not hide the result of one that was opened after it. For example, a vote that is open
    # for days gives way to the result of a show of hands.
    if current_vote and counted_vote and _was_opened_before(current_vote, counted_vote):
        current_vote = None
    other_votes = [vote for vote in votes if vote != current_vote]
    gathering = build_once(tx, count_present, meeting)
    item_begun_at = progress.current.begun_at if progress.current else None
    return {
        "session": " · ".join(
            sessions.format_session_name(tx, session, number, l10n) for number, session in running_sessions
        ),
        "now": name_item(tx, progress.current, l10n) if progress.current else "",
        "since": f"{to_local(item_begun_at, visit.zone):%H:%M}" if item_begun_at else "",
        "next": name_item(tx, progress.next, l10n) if progress.next else "",
        "vote": current_vote,
        "votes": other_votes[: MAX_SHOWN_VOTES - 1],  # one place is kept for the current vote
        "has_more": len(other_votes) >= MAX_SHOWN_VOTES,
        "item": progress.current,
        "counted": counted_vote,
        "has_quorum_rule": bool(gathering.needed),
    }


def _find_current_vote(tx: Transaction, votes: Sequence[Vote], item: Item | None) -> Vote | None:
    """Returns the newest open vote that concerns the room: one of the current item, or a show of hands."""
    in_room = (
        vote
        for vote in votes
        if _was_opened_during(vote, item)
        or is_show_of_hands(tx, vote)
        or (item and item.source == Source(SourceKind.VOTE, vote.id))
    )
    return max(in_room, key=lambda vote: (vote.opened_at, vote.id), default=None)


def _find_latest_result(tx: Transaction, meeting: Meeting, item: Item | None) -> Vote | None:
    """Returns the vote that ended last under this item, if that was within the past hour."""
    results = [
        vote
        for vote in _list_counted_votes(tx, meeting)
        if _was_opened_during(vote, item) and vote.ended_at > tx.now - HOUR
    ]
    return max(results, key=lambda vote: vote.ended_at, default=None)


def _was_opened_before(vote: Vote, other: Vote) -> bool:
    return vote.opened_at is not None and other.opened_at is not None and vote.opened_at < other.opened_at


def _was_opened_during(vote: Vote, item: Item | None) -> bool:
    """Whether the vote was opened since the item began. It is always true if no item has begun."""
    begun_at = item.begun_at if item else None
    return begun_at is None or (vote.opened_at is not None and vote.opened_at >= begun_at)


def list_recent_results(tx: Transaction, meeting: Meeting) -> list[Vote]:
    """Returns the shows of hands that have just closed, under any item, latest first."""
    recent_votes = (vote for vote in tx.votes.of_meeting(meeting.id) if _is_recent_result(tx, vote))
    return sorted(recent_votes, key=lambda vote: (vote.ended_at, vote.id), reverse=True)


def _is_recent_result(tx: Transaction, vote: Vote) -> bool:
    if vote.state not in COUNTED_STATES or vote.closed_at is None:
        return False
    return vote.closed_at > tx.now - RECENT_RESULT_WINDOW and is_show_of_hands(tx, vote)


def describe_time_left(tx: Transaction, item: Item, visit: Visit) -> str:
    """Says how many minutes an item has left or is over time.

    Returns "" if the item has no duration, has not begun, or began before a night's break.
    """
    if item.minutes is None or item.begun_at is None:
        return ""
    spent = measure_time_spent(item.begun_at, tx.now, tx.sessions.of_meeting(item.meeting_id))
    if spent is None:
        return ""
    minutes_left = ceil(item.minutes - spent / MINUTE)
    if minutes_left > 0:
        return visit.l10n.count_words("{count} minute left", "{count} minutes left", minutes_left)
    minutes_over = 1 - minutes_left  # a minute that has begun counts
    return visit.l10n.count_words("{count} minute over time", "{count} minutes over time", minutes_over)


def build_topic(tx: Transaction, meeting: Meeting, item: Item, visit: Visit) -> BriefingTopic:
    """Returns the group report that an item is about, or otherwise the item's background."""
    if item.source and item.source.kind is SourceKind.GROUP:
        report = tx.updates.find_report(item.source.id, meeting.id)
        if report and report.is_report:
            return build_report_topic(tx, report, meeting, visit.l10n, RELATIVE_BASE_URL)
    return BriefingTopic(anchor="", title="", background=read_background(tx, item))


def has_few_members(tx: Transaction) -> bool:
    """Whether the list of participants is short enough to be shown expanded.

    Such a list is also refreshed at each check-in.
    """
    return len(tx.organisations.all_listed()) <= MAX_INLINE_PARTICIPANTS


def describe_attendance(tx: Transaction, meeting: Meeting, l10n: Localizer) -> Content:
    """Returns the texts about who is present ("here") and about the quorum ("enough").

    They are separate from the hall, because each check-in changes them.
    """
    gathering = build_once(tx, count_present, meeting)
    return {"here": _describe_presence(gathering, l10n), "enough": _describe_quorum(gathering, l10n)}


def _describe_presence(gathering: Gathering, l10n: Localizer) -> str:
    if not gathering.present:
        return l10n.words("Nobody has checked in yet")
    present = l10n.count_words(
        "{count} of {all} voting organisations is present",
        "{count} of {all} voting organisations are present",
        gathering.present,
        all=gathering.eligible,
    )
    if not gathering.represented:
        return present
    return l10n.count_words(
        "{present}, and {count} is represented",
        "{present}, and {count} are represented",
        gathering.represented,
        present=present,
    )


def _describe_quorum(gathering: Gathering, l10n: Localizer) -> str:
    if not gathering.needed or not gathering.eligible:
        return ""
    if not gathering.missing:
        return l10n.words("Quorum reached.")
    return l10n.count_words(
        "{count} more is needed for a quorum.", "{count} more are needed for a quorum.", gathering.missing
    )
