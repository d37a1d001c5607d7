"""The page that shows the answer to a submitted form: a card, the next form, or the refused form again.

An `Answer` has the command's `reply`, and the `return_path` of the page from which the form was sent. Its
`form` is the submitted form, filled in, if that is to be shown again. `redirect_to_answer` stores the answer
under a token and redirects the browser, so that reloading the page does not submit the form again.

A `form_location` identifies the page that shows a form, such as "start/ask" or "answers/TOKEN". The page's
forms send it back, so that a refused one can be shown again.
"""

import logging
from dataclasses import replace
from functools import partial

from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from adapters.web import stored_answers
from adapters.web.answers import Answer
from adapters.web.pages import new_vote
from adapters.web.parts.vote_panel import build_vote_panel, list_vote_panels, select_pending_votes
from adapters.web.refused_forms import explain_refusal
from adapters.web.site import Site
from adapters.web.visits import Content, Visit
from bot.facts import votes as facts
from bot.facts.people import describe_member
from bot.ports import CommitUnknown, Overloaded, Transaction
from bot.views import Card, Form, Line

log = logging.getLogger("plenary.web")

MAX_PERSON_OPTIONS = 400
"""The most people in a list of options. In a larger community, names are typed, so that pages stay small."""
DESK_COMMANDS = ("nudge", "invitations")
"""Commands that write to many people.

Their answers link to the secretariat's desk, which shows the progress.
"""


def routes(site: Site) -> list[Route]:
    async def show(request: HttpRequest, visit: Visit) -> Response:
        token = request.path_params["token"]
        answer = await site.read(visit.viewer, lambda tx: stored_answers.find_answer(tx, token, visit))
        if answer is None:
            return site.redirect("/chat")
        return await show_answer(site, visit, answer, f"answers/{token}")

    return [Route("/answers/{token}", site.require_sign_in(show))]


async def redirect_to_answer(
    site: Site, visit: Visit, answer: Answer, form_location: str = "", *, goes_back: bool = False
) -> Response:
    """Stores an answer, and redirects to the page that shows it. That is usually `/answers/TOKEN`.

    - With `goes_back`, it is the page from which the form was sent.
    - If the form for a new vote has created or changed a draft, it is the draft's page. If that form is to be
      shown again, it is the form's page.

    If the answer cannot be stored now, it is shown without a redirect.
    """
    is_new_vote_form = new_vote.is_vote_form_location(form_location)
    if is_new_vote_form and (number := new_vote.find_draft_number(answer.reply)):
        return site.redirect(f"/drafts/{number}")
    store_answer = partial(stored_answers.store_answer, answer=answer, visit=visit, goes_back=goes_back)
    try:
        token = await site.store.run(store_answer, batched=True)
    except Overloaded, CommitUnknown:
        return await show_answer(site, visit, answer)
    if goes_back:
        separator = "&" if "?" in answer.return_path else "?"
        # The answer to a form below an update appears there, so the browser must scroll to it.
        fragment = "#answer" if answer.update_id else ""
        return site.redirect(
            f"{answer.return_path}{separator}{stored_answers.ANSWER_PARAMETER}={token}{fragment}"
        )
    if is_new_vote_form and answer.form:  # the form is shown again on its own page
        return site.redirect(f"/{form_location}?answer={token}")
    return site.redirect(f"/answers/{token}")


async def show_answer(
    site: Site, visit: Visit, answer: Answer, form_location: str = "", status: int = 200
) -> Response:
    """Shows an answer, together with the vote that it belongs to and the reader's pending votes.

    If reading or rendering those extras fails, the answer is shown alone.
    """

    def read_context(tx: Transaction) -> Content:
        vote = facts.find_open_vote(tx, answer.vote_id) if visit.is_confirmed else None
        return {
            "fault": explain_refusal(answer.form, answer.reply, visit.reader) if answer.form else None,
            "panel": build_vote_panel(tx, vote, visit) if vote else None,
            "to_do": select_pending_votes(
                list_vote_panels(tx, visit) if visit.is_confirmed else [], visit.l10n
            ),
            "people": _list_person_options(tx, answer) if visit.is_confirmed else (),
        }

    try:
        context = await site.read(visit.viewer, read_context)
        return await render_answer(site, visit, answer, status, form_location, context)
    except Exception:
        log.exception("what is around an answer failed")
        return await render_answer(site, visit, answer, status)


def _list_person_options(tx: Transaction, answer: Answer) -> tuple[tuple[str, str], ...]:
    """Returns (value, label) options for the form's inputs that take a person.

    The result is empty if the form has no such input, or if there are too many people.
    """
    form = answer.form or answer.reply.view
    inputs = form.inputs if isinstance(form, Form) else ()
    if not any(isinstance(field, Line) and field.holds == "person" for field in inputs):
        return ()
    officers = (member for role in ("chair", "secretary") for member in tx.people.list_with_role(role))
    by_id = {member.id: member for member in (*tx.people.list_all_confirmed(), *officers)}
    members = sorted(by_id.values(), key=lambda member: member.name.casefold())
    if len(members) > MAX_PERSON_OPTIONS:
        return ()
    return tuple((f"#{member.id}", describe_member(tx, member)) for member in members)


async def render_answer(
    site: Site,
    visit: Visit,
    answer: Answer,
    status: int = 200,
    form_location: str = "",
    context: Content | None = None,
) -> Response:
    """Renders the answer's page. `context` is what `show_answer` has read, or None for the answer alone."""
    view = answer.reply.view
    visit = replace(visit, return_path=answer.return_path)
    # A reply that asks the voter to confirm a ballot is a form without inputs. `answer.form` is then the
    # filled-in ballot, which the page offers for changing.
    confirms_ballot = isinstance(view, Form) and answer.form is not None and not view.inputs
    renderer = site.make_renderer(visit, at=form_location)
    renderer.people = context["people"] if context else ()
    return await site.render_response(
        visit, "answer.html", renderer, status=status, answer=answer, page=context,
        # No dry run: the command chose the buttons, and a ballot's receipt must be fast.
        checks_buttons=False,
        shows_ballot=confirms_ballot,
        leads_home=isinstance(view, Card) and any(button.command == "home" for button in view.buttons),
        of_desk=any(command in DESK_COMMANDS for command in _list_commands(answer)),
    )  # fmt: skip


def _list_commands(answer: Answer) -> list[str]:
    """Returns the commands that the answer's form or question would send."""
    view = answer.reply.view
    if isinstance(view, Form):
        return [view.command]
    return [button.command for button in view.buttons] if answer.reply.is_question else []
