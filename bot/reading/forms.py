"""Sends a doubtful line to its command's form, so that nothing is published by mistake."""

from __future__ import annotations

import re
from collections.abc import Mapping
from itertools import pairwise, takewhile

from bot.commands.command import Command, Takes
from bot.commands.proposals import OPEN_FORM_FIELD, SENTENCE_FIELD
from bot.domain.spelling import fold_text
from bot.domain.text_limits import MAX_BUTTON_ARGUMENT_LENGTH
from bot.reading.commands import has_marks
from bot.reading.intents import Intent
from bot.reading.line import Line
from bot.reading.wishes import read_text
from bot.requests import Args

FLAG = re.compile(r"(?:--|[–—])(?=[^\W\d_])")
"""Phones turn two hyphens into a long dash."""
_ANY_FLAG = re.compile(rf"(?<!\S)(?:{FLAG.pattern}|-[a-z](?!\S))")


def read_as_form(command: str, values: Mapping[str, str], typed: str) -> Intent:
    """The form with these values, and the typed line above it if a button can carry both."""
    filled = {name: value for name, value in values.items() if value}
    if (
        "options" in filled and len(typed) < MAX_BUTTON_ARGUMENT_LENGTH // 2
    ):  # the line above the form shows the rest
        filled["options"] = "\n".join(
            takewhile(lambda one: not _ANY_FLAG.match(one), filled["options"].splitlines())
        )
    has_room = len(typed) + sum(map(len, filled.values())) <= MAX_BUTTON_ARGUMENT_LENGTH
    said = {SENTENCE_FIELD: typed} if has_room else {}
    return Intent(command, Args.from_names({**filled, **said, OPEN_FORM_FIELD: "yes"}), is_certain=True)


def list_unknown_flags(command: Command, args: Args, keywords: Mapping[str, str]) -> list[int]:
    """The places of the flags that the command does not have."""
    own = {param.keyword for param in command.params}
    flags = (at for at, word in enumerate(args.tokens) if _ANY_FLAG.match(word) and not args.is_quoted(at))
    return [at for at in flags if keywords.get(fold_text(args.tokens[at])) not in own]


def read_unknown_flag(line: Line) -> Intent | None:
    """The form for a line such as “update --group procurement …”, whose flag would become text."""
    if line.ctx.request.is_edit or not _ANY_FLAG.search(line.text):
        return None
    keywords = line.fitter.registry.keywords
    opened = read_text(line)  # “tell Training: …”
    if opened and opened.is_certain:
        flags = list_unknown_flags(line.ctx.commands[opened.command], Args.from_text(line.text), keywords)
        return read_as_form(opened.command, opened.args.named, line.text) if flags else None

    attempt = line.attempt
    if attempt is None or attempt.command.answers_questions or attempt.command.is_for_ballot:
        return None
    is_command = line.is_addressed or line.text[:1].islower() or (attempt.fits and has_marks(line, attempt))
    if not (is_command and attempt.command.params):
        return None
    if not list_unknown_flags(attempt.command, attempt.args, keywords):
        return None
    values = {
        param.name: attempt.values[param.name]
        for param in attempt.given_params
        if param not in attempt.invalid_params
    }
    if any(param.name == "group" for param in attempt.invalid_params) and len(line.groups) == 1:
        values["group"] = line.groups[0].value
    return read_as_form(
        attempt.command.name, values | read_choices(attempt.command, attempt.args, line), line.text
    )


def read_choices(command: Command, args: Args, line: Line) -> dict[str, str]:
    """A flag with the name of a menu or a box sets it in the form: “--role observer”, “--secret”."""
    flagged = {FLAG.sub("", flag): word for flag, word in pairwise((*args.tokens, "")) if FLAG.match(flag)}
    choices = {}
    for param in (param for param in command.params if param.name in flagged):
        if param.takes is Takes.FLAG and param.name != "yes":
            choices[param.name] = param.keyword
        elif param.options and line.fitter.accepts(command, param, flagged[param.name]):
            choices[param.name] = flagged[param.name]
    return choices
