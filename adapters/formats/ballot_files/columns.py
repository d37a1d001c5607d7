"""Finds out which columns of a ballot table are candidates, and which rows are ballots.

`table.py` passes a table with one row per ballot and one column of ranks per candidate. Tables from forms and
spreadsheets contain more: columns for a ballot's number, the voter's name, comments or a weight (how many
people cast that ballot), and rows with totals or subheadings. This module guesses which is which, from
English, French and Spanish headings and from the cells, and reports its guesses in a note for the user.

A `Row` is a line number and a list of cells. `parse_rank` turns a cell into a rank, into 0 if it is empty or
says “no opinion”, or into None for any other text.
"""

import re
from collections.abc import Callable, Collection, Iterator, Sequence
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
    """Whether the voters listed names in order, instead of giving each candidate a rank.

    Candidates who are missing from a ballot then rank last. Only `table.py` reads this.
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
    _, headings = header
    notes = [raw_table.note]

    ballots, sum_lines = _separate_sums([row for row in rows if not _is_separator(row, headings)])
    if sum_lines:
        notes.append(f"{_begin_line_note(sum_lines)} totals and is not counted as a ballot")

    # A row with nothing but one text may be a subheading, so the columns are classified without such rows.
    lone_texts = _find_lone_texts(ballots)
    columns = _Columns(headings, _drop_lines(ballots, lone_texts))
    if columns.ballots:
        notes += columns.classify(raw_table.candidates)
    notes += columns.list_candidate_warnings()
    notes += islice(columns.list_voter_warnings(), MAX_ERRORS)

    subheading_lines = [
        line for line, (index, text) in lone_texts.items() if columns.is_subheading(index, text)
    ]
    if subheading_lines:
        notes.append(
            f"{_begin_line_note(subheading_lines)} only one cell of text and is not counted as a ballot"
        )
        ballots = _drop_lines(ballots, {*subheading_lines})

    if columns.weight_column is None:
        weights = ["1"] * len(ballots)
    else:
        weights = [get_cell(cells, columns.weight_column) for _, cells in ballots]
    other_columns = {*range(len(headings))} - {*columns.candidate_columns}
    table = drop_columns([header, *ballots], other_columns)
    return CleanTable(table, weights, "; ".join(filter(None, notes)))


def get_cell(cells: Sequence[str], index: int) -> str:
    """Returns a row's cell, or "" if the row is too short."""
    return cells[index] if index < len(cells) else ""


def drop_columns(rows: list[Row], columns: Collection[int]) -> list[Row]:
    if not columns:
        return rows
    return [
        (line, [cell for index, cell in enumerate(cells) if index not in columns]) for line, cells in rows
    ]


def _drop_lines(rows: list[Row], lines: Collection[int]) -> list[Row]:
    if not lines:
        return rows
    return [(line, cells) for line, cells in rows if line not in lines]


def _is_separator(row: Row, headings: list[str]) -> bool:
    """Whether a row only repeats the header, or is a line of dashes."""
    _, cells = row
    if any(map(parse_rank, cells)):
        return False
    if cells == headings:
        return True
    texts = [cell for cell in cells if cell]
    return len(texts) > 1 and all(EMPTY_CELL_PLACEHOLDER.fullmatch(text.strip(" :")) for text in texts)


def _find_lone_texts(rows: Sequence[Row]) -> dict[int, tuple[int, str]]:
    """Finds the rows whose only filled cell is a text, and not a rank. Returns {line: (column, text)}."""
    lone_texts: dict[int, tuple[int, str]] = {}
    for line, cells in rows:
        if len(cells) - cells.count("") == 1:
            index, text = next((index, cell) for index, cell in enumerate(cells) if cell)
            if parse_rank(text) is None:
                lone_texts[line] = index, text
    return lone_texts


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
        """Removes the columns of texts, weights and ballot numbers from `candidate_columns`.

        It yields a note about each of them.

        `candidates` has the columns that are already known to be candidates, if any. `candidate_columns` ends
        up empty if the table seems to contain no ranks at all.
        """
        # If the candidates are known, the only other column that matters is the weight.
        if candidates:
            for index in self._remove_columns(lambda index: not self.is_weight(index), keep=candidates):
                yield f"{self.quote_name(index)} is not a candidate"
        for index in self._remove_columns(self.is_text, keep=candidates):
            self.text_columns.append(index)
            yield f"{self.quote_name(index)} contains no ranks and is not counted as a candidate"
        for index in self._remove_columns(self.is_weight, keep=candidates):
            self.weight_column = index
            yield f"{self.quote_name(index)} is read as the number of identical ballots"
            break  # a table has only one weight
        for index in self._remove_columns(self.is_ballot_number, keep=candidates):
            self.numbering_columns.add(index)
            yield f"{self.quote_name(index)} numbers the ballots and is not counted as a candidate"
        # The only remaining column is never removed above, although its heading may show that it is not a
        # candidate either.
        if len(self.header) > 1 and len(self.candidate_columns) == 1:
            remaining_heading = self.header[self.candidate_columns[0]]
            if _heading_matches(remaining_heading, NUMBERING_WORDS | TEXT_WORDS):
                self.candidate_columns.clear()
        if self.text_columns and self._are_texts_the_votes():
            self.candidate_columns.clear()

    def _remove_columns(self, matches: Callable[[int], bool], *, keep: frozenset[int]) -> Iterator[int]:
        """Removes the matching columns from `candidate_columns` one by one, and yields each.

        The columns in `keep` stay, and so does the only remaining column.
        """
        for index in [*self.candidate_columns]:
            if index not in keep and matches(index) and len(self.candidate_columns) > 1:
                self.candidate_columns.remove(index)
                yield index

    def _are_texts_the_votes(self) -> bool:
        """Whether the voters seem to have written candidates' names into the text columns.

        The numbers in the remaining columns are then not ranks. The evidence is numbers that are too high for
        ranks, and texts that repeat within or between columns.
        """
        too_high_count = self._count_ballots_with_too_high_ranks()
        # The filled cells of each text column whose heading does not explain it.
        unexplained_columns = [
            [cells[index] for _, cells in self.ballots if get_cell(cells, index)]
            for index in self.text_columns
            if not _heading_matches(self.header[index], TEXT_WORDS | NUMBERING_WORDS)
        ]
        if len(self.candidate_columns) == 1:
            return too_high_count > 0 or any(unexplained_columns)
        # Candidates' names recur in neighbouring columns: one voter's first choice is another's second.
        shared_texts = {
            text
            for column, next_column in pairwise(unexplained_columns)
            for text in {*column} & {*next_column}
            if parse_rank(text) is None
        }
        if len(shared_texts) > 1 and not self._are_consecutive():
            return True
        are_most_too_high = 2 * too_high_count > len(self.ballots)
        return are_most_too_high and any(len({*column}) < len(column) for column in unexplained_columns)

    def _count_ballots_with_too_high_ranks(self) -> int:
        """Counts the ballots on which a number is higher than the number of candidates."""
        ballots = zip(*(self.ranks[index] for index in self.candidate_columns), strict=True)
        highest_ranks = (max(rank or 0 for rank in ranks) for ranks in ballots)
        return sum(rank > len(self.candidate_columns) for rank in highest_ranks)

    def quote_name(self, index: int) -> str:
        return quote_text(self.header[index]) if self.header[index] else "the first column"

    def is_text(self, index: int) -> bool:
        """Whether a column has no ranks, but for example comments, voters' names or row totals."""
        heading = self.header[index]
        if _heading_matches(heading, NUMBERING_WORDS):
            return self._is_empty(index)  # people delete the voters' names to keep the ballots secret
        if _heading_matches(heading, WEIGHT_WORDS):
            return False
        if heading.endswith("?"):
            return True
        # A column with numbers, such as “Age” or “Total”, needs more evidence than its heading.
        if any(self.ranks[index]):
            if _heading_matches(heading, TEXT_WORDS) and self._spoils_rankings(index):
                return True
            return _heading_matches(heading, _SUM_WORDS) and self._is_row_total(index)
        cells = [cells[index] for _, cells in self.ballots if index < len(cells)]
        if _heading_matches(heading, TEXT_WORDS | NUMBERING_WORDS) or self._are_voters_names(index, cells):
            return True
        # A text of several words is a comment, and not a mistyped rank.
        return any(parse_rank(cell) is None and len(split_normalised(cell)) > 1 for cell in cells)

    def _is_empty(self, index: int) -> bool:
        """Whether no cell of a column has a letter or a digit. Some people write “-” for nothing."""
        return not any(any(map(str.isalnum, get_cell(cells, index))) for _, cells in self.ballots)

    def _are_voters_names(self, index: int, cells: Sequence[str]) -> bool:
        """Whether a column seems to name the voters.

        It does if every ballot has a different text in it, and the only numbers to its left are ballot
        numbers.
        """
        earlier_number_headings = (self.header[other] for other in range(index) if any(self.ranks[other]))
        follows_only_ballot_numbers = all(
            name.casefold() in {*_NUMBER_ABBREVIATIONS, "no", ""} or _heading_matches(name, NUMBERING_WORDS)
            for name in earlier_number_headings
        )
        if not follows_only_ballot_numbers:
            return False
        distinct_texts = {*map(fold_text, cells)} - _SIMPLE_ANSWERS
        return len(distinct_texts) == len(self.ballots)

    def is_weight(self, index: int) -> bool:
        """Whether a column says how many ballots are equal.

        A suitable heading is not enough: “Number” can also number the ballots, and a column without which the
        rankings would have gaps is a candidate.
        """
        if not _heading_matches(self.header[index], WEIGHT_WORDS):
            return False
        if _heading_matches(self.header[index], NUMBERING_WORDS) and _counts_up(self.ranks[index]):
            return False
        completes_rankings = self._are_consecutive() and not self._are_consecutive(without=index)
        return not completes_rankings

    def is_ballot_number(self, index: int) -> bool:
        """Whether a column numbers the ballots: its heading says so, or its rows count 1, 2, 3 and so on."""
        heading = self.header[index]
        folded_heading = fold_text(heading)
        ranks = self.ranks[index]
        are_distinct = len({*ranks}) == len(ranks)
        if heading.casefold() in _NUMBER_ABBREVIATIONS:
            return True
        # None in `ranks` is a text, such as a code or a timestamp.
        if not folded_heading:
            return index == 0 and (None in ranks or are_distinct)
        if _heading_matches(heading, NUMBERING_WORDS):
            return None in ranks or (are_distinct and not self._are_consecutive())
        if folded_heading == "no":
            return are_distinct and self._does_no_mean_number(index)
        if len(ranks) <= 2 or not _counts_up(ranks):
            return False
        has_more_ballots_than_candidates = len(ranks) > len(self.candidate_columns)
        return has_more_ballots_than_candidates or self._spoils_rankings(index)

    def _does_no_mean_number(self, index: int) -> bool:
        """Whether the heading “No” is short for “number”, and not the opposite of “Yes”."""
        is_first = index == self.candidate_columns[0]
        is_already_numbered = any(any(self.ranks[other]) for other in self.numbering_columns)
        if not is_first or is_already_numbered:
            return False
        ranks = self.ranks[index]
        is_too_high = any(rank and rank > len(self.candidate_columns) for rank in ranks)
        if is_too_high or (_counts_up(ranks) and len(ranks) > MAX_CHANCE_SEQUENCE):
            return True
        headings = {fold_text(self.header[other]) for other in self.candidate_columns}
        is_option = not headings.isdisjoint(_YES_HEADINGS) or self._are_consecutive()
        return not is_option

    def is_subheading(self, index: int, text: str) -> bool:
        """Whether a row is a subheading, given that its only filled cell is `text`, in the column `index`.

        It could also be a mistyped rank, or a blank ballot that has only its timestamp or code.
        """
        if index in self.candidate_columns:
            return False  # the row stays, and is later refused as an invalid rank
        is_blank_ballot = index in self.numbering_columns and _BALLOT_ID.fullmatch(text) is not None
        return not is_blank_ballot

    def list_candidate_warnings(self) -> Iterator[str]:
        """Yields a warning for each candidate column that is empty, or looks like weights or numbers."""
        if not self.ballots or len(self.candidate_columns) <= 1:
            return
        for index in self.candidate_columns:
            are_all_too_high = all(rank and rank > len(self.candidate_columns) for rank in self.ranks[index])
            if self._is_empty(index):
                yield (
                    f"{self.quote_name(index)} has no ranks but is counted as a candidate; "
                    "if it is not one, delete it"
                )
            elif are_all_too_high or self._looks_like_ballot_number(index):
                word = "weight" if are_all_too_high else "number"
                yield (
                    f"{self.quote_name(index)} is counted as a candidate; if it is not one, "
                    f"rename it to `{word}`"
                )

    def _looks_like_ballot_number(self, index: int) -> bool:
        """A weaker test than `is_ballot_number`, which is only enough for a warning."""
        ranks = self.ranks[index]
        is_first_and_counts_up = index == 0 and _counts_up(ranks)
        if is_first_and_counts_up and (len(ranks) > 2 or self.header[index].casefold() == "no"):
            return True
        has_different_values = len({*ranks}) > 1
        return has_different_values and self._spoils_rankings(index)

    def list_voter_warnings(self) -> Iterator[str]:
        """Yields warnings about voters with several ballots, and about ballots without a voter."""
        for index, heading in enumerate(self.header):
            if index in self.candidate_columns or not _heading_matches(heading, _VOTER_WORDS):
                continue
            lines_by_voter: dict[str, list[int]] = {}
            for line, cells in self.ballots:
                lines_by_voter.setdefault(clean_cell(get_cell(cells, index)), []).append(line)
            if lines_by_voter.keys() == {""}:  # a column that is completely empty needs no warning
                continue
            for voter, voter_lines in lines_by_voter.items():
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
        row_totals = (sum(filter(None, ranks)) for ranks in ballots)
        return all(map(eq, self.ranks[index], row_totals, strict=False))

    def _spoils_rankings(self, index: int) -> bool:
        """Whether the ballots have ties or gaps with this column, but none without it."""
        return not self._are_consecutive() and self._are_consecutive(without=index)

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
    large to be ranks. A section is the ballots since the previous total, and a subtotal covers only these.
    """
    ballots: list[Row] = []
    sum_lines: list[int] = []
    section_start = 0  # the index in `ballots` from which `column_sums` counts
    column_sums: list[int] = []
    follows_total = False
    for line, cells in rows:
        ranks = [*map(parse_rank, cells)]
        numbers = [rank or 0 for rank in ranks]
        # Whether each number in this row equals the sum of its column in the current section.
        matches_sums = all(
            not number or number == total for number, total in zip_longest(numbers, column_sums, fillvalue=0)
        )
        section_size = len(ballots) - section_start
        is_unlabelled_total = matches_sums and section_size > 1 and max(numbers) > len(cells)
        # A row that contains the rank 1 is a ballot even if a cell says “Total”, unless it matches the sums.
        may_be_total = matches_sums or 1 not in ranks
        if is_unlabelled_total or (may_be_total and has_total_label(cells, ballots, section_start)):
            sum_lines.append(line)
            follows_total = True
            continue
        # The first ballot after a total begins a new section, with its own sums.
        if follows_total:
            section_start = len(ballots)
            column_sums = []
            follows_total = False
        column_sums = [*starmap(add, zip_longest(numbers, column_sums, fillvalue=0))]
        ballots.append((line, cells))
    return ballots, sum_lines


def _list_words(cell: str) -> frozenset[str]:
    return frozenset(word for word in split_normalised(cell) if not word.isdecimal())


def has_total_label(cells: Sequence[str], ballots: Sequence[Row] = (), start: int = 0) -> bool:
    """Whether a cell says “Total”, or “North total” if one of `ballots[start:]` has a cell “North”."""
    for cell in cells:
        if parse_rank(cell) is not None:
            continue
        words = _list_words(cell)
        if words.isdisjoint(_SUM_WORDS):
            continue
        other_words = words - _SUM_WORDS
        if not other_words:
            return True
        cells_above = (cell_above for _, ballot in ballots[start:] for cell_above in ballot)
        if any(_list_words(cell_above) == other_words for cell_above in cells_above):
            return True
    return False
