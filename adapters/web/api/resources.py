"""The resources of the API. Routes, checks of parameters and the description come from this list."""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Annotated, Any, Generic, TypeVar

from pydantic import AwareDatetime, BaseModel, ConfigDict, Field

from adapters.web.api import converters, schemas
from adapters.web.api.converters import Reader
from bot.domain.community import GroupKind
from bot.domain.meetings.search import DECISION_KINDS, NO_GROUP, Piece, PieceKind, SearchCriteria
from bot.facts.reports import list_reports
from bot.ports.record import PageCursor

T = TypeVar("T")
S = TypeVar("S", bound=schemas.Shape)
P = TypeVar("P", bound="Paging")

LARGEST = 2**31 - 1
"""The largest number that the database can store."""
MOST_ROUNDS = 5
NO_CURSOR = "use the value from `next` unchanged"


class Wrong(Exception):
    def __init__(self, parameter: str, why: str) -> None:
        super().__init__(why)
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
class Found(Generic[T]):
    """A part of a list, and the cursor for the next part."""

    items: list[T]
    cursor: str | None = None


@dataclass(frozen=True, slots=True)
class Resource(Generic[S, P]):
    """A list, and its items by `id`."""

    name: str
    about: str
    shape: type[S]
    part: type[schemas.Page[S]]
    params: type[P]
    list_items: Callable[[Reader, P], Found[S]]
    get_item: Callable[[Reader, str], S | None]


def _read_number(key: str) -> int:
    """The number in an id; 0, which is never used, if the id is not a number."""
    return int(key) if re.fullmatch(r"[1-9][0-9]{0,9}", key) and int(key) <= LARGEST else 0


def _slice_list(
    reader: Reader, items: Sequence[Any], params: Paging, describe: Callable[[Reader, Any], S]
) -> Found[S]:
    """The part of a short list after the item in the cursor."""
    places = {str(item.id): place for place, item in enumerate(items, 1)}
    if params.cursor is not None and params.cursor not in places:
        raise Wrong("cursor", NO_CURSOR)
    begin = places[params.cursor] if params.cursor is not None else 0
    part = items[begin : begin + params.limit]
    cursor = str(part[-1].id) if begin + len(part) < len(items) else None
    return Found([describe(reader, item) for item in part], cursor)


def _list_groups(reader: Reader, params: Paging) -> Found[schemas.Group]:
    return _slice_list(reader, reader.tx.groups.all(), params, converters.describe_group)


def _get_group(reader: Reader, key: str) -> schemas.Group | None:
    group = reader.tx.groups.find_by_slug(key)
    return converters.describe_group(reader, group) if group else None


def _list_meetings(reader: Reader, params: Paging) -> Found[schemas.Meeting]:
    return _slice_list(reader, reader.tx.meetings.all()[::-1], params, converters.describe_meeting)


def _get_meeting(reader: Reader, key: str) -> schemas.Meeting | None:
    meeting = reader.tx.meetings.get(_read_number(key))
    return converters.describe_meeting(reader, meeting) if meeting else None


def _list_pieces(reader: Reader, params: Narrowing, *kinds: PieceKind) -> Found[Piece]:
    """Pieces of the archive, newest first. Without a member's token, only those of the global meeting."""
    by_slug = {group.slug: group for group in reader.tx.groups.all()}
    if params.group is not None and params.group not in by_slug:
        raise Wrong("group", "there is no group with this id")
    groups = [by_slug[params.group]] if params.group is not None else list(by_slug.values())
    if not reader.is_member:
        groups = [group for group in groups if group.kind is GroupKind.PLENARY]
        kinds = tuple(kind for kind in kinds if kind is PieceKind.VOTE)
    if not (groups and kinds):
        return Found([])
    room = (NO_GROUP,) if any(group.kind is GroupKind.PLENARY for group in groups) else ()
    wanted = SearchCriteria(kinds=kinds, groups=(*(group.id for group in groups), *room), since=params.since)
    pieces = reader.tx.archive.list_after(_read_cursor(params.cursor), wanted, params.limit + 1)
    part = pieces[: params.limit]
    more = "-".join(map(str, part[-1][0])) if len(pieces) > len(part) else None
    return Found([piece for _, piece in part], more)


def _read_cursor(cursor: str | None) -> PageCursor | None:
    if cursor is None:
        return None
    place = re.fullmatch(r"([0-9]{1,18})-([0-9]{1,18})", cursor)
    if place is None:
        raise Wrong("cursor", NO_CURSOR)
    return int(place[1]), int(place[2])


def _list_visible(
    reader: Reader, params: Narrowing, read: Callable[[Reader, Piece], S | None], *kinds: PieceKind
) -> Found[S]:
    """Reads the visible pieces. If too many are hidden, it returns fewer, so that no request takes long."""
    items: list[S] = []
    rest = params
    for _ in range(MOST_ROUNDS):
        pieces = _list_pieces(reader, rest, *kinds)
        items += [item for piece in pieces.items if (item := read(reader, piece))]
        rest = rest.model_copy(update={"cursor": pieces.cursor, "limit": params.limit - len(items)})
        if not (rest.limit and rest.cursor):
            break
    return Found(items, rest.cursor)


def _list_decisions(reader: Reader, params: Narrowing) -> Found[schemas.Decision]:
    return _list_visible(reader, params, _find_decision, *DECISION_KINDS)


def _find_decision(reader: Reader, piece: Piece) -> schemas.Decision | None:
    if piece.kind is PieceKind.DECISION:
        entry = reader.tx.decisions.get_by_id(piece.number)
        return converters.describe_decision(reader, entry) if entry else None
    vote = reader.tx.votes.get(piece.number)
    return converters.describe_vote(reader, vote) if vote else None


def _get_decision(reader: Reader, key: str) -> schemas.Decision | None:
    kinds = {"vote": PieceKind.VOTE, "room": PieceKind.DECISION}
    kind, _, number = key.partition("-")
    return _find_decision(reader, Piece(kinds[kind], _read_number(number))) if kind in kinds else None


def _list_kind(
    kind: PieceKind, get: Callable[[Reader, str], S | None]
) -> Callable[[Reader, Narrowing], Found[S]]:
    return lambda reader, params: _list_visible(reader, params, lambda _, p: get(reader, str(p.number)), kind)


def _get_result(reader: Reader, key: str) -> schemas.Result | None:
    vote = reader.tx.votes.get(_read_number(key))
    return converters.describe_result(reader, vote) if vote else None


def _get_call(reader: Reader, key: str) -> schemas.Call | None:
    call = reader.tx.calls.get(_read_number(key))
    return converters.describe_call(reader, call) if call and reader.is_member else None


def _get_update(reader: Reader, key: str) -> schemas.Update | None:
    update = reader.tx.updates.get(_read_number(key)) if reader.is_member else None
    return converters.describe_update(reader, update) if update and update.withdrawn_at is None else None


def _list_reports(reader: Reader, params: Paging) -> Found[schemas.Update]:
    meetings = reader.tx.meetings.all()[::-1] if reader.is_member else ()
    reports = [
        report for meeting in meetings for report in list_reports(reader.tx, meeting) if report.is_report
    ]
    return _slice_list(reader, reports, params, converters.describe_update)


def _get_report(reader: Reader, key: str) -> schemas.Update | None:
    update = _get_update(reader, key)
    return update if update and update.kind == "report" else None


def _list_outputs(reader: Reader, params: Paging) -> Found[schemas.Output]:
    newest_first = sorted(reader.tx.outputs.list_latest(), key=lambda output: -output.id)
    visible = [shown for output in newest_first if (shown := converters.select_versions(reader, output))]
    return _slice_list(reader, visible, params, converters.describe_output)


def _get_output(reader: Reader, key: str) -> schemas.Output | None:
    output = reader.tx.outputs.get(_read_number(key))
    shown = converters.select_versions(reader, output) if output else None
    return converters.describe_output(reader, shown) if shown else None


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
        schemas.Result, schemas.Results, Narrowing, _list_kind(PieceKind.VOTE, _get_result), _get_result,
    ),
    Resource(
        "updates",
        "Groups' updates and reports, newest first. Members only.",
        schemas.Update, schemas.Updates, Narrowing, _list_kind(PieceKind.UPDATE, _get_update), _get_update,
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
        schemas.Call, schemas.Calls, Narrowing, _list_kind(PieceKind.CALL, _get_call), _get_call,
    ),
)  # fmt: skip
