"""What the bot does at the start with high-water marks, and without them."""

import asyncio
import shutil
from collections.abc import Callable
from datetime import timedelta
from pathlib import Path

import pytest

from adapters.clock import Clock
from adapters.formats import community
from adapters.program import maintenance
from adapters.program.database import open_checked_store, run_in_store
from adapters.program.doctor import diagnose
from adapters.program.settings import Settings
from adapters.text.catalogues import load_localizers
from bot.people import erasure
from bot.ports import Transaction
from bot.ports.viewed_store import viewed_by
from bot.ports.viewers import EVERYTHING
from store.epochs import MIN_SKIPPED_IDS
from tests.rigs.communities import described
from tests.rigs.waiting import until
from tests.store.scene import draft


def drafted(tx: Transaction) -> int:
    source, _ = community.load_community_text("logistics")
    tx.load_community(described(source), source)
    number = draft(tx).id
    tx.log.append("motion-drafted", f"vote:{number}", {})
    return number


class Installation:
    """The folders of a bot. Every action is a new start, as for an operator's command."""

    def __init__(self, root: Path, name: str = "data") -> None:
        self.folder, self.keys = root / name, root / "keys"
        self.keys.mkdir(mode=0o700, parents=True, exist_ok=True)
        self.settings = Settings(data=self.folder, keys=self.keys)

    @property
    def file(self) -> Path:
        return self.folder / "plenary.sqlite"

    def does[T](self, work: Callable[[Transaction], T]) -> T:
        return asyncio.run(run_in_store(self.settings, work))

    def drafts(self) -> int:
        """Drafts a vote on the record and returns its number."""
        return self.does(drafted)

    def epoch(self) -> int:
        return self.does(lambda tx: tx.epochs.get_current().number)

    def problems(self) -> list[str]:
        return [problem.code for problem in asyncio.run(diagnose(self.settings)).problems]


def test_a_restart_after_a_clean_shutdown_skips_no_vote_number(
    tmp_path: Path, caplog: pytest.LogCaptureFixture
) -> None:
    bot = Installation(tmp_path)
    assert [bot.drafts() for _ in range(3)] == [1, 2, 3]
    assert bot.problems() == []
    assert caplog.messages == []


def test_an_older_database_copy_skips_past_the_used_numbers_only_once(
    tmp_path: Path, caplog: pytest.LogCaptureFixture
) -> None:
    bot = Installation(tmp_path)
    bot.drafts()
    shutil.copy(bot.file, tmp_path / "copy")
    lost = [bot.drafts() for _ in range(3)][-1]

    shutil.copy(tmp_path / "copy", bot.file)
    assert bot.problems() == ["copy"]
    assert bot.drafts() == lost + MIN_SKIPPED_IDS + 1
    assert bot.drafts() == lost + MIN_SKIPPED_IDS + 2

    assert [m.partition(" from ")[0] for m in caplog.messages] == [
        "The database was replaced with an older copy"
    ]
    assert bot.epoch() == 2
    assert bot.problems() == ["copy"]


def test_putting_the_newest_database_back_keeps_its_numbering_and_epoch(tmp_path: Path) -> None:
    bot = Installation(tmp_path)
    bot.drafts()
    shutil.copy(bot.file, tmp_path / "older")
    newest = bot.drafts()
    shutil.copy(bot.file, tmp_path / "newest")
    shutil.copy(tmp_path / "older", bot.file)
    bot.drafts()

    shutil.copy(tmp_path / "newest", bot.file)

    assert bot.drafts() == newest + 1
    assert bot.epoch() == 1


def test_a_restored_backup_is_not_reported_as_an_older_copy(
    tmp_path: Path, caplog: pytest.LogCaptureFixture, monkeypatch: pytest.MonkeyPatch
) -> None:
    bot = Installation(tmp_path)
    monkeypatch.setattr("adapters.program.maintenance.read_settings", lambda: bot.settings)
    bot.drafts()
    maintenance.Maintenance().backup(tmp_path / "backup", lambda *_: None)
    bot.does(lambda tx: tx.epochs.skip_ids({"votes": 5 * MIN_SKIPPED_IDS}))
    lost = bot.drafts()

    told = maintenance.Maintenance().restore(tmp_path / "backup", True, lambda *_: None)

    assert "epoch 2 begins" in told
    assert bot.drafts() == lost + 1
    assert (bot.epoch(), bot.problems(), caplog.messages) == (2, [], [])


def test_a_new_database_continues_numbering_after_the_existing_marks(tmp_path: Path) -> None:
    bot = Installation(tmp_path)
    before = [bot.drafts() for _ in range(3)][-1]
    shutil.rmtree(bot.folder)

    assert bot.drafts() == before + 1
    assert bot.epoch() == 1
    assert bot.problems() == []


def test_two_communities_that_share_a_keys_folder_do_not_disturb_each_other(tmp_path: Path) -> None:
    bot = Installation(tmp_path)
    for _ in range(3):
        bot.drafts()
    other = Installation(tmp_path, "other")  # with the same keys folder

    numbers = [(bot.drafts(), other.drafts()) for _ in range(3)]

    assert numbers == [(4, 5), (5, 6), (6, 7)]
    assert (bot.epoch(), other.epoch(), bot.problems(), other.problems()) == (1, 1, [], [])


def test_a_damaged_or_missing_mark_file_warns_that_numbers_may_be_reused(
    tmp_path: Path, caplog: pytest.LogCaptureFixture, monkeypatch: pytest.MonkeyPatch
) -> None:
    bot = Installation(tmp_path)
    bot.drafts()
    (mark,) = bot.keys.iterdir()
    monkeypatch.setattr("adapters.program.doctor.FIRST_MARK_GRACE", timedelta(0))

    mark.write_text("{")
    assert bot.problems() == ["numbers"]
    assert bot.drafts() == 2
    mark.unlink()
    assert bot.problems() == ["numbers"]
    assert bot.drafts() == 3

    assert [f"{bot.keys}" in m and "may reuse numbers" in m for m in caplog.messages] == [True, True]
    assert bot.problems() == []


def test_a_failure_to_write_the_mark_is_logged_and_blocks_nothing(
    tmp_path: Path, caplog: pytest.LogCaptureFixture, monkeypatch: pytest.MonkeyPatch
) -> None:
    bot = Installation(tmp_path)

    def full(folder: Path, reached: object) -> None:
        raise OSError("no space left")

    monkeypatch.setattr("adapters.program.highwater.save_mark", full)

    assert [bot.drafts(), bot.drafts()] == [1, 2]
    assert "no space left" in caplog.messages[0]


def test_a_demonstration_leaves_no_mark(tmp_path: Path) -> None:
    bot = Installation(tmp_path)

    async def played() -> None:
        async with open_checked_store(bot.settings, Clock(), is_demo=True) as store:
            await store.run(lambda tx: tx.log.append("something", "vote:1", {}))

    asyncio.run(played())

    assert list(bot.keys.iterdir()) == []


def test_the_mark_is_updated_while_running_and_not_only_at_shutdown(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    bot = Installation(tmp_path)
    bot.drafts()
    shutil.copy(bot.file, tmp_path / "copy")
    (mark,) = bot.keys.iterdir()

    async def killed() -> int:
        """Kills the server after a second, so that it cannot store anything at the end."""
        async with open_checked_store(bot.settings, Clock()) as store:
            before, number = mark.read_text(), await store.run(viewed_by(EVERYTHING, drafted))
            await asyncio.to_thread(until, lambda: mark.read_text() != before)
            monkeypatch.setattr("adapters.program.highwater.save_mark", lambda *_: None)
        return number

    number = asyncio.run(killed())
    monkeypatch.undo()
    shutil.copy(tmp_path / "copy", bot.file)

    assert bot.drafts() > number


def test_an_erasure_is_reapplied_to_an_older_copy_and_a_restored_backup(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    bot = Installation(tmp_path)
    monkeypatch.setattr("adapters.program.maintenance.read_settings", lambda: bot.settings)
    bot.drafts()
    ana = bot.does(lambda tx: tx.people.add("Ana Reyes", "en", "UTC").id)
    maintenance.Maintenance().backup(tmp_path / "backup", lambda *_: None)
    shutil.copy(bot.file, tmp_path / "copy")

    def gone(tx: Transaction) -> None:
        tx.erasures.schedule(ana, ana, tx.now)
        erasure.erase_member(tx, ana, load_localizers())

    bot.does(gone)
    bot.drafts()

    maintenance.Maintenance().restore(tmp_path / "backup", True, lambda *_: None)
    assert bot.does(lambda tx: tx.people.member(ana).name) == "Former member"
    assert b"Ana Reyes" not in bot.file.read_bytes()

    shutil.copy(tmp_path / "copy", bot.file)
    assert bot.does(lambda tx: tx.people.member(ana).name) == "Former member"
    assert b"Ana Reyes" not in bot.file.read_bytes()
