"""The file of a version, and the hashes that tie a vote to its files."""

from __future__ import annotations

from bot.domain.expecting import expect
from bot.domain.files import StoredFile
from bot.domain.votes.endorsements import Subject, SubjectKind
from bot.domain.votes.votes import Vote
from bot.facts.endorsements import find_subject_file, is_endorsed_file
from bot.facts.vote_files import find_voted_file, list_vote_files
from bot.files.cards import name_file, render_file_links
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Code, Style, Text


def render_version_file(
    tx: Transaction, subject: Subject, l10n: Localizer, url: str, *, is_public: bool = False
) -> list[Text]:
    """The file, and the links to files that were not kept. Visitors only get an endorsed file."""
    attached = tx.files.list_attached(str(subject)) if subject.kind is SubjectKind.OUTPUT else []
    return render_file_links([f for f in attached if not is_public or is_endorsed_file(tx, f)], l10n, url)


def find_reading_url(tx: Transaction, subject: Subject, url: str) -> str:
    """Where members read a version of an output: its file, or else a link. It is empty without both."""
    file = find_subject_file(tx, subject)
    if file and file.takes_place:
        return f"{url}{file.path}"
    output = tx.outputs.get(int(subject.key))
    not_kept = (file.link for file in tx.files.list_attached(str(subject)) if file.link)
    return expect(output).version(subject.version).url or next(not_kept, "")


def warn_of_public_file(tx: Transaction, vote: Vote, l10n: Localizer) -> list[Text]:
    """For somebody who asks for an endorsement where the board is public."""
    file = find_voted_file(tx, vote)
    if file is None or not file.is_kept or vote.rule.withdraws:
        return []
    return [
        l10n.text(
            "If this version is endorsed, its file becomes public: anybody can download it.", Style.NOTICE
        )
    ]


def render_hashes(tx: Transaction, vote: Vote, l10n: Localizer) -> list[Text]:
    """The SHA-256 of each file, as it is in the vote's `vote-opened` entry."""
    return [_render_hash(file, l10n) for file in list_vote_files(tx, vote)]


def _render_hash(file: StoredFile, l10n: Localizer) -> Text:
    digest = Code(file.sha256)
    if not file.is_kept:
        return l10n.text("SHA-256 of the removed file: {hash}", Style.MUTED, hash=digest)
    return l10n.text("SHA-256 of {name}: {hash}", Style.MUTED, name=name_file(file, l10n), hash=digest)


def list_members_lines(tx: Transaction, vote: Vote, l10n: Localizer, url: str) -> list[Text]:
    """The lines about a vote's version and hashes that visitors must not see."""
    files = (file for file in list_vote_files(tx, vote) if not is_endorsed_file(tx, file))
    lines = [_render_hash(file, l10n) for file in files]
    if vote.rule.subject:
        subject = Subject.parse(vote.rule.subject)
        public = render_version_file(tx, subject, l10n, url, is_public=True)
        lines += (line for line in render_version_file(tx, subject, l10n, url) if line not in public)
    return lines
