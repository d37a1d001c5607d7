"""The command line stops before it stores a name whose letters it had to guess."""

from pathlib import Path

import pytest

from tests.people.loading import load_list


def write_list(folder: Path, text: str, encoding: str) -> Path:
    file = folder / "list.csv"
    file.write_text(text, encoding, errors="replace")
    return file


@pytest.mark.parametrize(
    ("name", "encoding", "shown"), [("Łucja Bąk", "cp1250", "£ucja B¹k"), ("Ayşe Kaya", "ascii", "Ay?e Kaya")]
)
def test_a_doubtful_name_is_stored_only_once_it_is_accepted(
    tmp_path: Path, name: str, encoding: str, shown: str
) -> None:
    file = write_list(tmp_path, f"Name,Email\n{name},a@example.org", encoding)

    refused = load_list(file, "--all-new")

    assert refused.exit_code == 2
    assert f"`{shown}`" in refused.output
    assert "--accept-spelling" in refused.output
    assert "Would add 1 person" in load_list(file, "--all-new", "--dry-run").output
    assert "Added 1 person" in load_list(file, "--accept-spelling").output
    assert "Added 0 people" in load_list(file, "--all-new").output


@pytest.mark.parametrize(
    ("text", "encoding"), [("Name,Tél\nAda Quill,1", "cp1252"), ("Name\nZoë Quill", "utf-8")]
)
def test_a_list_whose_names_are_certain_does_not_stop(tmp_path: Path, text: str, encoding: str) -> None:
    assert "Added 1 person" in load_list(write_list(tmp_path, text, encoding), "--all-new").output
