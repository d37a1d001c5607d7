"""Commands for the chair of a closed vote: break a tie, enter a number for a lot."""

from __future__ import annotations

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.params import offer_names
from bot.commands.registry import Router
from bot.domain.counting.motion import NO, YES
from bot.domain.policy import Action, Target
from bot.domain.refusal import Refusal, phrase
from bot.domain.votes.history import awaits_chair, awaits_lot
from bot.domain.votes.votes import VoteState
from bot.facts.votes import lock_vote
from bot.requests import Reply
from bot.votes import officers
from bot.votes.cards.questions import quote_question
from bot.votes.choosers import choose_vote
from bot.votes.closing import break_tie, draw_lot, is_too_late
from bot.votes.commands.votes import show_outcome
from bot.votes.lookup import find_vote

router = Router()

LARGEST_NUMBER = 10**9
_CLOSED = choose_vote(VoteState.CLOSED)


def _require_tie(ctx: Context) -> None:
    vote = find_vote(ctx)
    ctx.authorise(Action.BREAK_TIE, Target(group_id=vote.group_id))
    vote = lock_vote(ctx.tx, vote.id)
    if not awaits_chair(vote) or is_too_late(ctx.tx, vote, ctx.member.id):
        raise Refusal("Vote {number} does not wait for the chair.", number=vote.id).offer(
            "See votes", "votes"
        )


@router.command(
    "tiebreak",
    Action.BREAK_TIE,
    summary="Break the tie of a closed vote, as the chair of its body",
    example="tiebreak 12 yes",
    params=(
        _CLOSED,
        Param("choice", Takes.WORD, "Decision", options=offer_names("choice", (YES, NO))),
    ),
    title="Break a tie",
    submit="Break the tie",
    requires=_require_tie,
)
def tiebreak(ctx: Context) -> Reply:
    """The chair's decision on a tie. It does not count as a ballot."""
    vote = find_vote(ctx)
    choice = ctx.find_spelled("choice", (YES, NO), ctx.text("choice"))
    if choice is None:
        raise Refusal(
            "“{choice}” does not break a tie.", choice=ctx.text("choice"), remedy="Answer “yes” or “no”."
        )
    ctx.confirm(
        ctx.l10n.words("Break the tie of vote {number}?", number=vote.id),
        quote_question(vote, ctx.l10n),
        ctx.l10n.text(
            "You decide: {choice}. You cannot undo this.",
            choice=ctx.l10n.name("choice", choice).capitalize(),
        ),
        yes=ctx.l10n.words("Break the tie"),
        erases=True,  # a typed “yes” could be meant as the decision
    )
    break_tie(ctx.tx, vote.id, ctx.seals, ctx.after, ctx.member.id, passed=choice == YES)
    return show_outcome(ctx, vote)


def _require_pending_lot(ctx: Context) -> None:
    vote = find_vote(ctx)
    if officers.list_chairs(ctx.tx, vote.group_id):
        ctx.authorise(Action.DRAW_LOT, Target(group_id=vote.group_id))
    else:
        ctx.authorise(Action.DRAW_LOT_AS_CHAIR)
    vote = lock_vote(ctx.tx, vote.id)
    if not awaits_lot(vote) or is_too_late(ctx.tx, vote, ctx.member.id):
        raise Refusal("Vote {number} does not wait for a lot.", number=vote.id).offer("See votes", "votes")


@router.command(
    "lot",
    Action.DRAW_LOT,
    Action.DRAW_LOT_AS_CHAIR,
    summary="Enter a number for the lot of a closed vote, as its chair",
    example="lot 12 48151623",
    params=(_CLOSED, Param("number", Takes.WORD, "Number", hint="Any whole number you like")),
    title="Number for the lot",
    submit="Draw the lot",
    requires=_require_pending_lot,
)
def lot(ctx: Context) -> Reply:
    """Draws a lot from the chair's number and the committed one (RFC 3797)."""
    vote = find_vote(ctx)
    word = ctx.text("number").strip()
    number = int(word) if word.isascii() and word.isdecimal() and len(word) < 11 else LARGEST_NUMBER + 1
    if number > LARGEST_NUMBER:
        raise Refusal(
            "“{word}” is not a number for a lot.",
            word=word,
            remedy=phrase("Write a whole number from 0 to {most}.", most=LARGEST_NUMBER),
        )
    # The question comes before the draw. Otherwise the chair could try numbers and read who would win.
    ctx.confirm(
        ctx.l10n.words("Draw the lot of vote {number}?", number=vote.id),
        quote_question(vote, ctx.l10n),
        ctx.l10n.text("Your number is {number}. You cannot undo this.", number=str(number)),
        yes=ctx.l10n.words("Draw the lot"),
    )
    draw_lot(ctx.tx, vote.id, ctx.seals, ctx.after, ctx.member.id, number)
    return show_outcome(ctx, vote)
