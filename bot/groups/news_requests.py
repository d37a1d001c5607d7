"""Whom a lead can ask for news, and whom Plenary proposes."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime

from bot.domain.groups.groups import Group
from bot.domain.groups.reports import MIN_UPDATE_REQUEST_INTERVAL, SILENCE_THRESHOLD
from bot.facts.groups import list_lead_ids, list_member_ids
from bot.ports import Transaction

REQUEST_KIND = "news-asked"
"""The name of the messages with which a lead asks for news."""


@dataclass(frozen=True, slots=True)
class Audience:
    """The people of a group without the one who asks, by their ids."""

    askable: frozenset[int]
    """were not asked this week"""
    silent: frozenset[int]
    """have not written for four weeks. Leads do not count, because they write the report"""
    asks_again: datetime | None
    """when the first of those who were asked this week can be asked again"""

    @property
    def proposed(self) -> frozenset[int]:
        return self.askable & self.silent


def find_audience(tx: Transaction, group: Group, asker_id: int) -> Audience:
    people = frozenset(list_member_ids(tx, group.id) - {asker_id})
    requests = tx.deliveries.list_about((REQUEST_KIND,), group.id)
    ends = {
        one.prompt.member_id: (one.planned_at or one.prompt.due_at) + MIN_UPDATE_REQUEST_INTERVAL
        for one in requests
    }
    asked = {member_id: at for member_id, at in ends.items() if at > tx.now}
    return Audience(
        people.difference(asked),
        people
        - tx.updates.list_author_ids(group.id, tx.now - SILENCE_THRESHOLD)
        - list_lead_ids(tx, group.id),
        min((at for member_id, at in asked.items() if member_id in people), default=None),
    )
