"""A column of voters whose names were deleted is no candidate."""

from pathlib import Path

import pytest

from adapters.formats.ballot_files import BallotFile, read_ballots


def read_with_empty_column(folder: Path, heading: str) -> BallotFile:
    file = folder / "ballots.csv"
    file.write_text(f"{heading},Alder,Birch,Cedar\n,1,2,3\n,2,1,3\n,3,1,2\n,1,3,2\n,2,1,3\n", "utf-8")
    return read_ballots(file)


@pytest.mark.parametrize("heading", ["Voter", "Voter ID", "Électeur", "Timestamp", "Number"])
def test_a_column_without_its_names_is_no_candidate(tmp_path: Path, heading: str) -> None:
    found = read_with_empty_column(tmp_path, heading)

    assert list(found.ballots.candidates) == ["Alder", "Birch", "Cedar"]
    assert found.note == f"`{heading}` contains no ranks and is not counted as a candidate"


def test_an_empty_column_under_another_heading_is_a_candidate_with_a_warning(tmp_path: Path) -> None:
    found = read_with_empty_column(tmp_path, "Wähler")

    assert "Wähler" in found.ballots.candidates
    assert found.note == "`Wähler` has no ranks but is counted as a candidate; if it is not one, delete it"


def test_a_dash_in_place_of_each_name_makes_no_candidate(tmp_path: Path) -> None:
    file = tmp_path / "ballots.csv"
    file.write_text("Voter,Alder,Birch\n-,1,2\n-,2,1\n-,1,2\n", "utf-8")

    assert list(read_ballots(file).ballots.candidates) == ["Alder", "Birch"]
