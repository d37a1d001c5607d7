"""Lists of whole updates, newest first, with as many as fit one message."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace

from bot.domain.groups.groups import Group
from bot.domain.groups.updates import Update
from bot.domain.text_limits import MAX_TEXT_LENGTH
from bot.groups.cards.replies import offer_replies, offer_reply
from bot.groups.cards.updates import cut_content, offer_all, render_author, render_listed
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Actions, Button, Element, Prose, Text, plain

PAGE = 5
"""Most updates in a list."""
ROOM = 7000
"""The weight of the updates in one message. Slack takes about 10,000 characters, and Teams 28 KB."""
AROUND = 600
"""The weight of an update's author and buttons."""
MARKUP = 20
"""The weight of a line, a cell, a link or an emphasis, without its words."""
SHORTEST = 100
"""Characters that are left of a text that is cut."""

Weigh = Callable[[Iterable[Element]], int]
Offer = Callable[[Update], Iterable[Button]]


def weigh_in_chat(content: Iterable[Element]) -> int:
    """About how many characters a chat needs for the texts among these elements."""
    weight = 0
    for part in content:
        if isinstance(part, Prose):
            runs = (run for line in part.lines for cell in line.cells for run in cell)
            weight += sum(MARKUP + len(run.text) + len(run.url) for run in runs)
        elif isinstance(part, Text):
            weight += MARKUP + len(plain(part.spans))
    return weight


def fit_content(content: list[Element], room: int, weigh: Weigh) -> list[Element]:
    """The content, with only the beginning of its text if it is too heavy."""
    shown = content
    characters = MAX_TEXT_LENGTH
    while weigh(shown) > room and characters > SHORTEST:
        characters = characters * 4 // 5
        shown = cut_content(content, characters=characters)
    return shown


def is_shortened(tx: Transaction, update: Update, l10n: Localizer, url: str) -> bool:
    """Whether even a list with the whole `ROOM` shows only a part of it."""
    return update.is_report or weigh_in_chat(render_listed(tx, update, l10n, url)) > ROOM - AROUND


def render_list(
    tx: Transaction,
    updates: Sequence[Update],
    l10n: Localizer,
    url: str,
    room: int = ROOM,
    *,
    group: Group | None = None,
    is_dated: bool = True,
    is_numbered: bool = False,
    counts_replies: bool = True,
    offer: Offer = lambda _: (),
) -> tuple[list[Element], Sequence[Update]]:
    """The first updates that fit whole, and the rest. The first one is cut if it does not fit alone.

    A list of one `group` does not name it. `offer` gives an update more buttons.
    """
    body: list[Element] = []
    replies = tx.remarks.count_replies([update.id for update in updates[:PAGE]])
    for at, update in enumerate(updates[:PAGE]):
        content = render_listed(tx, update, l10n, url)
        room -= AROUND
        if at and weigh_in_chat(content) > room:
            return body, updates[at:]
        shown = fit_content(content, room, weigh_in_chat)
        room -= weigh_in_chat(content)
        author = render_author(tx, update, l10n, names_group=group is None, is_dated=is_dated)
        body += [replace(author, spans=(f"{update.id}. ", *author.spans)) if is_numbered else author, *shown]
        if update.withdrawn_at is None:
            more = [offer_all(update, l10n)] if shown != content or update.is_report else []
            answers = offer_discussion(update, replies[update.id], l10n)
            if not counts_replies:
                answers[1:] = [replace(one, label=l10n.words("Read replies")) for one in answers[1:]]
            body.append(Actions((*answers, *more, *offer(update))))
    return body, updates[PAGE:]


def offer_discussion(update: Update, replies: int, l10n: Localizer) -> list[Button]:
    return [offer_reply(update, l10n), *([offer_replies(update, replies, l10n)] if replies else [])]


def render_news_of(
    tx: Transaction,
    updates: Sequence[Update],
    l10n: Localizer,
    url: str,
    room: int,
    group: Group | None = None,
) -> list[Element]:
    """The updates of a period, or of one group's week. Those that do not fit are behind *Read all*.

    The week's news goes to many people, so it has no number that would change with every reply.
    """
    is_week = group is not None
    body, rest = render_list(
        tx, updates, l10n, url, room, group=group, is_dated=not is_week, counts_replies=not is_week
    )
    if rest:
        read = l10n.button("Read more", "updates", *point_at(rest[0], group))
        body += [*l10n.count_more(len(rest)), Actions((read,))]
    return body


def point_at(update: Update, group: Group | None = None) -> tuple[str, ...]:
    """The arguments with which the command `updates` begins at this update."""
    return (*([group.slug] if group else []), "before", str(update.id + 1))
