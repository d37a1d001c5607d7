"""The page that answers a form: a card, the next form, or a refused one. `submissions` builds the answer."""

from __future__ import annotations

import logging
from dataclasses import replace
from functools import partial

from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from adapters.web import stored_answers
from adapters.web.answers import Answer
from adapters.web.pages import new_vote
from adapters.web.parts.vote_panel import build_panel, list_panels, select_waiting
from adapters.web.refused_forms import explain_refusal
from adapters.web.site import Site
from adapters.web.visits import Content, Visit
from bot.facts import votes as facts
from bot.facts.people import describe_member
from bot.ports import CommitUnknown, Overloaded, Transaction
from bot.views import Card, Form, Line

log = logging.getLogger("plenary.web")

MOST_PEOPLE = 400
"""People whom a list offers. In a larger community, names are typed, so that pages stay small."""
OF_DESK = ("nudge", "invitations")
"""Commands that write to many people. The desk shows their progress."""


def routes(site: Site) -> list[Route]:
    async def show(request: HttpRequest, visit: Visit) -> Response:
        token = request.path_params["token"]
        answer = await site.store.read(lambda tx: stored_answers.find_answer(tx, token, visit))
        if answer is None:
            return site.redirect("/chat")
        return await show_answer(site, visit, answer, f"answers/{token}")

    return [Route("/answers/{token}", site.for_members(show))]


async def redirect_to_answer(
    site: Site, visit: Visit, answer: Answer, at: str = "", *, goes_back: bool = False
) -> Response:
    """Redirects to the answer's page, or back to the page before it.

    If the answer cannot be stored now, shows it directly. Forms and drafts of new votes have their own pages.
    """
    starts = new_vote.is_form(at)
    if starts and (number := new_vote.find_draft_number(answer.reply)):
        return site.redirect(f"/drafts/{number}")
    keep = partial(stored_answers.keep_answer, answer=answer, visit=visit, goes_back=goes_back)
    try:
        token = await site.store.run(keep, batched=True)
    except (Overloaded, CommitUnknown):
        return await show_answer(site, visit, answer)
    if goes_back:
        separator = "&" if "?" in answer.back else "?"
        place = "#answer" if answer.update else ""
        return site.redirect(f"{answer.back}{separator}{stored_answers.DONE}={token}{place}")
    return site.redirect(f"/{at}?answer={token}" if starts and answer.form else f"/answers/{token}")


async def show_answer(site: Site, visit: Visit, answer: Answer, at: str = "", status: int = 200) -> Response:
    """Shows an answer with the vote to which it belongs, and with what else waits."""

    def read(tx: Transaction) -> Content:
        vote = facts.find_open_vote(tx, answer.vote) if visit.sees else None
        return {
            "fault": explain_refusal(answer.form, answer.reply, visit.reader) if answer.form else None,
            "panel": build_panel(tx, vote, visit) if vote else None,
            "to_do": select_waiting(list_panels(tx, visit) if visit.sees else [], visit.l10n),
            "people": _list_people(tx, answer) if visit.sees else (),
        }

    try:
        return await render_answer(site, visit, answer, status, at, await site.store.read(read))
    except Exception:
        log.exception("what is around an answer failed")
        return await render_answer(site, visit, answer, status)


def _list_people(tx: Transaction, answer: Answer) -> tuple[tuple[str, str], ...]:
    """The options for the form's inputs that take a person; none if it has no such input."""
    form = answer.form or answer.reply.view
    inputs = form.inputs if isinstance(form, Form) else ()
    if not any(isinstance(field, Line) and field.holds == "person" for field in inputs):
        return ()
    officers = (member for role in ("chair", "secretary") for member in tx.people.list_with_role(role))
    by_id = {member.id: member for member in (*tx.people.list_all_confirmed(), *officers)}
    members = sorted(by_id.values(), key=lambda member: member.name.casefold())
    return tuple((f"#{m.id}", describe_member(tx, m)) for m in members) if len(members) <= MOST_PEOPLE else ()


async def render_answer(
    site: Site, visit: Visit, answer: Answer, status: int = 200, at: str = "", page: Content | None = None
) -> Response:
    view = answer.reply.view
    visit = replace(visit, back=answer.back)
    form = view if isinstance(view, Form) else None
    renderer = site.make_renderer(visit, at=at)
    renderer.people = page["people"] if page else ()
    return await site.page(
        visit, "answer.html", renderer, status=status, answer=answer, page=page,
        checks_buttons=False,  # the command has chosen them, and a ballot's receipt must be fast
        shows_ballot=form is not None and answer.form is not None and not form.inputs,
        leads_home=isinstance(view, Card) and any(button.command == "home" for button in view.buttons),
        of_desk=any(command in OF_DESK for command in _list_commands(answer)),
    )  # fmt: skip


def _list_commands(answer: Answer) -> list[str]:
    """The commands that a form or a question would send."""
    view = answer.reply.view
    if isinstance(view, Form):
        return [view.command]
    return [button.command for button in view.buttons] if answer.reply.is_question else []
