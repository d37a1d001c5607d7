"""Removes one file, and deletes the files of withdrawn updates and replies."""

from datetime import datetime, timedelta

from bot.commands.context import Context
from bot.domain.files import StoredFile
from bot.domain.keys import Key
from bot.ports import Transaction
from bot.ports.timers import TimerKind

FILE_DELETION_DELAY = timedelta(days=1)
"""How long files are kept after their chat message is deleted, as the author may undo that."""


def remove_file(ctx: Context, file: StoredFile, reason: str = "") -> None:
    """Removes a file. Readers see a secretary's `reason` in its place, and the file's author needs none."""
    ctx.tx.files.remove(file.id, reason)
    log_details = {"reason": ctx.quote_for_log(reason)} if reason else {}
    ctx.log("file-removed", Key.FILE.of(file.id), sha256=file.sha256, **log_details)


def remove_from_subject(tx: Transaction, subject: str, file_id: int) -> None:
    """Removes a file, or only detaches it if something else has it too, such as a vote that was repeated."""
    if len(tx.files.list_subjects(file_id)) > 1:
        tx.files.detach(subject, file_id)
    else:
        tx.files.remove(file_id, reason="")


def list_thread_subjects(tx: Transaction, update_id: int) -> list[str]:
    """Returns the keys of an update and of all its replies."""
    replies = tx.remarks.list_all_replies(update_id)
    return [Key.UPDATE.of(update_id), *(Key.REMARK.of(reply.id) for reply in replies)]


def delete_thread_files(tx: Transaction, update_id: int) -> None:
    """Deletes the files of an update and of its replies."""
    for subject in list_thread_subjects(tx, update_id):
        tx.files.delete_attached(subject)


def plan_file_deletion(tx: Transaction, update_id: int) -> None:
    """Sets the timer for `delete_withdrawn_files`, if the update or one of its replies has files."""
    if any(map(tx.files.list_attached, list_thread_subjects(tx, update_id))):
        key = Key.UPDATE.of(update_id, "files", tx.now)
        tx.timers.set(key, TimerKind.DELETED_UPDATE, update_id, tx.now + FILE_DELETION_DELAY)


def delete_withdrawn_files(tx: Transaction, update_id: int) -> None:
    """Deletes the files of an update or of its replies, a day after their chat message was deleted.

    It deletes nothing if the author has restored the message. If they have deleted it again since, the files
    are left for the timer of that second deletion.
    """

    def is_due(withdrawn_at: datetime | None) -> bool:
        return withdrawn_at is not None and withdrawn_at <= tx.now - FILE_DELETION_DELAY

    tx.updates.lock(update_id)
    update = tx.updates.get(update_id)
    if update and is_due(update.withdrawn_at):
        delete_thread_files(tx, update_id)
    for reply in tx.remarks.list_all_replies(update_id):
        if is_due(reply.withdrawn_at):
            tx.files.delete_attached(Key.REMARK.of(reply.id))
