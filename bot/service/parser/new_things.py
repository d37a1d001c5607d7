"""Reads the words after `NOUN new`. They always lead to a preview or a form."""

from __future__ import annotations

from dataclasses import replace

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
from bot.requests import Args, split_command
from bot.service.parser.pairs import Pair
from bot.views import Button
from bot.votes.reading.polls import read_poll
from bot.votes.reading.questions import read_motion

_IN_SENTENCE = {
    Takes.GROUP: "group",
    Takes.PERSON: "person",
    Takes.PERIOD: "date",
    Takes.WHEN: "date",
    Takes.LINK: "link",
    Takes.RHYTHM: "repeat",
}
"""What `Sentence` calls the value for each kind of parameter."""


def read_new_thing(command: Command, rest: Args, line: Line) -> Intent:
    if not rest.tokens:
        return Intent(command.name, rest)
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
    has_flags = bool(list_unknown_flags(command, rest, line.fitter.registry.keywords))
    has_choices_only = not any(param.takes in FREE_TEXT_TYPES for param in command.params)
    if (is_complete or has_choices_only) and not has_flags:
        return Intent(command.name, rest)
    return read_as_form(command.name, _pick_values(command, rest, line), line.text)


def _has_clear_date(attempt: ParseAttempt, line: Line) -> bool:
    """Any words with an hour fit a date, so that the command can refuse them. Here the form is kinder."""
    dates = (
        attempt.values[param.name]
        for param in attempt.given_params
        if param.takes in (Takes.PERIOD, Takes.WHEN)
    )
    return "repeat" in attempt.values or all(line.fitter.is_date(split_period(date).start) for date in dates)


def _pick_values(command: Command, rest: Args, line: Line) -> dict[str, str]:
    """The values of words in any order: `"Review" tomorrow 2pm`. An unquoted title gets all words."""
    places = range(len(rest.tokens))
    quoted = [rest.tokens[at] for at in places if rest.is_quoted(at)]
    unquoted = " ".join(rest.tokens[at] for at in places if not rest.is_quoted(at))
    found = Sentence(Line(unquoted, line.fitter)).values if unquoted else {}
    named = (param for param in command.params if param.takes in _IN_SENTENCE and not param.is_preposition)
    values = {param.name: found.get(_IN_SENTENCE[param.takes], "") for param in named}
    title = next(
        (param for param in command.params if param.takes in FREE_TEXT_TYPES and not param.keyword), None
    )
    if title and quoted and title.takes is not Takes.TEXT:
        values[title.name] = quoted[0]
    elif title and (title.takes is Takes.TEXT or not title.optional):
        values[title.name] = rest.source
    return values


def read_whole_update(pair: Pair, line: Line) -> Intent:
    """Previews “update new trucks have arrived” with its first word. A button takes that word as the verb."""
    if form := read_unknown_flag(line):
        return form
    _, args = split_command(line.text)
    whole = Args.from_names({"text": args.source})
    if pair.verb is Verb.NEW:
        text = Line(args.source, line.fitter)
        return Intent("update", whole, others=offer_without_opening(text, "", pair.rest.source))
    route = NOUNS["update"].get(pair.verb)
    if route is None:
        return Intent("update", whole)
    command = line.ctx.commands[route.command]
    label = format_form_title(command, line.ctx.l10n)
    return Intent("update", whole, others=(Button(label, command.name),))
