"""Parses the words after `NOUN new`, as in “meeting new …”. They always lead to a preview or a form.

An `Intent` is a command with its arguments. Unless it `is_certain`, the sender must confirm it.

In this file, `rest` is the words after the noun and the verb, and `attempt` is those words assigned to the
command's parameters. `param.takes` is a parameter's type: `PERIOD` and `WHEN` are dates, `RHYTHM` is how
something repeats, and `TEXT` is a long text. A `Sentence` finds groups, people, dates and links among words
in any order.
"""

from collections.abc import Sequence
from dataclasses import replace

from bot.args import Args, split_command
from bot.commands.command import Command, Takes
from bot.commands.fitting import FREE_TEXT_TYPES, ParseAttempt
from bot.commands.forms import format_form_title
from bot.commands.periods import split_period
from bot.home.grammar import NOUNS, Verb
from bot.home.reading.guesses import offer_without_opening
from bot.home.reading.sentence import Sentence
from bot.reading.forms import list_unknown_flags, read_as_form, read_unknown_flag
from bot.reading.intents import Intent
from bot.reading.line import Line
from bot.service.parser.pairs import Pair
from bot.views import Button
from bot.votes.reading.polls import read_poll
from bot.votes.reading.questions import read_motion

_SENTENCE_KEY_BY_KIND = {
    Takes.GROUP: "group",
    Takes.PERSON: "person",
    Takes.PERIOD: "date",
    Takes.WHEN: "date",
    Takes.LINK: "link",
    Takes.RHYTHM: "repeat",
}
"""The key in `Sentence.values` that has the value for each kind of parameter."""


def read_new_thing(command: Command, rest: Args, line: Line) -> Intent:
    """Proposes the command if the words fit it. Otherwise opens its form with the values that are found."""
    if not rest.tokens:
        return Intent(command.name, rest)
    # `motion` starts a vote.
    if command.name == "motion":
        return read_motion(rest, line)
    if command.name == "poll" and (poll := read_poll(rest, line)):
        return replace(poll, is_certain=False)

    attempt = line.fitter.fit(command, rest)
    is_complete = (
        attempt.fits
        and set(command.required_params) <= set(attempt.given_params)
        and _has_clear_date(attempt, line)
    )
    has_unknown_flags = bool(list_unknown_flags(command, rest, line.fitter.registry.keywords))
    has_no_free_text = not any(param.takes in FREE_TEXT_TYPES for param in command.params)
    if (is_complete or has_no_free_text) and not has_unknown_flags:
        return Intent(command.name, rest)
    return read_as_form(command.name, _pick_values(command, rest, line), line.text)


def _has_clear_date(attempt: ParseAttempt, line: Line) -> bool:
    """Whether the command's dates can really be parsed, or it has a `repeat` value.

    Any words with an hour fit a date parameter, so that the command can refuse them. Here the form is more
    helpful than that refusal.
    """
    dates = (
        attempt.values[param.name]
        for param in attempt.given_params
        if param.takes in (Takes.PERIOD, Takes.WHEN)
    )
    return "repeat" in attempt.values or all(line.fitter.is_date(split_period(date).start) for date in dates)


def _pick_values(command: Command, rest: Args, line: Line) -> dict[str, str]:
    """Extracts the command's values from words in any order: `"Review" tomorrow 2pm`."""
    indexes = range(len(rest.tokens))
    quoted = [rest.tokens[index] for index in indexes if rest.is_quoted(index)]
    unquoted = " ".join(rest.tokens[index] for index in indexes if not rest.is_quoted(index))
    sentence_values = Sentence(Line(unquoted, line.fitter)).values if unquoted else {}
    values = {}
    for param in command.params:
        # A keyword that `is_preposition` may be an ordinary word of the title: “Future of training”.
        if param.takes in _SENTENCE_KEY_BY_KIND and not param.is_preposition:
            values[param.name] = sentence_values.get(_SENTENCE_KEY_BY_KIND[param.takes], "")
    return values | _pick_title(command, rest, quoted)


def _pick_title(command: Command, rest: Args, quoted: Sequence[str]) -> dict[str, str]:
    """Returns the value of the command's first free text, by its name.

    A long text gets all the words. A title gets the first quoted passage, or all the words if it is required.
    """
    text_params = (param for param in command.params if param.takes in FREE_TEXT_TYPES and not param.keyword)
    param = next(text_params, None)
    if param is None:
        return {}
    if param.takes is Takes.TEXT:
        return {param.name: rest.source}
    if quoted:
        return {param.name: quoted[0]}
    return {} if param.optional else {param.name: rest.source}


def read_whole_update(pair: Pair, line: Line) -> Intent:
    """Previews “update new trucks have arrived” as the update “new trucks have arrived”.

    The second word could also be a verb, which is how `pair` has parsed it. For “new”, a button offers to
    post the text without that word. For a verb such as “edit”, a button offers that verb's command.
    """
    if form := read_unknown_flag(line):
        return form
    _, args = split_command(line.text)
    whole_text_args = Args.from_names({"text": args.source})
    if pair.verb is Verb.NEW:
        whole_text = Line(args.source, line.fitter)
        shorten_buttons = offer_without_opening(whole_text, group="", text=pair.rest.source)
        return Intent("update", whole_text_args, alternatives=shorten_buttons)
    # A route names the command for a noun and a verb.
    route = NOUNS["update"].get(pair.verb)
    if route is None:
        return Intent("update", whole_text_args)
    command = line.ctx.commands[route.command]
    label = format_form_title(command, line.ctx.l10n)
    return Intent("update", whole_text_args, alternatives=(Button(label, command.name),))
