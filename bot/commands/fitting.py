"""Checks whether typed words fit the parameters of a command, without running it.

The parser uses this to tell a command from a sentence that happens to begin with a command's name. “join
training” fits, because Training is a group. “join us on Friday” does not.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass, replace
from datetime import timedelta
from functools import cached_property, partial
from itertools import chain

from bot.commands.command import Command, Param, Takes
from bot.commands.context import Context
from bot.commands.days import count_day_words, find_days
from bot.commands.parsing import NameMatchers, assign_words
from bot.commands.periods import split_period
from bot.commands.registry import Registry
from bot.commands.rhythms import REPEAT_PARAM_NAME
from bot.commands.unused_words import split_leftovers
from bot.commands.values import build_name_matchers
from bot.domain.dates import find_dates, normalise_time_range
from bot.domain.groups.groups import find_group
from bot.domain.instants import expand_minutes_unit, is_exact_time
from bot.domain.spelling import fold_text
from bot.domain.text_limits import MAX_PHRASE_LENGTH
from bot.domain.titled_links import replace_links_with_titles
from bot.domain.typed_words import split_normalised
from bot.domain.zones import find_zones
from bot.requests import Args, split_command

_TIME_OF_DAY = re.compile(r"\d[:h]\d\d|\dh\b|\d ?[ap]m\b")
_CODE = re.compile(r"\S*[\d@/]\S*")
"""One word with a digit, “@” or “/”, such as a code, an email address or a URL."""
_MAX_INVALID_DATE_WORDS = 3
"""Up to this many words where a date belongs count as a mistyped date."""

FREE_TEXT_TYPES = (Takes.TEXT, Takes.LINES, Takes.LINE)
"""The types of parameters that accept any words."""
CHOICE_TYPES = (Takes.NUMBER, Takes.MEETING, Takes.FLAG, Takes.GROUP, Takes.PERSON, Takes.ORGANISATION)
"""The types of parameters whose value people choose instead of writing it."""
NUMERIC_PARAM_NAMES = ("update",)
"""The names of parameters that are a number, although their type accepts any word."""


@dataclass(frozen=True, slots=True)
class ParseAttempt:
    """The result of assigning typed words to the parameters of one command."""

    command: Command
    args: Args
    values: Mapping[str, str]
    """The text that each parameter got, by its name."""
    leftover_words: tuple[str, ...]
    """The words that belong to no parameter."""
    given_params: tuple[Param, ...]
    """The parameters that got a value."""
    invalid_params: tuple[Param, ...]
    """The parameters whose value does not fit, such as an unknown group."""

    @property
    def fits(self) -> bool:
        """Whether every word belongs to a parameter, and every value is valid."""
        return not (self.leftover_words or self.invalid_params)

    @property
    def takes_text(self) -> bool:
        return any(param.takes in FREE_TEXT_TYPES for param in self.command.params)

    @property
    def free_texts(self) -> list[str]:
        """The values that could be any words. A ballot has none, because its vote defines the options."""
        free = (param for param in self.given_params if _is_free_text(param, self.values[param.name]))
        return [] if self.command.casts_ballot else [self.values[param.name] for param in free]

    @property
    def is_only_text(self) -> bool:
        """Whether all arguments are one unquoted text, so that any sentence with this first word fits."""
        is_free = [param.takes in FREE_TEXT_TYPES and not param.keyword for param in self.given_params]
        return is_free == [True] and not self.args.is_quoted(0)


def _is_free_text(param: Param, text: str) -> bool:
    """Whether a value is free text, and not a choice, a duration, a code or a URL."""
    if param.takes not in FREE_TEXT_TYPES or param.options:
        return False
    is_duration = bool(param.keyword) and text[:1].isdecimal() and len(text.split()) < 3
    is_code = param.takes is Takes.LINE and bool(_CODE.fullmatch(text))
    return not (is_duration or is_code)


@dataclass(frozen=True)
class Fitter:
    """Tries typed words against commands, for one sender in one transaction."""

    ctx: Context
    registry: Registry

    @cached_property
    def names(self) -> NameMatchers:
        """The known names of groups, organisations and so on, for the parameters of all commands."""
        return build_name_matchers(self.ctx, (p for c in self.registry.commands.values() for p in c.params))

    def try_command(self, text: str) -> ParseAttempt | None:
        """Fits the text to the command whose name it begins with. Returns None if there is none."""
        command, args = self.registry.resolve(*split_command(text))
        return self.fit(self.ctx.commands[command.name], args) if command else None

    def fit(self, command: Command, args: Args) -> ParseAttempt:
        """Assigns words to the command's parameters, and notes those that do not fit."""
        values, leftover_words = self.assign_words(command, args)
        given = tuple(param for param in command.params if param.name in values)
        unfit = (param for param in given if not self.accepts(command, param, values[param.name]))
        invalid = tuple(param for param in unfit if not self._is_hour_of_rhythm(param, values))
        return ParseAttempt(command, args, values, leftover_words, given, invalid)

    def assign_words(self, command: Command, args: Args) -> tuple[dict[str, str], tuple[str, ...]]:
        """Returns the text of each parameter by its name, and the words that belong to none."""
        audiences = (param for param in command.params if param.takes_everybody)
        return assign_words(
            command,
            args,
            self.registry.keywords,
            {**self.names, **build_name_matchers(self.ctx, audiences)},
            vocabulary=self.ctx.l10n.vocabulary,
            count_day_words=partial(count_day_words, self.ctx),
        )

    def _is_hour_of_rhythm(self, param: Param, values: Mapping[str, str]) -> bool:
        """Whether the value is a time of day that takes its day from a recurrence: “every Tuesday at 10”."""
        needs_day = param.takes is Takes.PERIOD and REPEAT_PARAM_NAME in values
        return needs_day and self.is_date(f"{self.ctx.now:%F} {values[param.name]}")

    def assign_text(self, name: str, text: str) -> dict[str, str]:
        """Returns the values for the command `name`: a question with its options, or else the whole text."""
        command, keywords = self.registry.commands[name], self.registry.keywords
        if not command.takes_question:
            return {"text": text}
        question, mark, rest = text.rpartition("?")  # “until” in “do we stay until Friday?” is no keyword
        values, _ = assign_words(command, Args.from_text(text), keywords, self.names, has_default_group=True)
        if "question" in values and rest.strip():
            return values
        settings, _ = assign_words(
            command, Args.from_text(rest if mark else ""), keywords, self.names, has_default_group=True
        )
        return {**settings, "question": f"{question}{mark}" or text}

    def accepts(self, command: Command, param: Param, text: str) -> bool:
        """Whether `text` is a valid value for the parameter, for example a group or a date."""
        text = replace_links_with_titles(text)
        has_rest = split_leftovers(self.ctx, command, {param.name: text}, ())[1]
        return not has_rest and self._matches_type(command, param, text)

    def _matches_type(self, command: Command, param: Param, text: str) -> bool:
        ctx = self.ctx
        match param.takes:
            case Takes.GROUP:
                is_everybody = param.takes_everybody and ctx.is_word_for("audience", "everybody", text)
                return is_everybody or self._is_group(text, command)
            case Takes.ORGANISATION:
                return ctx.tx.organisations.find_by_name(text) is not None
            case Takes.NUMBER if param.can_name_by_day and find_days(ctx, text):
                return True
            case _ if param.takes in (Takes.NUMBER, Takes.MEETING) or param.name in NUMERIC_PARAM_NAMES:
                special_words = ctx.list_spellings("choice", "new") | ctx.list_spellings("choice", "message")
                is_named = param.takes is Takes.MEETING and self.names[param.takes].count_name_words(
                    text.split()
                )
                # “-3” is a number too, although no vote has it.
                number = text.strip("#.:,)").replace(".", "").removeprefix("-")
                return bool(is_named) or number.isdecimal() or fold_text(text) in special_words
            case Takes.MOMENT | Takes.PERIOD | Takes.WHEN:
                return self._is_time(param, text)
            case Takes.PERSON:
                return self._is_person(text)
            case Takes.TEXT if param.is_rich_text:  # “update training please” has no text
                courtesy = ctx.l10n.vocabulary.mask_phrases(
                    "courtesy", split_normalised(text[:MAX_PHRASE_LENGTH])
                )
                # The words of polite phrases have become None, so any other entry is real text.
                return any(courtesy) or not courtesy
            case Takes.HOURS:
                return bool(normalise_time_range(text, ctx.l10n.vocabulary))
            case Takes.ZONE:
                is_zone = len(text) <= MAX_PHRASE_LENGTH and bool(
                    find_zones(text, ctx.now, ctx.l10n.zones_of)
                )
                return is_zone and not any(map(self.find_dates, text.split()))  # “I'm in Paris tomorrow”
            case _ if param.options and (command.reads or (param.takes is Takes.WORD and not param.keyword)):
                # An option can be typed in any language of the community.
                contexts = (replace(ctx, l10n=ctx.localizers(code)) for code in ctx.tx.community.languages)
                options = chain.from_iterable(map(param.options, chain([ctx], contexts)))
                return fold_text(text) in map(fold_text, chain.from_iterable(options))
            case _:
                return True

    def _is_time(self, param: Param, words: str) -> bool:
        """Whether it is a date, or so close to one that its command can say what is wrong with it."""
        match param.takes:
            case Takes.PERIOD:
                is_close = bool(_TIME_OF_DAY.search(split_period(words).start))
            case Takes.WHEN:
                is_close = len(words.split()) <= _MAX_INVALID_DATE_WORDS
            case _ if not param.keyword and self.is_start_date(words):
                return False
            case _ if param.is_deadline and self.is_date(expand_minutes_unit(words)):
                return True
            case _:
                is_close = self.ctx.is_word_for("choice", "back", words)
        return is_close or self.is_date(words, moves=param.is_new_time)

    def is_start_date(self, words: str) -> bool:
        """Whether the words give a start and no end: “from Friday”."""
        texts = split_normalised(words)
        vocabulary = self.ctx.l10n.vocabulary
        return not vocabulary.words("beginning").isdisjoint(texts) and vocabulary.words("ending").isdisjoint(
            texts
        )

    def _is_group(self, words: str, command: Command) -> bool:
        """Whether it is a group's full name, or one word that begins a group's name."""
        if self.names[Takes.GROUP].count_name_words(words.split()):
            return True
        match = find_group(words.split(), self.ctx.tx.groups.all())
        has_text = any(param.takes in FREE_TEXT_TYPES for param in command.params)
        is_slight = self.ctx.l10n.vocabulary.is_too_common(fold_text(words), in_text=has_text)
        return " " not in words and not is_slight and bool(match.group or match.candidates)

    def _is_person(self, words: str) -> bool:
        """Whether it can be a person's name.

        “Keep vote 12 open” and “confirm my seat at the table” have none.
        """
        tokens = fold_text(words).split()
        small_words = self.ctx.l10n.vocabulary.words("small")
        is_prose = (len(tokens) > 1 and tokens[0] in small_words) or sum(map(str.islower, words.split())) > 3
        is_sentence = is_prose and not self.ctx.tx.people.find_by_name(words)
        return not (is_sentence or any(map(str.isdecimal, tokens)))

    def is_date(self, words: str, *, moves: bool = False) -> bool:
        return is_exact_time(words) or bool(self.find_dates(words, moves=moves))

    def find_dates(self, words: str, *, moves: bool = False) -> tuple[str, ...]:
        """Returns the dates that the words can mean. “A week earlier” counts only if it `moves` something."""
        ctx = self.ctx
        l10n = self.ctx.l10n
        # The real time of the thing that moves is not known here, so a date well ahead is used.
        planned = ctx.now + timedelta(days=365) if moves else None
        return find_dates(words, ctx.now, ctx.member.zone, l10n.vocabulary, l10n.zones_of, planned)
