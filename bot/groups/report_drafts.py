"""What is stored of a group's report: its draft, the sent report, and the updates that their texts repeat."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime

from bot.domain.groups.groups import Group
from bot.domain.groups.reports import SavedReport, is_copied
from bot.domain.groups.updates import Update
from bot.domain.keys import Key
from bot.domain.meetings.meetings import Meeting
from bot.domain.prompts.prompts import BEGINNING_OF_TIME
from bot.domain.text_limits import TextVersion
from bot.facts.meetings import find_coming_meeting
from bot.ports import Transaction


def list_saved(tx: Transaction, group: Group, meeting: Meeting) -> list[SavedReport]:
    """The kept draft and the sent report, as far as the group has them."""
    draft = tx.report_drafts.get_saved(group.id, meeting.id)
    report = tx.updates.find_report(group.id, meeting.id)
    sent = read_sent(tx, report) if report and not report.is_nothing_to_report else None
    return [saved for saved in (draft, sent) if saved]


def find_saved(tx: Transaction, group: Group, meeting: Meeting) -> SavedReport | None:
    """What the form changes: the kept draft, otherwise the sent report."""
    return next(iter(list_saved(tx, group, meeting)), None)


def read_sent(tx: Transaction, report: Update) -> SavedReport:
    edits = tx.log.list_since(report.posted_at, "report-edited")
    times = (edit.at for edit in edits if edit.subject == Key.UPDATE.of(report.id))
    return SavedReport(report.content, report.member_id, max(times, default=report.posted_at), is_draft=False)


def list_copied(tx: Transaction, group_id: int, saved: SavedReport) -> list[Update]:
    """The updates that a text repeats, also hidden and withdrawn ones. Earlier versions copied them."""
    if not saved.content.text:
        return []
    begun = (m.starts_at for m in tx.meetings.all() if m.starts_at <= saved.at and m.dropped_at is None)
    since = max(begun, default=BEGINNING_OF_TIME)
    posted = tx.updates.list_between(group_id, since, saved.at + datetime.resolution)
    return [update for update in posted if is_copied(update, _list_wordings(tx, update), saved)]


def _list_wordings(tx: Transaction, update: Update) -> list[str]:
    earlier = tx.updates.list_earlier_texts(update.id) if update.version > 1 else ()
    return [update.text, *(wording.text for wording in earlier)]


def repeats_gone_update(tx: Transaction, report: Update, wording: TextVersion) -> bool:
    """Whether an earlier version of a report repeats an update that is hidden or withdrawn."""
    content = replace(report.content, text=wording.text)
    saved = SavedReport(content, 0, wording.until, is_draft=False)  # by nobody, so that own updates count too
    return any(update.withdrawn_at for update in list_copied(tx, report.group_id, saved))


def list_copying_reports(tx: Transaction, update: Update) -> list[Update]:
    """The sent reports that repeat an update."""
    reports = tx.updates.list_later_reports(update.group_id, update.posted_at)
    return [report for report in reports if update in list_copied(tx, update.group_id, read_sent(tx, report))]


def has_copying_draft(tx: Transaction, update: Update) -> bool:
    meeting = find_coming_meeting(tx)
    draft = tx.report_drafts.get_saved(update.group_id, meeting.id) if meeting else None
    return draft is not None and update in list_copied(tx, update.group_id, draft)
