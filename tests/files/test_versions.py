"""A version of an output has a preview, can be withdrawn, and can have translations."""

import hashlib
import sqlite3

import pytest
from sqlalchemy import select

from bot.domain.expecting import expect
from bot.domain.groups.outputs import Output
from bot.domain.votes.votes import VoteState
from bot.facts.vote_files import list_vote_files
from bot.facts.votes import read_vote
from bot.requests import Reply
from bot.service.removals import reapply_removals
from bot.views import Card
from store.schema.record import events
from tests.crowd.screens import read_view
from tests.rigs.files import FileClub
from tests.rigs.office import WORDS
from tests.rigs.sample_files import make_pdf

FIRST = {"first.pdf": make_pdf("First text")}
SECOND = {"second.pdf": make_pdf("Second text")}
FRENCH = {"guide-du-tour.pdf": make_pdf("Texte français")}
PUBLISH = "output woodwork “Lathe guide”"
TRANSLATE = "add translation “Lathe guide” French"
LINK = "https://example.org/salaries"


@pytest.fixture(autouse=True)
def first_version(club: FileClub) -> None:
    """Update 1 announces it."""
    club.does("Sam", "meeting new Autumn date 2026-10-02 09:00")
    club.sends("Jo", PUBLISH, FIRST)


def press(club: FileClub, reply: Reply, label: str, name: str = "Jo") -> Reply:
    return club.clicks(name, next(button for button in reply.view.buttons if button.label == label))


def list_labels(card: Card) -> list[str]:
    return [button.label for button in card.buttons]


def get_output(club: FileClub) -> Output:
    return expect(club.do(lambda tx: tx.outputs.get(1)))


def list_versions(club: FileClub) -> list[int]:
    return [version.number for version in get_output(club).versions]


def publish_second_version(club: FileClub) -> Reply:
    """Update 2 announces it."""
    return press(club, club.sends("Jo", f"{PUBLISH} {LINK}", SECOND), "Publish new version")


def translate(
    club: FileClub, line: str = TRANSLATE, files: dict[str, bytes] = FRENCH, name: str = "Jo"
) -> Reply:
    """Says yes if Plenary asks first."""
    reply = club.sends(name, line, files)
    return press(club, reply, "Add translation", name) if reply.is_question else reply


def draft_endorsement(club: FileClub) -> Reply:
    return club.sends("Jo", "motion plenary “Endorse the guide?” as endorsement on 1", {})


def read_everything(club: FileClub) -> str:
    """What a member can read about the output, with all URLs."""
    club.settle()
    commands = ("outputs", "updates woodwork", "documents woodwork", "find guide", "catch up")
    sent = [club.platform.edited.get(one.mark, one).card for one in club.platform.sent]
    return repr([*(club.chats("Kim", command) for command in commands), *sent])


def test_a_new_version_is_published_only_after_its_preview(club: FileClub) -> None:
    preview = club.sends("Jo", f"{PUBLISH} {LINK}", SECOND)

    assert preview.is_question
    for words in ("Publish a new version?", "This will be version 2.", LINK, "second.pdf"):
        assert words in read_view(preview.view)
    assert list_versions(club) == [1]
    assert "salaries" not in read_everything(club)

    receipt = press(club, preview, "Publish new version")
    press(club, preview, "Publish new version")

    assert "File saved: second.pdf." in read_view(receipt.view)
    assert list_versions(club) == [1, 2]
    assert club.read_file(*club.list_files("output:1:2")) == SECOND["second.pdf"]


def test_withdrawing_a_version_removes_its_link_its_files_and_those_of_its_replies(club: FileClub) -> None:
    receipt = publish_second_version(club)
    translate(club)
    club.sends("Kim", "reply update 2 “My comments.”", {"comments.pdf": make_pdf()})
    gone = ("salaries", "second.pdf", "guide-du-tour.pdf", "comments.pdf")
    shown = read_everything(club)
    assert [words for words in gone if words not in shown] == []

    question = press(club, receipt, "Withdraw version 2")
    assert question.view.title == "Withdraw version 2?"
    assert list_versions(club) == [1, 2]
    club.clicks("Jo", question.view.buttons[0])

    shown = read_everything(club)
    assert [words for words in gone if words in shown] == []
    assert list_versions(club) == [1]
    assert get_output(club).version(2).url == ""
    assert club.count_stored_bytes() == len(FIRST["first.pdf"])
    assert "Lathe guide: version 1" in read_view(club.chats("Kim", "documents"))


def test_the_number_of_a_withdrawn_version_is_not_used_again(club: FileClub) -> None:
    publish_second_version(club)
    club.confirms("Jo", "withdraw 2")

    preview = club.sends("Jo", PUBLISH, {"third.pdf": make_pdf()})
    press(club, preview, "Publish new version")

    assert "This will be version 3." in read_view(preview.view)
    assert list_versions(club) == [1, 3]
    assert club.sends("Jo", "add-file output:1:2", SECOND).refused


def test_an_output_without_a_version_is_in_no_list(club: FileClub) -> None:
    club.confirms("Jo", "withdraw 1")

    for command in ("outputs", "documents", "updates woodwork", "find lathe"):
        assert "Lathe guide" not in read_view(club.chats("Kim", command)), command
    assert club.chats("Kim", "find lathe").title == "No results for “lathe”"
    assert draft_endorsement(club).refused


def test_only_those_who_run_the_group_withdraw_a_version(club: FileClub) -> None:
    club.does("Sam", "new group Textiles with Lee")

    assert club.sends("Kim", "withdraw 1 yes", {}).refused
    assert club.sends("Lee", "withdraw 1 yes", {}).refused
    assert list_versions(club) == [1]
    club.confirms("Sam", "withdraw 1")
    assert list_versions(club) == []


@pytest.mark.parametrize("name", ["Jo", "Sam"])
def test_a_version_stays_while_a_vote_names_it(club: FileClub, name: str) -> None:
    press(club, draft_endorsement(club), "Add vote to agenda")

    refusal = club.chats(name, "withdraw 1 yes")

    assert refusal.title == "Version 1 cannot be withdrawn because vote 1 refers to it"
    assert list_versions(club) == [1]
    assert club.read_file(*club.list_files("output:1:1")) == FIRST["first.pdf"]
    assert "Withdraw version 1" not in list_labels(club.chats(name, "edit 1 Never mind."))
    club.does("Jo", "discard 1")
    club.confirms(name, "withdraw 1")
    assert list_versions(club) == []


def test_a_question_from_before_the_vote_does_not_withdraw_its_version(club: FileClub) -> None:
    question = club.sends("Sam", "withdraw 1", {})
    press(club, draft_endorsement(club), "Add vote to agenda")

    assert club.clicks("Sam", question.view.buttons[0]).refused
    assert list_versions(club) == [1]


@pytest.mark.parametrize("line", ["hand in 1", "open 1"])
def test_a_private_draft_cannot_go_ahead_after_its_version_is_withdrawn(club: FileClub, line: str) -> None:
    club.chats("Sam", "motion plenary “Endorse the guide?” as endorsement on 1")
    club.confirms("Jo", "withdraw 1")
    if line == "open 1":
        club.jump_to("10-02 09:05")

    answer = club.does("Sam", line)

    assert "Version 1 has been withdrawn" in answer
    assert club.do(lambda tx: read_vote(tx, 1)).state is VoteState.DRAFT


def test_a_withdrawal_is_repeated_in_a_restored_database(club: FileClub) -> None:
    publish_second_version(club)
    translate(club)
    database = club.store._connection.connection.driver_connection
    backup = sqlite3.connect(":memory:")
    database.backup(backup)
    club.confirms("Jo", "withdraw 2")
    removed = club.do(lambda tx: tx.removals.list_all())
    backup.backup(database)
    backup.close()
    assert club.count_stored_bytes() > len(FIRST["first.pdf"])

    club.do(lambda tx: reapply_removals(tx, removed, WORDS))

    assert list_versions(club) == [1]
    assert club.count_stored_bytes() == len(FIRST["first.pdf"])
    assert "salaries" not in read_everything(club)


@pytest.mark.parametrize("language", ["French", "français", "fr"])
def test_a_translation_is_marked_and_is_no_new_version(club: FileClub, language: str) -> None:
    receipt = translate(club, f"add translation “Lathe guide” {language}")
    club.settle()

    assert receipt.view.title == "Translation added"
    assert "Lathe guide, version 1 (French translation)" in read_view(receipt.view)
    assert list_versions(club) == [1]
    assert club.read_file(*club.list_files("translation:1:1:fr")) == FRENCH["guide-du-tour.pdf"]
    assert "📎 guide-du-tour.pdf · 1 KB · French translation" in club.read_all()


def test_the_preview_of_a_new_version_can_turn_its_file_into_a_translation(club: FileClub) -> None:
    form = press(club, club.sends("Jo", PUBLISH, FRENCH), "Add a translation").view

    club.fills_in("Jo", form, language="French")

    assert list_versions(club) == [1]
    assert club.read_file(*club.list_files("translation:1:1:fr")) == FRENCH["guide-du-tour.pdf"]


def test_a_vote_is_only_about_the_hash_of_the_original(club: FileClub) -> None:
    translate(club)
    press(club, draft_endorsement(club), "Add vote to agenda")
    club.jump_to("10-02 09:05")
    club.does("Sam", "open 1")

    late = translate(club, "add translation 1 Spanish", {"torno.pdf": make_pdf("Texto")})

    assert late.view.title == "Translation added"
    logged = club.do(lambda tx: repr(tx._sql.execute(select(events).filter_by(subject="vote:1")).all()))
    assert hashlib.sha256(FIRST["first.pdf"]).hexdigest() in logged
    assert hashlib.sha256(FRENCH["guide-du-tour.pdf"]).hexdigest() not in logged
    assert [file.name for file in club.do(lambda tx: list_vote_files(tx, read_vote(tx, 1)))] == ["first.pdf"]


def test_a_language_has_one_translation_until_that_is_removed(club: FileClub) -> None:
    translate(club)

    refusal = translate(club, files=SECOND)
    assert refusal.view.title == "This version already has a translation in this language"
    press(club, press(club, refusal, "Remove file"), "Remove file")
    assert "French translation" not in read_view(club.chats("Kim", "documents"))
    translate(club, files=SECOND)

    assert [file.name for file in club.list_files("translation:1:1:fr") if file.is_kept] == ["second.pdf"]


def test_a_new_version_does_not_inherit_a_translation(club: FileClub) -> None:
    translate(club)
    assert "French translation" in read_view(club.chats("Kim", "documents"))

    publish_second_version(club)

    assert "Lathe guide: version 2" in read_view(club.chats("Kim", "documents")).splitlines()


@pytest.mark.parametrize(
    ("name", "line", "files"),
    [
        ("Kim", TRANSLATE, FRENCH),
        ("Jo", "add translation “Lathe guide” Elvish", FRENCH),
        ("Jo", "add translation “Saw guide” French", FRENCH),
        ("Jo", TRANSLATE, FRENCH | SECOND),
        ("Jo", "add-file translation:1:2:fr", FRENCH),
    ],
)
def test_a_refused_translation_stores_nothing(
    club: FileClub, name: str, line: str, files: dict[str, bytes]
) -> None:
    assert translate(club, line, files, name).refused
    assert get_output(club).latest.languages == ()
    assert club.count_stored_bytes() == len(FIRST["first.pdf"])
