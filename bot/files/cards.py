"""Files below a text, and the note that tells their sender which of them are kept."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from urllib.parse import urlsplit

from bot.domain.expecting import expect
from bot.domain.files import (
    KILOBYTE,
    MAX_ATTACHED_FILES,
    MAX_FILE_BYTES,
    MEGABYTE,
    FileProblem,
    FileState,
    StoredFile,
)
from bot.domain.keys import Key, split_key
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Button, Link, Picture, Spans, Style, Text, join_sentences

CLIP = "📎 "

_REASONS = {
    FileProblem.TOO_LARGE: gettext_noop("{name} was not saved because it is larger than {limit}."),
    FileProblem.TOO_MANY: gettext_noop(
        "{name} was not saved because you can attach no more than {most} files (only one for an output)."
    ),
    FileProblem.EMPTY: gettext_noop("{name} was not saved because it is empty."),
    FileProblem.VIDEO: gettext_noop("{name} was not saved because Plenary does not store videos."),
    FileProblem.HEIC: gettext_noop("{name} was not saved because it is a HEIC photo. Use JPEG instead."),
    FileProblem.MACROS: gettext_noop("{name} was not saved because it contains macros."),
    FileProblem.OTHER_TYPE: gettext_noop(
        "{name} was not saved because Plenary only stores images and PDF, Office, "
        "OpenDocument, CSV and text files."
    ),
    FileProblem.MISLABELLED: gettext_noop(
        "{name} was not saved because its content does not match its file extension."
    ),
    FileProblem.DAMAGED: gettext_noop("{name} was not saved because it is damaged or password-protected."),
    FileProblem.TOO_MANY_PIXELS: gettext_noop("{name} was not saved because its resolution is too high."),
    FileProblem.QUOTA: gettext_noop("{name} was not saved because the file storage is full."),
    FileProblem.DISK_FULL: gettext_noop("{name} was not saved because the server’s disk is almost full."),
    FileProblem.DOWNLOAD_FAILED: gettext_noop("{name} was not saved because the download failed."),
    FileProblem.EXPIRED: gettext_noop(
        "{name} was not saved because the upload expired before it was posted."
    ),
    FileProblem.VOTE_OPENED: gettext_noop(
        "{name} was not saved because the vote opened before the file arrived."
    ),
}


def write_size(size: int, l10n: Localizer) -> str:
    """“84 KB”, “1.2 MB” or “20 MB”."""
    kilobytes = round(size / KILOBYTE)
    if kilobytes < 1000:
        return l10n.words("{number} KB", number=max(kilobytes, 1))
    megabytes = f"{size / MEGABYTE:.1f}".removesuffix(".0")
    return l10n.words("{number} MB", number=megabytes.replace(".", l10n.name("number", ".")))


def name_file(file: StoredFile, l10n: Localizer) -> str:
    """A platform may give a file no name."""
    return file.name or l10n.words("an attachment")


def render_files(files: Iterable[StoredFile], l10n: Localizer, url: str) -> list[Text]:
    """One line for each file that the reader can open, or that the secretariat has removed."""
    lines = (_render_file(file, l10n, url) for file in files)
    return [line for line in lines if line]


def render_file_links(files: Iterable[StoredFile], l10n: Localizer, url: str) -> list[Text]:
    """The same lines for a list or a short message, in which a picture is only a link."""
    return [replace(line, picture=None) for line in render_files(files, l10n, url)]


def _render_file(file: StoredFile, l10n: Localizer, url: str) -> Text | None:
    name = name_file(file, l10n)
    match file.state:
        case FileState.KEPT | FileState.WAITING:
            size = [f" · {write_size(file.size, l10n)}"] if file.size else []
            link = Link(name, f"{url}{file.path}")
            picture = Picture(f"{url}{file.picture_path}", link) if file.is_picture else None
            return Text((CLIP, link, *size), l10n.language, picture=picture)
        case FileState.NOT_KEPT if file.link:
            return l10n.paragraph(CLIP, Link(name, file.link), f" · {urlsplit(file.link).hostname}")
        case FileState.REMOVED if file.removal_reason:
            reason = file.removal_reason
            return l10n.text(
                "The secretariat has removed a file. Reason: {reason}", Style.MUTED, reason=reason
            )
        case _:
            return None


def render_outcome(files: Sequence[StoredFile], l10n: Localizer, *, is_posted: bool = True) -> list[Text]:
    """“Kept: tents.jpg. Not kept: drone.mp4, because …”. Nothing if there are no files."""
    accepted = _describe_posted(files, l10n) if is_posted else _describe_unposted(files, l10n)
    note = join_sentences(*accepted, say_not_kept(files, l10n))
    return [l10n.paragraph(*note, style=Style.MUTED)] if note else []


def _describe_posted(files: Sequence[StoredFile], l10n: Localizer) -> Iterator[Spans]:
    if kept := [file for file in files if file.is_kept]:
        yield l10n.count(
            "File saved: {names}.", "Files saved: {names}.", len(kept), names=join_names(kept, l10n)
        )
    if waiting := [file for file in files if file.is_waiting]:
        names = join_names(waiting, l10n)
        yield l10n.say(
            "Still downloading: {names}. You will receive a message if the download fails.", names=names
        )


def _describe_unposted(files: Sequence[StoredFile], l10n: Localizer) -> Iterator[Spans]:
    if accepted := [file for file in files if file.is_kept_or_waiting]:
        yield (CLIP, join_names(accepted, l10n))


def join_names(files: Iterable[StoredFile], l10n: Localizer) -> str:
    return ", ".join(name_file(file, l10n) for file in files)


def say_problem(name: str, problem: FileProblem, l10n: Localizer) -> Spans:
    return l10n.say(
        _REASONS[problem], name=name, limit=write_size(MAX_FILE_BYTES, l10n), most=MAX_ATTACHED_FILES
    )


def say_not_kept(files: Sequence[StoredFile], l10n: Localizer) -> Spans:
    """The reason for each file that is not kept. Those of which readers still get a link come last."""
    links_last = sorted(files, key=lambda file: bool(file.link))
    reasons = [say_problem(name_file(file, l10n), file.problem, l10n) for file in links_last if file.problem]
    links = sum(bool(file.problem and file.link) for file in files)
    stay = l10n.count(
        "The file is shared as a link instead. Other people may need permission to open it.",
        "The files are shared as links instead. Other people may need permission to open them.",
        links,
    )
    return join_sentences(*reasons, stay if links else ())


def name_place(tx: Transaction, subject: str, l10n: Localizer) -> str:
    """A sentence that says what a file is attached to."""
    kind, number = split_key(subject)
    match kind:
        case Key.OUTPUT:
            title = expect(tx.outputs.get(int(number))).title
            version = subject.rpartition(":")[2]
            return l10n.words("Attached to “{title}”, version {version}.", title=title, version=version)
        case Key.UPDATE:
            group = tx.groups.get(expect(tx.updates.get(int(number))).group_id)
            return l10n.words("Attached to update {number} in {group}.", number=number, group=group)
        case Key.VOTE:
            return l10n.words("Attached to vote {number}.", number=number)
        case Key.ITEM if item := tx.agenda.get(int(number)):
            return l10n.words("Attached to the agenda item “{title}”.", title=item.title)
        case _:
            return l10n.words("Attached to the briefing.")


def offer_upload(subject: str, l10n: Localizer) -> Button:
    """The button that opens the page on which a file is added to a subject such as "update:12"."""
    return l10n.button("Add a file", "web", f"files/add/{subject.replace(':', '-')}")
