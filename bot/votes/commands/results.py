"""Commands for the chair of a closed vote: break a tie, enter a number for a lot."""

from __future__ import annotations

from bot.commands.context import Context, Param, Takes
from bot.commands.params import VOTE, offer_names
from bot.commands.registry import Router
from bot.domain.counting.motion import NO, YES
from bot.domain.keys import Key
from bot.domain.people.delegations import Rank
from bot.domain.policy import Action, Target
from bot.domain.refusal import NotAllowed, Refusal, phrase
from bot.domain.votes import history as rules
from bot.domain.votes.votes import Unit, Vote, VoteState
from bot.facts.prompts import renew_requests
from bot.facts.votes import lock_vote, read_vote
from bot.ports import Transaction
from bot.requests import Reply
from bot.votes import prompts
from bot.votes.cards import channel_message
from bot.votes.cards import votes as cards
from bot.votes.closing import announce, break_tie, draw_lot, finalise
from bot.votes.commands.closing import REASON, void_vote
from bot.votes.lookup import find_vote

router = Router()

LARGEST_NUMBER = 10**9
_RULINGS = ("upheld", "dismissed")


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
    return _show_result(ctx, vote)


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
    if prompts.body_chairs(ctx.tx, vote.group_id):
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
    return _show_result(ctx, vote)


@router.command(
    "challenge",
    Action.TAKE_PART,
    summary="Challenge the result of a vote before it is final",
    example="challenge 12 An organisation that had signed up could not vote.",
    params=(VOTE, REASON),
    title="Challenge a result",
)
def challenge(ctx: Context) -> Reply:
    vote = lock_vote(ctx.tx, find_vote(ctx).id)
    unit = _delegate_on_the_roll(ctx, vote)
    _refuse_unchallengeable(ctx, vote)
    if any(step.unit == unit.id for step in rules.open_challenges(ctx.tx.vote_history.steps(vote.id))):
        raise Refusal("{organisation} has challenged this result already.", organisation=unit.name)
    reason = rules.checked_reason(ctx.text("reason"))
    ctx.tx.vote_history.add_step(vote.id, rules.StepKind.CHALLENGED, ctx.member.id, unit.id, reason)
    told = (*prompts.certifiers(ctx.tx), ctx.tx.people.member(vote.mover_id))
    prompts.ask_officers(ctx.tx, vote, prompts.CHALLENGED, prompts.challenge_judges(ctx.tx, vote), unit.id)
    prompts.inform_members(ctx.tx, vote, prompts.CHALLENGED, told, unit.id)
    ctx.log("vote-challenged", Key.VOTE.of(vote.id), unit=unit.id)
    return ctx.done(
        "Challenged",
        ctx.speech.text(
            "{organisation} challenges the result of vote {number}.", organisation=unit.name, number=vote.id
        ),
        ctx.speech.text("The result is not final until this is decided. I have told those who decide."),
        ctx.button("See result", "result", str(vote.id)),
    )


def _delegate_on_the_roll(ctx: Context, vote: Vote) -> Unit:
    acting = ctx.tx.voters.find_unit_of(vote, ctx.member.id) if vote.opened_at else None
    if acting is None or acting[1] is not Rank.DELEGATE:
        raise NotAllowed("Only delegates in vote {number} can challenge it.", number=vote.id)
    return acting[0]


def _refuse_unchallengeable(ctx: Context, vote: Vote) -> None:
    until = rules.challengeable_until(vote, ctx.tx.vote_history.steps(vote.id))
    if not vote.rule.certified or not vote.rule.challenge or until is None:
        raise Refusal(
            "Vote {number} cannot be challenged. Its result is not settled, or its rules do not allow it.",
            number=vote.id,
        )
    if ctx.now >= until:
        raise Refusal(
            "It is too late for that. Vote {number} could be challenged until {at}.", number=vote.id, at=until
        )


@router.command(
    "ruling",
    Action.RULE_ON_CHALLENGE,
    Action.RULE_AS_CHAIR,
    summary="Say how a challenge was decided",
    example="ruling 12 rejected Everybody who had signed up could vote.",
    params=(
        VOTE,
        Param("decision", Takes.WORD, "Decision", options=offer_names("ruling", _RULINGS)),
        REASON,
    ),
    title="Decide a challenge",
)
def ruling(ctx: Context) -> Reply:
    """Records the decision about a challenge. If accepted, the vote is void. The mover may not decide."""
    vote = find_vote(ctx)
    body = prompts.challenge_body(ctx.tx, vote)
    if body is None:
        ctx.authorise(Action.RULE_AS_CHAIR)
    else:
        ctx.authorise(Action.RULE_ON_CHALLENGE, Target(group_id=body))
    if vote.mover_id == ctx.member.id:
        raise NotAllowed("You proposed this vote, so somebody else decides on the challenge.")
    upheld, reason = _is_upheld(ctx), rules.checked_reason(ctx.text("reason"))
    vote = lock_vote(ctx.tx, find_vote(ctx).id)
    waiting = rules.open_challenges(ctx.tx.vote_history.steps(vote.id))
    if vote.state is not VoteState.CLOSED or not waiting:
        raise Refusal("No challenge to vote {number} waits to be decided.", number=vote.id)
    if upheld:
        void_vote(ctx.tx, vote, ctx.after, ctx.member.id, reason, rules.StepKind.UPHELD)
    else:
        ctx.tx.vote_history.add_step(vote.id, rules.StepKind.DISMISSED, ctx.member.id, reason=reason)
        ctx.log("challenge-dismissed", Key.VOTE.of(vote.id), reason=ctx.quote(reason))
        announce(ctx.tx, vote, ctx.after)
    _tell_ruled(ctx, vote, [s.member_id for s in waiting])
    return _show_result(ctx, vote)


def _is_upheld(ctx: Context) -> bool:
    if decision := ctx.find_spelled("ruling", _RULINGS, ctx.text("decision")):
        return decision == "upheld"
    raise Refusal(
        "“{word}” is not a decision on a challenge.",
        word=ctx.text("decision"),
        remedy="Write “accepted” or “rejected”, then the reason.",
    )


def _tell_ruled(ctx: Context, vote: Vote, challengers: list[int | None]) -> None:
    people = [ctx.tx.people.member(m) for m in (vote.mover_id, *challengers) if m is not None]
    told = (m for m in (*people, *prompts.certifiers(ctx.tx)) if m.id != ctx.member.id)
    prompts.inform_members(ctx.tx, vote, prompts.RULED, told, len(ctx.tx.vote_history.steps(vote.id)))


@router.command(
    "certify",
    Action.CERTIFY,
    Action.CERTIFY_AS_CHAIR,
    summary="Make the result of a vote final once nobody can challenge it any more",
    example="make final 12",
    params=(VOTE,),
    title="Make a result final",
    tells=True,
)
def certify(ctx: Context) -> Reply:
    """Makes a result final. Only now does a plenary vote endorse something."""
    ctx.authorise(Action.CERTIFY if ctx.tx.people.list_with_role("secretary") else Action.CERTIFY_AS_CHAIR)
    vote = lock_vote(ctx.tx, find_vote(ctx).id)
    ready = rules.certificate_state(vote, ctx.tx.vote_history.steps(vote.id), ctx.now)
    if ready is not rules.Certificate.READY:
        raise _not_ready_refusal(ready, vote, ctx.tx)
    ctx.tx.votes.set_state(vote.id, VoteState.CERTIFIED)
    ctx.tx.vote_history.add_step(vote.id, rules.StepKind.CERTIFIED, ctx.member.id)
    ctx.tx.timers.cancel(Key.VOTE.of(vote.id, "certify"))
    ctx.log("vote-certified", Key.VOTE.of(vote.id))
    renew_requests(ctx.tx, prompts.CERTIFY, vote.id)
    certified = read_vote(ctx.tx, vote.id)
    announce(ctx.tx, certified, ctx.after)
    finalise(ctx.tx, certified, ctx.seals, ctx.after)
    if ctx.in_chat:  # a page has said it next to the button
        ctx.loses = ctx.speech.text("A final result can no longer be challenged or changed.")
    return _show_result(ctx, vote)


def _not_ready_refusal(why: rules.Certificate, vote: Vote, tx: Transaction) -> Refusal:
    match why:
        case rules.Certificate.UNSETTLED:
            return Refusal("Vote {number} has no final result yet.", number=vote.id)
        case rules.Certificate.CHALLENGED:
            return Refusal(
                "A challenge to vote {number} waits to be decided.",
                number=vote.id,
                remedy="It can be made final once that is done.",
            )
        case rules.Certificate.CHALLENGEABLE:
            until = rules.challengeable_until(vote, tx.vote_history.steps(vote.id))
            return Refusal(
                "Vote {number} cannot be final yet. It can be challenged until {at}. "
                "Make it final after that.",
                number=vote.id,
                at=until or vote.closes_at,
            )
        case _:
            return Refusal("Vote {number} has nothing to make final.", number=vote.id)


def _show_result(ctx: Context, vote: Vote) -> Reply:
    current = read_vote(ctx.tx, vote.id)
    if current.state is VoteState.VOID:
        return Reply(cards.render_vote(ctx.tx, current, ctx.speech, ctx.url))
    return Reply(channel_message.render_result(ctx.tx, current, ctx.speech, ctx.url))
