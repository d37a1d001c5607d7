"""Compares what people have heard about a subject with what is true now."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime, timedelta

from bot.domain.prompts.daytime import MIN_TIME_TO_ACT

Facts = Mapping[str, str]
"""What people must know about a subject, such as {"start": "2027-05-14T07:00:00+00:00"}.

A missing fact is the same as an empty one. Facts are stored, so give a link as its `hash_text`.
"""

CORRECTIONS = timedelta(minutes=10)
"""How long the message about a change waits for the next correction."""


def find_telling_time(now: datetime, starts_at: datetime) -> datetime:
    """When the wait for corrections ends."""
    return max(now, min(now + CORRECTIONS, starts_at - MIN_TIME_TO_ACT))


def find_outdated(heard: Facts, current: Facts) -> Facts:
    """The heard facts that are not true now. If there are none, a card has nothing to say."""
    return {name: value for name, value in heard.items() if value != current.get(name, "")}


def find_differences(before: Facts, after: Facts) -> Facts:
    """The earlier values of all facts that have changed, including those that were missing."""
    return find_outdated({**dict.fromkeys(after, ""), **before}, after)
