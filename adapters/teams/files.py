"""Reads and downloads the files that Teams gives a bot: documents in a private chat, and pasted pictures.

Documents are on SharePoint, and are requested without a token. From 1 March 2027 SharePoint answers 401 to
that, and also to a token that was obtained with a client secret, which is all that Plenary has. Pictures are
at the Bot Connector (Teams' REST API for bots), and need our token.

A `Download` describes a file for a later download, and a `Run` is its name and link.
"""

import re
from contextlib import aclosing

from aiohttp import ClientSession
from yarl import URL

from adapters.chat.downloads import RETRYABLE_STATUSES, FileHosts, is_in_domains, stream_file
from adapters.chat.json_fields import optional_text_at
from adapters.microsoft import MicrosoftLogin
from adapters.teams import TeamsConnection
from adapters.teams.payloads import MAX_ID_LENGTH, Json, as_text
from bot.domain.files import FileProblem
from bot.domain.prose import Run
from bot.domain.spelling import hash_text
from bot.ports import Deferred
from bot.ports.files import ByteStream
from bot.requests import Download

_PICTURE_PATH = re.compile(r"(?:/[\w-]+)*/v3/attachments/(?P<id>[\w:=-]+)(?:/views/\w+)?", re.ASCII)
"""The path of a picture, such as "/teams/v3/attachments/0-weu-d1/views/original".

We only send our token to a path like this, because the same token is valid for all other paths of the Bot
Connector.
"""
_PICTURE_RETRY_STATUSES = RETRYABLE_STATUSES | {401, 403}
"""The Bot Connector sometimes refuses a picture that it sends a moment later."""


def read_document(file: Run, attachment: Json, bot: TeamsConnection) -> Run | Download:
    """Returns the `Download` for an attached document, or only `file` if it has no download URL.

    That URL works for about an hour, and cannot be renewed.
    """
    url = optional_text_at(attachment, "content", "downloadUrl")
    if not url:
        return file
    unique_id = optional_text_at(attachment, "content", "uniqueId")[:MAX_ID_LENGTH]
    return Download(file, id=unique_id or hash_text(repr(file)), source=_build_source(bot, url), expires=True)


def read_picture(attachment: Json, number: int, bot: TeamsConnection) -> Download | None:
    """Returns the `Download` for a pasted picture; None for a sticker or a GIF from another host.

    `number` counts the message's pictures from 1. The picture gets no link, because only the bot could open
    its URL.
    """
    url = as_text(attachment.get("contentUrl"), 4 * MAX_ID_LENGTH)
    picture_id = _find_picture_id(url, bot)
    if not picture_id:
        return None
    name = "picture.png" if number == 1 else f"picture-{number}.png"
    return Download(Run(name), id=hash_text(picture_id), source=_build_source(bot, url))


def _build_source(bot: TeamsConnection, url: str) -> str:
    """Joins the app's id and the URL, because only the bot that has received a picture can download it."""
    return f"{bot.app_id} {url}"


def split_source(source: str) -> tuple[str, str]:
    """Splits a `Download.source` into the app's id and the URL."""
    app_id, _, url = source.partition(" ")
    return app_id, url


async def download_file(
    url: str, bot: TeamsConnection, session: ClientSession, login: MicrosoftLogin
) -> ByteStream:
    """Streams a file. Our token is only sent for a picture at the Bot Connector.

    Raises the same exceptions as `FileSource.download`.
    """

    def is_allowed(url: URL) -> bool:
        return is_in_domains(url, (bot.cloud_urls.sharepoint,)) or bot.is_trusted_url(str(url.origin()))

    def is_picture(url: URL) -> bool:
        return bool(_find_picture_id(str(url), bot))

    hosts = FileHosts(is_allowed, unauthorised_problem=FileProblem.NOT_HANDED_OVER)
    if _find_picture_id(url, bot):
        token = await login.get_token()
        hosts = FileHosts(
            is_allowed, gets_token=is_picture, token=token, retryable_statuses=_PICTURE_RETRY_STATUSES
        )
    try:
        async with aclosing(stream_file(session, url, hosts)) as content:
            async for chunk in content:
                yield chunk
    # `Deferred` means that the download failed for now, and can be retried.
    except Deferred:
        if hosts.token:
            login.discard_token(hosts.token)  # the token may have been revoked early
        raise


def _find_picture_id(url: str, bot: TeamsConnection) -> str:
    """Returns the attachment's id if this is the URL of an attachment at the Bot Connector, otherwise ""."""
    # "https://host/a/b?c" has the origin "https://host" and the path "/a/b".
    parts = re.fullmatch(r"(?P<origin>\w+://[^/]+)(?P<path>[^?]*).*", url)
    if not parts or not bot.is_trusted_url(parts["origin"]):
        return ""
    path = _PICTURE_PATH.fullmatch(parts["path"])
    return path["id"] if path else ""
