"""After the upgrade, `find` reads the replies, files and action items that were stored before it."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from sqlalchemy import select

from bot.domain.meetings.search import PieceKind
from store.schema.archive import archive
from tests.meetings.noting import read_answer
from tests.rigs.makers import Makers
from tests.rigs.stored_files import attach_file
from tests.store.engine.repeated_migrations import migrate_again

UNDO = "DELETE FROM archive WHERE kind IN ('reply', 'file', 'action')"


@pytest.fixture
def club(tmp_path: Path, database_url: str) -> Iterator[Makers]:
    with Makers(tmp_path, url=database_url) as makers:
        yield makers


def list_entries(club: Makers) -> set[tuple[object, ...]]:
    query = select(*(archive.c[name] for name in ("kind", "number", "at", "group_id", "meeting_id", "words")))
    return club.do(lambda tx: {tuple(row) for row in tx._sql.execute(query)})


def post_update(club: Makers, text: str) -> int:
    club.does("Ana", f"update choir: {text}")
    return club.do(lambda tx: tx.updates.list_latest(None, 1)[0].id)


def post_reply(club: Makers, update: int, text: str) -> int:
    club.does("Ben", f"reply update {update} “{text}”")
    return club.do(lambda tx: tx.remarks.of_update(update)[-1].id)


def store_one_of_each(club: Makers) -> None:
    """Everything that has been withdrawn, hidden or removed has the word “gone”."""
    club.does("Sam", "new group “Choir” purpose “Sings” with Ana")
    update = post_update(club, "Please comment.")
    post_reply(club, update, "Fumigation is not realistic.")
    club.confirms("Ben", f"unsay {post_reply(club, update, 'Gone and withdrawn.')}")
    club.confirms("Ana", f"hide {post_reply(club, update, 'Gone and hidden.')} It is rude.")
    withdrawn = post_update(club, "By mistake.")
    post_reply(club, withdrawn, "Gone with its update.")
    club.confirms("Ana", f"withdraw {withdrawn}")
    club.do(lambda tx: attach_file(tx, f"update:{update}", "StorageStandard2027.pdf", "Ana"))
    club.do(lambda tx: tx.files.remove(attach_file(tx, f"update:{update}", "gone.pdf", "Ana").id, ""))
    for text in ("Sharpen the chisels", "Gone as well"):
        club.does("Sam", f"action “{text}” Ben 2030-01-01")
    club.does("Sam", f"withdraw-action {club.do(lambda tx: max(one.id for one in tx.actions.list_open()))}")


def test_what_was_stored_before_the_upgrade_is_found(club: Makers) -> None:
    store_one_of_each(club)
    indexed_when_posted = list_entries(club)

    migrate_again(club, "0107", UNDO)

    assert "Fumigation is not realistic." in read_answer(club, "find fumigation", "Cleo")
    assert "StorageStandard2027.pdf" in read_answer(club, "find standard", "Cleo")
    assert "Sharpen the chisels" in read_answer(club, "find chisels", "Cleo")
    entries = list_entries(club)
    assert [entry for entry in entries if "gone" in str(entry[-1])] == []
    # The rig stores its files without an entry.
    assert {entry for entry in entries if entry[0] != PieceKind.FILE} == indexed_when_posted


def test_a_community_without_any_of_them_keeps_its_index(club: Makers) -> None:
    club.does("Sam", "new group “Choir” purpose “Sings” with Ana")
    post_update(club, "Please comment.")
    before = list_entries(club)

    migrate_again(club, "0107")

    assert list_entries(club) == before != set()
