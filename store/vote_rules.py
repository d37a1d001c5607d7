"""Reads votes. Their rules are cached, because every ballot needs one and a rule names the whole roll."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from sqlalchemy import func, select

from bot.domain.community import Community
from bot.domain.votes.drafts import has_chosen_deadline
from bot.domain.votes.rule import Rule, read_rule
from bot.domain.votes.votes import UNOPENED_STATES, Result, Vote, VoteState
from store.schema.votes import votes
from store.statements.sql import Sql

KEPT = 64

FROZEN = (votes.c.rule, votes.c.stamp)
"""Large or behind a large column, so they are read only once."""
LIGHT = tuple(column for column in votes.columns if column.name not in ("rule", "stamp"))
"""A vote's other columns."""

Key = tuple[int, str, datetime, datetime | None, int | None]


class Rules:
    """Caches the rules and stamps of the latest votes.

    They only change if somebody's name is erased; then `replace_rule` makes every process read them again.
    """

    def __init__(self) -> None:
        self._known: dict[Key, tuple[Rule, str]] = {}
        self._latest: tuple[Any, Vote] | None = None
        """the row that was read last, because many ballots are for the same vote"""

    def vote(self, sql: Sql, row: Any) -> Vote:  # noqa: ANN401 - a row
        """The vote for a row of its light columns."""
        latest = self._latest
        if latest and latest[0] == row:
            return latest[1]
        key = (row.id, row.code, row.drafted_at, row.opened_at, row.edition)
        known = self._known.get(key)
        if known is None:
            frozen = sql.execute(select(*FROZEN).where(votes.c.id == row.id)).one()
            known = (read_rule(frozen.rule), frozen.stamp or "")
            self._keep(key, known)
        vote = read_vote(row, *known)
        self._latest = row, vote
        return vote

    def forget(self, vote_id: int) -> None:
        """Drops a vote that is being opened, because an opening that was rolled back had another stamp."""
        self._known = {key: known for key, known in self._known.items() if key[0] != vote_id}
        self._latest = None

    def _keep(self, key: Key, known: tuple[Rule, str]) -> None:
        # A new dictionary each time, because other threads may be reading the old one.
        latest = list(self._known.items())[1 - KEPT :]
        self._known = dict([*latest, (key, known)])


def replace_rule(sql: Sql, vote_id: int, rule: Rule) -> None:
    """Replaces a vote's rule by one without somebody's name."""
    edition = func.coalesce(votes.c.edition, 0) + 1
    changed = {"rule": rule.to_json(), "code": rule.code(), "edition": edition}
    sql.update(votes, vote_id, **changed)


def store_chosen_closes(sql: Sql, before: Community) -> None:
    """Stores which drafts of 0.1.0 have a chosen close, before a new file replaces the one that shows it."""
    waiting = votes.c.state.in_([state.value for state in UNOPENED_STATES])
    for row in sql.execute(select(*LIGHT, *FROZEN).where(waiting, votes.c.chose_close.is_(None))).all():
        vote = read_vote(row, read_rule(row.rule))
        if profile := before.find_profile(vote.rule.profile):
            chosen = {"chose_close": has_chosen_deadline(vote, profile)}
            sql.update(votes, vote.id, **chosen)


def read_vote(row: Any, rule: Rule, stamp: str = "") -> Vote:  # noqa: ANN401 - a row
    return Vote(
        row.id,
        row.group_id,
        row.mover_id,
        VoteState(row.state),
        rule,
        row.code,
        row.drafted_at,
        row.opens_at,
        row.closes_at,
        row.opened_at,
        row.closed_at,
        row.meeting_id,
        Result(row.result) if row.result else None,
        row.root,
        stamp,
        row.chose_close,
        row.item_id,
        has_erased_name=bool(row.edition),
    )
