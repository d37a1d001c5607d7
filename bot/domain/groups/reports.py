"""A group's report for a meeting: its limits, its links, and the draft made from the group's updates."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime, timedelta

from bot.domain.groups.updates import ReportContent, ReportState, Update
from bot.domain.links import check_link
from bot.domain.refusal import Refusal

LONGEST_REPORT = 6000
LONGEST_REQUEST = 500
"""In code points."""
MOST_LINKS = 5
MOST_UPDATES = 100
"""How many of the latest updates are read for a draft."""
ASKED_APART = timedelta(weeks=1)
"""Time between two requests of a lead for news."""
TROUBLED = (ReportState.NEEDS_HELP, ReportState.STALLED)


def check_links(text: str) -> tuple[str, ...]:
    """The addresses in a text that has nothing else, each once."""
    links = tuple(dict.fromkeys(map(check_link, text.split())))
    if len(links) > MOST_LINKS:
        raise Refusal("Too many links: {length} of {limit}.", length=len(links), limit=MOST_LINKS)
    return links


def sort_by_need(reports: Iterable[Update]) -> list[Update]:
    """Reports of groups in trouble first and “nothing to report” last; otherwise the order stays."""
    return sorted(reports, key=lambda report: (report.state not in TROUBLED, not report.text))


@dataclass(frozen=True, slots=True)
class SavedReport:
    """A report or its kept draft, with who saved it last."""

    content: ReportContent
    member_id: int
    at: datetime
    is_draft: bool


def discards(before: ReportContent, after: ReportContent) -> bool:
    """Whether a text, a request, a link or a call for help is lost if `after` replaces `before`."""
    keeps_words = before.text in after.text and before.request in after.request
    keeps_state = before.state not in TROUBLED or after.state is not None
    return not (keeps_words and keeps_state and set(before.links) <= set(after.links))
