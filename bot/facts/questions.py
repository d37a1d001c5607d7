"""What a message asks, so that typed words can answer it."""

from __future__ import annotations

import json
from collections.abc import Sequence
from dataclasses import dataclass
from itertools import groupby
from typing import Any

from bot.domain.refusal import Refusal, phrase
from bot.requests import Args, Meant, Reply
from bot.views import Actions, Asks, Button, Card, Choice, Divider, Form, Style, Text, TextAnswer, plain

_CASTING = frozenset({"vote", "fill", "change"})


@dataclass(frozen=True, slots=True)
class Question:
    buttons: tuple[Button, ...] = ()
    """typing a label presses its button"""
    yes: tuple[Button, ...] = ()
    """the buttons that a yes can mean"""
    no: tuple[Button, ...] = ()
    text: TextAnswer | None = None
    form: TextAnswer | None = None
    """a form without inputs, which a yes sends"""
    vote: str = ""
    """the number and stamp of its vote; choices may be secret and are not stored"""

    def dump(self) -> str:
        buttons = ([(b.label, b.command, b.args) for b in some] for some in (self.buttons, self.yes, self.no))
        forms = (form and (form.command, form.field, form.args) for form in (self.text, self.form))
        return json.dumps([*buttons, *forms, self.vote], ensure_ascii=False, separators=(",", ":"))


def load_question(stored: str) -> Question:
    if not stored:
        return Question()
    buttons, yes, no, text, form, vote = json.loads(stored)
    answers = _load_buttons(yes), _load_buttons(no)
    return Question(_load_buttons(buttons), *answers, _load_form(text), _load_form(form), vote)


def _load_buttons(rows: list[Any]) -> tuple[Button, ...]:
    return tuple(Button(label, command, tuple(args)) for label, command, args in rows)


def _load_form(row: list[Any] | None) -> TextAnswer | None:
    return TextAnswer(row[0], row[1], tuple(map(tuple, row[2]))) if row else None


def press_one(buttons: Sequence[Button]) -> Meant | None:
    """The command of the button that an answer means. If it may mean several, this raises the question."""
    if len(buttons) < 2:
        return (buttons[0].command, Args.from_button(*buttons[0].args)) if buttons else None
    if len(buttons) == 2:
        refusal = Refusal("{one} or {other}?", one=buttons[0].label, other=buttons[1].label.lower())
    else:
        refusal = Refusal("Which do you mean?")
    for button in buttons:
        refusal.offer(phrase("{name}", name=button.label), button.command, *button.args)
    raise refusal


def find_question(reply: Reply) -> Question:
    """What a message asks: what its card declares, and otherwise what its title and buttons say."""
    card = reply.view
    if isinstance(card, Form):
        if card.command == "update" and card.inputs:
            chosen = (one for one in card.inputs if isinstance(one, Choice) and one.name == "group")
            group = tuple((one.name, one.value) for one in chosen if one.value)
            return Question(text=TextAnswer("preview-update", "text", group))
        is_ready = not card.inputs and not reply.refused
        return Question(form=TextAnswer(card.command, "", card.args) if is_ready else None)
    ballots = [b for b in card.buttons if b.command in _CASTING and (b.command != "vote" or b.args[1:])]
    votes = {button.args[0] for button in ballots if button.args}
    buttons = tuple(button for button in card.buttons if button not in ballots and not button.url)
    asks = card.asks or Asks()
    yes, no = _find_answers(card, buttons, refused=reply.refused, has_ballot=bool(ballots))
    if _count_parts(card) > 1 or (ballots and (no or asks.yes or asks.no)):
        return Question(buttons, text=asks.text)  # a word alone would not say which question it answers
    return Question(
        buttons,
        (asks.yes,) if asks.yes else yes,
        (asks.no,) if asks.no else no,
        asks.text,
        # After “Is this your vote?”, a yes does not mean the option Yes.
        vote=votes.pop() if len(votes) == 1 and not reply.refused else "",
    )


def _count_parts(card: Card) -> int:
    """How many parts with buttons a message has. Dividers separate them."""
    parts = groupby(card.body, key=lambda element: isinstance(element, Divider))
    return sum(any(isinstance(element, Actions) for element in part) for _, part in parts)


def _find_answers(
    card: Card, buttons: tuple[Button, ...], *, refused: bool, has_ballot: bool
) -> tuple[tuple[Button, ...], tuple[Button, ...]]:
    """The buttons that a yes can mean, and those that a no can mean."""
    if no := tuple(button for button in buttons if button.args[-1:] == ("no",)):
        return tuple(b for b in buttons if b.command == no[0].command and b not in no), no
    texts = [plain(part.spans) for part in card.body if refused and isinstance(part, Text)]
    if has_ballot or not any(text.endswith("?") for text in (card.title, *texts)):
        return (), ()
    direct = [button for button in buttons if not button.form]
    if refused:
        return tuple(direct) if len(buttons) == 1 else (), ()
    marked = tuple(button for button in direct if button.style in (Style.PRIMARY, Style.DANGER))
    return marked, marked if len(marked) > 1 else ()
