"""Keeps the viewer of a transaction, and finds the groups that are hidden from it."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any, NamedTuple

from sqlalchemy import (
    ColumnElement,
    FunctionElement,
    ScalarSelect,
    Select,
    Text,
    bindparam,
    exists,
    literal_column,
    or_,
    select,
)
from sqlalchemy.ext.compiler import compiles
from sqlalchemy.sql.compiler import SQLCompiler

from bot.ports.viewers import COMMON, EVERYTHING, FixedViewer, HiddenGroups, MemberViewer, NoViewer, Viewer
from store.schema.groups import groups, memberships, seats
from store.schema.people import conversations
from store.statements.prepared import StatementBuilder, StatementCache

VIEWER_TABLES = frozenset({groups.name, memberships.name, seats.name, conversations.name})
"""A change of these tables can change what a viewer sees."""
_IS_PRIVATE = groups.c.is_private == literal_column("1")


class Hidden(NamedTuple):
    group_ids: HiddenGroups
    sources: frozenset[str]
    """The tables on which that depends, so that a sent card is rendered again if one of them changes."""


_NOTHING_HIDDEN = Hidden((), frozenset())


class Viewing:
    """The viewer of one transaction. It reads a viewer's hidden groups at their first use."""

    def __init__(self, cursor: Any, statements: StatementCache) -> None:  # noqa: ANN401 - the driver's
        self._cursor = cursor
        self._statements = statements
        self._hidden: dict[Viewer, Hidden] = {}
        self.viewer: Viewer | None = None
        self.use_count = 0
        """How often a result has depended on the viewer."""

    @contextmanager
    def viewed_by(self, viewer: Viewer) -> Iterator[None]:
        previous = self.viewer
        self.viewer = viewer
        try:
            yield
        finally:
            self.viewer = previous

    def require_hidden(self) -> Hidden:
        """Returns what is hidden from the viewer, for a query that reads the content of groups."""
        if self.viewer is None:
            raise NoViewer("name the viewer before reading the content of groups")
        self.use_count += 1
        return self._look_up(self.viewer)

    def peek_hidden(self) -> HiddenGroups:
        """Returns the hidden groups for a query that may not need a viewer. Without one, there are none."""
        return self._look_up(self.viewer).group_ids if self.viewer else ()

    def remember(self, member_id: int, hidden_text: str | None) -> None:
        """Takes a member's hidden groups from a query with the column `select_hidden_as_text`."""
        group_ids = tuple(sorted(map(int, hidden_text.split(",")))) if hidden_text else ()
        self._hidden[MemberViewer(member_id)] = Hidden(group_ids, VIEWER_TABLES)

    def note_written(self, table_name: str) -> None:
        if table_name in VIEWER_TABLES:  # somebody may have joined or left a private group
            self._hidden.clear()

    def _look_up(self, viewer: Viewer) -> Hidden:
        if viewer is EVERYTHING:
            return _NOTHING_HIDDEN
        if viewer not in self._hidden:
            self._hidden[viewer] = self._read_hidden(viewer)
        return self._hidden[viewer]

    def _read_hidden(self, viewer: Viewer) -> Hidden:
        if isinstance(viewer, FixedViewer):
            return self._query(_select_private_groups)
        common = self._look_up(COMMON)
        if not common.group_ids:  # no group is private
            return common
        if isinstance(viewer, MemberViewer):
            return self._query(_select_hidden_from_member, viewer=viewer.member_id)
        return self._query(_select_hidden_from_channel, viewer=viewer.conversation_id)

    def _query(self, build: StatementBuilder, **values: int) -> Hidden:
        prepared = self._statements[build]
        rows = self._cursor.execute(prepared.text, prepared.parameters(values)).fetchall()
        return Hidden(tuple(group_id for (group_id,) in rows), frozenset(prepared.tables))


class _JoinedIds(FunctionElement[str]):
    """Ids joined by commas. SQLAlchemy's `aggregate_strings` cannot be part of a prepared statement."""

    type = Text()
    inherit_cache = True


@compiles(_JoinedIds)
def _compile_joined_ids(element: _JoinedIds, compiler: SQLCompiler, **options: Any) -> str:  # noqa: ANN401
    function = "group_concat" if compiler.dialect.name == "sqlite" else "string_agg"
    return f"{function}(CAST({compiler.process(element.clauses, **options)} AS TEXT), ',')"


def _select_private_groups() -> Select[Any]:
    return select(groups.c.id).where(_IS_PRIVATE).order_by(groups.c.id)


def _select_hidden_from_member() -> Select[Any]:
    return _select_private_groups().where(~_belongs_to_group(bindparam("viewer")))


def _select_hidden_from_channel() -> Select[Any]:
    is_linked = exists().where(
        conversations.c.id == bindparam("viewer"), conversations.c.follows == groups.c.id
    )
    return _select_private_groups().where(~is_linked)


def select_hidden_as_text(member_id: ColumnElement[int]) -> ScalarSelect[str]:
    """Selects the groups that are hidden from a member as one column of another query: "3,7", or NULL."""
    hidden = select(_JoinedIds(groups.c.id))
    return hidden.where(_IS_PRIVATE, ~_belongs_to_group(member_id)).scalar_subquery()


def _belongs_to_group(member_id: ColumnElement[int]) -> ColumnElement[bool]:
    """Whether the member has any role in the group, or holds one of its seats or is an alternate there."""
    has_role = exists().where(
        memberships.c.group_id == groups.c.id,
        memberships.c.member_id == member_id,
        memberships.c.until.is_(None),
    )
    has_seat = exists().where(
        seats.c.group_id == groups.c.id, or_(seats.c.holder_id == member_id, seats.c.stand_in_id == member_id)
    )
    return or_(has_role.correlate_except(memberships), has_seat.correlate_except(seats))
