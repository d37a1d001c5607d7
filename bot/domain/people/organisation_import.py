"""Reads a list of organisations or of people and reports all problems at once."""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import lru_cache
from itertools import takewhile

from bot.domain.community import OrganisationKind, OrganisationRow
from bot.domain.people.list_choices import LOAD, SKIP, Chosen
from bot.domain.people.list_entries import Verdict, judge_rows
from bot.domain.people.list_lines import LONGEST_CELL, Line, Names, Problems, Words, ask_if_meant, read_cell
from bot.domain.people.list_questions import find_missing, find_unknown_words, lacks_names
from bot.domain.people.list_samples import ORGANISATIONS_HEADER, write_people_header
from bot.domain.people.list_tables import read_table
from bot.domain.people.mail import read_address, split_address
from bot.domain.people.organisation_columns import Column, check_columns, find_columns, has_people
from bot.domain.people.people_lists import PersonLine, read_people
from bot.domain.refusal import phrase
from bot.domain.spelling import find_nearest, fold_text, quote_text
from bot.domain.tables import ListRefused, Problem

_MOST_FAULTS = 500
"""After so many different ones, the rest of a list is not read."""
_NEIGHBOURS = 8
"""How many names before and after a wrong one in the alphabet to compare with it."""

Truths = tuple[tuple[str, bool], ...]
"""More words for yes and no, folded."""


@dataclass(frozen=True, slots=True)
class OrganisationList:
    rows: tuple[OrganisationRow, ...]
    """one for each organisation. In a list of people, a registered organisation may have no class"""
    lines: tuple[int, ...]
    """the first line of each row"""
    columns: tuple[Column, ...]
    people: tuple[PersonLine, ...]
    meanings: tuple[tuple[str, str, str], ...]
    """each word for a class or a role: its column, the word, and what it means"""
    notes: tuple[Problem, ...]
    """what is not read, and why"""
    doubts: tuple[Verdict, ...]
    """the rows that may be meant in another way"""
    layout: str
    """see `Table.layout`"""

    @property
    def unread(self) -> tuple[str, ...]:
        return tuple(c.label for c in self.columns if not c.meaning and (c.heading or c.sample))

    @property
    def has_people(self) -> bool:
        return has_people(self.columns)


class ListUnclear(ListRefused):
    """A list has problems, which other meanings of its `columns` may solve."""

    def __init__(
        self,
        problems: Iterable[Problem],
        columns: Sequence[Column],
        doubts: Sequence[Verdict],
        layout: str,
        *,
        can_skip: bool = False,
        lacks_names: bool = False,
    ) -> None:
        super().__init__(problems)
        self.columns = columns
        self.doubts = doubts
        self.layout = layout
        self.lacks_names = lacks_names
        self.can_skip = can_skip
        """whether it helps to leave out the lines with problems"""


@lru_cache(maxsize=1)
def read_list(
    text: str,
    kinds: tuple[OrganisationKind, ...],
    names: Names,
    known: tuple[str, ...] = (),
    truths: Truths = (),
    languages: Names = (),
    chosen: Chosen = (),
    *,
    roles: Names = (),
    former: tuple[str, ...] = (),
    is_of_people: bool = False,
    infers_names: bool = False,
) -> OrganisationList:
    """The organisations and people of a list, in order. Raises ListRefused with all problems.

    `known` are the names of registered organisations, which may be parents. `former` are their old names and
    those whose membership has ended. `names`, `languages` and `roles` are words with their meanings. The last
    list is cached: it is read on a snapshot first, because everybody waits for the one writer that loads it.
    """
    header = f"`{write_people_header(is_of_people=True) if is_of_people else ORGANISATIONS_HEADER}`"
    called = dict(names)
    words = Words(kinds, dict(truths), languages, dict(roles), dict(chosen), is_of_people, infers_names)
    table = read_table(text, header, called, words)
    columns = find_columns(table, called, words)
    verdicts = list(judge_rows(table, columns, words))
    doubts = tuple(verdict for verdict in verdicts if verdict.is_doubtful)
    if problems := [*check_columns(table, columns), *find_missing(table, columns, words, header)]:
        asks_names = lacks_names(table, columns, words)
        if asks_names:
            problems += find_unknown_words(verdicts, columns, words)
        raise ListUnclear(problems, columns, doubts, table.layout, lacks_names=asks_names)
    reading = _Reading(words, columns)
    for verdict in takewhile(lambda _: reading.goes_on, verdicts):
        reading.take(verdict)
    can_skip = bool(reading.problems)
    if reading.goes_on:
        reading.settle_classes({fold_text(name) for name in (*known, *former)})
        reading.settle_parents(known)
    if reading.problems:
        raise ListUnclear(reading.problems.collect(), columns, doubts, table.layout, can_skip=can_skip)
    return reading.finish(doubts, table.layout)


@dataclass
class _Reading:
    """Reads line after line, and collects all problems."""

    words: Words
    columns: tuple[Column, ...]
    problems: Problems = field(default_factory=Problems)
    notes: Problems = field(default_factory=Problems)
    rows: list[tuple[int, OrganisationRow]] = field(default_factory=list)
    places: dict[str, int] = field(default_factory=dict)
    """the index of each organisation's first row, by folded name"""
    said: dict[str, dict[str, tuple[int, object]]] = field(default_factory=dict)
    """what a list of people has said about each organisation, by column: the line and the value"""
    people: list[PersonLine] = field(default_factory=list)

    def __post_init__(self) -> None:
        self._read = [(column.number - 1, column.meaning) for column in self.columns if column.meaning]
        self._has_people = has_people(self.columns)
        self._is_mail_inferred = any(one.is_inferred and one.meaning == "mail" for one in self.columns)
        is_classed = any(column.meaning == "class" for column in self.columns)
        self._only_kind = self.words.kinds[0] if len(self.words.kinds) == 1 and not is_classed else None

    @property
    def goes_on(self) -> bool:
        return len(self.problems) < _MOST_FAULTS

    def finish(self, doubts: tuple[Verdict, ...], layout: str) -> OrganisationList:
        return OrganisationList(
            tuple(row for _, row in self.rows),
            tuple(line for line, _ in self.rows),
            self.columns,
            tuple(self.people),
            tuple((column, *use) for (column, _), use in self.words.used.items()),
            self.notes.collect(),
            doubts,
            layout,
        )

    def take(self, verdict: Verdict) -> None:
        """Every row passes here, and becomes an entry, a problem or a note."""
        if verdict.reading == LOAD:
            self._take_entry(*verdict.row)
        elif verdict.reason:
            self.notes.add(Problem(verdict.row[0], verdict.reason, phrase("skipped")))

    def _take_entry(self, number: int, cells: Sequence[str]) -> None:
        width = len(self.columns)
        written: dict[str, str] = {}
        for at, meaning in self._read:
            if at < len(cells) and cells[at]:  # two columns may hold surnames
                cell = f"{written[meaning]} {cells[at]}" if meaning in written else cells[at]
                written[meaning] = cell[: LONGEST_CELL + 1]
        mail = read_cell(written.get("mail", ""))
        if self._is_mail_inferred and mail and not read_address(mail):  # an unknown column stops no list
            what = phrase("{word} is not a valid email address", word=quote_text(mail))
            self.notes.add(Problem(number, what, phrase("the email address will not be imported")))
            del written["mail"]
        line = Line(number, written, self.words)
        if any(cell.strip() for cell in cells[width:]):
            what = phrase(
                "there are {cells} cells but only {columns} columns", cells=len(cells), columns=width
            )
            line.refuse(what, phrase("put quotation marks around any cell that contains the separator"))
        line.check_cells()
        if self._has_people:
            self._take_people(line)
        else:
            self._take_organisation(line)
        for fault in line.faults:
            if self._is_skipped(line):
                self.notes.add(Problem(number, fault.what, phrase("skipped")))
            else:
                self.problems.add(fault)

    def _is_skipped(self, line: Line) -> bool:
        return bool(line.faults) and SKIP in self.words.chosen

    def _take_organisation(self, line: Line) -> None:
        row = _read_organisation(line, self._only_kind or line.read_kind())
        name = fold_text(row.name)
        if name in self.places:
            first, earlier = self.rows[self.places[name]]
            what = phrase("{word} already appears on line {line}", word=quote_text(row.name), line=first)
            if replace(earlier, class_word=row.class_word) == row:
                self.notes.add(Problem(line.number, what, phrase("skipped")))
                return
            line.refuse(what, phrase("keep one line for each organisation"))
        if self._is_skipped(line):
            return
        if name:
            self.places.setdefault(name, len(self.rows))
        self.rows.append((line.number, row))
        if row.mail and not row.delegate:
            what = phrase("there is an email address but no name for the delegate")
            self.notes.add(Problem(line.number, what, phrase("the email address will not be imported")))

    def _take_people(self, line: Line) -> None:
        people = read_people(line)
        if line.read("name"):
            self._take_employer(line)
        if not self._is_skipped(line):
            self.people += people

    def _take_employer(self, line: Line) -> None:
        """Adds what a line says about a person's organisation. One of its lines is enough for each column."""
        name = line.read("name")
        key = fold_text(name)
        if not key:
            line.refuse(phrase("the name is missing"), phrase("enter the organisation’s name"))
        kind = line.read_kind() if line.read("class") else None
        parent = line.read_corrected("parent")
        votes = line.read_votes()
        values = {"class": kind, "parent": fold_text(parent) or None, "votes": votes}
        given = {column: (line.number, value) for column, value in values.items() if value is not None}
        said = given | self.said.get(key, {})
        for column, (first, value) in said.items():
            if values[column] not in (None, value):
                what = phrase(
                    "{word} is also listed on line {line} with different details",
                    word=quote_text(name),
                    line=first,
                )
                line.refuse(what, phrase("use the same value in column {column}", column=f"`{column}`"))
        if self._is_skipped(line):
            return
        self.said[key] = said
        if self.places.setdefault(key, len(self.rows)) == len(self.rows):
            self.rows.append((line.number, OrganisationRow(name, "", votes=False)))
        first, row = self.rows[self.places[key]]
        if kind and not row.kind:
            row = self._classify(row, kind, line.read_class_word(kind))
        row = replace(row, parent=row.parent or parent, votes=row.votes if votes is None else votes)
        self.rows[self.places[key]] = (first, row)

    def _classify(self, row: OrganisationRow, kind: OrganisationKind, word: str = "") -> OrganisationRow:
        has_own_votes = "votes" in self.said[fold_text(row.name)]
        return replace(row, kind=kind.slug, votes=row.votes if has_own_votes else kind.votes, class_word=word)

    def settle_classes(self, registered: set[str]) -> None:
        """Gives a class to the organisations of a list of people that have none. Only new ones need it."""
        if not self._has_people:
            return
        for index, (number, row) in enumerate(self.rows):
            if row.kind:
                continue
            line = Line(number, {}, self.words)
            if kind := self._only_kind or line.read_kind(is_needed=fold_text(row.name) not in registered):
                self.rows[index] = (number, self._classify(row, kind))
            for fault in line.faults:
                self.problems.add(fault)

    def settle_parents(self, known: Iterable[str]) -> None:
        """Replaces each parent's name by its exact spelling. Reports unknown parents and cycles."""
        names = {fold_text(name): name for name in known} | {
            fold_text(row.name): row.name for _, row in self.rows
        }
        alphabet = sorted(names)
        for index, (line, row) in enumerate(takewhile(lambda _: self.goes_on, self.rows)):
            parent = names.get(fold_text(row.parent))
            if parent and row.parent:
                self.rows[index] = line, replace(row, parent=parent)
            elif row.parent:
                place = bisect_left(alphabet, fold_text(row.parent))
                around = alphabet[max(place - _NEIGHBOURS, 0) : place + _NEIGHBOURS]
                near = find_nearest(row.parent, (names[key] for key in around))
                remedy = ask_if_meant(near) if near else phrase("add a separate line with that name")
                what = phrase("no organisation called {word} was found", word=quote_text(row.parent))
                problem = Problem(line, what, remedy)
                choosable = replace(problem, column="parent", value=row.parent, choices=(near or "",))
                self.problems.add(choosable if near else problem)
        parents = {fold_text(row.name): fold_text(row.parent) for _, row in self.rows if row.parent}
        for circle in takewhile(lambda _: self.goes_on, _find_circles(parents)):
            word = quote_text(names[circle[0]])
            what = phrase("{word} is listed as its own parent organisation", word=word)
            if through := ", ".join(quote_text(names[key]) for key in circle[1:]):
                what = phrase(
                    "{word} is listed as its own parent organisation, via {words}", word=word, words=through
                )
            line, _ = self.rows[self.places[circle[0]]]
            self.problems.add(
                Problem(line, what, phrase("leave the parent empty for the top-level organisation"))
            )


def _read_organisation(line: Line, kind: OrganisationKind | None) -> OrganisationRow:
    """Reads a line of a list of organisations."""
    written = line.read("delegate")
    delegate, address = split_address(written) if written else ("", "")
    alternate = line.read("alternate")
    votes = line.read_votes()
    row = OrganisationRow(
        line.read("name"),
        kind.slug if kind else "",
        bool(kind and kind.votes) if votes is None else votes,
        line.read_corrected("parent"),
        delegate or written,
        alternate and (split_address(alternate)[0] or alternate),
        line.read_mail() or address,
        line.read_language(),
        line.read_class_word(kind),
    )
    if not fold_text(row.name):
        line.refuse(phrase("the name is missing"), phrase("enter the organisation’s name"))
    if row.delegate and fold_text(row.delegate) == fold_text(row.alternate):
        what = phrase("{word} is listed as both delegate and alternate", word=quote_text(row.delegate))
        line.refuse(what, phrase("enter two different people, or only one"))
    return row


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
