"""What PostgreSQL's errors mean for a caller, and a transaction that knows when its commit is in doubt."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

import psycopg
from sqlalchemy import Connection, Engine, RootTransaction
from sqlalchemy.exc import DBAPIError

from bot.ports import CommitUnknown, Overloaded

BUSY = frozenset({"55P03", "57014"})
"""A lock or a statement that took too long."""
READ_ONLY = "25006"
AWAY = frozenset({READ_ONLY, "25P03", "53300", "57P01", "57P02", "57P03", "57P05"})
"""The database is starting, stopping or a standby, has no free connection, or has closed this one."""


@contextmanager
def transaction(engine: Engine) -> Iterator[Connection]:
    """A transaction that commits at the end of the block. It discards a broken connection.

    Raises `CommitUnknown` if the connection was lost during the commit.
    """
    with engine.connect() as connection:
        try:
            with connection.begin() as begun:
                yield connection
                _commit(begun)
        except Exception as error:
            if is_away(error):
                connection.invalidate()
            raise


def _commit(transaction: RootTransaction) -> None:
    try:
        transaction.commit()
    except DBAPIError as error:
        if is_away(error):
            raise CommitUnknown("the database went away during a commit") from error
        raise


def translate_outage(error: BaseException, *, snapshot: bool = False) -> BaseException:
    """Translates a database error for the caller: `Overloaded` if trying again may help."""
    if snapshot and sqlstate(error) == READ_ONLY:  # the caller wrote in a read-only transaction
        return error
    if sqlstate(error) in BUSY or is_away(error):
        refused = Overloaded("the database was busy or away")
        refused.__cause__ = error
        return refused
    return error


def is_away(error: BaseException) -> bool:
    """Whether the connection is broken. Work that it had not committed is not done."""
    state = sqlstate(error)
    if state is None:  # the driver's own error: it could not reach the database
        return isinstance(_original(error), psycopg.OperationalError)
    return state in AWAY or state.startswith("08")


def sqlstate(error: BaseException) -> str | None:
    """The SQLSTATE of a database's error, whether it came through SQLAlchemy or from the driver's cursor."""
    state: str | None = getattr(_original(error), "sqlstate", None)
    return state


def _original(error: BaseException) -> BaseException | None:
    return error.orig if isinstance(error, DBAPIError) else error
