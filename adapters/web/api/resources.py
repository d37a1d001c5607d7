"""The API's readable resources, each with the functions that list its items and get one by id.

The routes, the validation of parameters and the OpenAPI document are all derived from `RESOURCES`. Short
lists are loaded whole and sliced. Long ones are paged through the archive, an index whose entries (`Piece`)
have only the kind and number of a vote, decision, update or call.
"""

import re
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Annotated, Any

from pydantic import AwareDatetime, BaseModel, ConfigDict, Field

from adapters.web.api import converters, schemas
from adapters.web.api.converters import ApiReader
from bot.domain.community import GroupKind
from bot.domain.groups.groups import Group
from bot.domain.meetings.search import DECISION_KINDS, NO_GROUP, Piece, PieceKind, SearchCriteria
from bot.facts.reports import list_reports
from bot.ports.record import PageCursor

MAX_ID = 2**31 - 1
"""The largest number that the database can store."""
MAX_ARCHIVE_READS = 5
"""How often one request reads from the archive to fill its page with visible items."""
INVALID_CURSOR_MESSAGE = "use the value from `next` unchanged"


class InvalidParameter(Exception):
    """A query parameter or header is invalid (status 400)."""

    def __init__(self, parameter: str, reason: str) -> None:
        super().__init__(reason)
        self.parameter = parameter


class Paging(BaseModel):
    """Parameters of every list."""

    model_config = ConfigDict(extra="forbid", frozen=True)

    limit: Annotated[int, Field(ge=1, le=100, description="The maximum number of items to return.")] = 50
    cursor: Annotated[str | None, Field(description="Continues a list. Use the value from `next`.")] = None


class Narrowing(Paging):
    """Additional parameters of lists of decisions."""

    group: Annotated[str | None, Field(description="Only items of the group with this `id`.")] = None
    since: Annotated[AwareDatetime | None, Field(description="Only items from this time on (RFC 3339).")] = (
        None
    )


@dataclass(frozen=True, slots=True)
class ListPage[T]:
    """One page of a list, and the cursor for the next page. The cursor is None on the last page."""

    items: list[T]
    cursor: str | None = None


@dataclass(frozen=True, slots=True)
class Resource[S: schemas.Shape, P: Paging]:
    """A collection that is served as a list at `/NAME`, and item by item at `/NAME/ID`."""

    name: str
    summary: str
    item_schema: type[S]
    page_schema: type[schemas.Page[S]]
    params_schema: type[P]
    list_items: Callable[[ApiReader, P], ListPage[S]]
    get_item: Callable[[ApiReader, str], S | None]
    """Returns the item with an id, or None if it does not exist or the token may not see it."""


def _parse_id(key: str) -> int:
    """Returns the id as a number. An invalid id gives 0, which nothing has."""
    return int(key) if re.fullmatch(r"[1-9][0-9]{0,9}", key) and int(key) <= MAX_ID else 0


def _slice_list[S: schemas.Shape](
    reader: ApiReader, items: Sequence[Any], params: Paging, convert: Callable[[ApiReader, Any], S]
) -> ListPage[S]:
    """Returns one page of a short list. The cursor is the id of the previous page's last item."""
    start_by_cursor = {str(item.id): index + 1 for index, item in enumerate(items)}
    if params.cursor is not None and params.cursor not in start_by_cursor:
        raise InvalidParameter("cursor", INVALID_CURSOR_MESSAGE)
    start = start_by_cursor[params.cursor] if params.cursor is not None else 0
    page_items = items[start : start + params.limit]
    has_next_page = start + len(page_items) < len(items)
    cursor = str(page_items[-1].id) if has_next_page else None
    return ListPage([convert(reader, item) for item in page_items], cursor)


def _list_groups(reader: ApiReader, params: Paging) -> ListPage[schemas.Group]:
    return _slice_list(reader, reader.tx.groups.all(), params, converters.convert_group)


def _get_group(reader: ApiReader, key: str) -> schemas.Group | None:
    group = reader.tx.groups.find_by_slug(key)
    return converters.convert_group(reader, group) if group else None


def _list_meetings(reader: ApiReader, params: Paging) -> ListPage[schemas.Meeting]:
    return _slice_list(reader, reader.tx.meetings.all()[::-1], params, converters.convert_meeting)


def _get_meeting(reader: ApiReader, key: str) -> schemas.Meeting | None:
    meeting = reader.tx.meetings.get(_parse_id(key))
    return converters.convert_meeting(reader, meeting) if meeting else None


def _select_groups(reader: ApiReader, params: Narrowing) -> Sequence[Group]:
    """Returns the group that the parameter `group` names, or all groups without it."""
    if params.group is None:
        return reader.tx.groups.all()
    groups = [group for group in reader.tx.groups.all() if group.slug == params.group]
    if not groups:
        raise InvalidParameter("group", "there is no group with this id")
    return groups


def _list_pieces(reader: ApiReader, params: Narrowing, *kinds: PieceKind) -> ListPage[Piece]:
    """Returns one page of the archive, newest first. A public token only gets the global meeting's votes."""
    groups = _select_groups(reader, params)
    if not reader.has_member_scope:
        groups = [group for group in groups if group.kind is GroupKind.PLENARY]
        kinds = tuple(kind for kind in kinds if kind is PieceKind.VOTE)
    if not (groups and kinds):
        return ListPage([])
    group_ids = [group.id for group in groups]
    # Entries without a group, such as decisions made in the room, are listed with the plenary.
    if any(group.kind is GroupKind.PLENARY for group in groups):
        group_ids.append(NO_GROUP)
    search = SearchCriteria(kinds=kinds, groups=tuple(group_ids), since=params.since)
    return _read_archive_page(reader, search, params)


def _read_archive_page(reader: ApiReader, search: SearchCriteria, params: Paging) -> ListPage[Piece]:
    # One entry more than the limit shows whether a page follows.
    entries = reader.tx.archive.list_after(_parse_cursor(params.cursor), search, params.limit + 1)
    page_entries = entries[: params.limit]
    pieces = [piece for _, piece in page_entries]
    if len(entries) == len(page_entries):
        return ListPage(pieces)
    last_position, _ = page_entries[-1]
    time, row_id = last_position
    return ListPage(pieces, cursor=f"{time}-{row_id}")


def _parse_cursor(cursor: str | None) -> PageCursor | None:
    """Parses a cursor, "TIME-ID", into a position in the archive. None means the first page."""
    if cursor is None:
        return None
    match = re.fullmatch(r"([0-9]{1,18})-([0-9]{1,18})", cursor)
    if match is None:
        raise InvalidParameter("cursor", INVALID_CURSOR_MESSAGE)
    return int(match[1]), int(match[2])


def _list_visible[S: schemas.Shape](
    reader: ApiReader, params: Narrowing, read: Callable[[ApiReader, Piece], S | None], *kinds: PieceKind
) -> ListPage[S]:
    """Returns one page of the archive's items for which `read` does not return None.

    If too many are hidden, the page is shorter than the limit, so that no request takes long.
    """
    items: list[S] = []
    next_params = params
    for _ in range(MAX_ARCHIVE_READS):
        pieces = _list_pieces(reader, next_params, *kinds)
        items += [item for piece in pieces.items if (item := read(reader, piece))]
        missing_count = params.limit - len(items)
        next_params = next_params.model_copy(update={"cursor": pieces.cursor, "limit": missing_count})
        if not missing_count or not pieces.cursor:  # the page is full, or the archive has no more
            break
    return ListPage(items, next_params.cursor)


def _list_decisions(reader: ApiReader, params: Narrowing) -> ListPage[schemas.Decision]:
    return _list_visible(reader, params, _find_decision, *DECISION_KINDS)


def _find_decision(reader: ApiReader, piece: Piece) -> schemas.Decision | None:
    """Returns the decision for a piece, which is a decision made in the room (`DECISION`) or a vote."""
    if piece.kind is PieceKind.DECISION:
        entry = reader.tx.decisions.get_by_id(piece.number)
        return converters.convert_room_decision(reader, entry) if entry else None
    vote = reader.tx.votes.get(piece.number)
    return converters.convert_vote_to_decision(reader, vote) if vote else None


def _get_decision(reader: ApiReader, key: str) -> schemas.Decision | None:
    """Returns the decision with an id such as "vote-12" or "room-34"."""
    kinds = {"vote": PieceKind.VOTE, "room": PieceKind.DECISION}
    kind, _, number = key.partition("-")
    return _find_decision(reader, Piece(kinds[kind], _parse_id(number))) if kind in kinds else None


def _make_lister[S: schemas.Shape](
    kind: PieceKind, get_item: Callable[[ApiReader, str], S | None]
) -> Callable[[ApiReader, Narrowing], ListPage[S]]:
    """Returns a `list_items` function for one kind of piece. It loads each item with `get_item`."""

    def read_piece(reader: ApiReader, piece: Piece) -> S | None:
        return get_item(reader, str(piece.number))

    def list_items(reader: ApiReader, params: Narrowing) -> ListPage[S]:
        return _list_visible(reader, params, read_piece, kind)

    return list_items


def _get_result(reader: ApiReader, key: str) -> schemas.Result | None:
    vote = reader.tx.votes.get(_parse_id(key))
    return converters.convert_vote_to_result(reader, vote) if vote else None


def _get_call(reader: ApiReader, key: str) -> schemas.Call | None:
    call = reader.tx.calls.get(_parse_id(key))
    return converters.convert_call(reader, call) if call and reader.has_member_scope else None


def _get_update(reader: ApiReader, key: str) -> schemas.Update | None:
    update = reader.tx.updates.get(_parse_id(key)) if reader.has_member_scope else None
    return converters.convert_update(reader, update) if update and update.withdrawn_at is None else None


def _list_reports(reader: ApiReader, params: Paging) -> ListPage[schemas.Update]:
    meetings = reader.tx.meetings.all()[::-1] if reader.has_member_scope else ()
    reports = [
        # For a meeting from a release without reports, `list_reports` returns ordinary updates.
        report
        for meeting in meetings
        for report in list_reports(reader.tx, meeting)
        if report.is_report
    ]
    return _slice_list(reader, reports, params, converters.convert_update)


def _get_report(reader: ApiReader, key: str) -> schemas.Update | None:
    update = _get_update(reader, key)
    return update if update and update.kind == "report" else None


def _list_outputs(reader: ApiReader, params: Paging) -> ListPage[schemas.Output]:
    newest_first = sorted(reader.tx.outputs.list_latest(), key=lambda output: -output.id)
    with_readable_versions = (converters.select_versions(reader, output) for output in newest_first)
    visible = [output for output in with_readable_versions if output]
    return _slice_list(reader, visible, params, converters.convert_output)


def _get_output(reader: ApiReader, key: str) -> schemas.Output | None:
    output = reader.tx.outputs.get(_parse_id(key))
    visible_output = converters.select_versions(reader, output) if output else None
    return converters.convert_output(reader, visible_output) if visible_output else None


def _list_polls(reader: ApiReader, params: Narrowing) -> ListPage[schemas.Poll]:
    """Returns one page of the polls to groups. The cursor is the id of the previous page's last poll."""
    group_ids = [group.id for group in _select_groups(reader, params)]
    before_id = None if params.cursor is None else _parse_id(params.cursor)
    if before_id == 0:
        raise InvalidParameter("cursor", INVALID_CURSOR_MESSAGE)
    if not reader.has_member_scope:
        return ListPage([])
    # One poll more than the limit shows whether a page follows.
    polls = reader.tx.quick_polls.list_page(group_ids, params.since, before_id, params.limit + 1)
    items = [converters.convert_poll(reader, poll) for poll in polls[: params.limit]]
    return ListPage(items, str(items[-1].id) if len(polls) > len(items) else None)


def _get_poll(reader: ApiReader, key: str) -> schemas.Poll | None:
    """A poll without a group is only for the people in its conversation, so no token reads it."""
    poll = reader.tx.quick_polls.get(_parse_id(key)) if reader.has_member_scope else None
    if poll is None or poll.group_id is None or poll.withdrawn_at:
        return None
    return converters.convert_poll(reader, poll)


RESOURCES: tuple[Resource[Any, Any], ...] = (
    Resource(
        "groups",
        "Groups, with their mandates.",
        schemas.Group, schemas.Groups, Paging, _list_groups, _get_group,
    ),
    Resource(
        "meetings",
        "Global meetings, latest first.",
        schemas.Meeting, schemas.Meetings, Paging, _list_meetings, _get_meeting,
    ),
    Resource(
        "decisions",
        "Decisions made by a vote or during a meeting, newest first.",
        schemas.Decision, schemas.Decisions, Narrowing, _list_decisions, _get_decision,
    ),
    Resource(
        "results",
        "Votes with their results, newest first.",
        schemas.Result, schemas.Results, Narrowing, _make_lister(PieceKind.VOTE, _get_result), _get_result,
    ),
    Resource(
        "updates",
        "Groups' updates and reports, newest first. Members only.",
        schemas.Update, schemas.Updates, Narrowing, _make_lister(PieceKind.UPDATE, _get_update), _get_update,
    ),
    Resource(
        "reports",
        "Groups' reports, starting with those for the latest meeting. Members only.",
        schemas.Update, schemas.Updates, Paging, _list_reports, _get_report,
    ),
    Resource(
        "outputs",
        "Groups' outputs, newest first. A public token gets only those shown on a public board.",
        schemas.Output, schemas.Outputs, Paging, _list_outputs, _get_output,
    ),
    Resource(
        "calls",
        "Groups' calls, latest first. Members only.",
        schemas.Call, schemas.Calls, Narrowing, _make_lister(PieceKind.CALL, _get_call), _get_call,
    ),
    Resource(
        "polls",
        "Polls to groups and to all members, with their counts, newest first. Members only.",
        schemas.Poll, schemas.Polls, Narrowing, _list_polls, _get_poll,
    ),
)  # fmt: skip
