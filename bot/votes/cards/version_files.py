"""Renders the file of a document's version, and the hashes that tie a vote to its files.

A subject is one version of a group's output (a document) or mandate, which a vote can endorse. Only outputs
have files. Members always see them, but visitors to the public pages only see the file of an endorsed
version. A file is "kept" if Plenary has stored it, and "waiting" until it is downloaded. `rule.withdraws`
means that a vote would end an endorsement.
"""

from collections.abc import Iterable

from bot.domain.expecting import expect
from bot.domain.files import StoredFile
from bot.domain.votes.endorsements import EndorsementSubject, SubjectKind
from bot.domain.votes.votes import Vote
from bot.facts.endorsements import find_endorsement, find_subject_file, map_translation_files
from bot.facts.vote_files import find_voted_file, list_vote_files
from bot.files.cards import format_file_name, render_file_links
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Code, Element, Style, Text


def render_version_file(
    tx: Transaction, subject: EndorsementSubject, l10n: Localizer, url: str, *, is_public: bool = False
) -> list[Text]:
    """Links to the version's file, or else to the attached files that were not kept, and to its translations.

    `is_public` is for visitors, who only get the file of an endorsed version.
    """
    if subject.kind is not SubjectKind.OUTPUT:
        return []
    file = find_subject_file(tx, subject)
    if not is_public:
        files = [file] if file else tx.files.list_attached(str(subject))
        return [*render_file_links(files, l10n, url), *_render_translations(tx, subject, l10n, url)]
    if file is None or not find_endorsement(tx, subject).is_endorsed:
        return []
    if file.is_kept:
        return render_file_links([file], l10n, url)
    return [render_file_removed_note(l10n)] if file.removed_at else []


def _render_translations(
    tx: Transaction, subject: EndorsementSubject, l10n: Localizer, url: str
) -> list[Text]:
    files = map_translation_files(tx, expect(tx.outputs.get(int(subject.key))), subject.version)
    return [
        l10n.paragraph(*line.spans, f" · {name_translation(language, l10n)}")
        for language, file in files.items()
        for line in render_file_links([file], l10n, url)
    ]


def name_translation(language: str, l10n: Localizer) -> str:
    return l10n.words("{language} translation", language=l10n.list_languages().get(language, language))


def render_file_removed_note(l10n: Localizer) -> Text:
    return l10n.text("The file for this version has been removed.", Style.NOTICE)


def find_reading_url(tx: Transaction, subject: EndorsementSubject, url: str) -> str:
    """Returns the URL at which members read a version of an output: its file, otherwise a link, or ""."""
    file = find_subject_file(tx, subject)
    if file and file.is_kept_or_waiting:
        return f"{url}{file.path}"
    output = tx.outputs.get(int(subject.key))
    external_links = (file.link for file in tx.files.list_attached(str(subject)) if file.link)
    return expect(output).version(subject.version).url or next(external_links, "")


def render_public_file_warning(tx: Transaction, vote: Vote, l10n: Localizer) -> list[Text]:
    """Warns that the vote would make its file public, if it has one.

    The caller must check that the community has a public board, which is its web page for visitors.
    """
    file = find_voted_file(tx, vote)
    return [render_will_be_public_note(l10n)] if file and file.is_kept and not vote.rule.withdraws else []


def render_will_be_public_note(l10n: Localizer) -> Text:
    return l10n.text(
        "If this version is endorsed, its file will become public and anyone will be able to download it.",
        Style.NOTICE,
    )


def render_file_hashes(tx: Transaction, vote: Vote, l10n: Localizer) -> list[Text]:
    """Renders the SHA-256 of the file to endorse and of the other files attached to the vote.

    The same hashes are in the vote's `vote-opened` entry in the record, Plenary's verifiable log.
    """
    return [_render_hash(file, l10n) for file in list_vote_files(tx, vote)]


def _render_hash(file: StoredFile, l10n: Localizer) -> Text:
    digest = Code(file.sha256)
    if not file.is_kept:
        return l10n.text("SHA-256 of the removed file: {hash}", Style.MUTED, hash=digest)
    return l10n.text("SHA-256 of {name}: {hash}", Style.MUTED, name=format_file_name(file, l10n), hash=digest)


def hide_members_files(
    tx: Transaction, vote: Vote, body: Iterable[Element], l10n: Localizer, url: str
) -> list[Element]:
    """Returns the `body` of a result for visitors, without the files and hashes that are only for members.

    Only the file of an endorsed version remains, with its hash. The lines to remove are found by rendering
    them again and comparing.
    """
    hidden_hashes = render_file_hashes(tx, vote, l10n)
    member_lines: list[Text] = []
    public_lines: list[Text] = []
    if vote.rule.subject:
        subject = EndorsementSubject.parse(vote.rule.subject)
        member_lines = render_version_file(tx, subject, l10n, url)
        public_lines = render_version_file(tx, subject, l10n, url, is_public=True)
    if public_lines and (voted_file := find_voted_file(tx, vote)):
        hidden_hashes.remove(_render_hash(voted_file, l10n))  # a public file keeps its hash
    visible_body: list[Element] = []
    for element in body:
        if element in member_lines:
            # The public lines replace the members' lines, and appear only once.
            visible_body += [line for line in public_lines if line not in visible_body]
        elif element not in hidden_hashes:
            visible_body.append(element)
    return visible_body
