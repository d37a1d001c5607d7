"""Removes the links to Plenary's web pages from cards and forms, for readers who cannot reach those pages.

Where a command shows the same content in the chat, a button for it replaces the link. Members' own links
stay. `adapters/program/page_access.py` decides who these readers are.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass, replace
from urllib.parse import urlsplit

from bot.phrases import Localizer
from bot.views import Actions, Button, Card, Element, Fields, Link, Span, Spans, Style, Table, Text, View

PAGE_COMMANDS = frozenset({"add-to-calendar", "calendar", "export", "web"})
"""Commands that only lead to a page or a download."""

_CHAT_COMMAND_BY_PATH = {
    re.compile(r"meetings/(\d+)/briefing"): "read-briefing",
    re.compile(r"calls/(\d+)"): "show-call",
    re.compile(r"notes/(\d+)"): "read-minutes",
    re.compile(r"votes/(\d+)"): "vote",
}
"""For a page's path, the command that shows the same content in a chat."""
_BEFORE_LAST_CLAUSE = re.compile(r".*(?=,|\. )", re.DOTALL)
"""Matches everything before the last comma, or before the last full stop that a space follows."""


def find_chat_button(page: str, label: str = "", style: Style = Style.NORMAL) -> Button | None:
    """Returns a button that shows a page such as "notes/1" in the chat; None if no command does."""
    for pattern, command in _CHAT_COMMAND_BY_PATH.items():
        if match := pattern.fullmatch(page):
            return Button(label, command, match.groups(), style)
    return None


def remove_page_links(view: View, url: str, l10n: Localizer) -> View:
    """Returns the card or form without links to the pages at `url`.

    A form's `intro` is the text above its inputs, and `others` are its buttons apart from the one that
    submits it.
    """
    if isinstance(view, Card):
        return remove_page_links_from_card(view, url, l10n)
    remover = _PageLinkRemover(url, l10n, is_form=True)
    others = tuple(remover.change_buttons(view.others))
    return replace(view, intro=remover.change_body(view.intro), others=others, has_pages=False)


def remove_page_links_from_card(card: Card, url: str, l10n: Localizer) -> Card:
    """Returns the card without links to the pages at `url`.

    They are removed from its body and from its shorter version, `brief`.
    """
    remover = _PageLinkRemover(url, l10n)
    return replace(card, body=remover.change_body(card.body), brief=remover.change_body(card.brief))


@dataclass(frozen=True, slots=True)
class _PageLinkRemover:
    """Rewrites the parts of a view without links to the pages at `url`."""

    url: str
    l10n: Localizer
    is_form: bool = False
    """In a form, a link does not become a button, because a press would discard what was typed."""

    def change_body(self, body: tuple[Element, ...]) -> tuple[Element, ...]:
        buttons = (button for part in body if isinstance(part, Actions) for button in part.buttons)
        offered = {(button.command, button.args) for button in self.change_buttons(tuple(buttons))}
        return tuple(new for element in body for new in self._change_element(element, offered))

    def change_buttons(self, buttons: tuple[Button, ...]) -> Iterator[Button]:
        """Yields the buttons. One that opens a page is replaced by its equivalent in the chat, or dropped.

        `button.page` is the path of the page that it leads to, such as "votes/12"; "" for any other button.
        """
        for button in buttons:
            if button.page == "decisions":
                yield replace(button, command="decisions", args=())
            elif chat_button := find_chat_button(button.page, button.label, button.style):
                yield chat_button
            elif button.command not in PAGE_COMMANDS and not self._find_page(button.url):
                yield button

    def _change_element(
        self, element: Element, offered: set[tuple[str, tuple[str, ...]]]
    ) -> Iterator[Element]:
        """Yields the replacements for an element, if any.

        `offered` has the command and arguments of each button in the body, so that none is added twice.
        """
        match element:
            # A paragraph that is only a link becomes a button if a command shows the same, or is dropped.
            case Text(spans=(Link() as link,)) if self._is_only_page_link(link):
                button = find_chat_button(self._find_page(link.url), link.text)
                if button and not self.is_form and (button.command, button.args) not in offered:
                    offered.add((button.command, button.args))
                    yield Actions((button,))
            case Text(spans=spans):
                new_spans = self._change_spans(spans)
                if new_spans or not spans:  # a paragraph that has lost all its text is dropped
                    yield replace(element, spans=new_spans, picture=None)
            case Fields(pairs=pairs):
                yield replace(element, pairs=tuple((name, self._change_spans(cell)) for name, cell in pairs))
            case Table(rows=rows):
                yield replace(element, rows=tuple(tuple(map(self._change_spans, row)) for row in rows))
            case Actions(buttons=buttons):
                # The page with all of a member's data has no equivalent in the chat, so say why its button is
                # missing.
                if any(button.page == "my-data" for button in buttons):
                    yield self.l10n.text(
                        "The full content cannot be shown because no public URL has been set up for Plenary.",
                        Style.MUTED,
                    )
                if new_buttons := tuple(self.change_buttons(buttons)):
                    yield replace(element, buttons=new_buttons)
            case _:
                yield element

    def _change_spans(self, spans: Spans) -> Spans:
        """Returns the spans with each link to a page as plain text.

        A bare URL is dropped with its clause and all that follows. A calendar download is dropped too.
        """
        new_spans: list[Span] = []
        for span in spans:
            # The link to a meeting's paper is followed by its host, such as “ (plenary.example.org)”.
            if span == f" ({urlsplit(self.url).hostname})":
                continue
            if not isinstance(span, Link) or not self._find_page(span.url):
                new_spans.append(span)
            elif span.text == span.url:  # a bare URL means nothing without its link
                return _drop_last_clause(new_spans)
            elif self._find_page(span.url).startswith("calendar/"):
                if new_spans and new_spans[-1] == " · ":  # the separator before the download goes too
                    new_spans.pop()
            else:
                new_spans.append(span.text)
        return tuple(new_spans)

    def _is_only_page_link(self, link: Link) -> bool:
        """Whether a link leads to one of the pages, and its text is not worth reading without it.

        A link whose text is worth reading, such as a search result, has `is_quote`.
        """
        return bool(self._find_page(link.url)) and not link.is_quote

    def _find_page(self, link_url: str) -> str:
        """Returns the path of Plenary's page at this URL, such as "votes/12"; "" for any other URL."""
        root = f"{self.url}/"
        return link_url.removeprefix(root) if link_url.startswith(root) else ""


def _drop_last_clause(spans: list[Span]) -> Spans:
    """Turns “Send it to me, or enter it at ” into “Send it to me.” A single clause leaves nothing."""
    for index, span in reversed(list(enumerate(spans))):
        if isinstance(span, str) and (match := _BEFORE_LAST_CLAUSE.match(span)):
            return (*spans[:index], f"{match.group()}.")
    return ()
