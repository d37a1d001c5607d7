"""Reads typed words as the answer to the last question, or to the message that they reply to."""

from __future__ import annotations

import re

from bot.commands.context import Context
from bot.domain.refusal import Refusal
from bot.domain.typed_words import split_texts
from bot.facts.questions import Question, press_one
from bot.reading.line import Line
from bot.requests import Args, Meant
from bot.views import Button
from bot.votes.choices import build_motion_reader

_SAYS_SOMETHING = re.compile(r"\w|[\U0001f000-\U0001ffff]")
"""A word or a picture, not only signs."""


def read_courtesy(line: Line, question: Question) -> Meant | None:
    """The answer to words that are only polite, or only acknowledge a message."""
    known, words = line.vocabulary, [*filter(None, line.plain)]
    is_noted = line.ctx.request.conversation.personal or not line.ctx.request.answers
    if words and not (is_noted and known.is_phrase("acknowledging", words)):
        return None
    if known.is_phrase("declining", line.texts) and (meant := read_answer(Line("no", line.fitter), question)):
        return meant
    greets = None in known.blank_phrases("greeting", line.texts)
    return ("thanks" if _SAYS_SOMETHING.search(line.text) and not greets else "home"), Args()


def read_answer(line: Line, question: Question) -> Meant | None:
    """The button whose label, or whose yes or no, is all that the line says."""
    ctx, words = line.ctx, tuple(filter(None, line.plain))
    if line.text.endswith("?") or len(line.words) > len(words) + 4:
        return None
    spellings = {words, split_texts(line.text)}
    if ctx.speech.vocabulary.is_phrase("nothing", words) and question.text and len(question.no) == 1:
        return press_one(question.no)
    named = [button for button in question.buttons if not spellings.isdisjoint(_list_names(button, ctx))]
    if len({(button.command, button.args) for button in named}) == 1:
        return press_one(named[:1])
    choice = "" if line.votes else build_motion_reader(ctx).read(line.answer, plain=True, mended=False).choice
    if question.vote or line.numbers or choice not in ("yes", "no"):
        return None
    if choice == "no" and not question.no and (question.yes or question.form):
        raise Refusal("All right. Nothing changed.")
    if choice == "yes" and question.form:
        return question.form.command, Args.from_form(dict(question.form.args))
    return press_one(question.yes if choice == "yes" else question.no)


def _list_names(button: Button, ctx: Context) -> set[tuple[str, ...]]:
    """Its label, and for a way to attend also “remote” or “in person”."""
    ways = ctx.list_spellings("attendance", "".join(button.args[1:2])) if button.command == "attend" else ()
    return {split_texts(name) for name in (button.label, *ways)} - {("no",), ("in",)}


def read_text_answer(typed: str, line: Line, question: Question) -> Meant | None:
    """Any statement, if the question asks for a text."""
    asked = question.text
    is_question = len(line.words) < 12 and line.text.endswith("?")
    if asked is None or is_question or len([*filter(None, line.plain)]) < 2:
        return None
    return asked.command, Args.from_form({**dict(asked.args), asked.field: typed})
