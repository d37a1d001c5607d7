"""The base classes of notifications about a group."""

from __future__ import annotations

from datetime import timedelta
from typing import Self

from bot.domain.people.delegations import organisation_unit, read_unit_id
from bot.notifications.notification import Notification

TOLD_WITHIN = timedelta(days=2)
"""News about a group may be delayed this long, to avoid the night."""


class GroupNotice(Notification):
    """A message about a group."""

    group_id: int


class GroupOrganisationNotice(GroupNotice):
    """A message about one organisation in a group. The organisation is stored as a unit, such as "o12"."""

    organisation_id: int

    def dump(self) -> tuple[int, str]:
        return self.group_id, organisation_unit(self.organisation_id)

    @classmethod
    def load(cls, subject_id: int, data: str) -> Self:
        return cls(subject_id, read_unit_id(data) if data else 0)
