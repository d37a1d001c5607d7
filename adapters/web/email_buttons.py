"""Responds to the buttons in emails, which are links and therefore change nothing without asking first.

Such a link leads to `/chat?press=BUTTON`. If its command shows something that has a page, the browser is
redirected there. Otherwise it gets the command's reply.
"""

from dataclasses import replace

from starlette.responses import Response

from adapters.web import forms
from adapters.web.answers import Answer
from adapters.web.command_pages import PAGE_BY_COMMAND, find_page, find_report_page
from adapters.web.pages.answer import show_answer
from adapters.web.pages.report import find_working_group
from adapters.web.site import Site
from adapters.web.visits import Visit
from bot.domain.groups.groups import ACTIVE_STATES
from bot.requests import Request
from bot.sources import OpenedLink

LINK_PREFIX = "link/"
"""Begins the location of a form that was opened by a link, as in `link/["update", "training"]`.

Each form sends its location in the hidden field `at`, so that it can be rebuilt if it is refused. A form from
a link is not stored, so the link's button is dispatched again to rebuild it.
"""
_PAGE_BY_COMMAND_IN_EMAIL = {**PAGE_BY_COMMAND, "replies": "/updates/{}", "vote": "/votes/{}"}


async def open_link(site: Site, visit: Visit, press: str) -> Response:
    """Responds to a button in an email. If the button would change anything, the page asks first.

    `press` is the button's value, a JSON list of its command and arguments.
    """
    command_request = parse_link(press, visit)
    # `show GROUP` leads to the group's page, if it is an active working group.
    if command_request.command == "show" and len(command_request.args.tokens) == 1:
        (slug,) = command_request.args.tokens
        group = await site.store.read(lambda tx: find_working_group(tx, slug))
        if group and group.state in ACTIVE_STATES:
            return site.redirect(f"/groups/{group.slug}")
    reply = await site.dispatch(command_request)
    if report_page := find_report_page(command_request, reply):
        return site.redirect(report_page)
    if page := find_page(command_request, reply, visit, _PAGE_BY_COMMAND_IN_EMAIL):
        return site.redirect(page)
    return await show_answer(site, visit, Answer(reply), f"{LINK_PREFIX}{press}")


def parse_link(press: str, visit: Visit) -> Request:
    """Returns the request for a button's value, marked as a link so that it changes nothing."""
    command, args = forms.parse_button(press)
    return replace(visit.build_request(key="", command=command, args=args), source=OpenedLink())
