"""Says which rows are the content of a private group, and which tables are common to all members.

A test fails for a table with texts that is in neither `HIDDEN_ROWS` nor `COMMON_TABLES`.
"""

from collections.abc import Callable, Mapping
from typing import Any

from sqlalchemy import (
    Column,
    ColumnElement,
    CompoundSelect,
    Select,
    Table,
    Text,
    and_,
    cast,
    exists,
    literal,
    literal_column,
    or_,
    select,
    union_all,
)

from bot.domain.groups.updates import UpdateKind
from bot.domain.keys import Key
from bot.domain.meetings.search import PieceKind
from bot.ports.viewers import Hidden
from store.schema import files as file_tables
from store.schema import groups as group_tables
from store.schema import meetings as meeting_tables
from store.schema import votes as vote_tables
from store.schema.archive import archive
from store.schema.record import events

type IsHidden = Callable[[Hidden], ColumnElement[bool]]
"""Builds the condition for a row that is hidden with these groups. It is never NULL."""

_COMMON_UPDATE_KINDS = (UpdateKind.REPORT.value, UpdateKind.ENTERED.value)
"""A report is written for all members."""
_COMMON_PIECE_KINDS = (PieceKind.OUTPUT, PieceKind.DECISION, PieceKind.MINUTES, PieceKind.PUBLIC_MINUTES)
_updates = group_tables.updates
_votes = vote_tables.votes
_files = file_tables.files
_attachments = file_tables.attachments
_TABLES_BY_KEY = {
    Key.ACTION: meeting_tables.actions,
    Key.CALL: group_tables.calls,
    Key.FILE: _files,
    Key.POLL: vote_tables.quick_polls,
    Key.REMARK: vote_tables.remarks,
    Key.UPDATE: _updates,
    Key.VOTE: _votes,
}
"""The things that can be the subject of an event, and can be hidden."""


def _of_group(table: Table) -> IsHidden:
    return lambda hidden: and_(table.c.group_id.is_not(None), table.c.group_id.in_(hidden.group_ids))


def _of_parent(column: Column[Any], parent: Table, is_hidden: IsHidden) -> IsHidden:
    """Hides a row together with the row of `parent` that its `column` refers to."""
    return lambda hidden: exists().where(parent.c.id == column, is_hidden(hidden)).correlate(column.table)


def _either(*conditions: IsHidden) -> IsHidden:
    return lambda hidden: or_(*(is_hidden(hidden) for is_hidden in conditions))


def _is_common_update() -> ColumnElement[bool]:
    """Whether an update is a report, or announces an output."""
    return or_(_updates.c.kind.in_(_COMMON_UPDATE_KINDS), _updates.c.output_id.is_not(None))


def _is_hidden_update(hidden: Hidden) -> ColumnElement[bool]:
    return and_(_updates.c.group_id.in_(hidden.group_ids), ~_is_common_update())


def _is_readable_vote(hidden: Hidden) -> ColumnElement[bool]:
    """Whether the viewer reads a vote even if its group is hidden."""
    return or_(
        _votes.c.is_common == literal_column("1"),
        *(_votes.c.id == number for number in hidden.except_vote_ids),
    )


def _is_hidden_vote(hidden: Hidden) -> ColumnElement[bool]:
    return and_(_votes.c.group_id.in_(hidden.group_ids), ~_is_readable_vote(hidden))


def _is_hidden_piece(hidden: Hidden) -> ColumnElement[bool]:
    """Hides the search's entries for a group, except those of things that the viewer reads."""
    is_report = exists().where(_updates.c.id == archive.c.number, _is_common_update())
    is_readable_vote = exists().where(_votes.c.id == archive.c.number, _is_readable_vote(hidden))
    is_readable = or_(
        archive.c.kind.in_(kind.value for kind in _COMMON_PIECE_KINDS),
        and_(archive.c.kind == PieceKind.UPDATE.value, is_report.correlate(archive)),
        and_(archive.c.kind == PieceKind.VOTE.value, is_readable_vote.correlate(archive)),
    )
    of_hidden_file = _of_parent(archive.c.number, _files, _is_hidden_file)
    return or_(
        and_(_of_group(archive)(hidden), ~is_readable),
        and_(archive.c.kind == PieceKind.FILE.value, of_hidden_file(hidden)),
    )


def _is_hidden_background(hidden: Hidden) -> ColumnElement[bool]:
    backgrounds = meeting_tables.backgrounds
    of_hidden_vote = _of_parent(backgrounds.c.subject_id, _votes, _is_hidden_vote)
    return and_(backgrounds.c.about == Key.VOTE.value, of_hidden_vote(hidden))


def _select_key(kind: Key) -> Select[Any]:
    return select(literal(kind.of("")).concat(cast(_TABLES_BY_KEY[kind].c.id, Text)))


def _select_keys(hidden: Hidden, *kinds: Key) -> CompoundSelect[Any]:
    """Selects the keys, such as "update:12", of the hidden things of these kinds."""
    return union_all(*(_select_key(kind).where(HIDDEN_ROWS[_TABLES_BY_KEY[kind]](hidden)) for kind in kinds))


def _is_hidden_attachment(hidden: Hidden) -> ColumnElement[bool]:
    """Only replies have files among the remarks, and this finds those without reading all remarks."""
    remarks = vote_tables.remarks
    update_ids = select(_updates.c.id).where(_updates.c.group_id.in_(hidden.group_ids))
    reply_keys = _select_key(Key.REMARK).where(remarks.c.update_id.in_(update_ids))
    subject = _attachments.c.subject
    return or_(subject.in_(_select_keys(hidden, Key.UPDATE, Key.VOTE)), subject.in_(reply_keys))


def _is_hidden_file(hidden: Hidden) -> ColumnElement[bool]:
    """Hides a file that is attached only to hidden things. An update for two groups shares its files."""
    is_attached = exists().where(_attachments.c.file_id == _files.c.id).correlate(_files)
    return and_(is_attached, ~is_attached.where(~_is_hidden_attachment(hidden)))


_GROUP_TABLES = (
    group_tables.call_series,
    group_tables.calls,
    group_tables.group_links,
    group_tables.news_schedules,
    group_tables.report_drafts,
    meeting_tables.actions,
    vote_tables.poll_schedules,
    vote_tables.quick_polls,
)
_VOTE_TABLES = (
    vote_tables.ballots,
    vote_tables.counted,
    vote_tables.recusals,
    vote_tables.rolls,
    vote_tables.steps,
    vote_tables.subjects,
    vote_tables.superseded,
)
_POLL_TABLES = (vote_tables.quick_additions, vote_tables.quick_answers, vote_tables.quick_counts)
_CALL_TABLES = (group_tables.call_absences, group_tables.call_presences)

HIDDEN_ROWS: Mapping[Table, IsHidden] = {
    **{table: _of_group(table) for table in _GROUP_TABLES},
    **{table: _of_parent(table.c.vote_id, _votes, _is_hidden_vote) for table in _VOTE_TABLES},
    **{
        table: _of_parent(table.c.poll_id, vote_tables.quick_polls, _of_group(vote_tables.quick_polls))
        for table in _POLL_TABLES
    },
    **{
        table: _of_parent(table.c.call_id, group_tables.calls, _of_group(group_tables.calls))
        for table in _CALL_TABLES
    },
    _updates: _is_hidden_update,
    group_tables.update_versions: _of_parent(
        group_tables.update_versions.c.update_id, _updates, _is_hidden_update
    ),
    _votes: _is_hidden_vote,
    # The replies to a report or an output are hidden too.
    vote_tables.remarks: _either(
        _of_parent(vote_tables.remarks.c.update_id, _updates, _of_group(_updates)),
        _of_parent(vote_tables.remarks.c.vote_id, _votes, _is_hidden_vote),
    ),
    meeting_tables.backgrounds: _is_hidden_background,
    _attachments: _is_hidden_attachment,
    _files: _is_hidden_file,
    archive: _is_hidden_piece,
    events: lambda hidden: events.c.subject.in_(_select_keys(hidden, *_TABLES_BY_KEY)),
}
"""The gated tables, each with the condition for its hidden rows."""

_COMMON_TABLES_BY_REASON = {
    "It is about people, organisations or the installation, and belongs to no group.": """
        account_changes account_limits channel_members claims codes community community_roles conversations
        delegations enquiries feeds identities installations left_out_accounts mailboxes members name_reviews
        organisations reads rosters senders successions tenants tokens webhooks
    """,
    "Every member sees a group's name, purpose, people and outputs.": """
        access_changes group_steps groups mandate_drafts mandates memberships output_versions outputs
        proposals seats standing_steps wishes
    """,
    "Meetings, their minutes and elections are for all members.": """
        agenda_items candidates day_organisations day_people day_quorums elections guests item_series marks
        meeting_changes meeting_sites meetings minute_texts minute_versions minuted_facts minutes
        note_versions notes phases registrations sessions sign_ups
    """,
    "Only the member who wrote or received a row gets it back.": """
        calendar_entries deliveries drawings questions requests update_drafts
    """,
    "It has only keys, hashes and states, and no text that anybody wrote.": """
        backup_status erased_addresses file_reservations removals routine_holds routine_notices slots timers
        token_posts tree witnesses writes
    """,
    "A row can only be found through a gated row: a file, or an event.": "file_downloads quotes",
}
COMMON_TABLES = frozenset(name for names in _COMMON_TABLES_BY_REASON.values() for name in names.split())
"""The names of the tables with texts that need no gate."""
