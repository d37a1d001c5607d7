"""The checks of `plenary doctor` for members' files."""

from __future__ import annotations

from collections.abc import Iterator
from math import ceil

from adapters.program.settings import Settings
from adapters.text.local_urls import is_local_url
from bot.domain.files import MEGABYTE
from bot.service.diagnosis.problems import Problem

NEARLY_FULL = 0.9
FILES_WITHOUT_URL = "files-url"


def check_files(settings: Settings, stored_bytes: int) -> Iterator[Problem]:
    quota = settings.file_quota
    used = ceil(stored_bytes / MEGABYTE)
    use = f"Members' files use {used} MB of the {quota} MB quota."
    if quota and stored_bytes >= NEARLY_FULL * quota * MEGABYTE:
        remedy = (
            "Increase PLENARY_FILE_QUOTA if there is enough disk space, or ask a secretary to remove files."
        )
        yield Problem("quota", "files", use, remedy)
    elif quota and used:
        yield Problem("files", "files", use, "")
    elif used:
        what = f"Members' files use {used} MB. New files are kept only as links."
        yield Problem("files", "files", what, "To store them, set PLENARY_FILE_QUOTA.")

    if quota and is_local_url(settings.url):
        what = "A file quota is set, but there is no public URL where members can download files."
        yield Problem("files-url", "files", what, "Set PLENARY_URL, or set PLENARY_FILE_QUOTA to 0.")
