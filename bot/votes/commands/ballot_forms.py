"""Commands for ballots as forms: one vote, or all open votes of a member at once."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import replace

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
from bot.votes.casting import build_staying_out_refusal, cast_ballot, check_choice, refuse_not_open
from bot.votes.commands.ballots import confirm_ballot, render_cast_ballot
from bot.votes.lookup import find_vote

router = Router()

MOST_AT_ONCE = 20
"""Maximum number of votes in one form. The others follow in the next one."""

_BALLOT = re.compile(rf"{cards.BALLOT}(\d{{1,9}})")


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
    if ctx.member.organisation_id is None and ctx.actor.admitted and not ctx.is_allowed(Action.SEE):
        return eligibility.ask_for_organisation(ctx)
    ctx.authorise(Action.SEE)
    wanted = [find_vote(ctx)] if ctx.text("vote") else list_open_votes(ctx.tx)
    mine = [(vote, *acting) for vote in wanted if (acting := _find_unit(ctx, vote))]
    if mine:
        return Reply(cards.build_ballot_form(ctx.tx, mine[:MOST_AT_ONCE], ctx.l10n, ctx.url))
    if ctx.text("vote"):
        eligibility.refuse_call(wanted[0])
        raise eligibility.build_not_voter_refusal(ctx, wanted[0])
    raise Refusal("You have no pending votes.").offer("See votes", "votes")


def _find_unit(ctx: Context, vote: Vote) -> tuple[Unit, Rank] | None:
    """The unit and rank for which the member can fill in a ballot, if the vote takes one."""
    if vote.rule.kind is Kind.CONSENSUS:
        return None
    acting = ctx.tx.voters.find_unit_of(vote, ctx.member.id)
    if acting is None:
        return None
    is_recused = is_unit_recused(ctx.tx, vote, acting[0])
    if ctx.text("vote"):
        refuse_not_open(vote, ctx.now)
        if is_recused:
            raise build_staying_out_refusal(vote, acting[0])
    return acting if vote.state is VoteState.OPEN and not is_recused else None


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
    """Casts all ballots of a form, in the order of the votes' numbers. Each gets its own answer."""
    ctx.authorise(Action.SEE)
    choices = _read_ballots(ctx)
    if not choices:
        numbers = ctx.request.args.fields.get(STAMP_FIELD, "").split()
        again = numbers if len(numbers) == 1 else ()  # otherwise all that wait
        raise Refusal("You have not chosen anything yet.").offer("Try again", "fill", *again)
    if cards.LOOK in ctx.request.args.fields:
        return Reply(_build_confirmation(ctx, choices))
    if len(choices) == 1:
        ((number, (words, reason)),) = choices.items()
        return confirm_ballot(ctx, cast_ballot(ctx, _read_facts(ctx, number), words, reason), reason)
    body: list[Element] = []
    for number in choices:
        try:
            body += _cast(ctx, number, choices)
        except Refusal as refusal:
            body += _render_refusal(ctx, number, refusal)
    return ctx.done("Your votes", *body, ctx.button("See votes", "votes"))


def _build_confirmation(ctx: Context, choices: Mapping[int, tuple[str, str]]) -> Form:
    """The choices of a form in words, with a button that casts them. Nothing is cast yet."""
    ballots = []
    refused: list[Element] = []
    for number, (words, reason) in choices.items():
        try:
            facts = _read_facts(ctx, number)
            choice = check_choice(ctx, facts, words, reason)
            shown = mark_withdrawn(ctx.tx, facts.vote, ctx.l10n)
            ballots.append(cards.Filled(shown, expect(facts.unit), choice, reason))
        except Refusal as refusal:
            vote = ctx.tx.votes.get(number)
            if len(choices) == 1 or (vote and vote.state is VoteState.OPEN and ctx.now < vote.closes_at):
                raise  # the reader can correct it
            refused += (part for part in _render_refusal(ctx, number, refusal) if isinstance(part, Text))
    form = cards.build_confirmation_form(ballots, ctx.request.args.fields, ctx.l10n)
    return replace(form, intro=(*refused, *form.intro))


def _render_refusal(ctx: Context, number: int, refusal: Refusal) -> list[Element]:
    lines = [refusal.phrase, *((refusal.remedy,) if refusal.remedy else ())]
    buttons = tuple(
        Button(plain(ctx.l10n.phrase(label)), command, args) for label, command, args in refusal.buttons
    )
    return [
        ctx.l10n.text("Vote {number}", Style.HEADING, number=number),
        *(ctx.l10n.paragraph(*ctx.l10n.phrase(line), style=Style.NOTICE) for line in lines),
        Actions(buttons),
    ]


def _read_ballots(ctx: Context) -> dict[int, tuple[str, str]]:
    """Choice and reason by vote number, in order."""
    fields = ctx.request.args.fields
    choices = {
        int(match[1]): (text, convert_to_markdown(ctx, fields.get(f"{cards.REASON}{match[1]}", "")))
        for name, text in fields.items()
        if (match := _BALLOT.fullmatch(name)) and text.strip()
    }
    return dict(sorted(choices.items()))


def _cast(ctx: Context, number: int, choices: Mapping[int, tuple[str, str]]) -> list[Element]:
    cast = cast_ballot(ctx, _read_facts(ctx, number), *choices[number])
    return [
        ctx.l10n.paragraph(name_vote(cast.vote, ctx.l10n), style=Style.HEADING),
        *render_cast_ballot(ctx, cast),
    ]


def _read_facts(ctx: Context, number: int) -> CastingFacts:
    facts = eligibility.read_casting_facts(ctx, number)
    if facts is None:
        raise Refusal("Vote {word} was not found.", word=str(number))
    return facts
