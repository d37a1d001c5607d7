"""A group's report for a meeting: its limits, its links, and the draft made from the group's updates."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import timedelta

from bot.domain.groups.updates import ReportState, Update
from bot.domain.links import check_link
from bot.domain.refusal import Refusal

LONGEST_REPORT, LONGEST_REQUEST = 6000, 500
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
