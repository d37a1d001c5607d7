"""Adapts the lines that show files to a chat: one picture per message, and Slack's own link if it works.

A file's line is a `Text` that begins with a paperclip and a link to Plenary's website. If it also has a
`picture`, readers see the picture instead of the line. `file.link` is the file's URL on the chat platform.
"""

from collections.abc import Iterator
from dataclasses import replace

from bot.domain.files import StoredFile
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import FILE_LINE_PREFIX, Card, Element, Link, Text


def find_file_link(element: Element) -> Link | None:
    """Returns the link in a line that shows a file, or None for any other element."""
    match element:
        case Text(spans=(str() as start, Link() as link, *_)) if start == FILE_LINE_PREFIX:
            return link
        case _:
            return None


def keep_first_picture(body: tuple[Element, ...]) -> tuple[Element, ...]:
    """Returns the body with every picture but the first that has a URL reduced to its line of text."""
    pictures = {index: part for index, part in enumerate(body) if isinstance(part, Text) and part.picture}
    first = next((index for index, part in pictures.items() if part.picture and part.picture.url), None)
    replacements = {index: replace(part, picture=None) for index, part in pictures.items() if index != first}
    if not replacements:
        return body
    return tuple(replacements.get(index, part) for index, part in enumerate(body))


def add_slack_links(tx: Transaction, card: Card, conversation_id: int, l10n: Localizer, url: str) -> Card:
    """Adds Slack's link to each file that was shared in this conversation, because it needs no sign-in."""
    label = l10n.words("Open in Slack")

    def add_link(part: Element) -> Iterator[Element]:
        file = _find_file(tx, part, url)
        if not (isinstance(part, Text) and file and file.link and file.conversation_id == conversation_id):
            yield part
        elif part.picture:  # the picture replaces its line, so the link needs a paragraph of its own
            yield from (part, l10n.paragraph(Link(label, file.link)))
        else:
            yield replace(part, spans=(*part.spans, " · ", Link(label, file.link)))

    if not any(map(find_file_link, card.body)):
        return card
    return replace(card, body=tuple(new for part in keep_first_picture(card.body) for new in add_link(part)))


def _find_file(tx: Transaction, part: Element, url: str) -> StoredFile | None:
    """Returns the stored file that a line links to, or None. `url` is the base URL of Plenary's website."""
    link = find_file_link(part)
    number = link.url.removeprefix(f"{url}/files/") if link else ""
    return tx.files.get(int(number)) if number.isdecimal() else None
