"""Makes sure that a mention is answered once, although Slack may send two events for it.

For a mention in a channel, Slack sends `app_mention`, `message` or both. They come in any order, and may
reach different replicas. The first one *claims* the message: it stores its request id under the message's
key. If it then fails, Slack sends it again with the same id, so it still holds the claim.
"""

from dataclasses import dataclass

from cachetools import FIFOCache

from adapters.chat.changes import PlatformChanges
from adapters.slack.interactions import IncomingMessage
from bot.domain.keys import join_key
from bot.domain.prose import Run
from bot.domain.spelling import hash_text
from bot.requests import Request, Written

MAX_CACHED_CLAIMS = 1_000


@dataclass(frozen=True, slots=True)
class FirstEvent:
    """The event that has claimed a message, and the files that it carried."""

    request_id: str
    file_hashes: tuple[str, ...] = ()

    def find_missing_files(self, second_request: Request) -> Written | None:
        """Returns the files that only the second event has, as a message without text; or None."""
        files = tuple(
            file for file in _list_files(second_request) if _hash_file(file) not in self.file_hashes
        )
        if not (files and second_request.written):
            return None
        downloads = tuple(download for download in second_request.written.downloads if download.file in files)
        return Written(line="", lines=(), files=files, downloads=downloads)


class FirstEvents:
    """The claims of all workspaces. The second event usually finds the claim in the cache.

    `changes` stores the claims in the database, for the other replicas. Without it, they are only in memory.
    """

    def __init__(self, changes: PlatformChanges | None) -> None:
        self._changes = changes
        self._cache = FIFOCache[str, str](MAX_CACHED_CLAIMS)

    async def claim(self, mention: IncomingMessage) -> FirstEvent:
        """Returns the first event for this version of a message, which may be this one.

        `mention.version` identifies the message and its latest edit. It is empty for anything but a mention
        in a channel; such a message comes in only one event, and needs no claim.
        """
        if not mention.version:
            return FirstEvent(mention.request.id)
        key = join_key("slack-mention", mention.version)
        claim = self._cache.get(key)
        if claim is None:
            # A claim is the request id, followed by a hash for each file.
            claim = " ".join((mention.request.id, *map(_hash_file, _list_files(mention.request))))
            if self._changes:  # the database keeps the first claim, and returns that one
                claim = await self._changes.claim(key, claim)
            self._cache[key] = claim
        request_id, *file_hashes = claim.split()
        return FirstEvent(request_id, tuple(file_hashes))


def _list_files(request: Request) -> tuple[Run, ...]:
    """Returns the link to each file of the request's message, as a `Run` with the file's name and URL."""
    return request.written.files if request.written else ()


def _hash_file(file: Run) -> str:
    """Returns a short hash. Claims contain no names or URLs of files, because those may be personal data."""
    return hash_text(file.url or file.text)[:16]
