"""SQLAlchemy statements that are compiled once and run on the driver's cursor, which is much faster.

To prepare a statement, write a function without parameters that builds it, and pass that function to a method
such as `Sql.rows`. Prepare only these:

- Statements for things that a full conference hall does at once: a ballot, a check-in, a sign-up, an update,
  and the handling of the request itself.
- Queries that run in a loop: over people, organisations, groups or votes, or while the server waits for work.
  Sent cards are rendered again in such a loop.

`Sql.rows_by` needs no statement of its own. Write every other statement into the method that uses it. If many
cards call that method, mark it with `cached_read`.
"""

import re
from collections import namedtuple
from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import lru_cache, partial
from typing import Any, cast

from sqlalchemy import BindParameter, Dialect
from sqlalchemy.sql import ClauseElement
from sqlalchemy.sql.compiler import SQLCompiler
from sqlalchemy.sql.selectable import ReturnsRows, SelectBase

from bot.ports.viewers import NOTHING_HIDDEN, Hidden
from store.schema import metadata
from store.statements.gate import Gated, names_gated_table

StatementBuilder = Callable[[], ClauseElement]
"""A function that always builds the same statement, with named `bindparam`s."""
Converter = Callable[[Any], Any]
"""Converts one value for the database, or from it."""
MAX_GATED_STATEMENTS = 4096
"""A query is compiled once for each set of hidden groups, and members differ in those."""


@lru_cache(4096)
def list_tables(statement: str) -> tuple[str, ...]:
    """Returns the tables that an SQL text names, in order.

    For a write, the first is the one that it changes.
    """
    return tuple(dict.fromkeys(word for word in re.findall(r"\w+", statement) if word in metadata.tables))


class Prepared:
    """A compiled statement, with the conversions for its parameters and its rows.

    Values pass through the types of their columns, so the result is the same as with SQLAlchemy's own
    execution.
    """

    def __init__(self, statement: ClauseElement, dialect: Dialect, hidden: Hidden = NOTHING_HIDDEN) -> None:
        compiled = (Gated(statement, hidden) if hidden else statement).compile(dialect=dialect)
        if not isinstance(compiled, SQLCompiler):
            raise TypeError(f"not a statement: {compiled}")
        self.text = str(compiled)
        self.tables = list_tables(self.text)
        self.is_gated = isinstance(statement, SelectBase) and names_gated_table(compiled)
        """Whether it is a query that reads the content of groups."""
        # SQLite's driver takes the parameters by position, and PostgreSQL's takes them by name.
        names = list((compiled.positiontup if compiled.positional else compiled.params) or ())
        # A value that is written in the statement, such as the 1 in `attempts + 1`, is also a parameter.
        constants = {name: value for name, value in compiled.params.items() if value is not None}
        self.names = tuple(name for name in names if name not in constants)
        """The names of the parameters that the caller must supply."""
        self._constants = constants
        self._positional_names = names if compiled.positional else None
        """The parameters' names in order, or None if the driver takes them by name."""

        encoders = [_find_encoder(compiled.binds[name], dialect) for name in names]
        # A parameter's key is its index or its name, depending on the driver.
        keys: Iterable[Any] = range(len(names)) if compiled.positional else names
        self._encoders = [(key, encode) for key, encode in zip(keys, encoders, strict=True) if encode]

        columns = list(statement.exported_columns) if isinstance(statement, ReturnsRows) else []
        row_class = cast("Any", namedtuple)("Row", [column.key for column in columns])  # noqa: PYI024 - a statement's names
        # Makes a `Row` from a sequence of values, like `row_class._make` but without checking their number.
        self._make_row = partial(tuple.__new__, row_class)
        decoders = ((index, _find_decoder(column, dialect)) for index, column in enumerate(columns))
        self._decoders = [(index, decode) for index, decode in decoders if decode]

    def parameters(self, arguments: Mapping[str, Any]) -> Any:  # noqa: ANN401 - what the driver takes
        """Converts the values to the driver's parameters, which are a list or a dict."""
        if self._constants:
            arguments = {**self._constants, **arguments}
        values: Any
        if self._positional_names is None:
            values = dict(arguments)
        else:
            values = list(map(arguments.__getitem__, self._positional_names))
        for key, encode in self._encoders:
            values[key] = encode(values[key])
        return values

    def decode_rows(self, raw_rows: Sequence[Sequence[Any]]) -> list[Any]:
        """Converts the driver's rows to named tuples of Python values. NULL is None for every type."""
        if not self._decoders:
            return list(map(self._make_row, raw_rows))
        decoded_rows = []
        for row in raw_rows:
            values = list(row)
            for index, decode in self._decoders:
                if values[index] is not None:
                    values[index] = decode(values[index])
            decoded_rows.append(self._make_row(values))
        return decoded_rows


def _find_decoder(column: Any, dialect: Dialect) -> Converter | None:  # noqa: ANN401 - any column
    """Returns the function that converts this column's stored values, or None if they need none."""
    decode: Converter | None = column.type.dialect_impl(dialect).result_processor(dialect, None)
    return decode


class StatementCache(dict[StatementBuilder, Prepared]):
    """The prepared statements of one dialect, each compiled at its first use."""

    def __init__(self, dialect: Dialect) -> None:
        super().__init__()
        self._dialect = dialect
        self.compile_gated = lru_cache(MAX_GATED_STATEMENTS)(self._compile_gated)
        """Returns a query without the content of some groups."""

    def _compile_gated(self, build: StatementBuilder, hidden: Hidden) -> Prepared:
        return Prepared(build(), self._dialect, hidden)

    def __missing__(self, build: StatementBuilder) -> Prepared:
        """Compiles a statement. If two threads do so at once, either result is right."""
        prepared = self[build] = Prepared(build(), self._dialect)
        return prepared


def _find_encoder(bind: BindParameter[Any], dialect: Dialect) -> Converter | None:
    """Returns the function that converts this parameter's values, or None if they need none."""
    return bind.type.dialect_impl(dialect).bind_processor(dialect)
