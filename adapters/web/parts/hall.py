"""A meeting while it takes place: its item, its votes, and who is there."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import timedelta
from math import ceil

from adapters.web.parts.vote_panel import build_panel
from adapters.web.sharing import share
from adapters.web.visits import HERE, Content, Visit
from bot.domain.instants import to_local
from bot.domain.meetings.agenda import Item, Source, SourceKind, is_under_way
from bot.domain.meetings.decisions import Entry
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

MOST_VOTES = 3
"""Number of open votes on the page. The others are on the reader's home page."""
MINUTE = timedelta(minutes=1)
HOUR = timedelta(hours=1)
FRESH = timedelta(minutes=5)
"""How long the result of a show of hands stays in sight after the meeting has gone on."""


Decided = tuple[Spans, Spans, int]
"""A decision: how it was taken, the question, and the vote; 0 if the room decided without one."""


def list_decided(tx: Transaction, meeting: Meeting, visit: Visit) -> list[Decided]:
    """The decisions of a meeting so far: first by vote, then in the room."""
    return [
        *(_describe_result(tx, vote, visit) for vote in _list_counted(tx, meeting)),
        *(_describe_decision(entry, visit) for entry in list_decisions(tx, meeting)),
    ]


def _describe_decision(decision: Entry, visit: Visit) -> Decided:
    if decision.count or decision.lacks_quorum:
        return describe_decision_result(decision, visit.l10n), (decision.text,), 0
    return visit.l10n.say("Decided in the room, without a vote"), (decision.text,), 0


def _list_counted(tx: Transaction, meeting: Meeting) -> Iterator[Vote]:
    return (vote for vote in list_votes_held(tx, meeting) if vote.state in COUNTED_STATES and vote.result)


def _describe_result(tx: Transaction, vote: Vote, visit: Visit) -> Decided:
    return name_result_badge(tx, vote, visit.l10n), describe_question(vote.rule, visit.l10n), vote.id


def build_hall(tx: Transaction, meeting: Meeting, visit: Visit) -> Content | None:
    """Describes a running meeting; None if it is not running."""
    if not is_under_way(meeting, tx.now):
        return None
    hall = share(tx, _describe_hall, meeting, visit.anonymous)
    return hall | {
        "vote": build_panel(tx, hall["vote"], visit) if hall["vote"] else None,
        "votes": [build_panel(tx, vote, visit) for vote in hall["votes"]],
    }


def _describe_hall(tx: Transaction, meeting: Meeting, visit: Visit) -> Content:
    """The part that is the same for all readers. It has votes in place of their panels."""
    l10n = visit.l10n
    progress = share(tx, read_progress, meeting)
    running = [
        (number, session)
        for number, session in number_sessions(tx, meeting)
        if session.is_open_for_check_in(tx.now)
    ]
    votes = [vote for vote in facts.list_open_votes(tx) if vote.meeting_id == meeting.id]
    current = _find_current_vote(tx, votes, progress.current)
    results = [
        v for v in _list_counted(tx, meeting) if _is_under(v, progress.current) and v.ended_at > tx.now - HOUR
    ]
    counted = max(results, key=lambda vote: vote.ended_at, default=None)
    if (
        current
        and counted
        and counted.opened_at
        and current.opened_at
        and current.opened_at < counted.opened_at
    ):
        current = None  # a vote that is open for days does not hide the result of a show of hands
    others = [vote for vote in votes if vote != current]
    gathering = share(tx, count_present, meeting)
    return {
        "session": " · ".join(
            sessions.format_session_name(tx, session, number, l10n) for number, session in running
        ),
        "now": name_item(tx, progress.current, l10n) if progress.current else "",
        "since": f"{to_local(progress.current.begun_at, visit.zone):%H:%M}"
        if progress.current and progress.current.begun_at
        else "",
        "next": name_item(tx, progress.next, l10n) if progress.next else "",
        "vote": current,
        "votes": others[: MOST_VOTES - 1],
        "has_more": len(others) >= MOST_VOTES,
        "item": progress.current,
        "counted": counted,
        "has_quorum_rule": bool(gathering.needed),
    }


def _find_current_vote(tx: Transaction, votes: Sequence[Vote], item: Item | None) -> Vote | None:
    """The newest of the open votes that concern the room: those of the current item, and shows of hands."""
    in_room = (
        vote
        for vote in votes
        if _is_under(vote, item)
        or is_show_of_hands(tx, vote)
        or (item and item.source == Source(SourceKind.VOTE, vote.id))
    )
    return max(in_room, key=lambda vote: (vote.opened_at, vote.id), default=None)


def _is_under(vote: Vote, item: Item | None) -> bool:
    begun = item.begun_at if item else None
    return begun is None or (vote.opened_at is not None and vote.opened_at >= begun)


def list_fresh_results(tx: Transaction, meeting: Meeting) -> list[Vote]:
    """The shows of hands that have just closed, under whichever item. The latest is first."""
    fresh = (vote for vote in tx.votes.of_meeting(meeting.id) if _is_fresh(tx, vote))
    return sorted(fresh, key=lambda vote: (vote.ended_at, vote.id), reverse=True)


def _is_fresh(tx: Transaction, vote: Vote) -> bool:
    if vote.state not in COUNTED_STATES or vote.closed_at is None:
        return False
    return vote.closed_at > tx.now - FRESH and is_show_of_hands(tx, vote)


def describe_time_left(tx: Transaction, item: Item, visit: Visit) -> str:
    if item.minutes is None or item.begun_at is None:
        return ""
    spent = measure_time_spent(item.begun_at, tx.now, tx.sessions.of_meeting(item.meeting_id))
    if spent is None:
        return ""
    left = ceil(item.minutes - spent / MINUTE)
    if left > 0:
        return visit.l10n.count_words("{count} minute left", "{count} minutes left", left)
    return visit.l10n.count_words("{count} minute over time", "{count} minutes over time", 1 - left)


def build_topic(tx: Transaction, meeting: Meeting, item: Item, visit: Visit) -> BriefingTopic:
    """The report that an item is about; otherwise the item's background."""
    is_group = item.source and item.source.kind is SourceKind.GROUP
    report = tx.updates.find_report(item.source.id, meeting.id) if item.source and is_group else None
    if report and report.is_report:
        return build_report_topic(tx, report, meeting, visit.l10n, HERE)
    return BriefingTopic("", "", background=read_background(tx, item))


def has_few_members(tx: Transaction) -> bool:
    """Whether the list of participants is short enough to be unfolded, and to follow each check-in."""
    return len(tx.organisations.all_listed()) <= MAX_INLINE_PARTICIPANTS


def describe_gathering(tx: Transaction, meeting: Meeting, l10n: Localizer) -> Content:
    """Who is there, in words. It is separate from the hall, because each check-in changes it."""
    gathering = share(tx, count_present, meeting)
    return {"here": _describe_presence(gathering, l10n), "enough": _describe_quorum(gathering, l10n)}


def _describe_presence(gathering: Gathering, l10n: Localizer) -> str:
    if not gathering.present:
        return l10n.words("Nobody has checked in yet")
    return l10n.count_words(
        "{count} of {all} voting organisations is present",
        "{count} of {all} voting organisations are present",
        gathering.present,
        all=gathering.eligible,
    )


def _describe_quorum(gathering: Gathering, l10n: Localizer) -> str:
    if not gathering.needed:
        return ""
    if not gathering.missing:
        return l10n.words("Quorum reached.")
    return l10n.count_words(
        "{count} more is needed for a quorum.", "{count} more are needed for a quorum.", gathering.missing
    )
