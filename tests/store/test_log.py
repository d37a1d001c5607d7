"""Events and their hash tree on both databases."""

import asyncio
import hashlib
import json
import threading
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st
from sqlalchemy import text

from bot.ports import Transaction
from store.hash_tree import extend_edge, leaf_hash, root_hash
from store.schema.types import to_canonical_json
from tests.rigs.waiting import PATIENCE
from tests.store.scene import START, Database, connect, on_both

# From the tests of RFC 6962's reference implementation: entries, and the root after each of them.
ENTRIES = ("", "00", "10", "2021", "3031", "40414243", "5051525354555657", "606162636465666768696a6b6c6d6e6f")
ROOTS = (
    "6e340b9cffb37a989ca544e6bb780a2c78901d3fb33738768511a30617afa01d",
    "fac54203e7cc696cf0dfcb42c92a1d9dbaf70ad9e621f4bd8d98662f00e3c125",
    "aeb6bcfe274b70a14fb067a5e5578264db0fa9b51af5e0ba159158f329e06e77",
    "d37ee418976dd95753c1c73862b9398fa2a2cf9b4ff0fdfe8b30cd95209614b7",
    "4e3bbb1f7b478dcfe71fb631631519a3bca12c9aefca1612bfce4c13a86264d4",
    "76e67dadbcdf1e10e1b74ddc608abd2f98dfb16fbce75277b5232a127f2087ef",
    "ddb89be403809e325750d3d263cd78929c2942b7942a34b77e122c9594a74c8c",
    "5dc9da79a70659a9ad559cb701ded9a2ab9d823aad2f4960cfe370eff4604328",
)
NOTHING = "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855"


def grown(entries: list[bytes]) -> list[bytes]:
    edge: list[bytes] = []
    for size, entry in enumerate(entries):
        edge = extend_edge(edge, size, leaf_hash(entry))
    return edge


def naive_root(entries: list[bytes]) -> bytes:
    """The definition in RFC 6962, section 2.1, literally."""
    if len(entries) < 2:
        return hashlib.sha256(b"\0" + entries[0] if entries else b"").digest()
    split = 1
    while split * 2 < len(entries):
        split *= 2
    return hashlib.sha256(b"\1" + naive_root(entries[:split]) + naive_root(entries[split:])).digest()


def events(database: Database) -> list[Any]:
    with connect(database.url) as connection:
        return list(connection.execute(text("SELECT * FROM events ORDER BY number")))


@pytest.mark.parametrize("size", range(1, 9))
def test_roots_are_those_of_the_reference_implementation(size: int) -> None:
    entries = [bytes.fromhex(entry) for entry in ENTRIES[:size]]

    assert root_hash(grown(entries)).hex() == ROOTS[size - 1]


@given(st.lists(st.binary(max_size=3), max_size=70))
def test_the_edge_has_the_root_of_the_whole_tree(entries: list[bytes]) -> None:
    edge = grown(entries)

    assert root_hash(edge) == naive_root(entries)
    assert len(edge) == len(entries).bit_count()


def test_an_empty_record_has_the_root_of_nothing(database: Database) -> None:
    assert database.read(lambda tx: tx.log.read_size_and_root()) == (0, NOTHING)
    assert database.run(lambda tx: tx.log.number_events(10)) == 0


@on_both
def test_events_are_numbered_without_a_gap_in_their_order(database: Database) -> None:
    for number in range(5):
        database.run(lambda tx, n=number: tx.log.append("said", f"vote:{n % 2}", {"n": n, "é": "ü"}, 7))

    assert database.run(lambda tx: tx.log.number_events(3)) == 3
    assert database.run(lambda tx: tx.log.number_events(3)) == 2
    assert database.run(lambda tx: tx.log.number_events(3)) == 0

    rows = events(database)
    assert [row.number for row in rows] == [0, 1, 2, 3, 4]
    assert [json.loads(row.canonical)["payload"]["n"] for row in rows] == [0, 1, 2, 3, 4]
    root = naive_root([row.canonical.encode() for row in rows]).hex()
    assert database.read(lambda tx: tx.log.read_size_and_root()) == (5, root)


def test_an_events_canonical_form_says_all_of_it(database: Database) -> None:
    database.run(lambda tx: tx.log.append("said", "vote:1", {"z": 1, "a": "é"}, 7))
    database.run(lambda tx: tx.log.append("said", "vote:1", {}))
    database.run(lambda tx: tx.log.number_events(10))

    first, second = events(database)

    assert first.canonical == (
        f'{{"actor":7,"at":{int(START.timestamp()) * 1_000_000 + START.microsecond},"kind":"said",'
        f'"nonce":"{first.nonce}","number":0,"payload":{{"a":"é","z":1}},"subject":"vote:1"}}'
    )
    assert first.leaf == hashlib.sha256(b"\0" + first.canonical.encode()).hexdigest()
    assert "actor" not in second.canonical
    assert first.nonce != second.nonce


def test_a_payload_is_stored_as_the_canonical_json_of_earlier_versions(database: Database) -> None:
    payload = {"é": "".join(map(chr, range(256))) + "\u2028\U0001f69a", "Z": -(2**63), "a": ""}

    database.run(lambda tx: tx.log.append("said", "vote:1", payload))

    assert [event.payload for event in events(database)] == [to_canonical_json(payload)]


@pytest.mark.parametrize("value", [1.5, True, None, ["a"], {"a": 1}])
def test_a_payload_is_strings_and_integers(database: Database, value: object) -> None:
    with pytest.raises(ValueError, match="odd"):
        database.run(lambda tx: tx.log.append("said", "vote:1", {"fine": 1, "odd": value}))


def test_user_text_is_stored_outside_the_log_with_only_a_salted_digest_inside(
    database: Database,
) -> None:
    def work(tx: Transaction) -> int:
        ana = tx.people.add("Ana", "en", "UTC").id
        for words in ("Too soon.", "Too soon.", ""):
            tx.log.append("vote-voided", "vote:1", {"reason": tx.log.store_quote(words, ana)}, ana)
        return ana

    ana = database.run(work)
    database.run(lambda tx: tx.log.number_events(10))

    with connect(database.url) as connection:
        kept = {row.digest: row for row in connection.execute(text("SELECT * FROM quotes"))}
    first, again, silent = (json.loads(row.canonical)["payload"]["reason"] for row in events(database))
    assert {(row.words, row.member_id) for row in kept.values()} == {("Too soon.", ana)}
    assert {first, again} == kept.keys()
    assert first == hashlib.sha256(f"{kept[first].salt}:Too soon.".encode()).hexdigest()
    assert first != again
    assert silent == ""


def test_an_event_of_a_transaction_that_failed_never_happened(database: Database) -> None:
    def work(tx: Transaction) -> None:
        tx.log.append("said", "vote:1", {})
        raise LookupError("no")

    with pytest.raises(LookupError):
        database.run(work)

    assert events(database) == []


def test_only_one_replica_numbers_at_a_time(postgres: Database) -> None:
    for _ in range(4):
        postgres.run(lambda tx: tx.log.append("said", "vote:1", {}))
    numbering, other_done = threading.Event(), threading.Event()

    def first(tx: Transaction) -> int:
        numbered = tx.log.number_events(10)
        numbering.set()
        assert other_done.wait(PATIENCE)
        return numbered

    def second(tx: Transaction) -> int:
        assert numbering.wait(PATIENCE)
        numbered = tx.log.number_events(10)
        other_done.set()
        return numbered

    async def replicas() -> list[int]:
        return await asyncio.gather(postgres.submit(first), postgres.submit(second))

    assert asyncio.run(replicas()) == [4, 0]
    assert [row.number for row in events(postgres)] == [0, 1, 2, 3]
