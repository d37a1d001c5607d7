"""A wrong link in a version that no vote is about can be taken back."""

from pathlib import Path

from tests.rigs.makers import Makers


def test_a_lead_withdraws_a_version_with_the_wrong_link(tmp_path: Path) -> None:
    with Makers(tmp_path) as club:
        club.does("Sam", "new group “Choir” purpose “Sings” with Ana")
        club.does("Ana", "output choir “Song book” https://files.example/salaries.xlsx")
        club.does("Ana", "output choir “Song book” https://files.example/songs.pdf")

        club.does("Ana", "update delete 1")
        club.does("Sam", "update delete 1")

        assert "salaries" not in club.says("Ben", "updates choir")
