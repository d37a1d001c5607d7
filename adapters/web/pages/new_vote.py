"""The pages to ask quickly or start a vote: two short forms, drafts, and earlier votes to repeat."""

from __future__ import annotations

import re
from collections.abc import Container, Iterator, Mapping
from dataclasses import replace
from datetime import datetime
from urllib.parse import urlencode

from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from adapters.chat.form_values import is_folded
from adapters.web import stored_answers
from adapters.web.refused_forms import Fault, explain_refusal
from adapters.web.site import Site
from adapters.web.visits import Content, Visit
from bot.commands.access import build_permission_refusal
from bot.commands.seen_values import SEEN_DIGESTS_FIELD, format_seen_digests
from bot.domain.expecting import expect
from bot.domain.groups.groups import LEAD_ROLES
from bot.domain.instants import parse_instant, to_local
from bot.domain.people.people import Member
from bot.domain.policy import NO_TARGET, Action
from bot.domain.refusal import Refusal
from bot.domain.votes.stamps import parse_vote_number
from bot.domain.votes.votes import COUNTED_STATES, Vote
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.requests import Reply
from bot.views import Card, Fields, Form, Input, Line, Spans
from bot.votes import drafting, new_votes
from bot.votes.cards.questions import describe_question

MOST_PAST = 3
LOOKED_AT = 30
"""Number of recent votes among which to look for some that can be repeated."""
ASK = "ask"
DECIDE = "decide"
"""The addresses of the two forms. Older links have “choose” for the second."""
_TITLES = {ASK: gettext_noop("New poll"), DECIDE: gettext_noop("New formal vote")}
_MEANS = {
    ASK: gettext_noop("Find out what people think within a few days. A poll is not binding."),
    DECIDE: gettext_noop("Ask a yes/no question or offer several options. The result is binding."),
}
_FORM = re.compile(r"start/(?P<door>ask|decide|choose)|drafts/(?P<draft>\d{1,9})/change")


def routes(site: Site) -> list[Route]:
    async def begin(_: HttpRequest, visit: Visit) -> Response:
        at = visit.path.strip("/")
        page = await site.store.read(lambda tx: _build_form_page(tx, at, visit))
        if page is None:
            return site.redirect("/start")
        return await site.page(
            visit, "new_vote_form.html", site.make_renderer(replace(visit, back="/chat"), at=at), page=page
        )

    return [
        site.route("/start", "new_vote.html", _build_page),
        Route("/start/{door}", site.for_members(begin)),
        Route("/drafts/{number:int}/change", site.for_members(begin)),
    ]


def is_form(at: str) -> bool:
    """Whether `at` is a page with one of these forms."""
    return _FORM.fullmatch(at) is not None


def find_form(tx: Transaction, at: str, visit: Visit, values: Mapping[str, str] | None = None) -> Form | None:
    """The form on one of these pages; None on other pages, or if the reader may not fill it in."""
    address = _FORM.fullmatch(at)
    if address is None:
        return None
    if address["door"]:
        build = new_votes.build_poll_form if address["door"] == ASK else new_votes.build_start_form
        return build(tx, visit.find_asker(tx), values or {}, visit.l10n)
    vote = tx.votes.get(int(address["draft"]))
    if vote is None or not drafting.can_edit_draft(tx, visit.find_asker(tx), vote):
        return None
    stored = new_votes.build_draft_values(tx, vote, visit.zone)
    form = new_votes.build_draft_form(tx, vote, stored, visit.l10n)
    return replace(form, args=(*form.args, (SEEN_DIGESTS_FIELD, format_seen_digests(stored))))


def find_draft_number(reply: Reply) -> int:
    """The number of the draft in an answer; 0 if it contains none."""
    buttons = reply.view.buttons if isinstance(reply.view, Card) and not reply.refused else ()
    return next((parse_vote_number(button.args[0]) for button in buttons if button.command == "discard"), 0)


def list_doors(tx: Transaction, visit: Visit) -> dict[str, set[int]]:
    """The groups in which the reader may start a vote, for each form that they may use."""
    who = visit.find_asker(tx)
    groups = {
        ASK: {group.id for group in new_votes.list_pollable_groups(tx, who)},
        DECIDE: {offer.group.id for offer in new_votes.list_vote_offers(tx, who)},
    }
    return {door: offered for door, offered in groups.items() if offered}


def _find_door(vote: Vote) -> str:
    return ASK if vote.rule.straw else DECIDE


def find_repeat_address(tx: Transaction, vote: Vote, open_to: Mapping[str, Container[int]]) -> str:
    """The address of a form filled in from an earlier vote; empty if the reader may not start one there."""
    door = _find_door(vote)
    fits = vote.group_id in open_to.get(door, ()) and new_votes.can_be_repeated(tx, vote)
    return f"/start/{door}?like={vote.id}" if fits else ""


def _build_page(tx: Transaction, visit: Visit) -> Content:
    """Everything that the reader can start, and their drafts. The forms keep the group in the query."""
    member = expect(visit.member)
    l10n = visit.l10n
    open_to = list_doors(tx, visit)
    decides = DECIDE in open_to
    group = visit.query.get("group", "")
    come_from = f"?{urlencode({'group': group})}" if group else ""
    closed = tx.votes.list_in_state(states=COUNTED_STATES, limit=LOOKED_AT, latest=True) if open_to else ()
    leads = () if decides else tuple(_list_leads(tx, member, l10n))
    past = ((vote, find_repeat_address(tx, vote, open_to)) for vote in closed)
    return {
        "doors": [
            (f"/start/{door}{come_from}", l10n.words(_TITLES[door]), l10n.words(_MEANS[door]))
            for door in open_to
        ],
        "who": () if decides else _explain_who_may_start(tx, visit),
        "leads": (Fields(leads, l10n.language),) if leads else (),
        "drafts": [
            _list_item(tx, vote, f"/drafts/{vote.id}", l10n)
            | {"can_be_changed": drafting.can_edit_draft(tx, visit.find_asker(tx), vote)}
            for vote in drafting.list_drafts(tx, visit.find_asker(tx))
        ],
        "past": [_list_item(tx, vote, address, l10n) for vote, address in past if address][:MOST_PAST],
    }


def _list_item(tx: Transaction, vote: Vote, address: str, l10n: Localizer) -> Content:
    group = tx.groups.get(vote.group_id).title_in(l10n.language)
    door = _find_door(vote)
    return {
        "number": vote.id,
        "over": f"{l10n.words(_TITLES[door])} · {group}",
        "question": describe_question(vote.rule, l10n),
        "address": address,
    }


def _explain_who_may_start(tx: Transaction, visit: Visit) -> Spans:
    action = Action.DRAFT_GROUP_VOTE
    return visit.l10n.phrase(
        build_permission_refusal(action, NO_TARGET, visit.find_asker(tx), tx, visit.l10n.language).phrase
    )


def _list_leads(tx: Transaction, member: Member, l10n: Localizer) -> Iterator[tuple[str, Spans]]:
    for group_id in sorted(tx.memberships.list_group_ids(member.id)):
        leading = (held.member_id for held in tx.memberships.of_group(group_id) if held.role in LEAD_ROLES)
        if names := [tx.people.member(lead).name for lead in dict.fromkeys(leading)]:
            yield tx.groups.get(group_id).name_in(l10n.language), (", ".join(names),)


def _build_form_page(tx: Transaction, at: str, visit: Visit) -> Content | None:
    """The refused form with its errors, or an empty form with the values from the page's address."""
    answer = stored_answers.find_answer(tx, visit.query.get("answer", ""), visit)
    vote = tx.votes.get(parse_vote_number(visit.query.get("like", "")))
    values = {"group": visit.query.get("group", "")}
    if vote and find_repeat_address(tx, vote, list_doors(tx, visit)):
        values = new_votes.build_repeat_values(tx, vote, visit.l10n)
    form = answer.form if answer and answer.form else find_form(tx, at, visit, values)
    if answer and isinstance(answer.reply.view, Form) and answer.reply.view.others:
        form = answer.reply.view  # it shows the version that somebody else has saved
    if form is None:
        return None
    fault = explain_refusal(form, answer.reply, visit.reader) if answer else Fault({}, ())
    folded = [field.name for field in form.inputs if is_folded(form, field)]
    return {
        "at": at,
        "form": _fill_pickers(form, tx.now, visit),
        "fault": fault,
        "draft": dict(form.args).get("vote", ""),
        "stays_private": form.command != "askgroup",
        "folded": folded,
        "unfolds": any(name in fault.beside for name in folded),
    }


def _fill_pickers(form: Form, now: datetime, visit: Visit) -> Form:
    """Converts times to the reader's zone and to the format of date pickers."""
    clock = visit.l10n.words("Your time zone: {zone}.", zone=visit.clock)

    def pick(field: Input) -> Input:
        if not isinstance(field, Line) or field.holds != "moment":
            return field
        hint = field.hint if clock in field.hint else f"{clock} {field.hint}".strip()
        return replace(field, value=_localise_time(field.value, now, visit.zone), hint=hint)

    return replace(form, inputs=tuple(map(pick, form.inputs)))


def _localise_time(words: str, now: datetime, zone: str) -> str:
    try:
        return f"{to_local(parse_instant(words, now, zone), zone):%Y-%m-%dT%H:%M}"
    except Refusal:
        return words
