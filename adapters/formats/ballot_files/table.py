"""Reads ballots from tables, as spreadsheets, forms and Condorcet services save them."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from itertools import accumulate, islice, takewhile, zip_longest
from typing import NoReturn

from adapters.file_problems import Problem
from adapters.formats.ballot_files.columns import Form, says_sum, separate_votes
from adapters.formats.ballot_files.content import (
    MOST_CANDIDATES,
    MOST_ERRORS,
    BallotErrors,
    BallotFile,
    check_names,
    make_printable,
)
from adapters.formats.ballot_files.ranks import parse_rank, read_place
from bot.domain.counting.count import Ranking, build_ranking, gather_ballots
from bot.domain.spelling import fold_text, quote_text
from bot.domain.tables import Row, clean_cell, read_rows
from bot.domain.typed_words import split_normalised

_GRID = re.compile(r"(.+?)\s*\[(.+)\]")
"""The question and a candidate or a place, as Google Forms writes them."""
_SWAPPED = frozenset({"candidate", "candidates", "candidat", "candidats", "candidato", "candidatos"})
"""Headings above the candidates if each has a line."""
_BALLOTS = frozenset({"ballot", "voter", "bulletin", "electeur", "papeleta", "votante"})


def read_table(text: str, file: str, note: str) -> BallotFile:
    """Reads the ballots; raises BallotErrors with all errors."""
    table = [(line, [*map(str.strip, cells)]) for line, cells in read_rows(text)]
    _check_beginning(file, table)
    form = _read_form(file, _drop_empty_columns(_skip_title(table)))
    votes = separate_votes(form)
    (top, header), *ballots = votes.table
    names = [make_printable(clean_cell(cell)) for cell in header]
    while names and not names[-1]:
        names.pop()
    problems = list(check_names(file, [(top, name) for name in names]))
    if not ballots:
        problems.append(Problem(file, top, "no ballots", "add one row of ranks per ballot below the names"))
    numbers = Counter[tuple[int | None, ...]]()
    for row, weight in zip(ballots, votes.weights, strict=True):
        ranks, many = tuple(map(parse_rank, row[1])), parse_rank("".join(weight.split()))  # “1 200”
        if len(ranks) != len(names) or None in ranks:
            problems += _check_row(file, row, names)
        if not many:
            what = (
                f"{quote_text(weight)} is not a valid number of ballots"
                if weight
                else "the weight is missing"
            )
            problems.append(Problem(file, row[0], what, "use a whole number of 1 or more"))
        if len(problems) >= MOST_ERRORS:
            break
        numbers[ranks] += many or 0
    if not names or (problems and ballots and not any(map(any, numbers))):
        remedy = (
            "put ranks below the candidates' names, or use the headings `1st choice`, `2nd choice` "
            "for columns of names"
        )
        _refuse(file, top, "no ranks were found", remedy)
    if problems:
        raise BallotErrors(problems)
    rankings = ((_read_ranking(names, ranks, form.is_listed), many) for ranks, many in numbers.items())
    notes = filter(None, (note, votes.note, _warn_nameless(names)))
    return BallotFile("", None, gather_ballots(names, rankings), "; ".join(notes))


def _refuse(file: str, line: int, what: str, remedy: str) -> NoReturn:
    raise BallotErrors([Problem(file, line, what, remedy)])


def _check_beginning(file: str, table: Sequence[Row]) -> None:
    """Refuses an empty table, and Qualtrics' lines of codes, questions and ids. Its workbooks have no ids."""
    if not table:
        _refuse(file, 1, "the file is empty", "start with a row of candidates' names")
    cells = {cell for _, row in table[:3] for cell in row}
    if cells >= {"ResponseId", "Response ID"} or any(cell.startswith('{"ImportId"') for cell in cells):
        what = "this is a Qualtrics export, which can contain previews and unfinished responses"
        remedy = "delete those, and keep only the columns with ranks below one row of candidates' names"
        _refuse(file, table[0][0], what, remedy)


def _skip_title(table: list[Row]) -> list[Row]:
    """Drops everything before the header, which is the fullest line above the ranks."""
    above = list(takewhile(lambda row: _count_filled(row) < 2 or not any(map(parse_rank, row[1])), table))
    header = max(range(len(above)), key=lambda at: (_count_filled(above[at]), -at), default=0)
    if _is_above_names(table[len(above) :]) and _count_filled(table[header]) < _count_filled(
        table[len(above)]
    ):
        return table[len(above) :]
    if header + 1 < len(above) and _is_below_groups(table[header + 1][1], table[header][1]):
        groups: Iterator[str] = accumulate(table[header][1], lambda before, name: name or before)
        names = zip_longest(groups, table[header + 1][1], fillvalue="")
        grid = [f"{group} [{name}]" if name else group for group, name in names]
        return [(table[header + 1][0], grid), *table[header + 2 :]]
    return table[header:]


def _is_above_names(table: Sequence[Row]) -> bool:
    """Whether the first line says places, such as “1st choice”, and the next one has names there."""
    if len(table) < 2:
        return False
    (_, header), (_, below), *_ = table
    ranks = [parse_rank(cell) for name, cell in zip(header, below, strict=False) if read_place(name)[0]]
    return None in ranks and not any(ranks)


def _is_below_groups(cells: Sequence[str], groups: Sequence[str]) -> bool:
    """Whether names are only under a question that has several columns, as SurveyMonkey writes them."""
    return _count_filled((0, [*cells])) > 1 and not any(
        cell and group and after for cell, group, after in zip(cells, groups, [*groups[1:], ""], strict=False)
    )


def _count_filled(row: Row) -> int:
    return len(row[1]) - row[1].count("")


def _drop_empty_columns(table: list[Row]) -> list[Row]:
    gaps = {at for at, name in enumerate(table[0][1]) if not name}
    for _, cells in table:
        gaps = {at for at in gaps if not "".join(cells[at : at + 1])}
        if not gaps:
            return table
    return [(line, [cell for at, cell in enumerate(cells) if at not in gaps]) for line, cells in table]


def _read_form(file: str, table: list[Row]) -> Form:
    """Finds the candidates in the answers to a form; raises BallotErrors if that is not possible."""
    (top, header), *below = table
    names = [clean_cell(name) for name in header]
    grids = {at: grid for at, name in enumerate(names) if (grid := _GRID.fullmatch(name))}
    questions: dict[str, list[int]] = {}
    for at, grid in grids.items():
        questions.setdefault(grid[1], []).append(at)
    ranked = {
        question: columns
        for question, columns in questions.items()
        if len(columns) > 1
        if _has_ranks(below, columns)
    }
    places = _find_places(file, table, names)
    several = ranked if len(ranked) > 1 else [names[at] for at, place in places if place == 1]
    if len(several) > 1:
        quoted = ", ".join(map(quote_text, islice(dict.fromkeys(several), MOST_ERRORS)))
        _refuse(
            file,
            top,
            f"the file contains answers to several questions: {quoted}",
            "keep only the columns for one question",
        )
    for columns in ranked.values():
        candidates = {at: grids[at][2] for at in columns}
        return Form(
            [(top, [candidates.get(at, name) for at, name in enumerate(names)]), *below], frozenset(columns)
        )
    if places:
        orders = [[cells[at] if at < len(cells) else "" for at, _ in places] for _, cells in below]
        return _list_names(file, table, {at for at, _ in places}, orders)
    if lists := _find_lists(below, len(names)):
        return _list_names(file, table, *lists)
    if fold_text(names[0]) in _SWAPPED or sum(map(_is_ballot, names)) > 1:
        _refuse(
            file,
            top,
            "the file has one row per candidate",
            "swap rows and columns, so that each row is one ballot",
        )
    return Form(table)


def _is_ballot(heading: str) -> bool:
    words = {*split_normalised(heading)}
    return not words.isdisjoint(_BALLOTS) and any(map(str.isdecimal, words))


def _find_lists(ballots: Sequence[Row], width: int) -> tuple[set[int], list[list[str]]] | None:
    """The column in which every ballot orders the same names, as Microsoft Forms writes them: “Ana;Ben;”."""
    for at in range(width):
        answers = ("".join(cells[at : at + 1]).strip("; ") for _, cells in ballots)
        if ";" not in next(filter(None, answers), ""):
            continue
        lists = [[*filter(None, "".join(cells[at : at + 1]).split(";"))] for _, cells in ballots]
        # A question with several choices looks alike, but always keeps the order of the form.
        orders = {tuple(ranking) for ranking in lists if ranking}
        if len(orders) > 1 and len({*map(frozenset, orders)}) == 1:
            return {at}, lists
    return None


def _has_ranks(ballots: Iterable[Row], columns: Iterable[int]) -> bool:
    return any(parse_rank(cell) for _, cells in ballots for at in columns for cell in cells[at : at + 1])


def _find_places(file: str, table: Sequence[Row], names: Sequence[str]) -> list[tuple[int, int]]:
    """The columns with names of candidates, each with its place, in order: “1st choice”, “2nd choice”."""
    headings = [(at, *read_place(name.partition("[")[2] or name)) for at, name in enumerate(names)]
    places = sorted((place, at) for at, place, _ in headings if place)
    if not places or places[0][0] != 1:
        return []
    for line, cells in table[1:]:
        ranks = [cell for _, at in places for cell in cells[at : at + 1] if parse_rank(cell)]
        if ranks and not says_sum(cells):
            if any(is_ordinal for _, _, is_ordinal in headings):
                what = f"{quote_text(ranks[0])} is not a candidate's name"
                _refuse(file, line, what, f"enter names in the column {quote_text(names[places[0][1]])}")
            return []  # candidates who are called “Choice 1”
    numbers = {place for place, _ in places}
    if missing := next((place for place in range(1, max(numbers)) if place not in numbers), 0):
        what = f"there is no column for choice {missing}"
        _refuse(file, table[0][0], what, f"use the heading `Choice {missing}`")
    return [(at, place) for place, at in places]


def _list_names(file: str, table: Sequence[Row], answers: set[int], orders: Iterable[Sequence[str]]) -> Form:
    """The table with a column of ranks for each candidate instead of the columns with answers."""
    (top, header), *below = table
    names: dict[str, str] = {}
    keys: dict[str, str] = {}
    ranked: list[dict[str, int]] = []
    problems: list[Problem] = []
    for (line, cells), order in zip(below, orders, strict=True):
        ranks: dict[str, int] = {}
        for place, cell in enumerate(order if not says_sum(cells) else (), 1):
            if cell not in keys:
                keys[cell] = "" if parse_rank(cell) == 0 else fold_text(clean_cell(cell))
                names.setdefault(keys[cell], clean_cell(cell))
            if keys[cell] in ranks:
                what = f"{quote_text(cell)} appears twice on this ballot"
                problems.append(Problem(file, line, what, "keep only the first"))
            if keys[cell]:
                ranks[keys[cell]] = place
        ranked.append(ranks)
    names.pop("", None)
    if len(names) > MOST_CANDIDATES:
        _refuse(file, top, f"{len(names)} candidates", f"the maximum is {MOST_CANDIDATES}")
    if problems:
        raise BallotErrors(problems)
    others = [at for at in range(len(header)) if at not in answers]
    rows = [(top, [header[at] for at in others] + [*names.values()])]
    for (line, cells), ranks in zip(below, ranked, strict=True):
        other_cells = ["".join(cells[at : at + 1]) for at in others]
        rows.append((line, other_cells + [str(ranks.get(key, "")) for key in names]))
    quoted = ", ".join(map(quote_text, islice(names.values(), MOST_ERRORS)))
    candidates = frozenset(range(len(others), len(others) + len(names)))
    return Form(rows, candidates, f"the candidates are the names on the ballots: {quoted}", is_listed=True)


def _warn_nameless(names: Sequence[str]) -> str:
    """Returns a warning if all names look like ranks, because the line with names may be missing."""
    if all(0 < (parse_rank(name) or 0) <= len(names) for name in names):
        return "the first line is read as the candidates' names, not as a ballot"
    return ""


def _check_row(file: str, row: Row, names: Sequence[str]) -> Iterator[Problem]:
    line, cells = row
    if len(cells) < len(names) or any(cells[len(names) :]):
        what = f"found {len(cells)} cells for {len(names)} candidates"
        yield Problem(file, line, what, "use one cell per candidate, and leave it empty for no opinion")
    for name, cell in zip(names, cells, strict=False):
        if parse_rank(cell) is None:
            what = f"{quote_text(cell)} is not a valid rank for {quote_text(name)}"
            yield Problem(
                file, line, what, "use 1 for the first preference, then 2, 3 and so on, or `No opinion`"
            )


def _read_ranking(names: Sequence[str], ranks: Sequence[int | None], is_listed: bool) -> Ranking:
    given = {name: rank for name, rank in zip(names, ranks, strict=False) if rank}
    return build_ranking(given, () if is_listed or len(given) == len(names) else {*names} - given.keys())
