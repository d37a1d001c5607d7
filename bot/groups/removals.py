"""Removes the texts and files again that were hidden or withdrawn after a backup was made."""

from __future__ import annotations

from bot.domain.high_water import Removal
from bot.domain.keys import Key
from bot.groups.publishing import name_removal
from bot.phrases import Localizers
from bot.ports import Transaction
from bot.votes.closing import withdraw_poll
from bot.votes.remarks import hide_remark, withdraw_remark


def remove_again(tx: Transaction, removed: frozenset[Removal], localizers: Localizers) -> None:
    reason = localizers(tx.community.languages[0]).words("the reason was lost when a backup was restored")
    for kind, number, is_hidden in sorted(removed - tx.removals.list_all()):
        if kind == Key.UPDATE:
            _remove_update(tx, number, reason if is_hidden else None)
        elif kind == Key.REMARK:
            _remove_remark(tx, number, reason if is_hidden else None)
        elif kind == Key.FILE:
            _remove_file(tx, number, reason if is_hidden else "")
        elif kind == Key.POLL and tx.quick_polls.get(number):
            withdraw_poll(tx, number, None)


def _remove_update(tx: Transaction, update_id: int, hidden: str | None) -> None:
    update = tx.updates.get(update_id)
    if update and update.withdrawn_at is None:
        tx.updates.withdraw(update.id, hidden)
        tx.files.delete_attached(Key.UPDATE.of(update.id))
        tx.log.append(name_removal(update, hidden), Key.UPDATE.of(update.id), {})


def _remove_file(tx: Transaction, file_id: int, reason: str) -> None:
    file = tx.files.get(file_id)
    if file and file.removed_at is None:
        tx.files.remove(file.id, reason)
        tx.log.append("file-removed", Key.FILE.of(file.id), {"sha256": file.sha256})


def _remove_remark(tx: Transaction, remark_id: int, hidden: str | None) -> None:
    remark = tx.remarks.get(remark_id)
    if remark and hidden:
        hide_remark(tx, remark, hidden)
    elif remark:
        withdraw_remark(tx, remark)
