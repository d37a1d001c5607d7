"""The community's file, and groups with their seats, memberships, mandates, updates, outputs and calls."""

from __future__ import annotations

from sqlalchemy import CheckConstraint, Column, ForeignKey, Index, Integer, Text, UniqueConstraint, text

from bot.domain.groups.groups import GroupState, Role
from bot.domain.groups.standing import Standing
from bot.domain.rhythms import Rhythm
from store.schema.people import IN_FORCE
from store.schema.types import Flag, Id, Json, instant, instant_if_any, number, partial_index, table, words

community = table(
    "community",
    Column("id", Id, primary_key=True, autoincrement=False),
    words("source"),
    words("hash"),
    instant("loaded_at"),
    Column("instead_of", Text),
    Column("settings", Text, nullable=False, server_default=""),
    CheckConstraint("id = 1", name="one"),
)
"""`instead_of` is the community in the settings that an operator replaced by loading this one.

`settings` has the values from chat as a JSON object, or is empty.
"""

groups = table(
    "groups",
    number(),
    words("slug"),
    words("state"),
    instant("state_since"),
    instant("founded_at"),
    Column("last_entry", Json),
    Column("changes", Json),
    UniqueConstraint("slug"),
)
"""`last_entry` has the names of a closed group that the community's file no longer contains.

`changes` has the `names` and the `purpose` that a secretary has given it since, as far as there are any."""

proposals = table(
    "proposals",
    Column("group_id", Id, ForeignKey("groups.id"), primary_key=True, autoincrement=False),
    Column("entry", Json, nullable=False),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
)
"""Names of groups that members proposed or a secretary created. All others are in the community's file."""

group_steps = table(
    "group_steps",
    number(),
    Column("group_id", Id, ForeignKey("groups.id"), nullable=False, index=True),
    words("state", GroupState),
    instant("at"),
    Column("member_id", Id, ForeignKey("members.id")),
    words("decision"),
    words("reason"),
    words("report"),
)

seats = table(
    "seats",
    number(),
    words("slug"),
    Column("group_id", Id, ForeignKey("groups.id"), nullable=False, index=True),
    Column("holder_id", Id, ForeignKey("members.id"), index=True),
    Column("stand_in_id", Id, ForeignKey("members.id"), index=True),
    instant_if_any("since"),
    instant_if_any("until"),
    Column("office", Text),
    UniqueConstraint("slug"),
)
"""`office` is the name of an office that an election has created. The file names the other seats."""

memberships = table(
    "memberships",
    number(),
    Column("group_id", Id, ForeignKey("groups.id"), nullable=False, index=True),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False, index=True),
    Column("organisation_id", Id, ForeignKey("organisations.id"), nullable=False, index=True),
    words("role", Role),
    Column("founder", Flag, nullable=False),
    instant("since"),
    instant_if_any("until"),
    CheckConstraint("founder IN (0, 1)", name="founder"),
    Index(None, "group_id", "role"),
)
"""At most one current row for each group, member and role. Ended ones stay."""

partial_index(
    "uq_memberships_in_force",
    memberships.c.group_id,
    memberships.c.member_id,
    memberships.c.role,
    unique=True,
    where=IN_FORCE,
)

wishes = table(
    "wishes",
    number(),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False, index=True),
    Column("group_id", Id, ForeignKey("groups.id"), nullable=False),
    words("role", Role),
)
"""Groups that people will join once they are confirmed for an organisation."""

group_links = table(
    "group_links",
    number(),
    Column("group_id", Id, ForeignKey("groups.id"), nullable=False),
    words("title"),
    words("url"),
)

mandates = table(
    "mandates",
    number(),
    Column("group_id", Id, ForeignKey("groups.id"), nullable=False),
    Column("version", Integer, nullable=False),
    Column("content", Json, nullable=False),
    instant("since"),
    instant_if_any("until"),
    words("reference"),
    UniqueConstraint("group_id", "version"),
)

mandate_drafts = table(
    "mandate_drafts",
    Column("group_id", Id, ForeignKey("groups.id"), primary_key=True, autoincrement=False),
    Column("content", Json, nullable=False),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    instant("at"),
)

deliveries_made = table(
    "deliveries_made",
    Column("group_id", Id, ForeignKey("groups.id"), primary_key=True),
    Column("number", Integer, primary_key=True),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    instant("at"),
    keyed=True,
)
"""Finished deliverables. Their numbers are the same in every version of the mandate."""

updates = table(
    "updates",
    number(),
    Column("group_id", Id, ForeignKey("groups.id"), nullable=False),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    Column("organisation_id", Id, ForeignKey("organisations.id"), nullable=False),
    words("text"),
    instant("posted_at"),
    Column("meeting_id", Id, ForeignKey("meetings.id"), index=True),
    instant_if_any("withdrawn_at"),
    Column("objective", Integer),
    Column("kind", Text, nullable=False, server_default="news"),
    Column("state", Text),
    Column("request", Text),
    Column("links", Text),
    Column("hidden", Text),
    Column("markdown_from", Integer),
    Column("origin", Text, index=True),
    Column("left_out", Text),
    Column("is_deleted", Flag),
    Column("output_id", Id),
    Column("output_version", Integer),
    Column("via", Text),
    Index(None, "group_id", "id"),
    Index(None, "group_id", "posted_at"),
    Index(None, "organisation_id", "group_id", "posted_at"),
    numbered=True,
)
"""Updates and reports. `origin` is the chat message in which an update was typed. `is_deleted` says that it
is withdrawn only because that message was deleted.

`left_out` has the numbers of the updates that are not attached to a report, with spaces between them.

An update with an `output_id` says that a version was published. Its kind is "news", because earlier releases
fail on an unknown kind."""

IS_GROUP_NEWS = updates.c.kind != "announcement"
IS_ACTIVITY = IS_GROUP_NEWS & updates.c.output_id.is_(None)
"""An announcement or a published version counts as nobody's news or activity."""
REMOVED_UPDATE = text("withdrawn_at IS NOT NULL")
partial_index("ix_updates_removed", updates.c.id, updates.c.hidden, where=REMOVED_UPDATE)

IS_REPORT = text("kind <> 'news'")
partial_index("ix_updates_reports", updates.c.meeting_id, updates.c.group_id, where=IS_REPORT)

update_drafts = table(
    "update_drafts",
    number(),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False, index=True),
    words("text"),
    instant("at"),
    Column("origin", Text, index=True),
    Column("update_id", Id, ForeignKey("updates.id")),
    Column("objective", Integer),
    Column("file_ids", Text),
    numbered=True,
)
"""Texts that wait for their author's “Post it”. A button is too small to hold them."""

report_drafts = table(
    "report_drafts",
    Column("group_id", Id, ForeignKey("groups.id"), primary_key=True),
    Column("meeting_id", Id, ForeignKey("meetings.id"), primary_key=True),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    words("text"),
    Column("state", Text),
    words("request"),
    words("links"),
    instant("at"),
    Column("left_out", Text),
    Column("file_ids", Text),
)

update_versions = table(
    "update_versions",
    Column("update_id", Id, ForeignKey("updates.id"), primary_key=True),
    Column("version", Integer, primary_key=True),
    Column("text", Text, nullable=False),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    instant("at"),
    keyed=True,
)

outputs = table(
    "outputs",
    number(),
    Column("group_id", Id, ForeignKey("groups.id"), nullable=False, index=True),
    words("title"),
    numbered=True,
)

output_versions = table(
    "output_versions",
    Column("output_id", Id, ForeignKey("outputs.id"), primary_key=True),
    Column("version", Integer, primary_key=True),
    words("url"),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    instant("at"),
    keyed=True,
)


calls = table(
    "calls",
    number(),
    Column("group_id", Id, ForeignKey("groups.id"), nullable=False),
    instant("starts_at"),
    instant("ends_at"),
    words("zone"),
    words("link"),
    words("topic"),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    instant("planned_at"),
    instant("changed_at"),
    Column("revision", Integer, nullable=False),
    instant_if_any("cancelled_at"),
    Column("series_id", Id, index=True),
    Column("place", Text, nullable=False, server_default=""),
    Index(None, "group_id", "ends_at"),
    numbered=True,
)

call_series = table(
    "call_series",
    Column("id", Id, ForeignKey("calls.id"), primary_key=True, autoincrement=False),
    Column("group_id", Id, ForeignKey("groups.id"), nullable=False, index=True),
    words("rhythm", Rhythm),
    instant("starts_at"),
    instant("ends_at"),
    words("zone"),
    words("link"),
    words("topic"),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    instant("planned_until"),
    instant_if_any("ended_at"),
    Column("place", Text, nullable=False, server_default=""),
)
"""The model of calls that repeat. A series has the number of its first call."""

call_absences = table(
    "call_absences",
    number(),
    Column("call_id", Id, ForeignKey("calls.id"), nullable=False, index=True),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    instant("starts_at"),
)
"""Who cannot come to a call, as long as it begins at this time. Merged members can have two rows."""

call_presences = table(
    "call_presences",
    number(),
    Column("call_id", Id, ForeignKey("calls.id"), nullable=False, index=True),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    Column("organisation_id", Id, ForeignKey("organisations.id"), nullable=False),
    instant("at"),
    Index(None, "member_id", "call_id"),
)
"""Who was in a call. Merged members can have two rows."""

news_schedules = table(
    "news_schedules",
    Column("group_id", Id, ForeignKey("groups.id"), primary_key=True, autoincrement=False),
    words("rhythm", Rhythm),
    words("begins"),
    words("question"),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    instant("set_at"),
)
"""When a group is asked for news. `begins` is a day and an hour in ISO 8601, without a time zone."""

muted_news = table(
    "muted_news",
    number(),
    Column("group_id", Id, ForeignKey("groups.id"), nullable=False, index=True),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
)
"""Who does not want these requests. Merged members can have two rows."""

muted_calls = table(
    "muted_calls",
    number(),
    Column("group_id", Id, ForeignKey("groups.id"), nullable=False),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    Index(None, "group_id", "member_id"),
)
"""Who wants no reminders of a group's calls. Merged members can have two rows."""

standing_steps = table(
    "standing_steps",
    number(),
    Column("group_id", Id, ForeignKey("groups.id"), nullable=False, index=True),
    Column("organisation_id", Id, ForeignKey("organisations.id"), nullable=False),
    words("standing", Standing),
    instant("at"),
    Column("meeting_id", Id, ForeignKey("meetings.id")),
    Column("member_id", Id, ForeignKey("members.id")),
    instant_if_any("until"),
    words("reason"),
)
"""Warnings, changes after meetings, and changes by a lead or the secretariat."""


absences = table(
    "absences",
    number(),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    instant("since"),
    instant("until"),
    Index(None, "member_id", "since"),
)
