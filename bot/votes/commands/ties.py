"""Commands with which the chair settles a tie: by a casting vote, or by a random draw (a “lot”).

The chair is that of the vote's group. If the group has none, the community's chair runs a draw
(`DRAW_LOT_AS_CHAIR`).
"""

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.params import build_translated_options
from bot.commands.registry import Router
from bot.domain.counting.motion import NO, YES
from bot.domain.policy import Action, Target
from bot.domain.refusal import Refusal, phrase
from bot.domain.votes.history import awaits_chair, awaits_random_draw
from bot.domain.votes.votes import VoteState
from bot.facts.privacy import find_private_group_id
from bot.facts.votes import lock_vote
from bot.requests import Reply
from bot.votes import officers
from bot.votes.cards.questions import quote_question
from bot.votes.closing import break_tie, draw_lot, is_past_chair_deadline
from bot.votes.commands.votes import show_outcome
from bot.votes.lookup import require_vote
from bot.votes.vote_parameter import build_vote_param

router = Router()

MAX_DRAW_NUMBER = 10**9
_CLOSED_VOTE_PARAM = build_vote_param(VoteState.CLOSED)


def _require_tie(ctx: Context) -> None:
    vote = require_vote(ctx)
    ctx.authorise(Action.BREAK_TIE, Target(group_id=vote.group_id))
    vote = lock_vote(ctx.tx, vote.id)
    if not awaits_chair(vote) or is_past_chair_deadline(ctx.tx, vote, ctx.member.id):
        raise Refusal("Vote {number} has no tie to break.", number=vote.id).offer("See votes", "votes")


@router.command(
    "tiebreak",
    Action.BREAK_TIE,
    summary="Use your casting vote as chair to break a tie",
    example="tiebreak 12 yes",
    params=(
        _CLOSED_VOTE_PARAM,
        Param("choice", Takes.WORD, "Decision", options=build_translated_options("choice", (YES, NO))),
    ),
    title="Break a tie",
    submit="Break the tie",
    requires=_require_tie,
)
def tiebreak(ctx: Context) -> Reply:
    """Records the chair's decision on a tie. It does not count as a ballot."""
    vote = require_vote(ctx)
    choice = ctx.find_choice("choice", (YES, NO), ctx.text("choice"))
    if choice is None:
        raise Refusal(
            "“{choice}” is not a valid casting vote.",
            choice=ctx.text("choice"),
            remedy="Answer “yes” or “no”.",
        )
    ctx.confirm(
        ctx.l10n.words("Break the tie in vote {number}?", number=vote.id),
        quote_question(vote, ctx.l10n),
        ctx.l10n.text(
            "Your casting vote: {choice}. You cannot undo this.",
            choice=ctx.l10n.name("choice", choice).capitalize(),
        ),
        yes=ctx.l10n.words("Break the tie"),
        # With `erases`, only a press confirms. A typed “yes” could be meant as the casting vote.
        erases=True,
    )
    break_tie(ctx.tx, vote.id, ctx.seals, ctx.after_vote, ctx.member.id, passed=choice == YES)
    return show_outcome(ctx, vote)


def _require_pending_draw(ctx: Context) -> None:
    vote = require_vote(ctx)
    if officers.list_chairs(ctx.tx, vote.group_id):
        ctx.authorise(Action.DRAW_LOT, Target(group_id=vote.group_id))
    else:
        ctx.authorise(Action.DRAW_LOT_AS_CHAIR, Target(group_id=find_private_group_id(ctx.tx, vote)))
    vote = lock_vote(ctx.tx, vote.id)
    if not awaits_random_draw(vote) or is_past_chair_deadline(ctx.tx, vote, ctx.member.id):
        refusal = Refusal("Vote {number} does not need a random draw.", number=vote.id)
        raise refusal.offer("See votes", "votes")


@router.command(
    "lot",
    Action.DRAW_LOT,
    Action.DRAW_LOT_AS_CHAIR,
    summary="As chair, enter a number for the random draw that breaks a tie",
    example="lot 12 48151623",
    params=(_CLOSED_VOTE_PARAM, Param("number", Takes.WORD, "Number", hint="Enter any whole number")),
    title="Number for random draw",
    submit="Run random draw",
    requires=_require_pending_draw,
)
def lot(ctx: Context) -> Reply:
    """Runs the random draw (RFC 3797).

    It combines the chair's number with a random number to which Plenary committed when the vote opened.
    """
    vote = require_vote(ctx)
    number = _read_draw_number(ctx)
    # Ask for confirmation before the draw. Otherwise the chair could try numbers and see who would win.
    ctx.confirm(
        ctx.l10n.words("Run the random draw for vote {number}?", number=vote.id),
        quote_question(vote, ctx.l10n),
        ctx.l10n.text("You entered the number {number}. You cannot undo this.", number=str(number)),
        yes=ctx.l10n.words("Run random draw"),
    )
    draw_lot(ctx.tx, vote.id, ctx.seals, ctx.after_vote, ctx.member.id, number)
    return show_outcome(ctx, vote)


def _read_draw_number(ctx: Context) -> int:
    word = ctx.text("number").strip()
    is_short_number = word.isascii() and word.isdecimal() and len(word) <= 10
    if not is_short_number or int(word) > MAX_DRAW_NUMBER:
        raise Refusal(
            "“{word}” is not a valid number for the random draw.",
            word=word,
            remedy=phrase("Enter a whole number between 0 and {most}.", most=MAX_DRAW_NUMBER),
        )
    return int(word)
