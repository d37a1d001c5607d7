"""Records what Plenary's last private message asked, so that a typed reply can answer it.

`find_question` extracts a `Question` from a card or form. It is stored for the reader's account, and the
parser uses it to understand a button's label, a “yes”, or a free text.

A proposal is a request to confirm something, usually the reader's own last message. A typed “yes” presses its
main button, and a “no” drops it.
"""

from __future__ import annotations

import json
from dataclasses import dataclass, replace
from datetime import timedelta
from typing import Any

from bot.requests import Reply
from bot.views import Button, Card, Choice, Divider, Form, Style, TextAnswer

PROPOSAL_LIFETIME = timedelta(hours=1)
"""For this long, a typed “yes” presses the button of a proposal."""
NEVER_MIND_BUTTON = Button("", "never mind")
"""What a “no” presses if the proposal has no button for it."""
_BALLOT_COMMANDS = frozenset({"vote", "fill", "change"})


@dataclass(frozen=True, slots=True)
class Question:
    """The ways in which a typed reply can answer a message."""

    buttons: tuple[Button, ...] = ()
    """The buttons that can be pressed by typing their label. Those that erase something are left out."""
    proposed: Button | None = None
    """The main button of a proposal."""
    no: Button | None = None
    """The button that drops the proposal.

    None once the proposal is old or another question has been asked.
    """
    text: TextAnswer | None = None
    """The command and field that receive a free text."""
    vote: str = ""
    """The id and stamp (check code) of the message's vote, or "".

    Choices may be secret, and are not stored.
    """

    @property
    def awaits_confirmation(self) -> bool:
        """Whether Plenary has just asked the reader to confirm their own last message."""
        return self.no is not None

    @property
    def awaits_text(self) -> bool:
        """Whether it asks for a text, as “Any news?” does."""
        return self.text is not None

    @property
    def accepts_typed_yes(self) -> bool:
        """Whether a typed “yes” may press the proposal's button.

        One that erases something needs a real press.
        """
        return self.no is not None and self.proposed in self.buttons

    def expire(self) -> Question:
        """Returns the question without its pending confirmation, so that a “yes” no longer accepts it."""
        return replace(self, no=None)

    def supersede_with(self, card: Card) -> Question:
        """Returns the question that applies after Plenary has sent this card unprompted.

        A card that asks nothing leaves the question as it is. Any other replaces it, and ends a pending
        confirmation.
        """
        new_question = find_question(Reply(card))
        if not (new_question.buttons or new_question.text or new_question.vote):
            return self
        return replace(new_question, proposed=self.proposed, no=None)

    def dump(self) -> str:
        """Serialises the question as a JSON list.

        The fifth element is unused, and keeps the list readable for the previous release.
        """
        button_lists = (self.buttons, filter(None, [self.proposed]), filter(None, [self.no]))
        buttons = (
            [(button.label, button.command, button.args) for button in button_list]
            for button_list in button_lists
        )
        text = self.text and (self.text.command, self.text.field, self.text.args)
        return json.dumps([*buttons, text, None, self.vote], ensure_ascii=False, separators=(",", ":"))


def load_question(stored: str) -> Question:
    """Parses the result of `Question.dump`. An empty text gives a question that asks nothing."""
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
    """Returns what a reply or message asks.

    It is a proposal if the reply `is_question`, or if its card has a button for “no”.
    """
    card = reply.view
    if isinstance(card, Form):
        return _find_in_form(card, is_proposal=reply.is_question)
    # A `vote` button without a choice only shows the vote, so it is not a ballot button.
    ballot_buttons = [
        b for b in card.buttons if b.command in _BALLOT_COMMANDS and (b.command != "vote" or b.args[1:])
    ]
    votes = {button.args[0] for button in ballot_buttons if button.args}
    other_buttons = [button for button in card.buttons if button not in ballot_buttons and not button.url]
    highlighted = [button for button in other_buttons if button.style in (Style.PRIMARY, Style.DANGER)]
    no = card.asks.no if card.asks else None
    is_proposal = reply.is_question or no is not None
    return Question(
        tuple(_strip_style(button) for button in other_buttons if button.style is not Style.DANGER),
        _strip_style(highlighted[0]) if highlighted and is_proposal else None,
        _strip_style(no or NEVER_MIND_BUTTON) if is_proposal else None,
        card.asks.text if card.asks else None,
        # The vote is recorded only if the card has a single one, and no divider between several parts.
        votes.pop() if len(votes) == 1 and not any(isinstance(part, Divider) for part in card.body) else "",
    )


def _find_in_form(form: Form, *, is_proposal: bool) -> Question:
    """Returns what a form asks. Only the form for an update can be answered by typing its text."""
    if is_proposal:  # it has a text or a choice to review, so a typed “yes” does not submit it
        return Question(no=NEVER_MIND_BUTTON)
    if form.command != "update" or not form.inputs:
        return Question()
    group_fields = (field for field in form.inputs if isinstance(field, Choice) and field.name == "group")
    group_args = tuple((field.name, field.value) for field in group_fields if field.value)
    return Question(text=TextAnswer("preview-update", "text", group_args))


def _strip_style(button: Button) -> Button:
    """Returns the button as it is stored, with only its label, command and arguments."""
    return Button(button.label, button.command, button.args)
