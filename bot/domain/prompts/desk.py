"""When the secretariat's tasks appear, and in which order."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime, timedelta
from enum import Enum

CLOSING_SOON = timedelta(days=3)
"""An open vote with too few ballots needs the secretariat this long before its close."""
NEAR = timedelta(weeks=2)
"""This long before a meeting it is time to prepare it, even if the community sends no reminders."""
AGENDA_CHECK = timedelta(weeks=1)
"""How long before the agenda closes the secretariat is asked to check it."""
MANDATE_NOTICE = timedelta(weeks=6)
"""How long before its end a mandate becomes a task. Until then, only its leads are reminded."""


class Need(Enum):
    """Reasons for the secretariat to act. If two are equally urgent, the one listed first comes first."""

    PEOPLE = "the community has no members yet"
    LEADING = "a meeting is under way"
    VOTES = "open votes close soon and lack ballots"
    ADMISSION = "people or a workspace wait to be let in"
    CLOSED = "somebody with a closed account may have left"
    UNREACHED = "people who act for others hear nothing from us"
    PROPOSALS = "proposed agenda items wait for an answer"
    VERSIONS = "a vote waits on a version that has been replaced"
    REPORTS = "groups have no report for the next meeting"
    MEETING = "something else is missing before the next meeting"
    ARRANGEMENTS = "the next meeting has no link, or its agenda closes soon"
    ABSENT = "people who are listed have not come"
    RESULTS = "results can be made final"
    MINUTES = "minutes are not published"
    ROLES = "nobody holds a role"
    ACTIONS = "actions are late"
    TOOLS = "other tools hear nothing more, or cannot read much longer"
    GROUP = "there is no group"
    CALENDAR = "no meeting is planned"


WITHIN: Mapping[Need, timedelta] = {
    Need.PEOPLE: timedelta(0),
    Need.LEADING: timedelta(0),
    Need.ADMISSION: timedelta(days=1),
    Need.CLOSED: timedelta(days=1),
    Need.UNREACHED: timedelta(days=3),
    Need.VERSIONS: timedelta(days=3),
    Need.REPORTS: timedelta(days=7),
    Need.MEETING: timedelta(days=7),
    Need.RESULTS: timedelta(days=7),
    Need.MINUTES: timedelta(days=7),
    Need.ACTIONS: timedelta(days=14),
    Need.TOOLS: timedelta(days=14),
}
"""How soon to act if there is no deadline. Everything else can wait for `LONG`."""
LONG = timedelta(days=28)


def rank_need(need: Need, until: datetime | None, now: datetime) -> tuple[datetime, int]:
    """The key for sorting: when it will be too late. What is too late already does not come first."""
    ends = until if until and until > now else now + WITHIN.get(need, LONG)
    if need is Need.PROPOSALS:  # somebody waits for the answer
        ends = min(ends, now + WITHIN[Need.ADMISSION])
    return ends, list(Need).index(need)
