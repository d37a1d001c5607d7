"""Reads a ballot that is typed as an ordinary sentence: “we vote yes”, “Lima, then Oslo”.

`BallotReader.read` is strict, and finds a choice only if it can account for every word. `guess` is more
lenient. Both give the choice in its stored form, which consists of option keys: "yes", "a=c" (both are
approved) or "b>a" (a ranking).

The `Vocabulary` supplies classes of words from `bot/locales/en.toml` and its translations. The main ones here
are "small" and "it" (filler words), "courtesy" (“please”), "choosing" (words around a choice, as in “put us
down as a yes”) and "doubts" (“not”, “if”, “maybe”). Its list "places" has the ordinals “first” to “last”.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from itertools import pairwise

from bot.domain.counting.motion import ABSTAIN
from bot.domain.profiles import BallotForm
from bot.domain.text_limits import MAX_OPTIONS_LENGTH
from bot.domain.typed_words import NameMatch, build_name_index, split_normalised
from bot.domain.vocabulary import Vocabulary

_ORDER_SYMBOLS = re.compile(r"<(?![@#!])|=(?!>)|/|(?<!<)>")
"""The symbols <, =, / and >, except at the start of a mention (“<@”) and the = of an arrow (“=>”)."""
_CLAUSE_SEPARATOR = re.compile(r"[,;:.!(]|\s[-–—]\s")
_MIN_STEM_LENGTH = 5
_FILLER_CLASSES = ("small", "it", "us", "choosing", "courtesy")


@dataclass(frozen=True, slots=True)
class ParsedChoice:
    """What a typed ballot says."""

    choice: str
    """The choice in its stored form. Empty if the text is not clear."""
    mentioned_keys: tuple[str, ...] = ()
    """The keys of the options that the text mentions, even if the choice is not clear."""
    is_ambiguous: bool = False
    """Whether one word can mean several options, which are then the `mentioned_keys`."""


class BallotReader:
    """Reads typed ballots for one vote."""

    def __init__(
        self,
        form: BallotForm,
        option_names: Mapping[str, Iterable[str]],
        vocabulary: Vocabulary,
        synonyms: Mapping[str, Iterable[str]],
        question: Iterable[str] = (),
    ) -> None:
        """Prepares the sets of words for this vote.

        `option_names` has the names of each option by its key. `synonyms` has the words for the standard
        answers (yes, no and abstain). `question` is the vote's question in each language; a ballot may repeat
        its words.
        """
        self._form, self._vocabulary = form, vocabulary
        normalised_names = {
            key: [" ".join(vocabulary.convert_number_words(split_normalised(name))) for name in names]
            for key, names in option_names.items()
        }
        self._names = build_name_index(normalised_names, synonyms=synonyms)
        self._options = [key for key in option_names if key not in synonyms]
        """The keys that can also be chosen by position.

        Standard answers cannot: “next” is neither yes nor no.
        """
        self._ordinals = vocabulary.values.get("places", {})
        question_words = {word for text in question for word in split_normalised(text)} - vocabulary.words(
            "doubts"
        )
        question_words -= {word for ordinal in self._ordinals for word in ordinal}
        self._ignored_words = vocabulary.words(*_FILLER_CLASSES, "and") | question_words
        self._ignored_in_plain_answer = vocabulary.words("choosing", "courtesy", "ourselves") | (
            question_words - vocabulary.words("small")
        )
        self._stems = tuple(word for word in question_words if len(word) >= _MIN_STEM_LENGTH)
        """Long words of the question.

        They also match as prefixes: “adopting”, if the question says “adopt”.
        """
        synonym_phrases = (split_normalised(name) for names in synonyms.values() for name in names)
        one_word_synonyms = {name[0] for name in synonym_phrases if len(name) == 1}
        self._ambiguous_conjunctions = vocabulary.words("and", "doubts") & one_word_synonyms
        """Words that mean yes in one language, and “and”, “or” or “if” in another."""
        self._doubt_words = vocabulary.words("doubts")
        self._ambiguous_conditions = self._doubt_words & one_word_synonyms
        self._words_after_yes = vocabulary.words("answered")
        """Words after which a Spanish “si” without its accent is a yes, and not a condition: “si a la 1”."""
        self._vote_words = vocabulary.words("vote")
        self._weak_words = vocabulary.words("small", "it", "choosing")
        """Words that are too common to name an option if anything else does."""
        self._standard_answers = frozenset(synonyms)
        self._nouns = vocabulary.words("choosing") - vocabulary.words("small")

    def read(
        self,
        line: str,
        *,
        is_whole_answer: bool = True,
        must_be_plain: bool = False,
        correct_typos: bool = True,
    ) -> ParsedChoice:
        """Reads the choice in `line`, if it is clear.

        - `is_whole_answer`: the line is all that follows the vote's number. Otherwise filler words never name
          an option.
        - `must_be_plain`: nothing names the vote, so only a plain answer is clear: “we vote yes”, but not
          “yes it is”.
        - `correct_typos`: use it only if the sender is certainly voting, because “contra” is close to
          “control”.
        """
        if len(line) > MAX_OPTIONS_LENGTH:
            return ParsedChoice("")
        words = self._vocabulary.split_line(line)
        texts = [
            self._correct_typo(word.text, is_whole_answer=is_whole_answer) if correct_typos else word.text
            for word in words
        ]
        texts_with_digits = self._vocabulary.convert_number_words(texts)
        mentions = self._find_mentions(
            texts_with_digits, [line[word.start : word.end].casefold() for word in words]
        )
        if conflicting_keys := self._find_conflicting_keys(mentions, texts_with_digits):
            return ParsedChoice("", conflicting_keys, is_ambiguous=True)
        strong_mentions = [
            m for m in mentions if m.end - m.start > 1 or texts_with_digits[m.start] not in self._weak_words
        ]
        if strong_mentions or not is_whole_answer:
            mentions = strong_mentions
        keys = tuple(dict.fromkeys(key for m in mentions if len(m.keys) == 1 for key in m.keys))
        if not keys:
            return ParsedChoice(self._read_all_options(texts) or self._read_letters(texts, is_whole_answer))
        # An "unclear" phrase only looks like a choice: “ok thanks for 12”.
        if None in self._vocabulary.mask_phrases("unclear", texts) or self._qualifies_noun(
            mentions, texts_with_digits
        ):
            return ParsedChoice("", keys)
        unexplained = self._vocabulary.mask_phrases("courtesy", texts, "request")
        for mention in mentions:
            unexplained[mention.start : mention.end] = [None] * (mention.end - mention.start)
        if self._form is BallotForm.ORDER and _has_other_order(line, len(keys)):
            return ParsedChoice("", keys)
        return ParsedChoice(
            self._format_choice(
                keys,
                self._list_unexplained_words(
                    unexplained, self._ignored_in_plain_answer if must_be_plain else self._ignored_words
                ),
            ),
            keys,
        )

    def guess(self, line: str) -> str:
        """Guesses the choice in “no, it is too dear” or “the second option”.

        Returns "" if no clause has a choice, or if the clauses disagree.
        """
        clauses = [line] if self._form is not BallotForm.ONE else _CLAUSE_SEPARATOR.split(line)
        choices = {self._guess_clause(split_normalised(clause)) for clause in clauses} - {""}
        return choices.pop() if len(choices) == 1 else ""

    def _guess_clause(self, words: Sequence[str]) -> str:
        """Guesses the choice in one clause, or returns "". A reason after “because” is ignored."""
        vocabulary = self._vocabulary
        reason_starts = (index for index, word in enumerate(words) if word in vocabulary.words("because"))
        corrected_words = (self._names.correct_word(word) if len(word) > 7 else word for word in words)
        clause = vocabulary.convert_number_words(corrected_words)[: next(reason_starts, len(words))]
        all_mentions = self._find_mentions(clause, clause)
        mentions = [m for m in all_mentions if m.end - m.start > 1 or clause[m.start] not in self._weak_words]
        keys = tuple(dict.fromkeys(key for m in mentions if len(m.keys) == 1 for key in m.keys))
        # The clause begins with “all”, or its second and last word is the number of options. Any options that
        # it names are the exceptions.
        is_all = not vocabulary.words("everything").isdisjoint(clause[:1]) or clause[1:] == [
            str(len(self._options))
        ]
        if self._form is BallotForm.ANY and is_all:
            return "=".join(key for key in sorted(self._options) if key not in keys)
        mention_indexes = {index for m in mentions for index in range(m.start, m.end)}
        other_words = [word for index, word in enumerate(clause) if index not in mention_indexes]
        if not (self._doubt_words - vocabulary.words("but")).isdisjoint(other_words):
            return ""
        if len(keys) == 2 and self._form is BallotForm.ONE and clause[mentions[-1].start - 1] == "to":
            return keys[1]  # “from no to yes”
        if not keys and self._form is BallotForm.ONE:
            return self._guess_by_position(clause)
        words_after_no = [
            clause[m.end] for m in mentions if m.end < len(clause) and clause[m.end - 1] in ("no", "non")
        ]
        if not vocabulary.words("before a vote", "courtesy").issuperset(words_after_no):  # “no objection”
            return ""
        return self._format_choice(keys, []) if keys else ""

    def _guess_by_position(self, clause: Sequence[str]) -> str:
        """Returns the option that is named by position or letter (“the 3rd one”, “option b”), or ""."""
        filler_words = self._vocabulary.words("small", "courtesy", "choosing") - {*self._options}
        words = [word for word in clause if word not in filler_words or word == "option"]
        if "option" not in words and "opcion" not in words and len(words) > 2:
            return ""
        positions = (
            self._ordinals.get((word,), int(word) if word.isdecimal() else 0)
            for word in words
            if word not in self._vocabulary.words("order")
        )
        keys = [
            *(self._options[position - 1] for position in positions if 0 < position <= len(self._options)),
            *(w for w in words[1:] if w in self._options),
        ]
        return keys[0] if keys else ""

    def _qualifies_noun(self, mentions: Iterable[NameMatch], words: Sequence[str]) -> bool:
        """Whether a yes or a no belongs to the noun after it, and so is not an answer: “no vote on 12”."""
        answer_ends = (
            m.end
            for m in mentions
            if m.keys <= self._standard_answers and words[m.end - 1] not in self._weak_words
        )
        return any(not self._nouns.isdisjoint(words[end : end + 1]) for end in answer_ends)

    def _find_mentions(self, words: Sequence[str], typed_words: Sequence[str]) -> list[NameMatch]:
        """Finds the options in the normalised `words`. `typed_words` are the same words with their accents.

        An ambiguous conjunction counts as an answer only if nothing else names an option. So “y” and “si a la
        1” are a yes, but the conjunctions in “no y gracias”, “oui si …” and “si on …” are not. “sí” is always
        a yes.
        """
        without_conjunctions = [
            "" if word in self._ambiguous_conjunctions else normalised
            for normalised, word in zip(words, typed_words, strict=True)
        ]
        if mentions := self._names.find_mentions(without_conjunctions):
            return mentions
        next_words = [*typed_words[1:], ""][: len(typed_words)]
        without_conditions = [
            ""
            if word in self._ambiguous_conditions and next_word and next_word not in self._words_after_yes
            else normalised
            for normalised, word, next_word in zip(
                words, typed_words, self._drop_courtesy(next_words), strict=True
            )
        ]
        return self._names.find_mentions(without_conditions)

    def _drop_courtesy(self, words: Sequence[str]) -> Sequence[str]:
        """Replaces each polite word with "", so that the other words keep their indexes."""
        return [word or "" for word in self._vocabulary.mask_phrases("courtesy", words)]

    def _read_letters(self, words: Sequence[str], is_whole_answer: bool) -> str:
        """Reads options that are given only by letter or number: “a and c”, “b, then a”, “1 and 3”.

        Returns "" if the words are anything else.
        """
        if self._form is BallotForm.ANY:  # in a ranking, numbers could be places
            key_by_number = {str(position): key for position, key in enumerate(self._options, 1)}
            words = [key_by_number.get(word, word) for word in words]
        letters = [word for word in words if word in self._options]
        filler_words = self._vocabulary.words("small", "courtesy")
        other_words = [
            w for w in words if w not in letters and w not in filler_words and (w,) not in self._ordinals
        ]
        has_only_letters = [
            *filter(None, self._vocabulary.mask_phrases("courtesy", words))
        ] == letters  # “c please”, not “c a”
        if (
            not is_whole_answer
            or other_words
            or len(letters) < (1 if has_only_letters else 2)
            or len({*letters}) < len(letters)
        ):
            return ""
        return self._format_choice(tuple(letters), [])

    def _list_unexplained_words(
        self, masked_words: Iterable[str | None], ignored: frozenset[str]
    ) -> list[str]:
        """Returns the words that are neither masked with None nor ignored. Doubts are never ignored.

        Punctuation and emoji need no explanation.
        """
        return [
            word
            for word in masked_words
            if word and word.isalnum()
            if word in self._doubt_words or not (word in ignored or word.startswith(self._stems))
        ]

    def _find_conflicting_keys(self, mentions: Iterable[NameMatch], words: Sequence[str]) -> tuple[str, ...]:
        """Returns the options in conflict, if a number is the name of one option and the position
        of another.
        """
        for mention in mentions:
            word = words[mention.start]
            if mention.end - mention.start == 1 and word.isdecimal() and 0 < int(word) <= len(self._options):
                keys = mention.keys | {self._options[int(word) - 1]}
                if len(keys) > 1:
                    return tuple(sorted(keys))
        return ()

    def _correct_typo(self, word: str, *, is_whole_answer: bool) -> str:
        """Corrects a typo in a word such as “vote”, or in the name of an option.

        Two wrong letters are corrected only in a whole answer, because in a sentence “approval” is not
        “approve”.
        """
        if self._vocabulary.is_known(word):
            return word
        correction = self._vocabulary.typo_corrector.correct(word)
        return (
            correction
            if correction in self._vote_words
            else self._names.correct_word(word, allow_two_typos=is_whole_answer)
        )

    def _read_all_options(self, words: list[str]) -> str:
        """Returns the choice of every option for “all of them” in an approval vote, and otherwise ""."""
        masked_words = self._vocabulary.mask_phrases("everything", words)
        means_all = (
            self._form is BallotForm.ANY
            and None in masked_words
            and not self._list_unexplained_words(masked_words, self._ignored_words)
        )
        return "=".join(sorted(self._options)) if means_all else ""

    def _format_choice(self, keys: tuple[str, ...], leftover_words: list[str]) -> str:
        """Returns the stored form of the choice, or "" if the keys or the leftover words make it unclear."""
        match self._form:
            case BallotForm.ONE:
                return keys[0] if len(keys) == 1 and not leftover_words else ""
            case BallotForm.ANY:
                return (
                    "=".join(sorted(keys))
                    if not leftover_words and (ABSTAIN not in keys or len(keys) == 1)
                    else ""
                )
            case BallotForm.ORDER:
                if ABSTAIN in keys:
                    return ABSTAIN if len(keys) == 1 and not leftover_words else ""
                return ">".join(keys) if not self._is_out_of_order(leftover_words, len(keys)) else ""
            case _:
                return ""

    def _is_out_of_order(self, leftover_words: list[str], count: int) -> bool:
        """Whether the leftover words cast doubt on a ranking of `count` options.

        They do unless they are all positions in ascending order: “first …, second …”. The word “last” fits
        only if all options are ranked.
        """
        ordinals, sequence_words = self._ordinals, self._vocabulary.words("order")
        last_position = max(ordinals.values(), default=0) if count == len(self._options) else 0
        positions = [ordinals.get((word,), int(word) if word.isdecimal() else 0) for word in leftover_words]
        repeatable_positions = {
            ordinals.get((word,)) for word in leftover_words if word in sequence_words
        }  # “Lima, then Oslo, then Rome”
        is_too_high = any(count < position != last_position for position in positions)
        has_duplicate = any(
            position == next_position
            for position, next_position in pairwise(positions)
            if next_position not in repeatable_positions
        )
        return (
            is_too_high
            or 0 in positions
            or has_duplicate
            or any(position > next_position for position, next_position in pairwise(positions))
        )


def _has_other_order(line: str, count: int) -> bool:
    """Whether symbols suggest another order than that of the words: “a < b”, “a/b, c”, “a > b and c”.

    `count` is the number of options that the line names.
    """
    symbols = _ORDER_SYMBOLS.findall(line)
    return not {"<", "=", "/"}.isdisjoint(symbols) or 0 < len(symbols) < count - 1
