"""The files that Teams lets a bot download: documents in a private chat, and pasted pictures."""

from __future__ import annotations

import re
from contextlib import aclosing

from aiohttp import ClientSession
from yarl import URL

from adapters.chat.downloads import RETRYABLE_STATUSES, FileHosts, is_in_domains, stream_file
from adapters.chat.json_fields import optional_text_at
from adapters.microsoft import MicrosoftLogin
from adapters.teams import TeamsConnection
from adapters.teams.payloads import LONGEST_ID, Json, as_text
from bot.domain.prose import Run
from bot.domain.spelling import hash_text
from bot.ports import Deferred
from bot.ports.files import ByteStream
from bot.requests import Download

_PICTURE_PATH = re.compile(r"(?:/[\w-]+)*/v3/attachments/(?P<id>[\w:=-]+)(?:/views/\w+)?", re.ASCII)
"""Our token would also open every other path of the Bot Connector."""
_TEMPORARY_FOR_PICTURES = RETRYABLE_STATUSES | {401, 403}
"""The Bot Connector sometimes refuses a picture that it sends a moment later."""


def read_document(file: Run, attachment: Json, bot: TeamsConnection) -> Run | Download:
    """Its URL works for about an hour, and cannot be renewed."""
    url = optional_text_at(attachment, "content", "downloadUrl")
    if not url:
        return file
    unique_id = optional_text_at(attachment, "content", "uniqueId")[:LONGEST_ID]
    return Download(file, unique_id or hash_text(repr(file)), _write_source(bot, url), expires=True)


def read_picture(attachment: Json, number: int, bot: TeamsConnection) -> Download | None:
    """The picture with this number in its message. None for a sticker or a GIF from another host.

    It gets no link, because only we could open its URL.
    """
    url = as_text(attachment.get("contentUrl"), 4 * LONGEST_ID)
    picture_id = _find_picture_id(url, bot)
    name = "picture.png" if number == 1 else f"picture-{number}.png"
    return Download(Run(name), hash_text(picture_id), _write_source(bot, url)) if picture_id else None


def _write_source(bot: TeamsConnection, url: str) -> str:
    """Only the bot that has received a picture can download it."""
    return f"{bot.app_id} {url}"


def split_source(source: str) -> tuple[str, str]:
    """The id of the bot's app, and the URL."""
    app_id, _, url = source.partition(" ")
    return app_id, url


async def download_file(
    url: str, bot: TeamsConnection, session: ClientSession, login: MicrosoftLogin
) -> ByteStream:
    """Only a picture at the Bot Connector gets our token. Raises the exceptions of a `FileSource`."""

    def is_allowed(url: URL) -> bool:
        return is_in_domains(url, (bot.place.sharepoint,)) or bot.serves(str(url.origin()))

    def is_picture(url: URL) -> bool:
        return bool(_find_picture_id(str(url), bot))

    hosts = FileHosts(is_allowed)
    if _find_picture_id(url, bot):
        hosts = FileHosts(is_allowed, is_picture, await login.get_token(), _TEMPORARY_FOR_PICTURES)
    try:
        async with aclosing(stream_file(session, url, hosts)) as content:
            async for piece in content:
                yield piece
    except Deferred:
        if hosts.token:
            login.discard_token(hosts.token)  # it may have been withdrawn early
        raise


def _find_picture_id(url: str, bot: TeamsConnection) -> str:
    """Empty unless it is the URL of an attachment at the Bot Connector."""
    parts = re.fullmatch(r"(?P<origin>\w+://[^/]+)(?P<path>[^?]*).*", url)
    path = _PICTURE_PATH.fullmatch(parts["path"]) if parts and bot.serves(parts["origin"]) else None
    return path["id"] if path else ""
