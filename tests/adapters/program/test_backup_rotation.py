"""Rotation keeps six hourly and seven daily backups, spares those of other databases, and leaves room."""

import shutil
from contextlib import closing
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest
from typer.testing import CliRunner

from adapters.program import cli
from adapters.program.backup_rotation import (
    RESERVED_BYTES,
    NoRoomForBackup,
    delete_old_backups,
    format_backup_name,
    rotate_backups,
)
from adapters.program.startup import Program
from store import BackupRefused, estimate_backup_size
from store.engine.backup import verify_backup
from tests.rigs.disks import limit_disk
from tests.rigs.makers import Makers
from tests.rigs.migrated import migrated

NOW = datetime(2027, 3, 20, 12, tzinfo=UTC)
HOUR = timedelta(hours=1)


def back_up_at(folder: Path, now: datetime) -> list[str]:
    (folder / format_backup_name(now)).touch()
    delete_old_backups(folder, now)
    return list_names(folder)


def list_names(folder: Path) -> list[str]:
    return sorted(file.name for file in folder.iterdir())


def found_club(folder: Path) -> str:
    """Returns the URL of a new database with content."""
    folder.mkdir()
    with closing(Makers(folder)) as club:
        club.does("Sam", "invite Maud")
        return club.url


def rotate(url: str, folder: Path, hours: range) -> None:
    for hour in hours:
        rotate_backups(url, folder, NOW + hour * HOUR, lambda *_: None)


def name_hours(*hours: int) -> list[str]:
    return [format_backup_name(NOW + hour * HOUR) for hour in hours]


def test_an_hourly_schedule_keeps_six_hours_and_seven_days(tmp_path: Path) -> None:
    listings = [back_up_at(tmp_path, NOW - hours * HOUR) for hours in reversed(range(9 * 24))]

    days = [f"202703{day}T230000Z.plenary" for day in range(13, 20)]
    hours = [f"20270320T{hour:02}0000Z.plenary" for hour in range(7, 13)]
    assert listings[-1] == [*days, *hours]
    assert max(map(len, listings)) == 13
    assert len(back_up_at(tmp_path, NOW + timedelta(days=90))) == 13


def test_other_files_stay_except_for_abandoned_drafts(tmp_path: Path) -> None:
    url = found_club(tmp_path / "club")
    folder = tmp_path / "backups"
    folder.mkdir()
    damaged = format_backup_name(NOW - 9 * HOUR)
    others = {
        "before-upgrade.plenary",
        f".{format_backup_name(NOW - HOUR / 2)}.ab",
        *name_hours(999),
        damaged,
    }
    for name in (*others, f".{format_backup_name(NOW - 2 * HOUR)}.ab", *name_hours(*range(-8, 0))):
        (folder / name).touch()
    (folder / damaged).write_text("Nobody can tell which database this was.")

    rotate(url, folder, range(1))

    assert {*list_names(folder)} == others | {*name_hours(*range(-5, 1))}


@pytest.mark.parametrize("is_empty", [True, False], ids=["an empty database", "another community"])
def test_a_new_database_never_rotates_the_backup_of_a_lost_one_away(tmp_path: Path, is_empty: bool) -> None:
    folder = tmp_path / "backups"
    rotate(found_club(tmp_path / "lost"), folder, range(1))
    new_url = migrated(tmp_path) if is_empty else found_club(tmp_path / "new")

    rotate(new_url, folder, range(1, 9))

    assert list_names(folder) == name_hours(0, *range(3, 9))


def test_the_oldest_make_room_but_never_the_newest_two_or_those_of_another_database(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    folder = tmp_path / "backups"
    rotate(found_club(tmp_path / "other"), folder, range(1))
    url = found_club(tmp_path / "club")
    rotate(url, folder, range(1, 6))
    size = estimate_backup_size(url)

    limit_disk(monkeypatch, folder, RESERVED_BYTES + int(5.5 * size))
    rotate(url, folder, range(6, 7))
    assert list_names(folder) == name_hours(0, 3, 4, 5, 6)
    assert shutil.disk_usage(folder).free >= RESERVED_BYTES

    limit_disk(monkeypatch, folder, RESERVED_BYTES + int(3.5 * size))
    with pytest.raises(NoRoomForBackup, match="1 GB must stay free"):
        rotate(url, folder, range(7, 8))
    assert list_names(folder) == name_hours(0, 5, 6)


@pytest.mark.usefixtures("open_database")
def test_the_command_deletes_old_backups_only_after_a_new_one(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    folder = tmp_path / "backups"
    folder.mkdir()
    for day in range(10, 30):
        (folder / f"202001{day}T000000Z.plenary").touch()

    monkeypatch.setenv("PLENARY_DATA", str(tmp_path / "missing"))
    with pytest.raises(BackupRefused, match="no database"):
        Program().rotate_backups(folder, print)
    assert len(list(folder.iterdir())) == 20

    monkeypatch.setenv("PLENARY_DATA", str(tmp_path))
    result = CliRunner().invoke(cli.build_cli(Program()), ["backup", "--rotate", str(folder)])
    assert "Old backups deleted: 8." in result.output
    assert verify_backup(max(folder.iterdir())).rows
    with pytest.raises(BackupRefused, match="cannot be used as a backup folder"):
        Program().rotate_backups(max(folder.iterdir()), print)
