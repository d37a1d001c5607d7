"""Everything stored about a member, on a page and as files to download."""

from __future__ import annotations

import json
from collections.abc import Callable, Mapping, Sequence
from datetime import datetime
from functools import partial
from typing import Any

from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from adapters.web.downloads import attach_file
from adapters.web.site import NoSuchPage, Site
from adapters.web.visits import HERE, Content, Visit
from bot.domain.expecting import expect
from bot.domain.votes.votes import Vote
from bot.facts.own_data import collect_own_data, list_stored_files
from bot.facts.people import name_organisation
from bot.files.cards import render_file_links
from bot.people.cards import own_data as cards
from bot.people.cards.own_entries import describe_entry
from bot.people.leaving import erasure_buttons
from bot.ports import Transaction
from bot.ports.people import StoredRow
from bot.views import Moment, Spans, Table, plain


def routes(site: Site) -> list[Route]:
    async def file(request: HttpRequest, visit: Visit) -> Response:
        match request.path_params["ending"]:
            case "html":
                page = await site.show(
                    visit, "own_data_file.html", lambda tx: _build_page(tx, visit, is_file=True)
                )
                page.headers["content-disposition"] = 'attachment; filename="my-data.html"'
                return page
            case "json":
                content = await site.store.read(lambda tx: _write_data(tx, visit))
                return attach_file(content.encode(), "application/json", "my-data.json")
            case _:
                raise NoSuchPage

    return [
        site.route("/my-data", "own_data.html", _build_page),
        Route("/my-data.{ending}", site.for_members(file)),
    ]


def _build_page(tx: Transaction, visit: Visit, *, is_file: bool = False) -> Content:
    member = expect(visit.member)
    l10n = visit.l10n
    stored = collect_own_data(tx, member)
    votes = _read_votes(tx, [row for rows in stored.values() for row in rows])
    describe = _describe_row if is_file else partial(describe_entry, votes=votes, l10n=l10n)
    return {
        "sections": [
            {
                "title": cards.format_kind_title(kept, l10n),
                "why": cards.describe_purpose(kept, l10n),
                "until": plain(cards.describe_retention(tx, kept, l10n)),
                "table": _render_table(tx, rows, describe, visit),
            }
            for kept, rows in stored.items()
        ],
        "files": render_file_links(list_stored_files(tx, member.id), l10n, visit.url if is_file else HERE),
        "exports": (cards.render_exports(tx, member, l10n),),
        "forget": erasure_buttons(tx, member, l10n),
    }


def _read_votes(tx: Transaction, rows: Sequence[StoredRow]) -> dict[int, Vote]:
    numbers = {row.values.get("vote_id") for row in rows if row.values.get("choice")}
    return {number: vote for number in numbers if number and (vote := tx.votes.get(number))}


def _render_table(
    tx: Transaction, rows: Sequence[StoredRow], describe: Callable[[StoredRow], str], visit: Visit
) -> Table:
    l10n = visit.l10n
    dated_rows = sorted(
        ((_find_time(row), row) for row in rows), key=lambda pair: (pair[0] is None, pair[0]), reverse=True
    )
    lines = tuple(
        ((Moment(at),) if at else ("–",), _name_place(tx, row, visit), (describe(row),))
        for at, row in dated_rows
    )
    return Table((l10n.words("When"), l10n.words("Where"), l10n.words("Content")), lines, l10n.language)


def _find_time(row: StoredRow) -> datetime | None:
    return next((value for value in row.values.values() if isinstance(value, datetime)), None)


def _name_place(tx: Transaction, row: StoredRow, visit: Visit) -> Spans:
    """The group, organisation, meeting or vote to which an entry belongs."""
    values = row.values
    l10n = visit.l10n
    places = []
    if "vote_id" in values:
        places.append(l10n.words("vote {number}", number=values["vote_id"]))
    if "group_id" in values:
        places.append(tx.groups.get(values["group_id"]).name_in(l10n.language))
    if organisation := name_organisation(tx, values.get("organisation_id")):
        places.append(organisation)
    if meeting := tx.meetings.get(values["meeting_id"]) if "meeting_id" in values else None:
        places.append(l10n.title(meeting))
    return (", ".join(places) or "–",)


def _describe_row(row: StoredRow) -> str:
    """All other values, with the names of their columns."""
    values = {
        name: value
        for name, value in row.values.items()
        if not name.endswith("id") and not isinstance(value, datetime)
    }
    return " · ".join(
        (row.table.replace("_", " "), *(f"{name}: {_write_value(value)}" for name, value in values.items()))
    )


def _write_value(value: Any) -> str:  # noqa: ANN401 - the value of any column
    return json.dumps(value, ensure_ascii=False) if isinstance(value, dict | list) else str(value)


def _write_data(tx: Transaction, visit: Visit) -> str:
    """The same data as JSON. Each kind has its purpose and the date of its erasure."""
    member = expect(visit.member)
    l10n = visit.l10n
    sections = [
        {
            "kind": kind.value,
            "what": cards.format_kind_title(kind, l10n),
            "why": cards.describe_purpose(kind, l10n),
            "until": plain(cards.describe_retention(tx, kind, l10n)),
            "entries": [{"table": row.table, **_write_times(row.values)} for row in rows],
        }
        for kind, rows in collect_own_data(tx, member).items()
    ]
    files = [
        {"id": file.id, "name": file.name, "url": visit.url + file.path}
        for file in list_stored_files(tx, member.id)
    ]
    data = {"at": tx.now.isoformat(), "kept": sections, "files": files}
    return json.dumps(data, ensure_ascii=False, indent=1)


def _write_times(values: Mapping[str, Any]) -> dict[str, Any]:
    return {
        name: value.isoformat() if isinstance(value, datetime) else value for name, value in values.items()
    }
