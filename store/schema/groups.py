"""The tables of the community file, and of groups with their members, updates, outputs and calls.

When two members turn out to be the same person, they are merged. Some tables can then have two equivalent
rows for that member.
"""

from sqlalchemy import (
    CheckConstraint,
    Column,
    ForeignKey,
    Index,
    Integer,
    Text,
    UniqueConstraint,
    literal_column,
    text,
)

from bot.domain.groups.access import AccessKind
from bot.domain.groups.groups import GroupState, Role
from bot.domain.groups.standing import Standing
from bot.domain.rhythms import Rhythm
from store.schema.people import IS_IN_FORCE
from store.schema.types import (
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

community = table(
    "community",
    Column("id", Id, primary_key=True, autoincrement=False),
    text_column("source"),
    text_column("hash"),
    instant_column("loaded_at"),
    Column("instead_of", Text),
    Column("settings", Text, nullable=False, server_default=""),
    CheckConstraint("id = 1", name="one"),
)
"""The community file, in a single row.

- `source` is the file's text, and `hash` is the hash of that text.
- `instead_of` is set if an operator has loaded this file in place of the one that the environment variable
  `PLENARY_COMMUNITY` names. It is the value of that variable.
- `settings` has the values that were set in chat, as a JSON object, or is empty.
"""

groups = table(
    "groups",
    id_column(),
    text_column("slug"),
    text_column("state"),
    instant_column("state_since"),
    instant_column("founded_at"),
    Column("last_entry", Json),
    Column("changes", Json),
    optional_instant_column("private_since"),
    Column("privacy_question", Text),
    UniqueConstraint("slug"),
)
"""Groups. Their names are in the community file, or in `proposals`.

- `last_entry` has the names of a closed group that the community file no longer contains.
- `changes` has the `names` and the `purpose` that a secretary has given the group later, if any.
- `private_since` is set if only its members read its content; see `store.schema.privacy`.
- `privacy_question` is a `PrivacyQuestion`, or NULL if its leads have never been asked.
"""

access_changes = table(
    "access_changes",
    id_column(),
    Column("group_id", Id, ForeignKey("groups.id"), nullable=False, index=True),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    text_column("kind", AccessKind),
    Column("actor_id", Id, ForeignKey("members.id")),
    instant_column("at"),
    never_reuse_ids=True,
)
"""Who has gained or lost the right to read a private group, and who caused that.

The people of one change have rows that differ only in `id` and `member_id`.
"""

proposals = table(
    "proposals",
    Column("group_id", Id, ForeignKey("groups.id"), primary_key=True, autoincrement=False),
    Column("entry", Json, nullable=False),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
)
"""The groups that members proposed or a secretary created. All others are in the community file.

`entry` takes the place of the group's entry in that file, and has its names.
"""

group_steps = table(
    "group_steps",
    id_column(),
    Column("group_id", Id, ForeignKey("groups.id"), nullable=False, index=True),
    text_column("state", GroupState),
    instant_column("at"),
    Column("member_id", Id, ForeignKey("members.id")),
    text_column("decision"),
    text_column("reason"),
    text_column("report"),
)
"""The history of each group: the states that it took, and who decided that.

`member_id` is NULL for an automatic step. `report` is the final report, or the outcome of a review.
"""

seats = table(
    "seats",
    id_column(),
    text_column("slug"),
    Column("group_id", Id, ForeignKey("groups.id"), nullable=False, index=True),
    Column("holder_id", Id, ForeignKey("members.id"), index=True),
    Column("stand_in_id", Id, ForeignKey("members.id"), index=True),
    optional_instant_column("since"),
    optional_instant_column("until"),
    Column("office", Text),
    UniqueConstraint("slug"),
)
"""The seats of boards, councils and committees, with their current holders.

`stand_in_id` is the holder's alternate. `office` is the name of an office that an election has created; the
community file names all other seats.
"""

memberships = table(
    "memberships",
    id_column(),
    Column("group_id", Id, ForeignKey("groups.id"), nullable=False, index=True),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False, index=True),
    Column("organisation_id", Id, ForeignKey("organisations.id"), nullable=False, index=True),
    text_column("role", Role),
    Column("founder", Flag, nullable=False),
    instant_column("since"),
    optional_instant_column("until"),
    CheckConstraint("founder IN (0, 1)", name="founder"),
    Index(None, "group_id", "role"),
)
"""The roles of members in groups.

At most one row is current for each group, member and role. Ended rows stay, and have an `until`. A `founder`
may vote at once, without the waiting period for newcomers.
"""

partial_index(
    "uq_memberships_in_force",
    memberships.c.group_id,
    memberships.c.member_id,
    memberships.c.role,
    unique=True,
    where=IS_IN_FORCE,
)

wishes = table(
    "wishes",
    id_column(),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False, index=True),
    Column("group_id", Id, ForeignKey("groups.id"), nullable=False),
    text_column("role", Role),
)
"""The groups that people will join once their organisation is confirmed."""

group_links = table(
    "group_links",
    id_column(),
    Column("group_id", Id, ForeignKey("groups.id"), nullable=False),
    text_column("title"),
    text_column("url"),
)
"""The links that the leads keep for their group, such as its shared folder."""

mandates = table(
    "mandates",
    id_column(),
    Column("group_id", Id, ForeignKey("groups.id"), nullable=False),
    Column("version", Integer, nullable=False),
    Column("content", Json, nullable=False),
    instant_column("since"),
    optional_instant_column("until"),
    text_column("reference"),
    UniqueConstraint("group_id", "version"),
)
"""The versions of each group's mandate. `until` is NULL for the one in force.

`reference` is the decision that adopted it. It is empty if the mandate comes from the community file.
"""

mandate_drafts = table(
    "mandate_drafts",
    Column("group_id", Id, ForeignKey("groups.id"), primary_key=True, autoincrement=False),
    Column("content", Json, nullable=False),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    instant_column("at"),
)
"""New versions of mandates that no decision has adopted yet, at most one per group."""

deliveries_made = table(
    "deliveries_made",
    Column("group_id", Id, ForeignKey("groups.id"), primary_key=True),
    Column("number", Integer, primary_key=True),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    instant_column("at"),
    without_rowid=True,
)
"""The finished deliverables of mandates. This is unrelated to the outbox table `deliveries`.

`number` is the deliverable's number, which is the same in every version of the mandate.
"""

updates = table(
    "updates",
    id_column(),
    Column("group_id", Id, ForeignKey("groups.id"), nullable=False),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    Column("organisation_id", Id, ForeignKey("organisations.id"), nullable=False),
    text_column("text"),
    instant_column("posted_at"),
    Column("meeting_id", Id, ForeignKey("meetings.id"), index=True),
    optional_instant_column("withdrawn_at"),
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
    Column("is_quiet", Flag),
    Column("output_version", Integer),
    Column("via", Text),
    Column("shares_thread", Flag, nullable=False, server_default="0"),
    Column("call_id", Id),
    Column("call_part", Text),
    Index(None, "group_id", "id"),
    Index(None, "group_id", "posted_at"),
    Index(None, "organisation_id", "group_id", "posted_at"),
    never_reuse_ids=True,
)
"""The updates, reports and announcements of groups. `kind` is an `UpdateKind`; "news" is an ordinary update.

- `objective` is the number of an objective in the group's mandate.
- `state`, `request` and `links` belong to a report: how the group is doing, what it asks of the meeting, and
  the URLs of its papers.
- `left_out` has the ids of the updates that are not attached to a report, separated by spaces.
- `hidden` is the reason why a lead has hidden the update.
- `markdown_from` is the first version of the text that is Markdown. Earlier ones are plain text.
- `origin` is the chat message in which it was typed. `is_deleted` says that it is withdrawn only because that
  message was deleted.
- `output_id` and `output_version` are set if it announces a new version of an output. Its kind is then
  "news".
- `via` is the name of the API token that posted it.
- `shares_thread` says that `origin` was addressed to Plenary, so that the replies under it are shared.
- `call_id` and `call_part` are set if it is the agenda or the notes of a call.
"""
partial_index("ix_updates_of_calls", updates.c.call_id, where=text("call_id IS NOT NULL"))

IS_NOT_ANNOUNCEMENT = updates.c.kind != literal_column("'announcement'")
"""With a parameter, SQLite would plan a query again at each use, because of the partial index on `kind`."""
IS_ACTIVITY = IS_NOT_ANNOUNCEMENT & updates.c.output_id.is_(None)
"""Excludes announcements and the updates about an output's new version.

Neither counts as anybody's update or activity.
"""
IS_REMOVED_UPDATE = text("withdrawn_at IS NOT NULL")
partial_index("ix_updates_removed", updates.c.id, updates.c.hidden, where=IS_REMOVED_UPDATE)

IS_REPORT = text("kind <> 'news'")
"""Matches every kind except ordinary updates, so it also matches announcements."""
partial_index("ix_updates_reports", updates.c.meeting_id, updates.c.group_id, where=IS_REPORT)

update_drafts = table(
    "update_drafts",
    id_column(),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False, index=True),
    text_column("text"),
    instant_column("at"),
    Column("origin", Text, index=True),
    Column("update_id", Id, ForeignKey("updates.id")),
    Column("objective", Integer),
    Column("file_ids", Text),
    Column("is_copy", Flag, nullable=False, server_default="1"),
    never_reuse_ids=True,
)
"""Updates that their author has not confirmed yet.

They are stored because a button is too small to carry the text. `origin` is the chat message in which the
text was typed. `update_id` is set once the draft is posted. `file_ids` lists the files that will be posted
with it. `is_copy` says that `origin` was not addressed to Plenary, or that this is not known.
"""

report_drafts = table(
    "report_drafts",
    Column("group_id", Id, ForeignKey("groups.id"), primary_key=True),
    Column("meeting_id", Id, ForeignKey("meetings.id"), primary_key=True),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    text_column("text"),
    Column("state", Text),
    text_column("request"),
    text_column("links"),
    instant_column("at"),
    Column("left_out", Text),
    Column("file_ids", Text),
)
"""Reports that are not sent yet. The columns mean the same as in `updates`."""

update_versions = table(
    "update_versions",
    Column("update_id", Id, ForeignKey("updates.id"), primary_key=True),
    Column("version", Integer, primary_key=True),
    Column("text", Text, nullable=False),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    instant_column("at"),
    without_rowid=True,
)
"""The earlier texts of edited updates. `member_id` and `at` say who replaced each text, and when."""

outputs = table(
    "outputs",
    id_column(),
    Column("group_id", Id, ForeignKey("groups.id"), nullable=False, index=True),
    text_column("title"),
    never_reuse_ids=True,
)
"""The documents and other results that groups produce."""

output_versions = table(
    "output_versions",
    Column("output_id", Id, ForeignKey("outputs.id"), primary_key=True),
    Column("version", Integer, primary_key=True),
    text_column("url"),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    instant_column("at"),
    optional_instant_column("withdrawn_at"),
    Column("languages", Text),
    without_rowid=True,
)
"""`languages` has the codes of a version's translations, separated by spaces. Their files are attachments."""


calls = table(
    "calls",
    id_column(),
    Column("group_id", Id, ForeignKey("groups.id"), nullable=False),
    instant_column("starts_at"),
    instant_column("ends_at"),
    text_column("zone"),
    text_column("link"),
    text_column("topic"),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    instant_column("planned_at"),
    instant_column("changed_at"),
    Column("revision", Integer, nullable=False),
    optional_instant_column("cancelled_at"),
    Column("series_id", Id, index=True),
    Column("place", Text, nullable=False, server_default=""),
    Index(None, "group_id", "ends_at"),
    never_reuse_ids=True,
)
"""The calls of groups.

`link` is the URL for joining, and `place` is where people meet in person. `member_id` planned the call. A
higher `revision` replaces a lower one in people's calendars.
"""

call_series = table(
    "call_series",
    Column("id", Id, ForeignKey("calls.id"), primary_key=True, autoincrement=False),
    Column("group_id", Id, ForeignKey("groups.id"), nullable=False, index=True),
    text_column("rhythm", Rhythm),
    instant_column("starts_at"),
    instant_column("ends_at"),
    text_column("zone"),
    text_column("link"),
    text_column("topic"),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    instant_column("planned_until"),
    optional_instant_column("ended_at"),
    Column("place", Text, nullable=False, server_default=""),
)
"""The templates from which recurring calls are created. A series has the id of its first call.

`rhythm` says how often the call repeats, such as "2-weeks". `planned_until` is the latest start time for
which a call has been stored or skipped.
"""

call_absences = table(
    "call_absences",
    id_column(),
    Column("call_id", Id, ForeignKey("calls.id"), nullable=False, index=True),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    instant_column("starts_at"),
)
"""Who cannot come to a call. A row applies only while the call still begins at `starts_at`.

Merged members can have two rows.
"""

call_presences = table(
    "call_presences",
    id_column(),
    Column("call_id", Id, ForeignKey("calls.id"), nullable=False, index=True),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    Column("organisation_id", Id, ForeignKey("organisations.id"), nullable=False),
    instant_column("at"),
    Index(None, "member_id", "call_id"),
)
"""Who was in a call. Merged members can have two rows."""

news_schedules = table(
    "news_schedules",
    Column("group_id", Id, ForeignKey("groups.id"), primary_key=True, autoincrement=False),
    text_column("rhythm", Rhythm),
    text_column("begins"),
    text_column("question"),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    instant_column("set_at"),
)
"""Each group's recurring request to its members to post an update. “News” means updates here.

`rhythm` says how often they are asked, such as "2-weeks". `begins` is the first day and the time of day in
ISO 8601. It has no time zone, because each member is asked in their own.
"""

muted_news = table(
    "muted_news",
    id_column(),
    Column("group_id", Id, ForeignKey("groups.id"), nullable=False, index=True),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
)
"""Who has turned off a group's recurring update requests. Merged members can have two rows."""

muted_calls = table(
    "muted_calls",
    id_column(),
    Column("group_id", Id, ForeignKey("groups.id"), nullable=False),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    Index(None, "group_id", "member_id"),
)
"""Who wants no reminders of a group's calls. Merged members can have two rows."""

standing_steps = table(
    "standing_steps",
    id_column(),
    Column("group_id", Id, ForeignKey("groups.id"), nullable=False, index=True),
    Column("organisation_id", Id, ForeignKey("organisations.id"), nullable=False),
    text_column("standing", Standing),
    instant_column("at"),
    Column("meeting_id", Id, ForeignKey("meetings.id")),
    Column("member_id", Id, ForeignKey("members.id")),
    optional_instant_column("until"),
    text_column("reason"),
)
"""Changes of an organisation's standing in a group, which is active, at risk or inactive.

An inactive organisation has no vote in the group. A row is one of these:

- a warning;
- an automatic change after the meeting `meeting_id`;
- an override by a lead or the secretariat (`member_id`), which ends at `until`.
"""


absences = table(
    "absences",
    id_column(),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    instant_column("since"),
    instant_column("until"),
    Index(None, "member_id", "since"),
)
"""The periods in which members are away."""
