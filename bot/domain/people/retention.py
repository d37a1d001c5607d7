"""Which personal data is kept, and for how long (RULES §2)."""

from collections.abc import Mapping
from datetime import timedelta
from enum import StrEnum


class PersonalDataKind(StrEnum):
    """A kind of personal data. Those in `DEFAULT_RETENTION` are keys under `keep` in the community file."""

    PEOPLE = "people"
    """A person's identity and addresses."""
    ROLES = "roles"
    """Voting rights and memberships."""
    VOTES = "votes"
    """Ballots that they cast for their organisation."""
    WORDS = "words"
    """Texts in their own name: reasons, comments and statements."""
    WORK = "work"
    """Their work for groups and meetings."""
    MESSAGES = "messages"
    """Messages that they received."""
    WORDINGS = "wordings"
    """Earlier versions of edited texts."""
    ABSENCES = "absences"
    """The dates on which they were away."""
    READS = "reads"
    """The log of who exported votes."""


YEAR = timedelta(days=365)
RetentionPeriods = Mapping[PersonalDataKind, timedelta]
DEFAULT_RETENTION: RetentionPeriods = {
    PersonalDataKind.PEOPLE: 3 * YEAR,
    PersonalDataKind.WORDS: 5 * YEAR,
    PersonalDataKind.MESSAGES: YEAR,
    PersonalDataKind.WORDINGS: 3 * YEAR,
    PersonalDataKind.ABSENCES: 2 * YEAR,
    PersonalDataKind.READS: YEAR,
}
"""How long each kind is kept unless the community file says otherwise.

The other kinds belong to the community's permanent record. They stay, without the names of erased people.
"""

MIN_RETENTION = timedelta(days=90)
"""The shortest period allowed, because a vote can be open or challenged for weeks."""

WITHDRAWN_RETENTION = timedelta(days=30)
"""How long the text of a withdrawn update or reply is kept."""

FULL_EXPORT_SUBJECT = "community"
"""In the log of exports, this stands for all votes. Other entries name one "vote:12" or "meeting:3"."""

ERASURE_DELAY = timedelta(days=7)
"""Time between a request for erasure and the erasure."""
INACTIVITY_NOTICE = timedelta(weeks=4)
"""Time between the warning and the erasure, for people who have been inactive for too long."""
