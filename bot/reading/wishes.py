"""Applies keyword rules to find the command that plain words ask for, and its values.

A rule is called a *wish*. The rule `{me} add/put` for `join` has two parts, and a line must have a word of
each, in any order: “add me to Training”. A placeholder such as `{group}` needs the name of such a thing.

`bot/locales/*.toml` has the rules. Those under `[wants]` are whole requests, and those under `[tells]`
introduce a text for other people: “tell Training that …”.

`param.takes` is a parameter's type, of which `MOMENT` is a date or a duration. Strings such as "small" (the,
to), "us" (me, us), "it" (it, this), "beginning" (from) and "ending" (until) name word classes in the same
files. An `Intent` runs without confirmation only if it `is_certain`. A line `is_addressed` if it follows
`/wg` or a mention of Plenary.
"""

from collections.abc import Callable, Mapping, Sequence
from typing import NamedTuple

from bot.args import Args
from bot.commands.command import Command, Param, Takes
from bot.commands.forms import build_one_group_refusal
from bot.domain.vocabulary import KeywordPattern
from bot.reading.dates import TypedDates
from bot.reading.intents import Intent
from bot.reading.line import Line, NamedValue

_MAX_VALUE_WORDS = 8
"""The limit for a date, a range of hours or a time zone."""
_PARSED_KINDS = (Takes.MOMENT, Takes.ZONE, Takes.HOURS)
"""The types of values that are parsed from the end of the line, and not looked up by name."""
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
"""For each placeholder of the rules, a test whether the line names such a thing.

`{organisation}` only counts for a sender who has no organisation yet.
"""


class _Match(NamedTuple):
    command: Command
    keyword_indexes: set[int]


def match_wishes(
    line: Line, commands: Sequence[tuple[str, Sequence[KeywordPattern]]]
) -> dict[str, list[set[int]]]:
    """Returns the names of the commands that have a matching rule.

    Each name maps to one set per matching rule, with the indexes of the words that matched.
    """
    # A word's forms are the word itself and the wildcards that match it: “reminder” and “remind*”.
    word_forms = [line.vocabulary.list_forms(word) for word in line.folded_words]
    all_forms = frozenset[str]().union(*word_forms)
    matches: dict[str, list[set[int]]] = {}
    for name, wishes in commands:
        for wish in wishes:
            if all(all_forms & part or _fills_placeholder(line, part) for part in wish):
                indexes = {i for i, forms in enumerate(word_forms) if any(forms & part for part in wish)}
                matches.setdefault(name, []).append(indexes)
    return matches


def _fills_placeholder(line: Line, part: frozenset[str]) -> bool:
    """Whether this part of a rule has a placeholder, and the line names such a thing."""
    return any(_PLACEHOLDER_TESTS[placeholder](line) for placeholder in _PLACEHOLDER_TESTS.keys() & part)


def read_wish(line: Line) -> Intent | None:
    """Returns the command whose rule and values explain every word of the line, or None.

    The rule that matches most words is tried first. A question never changes anything.
    """
    matches = [
        _Match(line.ctx.commands[name], indexes)
        for name, index_sets in match_wishes(line, line.vocabulary.command_patterns).items()
        for indexes in index_sets
    ]
    for command, indexes in sorted(matches, key=lambda match: -len(match.keyword_indexes)):
        values, unexplained = _fill_params(line, command, indexes)
        may_not_read = command.reads and not any(map(line.ctx.is_allowed, command.actions))
        if not (may_not_read or unexplained) and _may_run(line, command, values):
            is_certain = line.is_addressed and not line.people  # “Ana is the delegate” may only be a remark
            return Intent(command.name, Args.from_names(values), is_certain)
    return None


def _may_run(line: Line, command: Command, values: Mapping[str, str]) -> bool:
    """Whether the matched command may be used for this line.

    A command that only shows something needs all its required values. A search, or a command that changes
    something, needs a line that is no question or remark.
    """
    if command.answers_questions and not command.searches:
        return all(param.name in values for param in command.required_params)
    return not line.is_question_or_remark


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
    unused = [index for index, word in enumerate(line.plain_words) if word and index not in used_indexes]
    unexplained = _take_trailing_value(line, command, values, unused)
    # For a command with a period, such as `away`, a single day is both its first and its last day.
    takes_first_day = any(param.name == "since" for param in command.params)
    day = TypedDates(line, line.folded_words, event_index=-1).values.get("day") if takes_first_day else None
    if day:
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
    vocabulary = line.vocabulary
    word = line.folded_words[index]
    without_asking = vocabulary.mask_phrases("asking", line.folded_words)  # None for “what”, “is” and so on
    is_question_word = word in vocabulary.words("it", "everything") or not without_asking[index]
    if index == 0 and any(line.ctx.is_word_for("noun verb", verb, word) for verb in ("list", "show")):
        return command.answers_questions  # “show all open votes”
    is_dated = any(param.takes is Takes.MOMENT and not param.keyword for param in command.params)
    if is_dated and word in vocabulary.words("beginning") and not line.has_word_class("ending"):
        return False  # “away from Friday” has no last day
    # Some word classes are named after a parameter: "meeting" has “meeting”, “last” and “next”.
    is_filler = word in vocabulary.words("small", "us", *(param.name for param in command.params))
    return is_filler or (is_question_word and command.answers_questions)


def _take_trailing_value(
    line: Line, command: Command, values: dict[str, str], unexplained: Sequence[int]
) -> Sequence[int]:
    """Adds a date, hours, a time zone or a search text from the end of the line to `values`.

    Returns the indexes of the words that are still unexplained.
    """
    kinds = (*_PARSED_KINDS, Takes.TEXT) if command.reads else _PARSED_KINDS
    # A parameter with a keyword is never filled here, because it changes something: the `date` of `meeting`
    # moves the meeting, but “is the meeting on Friday” only asks.
    param = next((param for param in command.params if param.takes in kinds and not param.keyword), None)
    if param is None:
        return unexplained
    earliest_start = max(len(unexplained) - _MAX_VALUE_WORDS, 0)
    for start in range(earliest_start, len(unexplained)):  # the longest value first
        first_word = line.folded_words[unexplained[start]]
        if first_word in line.vocabulary.words("small", "it") and param.takes is not Takes.MOMENT:
            continue  # only a date may begin with such a word: “in 3 days”
        text = line.text_between(unexplained[start:])
        if line.fitter.accepts(command, param, text):
            values[param.name] = text
            return unexplained[:start]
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
            if param.takes is Takes.MEETING and line.meetings:
                return line.meetings
            return line.numbers
        case Takes.PERSON, _:
            return line.people
        case _, "language":
            return line.languages
        case _, "role":
            return line.roles
        # A flag that makes somebody the alternate, who votes in place of the delegate.
        case _, "alternate":
            return line.find_translated("keyword", [param.keyword])
        case _:
            return ()


def read_introduced_text(line: Line) -> Intent | None:
    """Parses opening words and a text for other people: “tell Training that we met”.

    The text follows a colon, a dash, a quotation mark or “that”. Returns None unless a rule explains all the
    opening words.
    """
    text_start, text = line.split_off_text()
    if not text:
        return None
    opening = Line(line.text_before(text_start), line.fitter)
    filler_words = line.vocabulary.words("small", "group", "that")
    group = opening.groups[0] if opening.groups else NamedValue(value="", indexes=range(0))
    for name, index_sets in match_wishes(opening, line.vocabulary.text_command_patterns).items():
        flags = _find_flags(opening, line.ctx.commands[name])
        used_indexes = set(group.indexes).union(*index_sets, *(flag.indexes for flag in flags))
        unused = (word for i, word in enumerate(opening.plain_words) if word and i not in used_indexes)
        if filler_words.issuperset(unused):
            # `assign_text` makes the text a question with its options, or else the parameter "text".
            values = {"group": group.value, **line.fitter.assign_text(name, text)}
            values |= {flag.value: flag.value for flag in flags}
            return Intent(name, Args.from_names(values), is_certain=line.is_addressed)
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
    """Parses a new vote (`motion`) or a poll whose line names no group: “motion Adopt the list?”."""
    if not line.attempt or not line.attempt.command.takes_question or line.groups or len(line.words) < 2:
        return None
    name = line.attempt.command.name
    values = line.fitter.assign_text(name, line.text[line.words[1].start :])
    is_marked = line.is_addressed or line.has_separator_before(1) or line.attempt.args.is_quoted(0)
    return Intent(name, Args.from_names(values), is_certain=is_marked)
