"""Finds where a line says when a vote ends."""

from __future__ import annotations

import re
from collections.abc import Iterator

from bot.domain.dates import shorten_units
from bot.domain.instants import is_exact_time
from bot.reading.line import MAX_PARSED_LENGTH, Line
from bot.reading.wishes import match_wishes

_ASKED = re.compile(r"[?”»\"]")
"""What ends a question or an option."""
_ASKING = ("motion", "poll")


def put_deadline_last(line: Line) -> Line:
    """The line with the end of a vote as in a command, if it says one: “start a vote until Friday: …”."""
    if (
        len(line.text) > MAX_PARSED_LENGTH
        or not line.has_word_class("deadline", "lasting")
        or not _starts_vote(line)
    ):
        return line
    for settings in _list_settings(line):
        for at in settings[1:]:
            ends, when = _find_deadline_word(line, at), range(at, settings.stop)
            if _is_deadline(line, ends, when):
                first = _find_sentence(line, settings.start, ends)
                before, rest = line.text_before(first), line.text[line.words[when[-1]].end :]
                text = f"{before.rstrip(' ,(')}{rest}".rstrip(" .!)")
                return Line(f"{text} closes {line.text_between(when)}", line.fitter)
    return line


def _starts_vote(line: Line) -> bool:
    """Whether it asks for a vote or a poll. An endorsement has an “until” of its own."""
    if line.attempt and line.attempt.command.name in (*_ASKING, "update"):
        return line.attempt.command.name in _ASKING and "on" not in line.attempt.values
    wished = match_wishes(line, line.vocabulary.text_command_patterns)
    starts = [min(places) for name in _ASKING for places in wished.get(name, ())]
    opening = next((at for at in range(1, len(line.words)) if line.has_separator_before(at)), len(line.words))
    return any(start < opening for start in starts)  # “tell Training: the poll is open” does not


def _list_settings(line: Line) -> Iterator[range]:
    """Where a line can say when a vote ends: before the colon, and after the question and its options."""
    marks = [mark.start() for mark in _ASKED.finditer(line.text)] or [len(line.text)]
    first, last = (sum(word.start < mark for word in line.words) for mark in (marks[0], marks[-1]))
    parted = (
        at
        for at in range(1, first)
        if line.has_separator_before(at) and not line.folded_words[at].isdecimal()
    )
    yield range(next(parted, 0))
    yield range(last, len(line.words))


def _find_sentence(line: Line, start: int, at: int) -> int:
    """Where the words before a deadline begin: “It ends on Friday”, but not “as choice closes on Friday”."""
    words, own = line.folded_words[start:at], line.vocabulary.words("small", "it", "vote", "deadline")
    has_rules = any(line.fitter.registry.keywords.get(word) == "as" for word in words)
    return start if own.issuperset(words) and not has_rules else at


def _find_deadline_word(line: Line, at: int) -> int:
    """The place of “deadline” in “the deadline is Friday”, or of the word before the date."""
    known, at = line.vocabulary, at - 1
    ends = known.words("deadline", "lasting")
    while (
        at > 1 and line.folded_words[at] not in ends and line.folded_words[at] in known.words("small", "it")
    ):
        at -= 1
    return at


def _is_deadline(line: Line, at: int, places: range) -> bool:
    """Whether words say when a vote ends: “until Friday”, “for 3 days”. After a comma they are an option."""
    known, when, before = line.vocabulary, line.text_between(places), line.text_before(at).rstrip()
    if line.text_before(places.start).endswith(("-", "−")):
        return False  # “in -3 days”
    if line.folded_words[at] in known.words("lasting") and "?" not in before:
        return is_exact_time(shorten_units(when, known))
    if "?" in before and (before.endswith(",") or line.folded_words[at - 1] in known.words("or", "and")):
        return False
    ends = known.words("deadline")
    single = line.folded_words[at] in ends and ends.isdisjoint(line.folded_words[places.start : places.stop])
    return single and line.fitter.is_date(when)
