"""Files that members attach to an update, to a version of a group's output, or to background reading.

A file gets its row first, in the state `WAITING`, and its content is stored afterwards. This module has the
metadata and the limits; `adapters/uploads` checks and stores the content.
"""

import unicodedata
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum

from bot.domain.spelling import read_number

KILOBYTE = 1024
MEGABYTE = 1024 * KILOBYTE
MAX_FILE_BYTES = 20 * MEGABYTE
MAX_ATTACHED_FILES = 5
"""The limit for one update or background. A version of an output has only one file."""
MAX_FILE_NAME_LENGTH = 120
MEGAPIXEL = 1_000_000
MAX_STORED_MEGAPIXELS = 6
"""A larger picture is scaled down, because 150 photos in full size would fill the usual quota."""
MAX_JPEG_MEGAPIXELS = 210
"""JPEG allows the most, because it is decoded at a smaller scale."""
MAX_PNG_MEGAPIXELS = 16
MAX_WEBP_MEGAPIXELS = 5
"""WebP allows the fewest, because its decoder keeps four copies."""
UNPOSTED_FILE_LIFETIME = timedelta(weeks=2)
"""A file that is not posted within this time expires."""

PICTURE_EXTENSIONS = frozenset(
    {"avif", "bmp", "gif", "heic", "heif", "jfif", "jpe", "jpeg", "jpg", "png", "tif", "tiff", "webp"}
)
"""Also includes formats that Plenary does not store. Any of them is accepted in the name of a picture."""
_VIDEO_EXTENSIONS = frozenset({"3gp", "avi", "m4v", "mkv", "mov", "mp4", "mpeg", "mpg", "webm", "wmv"})
_JOINERS = "\u200c\u200d"
"""Invisible characters that Persian words and emoji need."""


class FileState(StrEnum):
    """Whether Plenary has the content of a file."""

    WAITING = "waiting"
    """The content has not been stored yet."""
    KEPT = "kept"
    """The content is stored."""
    NOT_KEPT = "not-kept"
    """The content is not stored, because of a `FileProblem`. The name and the link remain."""
    REMOVED = "removed"
    """A secretary or the author has removed the file. Only its hash remains."""


class FileProblem(StrEnum):
    """Why the content of a file is not stored."""

    TOO_LARGE = "too-large"
    TOO_MANY = "too-many"
    EMPTY = "empty"
    VIDEO = "video"
    HEIC = "heic"
    MACROS = "macros"
    OTHER_TYPE = "other-type"
    MISLABELLED = "mislabelled"
    """The content does not match the file's extension."""
    DAMAGED = "damaged"
    TOO_MANY_PIXELS = "too-many-pixels"
    QUOTA = "quota"
    DISK_FULL = "disk-full"
    DOWNLOAD_FAILED = "download-failed"
    NOT_HANDED_OVER = "not-handed-over"
    """SharePoint demands a sign-in with a certificate for a document from Teams, and Plenary has none."""
    EXPIRED = "expired"
    VOTE_OPENED = "vote-opened"
    """The file belongs to a vote that opened while it was still being downloaded."""


@dataclass(frozen=True, slots=True)
class StoredFile:
    """What Plenary knows about a file, without its content."""

    id: int
    member_id: int
    name: str
    state: FileState
    created_at: datetime
    size: int = 0
    """The size of the stored content in bytes.

    Until it is stored, the size that the platform reported, or 0.
    """
    media_type: str = ""
    """The media type, as detected from the content."""
    sha256: str = ""
    secret: str = ""
    """The unguessable part of the URL of a picture's thumbnail. Empty for every other file."""
    link: str = ""
    """The file's URL in Slack or in its sender's drive."""
    conversation_id: int | None = None
    """The conversation in which the file was shared."""
    problem: FileProblem | None = None
    removed_at: datetime | None = None
    removal_reason: str = ""
    """Why the secretariat removed the file. Empty if its author removed it."""
    thumbnail_size: int = 0
    """The bytes of the *thumbnail*, the small copy of a picture that cards and pages show.

    It is stored after the content. With 0, the picture is small enough to be its own thumbnail.
    """
    is_scaled_down: bool = False
    """Whether the picture had more than `MAX_STORED_MEGAPIXELS`."""
    is_private: bool = False
    """Whether it is a picture that only a private group can read. Only `list_attached` finds that out."""

    @property
    def is_kept(self) -> bool:
        return self.state is FileState.KEPT

    @property
    def is_waiting(self) -> bool:
        return self.state is FileState.WAITING

    @property
    def is_kept_or_waiting(self) -> bool:
        """Whether the file counts towards `MAX_ATTACHED_FILES`."""
        return self.is_kept or self.is_waiting

    @property
    def is_listed(self) -> bool:
        """Whether readers see a line for it: a link, or the reason why the secretariat has removed it."""
        return self.is_kept_or_waiting or bool(self.link or self.removal_reason)

    @property
    def is_picture(self) -> bool:
        return self.is_kept and bool(self.secret)

    @property
    def stored_bytes(self) -> int:
        """What the file uses of the quota."""
        return self.size + self.thumbnail_size

    @property
    def thumbnail_range(self) -> range:
        """The positions of the thumbnail among the stored bytes."""
        return range(self.size if self.thumbnail_size else 0, self.stored_bytes)

    @property
    def path(self) -> str:
        """The URL path from which members download the file."""
        return f"/files/{self.id}"

    @property
    def picture_path(self) -> str:
        """The URL path from which a chat platform fetches the thumbnail without signing in."""
        return f"/pictures/{self.secret}"


@dataclass(frozen=True, slots=True)
class Attachment:
    """A stored file in one of the places where it was posted."""

    file: StoredFile
    subject: str
    at: datetime
    is_pinned: bool
    group_id: int | None
    """The group of its update or vote. It is None for any other subject."""
    update_id: int | None
    """The update that it is attached to, or whose reply it is attached to."""
    meeting_id: int | None
    """The meeting of its agenda item."""


def split_extension(name: str) -> tuple[str, str]:
    """Returns the name without its extension, and the extension in lower case, or "" if there is none."""
    stem, _, extension = name.rpartition(".")
    is_extension = bool(stem) and extension.isalnum() and len(extension) <= 5
    return (stem, extension.lower()) if is_extension else (name, "")


def clean_file_name(name: str) -> str:
    """Removes folders from a file name, and invisible characters, which could disguise its extension.

    A name that is too long is shortened, but keeps its extension.
    """
    path = unicodedata.normalize("NFC", name).replace("\\", "/")
    _, _, base_name = path.rpartition("/")
    one_line = " ".join(base_name.split())
    visible = "".join(char for char in one_line if char.isprintable() or char in _JOINERS)
    if len(visible) <= MAX_FILE_NAME_LENGTH:
        return visible
    stem, extension = split_extension(visible)
    ending = f"….{extension}" if extension else "…"
    return stem[: MAX_FILE_NAME_LENGTH - len(ending)] + ending


def predict_file_problem(name: str, size: int) -> FileProblem | None:
    """Returns the problem that a file's name and size already show, so that it need not be transferred."""
    _, extension = split_extension(name)
    if extension in _VIDEO_EXTENSIONS:
        return FileProblem.VIDEO
    return FileProblem.TOO_LARGE if size > MAX_FILE_BYTES else None


def format_file_ids(file_ids: Iterable[int]) -> str:
    """Joins file ids with commas, for a button, a form or a draft."""
    return ",".join(map(str, file_ids))


def parse_file_ids(text: str) -> tuple[int, ...]:
    """Parses the text from `format_file_ids`. Duplicates and invalid ids are skipped."""
    numbers = map(read_number, text.split(","))  # 0 for an invalid id
    return tuple(dict.fromkeys(number for number in numbers if number))
