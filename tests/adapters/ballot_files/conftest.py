"""Files for `plenary count`."""

from pathlib import Path

import pytest

RULES = (
    "5 3\n4 1 0\n2 2 1 0\n8 3 4 0\n4 3 5 0\n1 4 0\n1 5 0\n0\n" + '"O"\n"P"\n"C"\n"S"\n"B"\n"Twenty ballots"\n'
)
TABLE = "Ada,Bob,Cy\n1,2,3\n1,2,3\n2,1,No opinion\n"


@pytest.fixture
def ballots_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """The current folder, with two files of ballots."""
    (tmp_path / "rules.blt").write_text(RULES)
    (tmp_path / "table.csv").write_text(TABLE)
    monkeypatch.chdir(tmp_path)
    return tmp_path
