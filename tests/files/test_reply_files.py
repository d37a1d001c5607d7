"""Replies keep their files, which are shown and deleted by the rules for an update's files."""

from contextlib import suppress
from dataclasses import replace
from datetime import timedelta

import pytest
from sqlalchemy import select

from bot.args import Args
from bot.commands.access import MemberActor
from bot.domain.files import MAX_ATTACHED_FILES
from bot.domain.meetings.search import PieceKind
from bot.domain.people.retention import ERASURE_DELAY, YEAR
from bot.domain.votes.remarks import FILES_ONLY_TEXT
from bot.home.file_rights import may_read_file
from bot.people.erasure import erase_expired
from bot.ports import Transaction
from bot.ports.viewed_store import viewed_by
from bot.ports.viewers import MemberViewer
from bot.requests import Reply, Request
from bot.service.handler.service import NotForUs
from bot.sources import Deleted, Overheard, Sent, Source
from store.schema.archive import archive
from tests.crowd.screens import read_view
from tests.rigs.files import FileClub
from tests.rigs.sample_files import make_pdf

NEWS = "Please comment on the draft."
TEXT = "Fumigation is not realistic."
COPY = {"tracked.pdf": make_pdf("Section 3")}


@pytest.fixture(autouse=True)
def update(club: FileClub) -> Request:
    """Jo has posted update 1, and the channel shows it."""
    message = club.write_message("Jo", f"update woodwork: {NEWS}", {})
    club.replies(message)
    club.settle()
    return message


def reply(club: FileClub, files: dict[str, bytes] = COPY, text: str = TEXT, update: int = 1) -> Reply:
    """Kim replies in her private chat."""
    answer = club.sends("Kim", f"reply update {update} “{text}”" if text else f"reply update {update}", files)
    return club.clicks("Kim", answer.view.buttons[0]) if answer.is_question else answer


def send_to_thread(club: FileClub, message: Request) -> None:
    with suppress(NotForUs):  # Plenary never answers in a thread
        club.replies(message)
    club.run_downloads()
    club.settle()


def reply_in_thread(club: FileClub, text: str = TEXT) -> Request:
    (notice,) = (one for one in club.find_sent(NEWS) if one.user == "C1")
    message = club.write_message("Kim", text, COPY, channel="C1")
    message = replace(message, answers=notice.mark, message="own", source=Overheard())
    send_to_thread(club, message)
    return message


def follow_up(club: FileClub, message: Request, command: str = "", *, source: Source = Sent()) -> None:
    """What the platform reports later about the same chat message."""
    later = replace(message, id=f"{command} {club.now}", command=command, args=Args.from_button())
    send_to_thread(club, replace(later, written=None, source=source))


def wait(club: FileClub, hours: float) -> None:
    club.now += timedelta(hours=hours)
    club.settle()


def list_kept(club: FileClub, subject: str = "remark:1") -> list[str]:
    return [file.name for file in club.list_files(subject) if file.is_kept]


def can_download(club: FileClub, name: str) -> bool:
    """Whether the member gets file 1."""
    (member,) = club.do(lambda tx: tx.people.find_by_name(name))

    def check(tx: Transaction) -> bool:
        file = tx.files.get(1)
        return file is not None and may_read_file(tx, MemberActor(tx, member, admitted=True), file)

    return club.run(club.store.read(viewed_by(MemberViewer(member.id), check)))


def list_places_with_name(club: FileClub, name: str = "Lee", update: int = 1) -> set[str]:
    """The commands whose answer names the file."""
    lines = (f"replies {update}", "documents woodwork", "find tracked")
    return {line.split()[0] for line in lines if "tracked.pdf" in read_view(club.chats(name, line))}


def list_indexed(club: FileClub) -> set[str]:
    """The kinds of the entries in the search index."""
    return club.do(lambda tx: set(tx._sql.execute(select(archive.c.kind)).scalars()))


EVERYWHERE = {"replies", "documents", "find"}


def test_a_reply_keeps_its_file_and_the_updates_author_gets_it(club: FileClub) -> None:
    receipt = reply(club)
    wait(club, 1)

    assert receipt.view.title == "Your reply has been posted"
    assert "File saved: tracked.pdf." in read_view(receipt.view)
    assert club.read_file(*club.list_files("remark:1")) == COPY["tracked.pdf"]
    assert can_download(club, "Lee")
    assert list_places_with_name(club) == EVERYWHERE
    shown = {one.user: repr(one.card) for one in club.find_sent(TEXT)}
    assert "http://x.test/files/1" in shown["C1"]
    assert "http://x.test/files/1" in shown["Jo"]


@pytest.mark.parametrize("is_in_thread", [False, True])
def test_a_file_alone_is_a_reply(club: FileClub, is_in_thread: bool) -> None:
    if is_in_thread:
        reply_in_thread(club, text="")
    else:
        reply(club, text="")

    lines = read_view(club.chats("Lee", "replies 1")).splitlines()

    assert [line for line in lines if "📎" in line] == ["📎 tracked.pdf · 1 KB"]


def test_two_replies_with_the_same_words_and_different_files_both_count(club: FileClub) -> None:
    reply(club)
    reply(club, {"annex.pdf": make_pdf()})

    assert (list_kept(club), list_kept(club, "remark:2")) == (["tracked.pdf"], ["annex.pdf"])


def test_a_reply_has_five_files_at_most(club: FileClub) -> None:
    files = {f"part-{number}.pdf": make_pdf(str(number)) for number in range(1, MAX_ATTACHED_FILES + 2)}

    receipt = reply(club, files)
    later = club.sends("Kim", "add-file remark:1", COPY)

    assert list_kept(club) == club.host.downloaded == [*files][:MAX_ATTACHED_FILES]
    assert "part-6.pdf was not saved" in read_view(receipt.view)
    assert "tracked.pdf was not saved" in read_view(later.view)


def test_only_its_author_adds_a_file_to_a_reply_or_removes_one(club: FileClub) -> None:
    receipt = reply(club, {})
    assert [button.page for button in receipt.view.buttons if button.page] == ["files/add/remark-1"]

    assert club.sends("Jo", "add-file remark:1", COPY).refused
    assert club.host.downloaded == []
    club.sends("Kim", "add-file remark:1", COPY)
    (file,) = club.list_files("remark:1")
    assert club.sends("Lee", f"delete-file {file.id}", {}).refused
    assert list_kept(club) == ["tracked.pdf"]
    club.confirms("Kim", f"delete-file {file.id}")
    assert club.count_stored_bytes() == 0
    assert TEXT in read_view(club.chats("Lee", "replies 1"))


@pytest.mark.parametrize(
    ("name", "line"),
    [
        ("Kim", "unsay 1"),
        ("Jo", "hide 1 “It is rude.”"),
        ("Jo", "withdraw 1"),
        ("Sam", "hide update 1 It is secret."),
    ],
)
def test_withdrawing_or_hiding_a_reply_or_its_update_deletes_the_files(
    club: FileClub, name: str, line: str
) -> None:
    reply(club)
    wait(club, 1)
    assert "tracked.pdf" in club.read_all()

    question = club.chats(name, line)
    assert "The attachments will be deleted." in read_view(question)
    assert can_download(club, "Lee")
    club.chats(name, question.buttons[0])
    wait(club, 1)

    assert club.count_stored_bytes() == 0
    assert not any(can_download(club, reader) for reader in ("Kim", "Lee", "Sam"))
    assert list_places_with_name(club) == set()
    assert "tracked.pdf" not in club.read_all()
    assert club.sends("Kim", "add-file remark:1", COPY).refused


@pytest.fixture(params=["reply", "update"])
def message(club: FileClub, update: Request, request: pytest.FixtureRequest) -> Request:
    """The chat message of a reply with a file, or that of its update."""
    own = reply_in_thread(club)
    assert list_places_with_name(club) == EVERYWHERE
    return own if request.param == "reply" else update


def test_the_files_of_a_deleted_message_are_unreadable_at_once_and_gone_a_day_later(
    club: FileClub, message: Request
) -> None:
    follow_up(club, message, source=Deleted())

    assert not any(can_download(club, reader) for reader in ("Kim", "Lee", "Sam"))
    assert list_places_with_name(club) == set()
    wait(club, 23)
    assert club.count_stored_bytes() > 0
    wait(club, 1)
    assert club.count_stored_bytes() == 0


def test_undoing_the_deletion_brings_the_files_back(club: FileClub, message: Request) -> None:
    follow_up(club, message, source=Deleted())
    wait(club, 12)
    assert not can_download(club, "Lee")

    follow_up(club, message, "restore-message")
    wait(club, 24)

    assert can_download(club, "Lee")
    assert list_places_with_name(club) == EVERYWHERE
    assert TEXT in read_view(club.chats("Lee", "find fumigation"))
    assert club.read_file(*club.list_files("remark:1")) == COPY["tracked.pdf"]


def test_erasing_its_author_deletes_a_replys_files_and_search_entries(club: FileClub) -> None:
    reply(club)
    wait(club, 1)
    assert {PieceKind.REPLY, PieceKind.FILE} <= list_indexed(club)

    club.chats("Kim", "forget me yes")
    club.now += ERASURE_DELAY
    club.forget()
    wait(club, 1)

    assert club.do(lambda tx: tx.files.get(1)) is None
    assert club.count_stored_bytes() == 0
    assert list_indexed(club) == {PieceKind.UPDATE}
    assert "tracked.pdf" not in club.read_all()


def test_the_files_and_search_entries_of_old_replies_expire_with_them(club: FileClub) -> None:
    reply(club)
    club.now += 2 * YEAR
    reply(club, {"newer.pdf": make_pdf()}, "Ventilation is enough.")

    club.now += 3 * YEAR + timedelta(days=1)
    club.do(erase_expired)

    assert club.do(lambda tx: tx.files.get(1)) is None
    assert club.count_stored_bytes() == len(make_pdf())
    words = club.do(lambda tx: " ".join(tx._sql.execute(select(archive.c.words)).scalars())).split()
    assert {"fumigation", "tracked", "ventilation", "newer"} & {*words} == {"ventilation", "newer"}


def test_a_pinned_file_outlives_its_replys_text_and_other_files_until_it_is_unpinned(club: FileClub) -> None:
    reply(club, COPY | {"other.pdf": make_pdf()})
    club.does("Jo", "pin file tracked.pdf")

    club.now += 5 * YEAR + timedelta(days=1)
    club.do(erase_expired)

    assert "tracked.pdf" in read_view(club.chats("Lee", "documents woodwork"))
    assert can_download(club, "Lee")
    assert club.count_stored_bytes() == len(COPY["tracked.pdf"])
    assert club.do(lambda tx: [one.text for one in tx.remarks.of_update(1)]) == [FILES_ONLY_TEXT]
    assert PieceKind.REPLY not in list_indexed(club)

    club.does("Jo", "unpin file tracked.pdf")
    club.do(erase_expired)

    assert club.count_stored_bytes() == 0
    assert not club.do(lambda tx: tx.remarks.of_update(1))


def test_a_pinned_file_that_was_removed_does_not_keep_its_reply(club: FileClub) -> None:
    reply(club)
    club.does("Jo", "pin file tracked.pdf")
    club.do(lambda tx: tx.files.remove(1, "Private addresses"))

    club.now += 5 * YEAR + timedelta(days=1)
    club.do(erase_expired)

    assert club.do(lambda tx: (tx.remarks.get(1), tx.files.get(1))) == (None, None)


@pytest.mark.parametrize("name", ["Max", "Sam"])
@pytest.mark.parametrize("is_report", [False, True])
def test_an_outsider_gets_nothing_of_a_reply_in_a_private_group(
    club: FileClub, name: str, is_report: bool
) -> None:
    """All members can read a private group's report, but not its replies."""
    club.member("Max")
    club.does("Sam", "meeting new Autumn date 2026-10-02 09:00")
    club.confirms("Jo", "make private woodwork")
    club.does("Jo", "report woodwork on track: All is well.")
    update = 2 if is_report else 1

    reply(club, update=update)

    assert can_download(club, "Lee")
    assert list_places_with_name(club, "Lee", update) == EVERYWHERE
    assert "All is well." in read_view(club.chats(name, "read-update 2"))
    assert not can_download(club, name)
    assert list_places_with_name(club, name, update) == set()
    for word in ("tracked", "fumigation"):
        assert club.chats(name, f"find {word}").title == f"No results for “{word}”"
    for line in (f"read-update {update}", "updates", "catch up", "remove file 1 It is secret."):
        assert "tracked" not in read_view(club.chats(name, line)), line
    assert club.sends(name, f"reply update {update} “Hello.”", {"mine.pdf": make_pdf()}).refused
    assert club.host.downloaded == ["tracked.pdf"]
