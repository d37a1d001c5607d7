"""Conversations, and what happens when a platform gives them new ids."""

import asyncio
import threading
from collections.abc import Callable
from datetime import timedelta

import pytest

from bot.domain.expecting import expect
from bot.domain.people.people import Platform
from bot.ports import Transaction
from bot.requests import ConversationKey, Hints
from tests.rigs.waiting import PATIENCE, until
from tests.store.scene import Database, account, group_id, person, waiting

BEFORE = ConversationKey(Platform.SLACK, "T1", "G1", personal=False)
NOW = ConversationKey(Platform.SLACK, "T1", "C1", personal=False)


def _written_in(tx: Transaction, here: ConversationKey) -> int:
    """The id of a conversation in which Ann has written."""
    tx.accounts.record_use(account("Ann"), here, Hints())
    return expect(tx.conversations.get(here)).id


def _shows(tx: Transaction, here: ConversationKey, key: str, reference: str) -> None:
    """Adds a message to a conversation."""
    number = _written_in(tx, here)
    tx.slots.show(key, number)
    (slot,) = tx.slots.claim((Platform.SLACK, "T1"), 1, tx.now - tx.now)
    tx.slots.mark_sent(slot, reference, tx.now)


@pytest.mark.parametrize("heard_late", [False, True])
def test_a_conversation_goes_on_under_its_new_id(database: Database, heard_late: bool) -> None:
    database.run(lambda tx: person(tx, "Ann"))
    database.run(lambda tx: _shows(tx, BEFORE, "vote:1", "G1:17.5"))
    database.run(lambda tx: tx.conversations.follow(_written_in(tx, BEFORE), group_id(tx), ("en",)))
    if heard_late:
        database.run(lambda tx: _shows(tx, NOW, "vote:2", "C1:18.5"))

    database.run(lambda tx: tx.conversations.change_external_id(BEFORE, "C1"))

    def looked(tx: Transaction) -> None:
        (following,) = tx.conversations.list_followers(group_id(tx))
        assert (following.key, following.languages) == (NOW, ("en",))
        assert tx.conversations.get(BEFORE) is None
        assert tx.slots.find_key(NOW, "C1:17.5") == "vote:1"
        assert tx.slots.find_key(NOW, "C1:18.5") == ("vote:2" if heard_late else "")

    database.read(looked)


@pytest.mark.parametrize("heard_first", [False, True])
def test_a_change_that_was_refused_under_the_old_id_is_made_under_the_new_one(
    database: Database, heard_first: bool
) -> None:
    database.run(lambda tx: person(tx, "Ann"))
    database.run(lambda tx: _shows(tx, BEFORE, "vote:1", "G1:17.5"))
    database.run(lambda tx: tx.slots.request_edit(1, urgency=1))
    (under_way,) = database.run(lambda tx: tx.slots.claim((Platform.SLACK, "T1"), 1, timedelta(minutes=1)))

    steps: list[Callable[[Transaction], None]] = [
        lambda tx: tx.slots.park(under_way, "channel_not_found"),
        lambda tx: tx.conversations.change_external_id(BEFORE, "C1"),
    ]
    for step in reversed(steps) if heard_first else steps:
        database.run(step)

    (again,) = database.run(lambda tx: tx.slots.claim((Platform.SLACK, "T1"), 1, timedelta(minutes=1)))
    assert (again.address.conversation, again.reference) == (NOW, "C1:17.5")


def test_a_conversation_of_which_nothing_is_known_changes_nothing(database: Database) -> None:
    database.run(lambda tx: person(tx, "Ann"))
    database.run(lambda tx: _written_in(tx, NOW))

    database.run(lambda tx: tx.conversations.change_external_id(BEFORE, "C1"))

    assert database.read(lambda tx: tx.conversations.get(NOW)) is not None


def test_a_conversation_follows_a_group_until_it_does_not(database: Database, training: int) -> None:
    database.run(lambda tx: person(tx, "Ann"))
    channel = database.run(lambda tx: _written_in(tx, NOW))

    database.run(lambda tx: tx.conversations.follow(channel, training, ("fr", "en")))
    (follower,) = database.read(lambda tx: tx.conversations.list_followers(training))
    database.run(lambda tx: tx.conversations.follow(channel, None, ()))

    assert (follower.id, follower.follows, follower.languages) == (channel, training, ("fr", "en"))
    assert database.read(lambda tx: tx.conversations.list_followers(training)) == []


def test_a_message_that_is_recorded_while_its_channel_gets_a_new_id_can_be_edited(postgres: Database) -> None:
    postgres.run(lambda tx: person(tx, "Ann"))
    postgres.run(lambda tx: tx.slots.show("vote:1", _written_in(tx, BEFORE)))
    (posted,) = postgres.run(lambda tx: tx.slots.claim((Platform.SLACK, "T1"), 1, timedelta(minutes=1)))
    is_recorded = threading.Event()

    def record(tx: Transaction) -> None:
        tx.slots.mark_sent(posted, "G1:17.5", tx.now)
        is_recorded.set()
        until(lambda: waiting(postgres))

    def move(tx: Transaction) -> None:
        assert is_recorded.wait(PATIENCE)
        tx.conversations.change_external_id(BEFORE, "C1")

    async def run_both() -> None:
        await asyncio.gather(postgres.submit(record), postgres.submit(move))

    asyncio.run(run_both())

    assert postgres.read(lambda tx: tx.slots.find_key(NOW, "C1:17.5")) == "vote:1"


def test_a_conversation_in_which_nobody_has_written_can_be_added(database: Database) -> None:
    database.run(lambda tx: tx.conversations.add_if_new(NOW))

    assert expect(database.read(lambda tx: tx.conversations.get(NOW))).key == NOW
