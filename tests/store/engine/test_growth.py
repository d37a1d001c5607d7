"""Frequent queries use an index, whatever the size of the database."""

import asyncio
import re
import sqlite3
from collections.abc import Iterator
from contextlib import closing
from datetime import timedelta
from pathlib import Path
from typing import Any
from unittest.mock import Mock

import psycopg
import pytest
from sqlalchemy import Engine, create_engine, event

from bench.ballots import name_voter
from bench.presses import ACTS, dispatch_act, prepare_hall
from bench.seeding import build_core, opened
from bot.ports import Transaction
from store.schema.tools import IS_WEBHOOK_EVENT
from store.statements.prepared import Prepared
from tests.rigs.databases import PostgresServer, libpq_url
from tests.rigs.outgoing import HERE
from tests.store.scene import Database

OWN_ROWS = {
    "ballots": "unit|member_id=. AND vote_id",
    "call_presences": "member_id",
    "clicks": "identity_id",
    "conversations": "rowid|external|follows",
    "delegations": "member_id|organisation_id",
    "deliveries": "sent_to|platform|due_at",
    "identities": "member_id|external|rowid",
    "members": "rowid|organisation_id",
    "memberships": "member_id|organisation_id|role",
    "organisations": "rowid|parent_id",
    "quick_answers": "member_id|choices",  # the first five who chose an option
    "registrations": "organisation_id",
    "requests": "id",
    "rolls": "unit",
    "sign_ups": "member_id",
    "superseded": "unit|member_id=. AND vote_id",
    "updates": "rowid|group_id|call_id",
    "events": "number|rowid",
    "marks": "organisation_id",
}
"""Tables that grow with the community, and the columns of an index that lead to few of their rows."""
WAITING = "state = 'new' AND platform = 'slack' AND tenant = 'T1'"
BRIEFINGS = "WHERE deliveries.member_id IS NOT NULL AND deliveries.kind IN"
"""Signing up reads the briefings that the secretariat has sent again by hand. Usually there are none."""


def look_for_work(tx: Transaction) -> None:
    """What the server asks after every press."""
    tx.log.number_events(10)
    tx.deliveries.list_unrouted(10)
    tx.deliveries.has_due(HERE)
    tx.slots.has_due(HERE)
    tx.slots.claim(HERE, 10, timedelta(minutes=1))
    tx.deliveries.claim(HERE, 10, timedelta(minutes=1))


def record_statements(url: str, folder: Path, monkeypatch: pytest.MonkeyPatch) -> dict[str, Any]:
    """The statements of everything that many people do at once, each with its parameters."""
    statements: dict[str, Any] = {}
    encode = Prepared.parameters

    def note_built(_: object, __: object, text: str, parameters: Any, ___: object, many: bool) -> None:
        statements[text] = parameters[0] if many else parameters

    def note_prepared(prepared: Prepared, values: Any) -> Any:
        statements[prepared.text] = encode(prepared, values)
        return statements[prepared.text]

    async def act() -> None:
        vote, store = await prepare_hall(url, folder, 2), opened(url)
        monkeypatch.setattr(Prepared, "parameters", note_prepared)
        event.listen(Engine, "before_cursor_execute", note_built)
        try:
            for each in ACTS:
                await dispatch_act(build_core(store, folder / "keys"), each, name_voter(1), vote)
            await store.run(look_for_work)
        finally:
            event.remove(Engine, "before_cursor_execute", note_built)
            await store.close()

    asyncio.run(act())
    queries = {text: values for text, values in statements.items() if re.search(r"\bFROM\b|^UPDATE", text)}
    assert len(queries) > 40
    return queries


def test_sqlite_reads_only_the_rows_of_the_person_who_acts(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    engine = create_engine(f"sqlite:///{tmp_path / 'plenary.db'}")
    walks = []
    with engine.connect() as connection:
        for text, values in record_statements(str(engine.url), tmp_path, monkeypatch).items():
            for *_, step in connection.exec_driver_sql(f"EXPLAIN QUERY PLAN {text}", tuple(values)):
                read = re.match(r"(?:SCAN|SEARCH) (\w+)[^(]*(.*)", step)
                if not read or read[1] not in OWN_ROWS or "ix_events_unnumbered" in step:
                    continue
                if not re.search(OWN_ROWS[read[1]], read[2]):
                    walks.append((step, text))
    engine.dispose()

    assert [(step, text) for step, text in walks if BRIEFINGS not in " ".join(text.split())] == []


def test_sqlite_plans_the_queries_of_a_press_only_once(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    path = tmp_path / "plenary.db"
    statements = record_statements(f"sqlite:///{path}", tmp_path, monkeypatch)
    # Newer versions of SQLite also plan again for the value of a limit.
    plans_limits_once = sqlite3.sqlite_version_info < (3, 41)
    selects = (text for text in statements if text.startswith("SELECT"))
    queries = [text for text in selects if plans_limits_once or "LIMIT" not in text]
    on_planning = Mock(return_value=sqlite3.SQLITE_OK)
    with closing(sqlite3.connect(path)) as connection:
        connection.set_authorizer(on_planning)
        for text in queries:
            connection.execute(text, statements[text]).fetchall()
            on_planning.reset_mock()

            connection.execute(text, statements[text]).fetchall()

            assert not on_planning.called, text


def test_sqlite_does_not_sort_all_waiting_prompts_to_route_a_few(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    path = tmp_path / "plenary.db"
    statements = record_statements(f"sqlite:///{path}", tmp_path, monkeypatch)
    (text,) = (text for text in statements if "deliveries.platform IS NULL" in text)

    with closing(sqlite3.connect(path)) as connection:
        plan = connection.execute(f"EXPLAIN QUERY PLAN {text}", statements[text]).fetchall()

    assert "TEMP B-TREE" not in str(plan)


def list_steps(plan: dict[str, Any]) -> Iterator[dict[str, Any]]:
    yield plan
    for step in plan.get("Plans", ()):
        yield from list_steps(step)


def test_postgres_walks_through_no_table_where_it_can_help_it(
    postgres_server: PostgresServer, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    url, walks = postgres_server.create(), []
    with psycopg.connect(libpq_url(url)) as connection:
        statements = record_statements(url, tmp_path, monkeypatch)
        for method in ("seqscan", "hashjoin", "mergejoin"):  # they suit tables as small as these
            connection.execute(f"SET enable_{method} = off")
        for text, values in statements.items():
            (((answer,),),) = connection.execute(f"EXPLAIN (FORMAT JSON) {text}".encode(), values).fetchall()
            for step in list_steps(answer["Plan"]):
                is_read = step["Node Type"].endswith("Scan") and step.get("Relation Name") in OWN_ROWS
                if is_read and not {"Index Cond", "Recheck Cond"} & step.keys():
                    walks.append((step["Relation Name"], text))
    postgres_server.drop(url)

    assert walks == []


def test_what_is_due_is_found_by_an_index(sqlite: Database) -> None:
    engine = create_engine(sqlite.url)
    questions = (
        ("SELECT * FROM timers WHERE fired_at IS NULL AND due_at <= 1 ORDER BY due_at", "ix_timers_waiting"),
        ("SELECT * FROM deliveries WHERE state = 'new' AND due_at <= 1 ORDER BY due_at", "ix_deliveries_new"),
        (f"SELECT * FROM deliveries WHERE {WAITING} AND kind IN ('k') ORDER BY urgency", "turn_of_kind"),
        ("SELECT * FROM deliveries WHERE state = 'new' AND kind IN ('k', 'l') AND member_id = 1", "reader"),
        ("SELECT * FROM slots WHERE want > sent ORDER BY urgency, next_at", "ix_slots_stale"),
        ("SELECT * FROM drawings WHERE due_at IS NOT NULL ORDER BY due_at, id DESC", "ix_drawings_due"),
        ("SELECT * FROM events WHERE number IS NULL ORDER BY id", "ix_events_unnumbered"),
        (
            "SELECT * FROM events WHERE subject = 's' AND nonce > 'a' AND number > 1",
            "ix_events_subject_nonce",
        ),
        ("SELECT * FROM events WHERE kind = 'entries-erased' AND number IS NOT NULL", "ix_events_erasures"),
        (
            f"SELECT * FROM events WHERE {IS_WEBHOOK_EVENT} AND number > 1 ORDER BY number LIMIT 1",
            "ix_events_news_2",
        ),
        ("UPDATE slots SET want = want + 1 WHERE key = 'vote:1'", "ix_slots_key"),
    )
    with engine.connect() as connection:
        for question, index in questions:
            plan = connection.exec_driver_sql(f"EXPLAIN QUERY PLAN {question}").all()
            assert index in str(plan)
            assert "TEMP B-TREE" not in str(plan), question
    engine.dispose()
