"""The to-do list in a chat, short enough for a phone."""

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

LINES, WIDTH = 8, 34
"""The size of a message that fits a phone, in lines and characters."""
Entry = tuple[Text, Actions]


def build_to_do(
    tx: Transaction,
    member: Member,
    l10n: Localizer,
    duties: Iterable[tuple[datetime, Card]],
    desk: Sequence[Task],
    first: int,
) -> Card:
    """What waits for somebody, the most urgent first; for a secretary, the secretariat's work first.

    If the reader asks for their task number `first`, it is at the top.
    """
    votes_now = [
        (vote.closes_at, _render_vote(tx, vote, l10n)) for vote in list_votes_awaiting_ballot(tx, member)
    ]
    dated = [*votes_now, *((until, render_duty(duty, l10n)) for until, duty in duties)]
    dated.sort(key=lambda entry: (entry[0] <= tx.now, entry[0]))
    tasks = [(str(number), task) for number, (_, task) in enumerate(dated, 1)]
    tasks = tasks[max(first - 1, 0) :] + tasks[: max(first - 1, 0)]
    to_do = l10n.count_words("{count} thing to do", "{count} things to do", len(tasks))
    if desk and not (first and tasks):
        title = l10n.count_words(
            "{count} task for the secretariat", "{count} tasks for the secretariat", len(desk)
        )
        mine = Button(to_do, "home", ("1",)) if tasks else None
        return l10n.card(title, *_render_secretariat(desk, tx.now, l10n), mine)
    buttons = (
        l10n.button("See groups", "groups"),
        l10n.button("Help", "help"),
        l10n.button("Agenda", "agenda", style=Style.MUTED),
        l10n.button("Read updates", "updates", style=Style.MUTED),
        l10n.button("About you", "me", style=Style.MUTED),
    )
    if not tasks:
        return l10n.card(l10n.words("Nothing to do"), *buttons)
    heights = [*accumulate(ceil(len(plain(asked.spans)) / WIDTH) + 1 for _, (asked, _) in tasks)]
    room = LINES - 2  # without the title and the last buttons
    fit = len(tasks) if heights[-1] <= room else max(sum(height < room for height in heights), 1)
    body: list[Element] = [part for _, task in tasks[:fit] for part in task]
    if others := tuple(
        Button(plain(asked.spans[:1]), "home", (number,)) for number, (asked, _) in tasks[fit:]
    ):
        more = l10n.count_words(
            "{count} more item on your to-do list", "{count} more items on your to-do list", len(others)
        )
        body.append(Actions(others, more) if len(others) > 1 else Actions((replace(others[0], label=more),)))
    return l10n.card(to_do, *body, *buttons)


def _render_vote(tx: Transaction, vote: Vote, l10n: Localizer) -> Entry:
    question = Strong(questions.name_question(vote.rule, l10n))
    until = l10n.say("Until {at}", at=vote.closes_at)
    return l10n.paragraph(question, " ", *until), build_ballot_buttons(tx, vote, l10n)


def render_duty(duty: Card, l10n: Localizer) -> Entry:
    """A question with its answers. If it has a main button, the others go into the menu."""
    buttons = duty.buttons
    if any(button.style is Style.PRIMARY for button in buttons):
        buttons = [
            offered if offered.style is Style.PRIMARY else replace(offered, style=Style.MUTED)
            for offered in sorted(buttons, key=lambda offered: offered.style is not Style.PRIMARY)
        ]
    first = next((part for part in duty.body if isinstance(part, Text)), None)
    at = first.spans[:1] if first and isinstance(next(iter(first.spans), None), Moment) else ()
    return l10n.paragraph(Strong(duty.title), *((" ", *at) if at else ())), Actions(tuple(buttons))


def _render_secretariat(desk: Sequence[Task], now: datetime, l10n: Localizer) -> Iterator[Element | Button]:
    """The most urgent task with its buttons, and how many more there are."""
    first, *others = desk
    yield from render_task(shorten_task(first), now, l10n)
    if others:
        yield l10n.count_text("and {count} more", "and {count} more", len(others))
    yield l10n.button("Open secretariat to-do list", "desk", style=Style.PRIMARY)
