"""Tokens with which other tools read the API."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime
from functools import partial

from sqlalchemy import delete, select

from bot.domain.spelling import hash_text
from bot.domain.tools.tokens import Token, TokenScope
from store.schema.tools import tokens
from store.statements.queries import read_row
from store.statements.subject import Subject


class Tokens(Subject):
    """Tokens, stored by the hashes of their secrets."""

    def add(self, name: str, sees: TokenScope, secret: str, member_id: int, ends_at: datetime) -> Token:
        new = {"name": name, "sees": sees, "hash": hash_text(secret), "member_id": member_id}
        return _read_token(self._sql.add(tokens, **new, made_at=self._sql.now, ends_at=ends_at))

    def list_since(self, since: datetime) -> Sequence[Token]:
        """Tokens that expire after an instant, in order of creation."""
        return self._list(_read_token, select(tokens).where(tokens.c.ends_at > since).order_by(tokens.c.id))

    def get(self, token_id: int) -> Token | None:
        return self._sql.find(tokens, token_id, _read_token)

    def find_by_secret(self, secret: str) -> Token | None:
        """The unexpired token with this secret."""
        good = (tokens.c.hash == hash_text(secret), tokens.c.ends_at > self._sql.now)
        return self._first(_read_token, select(tokens).where(*good))

    def delete(self, token_id: int) -> None:
        self._sql.execute(delete(tokens).where(tokens.c.id == token_id))

    def set_owner(self, token_id: int, member_id: int) -> None:
        self._sql.update(tokens, token_id, member_id=member_id)

    def mark_used(self, token_id: int) -> None:
        self._sql.update(tokens, token_id, used_at=self._sql.now)


_read_token = partial(read_row, Token)
