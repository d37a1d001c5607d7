"""A member's home page, and the pages that answer their requests: a reply, a refused or an unsent form."""

from __future__ import annotations

import logging
import re
from collections.abc import Iterator, Mapping
from dataclasses import replace
from functools import partial
from urllib.parse import urlencode

from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from adapters.chat.asgi import Refused
from adapters.web import forms, session, stored_answers, unsent_forms
from adapters.web.pages import fewer_mails, home, new_vote
from adapters.web.parts.vote_panel import build_panel
from adapters.web.refused_forms import explain_refusal, refill_form
from adapters.web.site import Site
from adapters.web.stored_answers import Answer
from adapters.web.visits import HERE, Content, Visit, own_path
from bot.domain.expecting import expect
from bot.domain.votes import stamps
from bot.domain.votes.remarks import RemarkKind
from bot.domain.votes.votes import UNOPENED_STATES
from bot.facts import votes as facts
from bot.phrases import Speech
from bot.ports import CommitUnknown, Overloaded, Transaction
from bot.prompts.cards.mail_buttons import describe_press
from bot.prompts.previews import SURE
from bot.requests import Args, Reply, Request
from bot.service.all_commands import all_commands
from bot.service.refusals import quote_written
from bot.views import Actions, Button, Card, Code, Form, Style, Text
from bot.votes.cards import ballot_forms, remark_forms

log = logging.getLogger("plenary.web")

_BALLOT = re.compile(r"vote(\d{1,9})(?:#.*)?", re.DOTALL)
_COMMANDS = all_commands(()).commands


def routes(site: Site) -> list[Route]:
    async def answer(request: HttpRequest, visit: Visit) -> Response:
        token = request.path_params["token"]
        kept = await site.store.read(lambda tx: stored_answers.find_answer(tx, token, visit))
        if kept is None:
            return site.redirect("/chat")
        return await _show_in_context(site, visit, kept, f"answers/{token}")

    return [
        Route("/chat", partial(_show_home, site)),
        Route("/chat", partial(_take_form, site), methods=["POST"]),
        Route("/answers/{token}", site.for_members(answer)),
    ]


async def _show_home(site: Site, request: HttpRequest) -> Response:
    visit = await site.visit(request)
    press = '["fewer"]' if "fewer" in request.query_params else request.query_params.get("press", "")
    if visit.session is None:
        sign_in = f"/sign-in?{urlencode({'press': press})}" if press else "/sign-in"
        return await fewer_mails.answer_link(site, request, visit) or site.redirect(sign_in)
    if press:
        card = await site.store.read(partial(confirm_link, forms.parse_button(press), visit))
        return await _show_in_context(site, visit, Answer(Reply(card)))
    if draft := unsent_forms.read_kept_form(request):
        answer = await site.store.read(lambda tx: build_unsent_answer(tx, draft, visit))
        response = await _redirect_to_answer(site, visit, answer, draft.get("at", ""))
        unsent_forms.forget_form(response)
        return response
    return await site.show(visit, "home.html", lambda tx: home.build_home(tx, visit))


async def _take_form(site: Site, request: HttpRequest) -> Response:
    visit = await site.visit(request)
    if "fewer" in request.query_params:
        return await fewer_mails.answer_link(site, request, visit) or site.redirect("/sign-in")
    if visit.session and forms.is_too_long(request):
        return await _return_texts(site, request, visit)
    form = await site.form(request)
    command, args = forms.parse_form(form)
    if visit.session is None:
        return unsent_forms.keep_form(site, form)
    try:
        session.refuse_forged(form.get("token", ""), visit.token)
    except Refused as forged:  # the page was loaded before its reader signed in again
        answer = await site.store.read(lambda tx: build_unsent_answer(tx, form, visit))
        return await _show_in_context(site, visit, answer, status=forged.status)
    if "press" in form and command == "home" and (form.get("at") or form.get("back")):
        return site.redirect("/chat")  # links in mails have neither, and get the card
    visit = replace(visit, back=own_path(form.get("back", "")))
    asked = visit.request(forms.request_id(form), command, args)
    return await show_answer(site, request, visit, asked, form.get("at", ""), form.get("text", ""))


async def _return_texts(site: Site, request: HttpRequest, visit: Visit) -> Response:
    """Refuses a form that is too long, and shows its texts, which the browser may have dropped."""
    form = await forms.read_fields(request, forms.LARGEST_RETURNED)
    session.refuse_forged(form.get("token", ""), visit.token)
    back = own_path(form.get("back", "")) or "/chat"
    return await site.page(visit, "error_too_long.html", status=413, texts=forms.list_texts(form), back=back)


async def show_answer(
    site: Site, request: HttpRequest, visit: Visit, asked: Request, at: str = "", typed: str = ""
) -> Response:
    """Carries out a request and redirects to its answer. It came from a form `at` a page, or was `typed`."""
    try:
        reply = await site.dispatch(asked)
    except Overloaded:
        raise Refused(503, "too busy just now; nothing was done", 2) from None
    answer, back = Answer(reply), visit.back
    try:
        # The request may have changed the reader's language, time zone, name or rights.
        after = await site.look(request)
        is_sent = not reply.refused and asked.command in stored_answers.OF_DESK and SURE in asked.args.fields
        if is_sent and back in ("", "/chat", "/desk"):
            return site.redirect("/desk")  # the desk shows the progress
        if asked.command == "report" and isinstance(reply.view, Form) and len(asked.args.tokens) < 2:
            return site.redirect(f"/groups/{dict(reply.view.args)['group']}/report")  # it also has the facts
        if after.session:
            answer = await site.store.read(lambda tx: build_answer(tx, reply, asked, at, after, typed))
            answer = replace(answer, back=back)
            command = _COMMANDS.get(asked.command)
            if back and answer.news and not typed and not (command and command.reads):
                if reply.refused and asked.args.fields:
                    answer = Answer(reply, back=back, unsent=(asked.command, dict(asked.args.fields)))
                return await _redirect_to_answer(site, after, answer, at, goes_back=True)
            return await _redirect_to_answer(site, after, answer, at)
    except Exception:  # the request was successful, and an error page would deny it
        log.exception("the page of an answer failed")
    return await _render_answer(site, visit, answer)


async def show_reply(site: Site, visit: Visit, reply: Reply) -> Response:
    return await _redirect_to_answer(site, visit, Answer(reply))


async def _redirect_to_answer(
    site: Site, visit: Visit, answer: Answer, at: str = "", *, goes_back: bool = False
) -> Response:
    """Redirects to the answer's page, or back to the page before it.

    If the answer cannot be stored now, shows it directly. Forms and drafts of new votes have their own pages.
    """
    starts = new_vote.is_form(at)
    if starts and (number := new_vote.find_draft_number(answer.reply)):
        return site.redirect(f"/drafts/{number}")
    try:
        token = await site.store.run(lambda tx: stored_answers.keep_answer(tx, answer, visit), batched=True)
    except (Overloaded, CommitUnknown):
        return await _show_in_context(site, visit, answer)
    if goes_back:
        return site.redirect(f"{answer.back}{'&' if '?' in answer.back else '?'}{session.DONE}={token}")
    return site.redirect(f"/{at}?answer={token}" if starts and answer.form else f"/answers/{token}")


async def _show_in_context(
    site: Site, visit: Visit, answer: Answer, at: str = "", status: int = 200
) -> Response:
    """Shows an answer with the vote to which it belongs, and with what else waits."""

    def read(tx: Transaction) -> Content:
        vote = facts.find_open_vote(tx, answer.vote) if visit.sees else None
        return {
            "fault": explain_refusal(answer.form, answer.reply, visit.reader) if answer.form else None,
            "panel": build_panel(tx, vote, visit) if vote else None,
            "home": home.build_home(tx, visit),
        }

    try:
        return await _render_answer(site, visit, answer, status, at, await site.store.read(read))
    except Exception:
        log.exception("what is around an answer failed")
        return await _render_answer(site, visit, answer, status)


async def _render_answer(
    site: Site, visit: Visit, answer: Answer, status: int = 200, at: str = "", page: Content | None = None
) -> Response:
    view, visit = answer.reply.view, replace(visit, back=answer.back)
    form = view if isinstance(view, Form) else None
    return await site.page(
        visit, "answer.html", site.renderer(visit, at=at), status=status, answer=answer, page=page,
        shows_ballot=form is not None and answer.form is not None and not form.inputs,
        lists_readers=form is not None and SURE in dict(form.args),  # nothing is sent yet
        leads_home=isinstance(view, Card) and any(button.command == "home" for button in view.buttons),
        of_desk=form is not None and form.command in stored_answers.OF_DESK,
    )  # fmt: skip


def build_answer(
    tx: Transaction, reply: Reply, asked: Request, at: str, visit: Visit, typed: str = ""
) -> Answer:
    """Builds the answer to a request. If it was refused, people can correct the form or the `typed` line."""
    sent = asked.args.fields
    form = reply.view if isinstance(reply.view, Form) and reply.view.command == asked.command else None
    looks = ballot_forms.LOOK in sent
    if looks or (
        sent and ((form and new_vote.is_form(at)) or (reply.refused and isinstance(reply.view, Card)))
    ):
        form = _find_form(tx, at, asked.command, visit)
        form = refill_form(form, sent) if form else None
    if reply.refused:
        written = (text for name, text in sent.items() if not form and not _BALLOT.fullmatch(name))
        return Answer(quote_written(reply, written, visit.speech), form, typed=typed)
    return Answer(reply, form if sent else None, 0 if looks else _find_vote_number(asked.command, asked.args))


def _find_form(tx: Transaction, at: str, command: str, visit: Visit) -> Form | None:
    return next((form for form in _list_forms(tx, at, visit) if form and form.command == command), None)


def _list_forms(tx: Transaction, at: str, visit: Visit) -> Iterator[Form | None]:
    if new_vote.is_form(at):
        yield new_vote.find_form(tx, at, visit)
    page, _, name = at.partition("/")
    if page == "answers":
        answer = stored_answers.find_answer(tx, name, visit)
        view = answer.reply.view if answer else None
        yield (answer.form if answer else None) or (view if isinstance(view, Form) else None)
    vote = tx.votes.get(stamps.parse_vote_number(name)) if page == "votes" and visit.sees else None
    if vote is None or vote.state in UNOPENED_STATES:
        return
    yield from (remark_forms.build_remark_form(vote, kind, visit.speech) for kind in RemarkKind)
    if visit.member and facts.find_open_vote(tx, vote.id):
        acting = tx.voters.find_unit_of(vote, visit.member.id)
        yield ballot_forms.build_ballot_form(tx, [(vote, *acting)], visit.speech, HERE) if acting else None


def _find_vote_number(command: str, args: Args) -> int:
    """The vote in which a request casts a ballot; 0 if there is none, or more than one."""
    if command == "vote":
        return stamps.parse_vote_number(args.tokens[0] if args.tokens else args.fields.get("vote", ""))
    numbers = {int(ballot[1]) for name in args.fields if (ballot := _BALLOT.fullmatch(name))}
    return numbers.pop() if command == "cast" and len(numbers) == 1 else 0


def build_unsent_answer(tx: Transaction, draft: Mapping[str, str], visit: Visit) -> Answer:
    """Shows what somebody wrote before their session ended. They can check it and send it now."""
    speech = visit.speech
    warning = speech.text("Your session had ended, so I did not get this. Check it, then send it.")
    title = speech.words("Not sent yet")
    if "press" in draft:
        typed, send = _describe_sending(*forms.parse_form(draft), speech)
        return Answer(Reply(speech.card(title, warning, speech.paragraph(typed), send)))
    form = _find_form(tx, draft.get("at", ""), draft["form"], visit) if "form" in draft else None
    if form:
        sent = forms.parse_form(draft)[1].fields
        return Answer(Reply(speech.card(title, warning)), refill_form(form, sent))
    lines = (
        () if "text" in draft else tuple(Text((text,), speech.language) for text in forms.list_texts(draft))
    )
    return Answer(Reply(speech.card(title, warning, *lines)), typed=draft.get("text", ""))


def confirm_link(press: tuple[str, Args], visit: Visit, tx: Transaction) -> Card:
    """Asks before a link in a mail takes effect, because opening a page must not change anything."""
    button = Button("", press[0], press[1].tokens)
    return describe_press(tx, button, expect(visit.member), _COMMANDS, visit.speech, HERE)


def _describe_sending(command: str, args: Args, speech: Speech) -> tuple[Code, Actions]:
    typed = " ".join((speech.name("verb", command), *map(stamps.drop_stamp, args.tokens)))
    return Code(typed), Actions((Button(speech.words("Send"), command, args.tokens, Style.PRIMARY),))
