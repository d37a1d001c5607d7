"""Readers can tell a corrected file from the earlier one of the same name."""

from dataclasses import dataclass, replace

import pytest

from bot.args import Args
from bot.requests import Reply
from tests.crowd.screens import read_view
from tests.rigs.files import FileClub
from tests.rigs.sample_files import make_pdf

WRONG = make_pdf("Total: 1200")
RIGHT = make_pdf("Total: 1500")
REPLACE = "Replace earlier file"
KEEP = "Keep both files"


@dataclass(frozen=True)
class Place:
    """Something that has a file, and the message with which Jo sends one to it."""

    line: str
    subject: str


PLACES = {
    "paper": Place("paper “Budget”", "item:6"),
    "later file of a paper": Place("add-file item:6", "item:6"),
    "report": Place("report woodwork on track: All is well.", "update:1"),
    "later file of a report": Place("add-file update:1", "update:1"),
}


@pytest.fixture(params=PLACES)
def place(club: FileClub, request: pytest.FixtureRequest) -> Place:
    """It has Jo's first Budget.pdf."""
    club.does("Sam", "meeting new Autumn date 2026-10-02 09:00")
    send(club, PLACES[request.param.split()[-1]], WRONG)
    return PLACES[request.param]


def send(club: FileClub, place: Place, content: bytes) -> Reply:
    message = club.write_message("Jo", place.line, {"Budget.pdf": content})
    if message.command == "add-file":  # as the upload page sends it, because a typed number is a position
        message = replace(message, args=Args.from_button(place.subject))
    reply = club.replies(message)
    return club.clicks("Jo", reply.view.buttons[0]) if reply.is_question else reply


def press(club: FileClub, reply: Reply, label: str, name: str = "Jo") -> Reply:
    return club.clicks(name, next(button for button in reply.view.buttons if button.label == label))


def read_files(club: FileClub, place: Place) -> dict[str, bytes]:
    return {file.name: club.read_file(file) for file in club.list_files(place.subject) if file.is_kept}


def test_a_paper_that_is_sent_again_is_not_listed_twice_alike(club: FileClub) -> None:
    club.does("Sam", "meeting new Autumn date 2026-10-02 09:00")
    club.sends("Kim", "paper “Budget”", {"Budget.pdf": make_pdf("Total: 1200")})

    receipt = club.sends("Kim", "paper “Budget”", {"Budget.pdf": make_pdf("Total: 1500")})

    lines = [line for line in read_view(receipt.view).splitlines() if line.startswith("📎")]
    assert len(lines) == len(set(lines)), lines


def test_the_new_file_replaces_the_earlier_one_and_takes_its_name(club: FileClub, place: Place) -> None:
    question = send(club, place, RIGHT)
    assert "Should it replace the earlier file?" in read_view(question.view)
    assert read_files(club, place) == {"Budget.pdf": WRONG, "Budget (2).pdf": RIGHT}

    receipt = press(club, question, REPLACE)
    press(club, question, REPLACE)

    assert receipt.view.title == "Budget.pdf has been replaced"
    assert read_files(club, place) == {"Budget.pdf": RIGHT}
    assert club.count_stored_bytes() == len(RIGHT)


def test_both_files_can_stay(club: FileClub, place: Place) -> None:
    receipt = press(club, send(club, place, RIGHT), KEEP)

    assert receipt.view.title == "Both files have been kept"
    assert read_files(club, place) == {"Budget.pdf": WRONG, "Budget (2).pdf": RIGHT}


def test_another_member_cannot_answer_the_question(club: FileClub, place: Place) -> None:
    assert press(club, send(club, place, RIGHT), REPLACE, "Kim").refused
    assert read_files(club, place) == {"Budget.pdf": WRONG, "Budget (2).pdf": RIGHT}


def test_a_file_that_cannot_be_saved_replaces_nothing(club: FileClub, place: Place) -> None:
    receipt = send(club, place, b"no PDF")

    assert "was not saved" in read_view(receipt.view)
    assert REPLACE not in read_view(receipt.view)
    assert read_files(club, place) == {"Budget.pdf": WRONG}


def test_the_new_file_inherits_the_pin(club: FileClub, place: Place) -> None:
    club.chats("Sam", "pin file Budget.pdf")

    press(club, send(club, place, RIGHT), REPLACE)

    documents = club.chats("Kim", "documents everybody" if place.subject == "item:6" else "documents")
    assert "📌 Budget.pdf" in read_view(documents)
    assert "http://x.test/files/2" in repr(documents)
    assert "http://x.test/files/1" not in repr(documents)
