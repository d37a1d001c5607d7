"""Requests that were already answered, on both databases."""

import asyncio
import threading
from datetime import timedelta

from bot.domain.people.retention import DEFAULT_RETENTION
from bot.ports import Transaction
from tests.rigs.waiting import PATIENCE
from tests.store.scene import START, Database


def test_the_first_answer_is_kept_for_a_day(database: Database) -> None:
    database.run(lambda tx: tx.requests.store_answer("r1", "{}"))
    database.now = START + timedelta(days=1)
    database.run(lambda tx: tx.retention.prune(DEFAULT_RETENTION, 10))
    assert database.read(lambda tx: tx.requests.get_answer("r1")) == "{}"

    database.now = START + timedelta(days=1, microseconds=1)
    database.run(lambda tx: tx.retention.prune(DEFAULT_RETENTION, 10))

    assert database.read(lambda tx: tx.requests.get_answer("r1")) is None


def test_of_two_who_carry_out_one_request_at_once_one_finds_the_others_answer(postgres: Database) -> None:
    looked = threading.Barrier(2, timeout=PATIENCE)
    done: list[str] = []

    def work(tx: Transaction) -> str:
        answer = tx.requests.get_answer("r1")
        if answer is not None:
            return answer
        if not done:
            looked.wait()
        own = f"by {threading.get_ident()}"
        tx.requests.store_answer("r1", own)
        done.append(own)
        return own

    async def both() -> list[str]:
        return await asyncio.gather(postgres.submit(work), postgres.submit(work))

    first, second = asyncio.run(both())

    assert first == second
