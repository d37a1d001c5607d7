"""The kinds of timers, and a timer that is due.

A timer is a stored row that makes the scheduler act on a subject at a given time, such as closing a vote.
"""

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum

from bot.domain.community import Community
from bot.domain.meetings.sessions import Occurrence


class TimerKind(StrEnum):
    """What the scheduler does when a timer is due.

    The `ROUTINE…` kinds are for a community with `runs_itself: yes`, where Plenary takes these steps for the
    secretariat.
    """

    ABSENCE_BEGINS = "absence-begins"
    """Begins a member's planned absence."""
    ACCOUNT_CHANGE = "account-change"
    """Applies a proposed change to somebody's accounts if they have not objected in time."""
    AGENDA_FREEZE = "agenda-freeze"
    """Closes a meeting's agenda."""
    CALL_STEP = "call-step"
    """Does what is due for a group's call, and tops up its series."""
    CONNECTION_CUT = "connection-cut"
    """Tells the secretariat that the connection to a workspace is broken."""
    DELETED_UPDATE = "deleted-update"
    """Deletes the files of an update whose chat message was deleted."""
    ENDORSEMENT_END = "endorsement-end"
    """Does nothing. Only earlier versions set it."""
    GROUP_LIFE = "group-life"
    """Takes the automatic steps in a group's life cycle, such as proposing that it becomes dormant."""
    MEETING_CHANGED = "meeting-changed"
    """Posts the collected changes to a meeting in the channels."""
    MEETING_DAY = "meeting-day"
    """Stores the members and the quorum rule on the day of a meeting, for its minutes."""
    MEETING_NOTICE = "meeting-notice"
    MEETING_OVER = "meeting-over"
    """Plans the calendar and the reminders again after a meeting."""
    NOMINATIONS_CLOSE = "nominations-close"
    MINUTES_DRAFT = "note-draft"
    """Drafts the minutes, and asks the secretariat to check them."""
    MINUTES_INDEX = "note-index"
    """Adds published minutes to the search index."""
    PROMPTS = "prompts"
    """Plans the reminders."""
    QUICK_POLL_CLOSE = "quick-poll-close"
    RETENTION = "retention"
    """Deletes expired personal data."""
    ROUTINE = "routine"
    """Sets a timer of the next four kinds for each step that is due."""
    ROUTINE_DRAFT = "routine-draft"
    """Drafts the minutes."""
    ROUTINE_FINAL = "routine-final"
    """Makes a vote's result final."""
    ROUTINE_OPEN = "routine-open"
    """Opens a vote at its agenda item."""
    ROUTINE_PUBLISH = "routine-publish"
    """Publishes the minutes."""
    SECRET_EXPIRES = "secret-expires"  # noqa: S105 - a name
    """Warns the secretariat that a Microsoft client secret is about to expire."""
    STANDING_SETTLE = "standing-settle"
    """Makes the organisations inactive that were warned and have done nothing since."""
    STANDING_WARN = "standing-warn"
    """Warns the organisations that would become inactive after a meeting."""
    TERM_ENDING = "term-ending"
    """Reminds the secretariat that a seat's term ends soon."""
    TERMS_BEGIN = "terms-begin"
    """Gives the winners of an election their seats."""
    UNREPRESENTED = "unrepresented"
    """Records that an organisation has left a group, because it named no new representative in time."""
    VOTE_CERTIFY = "vote-certify"
    """Sends a reminder to certify a result."""
    VOTE_CLOSE = "vote-close"
    VOTE_LOT = "vote-lot"
    """Runs a vote's random draw without the number that the chair should have entered."""
    VOTE_OBJECTIONS = "vote-objections"
    """Lets objections to minutes lapse, and sends reminders about them."""
    VOTE_AWAITS_ROOM = "vote-awaits-room"
    """Tries again to open a vote of those present."""
    VOTE_OPEN = "vote-open"
    VOTE_RIGHT_ENDS = "vote-right-ends"
    """A club's member loses their vote."""
    VOTE_REQUESTS = "vote-requests"
    """Does nothing. Only earlier versions set it."""
    VOTE_TIE = "vote-tie"
    """Settles a tie that the chair has not decided in time."""


@dataclass(frozen=True, slots=True)
class Timer:
    """A due timer. Moving a timer keeps its `key`, so there is never a second one."""

    key: str
    kind: str
    """The value of a `TimerKind`, or an unknown one that a newer version has stored."""
    subject_id: int
    due_at: datetime


ListOccurrences = Callable[[Community, datetime], Iterable[Occurrence]]
"""A function that yields the regular meetings that a community's calendar rule calls for.

It yields those that end after the given instant, in order. There may be infinitely many.
"""
