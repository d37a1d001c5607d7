"""After a backup is restored, removes the texts and files that it has brought back.

Plenary keeps a second list of hidden and withdrawn items. That list is outside the database, so it survives a
restore. It has each item's kind and id and whether it was hidden, but not the reason for hiding it. A remark
is a comment on a vote or a reply to an update.
"""

from bot.domain.high_water import Removal
from bot.domain.keys import Key
from bot.files.removal import delete_thread_files
from bot.groups.publishing import name_removal_event, withdraw_announced_version
from bot.phrases import Localizers
from bot.ports import Transaction
from bot.votes.closing import withdraw_poll
from bot.votes.remarks import hide_remark, withdraw_remark


def reapply_removals(tx: Transaction, removed: frozenset[Removal], localizers: Localizers) -> None:
    """Withdraws or hides each item in `removed` that the database does not list as removed."""
    reason = localizers(tx.community.languages[0]).words("the reason was lost when a backup was restored")
    for kind, item_id, is_hidden in sorted(removed - tx.removals.list_all()):
        if kind == Key.UPDATE:
            _remove_update(tx, item_id, reason if is_hidden else None)
        elif kind == Key.REMARK:
            _remove_remark(tx, item_id, reason if is_hidden else None)
        elif kind == Key.FILE:
            _remove_file(tx, item_id, reason if is_hidden else "")
        elif kind == Key.POLL and tx.quick_polls.get(item_id):
            withdraw_poll(tx, item_id, None)


def _remove_update(tx: Transaction, update_id: int, hidden_reason: str | None) -> None:
    update = tx.updates.get(update_id)
    if update and update.withdrawn_at is None:
        tx.updates.withdraw(update.id, hidden_reason)
        withdraw_announced_version(tx, update)
        delete_thread_files(tx, update.id)
        tx.log.append(name_removal_event(update, hidden_reason), Key.UPDATE.of(update.id), {})


def _remove_file(tx: Transaction, file_id: int, reason: str) -> None:
    file = tx.files.get(file_id)
    if file and file.removed_at is None:
        tx.files.remove(file.id, reason)
        tx.log.append("file-removed", Key.FILE.of(file.id), {"sha256": file.sha256})


def _remove_remark(tx: Transaction, remark_id: int, hidden_reason: str | None) -> None:
    remark = tx.remarks.get(remark_id)
    if remark and hidden_reason:
        hide_remark(tx, remark, hidden_reason)
    elif remark:
        withdraw_remark(tx, remark)
