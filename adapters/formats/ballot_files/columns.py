"""Separates the columns of candidates from others, and ballots from sums and headings between them."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from itertools import count, islice, pairwise, starmap, zip_longest
from operator import add, eq

from adapters.formats.ballot_files.content import MOST_ERRORS
from adapters.formats.ballot_files.ranks import parse_rank
from bot.domain.spelling import fold_text, quote_text
from bot.domain.tables import EMPTY_CELL_PLACEHOLDER, Row, clean_cell
from bot.domain.typed_words import split_normalised

NUMBERS = frozenset(
    split_normalised("""
    id nr num number row line seq sequence ballot paper voter timestamp serial sl sr respondent response code
    pin token reference index uuid submission numero ligne bulletin electeur horodateur reponse repondant fila
    linea papeleta votante marca temporal respuesta codigo""")
)  # fmt: skip
"""Words in the heading of a column that numbers the ballots."""
WEIGHTS = frozenset(
    split_normalised("""
    weight weights count votes ballots quantity seats shares number poids nombre nb nbre voix bulletins sieges
    peso cantidad escanos votos frequency frequence frecuencia ponderation ponderacion""")
)  # fmt: skip
"""Words in the heading of a column that says how many ballots are equal."""
TEXTS = frozenset(
    split_normalised("""
    remark remarks comment comments note notes reason reasons explanation name mail email organisation
    organization region city member delegate role date time feedback country first last surname age year
    phone address start end status validation valid present valide presente statut estado remarque
    remarques commentaire commentaires observation observations motif nom courriel adresse heure pays
    ville membre comentario comentarios observacion observaciones nota notas motivo nombre correo
    organizacion ciudad miembro fecha hora pais""")
)  # fmt: skip
"""Words in the headings of columns with texts, perhaps together with words of `NUMBERS`."""
_VOTERS = frozenset(
    split_normalised(
        "organisation organization name mail email voter nom courriel nombre correo organizacion"
    )
)
"""Words in the heading of a column that names the voters."""
_NOBODY = frozenset({"anonymous", "anonyme", "anonimo"})
"""What forms write if they do not ask who answers."""
_SMALL = frozenset(
    split_normalised("""
    no n s of de du del vote voting voto additional any optional other your autres facultatif adicionales
    opcional otros""")
)  # fmt: skip
"""Other words in such a heading. A candidate can be called “N” or “No”."""
_SIGNS = frozenset({"no.", "nº", "n°", "№", "#", "s/n"})
_YES = frozenset({"yes", "for", "oui", "pour", "si", "a favor"})
"""Options next to a “No” that is an option too."""
_ANSWERS = frozenset({"", "x", "ok", "yes", "no", "oui", "non", "si", "true", "false", "vrai", "faux"})
"""What a column can hold that may belong to a candidate, unlike the names of voters."""
_SUMS = frozenset(
    split_normalised("""
    total totals subtotal subtotals sub grand sum average mean median count number of ballots totaux sous
    somme moyenne mediane nombre de bulletins totales subtotales suma promedio media mediana papeletas""")
)  # fmt: skip
"""Words next to the sums that people calculate below the ballots."""


LEAST = 3
"""Up to this many ballots can have the ranks 1, 2, 3 in a column by chance."""
_CODE = re.compile(r"\d.*|\S*\d\S*")
"""“2 May 2026 10:00” or “R_7k”, but not “Region 2”."""


@dataclass(frozen=True, slots=True)
class Form:
    """A table with a column for each candidate."""

    table: Sequence[Row]
    candidates: frozenset[int] = frozenset()
    """the columns of the candidates; empty if only the cells can show them"""
    note: str = ""
    is_listed: bool = False
    """whether people wrote names: candidates who are not on a ballot rank last"""


@dataclass(frozen=True, slots=True)
class Votes:
    """The candidates and ranks of a table.

    `weights` contains the number of equal ballots for each row, and `note` says what was left out.
    """

    table: Sequence[Row]
    weights: Sequence[str]
    note: str


def separate_votes(form: Form) -> Votes:
    """Removes sums, subheadings, and columns that do not belong to a candidate."""
    top, *below = form.table
    ballots, sums = _separate_sums([row for row in below if not _is_between(row, top)])
    alone = {row[0]: at for row in ballots if (at := _find_single_text(row)) is not None}
    columns = _Columns(top[1], [row for row in ballots if row[0] not in alone] if alone else ballots)
    notes = [form.note, f"{_name_lines(sums)} totals and is not counted as a ballot" if sums else ""]
    notes += columns.choose(form.candidates) if columns.ballots else ()
    notes += [*columns.list_doubts(), *islice(columns.list_voter_doubts(), MOST_ERRORS)]
    # A text under a candidate stays, to be refused later. A number or a code alone is a blank ballot.
    headings = [
        row[0]
        for row in (ballots if alone else ())
        if (at := alone.get(row[0])) is not None and at not in columns.kept
        if at not in columns.numbering or not _CODE.fullmatch(row[1][at])
    ]
    if headings:
        notes.append(f"{_name_lines(headings)} only one cell of text and is not counted as a ballot")
        left_out = {*headings}
        ballots = [row for row in ballots if row[0] not in left_out]
    at = columns.weight
    weights = ["1"] * len(ballots) if at is None else ["".join(cells[at : at + 1]) for _, cells in ballots]
    if gone := {*range(len(top[1]))} - {*columns.kept}:
        top, *ballots = (
            (n, [c for at, c in enumerate(cells) if at not in gone]) for n, cells in (top, *ballots)
        )
    return Votes([top, *ballots], weights, "; ".join(filter(None, notes)))


def _is_between(row: Row, top: Row) -> bool:
    """Whether a row only repeats the header, or draws a line below it."""
    if any(map(parse_rank, row[1])):
        return False
    cells = [*filter(None, row[1])]
    return row[1] == top[1] or (
        len(cells) > 1 and all(EMPTY_CELL_PLACEHOLDER.fullmatch(cell.strip(" :")) for cell in cells)
    )


def _find_single_text(row: Row) -> int | None:
    """The place of a text in an otherwise empty row."""
    if len(row[1]) - row[1].count("") != 1:
        return None
    at = next(at for at, cell in enumerate(row[1]) if cell)
    return at if parse_rank(row[1][at]) is None else None


def _name_lines(lines: Sequence[int]) -> str:
    """The beginning of a sentence about these lines."""
    first, *others = lines
    return f"line {first} (also {_list_lines(others)}) has" if others else f"line {first} has"


def _list_lines(lines: Sequence[int]) -> str:
    return ", ".join(map(str, lines[:MOST_ERRORS])) + (" …" if len(lines) > MOST_ERRORS else "")


@dataclass(slots=True)
class _Columns:
    """The columns of a table. `kept` has the places of those that can belong to candidates."""

    header: Sequence[str]
    ballots: Sequence[Row]
    kept: list[int] = field(init=False)
    numbering: set[int] = field(default_factory=set)
    """columns that number the ballots"""
    texts: list[int] = field(default_factory=list)
    """columns that hold no ranks"""
    weight: int | None = None
    """the column that says how many ballots are equal"""
    ranks: Sequence[Sequence[int | None]] = field(init=False)
    """the ranks in each column"""
    known: dict[tuple[int, ...], bool] = field(default_factory=dict)
    """whether the ranks in these columns are whole"""

    def __post_init__(self) -> None:
        self.kept = [*range(len(self.header))]
        rows = (map(parse_rank, cells) for _, cells in self.ballots)
        self.ranks = [column[1:] for column in zip_longest([0] * len(self.header), *rows, fillvalue=0)]

    def choose(self, candidates: frozenset[int]) -> Iterator[str]:
        """Keeps the columns of candidates and says what the others are."""
        for is_other, reason in (
            (lambda at: candidates and at not in candidates and not self.is_weight(at), "is not a candidate"),
            (self.is_text, "contains no ranks and is not counted as a candidate"),
            (self.is_weight, "is read as the number of identical ballots"),
            (self.is_number, "numbers the ballots and is not counted as a candidate"),
        ):
            for at in filter(is_other, [*self.kept]):
                if len(self.kept) > 1 and at not in candidates:
                    self.kept.remove(at)
                    yield f"{self.quote_name(at)} {reason}"
                    if is_other == self.is_text:
                        self.texts.append(at)
                    if is_other == self.is_number:
                        self.numbering.add(at)
                    if is_other == self.is_weight:
                        self.weight = at
                        break
        if len(self.kept) == 1 < len(self.header) and _is_headed(self.header[self.kept[0]], NUMBERS | TEXTS):
            self.kept.clear()
        if self.texts and self._are_texts_the_votes():
            self.kept.clear()

    def _are_texts_the_votes(self) -> bool:
        """Whether the texts may be names of candidates, and the columns that are left only other numbers."""
        ballots = zip(*(self.ranks[at] for at in self.kept), strict=True)
        beyond = sum(max(rank or 0 for rank in ranks) > len(self.kept) for ranks in ballots)
        unknown = (at for at in self.texts if not _is_headed(self.header[at], TEXTS | NUMBERS))
        columns = [[cells[at] for _, cells in self.ballots if cells[at : at + 1] > [""]] for at in unknown]
        if len(self.kept) == 1:
            return bool(beyond) or any(columns)
        shared = {
            name
            for column, other in pairwise(columns)
            for name in {*column} & {*other}
            if parse_rank(name) is None
        }
        are_ranked = len(shared) > 1 and not self._are_whole()
        return are_ranked or (
            2 * beyond > len(self.ballots) and any(len({*column}) < len(column) for column in columns)
        )

    def quote_name(self, at: int) -> str:
        return quote_text(self.header[at]) if self.header[at] else "the first column"

    def is_text(self, at: int) -> bool:
        """Whether its heading says so, or it has sentences and no ranks."""
        name = self.header[at]
        if _is_headed(name, NUMBERS) or _is_headed(name, WEIGHTS):
            return False
        if name.endswith("?"):
            return True
        if any(self.ranks[at]):
            is_text = _is_headed(name, TEXTS) and self._are_only_others_whole(at)
            return is_text or (_is_headed(name, _SUMS) and self._adds_up(at))
        cells = [cells[at] for _, cells in self.ballots if at < len(cells)]
        before = (self.header[other] for other in range(at) if any(self.ranks[other]))
        is_left = all(text.casefold() in {*_SIGNS, "no", ""} or _is_headed(text, NUMBERS) for text in before)
        are_names = is_left and len({*map(fold_text, cells)} - _ANSWERS) == len(self.ballots)
        return (
            _is_headed(name, TEXTS | NUMBERS)
            or are_names
            or any(parse_rank(cell) is None and len(split_normalised(cell)) > 1 for cell in cells)
        )

    def is_weight(self, at: int) -> bool:
        """Whether it says how many ballots are equal. “Number” can also number them."""
        if not _is_headed(self.header[at], WEIGHTS):
            return False
        numbers = _is_headed(self.header[at], NUMBERS) and _counts_up(self.ranks[at])
        return not numbers and not (self._are_whole() and not self._are_whole(at))

    def is_number(self, at: int) -> bool:
        """Whether it numbers the ballots: by its heading, or because only the others are ranks from 1."""
        given, name = self.ranks[at], fold_text(self.header[at])
        different = len({*given}) == len(given)
        if self.header[at].casefold() in _SIGNS:
            return True
        if not name:
            return not at and (None in given or different)
        if _is_headed(self.header[at], NUMBERS):
            return None in given or (different and not self._are_whole())
        if name == "no":
            others = {fold_text(self.header[other]) for other in self.kept}
            is_option = not others.isdisjoint(_YES) or self._are_whole()
            is_beyond = any(rank and rank > len(self.kept) for rank in given)
            is_sure = is_beyond or (_counts_up(given) and len(given) > LEAST)
            has_number = any(any(self.ranks[other]) for other in self.numbering)
            return different and at == self.kept[0] and not has_number and (is_sure or not is_option)
        beyond = len(given) > len(self.kept)
        return _counts_up(given) and len(given) > 2 and (beyond or self._are_only_others_whole(at))

    def list_doubts(self) -> Iterator[str]:
        """Says which candidates may be none."""
        for at in self.kept if self.ballots and len(self.kept) > 1 else ():
            given = self.ranks[at]
            is_weight = all(rank and rank > len(self.kept) for rank in given)
            is_first = not at and (len(given) > 2 or self.header[at].casefold() == "no")
            if (
                is_weight
                or (is_first and _counts_up(given))
                or (len({*given}) > 1 and self._are_only_others_whole(at))
            ):
                word = "weight" if is_weight else "number"
                yield (
                    f"{self.quote_name(at)} is counted as a candidate; if it is not one, "
                    f"rename it to `{word}`"
                )

    def list_voter_doubts(self) -> Iterator[str]:
        """Says which voters have several ballots, and which ballots name none."""
        for at, name in enumerate(self.header):
            if at in self.kept or not _is_headed(name, _VOTERS):
                continue
            lines: dict[str, list[int]] = {}
            for line, cells in self.ballots:
                lines.setdefault(clean_cell("".join(cells[at : at + 1])), []).append(line)
            for voter, several in lines.items() if len(lines) > 1 or "" not in lines else ():
                if not voter:
                    yield f"line {_list_lines(several)} has no {self.quote_name(at)} but is still counted"
                elif len(several) > 1 and fold_text(voter) not in _NOBODY:
                    yield f"lines {_list_lines(several)} are all from {quote_text(voter)} and are all counted"

    def _adds_up(self, at: int) -> bool:
        ballots = zip(*(self.ranks[other] for other in self.kept if other != at), strict=True)
        return all(map(eq, self.ranks[at], (sum(filter(None, ranks)) for ranks in ballots)))

    def _are_only_others_whole(self, at: int) -> bool:
        return not self._are_whole() and self._are_whole(at)

    def _are_whole(self, but: int | None = None) -> bool:
        """Whether every ballot ranks 1, 2, 3 and so on in the columns, without ties and gaps."""
        columns = tuple(at for at in self.kept if at != but)
        if columns not in self.known:
            ballots = zip(*(self.ranks[at] for at in columns), strict=True)
            self.known[columns] = all(map(_is_whole, ballots))
        return self.known[columns]


def _is_whole(ranks: Sequence[int | None]) -> bool:
    given: list[int] = [rank for rank in ranks if rank]
    return len({*given}) == len(given) == max(given, default=0)


def _counts_up(ranks: Sequence[int | None]) -> bool:
    return all(map(eq, ranks, count(1)))


def _is_headed(name: str, words: frozenset[str]) -> bool:
    heading = {*split_normalised(name)} - _SMALL
    return bool(heading) and words.issuperset(heading)


def _separate_sums(rows: Sequence[Row]) -> tuple[list[Row], list[int]]:
    """The ballots, and the lines that say that they add them up, or have the sum of each column."""
    ballots, sums = list[Row](), list[int]()
    start, added = 0, list[int]()
    for line, cells in rows:
        ranks = [*map(parse_rank, cells)]
        numbers = [rank or 0 for rank in ranks]
        is_sum = all(not part or part == total for part, total in zip_longest(numbers, added, fillvalue=0))
        is_large = is_sum and len(ballots) - start > 1 and max(numbers) > len(cells)
        if is_large or ((is_sum or 1 not in ranks) and says_sum(cells, ballots, start)):
            sums.append(line)
            continue
        if sums and start < len(ballots) and sums[-1] > ballots[-1][0]:
            start, added = len(ballots), []
        added = [*starmap(add, zip_longest(numbers, added, fillvalue=0))]
        ballots.append((line, cells))
    return ballots, sums


def _list_words(cell: str) -> frozenset[str]:
    return frozenset(word for word in split_normalised(cell) if not word.isdecimal())


def says_sum(cells: Sequence[str], ballots: Sequence[Row] = (), start: int = 0) -> bool:
    """Whether a text says “Total”, or “North total” below ballots from North."""
    for cell in cells:
        words = _list_words(cell) if parse_rank(cell) is None else frozenset()
        if words & _SUMS:
            other_words = words - _SUMS
            if not other_words or any(
                _list_words(c) == other_words for _, others in ballots[start:] for c in others
            ):
                return True
    return False
