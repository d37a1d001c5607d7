"""The form in which the secretariat changes an agenda: its sessions, their items, and empty rows."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime

from adapters.text.times import format_local_short_day
from adapters.web.visits import Content, Visit
from bot.domain.community import GroupKind
from bot.domain.expecting import expect
from bot.domain.instants import to_local
from bot.domain.meetings.agenda import Item, SourceKind, count_free_minutes
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.routine import Routine
from bot.domain.meetings.sessions import Session
from bot.domain.refusal import Refusal
from bot.domain.votes.votes import UNOPENED_STATES, VoteState
from bot.facts.agenda import build_timetable, can_edit_background, can_repeat, find_series, read_background
from bot.facts.meetings import is_next_meeting
from bot.facts.routine import is_step_automatic
from bot.facts.votes import read_vote
from bot.groups.cards.reports import name_report_state
from bot.meetings.agenda_edits import (
    DEFAULT_ITEM_MINUTES,
    encode_shown_rows,
    format_title_input,
    list_new_rows,
    parse_agenda_edits,
)
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Spans, join_sentences

EMPTY_ROWS = 24
"""Shared among the sessions, so that the page stays small."""
MOST_EMPTY_ROWS = 8
"""In one session."""
_TONES = {"on-track": "good", "needs-help": "soon", "stalled": "wrong"}


@dataclass(frozen=True, slots=True)
class Unsaved:
    """A form that was not saved. `reason` is shown if no input is at fault."""

    fields: Mapping[str, str] = field(default_factory=dict)
    reason: str = ""


@dataclass(frozen=True, slots=True)
class State:
    """The line below an item's title."""

    badge: str
    tone: str = ""
    note: str = ""
    link: str = ""
    address: str = ""


def build_editor(tx: Transaction, meeting: Meeting, visit: Visit, unsaved: Unsaved | None) -> Content:
    l10n = visit.l10n
    typed = unsaved.fields if unsaved else {}
    starts = dict(build_timetable(tx, meeting))
    items = list(starts)
    sessions = tx.sessions.of_meeting(meeting.id)
    titles = {item: format_title_input(tx, item, l10n) for item in items}
    edits = parse_agenda_edits(tx, items, typed, l10n)
    faults = {name: _explain(refusal, l10n) for name, refusal in edits.errors.items()}
    values = {name: typed[name] for name in edits.changed_inputs}
    opened = next((item.id for item in items if typed.get(f"p{item.id}") or item.id in edits.repeats), None)
    focus = f"more-{opened}" if opened else visit.query.get("focus", "")

    def build_row(item: Item) -> Content:
        is_open = focus == f"more-{item.id}"
        repeats = find_series(tx, item) is not None
        return {
            "key": item.id,
            "at": _format_hour(at, visit) if (at := starts[item]) else "",
            "title": values.get(f"t{item.id}", titles[item]),
            "minutes": values.get(f"m{item.id}", item.minutes or ""),
            "state": _find_state(tx, meeting, item, visit),
            "is_waiting": item.is_pending,
            "papers": read_background(tx, item).count_papers(),
            "is_open": is_open,
            "place": typed.get(f"p{item.id}", ""),
            "repeats": repeats,
            "is_ticked": edits.repeats.get(item.id, repeats),
            "can_repeat": is_open and can_repeat(tx, item),
            "can_describe": is_open and can_edit_background(tx, visit.find_asker(tx), item),
        }

    new_rows = _list_new_rows(sessions, typed)
    keys = {str(item.id) for item in items} | {key for _, key in list_new_rows(typed)}
    return {
        "rows": encode_shown_rows(titles),
        "sessions": [
            {
                "id": session.id,
                "name": _name_session(session, visit),
                "rows": [build_row(item) for item in items if item.session_id == session.id],
                "new": new_rows[session.id],
                "free": count_free_minutes(items, session),
            }
            for session in sessions
        ],
        "faults": faults,
        "lost": list(dict.fromkeys(fault for name, fault in faults.items() if name[1:] not in keys)),
        "unsaved": unsaved,
        "focus": "" if unsaved else focus,
        "new_minutes": DEFAULT_ITEM_MINUTES,
        "plenary": tx.groups.plenary.slug,
    }


def _list_new_rows(sessions: Sequence[Session], typed: Mapping[str, str]) -> dict[int, list[Content]]:
    """The typed and then the empty rows of each session. Those of a cancelled session join the last one."""
    rows: dict[int, list[Content]] = {session.id: [] for session in sessions}
    taken = set()
    for session_id, key in list_new_rows(typed):
        row = {"key": key, "title": typed[f"t{key}"], "minutes": typed.get(f"m{key}", "")}
        rows.get(session_id, rows[sessions[-1].id]).append(row)
        taken.add(key)
    count = max(min(EMPTY_ROWS // len(sessions), MOST_EMPTY_ROWS), 1)
    for session in sessions:
        keys = (f"{session.id}-{number}" for number in range(count + len(taken)))
        free = [key for key in keys if key not in taken][:count]
        rows[session.id] += [{"key": key, "title": "", "minutes": ""} for key in free]
    return rows


def _explain(refusal: Refusal, l10n: Localizer) -> Spans:
    remedy = l10n.phrase(refusal.remedy) if refusal.remedy else ()
    return join_sentences(l10n.phrase(refusal.phrase), remedy)


def _format_hour(at: datetime, visit: Visit) -> str:
    return f"{to_local(at, visit.zone):%H:%M}"


def _name_session(session: Session, visit: Visit) -> str:
    when = visit.l10n.words(
        "{day}, {start} to {end}",
        day=format_local_short_day(session.starts_at, visit.zone, visit.l10n.language),
        start=_format_hour(session.starts_at, visit),
        end=_format_hour(session.ends_at, visit),
    )
    return " · ".join(filter(None, (session.sitting.title, when)))


def _find_state(tx: Transaction, meeting: Meeting, item: Item, visit: Visit) -> State | None:
    l10n = visit.l10n
    if item.is_pending:
        proposer = tx.people.member(item.member_id).name if item.member_id else ""
        return State(l10n.words("Proposed"), "soon", proposer)
    if find_series(tx, item):
        return State(l10n.words("Recurring"))
    if item.source_kind is SourceKind.GROUP:
        return _describe_report(tx, meeting, expect(item.source).id, visit)
    if item.source_kind is SourceKind.VOTE:
        return _describe_vote(tx, expect(item.source).id, l10n)
    return None


def _describe_report(tx: Transaction, meeting: Meeting, group_id: int, visit: Visit) -> State | None:
    l10n = visit.l10n
    group = tx.groups.get(group_id)
    report = tx.updates.find_report(group_id, meeting.id)
    if report:
        label = name_report_state(report.state, l10n) if report.state else l10n.words("Submitted")
        address = f"/meetings/{meeting.id}/briefing#group-{group_id}"
        return State(
            label, _TONES.get(report.state or "", ""), link=l10n.words("Read report"), address=address
        )
    if group.kind is not GroupKind.WORKING:
        return None
    has_draft = visit.runs and tx.report_drafts.get(group_id, meeting.id) is not None
    label = l10n.words("Draft") if has_draft else l10n.words("No report yet")
    if not (visit.runs and is_next_meeting(tx, meeting.starts_at)):
        return State(label)
    return State(label, link=l10n.words("Enter report"), address=f"/groups/{group.slug}/report")


def _describe_vote(tx: Transaction, vote_id: int, l10n: Localizer) -> State:
    vote = read_vote(tx, vote_id)
    label = l10n.words("Vote")
    if vote.state not in UNOPENED_STATES:
        return State(label, "info", link=l10n.words("View vote"), address=f"/votes/{vote.id}")
    if vote.state is VoteState.SCHEDULED:
        return State(label, "info", l10n.words("opens when the meeting starts"))
    if is_step_automatic(tx, Routine.OPEN, vote.id):
        note = l10n.words("opens when this item starts")
    else:
        note = l10n.words("to be opened by the chair or the secretariat")
    return State(label, "info", note, l10n.words("View draft"), f"/drafts/{vote.id}")
