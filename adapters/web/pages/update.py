"""The page of one update or report: all of its text, and its replies."""

from __future__ import annotations

from itertools import pairwise

from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from adapters.web.parts.posts import ROOM, describe_post, describe_reply, read_before, weigh_html
from adapters.web.site import Site
from adapters.web.visits import HERE, Content, Visit
from bot.domain.groups.updates import Update
from bot.domain.keys import Key
from bot.domain.policy import Actor
from bot.domain.spelling import read_number
from bot.files.attaching import count_files
from bot.groups.cards import updates as cards
from bot.ports import Transaction
from bot.views import Element, Prose

WHOLE_ROOM = 36_000
"""Bytes of HTML for the text and the replies together."""


def routes(site: Site) -> list[Route]:
    async def show(request: HttpRequest) -> Response:
        visit = await site.visit(request)
        if not visit.sees:
            return site.refuse(request, visit)
        number = request.path_params["number"]
        return await site.show(visit, "update.html", lambda tx: _build_page(tx, number, visit))

    return [Route("/updates/{number:int}", show)]


def _build_page(tx: Transaction, number: int, visit: Visit) -> Content | None:
    update = tx.updates.get(number)
    if update is None:
        return None
    group = tx.groups.get(update.group_id)
    actor = visit.find_asker(tx)
    everything = cards.render_full_content(tx, update, visit.l10n, HERE)
    start = read_number(visit.query.get("from", ""))
    content = _take_fitting(everything[start:])
    end = start + len(content)
    post = describe_post(tx, update, visit, actor, names_group=False)
    return {
        **post,
        **_list_replies(tx, update, visit, actor, WHOLE_ROOM - weigh_html(content)),
        "title": cards.name_update(tx, update, visit.l10n),
        "slug": "" if group.id == tx.groups.plenary.id else group.slug,
        "group": group.title_in(visit.l10n.language),
        "content": content,
        "removes_files": (visit.runs or post["is_own"]) and count_files(tx, Key.UPDATE.of(update.id)) > 0,
        "rest": end if everything[end:] else 0,
    }


def _take_fitting(content: list[Element]) -> list[Element]:
    """The first whole texts, because a report can have more updates than fit one page."""
    ends = [at for at, part in enumerate(content, 1) if isinstance(part, Prose)]
    for end, following in pairwise(ends):
        if weigh_html(content[:following]) > ROOM:
            return content[:end]
    return content


def _list_replies(tx: Transaction, update: Update, visit: Visit, actor: Actor, room: int) -> Content:
    """The latest replies that fit the page, oldest first, and the number with which the others are found."""
    before = read_before(visit)
    listed = tx.remarks.of_update(update.id) if update.withdrawn_at is None else ()
    replies: list[Content] = []
    for reply in reversed([reply for reply in listed if before is None or reply.id < before]):
        described = describe_reply(tx, update, reply, visit, actor, is_listed=False)
        room -= described["weight"]
        if replies and room < 0:
            return {"replies": replies, "earlier": reply.id + 1}
        replies.insert(0, described)
    return {"replies": replies, "earlier": 0}
