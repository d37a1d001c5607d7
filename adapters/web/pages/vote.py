"""The page of a vote: the ballot and the discussion while it is open, and then the result.

An open vote is shown as a panel, the dict with its question, ballot, turnout and rules. For any other vote,
the page renders a card and splits it into sections.

Readers who are not confirmed members only see public results, and only if they may see the board (the page
“Overview”).
"""

from dataclasses import replace

from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from adapters.web.pages.new_vote import find_repeat_path, list_groups_by_form
from adapters.web.parts.vote_panel import build_vote_panel
from adapters.web.public import has_public_page
from adapters.web.site import Site
from adapters.web.visits import RELATIVE_BASE_URL, Content, Visit
from bot.domain.backgrounds import BackgroundSubject
from bot.domain.expecting import expect
from bot.domain.policy import Action, is_allowed
from bot.domain.profiles import Secrecy
from bot.domain.votes.receipts import format_receipt
from bot.domain.votes.remarks import RemarkKind
from bot.domain.votes.votes import COUNTED_STATES, Vote, VoteState
from bot.facts import vote_figures
from bot.facts import votes as facts
from bot.facts.agenda import was_discarded_unseen
from bot.files.cards import render_files
from bot.minutes.cards.persons import anonymise_voters, hide_persons
from bot.ports import Transaction
from bot.views import Card, Element, Spans, Style, Text, plain
from bot.votes.cards import (
    backgrounds,
    channel_message,
    questions,
    remark_forms,
    remarks,
    result_sheet,
    results,
    votes,
)
from bot.votes.cards.officers import build_challenge_actions
from bot.votes.cards.version_files import hide_members_files
from bot.votes.lead_reminders import offer_lead_reminder
from bot.votes.remarks import build_comment_target


def routes(site: Site) -> list[Route]:
    async def show_vote(request: HttpRequest) -> Response:
        visit = await site.start_visit(request)
        number = request.path_params["number"]
        build = _build_page if visit.is_confirmed else _build_public_page
        page = await site.read(visit.viewer, lambda tx: build(tx, number, visit))
        if page is None or not (visit.is_confirmed or site.shows_board(visit)):
            return site.deny_access(request, visit)
        return await site.render_response(
            visit, "vote.html", site.make_renderer(visit, at=f"votes/{number}"), page=page
        )

    return [Route("/votes/{number:int}", show_vote)]


def _build_page(tx: Transaction, number: int, visit: Visit) -> Content | None:
    """Builds the page for a confirmed member.

    Returns None for a draft, which only its mover (the member who proposes it) may see, and for one that was
    discarded before anybody else saw it.
    """
    vote = tx.votes.get(number)
    if vote is None or vote.state is VoteState.DRAFT or was_discarded_unseen(tx, vote):
        return None
    if facts.is_open(tx, vote):
        return {
            "number": vote.id,
            "title": questions.name_vote_with_group(tx, vote, visit.l10n),
            "panel": build_vote_panel(tx, vote, visit),
            "discussion": _build_discussion(tx, vote, visit),
            "remind": offer_lead_reminder(tx, vote, visit.find_asker(tx), visit.l10n),
        }
    if vote.state in COUNTED_STATES:
        card = _render_counted_vote(tx, vote, visit)
    else:
        card = votes.render_vote(tx, vote, visit.l10n, RELATIVE_BASE_URL)
    page = _build_closed_page(tx, vote, card, visit)
    return page | {
        # The path of a form that starts a new vote from this one, or "".
        "again": find_repeat_path(tx, vote, list_groups_by_form(tx, visit)),
        "receipts": _list_own_receipts(tx, vote, visit),
    }


def _list_own_receipts(tx: Transaction, vote: Vote, visit: Visit) -> list[tuple[str, str]]:
    """Returns the reader's receipts, each with its unit's name on the roll. A secret vote shows none.

    The holder of proxies has several. A ballot that the secretariat entered for the reader is theirs too.
    """
    if vote.rule.secrecy is not Secrecy.OPEN:
        return []
    member_id = expect(visit.member).id
    ballots = [ballot for ballot in tx.ballots.list_current(vote.id) if ballot.member_id == member_id]
    unit_and_rank = tx.voters.find_unit_of(vote, member_id)
    unit_ballot = facts.find_own_ballot(tx, vote, *unit_and_rank) if unit_and_rank else None
    if unit_ballot and unit_ballot.is_recorded:
        ballots.append(unit_ballot)
    return [
        (expect(tx.rolls.get_unit(vote.id, ballot.unit)).name, format_receipt(ballot.nonce))
        for ballot in ballots
        if ballot.nonce  # the oldest ballots have no receipt
    ]


def _render_counted_vote(tx: Transaction, vote: Vote, visit: Visit) -> Card:
    """Renders the result, with the offer to challenge it and with the vote's background."""
    card = result_sheet.render_result_sheet(tx, vote, visit.l10n, RELATIVE_BASE_URL)
    if visit.member:
        question, *rest = card.body
        # Insert the offer to challenge the result before the first heading.
        first_heading = next((index for index, part in enumerate(rest) if _is_heading(part)), len(rest))
        challenge = build_challenge_actions(tx, vote, visit.member.id, visit.l10n)
        card = replace(card, body=(question, *rest[:first_heading], *challenge, *rest[first_heading:]))
    if background := backgrounds.render_full_background(tx, vote, visit.l10n, RELATIVE_BASE_URL):
        heading = visit.l10n.text("Background and papers", Style.HEADING)
        card = replace(card, body=(*card.body, heading, *background))
    return card


def _is_heading(element: Element) -> bool:
    return isinstance(element, Text) and element.style is Style.HEADING


def _build_public_page(tx: Transaction, number: int, visit: Visit) -> Content | None:
    """Builds the page for visitors, or returns None if the result is not public.

    It shows a final result of the global meeting. It leaves out people's names, the files of the vote's
    background, and other files that are only for members.
    """
    vote = tx.votes.get(number)
    if vote is None or not has_public_page(tx, vote):
        return None
    result_card = channel_message.render_result(tx, vote, visit.l10n, RELATIVE_BASE_URL)
    background_file_lines = render_files(
        tx.backgrounds.get(BackgroundSubject.VOTE, vote.id).files, visit.l10n, RELATIVE_BASE_URL
    )
    body = hide_members_files(tx, vote, result_card.body, visit.l10n, RELATIVE_BASE_URL)
    public_elements = tuple(element for element in body if element not in background_file_lines)
    anonymised_elements = hide_persons(anonymise_voters(public_elements, visit.l10n))
    card = replace(
        result_card, body=(*anonymised_elements, *result_sheet.render_arithmetic(tx, vote, visit.l10n))
    )
    return _build_closed_page(tx, vote, card, visit)


def _build_closed_page(tx: Transaction, vote: Vote, card: Card, visit: Visit) -> Content:
    """Builds the page from a card, whose first element is the question.

    The rest is split at its headings into "parts", which are (heading, elements) pairs. The line with the
    result is taken out of those, because the page shows it on its own.
    """
    figures = vote_figures.find_shown_figures(tx, vote) if vote.state in COUNTED_STATES else None
    result: Spans = ()
    if figures and vote.result:
        result = results.describe_short_result(vote.rule, vote.result, figures, visit.l10n)
    question, *rest = card.body
    current_elements: list[Element] = []
    parts = [("", current_elements)]
    for element in rest:
        if isinstance(element, Text) and element.style is Style.HEADING:
            current_elements = []
            parts.append((plain(element.spans), current_elements))
        elif not (result and _begins_with(element, result)):
            current_elements.append(element)
    return {
        "number": vote.id,
        "title": card.title,
        "panel": None,
        "question": question.spans if isinstance(question, Text) else (card.title,),
        "result": result,
        "parts": parts,
        "can_be_checked": vote.state in COUNTED_STATES,
        "again": "",
        "receipts": [],
    }


def _begins_with(element: Element, spans: Spans) -> bool:
    return isinstance(element, Text) and element.spans[: len(spans)] == spans


def _build_discussion(tx: Transaction, vote: Vote, visit: Visit) -> Content:
    """Returns the remarks on a vote, and the forms to add one if the reader may comment."""
    reader = visit.find_asker(tx)
    may_comment = is_allowed(reader, Action.COMMENT, build_comment_target(tx, vote, expect(visit.member)))
    # One form adds a comment, and the other says that the question is unclear.
    kinds = (RemarkKind.COMMENT, RemarkKind.UNCLEAR) if may_comment else ()
    return {
        "remarks": remarks.render_discussion(tx, vote, visit.l10n, reader),
        "forms": [remark_forms.build_remark_form(vote, kind, visit.l10n) for kind in kinds],
    }
