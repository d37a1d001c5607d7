"""The file of a version, and the hashes that tie a vote to its files."""

from __future__ import annotations

from collections.abc import Iterable

from bot.domain.expecting import expect
from bot.domain.files import StoredFile
from bot.domain.votes.endorsements import EndorsementSubject, SubjectKind
from bot.domain.votes.votes import Vote
from bot.facts.endorsements import find_endorsement, find_subject_file
from bot.facts.vote_files import find_voted_file, list_vote_files
from bot.files.cards import format_file_name, render_file_links
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Code, Element, Style, Text


def render_version_file(
    tx: Transaction, subject: EndorsementSubject, l10n: Localizer, url: str, *, is_public: bool = False
) -> list[Text]:
    """The file, or else the links to files that were not kept. Visitors only get an endorsed file."""
    if subject.kind is not SubjectKind.OUTPUT:
        return []
    file = find_subject_file(tx, subject)
    if not is_public:
        return render_file_links([file] if file else tx.files.list_attached(str(subject)), l10n, url)
    if file is None or not find_endorsement(tx, subject).is_endorsed:
        return []
    if file.is_kept:
        return render_file_links([file], l10n, url)
    return [render_removal(l10n)] if file.removed_at else []


def render_removal(l10n: Localizer) -> Text:
    return l10n.text("The file for this version has been removed.", Style.NOTICE)


def find_reading_url(tx: Transaction, subject: EndorsementSubject, url: str) -> str:
    """Where members read a version of an output: its file, or else a link. It is empty without both."""
    file = find_subject_file(tx, subject)
    if file and file.is_kept_or_waiting:
        return f"{url}{file.path}"
    output = tx.outputs.get(int(subject.key))
    not_kept = (file.link for file in tx.files.list_attached(str(subject)) if file.link)
    return expect(output).version(subject.version).url or next(not_kept, "")


def warn_of_public_file(tx: Transaction, vote: Vote, l10n: Localizer) -> list[Text]:
    """For somebody who asks for an endorsement where the board is public."""
    file = find_voted_file(tx, vote)
    return [render_publicity(l10n)] if file and file.is_kept and not vote.rule.withdraws else []


def render_publicity(l10n: Localizer) -> Text:
    return l10n.text(
        "If this version is endorsed, its file will become public and anyone will be able to download it.",
        Style.NOTICE,
    )


def render_hashes(tx: Transaction, vote: Vote, l10n: Localizer) -> list[Text]:
    """The SHA-256 of each file, as it is in the vote's `vote-opened` entry."""
    return [_render_hash(file, l10n) for file in list_vote_files(tx, vote)]


def _render_hash(file: StoredFile, l10n: Localizer) -> Text:
    digest = Code(file.sha256)
    if not file.is_kept:
        return l10n.text("SHA-256 of the removed file: {hash}", Style.MUTED, hash=digest)
    return l10n.text("SHA-256 of {name}: {hash}", Style.MUTED, name=format_file_name(file, l10n), hash=digest)


def hide_members_files(
    tx: Transaction, vote: Vote, body: Iterable[Element], l10n: Localizer, url: str
) -> list[Element]:
    """A result for visitors. It only keeps the file of an endorsed version, and that file's hash."""
    hidden = render_hashes(tx, vote, l10n)
    own: list[Text] = []
    public: list[Text] = []
    if vote.rule.subject:
        subject = EndorsementSubject.parse(vote.rule.subject)
        own = render_version_file(tx, subject, l10n, url)
        public = render_version_file(tx, subject, l10n, url, is_public=True)
    if public and (voted := find_voted_file(tx, vote)):
        hidden.remove(_render_hash(voted, l10n))
    shown: list[Element] = []
    for element in body:
        if element in own:
            shown += [line for line in public if line not in shown]
        elif element not in hidden:
            shown.append(element)
    return shown
