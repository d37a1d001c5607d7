"""What a private message asks, so that typed words can answer it."""

from __future__ import annotations

import json
from dataclasses import dataclass, replace
from datetime import timedelta
from typing import Any

from bot.requests import Reply
from bot.views import Button, Card, Choice, Divider, Form, Style, TextAnswer

FRESH = timedelta(hours=1)
"""For this long, a typed “yes” presses the button of a proposal."""
NEVER_MIND = Button("", "never mind")
"""What a “no” does to a proposal that has no button for it."""
_CASTING = frozenset({"vote", "fill", "change"})


@dataclass(frozen=True, slots=True)
class Question:
    buttons: tuple[Button, ...] = ()
    """typing a label means its button"""
    proposed: Button | None = None
    """the filled button of a proposal"""
    no: Button | None = None
    """drops the proposal. It is gone once the proposal is old or another question has come"""
    text: TextAnswer | None = None
    vote: str = ""
    """the number and stamp of its vote; choices may be secret and are not stored"""

    @property
    def awaits_confirmation(self) -> bool:
        """Whether Plenary has just asked the reader to confirm their own last message."""
        return self.no is not None

    @property
    def awaits_text(self) -> bool:
        """Whether it asks for a text, as “Any news?” does."""
        return self.text is not None

    @property
    def takes_yes(self) -> bool:
        """Whether a typed “yes” may press the proposal's button. One that erases something needs a press."""
        return self.no is not None and self.proposed in self.buttons

    def expire(self) -> Question:
        return replace(self, no=None)

    def overtake(self, card: Card) -> Question:
        """What is asked after Plenary has sent this card by itself. A mere notice changes little."""
        sent = find_question(Reply(card))
        if not (sent.buttons or sent.text or sent.vote):
            return self
        return replace(sent, proposed=self.proposed, no=None)

    def dump(self) -> str:
        """The unused fifth place keeps it readable for the previous version."""
        lists = (self.buttons, filter(None, [self.proposed]), filter(None, [self.no]))
        buttons = ([(button.label, button.command, button.args) for button in some] for some in lists)
        text = self.text and (self.text.command, self.text.field, self.text.args)
        return json.dumps([*buttons, text, None, self.vote], ensure_ascii=False, separators=(",", ":"))


def load_question(stored: str) -> Question:
    if not stored:
        return Question()
    buttons, proposed, no, text, _, vote = json.loads(stored)
    return Question(
        _load_buttons(buttons),
        next(iter(_load_buttons(proposed)), None),
        next(iter(_load_buttons(no)), None),
        TextAnswer(text[0], text[1], tuple(map(tuple, text[2]))) if text else None,
        vote,
    )


def _load_buttons(rows: list[Any]) -> tuple[Button, ...]:
    return tuple(Button(label, command, tuple(args)) for label, command, args in rows)


def find_question(reply: Reply) -> Question:
    """What an answer or a message asks. It is a proposal if it `is_question`, or says what a no does."""
    card = reply.view
    if isinstance(card, Form):
        return _find_in_form(card, is_proposal=reply.is_question)
    ballots = [b for b in card.buttons if b.command in _CASTING and (b.command != "vote" or b.args[1:])]
    votes = {button.args[0] for button in ballots if button.args}
    others = [button for button in card.buttons if button not in ballots and not button.url]
    filled = [button for button in others if button.style in (Style.PRIMARY, Style.DANGER)]
    no = card.asks.no if card.asks else None
    is_proposal = reply.is_question or no is not None
    return Question(
        tuple(_strip(button) for button in others if button.style is not Style.DANGER),
        _strip(filled[0]) if filled and is_proposal else None,
        _strip(no or NEVER_MIND) if is_proposal else None,
        card.asks.text if card.asks else None,
        votes.pop() if len(votes) == 1 and not any(isinstance(part, Divider) for part in card.body) else "",
    )


def _find_in_form(form: Form, *, is_proposal: bool) -> Question:
    if is_proposal:  # it has a text or a choice to look at, so a word does not send it
        return Question(no=NEVER_MIND)
    if form.command != "update" or not form.inputs:
        return Question()
    chosen = (one for one in form.inputs if isinstance(one, Choice) and one.name == "group")
    group = tuple((one.name, one.value) for one in chosen if one.value)
    return Question(text=TextAnswer("preview-update", "text", group))


def _strip(button: Button) -> Button:
    """The button as it is stored, without its look."""
    return Button(button.label, button.command, button.args)
