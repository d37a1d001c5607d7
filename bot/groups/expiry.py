"""Deletes the texts of withdrawn and hidden updates after 30 days. `tx.retention` deletes their replies.

Plenary needs such a text to recognise copies of it, which it keeps from members or from the public. So the
text stays for as long as a report or the minutes may have a copy.
"""

from bot.domain.groups.updates import Update
from bot.domain.people.retention import WITHDRAWN_RETENTION
from bot.groups.report_drafts import has_copying_draft, list_copying_reports, repeats_withdrawn_update
from bot.ports import Transaction

MAX_UPDATES_PER_TRANSACTION = 20


def expire_withdrawn_updates(tx: Transaction) -> bool:
    """Deletes a batch of texts, and returns whether more may be due."""
    deleted_count = 0
    for update in tx.updates.list_undeleted(withdrawn_before=tx.now - WITHDRAWN_RETENTION):
        if _has_copy(tx, update):
            continue
        _delete_copying_versions(tx, update)
        tx.updates.delete_text(update.id)
        deleted_count += 1
        if deleted_count == MAX_UPDATES_PER_TRANSACTION:
            break
    if deleted_count:
        tx.archive.purge_replaced_words()
    return deleted_count == MAX_UPDATES_PER_TRANSACTION


def _has_copy(tx: Transaction, update: Update) -> bool:
    if update.is_report and update.meeting_id and update.withdrawn_at:
        minutes = tx.minutes.get(update.meeting_id)
        was_minuted = minutes is not None and minutes.versions[0].at <= update.withdrawn_at
        return was_minuted or bool(tx.minute_texts.of_meeting(update.meeting_id))
    return bool(list_copying_reports(tx, update)) or has_copying_draft(tx, update)


def _delete_copying_versions(tx: Transaction, update: Update) -> None:
    """Deletes the earlier versions of reports that are hidden because they repeat a withdrawn update."""
    for report in tx.updates.list_later_reports(update.group_id, update.posted_at):
        for version in tx.updates.list_earlier_texts(report.id):
            if repeats_withdrawn_update(tx, report, version):
                tx.updates.delete_earlier_text(report.id, version.number)
