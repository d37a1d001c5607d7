"""Files go with their update, a secretary can remove any, and those that were never posted expire."""

import sqlite3
from dataclasses import replace
from datetime import timedelta

import pytest

from bot.args import Args
from bot.commands.access import find_actor
from bot.domain.files import UNPOSTED_FILE_LIFETIME, FileState
from bot.domain.people.people import IdentityKey, Platform
from bot.home.file_rights import may_read_file
from bot.people.erasure import erase_expired
from bot.ports import Transaction
from bot.requests import Request
from bot.service.removals import reapply_removals
from bot.sources import Deleted, Sent, Source
from tests.crowd.screens import read_view
from tests.rigs.files import FileClub
from tests.rigs.office import WORDS
from tests.rigs.sample_files import make_pdf

PLAN = {"plan.pdf": make_pdf()}
NEWS = "The lathe is repaired and works again."


@pytest.fixture
def message(club: FileClub) -> Request:
    """Kim has posted update 1 with file 1, and the channel shows it."""
    request = club.write_message("Kim", f"update woodwork: {NEWS}", PLAN)
    club.replies(request)
    club.settle()
    assert "plan.pdf" in club.read_all()
    return request


def follow_up(club: FileClub, message: Request, command: str, *args: str, source: Source = Sent()) -> None:
    """What the platform reports later about the same chat message."""
    later = replace(message, id=f"{command} {club.now}", command=command, args=Args.from_button(*args))
    club.replies(replace(later, written=None, source=source))


def can_read(club: FileClub, name: str) -> bool:
    def check(tx: Transaction) -> bool:
        (member,) = tx.people.find_by_name(name)
        actor = find_actor(tx, IdentityKey(Platform.SLACK, "T1", name), member)
        return may_read_file(tx, actor, tx.files.get(1))

    return club.do(check)


def wait(club: FileClub, hours: float) -> None:
    club.now += timedelta(hours=hours)
    club.settle()


@pytest.mark.usefixtures("message")
@pytest.mark.parametrize(("name", "line"), [("Kim", "withdraw 1"), ("Jo", "hide update 1 It is private.")])
def test_withdrawing_or_hiding_deletes_the_files(club: FileClub, name: str, line: str) -> None:
    question = club.chats(name, line)
    assert "The attachments will be deleted." in read_view(question)
    assert "from the database after 30 days" in read_view(question)

    club.chats(name, question.buttons[0])
    club.settle()

    assert club.do(lambda tx: tx.files.get(1)) is None
    assert club.count_stored_bytes() == 0
    assert "plan.pdf" not in club.read_all()


@pytest.mark.usefixtures("message")
def test_a_removed_file_leaves_messages_of_any_age(club: FileClub) -> None:
    for _ in range(7 * 24):
        wait(club, hours=1)
    assert "plan.pdf" in club.find_sent("Woodwork this week")[0].text
    wait(club, hours=61 * 24)

    question = club.chats("Sam", "remove file 1 It is private.")
    club.presses("Sam", question, "Remove file")
    wait(club, hours=1)

    assert "plan.pdf" not in club.read_all()


def test_a_file_that_is_posted_to_two_groups_stays_until_both_updates_are_gone(club: FileClub) -> None:
    club.does("Sam", "new group Textiles with Kim")
    preview = club.sends("Kim", "Update for woodwork and textiles: we have a new plan.", PLAN)
    receipt = club.clicks("Kim", preview.view.buttons[0])
    club.clicks("Kim", next(button for button in receipt.view.buttons if button.command == "post-update"))

    club.chats("Kim", "withdraw 1 yes")
    assert club.read_file(*club.list_files("update:2")) == PLAN["plan.pdf"]
    club.chats("Kim", "withdraw 2 yes")
    assert club.count_stored_bytes() == 0


def test_the_files_of_a_deleted_message_are_unreadable_at_once_and_gone_a_day_later(
    club: FileClub, message: Request
) -> None:
    follow_up(club, message, "", source=Deleted())

    wait(club, 23)
    assert not can_read(club, "Lee")
    assert "plan.pdf" not in club.read_all()
    assert club.find_sent("The update’s attachments will be deleted after one day.")
    assert club.count_stored_bytes() > 0
    wait(club, 1)
    assert club.count_stored_bytes() == 0


def test_undoing_the_deletion_keeps_the_files_and_deleting_again_gives_a_new_day(
    club: FileClub, message: Request
) -> None:
    follow_up(club, message, "", source=Deleted())
    wait(club, 12)
    follow_up(club, message, "restore-message")
    assert can_read(club, "Lee")
    follow_up(club, message, "", source=Deleted())

    wait(club, 23)
    assert club.count_stored_bytes() > 0
    wait(club, 1)
    assert club.count_stored_bytes() == 0


def test_withdrawing_a_deleted_update_deletes_its_files_at_once(club: FileClub, message: Request) -> None:
    follow_up(club, message, "", source=Deleted())

    club.chats("Kim", "withdraw 1 yes")

    assert club.count_stored_bytes() == 0


def test_a_file_that_is_deleted_from_its_message_goes_without_a_note(
    club: FileClub, message: Request
) -> None:
    follow_up(club, message, "detach-files", "https://files.example/plan.pdf")
    club.settle()

    assert club.count_stored_bytes() == 0
    assert "file" not in club.read_all()
    assert NEWS in club.read_all()


@pytest.mark.usefixtures("message")
def test_a_secretary_removes_a_file_and_its_hash_stays(club: FileClub) -> None:
    (before,) = club.list_files()
    assert club.chats("Jo", "remove file 1 It is secret.").title != "Remove this file?"

    question = club.chats("Sam", "remove file 1 It shows a private address.")
    assert "Attached to update 1 in Woodwork." in read_view(question)
    assert club.count_stored_bytes() > 0
    club.presses("Sam", question, "Remove file")
    wait(club, 1)

    (after,) = club.list_files()
    assert (after.state, after.name, after.link, after.sha256) == (FileState.REMOVED, "", "", before.sha256)
    assert club.count_stored_bytes() == 0
    assert "The secretariat has removed a file. Reason: It shows a private address." in club.read_all()
    assert "plan.pdf" not in club.read_all()
    assert [one.user for one in club.find_sent("has removed one of your files")] == ["Kim"]
    assert "already been removed" in club.chats("Sam", "remove file 1 Again.").title


@pytest.mark.usefixtures("message")
@pytest.mark.parametrize("line", ["remove file 1 It is secret.", "hide update 1 It is secret."])
def test_a_removal_is_repeated_in_a_restored_database(club: FileClub, line: str) -> None:
    database = club.store._connection.connection.driver_connection
    backup = sqlite3.connect(":memory:")
    database.backup(backup)
    club.chats("Sam", club.chats("Sam", line).buttons[0])
    removed = club.do(lambda tx: tx.removals.list_all())
    backup.backup(database)
    backup.close()
    assert club.count_stored_bytes() > 0

    club.do(lambda tx: reapply_removals(tx, removed, WORDS))

    assert club.count_stored_bytes() == 0


@pytest.mark.usefixtures("message")
def test_only_its_author_deletes_one_file_of_an_update(club: FileClub) -> None:
    assert club.sends("Lee", "delete-file 1", {}).refused

    club.presses("Kim", club.chats("Kim", "delete-file 1"), "Remove file")
    club.settle()

    assert club.count_stored_bytes() == 0
    assert "plan.pdf" not in club.read_all()
    assert NEWS in club.read_all()


def test_removing_the_file_of_a_version_names_the_version_and_its_vote(club: FileClub) -> None:
    club.does("Sam", "meeting new Autumn date 2026-10-02 09:00")
    club.sends("Jo", "output woodwork “Safety guide”", PLAN)
    club.does("Sam", "motion meeting “Endorse the guide?” as endorsement on “Safety guide”")
    assert club.sends("Jo", "delete-file 1", {}).refused

    question = club.chats("Sam", "remove file 1 It has a phone number.")
    club.presses("Sam", question, "Remove file")
    wait(club, 1)

    assert "Attached to “Safety guide”, version 1.\nThis file is the subject of vote 1." in read_view(
        question
    )
    (told,) = club.find_sent("has removed one of your files")
    assert "Attached to “Safety guide”, version 1.\nReason: It has a phone number." in told.text


def test_only_its_sender_reads_a_file_that_is_not_posted(club: FileClub) -> None:
    preview = club.sends("Kim", NEWS, PLAN, expires=True)
    assert (can_read(club, "Kim"), can_read(club, "Lee"), can_read(club, "Sam")) == (True, False, False)

    club.clicks("Kim", preview.view.buttons[0])

    assert can_read(club, "Lee")


def test_a_file_that_was_never_posted_expires_and_a_late_press_says_so(club: FileClub) -> None:
    club.sends("Lee", f"update woodwork: {NEWS}", {"posted.pdf": make_pdf("posted")})
    posted = club.count_stored_bytes()
    preview = club.sends("Kim", NEWS, PLAN, expires=True)

    club.now += UNPOSTED_FILE_LIFETIME - timedelta(hours=1)
    club.do(erase_expired)
    assert club.count_stored_bytes() > posted
    club.now += timedelta(hours=2)
    club.do(erase_expired)
    assert club.count_stored_bytes() == posted

    receipt = club.clicks("Kim", preview.view.buttons[0])
    assert "plan.pdf was not saved because the upload expired before it was posted." in read_view(
        receipt.view
    )
