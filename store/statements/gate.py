"""The gate: it leaves the content of hidden groups out of every query.

A *gated* table has content that belongs to a group. In the query of a viewer from whom groups are hidden,
each such table is compiled as `(SELECT * FROM updates WHERE …) AS updates`. So joins, counts and limits stay
right. Writes are not changed, and neither are the queries of a viewer who sees every group.

`store.schema.privacy` says which rows are hidden, and `bot.ports.viewers` from whom.
"""

from typing import Any

from sqlalchemy import ClauseElement, Executable, Select, Table, literal_column, select
from sqlalchemy.ext.compiler import compiles
from sqlalchemy.sql.compiler import SQLCompiler
from sqlalchemy.sql.visitors import InternalTraversal

from bot.ports.viewers import Hidden
from store.schema.privacy import HIDDEN_ROWS

_HIDDEN_ATTRIBUTE = "hidden_groups"
"""The attribute by which a `Gated` query tells the compiler, and so each of its tables, what to hide."""
_IS_GATED_ATTRIBUTE = "names_gated_table"


def names_gated_table(compiled: object) -> bool:
    """Whether a compiled statement has a gated table. A column such as `organisations.votes` is none."""
    return getattr(compiled, _IS_GATED_ATTRIBUTE, False)


class Gated(Executable, ClauseElement):
    """A query without the content of the `hidden` groups."""

    __visit_name__ = "gated"
    is_select = True
    inherit_cache = True
    _traverse_internals = [  # noqa: RUF012 - SQLAlchemy's own attribute; it makes the key for its cache
        ("query", InternalTraversal.dp_clauseelement),
        ("hidden", InternalTraversal.dp_plain_obj),
    ]

    def __init__(self, query: Any, hidden: Hidden) -> None:  # noqa: ANN401 - any kind of SELECT
        self.query = query
        self.hidden = hidden

    @property
    def _all_selected_columns(self) -> Any:  # noqa: ANN401 - SQLAlchemy finds a cached query's columns with it
        return self.query._all_selected_columns  # noqa: SLF001


@compiles(Gated)
def _compile_gated(gated: Gated, compiler: SQLCompiler, **options: Any) -> str:  # noqa: ANN401
    setattr(compiler, _HIDDEN_ATTRIBUTE, gated.hidden)
    return compiler.process(gated.query, **options)


@compiles(Table)
def _compile_table(table: Table, compiler: SQLCompiler, **options: Any) -> str:  # noqa: ANN401
    name: str = compiler.visit_table(table, **options)  # type: ignore[no-untyped-call]
    # `ashint` asks only for the name, as in “FOR UPDATE OF votes”.
    if table not in HIDDEN_ROWS or not options.get("asfrom") or options.get("ashint"):
        return name
    setattr(compiler, _IS_GATED_ATTRIBUTE, True)
    hidden = getattr(compiler, _HIDDEN_ATTRIBUTE, None)
    if not hidden:
        return name
    visible_rows: Select[Any] = (
        select(literal_column("*")).select_from(table).where(~HIDDEN_ROWS[table](hidden))
    )
    # A compiler of its own has no attribute, so the condition can look at hidden rows.
    subquery = visible_rows.compile(dialect=compiler.dialect, compile_kwargs={"literal_binds": True})
    alias = options.get("enclosing_alias")
    is_renamed = alias is not None and alias.element is table  # the compiler then adds the name
    return f"({subquery})" if is_renamed else f"({subquery}) AS {name}"
