"""The tables of API tokens and webhooks, through which other tools connect to Plenary."""

from sqlalchemy import Column, ForeignKey, Integer, Text, UniqueConstraint, text

from bot.domain.tools.tokens import TokenScope
from bot.domain.tools.webhooks import TOPIC_BY_EVENT
from store.schema.record import events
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

tokens = table(
    "tokens",
    id_column(),
    text_column("name"),
    text_column("sees", TokenScope),
    text_column("hash"),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    instant_column("made_at"),
    instant_column("ends_at"),
    optional_instant_column("used_at"),
    Column("can_post", Flag, nullable=False, server_default="0"),
    UniqueConstraint("hash"),
    never_reuse_ids=True,
)
"""API tokens.

`hash` is the hash of a token's secret, and `member_id` is the member who is responsible for it. `sees` says
what it may read: what the public sees ("public"), or what every confirmed member sees ("members").
"""

token_posts = table(
    "token_posts",
    Column("token_id", Id, primary_key=True, autoincrement=False),
    Column("key", Text, primary_key=True),
    text_column("digest"),
    text_column("subject"),
    instant_column("at"),
)
"""What each token has posted in the last day, so that a retry is recognised.

`key` is the hash of the request's idempotency key, and `digest` is the hash of its route and body. `subject`
is what was posted, such as "update:12". Rows only expire, so `token_id` has no foreign key.
"""


webhooks = table(
    "webhooks",
    id_column(),
    text_column("address"),
    Column("news", Json, nullable=False),
    text_column("secret"),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    instant_column("made_at"),
    Column("heard", Id, nullable=False),
    optional_instant_column("heard_at"),
    optional_instant_column("next_at"),
    optional_instant_column("lease_until"),
    Column("attempts", Integer, nullable=False),
    text_column("trouble"),
    optional_instant_column("trouble_since"),
    UniqueConstraint("address"),
    never_reuse_ids=True,
)
"""Webhooks.

- `address` is the URL, and `news` lists the topics that it subscribes to.
- `secret` signs the calls, and is stored encrypted.
- `heard` is the number of the last entry in the record that it has received or does not need.
- `heard_at` is when a call last succeeded, and `trouble` says why calls fail.
- `next_at` is NULL while the webhook is paused.
"""


IS_WEBHOOK_EVENT = text(f"kind IN {tuple(sorted(TOPIC_BY_EVENT))}")
"""Matches the events that webhooks can receive, whose kinds are the keys of `TOPIC_BY_EVENT`.

This is also the condition of the index below. So adding a kind of event requires a new partial index.
"""
partial_index("ix_events_news_2", events.c.number, where=IS_WEBHOOK_EVENT)
