"""The command with which the secretariat records a ballot on written instruction."""

from __future__ import annotations

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.params import ORGANISATION, read_letter
from bot.commands.registry import Router
from bot.domain.expecting import expect
from bot.domain.keys import Key
from bot.domain.people.delegations import Rank
from bot.domain.policy import Action
from bot.domain.profiles import Secrecy
from bot.domain.refusal import Refusal
from bot.domain.votes.ballots import CastOutcome
from bot.domain.votes.history import StepKind
from bot.domain.votes.receipts import create_nonce
from bot.domain.votes.votes import NOBODY, Ballot, Unit, Vote, VoteState
from bot.facts.votes import find_voting_unit, lock_vote
from bot.requests import Reply
from bot.views import Style, Text
from bot.votes.cards.ballots import name_choice
from bot.votes.cards.notices import BallotRecorded
from bot.votes.cards.votes import render_participation
from bot.votes.casting import refuse_not_open, seal_ballot
from bot.votes.choices import read_choice
from bot.votes.choosers import choose_vote
from bot.votes.lookup import find_vote
from bot.votes.notifying import inform_members

router = Router()


def _require_recordable(ctx: Context) -> None:
    vote = lock_vote(ctx.tx, find_vote(ctx).id)
    refuse_not_open(vote, ctx.tx.now)
    if not vote.rule.recorded:
        raise Refusal("In vote {number}, the secretariat cannot record votes.", number=vote.id)


@router.command(
    "ballot",
    Action.ADMINISTER,
    summary="Record the vote of an organisation that cannot get online",
    example="ballot 12 “Blue Ridge Relief” yes letter “mail of 3 May”",
    params=(
        choose_vote(VoteState.OPEN),
        ORGANISATION,
        Param("choice", Takes.TEXT, "Choice"),
        Param(
            "letter",
            Takes.LINE,
            "Written instruction",
            after="letter",
            hint="Where the organisation’s written instruction is kept",
        ),
    ),
    title="Record a vote",
    submit="Record the vote",
    never_asks=True,
    requires=_require_recordable,
)
def ballot(ctx: Context) -> Reply:
    """Records a unit's ballot on written instruction. The delegate's own ballot replaces it."""
    vote = find_vote(ctx)
    unit = _find_unit(ctx, vote)
    if any(
        ballot.unit == unit.id and not ballot.is_recorded
        for ballot in ctx.tx.ballots.current_ballots(vote.id)
    ):
        raise Refusal("{organisation} has already voted itself. That vote counts.", organisation=unit.name)
    reference = read_letter(ctx)
    choice = read_choice(ctx, vote, ctx.text("choice"))
    ctx.exact["choice"] = choice
    recorded = Ballot(unit.id, Rank.DELEGATE, choice, NOBODY, NOBODY, ctx.tx.now, nonce=create_nonce())
    ctx.tx.casting.cast(vote.id, seal_ballot(ctx, vote, recorded), CastOutcome.COUNTED)
    ctx.tx.vote_history.add_step(vote.id, StepKind.RECORDED, ctx.member.id, unit.id, reference)
    details = {"choice": recorded.choice} if vote.rule.secrecy is Secrecy.OPEN else {}
    ctx.tx.log.append(
        "ballot-recorded",
        Key.VOTE.of(vote.id),
        {"unit": unit.id, "letter": ctx.quote(reference), **details},
        ctx.member.id,
        recorded.nonce,
    )
    voters = [ctx.tx.people.member(m) for m, _ in ctx.tx.voters.of_unit(vote, unit.id)]
    inform_members(ctx.tx, BallotRecorded(vote.id), voters, unit.id, len(ctx.tx.vote_history.steps(vote.id)))
    return ctx.done(
        "Vote recorded",
        ctx.l10n.text(
            "Vote {number}: recorded for {organisation}, as written in {letter}.",
            organisation=unit.name,
            number=vote.id,
            letter=reference,
        ),
        _render_choice(ctx, vote, choice),
        ctx.l10n.text("Its delegate can still change it until {at}.", Style.MUTED, at=vote.closes_at),
        *render_participation(ctx.tx, vote, ctx.l10n),
    )


def _render_choice(ctx: Context, vote: Vote, choice: str) -> Text | None:
    """Replies are stored, so this one must not contain a secret choice."""
    if vote.rule.secrecy is not Secrecy.OPEN:
        return None
    return ctx.l10n.text("Recorded choice: {choice}", choice=name_choice(vote.rule, choice, ctx.l10n))


def _find_unit(ctx: Context, vote: Vote) -> Unit:
    organisation = expect(ctx.organisation())
    top = find_voting_unit(ctx.tx, organisation.id)
    unit = ctx.tx.rolls.get_unit(vote.id, top.id)
    if unit is None:
        raise Refusal("{organisation} is not in vote {number}.", organisation=top.name, number=vote.id)
    if unit.id in ctx.tx.ballots.recused_units(vote.id):
        raise Refusal("{organisation} already stays out of this vote.", organisation=unit.name)
    if organisation.is_person and not organisation.unlisted and not ctx.tx.voters.of_unit(vote, unit.id):
        raise Refusal("Observers and guests do not vote in their group.")
    return unit
