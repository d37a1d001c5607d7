"""Parses an imported list of organisations or people, and reports all its problems at once.

`read_list` is the entry point. It splits the text into a table, works out the meaning of each column, decides
which rows are entries (a person or an organisation), and reads those. It stores nothing.

Three things have the type `Problem`. A *problem* stops the import. A *note* only reports what is skipped. A
*fault* is what reading a `ListLine` has found wrong, and becomes a problem or a note.

The column "name" is the organisation's name, and "class" is its category, which the code calls its kind
(`OrganisationKind`). “Folded” text has no case and no accents. A `RowVerdict` says whether a row of the table
is an entry, and if not, why. An `OrganisationRow` is an organisation that has been read.
"""

from bisect import bisect_left
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import lru_cache

from bot.domain.community import OrganisationKind, OrganisationRow
from bot.domain.people.column_guesses import find_columns
from bot.domain.people.list_choices import READ_AS_ENTRY, SKIP_PROBLEMS_CHOICE, Choices
from bot.domain.people.list_entries import RowVerdict, judge_rows
from bot.domain.people.list_lines import (
    MAX_CELL_LENGTH,
    ListContext,
    ListLine,
    ProblemCollector,
    WordMeanings,
    ask_if_meant,
    read_cell,
)
from bot.domain.people.list_questions import find_unknown_words, lacks_names, list_missing_columns
from bot.domain.people.list_samples import ORGANISATIONS_HEADER, build_people_header
from bot.domain.people.list_statuses import StatusColumn, find_status_column, read_status
from bot.domain.people.list_tables import read_table
from bot.domain.people.mail import parse_email_address, split_name_and_email
from bot.domain.people.organisation_columns import NAME_PARTS, Column, has_people, list_duplicate_columns
from bot.domain.people.people_lists import PersonLine, read_people
from bot.domain.refusal import phrase
from bot.domain.spelling import find_nearest, fold_text, quote_text
from bot.domain.tables import ListRefused, Problem

_MAX_PROBLEMS = 500
"""After this many different problems, the rest of a list is not read."""
_NEIGHBOURS = 8
"""How many alphabetical neighbours on each side of an unknown parent are searched for a suggestion."""

BooleanWords = tuple[tuple[str, bool], ...]
"""Additional folded words for yes and no, with their values."""


@dataclass(frozen=True, slots=True)
class ParsedList:
    """The content of a list that has no problems."""

    rows: tuple[OrganisationRow, ...]
    """One for each organisation. In a list of people, a registered organisation may have no class."""
    lines: tuple[int, ...]
    """For each of `rows`, the number of the line on which it first appears."""
    stated_lines: Mapping[str, Mapping[str, int]]
    """The line that states an organisation's class, parent or votes, as folded name -> column -> line."""
    columns: tuple[Column, ...]
    people: tuple[PersonLine, ...]
    meanings: tuple[tuple[str, str, str], ...]
    """Each word that was used for a class or a role, as (column, word, meaning)."""
    notes: tuple[Problem, ...]
    """What is skipped, and why."""
    doubts: tuple[RowVerdict, ...]
    """The rows that the user may want to have read in another way."""
    layout: str
    """The text of the headings.

    The names of the form's menus include it, so that they apply only to this table.
    """
    status_column: StatusColumn | None
    """The column that has decided which lines are read, if there is one."""
    excluded_people: tuple[PersonLine, ...]
    """The people who are skipped because of their status."""

    @property
    def ignored_columns(self) -> tuple[str, ...]:
        """The labels of the columns that have content but are not imported."""
        status = self.status_column.column if self.status_column else None
        return tuple(
            c.label for c in self.columns if not c.meaning and c != status and (c.heading or c.sample)
        )

    @property
    def has_people(self) -> bool:
        return has_people(self.columns)


class ListUnclear(ListRefused):
    """A list has problems that the user may solve by choosing other meanings for its columns or words.

    `columns`, `doubts`, `layout` and `status_column` are as in `ParsedList`. `lacks_names` says that the user
    must be asked which column holds the names.
    """

    def __init__(
        self,
        problems: Iterable[Problem],
        columns: Sequence[Column],
        doubts: Sequence[RowVerdict],
        layout: str,
        status_column: StatusColumn | None,
        *,
        can_skip: bool = False,
        lacks_names: bool = False,
    ) -> None:
        super().__init__(problems)
        self.columns = columns
        self.doubts = doubts
        self.layout = layout
        self.status_column = status_column
        self.lacks_names = lacks_names
        self.can_skip = can_skip
        """Whether it would help to leave out the lines with problems."""

    @property
    def lacks_statuses(self) -> bool:
        """Whether the user must be asked which statuses to import."""
        return self.status_column is not None and not self.status_column.chosen_keys


@lru_cache(maxsize=1)
def read_list(
    text: str,
    kinds: tuple[OrganisationKind, ...],
    headings: WordMeanings,
    known_names: tuple[str, ...] = (),
    boolean_words: BooleanWords = (),
    languages: WordMeanings = (),
    choices: Choices = (),
    *,
    roles: WordMeanings = (),
    former: tuple[str, ...] = (),
    is_of_people: bool = False,
    infers_names: bool = False,
) -> ParsedList:
    """Returns the organisations and people of a list, in order. Raises `ListRefused` with all problems.

    - `kinds` are the community's classes of organisations.
    - `headings`, `languages`, `roles` and `boolean_words` pair the words that a list may use with their
      meanings.
    - `known_names` are the names of registered organisations, which may be parents.
    - `former` has their old names, and the names of those whose membership has ended.
    - `choices` are the user's corrections of the guesses, as (name, value) pairs.
    - `is_of_people` says that the community is a club.
    - `infers_names` allows guessing the name columns under unknown headings.

    The last result is cached, so all arguments must be hashable. The caller first calls this in a read-only
    transaction. Its second call, in the transaction that writes, then takes no time. That matters because all
    other writes wait for that transaction.
    """
    usual_headings = build_people_header(is_of_people=True) if is_of_people else ORGANISATIONS_HEADER
    header = f"`{usual_headings}`"
    heading_meanings = dict(headings)
    context = ListContext(
        kinds, dict(boolean_words), languages, dict(roles), dict(choices), is_of_people, infers_names
    )
    table = read_table(text, header, heading_meanings, context)
    columns = find_columns(table, heading_meanings, context)
    verdicts = list(judge_rows(table, columns, context))
    doubts = tuple(verdict for verdict in verdicts if verdict.is_doubtful)

    problems = list(list_duplicate_columns(table, columns))
    problems += list_missing_columns(table, columns, context, header)
    status_column = find_status_column(columns, verdicts, context.choices)
    if status_column and not status_column.chosen_keys:
        what = phrase("the list has a column {word}", word=quote_text(status_column.column.label))
        problems.append(Problem(table.first_line, what, phrase("choose which statuses to import")))
    if problems:
        must_ask_for_names = lacks_names(table, columns, context)
        # The form that asks for the column with the names also asks about unknown words.
        if must_ask_for_names:
            problems += find_unknown_words(verdicts, columns, context)
        raise ListUnclear(
            problems, columns, doubts, table.layout, status_column, lacks_names=must_ask_for_names
        )

    reader = _ListReader(context, columns, status_column)
    for verdict in verdicts:
        if not reader.can_continue:
            break
        reader.add_row(verdict)
    # The user can have the lines with problems left out. That only solves the problems found so far, not
    # those that `resolve_classes` and `resolve_parents` add.
    can_skip = bool(reader.problems)
    if reader.can_continue:
        reader.resolve_classes({fold_text(name) for name in (*known_names, *former)})
        reader.resolve_parents(known_names)
    if reader.problems:
        raise ListUnclear(
            reader.problems.collect(), columns, doubts, table.layout, status_column, can_skip=can_skip
        )
    return reader.finish(doubts, table.layout)


@dataclass
class _ListReader:
    """Reads a list line by line, and collects its organisations, people, problems and notes."""

    context: ListContext
    columns: tuple[Column, ...]
    status_column: StatusColumn | None
    problems: ProblemCollector = field(default_factory=ProblemCollector)
    notes: ProblemCollector = field(default_factory=ProblemCollector)
    rows: list[tuple[int, OrganisationRow]] = field(default_factory=list)
    """The organisations so far, each with its line number."""
    row_indexes: dict[str, int] = field(default_factory=dict)
    """The index in `rows` of each organisation, by folded name."""
    details: dict[str, dict[str, tuple[int, object]]] = field(default_factory=dict)
    """The details that the list gives for each organisation.

    The structure is folded name -> column -> (line, value).
    """
    people: list[PersonLine] = field(default_factory=list)
    excluded_people: list[PersonLine] = field(default_factory=list)

    def __post_init__(self) -> None:
        self._imported_columns = [
            (column.number - 1, column.meaning) for column in self.columns if column.meaning
        ]
        self._has_people = has_people(self.columns)
        self._is_mail_inferred = any(one.is_inferred and one.meaning == "mail" for one in self.columns)
        has_class_column = any(column.meaning == "class" for column in self.columns)
        kinds = self.context.kinds
        self._only_kind = kinds[0] if len(kinds) == 1 and not has_class_column else None
        """The community's only class, if the list has no column for it."""

    @property
    def can_continue(self) -> bool:
        return len(self.problems) < _MAX_PROBLEMS

    def finish(self, doubts: tuple[RowVerdict, ...], layout: str) -> ParsedList:
        used_words = self.context.used_words
        return ParsedList(
            rows=tuple(row for _, row in self.rows),
            lines=tuple(line for line, _ in self.rows),
            stated_lines={
                name: {column: line for column, (line, _) in details.items()}
                for name, details in self.details.items()
            },
            columns=self.columns,
            people=tuple(self.people),
            meanings=tuple((column, word, meaning) for (column, _), (word, meaning) in used_words.items()),
            notes=self.notes.collect(),
            doubts=doubts,
            layout=layout,
            status_column=self.status_column,
            excluded_people=tuple(self.excluded_people),
        )

    def add_row(self, verdict: RowVerdict) -> None:
        """Turns a row into an entry, a problem or a note. Every row of the list passes through here."""
        number, cells = verdict.row
        if verdict.reading != READ_AS_ENTRY:
            if verdict.reason:
                self.notes.add(Problem(number, verdict.reason, phrase("skipped")))
            return
        status = read_status(cells, self.status_column.column) if self.status_column else ""
        if self.status_column and not self.status_column.is_chosen(status):
            self._exclude_entry(number, cells, status)
        else:
            self._add_entry(number, cells)

    def _exclude_entry(self, number: int, cells: Sequence[str], status: str) -> None:
        """Skips an entry whose status the user has not chosen. Its faults do not matter."""
        what = (
            phrase("the status is {word}", word=quote_text(status))
            if status
            else phrase("the status is empty")
        )
        self.notes.add(Problem(number, what, phrase("skipped")))
        if self._has_people:
            picked = self._pick_cells(cells)
            identity = {column: picked.get(column, "") for column in (*NAME_PARTS, "name", "mail")}
            self.excluded_people += read_people(ListLine(number, identity, self.context))

    def _pick_cells(self, cells: Sequence[str]) -> dict[str, str]:
        """Returns the non-empty cells of the imported columns, by meaning."""
        cell_by_meaning: dict[str, str] = {}
        for index, meaning in self._imported_columns:
            if index < len(cells) and cells[index]:
                cell = cells[index]
                if meaning in cell_by_meaning:  # two columns may hold surnames
                    cell = f"{cell_by_meaning[meaning]} {cell}"
                # One character too many is kept, so that `check_cells` reports the length.
                cell_by_meaning[meaning] = cell[: MAX_CELL_LENGTH + 1]
        return cell_by_meaning

    def _add_entry(self, number: int, cells: Sequence[str]) -> None:
        """Reads an entry. Its faults become problems, or notes if the user chose to leave out such lines."""
        width = len(self.columns)
        cell_by_meaning = self._pick_cells(cells)
        mail = read_cell(cell_by_meaning.get("mail", ""))
        # If the column for addresses was only guessed from its cells, an invalid address must not stop the
        # import.
        if self._is_mail_inferred and mail and not parse_email_address(mail):
            what = phrase("{word} is not a valid email address", word=quote_text(mail))
            self.notes.add(Problem(number, what, phrase("the email address will not be imported")))
            del cell_by_meaning["mail"]
        line = ListLine(number, cell_by_meaning, self.context)
        if any(cell.strip() for cell in cells[width:]):
            what = phrase(
                "there are {cells} cells but only {columns} columns", cells=len(cells), columns=width
            )
            line.add_fault(what, phrase("put quotation marks around any cell that contains the separator"))
        line.check_cells()
        if self._has_people:
            self._add_people(line)
        else:
            self._add_organisation(line)
        for fault in line.faults:
            if self._is_skipped(line):
                self.notes.add(Problem(number, fault.what, phrase("skipped")))
            else:
                self.problems.add(fault)

    def _is_skipped(self, line: ListLine) -> bool:
        """Whether the line has faults and the user chose to leave out such lines."""
        return bool(line.faults) and SKIP_PROBLEMS_CHOICE in self.context.choices

    def _add_organisation(self, line: ListLine) -> None:
        """Adds a line of a list of organisations. An exact duplicate is skipped; any other is a fault."""
        row = _read_organisation(line, self._only_kind or line.read_kind())
        folded_name = fold_text(row.name)
        if folded_name in self.row_indexes:
            first_line, earlier_row = self.rows[self.row_indexes[folded_name]]
            what = phrase("{word} already appears on line {line}", word=quote_text(row.name), line=first_line)
            # The two lines may use different words (`class_word`) for the same class.
            is_exact_duplicate = replace(earlier_row, class_word=row.class_word) == row
            if is_exact_duplicate:
                self.notes.add(Problem(line.number, what, phrase("skipped")))
                return
            line.add_fault(what, phrase("keep one line for each organisation"))
        if self._is_skipped(line):
            return
        if folded_name:
            self.row_indexes.setdefault(folded_name, len(self.rows))
        self.rows.append((line.number, row))
        stated = {"class": row.kind, "votes": row.votes}
        self.details[folded_name] = {
            column: (line.number, value) for column, value in stated.items() if line.read(column)
        }
        alternate, address = _split_person(line.read("alternate"))
        if address:
            what = phrase(
                "the email address of {word} is listed as {value}",
                word=quote_text(alternate),
                value=quote_text(address),
            )
            self.notes.add(Problem(line.number, what, phrase("this is not applied")))
        # In a list of organisations, the address is the delegate's.
        if row.mail and not row.delegate:
            what = phrase("there is an email address but no name for the delegate")
            self.notes.add(Problem(line.number, what, phrase("the email address will not be imported")))

    def _add_people(self, line: ListLine) -> None:
        """Adds a line of a list of people. Its column "name" has their organisation, if any."""
        people = read_people(line)
        if line.read("name"):
            self._add_employer(line)
        if not self._is_skipped(line):
            self.people += people

    def _add_employer(self, line: ListLine) -> None:
        """Adds what a person's line says about their organisation.

        Each detail needs to appear on only one of the organisation's lines, but the lines must not contradict
        each other.
        """
        name = line.read("name")
        folded_name = fold_text(name)
        if not folded_name:
            line.add_fault(phrase("the name is missing"), phrase("enter the organisation’s name"))
        kind = line.read_kind() if line.read("class") else None
        parent = line.read_corrected("parent")
        votes = line.read_votes()
        values = {"class": kind, "parent": fold_text(parent) or None, "votes": votes}
        line_details = {column: (line.number, value) for column, value in values.items() if value is not None}
        details = line_details | self.details.get(folded_name, {})  # what earlier lines have said wins
        for column, (first_line, value) in details.items():
            if values[column] not in (None, value):
                what = phrase(
                    "{word} is also listed on line {line} with different details",
                    word=quote_text(name),
                    line=first_line,
                )
                line.add_fault(what, phrase("use the same value in column {column}", column=f"`{column}`"))
        if self._is_skipped(line):
            return
        self.details[folded_name] = details
        # Create the organisation's row on its first line, and fill in what this line adds.
        if folded_name not in self.row_indexes:
            self.row_indexes[folded_name] = len(self.rows)
            self.rows.append((line.number, OrganisationRow(name, kind="", votes=False)))
        first_line, row = self.rows[self.row_indexes[folded_name]]
        if kind and not row.kind:
            row = self._classify(row, kind, line.read_class_word(kind))
        row = replace(row, parent=row.parent or parent)
        if votes is not None:
            row = replace(row, votes=votes)
        self.rows[self.row_indexes[folded_name]] = (first_line, row)

    def _classify(self, row: OrganisationRow, kind: OrganisationKind, word: str = "") -> OrganisationRow:
        """Returns the row with this class. `word` is the list's own word for it, if that was not recognised.

        The class also decides whether the organisation has a vote, unless the list says so in its column
        "votes".
        """
        has_own_votes = "votes" in self.details[fold_text(row.name)]
        votes = row.votes if has_own_votes else kind.votes
        return replace(row, kind=kind.slug, votes=votes, class_word=word)

    def resolve_classes(self, registered: set[str]) -> None:
        """In a list of people, gives a class to each organisation that has none.

        That is the community's only class, or the one that the user chose. A missing class is a problem
        unless the organisation's folded name is in `registered`.
        """
        if not self._has_people:
            return
        for index, (number, row) in enumerate(self.rows):
            if row.kind:
                continue
            # On a line without cells, `read_kind` finds the class that the user chose for empty cells.
            line = ListLine(number, cells={}, context=self.context)
            kind = self._only_kind or line.read_kind(is_needed=fold_text(row.name) not in registered)
            if kind:
                self.rows[index] = (number, self._classify(row, kind))
            for fault in line.faults:
                self.problems.add(fault)

    def resolve_parents(self, known_names: Iterable[str]) -> None:
        """Replaces each parent's name by its exact spelling. Reports unknown parents and cycles."""
        spellings = {fold_text(name): name for name in known_names}
        spellings |= {fold_text(row.name): row.name for _, row in self.rows}
        folded_names = sorted(spellings)
        for index, (line, row) in enumerate(self.rows):
            if not self.can_continue:
                break
            if not row.parent:
                continue
            if parent := spellings.get(fold_text(row.parent)):
                self.rows[index] = (line, replace(row, parent=parent))
            else:
                self.problems.add(_describe_unknown_parent(line, row.parent, spellings, folded_names))
        self._report_cycles(spellings)

    def _report_cycles(self, spellings: Mapping[str, str]) -> None:
        """Reports organisations that are their own parent. `spellings` has the names, by folded name."""
        parents = {fold_text(row.name): fold_text(row.parent) for _, row in self.rows if row.parent}
        for first, *others in _find_cycles(parents):
            if not self.can_continue:
                break
            word = quote_text(spellings[first])
            what = phrase("{word} is listed as its own parent organisation", word=word)
            if intermediates := ", ".join(quote_text(spellings[key]) for key in others):
                what = phrase(
                    "{word} is listed as its own parent organisation, via {words}",
                    word=word,
                    words=intermediates,
                )
            line, _ = self.rows[self.row_indexes[first]]
            remedy = phrase("leave the parent empty for the top-level organisation")
            self.problems.add(Problem(line, what, remedy))


def _describe_unknown_parent(
    line: int, parent: str, spellings: Mapping[str, str], folded_names: Sequence[str]
) -> Problem:
    """Returns the problem of an unknown parent. If a known name is similar, the user can choose that one.

    `spellings` has the known names by folded name, and `folded_names` are its keys in alphabetical order.
    """
    position = bisect_left(folded_names, fold_text(parent))
    neighbours = folded_names[max(position - _NEIGHBOURS, 0) : position + _NEIGHBOURS]
    nearest = find_nearest(parent, (spellings[key] for key in neighbours))
    what = phrase("no organisation called {word} was found", word=quote_text(parent))
    if nearest:
        return Problem(line, what, ask_if_meant(nearest), column="parent", value=parent, choices=(nearest,))
    return Problem(line, what, phrase("add a separate line with that name"))


def _split_person(cell: str) -> tuple[str, str]:
    """Returns (name, email address) for a delegate's or alternate's cell. A bare address is the name too."""
    if not cell:
        return "", ""
    name, address = split_name_and_email(cell)
    return name or cell, address


def _read_organisation(line: ListLine, kind: OrganisationKind | None) -> OrganisationRow:
    """Reads a line of a list of organisations."""
    delegate, delegate_address = _split_person(line.read("delegate"))
    alternate, _ = _split_person(line.read("alternate"))
    votes = line.read_votes()
    if votes is None:
        votes = bool(kind and kind.votes)
    row = OrganisationRow(
        name=line.read("name"),
        kind=kind.slug if kind else "",
        votes=votes,
        parent=line.read_corrected("parent"),
        delegate=delegate,
        alternate=alternate,
        mail=line.read_email() or delegate_address,
        language=line.read_language(),
        class_word=line.read_class_word(kind),
    )
    if not fold_text(row.name):
        line.add_fault(phrase("the name is missing"), phrase("enter the organisation’s name"))
    if row.delegate and fold_text(row.delegate) == fold_text(row.alternate):
        what = phrase("{word} is listed as both delegate and alternate", word=quote_text(row.delegate))
        line.add_fault(what, phrase("enter two different people, or only one"))
    return row


def _find_cycles(parents: Mapping[str, str]) -> Iterator[list[str]]:
    """Yields the cycles of a graph in which each node has at most one parent."""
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
