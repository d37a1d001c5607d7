"""Files that members attach to an update, a version of an output, or a background."""

from __future__ import annotations

import unicodedata
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum

from bot.domain.spelling import read_number

KILOBYTE = 1024
MEGABYTE = 1024 * KILOBYTE
LARGEST_FILE = 20 * MEGABYTE
MOST_FILES = 5
"""For one update or background. A version of an output has one."""
LONGEST_NAME = 120
UNPOSTED_FOR = timedelta(weeks=2)
"""A file that is not posted within this time expires."""

_VIDEOS = frozenset({"3gp", "avi", "m4v", "mkv", "mov", "mp4", "mpeg", "mpg", "webm", "wmv"})
_JOINERS = "\u200c\u200d"
"""Invisible characters that Persian words and emoji need."""


class FileState(StrEnum):
    WAITING = "waiting"
    """its content has not been stored yet"""
    KEPT = "kept"
    NOT_KEPT = "not-kept"
    """because of a `FileProblem`. Its name and its link stay"""
    REMOVED = "removed"
    """by a secretary or its author. Only its hash stays"""


class FileProblem(StrEnum):
    """Why a file is not kept."""

    TOO_LARGE = "too-large"
    TOO_MANY = "too-many"
    EMPTY = "empty"
    VIDEO = "video"
    HEIC = "heic"
    MACROS = "macros"
    OTHER_TYPE = "other-type"
    MISLABELLED = "mislabelled"
    """its content is not what its name says"""
    DAMAGED = "damaged"
    TOO_MANY_PIXELS = "too-many-pixels"
    QUOTA = "quota"
    DISK_FULL = "disk-full"
    DOWNLOAD_FAILED = "download-failed"
    EXPIRED = "expired"
    VOTE_OPENED = "vote-opened"
    """its vote opened while it was still being downloaded"""


@dataclass(frozen=True, slots=True)
class StoredFile:
    """What Plenary knows about a file, without its content."""

    id: int
    member_id: int
    name: str
    state: FileState
    created_at: datetime
    size: int = 0
    """bytes of the stored content; before that, what the platform has said, or 0"""
    media_type: str = ""
    """recognised by the content"""
    sha256: str = ""
    secret: str = ""
    """the unguessable part of a picture's URL; empty for every other file"""
    link: str = ""
    """its URL in Slack or in its sender's drive"""
    conversation_id: int | None = None
    """the conversation in which it was shared"""
    problem: FileProblem | None = None
    removed_at: datetime | None = None
    removal_reason: str = ""
    """empty if its author has removed it"""

    @property
    def is_kept(self) -> bool:
        return self.state is FileState.KEPT

    @property
    def is_waiting(self) -> bool:
        return self.state is FileState.WAITING

    @property
    def is_kept_or_waiting(self) -> bool:
        """Only such a file counts towards `MOST_FILES`."""
        return self.is_kept or self.is_waiting

    @property
    def is_listed(self) -> bool:
        """Whether readers see a line for it: a link, or the reason why the secretariat has removed it."""
        return self.is_kept_or_waiting or bool(self.link or self.removal_reason)

    @property
    def is_picture(self) -> bool:
        return self.is_kept and bool(self.secret)

    @property
    def path(self) -> str:
        """Where members download it."""
        return f"/files/{self.id}"

    @property
    def picture_path(self) -> str:
        """Where a chat fetches a picture without signing in."""
        return f"/pictures/{self.secret}"


def split_extension(name: str) -> tuple[str, str]:
    """The name without its extension, and the extension in lower case. That is empty if there is none."""
    stem, _, extension = name.rpartition(".")
    is_extension = bool(stem) and extension.isalnum() and len(extension) <= 5
    return (stem, extension.lower()) if is_extension else (name, "")


def clean_name(name: str) -> str:
    """A name without folders and invisible characters, which could disguise its extension."""
    words = unicodedata.normalize("NFC", name).replace("\\", "/").rpartition("/")[2].split()
    visible = "".join(char for char in " ".join(words) if char.isprintable() or char in _JOINERS)
    if len(visible) <= LONGEST_NAME:
        return visible
    stem, extension = split_extension(visible)
    ending = f"….{extension}" if extension else "…"
    return stem[: LONGEST_NAME - len(ending)] + ending


def predict_problem(name: str, size: int) -> FileProblem | None:
    """The problem that a file's name and size already show, so that it need not be transferred."""
    _, extension = split_extension(name)
    if extension in _VIDEOS:
        return FileProblem.VIDEO
    return FileProblem.TOO_LARGE if size > LARGEST_FILE else None


def write_ids(file_ids: Iterable[int]) -> str:
    """The ids of files as one word, for a button, a form or a draft."""
    return ",".join(map(str, file_ids))


def read_ids(word: str) -> tuple[int, ...]:
    return tuple(dict.fromkeys(filter(None, map(read_number, word.split(",")))))
