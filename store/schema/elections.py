"""Elections, their candidates, and terms on seats."""

from __future__ import annotations

from sqlalchemy import Column, ForeignKey, Index, Integer, Text

from bot.domain.elections.candidates import Consent
from bot.domain.elections.elections import ElectionState
from store.schema.types import Id, Json, instant, instant_if_any, number, table, words

elections = table(
    "elections",
    number(),
    Column("group_id", Id, ForeignKey("groups.id"), nullable=False, index=True),
    Column("seats", Json, nullable=False),
    words("profile"),
    Column("rules", Json, nullable=False),
    Column("question", Json, nullable=False),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    instant("called_at"),
    instant("closes_at"),
    words("state", ElectionState),
    Column("meeting_id", Id, ForeignKey("meetings.id")),
    instant_if_any("settled_at"),
    Column("office", Text),
    Column("item_id", Id),
    numbered=True,
)
"""Elections. Seats, rules and question are from the time of the call."""


candidates = table(
    "candidates",
    number(),
    Column("election_id", Id, ForeignKey("elections.id"), nullable=False),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False, index=True),
    Column("organisation_id", Id, ForeignKey("organisations.id"), nullable=False),
    Column("nominator_id", Id, ForeignKey("members.id"), nullable=False),
    words("consent", Consent),
    words("statement"),
    words("key"),
    Column("place", Integer),
    words("seat"),
    Index(None, "election_id", "member_id"),
    numbered=True,
)


seconders = table(
    "seconders",
    Column("candidate_id", Id, ForeignKey("candidates.id"), primary_key=True),
    Column("organisation_id", Id, ForeignKey("organisations.id"), primary_key=True),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    instant("at"),
    keyed=True,
)


election_votes = table(
    "election_votes",
    Column("vote_id", Id, ForeignKey("votes.id"), primary_key=True),
    Column("election_id", Id, ForeignKey("elections.id"), nullable=False, index=True),
    Column("candidate_id", Id, ForeignKey("candidates.id")),
    keyed=True,
)
"""The votes of elections. `candidate_id` is the unopposed candidate whom a vote is to confirm."""


terms = table(
    "terms",
    number(),
    Column("seat_id", Id, ForeignKey("seats.id"), nullable=False, index=True),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False, index=True),
    Column("organisation_id", Id, ForeignKey("organisations.id")),
    instant("since"),
    instant_if_any("until"),
    instant_if_any("ended_at"),
)
"""The holders of seats. The current term has no `ended_at`."""
