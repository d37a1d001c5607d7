"""Uses each library that the store imports lazily, for `plenary doctor`. No real database is touched."""

from __future__ import annotations

from sqlalchemy import NullPool, create_engine

from store.engine.migrating import create_schema


def run_first_migration() -> None:
    with create_engine("sqlite://", poolclass=NullPool).begin() as connection:
        create_schema(connection, "0020")


def load_postgres_driver() -> None:
    """SQLAlchemy loads psycopg and its C library when it creates an engine, but does not connect yet."""
    create_engine("postgresql+psycopg://").dispose()


def switch_greenlet() -> None:
    from greenlet import greenlet  # noqa: PLC0415 - the import is part of the probe

    greenlet(lambda: None).switch()
