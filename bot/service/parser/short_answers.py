"""Reads typed words as the answer to a question: yes, no, the label of a button, or a text."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from dataclasses import replace
from itertools import dropwhile

from bot.commands.command import Takes
from bot.commands.context import Context
from bot.domain.typed_words import split_texts
from bot.facts.questions import NEVER_MIND, Question, find_question
from bot.prompts.kinds import list_open_questions
from bot.reading.intents import Intent, Understood, answer_proposal, read_as_press
from bot.reading.line import LONGEST_READ, Line
from bot.requests import Args, Reply
from bot.service.parser.conversations import offer_awaited_reply, read_awaited_reply
from bot.service.parser.last_questions import find_replied_card
from bot.views import Actions, Button, Card, Element, Strong, Style, Text
from bot.votes.cards.proposals import propose_ballot, remind_to_press
from bot.votes.choices import build_motion_reader
from bot.votes.reading.ballots import find_asked_vote, list_lone_choices, read_asked_ballot
from bot.votes.reading.replies import find_lettered_dates

_SAYS_SOMETHING = re.compile(r"\w|[\U0001f000-\U0001ffff]")
"""A word or a picture, not only signs."""
_CLAUSE = re.compile(r"[^.,:;!\n]+[.,:;!]*")
_MOST_CLAUSES = 2
_LONGEST_THANKS = 3
_LONGEST_LABEL = 8
_LONGEST_QUESTION = 12
"""In words. A longer text that ends with a question mark may still be news."""


def read_courtesy(line: Line) -> Understood | None:
    """The answer to words that are only polite, or only acknowledge a message. “ok” accepts a proposal."""
    known = line.vocabulary
    ctx = line.ctx
    words = [*filter(None, line.plain)]
    is_noted = ctx.request.conversation.personal or not ctx.request.answers
    is_polite = None in line.plain[:1] and _are_addressees(line, words)
    if words and not (is_polite or (is_noted and known.is_phrase("acknowledging", words))):
        return None
    if known.is_phrase("declining", line.texts) and ctx.last_question.no:
        return answer_proposal(ctx.last_question.no)
    agrees = known.is_phrase("agreeing", words) and not line.text.endswith("?")
    if agrees and (ctx.last_question.proposed or ctx.last_question.no):
        return _read_yes_or_no(line, "yes")
    if not words and ctx.last_question.takes_yes and (word := _find_yes_or_no(line)):  # a thumb
        return _read_yes_or_no(line, word)
    greets = None in known.blank_phrases("greeting", line.texts)
    if greets or not _SAYS_SOMETHING.search(line.text):
        return Intent("home", Args())
    return Intent("thanks", Args(), others=offer_awaited_reply(line.text, ctx))


def _are_addressees(line: Line, words: Sequence[str]) -> bool:
    """Whether the words after a greeting only say whom it is for: “good morning all”."""
    known = line.vocabulary
    greets = None in known.blank_phrases("greeting", line.texts)
    return greets and known.words("everything").issuperset(words)


def read_thanks(line: Line) -> Intent | None:
    """A few words that begin with thanks, name nothing and ask for nothing: “thanks, that helps”."""
    begins = "".join(line.texts[:1])
    thanks = any(
        len(begins) > 4 and word.startswith(begins) for word in line.ctx.list_spellings("verb", "thanks")
    )
    asks = "?" in line.text or None in line.vocabulary.blank_phrases("request", line.texts)
    is_short = sum(map(bool, line.plain)) <= _LONGEST_THANKS and not (
        line.groups or line.numbers or line.votes
    )
    return Intent("thanks", Args()) if thanks and is_short and not asks else None


def read_short_answer(line: Line) -> Understood | None:
    """What the line means if it is only the label of a button, a yes, a no or a choice in a vote."""
    ctx = line.ctx
    words = tuple(filter(None, line.plain))
    if line.text.endswith("?") or len(line.words) > len(words) + 4 or len(words) > _LONGEST_LABEL:
        return None
    if not ctx.request.conversation.personal:
        return None
    word = _find_yes_or_no(line)
    if word and ctx.last_question.no and not ctx.last_question.vote:
        return _read_yes_or_no(line, word)
    if word == "no" and (nothing := _find_no_news(line)):
        return read_as_press(nothing)
    if word:
        is_only_question = not (ctx.last_question.proposed or ctx.last_question.vote)
        reply = read_awaited_reply(line.text, ctx) if is_only_question else None
        return reply or _ask_which_question(line)
    return _read_label(line) or read_asked_ballot(line)


def _find_yes_or_no(line: Line) -> str:
    if line.votes or line.numbers:
        return ""
    if line.vocabulary.is_phrase("agreeing", [*filter(None, line.plain)]):
        return "yes"
    choice = build_motion_reader(line.ctx).read(line.answer, plain=True, mended=False).choice
    return choice if choice in ("yes", "no") else ""


def _read_yes_or_no(line: Line, word: str) -> Understood | None:
    """The answer to the proposal that the writer's own last line has got."""
    ctx = line.ctx
    question = ctx.last_question
    if word == "no" and question.no:
        return answer_proposal(question.no)
    if question.takes_yes and question.proposed:
        return answer_proposal(question.proposed)
    if question.no and (vote := find_asked_vote(ctx)):
        return remind_to_press(ctx, vote)
    if question.no and question.proposed:
        erasing = replace(question.proposed, style=Style.DANGER)
        return Reply(ctx.l10n.card(ctx.l10n.words("Press the button to confirm"), erasing), is_question=True)
    if question.no:
        return Reply(ctx.l10n.card(ctx.l10n.words("Submit the form to confirm")), refused=True)
    return _ask_which_question(line)


def _ask_which_question(line: Line) -> Understood | None:
    """Shows the questions that a yes or a no may answer. It answers none of them."""
    ctx = line.ctx
    question = ctx.last_question
    asked_ballot = read_asked_ballot(line)
    if asked_ballot and not question.proposed:
        return asked_ballot
    ballots = [] if find_replied_card(ctx) else list_lone_choices(line)
    others = [card for card in _list_questions(ctx) if not find_question(Reply(card)).vote]
    answers = [question.proposed] if question.proposed else _list_answers(question)
    if answers and not any(answers[0].args == button.args for card in others for button in card.buttons):
        others.insert(0, ctx.l10n.card(ctx.l10n.words("Most recent question"), *answers))
    if not others:
        return remind_to_press(ctx, vote) if question.no and (vote := find_asked_vote(ctx)) else None
    votes = [propose_ballot(ctx, vote, choice).view for vote, choice in ballots]
    cards = [*others[:1], *(card for card in votes[:1] if isinstance(card, Card)), *others[1:2]]
    is_clear = len(cards) == 1 and not answers
    return Reply(cards[0] if is_clear else _join_questions(ctx, cards), refused=True)


def _list_answers(question: Question) -> list[Button]:
    """The buttons of which one says no, such as the ways to attend a meeting."""
    commands = {button.command for button in question.buttons if button.args[-1:] == ("no",)}
    return [button for button in question.buttons if button.command in commands]


def _join_questions(ctx: Context, cards: Sequence[Card]) -> Card:
    body: list[Element] = []
    for card in cards:
        buttons = tuple(button for button in card.buttons if button.command != NEVER_MIND.command)
        texts = [part for part in card.body if isinstance(part, Text)][:1]
        body += [ctx.l10n.paragraph(Strong(card.title)), *texts, Actions(buttons)]
    return ctx.l10n.card(ctx.l10n.words("Which question are you answering?"), *body)


def _list_questions(ctx: Context) -> list[Card]:
    """The question that the words reply to, or all that Plenary has sent and that are still open."""
    if replied := find_replied_card(ctx):
        return [replied] if replied.buttons else []
    return list_open_questions(ctx.tx, ctx.member, ctx.l10n, ctx.url)


def _read_label(line: Line) -> Intent | None:
    """The button with this label. It is pressed only if no other question is open; otherwise it proposes."""
    ctx = line.ctx
    latest = _find_labelled(line, ctx.last_question)
    if latest and ctx.last_question.no:  # the proposal for their own last line
        return answer_proposal(latest[0])
    if _is_older_command(line):
        return None
    questions = [find_question(Reply(card)) for card in _list_questions(ctx)]
    matches = [_find_labelled(line, question) for question in questions]
    buttons = latest or [button for some in matches for button in some]
    if len({(button.command, button.args) for button in buttons}) != 1:
        return None
    return read_as_press(buttons[0], is_certain=all(matches) and len(matches) < 2)


def _is_older_command(line: Line) -> bool:
    """Whether the line named a command before a button was reworded to the same words: “cancel call”."""
    if line.attempt is None or line.attempt.args.tokens:
        return False
    typed = split_texts(line.text)
    labels = (button.label for button in line.ctx.last_question.buttons if split_texts(button.label) == typed)
    return any(len(line.ctx.l10n.list_wordings(label)) > 1 for label in labels)


def read_spoken_label(line: Line) -> Intent | None:
    """Proposes the button of an open question that the line names: “Yes, I accept. I have run a fleet”.

    If the line says more than that, the whole line becomes the text, except for a label before a colon.
    """
    ctx = line.ctx
    if line.is_question or not ctx.request.conversation.personal:
        return None
    questions = (find_question(Reply(card)) for card in _list_questions(ctx))
    proposable = {name for name, command in ctx.commands.items() if not command.casts_ballot}
    buttons = {b for question in questions for b in question.buttons if b.command in proposable}
    for clause in (line.text, *_CLAUSE.findall(line.text[:LONGEST_READ])[:_MOST_CLAUSES]):
        named = [button for button in buttons if _names_button(clause, button, line)]
        if len(named) == 1:
            is_marked = clause.endswith(":") or clause == line.text
            return _add_text(
                named[0], line.text.removeprefix(clause).strip() if is_marked else line.text, ctx
            )
    return None


def _names_button(clause: str, button: Button, line: Line) -> bool:
    """Whether it is the label, perhaps after “yes I” and before its object: “I accept the nomination”."""
    known = line.vocabulary
    opening = known.words("agreeing", "ourselves") | line.ctx.list_spellings("choice", "yes")
    every = split_texts(clause)
    words = tuple(dropwhile(opening.__contains__, every))
    has_object = words != every and len(words) > 2 and words[-2] in known.words("it")
    return (words[:-2] if has_object else words) in _list_names(button, line.ctx)


def _add_text(button: Button, text: str, ctx: Context) -> Intent | None:
    """None if its command has no place for the text."""
    if not text:
        return read_as_press(button)
    unfilled = ctx.commands[button.command].params[len(button.args) :]
    has_place = [param.takes for param in unfilled] == [Takes.TEXT]
    return read_as_press(replace(button, args=(*button.args, text))) if has_place else None


def _find_labelled(line: Line, question: Question) -> list[Button]:
    words = tuple(filter(None, line.plain))
    spellings = {words, split_texts(line.text)}
    named = [button for button in question.buttons if not spellings.isdisjoint(_list_names(button, line.ctx))]
    if not named and question.text and line.vocabulary.is_phrase("nothing", words):
        return [button for button in question.buttons if _says_nothing(button, line)]
    return named or find_lettered_dates(line.text, question.buttons, line.ctx)


def _find_no_news(line: Line) -> Button | None:
    """The button *No news*, if the last question asks for news."""
    question = line.ctx.last_question
    return next((b for b in question.buttons if question.text and _says_nothing(b, line)), None)


def _says_nothing(button: Button, line: Line) -> bool:
    """Whether its label is one of the ways to say that there is no news."""
    return line.vocabulary.is_phrase("nothing", split_texts(button.label))


def _list_names(button: Button, ctx: Context) -> Iterable[tuple[str, ...]]:
    """Its label in every wording, and for a way to attend also “remote” or “in person”."""
    ways = ctx.list_spellings("attendance", "".join(button.args[1:2])) if button.command == "attend" else ()
    names = (*ctx.l10n.list_wordings(button.label), *ways)
    return {split_texts(name) for name in names} - {("no",), ("in",)}


def read_text_answer(typed: str, line: Line) -> Intent | None:
    """Any statement, if the last question asks for a text."""
    asked = line.ctx.last_question.text
    if asked is None or (len(line.words) < _LONGEST_QUESTION and line.text.endswith("?")):
        return None
    if len(line.words) < _LONGEST_LABEL and _find_yes_or_no(line):
        return None
    return Intent(asked.command, Args.from_names({**dict(asked.args), asked.field: typed}))
