"""Deletes the files that were never posted, and those of expired or erased replies.

A pinned file does not expire with its reply.
"""

from bot.domain.files import UNPOSTED_FILE_LIFETIME, FileProblem, FileState
from bot.domain.people.retention import PersonalDataKind
from bot.ports import Transaction

MAX_FILES_PER_TRANSACTION = 5
"""Limits how much content one transaction deletes, so that no ballot has to wait long."""


def expire_files(tx: Transaction) -> bool:
    """Deletes the content of old files that were never posted, and returns whether more are due.

    Their rows, with the names, stay as long as the previews that may still post them.
    """
    states_without_content = (FileState.NOT_KEPT, FileState.REMOVED)
    preview_lifetime = tx.community.keep[PersonalDataKind.MESSAGES]
    for file in tx.files.list_unposted(tx.now - preview_lifetime, states_without_content):
        tx.files.delete(file.id)
    expired = tx.files.list_unposted(tx.now - UNPOSTED_FILE_LIFETIME, (FileState.WAITING, FileState.KEPT))
    for file in expired[:MAX_FILES_PER_TRANSACTION]:
        tx.files.lock(file.id)
        if not tx.files.list_subjects(file.id):  # somebody may have just posted it
            tx.files.refuse(file.id, FileProblem.EXPIRED)  # deletes the content, and keeps the row
    lost_replies = tx.files.list_lost_replies(limit=2)
    for subject in lost_replies[:1]:
        tx.files.delete_attached(subject)
    # An expired reply stays for its pinned files, but loses the others.
    unpinned = tx.files.list_unpinned_of_replies(tx.now - tx.community.keep[PersonalDataKind.WORDS], limit=2)
    for subject, file_id in unpinned[:1]:
        tx.files.delete_attachment(subject, file_id)
    return len(expired) > MAX_FILES_PER_TRANSACTION or len(lost_replies) > 1 or len(unpinned) > 1
