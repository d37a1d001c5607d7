"""The words that Plenary understands in typed text, loaded from `bot/locales/en.toml` and its translations.

In these files, "|" separates phrases, and "/" separates alternatives for one word. They have four sections:

- [words] has classes of words with the same role: `greeting = "hi | hello | good morning/evening"`.
- [values] has words that stand for their position in a list: `numbers = "zero | one | two"`.
- [wants] has the keywords with which people ask for each command.
- [tells] has the keywords before a free text, as in “tell Training that …”.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property, lru_cache
from itertools import chain, product

from bot.domain.typed_words import TypoCorrector, Word, split_normalised, split_words

WordSequence = tuple[str, ...]
"""A phrase, as its normalised words."""
KeywordPattern = tuple[frozenset[str], ...]
"""Keywords that a line must all contain, in any order. Each keyword is a set of alternatives."""


_POSITIONAL_CLASSES = frozenset({
    "because", "acknowledging", "nothing", "moving", "earlier", "clock", "own clock", "no place", "hedging",
    "negating", "agreeing", "other day", "shifting", "relative", "roughly", "range", "no date", "between",
    "advancing", "own group",
})  # fmt: skip
"""Classes whose words only count in one position, such as next to a date. No typo is corrected to them."""


@dataclass(frozen=True, eq=False)
class Vocabulary:
    """The words of one language, or of several after `join_vocabularies`."""

    classes: Mapping[str, frozenset[WordSequence]] = field(default_factory=dict)
    """The phrases of each class in [words]."""
    values: Mapping[str, Mapping[WordSequence, int]] = field(default_factory=dict)
    """For each list in [values], such as "months", the number that each phrase stands for."""
    command_patterns: Sequence[tuple[str, Sequence[KeywordPattern]]] = ()
    """Each command with the keyword patterns that ask for it. The first match counts."""
    text_command_patterns: Sequence[tuple[str, Sequence[KeywordPattern]]] = ()
    """Like `command_patterns`, for commands that are followed by free text."""
    months: Sequence[str] = ()
    """The names of the months as they are shown, from January."""
    weekdays: Sequence[str] = ()
    """The names of the weekdays as they are shown, from Monday."""
    first_language_words: frozenset[str] = frozenset()
    """The known words of the first language, if several languages are joined."""
    examples: frozenset[tuple[str, str]] = frozenset()
    """Pairs of an intention and its example sentences, one per line."""

    def split_line(self, line: str) -> tuple[Word, ...]:
        """Splits a line into words. “im” and “jai” are split too, as if they had their apostrophe."""
        return tuple(chain(*map(self._split_word, split_words(line))))

    def _split_word(self, word: Word) -> Iterator[Word]:
        first, second = self._contractions.get(word.text, ("", ""))
        if not second:
            yield word
            return
        yield Word(first, word.start, word.start + len(first))
        yield Word(second, word.start + len(first), word.end)

    @cached_property
    def _contractions(self) -> Mapping[str, WordSequence]:
        """The two parts of each contraction, by its spelling without the apostrophe."""
        return {"".join(phrase): phrase for phrase in self.classes.get("apostrophes", ())}

    def list_forms(self, word: str) -> frozenset[str]:
        """Returns the word, and the wildcard entries that match it, such as “remind*” for “reminder”."""
        return frozenset(
            {word, *(wildcard for wildcard in self._wildcards if word.startswith(wildcard[:-1]))}
        )

    @cached_property
    def _wildcards(self) -> frozenset[str]:
        return frozenset(word for word in self.known_words if word.endswith("*"))

    def is_known(self, word: str) -> bool:
        return not self.known_words.isdisjoint(self.list_forms(word))

    def is_ordinary_word(self, word: str) -> bool:
        """Whether the word is known or appears in an example, and is therefore neither a typo nor a name."""
        return word in self._example_words or self.is_known(word)

    def is_too_common(self, word: str, *, in_text: bool) -> bool:
        """Whether the word is too common to be read as the beginning of a name, such as “for”.

        `in_text` says that it is part of a free text. There, every short ordinary word is too common, such as
        “se”.
        """
        return word in self.words("small") or (in_text and len(word) < 4 and self.is_ordinary_word(word))

    def words(self, *names: str) -> frozenset[str]:
        """Returns the one-word phrases of the classes with these names."""
        first, *others = (self._single_words_by_class.get(name, frozenset()) for name in names)
        return first.union(*others) if others else first

    @cached_property
    def _single_words_by_class(self) -> Mapping[str, frozenset[str]]:
        return {
            name: frozenset(p[0] for p in phrases if len(p) == 1) for name, phrases in self.classes.items()
        }

    def mask_phrases(self, name: str, words: Sequence[str], *others: str) -> list[str | None]:
        """Returns the words, with None for each that is part of a phrase of the class `name` or of `others`.

        For the class "courtesy", ["yes", "thank", "you"] gives ["yes", None, None].
        """
        phrases = [self.classes.get(class_name, frozenset[WordSequence]()) for class_name in (name, *others)]
        masked, index = list[str | None](words), 0
        while index < len(words):
            longest = min(self._max_phrase_words, len(words) - index)
            parts = ((n, tuple(words[index : index + n])) for n in range(longest, 0, -1))
            length = next(
                (n for n, part in parts if any(part in class_phrases for class_phrases in phrases)), 0
            )
            masked[index : index + length] = [None] * length
            index += length or 1
        return masked

    def is_phrase(self, name: str, words: Sequence[str]) -> bool:
        """Whether the words consist only of phrases of the class `name`."""
        return bool(words) and not any(self.mask_phrases(name, words))

    def find_number(self, kind: str, word: str) -> int | None:
        """Returns the number that a word stands for in a list of `values`: 5 for “may” in "months"."""
        return self.values.get(kind, {}).get((word,))

    def convert_number_words(self, words: Iterable[str]) -> list[str]:
        """Returns the words with numbers as digits: “two” becomes “2”."""
        numbers = self.values.get("numbers", {})
        return [str(numbers[(word,)]) if (word,) in numbers else word for word in words]

    @cached_property
    def _max_phrase_words(self) -> int:
        return max((len(p) for phrases in self.classes.values() for p in phrases), default=0)

    @cached_property
    def known_words(self) -> frozenset[str]:
        """All words of the vocabulary, except those that only count in one position, such as next
        to a date.
        """
        class_names = (
            name
            for name in self.classes
            if name not in _POSITIONAL_CLASSES and not name.startswith("rhythm ")
        )
        classes = (self.classes[name] for name in class_names)
        phrases = chain(*classes, *self.values.values())
        patterns = (
            entry
            for _, command_patterns in (*self.command_patterns, *self.text_command_patterns)
            for entry in command_patterns
        )
        words = (word for phrase in phrases for word in phrase)
        keywords = (word for pattern in patterns for words in pattern for word in words)
        return frozenset(chain(words, keywords))

    @cached_property
    def _example_words(self) -> frozenset[str]:
        return _collect_words(self.examples)

    @cached_property
    def typo_corrector(self) -> TypoCorrector:
        return TypoCorrector(self.known_words)


EMPTY_VOCABULARY = Vocabulary()


@lru_cache(1)
def _collect_words(examples: frozenset[tuple[str, str]]) -> frozenset[str]:
    """Returns the words in the examples.

    One cached result is enough, as all languages share their examples.
    """
    raw_words = {word for _, lines in examples for word in lines.split()}
    return frozenset(word.text for word in split_words(" ".join(raw_words)))


def read_vocabulary(
    source: Mapping[str, Mapping[str, str]], examples: Mapping[str, str] | None = None
) -> Vocabulary:
    """Builds one language's vocabulary from its parsed TOML file, and its example sentences by intention."""
    values = {name: _parse_numbers(text) for name, text in source.get("values", {}).items()}
    return Vocabulary(
        {
            name: frozenset(chain(*map(_expand_alternatives, _split_phrases(text))))
            for name, text in source.get("words", {}).items()
        },
        values,
        tuple(
            (command, tuple(map(_parse_keyword_pattern, _split_phrases(text))))
            for command, text in source.get("wants", {}).items()
        ),
        tuple(
            (command, tuple(map(_parse_keyword_pattern, _split_phrases(text))))
            for command, text in source.get("tells", {}).items()
        ),
        _list_display_names(source, "months")[1:],
        _list_display_names(source, "weekdays"),
        examples=frozenset((examples or {}).items()),
    )


def join_vocabularies(first: Vocabulary, *others: Vocabulary) -> Vocabulary:
    """Joins several languages. If a word has two meanings, the first language wins."""
    vocabularies = (first, *others)
    classes = {name for vocabulary in vocabularies for name in vocabulary.classes}
    value_kinds = {name for vocabulary in vocabularies for name in vocabulary.values}
    return Vocabulary(
        {
            name: frozenset(chain(*(vocabulary.classes.get(name, ()) for vocabulary in vocabularies)))
            for name in classes
        },
        {
            name: {
                word: number
                for vocabulary in reversed(vocabularies)
                for word, number in vocabulary.values.get(name, {}).items()
            }
            for name in value_kinds
        },
        tuple(chain(*(vocabulary.command_patterns for vocabulary in vocabularies))),
        tuple(chain(*(vocabulary.text_command_patterns for vocabulary in vocabularies))),
        first.months,
        first.weekdays,
        first.known_words,
        frozenset(chain(*(vocabulary.examples for vocabulary in vocabularies))),
    )


def _list_display_names(source: Mapping[str, Mapping[str, str]], kind: str) -> list[str]:
    """Returns the first alternative of each entry in a list of [values], which is the name that is shown."""
    return [entry.split("/")[0].strip() for entry in source.get("values", {}).get(kind, "").split("|")]


def _split_phrases(text: str) -> list[str]:
    return [phrase for phrase in text.split("|") if phrase.strip()]


def _parse_keyword_pattern(phrase: str) -> KeywordPattern:
    return tuple(frozenset(chain(*map(_parse_word, words.split("/")))) for words in phrase.split())


def _parse_word(word: str) -> WordSequence:
    """Normalises a word. A wildcard (“remind*”) or a placeholder (“{group}”) stays as it is."""
    return (word,) if word.startswith("{") or word.endswith("*") else split_normalised(word)


def _expand_alternatives(phrase: str) -> Iterable[WordSequence]:
    """Returns every variant of a phrase: "add me/us" gives “add me” and “add us”."""
    spellings = product(*(word.split("/") for word in phrase.split()))
    return (tuple(chain(*map(_parse_word, words))) for words in spellings)


def _parse_numbers(text: str) -> Mapping[WordSequence, int]:
    """Maps each phrase to its index in a list that is separated by "|". Alternatives are separated by "/"."""
    entries = (entry.split("/") for entry in text.split("|"))
    return {
        split_normalised(word): index for index, words in enumerate(entries) for word in words if word.strip()
    }
