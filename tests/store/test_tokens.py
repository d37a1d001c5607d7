"""Tokens of other tools."""

from __future__ import annotations

from sqlalchemy import text

from bot.domain.tools.tokens import TokenScope
from tests.store.scene import DAY, START, Database, connect, person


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
    with connect(database.url) as connection:
        assert "a-secret" not in str(connection.execute(text("SELECT * FROM tokens")).all())
    database.run(lambda tx: tx.tokens.delete(made.id))
    assert database.read(lambda tx: tx.tokens.list_since(START)) == []
