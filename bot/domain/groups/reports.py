"""A group's report for a meeting: its limits, its links, and whether it repeats an update."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from itertools import accumulate

from bot.domain.groups.updates import ReportContent, ReportState, Update
from bot.domain.links import check_link
from bot.domain.refusal import Refusal

LONGEST_REPORT = 20_000
LONGEST_REQUEST = 500
"""In code points."""
MOST_LINKS = 5
ASKED_APART = timedelta(weeks=1)
"""Time between two requests for news to the same person."""
SILENCE = timedelta(weeks=4)
"""After this time without an update, Plenary proposes to ask somebody for news."""
TROUBLED = (ReportState.NEEDS_HELP, ReportState.STALLED)
SHORTEST_COPY = 20
"""Characters of the shortest line that two people do not both write by chance."""
COPIED_WORDS = 8
"""The same for a part of a line, in words."""
PRINTED_LINES = 3000
"""Lines that all updates share in a briefing's file, about 55 pages. A PDF needs 1 MB of memory per page."""
LINE_LENGTH = 90
LINES_AROUND = 2
"""For the day and the author of an update, and the gaps."""

_WORD = re.compile(r"[^\W_]+")
_ADDRESS = re.compile(r"https?://\S+")
_DRAFTED_ITEM = re.compile(r"^(?:-|\d+\.) .* \(.+\)$", re.MULTILINE)
"""How the drafts of earlier versions begin the copy of an update: “- We met. (Fraser Aid)”."""


def check_links(text: str) -> tuple[str, ...]:
    """The addresses in a text that has nothing else, each once."""
    links = tuple(dict.fromkeys(map(check_link, text.split())))
    if len(links) > MOST_LINKS:
        raise Refusal(
            "There are too many links ({length}, maximum {limit}).", length=len(links), limit=MOST_LINKS
        )
    return links


def sort_by_need(reports: Iterable[Update]) -> list[Update]:
    """Reports of groups in trouble first and “nothing to report” last; otherwise the order stays."""
    return sorted(reports, key=lambda report: (report.state not in TROUBLED, report.is_nothing))


def choose_printed(attached: Sequence[Sequence[Update]]) -> list[Sequence[Update]]:
    """The first updates of each report that fit into `PRINTED_LINES` together.

    Reports share the lines equally, and short ones leave their share to the others. Each keeps one update.
    """
    ends = [list(accumulate(map(_count_lines, updates))) for updates in attached]
    printed = list(attached)
    left = PRINTED_LINES
    for done, at in enumerate(sorted(range(len(ends)), key=lambda at: ends[at][-1:])):
        share = left // (len(ends) - done)
        fitting = [end for end in ends[at] if end <= share] or ends[at][:1]
        printed[at] = attached[at][: len(fitting)]
        left -= max(fitting, default=0)
    return printed


def _count_lines(update: Update) -> int:
    return LINES_AROUND + sum(len(line) // LINE_LENGTH + 1 for line in update.text.splitlines())


@dataclass(frozen=True, slots=True)
class SavedReport:
    """A report or its kept draft, with who saved it last."""

    content: ReportContent
    member_id: int
    at: datetime
    is_draft: bool


def discards(before: ReportContent, after: ReportContent) -> bool:
    """Whether a text, a request, a link or the state is lost if `after` replaces `before`."""
    keeps_words = before.text in after.text and before.request in after.request
    keeps_state = before.state is None or after.state is not None
    return not (keeps_words and keeps_state and set(before.links) <= set(after.links))


def strip_marks(text: str) -> str:
    """Only the words of a text, in lower case. An address is one word."""
    joined = _ADDRESS.sub(lambda address: "".join(_WORD.findall(address[0])), text)
    return " ".join(_WORD.findall(joined.casefold()))


def is_copied(update: Update, wordings: Sequence[str], saved: SavedReport) -> bool:
    """Whether a report repeats one of an update's wordings.

    People may make their own update the report, unless it is hidden or Plenary has copied it for them.
    """
    is_drafted = bool(_DRAFTED_ITEM.search(saved.content.text))
    if update.member_id == saved.member_id and not (update.hidden or is_drafted):
        return False
    words = f" {strip_marks(saved.content.text)} "
    passages = (passage for wording in wordings for passage in _list_passages(wording))
    items = (strip_marks(item[0].rpartition(" (")[0]) for item in _DRAFTED_ITEM.finditer(saved.content.text))
    first_lines = {strip_marks(wording.partition("\n")[0]) for wording in wordings}
    return any(f" {passage} " in words for passage in passages) or not first_lines.isdisjoint(items)


def _list_passages(text: str) -> Iterator[str]:
    for line in map(strip_marks, text.splitlines()):
        words = line.split()
        if len(line) >= SHORTEST_COPY:
            starts = range(max(len(words) - COPIED_WORDS, 0) + 1)
            yield from (" ".join(words[start : start + COPIED_WORDS]) for start in starts)
