"""Checks whether typed words fit the parameters of a command, without running it.

The parser uses this to tell a command from a sentence that happens to begin with a command's name. “join
training” fits, because Training is a group. “join us on Friday” does not.

`param.takes` is a parameter's type. Three types are times: a `MOMENT` is a date, an hour or a duration, a
`PERIOD` may also have an end (“Friday 15:00-16:30”), and a `WHEN` is a date that follows a text and ends the
line. `vocabulary.words(name)` returns a named class of words, such as "small" for common little words like
“the”.
"""

import re
from collections.abc import Mapping
from dataclasses import dataclass, replace
from datetime import timedelta
from functools import cached_property, partial
from itertools import chain

from bot.args import Args, split_command
from bot.commands.command import Command, ListOptions, Param, Takes
from bot.commands.context import Context
from bot.commands.days import count_day_words, find_days
from bot.commands.parsing import NameMatchers, assign_words
from bot.commands.periods import split_period
from bot.commands.registry import Registry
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

_TIME_OF_DAY = re.compile(r"\d[:h]\d\d|\dh\b|\d ?[ap]m\b")
"""Finds “15:00”, “15h30”, “15h” or “3pm”."""
_CODE = re.compile(r"\S*[\d@/]\S*")
"""One word with a digit, “@” or “/”, such as a code, an email address or a URL."""
_MAX_INVALID_DATE_WORDS = 3
"""If a parameter expects a date and gets up to this many other words, they count as a mistyped date."""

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
        if self.command.casts_ballot:
            return []
        free = (param for param in self.given_params if _is_free_text(param, self.values[param.name]))
        return [self.values[param.name] for param in free]

    @property
    def is_only_text(self) -> bool:
        """Whether all arguments are one unquoted text, so that any sentence with this first word fits."""
        if len(self.given_params) != 1:
            return False
        (param,) = self.given_params
        return param.takes in FREE_TEXT_TYPES and not param.keyword and not self.args.is_quoted(0)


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
        invalid = tuple(param for param in given if not self.accepts(command, param, values[param.name]))
        return ParseAttempt(command, args, values, leftover_words, given, invalid)

    def assign_words(self, command: Command, args: Args) -> tuple[dict[str, str], tuple[str, ...]]:
        """Returns the text of each parameter by its name, and the words that belong to none."""
        # `self.names` does not count “everybody” as a group's name. So the names are built again for the
        # parameters that accept that word.
        audiences = (param for param in command.params if param.takes_everybody)
        return assign_words(
            command,
            args,
            self.registry.keywords,
            {**self.names, **build_name_matchers(self.ctx, audiences)},
            vocabulary=self.ctx.l10n.vocabulary,
            count_day_words=partial(count_day_words, self.ctx),
        )

    def assign_text(self, name: str, text: str) -> dict[str, str]:
        """Returns the values for the command `name`: a question with its options, or else the whole text."""
        command = self.registry.commands[name]
        if not command.takes_question:
            return {"text": text}
        question, mark, rest = text.rpartition("?")  # without a mark, `rest` is the whole text
        values = self._assign_with_default_group(command, text)
        if "question" in values and rest.strip():
            return values
        if not mark:
            return {"question": text}
        # All words up to the mark are the question: “until” in “do we stay until Friday?” is no keyword.
        settings = self._assign_with_default_group(command, rest)
        return {**settings, "question": f"{question}{mark}"}

    def _assign_with_default_group(self, command: Command, text: str) -> dict[str, str]:
        """Returns the text of each parameter by its name. The group's name may be left out."""
        args = Args.from_text(text)
        values, _ = assign_words(command, args, self.registry.keywords, self.names, has_default_group=True)
        return values

    def accepts(self, command: Command, param: Param, text: str) -> bool:
        """Whether `text` is a valid value for the parameter, for example a group or a date.

        It is not valid if other words follow the value, such as a remark after a group's name.
        """
        text = replace_links_with_titles(text)
        _, surplus_words = split_leftovers(self.ctx, command, {param.name: text}, unplaced=())
        return not surplus_words and self._matches_type(command, param, text)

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
                return self._is_number_or_name(param, text)
            case Takes.MOMENT | Takes.PERIOD | Takes.WHEN:
                return self._is_time(param, text)
            case Takes.PERSON:
                return self._is_person(text)
            case Takes.TEXT if param.is_rich_text:  # in “update training please”, “please” is no update
                return not self._is_only_courtesy(text)
            case Takes.HOURS:
                return bool(normalise_time_range(text, ctx.l10n.vocabulary))
            case Takes.ZONE:
                return self._is_zone(text)
            case _ if param.options and (command.reads or (param.takes is Takes.WORD and not param.keyword)):
                return self._is_option(param.options, text)
            case _:
                return True

    def _is_number_or_name(self, param: Param, text: str) -> bool:
        """Whether it is a number, the name of a meeting, or a word that can replace a number."""
        ctx = self.ctx
        # Some commands take “new” instead of a meeting, and `why` takes “message” instead of a vote.
        special_words = ctx.list_spellings("choice", "new") | ctx.list_spellings("choice", "message")
        if param.takes is Takes.MEETING and self.names[Takes.MEETING].count_name_words(text.split()):
            return True
        # “-3” is a number too, although no vote has it.
        number = text.strip("#.:,)").replace(".", "").removeprefix("-")
        return number.isdecimal() or fold_text(text) in special_words

    def _is_only_courtesy(self, text: str) -> bool:
        """Whether the text has words, and all of them belong to polite phrases."""
        words = split_normalised(text[:MAX_PHRASE_LENGTH])
        masked_words = self.ctx.l10n.vocabulary.mask_phrases("courtesy", words)  # None for each polite word
        return bool(masked_words) and not any(masked_words)

    def _is_zone(self, text: str) -> bool:
        """Whether it names a time zone and no date. “I'm in Paris tomorrow” does not fit."""
        if len(text) > MAX_PHRASE_LENGTH or not find_zones(text, self.ctx.now, self.ctx.l10n.zones_of):
            return False
        return not any(map(self.find_dates, text.split()))

    def _is_option(self, list_options: ListOptions, text: str) -> bool:
        """Whether it is the value or the label of an option, in any language of the community."""
        ctx = self.ctx
        translated_contexts = (replace(ctx, l10n=ctx.localizers(code)) for code in ctx.tx.community.languages)
        word = fold_text(text)
        return any(
            word == fold_text(value) or word == fold_text(label)
            for context in chain([ctx], translated_contexts)
            for value, label in list_options(context)
        )

    def _is_time(self, param: Param, words: str) -> bool:
        """Whether it is a date, or so close to one that its command can say what is wrong with it."""
        match param.takes:
            case Takes.PERIOD:
                resembles_date = bool(_TIME_OF_DAY.search(split_period(words).start))
            case Takes.WHEN:
                resembles_date = len(words.split()) <= _MAX_INVALID_DATE_WORDS
            # The remaining cases are for a `MOMENT`.
            case _ if not param.keyword and self.is_start_date(words):
                return False
            case _ if param.is_deadline and self.is_date(expand_minutes_unit(words)):
                return True
            case _:  # “back” ends an absence or a pause
                resembles_date = self.ctx.is_word_for("choice", "back", words)
        return resembles_date or self.is_date(words, moves=param.is_new_time)

    def is_start_date(self, words: str) -> bool:
        """Whether the words give a start and no end: “from Friday”."""
        tokens = split_normalised(words)
        vocabulary = self.ctx.l10n.vocabulary
        has_start = not vocabulary.words("beginning").isdisjoint(tokens)
        has_end = not vocabulary.words("ending").isdisjoint(tokens)
        return has_start and not has_end

    def _is_group(self, words: str, command: Command) -> bool:
        """Whether it is a group's full name, or one word that begins a group's name."""
        if self.names[Takes.GROUP].count_name_words(words.split()):
            return True
        match = find_group(words.split(), self.ctx.tx.groups.all())
        has_text = any(param.takes in FREE_TEXT_TYPES for param in command.params)
        is_too_common = self.ctx.l10n.vocabulary.is_too_common(fold_text(words), in_text=has_text)
        return " " not in words and not is_too_common and bool(match.group or match.candidates)

    def _is_person(self, words: str) -> bool:
        """Whether the words can be a person's name, and not the rest of a sentence.

        In “Keep vote 12 open” and “confirm my seat at the table”, the words after the command are not a name.
        """
        tokens = fold_text(words).split()
        begins_with_filler = len(tokens) > 1 and tokens[0] in self.ctx.l10n.vocabulary.words("small")
        lower_case_count = sum(word.islower() for word in words.split())
        looks_like_sentence = begins_with_filler or lower_case_count > 3
        is_sentence = looks_like_sentence and not self.ctx.tx.people.find_by_name(words)
        return not (is_sentence or any(map(str.isdecimal, tokens)))

    def is_date(self, words: str, *, moves: bool = False) -> bool:
        return is_exact_time(words) or bool(self.find_dates(words, moves=moves))

    def find_dates(self, words: str, *, moves: bool = False) -> tuple[str, ...]:
        """Returns the dates that the words can mean.

        `moves` says that they reschedule something. Only then does “a week earlier” count as a date.
        """
        ctx = self.ctx
        l10n = self.ctx.l10n
        # The real time of the thing that moves is not known here, so a date well ahead is used.
        planned = ctx.now + timedelta(days=365) if moves else None
        return find_dates(words, ctx.now, ctx.member.zone, l10n.vocabulary, l10n.zones_of, planned)
