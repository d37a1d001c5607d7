"""The words that people use in a language, from the files next to the catalogues.

In these files "|" separates phrases, and "/" separates alternatives for one word: "add me/us | sign me/us
up".
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property, lru_cache
from itertools import chain, product

from bot.domain.typed_words import Slips, Word, split_texts, split_words

Phrase = tuple[str, ...]
Wish = tuple[frozenset[str], ...]
"""Words that a line must all contain, in any order. Each is a set of alternatives."""


_NEVER_MENDED = frozenset({
    "because", "acknowledging", "nothing", "moving", "earlier", "clock", "own clock", "no place", "hedging",
    "negating", "agreeing", "other day", "shifting", "relative", "roughly", "range", "no date", "between",
    "advancing", "own group",
})  # fmt: skip


@dataclass(frozen=True, eq=False)
class Vocabulary:
    classes: Mapping[str, frozenset[Phrase]] = field(default_factory=dict)
    """words and phrases by their role in a line"""
    values: Mapping[str, Mapping[Phrase, int]] = field(default_factory=dict)
    """phrases with their numbers, by kind, such as months"""
    wants: Sequence[tuple[str, Sequence[Wish]]] = ()
    """commands and the wishes that ask for them; the first match counts"""
    tells: Sequence[tuple[str, Sequence[Wish]]] = ()
    """the same for commands that are followed by free text"""
    months: Sequence[str] = ()
    weekdays: Sequence[str] = ()
    """names of the weekdays, from Monday"""
    own: frozenset[str] = frozenset()
    """the words of the first language, if there are several"""
    examples: frozenset[tuple[str, str]] = frozenset()
    """intentions with sentences that have them, one per line"""

    def split_line(self, line: str) -> tuple[Word, ...]:
        """The words of a line. “im” and “jai” are split, as if they had their apostrophe."""
        return tuple(chain(*map(self._split_word, split_words(line))))

    def _split_word(self, word: Word) -> Iterator[Word]:
        first, second = self._run_together.get(word.text, ("", ""))
        if not second:
            yield word
            return
        yield Word(first, word.start, word.start + len(first))
        yield Word(second, word.start + len(first), word.end)

    @cached_property
    def _run_together(self) -> Mapping[str, Phrase]:
        return {"".join(phrase): phrase for phrase in self.classes.get("apostrophes", ())}

    def list_forms(self, word: str) -> frozenset[str]:
        """The word and the beginnings of words that it fits, as they are in the files: “remind*”."""
        return frozenset({word, *(one for one in self._beginnings if word.startswith(one[:-1]))})

    @cached_property
    def _beginnings(self) -> frozenset[str]:
        return frozenset(word for word in self.known if word.endswith("*"))

    def is_known(self, word: str) -> bool:
        return not self.known.isdisjoint(self.list_forms(word))

    def is_word(self, word: str) -> bool:
        """Whether it is known or appears in an example, and is therefore no spelling mistake and no name."""
        return word in self._in_examples or self.is_known(word)

    def is_slight(self, word: str, *, in_text: bool) -> bool:
        """Whether it is too common to stand for a name that begins with it: “for”, and in a text “se”."""
        return word in self.words("small") or (in_text and len(word) < 4 and self.is_word(word))

    def words(self, *names: str) -> frozenset[str]:
        """The single words of these classes."""
        first, *others = (self._single.get(name, frozenset()) for name in names)
        return first.union(*others) if others else first

    @cached_property
    def _single(self) -> Mapping[str, frozenset[str]]:
        return {
            name: frozenset(p[0] for p in phrases if len(p) == 1) for name, phrases in self.classes.items()
        }

    def blank_phrases(self, name: str, words: Sequence[str], *others: str) -> list[str | None]:
        """The words, with None for each that belongs to a phrase of one of these classes."""
        phrases = [self.classes.get(class_name, frozenset[Phrase]()) for class_name in (name, *others)]
        left, at = list[str | None](words), 0
        while at < len(words):
            longest = min(self._longest, len(words) - at)
            parts = ((n, tuple(words[at : at + n])) for n in range(longest, 0, -1))
            length = next((n for n, part in parts if any(part in some for some in phrases)), 0)
            left[at : at + length] = [None] * length
            at += length or 1
        return left

    def is_phrase(self, name: str, words: Sequence[str]) -> bool:
        """Whether the words consist only of phrases of a class."""
        return bool(words) and not any(self.blank_phrases(name, words))

    def find_number(self, kind: str, word: str) -> int | None:
        return self.values.get(kind, {}).get((word,))

    def write_digits(self, words: Iterable[str]) -> list[str]:
        """The words with numbers as digits."""
        numbers = self.values.get("numbers", {})
        return [str(numbers[(word,)]) if (word,) in numbers else word for word in words]

    @cached_property
    def _longest(self) -> int:
        return max((len(p) for phrases in self.classes.values() for p in phrases), default=0)

    @cached_property
    def known(self) -> frozenset[str]:
        """All its words except those that only count in one place, such as next to a date."""
        mended = (
            name for name in self.classes if name not in _NEVER_MENDED and not name.startswith("rhythm ")
        )
        classes = (self.classes[name] for name in mended)
        phrases = chain(*classes, *self.values.values())
        wishes = (entry for _, several in (*self.wants, *self.tells) for entry in several)
        words = (word for phrase in phrases for word in phrase)
        asked = (word for wish in wishes for words in wish for word in words)
        return frozenset(chain(words, asked))

    @cached_property
    def _in_examples(self) -> frozenset[str]:
        return _collect_words(self.examples)

    @cached_property
    def slips(self) -> Slips:
        return Slips(self.known)


NO_WORDS = Vocabulary()


@lru_cache(1)
def _collect_words(examples: frozenset[tuple[str, str]]) -> frozenset[str]:
    """Once for all languages, because each understands the words of the others."""
    written = {word for _, lines in examples for word in lines.split()}
    return frozenset(word.text for word in split_words(" ".join(written)))


def read_vocabulary(
    source: Mapping[str, Mapping[str, str]], examples: Mapping[str, str] | None = None
) -> Vocabulary:
    values = {name: _parse_numbers(text) for name, text in source.get("values", {}).items()}
    return Vocabulary(
        {
            name: frozenset(chain(*map(_list_spellings, _split_phrases(text))))
            for name, text in source.get("words", {}).items()
        },
        values,
        tuple(
            (command, tuple(map(_parse_wish, _split_phrases(text))))
            for command, text in source.get("wants", {}).items()
        ),
        tuple(
            (command, tuple(map(_parse_wish, _split_phrases(text))))
            for command, text in source.get("tells", {}).items()
        ),
        _list_first_names(source, "months")[1:],
        _list_first_names(source, "weekdays"),
        examples=frozenset((examples or {}).items()),
    )


def join_vocabularies(own: Vocabulary, *others: Vocabulary) -> Vocabulary:
    """Joins several languages. If a word has two meanings, the first language wins."""
    every = (own, *others)
    classes = {name for vocabulary in every for name in vocabulary.classes}
    counts = {name for vocabulary in every for name in vocabulary.values}
    return Vocabulary(
        {
            name: frozenset(chain(*(vocabulary.classes.get(name, ()) for vocabulary in every)))
            for name in classes
        },
        {
            name: {
                word: count
                for vocabulary in reversed(every)
                for word, count in vocabulary.values.get(name, {}).items()
            }
            for name in counts
        },
        tuple(chain(*(vocabulary.wants for vocabulary in every))),
        tuple(chain(*(vocabulary.tells for vocabulary in every))),
        own.months,
        own.weekdays,
        own.known,
        frozenset(chain(*(vocabulary.examples for vocabulary in every))),
    )


def _list_first_names(source: Mapping[str, Mapping[str, str]], kind: str) -> list[str]:
    """The first name of each value, as it is shown."""
    return [place.split("/")[0].strip() for place in source.get("values", {}).get(kind, "").split("|")]


def _split_phrases(text: str) -> list[str]:
    return [phrase for phrase in text.split("|") if phrase.strip()]


def _parse_wish(phrase: str) -> Wish:
    return tuple(frozenset(chain(*map(_parse_word, words.split("/")))) for words in phrase.split())


def _parse_word(word: str) -> Phrase:
    """A word, the beginning of words such as “remind*”, or a placeholder for a kind of name: “{group}”."""
    return (word,) if word.startswith("{") or word.endswith("*") else split_texts(word)


def _list_spellings(phrase: str) -> Iterable[Phrase]:
    """Every way to write a phrase with alternatives."""
    spellings = product(*(word.split("/") for word in phrase.split()))
    return (tuple(chain(*map(_parse_word, words))) for words in spellings)


def _parse_numbers(text: str) -> Mapping[Phrase, int]:
    """Words with their position in a list separated by "|", from 0. Alternatives are separated by "/"."""
    places = (place.split("/") for place in text.split("|"))
    return {split_texts(word): at for at, words in enumerate(places) for word in words if word.strip()}
