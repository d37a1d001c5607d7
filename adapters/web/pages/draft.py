"""The page of a vote's draft, on which its mover checks it and opens it."""

from __future__ import annotations

from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from adapters.text.times import format_length, format_near
from adapters.web.site import Site
from adapters.web.visits import HERE, Content, Visit, own_path
from bot.domain.profiles import Profile
from bot.domain.votes.drafts import calculate_close
from bot.domain.votes.rights import MAY_OPEN
from bot.domain.votes.votes import Vote, VoteState
from bot.facts.agenda import opens_with_meeting
from bot.ports import Transaction
from bot.views import Element, Spans, Style, Text
from bot.votes import drafting
from bot.votes.cards import backgrounds, drafts, questions
from bot.votes.cards.ballots import name_with_letter
from bot.votes.cards.endorsements import render_subject
from bot.votes.cards.rule_words import say_effect, say_rule, say_secrecy, say_straw
from bot.votes.lookup import can_be_handed_in, has_right, may_change
from bot.votes.opening import build_roll, find_opening_obstacle, list_units_without_voter


def routes(site: Site) -> list[Route]:
    async def draft(request: HttpRequest, visit: Visit) -> Response:
        number = request.path_params["number"]
        vote = await site.find(lambda tx: tx.votes.get(number))
        if vote.state is not VoteState.DRAFT:
            return site.redirect(own_path(f"/votes/{number}?{request.url.query}".rstrip("?")) or "/chat")
        return await site.show(visit, "draft.html", lambda tx: _build_page(tx, vote, visit))

    return [Route("/drafts/{number:int}", site.for_members(draft))]


def _build_page(tx: Transaction, vote: Vote, visit: Visit) -> Content | None:
    """The page of a draft; None if the reader may not change it, or its profile no longer exists."""
    speech, reader = visit.speech, visit.find_asker(tx)
    profile = tx.community.profile(vote.rule.profile)
    if profile is None or not may_change(tx, reader, vote):
        return None
    units = build_roll(tx, vote, profile)
    group = tx.groups.get(vote.group_id)
    opens = has_right(reader, MAY_OPEN, vote)
    obstacle = find_opening_obstacle(tx, vote) if opens else None
    why_not = speech.explain(obstacle) if obstacle else None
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
        "instead_of_opening": why_not if opens else drafts.render_who_opens(tx, vote, speech),
        "can_be_changed": drafting.can_be_changed(tx, reader, vote),
        "can_be_handed_in": can_be_handed_in(tx, vote),
    }


def _is_warning(part: Element) -> bool:
    return isinstance(part, Text) and part.style is Style.NOTICE


def _describe_window(tx: Transaction, vote: Vote, profile: Profile, visit: Visit) -> Spans:
    """How long the vote will be open if it starts now or with its meeting."""
    speech = visit.speech
    if vote.opens_at is not None and vote.opens_at > tx.now:
        if not opens_with_meeting(tx, vote):
            return speech.say("Voting opens at its item")
        return speech.say("Opens {at}. Closes {until}.", at=vote.opens_at, until=vote.closes_at)
    closes_at = calculate_close(vote, profile, tx.now)
    at = format_near(closes_at, visit.zone, speech.language)
    if closes_at <= tx.now:
        return speech.say("Its close has passed: {at}. Choose a later one.", at=at)
    return speech.say(
        "Open for {time}, until {at}", time=format_length(closes_at - tx.now, speech.language), at=at
    )
