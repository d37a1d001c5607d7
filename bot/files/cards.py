"""Files below a text, and the note that tells their sender which of them are kept."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from urllib.parse import urlsplit

from bot.domain.files import KILOBYTE, LARGEST_FILE, MEGABYTE, FileProblem, FileState, StoredFile
from bot.domain.keys import Key
from bot.phrases import Localizer, gettext_noop
from bot.views import Button, Link, Picture, Spans, Style, Text, join_sentences

CLIP = "📎 "

_REASONS = {
    FileProblem.TOO_LARGE: gettext_noop("Not kept: {name}, because it is larger than {limit}."),
    FileProblem.TOO_MANY: gettext_noop("Not kept: {name}, because there are too many files."),
    FileProblem.EMPTY: gettext_noop("Not kept: {name}, because it is empty."),
    FileProblem.VIDEO: gettext_noop("Not kept: {name}, because Plenary stores no videos."),
    FileProblem.HEIC: gettext_noop("Not kept: {name}, because it is a HEIC photo. Save it as JPEG."),
    FileProblem.MACROS: gettext_noop("Not kept: {name}, because it contains macros. Save it without them."),
    FileProblem.OTHER_TYPE: gettext_noop(
        "Not kept: {name}, because Plenary only stores pictures, PDF, Office, OpenDocument, CSV and text."
    ),
    FileProblem.MISLABELLED: gettext_noop("Not kept: {name}, because its content does not match its name."),
    FileProblem.DAMAGED: gettext_noop("Not kept: {name}, because it is damaged or protected by a password."),
    FileProblem.TOO_MANY_PIXELS: gettext_noop("Not kept: {name}, because it has too many pixels."),
    FileProblem.QUOTA: gettext_noop("Not kept: {name}, because the storage for files is full."),
    FileProblem.DISK_FULL: gettext_noop("Not kept: {name}, because the server’s disk is almost full."),
    FileProblem.DOWNLOAD_FAILED: gettext_noop("Not kept: {name}, because the download failed."),
    FileProblem.EXPIRED: gettext_noop("Not kept: {name}, because it was not posted in time."),
    FileProblem.VOTE_OPENED: gettext_noop("Not kept: {name}, because the vote opened before it arrived."),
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
            return l10n.text("The secretariat has removed a file: {reason}", Style.MUTED, reason=reason)
        case _:
            return None


def render_outcome(files: Sequence[StoredFile], l10n: Localizer, *, is_posted: bool = True) -> list[Text]:
    """“Kept: tents.jpg. Not kept: drone.mp4, because …”. Nothing if there are no files."""
    accepted = _describe_posted(files, l10n) if is_posted else _describe_unposted(files, l10n)
    refused = (say_not_kept(file, l10n) for file in files if file.problem)
    note = join_sentences(*accepted, *refused)
    return [l10n.paragraph(*note, style=Style.MUTED)] if note else []


def _describe_posted(files: Sequence[StoredFile], l10n: Localizer) -> Iterator[Spans]:
    if kept := [file for file in files if file.is_kept]:
        yield l10n.say("Kept: {names}.", names=join_names(kept, l10n))
    if waiting := [file for file in files if file.is_waiting]:
        names = join_names(waiting, l10n)
        yield l10n.say("Still downloading: {names}. You will get a message if that fails.", names=names)


def _describe_unposted(files: Sequence[StoredFile], l10n: Localizer) -> Iterator[Spans]:
    if accepted := [file for file in files if file.takes_place]:
        yield (CLIP, join_names(accepted, l10n))


def join_names(files: Iterable[StoredFile], l10n: Localizer) -> str:
    return ", ".join(name_file(file, l10n) for file in files)


def say_problem(name: str, problem: FileProblem, l10n: Localizer) -> Spans:
    return l10n.say(_REASONS[problem], name=name, limit=write_size(LARGEST_FILE, l10n))


def say_not_kept(file: StoredFile, l10n: Localizer) -> Spans:
    """The reason, and whether readers still get a link."""
    if file.problem is None:
        return ()
    reason = say_problem(name_file(file, l10n), file.problem, l10n)
    link = l10n.say("It stays a link. Others may need access to open it.") if file.link else ()
    return join_sentences(reason, link)


def offer_upload(kind: Key, *numbers: int, l10n: Localizer) -> Button:
    return offer_upload_to(kind.of(*numbers), l10n)


def offer_upload_to(subject: str, l10n: Localizer) -> Button:
    """The button that opens the page on which a file is added to a subject such as "update:12"."""
    return l10n.button("Add a file", "web", f"files/add/{subject.replace(':', '-')}")
