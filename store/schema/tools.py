"""Tokens and webhooks of other tools."""

from __future__ import annotations

from sqlalchemy import Column, ForeignKey, Integer, Text, UniqueConstraint, text

from bot.domain.tools.tokens import TokenScope
from bot.domain.tools.webhooks import TOPIC_BY_EVENT
from store.schema.record import events
from store.schema.types import Flag, Id, Json, instant, instant_if_any, number, partial_index, table, words

tokens = table(
    "tokens",
    number(),
    words("name"),
    words("sees", TokenScope),
    words("hash"),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    instant("made_at"),
    instant("ends_at"),
    instant_if_any("used_at"),
    Column("can_post", Flag, nullable=False, server_default="0"),
    UniqueConstraint("hash"),
    numbered=True,
)

token_posts = table(
    "token_posts",
    Column("token_id", Id, primary_key=True, autoincrement=False),
    Column("key", Text, primary_key=True),
    words("digest"),
    words("subject"),
    instant("at"),
)
"""What each token has posted in the last day. Rows only expire, so `token_id` has no foreign key."""


webhooks = table(
    "webhooks",
    number(),
    words("address"),
    Column("news", Json, nullable=False),
    words("secret"),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    instant("made_at"),
    Column("heard", Id, nullable=False),
    instant_if_any("heard_at"),
    instant_if_any("next_at"),
    instant_if_any("lease_until"),
    Column("attempts", Integer, nullable=False),
    words("trouble"),
    instant_if_any("trouble_since"),
    UniqueConstraint("address"),
    numbered=True,
)
"""`heard` is the number of the last entry in the record that the webhook has got or does not need. Without
`next_at` the webhook is paused. The secret is sealed."""


NEWS = text(f"kind IN {tuple(sorted(TOPIC_BY_EVENT))}")
"""Entries that webhooks can get. A new kind needs a new index."""
partial_index("ix_events_news_2", events.c.number, where=NEWS)
partial_index(  # for the previous version
    "ix_events_news",
    events.c.number,
    where=text("kind IN ('note-published', 'vote-certified', 'vote-closed', 'vote-opened', 'webhook-tried')"),
)
