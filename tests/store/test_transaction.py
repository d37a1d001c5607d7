"""A transaction that may not write."""

from __future__ import annotations

import pytest

from bot.ports import Transaction, WouldWrite
from tests.store.scene import DAY, START, Database, delegate, on_both


@on_both
def test_after_forbid_writing_prepared_and_built_changes_are_refused(database: Database) -> None:
    database.run(lambda tx: delegate(tx, "Ann", "Harbour"))

    def try_changes(tx: Transaction) -> None:
        tx.forbid_writing()
        with pytest.raises(WouldWrite):
            tx.requests.store_answer("1", "{}")
        with pytest.raises(WouldWrite):
            tx.people.set(1, away_until=START + DAY)

    database.run(try_changes)

    assert database.read(lambda tx: (tx.requests.get_answer("1"), tx.people.member(1).away_until)) == (
        None,
        None,
    )
