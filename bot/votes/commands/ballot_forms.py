"""Commands to fill in and submit a ballot form, for one vote or for all of a member's open votes.

`fill` shows the form, and its submit button runs `cast`. A member votes for a `Unit`, with the rank of
delegate or alternate. A unit is recused if it stays out of a vote because of a conflict of interest.
"""

import re
from collections.abc import Mapping
from dataclasses import replace
from typing import NamedTuple

from bot.commands.command import Effect
from bot.commands.context import Context
from bot.commands.params import VOTE_PARAM
from bot.commands.registry import Router
from bot.commands.rich_text import convert_to_markdown
from bot.domain.expecting import expect
from bot.domain.people.delegations import Rank
from bot.domain.policy import Action
from bot.domain.profiles import Kind
from bot.domain.refusal import Refusal
from bot.domain.votes.stamps import STAMP_FIELD
from bot.domain.votes.votes import Unit, Vote, VoteState
from bot.facts.votes import is_unit_recused, list_open_votes
from bot.ports.votes import CastingFacts
from bot.requests import Reply
from bot.views import Actions, Button, Element, Form, Style, Text, plain
from bot.votes import eligibility
from bot.votes.cards import ballot_forms as cards
from bot.votes.cards.questions import name_vote
from bot.votes.cards.withdrawals import mark_withdrawn
from bot.votes.casting import build_recusal_refusal, cast_ballot, check_choice, require_open_vote
from bot.votes.commands.ballots import confirm_ballot, render_cast_ballot
from bot.votes.lookup import require_vote

router = Router()

MAX_VOTES_PER_FORM = 20
"""Maximum number of votes in one form. The others follow in the next one."""

_BALLOT_FIELD = re.compile(rf"{cards.BALLOT_FIELD_PREFIX}(\d{{1,9}})")
"""Matches the name of a form field that holds a choice, such as "vote12". The group is the vote's number."""


class _FormBallot(NamedTuple):
    """What the voter has entered in the form for one vote."""

    choice_text: str
    reason: str


@router.command(
    "fill",
    Action.SEE,
    Action.CAST,
    effect=Effect.READS,
    summary="Fill in your ballot for one vote, or for all your pending votes",
    example="fill 12",
    params=(replace(VOTE_PARAM, optional=True),),
    is_part_of_ballot=True,
)
def fill(ctx: Context) -> Reply:
    # An admitted sender has signed in on the web, or uses a chat workspace that Plenary accepts.
    needs_organisation = ctx.member.organisation_id is None and ctx.actor.admitted
    if needs_organisation and not ctx.is_allowed(Action.SEE):
        return eligibility.ask_for_organisation(ctx)
    ctx.authorise(Action.SEE)
    votes = [require_vote(ctx)] if ctx.text("vote") else list_open_votes(ctx.tx)
    votes_to_fill = []
    for vote in votes:
        if unit_and_rank := _find_unit_and_rank(ctx, vote):
            unit, rank = unit_and_rank
            votes_to_fill.append((vote, unit, rank))
    if votes_to_fill:
        return Reply(cards.build_ballot_form(ctx.tx, votes_to_fill[:MAX_VOTES_PER_FORM], ctx.l10n, ctx.url))
    if ctx.text("vote"):
        (named_vote,) = votes
        eligibility.refuse_consensus_call(named_vote)
        raise eligibility.build_not_voter_refusal(ctx, named_vote)
    raise Refusal("You have no pending votes.").offer("See votes", "votes")


def _find_unit_and_rank(ctx: Context, vote: Vote) -> tuple[Unit, Rank] | None:
    """Returns the unit and rank for which the member can fill in a ballot, or None if they cannot.

    If the request names this vote, it raises a refusal when the vote is not open or the unit is recused.
    """
    if vote.rule.kind is Kind.CONSENSUS:
        return None
    unit_and_rank = ctx.tx.voters.find_unit_of(vote, ctx.member.id)
    if unit_and_rank is None:
        return None
    unit, _ = unit_and_rank
    is_recused = is_unit_recused(ctx.tx, vote, unit)
    if ctx.text("vote"):
        require_open_vote(vote, ctx.now)
        if is_recused:
            raise build_recusal_refusal(vote, unit)
    return unit_and_rank if vote.state is VoteState.OPEN and not is_recused else None


@router.command(
    "cast",
    Action.SEE,
    Action.CAST,
    effect=Effect.REPEATS,
    hidden=True,
    summary="Submit the votes you entered in a form",
    example="cast",
    never_asks=True,
    is_part_of_ballot=True,
)
def cast_(ctx: Context) -> Reply:
    """Casts all ballots of a form, in the order of the votes' numbers.

    Each ballot gets its own section in the reply, so one that is refused does not stop the others.
    """
    ctx.authorise(Action.SEE)
    form_fields = ctx.request.args.fields
    ballots = _read_ballots(ctx)
    if not ballots:
        vote_numbers = form_fields.get(STAMP_FIELD, "").split()  # a hidden field lists the form's votes
        retry_args = vote_numbers if len(vote_numbers) == 1 else ()  # no number means all open votes
        raise Refusal("You have not chosen anything yet.").offer("Try again", "fill", *retry_args)
    # A form has this field if the voter is to review their choices first, as for a ranking in Teams.
    if cards.PREVIEW_FIELD in form_fields:
        return Reply(_build_confirmation(ctx, ballots))
    if len(ballots) == 1:
        number, ballot = next(iter(ballots.items()))
        cast = cast_ballot(ctx, _require_casting_facts(ctx, number), ballot.choice_text, ballot.reason)
        return confirm_ballot(ctx, cast, ballot.reason)
    body: list[Element] = []
    for number, ballot in ballots.items():
        try:
            body += _cast_and_render(ctx, number, ballot)
        except Refusal as refusal:
            body += _render_refusal(ctx, number, refusal)
    return ctx.done("Your votes", *body, ctx.button("See votes", "votes"))


def _build_confirmation(ctx: Context, ballots: Mapping[int, _FormBallot]) -> Form:
    """Builds a form that spells out the choices, with a button that casts them. Nothing is cast yet.

    `ballots` is keyed by vote number. If one of several votes is no longer open, the form only says so, and
    the voter can still cast the others.
    """
    checked_ballots = []
    refusal_lines: list[Element] = []
    for number, (choice_text, reason) in ballots.items():
        try:
            casting_facts = _require_casting_facts(ctx, number)
            choice = check_choice(ctx, casting_facts, choice_text, reason)
            marked_vote = mark_withdrawn(
                ctx.tx, casting_facts.vote, ctx.l10n
            )  # labels candidates who have withdrawn
            checked_ballots.append(
                cards.FilledBallot(marked_vote, expect(casting_facts.unit), choice, reason)
            )
        except Refusal as refusal:
            vote = ctx.tx.votes.get(number)
            is_still_open = vote is not None and vote.state is VoteState.OPEN and ctx.now < vote.closes_at
            if len(ballots) == 1 or is_still_open:
                raise  # the voter can correct it
            section = _render_refusal(ctx, number, refusal)
            refusal_lines += [part for part in section if isinstance(part, Text)]  # without its buttons
    form = cards.build_confirmation_form(checked_ballots, ctx.request.args.fields, ctx.l10n)
    return replace(form, intro=(*refusal_lines, *form.intro))


def _render_refusal(ctx: Context, number: int, refusal: Refusal) -> list[Element]:
    lines = [refusal.phrase]
    if refusal.remedy:
        lines.append(refusal.remedy)
    buttons = tuple(
        Button(plain(ctx.l10n.phrase(label)), command, args) for label, command, args in refusal.buttons
    )
    return [
        ctx.l10n.text("Vote {number}", Style.HEADING, number=number),
        *(ctx.l10n.paragraph(*ctx.l10n.phrase(line), style=Style.NOTICE) for line in lines),
        Actions(buttons),
    ]


def _read_ballots(ctx: Context) -> dict[int, _FormBallot]:
    """Returns the form's choice and reason for each vote number, in order. Skips votes without a choice."""
    form_fields = ctx.request.args.fields
    ballots = {}
    for name, text in form_fields.items():
        match = _BALLOT_FIELD.fullmatch(name)
        if match and text.strip():
            number = match[1]
            reason = convert_to_markdown(ctx, form_fields.get(f"{cards.REASON_FIELD}{number}", ""))
            ballots[int(number)] = _FormBallot(text, reason)
    return dict(sorted(ballots.items()))


def _cast_and_render(ctx: Context, number: int, ballot: _FormBallot) -> list[Element]:
    """Casts one of the form's ballots, and returns its section of the reply."""
    cast = cast_ballot(ctx, _require_casting_facts(ctx, number), ballot.choice_text, ballot.reason)
    return [
        ctx.l10n.paragraph(name_vote(cast.vote, ctx.l10n), style=Style.HEADING),
        *render_cast_ballot(ctx, cast),
    ]


def _require_casting_facts(ctx: Context, number: int) -> CastingFacts:
    """Returns the vote with the sender's unit, rank and current ballot.

    Refuses an unknown vote, and a sender who cannot vote in it.
    """
    facts = eligibility.read_casting_facts(ctx, number)
    if facts is None:
        raise Refusal("Vote {word} was not found.", word=str(number))
    return facts
