"""Meetings with their sessions, sign-ups, attendance, agendas, decisions, actions and minutes."""

from __future__ import annotations

from sqlalchemy import CheckConstraint, Column, ForeignKey, Index, Integer, Text, UniqueConstraint, text

from bot.domain.meetings.agenda import ItemKind, ItemState
from bot.domain.meetings.attendance import Presence
from bot.domain.meetings.corrections import FactKind
from bot.domain.meetings.decisions import EntryKind
from bot.domain.meetings.meetings import Attendance
from bot.domain.meetings.minutes import ErasureScope
from store.schema.types import (
    Choice,
    Flag,
    Id,
    Json,
    instant,
    instant_if_any,
    number,
    partial_index,
    table,
    words,
)

meetings = table(
    "meetings",
    number(),
    words("key"),
    words("title"),
    instant("starts_at"),
    instant("ends_at"),
    words("zone"),
    Column("link", Text),
    instant_if_any("dropped_at"),
    Column("place", Text),
    Column("chair", Text),
    instant_if_any("adjourned_at"),
    UniqueConstraint("key"),
    Index(None, "ends_at"),
    numbered=True,
)

meeting_moves = table(
    "meeting_moves",
    number(),
    Column("meeting_id", Id, ForeignKey("meetings.id"), nullable=False, index=True),
    instant("was"),
    instant("becomes"),
    Column("member_id", Id, ForeignKey("members.id")),
    instant("at"),
)
"""`member_id` is null if a changed calendar has moved the meeting."""

meeting_changes = table(
    "meeting_changes",
    number(),
    Column("meeting_id", Id, ForeignKey("meetings.id"), nullable=False, index=True),
    Column("heard", Json, nullable=False),
    instant_if_any("shown_at"),
    numbered=True,
)

registrations = table(
    "registrations",
    Column("meeting_id", Id, ForeignKey("meetings.id"), primary_key=True),
    Column("organisation_id", Id, ForeignKey("organisations.id"), primary_key=True),
    words("attendance", Attendance),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    instant("at"),
    keyed=True,
)

sign_ups = table(
    "sign_ups",
    number(),
    Column("meeting_id", Id, ForeignKey("meetings.id"), nullable=False),
    Column("organisation_id", Id, ForeignKey("organisations.id"), nullable=False),
    words("attendance", Attendance),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    instant("at"),
    Column("is_from_mark", Flag, nullable=False, server_default="0"),
    Index(None, "member_id", "meeting_id"),
)
"""Each person's own answer, and one that follows from a later mark of attendance.

Merged members have several rows too. The latest counts.
"""

guests = table(
    "guests",
    number(),
    Column("meeting_id", Id, ForeignKey("meetings.id"), nullable=False, index=True),
    words("name"),
    Column("presence", Choice(Presence)),
    numbered=True,
)
"""`name` is empty once it is erased. `presence` is null while a guest is only expected."""

backgrounds = table(
    "backgrounds",
    Column("about", Text, primary_key=True),
    Column("subject_id", Id, primary_key=True),
    words("text"),
    words("papers"),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    instant("at"),
)
"""What to read about an agenda item, a vote or a meeting. `papers` has an address and a title per line."""

meeting_sites = table(
    "meeting_sites",
    number(),
    Column("meeting_id", Id, ForeignKey("meetings.id"), nullable=False),
    words("name"),
    words("zone"),
    UniqueConstraint("meeting_id", "name"),
)

sessions = table(
    "sessions",
    number(),
    Column("meeting_id", Id, ForeignKey("meetings.id"), nullable=False, index=True),
    words("title"),
    instant("starts_at"),
    instant("ends_at"),
    words("zone"),
    Column("sites", Json, nullable=False),
    words("uid"),
    Column("revision", Integer, nullable=False),
    instant("changed_at"),
    instant_if_any("dropped_at"),
    UniqueConstraint("uid"),
    numbered=True,
)
"""`sites` are ids. Cancelled sessions stay, because calendars still show them."""

phases = table(
    "phases",
    Column("meeting_id", Id, ForeignKey("meetings.id"), primary_key=True),
    Column("phase", Text, primary_key=True),
    instant("at"),
    keyed=True,
)
"""Phases with a time of their own. All others are calculated from the meeting's date."""

marks = table(
    "marks",
    number(),
    Column("session_id", Id, ForeignKey("sessions.id"), nullable=False, index=True),
    Column("organisation_id", Id, ForeignKey("organisations.id"), nullable=False),
    words("presence", Presence),
    Column("member_id", Id, ForeignKey("members.id")),
    Column("said_by", Id, ForeignKey("members.id"), nullable=False),
    instant("at"),
    Column("has_left", Flag, nullable=False, server_default="0"),
)
"""Reported attendance. Rows never change, but discarding a correction of the minutes deletes its rows."""


notes = table(
    "notes",
    Column("meeting_id", Id, ForeignKey("meetings.id"), primary_key=True, autoincrement=False),
    Column("year", Integer),
    Column("place", Integer),
    instant_if_any("published_at"),
    Column("erased", Choice(ErasureScope)),
    Column("says_representative", Flag),
    UniqueConstraint("year", "place"),
    CheckConstraint("(year IS NULL) = (place IS NULL)", name="number"),
)


note_versions = table(
    "note_versions",
    Column("meeting_id", Id, ForeignKey("notes.meeting_id"), primary_key=True),
    Column("version", Integer, primary_key=True),
    words("content"),
    Column("member_id", Id, ForeignKey("members.id")),
    instant("at"),
    keyed=True,
)


note_calls = table(
    "note_calls",
    Column("vote_id", Id, ForeignKey("votes.id"), primary_key=True, autoincrement=False),
    Column("meeting_id", Id, ForeignKey("notes.meeting_id"), nullable=False, index=True),
)


agenda_items = table(
    "agenda_items",
    number(),
    Column("meeting_id", Id, ForeignKey("meetings.id"), nullable=False, index=True),
    words("title"),
    words("kind", ItemKind),
    words("state", ItemState),
    Column("place", Integer, nullable=False),
    instant("proposed_at"),
    Column("member_id", Id, ForeignKey("members.id")),
    Column("group_id", Id, ForeignKey("groups.id")),
    Column("minutes", Integer),
    words("source"),
    instant_if_any("begun_at"),
    Column("session_id", Id),
    instant_if_any("placed_at"),
    Column("usual", Text),
    instant_if_any("timed_at"),
    Column("series_id", Id),
    Index("uq_agenda_items_usual", "meeting_id", "usual", unique=True),
    Index("uq_agenda_items_series", "meeting_id", "series_id", unique=True),
    numbered=True,
)


BY_ITSELF = text("source <> ''")
partial_index(
    "uq_agenda_items_source", agenda_items.c.meeting_id, agenda_items.c.source, unique=True, where=BY_ITSELF
)


item_series = table(
    "item_series",
    Column("id", Id, primary_key=True, autoincrement=False),
    words("title"),
    words("kind", ItemKind),
    Column("minutes", Integer),
)
"""Items that repeat at every meeting. `id` is that of the first item. A series that stops is deleted."""


agenda_freezes = table(
    "agenda_freezes",
    Column("meeting_id", Id, ForeignKey("meetings.id"), primary_key=True),
    instant("at"),
    Column("member_id", Id, ForeignKey("members.id")),
    keyed=True,
)
"""Closed agendas. `member_id` is NULL if the meeting's phase closed it."""


minutes = table(
    "minutes",
    number(),
    Column("meeting_id", Id, ForeignKey("meetings.id"), nullable=False),
    words("kind", EntryKind),
    Column("number", Integer, nullable=False),
    words("text"),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    instant("at"),
    Column("item_id", Id, ForeignKey("agenda_items.id")),
    Column("markdown_from", Integer),
    instant_if_any("saved_at"),
    Column("hands", Text),
    Column("present", Integer),
    Column("quorum", Integer),
    Column("is_late", Flag),
    UniqueConstraint("meeting_id", "kind", "number"),
    numbered=True,
)
"""Decisions of the room and points of discussion. `present`, `quorum` and `is_late` are a `Headcount`."""


minute_versions = table(
    "minute_versions",
    Column("minute_id", Id, ForeignKey("minutes.id"), primary_key=True),
    Column("version", Integer, primary_key=True),
    Column("text", Text, nullable=False),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    instant("at"),
    Column("hands", Text),
    keyed=True,
)


minute_texts = table(
    "minute_texts",
    Column("meeting_id", Id, ForeignKey("meetings.id"), primary_key=True),
    Column("key", Text, primary_key=True),
    Column("language", Text, primary_key=True),
    Column("text", Text),
    words("source"),
    Column("member_id", Id, ForeignKey("members.id")),
    instant("at"),
)


minuted_facts = table(
    "minuted_facts",
    Column("meeting_id", Id, ForeignKey("meetings.id"), primary_key=True),
    Column("kind", Choice(FactKind), primary_key=True),
    Column("key", Text, primary_key=True),
    Column("text", Text),
    words("detail"),
    Column("member_id", Id, ForeignKey("members.id")),
    instant_if_any("due_at"),
)
"""The facts behind the latest version of unpublished minutes. `member_id` owns an action."""


actions = table(
    "actions",
    number(),
    Column("meeting_id", Id, ForeignKey("meetings.id"), index=True),
    words("text"),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False, index=True),
    Column("organisation_id", Id, ForeignKey("organisations.id")),
    instant("due_at"),
    Column("giver_id", Id, ForeignKey("members.id"), nullable=False),
    instant("given_at"),
    instant_if_any("done_at"),
    Column("done_by", Id, ForeignKey("members.id")),
    Column("group_id", Id),
    Column("item_id", Id),
    instant_if_any("withdrawn_at"),
    numbered=True,
)

day_organisations = table(
    "day_organisations",
    Column("meeting_id", Id, ForeignKey("meetings.id"), primary_key=True),
    Column("organisation_id", Id, ForeignKey("organisations.id"), primary_key=True),
    words("name"),
    keyed=True,
)
"""The members when a meeting ended. `name` is empty for a person's own membership."""

day_people = table(
    "day_people",
    number(),
    Column("meeting_id", Id, ForeignKey("meetings.id"), nullable=False, index=True),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False, index=True),
    Column("organisation_id", Id, ForeignKey("organisations.id")),
    Column("role", Text),
)
"""Everybody's organisation when a meeting ended. Several roles or a merge give a person several rows."""

day_quorums = table(
    "day_quorums",
    Column("meeting_id", Id, ForeignKey("meetings.id"), primary_key=True, autoincrement=False),
    Column("quorum", Json, nullable=False),
    Column("non_voters", Json, nullable=False),
)
"""The rule for the quorum when a club's meeting began, and the ids of the organisations without a vote."""

day_owners = table(
    "day_owners",
    Column("action_id", Id, ForeignKey("actions.id"), primary_key=True, autoincrement=False),
    Column("member_id", Id, ForeignKey("members.id")),
    Column("organisation_id", Id, ForeignKey("organisations.id")),
)
"""Who owned an action before it was handed over. `member_id` is null if an earlier release merged them."""
