"""The tab “Documents” of a group. The plenary's is the community's list, and a page without tabs.

`?q=` filters by name, and `?from=` is the position of the first entry.
"""

from urllib.parse import urlencode

from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from adapters.web.parts.group_heading import build_group_heading
from adapters.web.site import Site
from adapters.web.visits import RELATIVE_BASE_URL, Content, Visit
from bot.domain.community import GroupKind
from bot.domain.expecting import expect
from bot.domain.files import MAX_FILE_NAME_LENGTH
from bot.domain.spelling import read_number
from bot.facts.groups import list_postable_groups
from bot.home.cards import documents as cards
from bot.home.documents import Document
from bot.ports import Transaction

ENTRIES_PER_PAGE = 30
"""The page must stay under 50 KB, even with a button for each."""


def routes(site: Site) -> list[Route]:
    async def show(request: HttpRequest, visit: Visit) -> Response:
        slug = request.path_params["slug"]
        return await site.read_and_render(
            visit, "group_documents.html", lambda tx: _build_page(tx, slug, visit)
        )

    return [Route("/groups/{slug}/documents", site.require_sign_in(show, confirmed=True))]


def _build_page(tx: Transaction, slug: str, visit: Visit) -> Content | None:
    group = next((group for group in tx.groups.all() if group.slug == slug), None)
    if group is None:
        return None
    l10n = visit.l10n
    text = visit.query.get("q", "").replace("\0", "").strip()[:MAX_FILE_NAME_LENGTH]
    entries = cards.filter_by_name(cards.list_entries(tx, visit.find_asker(tx), group, l10n), text)
    start = read_number(visit.query.get("from", ""))
    end = start + ENTRIES_PER_PAGE
    is_plenary = group.kind is GroupKind.PLENARY
    can_add = visit.can_administer if is_plenary else group in list_postable_groups(tx, expect(visit.member))
    return build_group_heading(tx, group, visit) | {
        "has_tabs": group.kind is GroupKind.WORKING,
        "title": cards.name_list(tx, group, l10n),
        "query": text,
        "count": len(entries),
        "rows": [_describe_entry(tx, entry, visit) for entry in entries[start:end]],
        "older": urlencode({"q": text, "from": end}) if end < len(entries) else "",
        "can_add": can_add and visit.stores_files,
        "is_plenary": is_plenary,
    }


def _describe_entry(tx: Transaction, entry: cards.Entry, visit: Visit) -> Content:
    row: Content = {"line": cards.render_entry(tx, entry, visit.l10n, RELATIVE_BASE_URL, visit.zone)}
    if isinstance(entry, Document):
        row |= {"document": entry, "author": tx.people.member(entry.file.member_id).name}
    elif isinstance(entry, cards.ListedOutput):
        row["output_id"] = entry.output.id
    return row
