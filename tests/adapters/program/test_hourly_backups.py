"""The server's own backups: when it writes them, what the secretariat learns, and what `doctor` says."""

import asyncio
import os
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from adapters.clock import Clock
from adapters.program.backup_checks import DatabaseLost, refuse_lost_database
from adapters.program.backup_rotation import format_backup_name, rotate_backups
from adapters.program.doctor import diagnose
from adapters.program.hourly_backups import HourlyBackups
from adapters.program.settings import Settings
from adapters.program.settings_sources import read_settings
from bot.service.diagnosis.findings import Problem
from tests.rigs.disks import limit_disk
from tests.rigs.makers import Makers
from tests.rigs.migrated import migrated


class Host(Clock):
    """A club's server, and its clock."""

    def __init__(self, club: Makers, data: Path) -> None:
        self.club = club
        self.settings = Settings(data=data, database_url=club.url)
        self.folder = data / "backups"

    def now(self) -> datetime:
        return self.club.now

    def start_replica(self) -> HourlyBackups:
        return HourlyBackups(self.club.store, self.settings, self.folder, self)

    def wait(self, **span: float) -> list[str]:
        """Returns the times of the backups afterwards."""
        self.club.now += timedelta(**span)
        self.club.run(self.start_replica().round())
        return [file.name[9:13] for file in sorted(self.folder.glob("*.plenary"))]

    def back_up_by_hand(self, at: datetime) -> Path:
        return rotate_backups(self.club.url, self.folder, at, lambda *_: None).file

    def diagnose(self) -> dict[str, Problem]:
        diagnosis = asyncio.run(diagnose(self.settings))
        return {found.code: found for found in (*diagnosis.problems, *diagnosis.notes)}


@pytest.fixture
def host(tmp_path: Path) -> Iterator[Host]:
    """It is 09:00."""
    with Makers(tmp_path) as club:
        assert isinstance(club, Makers)
        club.does("Sam", "invite Maud")
        yield Host(club, tmp_path)


def test_there_is_one_backup_an_hour_at_ten_past(host: Host) -> None:
    assert host.wait(minutes=9) == []
    assert host.wait(minutes=1) == ["0910"]
    assert host.wait(minutes=59) == ["0910"]
    assert host.wait(minutes=1) == ["0910", "1010"]
    assert host.wait(hours=3, minutes=30) == ["0910", "1010", "1340"]
    assert host.club.headlines("Sam") == []


def test_an_hour_with_a_backup_from_cron_is_skipped(host: Host) -> None:
    host.back_up_by_hand(host.now())

    assert host.wait(minutes=10) == ["0900"]
    assert host.wait(hours=1) == ["0900", "1010"]


def test_backups_go_on_after_the_clock_was_set_back(host: Host) -> None:
    host.wait(days=400, minutes=10)

    assert host.wait(days=-400, minutes=5) == ["0915", "0910"]


def test_a_stopping_server_leaves_no_file_and_the_next_start_catches_up(host: Host) -> None:
    host.club.now += timedelta(minutes=10)
    stopping = host.start_replica()
    stopping.interrupt()

    host.club.run(stopping.round())

    assert list(host.folder.iterdir()) == []
    assert host.wait(minutes=1) == ["0911"]
    assert host.club.headlines("Sam") == []


def test_a_full_disk_is_reported_at_once_and_again_after_two_days(
    host: Host, monkeypatch: pytest.MonkeyPatch
) -> None:
    club = host.club
    host.wait(minutes=10)
    with monkeypatch.context() as patch:
        limit_disk(patch, host.folder, 900_000_000)

        assert host.wait(hours=1) == ["0910"]
        assert "disk is nearly full" in club.told("Sam")
        assert "Plenary cannot write its backup" in club.reads("Sam", "secretariat")
        assert club.told("Ana") == ""
        host.wait(hours=46)
        assert club.headlines("Sam") == []
        host.wait(hours=2)
        assert club.headlines("Sam") == ["There has been no backup for more than two days"]
        assert "1 GB must stay free" in host.diagnose()["no-backup"].remedy

    assert len(host.wait(minutes=20)) == 2
    assert "backup" not in club.reads("Sam", "secretariat")


def test_any_other_failure_is_reported_too(host: Host, caplog: pytest.LogCaptureFixture) -> None:
    host.folder.write_text("A file is in the way.")

    host.wait(minutes=10)

    assert "no backup to restore" in host.club.told("Sam")
    assert "cannot be used as a backup folder" in caplog.text


@pytest.mark.parametrize("name", ["backups/mine.plenary", "before-upgrade.plenary", "plenary.db.before-2026"])
def test_a_copy_older_than_30_days_is_reported_and_never_deleted(host: Host, name: str) -> None:
    host.wait(minutes=10)
    copy = host.settings.data / name
    copy.touch()
    os.utime(copy, (host.now().timestamp(),) * 2)

    host.wait(days=29)
    assert "A backup is more than 30 days old" not in host.club.headlines("Sam")
    for rotated in host.folder.glob("2026*"):
        rotated.unlink()
    host.wait(days=2)

    assert "A backup is more than 30 days old" in host.club.headlines("Sam")
    assert "keeps names that were erased" in host.club.reads("Sam", "secretariat")
    copy.unlink()
    host.wait(hours=1)
    assert "backup" not in host.club.reads("Sam", "secretariat")


def test_doctor_reports_the_age_of_the_newest_backup(host: Host) -> None:
    now = datetime.now(UTC)
    assert "There is no backup of this database" in host.diagnose()["no-backup"].what

    old = host.back_up_by_hand(now - timedelta(days=31))
    assert "31 days old" in host.diagnose()["no-backup"].what
    assert host.diagnose()["old-backup"].about == str(old)

    old.unlink()
    host.back_up_by_hand(now - timedelta(minutes=25))
    findings = host.diagnose()
    assert findings.keys().isdisjoint({"no-backup", "old-backup"})
    assert "The newest backup is 25 minutes old" in findings["backups"].what


def test_doctor_names_an_unusable_folder_and_the_backup_of_another_database(
    host: Host, tmp_path: Path
) -> None:
    backup = host.back_up_by_hand(datetime.now(UTC))
    (tmp_path / "new").mkdir()
    with Makers(tmp_path / "new") as other:
        other.does("Sam", "invite Maud")
        host.settings = Settings(data=tmp_path, database_url=other.url)
        assert host.diagnose()["backups"].what == f"{backup} is a backup of another database."

        host.settings = Settings(data=tmp_path, database_url=other.url, backups=backup / "x")
        assert "cannot write backups" in host.diagnose()["no-backup"].what


@pytest.mark.parametrize("loss", ["missing", "no bytes", "no content", "garbage"])
def test_a_lost_database_is_refused_with_the_newest_good_backup(
    host: Host, tmp_path: Path, loss: str
) -> None:
    host.wait(minutes=10)
    good = host.back_up_by_hand(host.now() + timedelta(hours=1))
    (tmp_path / "new").mkdir()
    empty_url = migrated(tmp_path / "new")
    rotate_backups(empty_url, host.folder, host.now() + timedelta(hours=2), lambda *_: None)
    (host.folder / format_backup_name(host.now() + timedelta(hours=3))).write_text("A damaged backup.")
    refuse_lost_database(host.settings)
    host.settings = Settings(data=tmp_path, database_url=empty_url if loss == "no content" else "")
    if loss in ("no bytes", "garbage"):
        (tmp_path / "plenary.sqlite").write_text("garbage" * 100 * (loss == "garbage"))

    with pytest.raises(DatabaseLost) as refusal:
        refuse_lost_database(host.settings)

    assert f"plenary restore {good} --replace" in str(refusal.value).splitlines()
    assert str(good) in host.diagnose()["database"].remedy
    assert (tmp_path / "plenary.sqlite").exists() is (loss in ("no bytes", "garbage"))


@pytest.mark.parametrize(
    ("value", "folder"),
    [("", "data/backups"), ("on", "data/backups"), ("/mnt/b", "/mnt/b"), ("off", None), ("False", None)],
)
def test_the_setting_names_a_folder_or_turns_backups_off(value: str, folder: str | None) -> None:
    assert read_settings({"PLENARY_BACKUPS": value}).backup_folder == (folder and Path(folder))
