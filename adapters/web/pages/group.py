"""The tab “Updates” of a working group: the box to post one, votes, polls, updates, and what is coming up."""

from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from adapters.text.times import format_local_short_day
from adapters.web.pages import group_about
from adapters.web.pages.new_vote import FORMAL_VOTE_FORM, POLL_FORM, list_groups_by_form
from adapters.web.pages.report import describe_report_status, find_working_group
from adapters.web.parts.group_heading import build_group_heading
from adapters.web.parts.polls import MAX_LINKED_POLLS, describe_open_polls, describe_poll, list_visible_polls
from adapters.web.parts.posts import MAX_POSTS_PER_PAGE, list_posts, read_before_id
from adapters.web.parts.vote_panel import build_vote_panel
from adapters.web.site import Site
from adapters.web.visits import Content, Visit
from bot.domain.expecting import expect
from bot.domain.groups.groups import Group, can_have_outputs
from bot.domain.instants import to_local
from bot.facts.privacy import is_hidden
from bot.facts.usage import uses_outputs
from bot.facts.votes import list_open_votes
from bot.groups.cards import news_schedules
from bot.groups.cards.call_papers import list_paper_buttons
from bot.groups.cards.news_requests import request_updates_button
from bot.ports import Transaction

MAX_CLOSED_POLLS = 2


def routes(site: Site) -> list[Route]:
    async def show(request: HttpRequest, visit: Visit) -> Response:
        """Shows the tab “About” instead to readers who are not confirmed members.

        The reason is that they see no updates.
        """
        slug = request.path_params["slug"]
        if not visit.is_confirmed:
            return await site.read_and_render(
                visit, "group_about.html", lambda tx: group_about.build_page(tx, slug, visit)
            )
        return await site.read_and_render(visit, "group.html", lambda tx: _build_page(tx, slug, visit))

    return [Route("/groups/{slug}", site.require_sign_in(show, visitors=True))]


def _build_page(tx: Transaction, slug: str, visit: Visit) -> Content | None:
    """Builds the tab. Returns None if there is no such working group."""
    group = find_working_group(tx, slug)
    if group is None:
        return None
    groups_by_form = {} if is_hidden(tx, group) else list_groups_by_form(tx, visit)
    allowed_forms = {form_name for form_name, group_ids in groups_by_form.items() if group.id in group_ids}
    # One update more than fits on the page shows whether there are older ones.
    latest_updates = tx.updates.list_latest(
        group.id,
        MAX_POSTS_PER_PAGE + 1,
        read_before_id(visit),
        skip_empty=True,
        skip_withdrawn=True,
        with_announcements=True,
    )
    call = tx.calls.get_next(group.id)
    return build_group_heading(tx, group, visit) | {
        **list_posts(tx, latest_updates, visit, shows_group=False),
        # The number of chat channels in which a new update will also appear.
        "channels": len(tx.conversations.list_followers(group.id)),
        "votes": [
            build_vote_panel(tx, vote, visit) for vote in list_open_votes(tx) if vote.group_id == group.id
        ],
        "polls": _list_polls(tx, group, visit),
        "call": call,
        "call_day": format_local_short_day(call.starts_at, visit.zone, visit.l10n.language) if call else "",
        "call_hour": f"{to_local(call.starts_at, visit.zone):%H:%M}" if call else "",
        "call_is_live": bool(call and call.is_live(tx.now)),
        "paper_buttons": list_paper_buttons(tx, call, expect(visit.member), visit.l10n) if call else [],
        "report": describe_report_status(tx, group, visit),
        "news_schedule": news_schedules.render_group_schedule(tx, group, expect(visit.member), visit.l10n),
        "ask": request_updates_button(group, visit.l10n),
        "has_outputs": can_have_outputs(group) and uses_outputs(tx),
        # Whether the reader may start a formal vote in this group, and whether they may start a poll.
        "starts": FORMAL_VOTE_FORM in allowed_forms,
        "asks": POLL_FORM in allowed_forms,
    }


def _list_polls(tx: Transaction, group: Group, visit: Visit) -> Content:
    """Returns the open and the latest closed polls of the group that the reader may see."""
    polls = list_visible_polls(tx, visit, MAX_LINKED_POLLS + 1, group_id=group.id)
    closed_polls = [poll for poll in polls if not poll.is_open(tx.now)][:MAX_CLOSED_POLLS]
    return describe_open_polls(tx, polls, visit) | {
        "closed": [describe_poll(tx, poll, visit) for poll in closed_polls]
    }
