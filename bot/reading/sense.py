"""Checks whether words fit a parameter now, and where a line says when a vote ends."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import timedelta
from functools import cached_property

from bot.commands.context import Command, Context, Param, Takes
from bot.commands.leftovers import split_leftovers
from bot.commands.parsing import Longest, place_words
from bot.commands.registry import Registry
from bot.commands.values import measure_names
from bot.domain.dates import find_dates, read_hours, shorten_units
from bot.domain.groups.groups import find_group
from bot.domain.spelling import fold_text
from bot.domain.when import is_exact
from bot.domain.words import split_texts
from bot.domain.zones import zones_called
from bot.reading.line import LONGEST_READ, Line
from bot.requests import Args, split_command

Meant = tuple[str, Args]
"""The name of a command, and its arguments."""

_ONLY_SHOW = frozenset({"vote", "meeting", "my data", "note", "left"})
"""Commands that change nothing if they get only a number or a person."""

FREE = (Takes.TEXT, Takes.LINES, Takes.LINE)
"""Kinds of parameters that can have any words."""
NUMBERED = ("update", "action")
"""Parameters that are a number although they take any word."""


@dataclass(frozen=True)
class Sense:
    """Checks words for one person in one transaction."""

    ctx: Context
    registry: Registry

    @cached_property
    def names(self) -> Longest:
        """Measures the names that any command takes."""
        return measure_names(self.ctx, (p for c in self.registry.commands.values() for p in c.params))

    def only_shows(self, command: Command) -> bool:
        """Whether it changes nothing when plain words ask for it, as they give at most a name or number."""
        return command.reads or command.name in _ONLY_SHOW

    def begins_a_text(self, text: str) -> bool:
        """Whether it begins like a command with a text for others: “decide “We approve 12””."""
        verb, args = split_command(text)
        command, _ = self.registry.resolve(verb, args)
        if command is None or command.casts or verb in self.ctx.speech.vocabulary.words("vote"):
            return False
        return bool(args.tokens) and any(param.takes in FREE and not param.after for param in command.params)

    def fits(self, command: Command, args: Args) -> bool:
        """Whether every word belongs to a parameter and fits it."""
        values, left = place_words(command, args, self.registry.keywords, self.names)
        return not left and all(
            self.accepts(command, param, values[param.name])
            for param in command.params
            if param.name in values
        )

    def accepts(self, command: Command, param: Param, words: str) -> bool:
        """Whether `words` fit the parameter, for example as a group or a date."""
        has_rest = split_leftovers(self.ctx, command, {param.name: words}, ())[1]
        return not has_rest and self._is_of_kind(command, param, words)

    def _is_of_kind(self, command: Command, param: Param, words: str) -> bool:
        ctx = self.ctx
        match param.takes:
            case Takes.GROUP:
                return self._is_group(words)
            case Takes.ORGANISATION:
                return ctx.tx.organisations.find_by_name(words) is not None
            case _ if param.takes in (Takes.NUMBER, Takes.MEETING) or param.name in NUMBERED:
                others = ctx.list_spellings("choice", "new") | ctx.list_spellings("choice", "message")
                is_named = param.takes is Takes.MEETING and self.names[param.takes].measure(words.split())
                number = words.strip("#.:,)").replace(".", "").removeprefix("-")  # there is no vote -3
                return bool(is_named) or number.isdecimal() or fold_text(words) in others
            case Takes.MOMENT:
                is_first = not param.after and self.is_first_day(words)
                back = fold_text(words) in ctx.list_spellings("choice", "back")
                is_call = command.name == "call" and bool(_CLOCK.search(words))  # it sorts its own words
                return is_call or (not is_first and (back or self.is_date(words, moves=param.moves)))
            case Takes.PERSON:
                return not any(map(str.isdecimal, words.split()))  # “keep vote 12 open”
            case Takes.LINE if param.name == "name":
                return self._is_name(words, command)
            case Takes.TEXT if command.name == "update":  # “update training please” has no text
                courtesy = ctx.speech.vocabulary.blank_phrases("courtesy", split_texts(words))
                return any(courtesy) or not courtesy
            case Takes.HOURS:
                return bool(read_hours(words, ctx.speech.vocabulary))
            case Takes.ZONE:
                dated = any(map(self.find_dates, words.split()))  # “I'm in Paris tomorrow”
                return not dated and bool(zones_called(words, ctx.now, ctx.speech.zones_of))
            case _ if param.options and (command.reads or (param.takes is Takes.WORD and not param.after)):
                return fold_text(words) in {
                    fold_text(word) for option in param.options(ctx) for word in option
                }
            case _:
                return True

    def is_first_day(self, words: str) -> bool:
        """Whether it is a first day and not a last one: “from Friday”."""
        said, known = split_texts(words), self.ctx.speech.vocabulary
        return not known.words("beginning").isdisjoint(said) and known.words("ending").isdisjoint(said)

    def is_spelt_number(self, words: str) -> bool:
        """Whether it is a number without digits: “½”, “one”. The numbers of votes have digits."""
        spelt = (fold_text(words),) in self.ctx.speech.vocabulary.values.get("numbers", {})
        return spelt or (words.isnumeric() and not words.isdecimal())

    def _is_group(self, words: str) -> bool:
        """Whether it is a full name, or one word at the beginning of a name."""
        if self.names[Takes.GROUP].measure(words.split()):
            return True
        match = find_group(words.split(), self.ctx.tx.groups.all())
        short = " " not in words and fold_text(words) not in self.ctx.speech.vocabulary.words("small")
        return short and bool(match.group or match.several)

    def _is_name(self, words: str, command: Command) -> bool:
        """Whether it can be a name. “Name of the meeting” and “name Ana our delegate” have none."""
        known, said = self.ctx.speech.vocabulary, split_texts(words)
        if command.name == "name" and not known.words("staff").isdisjoint(said):
            return False
        asks = all(map(known.is_known, said)) or said[0] in known.words("introducing", "single")
        return not (asks and words[:1].islower())

    def is_date(self, words: str, *, moves: bool = False) -> bool:
        return is_exact(words) or bool(self.find_dates(words, moves=moves))

    def find_dates(self, words: str, *, moves: bool = False) -> tuple[str, ...]:
        """The dates that the words can mean. “A week earlier” is one only if it `moves` something."""
        ctx, speech = self.ctx, self.ctx.speech
        planned = ctx.now + timedelta(days=365) if moves else None
        return find_dates(words, ctx.now, ctx.member.zone, speech.vocabulary, speech.zones_of, planned)


_CLOCK = re.compile(r"\d[:h]\d\d|\dh\b|\d ?[ap]m\b")
_ASKED = re.compile(r"[?”»\"]")
"""What ends a question or an option."""
_ASKING = ("motion", "poll")


def put_deadline_last(line: Line, sense: Sense) -> Line:
    """The line with the end of a vote as in a command, if it says one: “start a vote until Friday: …”."""
    said = line.said if len(line.text) <= LONGEST_READ else ()
    if line.vocabulary.words("deadline", "lasting").isdisjoint(said) or not _starts_vote(line, sense):
        return line
    for settings in _list_settings(line):
        for at in settings[1:]:
            ends, when = _find_deadline_word(line, at), range(at, settings.stop)
            if _is_deadline(line, ends, when, sense):
                first = _find_sentence(line, settings.start, ends, sense)
                before, rest = line.text[: line.words[first].start], line.text[line.words[when[-1]].end :]
                text = f"{before.rstrip(' ,(')}{rest}".rstrip(" .!)")
                return Line(f"{text} closes {line.between(when)}", line.ctx)
    return line


def _starts_vote(line: Line, sense: Sense) -> bool:
    """Whether it asks for a vote or a poll. An endorsement has an “until” of its own."""
    command, args = sense.registry.resolve(*split_command(line.text))
    if command and command.name in (*_ASKING, "update"):
        values, _ = place_words(command, args, sense.registry.keywords, sense.names)
        return command.name in _ASKING and "on" not in values
    said = (places for name, places in line.tells if name in _ASKING)
    opening = next((at for at in range(1, len(line.words)) if line.is_separated(at)), len(line.words))
    return any(min(places) < opening for places in said)  # “tell Training: the poll is open” does not


def _list_settings(line: Line) -> Iterator[range]:
    """Where a line can say when a vote ends: before the colon, and after the question and its options."""
    marks = [found.start() for found in _ASKED.finditer(line.text)] or [len(line.text)]
    first, last = (sum(word.start < mark for word in line.words) for mark in (marks[0], marks[-1]))
    parted = (at for at in range(1, first) if line.is_separated(at) and not line.said[at].isdecimal())
    yield range(next(parted, 0))
    yield range(last, len(line.words))


def _find_sentence(line: Line, start: int, at: int, sense: Sense) -> int:
    """Where the words before a deadline begin: “It ends on Friday”, but not “as choice closes on Friday”."""
    words, own = line.said[start:at], line.vocabulary.words("small", "it", "vote", "deadline")
    has_rules = any(sense.registry.keywords.get(word) == "as" for word in words)
    return start if own.issuperset(words) and not has_rules else at


def _find_deadline_word(line: Line, at: int) -> int:
    """The place of “deadline” in “the deadline is Friday”, or of the word before the date."""
    known, at = line.vocabulary, at - 1
    ends = known.words("deadline", "lasting")
    while at > 1 and line.said[at] not in ends and line.said[at] in known.words("small", "it"):
        at -= 1
    return at


def _is_deadline(line: Line, at: int, places: range, sense: Sense) -> bool:
    """Whether words say when a vote ends: “until Friday”, “for 3 days”. After a comma they are an option."""
    known, when, before = line.vocabulary, line.between(places), line.text[: line.words[at].start].rstrip()
    if line.text[: line.words[places.start].start].endswith(("-", "−")):
        return False  # “in -3 days”
    if line.said[at] in known.words("lasting") and "?" not in before:
        return is_exact(shorten_units(when, known))
    if "?" in before and (before.endswith(",") or line.said[at - 1] in known.words("or", "and")):
        return False
    ends = known.words("deadline")
    single = line.said[at] in ends and ends.isdisjoint(line.said[places.start : places.stop])
    return single and sense.is_date(when)
