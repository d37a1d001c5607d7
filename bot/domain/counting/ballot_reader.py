"""Reads a typed ballot: option names or parts of them, in ordinary sentences."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from itertools import pairwise

from bot.domain.counting.motion import ABSTAIN
from bot.domain.profiles import BallotForm
from bot.domain.text_limits import LONGEST_OPTIONS
from bot.domain.typed_words import Mention, cache_names, split_texts
from bot.domain.vocabulary import Vocabulary

_SIGNS = re.compile(r"<(?![@#!])|=(?!>)|/|(?<!<)>")
_CLAUSE = re.compile(r"[,;:.!(]|\s[-–—]\s")
_STEM = 5
_AROUND = ("small", "it", "us", "choosing", "courtesy")


@dataclass(frozen=True, slots=True)
class ReadChoice:
    choice: str
    """as written on a ballot; empty if the words are not clear"""
    named: tuple[str, ...] = ()
    unsure: bool = False
    """whether one word can mean several options"""


class BallotReader:
    def __init__(
        self,
        form: BallotForm,
        option_names: Mapping[str, Iterable[str]],
        vocabulary: Vocabulary,
        synonyms: Mapping[str, Iterable[str]],
        question: Iterable[str] = (),
    ) -> None:
        self._form, self._vocabulary = form, vocabulary
        spelt = {
            key: [" ".join(vocabulary.write_digits(split_texts(name))) for name in names]
            for key, names in option_names.items()
        }
        self._names = cache_names(spelt, synonyms=synonyms)
        self._options = [key for key in option_names if key not in synonyms]
        """options that have a place in an order; “next” does not answer yes or no"""
        self._places = vocabulary.values.get("places", {})
        about = {word for text in question for word in split_texts(text)} - vocabulary.words("doubts")
        about -= {word for place in self._places for word in place}
        self._ignored = vocabulary.words(*_AROUND, "and") | about
        self._plain = vocabulary.words("choosing", "courtesy", "ourselves") | (
            about - vocabulary.words("small")
        )
        self._stems = tuple(word for word in about if len(word) >= _STEM)
        """matches “adopting” if the question says “adopt”"""
        single = (split_texts(name) for names in synonyms.values() for name in names)
        spoken = {name[0] for name in single if len(name) == 1}
        self._joining = vocabulary.words("and", "doubts") & spoken
        """words that mean yes in one language, and “and”, “or” or “if” in another"""
        self._doubts = vocabulary.words("doubts")
        self._conditions = self._doubts & spoken
        self._answered = vocabulary.words("answered")
        self._voting = vocabulary.words("vote")
        self._weak = vocabulary.words("small", "it", "choosing")
        self._spoken = frozenset(synonyms)
        self._nouns = vocabulary.words("choosing") - vocabulary.words("small")

    def read(self, line: str, *, alone: bool = True, plain: bool = False, mended: bool = True) -> ReadChoice:
        """Reads `line`. If it is not `alone` after the vote's number, small words do not name an option.

        If nothing names the vote, only a `plain` answer is clear: “we vote yes”, but not “yes it is”. Slips
        of the keyboard are `mended` only if somebody certainly votes, because “contra” is close to “control”.
        """
        if len(line) > LONGEST_OPTIONS:
            return ReadChoice("")
        words = self._vocabulary.split_line(line)
        spelt = [self._correct_slip(word.text, alone=alone) if mended else word.text for word in words]
        digits = self._vocabulary.write_digits(spelt)
        mentions = self._find_mentions(digits, [line[word.start : word.end].casefold() for word in words])
        if rivals := self._find_rivals(mentions, digits):
            return ReadChoice("", rivals, unsure=True)
        strong = [m for m in mentions if m.end - m.start > 1 or digits[m.start] not in self._weak]
        if strong or not alone:
            mentions = strong
        keys = tuple(dict.fromkeys(key for m in mentions if len(m.keys) == 1 for key in m.keys))
        if not keys:
            return ReadChoice(self._everything(spelt) or self._by_letters(spelt, alone))
        if None in self._vocabulary.blank_phrases("unclear", spelt) or self._begins_noun(mentions, digits):
            return ReadChoice("", keys)
        left = self._vocabulary.blank_phrases("courtesy", spelt, "request")
        for mention in mentions:
            left[mention.start : mention.end] = [None] * (mention.end - mention.start)
        if self._form is BallotForm.ORDER and _has_other_order(line, len(keys)):
            return ReadChoice("", keys)
        return ReadChoice(
            self._write_choice(keys, self._leftover_words(left, self._plain if plain else self._ignored)),
            keys,
        )

    def guess(self, line: str) -> str:
        """The choice in “no, it is too dear” or “the second option”; none if its clauses disagree."""
        clauses = [line] if self._form is not BallotForm.ONE else _CLAUSE.split(line)
        choices = {self._guess_clause(split_texts(clause)) for clause in clauses} - {""}
        return choices.pop() if len(choices) == 1 else ""

    def _guess_clause(self, words: Sequence[str]) -> str:
        vocabulary = self._vocabulary
        reasons = (at for at, word in enumerate(words) if word in vocabulary.words("because"))
        spelt = (self._names.correct_word(word) if len(word) > 7 else word for word in words)
        clause = vocabulary.write_digits(spelt)[: next(reasons, len(words))]
        all_mentions = self._find_mentions(clause, clause)
        mentions = [m for m in all_mentions if m.end - m.start > 1 or clause[m.start] not in self._weak]
        keys = tuple(dict.fromkeys(key for m in mentions if len(m.keys) == 1 for key in m.keys))
        is_all = not vocabulary.words("everything").isdisjoint(clause[:1]) or clause[1:] == [
            str(len(self._options))
        ]
        if self._form is BallotForm.ANY and is_all:
            return "=".join(key for key in sorted(self._options) if key not in keys)
        inside = {at for m in mentions for at in range(m.start, m.end)}
        rest = [word for at, word in enumerate(clause) if at not in inside]
        if not (self._doubts - vocabulary.words("but")).isdisjoint(rest):
            return ""
        if len(keys) == 2 and self._form is BallotForm.ONE and clause[mentions[-1].start - 1] == "to":
            return keys[1]  # “from no to yes”
        if not keys and self._form is BallotForm.ONE:
            return self._guess_place(clause)
        after = [
            clause[m.end] for m in mentions if m.end < len(clause) and clause[m.end - 1] in ("no", "non")
        ]
        if not vocabulary.words("before a vote", "courtesy").issuperset(after):  # “no objection”
            return ""
        return self._write_choice(keys, []) if keys else ""

    def _guess_place(self, spoken: Sequence[str]) -> str:
        """An option by its place or letter: “the 3rd one”, “option b”."""
        others = self._vocabulary.words("small", "courtesy", "choosing") - {*self._options}
        words = [word for word in spoken if word not in others or word == "option"]
        if "option" not in words and "opcion" not in words and len(words) > 2:
            return ""
        places = (
            self._places.get((word,), int(word) if word.isdecimal() else 0)
            for word in words
            if word not in self._vocabulary.words("order")
        )
        keys = [
            *(self._options[at - 1] for at in places if 0 < at <= len(self._options)),
            *(w for w in words[1:] if w in self._options),
        ]
        return keys[0] if keys else ""

    def _begins_noun(self, mentions: Iterable[Mention], words: Sequence[str]) -> bool:
        """Whether a yes or a no belongs to the next word: “no vote on 12”."""
        spoken = (m.end for m in mentions if m.keys <= self._spoken and words[m.end - 1] not in self._weak)
        return any(not self._nouns.isdisjoint(words[end : end + 1]) for end in spoken)

    def _find_mentions(self, spoken: Sequence[str], typed: Sequence[str]) -> list[Mention]:
        """The options that are mentioned. A joining word counts as an option only if nothing else does.

        So “y” and “si a la 1” are a yes; “no y gracias”, “oui si …” and “si on …” are not. “sí” is always a
        yes.
        """
        others = ["" if word in self._joining else digits for digits, word in zip(spoken, typed, strict=True)]
        if mentions := self._names.find_mentions(others):
            return mentions
        after = [*typed[1:], ""][: len(typed)]
        answers = [
            "" if word in self._conditions and following and following not in self._answered else digits
            for digits, word, following in zip(spoken, typed, self._drop_courtesy(after), strict=True)
        ]
        return self._names.find_mentions(answers)

    def _drop_courtesy(self, words: Sequence[str]) -> Sequence[str]:
        return [word or "" for word in self._vocabulary.blank_phrases("courtesy", words)]

    def _by_letters(self, spoken: Sequence[str], alone: bool) -> str:
        """Several options by letter or number only: “a and c”, “b, then a”, “1 and 3”."""
        if self._form is BallotForm.ANY:  # in a ranking, numbers could be places
            numbered = {str(at): key for at, key in enumerate(self._options, 1)}
            spoken = [numbered.get(word, word) for word in spoken]
        letters = [word for word in spoken if word in self._options]
        between = self._vocabulary.words("small", "courtesy")
        others = [w for w in spoken if w not in letters and w not in between and (w,) not in self._places]
        mere = [
            *filter(None, self._vocabulary.blank_phrases("courtesy", spoken))
        ] == letters  # “c please”, not “c a”
        if not alone or others or len(letters) < (1 if mere else 2) or len({*letters}) < len(letters):
            return ""
        return self._write_choice(tuple(letters), [])

    def _leftover_words(self, left: Iterable[str | None], ignored: frozenset[str]) -> list[str]:
        """The words that are not explained yet. Punctuation and emoji need no explanation."""
        return [
            word
            for word in left
            if word and word.isalnum()
            if word in self._doubts or not (word in ignored or word.startswith(self._stems))
        ]

    def _find_rivals(self, mentions: Iterable[Mention], spoken: Sequence[str]) -> tuple[str, ...]:
        """The options in conflict if a number is the name of one option and the place of another."""
        for mention in mentions:
            word = spoken[mention.start]
            if mention.end - mention.start == 1 and word.isdecimal() and 0 < int(word) <= len(self._options):
                both = mention.keys | {self._options[int(word) - 1]}
                if len(both) > 1:
                    return tuple(sorted(both))
        return ()

    def _correct_slip(self, word: str, *, alone: bool) -> str:
        """In a sentence, “approval” is not “approve”."""
        if self._vocabulary.is_known(word):
            return word
        near = self._vocabulary.slips.correct(word)
        return near if near in self._voting else self._names.correct_word(word, loosely=alone)

    def _everything(self, spoken: list[str]) -> str:
        left = self._vocabulary.blank_phrases("everything", spoken)
        everything = (
            self._form is BallotForm.ANY and None in left and not self._leftover_words(left, self._ignored)
        )
        return "=".join(sorted(self._options)) if everything else ""

    def _write_choice(self, keys: tuple[str, ...], rest: list[str]) -> str:
        match self._form:
            case BallotForm.ONE:
                return keys[0] if len(keys) == 1 and not rest else ""
            case BallotForm.ANY:
                return "=".join(sorted(keys)) if not rest and (ABSTAIN not in keys or len(keys) == 1) else ""
            case BallotForm.ORDER:
                if ABSTAIN in keys:
                    return ABSTAIN if len(keys) == 1 and not rest else ""
                return ">".join(keys) if not self._is_out_of_order(rest, len(keys)) else ""
            case _:
                return ""

    def _is_out_of_order(self, rest: list[str], count: int) -> bool:
        """Whether words are left that are not places, or places that are not in order.

        The word for the last place fits after all other options.
        """
        places, order = self._places, self._vocabulary.words("order")
        last = max(places.values(), default=0) if count == len(self._options) else 0
        positions = [places.get((word,), int(word) if word.isdecimal() else 0) for word in rest]
        then = {places.get((word,)) for word in rest if word in order}  # “Lima, then Oslo, then Rome”
        beyond = any(count < place != last for place in positions)
        shared = any(place == other for place, other in pairwise(positions) if other not in then)
        return (
            beyond or 0 in positions or shared or any(place > other for place, other in pairwise(positions))
        )


def _has_other_order(line: str, count: int) -> bool:
    """Whether signs may mean another order than that of the words: “a < b”, “a/b, c”, “a > b and c”."""
    signs = _SIGNS.findall(line)
    return not {"<", "=", "/"}.isdisjoint(signs) or 0 < len(signs) < count - 1
