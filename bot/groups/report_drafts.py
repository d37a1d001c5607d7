"""Writes the draft of a report from the group's updates, and finds those whose news it lacks."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime

from bot.domain.groups.groups import Group
from bot.domain.groups.memberships import Membership
from bot.domain.groups.reports import LONGEST_REPORT, MOST_UPDATES, SavedReport
from bot.domain.groups.updates import ReportContent, Update
from bot.domain.instants import to_local
from bot.domain.keys import Key
from bot.domain.meetings.meetings import Meeting
from bot.domain.prose import BULLET, DEEPEST, Run, write_markdown
from bot.facts.reports import find_period_start, list_silent
from bot.groups.prompts import NEWS_ASKED
from bot.phrases import Speech
from bot.ports import Transaction
from bot.views import plain


def list_saved(tx: Transaction, group: Group, meeting: Meeting) -> list[SavedReport]:
    """The kept draft and the sent report, as far as the group has them."""
    draft = tx.report_drafts.get_saved(group.id, meeting.id)
    saved = [draft] if draft else []
    report = tx.updates.find_report(group.id, meeting.id)
    if report and report.content != ReportContent():
        edits = tx.log.list_since("report-edited", report.posted_at)
        times = (edit.at for edit in edits if edit.subject == Key.UPDATE.of(report.id))
        saved.append(
            SavedReport(report.content, report.member_id, max(times, default=report.posted_at), False)
        )
    return saved


def propose_text(tx: Transaction, group: Group, meeting: Meeting, speech: Speech) -> tuple[str, str]:
    """A text made of the group's updates, and a sentence that says so."""
    since = find_period_start(tx, group, meeting)
    month = speech.month(to_local(since, tx.community.zone))
    news = tx.updates.list_news(group.id, since, MOST_UPDATES)
    items: list[str] = []
    for update in news:
        item = _write_item(tx, update, speech)
        if len("\n".join((item, *items))) <= LONGEST_REPORT:
            items.insert(0, item)
    if not news:
        hint = speech.say("Nobody has posted an update since {month}. Two lines are enough.", month=month)
    elif len(items) < len(news):
        hint = speech.say(
            "Not all updates since {month} fit. The others are on the group’s page.", month=month
        )
    else:
        hint = speech.count(
            "The draft has {count} update since {month}. Change it as you like.",
            "The draft has {count} updates since {month}. Change it as you like.",
            len(news),
            month=month,
        )
    return "\n".join(items), plain(hint)


def _write_item(tx: Transaction, update: Update, speech: Speech) -> str:
    """An update as an item of a list: its first line with its source, and the other lines below it."""
    lines = speech.prose(update.markdown).lines
    if not lines:
        return ""
    first, *rest = lines
    source = Run(f" ({tx.organisations.get(update.organisation_id).name})")
    below = (
        replace(
            line,
            marker=line.marker or BULLET,
            depth=min(line.depth + (not first.marker), DEEPEST - 1),
            gap=False,
        )
        for line in rest
    )
    return write_markdown(
        (replace(first, runs=(*first.runs, source), marker=first.marker or BULLET, depth=0), *below)
    )


def find_last_request(tx: Transaction, group: Group) -> datetime | None:
    """When a lead has last asked the group for news."""
    requests = tx.deliveries.list_about(NEWS_ASKED.names, group.id)
    return max((request.prompt.due_at for request in requests), default=None)


def list_unheard(tx: Transaction, group: Group, meeting: Meeting) -> list[Membership]:
    """The people whose organisation has not written since the last meeting, or since a lead last asked."""
    starts = (find_period_start(tx, group, meeting), find_last_request(tx, group))
    return list_silent(tx, group, max(filter(None, starts)))
