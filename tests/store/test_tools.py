"""Tokens, webhooks, and the lists for other tools, on both databases."""

from __future__ import annotations

import tracemalloc
from datetime import timedelta

from sqlalchemy import create_engine, event, insert, text

from adapters.text.catalogues import load_speeches
from adapters.web.api.converters import Reader
from adapters.web.api.resources import RESOURCES, Found, Narrowing
from bot.domain.tools.tokens import TokenScope
from bot.domain.tools.webhooks import KINDS, News, Webhook
from bot.domain.votes.votes import Result
from bot.ports import Transaction
from bot.ports.webhooks import Call
from store.schema.archive import archive
from store.schema.meetings import minutes
from store.schema.tools import NEWS
from tests.store.scene import DAY, START, Database, open_vote, organisation, person, unit_of

MINUTE = timedelta(minutes=1)
LISTS = {one.name: one for one in RESOURCES}


def test_a_token_opens_until_its_end_and_its_secret_is_not_kept(database: Database) -> None:
    ann, bo = (database.run(lambda tx, n=n: person(tx, n)) for n in ("Ann", "Bo"))
    made = database.run(lambda tx: tx.tokens.add("Site", TokenScope.PUBLIC, "a-secret", ann.id, tx.now + DAY))

    assert database.read(lambda tx: tx.tokens.find_by_secret("a-secret")) == made
    assert database.read(lambda tx: tx.tokens.find_by_secret("another")) is None
    database.run(lambda tx: tx.tokens.set_owner(made.id, bo.id))
    database.now = START + DAY
    assert database.read(lambda tx: tx.tokens.find_by_secret("a-secret")) is None
    (ended,) = database.read(lambda tx: tx.tokens.list_since(START))
    assert (ended.name, ended.member_id) == ("Site", bo.id)
    engine = create_engine(database.url)
    with engine.connect() as connection:
        assert "a-secret" not in str(connection.execute(text("SELECT * FROM tokens")).all())
    engine.dispose()
    database.run(lambda tx: tx.tokens.delete(made.id))
    assert database.read(lambda tx: tx.tokens.list_since(START)) == []


def happens(database: Database, *kinds: str, subject: str = "vote:1") -> None:
    def logged(tx: Transaction) -> None:
        for kind in kinds:
            tx.log.append(kind, subject, {})

    database.run(logged)
    database.run(lambda tx: tx.log.sequence(1000))


def hook(database: Database, address: str, *news: News) -> Webhook:
    return database.run(lambda tx: tx.webhooks.add(address, news, "sealed", person(tx, address).id))


def claimed(database: Database, webhook: Webhook) -> Call | None:
    return database.run(lambda tx: tx.webhooks.claim(webhook.id, MINUTE))


def test_a_webhook_goes_through_the_news_in_their_order_from_its_beginning_on(database: Database) -> None:
    happens(database, "vote-opened")
    one = hook(database, "https://a.example/", News.OPENED)
    happens(database, "vote-opened", "vote-cast", "vote-closed", "joined", "vote-certified", "note-published")
    kinds = []

    assert database.read(lambda tx: tx.webhooks.list_waiting()) == [one.id]
    while call := claimed(database, one):
        kinds.append(call.entry.kind)
        database.run(lambda tx, call=call: tx.webhooks.mark_told(call, heard=False))

    assert kinds == ["vote-opened", "vote-closed", "vote-certified", "note-published"]
    assert database.read(lambda tx: tx.webhooks.list_waiting()) == []
    assert database.read(lambda tx: tx.webhooks.all())[0].heard_at is None


def test_one_sender_at_a_time_tells_a_webhook(database: Database) -> None:
    one = hook(database, "https://a.example/", News.OPENED)
    happens(database, "vote-opened")
    first = claimed(database, one)

    assert first is not None
    assert claimed(database, one) is None
    assert database.read(lambda tx: tx.webhooks.list_waiting()) == []
    database.now = START + MINUTE
    second = claimed(database, one)
    assert second is not None
    assert (second.entry, second.attempts) == (first.entry, 2)
    database.run(lambda tx: tx.webhooks.mark_told(first))  # too late, because another process has taken it
    assert claimed(database, one) is None
    database.run(lambda tx: tx.webhooks.mark_told(second))
    assert database.read(lambda tx: tx.webhooks.list_waiting()) == []


def test_trouble_is_kept_until_it_hears_again(database: Database) -> None:
    one = hook(database, "https://a.example/", News.OPENED)
    happens(database, "vote-opened")
    call = claimed(database, one)
    assert call is not None
    database.run(lambda tx: tx.webhooks.mark_failed(call, "500", None))
    (paused,) = database.read(lambda tx: tx.webhooks.all())
    assert (paused.is_paused, paused.trouble, paused.trouble_since) == (True, "500", START)
    assert database.read(lambda tx: tx.webhooks.list_waiting()) == []

    database.now = START + DAY
    database.run(lambda tx: tx.webhooks.wake(one.id))
    again = claimed(database, one)
    assert again is not None
    assert again.attempts == 1
    database.run(lambda tx: tx.webhooks.mark_told(again))
    (well,) = database.read(lambda tx: tx.webhooks.all())
    assert (well.is_paused, well.trouble, well.heard_at) == (False, "", START + DAY)


def test_the_index_of_news_has_every_kind_there_is() -> None:
    assert str(NEWS) == f"kind IN ({', '.join(repr(kind) for kind in sorted(KINDS))})"


VOTES, DECISIONS, PART = 100, 100, 25


def store_long_lists(tx: Transaction) -> None:
    """200 decisions and 200 updates."""
    home = organisation(tx, "Harbour")
    ann = person(tx, "Ann", home)
    meeting = tx.meetings.add("Meeting", tx.now, tx.now + DAY, "UTC", "k")
    times = [START - n * MINUTE for n in range(DECISIONS + VOTES)]
    found = {"meeting_id": meeting.id, "words": "x"}
    decided = {"meeting_id": meeting.id, "kind": "decision", "text": "So be it.", "member_id": ann.id}
    rows = [{"kind": "update", "number": n, "group_id": 1, "at": at, **found} for n, at in enumerate(times)]
    rows += [
        {"kind": "decision", "number": n + 1, "group_id": 0, "at": times[2 * n], **found}
        for n in range(DECISIONS)
    ]
    sql = tx._sql  # type: ignore[attr-defined]
    sql.execute(insert(minutes), [{"number": n + 1, "at": times[n], **decided} for n in range(DECISIONS)])
    sql.execute(insert(archive), rows)
    for number in range(VOTES):
        vote = open_vote(tx, unit_of(home))
        tx.votes.close(vote.id, times[2 * number + 1], Result.PASSED)


class Measured:
    """Reads a list in parts and records the cost of each."""

    def __init__(self, database: Database, name: str) -> None:
        self.database, self.list = database, LISTS[name]
        self.words = load_speeches()
        self.statements: list[int] = []
        self.memory: list[int] = []

    def part(self, cursor: str | None) -> Found[object]:
        return self.database.read(lambda tx: self._part(tx, cursor))

    def _part(self, tx: Transaction, cursor: str | None) -> Found[object]:
        engine, asked = tx._sql._connection.engine, []  # type: ignore[attr-defined]
        count = lambda *_: asked.append(1)  # noqa: E731 - the same object is needed to remove the listener
        event.listen(engine, "before_cursor_execute", count)
        tracemalloc.start()
        try:
            reader = Reader(tx, self.words, "https://x.test", TokenScope.MEMBERS)
            return self.list.list_items(reader, Narrowing(limit=PART, cursor=cursor))
        finally:
            self.statements.append(len(asked))
            self.memory.append(tracemalloc.get_traced_memory()[1])
            tracemalloc.stop()
            event.remove(engine, "before_cursor_execute", count)


def test_each_part_of_a_long_list_costs_the_same(database: Database) -> None:
    """Measured in statements and memory, which do not depend on the machine."""
    database.run(store_long_lists)
    for name, number in (("decisions", DECISIONS + VOTES), ("results", VOTES)):
        measured, seen, cursor = Measured(database, name), 0, None
        while seen == 0 or cursor:
            part = measured.part(cursor)
            seen, cursor = seen + len(part.items), part.cursor

        assert seen == number
        later = slice(1, None)  # the first part also parses the community file
        assert len(measured.statements) == number // PART
        assert max(measured.statements[later]) - min(measured.statements[later]) <= 5
        assert max(measured.memory[later]) < 1.5 * min(measured.memory[later]) < 1_000_000
