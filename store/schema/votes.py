"""Votes, their frozen rolls, ballots and remarks, and quick polls. No column knows what a choice can be."""

from __future__ import annotations

from sqlalchemy import (
    CheckConstraint,
    Column,
    ForeignKey,
    ForeignKeyConstraint,
    Index,
    Integer,
    Text,
    UniqueConstraint,
    text,
)

from bot.domain.votes.remarks import RemarkKind
from store.schema.types import Flag, Id, Json, instant, instant_if_any, number, partial_index, table, words

# The rule is large, so it comes after the other columns: SQLite reads a row only as far as necessary.
# `edition` counts how often a name was erased from the rule. `chose_close` says whether the mover chose the
# close; it is NULL for drafts of 0.1.0.
votes = table(
    "votes",
    number(),
    Column("group_id", Id, ForeignKey("groups.id"), nullable=False, index=True),
    Column("mover_id", Id, ForeignKey("members.id"), nullable=False),
    words("state"),
    words("code"),
    instant("drafted_at"),
    instant_if_any("opens_at"),
    instant("closes_at"),
    instant_if_any("opened_at"),
    instant_if_any("closed_at"),
    Column("meeting_id", Id, ForeignKey("meetings.id"), index=True),
    Column("result", Text),
    words("root"),
    words("rule"),
    Column("stamp", Text),
    Column("edition", Integer),
    Column("chose_close", Flag),
    Column("item_id", Id),
    Index(None, "state", "closes_at"),
    numbered=True,
)

rolls = table(
    "rolls",
    Column("vote_id", Id, ForeignKey("votes.id"), primary_key=True),
    Column("unit", Text, primary_key=True),
    words("name"),
    keyed=True,
)

# Only the roll has a foreign key, because PostgreSQL checks each one for every ballot. Members and identities
# that have voted are never deleted.
ballots = table(
    "ballots",
    Column("vote_id", Id, primary_key=True),
    Column("unit", Text, primary_key=True),
    Column("rank", Text, primary_key=True),
    words("choice"),
    Column("identity_id", Id, nullable=False),
    Column("member_id", Id, nullable=False),
    instant("cast_at"),
    instant_if_any("clicked_at"),
    Column("nonce", Text),
    ForeignKeyConstraint(["vote_id", "unit"], ["rolls.vote_id", "rolls.unit"]),
    Index(None, "member_id", "vote_id"),
    CheckConstraint("rank IN ('delegate', 'alternate')", name="rank"),
    keyed=True,
)

superseded = table(
    "superseded",
    number(),
    Column("vote_id", Id, nullable=False),
    words("unit"),
    words("rank"),
    words("choice"),
    Column("identity_id", Id, nullable=False),
    Column("member_id", Id, nullable=False),
    instant("cast_at"),
    instant_if_any("clicked_at"),
    Column("nonce", Text),
    ForeignKeyConstraint(["vote_id", "unit"], ["rolls.vote_id", "rolls.unit"]),
    Index(None, "vote_id", "unit"),
    Index(None, "member_id", "vote_id"),
)

clicks = table(
    "clicks",
    Column("vote_id", Id, primary_key=True),
    Column("identity_id", Id, primary_key=True),
    instant("clicked_at"),
    keyed=True,
)
"""The latest click of an identity in a vote, by the platform's clock."""

recusals = table(
    "recusals",
    Column("vote_id", Id, primary_key=True),
    Column("unit", Text, primary_key=True),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    instant("at"),
    ForeignKeyConstraint(["vote_id", "unit"], ["rolls.vote_id", "rolls.unit"]),
    keyed=True,
)

steps = table(
    "steps",
    number(),
    Column("vote_id", Id, ForeignKey("votes.id"), nullable=False, index=True),
    words("kind"),
    instant("at"),
    Column("member_id", Id, ForeignKey("members.id")),
    words("unit"),
    words("reason"),
)
"""Steps of a vote with person and reason. `member_id` is NULL for automatic steps."""

counted = table(
    "counted",
    Column("vote_id", Id, ForeignKey("votes.id"), primary_key=True),
    Column("choice", Text, primary_key=True),
    Column("number", Integer, nullable=False),
    keyed=True,
)
"""The counts of a sealed vote: each and how many units made it.

The rows are in the order of the choices, so that they do not show who voted first.
"""

reruns = table(
    "reruns",
    Column("vote_id", Id, ForeignKey("votes.id"), primary_key=True),
    Column("rerun_id", Id, ForeignKey("votes.id"), nullable=False),
    UniqueConstraint("rerun_id"),
    keyed=True,
)
"""Votes and their reruns, at most one each."""

lots = table(
    "lots",
    Column("vote_id", Id, ForeignKey("votes.id"), primary_key=True),
    Column("committed", Id, nullable=False),
    Column("entered", Id),
    keyed=True,
)
"""The number committed for a lot at the opening, secret until the close, and the number entered later."""

subjects = table(
    "subjects",
    Column("vote_id", Id, ForeignKey("votes.id"), primary_key=True),
    Column("subject", Text, nullable=False, index=True),
    Column("kept_over", Integer),
    keyed=True,
)
"""The subject of an endorsement ("output:3:2"), to find its votes.

`kept_over` is the version that was the newest when somebody chose to keep this one.
"""

remarks = table(
    "remarks",
    number(),
    Column("vote_id", Id, ForeignKey("votes.id"), index=True),
    words("kind", RemarkKind),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    Column("organisation_id", Id, ForeignKey("organisations.id")),
    words("text"),
    instant("at"),
    instant_if_any("edited_at"),
    instant_if_any("withdrawn_at"),
    words("hidden"),
    Column("unit", Text),
    Column("rank", Text),
    Column("choice", Text),
    Column("conversation_id", Id, ForeignKey("conversations.id")),
    Column("message", Text),
    Column("update_id", Id, ForeignKey("updates.id"), index=True),
    Column("is_markdown", Flag),
    Column("is_deleted", Flag),
    CheckConstraint("(vote_id IS NULL) <> (update_id IS NULL)", name="one_subject"),
    UniqueConstraint("vote_id", "unit", "rank"),
    UniqueConstraint("conversation_id", "message"),
    numbered=True,
)
"""Remarks about a vote, and replies to an update. Reasons have the unit, rank and choice of their ballot. A
remark from a thread has its conversation and message. Earlier versions stored plain text.
`is_deleted` says that it is withdrawn only because that message was deleted.
"""


REMOVED_REMARK = text("withdrawn_at IS NOT NULL OR hidden <> ''")
partial_index("ix_remarks_removed", remarks.c.id, remarks.c.hidden, where=REMOVED_REMARK)

quick_polls = table(
    "quick_polls",
    number(),
    Column("conversation_id", Id, ForeignKey("conversations.id"), nullable=False, index=True),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False, index=True),
    words("question"),
    Column("options", Json, nullable=False),
    Column("several", Flag, nullable=False),
    Column("anonymous", Flag, nullable=False),
    Column("dates", Flag, nullable=False),
    instant("opened_at"),
    instant("closes_at"),
    instant_if_any("closed_at"),
    Column("group_id", Id, index=True),
    Column("most_choices", Integer),
    instant_if_any("withdrawn_at"),
    Column("rewordings", Integer, nullable=False, server_default="0"),
    Column("allows_additions", Flag, nullable=False, server_default="0"),
    Column("is_closed_by_secretary", Flag, nullable=False, server_default="0"),
    Column("via", Text),
    numbered=True,
)

REMOVED_POLL = text("withdrawn_at IS NOT NULL")
partial_index("ix_quick_polls_removed", quick_polls.c.id, where=REMOVED_POLL)


quick_answers = table(
    "quick_answers",
    Column("poll_id", Id, ForeignKey("quick_polls.id"), primary_key=True),
    Column("member_id", Id, ForeignKey("members.id"), primary_key=True, index=True),
    Column("choices", Json, nullable=False),
    instant("at"),
    Index("ix_quick_answers_choices", "poll_id", "choices", "member_id"),
    keyed=True,
)

quick_additions = table(
    "quick_additions",
    Column("poll_id", Id, ForeignKey("quick_polls.id"), primary_key=True),
    Column("option", Integer, primary_key=True),
    Column("member_id", Id, ForeignKey("members.id"), index=True),
    keyed=True,
)
"""The options that somebody other than the author has added. An anonymous poll does not store who."""

quick_counts = table(
    "quick_counts",
    Column("poll_id", Id, ForeignKey("quick_polls.id"), primary_key=True),
    Column("option", Integer, primary_key=True),
    Column("people", Integer, nullable=False),
    keyed=True,
)
"""Running counts of an open poll; option 0 counts everybody who has answered.

The answers are the truth. They are counted instead if a poll is closed or has no rows here.
"""
