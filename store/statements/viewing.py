"""Keeps the viewer of a transaction, and finds what is hidden from it."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any, NamedTuple

from sqlalchemy import (
    ColumnElement,
    FunctionElement,
    Label,
    Select,
    Text,
    bindparam,
    cast,
    column,
    exists,
    literal_column,
    or_,
    select,
    table,
)
from sqlalchemy.ext.compiler import compiles
from sqlalchemy.sql.compiler import SQLCompiler

from bot.domain.groups.groups import NON_VOTING_ROLES
from bot.domain.votes.votes import LIVE_STATES
from bot.ports.viewers import (
    COMMON,
    EVERYTHING,
    NOTHING_HIDDEN,
    FixedViewer,
    Hidden,
    MemberViewer,
    NoViewer,
    Viewer,
)
from store.schema.groups import groups, memberships, seats
from store.schema.people import conversations, identities, organisations
from store.schema.votes import rolls, votes
from store.statements.prepared import StatementBuilder, StatementCache

VIEWER_TABLES = frozenset({groups.name, memberships.name, seats.name, conversations.name})
"""A change of these tables can change which groups a viewer sees."""
_COMMON_SOURCES = frozenset({groups.name})
_MEMBER_SOURCES = frozenset({groups.name, memberships.name, seats.name})
_IS_PRIVATE = groups.c.private_since.is_not(None)
_ALL_VOTES = table(votes.name, *(column(name) for name in ("id", "group_id", "state", "opened_at")))
_ALL_ROLLS = table(rolls.name, column("vote_id"), column("unit"))
"""These two name their tables in a way that the gate does not see, because the gate depends on their rows."""


class View(NamedTuple):
    hidden: Hidden
    sources: frozenset[str]
    """The tables on which that depends, so that a sent card is rendered again if one of them changes."""


_FULL_VIEW = View(NOTHING_HIDDEN, frozenset())


class Viewing:
    """The viewer of one transaction. It reads what is hidden from a viewer at the first use."""

    def __init__(self, cursor: Any, statements: StatementCache) -> None:  # noqa: ANN401 - the driver's
        self._cursor = cursor
        self._statements = statements
        self._views: dict[Viewer, View] = {}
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

    def require_hidden(self) -> View:
        """Returns what is hidden from the viewer, for a query that reads the content of groups."""
        if self.viewer is None:
            raise NoViewer("name the viewer before reading the content of groups")
        self.use_count += 1
        return self.look_up(self.viewer)

    def peek_hidden(self) -> Hidden:
        """Returns what is hidden, for a query that may not need a viewer. Without one, nothing is."""
        return self.look_up(self.viewer).hidden if self.viewer else NOTHING_HIDDEN

    def remember(self, member_id: int, row: Any) -> None:  # noqa: ANN401 - a row
        """Takes a member's view from a query that has the columns of `select_view_columns`."""
        self._views[COMMON] = View(Hidden(_split_ids(row.private_groups)), _COMMON_SOURCES)
        self._views[MemberViewer(member_id)] = _build_member_view(row)

    def note_written(self, table_name: str) -> None:
        if table_name in VIEWER_TABLES:  # somebody may have joined or left a private group
            self._views.clear()

    def look_up(self, viewer: Viewer) -> View:
        if viewer is EVERYTHING:
            return _FULL_VIEW
        if viewer not in self._views:
            self._views[viewer] = self._read_view(viewer)
        return self._views[viewer]

    def _read_view(self, viewer: Viewer) -> View:
        if isinstance(viewer, FixedViewer):
            return self._read_groups(_select_private_groups)
        common = self.look_up(COMMON)
        if not common.hidden:  # no group is private
            return common
        if isinstance(viewer, MemberViewer):
            return _build_member_view(self._query(_select_member_view, viewer=viewer.member_id)[0])
        return self._read_groups(_select_hidden_from_channel, viewer=viewer.conversation_id)

    def _read_groups(self, build: StatementBuilder, **values: int) -> View:
        group_ids = tuple(row.id for row in self._query(build, **values))
        return View(Hidden(group_ids), frozenset(self._statements[build].tables) & VIEWER_TABLES)

    def _query(self, build: StatementBuilder, **values: int) -> list[Any]:
        prepared = self._statements[build]
        return prepared.decode_rows(
            self._cursor.execute(prepared.text, prepared.parameters(values)).fetchall()
        )


def _split_ids(text: str | None) -> tuple[int, ...]:
    return tuple(sorted(set(map(int, text.split(","))))) if text else ()


def _build_member_view(row: Any) -> View:  # noqa: ANN401 - a row
    hidden = Hidden(_split_ids(row.hidden_groups), _split_ids(row.listed_votes))
    return View(hidden, _MEMBER_SOURCES | {votes.name} if hidden.except_vote_ids else _MEMBER_SOURCES)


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


def _select_member_view() -> Select[*tuple[Any, ...]]:
    return select(*select_view_columns(bindparam("viewer")))


def _select_hidden_from_channel() -> Select[Any]:
    is_this = conversations.c.id == bindparam("viewer")
    is_linked = exists().where(is_this, conversations.c.follows == groups.c.id)
    is_members_chat = exists().where(
        is_this,
        conversations.c.personal == literal_column("1"),
        identities.c.conversation_id == conversations.c.id,
        _belongs_to_group(identities.c.member_id),
    )
    return _select_private_groups().where(~is_linked, ~is_members_chat)


def select_view_columns(member_id: ColumnElement[int]) -> tuple[Label[str], ...]:
    """Selects what is hidden from a member, as columns of another query. Each is like "3,7", or NULL."""
    private_groups = select(_JoinedIds(groups.c.id)).where(_IS_PRIVATE)
    return (
        private_groups.scalar_subquery().label("private_groups"),
        private_groups.where(~_belongs_to_group(member_id)).scalar_subquery().label("hidden_groups"),
        _select_listed_votes(member_id).scalar_subquery().label("listed_votes"),
    )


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


def _select_listed_votes(member_id: ColumnElement[int]) -> Select[str]:
    """Selects the open votes of private groups during which a member on the voter list has left the group.

    They are on it in person or through their organisation. A part of an organisation votes with its parent,
    which this query takes to be on the list.
    """
    former = memberships.c
    own_units = (
        _write_constant("m").concat(cast(former.member_id, Text)),
        _write_constant("o").concat(cast(former.organisation_id, Text)),
    )
    is_listed = exists().where(_ALL_ROLLS.c.vote_id == _ALL_VOTES.c.id, _ALL_ROLLS.c.unit.in_(own_units))
    has_parent = exists().where(
        organisations.c.id == former.organisation_id, organisations.c.parent_id.is_not(None)
    )
    return (
        select(_JoinedIds(_ALL_VOTES.c.id))
        .select_from(memberships.join(groups).join(_ALL_VOTES, _ALL_VOTES.c.group_id == groups.c.id))
        .where(
            former.member_id == member_id,
            former.until.is_not(None),
            former.role.not_in(map(_write_constant, sorted(NON_VOTING_ROLES))),
            _IS_PRIVATE,
            _ALL_VOTES.c.state.in_(map(_write_constant, sorted(LIVE_STATES))),
            _ALL_VOTES.c.opened_at <= former.until,
            is_listed | has_parent,
        )
    )


def _write_constant(text: str) -> ColumnElement[str]:
    return literal_column(f"'{text}'", Text)
