"""The background, the papers and the files of a vote or an agenda item."""

from __future__ import annotations

from collections.abc import Iterable

from bot.domain.backgrounds import Background, BackgroundSubject, Paper
from bot.domain.votes.votes import Vote, VoteState
from bot.files.cards import join_file_names, render_file_links, render_files
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Element, Link, Text

MOST_BRIEF = 3
"""Papers and files in a message that must fit a phone."""


def render_background(background: Background, l10n: Localizer, url: str) -> list[Element]:
    text = [l10n.prose(background.text)] if background.text else []
    return [*text, *render_papers(background.papers, l10n), *render_files(background.files, l10n, url)]


def render_papers(papers: Iterable[Paper], l10n: Localizer) -> list[Text]:
    """A link for each paper. One with a title also shows its host."""
    return [
        l10n.paragraph(Link(paper.title, paper.url), f" ({paper.host})")
        if paper.title
        else l10n.paragraph(Link(paper.url, paper.url))
        for paper in papers
    ]


def render_whole(tx: Transaction, vote: Vote, l10n: Localizer, url: str) -> list[Element]:
    return render_background(tx.backgrounds.get(BackgroundSubject.VOTE, vote.id), l10n, url)


def render_excerpt(tx: Transaction, vote: Vote, l10n: Localizer, url: str) -> list[Element]:
    """The beginning of a vote's background, and a link to the rest."""
    background = tx.backgrounds.get(BackgroundSubject.VOTE, vote.id)
    if not background:
        return []
    text = l10n.prose(background.text)
    papers = [*render_papers(background.papers, l10n), *render_file_links(background.files, l10n, url)]
    excerpt = text.cut(lines=3, characters=300)
    elements: list[Element] = [*([excerpt] if background.text else []), *papers[:MOST_BRIEF]]
    if (excerpt != text or len(papers) > MOST_BRIEF) and vote.state is not VoteState.DRAFT:
        elements.append(l10n.paragraph(Link(l10n.words("Read more"), f"{url}/votes/{vote.id}")))
    return elements


def warn_of_lost_files(tx: Transaction, draft: Vote, l10n: Localizer) -> list[Text]:
    """Names the files that go with a discarded draft. The vote that it repeats keeps its own."""
    files = tx.backgrounds.get(BackgroundSubject.VOTE, draft.id).files
    lost = [file for file in files if file.is_kept_or_waiting and len(tx.files.list_subjects(file.id)) == 1]
    return (
        [l10n.text("These files will be deleted: {names}", names=join_file_names(lost, l10n))] if lost else []
    )
