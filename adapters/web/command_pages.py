"""Finds the page that the browser shows in place of a command's card, such as /meetings/3 for `meeting 3`."""

from __future__ import annotations

from collections.abc import Mapping

from adapters.web.visits import Visit
from bot.domain.spelling import read_number
from bot.requests import Reply, Request
from bot.views import Form

PAGE_BY_COMMAND = {
    "agenda": "/meetings/{}#agenda",
    "briefing": "/meetings/{}/briefing",
    "meeting": "/meetings/{}",
    "read-update": "/updates/{}",
}
"""Commands whose buttons lead to a page instead of a card, both on the web and in emails."""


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
