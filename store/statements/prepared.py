"""SQLAlchemy statements that are compiled once and run on the driver's cursor, which is much faster.

Prepare only what a hall presses at once (a ballot, a check-in, a sign-up, and the request under them), and
queries that run in a loop: over people, organisations, groups or votes, or while the server waits for work.
Sent cards are drawn again in such a loop. `Sql.rows_by` needs no statement of its own. Write every other
statement into the method that uses it. If many cards call it, mark it as `remembered`.
"""

from __future__ import annotations

import re
from collections import namedtuple
from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import lru_cache, partial
from typing import Any, cast

from sqlalchemy import BindParameter, Dialect
from sqlalchemy.sql import ClauseElement
from sqlalchemy.sql.compiler import SQLCompiler
from sqlalchemy.sql.selectable import ReturnsRows

from store.schema import metadata

Build = Callable[[], ClauseElement]
"""A function that always builds the same statement, with named `bindparam`s."""
Coder = Callable[[Any], Any]
"""Converts one value for the database, or from it."""


@lru_cache(4096)
def list_tables(statement: str) -> tuple[str, ...]:
    """The tables that a statement names. A change names the table that it writes first."""
    return tuple(dict.fromkeys(word for word in re.findall(r"\w+", statement) if word in metadata.tables))


class Prepared:
    """A statement in the form that the driver takes.

    Values pass through the types of the columns, so the result is the same as with Core's own execution.
    """

    def __init__(self, statement: ClauseElement, dialect: Dialect) -> None:
        compiled = statement.compile(dialect=dialect)
        if not isinstance(compiled, SQLCompiler):
            raise TypeError(f"not a statement: {compiled}")
        self.text = str(compiled)
        self.tables = list_tables(self.text)
        names = list((compiled.positiontup if compiled.positional else compiled.params) or ())
        constants = {name: value for name, value in compiled.params.items() if value is not None}
        self.names = tuple(name for name in names if name not in constants)
        """the parameters that a caller gives"""
        self._constants = constants
        self._order = names if compiled.positional else None
        encoders = [_encoder(compiled.binds[name], dialect) for name in names]
        places: Iterable[Any] = range(len(names)) if compiled.positional else names
        self._encoders = [(place, encode) for place, encode in zip(places, encoders, strict=True) if encode]
        columns = list(statement.exported_columns) if isinstance(statement, ReturnsRows) else []
        row = cast("Any", namedtuple)("Row", [column.key for column in columns])  # noqa: PYI024 - a statement's names
        self._row = partial(tuple.__new__, row)
        decoders = ((at, _decoder(column, dialect)) for at, column in enumerate(columns))
        self._decoders = [(at, decode) for at, decode in decoders if decode]

    def parameters(self, given: Mapping[str, Any]) -> Any:  # noqa: ANN401 - what the driver takes
        """The driver's parameters, in order or by name."""
        if self._constants:
            given = {**self._constants, **given}
        values: Any = dict(given) if self._order is None else list(map(given.__getitem__, self._order))
        for place, encode in self._encoders:
            values[place] = encode(values[place])
        return values

    def rows(self, fetched: Sequence[Sequence[Any]]) -> list[Any]:
        """The driver's rows as named tuples of Python values. NULL is None, whatever the column's type."""
        if not self._decoders:
            return list(map(self._row, fetched))
        decoded = []
        for row in fetched:
            values = list(row)
            for at, decode in self._decoders:
                if values[at] is not None:
                    values[at] = decode(values[at])
            decoded.append(self._row(values))
        return decoded


def _decoder(column: Any, dialect: Dialect) -> Coder | None:  # noqa: ANN401 - any column
    """Converts stored values of this column; None if they need no conversion."""
    decode: Coder | None = column.type.dialect_impl(dialect).result_processor(dialect, None)
    return decode


class Statements(dict[Build, Prepared]):
    """The prepared statements of one dialect, each compiled at its first use."""

    def __init__(self, dialect: Dialect) -> None:
        super().__init__()
        self._dialect = dialect

    def __missing__(self, build: Build) -> Prepared:
        """Compiles a statement. If two threads do so at once, either result is right."""
        prepared = self[build] = Prepared(build(), self._dialect)
        return prepared


def _encoder(bind: BindParameter[Any], dialect: Dialect) -> Coder | None:
    """Converts values of this parameter; None if they need no conversion."""
    return bind.type.dialect_impl(dialect).bind_processor(dialect)
