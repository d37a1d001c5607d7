"""Responds to the buttons in emails, which are links and therefore change nothing without asking first.

Some commands lead to a page instead of a card, such as `meeting 3`. `find_page` and `find_report_page` return
that page, and `submissions.py` uses them for the buttons on the web too.

`at` is the hidden field that says where a form was, so that it can be rebuilt if it is refused.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from starlette.responses import Response

from adapters.web import forms
from adapters.web.answers import Answer
from adapters.web.pages.answer import show_answer
from adapters.web.pages.report import find_working_group
from adapters.web.site import Site
from adapters.web.visits import Visit
from bot.domain.groups.groups import ACTIVE_STATES
from bot.domain.spelling import read_number
from bot.requests import Reply, Request
from bot.views import Form

LINK_PREFIX = "link/"
"""Begins the `at` of a form that was opened by a link.

Such a form is not stored. The rest of `at` is the link's button, which is dispatched again to rebuild it.
"""
PAGE_BY_COMMAND = {
    "agenda": "/meetings/{}#agenda",
    "briefing": "/meetings/{}/briefing",
    "meeting": "/meetings/{}",
    "read-update": "/updates/{}",
}
"""Commands whose buttons lead to a page instead of a card, both on the web and in emails."""
_PAGE_BY_COMMAND_IN_EMAIL = {**PAGE_BY_COMMAND, "replies": "/updates/{}", "vote": "/votes/{}"}


async def open_link(site: Site, visit: Visit, press: str) -> Response:
    """Responds to a button in an email. If the button would change anything, the page asks first.

    `press` is the button's value, a JSON list of its command and arguments.
    """
    command_request = parse_link(press, visit)
    if command_request.command == "show" and len(command_request.args.tokens) == 1:
        group = await site.store.read(lambda tx: find_working_group(tx, command_request.args.tokens[0]))
        if group and group.state in ACTIVE_STATES:
            return site.redirect(f"/groups/{group.slug}")
    reply = await site.dispatch(command_request)
    if page := find_report_page(command_request, reply) or find_page(
        command_request, reply, visit, _PAGE_BY_COMMAND_IN_EMAIL
    ):
        return site.redirect(page)
    return await show_answer(site, visit, Answer(reply), f"{LINK_PREFIX}{press}")


def parse_link(press: str, visit: Visit) -> Request:
    """Returns the request for a button's value, marked as a link so that it changes nothing."""
    return replace(visit.build_request("", *forms.parse_button(press)), is_link=True)


def find_page(command_request: Request, reply: Reply, visit: Visit, pages: Mapping[str, str]) -> str:
    """Returns the path of the page that replaces the reply, or "" if there is none.

    That needs a command in `pages` whose only argument is a number, such as `meeting 3`.
    """
    has_page = command_request.command in pages and visit.is_confirmed and not reply.refused
    number = read_number(" ".join(command_request.args.tokens))
    return pages[command_request.command].format(number) if has_page and number else ""


def find_report_page(command_request: Request, reply: Reply) -> str:
    """Returns the path of a group's report page if the reply is the form for its report, or "".

    The page is better than the bare form, because it also has the facts.
    """
    # The command has no argument except perhaps the group, and was neither refused nor questioned.
    only_opens_form = (
        not (command_request.args.by_name or reply.refused or reply.is_question)
        and len(command_request.args.tokens) < 2
    )
    form = reply.view
    if (
        command_request.command == "report"
        and only_opens_form
        and isinstance(form, Form)
        and form.command == "send-report"
    ):
        group = dict(form.args).get("group")
        return f"/groups/{group}/report" if group else ""
    return ""
