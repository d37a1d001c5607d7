"""Single-use codes, on both databases."""

import asyncio
import threading
from datetime import timedelta

from sqlalchemy import text

from bot.ports import Transaction
from tests.store.scene import START, Database, connect

LATER = START + timedelta(minutes=10)


def test_a_code_is_used_up_once(database: Database) -> None:
    database.run(lambda tx: tx.codes.issue("ABC", "link", {"member": 1, "name": "Änn"}, LATER))

    assert database.read(lambda tx: tx.codes.peek("ABC", "link")) == {"member": 1, "name": "Änn"}
    assert database.run(lambda tx: tx.codes.use("ABC", "link")) == {"member": 1, "name": "Änn"}
    assert database.run(lambda tx: tx.codes.use("ABC", "link")) is None


def test_a_code_is_good_for_one_kind_of_thing(database: Database) -> None:
    database.run(lambda tx: tx.codes.issue("ABC", "link", {}, LATER))

    assert database.run(lambda tx: tx.codes.use("ABC", "sign-in")) is None
    assert database.run(lambda tx: tx.codes.use("ABC", "link")) == {}


def test_a_code_expires_at_its_instant(database: Database) -> None:
    database.run(lambda tx: tx.codes.issue("ABC", "link", {}, LATER))
    database.now = LATER

    assert database.read(lambda tx: tx.codes.peek("ABC", "link")) is None
    assert database.run(lambda tx: tx.codes.use("ABC", "link")) is None


def test_a_code_issued_again_replaces_the_first(database: Database) -> None:
    database.run(lambda tx: tx.codes.issue("ABC", "link", {"n": 1}, LATER))
    database.run(lambda tx: tx.codes.issue("ABC", "link", {"n": 2}, LATER))

    assert database.run(lambda tx: tx.codes.use("ABC", "link")) == {"n": 2}


def test_of_two_codes_issued_at_the_same_moment_one_replaces_the_other(postgres: Database) -> None:
    organisation = postgres.run(lambda tx: tx.organisations.add("Roof", "ngo", votes=True)).id
    locked, other_done = threading.Event(), threading.Event()

    def issue(tx: Transaction, code: str) -> bool:
        tx.organisations.lock(organisation)
        if not locked.is_set():
            locked.set()
            other_done.wait(0.5)  # the other one has to wait for this transaction
        replaced = tx.codes.revoke("invitation", lambda payload: payload["member"] == 1)
        tx.codes.issue(code, "invitation", {"member": 1}, LATER)
        return replaced

    def second(tx: Transaction) -> bool:
        locked.wait()
        replaced = issue(tx, "B")
        other_done.set()
        return replaced

    async def both() -> list[bool]:
        return await asyncio.gather(postgres.submit(lambda tx: issue(tx, "A")), postgres.submit(second))

    assert asyncio.run(both()) == [False, True]
    assert postgres.read(lambda tx: tx.codes.peek("A", "invitation")) is None
    assert postgres.read(lambda tx: tx.codes.peek("B", "invitation"))


def test_no_code_stands_in_the_database(database: Database) -> None:
    database.run(lambda tx: tx.codes.issue("SECRET-CODE", "link", {}, LATER))

    with connect(database.url) as connection:
        rows = str(connection.execute(text("SELECT * FROM codes")).all())

    assert "link" in rows
    assert "SECRET-CODE" not in rows
