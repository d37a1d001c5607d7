"""The times that somebody has set for the phases of a meeting."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from sqlalchemy import Select, bindparam, select

from bot.domain.meetings.meetings import Phase
from store.schema.meetings import phases
from store.statements.subject import Subject


class Phases(Subject):
    def of_meeting(self, meeting_id: int) -> Mapping[Phase, datetime]:
        """The phase times set for this meeting; `bot.domain.meetings.meetings` calculates the others."""
        rows = self._sql.rows(_phases, meeting=meeting_id)
        return {Phase(row.phase): row.at for row in rows}

    def set(self, meeting_id: int, phase: Phase, at: datetime) -> None:
        self._sql.upsert(phases, ["meeting_id", "phase"], meeting_id=meeting_id, phase=phase.value, at=at)


def _phases() -> Select[Any]:
    return select(phases).where(phases.c.meeting_id == bindparam("meeting"))
