"""Decides which event of a mention gets the answer.

For a mention in a channel, Slack sends `app_mention`, `message` or both. They come in any order, and may
reach different replicas. The first one claims the message in the store. If it then fails, Slack sends it
again with the same id, so it still holds the claim.
"""

from __future__ import annotations

from dataclasses import dataclass

from adapters.chat.changes import PlatformChanges
from adapters.slack.acts import Mention
from bot.domain.keys import join_key
from bot.domain.prose import Run
from bot.domain.spelling import hash_text
from bot.requests import Request, Written
from bot.sending.bounded_dict import BoundedDict

MOST_CACHED = 1_000


@dataclass(frozen=True, slots=True)
class FirstEvent:
    request_id: str
    file_hashes: tuple[str, ...] = ()

    def find_missing_files(self, second: Request) -> Written | None:
        """The files of the second event that this one does not have, as a message without words."""
        files = tuple(file for file in _list_files(second) if _hash_file(file) not in self.file_hashes)
        if not (files and second.written):
            return None
        downloads = tuple(download for download in second.written.downloads if download.file in files)
        return Written("", (), files, downloads)


class FirstEvents:
    """The claims of all workspaces. The second event usually finds its claim in the cache."""

    def __init__(self, changes: PlatformChanges | None) -> None:
        self._changes = changes
        self._cache = BoundedDict[str, str](MOST_CACHED)

    async def claim(self, mention: Mention) -> FirstEvent:
        """Returns the first event for this version of a message, which may be this one."""
        if not mention.version:
            return FirstEvent(mention.request.id)
        key = join_key("slack-mention", mention.version)
        claim = self._cache.get(key)
        if claim is None:
            claim = " ".join((mention.request.id, *map(_hash_file, _list_files(mention.request))))
            if self._changes:
                claim = await self._changes.claim(key, claim)
            self._cache[key] = claim
        request_id, *file_hashes = claim.split()
        return FirstEvent(request_id, tuple(file_hashes))


def _list_files(request: Request) -> tuple[Run, ...]:
    return request.written.files if request.written else ()


def _hash_file(file: Run) -> str:
    """The store keeps no names or URLs of files here, because they may be personal."""
    return hash_text(file.url or file.text)[:16]
