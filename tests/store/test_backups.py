"""One replica at a time writes the hourly backup."""

from datetime import timedelta

from bot.domain.backups import BackupFailure, BackupStatus
from tests.store.scene import START, Database

LEASE = timedelta(minutes=20)


def test_a_claim_excludes_others_until_it_ends(database: Database) -> None:
    assert [database.run(lambda tx: tx.backups.claim(LEASE)) for _ in range(2)] == [True, False]
    assert not database.read(lambda tx: tx.backups.is_due())

    database.now = START + LEASE

    assert database.read(lambda tx: tx.backups.is_due())
    assert database.run(lambda tx: tx.backups.claim(LEASE))


def test_the_status_is_kept_until_backups_are_turned_off(database: Database) -> None:
    status = BackupStatus(START, START - LEASE, BackupFailure.NO_ROOM, START)
    database.run(lambda tx: tx.backups.claim(LEASE))

    database.run(lambda tx: tx.backups.save_status(status, START + LEASE))
    assert database.read(lambda tx: tx.backups.get_status()) == status

    database.run(lambda tx: tx.backups.delete_status())
    assert database.read(lambda tx: tx.backups.get_status()) == BackupStatus()
