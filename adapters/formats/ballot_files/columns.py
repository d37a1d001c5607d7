"""Finds out which columns of a ballot table are candidates, and which rows are ballots.

`table.py` passes a table with one row per ballot and one column of ranks per candidate. Tables from forms and
spreadsheets contain more: columns for a ballot's number, the voter's name, comments or a weight (how many
people cast that ballot), and rows with totals or subheadings. This module guesses which is which, from
English, French and Spanish headings and from the cells, and reports its guesses in a note for the user.

A `Row` is a line number and a list of cells. `parse_rank` turns a cell into a rank, into 0 if it is empty or
says “no opinion”, or into None for any other text.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from itertools import count, islice, pairwise, starmap, zip_longest
from operator import add, eq

from adapters.formats.ballot_files.content import MAX_ERRORS
from adapters.formats.ballot_files.ranks import parse_rank
from bot.domain.spelling import fold_text, quote_text
from bot.domain.tables import EMPTY_CELL_PLACEHOLDER, Row, clean_cell
from bot.domain.typed_words import split_normalised

NUMBERING_WORDS = frozenset(
    split_normalised("""
    id nr num number row line seq sequence ballot paper voter timestamp serial sl sr respondent response code
    pin token reference index uuid submission numero ligne bulletin electeur horodateur reponse repondant fila
    linea papeleta votante marca temporal respuesta codigo""")
)  # fmt: skip
"""Words in the heading of a column that numbers the ballots."""
WEIGHT_WORDS = frozenset(
    split_normalised("""
    weight weights count votes ballots quantity seats shares number poids nombre nb nbre voix bulletins sieges
    peso cantidad escanos votos frequency frequence frecuencia ponderation ponderacion""")
)  # fmt: skip
"""Words in the heading of a column that says how many ballots are equal."""
TEXT_WORDS = frozenset(
    split_normalised("""
    remark remarks comment comments note notes reason reasons explanation name mail email organisation
    organization region city member delegate role date time feedback country first last surname age year
    phone address start end status validation valid present valide presente statut estado remarque
    remarques commentaire commentaires observation observations motif nom courriel adresse heure pays
    ville membre comentario comentarios observacion observaciones nota notas motivo nombre correo
    organizacion ciudad miembro fecha hora pais""")
)  # fmt: skip
"""Words in the heading of a column of text. They may be combined with `NUMBERING_WORDS`."""
_VOTER_WORDS = frozenset(
    split_normalised(
        "organisation organization name mail email voter nom courriel nombre correo organizacion"
    )
)
"""Words in the heading of a column that names the voters."""
_ANONYMOUS_NAMES = frozenset({"anonymous", "anonyme", "anonimo"})
"""What forms write as the voter's name if they do not ask who answers."""
_FILLER_WORDS = frozenset(
    split_normalised("""
    no n s of de du del vote voting voto additional any optional other your autres facultatif adicionales
    opcional otros""")
)  # fmt: skip
"""Words that are ignored in a heading. Alone they prove nothing: a candidate can be called “N” or “No”."""
_NUMBER_ABBREVIATIONS = frozenset({"no.", "nº", "n°", "№", "#", "s/n"})
_YES_HEADINGS = frozenset({"yes", "for", "oui", "pour", "si", "a favor"})
"""If a column has one of these headings, a column “No” is the opposite option, and not short for “number”."""
_SIMPLE_ANSWERS = frozenset({"", "x", "ok", "yes", "no", "oui", "non", "si", "true", "false", "vrai", "faux"})
"""Texts that can appear in a candidate's column, and so are not taken for the names of voters."""
_SUM_WORDS = frozenset(
    split_normalised("""
    total totals subtotal subtotals sub grand sum average mean median count number of ballots totaux sous
    somme moyenne mediane nombre de bulletins totales subtotales suma promedio media mediana papeletas""")
)  # fmt: skip
"""Words next to the sums that people calculate below the ballots."""


MAX_CHANCE_SEQUENCE = 3
"""Up to this many ballots can have the ranks 1, 2, 3 in a column by chance."""
_BALLOT_ID = re.compile(r"\d.*|\S*\d\S*")
"""A timestamp or code that identifies a ballot: “2 May 2026 10:00” or “R_7k”, but not “Region 2”."""


@dataclass(frozen=True, slots=True)
class RawTable:
    """A table with a column of ranks for each candidate, which may still have other columns and rows."""

    table: Sequence[Row]
    """The header, followed by the other rows."""
    candidates: frozenset[int] = frozenset()
    """The indexes of the candidates' columns. Empty if they have to be guessed from the cells."""
    note: str = ""
    """What was guessed while the table was read, for the user."""
    is_listed: bool = False
    """Whether the voters listed names, and did not give ranks.

    Candidates missing from a ballot then rank last.
    """


@dataclass(frozen=True, slots=True)
class CleanTable:
    """A table that has only the candidates' columns, and only ballots below its header.

    `weights` contains the number of equal ballots for each row, and `note` says what was left out.
    """

    table: Sequence[Row]
    weights: Sequence[str]
    note: str


def clean_table(raw_table: RawTable) -> CleanTable:
    """Removes sums, subheadings, and columns that do not belong to a candidate."""
    header, *rows = raw_table.table
    ballots, sum_lines = _separate_sums([row for row in rows if not _is_separator(row, header)])
    # The rows with nothing but one text, as {line number: column}. They may be subheadings.
    lone_text_columns = {row[0]: index for row in ballots if (index := _find_single_text(row)) is not None}
    columns = _Columns(
        header[1],
        [row for row in ballots if row[0] not in lone_text_columns] if lone_text_columns else ballots,
    )
    notes = [
        raw_table.note,
        f"{_begin_line_note(sum_lines)} totals and is not counted as a ballot" if sum_lines else "",
    ]
    notes += columns.classify(raw_table.candidates) if columns.ballots else ()
    notes += [*columns.list_candidate_warnings(), *islice(columns.list_voter_warnings(), MAX_ERRORS)]
    # Such a row is a subheading, with two exceptions. A text in a candidate's column stays, to be refused
    # later. A number or code in a column that numbers the ballots is a blank ballot.
    headings = [
        row[0]
        for row in (ballots if lone_text_columns else ())
        if (index := lone_text_columns.get(row[0])) is not None and index not in columns.candidate_columns
        if index not in columns.numbering_columns or not _BALLOT_ID.fullmatch(row[1][index])
    ]
    if headings:
        notes.append(f"{_begin_line_note(headings)} only one cell of text and is not counted as a ballot")
        heading_lines = {*headings}
        ballots = [row for row in ballots if row[0] not in heading_lines]
    index = columns.weight_column
    weights = (
        ["1"] * len(ballots) if index is None else ["".join(cells[index : index + 1]) for _, cells in ballots]
    )
    if dropped_columns := {*range(len(header[1]))} - {*columns.candidate_columns}:
        header, *ballots = (
            (n, [c for index, c in enumerate(cells) if index not in dropped_columns])
            for n, cells in (header, *ballots)
        )
    return CleanTable([header, *ballots], weights, "; ".join(filter(None, notes)))


def _is_separator(row: Row, header: Row) -> bool:
    """Whether a row only repeats the header, or is a line of dashes."""
    if any(map(parse_rank, row[1])):
        return False
    cells = [*filter(None, row[1])]
    return row[1] == header[1] or (
        len(cells) > 1 and all(EMPTY_CELL_PLACEHOLDER.fullmatch(cell.strip(" :")) for cell in cells)
    )


def _find_single_text(row: Row) -> int | None:
    """Returns the index of a row's only filled cell. Returns None if there are more, or if it is a rank."""
    if len(row[1]) - row[1].count("") != 1:
        return None
    index = next(index for index, cell in enumerate(row[1]) if cell)
    return index if parse_rank(row[1][index]) is None else None


def _begin_line_note(lines: Sequence[int]) -> str:
    """Returns the beginning of a note about these lines, such as “line 4 (also 9, 12) has”."""
    first, *others = lines
    return f"line {first} (also {_format_lines(others)}) has" if others else f"line {first} has"


def _format_lines(lines: Sequence[int]) -> str:
    return ", ".join(map(str, lines[:MAX_ERRORS])) + (" …" if len(lines) > MAX_ERRORS else "")


@dataclass(slots=True)
class _Columns:
    """Classifies the columns of a table. Each column is identified by its index."""

    header: Sequence[str]
    ballots: Sequence[Row]
    candidate_columns: list[int] = field(init=False)
    """The columns that can still belong to candidates.

    At first these are all; `classify` removes the others.
    """
    numbering_columns: set[int] = field(default_factory=set)
    """The columns that number the ballots."""
    text_columns: list[int] = field(default_factory=list)
    """The columns that contain no ranks."""
    weight_column: int | None = None
    """The column that says how many ballots are equal, if there is one."""
    ranks: Sequence[Sequence[int | None]] = field(init=False)
    """The parsed cells, as `ranks[column][ballot]`."""
    consecutive_cache: dict[tuple[int, ...], bool] = field(default_factory=dict)
    """The results of `_are_consecutive`, by the columns that it has checked."""

    def __post_init__(self) -> None:
        self.candidate_columns = [*range(len(self.header))]
        rows = (map(parse_rank, cells) for _, cells in self.ballots)
        # Transposes the rows. The extra row of zeros gives each heading a column, even if all rows are
        # shorter.
        self.ranks = [column[1:] for column in zip_longest([0] * len(self.header), *rows, fillvalue=0)]

    def classify(self, candidates: frozenset[int]) -> Iterator[str]:
        """Removes all other columns from `candidate_columns`, and yields a note about each.

        `candidates` has the columns that are already known to be candidates, if any. `candidate_columns` ends
        up empty if the table seems to contain no ranks at all.
        """
        for is_other, reason in (
            (
                lambda index: candidates and index not in candidates and not self.is_weight(index),
                "is not a candidate",
            ),
            (self.is_text, "contains no ranks and is not counted as a candidate"),
            (self.is_weight, "is read as the number of identical ballots"),
            (self.is_ballot_number, "numbers the ballots and is not counted as a candidate"),
        ):
            for index in filter(is_other, [*self.candidate_columns]):
                if len(self.candidate_columns) > 1 and index not in candidates:
                    self.candidate_columns.remove(index)
                    yield f"{self.quote_name(index)} {reason}"
                    if is_other == self.is_text:
                        self.text_columns.append(index)
                    if is_other == self.is_ballot_number:
                        self.numbering_columns.add(index)
                    if is_other == self.is_weight:
                        self.weight_column = index
                        break
        # The loop never removes the only remaining column, although its heading may show that it is not a
        # candidate either.
        if len(self.candidate_columns) == 1 < len(self.header) and _heading_matches(
            self.header[self.candidate_columns[0]], NUMBERING_WORDS | TEXT_WORDS
        ):
            self.candidate_columns.clear()
        if self.text_columns and self._are_texts_the_votes():
            self.candidate_columns.clear()

    def _are_texts_the_votes(self) -> bool:
        """Whether the votes seem to be names in the text columns, and the other numbers are not ranks.

        The evidence is numbers that are too high for ranks, and texts that repeat within or between columns.
        """
        ballots = zip(*(self.ranks[index] for index in self.candidate_columns), strict=True)
        too_high_count = sum(
            max(rank or 0 for rank in ranks) > len(self.candidate_columns) for ranks in ballots
        )
        unexplained_columns = (
            index
            for index in self.text_columns
            if not _heading_matches(self.header[index], TEXT_WORDS | NUMBERING_WORDS)
        )
        # The filled cells of each text column whose heading does not explain it.
        columns = [
            [cells[index] for _, cells in self.ballots if cells[index : index + 1] > [""]]
            for index in unexplained_columns
        ]
        if len(self.candidate_columns) == 1:
            return bool(too_high_count) or any(columns)
        shared_texts = {
            name
            for column, other in pairwise(columns)
            for name in {*column} & {*other}
            if parse_rank(name) is None
        }
        are_names_ranked = len(shared_texts) > 1 and not self._are_consecutive()
        return are_names_ranked or (
            2 * too_high_count > len(self.ballots) and any(len({*column}) < len(column) for column in columns)
        )

    def quote_name(self, index: int) -> str:
        return quote_text(self.header[index]) if self.header[index] else "the first column"

    def is_text(self, index: int) -> bool:
        """Whether a column has no ranks, but for example comments, voters' names or row totals."""
        name = self.header[index]
        if _heading_matches(name, NUMBERING_WORDS) or _heading_matches(name, WEIGHT_WORDS):
            return False
        if name.endswith("?"):
            return True
        if any(self.ranks[index]):
            is_text = _heading_matches(name, TEXT_WORDS) and self._spoils_rankings(index)
            return is_text or (_heading_matches(name, _SUM_WORDS) and self._is_row_total(index))
        cells = [cells[index] for _, cells in self.ballots if index < len(cells)]
        earlier_headings = (self.header[other] for other in range(index) if any(self.ranks[other]))
        # A column has the voters' names if only ballot numbers come before it, and every row has a different
        # text.
        is_before_ranks = all(
            text.casefold() in {*_NUMBER_ABBREVIATIONS, "no", ""} or _heading_matches(text, NUMBERING_WORDS)
            for text in earlier_headings
        )
        are_names = is_before_ranks and len({*map(fold_text, cells)} - _SIMPLE_ANSWERS) == len(self.ballots)
        return (
            _heading_matches(name, TEXT_WORDS | NUMBERING_WORDS)
            or are_names
            or any(parse_rank(cell) is None and len(split_normalised(cell)) > 1 for cell in cells)
        )

    def is_weight(self, index: int) -> bool:
        """Whether a column says how many ballots are equal.

        A suitable heading is not enough: “Number” can also number the ballots, and a column without which the
        rankings would have gaps is a candidate.
        """
        if not _heading_matches(self.header[index], WEIGHT_WORDS):
            return False
        is_numbering = _heading_matches(self.header[index], NUMBERING_WORDS) and _counts_up(self.ranks[index])
        return not is_numbering and not (self._are_consecutive() and not self._are_consecutive(index))

    def is_ballot_number(self, index: int) -> bool:
        """Whether a column numbers the ballots: its heading says so, or it counts 1, 2, 3 downwards."""
        ranks, name = self.ranks[index], fold_text(self.header[index])
        are_distinct = len({*ranks}) == len(ranks)
        if self.header[index].casefold() in _NUMBER_ABBREVIATIONS:
            return True
        if not name:
            return not index and (None in ranks or are_distinct)
        if _heading_matches(self.header[index], NUMBERING_WORDS):
            return None in ranks or (are_distinct and not self._are_consecutive())
        # “No” can be short for “number”, or the option that is the opposite of “Yes”.
        if name == "no":
            others = {fold_text(self.header[other]) for other in self.candidate_columns}
            is_option = not others.isdisjoint(_YES_HEADINGS) or self._are_consecutive()
            is_too_high = any(rank and rank > len(self.candidate_columns) for rank in ranks)
            is_sure = is_too_high or (_counts_up(ranks) and len(ranks) > MAX_CHANCE_SEQUENCE)
            has_number = any(any(self.ranks[other]) for other in self.numbering_columns)
            return (
                are_distinct
                and index == self.candidate_columns[0]
                and not has_number
                and (is_sure or not is_option)
            )
        has_more_rows_than_ranks = len(ranks) > len(self.candidate_columns)
        return (
            _counts_up(ranks)
            and len(ranks) > 2
            and (has_more_rows_than_ranks or self._spoils_rankings(index))
        )

    def list_candidate_warnings(self) -> Iterator[str]:
        """Yields a warning for each candidate column that looks like a weight or a ballot number."""
        for index in self.candidate_columns if self.ballots and len(self.candidate_columns) > 1 else ():
            ranks = self.ranks[index]
            is_weight = all(rank and rank > len(self.candidate_columns) for rank in ranks)
            is_first = not index and (len(ranks) > 2 or self.header[index].casefold() == "no")
            if (
                is_weight
                or (is_first and _counts_up(ranks))
                or (len({*ranks}) > 1 and self._spoils_rankings(index))
            ):
                word = "weight" if is_weight else "number"
                yield (
                    f"{self.quote_name(index)} is counted as a candidate; if it is not one, "
                    f"rename it to `{word}`"
                )

    def list_voter_warnings(self) -> Iterator[str]:
        """Yields warnings about voters with several ballots, and about ballots without a voter."""
        for index, name in enumerate(self.header):
            if index in self.candidate_columns or not _heading_matches(name, _VOTER_WORDS):
                continue
            lines_by_voter: dict[str, list[int]] = {}
            for line, cells in self.ballots:
                lines_by_voter.setdefault(clean_cell("".join(cells[index : index + 1])), []).append(line)
            # A column that is completely empty needs no warning.
            for voter, voter_lines in (
                lines_by_voter.items() if len(lines_by_voter) > 1 or "" not in lines_by_voter else ()
            ):
                if not voter:
                    yield (
                        f"line {_format_lines(voter_lines)} has no {self.quote_name(index)} "
                        "but is still counted"
                    )
                elif len(voter_lines) > 1 and fold_text(voter) not in _ANONYMOUS_NAMES:
                    yield (
                        f"lines {_format_lines(voter_lines)} are all from {quote_text(voter)} "
                        "and are all counted"
                    )

    def _is_row_total(self, index: int) -> bool:
        """Whether each cell of the column is the sum of the other ranks in its row."""
        ballots = zip(*(self.ranks[other] for other in self.candidate_columns if other != index), strict=True)
        return all(map(eq, self.ranks[index], (sum(filter(None, ranks)) for ranks in ballots)))

    def _spoils_rankings(self, index: int) -> bool:
        """Whether the ballots have ties or gaps with this column, but none without it."""
        return not self._are_consecutive() and self._are_consecutive(index)

    def _are_consecutive(self, without: int | None = None) -> bool:
        """Whether every ballot ranks 1, 2, 3… with no ties or gaps, ignoring the column `without`."""
        columns = tuple(index for index in self.candidate_columns if index != without)
        if columns not in self.consecutive_cache:
            ballots = zip(*(self.ranks[index] for index in columns), strict=True)
            self.consecutive_cache[columns] = all(map(_is_consecutive, ballots))
        return self.consecutive_cache[columns]


def _is_consecutive(ranks: Sequence[int | None]) -> bool:
    """Whether one ballot's ranks are 1 to n in any order. Cells without a rank are ignored."""
    given_ranks: list[int] = [rank for rank in ranks if rank]
    return len({*given_ranks}) == len(given_ranks) == max(given_ranks, default=0)


def _counts_up(ranks: Sequence[int | None]) -> bool:
    """Whether the values are exactly 1, 2, 3 and so on, in this order."""
    return all(map(eq, ranks, count(1)))


def _heading_matches(name: str, words: frozenset[str]) -> bool:
    """Whether the heading `name` consists of these `words`, apart from filler words."""
    heading = {*split_normalised(name)} - _FILLER_WORDS
    return bool(heading) and words.issuperset(heading)


def _separate_sums(rows: Sequence[Row]) -> tuple[list[Row], list[int]]:
    """Returns the ballots, and the line numbers of the rows that are totals.

    A row is a total if it is labelled as one, or if it has the sums of the ballots above it and these are too
    large to be ranks. A subtotal covers only the ballots since the previous total.
    """
    ballots, sum_lines = list[Row](), list[int]()
    section_start, column_sums = 0, list[int]()
    for line, cells in rows:
        ranks = [*map(parse_rank, cells)]
        numbers = [rank or 0 for rank in ranks]
        is_sum = all(
            not part or part == total for part, total in zip_longest(numbers, column_sums, fillvalue=0)
        )
        is_large = is_sum and len(ballots) - section_start > 1 and max(numbers) > len(cells)
        if is_large or ((is_sum or 1 not in ranks) and has_total_label(cells, ballots, section_start)):
            sum_lines.append(line)
            continue
        # The first ballot after a total begins a new section, with its own sums.
        if sum_lines and section_start < len(ballots) and sum_lines[-1] > ballots[-1][0]:
            section_start, column_sums = len(ballots), []
        column_sums = [*starmap(add, zip_longest(numbers, column_sums, fillvalue=0))]
        ballots.append((line, cells))
    return ballots, sum_lines


def _list_words(cell: str) -> frozenset[str]:
    return frozenset(word for word in split_normalised(cell) if not word.isdecimal())


def has_total_label(cells: Sequence[str], ballots: Sequence[Row] = (), start: int = 0) -> bool:
    """Whether a cell says “Total”, or “North total” if one of `ballots[start:]` has a cell “North”."""
    for cell in cells:
        words = _list_words(cell) if parse_rank(cell) is None else frozenset()
        if words & _SUM_WORDS:
            other_words = words - _SUM_WORDS
            if not other_words or any(
                _list_words(c) == other_words for _, others in ballots[start:] for c in others
            ):
                return True
    return False
