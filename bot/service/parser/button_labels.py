"""Finds the button of an open question whose label somebody has typed, alone or in a sentence.

`ctx.last_question` describes Plenary's last private message. It `awaits_confirmation` while that message is a
proposal (a request to confirm the sender's own last line) and has not expired. Its `text` is set if it asks
for a text. Earlier notifications may still have open questions too.

Strings such as "agreeing" name word classes in `bot/locales/*.toml`.

The result is an `Intent`, which presses the button at once if it `is_certain`, and otherwise asks for
confirmation. `find_question` extracts the buttons and the awaited text from a card.
"""

import re
from collections.abc import Iterable
from dataclasses import replace
from itertools import chain, dropwhile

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

_CLAUSE = re.compile(r"[^.,:;!\n]+[.,:;!]*")
"""The words up to the next punctuation, and that punctuation: “Yes,” and “ I accept.”."""
_MAX_CLAUSES = 2
"""How many clauses at the beginning of a line are compared with button labels."""


def list_questions(ctx: Context) -> list[Card]:
    """Returns the cards of the notifications that a typed text may answer.

    If the text replies to a notification, only that one counts. Otherwise all those with an open question do.
    """
    if replied_card := find_replied_card(ctx):
        return [replied_card] if replied_card.buttons else []
    return list_open_questions(ctx.tx, ctx.member, ctx.l10n, ctx.url)


def read_label(line: Line) -> Intent | None:
    """Presses the button whose label was typed. If another question is open too, it only proposes the press.

    The buttons of the last message take precedence over those of notifications. Returns None unless exactly
    one button has the label.
    """
    ctx = line.ctx
    latest_buttons = _list_named_buttons(line, ctx.last_question)
    if latest_buttons and ctx.last_question.awaits_confirmation:
        return answer_proposal(latest_buttons[0])
    questions = [find_question(Reply(card)) for card in list_questions(ctx)]
    buttons_per_question = [_list_named_buttons(line, question) for question in questions]
    buttons = latest_buttons or list(chain.from_iterable(buttons_per_question))
    if len({(button.command, button.args) for button in buttons}) != 1:
        return None
    # An open notification that lacks the typed label also counts as another question.
    has_other_question = len(questions) > 1 or not all(buttons_per_question)
    return read_as_press(buttons[0], is_certain=not has_other_question)


def read_label_in_sentence(line: Line) -> Intent | None:
    """Proposes the button of an open question that the line names: “Yes, I accept. I have run a fleet”.

    If the line says more than the label, the whole line is passed to the button's command as its text. If a
    colon follows the label, only the words after that colon are passed.
    """
    ctx = line.ctx
    if line.is_question or not ctx.request.conversation.personal:
        return None
    questions = (find_question(Reply(card)) for card in list_questions(ctx))
    non_ballot_commands = {name for name, command in ctx.commands.items() if not command.casts_ballot}
    buttons = {b for question in questions for b in question.buttons if b.command in non_ballot_commands}
    first_clauses = _CLAUSE.findall(line.text[:MAX_PARSED_LENGTH])[:_MAX_CLAUSES]
    for clause in (line.text, *first_clauses):
        matching_buttons = [button for button in buttons if _names_button(clause, button, line)]
        if len(matching_buttons) == 1:
            drops_label = clause.endswith(":") or clause == line.text
            text = line.text.removeprefix(clause).strip() if drops_label else line.text
            return _add_text(matching_buttons[0], text, ctx)
    return None


def _names_button(clause: str, button: Button, line: Line) -> bool:
    """Whether the clause is the button's label.

    The label may follow “yes I” and come before its object: “I accept the nomination”.
    """
    vocabulary = line.vocabulary
    opening_words = vocabulary.words("agreeing", "ourselves") | line.ctx.list_spellings("choice", "yes")
    all_words = split_normalised(clause)
    words = tuple(dropwhile(lambda word: word in opening_words, all_words))
    has_opening = words != all_words
    ends_with_object = len(words) > 2 and words[-2] in vocabulary.words("it")  # “the”, “this”, and a noun
    label_words = words[:-2] if has_opening and ends_with_object else words
    return label_words in _list_button_names(button, line.ctx)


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
    """Returns the question's buttons that the line names by their label.

    If the question asks for a text, a phrase such as “no news” names the button for having no update.
    """
    # The label may be typed with or without polite words and emoji, which `content_words` leaves out.
    words = tuple(line.content_words)
    spellings = {words, split_normalised(line.text)}
    if question.awaits_confirmation and len(words) > 1 and words[-1] in line.vocabulary.words("it"):
        spellings.add(words[:-1])  # “post it” after “Post this?”
    buttons = [
        button
        for button in question.buttons
        if not spellings.isdisjoint(_list_button_names(button, line.ctx))
    ]
    if buttons:
        return buttons
    if question.awaits_text and line.vocabulary.is_phrase("nothing", words):
        return [button for button in question.buttons if _is_no_update_button(button, line)]
    return []


def find_no_update_button(line: Line) -> Button | None:
    """Returns the button that says there is no update, if the last question asks for a text."""
    question = line.ctx.last_question
    if not question.awaits_text:
        return None
    return next((button for button in question.buttons if _is_no_update_button(button, line)), None)


def _is_no_update_button(button: Button, line: Line) -> bool:
    """Whether the button's label is one of the ways to say that there is nothing to report."""
    return line.vocabulary.is_phrase("nothing", split_normalised(button.label))


def _list_button_names(button: Button, ctx: Context) -> Iterable[tuple[str, ...]]:
    """Returns the names by which people can type a button, each split into words.

    These are its label, and for an attendance button also “remote” or “in person”. A bare “no” or “in” never
    names a button.
    """
    attendance_names: Iterable[str] = ()
    if button.command == "attend":  # its arguments are the meeting and the way to attend
        attendance = button.args[1] if len(button.args) > 1 else ""
        attendance_names = ctx.list_spellings("attendance", attendance)
    names = (button.label, *attendance_names)
    return {split_normalised(name) for name in names} - {("no",), ("in",)}
