"""The page of a poll that asks a group or all members, and the list of all such polls."""

from urllib.parse import urlencode

from starlette.routing import Route

from adapters.web.parts.polls import describe_poll, find_visible_poll, list_visible_polls
from adapters.web.site import Site
from adapters.web.visits import Content, Visit
from bot.domain.expecting import expect
from bot.domain.spelling import read_number
from bot.ports import Transaction
from bot.views import Card
from bot.votes.cards.quick_polls import render_poll

POLLS_PER_PAGE = 30


def routes(site: Site) -> list[Route]:
    return [
        site.route("/polls", "poll_list.html", _build_list, confirmed=True),
        site.route("/polls/{number:int}", "poll.html", _render_poll, confirmed=True),
    ]


def _render_poll(tx: Transaction, visit: Visit, number: int) -> Card | None:
    poll = find_visible_poll(tx, visit, number)
    return render_poll(tx, poll, visit.l10n, expect(visit.member).id) if poll else None


def _build_list(tx: Transaction, visit: Visit) -> Content | None:
    """Builds one page of the list. `?group=` limits it to one group. Returns None for an unknown group."""
    slug = visit.query.get("group", "")
    group = next((group for group in tx.groups.all() if group.slug == slug), None)
    if slug and group is None:
        return None
    page_number = read_number(visit.query.get("page", "")) or 1
    # One poll more than fits on the page shows whether there are older ones.
    polls = list_visible_polls(
        tx,
        visit,
        POLLS_PER_PAGE + 1,
        offset=(page_number - 1) * POLLS_PER_PAGE,
        group_id=group.id if group else None,
    )
    shown, older = polls[:POLLS_PER_PAGE], polls[POLLS_PER_PAGE:]
    group_query = {"group": slug} if group else {}
    return {
        "group": group.name_in(visit.l10n.language) if group else "",
        "open": [describe_poll(tx, poll, visit) for poll in shown if poll.is_open(tx.now)],
        "closed": [describe_poll(tx, poll, visit) for poll in shown if not poll.is_open(tx.now)],
        "older": urlencode({**group_query, "page": page_number + 1}) if older else "",
    }
