"""Which personal data is kept, and for how long (RULES §2)."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import timedelta
from enum import StrEnum


class Kept(StrEnum):
    """A kind of personal data. Those in `PERIODS` are keys of `keep` in the community's file."""

    PEOPLE = "people"
    """identity and addresses"""
    ROLES = "roles"
    """mandates and memberships"""
    VOTES = "votes"
    """ballots that they cast for their organisation"""
    WORDS = "words"
    """text in their own name: reasons, comments, statements"""
    WORK = "work"
    """work for groups and meetings"""
    MESSAGES = "messages"
    """messages that they received"""
    WORDINGS = "wordings"
    """earlier versions of edited text"""
    ABSENCES = "absences"
    READS = "reads"
    """exports of votes"""


YEAR = timedelta(days=365)
Periods = Mapping[Kept, timedelta]
PERIODS: Periods = {
    Kept.PEOPLE: 3 * YEAR,
    Kept.WORDS: 5 * YEAR,
    Kept.MESSAGES: YEAR,
    Kept.WORDINGS: 3 * YEAR,
    Kept.ABSENCES: 2 * YEAR,
    Kept.READS: YEAR,
}
"""How long each kind is kept if the community's file does not say it. Kinds that are not here belong to the
record and stay, without the names of erased people."""

LEAST = timedelta(days=90)
"""The shortest period allowed, because a vote can be open or challenged for weeks."""

EVERYTHING = "community"
"""The subject of an export of all votes. Others are "vote:12" or "meeting:3"."""

COOLING = timedelta(days=7)
"""Time between a request for erasure and the erasure."""
WARNING = timedelta(weeks=4)
"""The same for people who did not ask but have been inactive for too long."""
