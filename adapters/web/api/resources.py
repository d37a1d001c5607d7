"""The resources of the interface. Routes, checks of parameters and the description come from this list."""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Annotated, Any, Generic, TypeVar

from pydantic import AwareDatetime, BaseModel, ConfigDict, Field

from adapters.web.api import content, shapes
from adapters.web.api.content import Reader
from bot.domain.community import GroupKind
from bot.domain.meetings.archive import DECIDED, NO_GROUP, Piece, PieceKind, Wanted
from bot.facts.reports import list_reports
from bot.ports.record import Place

T = TypeVar("T")
S = TypeVar("S", bound=shapes.Shape)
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

    limit: Annotated[int, Field(ge=1, le=100, description="The largest number of items.")] = 50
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
    part: type[shapes.Page[S]]
    params: type[P]
    listed: Callable[[Reader, P], Found[S]]
    one: Callable[[Reader, str], S | None]


def _number(key: str) -> int:
    """The number in an id; 0, which is never used, if the id is not a number."""
    return int(key) if re.fullmatch(r"[1-9][0-9]{0,9}", key) and int(key) <= LARGEST else 0


def _slice_list(
    reader: Reader, every: Sequence[Any], params: Paging, describe: Callable[[Reader, Any], S]
) -> Found[S]:
    """The part of a short list after the item in the cursor."""
    places = {str(one.id): place for place, one in enumerate(every, 1)}
    if params.cursor is not None and params.cursor not in places:
        raise Wrong("cursor", NO_CURSOR)
    begin = places[params.cursor] if params.cursor is not None else 0
    shown = every[begin : begin + params.limit]
    cursor = str(shown[-1].id) if begin + len(shown) < len(every) else None
    return Found([describe(reader, one) for one in shown], cursor)


def _groups(reader: Reader, params: Paging) -> Found[shapes.Group]:
    return _slice_list(reader, reader.tx.groups.all(), params, content.describe_group)


def _group(reader: Reader, key: str) -> shapes.Group | None:
    found = next((one for one in reader.tx.groups.all() if one.slug == key), None)
    return content.describe_group(reader, found) if found else None


def _meetings(reader: Reader, params: Paging) -> Found[shapes.Meeting]:
    return _slice_list(reader, reader.tx.meetings.all()[::-1], params, content.describe_meeting)


def _meeting(reader: Reader, key: str) -> shapes.Meeting | None:
    found = reader.tx.meetings.get(_number(key))
    return content.describe_meeting(reader, found) if found else None


def _pieces(reader: Reader, params: Narrowing, *kinds: PieceKind) -> Found[Piece]:
    """Pieces of the archive, newest first. Without a member's token, only those of the global meeting."""
    every = {one.slug: one for one in reader.tx.groups.all()}
    if params.group is not None and params.group not in every:
        raise Wrong("group", "there is no group with this id")
    groups = [every[params.group]] if params.group is not None else list(every.values())
    if not reader.is_member:
        groups = [one for one in groups if one.kind is GroupKind.PLENARY]
        kinds = tuple(kind for kind in kinds if kind is PieceKind.VOTE)
    if not (groups and kinds):
        return Found([])
    room = (NO_GROUP,) if any(one.kind is GroupKind.PLENARY for one in groups) else ()
    wanted = Wanted(kinds=kinds, groups=(*(one.id for one in groups), *room), since=params.since)
    found = reader.tx.archive.list_after(_place(params.cursor), wanted, params.limit + 1)
    shown = found[: params.limit]
    more = "-".join(map(str, shown[-1][0])) if len(found) > len(shown) else None
    return Found([piece for _, piece in shown], more)


def _place(cursor: str | None) -> Place | None:
    if cursor is None:
        return None
    found = re.fullmatch(r"([0-9]{1,18})-([0-9]{1,18})", cursor)
    if found is None:
        raise Wrong("cursor", NO_CURSOR)
    return int(found[1]), int(found[2])


def _read(
    reader: Reader, params: Narrowing, read: Callable[[Reader, Piece], S | None], *kinds: PieceKind
) -> Found[S]:
    """Reads the visible pieces. If too many are hidden, it returns fewer, so that no request takes long."""
    found: list[S] = []
    rest = params
    for _ in range(MOST_ROUNDS):
        pieces = _pieces(reader, rest, *kinds)
        found += [one for piece in pieces.items if (one := read(reader, piece))]
        rest = rest.model_copy(update={"cursor": pieces.cursor, "limit": params.limit - len(found)})
        if not (rest.limit and rest.cursor):
            break
    return Found(found, rest.cursor)


def _decisions(reader: Reader, params: Narrowing) -> Found[shapes.Decision]:
    return _read(reader, params, _find_decision, *DECIDED)


def _find_decision(reader: Reader, piece: Piece) -> shapes.Decision | None:
    if piece.kind is PieceKind.DECISION:
        entry = reader.tx.decisions.get_by_id(piece.number)
        return content.describe_decision(reader, entry) if entry else None
    vote = reader.tx.votes.get(piece.number)
    return content.describe_vote(reader, vote) if vote else None


def _decision(reader: Reader, key: str) -> shapes.Decision | None:
    kinds = {"vote": PieceKind.VOTE, "room": PieceKind.DECISION}
    kind, _, number = key.partition("-")
    return _find_decision(reader, Piece(kinds[kind], _number(number))) if kind in kinds else None


def _results(reader: Reader, params: Narrowing) -> Found[shapes.Result]:
    return _read(reader, params, lambda _, piece: _result(reader, str(piece.number)), PieceKind.VOTE)


def _result(reader: Reader, key: str) -> shapes.Result | None:
    vote = reader.tx.votes.get(_number(key))
    return content.describe_result(reader, vote) if vote else None


def _calls(reader: Reader, params: Narrowing) -> Found[shapes.Call]:
    return _read(reader, params, lambda _, piece: _call(reader, str(piece.number)), PieceKind.CALL)


def _call(reader: Reader, key: str) -> shapes.Call | None:
    call = reader.tx.calls.get(_number(key))
    return content.describe_call(reader, call) if call and reader.is_member else None


def _updates(reader: Reader, params: Narrowing) -> Found[shapes.Update]:
    return _read(reader, params, lambda _, piece: _update(reader, str(piece.number)), PieceKind.UPDATE)


def _update(reader: Reader, key: str) -> shapes.Update | None:
    update = reader.tx.updates.get(_number(key)) if reader.is_member else None
    return content.describe_update(reader, update) if update and update.withdrawn_at is None else None


def _reports(reader: Reader, params: Paging) -> Found[shapes.Update]:
    meetings = reader.tx.meetings.all()[::-1] if reader.is_member else ()
    reports = [
        report for meeting in meetings for report in list_reports(reader.tx, meeting) if report.is_report
    ]
    return _slice_list(reader, reports, params, content.describe_update)


def _report(reader: Reader, key: str) -> shapes.Update | None:
    update = _update(reader, key)
    return update if update and update.kind == "report" else None


RESOURCES: tuple[Resource[Any, Any], ...] = (
    Resource("groups", "Groups, with their mandates.", shapes.Group, shapes.Groups, Paging, _groups, _group),
    Resource(
        "meetings",
        "Global meetings, the latest first.",
        shapes.Meeting, shapes.Meetings, Paging, _meetings, _meeting,
    ),
    Resource(
        "decisions",
        "What was decided by a vote or in the room of a meeting, the newest first.",
        shapes.Decision, shapes.Decisions, Narrowing, _decisions, _decision,
    ),
    Resource(
        "results",
        "Votes with their figures, the newest first.",
        shapes.Result, shapes.Results, Narrowing, _results, _result,
    ),
    Resource(
        "updates",
        "Updates and reports of groups, the newest first. Only for members.",
        shapes.Update, shapes.Updates, Narrowing, _updates, _update,
    ),
    Resource(
        "reports",
        "Reports of groups, those for the latest meeting first. Only for members.",
        shapes.Update, shapes.Updates, Paging, _reports, _report,
    ),
    Resource(
        "calls",
        "Calls of groups, the latest first. Only for members.",
        shapes.Call, shapes.Calls, Narrowing, _calls, _call,
    ),
)  # fmt: skip
