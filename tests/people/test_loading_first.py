"""Operators can load a list before they do anything else."""

from pathlib import Path

import pytest

from tests.rigs.forker import ForkedServer, Forker

pytestmark = pytest.mark.slow

LIST = "name,class,delegate,mail\nHarbour Aid,ngo,Ana Reyes,ana@example.org\n"


def test_a_list_is_loaded_into_a_database_that_has_never_been_served(forker: Forker, tmp_path: Path) -> None:
    server = ForkedServer(tmp_path, f"sqlite:///{tmp_path / 'plenary.db'}", forker=forker)
    (tmp_path / "list.csv").write_text(LIST, "utf-8")

    assert "Added 1 organisation;" in server.cli("organisations", "load", "list.csv")
    assert "Added 0 organisations; 1 was" in server.cli("organisations", "load", "list.csv")

    (tmp_path / "list.csv").write_bytes("sep=;\r\nNom;Catégorie;Tél\r\nÉtoile;ONG;01\r\n".encode("cp1252"))
    said = server.cli("organisations", "load", "list.csv")

    assert "Added 1 organisation;" in said
    assert "Ignored columns: `Tél`" in said
    assert "read as Windows-1252, which gives `Catégorie`, `Étoile`; if that is wrong, save the file" in said

    with server:
        assert server.cli("report", "--weeks", "1") is not None


def test_a_script_without_options_loads_a_nearly_known_name_with_a_warning(
    forker: Forker, tmp_path: Path
) -> None:
    server = ForkedServer(tmp_path, f"sqlite:///{tmp_path / 'plenary.db'}", forker=forker)
    (tmp_path / "list.csv").write_text(LIST, "utf-8")
    server.cli("organisations", "load", "list.csv")
    (tmp_path / "list.csv").write_text("Harbor Aid,ngo\nTotal: 1,\n", "utf-8")

    said = server.cli("organisations", "load", "list.csv")

    assert "Added 1 organisation;" in said
    assert "Warning: `Harbor Aid` is similar to `Harbour Aid`" in said
    assert "read as 1=organisation, 2=class" in said
    assert "`Total: 1` does not look like a name" in said
    assert "Added 1 org" in server.cli(
        "organisations", "load", "list.csv", "--line", "2=load", "--class", "=ngo"
    )
    assert server.run("organisations", "load", "list.csv", "--line", "9=load")[0] == 2


def test_options_say_how_a_list_of_people_is_meant(forker: Forker, tmp_path: Path) -> None:
    server = ForkedServer(tmp_path, f"sqlite:///{tmp_path / 'plenary.db'}", forker=forker)
    lines = (
        "Who,Where,Sort,Team,Job\nAda Alder,Harbour Aid,Trust,Drones,Chair\nBen Birch,Harbor Aid,,Drones,\n"
    )
    (tmp_path / "list.csv").write_text(lines, "utf-8")
    load = ["organisations", "load", "list.csv"]

    def refuse(*options: str) -> str:
        code, words = server.run(*load, *options)
        assert code == 2
        return words

    assert "`Whom`: the list has no such column; did you mean `Who`?" in refuse("--column", "Whom=person")
    assert "did you mean `ngo`?" in refuse("--class", "Trust=ngoo")
    for column in ("Who=person", "2=organisation", "Sort=class", "Job=role"):
        load += ["--column", column]
    assert '--class "WORD=CLASS", --role "WORD=ROLE"' in refuse()
    load += ["--class", "Trust=NGO", "--class", "=ngo", "--role", "Chair=lead"]
    assert "`Harbor Aid` is similar to `Harbour Aid`" in refuse()
    assert "`Haven` was not found" in refuse("--same", "Harbor Aid=Haven", "--all-new")
    assert "Would add 2 organisations" in server.cli(*load, "--all-new", "--dry-run")

    said = server.cli(*load, "--same", "Harbor Aid=Harbour Aid")

    assert "Added 1 organisation;" in said
    assert "Added 2 people" in said
    assert "Added 1 group and 2 roles" in said
    assert "No delegate is listed for: `Harbour Aid`" in said


def test_the_list_of_people_to_fill_in_can_be_loaded_as_it_is(forker: Forker, tmp_path: Path) -> None:
    server = ForkedServer(tmp_path, f"sqlite:///{tmp_path / 'plenary.db'}", forker=forker)
    (tmp_path / "list.csv").write_text(server.cli("organisations", "sample", "--people"), "utf-8")

    assert "Added 2 groups and 3 roles" in server.cli("organisations", "load", "list.csv")


def test_the_operator_asks_for_further_sheets(forker: Forker, tmp_path: Path) -> None:
    server = ForkedServer(tmp_path, f"sqlite:///{tmp_path / 'plenary.db'}", forker=forker)
    file = Path(__file__).with_name("layouts") / "22c-sheet-per-group.xlsx"
    load = ("organisations", "load", str(file), "--class", "=ngo", "--dry-run")

    assert "only the sheet" in server.cli(*load)
    assert "Would add 3" in server.cli(*load, "--all-sheets")
