"""The page of a vote: the ballot while it is open, then the result. Also the page of a draft."""

from __future__ import annotations

from dataclasses import replace

from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from adapters.text.times import format_length, format_near
from adapters.web.pages.new_vote import find_repeat_address, list_doors
from adapters.web.parts.vote_panel import build_panel
from adapters.web.site import Site
from adapters.web.visits import HERE, Content, Visit, own_path
from bot.domain.expecting import expect
from bot.domain.policy import Action, Target, is_allowed
from bot.domain.profiles import Body, Profile
from bot.domain.votes.drafts import calculate_close
from bot.domain.votes.remarks import RemarkKind
from bot.domain.votes.rights import MAY_OPEN
from bot.domain.votes.votes import COUNTED_STATES, Vote, VoteState
from bot.facts import votes as facts
from bot.facts.agenda import was_discarded_unseen
from bot.ports import Transaction
from bot.views import Card, Element, Spans, Style, Text, plain
from bot.votes import drafting
from bot.votes.cards import (
    backgrounds,
    channel_message,
    drafts,
    questions,
    remark_forms,
    remarks,
    result_sheet,
    results,
    votes,
)
from bot.votes.cards.ballots import name_with_letter
from bot.votes.cards.endorsements import render_subject
from bot.votes.cards.rule_words import say_effect, say_rule, say_secrecy, say_straw
from bot.votes.lookup import can_be_handed_in, may_change
from bot.votes.opening import build_roll, list_units_without_voter
from bot.votes.remarks import find_who_may_comment


def routes(site: Site) -> list[Route]:
    async def vote(request: HttpRequest) -> Response:
        visit, number = await site.visit(request), request.path_params["number"]
        build = build_page if visit.sees else build_public_page
        page = await site.store.read(lambda tx: build(tx, number, visit))
        if page is None or not (visit.sees or site.shows_board(visit)):
            return site.refuse(request, visit)
        return await site.page(visit, "vote.html", site.renderer(visit, at=f"votes/{number}"), page=page)

    async def draft(request: HttpRequest, visit: Visit) -> Response:
        number = request.path_params["number"]
        vote = await site.find(lambda tx: tx.votes.get(number))
        if vote.state is not VoteState.DRAFT:
            return site.redirect(own_path(f"/votes/{number}?{request.url.query}".rstrip("?")) or "/chat")
        return await site.show(visit, "draft.html", lambda tx: build_draft_page(tx, vote, visit))

    return [Route("/votes/{number:int}", vote), Route("/drafts/{number:int}", site.for_members(draft))]


def is_for_all(tx: Transaction, vote: Vote) -> bool:
    """Whether a result may be public: only votes of the global meeting, and no elections of people."""
    return vote.rule.body == Body.PLENARY and tx.elections.of_vote(vote.id) is None


def build_page(tx: Transaction, number: int, visit: Visit) -> Content | None:
    """The page of a vote; None for drafts, which only their movers may see."""
    vote = tx.votes.get(number)
    if vote is None or vote.state is VoteState.DRAFT or was_discarded_unseen(tx, vote):
        return None
    if facts.is_open(tx, vote):
        return {
            "number": vote.id,
            "title": questions.name_vote_with_group(tx, vote, visit.speech),
            "panel": build_panel(tx, vote, visit),
            "discussion": _build_discussion(tx, vote, visit),
        }
    is_counted = vote.state in COUNTED_STATES
    card = (result_sheet.render_sheet if is_counted else votes.render_vote)(tx, vote, visit.speech, HERE)
    if is_counted and (background := backgrounds.render_whole(tx, vote, visit.speech)):
        heading = visit.speech.text("Background and papers", Style.HEADING)
        card = replace(card, body=(*card.body, heading, *background))
    return _build_closed_page(tx, vote, card, visit) | {
        "again": find_repeat_address(tx, vote, list_doors(tx, visit))
    }


def build_public_page(tx: Transaction, number: int, visit: Visit) -> Content | None:
    """A certified result of the global meeting, without the list of voters."""
    vote = tx.votes.get(number)
    if vote is None or vote.state is not VoteState.CERTIFIED or not is_for_all(tx, vote):
        return None
    shown = channel_message.render_result(tx, vote, visit.speech, HERE)
    counted = replace(shown, body=(*shown.body, *result_sheet.render_arithmetic(tx, vote, visit.speech)))
    return _build_closed_page(tx, vote, counted, visit)


def _build_closed_page(tx: Transaction, vote: Vote, card: Card, visit: Visit) -> Content:
    """Splits a card at its headings. Its first text is the question, and the result is shown on its own."""
    figures = facts.find_shown_figures(tx, vote) if vote.state in COUNTED_STATES else None
    result = (
        results.say_short_result(vote.rule, vote.result, figures, visit.speech)
        if figures and vote.result
        else ()
    )
    question, *rest = card.body
    parts: list[tuple[str, list[Element]]] = [("", [])]
    for element in rest:
        if isinstance(element, Text) and element.style is Style.HEADING:
            parts.append((plain(element.spans), []))
        elif not (result and isinstance(element, Text) and element.spans[: len(result)] == result):
            parts[-1][1].append(element)
    return {
        "number": vote.id,
        "title": card.title,
        "panel": None,
        "question": question.spans if isinstance(question, Text) else (card.title,),
        "result": result,
        "parts": parts,
        "can_be_checked": vote.state in COUNTED_STATES,
        "again": "",
    }


def _build_discussion(tx: Transaction, vote: Vote, visit: Visit) -> Content:
    """The remarks on a vote, and forms for more if the reader may comment."""
    reader = visit.find_asker(tx)
    may = is_allowed(reader, Action.COMMENT, find_who_may_comment(tx, vote, expect(visit.member)))
    kinds = (RemarkKind.COMMENT, RemarkKind.UNCLEAR) if may else ()
    return {
        "remarks": remarks.render_discussion(tx, vote, visit.speech, reader),
        "forms": [
            replace(remark_forms.build_remark_form(vote, kind, visit.speech), intro=()) for kind in kinds
        ],
    }


def build_draft_page(tx: Transaction, vote: Vote, visit: Visit) -> Content | None:
    """The page of a draft; None if the reader may not change it, or its profile no longer exists."""
    speech, reader = visit.speech, visit.find_asker(tx)
    profile = tx.community.profile(vote.rule.profile)
    if profile is None or not may_change(tx, reader, vote):
        return None
    units = build_roll(tx, vote, profile)
    group = tx.groups.get(vote.group_id)
    opens = is_allowed(reader, MAY_OPEN[Body(vote.rule.body)], Target(group_id=vote.group_id))
    remarks = (
        *drafts.render_warnings(tx, vote, units, list_units_without_voter(tx, vote, units), speech),
        *drafts.render_left_off(tx, vote, speech),
    )
    return {
        "number": vote.id,
        "heading": drafting.name_draft(tx, vote, speech),
        "group": group.title_in(speech.language),
        "question": questions.say_question(vote.rule, speech),
        "about": (*render_subject(tx, vote, speech, HERE), *backgrounds.render_whole(tx, vote, speech)),
        "until": _describe_window(tx, vote, profile, visit),
        "options": [name_with_letter(vote.rule, option.key, speech.language) for option in vote.rule.options],
        "means": next(iter(say_straw(vote.rule, speech)), say_effect(vote.rule, group, speech)),
        "secrecy": say_secrecy(vote.rule, speech),
        "voters": [unit.name for unit in units],
        "rules": say_rule(vote.rule, len(units), speech),
        "warnings": [part for part in remarks if _is_warning(part)],
        "remarks": [part for part in remarks if not _is_warning(part)],
        "who_opens": None if opens else drafts.render_who_opens(tx, vote, speech),
        "can_be_changed": drafting.can_be_changed(tx, reader, vote),
        "can_be_handed_in": can_be_handed_in(tx, vote),
    }


def _is_warning(part: Element) -> bool:
    return isinstance(part, Text) and part.style is Style.NOTICE


def _describe_window(tx: Transaction, vote: Vote, profile: Profile, visit: Visit) -> Spans:
    """How long the vote will be open if it starts now or with its meeting."""
    speech = visit.speech
    if vote.opens_at is not None and vote.opens_at > tx.now:
        return speech.say("Opens {at}. Closes {until}.", at=vote.opens_at, until=vote.closes_at)
    closes_at = calculate_close(vote, profile, tx.now)
    at = format_near(closes_at, visit.zone, speech.language)
    if closes_at <= tx.now:
        return speech.say("Its close has passed: {at}. Choose a later one.", at=at)
    return speech.say(
        "Open for {time}, until {at}", time=format_length(closes_at - tx.now, speech.language), at=at
    )
