"""Finds the button of an open question whose label somebody has typed, alone or in a sentence.

`ctx.last_question` describes Plenary's last private message. Its `no` button is set while that message is a
proposal (a request to confirm the sender's own last line) and has not expired. Earlier notifications may
still have open questions too.

Strings such as "agreeing" name word classes in `bot/locales/*.toml`.
"""

from __future__ import annotations

import re
from collections.abc import Iterable
from dataclasses import replace
from itertools import dropwhile

from bot.commands.command import Takes
from bot.commands.context import Context
from bot.domain.typed_words import split_normalised
from bot.facts.questions import Question, find_question
from bot.prompts.kinds import list_open_questions
from bot.reading.intents import Intent, answer_proposal, read_as_press
from bot.reading.line import MAX_PARSED_LENGTH, Line
from bot.requests import Reply
from bot.service.parser.last_questions import find_replied_card
from bot.views import Button, Card
from bot.votes.reading.replies import find_lettered_dates

_CLAUSE = re.compile(r"[^.,:;!\n]+[.,:;!]*")
_MAX_CLAUSES = 2
"""How many clauses at the beginning of a line are compared with button labels."""


def list_questions(ctx: Context) -> list[Card]:
    """Returns the notification that the text replies to, or else all whose question is still open."""
    if replied_card := find_replied_card(ctx):
        return [replied_card] if replied_card.buttons else []
    return list_open_questions(ctx.tx, ctx.member, ctx.l10n, ctx.url)


def read_label(line: Line) -> Intent | None:
    """Presses the button whose label was typed. If another question is open too, it only proposes that.

    Returns None unless exactly one button has the label.
    """
    ctx = line.ctx
    latest_buttons = _list_named_buttons(line, ctx.last_question)
    if latest_buttons and ctx.last_question.no:  # the proposal for the sender's last line
        return answer_proposal(latest_buttons[0])
    if _is_older_command(line):
        return None
    questions = [find_question(Reply(card)) for card in list_questions(ctx)]
    matches = [_list_named_buttons(line, question) for question in questions]
    buttons = latest_buttons or [button for question_buttons in matches for button in question_buttons]
    if len({(button.command, button.args) for button in buttons}) != 1:
        return None
    return read_as_press(buttons[0], is_certain=all(matches) and len(matches) < 2)


def _is_older_command(line: Line) -> bool:
    """Whether the line is a command's name that a button has only got by being reworded: “cancel call”."""
    if line.attempt is None or line.attempt.args.tokens:
        return False
    typed = split_normalised(line.text)
    labels = (
        button.label for button in line.ctx.last_question.buttons if split_normalised(button.label) == typed
    )
    return any(len(line.ctx.l10n.list_wordings(label)) > 1 for label in labels)


def read_label_in_sentence(line: Line) -> Intent | None:
    """Proposes the button of an open question that the line names: “Yes, I accept. I have run a fleet”.

    If the line says more than that, the whole line becomes the text, except for a label before a colon.
    """
    ctx = line.ctx
    if line.is_question or not ctx.request.conversation.personal:
        return None
    questions = (find_question(Reply(card)) for card in list_questions(ctx))
    proposable = {name for name, command in ctx.commands.items() if not command.casts_ballot}
    buttons = {b for question in questions for b in question.buttons if b.command in proposable}
    for clause in (line.text, *_CLAUSE.findall(line.text[:MAX_PARSED_LENGTH])[:_MAX_CLAUSES]):
        matching_buttons = [button for button in buttons if _names_button(clause, button, line)]
        if len(matching_buttons) == 1:
            is_marked = clause.endswith(":") or clause == line.text
            return _add_text(
                matching_buttons[0], line.text.removeprefix(clause).strip() if is_marked else line.text, ctx
            )
    return None


def _names_button(clause: str, button: Button, line: Line) -> bool:
    """Whether the clause is the button's label.

    The label may follow “yes I” and come before its object: “I accept the nomination”.
    """
    vocabulary = line.vocabulary
    opening_words = vocabulary.words("agreeing", "ourselves") | line.ctx.list_spellings("choice", "yes")
    all_words = split_normalised(clause)
    words = tuple(dropwhile(opening_words.__contains__, all_words))
    has_object = words != all_words and len(words) > 2 and words[-2] in vocabulary.words("it")
    return (words[:-2] if has_object else words) in _list_button_names(button, line.ctx)


def _add_text(button: Button, text: str, ctx: Context) -> Intent | None:
    """Proposes the button with `text` as its last argument.

    Returns None if its command takes no text there.
    """
    if not text:
        return read_as_press(button)
    unfilled_params = ctx.commands[button.command].params[len(button.args) :]
    takes_text = [param.takes for param in unfilled_params] == [Takes.TEXT]
    return read_as_press(replace(button, args=(*button.args, text))) if takes_text else None


def _list_named_buttons(line: Line, question: Question) -> list[Button]:
    """Returns the question's buttons that the line names by their label, or by the letter of a date."""
    words = tuple(filter(None, line.plain_words))
    spellings = {words, split_normalised(line.text)}
    buttons = [
        button
        for button in question.buttons
        if not spellings.isdisjoint(_list_button_names(button, line.ctx))
    ]
    if not buttons and question.text and line.vocabulary.is_phrase("nothing", words):
        return [button for button in question.buttons if _is_no_update_button(button, line)]
    return buttons or find_lettered_dates(line.text, question.buttons, line.ctx)


def find_no_update_button(line: Line) -> Button | None:
    """Returns the button that says there is no update, if the last question asks for a text."""
    question = line.ctx.last_question
    return next((b for b in question.buttons if question.text and _is_no_update_button(b, line)), None)


def _is_no_update_button(button: Button, line: Line) -> bool:
    """Whether the button's label is one of the ways to say that there is nothing to report."""
    return line.vocabulary.is_phrase("nothing", split_normalised(button.label))


def _list_button_names(button: Button, ctx: Context) -> Iterable[tuple[str, ...]]:
    """Returns the names by which people can type a button, each split into words.

    These are its current and former labels, and for an attendance button also “remote” or “in person”.
    """
    ways = ctx.list_spellings("attendance", "".join(button.args[1:2])) if button.command == "attend" else ()
    names = (*ctx.l10n.list_wordings(button.label), *ways)
    return {split_normalised(name) for name in names} - {("no",), ("in",)}
