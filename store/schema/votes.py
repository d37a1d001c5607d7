"""The tables of votes, with their rolls, ballots and remarks, and of polls.

A column `unit` has the id of a `Unit`. `rank` says whether a ballot is from the unit's delegate or its
alternate. The schema does not interpret a ballot's `choice`.
"""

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

from bot.domain.rhythms import Rhythm
from bot.domain.votes.remarks import RemarkKind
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

# The rule is large, so it comes after the other columns: SQLite reads a row only as far as necessary.
votes = table(
    "votes",
    id_column(),
    Column("group_id", Id, ForeignKey("groups.id"), nullable=False, index=True),
    Column("mover_id", Id, ForeignKey("members.id"), nullable=False),
    text_column("state"),
    text_column("code"),
    instant_column("drafted_at"),
    optional_instant_column("opens_at"),
    instant_column("closes_at"),
    optional_instant_column("opened_at"),
    optional_instant_column("closed_at"),
    Column("meeting_id", Id, ForeignKey("meetings.id"), index=True),
    Column("result", Text),
    text_column("root"),
    text_column("rule"),
    Column("stamp", Text),
    Column("edition", Integer),
    Column("chose_close", Flag),
    Column("item_id", Id),
    Column("is_common", Flag, nullable=False, server_default="0"),
    Index(None, "state", "closes_at"),
    never_reuse_ids=True,
)
"""Votes, from their draft onwards. `mover_id` is the member who proposed the vote.

- `rule` has the question, the options and how the result is decided. `code` is its verification code.
- `root` is the size and root hash of the voting record's Merkle tree at the opening, as "size:hash".
- `stamp` is a random code on its buttons. It keeps the button of a vote that no longer exists from casting a
  ballot in a later vote with the same id.
- `edition` counts how often a name was erased from the rule. It is unrelated to the editions of minutes.
- `chose_close` says whether the mover chose the deadline. It is NULL for drafts of release 0.1.0.
- `item_id` is the agenda item during which it opened.
- `is_common` says that all members read it even if its group is private: it is an election, or all vote.
"""

rolls = table(
    "rolls",
    Column("vote_id", Id, ForeignKey("votes.id"), primary_key=True),
    Column("unit", Text, primary_key=True),
    text_column("name"),
    without_rowid=True,
)
"""The units that may vote in each vote, with their names."""

# The only foreign key is the one to the roll, because PostgreSQL checks each foreign key for every ballot.
# Members and identities (their accounts) that have voted are never deleted.
ballots = table(
    "ballots",
    Column("vote_id", Id, primary_key=True),
    Column("unit", Text, primary_key=True),
    Column("rank", Text, primary_key=True),
    text_column("choice"),
    Column("identity_id", Id, nullable=False),
    Column("member_id", Id, nullable=False),
    instant_column("cast_at"),
    optional_instant_column("clicked_at"),
    Column("nonce", Text),
    ForeignKeyConstraint(["vote_id", "unit"], ["rolls.vote_id", "rolls.unit"]),
    Index(None, "member_id", "vote_id"),
    CheckConstraint("rank IN ('delegate', 'alternate')", name="rank"),
    without_rowid=True,
)
"""The current ballot of each unit and rank.

`cast_at` is when it arrived, and `clicked_at` is when the button was pressed, by the platform's clock.
`nonce` identifies its entry in the record, for the receipt.
"""

superseded = table(
    "superseded",
    id_column(),
    Column("vote_id", Id, nullable=False),
    text_column("unit"),
    text_column("rank"),
    text_column("choice"),
    Column("identity_id", Id, nullable=False),
    Column("member_id", Id, nullable=False),
    instant_column("cast_at"),
    optional_instant_column("clicked_at"),
    Column("nonce", Text),
    ForeignKeyConstraint(["vote_id", "unit"], ["rolls.vote_id", "rolls.unit"]),
    Index(None, "vote_id", "unit"),
    Index(None, "member_id", "vote_id"),
)
"""The ballots that a later ballot has replaced."""

account_limits = table(
    "account_limits",
    id_column(),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False, index=True),
    Column("vote_id", Id, ForeignKey("votes.id"), nullable=False),
    Column("account_ids", Json, nullable=False),
)
"""The only accounts from which a member can take part in a vote.

A row is added if the member gets an account or address during the vote that somebody else may control.
"""

clicks = table(
    "clicks",
    Column("vote_id", Id, primary_key=True),
    Column("identity_id", Id, primary_key=True),
    instant_column("clicked_at"),
    without_rowid=True,
)
"""When each account last pressed a button in a vote, by the platform's clock.

With this, Plenary recognises a press that arrives late.
"""

recusals = table(
    "recusals",
    Column("vote_id", Id, primary_key=True),
    Column("unit", Text, primary_key=True),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    instant_column("at"),
    ForeignKeyConstraint(["vote_id", "unit"], ["rolls.vote_id", "rolls.unit"]),
    without_rowid=True,
)
"""The units that have recused themselves from a vote because of a conflict of interest."""

steps = table(
    "steps",
    id_column(),
    Column("vote_id", Id, ForeignKey("votes.id"), nullable=False, index=True),
    text_column("kind"),
    instant_column("at"),
    Column("member_id", Id, ForeignKey("members.id")),
    text_column("unit"),
    text_column("reason"),
)
"""The history of each vote. `kind` says what happened, such as "opened", "objected" or "certified".

`member_id` is NULL for automatic steps.
"""

counted = table(
    "counted",
    Column("vote_id", Id, ForeignKey("votes.id"), primary_key=True),
    Column("choice", Text, primary_key=True),
    Column("number", Integer, nullable=False),
    without_rowid=True,
)
"""The tally of a sealed (secret) vote: each choice, and the `number` of units that made it.

The rows are in the order of the choices, so that they do not show who voted first.
"""

reruns = table(
    "reruns",
    Column("vote_id", Id, ForeignKey("votes.id"), primary_key=True),
    Column("rerun_id", Id, ForeignKey("votes.id"), nullable=False),
    UniqueConstraint("rerun_id"),
    without_rowid=True,
)
"""Links a vote to the vote that repeats it. A vote has at most one rerun."""

lots = table(
    "lots",
    Column("vote_id", Id, ForeignKey("votes.id"), primary_key=True),
    Column("committed", Id, nullable=False),
    Column("entered", Id),
    without_rowid=True,
)
"""The two numbers that determine a vote's random draw.

Plenary chooses `committed` when the vote opens, and keeps it secret until the vote closes. The chair enters
`entered` later.
"""

subjects = table(
    "subjects",
    Column("vote_id", Id, ForeignKey("votes.id"), primary_key=True),
    Column("subject", Text, nullable=False, index=True),
    Column("kept_over", Integer),
    without_rowid=True,
)
"""What each endorsement vote is about, such as "output:3:2" for version 2 of output 3.

`kept_over` is a newer version that somebody has declined. It is 3 if they chose to keep the vote on version 2
when version 3 was the newest.
"""

remarks = table(
    "remarks",
    id_column(),
    Column("vote_id", Id, ForeignKey("votes.id"), index=True),
    text_column("kind", RemarkKind),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    Column("organisation_id", Id, ForeignKey("organisations.id")),
    text_column("text"),
    instant_column("at"),
    optional_instant_column("edited_at"),
    optional_instant_column("withdrawn_at"),
    text_column("hidden"),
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
    never_reuse_ids=True,
)
"""Comments on a vote, reasons for ballots, and replies to an update.

- `hidden` is the reason why the remark was hidden, or "".
- `unit`, `rank` and `choice` are set for a reason, and are those of its ballot.
- `conversation_id` and `message` are set for a remark that was written in a thread.
- `is_markdown` is not set for the plain text that earlier releases stored.
- `is_deleted` says that the remark is withdrawn only because its chat message was deleted.
"""


IS_REMOVED_REMARK = text("withdrawn_at IS NOT NULL OR hidden <> ''")
partial_index("ix_remarks_removed", remarks.c.id, remarks.c.hidden, where=IS_REMOVED_REMARK)

quick_polls = table(
    "quick_polls",
    id_column(),
    Column("conversation_id", Id, ForeignKey("conversations.id"), nullable=False, index=True),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False, index=True),
    text_column("question"),
    Column("options", Json, nullable=False),
    Column("several", Flag, nullable=False),
    Column("anonymous", Flag, nullable=False),
    Column("dates", Flag, nullable=False),
    instant_column("opened_at"),
    instant_column("closes_at"),
    optional_instant_column("closed_at"),
    Column("group_id", Id, index=True),
    Column("most_choices", Integer),
    optional_instant_column("withdrawn_at"),
    Column("rewordings", Integer, nullable=False, server_default="0"),
    Column("allows_additions", Flag, nullable=False, server_default="0"),
    Column("is_closed_by_secretary", Flag, nullable=False, server_default="0"),
    Column("via", Text),
    Column("places", Integer),
    Column("schedule_id", Id, index=True),
    never_reuse_ids=True,
)
"""Polls. Unlike a vote, a poll decides nothing and has no roll.

- `several` says that a person may choose several options, and `most_choices` limits how many.
- `dates` says that the options are times.
- `withdrawn_at` is when the poll was deleted.
- `rewordings` counts the edits that have changed what its buttons mean.
- `via` is the name of the API token that posted it.
- `places` is how many people can choose each option, if that is limited.
- `schedule_id` is the recurring poll of which it is a round. That row may have been deleted.
"""

IS_REMOVED_POLL = text("withdrawn_at IS NOT NULL")
partial_index("ix_quick_polls_removed", quick_polls.c.id, where=IS_REMOVED_POLL)


quick_answers = table(
    "quick_answers",
    Column("poll_id", Id, ForeignKey("quick_polls.id"), primary_key=True),
    Column("member_id", Id, ForeignKey("members.id"), primary_key=True, index=True),
    Column("choices", Json, nullable=False),
    instant_column("at"),
    Index("ix_quick_answers_choices", "poll_id", "choices", "member_id"),
    without_rowid=True,
)
"""The options that each member has chosen in a poll. All `quick_…` tables belong to polls."""

quick_additions = table(
    "quick_additions",
    Column("poll_id", Id, ForeignKey("quick_polls.id"), primary_key=True),
    Column("option", Integer, primary_key=True),
    Column("member_id", Id, ForeignKey("members.id"), index=True),
    without_rowid=True,
)
"""The options that somebody other than the author has added. An anonymous poll does not store who."""

quick_counts = table(
    "quick_counts",
    Column("poll_id", Id, ForeignKey("quick_polls.id"), primary_key=True),
    Column("option", Integer, primary_key=True),
    Column("people", Integer, nullable=False),
    without_rowid=True,
)
"""Running totals of an open poll, by option. Option 0 counts everybody who has answered.

This is only a cache of `quick_answers`. The answers are counted instead if a poll is closed or has no rows
here.
"""


poll_schedules = table(
    "poll_schedules",
    id_column(),
    Column("conversation_id", Id, ForeignKey("conversations.id"), nullable=False),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    Column("group_id", Id, ForeignKey("groups.id")),
    text_column("question"),
    Column("options", Json, nullable=False),
    Column("several", Flag, nullable=False),
    Column("most_choices", Integer),
    Column("anonymous", Flag, nullable=False),
    Column("allows_additions", Flag, nullable=False),
    Column("places", Integer),
    text_column("rhythm", Rhythm),
    text_column("begins"),
    text_column("zone"),
    Column("minutes_open", Integer),
    Column("sends_messages", Flag, nullable=False),
    instant_column("set_at"),
    instant_column("posted_until"),
    optional_instant_column("stopped_at"),
    never_reuse_ids=True,
)
"""Recurring polls; see `PollSchedule`. `begins` is the first day and the hour, as ISO 8601 in `zone`."""

muted_polls = table(
    "muted_polls",
    Column("schedule_id", Id, ForeignKey("poll_schedules.id"), primary_key=True),
    Column("member_id", Id, ForeignKey("members.id"), primary_key=True),
    without_rowid=True,
)
"""Who has turned off the private messages of a recurring poll."""
