"""Readers can tell a corrected file from the earlier one of the same name."""

from tests.crowd.screens import read_view
from tests.rigs.files import FileClub
from tests.rigs.sample_files import make_pdf


def test_a_paper_that_is_sent_again_is_not_listed_twice_alike(club: FileClub) -> None:
    club.does("Sam", "meeting new Autumn date 2026-10-02 09:00")
    club.sends("Kim", "paper “Budget”", {"Budget.pdf": make_pdf("Total: 1200")})

    receipt = club.sends("Kim", "paper “Budget”", {"Budget.pdf": make_pdf("Total: 1500")})

    lines = [line for line in read_view(receipt.view).splitlines() if line.startswith("📎")]
    assert len(lines) == len(set(lines)), lines
