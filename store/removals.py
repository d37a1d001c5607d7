"""Finds what was hidden, withdrawn or deleted, and must not reappear after a restore or upgrade."""

from collections.abc import Collection

from sqlalchemy import Text, cast, delete, exists, null, or_, select, update

from bot.domain.groups.groups import OFFICE_ROLES
from bot.domain.high_water import Removal, RemovalKind
from bot.domain.keys import Key
from store.schema.files import IS_REMOVED_FILE, files
from store.schema.groups import IS_REMOVED_UPDATE, groups, memberships, updates
from store.schema.meetings import IS_WITHDRAWN_ACTION, IS_WITHDRAWN_DECISION, actions, minutes
from store.schema.outgoing import SUSPECT_DIGEST, UNKNOWN_DIGEST, deliveries, drawings, slots
from store.schema.record import removals
from store.schema.votes import IS_REMOVED_POLL, IS_REMOVED_REMARK, poll_schedules, quick_polls, remarks
from store.statements.subject import Subject

_NOT_HIDDEN = null().label("hidden")
_OTHER_MEMBERSHIP = memberships.alias().c
_IS_STILL_IN_GROUP = exists().where(
    _OTHER_MEMBERSHIP.group_id == memberships.c.group_id,
    _OTHER_MEMBERSHIP.member_id == memberships.c.member_id,
    _OTHER_MEMBERSHIP.until.is_(None),
)
_HAS_ROLE_AGAIN = _IS_STILL_IN_GROUP.where(_OTHER_MEMBERSHIP.role == memberships.c.role)
_SELECT_REMOVED = {
    RemovalKind.UPDATE: select(updates.c.id, updates.c.hidden).where(IS_REMOVED_UPDATE),
    RemovalKind.REMARK: select(remarks.c.id, remarks.c.hidden).where(IS_REMOVED_REMARK),
    RemovalKind.POLL: select(quick_polls.c.id, _NOT_HIDDEN).where(IS_REMOVED_POLL),
    RemovalKind.FILE: select(files.c.id, files.c.removal_reason.label("hidden")).where(IS_REMOVED_FILE),
    RemovalKind.ACTION: select(actions.c.id, _NOT_HIDDEN).where(IS_WITHDRAWN_ACTION),
    RemovalKind.DECISION: select(minutes.c.id, _NOT_HIDDEN).where(IS_WITHDRAWN_DECISION),
    RemovalKind.GROUP: select(groups.c.id, _NOT_HIDDEN).where(groups.c.private_since.is_not(None)),
    RemovalKind.MEMBERSHIP: select(memberships.c.id, _NOT_HIDDEN)
    .join(groups, groups.c.id == memberships.c.group_id)
    .where(groups.c.private_since.is_not(None), ~_IS_STILL_IN_GROUP),
    RemovalKind.ROLE: select(memberships.c.id, _NOT_HIDDEN).where(
        memberships.c.role.in_(sorted(OFFICE_ROLES)), ~_HAS_ROLE_AGAIN
    ),
    RemovalKind.POLL_SCHEDULE: select(poll_schedules.c.id, poll_schedules.c.stopped_at.label("hidden")).where(
        poll_schedules.c.stopped_at.is_not(None)
    ),
}
"""The removals that their own rows show. The table `removals` has the others."""
_SELECT_NOTED = select(removals)


class Removals(Subject):
    def list_all(self) -> frozenset[Removal]:
        shown = (
            Removal(kind, row.id, is_hidden=bool(row.hidden))
            for kind, query in _SELECT_REMOVED.items()
            for row in self._sql.execute(query)
        )
        noted = (Removal(row.kind, row.number) for row in self._sql.execute(_SELECT_NOTED))
        return frozenset((*shown, *noted))

    def note(self, removal: Removal) -> None:
        """Stores a removal that leaves no other trace."""
        self._sql.insert_if_new(removals, kind=removal.kind, number=removal.number)

    def undo(self, removal: Removal) -> None:
        self._sql.execute(delete(removals).filter_by(kind=removal.kind, number=removal.number))

    def mark_old_messages_for_edit(self, update_kinds: Collection[str], group_kinds: Collection[str]) -> None:
        """Queues a check of the sent messages that may still show a removed update or its replies.

        The table `drawings` has a digest of what each sent message shows. This only affects the messages that
        an earlier release has sent, whose digest is `UNKNOWN_DIGEST`. It changes that to `SUSPECT_DIGEST`,
        which marks the message for an edit.

        `update_kinds` and `group_kinds` name the kinds of private messages that quote updates. Their
        `subject_id` is the id of the update for the first, and the id of its group for the second.
        """
        removed_ids = select(updates.c.id).where(IS_REMOVED_UPDATE)
        # Channel messages (`slots`) that show a reply. Their keys look like "remark:12".
        reply_keys = select(Key.REMARK.of("") + cast(remarks.c.id, Text)).where(
            remarks.c.update_id.in_(removed_ids)
        )
        slot_ids = select(slots.c.id).where(slots.c.key.in_(reply_keys))
        # Private messages (`deliveries`) about the update, or about its group if they were sent before the
        # update was removed.
        sent = deliveries.c
        was_readable = sent.sent_at.between(updates.c.posted_at, updates.c.withdrawn_at)
        group_had_removed_update = exists().where(
            IS_REMOVED_UPDATE, updates.c.group_id == sent.subject_id, was_readable
        )
        delivery_ids = select(sent.id).where(
            or_(
                sent.kind.in_(update_kinds) & sent.subject_id.in_(removed_ids),
                sent.kind.in_(group_kinds) & group_had_removed_update,
            )
        )
        may_show = drawings.c.slot_id.in_(slot_ids) | drawings.c.delivery_id.in_(delivery_ids)
        statement = update(drawings).where(drawings.c.digest == UNKNOWN_DIGEST, may_show)
        self._sql.execute(statement.values(digest=SUSPECT_DIGEST, due_at=self._sql.now))
