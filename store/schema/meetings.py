"""The tables of meetings, with their sessions, attendance, agendas, decisions, action items and minutes.

Two stored names mislead. The minutes of a meeting are in `notes` and `note_versions`, while the table
`minutes` has the single decisions and notes from which they are written.

The `day_…` tables record how things were at the time of a meeting, so that later changes do not alter its
minutes.
"""

from sqlalchemy import CheckConstraint, Column, ForeignKey, Index, Integer, Text, UniqueConstraint, text

from bot.domain.meetings.agenda import ItemKind, ItemState
from bot.domain.meetings.attendance import Presence
from bot.domain.meetings.corrections import FactKind
from bot.domain.meetings.decisions import EntryKind
from bot.domain.meetings.meetings import Attendance
from bot.domain.meetings.minutes import ErasureScope
from store.schema.types import (
    EnumText,
    Flag,
    Id,
    Json,
    id_column,
    instant_column,
    optional_instant_column,
    partial_index,
    table,
    text_column,
)

meetings = table(
    "meetings",
    id_column(),
    text_column("key"),
    text_column("title"),
    instant_column("starts_at"),
    instant_column("ends_at"),
    text_column("zone"),
    Column("link", Text),
    optional_instant_column("dropped_at"),
    Column("place", Text),
    Column("chair", Text),
    optional_instant_column("adjourned_at"),
    Column("own_title", Text),
    Column("notice_days", Integer),
    optional_instant_column("notice_sent_at"),
    optional_instant_column("notified_start"),
    optional_instant_column("minuted_start"),
    optional_instant_column("minuted_end"),
    UniqueConstraint("key"),
    Index(None, "ends_at"),
    never_reuse_ids=True,
)
"""The meetings of the whole community.

- `key` identifies a meeting, so that adding it twice creates only one.
- `link` is the URL for taking part online, and `place` is where people meet in person.
- `own_title` is the title that a secretary has given it later. The calendar rule only changes `title`.
- `notice_days` is how many days before it the formal notice is due, if it has one.
- `minuted_start` and `minuted_end` are the times that a secretary has entered for its minutes.
- `chair` is the name of the person who chairs it.
- `dropped_at` is when it was cancelled, and `adjourned_at` is when the chair or the secretariat ended it.
"""

meeting_moves = table(
    "meeting_moves",
    id_column(),
    Column("meeting_id", Id, ForeignKey("meetings.id"), nullable=False, index=True),
    instant_column("was"),
    instant_column("becomes"),
    Column("member_id", Id, ForeignKey("members.id")),
    instant_column("at"),
)
"""Changes of a meeting's start, from `was` to `becomes`.

`member_id` is NULL if a change to the community's calendar has moved the meeting.
"""

meeting_changes = table(
    "meeting_changes",
    id_column(),
    Column("meeting_id", Id, ForeignKey("meetings.id"), nullable=False, index=True),
    Column("heard", Json, nullable=False),
    optional_instant_column("shown_at"),
    never_reuse_ids=True,
)
"""Changes of a meeting, each of which is announced by one message in its channels.

`heard` has the earlier values of the facts that have changed. While `shown_at` is NULL, further corrections
are added to the same row.
"""

registrations = table(
    "registrations",
    Column("meeting_id", Id, ForeignKey("meetings.id"), primary_key=True),
    Column("organisation_id", Id, ForeignKey("organisations.id"), primary_key=True),
    text_column("attendance", Attendance),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    instant_column("at"),
    without_rowid=True,
)
"""Each organisation's answer to “Are you coming?”, and the member who gave it."""

sign_ups = table(
    "sign_ups",
    id_column(),
    Column("meeting_id", Id, ForeignKey("meetings.id"), nullable=False),
    Column("organisation_id", Id, ForeignKey("organisations.id"), nullable=False),
    text_column("attendance", Attendance),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    instant_column("at"),
    Column("is_from_mark", Flag, nullable=False, server_default="0"),
    Index(None, "member_id", "meeting_id"),
)
"""Each person's own answer to “Are you coming?”. If they have several rows, the latest counts.

A row with `is_from_mark` is not an answer that they gave. Plenary derived it when their attendance was
entered in `marks`, and kept their own answer too. Merging two members who are the same person also leaves
several rows.
"""

guests = table(
    "guests",
    id_column(),
    Column("meeting_id", Id, ForeignKey("meetings.id"), nullable=False, index=True),
    text_column("name"),
    Column("presence", EnumText(Presence)),
    Column("may_be_namesake", Flag, nullable=False, server_default="1"),
    never_reuse_ids=True,
)
"""The guests of meetings. `name` is empty once it is erased. `presence` is NULL while a guest is expected.

`may_be_namesake` is false if no member or other guest had the same name when the guest was added.
"""

proxies = table(
    "proxies",
    id_column(),
    Column("meeting_id", Id, ForeignKey("meetings.id"), nullable=False, index=True),
    Column("giver_id", Id, ForeignKey("members.id"), nullable=False),
    Column("holder_id", Id, ForeignKey("members.id"), nullable=False),
    Column("secretary_id", Id, ForeignKey("members.id")),
    instant_column("given_at"),
    optional_instant_column("confirmed_at"),
    optional_instant_column("ended_at"),
    Column("was_used", Flag, nullable=False, server_default="0"),
    never_reuse_ids=True,
)
"""Who may vote for whom at a club's meeting. `Proxy` explains the columns."""

backgrounds = table(
    "backgrounds",
    Column("about", Text, primary_key=True),
    Column("subject_id", Id, primary_key=True),
    text_column("text"),
    text_column("papers"),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    instant_column("at"),
)
"""The reading material for an agenda item, a vote or a meeting.

`about` says which of these three `subject_id` refers to. `papers` has one title and URL per line.
"""

meeting_sites = table(
    "meeting_sites",
    id_column(),
    Column("meeting_id", Id, ForeignKey("meetings.id"), nullable=False),
    text_column("name"),
    text_column("zone"),
    UniqueConstraint("meeting_id", "name"),
)
"""The venues of meetings, with their time zones."""

sessions = table(
    "sessions",
    id_column(),
    Column("meeting_id", Id, ForeignKey("meetings.id"), nullable=False, index=True),
    text_column("title"),
    instant_column("starts_at"),
    instant_column("ends_at"),
    text_column("zone"),
    Column("sites", Json, nullable=False),
    text_column("uid"),
    Column("revision", Integer, nullable=False),
    instant_column("changed_at"),
    optional_instant_column("dropped_at"),
    UniqueConstraint("uid"),
    never_reuse_ids=True,
)
"""The sessions of meetings.

`sites` has ids from `meeting_sites`, and is empty for all venues. Calendars identify a session by `uid` and
`revision`. A cancelled session stays, with a `dropped_at`, because calendars still show it.
"""

phases = table(
    "phases",
    Column("meeting_id", Id, ForeignKey("meetings.id"), primary_key=True),
    Column("phase", Text, primary_key=True),
    instant_column("at"),
    without_rowid=True,
)
"""The deadlines of meetings that somebody has set by hand. All others follow from the meeting's date.

`phase` names the deadline: "papers" (reports are due), "freeze" (the agenda closes), "voting" (the voting
window closes) or "record" (the minutes are drafted).
"""

marks = table(
    "marks",
    id_column(),
    Column("session_id", Id, ForeignKey("sessions.id"), nullable=False, index=True),
    Column("organisation_id", Id, ForeignKey("organisations.id"), nullable=False),
    text_column("presence", Presence),
    Column("member_id", Id, ForeignKey("members.id")),
    Column("said_by", Id, ForeignKey("members.id"), nullable=False),
    instant_column("at"),
    Column("has_left", Flag, nullable=False, server_default="0"),
)
"""Marks of attendance: check-ins and roll-call entries for a session.

`member_id` is the person who checked in, or NULL for a roll-call. `said_by` is the member who entered the
mark. `has_left` says that they left early.

Rows change only when two members are merged. Discarding a correction of the minutes deletes the rows that it
added.
"""


notes = table(
    "notes",
    Column("meeting_id", Id, ForeignKey("meetings.id"), primary_key=True, autoincrement=False),
    Column("year", Integer),
    Column("place", Integer),
    optional_instant_column("published_at"),
    Column("erased", EnumText(ErasureScope)),
    Column("says_representative", Flag),
    UniqueConstraint("year", "place"),
    CheckConstraint("(year IS NULL) = (place IS NULL)", name="number"),
)
"""The minutes of each meeting. Their text is in `note_versions`.

- `year` and `place` are the number of published minutes. `place` counts within the year.
- `erased` says what the erasure of a person has changed since they were published: "text" if their stored
  text has changed, or "person" if they only refer to that person by id.
- `says_representative` says whether the public edition replaces a name with “a representative of” the
  organisation.
"""


note_versions = table(
    "note_versions",
    Column("meeting_id", Id, ForeignKey("notes.meeting_id"), primary_key=True),
    Column("version", Integer, primary_key=True),
    text_column("content"),
    Column("member_id", Id, ForeignKey("members.id")),
    instant_column("at"),
    without_rowid=True,
)
"""The versions of the minutes. `content` is JSON, and `member_id` is NULL for an automatic draft."""


note_calls = table(
    "note_calls",
    Column("vote_id", Id, ForeignKey("votes.id"), primary_key=True, autoincrement=False),
    Column("meeting_id", Id, ForeignKey("notes.meeting_id"), nullable=False, index=True),
)
"""The consensus calls on a meeting's minutes. Each of them is a vote."""


agenda_items = table(
    "agenda_items",
    id_column(),
    Column("meeting_id", Id, ForeignKey("meetings.id"), nullable=False, index=True),
    text_column("title"),
    text_column("kind", ItemKind),
    text_column("state", ItemState),
    Column("place", Integer, nullable=False),
    instant_column("proposed_at"),
    Column("member_id", Id, ForeignKey("members.id")),
    Column("group_id", Id, ForeignKey("groups.id")),
    Column("minutes", Integer),
    text_column("source"),
    optional_instant_column("begun_at"),
    Column("session_id", Id),
    optional_instant_column("placed_at"),
    Column("usual", Text),
    optional_instant_column("timed_at"),
    Column("series_id", Id),
    Column("asks_everybody", Flag, nullable=False, server_default="0"),
    Column("notice_digest", Text),
    Index("uq_agenda_items_usual", "meeting_id", "usual", unique=True),
    Index("uq_agenda_items_series", "meeting_id", "series_id", unique=True),
    never_reuse_ids=True,
)
"""The items on the agendas of meetings.

- `place` is the position on the agenda, and `minutes` is the planned duration.
- `source` says what an automatically added item is about, such as a group or a vote. It is empty otherwise.
- `usual` marks the two items that usually begin and end an agenda: the opening and other business. Their
  `source` is empty.
- `begun_at` is when the meeting took up the item.
- `placed_at` is when a person last ordered the agenda, and `timed_at` is when one last set the item's
  duration.
- `series_id` refers to `item_series`.
- `asks_everybody` says that a club's vote or election at this item is not only for those present.
- `notice_digest` is the hash of what the meeting's notice said about it, or NULL if that did not have it.
"""


HAS_SOURCE = text("source <> ''")
partial_index(
    "uq_agenda_items_source", agenda_items.c.meeting_id, agenda_items.c.source, unique=True, where=HAS_SOURCE
)


item_series = table(
    "item_series",
    Column("id", Id, primary_key=True, autoincrement=False),
    text_column("title"),
    text_column("kind", ItemKind),
    Column("minutes", Integer),
)
"""Agenda items that repeat at every meeting.

`id` is that of the first item, and `minutes` is the planned duration. A series that stops is deleted.
"""


agenda_freezes = table(
    "agenda_freezes",
    Column("meeting_id", Id, ForeignKey("meetings.id"), primary_key=True),
    instant_column("at"),
    Column("member_id", Id, ForeignKey("members.id")),
    without_rowid=True,
)
"""Closed agendas. `member_id` is NULL if the agenda closed automatically at its deadline."""


minutes = table(
    "minutes",
    id_column(),
    Column("meeting_id", Id, ForeignKey("meetings.id"), nullable=False),
    text_column("kind", EntryKind),
    Column("number", Integer, nullable=False),
    text_column("text"),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    instant_column("at"),
    Column("item_id", Id, ForeignKey("agenda_items.id")),
    Column("markdown_from", Integer),
    optional_instant_column("saved_at"),
    Column("hands", Text),
    Column("present", Integer),
    Column("quorum", Integer),
    Column("is_late", Flag),
    Column("is_rejected", Flag, nullable=False, server_default="0"),
    Column("represented", Integer, nullable=False, server_default="0"),
    Column("counts_represented", Flag, nullable=False, server_default="1"),
    UniqueConstraint("meeting_id", "kind", "number"),
    never_reuse_ids=True,
)
"""The decisions that a meeting took without a vote, and its notes on the discussion.

- `kind` is "decision" or "discussion". `number` counts the entries of one kind within the meeting.
- `markdown_from` is the first version of the text that is Markdown. Earlier ones are plain text.
- `saved_at` is when the notes were last saved. It is NULL for a decision.
- `hands` is the show of hands with its result, as JSON.
- `is_rejected` says that the proposal was rejected without a show of hands.
- `present` and `quorum` say how many voters were present and how many had to be. `is_late` says that the
  decision was recorded after the meeting.
- `represented` is how many more had a proxy there. `counts_represented` says whether they count as present.
"""

IS_WITHDRAWN_DECISION = text("text = '' AND kind = 'decision'")
partial_index("ix_minutes_removed", minutes.c.id, where=IS_WITHDRAWN_DECISION)


minute_versions = table(
    "minute_versions",
    Column("minute_id", Id, ForeignKey("minutes.id"), primary_key=True),
    Column("version", Integer, primary_key=True),
    Column("text", Text, nullable=False),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    instant_column("at"),
    Column("hands", Text),
    Column("is_rejected", Flag, nullable=False, server_default="0"),
    without_rowid=True,
)
"""The earlier texts of rows in `minutes`. `member_id` and `at` say who replaced each text, and when."""


minute_texts = table(
    "minute_texts",
    Column("meeting_id", Id, ForeignKey("meetings.id"), primary_key=True),
    Column("key", Text, primary_key=True),
    Column("language", Text, primary_key=True),
    Column("text", Text),
    text_column("source"),
    Column("member_id", Id, ForeignKey("members.id")),
    instant_column("at"),
)
"""The secretariat's own wordings and translations of texts in the minutes.

- `key` identifies the text, such as "report-7".
- `language` is empty for a wording that applies in every language.
- `text` is NULL after it was withdrawn.
- `source` is, for a translation, the digest of the original.
"""


minuted_facts = table(
    "minuted_facts",
    Column("meeting_id", Id, ForeignKey("meetings.id"), primary_key=True),
    Column("kind", EnumText(FactKind), primary_key=True),
    Column("key", Text, primary_key=True),
    Column("text", Text),
    text_column("detail"),
    Column("member_id", Id, ForeignKey("members.id")),
    optional_instant_column("due_at"),
    Column("is_rejected", Flag, nullable=False, server_default="0"),
)
"""The facts as they were at the latest version of unpublished minutes.

Plenary compares them with the current facts to find what has been corrected since.

`kind` says what the fact is, such as a decision, an action item, the chair or the attendance. It determines
what `key` and `detail` mean; `FactKind` lists all cases. For example, an action item has its id as the `key`,
and its owner in `member_id`. For the attendance, `detail` is the number of marks.
"""


actions = table(
    "actions",
    id_column(),
    Column("meeting_id", Id, ForeignKey("meetings.id"), index=True),
    text_column("text"),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False, index=True),
    Column("organisation_id", Id, ForeignKey("organisations.id")),
    instant_column("due_at"),
    Column("giver_id", Id, ForeignKey("members.id"), nullable=False),
    instant_column("given_at"),
    optional_instant_column("done_at"),
    Column("done_by", Id, ForeignKey("members.id")),
    Column("group_id", Id),
    Column("item_id", Id),
    optional_instant_column("withdrawn_at"),
    Column("call_id", Id),
    never_reuse_ids=True,
)
"""Action items. `member_id` is the owner, and `giver_id` is the member who assigned it.

`item_id` is the agenda item during which it was assigned, and `call_id` the call from which it has come.
"""

IS_WITHDRAWN_ACTION = text("withdrawn_at IS NOT NULL")
partial_index("ix_actions_removed", actions.c.id, where=IS_WITHDRAWN_ACTION)

day_organisations = table(
    "day_organisations",
    Column("meeting_id", Id, ForeignKey("meetings.id"), primary_key=True),
    Column("organisation_id", Id, ForeignKey("organisations.id"), primary_key=True),
    text_column("name"),
    without_rowid=True,
)
"""The organisations that were members of the community when a meeting ended.

`name` is empty if the organisation stands for one person in a club.
"""

day_people = table(
    "day_people",
    id_column(),
    Column("meeting_id", Id, ForeignKey("meetings.id"), nullable=False, index=True),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False, index=True),
    Column("organisation_id", Id, ForeignKey("organisations.id")),
    Column("role", Text),
)
"""Each person's organisation and community role when a meeting ended.

A person has several rows if they had several roles, or after two members were merged.
"""

day_quorums = table(
    "day_quorums",
    Column("meeting_id", Id, ForeignKey("meetings.id"), primary_key=True, autoincrement=False),
    Column("quorum", Json, nullable=False),
    Column("non_voters", Json, nullable=False),
    Column("proxies_per_holder", Integer, nullable=False, server_default="0"),
    Column("counts_represented", Flag, nullable=False, server_default="1"),
)
"""The quorum rule that applied when a club's meeting began.

`non_voters` has the ids of the organisations without a vote. The last two columns are its `ProxyRule`.
"""

day_owners = table(
    "day_owners",
    Column("action_id", Id, ForeignKey("actions.id"), primary_key=True, autoincrement=False),
    Column("member_id", Id, ForeignKey("members.id")),
    Column("organisation_id", Id, ForeignKey("organisations.id")),
)
"""The owner of an action item at the end of its meeting, if it has been reassigned since.

`member_id` is NULL if an earlier release merged that member into another.
"""
