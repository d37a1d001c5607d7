"""Opens a command's form for a doubtful line, so that nothing is published by mistake.

The usual doubt is an unknown flag: in “update --group training …”, `--group` would become part of the text.
"""

import re
from collections.abc import Mapping
from itertools import pairwise, takewhile

from bot.args import Args
from bot.commands.command import Command, Takes
from bot.commands.fitting import ParseAttempt
from bot.commands.proposals import OPEN_FORM_FIELD, SENTENCE_FIELD
from bot.domain.spelling import fold_text
from bot.domain.text_limits import MAX_BUTTON_ARGUMENT_LENGTH
from bot.reading.commands import is_text_delimited
from bot.reading.intents import Intent
from bot.reading.line import Line
from bot.reading.wishes import read_introduced_text

FLAG_PREFIX = re.compile(r"(?:--|[–—])(?=[^\W\d_])")
"""The `--` before a flag's name, or the long dash into which phones turn two hyphens."""
ANY_FLAG = re.compile(rf"(?<!\S)(?:{FLAG_PREFIX.pattern}|-[a-z](?!\S))")
"""The beginning of a long flag, or a short flag such as `-g`."""


def read_as_form(command: str, values: Mapping[str, str], typed: str) -> Intent:
    """Returns the intent that opens the command's form with these values.

    The typed line is shown above the form, if a button can carry both the line and the values.
    `OPEN_FORM_FIELD` makes the command open its form instead of running, so the intent needs no confirmation.
    """
    filled_values = {name: value for name, value in values.items() if value}
    # A poll's options, one per line, end at the first flag. The typed line above the form still shows the
    # words that are dropped.
    if "options" in filled_values and len(typed) < MAX_BUTTON_ARGUMENT_LENGTH // 2:
        options = filled_values["options"].splitlines()
        filled_values["options"] = "\n".join(takewhile(lambda option: not ANY_FLAG.match(option), options))
    has_room = len(typed) + sum(map(len, filled_values.values())) <= MAX_BUTTON_ARGUMENT_LENGTH
    typed_line_field = {SENTENCE_FIELD: typed} if has_room else {}
    args = Args.from_names({**filled_values, **typed_line_field, OPEN_FORM_FIELD: "yes"})
    return Intent(command, args, is_certain=True)


def list_unknown_flags(command: Command, args: Args, keywords: Mapping[str, str]) -> list[int]:
    """Returns the indexes of the flags in `args` that the command does not have.

    `keywords` maps typed words to the keywords of parameters.
    """
    command_keywords = {param.keyword for param in command.params}
    flags = (
        index for index, word in enumerate(args.tokens) if ANY_FLAG.match(word) and not args.is_quoted(index)
    )
    return [index for index in flags if keywords.get(fold_text(args.tokens[index])) not in command_keywords]


def read_unknown_flag(line: Line) -> Intent | None:
    """Opens the form for a line such as “update --group procurement …”, whose flag would become text."""
    if line.ctx.request.is_edit or not ANY_FLAG.search(line.text):
        return None
    keywords = line.fitter.registry.keywords
    text_intent = read_introduced_text(line)  # “tell Training: …”
    if text_intent and text_intent.is_certain:
        command = line.ctx.commands[text_intent.command]
        flags = list_unknown_flags(command, Args.from_text(line.text), keywords)
        return read_as_form(text_intent.command, text_intent.args.named, line.text) if flags else None

    # The line parsed as the command that it begins with. A command that only shows something or belongs to a
    # ballot is left alone.
    attempt = line.attempt
    if attempt is None or attempt.command.answers_questions or attempt.command.is_for_ballot:
        return None
    # The line follows `/wg` or a mention, begins in lower case, or sets its text apart, as with a colon.
    is_command = (
        line.is_addressed or line.text[:1].islower() or (attempt.fits and is_text_delimited(line, attempt))
    )
    if not (is_command and attempt.command.params):
        return None
    if not list_unknown_flags(attempt.command, attempt.args, keywords):
        return None
    return read_as_form(attempt.command.name, _collect_form_values(attempt, line), line.text)


def _collect_form_values(attempt: ParseAttempt, line: Line) -> dict[str, str]:
    """Returns the valid values, those of known flags, and the named group in place of an invalid one."""
    values = {
        param.name: attempt.values[param.name]
        for param in attempt.given_params
        if param not in attempt.invalid_params
    }
    if any(param.name == "group" for param in attempt.invalid_params) and len(line.groups) == 1:
        values["group"] = line.groups[0].value
    return values | read_flag_values(attempt.command, attempt.args, line)


def read_flag_values(command: Command, args: Args, line: Line) -> dict[str, str]:
    """Returns the form values from flags that name a menu or a checkbox: “--role observer”, “--secret”."""
    word_after_flag = {
        FLAG_PREFIX.sub("", flag): word
        for flag, word in pairwise((*args.tokens, ""))
        if FLAG_PREFIX.match(flag)
    }
    choices = {}
    for param in command.params:
        if param.name not in word_after_flag:
            continue
        if param.takes is Takes.FLAG and param.name != "yes":  # "yes" would skip a confirmation
            choices[param.name] = param.keyword
        elif param.options and line.fitter.accepts(command, param, word_after_flag[param.name]):
            choices[param.name] = word_after_flag[param.name]
    return choices
