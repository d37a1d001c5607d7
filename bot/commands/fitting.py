"""Checks whether typed words fit the parameters of a command."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass, replace
from datetime import timedelta
from functools import cached_property, partial
from itertools import chain

from bot.commands.command import Command, Param, Takes
from bot.commands.context import Context
from bot.commands.days import find_days, measure_day
from bot.commands.parsing import NameLengths, place_words
from bot.commands.periods import split_period
from bot.commands.registry import Registry
from bot.commands.rhythms import REPEAT
from bot.commands.unused_words import split_leftovers
from bot.commands.values import measure_names
from bot.domain.dates import find_dates, read_hours
from bot.domain.groups.groups import find_group
from bot.domain.instants import is_exact, spell_minutes
from bot.domain.spelling import fold_text
from bot.domain.text_limits import LONGEST_PHRASE
from bot.domain.titled_links import keep_titles
from bot.domain.typed_words import split_texts
from bot.domain.zones import find_zones
from bot.requests import Args, split_command

_CLOCK = re.compile(r"\d[:h]\d\d|\dh\b|\d ?[ap]m\b")
_CODE = re.compile(r"\S*[\d@/]\S*")
_LONGEST_WRONG_DATE = 3

FREE = (Takes.TEXT, Takes.LINES, Takes.LINE)
"""Kinds of parameters that can have any words."""
CHOSEN = (Takes.NUMBER, Takes.MEETING, Takes.FLAG, Takes.GROUP, Takes.PERSON, Takes.ORGANISATION)
"""Kinds of parameters that people choose and do not write."""
NUMBERED = ("update",)
"""Parameters that are a number although they take any word."""


@dataclass(frozen=True, slots=True)
class Attempt:
    """Words that begin with a command, assigned to its parameters."""

    command: Command
    args: Args
    values: Mapping[str, str]
    left: tuple[str, ...]
    """the words that belong to no parameter"""
    given: tuple[Param, ...]
    wrong: tuple[Param, ...]
    """the parameters whose words do not fit"""

    @property
    def fits(self) -> bool:
        return not (self.left or self.wrong)

    @property
    def takes_text(self) -> bool:
        return any(param.takes in FREE for param in self.command.params)

    @property
    def free_texts(self) -> list[str]:
        """The values that could be any words. A ballot has none, because its vote has the options."""
        free = (param for param in self.given if _is_free(param, self.values[param.name]))
        return [] if self.command.casts else [self.values[param.name] for param in free]

    @property
    def is_only_text(self) -> bool:
        """Whether all words are one text, so that any sentence with this first word fits."""
        is_free = [param.takes in FREE and not param.after for param in self.given]
        return is_free == [True] and not self.args.is_quoted(0)


def _is_free(param: Param, words: str) -> bool:
    """Whether it is a text, and no choice, length, code or address."""
    if param.takes not in FREE or param.options:
        return False
    is_length = bool(param.after) and words[:1].isdecimal() and len(words.split()) < 3
    is_code = param.takes is Takes.LINE and bool(_CODE.fullmatch(words))
    return not (is_length or is_code)


@dataclass(frozen=True)
class Fitter:
    """Checks words for one person in one transaction."""

    ctx: Context
    registry: Registry

    @cached_property
    def names(self) -> NameLengths:
        """Measures the names that any command takes."""
        return measure_names(self.ctx, (p for c in self.registry.commands.values() for p in c.params))

    def try_command(self, text: str) -> Attempt | None:
        """None if the text begins with no command."""
        command, args = self.registry.resolve(*split_command(text))
        return self.fit(self.ctx.commands[command.name], args) if command else None

    def fit(self, command: Command, args: Args) -> Attempt:
        """Assigns words to the command's parameters, and notes those that do not fit."""
        values, left = self.place(command, args)
        given = tuple(param for param in command.params if param.name in values)
        unfit = (param for param in given if not self.accepts(command, param, values[param.name]))
        wrong = tuple(param for param in unfit if not self._is_hour_of_rhythm(param, values))
        return Attempt(command, args, values, left, given, wrong)

    def place(self, command: Command, args: Args) -> tuple[dict[str, str], tuple[str, ...]]:
        """The words of each parameter, and those that belong to none."""
        audiences = (param for param in command.params if param.takes_everybody)
        return place_words(
            command,
            args,
            self.registry.keywords,
            {**self.names, **measure_names(self.ctx, audiences)},
            vocabulary=self.ctx.l10n.vocabulary,
            measure_day=partial(measure_day, self.ctx),
        )

    def _is_hour_of_rhythm(self, param: Param, values: Mapping[str, str]) -> bool:
        """Whether the words are an hour that takes its day from a rhythm: “every Tuesday at 10”."""
        needs_day = param.takes is Takes.PERIOD and REPEAT in values
        return needs_day and self.is_date(f"{self.ctx.now:%F} {values[param.name]}")

    def place_text(self, name: str, text: str) -> dict[str, str]:
        """A command's values in a text: a question with its options, or the text itself."""
        command, keywords = self.registry.commands[name], self.registry.keywords
        if not command.takes_question:
            return {"text": text}
        question, mark, rest = text.rpartition("?")  # “until” in “do we stay until Friday?” is no keyword
        values, _ = place_words(command, Args.from_text(text), keywords, self.names, here=True)
        if "question" in values and rest.strip():
            return values
        settings, _ = place_words(
            command, Args.from_text(rest if mark else ""), keywords, self.names, here=True
        )
        return {**settings, "question": f"{question}{mark}" or text}

    def accepts(self, command: Command, param: Param, words: str) -> bool:
        """Whether `words` fit the parameter, for example as a group or a date."""
        words = keep_titles(words)
        has_rest = split_leftovers(self.ctx, command, {param.name: words}, ())[1]
        return not has_rest and self._is_of_kind(command, param, words)

    def _is_of_kind(self, command: Command, param: Param, words: str) -> bool:
        ctx = self.ctx
        match param.takes:
            case Takes.GROUP:
                is_everybody = param.takes_everybody and ctx.means("audience", "everybody", words)
                return is_everybody or self._is_group(words, command)
            case Takes.ORGANISATION:
                return ctx.tx.organisations.find_by_name(words) is not None
            case Takes.NUMBER if param.dated and find_days(ctx, words):
                return True
            case _ if param.takes in (Takes.NUMBER, Takes.MEETING) or param.name in NUMBERED:
                others = ctx.list_spellings("choice", "new") | ctx.list_spellings("choice", "message")
                is_named = param.takes is Takes.MEETING and self.names[param.takes].measure(words.split())
                number = words.strip("#.:,)").replace(".", "").removeprefix("-")  # there is no vote -3
                return bool(is_named) or number.isdecimal() or fold_text(words) in others
            case Takes.MOMENT | Takes.PERIOD | Takes.WHEN:
                return self._is_time(param, words)
            case Takes.PERSON:
                return self._is_person(words)
            case Takes.TEXT if param.shaped:  # “update training please” has no text
                courtesy = ctx.l10n.vocabulary.blank_phrases("courtesy", split_texts(words[:LONGEST_PHRASE]))
                return any(courtesy) or not courtesy
            case Takes.HOURS:
                return bool(read_hours(words, ctx.l10n.vocabulary))
            case Takes.ZONE:
                is_zone = len(words) <= LONGEST_PHRASE and bool(find_zones(words, ctx.now, ctx.l10n.zones_of))
                return is_zone and not any(map(self.find_dates, words.split()))  # “I'm in Paris tomorrow”
            case _ if param.options and (command.reads or (param.takes is Takes.WORD and not param.after)):
                # An option can be typed in any language of the community.
                readers = (replace(ctx, l10n=ctx.localizers(code)) for code in ctx.tx.community.languages)
                options = chain.from_iterable(map(param.options, chain([ctx], readers)))
                return fold_text(words) in map(fold_text, chain.from_iterable(options))
            case _:
                return True

    def _is_time(self, param: Param, words: str) -> bool:
        """Whether it is a date, or so close to one that its command can say what is wrong with it."""
        match param.takes:
            case Takes.PERIOD:
                is_close = bool(_CLOCK.search(split_period(words).start))
            case Takes.WHEN:
                is_close = len(words.split()) <= _LONGEST_WRONG_DATE
            case _ if not param.after and self.is_first_day(words):
                return False
            case _ if param.is_deadline and self.is_date(spell_minutes(words)):
                return True
            case _:
                is_close = self.ctx.means("choice", "back", words)
        return is_close or self.is_date(words, moves=param.moves)

    def is_first_day(self, words: str) -> bool:
        """Whether it is a first day and not a last one: “from Friday”."""
        texts = split_texts(words)
        known = self.ctx.l10n.vocabulary
        return not known.words("beginning").isdisjoint(texts) and known.words("ending").isdisjoint(texts)

    def _is_group(self, words: str, command: Command) -> bool:
        """Whether it is a full name, or one word at the beginning of a name."""
        if self.names[Takes.GROUP].measure(words.split()):
            return True
        match = find_group(words.split(), self.ctx.tx.groups.all())
        has_text = any(param.takes in FREE for param in command.params)
        is_slight = self.ctx.l10n.vocabulary.is_slight(fold_text(words), in_text=has_text)
        return " " not in words and not is_slight and bool(match.group or match.several)

    def _is_person(self, words: str) -> bool:
        """Whether it can name somebody. “Keep vote 12 open” and “confirm my seat at the table” do not."""
        tokens = fold_text(words).split()
        small = self.ctx.l10n.vocabulary.words("small")
        is_prose = (len(tokens) > 1 and tokens[0] in small) or sum(map(str.islower, words.split())) > 3
        is_sentence = is_prose and not self.ctx.tx.people.find_by_name(words)
        return not (is_sentence or any(map(str.isdecimal, tokens)))

    def is_date(self, words: str, *, moves: bool = False) -> bool:
        return is_exact(words) or bool(self.find_dates(words, moves=moves))

    def find_dates(self, words: str, *, moves: bool = False) -> tuple[str, ...]:
        """The dates that the words can mean. “A week earlier” is one only if it `moves` something."""
        ctx = self.ctx
        l10n = self.ctx.l10n
        planned = ctx.now + timedelta(days=365) if moves else None
        return find_dates(words, ctx.now, ctx.member.zone, l10n.vocabulary, l10n.zones_of, planned)
