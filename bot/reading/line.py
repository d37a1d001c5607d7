"""Splits a typed line into words, and finds the groups, people and numbers that they name.

All parsers share one `Line`, and refer to its words by index. `words`, `folded_words` and `plain_words` have
the same indexes.

Strings such as "small" (“the”, “to”) and "asking" (“what”, “is”) name word classes, which
`bot/locales/en.toml` lists and explains. `blank_phrases` replaces the words of a class with None, so
`None in …` means that the line has such a phrase.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from functools import cached_property

from bot.commands.fitting import Fitter, ParseAttempt
from bot.commands.values import index_meetings_by_name
from bot.domain.groups.groups import Role
from bot.domain.typed_words import NameIndex, build_name_index, matches_word_start, split_normalised
from bot.domain.zones import find_zones
from bot.facts.people import name_organisation
from bot.reading.group_names import collect_group_names

MAX_PARSED_LENGTH = 500
"""How many characters are split into words. A longer line ends with a text for other people."""
OPENING_QUOTES = "“«\"„'‘"
_ENDS_WITH_OPENING_QUOTE = re.compile(rf"(?:^|\s)[{OPENING_QUOTES}]\s?$")
_SEPARATOR = re.compile(r"\s*(?::(?:\s+[-•*])?|…|\.{2,}|\s[-–—]\s)\s*[¿¡]?")
"""A colon (perhaps with a bullet after it), an ellipsis, or a dash between spaces."""
_BEFORE_TEXT = re.compile(r"[ :,;.…–—\-\u00a0]*\n?")
"""The punctuation between opening words and their text. A bullet on the next line belongs to the text."""
_MENTION_OR_EMAIL = re.compile(r"<@[^<>]+>|(?<![\w.+-])[\w.+-]+@[\w-]+\.[\w.-]+")
_NUMBER_SIGN = re.compile(
    r"(?:\bn(?:r?o|[úu]m)\.|(?:(?<=\bvote )|(?<=\bfor )|(?<=\bon ))no|\bn\.?[°º]|#)\s*$", re.IGNORECASE
)
"""“no.”, “n°” or “#” before a number.

In “vote no 12”, “no” can be this abbreviation or a choice. It is removed, so that the reply asks for the
choice.
"""
_MAX_SHORT_LINE_WORDS = 3
_NAME_SEARCH_LIMIT = 4
"""Limits both the words in a person's name and the names that are looked up for one line."""


@dataclass(frozen=True, slots=True)
class NamedValue:
    """Something that a line names. `value` is in the form that commands accept, such as a group's slug."""

    value: str
    indexes: range


class Line:
    """A typed line. The names in it are looked up when they are first needed.

    `fitter` assigns words to the parameters of commands. With `correct_spelling`, misspelt words are
    corrected.
    """

    def __init__(self, text: str, fitter: Fitter, *, correct_spelling: bool = False) -> None:
        self.text, self.fitter, self.ctx = text, fitter, fitter.ctx
        self.vocabulary = self.ctx.l10n.vocabulary
        self.words = self.vocabulary.split_line(text[:MAX_PARSED_LENGTH])
        self._typed = [word.text for word in self.words]
        self.folded_words = [*map(self._correct, self._typed)] if correct_spelling else self._typed
        """The words as they are compared: in lower case and without accents."""
        remaining_words = self.vocabulary.mask_phrases("courtesy", self.folded_words, "request")
        for span in self.own_organisation_spans:
            remaining_words[span.start : span.stop] = [None] * len(span)
        self.plain_words = [
            word if word and (word.isalnum() or word[0] == "<") else None for word in remaining_words
        ]
        """Like `folded_words`, with None for polite words, emoji and the name of the sender's
        organisation.
        """

    def _correct(self, word: str) -> str:
        """Returns the known word that `word` is a misspelling of, or `word` itself if that is not clear."""
        if word in self._group_names.words or self.vocabulary.is_known(word):
            return word
        similar_words = self.vocabulary.typo_corrector.list_corrections(word)
        # Words of the sender's language win over those of the other languages.
        candidates = similar_words & self.vocabulary.first_language_words or similar_words
        if candidates or self.vocabulary.is_ordinary_word(word):
            return candidates.pop() if len(candidates) == 1 else word
        return self._group_names.correct_word(word)

    @property
    def is_addressed(self) -> bool:
        """Whether the line follows `/wg` or a mention of Plenary, or a button in a channel repeats such a
        line.
        """
        request = self.ctx.request
        is_message = request.written is not None or request.unasked
        return request.is_addressed or not (request.conversation.personal or is_message)

    @cached_property
    def looks_like_command(self) -> bool:
        """Whether the line follows `/wg`, and is short or begins as commands do: “task add Buy glue”."""
        if not (self.is_addressed and self.words):
            return False
        word_count = len(self.text.split())
        if word_count <= _MAX_SHORT_LINE_WORDS:
            return word_count == 1 or not self.text.rstrip().endswith(
                "?"
            )  # “contact for Training?” is a question
        if self.attempt and any(map(self.opens_sentence, self.folded_words[1:2])):
            return False  # “show me the mandate of Training”
        is_opening = self.plain_words[0] is None or self.opens_sentence(self.folded_words[0])
        return self.text[:1].islower() and not (is_opening or self.is_question)

    def opens_sentence(self, word: str) -> bool:
        """Whether sentences begin with this word and commands do not: “we”, “the”, “when”."""
        return word in self.vocabulary.words("small", "it", "personal", "asking", "negating", "acknowledging")

    def has_word_class(self, *kinds: str) -> bool:
        """Whether the line has a word of one of these classes of the vocabulary."""
        return not self.vocabulary.words(*kinds).isdisjoint(self.folded_words)

    def text_between(self, indexes: Iterable[int]) -> str:
        """Returns the typed text from the first to the last of these words, or "" if there are none."""
        sorted_indexes = sorted(indexes)
        return (
            self.text[self.words[sorted_indexes[0]].start : self.words[sorted_indexes[-1]].end]
            if sorted_indexes
            else ""
        )

    def text_before(self, index: int) -> str:
        return self.text[: self.words[index].start]

    def locate_words(self, start: int, end: int) -> range:
        """Returns the indexes of the words between two character offsets."""
        return range(sum(w.end <= start for w in self.words), sum(w.start < end for w in self.words))

    def has_separator_before(self, index: int) -> bool:
        """Whether a colon, a dash or an ellipsis comes before the word at `index`."""
        return index < len(self.words) and bool(
            _SEPARATOR.fullmatch(self.text_before(index)[self.words[index - 1].end :])
        )

    def split_off_text(self) -> tuple[int, str]:
        """Splits off the text for other people, which follows a colon, a dash, a quotation mark or “that”.

        Returns the index of its first word and the text, or `(0, "")`. “tell Training that we met” gives
        `(3, "we met")`.
        """
        for index in range(1, len(self.words)):
            # Accents count: “qué” asks.
            is_that = self.text_between([index - 1]).casefold() in self.vocabulary.words("that")
            if (
                is_that
                or self.has_separator_before(index)
                or _ENDS_WITH_OPENING_QUOTE.search(self.text_before(index))
            ):
                return index, _BEFORE_TEXT.sub("", self.text[self.words[index - 1].end :], count=1)
            if "\n" in self.text_before(index).lstrip():  # an opening has one line
                break
        return 0, ""

    @cached_property
    def before_reason(self) -> Line | None:
        """The part of the line before “because”, or None if there is no such word.

        That part alone says what the sender wants. The reason that is passed on is always the whole line.
        """
        reasons = (
            index
            for index, word in enumerate(self.folded_words[:-1])
            if word in self.vocabulary.words("because")
        )
        index = next(reasons, 0)
        return Line(self.text_before(index).rstrip(" ,"), self.fitter) if index else None

    @cached_property
    def attempt(self) -> ParseAttempt | None:
        """The line's words assigned to the parameters of the command that it begins with, or None."""
        return self.fitter.try_command(self.text)

    @cached_property
    def has_quotes(self) -> bool:
        return any(
            _ENDS_WITH_OPENING_QUOTE.search(self.text_before(index)) for index in range(len(self.words))
        )

    @property
    def has_non_decimal_number(self) -> bool:
        """Whether the line has a character such as “½”. That is no vote's number, but must not be ignored."""
        return any(c.isnumeric() and not c.isdecimal() for c in self.text[:MAX_PARSED_LENGTH])

    @cached_property
    def is_question_or_remark(self) -> bool:
        """Whether the line only asks or states something, or merely resembles a choice: “ok thanks for 12”.

        “Can you add us?” is a request, and does not count.
        """
        blank_phrases, plain_words = self.vocabulary.mask_phrases, [*filter(None, self.plain_words)]
        if any(None in blank_phrases("asking", words)[:1] for words in (plain_words, self.folded_words)):
            return True
        is_question = self.text.rstrip(' "”»').endswith("?") and None not in blank_phrases(
            "request", self.folded_words
        )
        return is_question or None in blank_phrases("unclear", self.folded_words)

    @cached_property
    def is_question(self) -> bool:
        """Whether the line asks something. “Can you add us?” is a request, and does not count."""
        blank_phrases = self.vocabulary.mask_phrases
        if self.text.rstrip(' "”»').endswith("?"):
            return None not in blank_phrases("request", self.folded_words)
        return None in blank_phrases("asking", [*filter(None, self.plain_words)])[
            :1
        ] and not self.text.rstrip().endswith(".")

    @property
    def ballot_text(self) -> str:
        """The text with spaces in place of the vote's number and the sender's organisation."""
        text = self.text
        for span in (
            *self.own_organisation_spans,
            *((self.vote_number.indexes,) if self.vote_number else ()),
        ):
            start = len(_NUMBER_SIGN.sub("", text[: self.words[span.start].start]))
            text = _replace_with_spaces(text, start, self.words[span.stop - 1].end)
        return text

    @cached_property
    def answer_text(self) -> str:
        """`ballot_text` without the words that only acknowledge a message, such as “ok”."""
        text, remaining_words = (
            self.ballot_text,
            self.vocabulary.mask_phrases("acknowledging", self.folded_words),
        )
        for word, remaining_word in zip(self.words, remaining_words, strict=True):
            text = text if remaining_word else _replace_with_spaces(text, word.start, word.end)
        return text

    def find_named(self, names: NameIndex, words: Sequence[str] = ()) -> list[NamedValue]:
        """Returns those of `names` that the line mentions unambiguously.

        `words` replaces the line's words.
        """
        mentions = names.find_mentions(words or self.folded_words)
        return [NamedValue(next(iter(m.keys)), range(m.start, m.end)) for m in mentions if len(m.keys) == 1]

    def find_translated(self, context: str, keys: Iterable[str]) -> list[NamedValue]:
        """Returns the `keys` that the line mentions by one of their words in the translation catalogues."""
        return self.find_named(build_name_index({key: self.ctx.list_spellings(context, key) for key in keys}))

    def find_full_names(self, names: Iterable[str]) -> Sequence[NamedValue]:
        """Returns those of `names` that the line contains in full, without any correction of spelling."""
        name_index = build_name_index(
            {name: (name,) for name in {split_normalised(name): name for name in names}.values()}
        )
        return [
            n
            for n in self.find_named(name_index, self._typed)
            if len(n.indexes) == len(split_normalised(n.value))
        ]

    @cached_property
    def _group_names(self) -> NameIndex:
        return collect_group_names(self.ctx)

    @cached_property
    def groups(self) -> Sequence[NamedValue]:
        return self.find_named(self._group_names)

    @cached_property
    def own_organisation_spans(self) -> Sequence[range]:
        """The word indexes at which the line names the sender's own organisation."""
        name = name_organisation(self.ctx.tx, self.ctx.member.organisation_id)
        return [named.indexes for named in self.find_full_names([name] if name else [])]

    @cached_property
    def organisations(self) -> Sequence[NamedValue]:
        return self.find_full_names(o.name for o in self.ctx.tx.organisations.all_listed() if not o.is_person)

    @cached_property
    def meetings(self) -> Sequence[NamedValue]:
        return self.find_full_names(index_meetings_by_name(self.ctx))

    @cached_property
    def plenary_words(self) -> set[str]:
        """The words in the names of the global meeting, in all languages."""
        return {
            word for name in self.ctx.tx.groups.plenary.entry.list_names() for word in split_normalised(name)
        }

    @cached_property
    def languages(self) -> Sequence[NamedValue]:
        return self.find_translated("language", self.ctx.tx.community.languages)

    @cached_property
    def roles(self) -> Sequence[NamedValue]:
        return self.find_translated("role", map(str, Role))

    @cached_property
    def zones(self) -> Sequence[NamedValue]:
        """The cities and countries in the line, longer names first.

        Each value has their time zones, separated by spaces.
        """
        spans = (
            range(index, index + size) for size in (3, 2, 1) for index in range(len(self.words) - size + 1)
        )
        return [
            NamedValue(" ".join(zones), span)
            for span in spans
            if (zones := find_zones(self.text_between(span), self.ctx.now, self.ctx.l10n.zones_of))
            and not find_zones(self.text_between(span[:-1]), self.ctx.now)
        ]

    @cached_property
    def people(self) -> Sequence[NamedValue]:
        """The people in the line.

        These are its mentions and email addresses. Otherwise it is one name, after an @ or in a line with a
        word such as “left” or “lead”.
        """
        if mentions := [*_MENTION_OR_EMAIL.finditer(self.text[:MAX_PARSED_LENGTH])]:
            return [NamedValue(mention.group(), self.locate_words(*mention.span())) for mention in mentions]
        starts = [index for index in range(len(self.words)) if self.text_before(index).endswith("@")]
        if not starts and (self.roles or self.has_word_class("staff")):
            starts = [
                index
                for index, word in enumerate(self.folded_words)
                if word not in self.vocabulary.known_words
            ]
        for index in starts[:_NAME_SEARCH_LIMIT]:
            for end in range(min(index + _NAME_SEARCH_LIMIT, len(self.words)), index, -1):
                people = self.ctx.tx.people.find_by_name(name := self.text_between(range(index, end)))
                if any(matches_word_start(name, person.name) for person in people):
                    return [NamedValue(name, range(index, end))]
        return self._find_person_before_role()

    def _find_person_before_role(self) -> Sequence[NamedValue]:
        """Finds a name before “as ROLE”, even if it is also an ordinary word: “remove May as lead”."""
        as_indexes = (
            {named.indexes.start for named in self.find_translated("keyword", ["as"])} if self.roles else ()
        )
        for index in sorted(as_index - 1 for as_index in as_indexes if as_index)[:_NAME_SEARCH_LIMIT]:
            people = self.ctx.tx.people.find_by_name(name := self.text_between([index]))
            if any(self.folded_words[index] in split_normalised(person.name) for person in people):
                return [NamedValue(name, range(index, index + 1))]
        return ()

    @cached_property
    def numbers(self) -> Sequence[NamedValue]:
        """The numbers in the line, except those of a date: “3 more days”, “3pm”, “May 3”.

        A number in words only counts after a word such as “vote”.
        """
        vocabulary, numbers = self.vocabulary, []
        for index, (word, digits) in enumerate(
            zip(self.plain_words, vocabulary.convert_number_words(self.folded_words), strict=True)
        ):
            previous_word = self.folded_words[index - 1] if index else ""
            next_word = next(
                (
                    later_word
                    for later_word in self.folded_words[index + 1 : index + 3]
                    if later_word not in vocabulary.words("more")
                ),
                "",
            )
            number = (
                digits
                if previous_word in vocabulary.words("vote") and word not in vocabulary.words("single")
                else word
            )
            units = (
                vocabulary.find_number(kind, next_word) for kind in ("units", "halves") if len(next_word) > 1
            )
            is_date = vocabulary.find_number("months", previous_word) or any(
                unit is not None for unit in units
            )
            if number and number.isdecimal() and not is_date:
                numbers.append(NamedValue(number, range(index, index + 1)))
        return numbers

    @cached_property
    def mentions_voting(self) -> bool:
        return not self.vocabulary.words("vote").isdisjoint(filter(None, self.plain_words))

    @cached_property
    def vote_number(self) -> NamedValue | None:
        """The number that is most likely a vote's, or None.

        In order of preference, it follows “#”, begins the line before a separator, follows a word such as
        “vote”, follows a small word, or is the only number.
        """
        previous_word = {
            n: self.plain_words[n.indexes.start - 1] if n.indexes.start else None for n in self.numbers
        }
        candidates = (
            [n for n in previous_word if self.text_before(n.indexes.start).endswith("#")],
            [
                n
                for n in previous_word
                if n.indexes.start == 0 and len(self.words) > 1 and self.has_separator_before(1)
            ],
            [n for n in previous_word if previous_word[n] in self.vocabulary.words("vote")],
            [n for n in previous_word if previous_word[n] in self.vocabulary.words("small")],
            self.numbers,
        )
        return next((matches[0] for matches in candidates if len(matches) == 1), None)


def _replace_with_spaces(text: str, start: int, end: int) -> str:
    return f"{text[:start]}{' ' * (end - start)}{text[end:]}"
