"""Reads ballots from files of other programs (BLT and CSV)."""

from __future__ import annotations

from pathlib import Path

from adapters.file_problems import Problem, to_file_problem
from adapters.formats import spreadsheets
from adapters.formats.ballot_files import blt, table
from adapters.formats.ballot_files.content import BallotErrors, BallotFile
from adapters.text_files import read_table_text
from bot.domain.tables import ListRefused

__all__ = ["BallotErrors", "BallotFile", "read_ballots"]

LARGEST = 50_000_000
"""Bytes that a file may have, enough for half a million ballots."""


def read_ballots(file: Path) -> BallotFile:
    """Reads a BLT file or a table; raises BallotErrors with all errors."""
    try:
        with file.open("rb") as opened:
            source = opened.read(LARGEST + 1)
    except OSError as error:
        what = f"cannot be read ({error.strerror})"
        raise BallotErrors([Problem(str(file), 0, what, "check the file name and its permissions")]) from None
    if len(source) > LARGEST:
        remedy = "list identical ballots only once, as the .blt format does"
        raise BallotErrors([Problem(str(file), 0, "the file is larger than 50 MB", remedy)])
    try:
        saved = read_table_text(source)
        is_blt = file.suffix.casefold() == ".blt" and not source.startswith(spreadsheets.ZIP)
        reader = blt.read_blt if is_blt or blt.is_blt(saved.text) else table.read_table
        return reader(saved.text, str(file), saved.note)
    except ListRefused as refused:
        raise BallotErrors(to_file_problem(str(file), problem) for problem in refused.problems) from None
