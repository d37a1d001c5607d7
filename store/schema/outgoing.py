"""Timers, messages, senders and routine steps."""

from __future__ import annotations

from sqlalchemy import CheckConstraint, Column, ForeignKey, Index, Integer, Text, UniqueConstraint, case, text

from bot.domain.meetings.routine import Routine
from store.schema.types import (
    Choice,
    Flag,
    Id,
    Instant,
    instant,
    instant_if_any,
    number,
    partial_index,
    table,
    words,
)

timers = table(
    "timers",
    Column("key", Text, primary_key=True),
    words("kind"),
    Column("subject_id", Id, nullable=False),
    instant("due_at"),
    instant_if_any("fired_at"),
    keyed=True,
)

NOT_FIRED = text("fired_at IS NULL")
partial_index("ix_timers_waiting", timers.c.due_at, where=NOT_FIRED)

slots = table(
    "slots",
    number(),
    Column("conversation_id", Id, ForeignKey("conversations.id"), nullable=False),
    Column("key", Text, nullable=False, index=True),
    Column("want", Integer, nullable=False),
    Column("sent", Integer, nullable=False),
    Column("urgency", Integer, nullable=False),
    Column("reference", Text, nullable=False, index=True),
    instant("next_at"),
    instant_if_any("lease_until"),
    Column("attempts", Integer, nullable=False),
    words("parked"),
    Column("reposted", Flag),
    Column("misses", Integer, nullable=False, server_default="0"),
    UniqueConstraint("conversation_id", "key"),
    numbered=True,
)

STALE = text("want > sent")
partial_index("ix_slots_stale", slots.c.urgency, slots.c.next_at, where=STALE)

deliveries = table(
    "deliveries",
    number(),
    words("key"),
    words("kind"),
    Column("subject_id", Id, nullable=False),
    words("unit"),
    Column("member_id", Id, ForeignKey("members.id")),
    instant("due_at"),
    instant("deadline"),
    words("state"),
    instant_if_any("lease_until"),
    Column("attempts", Integer, nullable=False),
    instant_if_any("sent_at"),
    Column("sent_to", Id, ForeignKey("members.id")),
    words("reference"),
    words("reason"),
    Column("message", Id),
    Column("platform", Text),
    Column("tenant", Text),
    Column("urgency", Integer),
    instant_if_any("next_at"),
    instant_if_any("planned_at"),
    Column("misses", Integer, nullable=False, server_default="0"),
    UniqueConstraint("key"),
    Index(None, "sent_to", "sent_at"),
    Index(None, "kind", "subject_id"),
    CheckConstraint("state IN ('new', 'sent', 'skipped', 'parked')", name="state"),
    numbered=True,
)
"""Prompts that go out in one message have the number of the first of them in `message`.

When a prompt is due, it gets a connection (platform and tenant) and an urgency. It is sent at `next_at` or
later; that time moves if a platform has problems, while `due_at` stays.
"""

WAITING_SINCE = case(
    (deliveries.c.planned_at > deliveries.c.due_at, deliveries.c.planned_at), else_=deliveries.c.due_at
)
"""A reminder can be due long before it is planned, for example for somebody who has just joined."""

# If the state is a parameter, SQLite plans a query again at every run to see whether these indexes apply.
NEW = text("state = 'new'")
SENT = text("state = 'sent'")
partial_index("ix_deliveries_new", deliveries.c.due_at, where=NEW)
partial_index(
    "ix_deliveries_turn",
    deliveries.c.platform,
    deliveries.c.tenant,
    deliveries.c.urgency,
    deliveries.c.next_at,
    where=NEW,
)
partial_index("ix_deliveries_reader", deliveries.c.member_id, deliveries.c.kind, where=NEW)
partial_index(
    "ix_deliveries_turn_of_kind",
    deliveries.c.kind,
    deliveries.c.platform,
    deliveries.c.tenant,
    deliveries.c.urgency,
    deliveries.c.next_at,
    where=NEW,
)

drawings = table(
    "drawings",
    number(),
    Column("slot_id", Id, ForeignKey("slots.id", ondelete="CASCADE"), unique=True),
    Column("delivery_id", Id, ForeignKey("deliveries.id", ondelete="CASCADE"), unique=True),
    Column("subject_id", Id, nullable=False, index=True),
    words("digest"),
    words("words"),
    words("sources"),
    Column("recent_until", Instant, nullable=False, index=True),
    instant_if_any("due_at"),
    instant_if_any("wake_at"),
    instant_if_any("checked_at"),
)
"""What each slot and each sent prompt shows; see `store.drawings`."""

UNKNOWN, SUSPECT = "", "?"
"""The digests of a message that an earlier version has sent, before and after a change that concerns it."""

DUE = text("due_at IS NOT NULL")
partial_index("ix_drawings_due", drawings.c.due_at, drawings.c.id.desc(), where=DUE)
partial_index("ix_drawings_wake", drawings.c.wake_at, where=text("wake_at IS NOT NULL"))

writes = table("writes", number(), words("sources"), words("subjects"))
"""What each transaction has changed, until `Writes.process` passes it on to reminders and drawings."""

senders = table(
    "senders",
    Column("platform", Text, primary_key=True),
    Column("tenant", Text, primary_key=True),
    words("owner"),
    instant_if_any("claimed_at"),
    instant_if_any("paused_until"),
    words("trouble"),
    instant_if_any("trouble_since"),
    instant_if_any("cut_since"),
    keyed=True,
)
"""Who sends through each connection, when they last took messages, and why a connection fails.

`cut_since` is set if the platform accepts no messages until somebody repairs the connection.
"""

questions = table(
    "questions",
    Column("identity_id", Id, ForeignKey("identities.id"), primary_key=True, autoincrement=False),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False, index=True),
    words("question"),
    instant("at"),
)
"""What the latest private message to an account asks; see `bot.facts.questions`."""

enquiries = table(
    "enquiries",
    number(),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False, index=True),
    words("text"),
    instant("at"),
    words("reply"),
    Column("replied_by", Id, ForeignKey("members.id"), index=True),
    numbered=True,
)
"""What people write to the secretariat, and its reply."""

routine_notices = table(
    "routine_notices",
    Column("routine", Choice(Routine), primary_key=True),
    Column("subject_id", Id, primary_key=True, autoincrement=False),
    Column("message_id", Id, nullable=False),
    instant("announced_at"),
    keyed=True,
)

routine_holds = table(
    "routine_holds",
    Column("routine", Choice(Routine), primary_key=True),
    Column("subject_id", Id, primary_key=True, autoincrement=False),
    instant("held_at"),
    keyed=True,
)
