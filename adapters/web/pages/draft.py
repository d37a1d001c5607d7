"""The page of a draft vote, on which its mover (the member who proposes it) checks it and opens voting."""

from dataclasses import dataclass

from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from adapters.text.times import format_duration, format_local_time
from adapters.web.site import Site
from adapters.web.visits import RELATIVE_BASE_URL, Content, Visit, sanitise_path
from bot.domain.expecting import expect
from bot.domain.people.people import Member
from bot.domain.votes.votes import Vote, VoteState
from bot.facts.agenda import opens_with_meeting
from bot.facts.item_votes import fit_profile
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Element, Spans, Style, Text
from bot.votes import drafting
from bot.votes.cards import backgrounds, drafts, questions
from bot.votes.cards.ballots import name_option_with_letter
from bot.votes.cards.endorsements import render_subject
from bot.votes.cards.rule_descriptions import (
    describe_effect,
    describe_readers,
    describe_rule,
    describe_straw_poll,
)
from bot.votes.cards.version_files import render_public_file_warning
from bot.votes.draft_buttons import build_draft_offer
from bot.votes.lookup import may_change_draft
from bot.votes.missing_file import render_missing_file_warning
from bot.votes.reach import render_draft_reach
from bot.votes.second_profiles import render_second_profiles_section
from bot.votes.voter_rolls import build_roll, list_units_without_voter


@dataclass(frozen=True, slots=True)
class _PageOpener:
    """Implements `Opener`."""

    tx: Transaction
    member: Member
    l10n: Localizer
    can_send_email: bool


def routes(site: Site) -> list[Route]:
    async def show_draft(request: HttpRequest, visit: Visit) -> Response:
        number = request.path_params["number"]
        vote = await site.read_or_404(visit.viewer, lambda tx: tx.votes.get(number))
        if vote.state is not VoteState.DRAFT:
            vote_path = f"/votes/{number}?{request.url.query}".rstrip("?")
            return site.redirect(sanitise_path(vote_path) or "/chat")
        return await site.read_and_render(visit, "draft.html", lambda tx: _build_page(tx, vote, visit, site))

    return [Route("/drafts/{number:int}", site.require_sign_in(show_draft))]


def _build_page(tx: Transaction, vote: Vote, visit: Visit, site: Site) -> Content | None:
    """Builds the page of a draft.

    Returns None if the reader may not change it, or if its profile (its type of vote) no longer exists.
    """
    l10n = visit.l10n
    reader = visit.find_asker(tx)
    profile = tx.community.find_profile(vote.rule.profile)
    if profile is None or not may_change_draft(tx, reader, vote):
        return None
    # The voter list. Its entries are called units, and are usually organisations.
    eligible_voters = build_roll(tx, vote, fit_profile(tx, vote, profile))
    group = tx.groups.get(vote.group_id)
    buttons, opening_note = build_draft_offer(tx, reader, vote, l10n)
    has_public_board = site.board_visibility == "public"
    missing_file = render_missing_file_warning(tx, reader, vote, l10n, has_public_board=has_public_board)
    units_without_voter = list_units_without_voter(tx, vote, eligible_voters)
    remarks = (
        *drafts.render_warnings(tx, vote, eligible_voters, units_without_voter, l10n),
        *drafts.render_inactive_organisations(tx, vote, l10n),
        *(render_public_file_warning(tx, vote, l10n) if has_public_board else ()),
    )
    opener = _PageOpener(tx, expect(visit.member), l10n, site.can_send_email)
    return {
        "number": vote.id,
        "heading": drafting.format_draft_title(tx, vote, l10n),
        "group": group.title_in(l10n.language),
        "question": questions.describe_question(vote.rule, l10n),
        "about": (
            # What the vote would endorse, if anything.
            *render_subject(tx, vote, l10n, RELATIVE_BASE_URL),
            *(missing_file if visit.stores_files else ()),
            *backgrounds.render_full_background(tx, vote, l10n, RELATIVE_BASE_URL),
        ),
        "until": _describe_voting_period(tx, vote, visit),
        "options": [
            name_option_with_letter(vote.rule, option.key, l10n.language) for option in vote.rule.options
        ],
        # What the result will mean. A straw poll only says that it is not binding.
        "means": next(iter(describe_straw_poll(vote.rule, l10n)), describe_effect(vote.rule, group, l10n)),
        "secrecy": describe_readers(tx, vote, l10n),
        "voters": [unit.name for unit in eligible_voters],
        "rules": describe_rule(vote.rule, len(eligible_voters), l10n),
        "warnings": [*filter(_is_warning, remarks), *render_second_profiles_section(tx, vote, reader, l10n)],
        "remarks": [part for part in remarks if not _is_warning(part)],
        "opening_note": opening_note,
        "reach": None if opening_note else render_draft_reach(opener, vote, eligible_voters),
        "buttons": buttons,
    }


def _is_warning(part: Element) -> bool:
    return isinstance(part, Text) and part.style is Style.NOTICE


def _describe_voting_period(tx: Transaction, vote: Vote, visit: Visit) -> Spans:
    """Says how long the vote will be open if it starts now or with its meeting."""
    l10n = visit.l10n
    if vote.opens_at is not None and vote.opens_at > tx.now:
        if not opens_with_meeting(tx, vote):
            return l10n.say("Voting opens when the meeting reaches this item")
        return l10n.say("Opens {at}. Closes {until}.", at=vote.opens_at, until=vote.closes_at)
    if at_item := drafts.describe_voting_at_item(tx, vote, l10n):
        return at_item
    closes_at = drafts.calculate_draft_deadline(tx, vote)
    at = format_local_time(closes_at, visit.zone, l10n.language)
    if closes_at <= tx.now:
        return l10n.say("The deadline ({at}) has already passed. Choose a later one.", at=at)
    return l10n.say(
        "Open for {time}, until {at}", time=format_duration(closes_at - tx.now, l10n.language), at=at
    )
