"""Shows a member everything that is stored about them, on a page and as an HTML or JSON file.

`collect_own_data` returns the member's database rows by kind of data. Each kind becomes one section, which
says why the data is stored and for how long.
"""

import json
from collections.abc import Callable, Mapping, Sequence
from datetime import datetime
from functools import partial
from typing import Any

from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from adapters.web.downloads import build_download_response
from adapters.web.site import NoSuchPage, Site
from adapters.web.visits import RELATIVE_BASE_URL, Content, Visit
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
    async def download(request: HttpRequest, visit: Visit) -> Response:
        match request.path_params["ending"]:
            case "html":
                page = await site.read_and_render(
                    visit, "own_data_file.html", lambda tx: _build_page(tx, visit, is_file=True)
                )
                page.headers["content-disposition"] = 'attachment; filename="my-data.html"'
                return page
            case "json":
                content = await site.read(visit.viewer, lambda tx: _build_json(tx, visit))
                return build_download_response(content.encode(), "application/json", "my-data.json")
            case _:
                raise NoSuchPage

    return [
        site.route("/my-data", "own_data.html", _build_page),
        Route("/my-data.{ending}", site.require_sign_in(download)),
    ]


def _build_page(tx: Transaction, visit: Visit, *, is_file: bool = False) -> Content:
    """Builds the page. With `is_file`, it shows each row's raw values, and its links are absolute."""
    member = expect(visit.member)
    l10n = visit.l10n
    rows_by_kind = collect_own_data(tx, member)
    votes = _read_votes(tx, [row for rows in rows_by_kind.values() for row in rows])
    describe = _describe_row if is_file else partial(describe_entry, votes=votes, l10n=l10n)
    return {
        "sections": [
            {
                "title": cards.format_kind_title(kind, l10n),
                "why": cards.describe_purpose(kind, l10n),
                "until": plain(cards.describe_retention(tx, kind, l10n)),
                "table": _render_table(tx, rows, describe, visit),
            }
            for kind, rows in rows_by_kind.items()
        ],
        "files": render_file_links(
            list_stored_files(tx, member.id), l10n, visit.url if is_file else RELATIVE_BASE_URL
        ),
        # Who has downloaded a record that contains the member's votes.
        "exports": (cards.render_exports(tx, member, l10n),),
        "forget": erasure_buttons(tx, member, l10n),
    }


def _read_votes(tx: Transaction, rows: Sequence[StoredRow]) -> dict[int, Vote]:
    """Returns the votes in which these rows record a choice, by id."""
    vote_ids = {row.values.get("vote_id") for row in rows if row.values.get("choice")}
    return {vote_id: vote for vote_id in vote_ids if vote_id and (vote := tx.votes.get(vote_id))}


def _render_table(
    tx: Transaction, rows: Sequence[StoredRow], describe: Callable[[StoredRow], str], visit: Visit
) -> Table:
    """Renders one line per row: first the rows without a time, and then the others, newest first."""
    l10n = visit.l10n
    lines = []
    dated_rows = ((_find_time(row), row) for row in rows)
    for at, row in sorted(dated_rows, key=_rank_by_time, reverse=True):
        when: Spans = (Moment(at),) if at else ("–",)
        lines.append((when, _describe_context(tx, row, visit), (describe(row),)))
    header = (l10n.words("When"), l10n.words("Where"), l10n.words("Content"))
    return Table(header, tuple(lines), l10n.language)


def _rank_by_time(dated_row: tuple[datetime | None, StoredRow]) -> tuple[bool, datetime | None]:
    at, _ = dated_row
    return at is None, at


def _find_time(row: StoredRow) -> datetime | None:
    return next((value for value in row.values.values() if isinstance(value, datetime)), None)


def _describe_context(tx: Transaction, row: StoredRow, visit: Visit) -> Spans:
    """Names the vote, group, organisation or meeting to which a row belongs."""
    values = row.values
    l10n = visit.l10n
    names = []
    if "vote_id" in values:
        names.append(l10n.words("vote {number}", number=values["vote_id"]))
    if "group_id" in values:
        names.append(tx.groups.get(values["group_id"]).name_in(l10n.language))
    if organisation := name_organisation(tx, values.get("organisation_id")):
        names.append(organisation)
    meeting = tx.meetings.get(values["meeting_id"]) if "meeting_id" in values else None
    if meeting:
        names.append(l10n.title(meeting))
    return (", ".join(names) or "–",)


def _describe_row(row: StoredRow) -> str:
    """Returns a row's table and its values with their column names, except ids and times."""
    values = {
        name: value
        for name, value in row.values.items()
        if not name.endswith("id") and not isinstance(value, datetime)
    }
    table_name = row.table.replace("_", " ")
    columns = (f"{name}: {_format_value(value)}" for name, value in values.items())
    return " · ".join((table_name, *columns))


def _format_value(value: Any) -> str:  # noqa: ANN401 - the value of any column
    return json.dumps(value, ensure_ascii=False) if isinstance(value, dict | list) else str(value)


def _build_json(tx: Transaction, visit: Visit) -> str:
    """Returns the member's data as JSON. Each kind of data has its purpose, and says when it is erased."""
    member = expect(visit.member)
    l10n = visit.l10n
    sections = [
        {
            "kind": kind.value,
            "what": cards.format_kind_title(kind, l10n),
            "why": cards.describe_purpose(kind, l10n),
            "until": plain(cards.describe_retention(tx, kind, l10n)),
            "entries": [{"table": row.table, **_serialise_times(row.values)} for row in rows],
        }
        for kind, rows in collect_own_data(tx, member).items()
    ]
    files = [
        {"id": file.id, "name": file.name, "url": visit.url + file.path}
        for file in list_stored_files(tx, member.id)
    ]
    data = {"at": tx.now.isoformat(), "kept": sections, "files": files}
    return json.dumps(data, ensure_ascii=False, indent=1)


def _serialise_times(values: Mapping[str, Any]) -> dict[str, Any]:
    return {
        name: value.isoformat() if isinstance(value, datetime) else value for name, value in values.items()
    }
