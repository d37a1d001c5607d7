"""Rewrites the deadline in a line that starts a vote or a poll, so that it fits the command.

“start a vote until Friday: Buy a saw?” becomes “start a vote: Buy a saw? closes Friday”. This happens before
the parsers see the line. Strings such as "deadline" (“until”, “closes”) and "lasting" (“for”) name word
classes in `bot/locales/*.toml`.
"""

from __future__ import annotations

import re
from collections.abc import Iterator

from bot.domain.dates import shorten_units
from bot.domain.instants import is_exact_time
from bot.reading.line import MAX_PARSED_LENGTH, Line
from bot.reading.wishes import match_wishes

_QUESTION_OR_OPTION_END = re.compile(r"[?”»\"]")
_VOTE_COMMANDS = ("motion", "poll")


def put_deadline_last(line: Line) -> Line:
    """Returns the line with its deadline at the end as “closes …”, or unchanged if it has none."""
    if (
        len(line.text) > MAX_PARSED_LENGTH
        or not line.has_word_class("deadline", "lasting")
        or not _starts_vote(line)
    ):
        return line
    for settings in _list_setting_spans(line):
        for date_start in settings[1:]:
            keyword_index, date_indexes = (
                _find_deadline_word(line, date_start),
                range(date_start, settings.stop),
            )
            if _is_deadline(line, keyword_index, date_indexes):
                cut_index = _find_cut_start(line, settings.start, keyword_index)
                before, rest = line.text_before(cut_index), line.text[line.words[date_indexes[-1]].end :]
                text = f"{before.rstrip(' ,(')}{rest}".rstrip(" .!)")
                return Line(f"{text} closes {line.text_between(date_indexes)}", line.fitter)
    return line


def _starts_vote(line: Line) -> bool:
    """Whether the line asks for a vote or a poll. An endorsement does not count: it has its own “until”."""
    if line.attempt and line.attempt.command.name in (*_VOTE_COMMANDS, "update"):
        return line.attempt.command.name in _VOTE_COMMANDS and "on" not in line.attempt.values
    matches = match_wishes(line, line.vocabulary.text_command_patterns)
    starts = [min(indexes) for name in _VOTE_COMMANDS for indexes in matches.get(name, ())]
    opening_end = next(
        (index for index in range(1, len(line.words)) if line.has_separator_before(index)), len(line.words)
    )
    return any(start < opening_end for start in starts)  # “tell Training: the poll is open” does not


def _list_setting_spans(line: Line) -> Iterator[range]:
    """Yields the word indexes where a deadline can be: before the colon, and after the question and
    options.
    """
    marks = [mark.start() for mark in _QUESTION_OR_OPTION_END.finditer(line.text)] or [len(line.text)]
    first, last = (sum(word.start < mark for word in line.words) for mark in (marks[0], marks[-1]))
    separator_indexes = (
        index
        for index in range(1, first)
        if line.has_separator_before(index) and not line.folded_words[index].isdecimal()
    )
    yield range(next(separator_indexes, 0))
    yield range(last, len(line.words))


def _find_cut_start(line: Line, start: int, keyword_index: int) -> int:
    """Returns the index from which the words before a deadline are cut out with it.

    In “It ends on Friday” that is `start`. In “as choice closes on Friday” the first words are a setting and
    must stay, so it is `keyword_index`.
    """
    words, filler_words = (
        line.folded_words[start:keyword_index],
        line.vocabulary.words("small", "it", "vote", "deadline"),
    )
    has_rules = any(line.fitter.registry.keywords.get(word) == "as" for word in words)
    return start if filler_words.issuperset(words) and not has_rules else keyword_index


def _find_deadline_word(line: Line, index: int) -> int:
    """Returns the index of “deadline” in “the deadline is Friday”, or else of the word before the date.

    `index` is that of the date's first word.
    """
    vocabulary, index = line.vocabulary, index - 1
    deadline_words = vocabulary.words("deadline", "lasting")
    while (
        index > 1
        and line.folded_words[index] not in deadline_words
        and line.folded_words[index] in vocabulary.words("small", "it")
    ):
        index -= 1
    return index


def _is_deadline(line: Line, keyword_index: int, date_indexes: range) -> bool:
    """Whether the words say when a vote ends: “until Friday”, “for 3 days”.

    After the question, words that follow a comma, “or” or “and” are an option instead.
    """
    vocabulary, date_text, before = (
        line.vocabulary,
        line.text_between(date_indexes),
        line.text_before(keyword_index).rstrip(),
    )
    if line.text_before(date_indexes.start).endswith(("-", "−")):
        return False  # “in -3 days”
    if line.folded_words[keyword_index] in vocabulary.words("lasting") and "?" not in before:
        return is_exact_time(shorten_units(date_text, vocabulary))
    if "?" in before and (
        before.endswith(",") or line.folded_words[keyword_index - 1] in vocabulary.words("or", "and")
    ):
        return False
    deadline_words = vocabulary.words("deadline")
    has_one_keyword = line.folded_words[keyword_index] in deadline_words and deadline_words.isdisjoint(
        line.folded_words[date_indexes.start : date_indexes.stop]
    )
    return has_one_keyword and line.fitter.is_date(date_text)
