"""Renders the to-do list for a chat, short enough to fit a phone's screen.

The list has the votes that await the member's ballot, and their *duties*: the cards of other things that
Plenary asks of them, each with its due time. `desk_tasks` are the secretariat's tasks, and are empty for
other members.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import datetime
from itertools import accumulate
from math import ceil

from bot.domain.people.people import Member
from bot.domain.votes.votes import Vote
from bot.facts.tasks import Task
from bot.facts.to_do import list_votes_awaiting_ballot
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.prompts.cards.desk import render_task, shorten_task
from bot.views import Actions, Button, Card, Element, Moment, Strong, Style, Text, plain
from bot.votes.cards import questions
from bot.votes.cards.ballots import build_ballot_buttons

PHONE_LINES, PHONE_LINE_LENGTH = 8, 34
"""The size of a message that fits a phone, in lines and characters."""
ToDoItem = tuple[Text, Actions]
"""One item of the list: its text and its buttons."""


def render_to_do_list(
    tx: Transaction,
    member: Member,
    l10n: Localizer,
    duties: Iterable[tuple[datetime, Card]],
    desk_tasks: Sequence[Task],
    first_number: int,
) -> Card:
    """Renders the list with the nearest deadline first, and overdue items last.

    Items that do not fit become buttons, which show the list again with that item at the top. `first_number`
    is the number of that item, counted from 1, or 0 for the usual order. With 0, a secretary sees the
    secretariat's most urgent task instead, and a button for their own list.
    """
    vote_items = [
        (vote.closes_at, _render_vote(tx, vote, l10n)) for vote in list_votes_awaiting_ballot(tx, member)
    ]
    dated_items = [*vote_items, *((due_at, render_duty(duty, l10n)) for due_at, duty in duties)]
    dated_items.sort(key=lambda entry: (entry[0] <= tx.now, entry[0]))
    items = [(str(number), item) for number, (_, item) in enumerate(dated_items, 1)]
    # Rotate the list, so that the requested item is at the top.
    items = items[max(first_number - 1, 0) :] + items[: max(first_number - 1, 0)]
    to_do_title = l10n.count_words("{count} thing to do", "{count} things to do", len(items))
    if desk_tasks and not (first_number and items):
        title = l10n.count_words(
            "{count} task for the secretariat", "{count} tasks for the secretariat", len(desk_tasks)
        )
        own_list_button = Button(to_do_title, "home", ("1",)) if items else None
        return l10n.card(title, *_render_secretariat(desk_tasks, tx.now, l10n), own_list_button)
    buttons = (
        l10n.button("See groups", "groups"),
        l10n.button("Help", "help"),
        l10n.button("Agenda", "agenda", style=Style.MUTED),
        l10n.button("Read updates", "updates", style=Style.MUTED),
        l10n.button("About you", "me", style=Style.MUTED),
    )
    if not items:
        return l10n.card(l10n.words("Nothing to do"), *buttons)
    # An item takes the lines of its wrapped text, and one for its buttons.
    cumulative_heights = [
        *accumulate(ceil(len(plain(text.spans)) / PHONE_LINE_LENGTH) + 1 for _, (text, _) in items)
    ]
    available_lines = PHONE_LINES - 2  # without the title and the last buttons
    # If not all items fit, keep a line for the button to the others. Always show at least one item.
    shown_count = (
        len(items)
        if cumulative_heights[-1] <= available_lines
        else max(sum(height < available_lines for height in cumulative_heights), 1)
    )
    body: list[Element] = [part for _, item in items[:shown_count] for part in item]
    if more_buttons := tuple(
        Button(plain(text.spans[:1]), "home", (number,)) for number, (text, _) in items[shown_count:]
    ):
        more_label = l10n.count_words(
            "{count} more item on your to-do list", "{count} more items on your to-do list", len(more_buttons)
        )
        body.append(
            Actions(more_buttons, more_label)
            if len(more_buttons) > 1
            else Actions((replace(more_buttons[0], label=more_label),))
        )
    return l10n.card(to_do_title, *body, *buttons)


def _render_vote(tx: Transaction, vote: Vote, l10n: Localizer) -> ToDoItem:
    question = Strong(questions.name_question(vote.rule, l10n))
    deadline = l10n.say("Until {at}", at=vote.closes_at)
    return l10n.paragraph(question, " ", *deadline), build_ballot_buttons(tx, vote, l10n)


def render_duty(duty: Card, l10n: Localizer) -> ToDoItem:
    """Shortens a duty's card to its title and buttons.

    If it has a main button, the others go into the menu.
    """
    buttons = duty.buttons
    if any(button.style is Style.PRIMARY for button in buttons):
        buttons = [
            offered if offered.style is Style.PRIMARY else replace(offered, style=Style.MUTED)
            for offered in sorted(buttons, key=lambda offered: offered.style is not Style.PRIMARY)
        ]
    # If the card's text begins with a time, show that time after the title.
    first_text = next((part for part in duty.body if isinstance(part, Text)), None)
    time_spans = (
        first_text.spans[:1] if first_text and isinstance(next(iter(first_text.spans), None), Moment) else ()
    )
    return l10n.paragraph(Strong(duty.title), *((" ", *time_spans) if time_spans else ())), Actions(
        tuple(buttons)
    )


def _render_secretariat(
    desk_tasks: Sequence[Task], now: datetime, l10n: Localizer
) -> Iterator[Element | Button]:
    """Renders the secretariat's most urgent task with its buttons, and says how many more there are."""
    first, *others = desk_tasks
    yield from render_task(shorten_task(first), now, l10n)
    if others:
        yield l10n.count_text("and {count} more", "and {count} more", len(others))
    yield l10n.button("Open secretariat to-do list", "desk", style=Style.PRIMARY)
