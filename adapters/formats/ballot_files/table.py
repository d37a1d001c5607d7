"""Reads ballots from tables, as spreadsheets, forms and Condorcet services save them.

Each row is one ballot. These layouts are understood, and all are converted to the first:

- A column per candidate, with ranks in the cells.
- A form's grid, which is the same with headings such as “Question [Ana]”.
- A column per place (“1st choice”, “2nd choice”), with candidates' names in the cells.
- One column that lists the names in order: “Ana;Ben;”.

`columns.py` then removes the rows and columns that are not votes. A `Row` is a line number and a list of
cells. `parse_rank` turns a cell into a rank, into 0 if it is empty or says “no opinion”, or into None for any
other text.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from itertools import accumulate, islice, takewhile, zip_longest
from typing import NoReturn

from adapters.file_problems import Problem
from adapters.formats.ballot_files.columns import RawTable, clean_table, has_total_label
from adapters.formats.ballot_files.content import (
    MAX_CANDIDATES,
    MAX_ERRORS,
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

_GRID_HEADING = re.compile(r"(.+?)\s*\[(.+)\]")
"""“Question [candidate]” or “Question [place]”, as Google Forms writes the headings of a grid."""
_CANDIDATE_HEADINGS = frozenset(
    {"candidate", "candidates", "candidat", "candidats", "candidato", "candidatos"}
)
"""Headings of the first column which show that the table has a row per candidate, and not per ballot."""
_BALLOT_WORDS = frozenset({"ballot", "voter", "bulletin", "electeur", "papeleta", "votante"})


def read_table(text: str, file: str, note: str) -> BallotFile:
    """Parses a table of ballots from CSV text. Raises `BallotErrors` with the problems that it finds.

    `file` is the name for error messages. `note` says how the file was decoded, and becomes part of the
    result's note.
    """
    table = [(line, [*map(str.strip, cells)]) for line, cells in read_rows(text)]
    _check_beginning(file, table)
    raw_table = _convert_layout(file, _drop_empty_columns(_skip_title(table)))
    cleaned_table = clean_table(raw_table)
    (header_line, header), *ballots = cleaned_table.table
    names = [make_printable(clean_cell(cell)) for cell in header]
    while names and not names[-1]:
        names.pop()
    problems = list(check_names(file, [(header_line, name) for name in names]))
    if not ballots:
        problems.append(
            Problem(file, header_line, "no ballots", "add one row of ranks per ballot below the names")
        )
    ballot_counts = Counter[tuple[int | None, ...]]()
    for row, weight in zip(ballots, cleaned_table.weights, strict=True):
        # A weight may contain spaces, as in “1 200”.
        ranks, ballot_count = tuple(map(parse_rank, row[1])), parse_rank("".join(weight.split()))
        if len(ranks) != len(names) or None in ranks:
            problems += _check_row(file, row, names)
        if not ballot_count:
            what = (
                f"{quote_text(weight)} is not a valid number of ballots"
                if weight
                else "the weight is missing"
            )
            problems.append(Problem(file, row[0], what, "use a whole number of 1 or more"))
        if len(problems) >= MAX_ERRORS:
            break
        ballot_counts[ranks] += ballot_count or 0
    # If no cell is a rank, one message about the layout replaces the problems of the single cells.
    if not names or (problems and ballots and not any(map(any, ballot_counts))):
        remedy = (
            "put ranks below the candidates' names, or use the headings `1st choice`, `2nd choice` "
            "for columns of names"
        )
        _refuse(file, header_line, "no ranks were found", remedy)
    if problems:
        raise BallotErrors(problems)
    rankings = (
        (_read_ranking(names, ranks, raw_table.is_listed), ballot_count)
        for ranks, ballot_count in ballot_counts.items()
    )
    notes = filter(None, (note, cleaned_table.note, _warn_of_missing_header(names)))
    return BallotFile("", None, gather_ballots(names, rankings), "; ".join(notes))


def _refuse(file: str, line: int, what: str, remedy: str) -> NoReturn:
    raise BallotErrors([Problem(file, line, what, remedy)])


def _check_beginning(file: str, table: Sequence[Row]) -> None:
    """Refuses an empty table, and an export from Qualtrics.

    Such an export begins with lines of codes, questions and ids. As a workbook, it lacks the line of ids.
    """
    if not table:
        _refuse(file, 1, "the file is empty", "start with a row of candidates' names")
    cells = {cell for _, row in table[:3] for cell in row}
    if cells >= {"ResponseId", "Response ID"} or any(cell.startswith('{"ImportId"') for cell in cells):
        what = "this is a Qualtrics export, which can contain previews and unfinished responses"
        remedy = "delete those, and keep only the columns with ranks below one row of candidates' names"
        _refuse(file, table[0][0], what, remedy)


def _skip_title(table: list[Row]) -> list[Row]:
    """Drops everything before the header, which is the fullest row above the first ranks.

    A header of two rows, with questions above the candidates, is merged into one row of “Question
    [candidate]”.
    """
    leading_rows = list(
        takewhile(lambda row: _count_filled(row) < 2 or not any(map(parse_rank, row[1])), table)
    )
    header_index = max(
        range(len(leading_rows)), key=lambda index: (_count_filled(leading_rows[index]), -index), default=0
    )
    # Headings such as “1st choice” parse as ranks, so the first row with ranks may itself be the header.
    if _starts_with_place_headings(table[len(leading_rows) :]) and _count_filled(
        table[header_index]
    ) < _count_filled(table[len(leading_rows)]):
        return table[len(leading_rows) :]
    if header_index + 1 < len(leading_rows) and _is_second_header_row(
        table[header_index + 1][1], table[header_index][1]
    ):
        questions: Iterator[str] = accumulate(table[header_index][1], lambda previous, name: name or previous)
        names = zip_longest(questions, table[header_index + 1][1], fillvalue="")
        grid = [f"{question} [{name}]" if name else question for question, name in names]
        return [(table[header_index + 1][0], grid), *table[header_index + 2 :]]
    return table[header_index:]


def _starts_with_place_headings(table: Sequence[Row]) -> bool:
    """Whether the first row has places, such as “1st choice”, and the second has names below them."""
    if len(table) < 2:
        return False
    (_, header), (_, below), *_ = table
    ranks = [parse_rank(cell) for name, cell in zip(header, below, strict=False) if read_place(name)[0]]
    return None in ranks and not any(ranks)


def _is_second_header_row(cells: Sequence[str], questions: Sequence[str]) -> bool:
    """Whether `cells` continue the header row `questions`, as SurveyMonkey writes it.

    There, a question is followed by empty cells if it spans several columns, and only such a question has
    names below it.
    """
    return _count_filled((0, [*cells])) > 1 and not any(
        cell and question and next_question
        for cell, question, next_question in zip(cells, questions, [*questions[1:], ""], strict=False)
    )


def _count_filled(row: Row) -> int:
    return len(row[1]) - row[1].count("")


def _drop_empty_columns(table: list[Row]) -> list[Row]:
    empty_columns = {index for index, name in enumerate(table[0][1]) if not name}
    for _, cells in table:
        empty_columns = {index for index in empty_columns if not "".join(cells[index : index + 1])}
        if not empty_columns:
            return table
    return [
        (line, [cell for index, cell in enumerate(cells) if index not in empty_columns])
        for line, cells in table
    ]


def _convert_layout(file: str, table: list[Row]) -> RawTable:
    """Recognises the table's layout, and converts it to a column of ranks per candidate.

    Raises `BallotErrors` if the table has answers to several questions, or a row per candidate.
    """
    (header_line, header), *rows = table
    names = [clean_cell(name) for name in header]
    grids = {index: grid for index, name in enumerate(names) if (grid := _GRID_HEADING.fullmatch(name))}
    questions: dict[str, list[int]] = {}
    for index, grid in grids.items():
        questions.setdefault(grid[1], []).append(index)
    ranked_questions = {
        question: columns
        for question, columns in questions.items()
        if len(columns) > 1
        if _has_ranks(rows, columns)
    }
    places = _find_place_columns(file, table, names)
    found_questions = (
        ranked_questions
        if len(ranked_questions) > 1
        else [names[index] for index, place in places if place == 1]
    )
    if len(found_questions) > 1:
        quoted = ", ".join(map(quote_text, islice(dict.fromkeys(found_questions), MAX_ERRORS)))
        _refuse(
            file,
            header_line,
            f"the file contains answers to several questions: {quoted}",
            "keep only the columns for one question",
        )
    # At most one such question is left here.
    for columns in ranked_questions.values():
        candidates = {index: grids[index][2] for index in columns}
        return RawTable(
            [(header_line, [candidates.get(index, name) for index, name in enumerate(names)]), *rows],
            frozenset(columns),
        )
    if places:
        orders = [[cells[index] if index < len(cells) else "" for index, _ in places] for _, cells in rows]
        return _convert_names_to_ranks(file, table, {index for index, _ in places}, orders)
    if lists := _find_lists(rows, len(names)):
        return _convert_names_to_ranks(file, table, *lists)
    if fold_text(names[0]) in _CANDIDATE_HEADINGS or sum(map(_is_ballot_heading, names)) > 1:
        _refuse(
            file,
            header_line,
            "the file has one row per candidate",
            "swap rows and columns, so that each row is one ballot",
        )
    return RawTable(table)


def _is_ballot_heading(heading: str) -> bool:
    """Whether a heading names a single ballot, such as “Voter 3”."""
    words = {*split_normalised(heading)}
    return not words.isdisjoint(_BALLOT_WORDS) and any(map(str.isdecimal, words))


def _find_lists(ballots: Sequence[Row], width: int) -> tuple[set[int], list[list[str]]] | None:
    """Finds a column in which every ballot orders the same names, as Microsoft Forms writes them: “Ana;Ben;”.

    Returns a set with that column's index, and each ballot's names in order. Returns None if there is no such
    column.
    """
    for index in range(width):
        answers = ("".join(cells[index : index + 1]).strip("; ") for _, cells in ballots)
        if ";" not in next(filter(None, answers), ""):
            continue
        lists = [[*filter(None, "".join(cells[index : index + 1]).split(";"))] for _, cells in ballots]
        # A question with several choices looks alike, but always keeps the order of the form.
        orders = {tuple(ranking) for ranking in lists if ranking}
        if len(orders) > 1 and len({*map(frozenset, orders)}) == 1:
            return {index}, lists
    return None


def _has_ranks(ballots: Iterable[Row], columns: Iterable[int]) -> bool:
    return any(
        parse_rank(cell) for _, cells in ballots for index in columns for cell in cells[index : index + 1]
    )


def _find_place_columns(file: str, table: Sequence[Row], names: Sequence[str]) -> list[tuple[int, int]]:
    """Returns (index, place) for the columns “1st choice”, “2nd choice” and so on, sorted by place.

    The list is empty if the table has another layout. `names` are the headings. Raises `BallotErrors` if a
    place has no column, or if a column with an ordinal heading contains ranks instead of names.
    """
    headings = [(index, *read_place(name.partition("[")[2] or name)) for index, name in enumerate(names)]
    places = sorted((place, index) for index, place, _ in headings if place)
    if not places or places[0][0] != 1:
        return []
    for line, cells in table[1:]:
        ranks = [cell for _, index in places for cell in cells[index : index + 1] if parse_rank(cell)]
        if ranks and not has_total_label(cells):
            if any(is_ordinal for _, _, is_ordinal in headings):
                what = f"{quote_text(ranks[0])} is not a candidate's name"
                _refuse(file, line, what, f"enter names in the column {quote_text(names[places[0][1]])}")
            return []  # candidates who are called “Choice 1”
    numbers = {place for place, _ in places}
    if missing := next((place for place in range(1, max(numbers)) if place not in numbers), 0):
        what = f"there is no column for choice {missing}"
        _refuse(file, table[0][0], what, f"use the heading `Choice {missing}`")
    return [(index, place) for place, index in places]


def _convert_names_to_ranks(
    file: str, table: Sequence[Row], answer_columns: set[int], orders: Iterable[Sequence[str]]
) -> RawTable:
    """Replaces the columns that contain candidates' names by a column of ranks for each candidate.

    `orders` has each ballot's names in order of preference. Names that differ only in case or accents are one
    candidate.
    """
    (header_line, header), *ballots = table
    names_by_key: dict[str, str] = {}
    keys_by_cell: dict[str, str] = {}
    rankings: list[dict[str, int]] = []
    problems: list[Problem] = []
    for (line, cells), order in zip(ballots, orders, strict=True):
        ranks: dict[str, int] = {}
        for place, cell in enumerate(order if not has_total_label(cells) else (), 1):
            if cell not in keys_by_cell:
                keys_by_cell[cell] = "" if parse_rank(cell) == 0 else fold_text(clean_cell(cell))
                names_by_key.setdefault(keys_by_cell[cell], clean_cell(cell))
            if keys_by_cell[cell] in ranks:
                what = f"{quote_text(cell)} appears twice on this ballot"
                problems.append(Problem(file, line, what, "keep only the first"))
            if keys_by_cell[cell]:
                ranks[keys_by_cell[cell]] = place
        rankings.append(ranks)
    names_by_key.pop("", None)
    if len(names_by_key) > MAX_CANDIDATES:
        _refuse(file, header_line, f"{len(names_by_key)} candidates", f"the maximum is {MAX_CANDIDATES}")
    if problems:
        raise BallotErrors(problems)
    other_columns = [index for index in range(len(header)) if index not in answer_columns]
    rows = [(header_line, [header[index] for index in other_columns] + [*names_by_key.values()])]
    for (line, cells), ranks in zip(ballots, rankings, strict=True):
        other_cells = ["".join(cells[index : index + 1]) for index in other_columns]
        rows.append((line, other_cells + [str(ranks.get(key, "")) for key in names_by_key]))
    quoted = ", ".join(map(quote_text, islice(names_by_key.values(), MAX_ERRORS)))
    candidates = frozenset(range(len(other_columns), len(other_columns) + len(names_by_key)))
    return RawTable(
        rows, candidates, f"the candidates are the names on the ballots: {quoted}", is_listed=True
    )


def _warn_of_missing_header(names: Sequence[str]) -> str:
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
    """Builds one ballot. Unranked candidates come last if `is_listed`, and otherwise get “no opinion”."""
    ranks_by_name = {name: rank for name, rank in zip(names, ranks, strict=False) if rank}
    return build_ranking(
        ranks_by_name,
        () if is_listed or len(ranks_by_name) == len(names) else {*names} - ranks_by_name.keys(),
    )
