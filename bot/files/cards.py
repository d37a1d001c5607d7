"""Renders the files below a text, and the note that tells their sender which of them were saved.

A file is “kept” if its content is stored, and “waiting” until it has been downloaded. One that is not kept
has a `problem`, and may still be shown as a link to the chat platform.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from urllib.parse import urlsplit

from bot.domain.expecting import expect
from bot.domain.files import (
    KILOBYTE,
    MAX_ATTACHED_FILES,
    MAX_FILE_BYTES,
    MAX_JPEG_MEGAPIXELS,
    MAX_PNG_MEGAPIXELS,
    MAX_STORED_MEGAPIXELS,
    MAX_WEBP_MEGAPIXELS,
    MEGABYTE,
    FileProblem,
    FileState,
    StoredFile,
)
from bot.domain.keys import Key, split_key
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import FILE_LINE_PREFIX, Button, Link, Picture, Spans, Style, Text, join_sentences

_PROBLEM_MESSAGES = {
    FileProblem.TOO_LARGE: gettext_noop("{name} was not saved because it is larger than {limit}."),
    FileProblem.TOO_MANY: gettext_noop(
        "{name} was not saved because you can attach no more than {most} files (only one for an output)."
    ),
    FileProblem.EMPTY: gettext_noop("{name} was not saved because it is empty."),
    FileProblem.VIDEO: gettext_noop("{name} was not saved because Plenary does not store videos."),
    FileProblem.HEIC: gettext_noop("{name} was not saved because it is a HEIC photo. Use JPEG instead."),
    FileProblem.MACROS: gettext_noop("{name} was not saved because it contains macros."),
    FileProblem.OTHER_TYPE: gettext_noop(
        "{name} was not saved because Plenary does not store this type of file. "
        "Use JPEG, PNG, WebP, PDF, Office, OpenDocument, CSV or plain text."
    ),
    FileProblem.MISLABELLED: gettext_noop(
        "{name} was not saved because its content does not match its file extension."
    ),
    FileProblem.DAMAGED: gettext_noop("{name} was not saved because it is damaged or password-protected."),
    FileProblem.TOO_MANY_PIXELS: gettext_noop(
        "{name} was not saved because its resolution is too high. The limit is {png} megapixels for PNG, "
        "{webp} for WebP and {jpeg} for JPEG, and lower for animated or progressive images."
    ),
    FileProblem.QUOTA: gettext_noop("{name} was not saved because the file storage is full."),
    FileProblem.DISK_FULL: gettext_noop("{name} was not saved because the server’s disk is almost full."),
    FileProblem.DOWNLOAD_FAILED: gettext_noop("{name} was not saved because the download failed."),
    FileProblem.NOT_HANDED_OVER: gettext_noop(
        "{name} was not saved because Teams does not hand documents over to Plenary."
    ),
    FileProblem.EXPIRED: gettext_noop(
        "{name} was not saved because the upload expired before it was posted."
    ),
    FileProblem.VOTE_OPENED: gettext_noop(
        "{name} was not saved because the vote opened before the file arrived."
    ),
}
_SHARE_A_LINK = gettext_noop("Share a link to it instead.")
_REMEDIES = {
    FileProblem.TOO_LARGE: gettext_noop("Make the file smaller, or split it."),
    FileProblem.TOO_MANY_PIXELS: gettext_noop("Make the image smaller."),
    FileProblem.MACROS: gettext_noop("Save it without macros, or as a PDF."),
    FileProblem.MISLABELLED: gettext_noop("Open the file and save it again."),
    FileProblem.NOT_HANDED_OVER: gettext_noop("Use “Add a file” to upload it in your browser."),
    FileProblem.VIDEO: _SHARE_A_LINK,
    FileProblem.QUOTA: _SHARE_A_LINK,
    FileProblem.DISK_FULL: _SHARE_A_LINK,
}


def format_file_size(size: int, l10n: Localizer) -> str:
    """Formats a number of bytes as “84 KB”, “1.2 MB” or “20 MB”."""
    kilobytes = round(size / KILOBYTE)
    if kilobytes < 1000:
        return l10n.words("{number} KB", number=max(kilobytes, 1))
    megabytes = f"{size / MEGABYTE:.1f}".removesuffix(".0")
    decimal_separator = l10n.name("number", ".")
    return l10n.words("{number} MB", number=megabytes.replace(".", decimal_separator))


def format_file_name(file: StoredFile, l10n: Localizer) -> str:
    """Returns the file's name, or “an attachment” if the platform gave it none."""
    return file.name or l10n.words("an attachment")


def render_files(files: Iterable[StoredFile], l10n: Localizer, url: str) -> list[Text]:
    """Returns a line for each file that the reader can open, or that the secretariat has removed."""
    lines = (_render_file(file, l10n, url) for file in files)
    return [line for line in lines if line]


def render_file_links(files: Iterable[StoredFile], l10n: Localizer, url: str) -> list[Text]:
    """Like `render_files`, but a picture is only a link. It is for lists and short messages."""
    return [replace(line, picture=None) for line in render_files(files, l10n, url)]


def _render_file(file: StoredFile, l10n: Localizer, url: str) -> Text | None:
    name = format_file_name(file, l10n)
    match file.state:
        case FileState.KEPT | FileState.WAITING:
            size = [f" · {format_file_size(file.size, l10n)}"] if file.size else []
            link = Link(name, f"{url}{file.path}")
            open_url = "" if file.is_private else f"{url}{file.picture_path}"
            picture = Picture(open_url, link) if file.is_picture else None
            return Text((FILE_LINE_PREFIX, link, *size), l10n.language, picture=picture)
        case FileState.NOT_KEPT if file.link:
            return l10n.paragraph(
                FILE_LINE_PREFIX, Link(name, file.link), f" · {urlsplit(file.link).hostname}"
            )
        case FileState.REMOVED if file.removal_reason:
            reason = file.removal_reason
            return l10n.text(
                "The secretariat has removed a file. Reason: {reason}", Style.MUTED, reason=reason
            )
        case _:
            return None


def render_file_receipt(
    files: Sequence[StoredFile], l10n: Localizer, *, is_posted: bool = True
) -> list[Text]:
    """Returns the note for the sender: “File saved: tents.jpg. drone.mp4 was not saved because …”.

    The list is empty if there is nothing to say. Before the text is posted, accepted files are only named.
    """
    unsaved = describe_unsaved_files(files, l10n)
    if is_posted:
        notes = [join_sentences(*_describe_posted(files, l10n), unsaved)]
    else:
        notes = [*_describe_unposted(files, l10n), unsaved]
    return [l10n.paragraph(*note, style=Style.MUTED) for note in notes if note]


def _describe_posted(files: Sequence[StoredFile], l10n: Localizer) -> Iterator[Spans]:
    if kept := [file for file in files if file.is_kept]:
        yield l10n.count(
            "File saved: {names}.", "Files saved: {names}.", len(kept), names=join_file_names(kept, l10n)
        )
    if scaled := [file for file in kept if file.is_scaled_down]:
        yield l10n.count(
            "{names} was scaled down because it has more than {limit} megapixels.",
            "{names} were scaled down because they have more than {limit} megapixels.",
            len(scaled),
            names=join_file_names(scaled, l10n),
            limit=MAX_STORED_MEGAPIXELS,
        )
    if waiting := [file for file in files if file.is_waiting]:
        names = join_file_names(waiting, l10n)
        yield l10n.say(
            "Still downloading: {names}. You will receive a message if the download fails.", names=names
        )


def _describe_unposted(files: Sequence[StoredFile], l10n: Localizer) -> Iterator[Spans]:
    if accepted := [file for file in files if file.is_kept_or_waiting]:
        yield (FILE_LINE_PREFIX, join_file_names(accepted, l10n))


def join_file_names(files: Iterable[StoredFile], l10n: Localizer) -> str:
    return ", ".join(format_file_name(file, l10n) for file in files)


def describe_file_problem(file: StoredFile, l10n: Localizer) -> Spans:
    """Says why a file was not saved, and what its sender can do. It is empty for a file without a problem."""
    if file.problem is None:
        return ()
    reason = l10n.say(
        _PROBLEM_MESSAGES[file.problem],
        name=format_file_name(file, l10n),
        limit=format_file_size(MAX_FILE_BYTES, l10n),
        most=MAX_ATTACHED_FILES,
        png=MAX_PNG_MEGAPIXELS,
        webp=MAX_WEBP_MEGAPIXELS,
        jpeg=MAX_JPEG_MEGAPIXELS,
    )
    remedy = _REMEDIES.get(file.problem)
    if remedy is None or (remedy == _SHARE_A_LINK and file.link):
        return reason
    return join_sentences(reason, l10n.say(_REMEDIES[file.problem]))


def describe_unsaved_files(files: Sequence[StoredFile], l10n: Localizer) -> Spans:
    """Explains why each file was not saved. Those that readers still get as a link come last."""
    links_last = sorted(files, key=lambda file: bool(file.link))
    reasons = [describe_file_problem(file, l10n) for file in links_last]
    link_count = sum(bool(file.problem and file.link) for file in files)
    link_note = l10n.count(
        "The file is shared as a link instead. Other people may need permission to open it.",
        "The files are shared as links instead. Other people may need permission to open them.",
        link_count,
    )
    return join_sentences(*reasons, link_note if link_count else ())


def describe_attachment_subject(tx: Transaction, subject: str, l10n: Localizer) -> str:
    """Returns a sentence that says what a file is attached to. `subject` is a key such as "update:12"."""
    kind, number = split_key(subject)
    match kind:
        case Key.OUTPUT | Key.TRANSLATION:
            title = expect(tx.outputs.get(int(number))).title
            version = subject.split(":")[2]  # "output:3:2" is version 2 of a group's document
            return l10n.words("Attached to “{title}”, version {version}.", title=title, version=version)
        case Key.UPDATE:
            group = tx.groups.get(expect(tx.updates.get(int(number))).group_id)
            return l10n.words("Attached to update {number} in {group}.", number=number, group=group)
        case Key.REMARK if reply := tx.remarks.get(int(number)):
            return l10n.words("Attached to a reply to update {number}.", number=expect(reply.update_id))
        case Key.VOTE:
            return l10n.words("Attached to vote {number}.", number=number)
        case Key.ITEM if item := tx.agenda.get(int(number)):
            return l10n.words("Attached to the agenda item “{title}”.", title=item.title)
        case _:
            return l10n.words("Attached to the briefing.")


def upload_button(subject: str, l10n: Localizer) -> Button:
    """Returns the button that opens the page for adding a file to a subject such as "update:12"."""
    return l10n.button("Add a file", "web", f"files/add/{subject.replace(':', '-')}")
