"""Reads a group's saved draft and sent report, and finds the updates whose text they repeat.

Repeated text matters when an update is hidden or withdrawn, because a copy would stay readable in the report.
A `SavedReport` is either a draft or a sent report, with the time when it was last saved.
"""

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


def list_saved_reports(tx: Transaction, group: Group, meeting: Meeting) -> list[SavedReport]:
    """Returns the group's draft and its sent report for a meeting, in that order, if they exist.

    “Nothing to report” does not count as a sent report.
    """
    draft = tx.report_drafts.get_saved(group.id, meeting.id)
    report = tx.updates.find_report(group.id, meeting.id)
    sent = read_sent_report(tx, report) if report and not report.is_nothing_to_report else None
    return [saved for saved in (draft, sent) if saved]


def find_saved_report(tx: Transaction, group: Group, meeting: Meeting) -> SavedReport | None:
    """Returns what the report form edits: the draft, otherwise the sent report, otherwise None."""
    return next(iter(list_saved_reports(tx, group, meeting)), None)


def read_sent_report(tx: Transaction, report: Update) -> SavedReport:
    """Returns a sent report as a `SavedReport`, with the time of its last edit."""
    edits = tx.log.list_since(report.posted_at, "report-edited")
    times = (edit.at for edit in edits if edit.subject == Key.UPDATE.of(report.id))
    return SavedReport(report.content, report.member_id, max(times, default=report.posted_at), is_draft=False)


def list_copied_updates(tx: Transaction, group_id: int, saved: SavedReport) -> list[Update]:
    """Returns the updates whose text a report repeats, including hidden and withdrawn ones.

    It searches the updates from the start of the previous meeting until the report was saved. Authors may
    reuse their own update, so `is_copied` does not count that, unless the update is hidden or the report has
    an item that Plenary copied. Earlier releases of Plenary copied updates into drafts.
    """
    if not saved.content.text:
        return []
    meeting_starts = (
        meeting.starts_at
        for meeting in tx.meetings.all()
        if meeting.starts_at <= saved.at and meeting.cancelled_at is None
    )
    since = max(meeting_starts, default=BEGINNING_OF_TIME)
    # Adding `datetime.resolution` includes an update that was posted at the very moment of saving.
    updates = tx.updates.list_between(group_id, since, saved.at + datetime.resolution)
    return [update for update in updates if is_copied(update, _list_wordings(tx, update), saved)]


def _list_wordings(tx: Transaction, update: Update) -> list[str]:
    """Returns the update's current text, followed by the texts of its earlier versions."""
    earlier = tx.updates.list_earlier_texts(update.id) if update.version > 1 else ()
    return [update.text, *(wording.text for wording in earlier)]


def repeats_withdrawn_update(tx: Transaction, report: Update, wording: TextVersion) -> bool:
    """Whether an earlier version of a report repeats an update that is hidden or withdrawn."""
    content = replace(report.content, text=wording.text)
    # The author is given as 0, which is no member's id, so that the real author's updates count as copied
    # too. `wording.until` is when this version was replaced.
    saved = SavedReport(content, 0, wording.until, is_draft=False)
    return any(update.withdrawn_at for update in list_copied_updates(tx, report.group_id, saved))


def list_copying_reports(tx: Transaction, update: Update) -> list[Update]:
    """Returns the sent reports that repeat the update's text."""
    reports = tx.updates.list_later_reports(update.group_id, update.posted_at)
    return [
        report
        for report in reports
        if update in list_copied_updates(tx, update.group_id, read_sent_report(tx, report))
    ]


def has_copying_draft(tx: Transaction, update: Update) -> bool:
    """Whether the group's draft report for the coming meeting repeats the update's text."""
    meeting = find_coming_meeting(tx)
    draft = tx.report_drafts.get_saved(update.group_id, meeting.id) if meeting else None
    return draft is not None and update in list_copied_updates(tx, update.group_id, draft)
