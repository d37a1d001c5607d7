"""Backgrounds and papers of agenda items, votes and meetings."""

from __future__ import annotations

from typing import Any

from sqlalchemy import Select, bindparam, select

from bot.domain.backgrounds import Background, BackgroundSubject, Paper, format_papers
from store.files import Files
from store.schema.meetings import backgrounds
from store.statements.subject import Subject


class Backgrounds(Subject):
    def get(self, about: BackgroundSubject, subject_id: int) -> Background:
        """The background of something. It is empty if nobody has written one."""
        row = self._sql.row(_background, about=about.value, subject_id=subject_id)
        attached = Files(self._sql).list_attached(about.build_key(subject_id))
        files = tuple(file for file in attached if file.is_listed)
        if row is None:
            return Background(files=files)
        lines = (line.rpartition(" ") for line in row.papers.splitlines())
        return Background(row.text, tuple(Paper(url, title) for title, _, url in lines), files)

    def set(self, about: BackgroundSubject, subject_id: int, background: Background, member_id: int) -> None:
        """Replaces the text and the papers, and adds the files. Files that it has already stay."""
        key = {"about": about.value, "subject_id": subject_id}
        content = {"text": background.text, "papers": format_papers(background.papers)}
        self._sql.upsert(backgrounds, list(key), **key, **content, member_id=member_id, at=self._sql.now)
        for file in background.files:
            Files(self._sql).attach(about.build_key(subject_id), file.id)


def _background() -> Select[Any]:
    return select(backgrounds).where(
        backgrounds.c.about == bindparam("about"), backgrounds.c.subject_id == bindparam("subject_id")
    )
