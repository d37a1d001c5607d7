"""When tasks appear on the desk, which is the secretariat's to-do list, and in which order."""

from collections.abc import Mapping
from datetime import datetime, timedelta
from enum import Enum

LOW_TURNOUT_NOTICE = timedelta(days=3)
"""How long before its deadline an open vote with too few ballots becomes a task."""
MEETING_PREPARATION_PERIOD = timedelta(weeks=2)
"""How long before a meeting its preparation becomes a task, even if the community sends no reminders."""
AGENDA_CHECK_NOTICE = timedelta(weeks=1)
"""How long before the agenda closes the secretariat is asked to check it."""
MANDATE_NOTICE = timedelta(weeks=6)
"""How long before its end a group's mandate becomes a task. Until then, only the leads are reminded."""


class TaskKind(Enum):
    """The reasons for the secretariat to act. Each value describes its reason.

    Of two equally urgent tasks, the one listed first comes first. “Tools” are programs that use a webhook or
    an API token, and “actions” are the action items of meetings.
    """

    PEOPLE = "the community has no members yet"
    LEADING = "a meeting is under way"
    VOTES = "votes are paused, or close soon and lack ballots"
    ADMISSION = "people or a workspace wait to be let in"
    CLOSED = "somebody with a closed account may have left"
    BACKUPS = "backups fail, or one is too old"
    UNREACHED = "people who act for others hear nothing from us"
    NAMES = "texts may still name somebody who was erased"
    ENQUIRIES = "messages to the secretariat wait for a reply"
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
    GONE = "members have not taken part for years"
    GROUP = "there is no group"
    CALENDAR = "no meeting is planned"


RESPONSE_TIMES: Mapping[TaskKind, timedelta] = {
    TaskKind.PEOPLE: timedelta(0),
    TaskKind.LEADING: timedelta(0),
    TaskKind.ADMISSION: timedelta(days=1),
    TaskKind.CLOSED: timedelta(days=1),
    TaskKind.BACKUPS: timedelta(days=1),
    TaskKind.UNREACHED: timedelta(days=3),
    TaskKind.NAMES: timedelta(days=3),
    TaskKind.ENQUIRIES: timedelta(days=3),
    TaskKind.VERSIONS: timedelta(days=3),
    TaskKind.REPORTS: timedelta(days=7),
    TaskKind.MEETING: timedelta(days=7),
    TaskKind.RESULTS: timedelta(days=7),
    TaskKind.MINUTES: timedelta(days=7),
    TaskKind.ACTIONS: timedelta(days=14),
    TaskKind.TOOLS: timedelta(days=14),
}
"""How soon to act on a task that has no deadline. Other kinds get `DEFAULT_RESPONSE_TIME`."""
DEFAULT_RESPONSE_TIME = timedelta(days=28)


def rank_task(kind: TaskKind, deadline: datetime | None, now: datetime) -> tuple[datetime, int]:
    """Returns a task's sort key: (the time by which to act, the position of its kind).

    A task whose deadline has passed is treated as having none, so that it does not come first.
    """
    if deadline and deadline > now:
        act_by = deadline
    else:
        act_by = now + RESPONSE_TIMES.get(kind, DEFAULT_RESPONSE_TIME)
    # The proposer is waiting, so this is as urgent as somebody who waits to be let in.
    if kind is TaskKind.PROPOSALS:
        act_by = min(act_by, now + RESPONSE_TIMES[TaskKind.ADMISSION])
    return act_by, list(TaskKind).index(kind)
