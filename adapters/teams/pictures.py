"""Pictures in cards. Each has its file's line as a fallback, which takes its place if Teams refuses it."""

from __future__ import annotations

from adapters.teams.lines import Block
from adapters.teams.spans import is_valid_link
from adapters.text.card_text import shorten_title
from bot.views import Link, Picture

LONGEST_NAME = 200


def render_picture(picture: Picture, line: list[Block]) -> list[Block]:
    """A press on the picture opens the members' link."""
    name = shorten_title(picture.link.text, LONGEST_NAME)
    if not (name and line and is_valid_link(picture.link) and is_valid_link(Link(name, picture.url))):
        return line
    image = {
        "type": "Image",
        "url": picture.url,
        "altText": name,
        "selectAction": {"type": "Action.OpenUrl", "title": name, "url": picture.link.url},
        "fallback": {"type": "Container", "items": line},
    }
    return [image]


def drop_picture(activity: Block) -> Block | None:
    """The activity with the file's line instead of its picture; None if it has no picture."""
    attachment, *_ = activity["attachments"]
    card = attachment["content"]
    body = [block["fallback"] if block["type"] == "Image" else block for block in card["body"]]
    if body == card["body"]:
        return None
    return activity | {"attachments": [attachment | {"content": card | {"body": body}}]}
