"""Splits a typed line into words, and finds the groups, people and numbers that they name.

All parsers share one `Line`, and refer to its words by index. `words`, `folded_words` and `plain_words` have
the same indexes. Each of `words` has its `start` and `end` in the text.

Strings such as "small" (“the”, “to”) and "asking" (“what”, “is”) name word classes, which
`bot/locales/en.toml` lists and explains. `mask_phrases` returns words with None in place of those of a class.
A *known* word is in that vocabulary. An *ordinary* word is known or is in an example sentence, and so is
neither a typo nor a name.
"""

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
"""“<@U12>” or “ana@example.org”."""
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
        self.text = text
        self.fitter = fitter
        self.ctx = fitter.ctx
        self.vocabulary = self.ctx.l10n.vocabulary
        self.words = self.vocabulary.split_line(text[:MAX_PARSED_LENGTH])
        self._typed = [word.text for word in self.words]
        self.folded_words = [*map(self._correct, self._typed)] if correct_spelling else self._typed
        """The words as they are compared: in lower case and without accents."""
        remaining_words = self.vocabulary.mask_phrases("courtesy", self.folded_words, "request")
        for span in self.own_organisation_spans:
            remaining_words[span.start : span.stop] = [None] * len(span)
        # A word that begins with “<” is a mention.
        self.plain_words = [
            word if word and (word.isalnum() or word[0] == "<") else None for word in remaining_words
        ]
        """Like `folded_words`, with None for polite words, emoji and the sender's organisation."""

    @property
    def content_words(self) -> list[str]:
        """The `plain_words` that are not None. Their indexes differ from those of `words`."""
        return [word for word in self.plain_words if word]

    def _correct(self, word: str) -> str:
        """Returns the known word that `word` is a misspelling of, or `word` itself if that is not clear."""
        if word in self._group_names.words or self.vocabulary.is_known(word):
            return word
        similar_words = self.vocabulary.typo_corrector.list_corrections(word)
        # Words of the sender's language win over those of the other languages.
        candidates = (similar_words & self.vocabulary.first_language_words) or similar_words
        if candidates or self.vocabulary.is_ordinary_word(word):
            return candidates.pop() if len(candidates) == 1 else word
        return self._group_names.correct_word(word)

    @property
    def is_addressed(self) -> bool:
        """Whether the line follows `/wg` or a mention of Plenary.

        A line that a button in a channel carries counts too. It arrives without a chat message (`written`).
        """
        request = self.ctx.request
        is_chat_message = request.written is not None or not request.awaits_answer
        is_repeated_in_channel = not (request.conversation.personal or is_chat_message)
        return request.is_addressed or is_repeated_in_channel

    @cached_property
    def looks_like_command(self) -> bool:
        """Whether the line follows `/wg`, and is short or begins as commands do: “task add Buy glue”."""
        if not (self.is_addressed and self.words):
            return False
        word_count = len(self.text.split())
        if word_count <= _MAX_SHORT_LINE_WORDS:
            # “contact for Training?” is a question.
            return word_count == 1 or not self.text.rstrip().endswith("?")
        if self.attempt and len(self.words) > 1 and self.opens_sentence(self.folded_words[1]):
            return False  # “show me the mandate of Training”
        is_opening = self.plain_words[0] is None or self.opens_sentence(self.folded_words[0])
        return self.text[:1].islower() and not (is_opening or self.is_question)

    def opens_sentence(self, word: str) -> bool:
        """Whether sentences begin with this word and commands do not: “we”, “the”, “when”."""
        return word in self.vocabulary.words("small", "it", "personal", "asking", "negating", "acknowledging")

    def has_word_class(self, *kinds: str) -> bool:
        """Whether the line has a word of one of these classes of the vocabulary."""
        return not self.vocabulary.words(*kinds).isdisjoint(self.folded_words)

    def has_phrase(self, kind: str) -> bool:
        """Like `has_word_class`, but it also finds phrases of several words, such as “good morning”."""
        return None in self.vocabulary.mask_phrases(kind, self.folded_words)

    def text_between(self, indexes: Iterable[int]) -> str:
        """Returns the typed text from the first to the last of these words, or "" if there are none."""
        sorted_indexes = sorted(indexes)
        if not sorted_indexes:
            return ""
        return self.text[self.words[sorted_indexes[0]].start : self.words[sorted_indexes[-1]].end]

    def text_before(self, index: int) -> str:
        return self.text[: self.words[index].start]

    def locate_words(self, start: int, end: int) -> range:
        """Returns the indexes of the words between two character offsets."""
        words_before_start = sum(word.end <= start for word in self.words)
        words_before_end = sum(word.start < end for word in self.words)
        return range(words_before_start, words_before_end)

    def has_separator_before(self, index: int) -> bool:
        """Whether a colon, a dash or an ellipsis comes before the word at `index`."""
        if index >= len(self.words):
            return False
        gap = self.text[self.words[index - 1].end : self.words[index].start]
        return bool(_SEPARATOR.fullmatch(gap))

    def split_off_text(self) -> tuple[int, str]:
        """Splits off the text for other people, which follows a colon, a dash, a quotation mark or “that”.

        Returns the index of its first word and the text, or `(0, "")`. “tell Training that we met” gives
        `(3, "we met")`.
        """
        for index in range(1, len(self.words)):
            # Accents count here: Spanish “que” means “that”, but “qué” means “what”.
            is_that = self.text_between([index - 1]).casefold() in self.vocabulary.words("that")
            if (
                is_that
                or self.has_separator_before(index)
                or _ENDS_WITH_OPENING_QUOTE.search(self.text_before(index))
            ):
                after_opening = self.text[self.words[index - 1].end :]
                return index, _BEFORE_TEXT.sub("", after_opening, count=1)
            if "\n" in self.text_before(index).lstrip():  # an opening has one line
                break
        return 0, ""

    @cached_property
    def before_reason(self) -> Line | None:
        """The part of the line before “because”, or None if there is no such word.

        That part alone says what the sender wants. If a command takes a reason, callers pass it the whole
        line, and not only the words after “because”.
        """
        because_indexes = (
            index
            for index, word in enumerate(self.folded_words[:-1])
            if word in self.vocabulary.words("because")
        )
        index = next(because_indexes, 0)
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
        # Some of these phrases begin with a polite word, such as “thanks for”, so both lists are tried.
        if self.begins_with_question_word or self._begins_with_asking(self.folded_words):
            return True
        is_question = self._ends_with_question_mark and not self.has_phrase("request")
        # The class "unclear" has phrases that only look like a choice or a command: “ok thanks”, “leave it to
        # us”.
        return is_question or self.has_phrase("unclear")

    @cached_property
    def is_question(self) -> bool:
        """Whether the line asks something. “Can you add us?” is a request, and does not count."""
        if self._ends_with_question_mark:
            return not self.has_phrase("request")
        return self.begins_with_question_word and not self.text.rstrip().endswith(".")

    @property
    def begins_with_question_word(self) -> bool:
        return self._begins_with_asking(self.content_words)

    @property
    def begins_with_request(self) -> bool:
        """Whether the polite words at the beginning include a phrase such as “can I” or “we want to”."""
        opening_length = next((index for index, word in enumerate(self.plain_words) if word), 0)
        return None in self.vocabulary.mask_phrases("request", self.folded_words[:opening_length])

    @property
    def _ends_with_question_mark(self) -> bool:
        return self.text.rstrip(' "”»').endswith("?")

    def _begins_with_asking(self, words: Sequence[str]) -> bool:
        """Whether the words begin with a phrase such as “what” or “am I”."""
        return bool(words) and self.vocabulary.mask_phrases("asking", words)[0] is None

    @property
    def ballot_text(self) -> str:
        """The text with spaces in place of the vote's number and the sender's organisation."""
        text = self.text
        spans = list(self.own_organisation_spans)
        if self.vote_number:
            spans.append(self.vote_number.indexes)
        for span in spans:
            before = text[: self.words[span.start].start]
            start = len(_NUMBER_SIGN.sub("", before))  # a “#” or “no.” before the span goes with it
            text = _replace_with_spaces(text, start, self.words[span.stop - 1].end)
        return text

    @cached_property
    def answer_text(self) -> str:
        """`ballot_text` without the words that only acknowledge a message, such as “ok”."""
        text = self.ballot_text
        remaining_words = self.vocabulary.mask_phrases("acknowledging", self.folded_words)
        for word, remaining_word in zip(self.words, remaining_words, strict=True):
            if not remaining_word:
                text = _replace_with_spaces(text, word.start, word.end)
        return text

    def find_named(self, names: NameIndex, words: Sequence[str] = ()) -> list[NamedValue]:
        """Returns those of `names` that the line mentions unambiguously, each with its key as the value.

        If `words` is given, it is searched instead of `folded_words`.
        """
        mentions = names.find_mentions(words or self.folded_words)
        return [NamedValue(next(iter(m.keys)), range(m.start, m.end)) for m in mentions if len(m.keys) == 1]

    def find_translated(self, context: str, keys: Iterable[str]) -> list[NamedValue]:
        """Returns the `keys` that the line mentions by one of their words in the translation catalogues."""
        return self.find_named(build_name_index({key: self.ctx.list_spellings(context, key) for key in keys}))

    def find_full_names(self, names: Iterable[str]) -> Sequence[NamedValue]:
        """Returns those of `names` that the line contains in full, without any correction of spelling."""
        distinct_names = {split_normalised(name): name for name in names}.values()
        name_index = build_name_index({name: (name,) for name in distinct_names})
        found = self.find_named(name_index, self._typed)
        return [named for named in found if len(named.indexes) == len(split_normalised(named.value))]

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
        names = [name] if name else []
        return [named.indexes for named in self.find_full_names(names)]

    @cached_property
    def organisations(self) -> Sequence[NamedValue]:
        """The organisations that the line names in full.

        Those that only stand for one person are left out.
        """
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
        places = []
        for span in spans:
            zones = find_zones(self.text_between(span), self.ctx.now, self.ctx.l10n.zones_of)
            # `find_zones` also accepts a city with any one word after it. So a span only counts if it names
            # no zone without its last word.
            if zones and not find_zones(self.text_between(span[:-1]), self.ctx.now):
                places.append(NamedValue(" ".join(zones), span))
        return places

    @cached_property
    def people(self) -> Sequence[NamedValue]:
        """The people in the line.

        These are its mentions and email addresses. Without any, it is the first name that belongs to a
        member. Such a name is only looked for after an @, or in a line with a role or a word such as “left”
        or “delegate”.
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
                name = self.text_between(range(index, end))
                people = self.ctx.tx.people.find_by_name(name)
                if any(matches_word_start(name, person.name) for person in people):
                    return [NamedValue(name, range(index, end))]
        return self._find_person_before_role()

    def _find_person_before_role(self) -> Sequence[NamedValue]:
        """Finds a name before “as ROLE”, even if it is also an ordinary word: “remove May as lead”."""
        if not self.roles:
            return ()
        as_indexes = {named.indexes.start for named in self.find_translated("keyword", ["as"])}
        name_indexes = sorted(as_index - 1 for as_index in as_indexes if as_index > 0)
        for index in name_indexes[:_NAME_SEARCH_LIMIT]:
            name = self.text_between([index])
            people = self.ctx.tx.people.find_by_name(name)
            if any(self.folded_words[index] in split_normalised(person.name) for person in people):
                return [NamedValue(name, range(index, index + 1))]
        return ()

    @cached_property
    def numbers(self) -> Sequence[NamedValue]:
        """The numbers in the line, except those of a date: “3 more days”, “3pm”, “May 3”.

        A number in words only counts after a word such as “vote”.
        """
        vocabulary = self.vocabulary
        with_digits = vocabulary.convert_number_words(self.folded_words)
        numbers = []
        for index, word in enumerate(self.plain_words):
            follows_vote = self._get_word_before(index) in vocabulary.words("vote")
            is_article = word in vocabulary.words("single")  # French « un » is also a number
            number = with_digits[index] if follows_vote and not is_article else word
            if number and number.isdecimal() and not self._is_in_date(index):
                numbers.append(NamedValue(number, range(index, index + 1)))
        return numbers

    def _get_word_before(self, index: int) -> str:
        return self.folded_words[index - 1] if index else ""

    def _is_in_date(self, index: int) -> bool:
        """Whether the number at `index` follows a month, or comes before a unit such as “days” or “pm”."""
        vocabulary = self.vocabulary
        if vocabulary.find_number("months", self._get_word_before(index)):
            return True
        next_two_words = self.folded_words[index + 1 : index + 3]
        unit = next((word for word in next_two_words if word not in vocabulary.words("more")), "")
        if len(unit) < 2:
            return False
        # The "halves" of the day are “am” and “pm”.
        return any(vocabulary.find_number(kind, unit) is not None for kind in ("units", "halves"))

    @cached_property
    def mentions_voting(self) -> bool:
        return not self.vocabulary.words("vote").isdisjoint(self.content_words)

    @cached_property
    def vote_number(self) -> NamedValue | None:
        """The number that is most likely a vote's, or None.

        In order of preference, it follows “#”, begins the line before a separator, follows a word such as
        “vote”, follows a small word, or is the only number. A rule only counts if exactly one number meets
        it.
        """
        candidates_by_rule = (
            [number for number in self.numbers if self.text_before(number.indexes.start).endswith("#")],
            [number for number in self.numbers if number.indexes.start == 0 and self.has_separator_before(1)],
            self._list_numbers_after("vote"),
            self._list_numbers_after("small"),
            self.numbers,
        )
        return next((candidates[0] for candidates in candidates_by_rule if len(candidates) == 1), None)

    def _list_numbers_after(self, kind: str) -> list[NamedValue]:
        """Returns the numbers that directly follow a word of this class."""
        words = self.vocabulary.words(kind)
        return [
            number
            for number in self.numbers
            if number.indexes.start > 0 and self.plain_words[number.indexes.start - 1] in words
        ]


def _replace_with_spaces(text: str, start: int, end: int) -> str:
    return f"{text[:start]}{' ' * (end - start)}{text[end:]}"
