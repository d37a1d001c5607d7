"""Applies keyword rules to find the command that plain words ask for, and its values.

A rule is called a *wish*. The rule `{me} add/put` for `join` has two parts, and a line must have a word of
each, in any order: “add me to Training”. A placeholder such as `{group}` needs the name of such a thing.

`bot/locales/*.toml` has the rules. Those under `[wants]` are whole requests, and those under `[tells]`
introduce a text for other people: “tell Training that …”.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence

from bot.commands.command import Command, Param, Takes
from bot.commands.forms import build_one_group_refusal
from bot.domain.vocabulary import KeywordPattern
from bot.reading.dates import TypedDates
from bot.reading.intents import Intent
from bot.reading.line import Line, NamedValue
from bot.requests import Args

_MAX_VALUE_WORDS = 8
"""The limit for a date, a range of hours or a time zone."""
_PARSED_KINDS = (Takes.MOMENT, Takes.ZONE, Takes.HOURS)
_PLACEHOLDER_TESTS: Mapping[str, Callable[[Line], object]] = {
    "{group}": lambda line: line.groups,
    "{vote}": lambda line: line.numbers,
    "{person}": lambda line: line.people,
    "{role}": lambda line: line.roles,
    "{me}": lambda line: line.own_organisation_spans or line.has_word_class("us"),
    "{zone}": lambda line: line.zones,
    "{language}": lambda line: line.languages,
    "{organisation}": lambda line: line.ctx.member.organisation_id is None and line.organisations,
}
"""For each placeholder of the rules, a test whether the line names such a thing."""


def match_wishes(
    line: Line, commands: Sequence[tuple[str, Sequence[KeywordPattern]]]
) -> dict[str, list[set[int]]]:
    """Returns the names of the commands that have a matching rule.

    Each name maps to one set per matching rule, with the indexes of the words that matched.
    """
    forms, matches = [*map(line.vocabulary.list_forms, line.folded_words)], dict[str, list[set[int]]]()
    all_forms = frozenset[str]().union(*forms)
    for name, wishes in commands:
        for wish in wishes:
            if all(
                all_forms & part
                or any(
                    _PLACEHOLDER_TESTS[placeholder](line) for placeholder in _PLACEHOLDER_TESTS.keys() & part
                )
                for part in wish
            ):
                indexes = {index for index, form in enumerate(forms) if any(form & part for part in wish)}
                matches.setdefault(name, []).append(indexes)
    return matches


def read_wish(line: Line) -> Intent | None:
    """Returns the command whose rule and values explain every word of the line, or None.

    The rule that matches most words is tried first. A question never changes anything.
    """
    matches = match_wishes(line, line.vocabulary.command_patterns).items()
    wishes = ((line.ctx.commands[name], indexes) for name, index_sets in matches for indexes in index_sets)
    for command, indexes in sorted(wishes, key=lambda wish: -len(wish[1])):
        values, unexplained = _fill_params(line, command, indexes)
        is_hidden = command.reads and not any(map(line.ctx.is_allowed, command.actions))
        if is_hidden or unexplained:
            continue
        is_complete = all(param.name in values for param in command.required_params)
        # A command that only shows something needs all its values. Others need a line that is no question.
        if (
            is_complete
            if command.answers_questions and not command.searches
            else not line.is_question_or_remark
        ):
            # “Ana is the delegate” may only be a remark.
            return Intent(command.name, Args.from_names(values), line.is_addressed and not line.people)
    return None


def _fill_params(
    line: Line, command: Command, keyword_indexes: set[int]
) -> tuple[dict[str, str], Sequence[int]]:
    """Returns the command's values, and the indexes of the words that remain unexplained."""
    values: dict[str, str] = {}
    used_indexes = set(keyword_indexes)
    for param in command.params:
        names = _list_named(line, param)
        distinct_values = {named.value for named in names}
        if len(distinct_values) > 1 and param.takes is Takes.GROUP and not command.reads:
            raise build_one_group_refusal(line.ctx, command, distinct_values)
        if len(distinct_values) == 1:
            values[param.name] = names[0].value
            used_indexes |= {index for named in names for index in named.indexes}
    unexplained = _take_trailing_value(
        line,
        command,
        values,
        [index for index, w in enumerate(line.plain_words) if w and index not in used_indexes],
    )
    has_first_day = any(param.name == "since" for param in command.params)
    if has_first_day and (day := TypedDates(line, line.folded_words, -1).values.get("day")):
        values = {"since": day, "until": day}  # “I am off tomorrow” does not begin today
    return values, [index for index in unexplained if not _is_filler(line, index, command)]


def find_names(line: Line, command: Command) -> dict[str, str]:
    """Returns what the line names for each parameter, such as a group, if it names exactly one."""
    candidates = (
        (param.name, {mention.value for mention in _list_named(line, param)}) for param in command.params
    )
    return {name: values.pop() for name, values in candidates if len(values) == 1}


def _is_filler(line: Line, index: int, command: Command) -> bool:
    """Whether a word never changes what the command means."""
    vocabulary, word = line.vocabulary, line.folded_words[index]
    is_question_word = (
        word in vocabulary.words("it") or not vocabulary.mask_phrases("asking", line.folded_words)[index]
    )
    is_dated = any(param.takes is Takes.MOMENT and not param.keyword for param in command.params)
    if is_dated and word in vocabulary.words("beginning") and not line.has_word_class("ending"):
        return False  # “away from Friday” has no last day
    is_filler = word in vocabulary.words("small", "us", *(param.name for param in command.params))
    return is_filler or (is_question_word and command.answers_questions)


def _take_trailing_value(
    line: Line, command: Command, values: dict[str, str], unexplained: Sequence[int]
) -> Sequence[int]:
    """Adds a date, hours, a time zone or a search text from the end of the line to `values`.

    Returns the indexes of the words that are still unexplained.
    """
    kinds = (*_PARSED_KINDS, Takes.TEXT) if command.reads else _PARSED_KINDS
    # Values after a keyword change something, but “is the meeting on Friday” only asks.
    param = next((param for param in command.params if param.takes in kinds and not param.keyword), None)
    for index in range(max(len(unexplained) - _MAX_VALUE_WORDS, 0), len(unexplained)):
        text, first = line.text_between(unexplained[index:]), line.folded_words[unexplained[index]]
        is_small = first in line.vocabulary.words("small", "it")
        if (
            param
            and (param.takes is Takes.MOMENT or not is_small)
            and line.fitter.accepts(command, param, text)
        ):
            values[param.name] = text
            return unexplained[:index]
    return unexplained


def _list_named(line: Line, param: Param) -> Sequence[NamedValue]:
    """Returns the things in the line that could be the parameter's value."""
    match param.takes, param.name:
        case Takes.GROUP, _:
            return line.groups
        case Takes.ORGANISATION, _:
            return line.organisations
        case Takes.NUMBER, "vote":
            return (line.vote_number,) if line.vote_number else ()
        case (Takes.NUMBER, _) | (_, "meeting"):
            return (line.meetings if param.takes is Takes.MEETING else ()) or line.numbers
        case Takes.PERSON, _:
            return line.people
        case _, "language":
            return line.languages
        case _, "role":
            return line.roles
        case _, "alternate":
            return line.find_translated("keyword", [param.keyword])
        case _:
            return ()


def read_introduced_text(line: Line) -> Intent | None:
    """Parses opening words and a text for other people: “tell Training that we met”.

    The text follows a colon, a dash, a quotation mark or “that”. Returns None unless a rule explains all the
    opening words.
    """
    index, text = line.split_off_text()
    if not text:
        return None
    opening, filler_words = (
        Line(line.text_before(index), line.fitter),
        line.vocabulary.words("small", "group", "that"),
    )
    group = opening.groups[0] if opening.groups else NamedValue("", range(0))
    for name, index_sets in match_wishes(opening, line.vocabulary.text_command_patterns).items():
        flags = _find_flags(opening, line.ctx.commands[name])
        used_indexes = set(group.indexes).union(*index_sets, *(flag.indexes for flag in flags))
        if all(
            not word or index in used_indexes or word in filler_words
            for index, word in enumerate(opening.plain_words)
        ):
            values = {"group": group.value, **line.fitter.assign_text(name, text)}
            values |= {flag.value: flag.value for flag in flags}
            return Intent(name, Args.from_names(values), line.is_addressed)
    return None


def _find_flags(line: Line, command: Command) -> list[NamedValue]:
    """Returns the command's flags that the line names in any language, such as “secret” in “secret vote”."""
    localizers = line.fitter.registry.localizers
    flags = {
        word: param.name
        for param in command.params
        if param.takes is Takes.FLAG
        for l10n in localizers
        for word in l10n.names("keyword", param.keyword)
    }
    return [NamedValue(flags[found.value], found.indexes) for found in line.find_full_names(flags)]


def read_question_without_group(line: Line) -> Intent | None:
    """Parses a motion or a poll whose line names no group: “motion Adopt the list?”."""
    if not line.attempt or not line.attempt.command.takes_question or line.groups or len(line.words) < 2:
        return None
    name = line.attempt.command.name
    values = line.fitter.assign_text(name, line.text[line.words[1].start :])
    is_marked = line.is_addressed or line.has_separator_before(1) or line.attempt.args.is_quoted(0)
    return Intent(name, Args.from_names(values), is_marked)
