"""What to read about an agenda item, a vote or a meeting: a paragraph, links to papers, and files."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from enum import StrEnum
from urllib.parse import unquote, urlsplit

from bot.domain.files import StoredFile
from bot.domain.keys import join_key
from bot.domain.links import check_link
from bot.domain.refusal import Refusal, phrase
from bot.domain.text_limits import check_length

LONGEST_BACKGROUND, LONGEST_TITLE = 1500, 200
"""In code points."""
MOST_PAPERS = 10


class About(StrEnum):
    ITEM = "item"
    VOTE = "vote"
    MEETING = "meeting"
    """the secretariat's words at the top of the briefing"""

    def of(self, subject_id: int) -> str:
        """The key to which the files of this background are attached, such as "item:4"."""
        return join_key(self, subject_id)


@dataclass(frozen=True, slots=True)
class Paper:
    url: str
    title: str = ""

    @property
    def host(self) -> str:
        return urlsplit(self.url).hostname or ""

    @property
    def name(self) -> str:
        """The title, or else the name of the file."""
        return self.title or unquote(urlsplit(self.url).path.rstrip("/").rpartition("/")[2]) or self.host


@dataclass(frozen=True, slots=True)
class Background:
    text: str = ""
    """Markdown"""
    papers: tuple[Paper, ...] = ()
    files: tuple[StoredFile, ...] = ()
    """those that readers see"""

    def __bool__(self) -> bool:
        return bool(self.text or self.papers or self.files)

    def count_papers(self) -> int:
        """The links and the files that readers can open."""
        return len(self.papers) + sum(file.removed_at is None for file in self.files)


def check_paper(title: str, link: str) -> Paper:
    too_long = phrase("The title is too long ({length} characters, maximum {limit}).")
    return Paper(check_link(link), check_length(" ".join(title.split()), LONGEST_TITLE, too_long))


def check_papers(papers: Iterable[Paper]) -> tuple[Paper, ...]:
    """The papers, each address once and with its latest title."""
    unique = tuple({paper.url: paper for paper in papers}.values())
    if len(unique) > MOST_PAPERS:
        raise Refusal(
            "There are too many links ({length}, maximum {limit}).", length=len(unique), limit=MOST_PAPERS
        )
    return unique


def read_papers(text: str) -> tuple[Paper, ...]:
    """Papers as people write them: on each line an address, with a title before or after it."""
    return check_papers(_read_paper(line) for line in text.splitlines() if line.strip())


def _read_paper(line: str) -> Paper:
    links = [word for word in line.split() if "://" in word]
    if len(links) != 1:
        raise Refusal(
            "“{line}” must contain exactly one link.",
            line=line.strip()[:80],
            remedy="Enter one paper per line, with the title followed by the full link.",
        )
    return check_paper(line.replace(links[0], "").strip(" :–-"), links[0])


def write_papers(papers: Iterable[Paper]) -> str:
    return "\n".join(f"{paper.title} {paper.url}".strip() for paper in papers)
