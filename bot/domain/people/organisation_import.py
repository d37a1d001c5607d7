"""Reads a list of organisations from CSV and reports all problems at once."""

from __future__ import annotations

import re
from bisect import bisect_left
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import lru_cache
from itertools import takewhile

from bot.domain import tables
from bot.domain.community import OrganisationKind, OrganisationRow
from bot.domain.people.mail import is_address, read_address, split_address
from bot.domain.people.organisation_columns import find_columns, find_misspelt, name_columns
from bot.domain.refusal import Phrase, phrase
from bot.domain.spelling import (
    LANGUAGE,
    clean_text,
    find_nearest,
    fold_text,
    hash_json,
    is_printable,
    quote_text,
)
from bot.domain.tables import ListRefused, Problem
from bot.domain.typed_words import split_texts

LARGEST = 5_000_000
"""Longest list, in characters."""
MOST_ROWS, MOST_COLUMNS = 50_000, 1_000
_MOST_LINES = 4 * MOST_ROWS
"""Spreadsheets also write their empty rows."""
_MOST_FAULTS = 500
"""After so many, the rest of a list is not read."""
COLUMNS = ("name", "class", "parent", "votes", "delegate", "alternate", "mail", "language")
_HEADER = f"`{','.join(COLUMNS)}`"
_ABOVE = 10
"""Most lines above the header, such as a title."""
_LONGEST = 200
_ERROR = re.compile(r"#[¡¿]?[A-ZÁÉÍÓÚ0-9/]+[!?]|#N/[AD]|Err:\d+")
"""What spreadsheets show for a formula with an error, in several languages."""
_NEIGHBOURS = 8
"""How many names before and after a wrong one in the alphabet to compare with it."""
_TRUTH = dict.fromkeys(("yes", "y", "oui", "true", "vrai", "1"), True) | dict.fromkeys(
    ("no", "n", "non", "false", "faux", "0"), False
)

TOO_LARGE = Problem(0, phrase("larger than 5 MB"), phrase("split the list"))

Names = tuple[tuple[str, str], ...]
"""The possible names of columns, folded, and the column in COLUMNS that each means."""
Truths = tuple[tuple[str, bool], ...]
"""More words for yes and no, folded."""
Chosen = tuple[tuple[str, str], ...]
"""The names of choices (see `name_choice`), and the value that was chosen."""


@dataclass(frozen=True, slots=True)
class OrganisationList:
    rows: tuple[OrganisationRow, ...]
    unread: tuple[str, ...]


@lru_cache(maxsize=1)
def read_list(
    text: str,
    kinds: tuple[OrganisationKind, ...],
    names: Names,
    known: tuple[str, ...] = (),
    truths: Truths = (),
    languages: Names = (),
    chosen: Chosen = (),
) -> OrganisationList:
    """The organisations of a list, in order. Raises ListRefused with all problems.

    `known` are the names of registered organisations, which may be parents. `languages` are names with their
    codes, and `chosen` the values that somebody chose for wrong ones. The last list is cached: it is
    read on a snapshot first, because everybody waits for the one writer that loads it.
    """
    table = _read_table(text)
    called = dict(names)
    header = max(
        range(min(len(table), _ABOVE)), key=lambda at: (len(find_columns(table[at][1], called)), -at)
    )
    reading = _Reading(kinds, _TRUTH | dict(truths), languages, dict(chosen))
    body = table[header + 1 :]
    columns = reading.columns(*table[header], called, body)
    if not reading.problems:
        for line, cells in takewhile(lambda _: reading.faults < _MOST_FAULTS, body):
            reading.take(line, columns, cells)
        if reading.faults < _MOST_FAULTS:
            reading.settle_parents(known)
    if reading.problems:
        raise ListRefused(reading.problems.values())
    return OrganisationList(tuple(row for _, row in reading.rows), tuple(reading.unread))


def _read_table(text: str) -> list[tables.Row]:
    """The rows that are not empty. Refuses too many before it looks at any cell."""
    if len(text) > LARGEST:
        raise ListRefused([TOO_LARGE])
    too_long = Problem(0, phrase("more than {limit} lines", limit=MOST_ROWS), TOO_LARGE.remedy)
    if max(text.count("\n"), text.count("\r")) > _MOST_LINES:
        raise ListRefused([too_long])
    table = tables.read_rows(text)
    if len(table) > MOST_ROWS:
        raise ListRefused([too_long])
    if not table:
        raise ListRefused(
            [Problem(1, phrase("an empty list"), phrase("begin with {header}", header=_HEADER))]
        )
    for line, cells in table:
        if any(cells[MOST_COLUMNS:]):
            what = phrase("more than {limit} columns", limit=MOST_COLUMNS)
            raise ListRefused([Problem(line, what, phrase("the first line is {header}", header=_HEADER))])
        del cells[MOST_COLUMNS:]
    return table


def write_sample(kinds: Sequence[OrganisationKind]) -> str:
    """A list to fill in, with an organisation of each class. The first one uses all columns."""
    rows = [f"Organisation {at},{kind.slug},,,,,,\n" for at, kind in enumerate(kinds[1:], 2)]
    first = "Organisation 1,{},,,Ana Reyes,Tom Weber,ana@example.org,en\n"
    return f"{tables.MARK}{','.join(COLUMNS)}\n{first.format(kinds[0].slug)}{''.join(rows)}"


def name_choice(column: str, value: str) -> str:
    """The name of the choice of another value for a wrong one, the same wherever the value is written."""
    return f"{column}_{hash_json(fold_text(value))[:12]}"


def _read_cell(cell: str) -> str:
    """The text of a cell. A dash stands for nothing."""
    text = cell and tables.clean_cell(cell)
    return "" if tables.DASH.fullmatch(text) else text


def _suggest_word(word: str, among: Iterable[str]) -> Phrase:
    """Suggests the nearest known word, or lists all of them."""
    words = tuple(among)
    near = find_nearest(word, words)
    return _ask_if_meant(near) if near else phrase("known here: {words}", words=", ".join(words))


def _ask_if_meant(near: str) -> Phrase:
    return phrase("did you mean {word}?", word=quote_text(near))


@dataclass
class _Reading:
    """Reads line after line, and collects all problems."""

    kinds: tuple[OrganisationKind, ...]
    truth: Mapping[str, bool]
    languages: Names = ()
    chosen: Mapping[str, str] = field(default_factory=dict)
    problems: dict[str, Problem] = field(default_factory=dict)
    """by what they say, so that a wrong value is reported once"""
    rows: list[tuple[int, OrganisationRow]] = field(default_factory=list)
    lines: dict[str, int] = field(default_factory=dict)
    """line numbers by folded name; the first if a name appears more than once"""
    first_rows: dict[str, OrganisationRow] = field(default_factory=dict)
    """the first row of each organisation, by folded name"""
    unread: list[str] = field(default_factory=list)
    faults: int = 0

    def note(
        self,
        line: int,
        what: Phrase,
        remedy: Phrase,
        column: str = "",
        value: str = "",
        choices: tuple[str, ...] = (),
    ) -> None:
        """Adds a problem, or a line to the same one. Another value can be chosen for a `value`."""
        self.faults += 1
        new = Problem(line, what, remedy, (), column, value, choices)
        before = self.problems.setdefault(repr((what, remedy)), new)
        if line not in (before.line, *before.also[-1:]):
            self.problems[repr((what, remedy))] = replace(before, also=(*before.also, line))

    def columns(
        self, line: int, header: Sequence[str], called: Mapping[str, str], body: Sequence[tables.Row]
    ) -> list[str]:
        """The columns in the order of the file, "" for each that is ignored."""
        columns = name_columns(header, called, body)
        while columns and not clean_text(header[len(columns) - 1]):
            columns.pop()
        missing = {word: column for word, column in called.items() if column not in columns}
        for column, cell in zip(columns, map(clean_text, header), strict=False):
            if column and columns.count(column) > 1:
                what = phrase(
                    "{word} is one of two columns for {column}", word=quote_text(cell), column=column
                )
                self.note(line, what, phrase("keep one"))
            elif cell and not column and (near := find_misspelt(cell, missing)):
                self.note(
                    line, phrase("an unknown column {word}", word=quote_text(cell)), _ask_if_meant(near)
                )
            elif cell and not column:
                self.unread.append(cell)
        if "name" not in columns:
            what = phrase("no column {word}", word="`name`")
            self.note(line, what, phrase("the first line is {header}", header=_HEADER))
        if "class" not in columns and len(self.kinds) > 1 and name_choice("class", "") not in self.chosen:
            what = phrase("no column {word}", word="`class`")
            self.note(line, what, phrase("add it; known here: {words}", words=self._slugs()), "class")
        return columns

    def _slugs(self) -> str:
        return ", ".join(kind.slug for kind in self.kinds)

    def take(self, line: int, columns: Sequence[str], cells: Sequence[str]) -> None:
        if any(cell.strip() for cell in cells[len(columns) :]):
            what = phrase("{cells} cells under {columns} columns", cells=len(cells), columns=len(columns))
            self.note(line, what, phrase("put a cell that holds the delimiter in quotes"))
        pairs = zip(columns, cells, strict=False)
        written = {column: cell[: _LONGEST + 1] for column, cell in pairs if column and cell}
        given = {column: self._clean(column, written.get(column, "")) for column in COLUMNS}
        class_word = _read_cell(written.get("class", ""))
        delegate, address = split_address(given["delegate"]) if given["delegate"] else ("", "")
        row = OrganisationRow(
            given["name"],
            *self._kind(line, given["class"], given["votes"], alone="class" not in columns),
            given["parent"],
            delegate or given["delegate"],
            given["alternate"] and (split_address(given["alternate"])[0] or given["alternate"]),
            (read_address(given["mail"]) or given["mail"]) if given["mail"] else address,
            self._language(line, given["language"]),
            class_word if class_word != given["class"] else "",
        )
        for what, remedy in (*_find_unsafe(written), *_find_faults(row)):
            self.note(line, what, remedy)
        name = fold_text(row.name)
        if self.first_rows.setdefault(name, row) == row and name in self.lines:
            return  # the same line again
        self.rows.append((line, row))
        first = self.lines.setdefault(name, line)
        if first != line and name:
            what = phrase("{word} is on line {line} already", word=quote_text(row.name), line=first)
            self.note(line, what, phrase("keep one line for each organisation"))

    def _clean(self, column: str, cell: str) -> str:
        """The text of a cell, or what was chosen instead. A class of the community is never replaced."""
        text = _read_cell(cell)
        if not self.chosen or (column == "class" and find_kind(self.kinds, text)):
            return text
        return self.chosen.get(name_choice(column, text), text)

    def _language(self, line: int, cell: str) -> str:
        """The code of a language that is given by its code or its name: “fr-FR”, “French”."""
        code = cell.lower().replace("_", "-")
        if not cell or LANGUAGE.fullmatch(code):
            return code
        words = split_texts(cell)
        named = {code for name, code in self.languages if _is_part(split_texts(name), words)}
        if len(named) == 1:
            return named.pop()
        what = phrase("{word} is no language", word=quote_text(cell))
        remedy = phrase("write its code, such as {example}", example="`en`, `fr`")
        self.note(line, what, remedy, "language", cell)
        return cell

    def _kind(self, line: int, name: str, votes: str, *, alone: bool) -> tuple[str, bool]:
        """The class called `name` in any language, or the only class, and whether the organisation votes."""
        kind = self.kinds[0] if alone and not name else find_kind(self.kinds, name)
        if kind is None:
            what = phrase("{word} is no class of organisations", word=quote_text(name))
            self.note(
                line,
                what if name else phrase("no class"),
                _suggest_word(name, (k.slug for k in self.kinds)),
                "class",
                name,
            )
        if votes and fold_text(votes) not in self.truth:
            what = phrase("votes: {word} is neither yes nor no", word=quote_text(votes))
            self.note(line, what, phrase("write yes, no or nothing"), "votes", votes)
        default = kind is not None and kind.votes
        return (kind.slug if kind else "", self.truth.get(fold_text(votes), default))

    def settle_parents(self, known: Iterable[str]) -> None:
        """Replaces each parent's name by its exact spelling. Reports unknown parents and cycles."""
        names = {fold_text(name): name for name in known} | {
            fold_text(row.name): row.name for _, row in self.rows
        }
        alphabet = sorted(names)
        for index, (line, row) in enumerate(takewhile(lambda _: self.faults < _MOST_FAULTS, self.rows)):
            parent = names.get(fold_text(row.parent))
            if parent and row.parent:
                self.rows[index] = line, replace(row, parent=parent)
            elif row.parent:
                place = bisect_left(alphabet, fold_text(row.parent))
                around = alphabet[max(place - _NEIGHBOURS, 0) : place + _NEIGHBOURS]
                near = find_nearest(row.parent, (names[key] for key in around))
                remedy = _ask_if_meant(near) if near else phrase("give it a line of its own")
                what = phrase("no organisation is called {word}", word=quote_text(row.parent))
                self.note(line, what, remedy, "parent", row.parent if near else "", (near,) if near else ())
        parents = {fold_text(row.name): fold_text(row.parent) for _, row in self.rows if row.parent}
        for circle in takewhile(lambda _: self.faults < _MOST_FAULTS, _find_circles(parents)):
            word = quote_text(names[circle[0]])
            what = phrase("{word} is its own parent", word=word)
            if through := ", ".join(quote_text(names[key]) for key in circle[1:]):
                what = phrase("{word} is its own parent, through {words}", word=word, words=through)
            self.note(self.lines[circle[0]], what, phrase("the topmost organisation has no parent"))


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


def _is_part(words: Sequence[str], line: Sequence[str]) -> bool:
    """Whether a line has these words, one after the other."""
    starts = range(len(line) - len(words) + 1)
    return bool(words) and any(tuple(line[at : at + len(words)]) == tuple(words) for at in starts)


def _find_circles(parents: Mapping[str, str]) -> Iterator[list[str]]:
    """The cycles in a graph where each node has at most one parent."""
    done: set[str] = set()
    for start in parents:
        path: dict[str, None] = {}
        node = start
        while node in parents and node not in done and node not in path:
            path[node] = None
            node = parents[node]
        if node in path:
            walked = list(path)
            yield walked[walked.index(node) :]
        done.update(path)


def _find_unsafe(written: Mapping[str, str]) -> Iterator[tuple[Phrase, Phrase]]:
    """Content that is not allowed in any cell."""
    for column, cell in written.items():
        text = tables.clean_cell(cell)
        if text.startswith(tables.FORMULA) and not tables.DASH.fullmatch(text):
            what = phrase("{column}: {word} begins like a formula", column=column, word=quote_text(cell))
            first = quote_text(text[0])
            yield what, phrase("remove its first character, {character}", character=first)
        elif _ERROR.fullmatch(cell.strip()):
            what = phrase("{column}: {word} is the error of a formula", column=column, word=quote_text(cell))
            yield what, phrase("write what belongs there")
        elif not is_printable(text):
            what = phrase("{column}: a line break or control character", column=column)
            yield what, phrase("write it on one line")
        if len(cell) > _LONGEST:
            what = phrase(
                "{column}: {word} is longer than {limit} characters",
                column=column,
                word=quote_text(cell),
                limit=_LONGEST,
            )
            yield what, phrase("shorten it")


def _find_faults(row: OrganisationRow) -> Iterator[tuple[Phrase, Phrase]]:
    if not fold_text(row.name):
        yield phrase("no name"), phrase("write the organisation’s name")
    if row.mail and not is_address(row.mail):
        yield (
            phrase("{word} is no mail address", word=quote_text(row.mail)),
            phrase("write one, such as {example}", example="`name@example.org`"),
        )
    if row.delegate and fold_text(row.delegate) == fold_text(row.alternate):
        what = phrase("{word} is both delegate and alternate", word=quote_text(row.delegate))
        yield what, phrase("name two people, or one")
