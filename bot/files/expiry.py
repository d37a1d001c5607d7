"""Deletes the files that were never posted."""

from __future__ import annotations

from bot.domain.files import UNPOSTED_FILE_LIFETIME, FileProblem, FileState
from bot.domain.people.retention import PersonalDataKind
from bot.ports import Transaction

MOST_AT_ONCE = 5
"""Files whose content one transaction deletes, so that no ballot waits long."""


def expire_files(tx: Transaction) -> bool:
    """Returns whether more are due. Their names stay as long as the previews that may still post them."""
    forgotten = (FileState.NOT_KEPT, FileState.REMOVED)
    for file in tx.files.list_unposted(tx.now - tx.community.keep[PersonalDataKind.MESSAGES], forgotten):
        tx.files.delete(file.id)
    expired = tx.files.list_unposted(tx.now - UNPOSTED_FILE_LIFETIME, (FileState.WAITING, FileState.KEPT))
    for file in expired[:MOST_AT_ONCE]:
        tx.files.lock(file.id)
        if not tx.files.list_subjects(file.id):  # somebody may have just posted it
            tx.files.refuse(file.id, FileProblem.EXPIRED)
    return len(expired) > MOST_AT_ONCE
