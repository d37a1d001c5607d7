"""Image blocks. Slack refuses a whole message or view if it cannot fetch a picture in it."""

from __future__ import annotations

import logging
import re
from collections.abc import Awaitable, Callable

from slack_sdk.web.async_slack_response import AsyncSlackResponse

from adapters.slack.api import call_slack
from adapters.slack.spans import Json, render_plain
from bot.ports import ContentRejected
from bot.views import Picture

log = logging.getLogger("plenary.slack")

LONGEST_NAME = 200
_IMAGE_URL = re.compile(r"https?://[!-~]{1,2990}")

Send = Callable[[Json], Awaitable[AsyncSlackResponse]]


class ImageBlock(Json):
    """It keeps the blocks of the file's `line`, which take its place if Slack refuses it."""

    line: list[Json]


def render_picture(picture: Picture, line: list[Json]) -> list[Json]:
    if not _IMAGE_URL.fullmatch(picture.url):
        return line
    name = render_plain(picture.link.text, LONGEST_NAME)
    block = ImageBlock(type="image", image_url=picture.url, alt_text=name["text"])
    block.line = line
    return [block]


def has_picture(content: Json) -> bool:
    """`content` is a message or a view."""
    return any(isinstance(block, ImageBlock) for block in content.get("blocks", ()))


def drop_picture(content: Json) -> Json:
    """The message or view with the file's line instead of its picture."""
    if not has_picture(content):
        return content
    lines = (block.line if isinstance(block, ImageBlock) else [block] for block in content["blocks"])
    return content | {"blocks": [block for line in lines for block in line]}


async def send_content(send: Send, content: Json) -> AsyncSlackResponse:
    """Sends a message or view, and again without its picture if Slack refuses it."""
    try:
        return await call_slack(send(content))
    except ContentRejected as refused:
        if not has_picture(content):
            raise
        log.warning("a message is sent without its picture", extra={"reason": str(refused)})
    return await call_slack(send(drop_picture(content)))
