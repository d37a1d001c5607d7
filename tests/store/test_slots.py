"""Messages in channels that show stored state, on both databases."""

import asyncio
import threading
from datetime import timedelta

import pytest

from bot.domain.prompts.prompts import Prompt
from bot.ports import Transaction
from bot.ports.outgoing import ChannelMessage, ParkedMessage
from bot.requests import Hints
from tests.rigs.outgoing import HERE, route
from tests.rigs.waiting import PATIENCE
from tests.store.scene import DAY, START, Database, account, newcomer_chat, private

LEASE = timedelta(seconds=60)
SECOND = timedelta(seconds=1)


def claim(database: Database) -> list[ChannelMessage]:
    return list(database.run(lambda tx: tx.slots.claim(HERE, 10, LEASE)))


def show(database: Database, where: int, key: str = "vote:1", urgency: int = 1) -> None:
    database.run(lambda tx: tx.slots.show(key, where, urgency))


def sent(database: Database, slot: ChannelMessage, reference: str = "m1") -> None:
    database.run(lambda tx: tx.slots.mark_sent(slot, reference, tx.now + SECOND))


def prompt(key: str = "vote:1:24h:o1", member_id: int | None = None, due: timedelta = timedelta(0)) -> Prompt:
    return Prompt(key, "vote", 1, START + due, START + DAY, "o1", member_id)


def test_a_slot_says_what_to_show_where(database: Database, chat_id: int) -> None:
    database.run(lambda tx: tx.conversations.follow(chat_id, None, ("fr", "en")))
    show(database, chat_id)

    (slot,) = claim(database)

    assert (slot.key, slot.conversation_id, slot.languages) == ("vote:1", chat_id, ("fr", "en"))
    assert (slot.version, slot.reference, slot.attempts) == (1, "", 1)
    assert slot.address.conversation == private("Ann")
    assert (slot.address.reference, slot.address.zone, slot.address.person) == ("there", "UTC", None)


def test_a_message_says_what_it_shows_in_its_own_conversation(database: Database, chat_id: int) -> None:
    show(database, chat_id, "vote:7")
    sent(database, *claim(database))
    database.run(lambda tx: newcomer_chat(tx, "Bob"))

    def shown(name: str, reference: str) -> str:
        return database.read(lambda tx: tx.slots.find_key(private(name), reference))

    assert shown("Ann", "m1") == "vote:7"
    assert (shown("Ann", "m2"), shown("Bob", "m1"), shown("Cy", "m1")) == ("", "", "")


def test_a_leased_slot_is_nobody_elses_until_the_lease_ends(database: Database, chat_id: int) -> None:
    show(database, chat_id)
    claim(database)
    assert claim(database) == []

    database.now = START + LEASE

    (slot,) = claim(database)
    assert slot.attempts == 2


def test_many_changes_become_one_edit_and_the_last_always_goes_out(database: Database, chat_id: int) -> None:
    show(database, chat_id)
    (first,) = claim(database)
    for _ in range(3):
        database.run(lambda tx: tx.slots.request_edit(1, urgency=1))
    sent(database, first)
    database.now = START + SECOND

    (second,) = claim(database)
    assert (second.version, second.reference, second.attempts) == (4, "m1", 1)
    sent(database, second)
    database.now = START + DAY
    assert claim(database) == []


def test_the_next_edit_waits_for_its_turn_unless_it_is_most_urgent(database: Database, chat_id: int) -> None:
    show(database, chat_id)
    (slot,) = claim(database)
    sent(database, slot)

    database.run(lambda tx: tx.slots.request_edit(1, urgency=1))
    assert claim(database) == []
    database.run(lambda tx: tx.slots.request_edit(1, urgency=0))

    assert [s.version for s in claim(database)] == [3]


def test_an_urgent_edit_requested_during_sending_is_due_at_once(database: Database, chat_id: int) -> None:
    show(database, chat_id)
    (slot,) = claim(database)
    database.run(lambda tx: tx.slots.request_edit(1, urgency=0))
    database.run(lambda tx: tx.slots.request_edit(1, urgency=1))
    sent(database, slot)

    assert [s.version for s in claim(database)] == [3]


def test_the_most_urgent_comes_first_then_who_waits_longest(database: Database, chat_id: int) -> None:
    for second, (key, urgency) in enumerate((("b", 1), ("a", 1), ("result", 0))):
        database.now = START + second * SECOND
        show(database, chat_id, key, urgency)

    assert [slot.key for slot in claim(database)] == ["result", "b", "a"]


def test_a_late_sender_does_not_reset_a_message_to_an_older_version(database: Database, chat_id: int) -> None:
    show(database, chat_id)
    (slow,) = claim(database)
    database.run(lambda tx: tx.slots.request_edit(1, urgency=1))
    database.now = START + LEASE
    (quick,) = claim(database)
    sent(database, quick)
    sent(database, slow)
    database.now = START + DAY

    assert claim(database) == []


def test_a_retry_waits_and_counts_only_what_was_tried(database: Database, chat_id: int) -> None:
    show(database, chat_id)
    (slot,) = claim(database)
    database.run(lambda tx: tx.slots.retry(slot, START + 5 * SECOND, tried=False))
    assert claim(database) == []
    database.now = START + 5 * SECOND
    (again,) = claim(database)
    assert again.attempts == 1

    database.run(lambda tx: tx.slots.retry(again, START + 6 * SECOND))
    database.now = START + 6 * SECOND

    assert [s.attempts for s in claim(database)] == [2]


def test_a_conversation_that_takes_nothing_is_left_alone_until_somebody_writes_there(
    database: Database, chat_id: int
) -> None:
    show(database, chat_id)
    show(database, chat_id, "vote:2")
    slot, _ = claim(database)
    database.run(lambda tx: tx.slots.park(slot, "is_archived"))
    database.now = START + DAY
    assert claim(database) == []
    assert database.read(lambda tx: tx.slots.list_parked()) == [
        ParkedMessage(key, "slack:T1/D-Ann", "is_archived") for key in ("vote:1", "vote:2")
    ]

    database.run(lambda tx: tx.accounts.record_use(account("Ann"), private("Ann"), Hints()))

    assert [s.key for s in claim(database)] == ["vote:1", "vote:2"]


@pytest.mark.parametrize("cause", ["somebody writes", "a new message", "a new message arrives"])
def test_the_time_in_which_a_message_was_parked_is_no_waiting_time(
    database: Database, chat_id: int, cause: str
) -> None:
    show(database, chat_id)
    (slot,) = claim(database)
    database.run(lambda tx: tx.slots.park(slot, "is_archived", alone=cause == "a new message arrives"))
    database.now = START + DAY

    if cause == "somebody writes":
        database.run(lambda tx: tx.accounts.record_use(account("Ann"), private("Ann"), Hints()))
    else:
        show(database, chat_id, "vote:2")
    if cause == "a new message arrives":
        sent(database, *claim(database))

    assert [queue.since for queue in database.read(lambda tx: tx.senders.list_queues())] == [START + DAY]


def test_a_message_that_was_deleted_does_not_keep_the_others_from_going_out(
    database: Database, chat_id: int
) -> None:
    show(database, chat_id)
    (slot,) = claim(database)
    sent(database, slot)
    show(database, chat_id, "vote:2")
    database.run(lambda tx: tx.slots.request_edit(1, urgency=0))
    gone, _ = claim(database)
    database.run(lambda tx: tx.slots.park(gone, "message_not_found"))
    database.now = START + DAY

    assert [s.key for s in claim(database)] == ["vote:2"]
    assert [p.key for p in database.read(lambda tx: tx.slots.list_parked())] == ["vote:1"]


def test_a_deleted_message_is_posted_anew_once(database: Database, chat_id: int) -> None:
    def lost() -> list[str]:
        """The messages posted after somebody has deleted one."""
        database.run(lambda tx: tx.slots.request_edit(1, urgency=0))
        (slot,) = claim(database)
        database.run(lambda tx: tx.slots.repost_once(slot))
        reclaimed = claim(database)
        for one in reclaimed:
            sent(database, one, "m2")
        return [one.reference for one in reclaimed]

    show(database, chat_id)
    (first,) = claim(database)
    sent(database, first)

    assert lost() == [""]
    assert lost() == []
    assert [parked.reason for parked in database.read(lambda tx: tx.slots.list_parked())] == [
        "the message was deleted"
    ]


def test_only_the_current_lease_holder_can_record_the_outcome_of_a_message(
    database: Database, chat_id: int
) -> None:
    show(database, chat_id)
    (slow,) = claim(database)
    database.now = START + LEASE
    (quick,) = claim(database)
    sent(database, slow, "slow's")
    database.run(lambda tx: tx.slots.park(slow, "slow was refused"))
    database.run(lambda tx: tx.slots.retry(slow, START, tried=False))
    assert claim(database) == []
    assert database.read(lambda tx: tx.slots.list_parked()) == []

    sent(database, quick, "quick's")
    database.run(lambda tx: tx.slots.request_edit(1, urgency=0))

    assert [(s.reference, s.attempts) for s in claim(database)] == [("quick's", 1)]


def test_two_replicas_share_what_is_due(postgres: Database) -> None:
    here = postgres.run(newcomer_chat)
    for number in range(6):
        show(postgres, here, f"vote:{number}")
    postgres.run(lambda tx: tx.deliveries.plan([prompt(str(number)) for number in range(6)]))
    postgres.run(route)
    both_have = threading.Barrier(2, timeout=PATIENCE)

    def work(tx: Transaction) -> list[str]:
        keys = [slot.key for slot in tx.slots.claim(HERE, 3, LEASE)]
        keys += [delivery.prompt.key for delivery in tx.deliveries.claim(HERE, 3, LEASE)]
        both_have.wait()
        return keys

    async def replicas() -> list[list[str]]:
        return await asyncio.gather(postgres.submit(work), postgres.submit(work))

    one, other = asyncio.run(replicas())

    assert sorted(one + other) == sorted([*map(str, range(6)), *(f"vote:{n}" for n in range(6))])
