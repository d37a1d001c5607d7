"""Takes the links to Plenary's pages out of cards and forms, for readers who cannot reach those pages.

`adapters/program/page_readers.py` decides who these readers are. Members' own links stay.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass, replace
from urllib.parse import urlsplit

from bot.phrases import Localizer
from bot.views import Actions, Button, Card, Element, Fields, Link, Span, Spans, Style, Table, Text, View

PAGE_COMMANDS = frozenset({"add-to-calendar", "calendar", "export", "web"})
"""Commands that only lead to a page or a download."""

_IN_CHAT = {
    re.compile(r"meetings/(\d+)/briefing"): "read-briefing",
    re.compile(r"notes/(\d+)"): "read-minutes",
    re.compile(r"votes/(\d+)"): "vote",
}
"""The command that shows in a chat what a page shows."""
_CLAUSE_END = re.compile(r".*(?=,|\. )", re.DOTALL)


def find_in_chat(page: str, label: str = "", style: Style = Style.NORMAL) -> Button | None:
    """A button that shows a page such as "notes/1" in the chat; None if no command does."""
    for path, command in _IN_CHAT.items():
        if found := path.fullmatch(page):
            return Button(label, command, found.groups(), style)
    return None


def remove_page_links(view: View, url: str, l10n: Localizer) -> View:
    """The view without links to the pages at `url`."""
    if isinstance(view, Card):
        return remove_from_card(view, url, l10n)
    pages = _Pages(url, l10n, is_form=True)
    others = tuple(pages.change_buttons(view.others))
    return replace(view, intro=pages.change_body(view.intro), others=others, has_pages=False)


def remove_from_card(card: Card, url: str, l10n: Localizer) -> Card:
    pages = _Pages(url, l10n)
    return replace(card, body=pages.change_body(card.body), brief=pages.change_body(card.brief))


@dataclass(frozen=True, slots=True)
class _Pages:
    url: str
    l10n: Localizer
    is_form: bool = False
    """A link in a form becomes no button, because a press would discard what its writer has typed."""

    def change_body(self, body: tuple[Element, ...]) -> tuple[Element, ...]:
        buttons = (button for part in body if isinstance(part, Actions) for button in part.buttons)
        offered = {(button.command, button.args) for button in self.change_buttons(tuple(buttons))}
        return tuple(new for element in body for new in self._change_element(element, offered))

    def change_buttons(self, buttons: tuple[Button, ...]) -> Iterator[Button]:
        for button in buttons:
            if button.page == "decisions":
                yield replace(button, command="decisions", args=())
            elif in_chat := find_in_chat(button.page, button.label, button.style):
                yield in_chat
            elif button.command not in PAGE_COMMANDS and not self._find_page(button.url):
                yield button

    def _change_element(
        self, element: Element, offered: set[tuple[str, tuple[str, ...]]]
    ) -> Iterator[Element]:
        match element:
            case Text(spans=(Link() as link,)) if self._is_pointer(link):
                button = find_in_chat(self._find_page(link.url), link.text)
                if button and not self.is_form and (button.command, button.args) not in offered:
                    offered.add((button.command, button.args))
                    yield Actions((button,))
            case Text(spans=spans):
                if (kept := self._change_spans(spans)) or not spans:
                    yield replace(element, spans=kept, picture=None)
            case Fields(pairs=pairs):
                yield replace(element, pairs=tuple((name, self._change_spans(cell)) for name, cell in pairs))
            case Table(rows=rows):
                yield replace(element, rows=tuple(tuple(map(self._change_spans, row)) for row in rows))
            case Actions(buttons=buttons):
                if any(button.page == "my-data" for button in buttons):
                    yield self.l10n.text(
                        "The full content cannot be shown because no public URL has been set up for Plenary.",
                        Style.MUTED,
                    )
                if left := tuple(self.change_buttons(buttons)):
                    yield replace(element, buttons=left)
            case _:
                yield element

    def _change_spans(self, spans: Spans) -> Spans:
        """A link in a sentence leaves its words. An address or a download goes with the words around it."""
        kept: list[Span] = []
        for span in spans:
            if span == f" ({urlsplit(self.url).hostname})":  # follows the title of a paper
                continue
            if not (isinstance(span, Link) and (page := self._find_page(span.url))):
                kept.append(span)
            elif span.text == span.url:
                return _drop_last_clause(kept)
            elif page.startswith("calendar/"):
                kept = kept[:-1] if kept[-1:] == [" · "] else kept
            else:
                kept.append(span.text)
        return tuple(kept)

    def _is_pointer(self, link: Link) -> bool:
        return bool(self._find_page(link.url)) and not link.is_quote

    def _find_page(self, address: str) -> str:
        """Plenary's page that an address names, such as "votes/12"; "" for any other address."""
        root = f"{self.url}/"
        return address.removeprefix(root) if address.startswith(root) else ""


def _drop_last_clause(spans: list[Span]) -> Spans:
    """“Send it to me, or enter it at ” becomes “Send it to me.” Nothing is left of a single clause."""
    for at, span in reversed(list(enumerate(spans))):
        if isinstance(span, str) and (before := _CLAUSE_END.match(span)):
            return (*spans[:at], f"{before[0]}.")
    return ()
