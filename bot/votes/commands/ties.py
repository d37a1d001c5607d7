"""Commands for the chair of a closed vote: break a tie, enter a number for a lot."""

from __future__ import annotations

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.params import VOTE, offer_names
from bot.commands.registry import Router
from bot.domain.counting.motion import NO, YES
from bot.domain.policy import Action, Target
from bot.domain.refusal import Refusal, phrase
from bot.requests import Reply
from bot.votes import officers
from bot.votes.closing import break_tie, draw_lot
from bot.votes.commands.votes import show_outcome
from bot.votes.lookup import find_vote

router = Router()

LARGEST_NUMBER = 10**9


@router.command(
    "tiebreak",
    Action.BREAK_TIE,
    summary="Break the tie of a closed vote, as the chair of its body",
    example="tiebreak 12 yes",
    params=(
        VOTE,
        Param("choice", Takes.WORD, "Decision", options=offer_names("choice", (YES, NO))),
    ),
    title="Break a tie",
)
def tiebreak(ctx: Context) -> Reply:
    """The chair's decision on a tie. It does not count as a ballot."""
    vote = find_vote(ctx)
    ctx.authorise(Action.BREAK_TIE, Target(group_id=vote.group_id))
    choice = ctx.find_spelled("choice", (YES, NO), ctx.text("choice"))
    if choice is None:
        raise Refusal(
            "“{choice}” does not break a tie.", choice=ctx.text("choice"), remedy="Answer “yes” or “no”."
        )
    if break_tie(ctx.tx, vote.id, ctx.seals, ctx.after, ctx.member.id, passed=choice == YES) is None:
        raise Refusal("Vote {number} does not wait for the chair.", number=vote.id).offer(
            "See votes", "votes"
        )
    return show_outcome(ctx, vote)


@router.command(
    "lot",
    Action.DRAW_LOT,
    Action.DRAW_LOT_AS_CHAIR,
    summary="Enter a number for the lot of a closed vote, as its chair",
    example="lot 12 48151623",
    params=(VOTE, Param("number", Takes.WORD, "Number", hint="Any whole number you like")),
    title="Number for the lot",
)
def lot(ctx: Context) -> Reply:
    """Draws a lot from the chair's number and the committed one (RFC 3797)."""
    vote = find_vote(ctx)
    if officers.list_chairs(ctx.tx, vote.group_id):
        ctx.authorise(Action.DRAW_LOT, Target(group_id=vote.group_id))
    else:
        ctx.authorise(Action.DRAW_LOT_AS_CHAIR)
    word = ctx.text("number").strip()
    number = int(word) if word.isascii() and word.isdecimal() and len(word) < 11 else LARGEST_NUMBER + 1
    if number > LARGEST_NUMBER:
        raise Refusal(
            "“{word}” is not a number for a lot.",
            word=word,
            remedy=phrase("Write a whole number from 0 to {most}.", most=LARGEST_NUMBER),
        )
    if draw_lot(ctx.tx, vote.id, ctx.seals, ctx.after, ctx.member.id, number) is None:
        raise Refusal("Vote {number} does not wait for a lot.", number=vote.id).offer("See votes", "votes")
    return show_outcome(ctx, vote)
