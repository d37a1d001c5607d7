"""The pages that start a poll or a formal vote, or change a draft.

`/start` links to the two forms, to the reader's drafts, and to earlier votes that can be repeated.

Each form has a name: "ask" for a poll, and "decide" for a formal vote. URL patterns and the template call
that name a “door”. A `form_location` is the path of a page with a form, without its first slash: "start/ask",
"start/decide" or "drafts/12/change".
"""

import re
from collections.abc import Container, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from urllib.parse import urlencode

from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from adapters.chat.form_values import is_folded
from adapters.web import stored_answers
from adapters.web.refused_forms import FormErrors, explain_refusal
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
from bot.votes.draft_buttons import can_edit_draft

MAX_REPEATABLE_VOTES = 3
RECENT_VOTES_SEARCHED = 30
"""How many recent votes are searched for ones that can be repeated."""
POLL_FORM = "ask"
FORMAL_VOTE_FORM = "decide"
"""The names of the two forms in URLs. Older links have "choose" for the second."""
_TITLES = {POLL_FORM: gettext_noop("New poll"), FORMAL_VOTE_FORM: gettext_noop("New formal vote")}
_DESCRIPTIONS = {
    POLL_FORM: gettext_noop("Find out what people think within a few days. A poll is not binding."),
    FORMAL_VOTE_FORM: gettext_noop("Ask a yes/no question or offer several options. The result is binding."),
}
_FORM_LOCATION = re.compile(r"start/(?P<door>ask|decide|choose)|drafts/(?P<draft>\d{1,9})/change")


def routes(site: Site) -> list[Route]:
    async def show_form(_: HttpRequest, visit: Visit) -> Response:
        form_location = visit.path.strip("/")
        page = await site.read(visit.viewer, lambda tx: _build_form_page(tx, form_location, visit))
        if page is None:
            return site.redirect("/start")
        renderer = site.make_renderer(replace(visit, return_path="/chat"), at=form_location)
        return await site.render_response(visit, "new_vote_form.html", renderer, page=page)

    return [
        site.route("/start", "new_vote.html", _build_page),
        Route("/start/{door}", site.require_sign_in(show_form)),
        Route("/drafts/{number:int}/change", site.require_sign_in(show_form)),
    ]


def is_vote_form_location(form_location: str) -> bool:
    """Whether this is the location of a form that starts a vote or changes a draft."""
    return _FORM_LOCATION.fullmatch(form_location) is not None


def find_form(
    tx: Transaction, form_location: str, visit: Visit, values: Mapping[str, str] | None = None
) -> Form | None:
    """Returns the form at this location, with `values` filled in if it starts a vote.

    Returns None for other locations, and if the reader may not use the form.
    """
    match = _FORM_LOCATION.fullmatch(form_location)
    if match is None:
        return None
    if match["door"]:
        build = new_votes.build_poll_form if match["door"] == POLL_FORM else new_votes.build_start_form
        return build(tx, visit.find_asker(tx), values or {}, visit.l10n)
    vote = tx.votes.get(int(match["draft"]))
    if vote is None or not can_edit_draft(tx, visit.find_asker(tx), vote):
        return None
    stored_values = new_votes.build_draft_values(tx, vote, visit.zone)
    form = new_votes.build_draft_form(tx, vote, stored_values, visit.l10n)
    # The digests of the shown values reveal later whether somebody else has changed the draft.
    return replace(form, args=(*form.args, (SEEN_DIGESTS_FIELD, format_seen_digests(stored_values))))


def find_draft_number(reply: Reply) -> int:
    """Returns the number of the draft that a reply shows, or 0.

    A draft is recognised by its *Discard* button.
    """
    if not isinstance(reply.view, Card) or reply.refused:
        return 0
    for button in reply.view.buttons:
        if button.command == "discard":
            return parse_vote_number(button.args[0])
    return 0


def list_groups_by_form(tx: Transaction, visit: Visit) -> dict[str, set[int]]:
    """Returns the ids of the groups in which the reader may use each form. Forms without any are left out."""
    asker = visit.find_asker(tx)
    groups = {
        POLL_FORM: {group.id for group in new_votes.list_pollable_groups(tx, asker)},
        FORMAL_VOTE_FORM: {offer.group.id for offer in new_votes.list_vote_offers(tx, asker)},
    }
    return {form_name: group_ids for form_name, group_ids in groups.items() if group_ids}


def _choose_form_name(vote: Vote) -> str:
    # A straw poll is a vote that decides nothing.
    return POLL_FORM if vote.rule.straw else FORMAL_VOTE_FORM


def find_repeat_path(tx: Transaction, vote: Vote, groups_by_form: Mapping[str, Container[int]]) -> str:
    """Returns the path of a form that is filled in from an earlier vote.

    It returns "" if the reader cannot repeat that vote.
    """
    form_name = _choose_form_name(vote)
    can_repeat = vote.group_id in groups_by_form.get(form_name, ()) and new_votes.can_be_repeated(tx, vote)
    return f"/start/{form_name}?like={vote.id}" if can_repeat else ""


def _build_page(tx: Transaction, visit: Visit) -> Content:
    """Builds `/start`. If its URL names a group, the links to the forms pass that on."""
    member = expect(visit.member)
    l10n = visit.l10n
    groups_by_form = list_groups_by_form(tx, visit)
    may_start_formal_vote = FORMAL_VOTE_FORM in groups_by_form
    group = visit.query.get("group", "")
    group_query = f"?{urlencode({'group': group})}" if group else ""
    recent_votes: Sequence[Vote] = ()
    if groups_by_form:
        recent_votes = tx.votes.list_in_state(states=COUNTED_STATES, limit=RECENT_VOTES_SEARCHED, latest=True)
    # A reader who may not start a formal vote sees who may, and who leads their groups.
    leads = () if may_start_formal_vote else tuple(_list_leads(tx, member, l10n))
    return {
        "doors": [
            (
                f"/start/{form_name}{group_query}",
                l10n.words(_TITLES[form_name]),
                l10n.words(_DESCRIPTIONS[form_name]),
            )
            for form_name in groups_by_form
        ],
        "who": () if may_start_formal_vote else _explain_who_may_start(tx, visit),
        "leads": (Fields(leads, l10n.language),) if leads else (),
        "drafts": [
            _describe_draft(tx, vote, visit) for vote in drafting.list_drafts(tx, visit.find_asker(tx))
        ],
        "past": _list_repeatable_votes(tx, recent_votes, groups_by_form, l10n),
    }


def _describe_draft(tx: Transaction, vote: Vote, visit: Visit) -> Content:
    description = _describe_vote(tx, vote, f"/drafts/{vote.id}", visit.l10n)
    return description | {"can_be_changed": can_edit_draft(tx, visit.find_asker(tx), vote)}


def _list_repeatable_votes(
    tx: Transaction, votes: Sequence[Vote], groups_by_form: Mapping[str, Container[int]], l10n: Localizer
) -> list[Content]:
    repeat_paths = ((vote, find_repeat_path(tx, vote, groups_by_form)) for vote in votes)
    repeatable = [_describe_vote(tx, vote, path, l10n) for vote, path in repeat_paths if path]
    return repeatable[:MAX_REPEATABLE_VOTES]


def _describe_vote(tx: Transaction, vote: Vote, path: str, l10n: Localizer) -> Content:
    group = tx.groups.get(vote.group_id).title_in(l10n.language)
    form_name = _choose_form_name(vote)
    return {
        "number": vote.id,
        # The small line above the question.
        "over": f"{l10n.words(_TITLES[form_name])} · {group}",
        "question": describe_question(vote.rule, l10n),
        "address": path,
    }


def _explain_who_may_start(tx: Transaction, visit: Visit) -> Spans:
    """Returns the text with which drafting a vote would be refused. It says who may do that."""
    reader = visit.find_asker(tx)
    refusal = build_permission_refusal(Action.DRAFT_GROUP_VOTE, NO_TARGET, reader, tx, visit.l10n.language)
    return visit.l10n.phrase(refusal.phrase)


def _list_leads(tx: Transaction, member: Member, l10n: Localizer) -> Iterator[tuple[str, Spans]]:
    """Yields the name of each of the member's groups that has leads, and the names of those leads."""
    for group_id in sorted(tx.memberships.list_group_ids(member.id)):
        lead_ids = (
            membership.member_id
            for membership in tx.memberships.of_group(group_id)
            if membership.role in LEAD_ROLES
        )
        if names := [tx.people.member(lead_id).name for lead_id in dict.fromkeys(lead_ids)]:
            yield tx.groups.get(group_id).name_in(l10n.language), (", ".join(names),)


def _build_form_page(tx: Transaction, form_location: str, visit: Visit) -> Content | None:
    """Builds the page of a form, or returns None if the reader may not use it.

    With `?answer=`, it is a refused form with its errors. Otherwise it is filled in from `?group=`, or from
    the earlier vote in `?like=`.
    """
    answer = stored_answers.find_answer(tx, visit.query.get("answer", ""), visit)
    earlier_vote = tx.votes.get(parse_vote_number(visit.query.get("like", "")))
    values = {"group": visit.query.get("group", "")}
    if earlier_vote and find_repeat_path(tx, earlier_vote, list_groups_by_form(tx, visit)):
        values = new_votes.build_repeat_values(tx, earlier_vote, visit.l10n)
    form = answer.form if answer and answer.form else find_form(tx, form_location, visit, values)
    # If somebody else has saved the draft in the meantime, the reply is a form that shows their version. That
    # form is recognised by `others`, the buttons that it has next to its submit button.
    if answer and isinstance(answer.reply.view, Form) and answer.reply.view.others:
        form = answer.reply.view
    if form is None:
        return None
    no_errors = FormErrors(by_input={}, above_form=())
    errors = explain_refusal(form, answer.reply, visit.reader) if answer else no_errors
    collapsed_inputs = [field.name for field in form.inputs if is_folded(form, field)]
    return {
        "at": form_location,
        "form": _localise_date_pickers(form, tx.now, visit),
        "fault": errors,
        # The number of the draft that the form changes, or "" for a new vote.
        "draft": dict(form.args).get("vote", ""),
        # Every form except the poll's, whose command is `askgroup`, leads to a draft, which voters do not see
        # yet.
        "stays_private": form.command != "askgroup",
        # The inputs below *More*. That section is expanded if one of them has an error.
        "folded": collapsed_inputs,
        "unfolds": any(name in errors.by_input for name in collapsed_inputs),
    }


def _localise_date_pickers(form: Form, now: datetime, visit: Visit) -> Form:
    """Converts the form's times to the reader's zone, and to the format of the browser's date pickers."""
    zone_hint = visit.l10n.words("Your time zone: {zone}.", zone=visit.zone_name)

    def localise(field: Input) -> Input:
        if not isinstance(field, Line) or field.holds != "moment":
            return field
        hint = field.hint if zone_hint in field.hint else f"{zone_hint} {field.hint}".strip()
        return replace(field, value=_localise_time(field.value, now, visit.zone), hint=hint)

    return replace(form, inputs=tuple(map(localise, form.inputs)))


def _localise_time(text: str, now: datetime, zone: str) -> str:
    """Converts a typed time to a date picker's value. A text that is not a valid time stays as it is."""
    try:
        return f"{to_local(parse_instant(text, now, zone), zone):%Y-%m-%dT%H:%M}"
    except Refusal:
        return text
