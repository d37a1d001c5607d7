"""Finds the command that plain words ask for, with the names that they give."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence

from bot.commands.command import Command, Param, Takes
from bot.commands.forms import build_one_group_refusal
from bot.domain.vocabulary import KeywordPattern
from bot.reading.dates import TypedDates
from bot.reading.intents import Intent
from bot.reading.line import Line, Named
from bot.requests import Args

_LONGEST_VALUE = 8
"""Most words in a date, in hours or in a time zone."""
_PARSED = (Takes.MOMENT, Takes.ZONE, Takes.HOURS)
_SIGNS: Mapping[str, Callable[[Line], object]] = {
    "{group}": lambda line: line.groups,
    "{vote}": lambda line: line.numbers,
    "{person}": lambda line: line.people,
    "{role}": lambda line: line.roles,
    "{me}": lambda line: line.own or line.has("us"),
    "{zone}": lambda line: line.zones,
    "{language}": lambda line: line.languages,
    "{organisation}": lambda line: line.ctx.member.organisation_id is None and line.organisations,
}
"""Whether a line has what a placeholder of the vocabulary stands for."""


def find_wished(
    line: Line, commands: Sequence[tuple[str, Sequence[KeywordPattern]]]
) -> dict[str, list[set[int]]]:
    """The commands that the line may ask for, each with the places of the words that do."""
    forms, wished = [*map(line.vocabulary.list_forms, line.texts)], dict[str, list[set[int]]]()
    present = frozenset[str]().union(*forms)
    for name, wishes in commands:
        for wish in wishes:
            if all(
                present & part or any(_SIGNS[sign](line) for sign in _SIGNS.keys() & part) for part in wish
            ):
                places = {at for at, form in enumerate(forms) if any(form & part for part in wish)}
                wished.setdefault(name, []).append(places)
    return wished


def read_wish(line: Line) -> Intent | None:
    """The command in which every word has a meaning. A question changes nothing."""
    wished = find_wished(line, line.vocabulary.command_patterns).items()
    wishes = ((line.ctx.commands[name], places) for name, several in wished for places in several)
    for command, places in sorted(wishes, key=lambda wish: -len(wish[1])):
        values, left = _fill_params(line, command, places)
        is_hidden = command.reads and not any(map(line.ctx.is_allowed, command.actions))
        if is_hidden or left:
            continue
        is_complete = all(param.name in values for param in command.required_params)
        if is_complete if command.answers_questions and not command.searches else not line.is_unclear:
            # “Ana is the delegate” may only be a remark.
            return Intent(command.name, Args.from_names(values), line.is_addressed and not line.people)
    return None


def _fill_params(line: Line, command: Command, asking: set[int]) -> tuple[dict[str, str], Sequence[int]]:
    """The values of a command, and the places of words that have no meaning for it."""
    values: dict[str, str] = {}
    taken = set(asking)
    for param in command.params:
        names = _list_named(line, param)
        different = {named.value for named in names}
        if len(different) > 1 and param.takes is Takes.GROUP and not command.reads:
            raise build_one_group_refusal(line.ctx, command, different)
        if len(different) == 1:
            values[param.name] = names[0].value
            taken |= {at for named in names for at in named.places}
    left = _find_parsed(
        line, command, values, [at for at, w in enumerate(line.plain) if w and at not in taken]
    )
    has_first_day = any(param.name == "since" for param in command.params)
    if has_first_day and (day := TypedDates(line, line.texts, -1).values.get("day")):
        values = {"since": day, "until": day}  # “I am off tomorrow” does not begin today
    return values, [at for at in left if not _is_small(line, at, command)]


def find_names(line: Line, command: Command) -> dict[str, str]:
    """What a line names for each parameter, such as a group or a meeting, if there is just one."""
    named = ((param.name, {one.value for one in _list_named(line, param)}) for param in command.params)
    return {name: values.pop() for name, values in named if len(values) == 1}


def _is_small(line: Line, at: int, command: Command) -> bool:
    """Whether a word never changes what the command means."""
    known, word = line.vocabulary, line.texts[at]
    asks = word in known.words("it") or not known.mask_phrases("asking", line.texts)[at]
    is_dated = any(param.takes is Takes.MOMENT and not param.keyword for param in command.params)
    if is_dated and word in known.words("beginning") and not line.has("ending"):
        return False  # “away from Friday” has no last day
    is_filler = word in known.words("small", "us", *(param.name for param in command.params))
    return is_filler or (asks and command.answers_questions)


def _find_parsed(line: Line, command: Command, values: dict[str, str], left: Sequence[int]) -> Sequence[int]:
    """Adds the date, hours, time zone or searched words at the end, and returns the places before them."""
    kinds = (*_PARSED, Takes.TEXT) if command.reads else _PARSED
    # Values after a keyword change something, but “is the meeting on Friday” only asks.
    param = next((param for param in command.params if param.takes in kinds and not param.keyword), None)
    for at in range(max(len(left) - _LONGEST_VALUE, 0), len(left)):
        words, first = line.between(left[at:]), line.texts[left[at]]
        is_small = first in line.vocabulary.words("small", "it")
        if (
            param
            and (param.takes is Takes.MOMENT or not is_small)
            and line.fitter.accepts(command, param, words)
        ):
            values[param.name] = words
            return left[:at]
    return left


def _list_named(line: Line, param: Param) -> Sequence[Named]:
    match param.takes, param.name:
        case Takes.GROUP, _:
            return line.groups
        case Takes.ORGANISATION, _:
            return line.organisations
        case Takes.NUMBER, "vote":
            return (line.vote,) if line.vote else ()
        case (Takes.NUMBER, _) | (_, "meeting"):
            return (line.meetings if param.takes is Takes.MEETING else ()) or line.numbers
        case Takes.PERSON, _:
            return line.people
        case _, "language":
            return line.languages
        case _, "role":
            return line.roles
        case _, "alternate":
            return line.find_spelled("keyword", [param.keyword])
        case _:
            return ()


def read_text(line: Line) -> Intent | None:
    """A command with a text for others, which follows a colon, a dash, a quotation mark or “that”."""
    at, text = line.split_text()
    if not text:
        return None
    opening, small = Line(line.before(at), line.fitter), line.vocabulary.words("small", "group", "that")
    group = opening.groups[0] if opening.groups else Named("", range(0))
    for name, several in find_wished(opening, line.vocabulary.text_command_patterns).items():
        ticked = _find_flags(opening, line.ctx.commands[name])
        taken = set(group.places).union(*several, *(flag.places for flag in ticked))
        if all(not word or at in taken or word in small for at, word in enumerate(opening.plain)):
            values = {"group": group.value, **line.fitter.assign_text(name, text)}
            values |= {flag.value: flag.value for flag in ticked}
            return Intent(name, Args.from_names(values), line.is_addressed)
    return None


def _find_flags(line: Line, command: Command) -> list[Named]:
    """The flags that a line names in any language: “secret vote”. “Vote” alone names none."""
    localizers = line.fitter.registry.localizers
    flags = {
        word: param.name
        for param in command.params
        if param.takes is Takes.FLAG
        for l10n in localizers
        for word in l10n.names("keyword", param.keyword)
    }
    return [Named(flags[found.value], found.places) for found in line.find_complete(flags)]


def read_question(line: Line) -> Intent | None:
    """A question to a group that the line does not name: “motion Adopt the list?”."""
    if not line.attempt or not line.attempt.command.takes_question or line.groups or len(line.words) < 2:
        return None
    name = line.attempt.command.name
    values = line.fitter.assign_text(name, line.text[line.words[1].start :])
    is_marked = line.is_addressed or line.is_separated(1) or line.attempt.args.is_quoted(0)
    return Intent(name, Args.from_names(values), is_marked)
