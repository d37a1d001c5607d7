"""Stores a check-in for those who counted as present at an ended meeting only because they voted there.

Earlier releases worked that out from the open ballots of each session, and did not store it.
A meeting without any marks is left alone, because its minutes show the sign-ups.

Marks count in the order of their ids, and minutes that were sent for review remember how many there were. So
a meeting's marks are written again, and the new ones are put before those that are corrections.
"""

# ruff: noqa: S608 - the queries are joined from constants

import json
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

import sqlalchemy as sa
from alembic import op

revision = "0098"
down_revision = "0097"

type Row = Mapping[Any, Any]

CHECK_IN_WINDOW = 30 * 60 * 10**6
"""In microseconds, like all stored times."""
LAST_RUN = "SELECT max(fired_at) AS at FROM timers UNION ALL SELECT max(at) FROM events"
"""A migration has no clock, so "now" is the time at which the previous version last did something."""
ENDED_MEETINGS = "SELECT id FROM meetings WHERE ends_at <= :now OR adjourned_at IS NOT NULL ORDER BY id"
SESSIONS = "SELECT id FROM sessions WHERE meeting_id = :meeting AND dropped_at IS NULL"
MARKS = f"SELECT * FROM marks WHERE session_id IN ({SESSIONS}) ORDER BY id"
BALLOT_COLUMNS = "vote_id, unit, member_id, cast_at"
BALLOTS = f"""
    SELECT sessions.id AS session_id, unit, ballot.member_id, cast_at, rule
    FROM (SELECT {BALLOT_COLUMNS} FROM ballots UNION ALL SELECT {BALLOT_COLUMNS} FROM superseded) AS ballot
    JOIN votes ON votes.id = vote_id
    JOIN sessions ON sessions.meeting_id = votes.meeting_id AND sessions.dropped_at IS NULL
    WHERE votes.meeting_id = :meeting AND unit LIKE 'o%' AND ballot.member_id <> 0
    AND cast_at >= sessions.starts_at - {CHECK_IN_WINDOW} AND cast_at < sessions.ends_at
    ORDER BY cast_at, sessions.starts_at
"""
SENT_COUNT = "minuted_facts.meeting_id = :meeting AND kind = 'attendance'"
INSERT_MARK = """
    INSERT INTO marks (session_id, organisation_id, presence, member_id, said_by, at, has_left)
    VALUES (:session_id, :organisation_id, :presence, :member_id, :said_by, :at, :has_left)
"""


def upgrade() -> None:
    now = max(row["at"] or 0 for row in _read(LAST_RUN))
    for meeting in _read(ENDED_MEETINGS, now=now):
        marks = _read(MARKS, meeting=meeting["id"])
        if marks and (voters := list(_list_voter_marks(meeting["id"], marks))):
            _insert_marks(meeting["id"], marks, voters)


def _read(query: str, **values: int) -> Sequence[Row]:
    return op.get_bind().execute(sa.text(query), values).mappings().all()


def _list_voter_marks(meeting_id: int, marks: Sequence[Row]) -> Iterator[Row]:
    """Yields a check-in for each person who voted openly in a session without being marked as present."""
    organisations = {
        row["id"]: row for row in _read("SELECT id, person_id, merged_into_id FROM organisations")
    }
    seen = set()
    for ballot in _read(BALLOTS, meeting=meeting_id):
        organisation = organisations[int(ballot["unit"][1:])]
        organisation = organisations[organisation["merged_into_id"] or organisation["id"]]
        voter = {"organisation_id": organisation["id"], "member_id": ballot["member_id"]}
        key = (ballot["session_id"], *voter.values())
        if key in seen or json.loads(ballot["rule"])["secrecy"] != "open":
            continue
        seen.add(key)
        in_force = _find_present_marks(marks, ballot["session_id"], organisation["id"])
        if ballot["member_id"] in in_force or (organisation["person_id"] and in_force):
            continue
        roll_call = in_force.get(None)
        yield voter | {
            "session_id": ballot["session_id"],
            "presence": _infer_presence(meeting_id, voter, marks),
            "said_by": ballot["member_id"],
            "at": ballot["cast_at"],
            "has_left": roll_call["has_left"] if roll_call else 0,
        }


def _find_present_marks(marks: Sequence[Row], session_id: int, organisation_id: int) -> dict[int | None, Row]:
    """Returns the last marks that say “present”, by member id. A roll-call replaces all marks before it."""
    last: dict[int | None, Row] = {}
    for mark in marks:
        if (mark["session_id"], mark["organisation_id"]) == (session_id, organisation_id):
            if mark["member_id"] is None:
                last.clear()
            last[mark["member_id"]] = mark
    return {member_id: mark for member_id, mark in last.items() if mark["presence"] != "absent"}


def _infer_presence(meeting_id: int, voter: Row, marks: Sequence[Row]) -> str:
    """Returns where a voter was taken to be.

    Their own check-in came first. A roll-call outweighed their sign-up, unless it may have meant a colleague.
    """
    values = {"meeting": meeting_id, "organisation": voter["organisation_id"]}
    query = "SELECT * FROM {} WHERE meeting_id = :meeting AND organisation_id = :organisation ORDER BY at"
    answers = {row["member_id"]: row["attendance"] for row in _read(query.format("sign_ups"), **values)}
    registration = next((row["attendance"] for row in _read(query.format("registrations"), **values)), "no")
    present = [mark for mark in marks if mark["presence"] != "absent"]
    if check_ins := [mark["presence"] for mark in present if mark["member_id"] == voter["member_id"]]:
        return str(min(check_ins))  # "in" comes before "online"
    own = [mark for mark in present if mark["organisation_id"] == voter["organisation_id"]]
    places = answers | {mark["member_id"]: mark["presence"] for mark in own if mark["member_id"]}
    roll_call = min((mark["presence"] for mark in own if mark["member_id"] is None), default="no")
    answer = answers.get(voter["member_id"], "no")
    if roll_call in places.values():
        candidates = (answer, roll_call, registration)
    else:
        candidates = (roll_call, answer, registration)
    return next((place for place in candidates if place != "no"), "online")


def _insert_marks(meeting_id: int, marks: Sequence[Row], voters: Sequence[Row]) -> None:
    database = op.get_bind()
    meeting = {"meeting": meeting_id}
    sent = _read(f"SELECT detail FROM minuted_facts WHERE {SENT_COUNT}", **meeting)
    sent_count = int(sent[0]["detail"]) if sent else len(marks)
    # A closed vote counts those who were marked before its close, and that number must not change.
    closes = _read("SELECT closed_at FROM votes WHERE meeting_id = :meeting", **meeting)
    last_close = max(row["closed_at"] or 0 for row in closes)
    ordered = list(marks[:sent_count])
    for voter in voters:
        ordered.insert(_find_position(ordered, voter), voter)
    rows = [
        {**mark, "at": mark["at"] if "id" in mark else max(mark["at"], last_close)}
        for mark in (*ordered, *marks[sent_count:])
    ]
    database.execute(sa.text(f"DELETE FROM marks WHERE session_id IN ({SESSIONS})"), meeting)
    database.execute(sa.text(INSERT_MARK), rows)
    new_count = {"count": str(len(ordered)), **meeting}
    database.execute(sa.text(f"UPDATE minuted_facts SET detail = :count WHERE {SENT_COUNT}"), new_count)


def _find_position(marks: Sequence[Row], voter: Row) -> int:
    """Returns the place of a voter's mark: by its time, but after every mark that would replace it."""
    place = (voter["session_id"], voter["organisation_id"])
    earlier = (
        index
        for index, mark in enumerate(marks, start=1)
        if mark["at"] <= voter["at"] or (mark["session_id"], mark["organisation_id"]) == place
    )
    return max(earlier, default=0)
