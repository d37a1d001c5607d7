"""Hidden and withdrawn texts, and removed files. Neither a restore nor an upgrade may leave them visible."""

from __future__ import annotations

from collections.abc import Collection

from sqlalchemy import Text, cast, exists, null, or_, select, update

from bot.domain.high_water import Removal
from bot.domain.keys import Key
from store.schema.files import REMOVED_FILE, files
from store.schema.groups import REMOVED_UPDATE, updates
from store.schema.outgoing import SUSPECT, UNKNOWN, deliveries, drawings, slots
from store.schema.votes import REMOVED_POLL, REMOVED_REMARK, quick_polls, remarks
from store.statements.subject import Subject

_REMOVED = {
    Key.UPDATE: select(updates.c.id, updates.c.hidden).where(REMOVED_UPDATE),
    Key.REMARK: select(remarks.c.id, remarks.c.hidden).where(REMOVED_REMARK),
    Key.POLL: select(quick_polls.c.id, null().label("hidden")).where(REMOVED_POLL),
    Key.FILE: select(files.c.id, files.c.removal_reason.label("hidden")).where(REMOVED_FILE),
}


class Removals(Subject):
    def list_all(self) -> frozenset[Removal]:
        return frozenset(
            Removal(kind, row.id, is_hidden=bool(row.hidden))
            for kind, query in _REMOVED.items()
            for row in self._sql.execute(query)
        )

    def suspect_messages(self, about_update: Collection[str], about_group: Collection[str]) -> None:
        """Has the messages of an earlier version edited that may still show a removed update or its replies.

        The arguments are the kinds of private messages that quote them, by their subject.
        """
        removed = select(updates.c.id).where(REMOVED_UPDATE)
        replies = select(Key.REMARK.of("") + cast(remarks.c.id, Text)).where(remarks.c.update_id.in_(removed))
        in_threads = select(slots.c.id).where(slots.c.key.in_(replies))
        sent = deliveries.c
        was_readable = sent.sent_at.between(updates.c.posted_at, updates.c.withdrawn_at)
        has_removed = exists().where(REMOVED_UPDATE, updates.c.group_id == sent.subject_id, was_readable)
        in_private = select(sent.id).where(
            or_(
                sent.kind.in_(about_update) & sent.subject_id.in_(removed),
                sent.kind.in_(about_group) & has_removed,
            )
        )
        may_show = drawings.c.slot_id.in_(in_threads) | drawings.c.delivery_id.in_(in_private)
        unknown = update(drawings).where(drawings.c.digest == UNKNOWN, may_show)
        self._sql.execute(unknown.values(digest=SUSPECT, due_at=self._sql.now))
