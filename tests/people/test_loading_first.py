"""Operators can load a list before they do anything else."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.rigs.forker import ForkedServer, Forker

pytestmark = pytest.mark.slow

LIST = "name,class,delegate,mail\nHarbour Aid,ngo,Ana Reyes,ana@example.org\n"


def test_a_list_is_loaded_into_a_database_that_has_never_been_served(forker: Forker, tmp_path: Path) -> None:
    server = ForkedServer(tmp_path, f"sqlite:///{tmp_path / 'plenary.db'}", forker=forker)
    (tmp_path / "list.csv").write_text(LIST, "utf-8")

    assert "Added 1 organisations" in server.cli("organisations", "load", "list.csv")
    assert "Added 0 organisations; 1 were" in server.cli("organisations", "load", "list.csv")

    (tmp_path / "list.csv").write_bytes("sep=;\r\nNom;Catégorie;Tél\r\nÉtoile;ONG;01\r\n".encode("cp1252"))
    said = server.cli("organisations", "load", "list.csv")

    assert "Added 1 organisations" in said
    assert "Columns left out: `Tél`" in said
    assert "read as Windows-1252" in said

    with server:
        assert server.cli("report", "--weeks", "1") is not None
