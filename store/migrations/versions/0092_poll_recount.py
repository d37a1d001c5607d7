"""Recounts open polls, completes the saved state of a demo, and drops the index `ix_events_news`.

- A replica from before migration 0036 stored answers without counting them, so a running count can be wrong.
  Closed polls need no recount: they show their answers, and reopening a poll counts them again.
- A demo of release 0.3.0 or older did not save how far it had played its story.
- `ix_events_news_2` has replaced the index since migration 0035.
"""

import json
from collections import Counter

import sqlalchemy as sa
from alembic import op

revision = "0092"
down_revision = "0091"

ANY_OPTION = 0
"""The option number under which `quick_counts` counts everybody who has answered."""
OPEN_POLL_IDS = "SELECT id FROM quick_polls WHERE closed_at IS NULL"
SET_COUNT = "UPDATE quick_counts SET people = :people WHERE poll_id = :poll AND option = :option"


def upgrade() -> None:
    connection = op.get_bind()
    _recount_open_polls(connection)
    _complete_demo_state(connection)
    op.drop_index("ix_events_news", "events")


def _recount_open_polls(connection: sa.Connection) -> None:
    if connection.dialect.name == "postgresql":
        # Other replicas still take answers. One that arrives during the recount would be missing from it.
        connection.execute(sa.text("LOCK TABLE quick_answers, quick_counts IN EXCLUSIVE MODE"))
    for poll_id in connection.scalars(sa.text(OPEN_POLL_IDS)).all():
        poll = {"poll": poll_id}
        answers = connection.scalars(sa.text("SELECT choices FROM quick_answers WHERE poll_id = :poll"), poll)
        counts = Counter(option for choices in answers for option in (ANY_OPTION, *json.loads(choices)))
        connection.execute(sa.text("UPDATE quick_counts SET people = 0 WHERE poll_id = :poll"), poll)
        for option, people in counts.items():
            connection.execute(sa.text(SET_COUNT), {**poll, "option": option, "people": people})


def _complete_demo_state(connection: sa.Connection) -> None:
    """Adds `played` to a demo's state. A demo without it had played every scene up to its time, `at`."""
    payload = connection.scalar(sa.text("SELECT payload FROM codes WHERE kind = 'demonstration'"))
    if payload is None:
        return
    state = json.loads(payload)
    state.setdefault("played", state["at"])
    connection.execute(
        sa.text("UPDATE codes SET payload = :payload WHERE kind = 'demonstration'"),
        {"payload": json.dumps(state)},
    )
