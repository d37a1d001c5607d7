"""Reads the cells of one line of a list, and collects the problems of all lines."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import lru_cache

from bot.domain import tables
from bot.domain.community import OrganisationKind
from bot.domain.people.list_choices import name_choice
from bot.domain.people.mail import is_address, read_address
from bot.domain.refusal import Phrase, phrase
from bot.domain.spelling import LANGUAGE, find_nearest, fold_text, is_printable, quote_text
from bot.domain.tables import Problem
from bot.domain.typed_words import split_texts

LONGEST_CELL = 200
_ERROR = re.compile(r"#[¡¿]?[A-ZÁÉÍÓÚ0-9/]+[!?]|#N/[AD]|Err:\d+")
"""What spreadsheets show for a formula with an error, in several languages."""
_TRUTH = dict.fromkeys(("yes", "y", "oui", "true", "vrai", "1"), True) | dict.fromkeys(
    ("no", "n", "non", "false", "faux", "0"), False
)

_NEGATIONS = frozenset({"no", "non", "not"})

Names = tuple[tuple[str, str], ...]
"""Words that a list may use, and what each means."""


@dataclass
class Problems:
    """Keeps each problem once, with all its lines."""

    _lines: dict[str, tuple[Problem, dict[int, None]]] = field(default_factory=dict)

    def __len__(self) -> int:
        return len(self._lines)

    def add(self, problem: Problem) -> None:
        _, lines = self._lines.setdefault(repr((problem.what, problem.remedy)), (problem, {}))
        lines[problem.line] = None

    def collect(self) -> tuple[Problem, ...]:
        """The problems in the order of their first lines."""
        joined = ((problem, sorted(lines)) for problem, lines in self._lines.values())
        problems = (replace(problem, line=lines[0], also=tuple(lines[1:])) for problem, lines in joined)
        return tuple(sorted(problems, key=lambda problem: problem.line))


@dataclass(frozen=True, slots=True)
class Words:
    """What the words in a list mean."""

    kinds: tuple[OrganisationKind, ...]
    truths: Mapping[str, bool]
    languages: Names
    roles: Mapping[str, str]
    chosen: Mapping[str, str]
    is_of_people: bool
    """whether the members of the community are people"""
    infers_names: bool = False
    """whether to look for names under unknown headings, because nobody can be asked"""
    used: dict[tuple[str, str], tuple[str, str]] = field(default_factory=dict)
    """the classes and roles in the list, by column and folded word: the word and its meaning"""

    def note_use(self, column: str, word: str, meaning: str) -> None:
        self.used.setdefault((column, fold_text(word)), (word, meaning))


@dataclass(slots=True)
class Line:
    """One line of a list. Reading a wrong cell adds to its `faults`."""

    number: int
    written: Mapping[str, str]
    """its cells, by the meaning of their column"""
    words: Words
    faults: list[Problem] = field(default_factory=list)

    def refuse(
        self, what: Phrase, remedy: Phrase, column: str = "", value: str = "", choices: tuple[str, ...] = ()
    ) -> None:
        """Adds a fault. Another value can be chosen for a `value`."""
        self.faults.append(Problem(self.number, what, remedy, (), column, value, choices))

    def read(self, column: str) -> str:
        return read_cell(self.written.get(column, ""))

    def read_corrected(self, column: str) -> str:
        """The text of a cell, or what was chosen instead."""
        text = self.read(column)
        return self.words.chosen.get(name_choice(column, text), text) if self.words.chosen else text

    def check_cells(self) -> None:
        for what, remedy in _find_unsafe(self.written):
            self.refuse(what, remedy)

    def read_mail(self) -> str:
        cell = self.read("mail")
        mail = cell and (read_address(cell) or cell)
        if mail and not is_address(mail):
            what = phrase("{word} is not a valid email address", word=quote_text(mail))
            self.refuse(what, phrase("enter an address such as {example}", example="`name@example.org`"))
        return mail

    def read_language(self) -> str:
        """The code of a language that is given by its code or its name: “fr-FR”, “French”."""
        cell = self.read_corrected("language")
        code = cell.lower().replace("_", "-")
        if not cell or LANGUAGE.fullmatch(code):
            return code
        words = split_texts(cell)
        named = {code for name, code in self.words.languages if _is_part(split_texts(name), words)}
        if len(named) == 1:
            return named.pop()
        what = phrase("{word} is not a recognised language", word=quote_text(cell))
        self.refuse(
            what, phrase("enter a language code such as {example}", example="`en`, `fr`"), "language", cell
        )
        return cell

    def read_kind(self, *, is_needed: bool = True) -> OrganisationKind | None:
        """The class that is named in any language, or was chosen for the word."""
        kinds = self.words.kinds
        word = self.read("class")
        kind = find_kind(kinds, self.read_corrected("class")) or find_kind(kinds, word)
        if kind:
            self.words.note_use("class", word, kind.slug)
        elif word or is_needed:
            what = phrase("{word} is not an organisation category", word=quote_text(word))
            remedy = suggest_word(word, tuple(kind.slug for kind in kinds))
            self.refuse(what if word else phrase("the category is missing"), remedy, "class", word)
        return kind

    def read_class_word(self, kind: OrganisationKind | None) -> str:
        """What the list says, if the class had to be chosen for it."""
        word = self.read("class")
        return "" if find_kind(self.words.kinds, word) == kind else word

    def read_votes(self) -> bool | None:
        cell = self.read_corrected("votes")
        folded = fold_text(cell)
        votes = self.words.truths.get(folded, _TRUTH.get(folded))
        if cell and votes is None:
            what = phrase("{word} is not a valid value in the votes column", word=quote_text(cell))
            self.refuse(what, phrase("enter yes or no, or leave the cell empty"), "votes", cell)
        return votes


def fold_role(word: str) -> str:
    return fold_text(word).replace("-", "").replace("_", "").replace(" ", "")


def read_cell(cell: str) -> str:
    """The text of a cell. A dash stands for nothing."""
    text = cell and tables.clean_cell(cell)
    return "" if tables.DASH.fullmatch(text) else text


@lru_cache
def suggest_word(word: str, among: tuple[str, ...]) -> Phrase:
    """Suggests the nearest known word, or lists all of them."""
    near = find_nearest(word, among)
    return ask_if_meant(near) if near else phrase("use one of these values: {words}", words=", ".join(among))


def ask_if_meant(near: str) -> Phrase:
    return phrase("did you mean {word}?", word=quote_text(near))


@lru_cache
def _list_kind_names(kind: OrganisationKind) -> set[str]:
    return {fold_text(word) for word in (kind.slug, *dict(kind.names).values())}


@lru_cache
def find_kind(kinds: tuple[OrganisationKind, ...], name: str) -> OrganisationKind | None:
    """The class with this name, or the only one that begins or ends so, as with “Red Crescent”."""
    if named := next((kind for kind in kinds if fold_text(name) in _list_kind_names(kind)), None):
        return named
    words = split_texts(name)

    def fits(called: Sequence[str]) -> bool:
        return words == called[: len(words)] or (len(words) > 1 and words == called[-len(words) :])

    fitting = [kind for kind in kinds if words and any(map(fits, map(split_texts, _list_kind_names(kind))))]
    return fitting[0] if len(fitting) == 1 else None


def guess_kind(kinds: Iterable[OrganisationKind], name: str) -> OrganisationKind | None:
    """The only class that is a part of the name, as in “National NGO”. Somebody must confirm it."""
    words = split_texts(name)

    def fits(called: str) -> bool:
        return _is_part(split_texts(called), words) or (len(name) > 5 and called.startswith(fold_text(name)))

    fitting = [kind for kind in kinds if any(map(fits, _list_kind_names(kind)))]
    return fitting[0] if len(fitting) == 1 and _NEGATIONS.isdisjoint(words) else None


def _is_part(words: Sequence[str], line: Sequence[str]) -> bool:
    """Whether a line has these words, one after the other."""
    starts = range(len(line) - len(words) + 1)
    return bool(words) and any(tuple(line[at : at + len(words)]) == tuple(words) for at in starts)


def _find_unsafe(written: Mapping[str, str]) -> Iterator[tuple[Phrase, Phrase]]:
    """Content that is not allowed in any cell."""
    for column, cell in written.items():
        text = tables.clean_cell(cell)
        if text.startswith(tables.FORMULA) and not tables.DASH.fullmatch(text):
            what = phrase(
                "{word} in column {column} looks like a formula", column=column, word=quote_text(cell)
            )
            first = quote_text(text[0])
            yield what, phrase("remove the {character} at the start", character=first)
        elif _ERROR.fullmatch(cell.strip()):
            what = phrase(
                "{word} in column {column} is a formula error", column=column, word=quote_text(cell)
            )
            yield what, phrase("enter the correct value")
        elif not is_printable(text):
            what = phrase("column {column} contains a line break or control character", column=column)
            yield what, phrase("put the text on one line")
        if len(cell) > LONGEST_CELL:
            what = phrase(
                "{word} in column {column} is longer than {limit} characters",
                column=column,
                word=quote_text(cell),
                limit=LONGEST_CELL,
            )
            yield what, phrase("shorten the text")
