"""Commands to challenge a result, to decide on a challenge, and to make a result final."""

from __future__ import annotations

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.params import build_translated_options
from bot.commands.registry import Router
from bot.domain.keys import Key
from bot.domain.people.delegations import Rank
from bot.domain.policy import Action, Target
from bot.domain.refusal import NotAllowed, Refusal
from bot.domain.votes import history
from bot.domain.votes.votes import Unit, Vote, VoteState
from bot.facts.routine import replan_routine_steps
from bot.facts.votes import lock_vote
from bot.ports import Transaction
from bot.requests import Reply
from bot.votes import notifying, officers
from bot.votes.cards.notices import ChallengeDecided
from bot.votes.cards.officers import ResultChallenged
from bot.votes.cards.questions import quote_question
from bot.votes.choosers import choose_vote
from bot.votes.closing import announce, void_vote
from bot.votes.commands.closing import REASON
from bot.votes.commands.votes import show_outcome
from bot.votes.finality import make_final
from bot.votes.lookup import find_vote

router = Router()

_RULINGS = ("upheld", "dismissed")
_RESULT = choose_vote(VoteState.CLOSED)


def _require_challengeable(ctx: Context) -> None:
    vote = lock_vote(ctx.tx, find_vote(ctx).id)
    unit = _find_delegate_unit(ctx, vote)
    _refuse_unchallengeable(ctx, vote)
    if any(step.unit == unit.id for step in history.list_open_challenges(ctx.tx.vote_history.steps(vote.id))):
        raise Refusal("{organisation} has already challenged this result.", organisation=unit.name)


@router.command(
    "challenge",
    Action.TAKE_PART,
    summary="Challenge the result of a vote before it is final",
    example="challenge 12 An organisation that had signed up could not vote.",
    params=(_RESULT, REASON),
    title="Challenge a result",
    submit="Challenge result",
    never_asks=True,
    requires=_require_challengeable,
)
def challenge(ctx: Context) -> Reply:
    vote = find_vote(ctx)
    unit = _find_delegate_unit(ctx, vote)
    reason = history.check_reason(ctx.text("reason"))
    ctx.tx.vote_history.add_step(vote.id, history.StepKind.CHALLENGED, ctx.member.id, unit.id, reason)
    readers = (*officers.list_certifiers(ctx.tx), ctx.tx.people.member(vote.mover_id))
    notifying.ask_judges(ctx.tx, vote)
    notifying.inform_members(ctx.tx, ResultChallenged(vote.id, is_asked=False), readers, unit.id)
    announce(ctx.tx, vote, ctx.after_vote)
    replan_routine_steps(ctx.tx)
    ctx.log("vote-challenged", Key.VOTE.of(vote.id), unit=unit.id)
    return ctx.done(
        "Challenged",
        ctx.l10n.text(
            "{organisation} has challenged the result of vote {number}.",
            organisation=unit.name,
            number=vote.id,
        ),
        ctx.l10n.text(
            "The result will not be final until the challenge has been decided. "
            "The people responsible for the decision have been notified."
        )
        if officers.list_judges(ctx.tx, vote)
        else ctx.l10n.text(
            "The result will not be final until the challenge has been decided. "
            "The secretariat has been notified."
        ),
        ctx.button("View result", "result", str(vote.id)),
    )


def _find_delegate_unit(ctx: Context, vote: Vote) -> Unit:
    acting = ctx.tx.voters.find_unit_of(vote, ctx.member.id) if vote.opened_at else None
    if acting is None or acting[1] is not Rank.DELEGATE:
        raise NotAllowed(
            "Only delegates who were eligible to take part in vote {number} can challenge the result.",
            number=vote.id,
        )
    return acting[0]


def _refuse_unchallengeable(ctx: Context, vote: Vote) -> None:
    until = history.find_challenge_deadline(vote, ctx.tx.vote_history.steps(vote.id))
    if not vote.rule.certified or not vote.rule.challenge or until is None:
        raise Refusal(
            "Vote {number} cannot be challenged. Challenges are only possible if the rules allow them and "
            "the vote has a result that is not yet final. Any tie must be broken first.",
            number=vote.id,
        )
    if ctx.now >= until:
        raise Refusal(
            "The deadline for challenges has passed. Vote {number} could be challenged until {at}.",
            number=vote.id,
            at=until,
        )


def _require_challenge_to_judge(ctx: Context) -> None:
    vote = find_vote(ctx)
    body = officers.find_judging_body(ctx.tx, vote)
    if body is None:
        ctx.authorise(Action.RULE_AS_CHAIR)
    else:
        ctx.authorise(Action.RULE_ON_CHALLENGE, Target(group_id=body))
    if vote.mover_id == ctx.member.id:
        raise NotAllowed("You proposed this vote, so someone else must decide on the challenge.")
    vote = lock_vote(ctx.tx, vote.id)
    waiting = history.list_open_challenges(ctx.tx.vote_history.steps(vote.id))
    if vote.state is not VoteState.CLOSED or not waiting:
        raise Refusal("Vote {number} has no pending challenge.", number=vote.id)


@router.command(
    "ruling",
    Action.RULE_ON_CHALLENGE,
    Action.RULE_AS_CHAIR,
    summary="Record the decision on a challenge",
    example="ruling 12 rejected Everybody who had signed up could vote.",
    params=(
        _RESULT,
        Param("decision", Takes.WORD, "Decision", options=build_translated_options("ruling", _RULINGS)),
        REASON,
    ),
    title="Decide on a challenge",
    submit="Record decision",
    requires=_require_challenge_to_judge,
)
def ruling(ctx: Context) -> Reply:
    """Records the decision about a challenge. If accepted, the vote is void. The mover may not decide."""
    vote = find_vote(ctx)
    upheld, reason = _is_upheld(ctx), history.check_reason(ctx.text("reason"))
    waiting = history.list_open_challenges(ctx.tx.vote_history.steps(vote.id))
    _confirm_ruling(ctx, vote, reason, is_upheld=upheld)
    if upheld:
        void_vote(ctx.tx, vote, ctx.after_vote, ctx.member.id, reason, history.StepKind.UPHELD)
    else:
        ctx.tx.vote_history.add_step(vote.id, history.StepKind.DISMISSED, ctx.member.id, reason=reason)
        ctx.log("challenge-dismissed", Key.VOTE.of(vote.id), reason=ctx.quote_for_log(reason))
        announce(ctx.tx, vote, ctx.after_vote)
    _tell_ruled(ctx, vote, [s.member_id for s in waiting])
    return show_outcome(ctx, vote)


def _confirm_ruling(ctx: Context, vote: Vote, reason: str, *, is_upheld: bool) -> None:
    l10n = ctx.l10n
    if is_upheld:
        title = l10n.words("Uphold the challenge to vote {number}?", number=vote.id)
        effect = l10n.text("The vote will be cancelled. You cannot undo this.")
        yes = l10n.words("Uphold challenge")
    else:
        title = l10n.words("Reject the challenge to vote {number}?", number=vote.id)
        effect = l10n.text("You cannot undo this.")
        yes = l10n.words("Reject challenge")
    why = l10n.text("Reason: {reason}", reason=reason)
    ctx.confirm(title, quote_question(vote, l10n), why, effect, yes=yes, erases=is_upheld)


def _is_upheld(ctx: Context) -> bool:
    if decision := ctx.find_choice("ruling", _RULINGS, ctx.text("decision")):
        return decision == "upheld"
    raise Refusal(
        "“{word}” is not a valid decision on a challenge.",
        word=ctx.text("decision"),
        remedy="Type “upheld” or “rejected”, followed by the reason.",
    )


def _tell_ruled(ctx: Context, vote: Vote, challengers: list[int | None]) -> None:
    people = [ctx.tx.people.member(m) for m in (vote.mover_id, *challengers) if m is not None]
    readers = (m for m in (*people, *officers.list_certifiers(ctx.tx)) if m.id != ctx.member.id)
    step_number = len(ctx.tx.vote_history.steps(vote.id))
    notifying.inform_members(ctx.tx, ChallengeDecided(vote.id), readers, step_number)


def _require_certifiable(ctx: Context) -> None:
    ctx.authorise(Action.CERTIFY if ctx.tx.people.list_with_role("secretary") else Action.CERTIFY_AS_CHAIR)
    vote = lock_vote(ctx.tx, find_vote(ctx).id)
    ready = history.determine_certification_state(vote, ctx.tx.vote_history.steps(vote.id), ctx.now)
    if ready is not history.CertificationState.READY:
        raise _build_not_ready_refusal(ready, vote, ctx.tx)


@router.command(
    "certify",
    Action.CERTIFY,
    Action.CERTIFY_AS_CHAIR,
    summary="Make the result of a vote final once it can no longer be challenged",
    example="make final 12",
    params=(choose_vote(VoteState.CLOSED, key=False),),
    title="Make a result final",
    submit="Make result final",
    requires=_require_certifiable,
)
def certify(ctx: Context) -> Reply:
    """Makes a result final. Only now does a plenary vote endorse something."""
    vote = find_vote(ctx)
    ctx.confirm(
        ctx.l10n.words("Make the result of vote {number} final?", number=vote.id),
        quote_question(vote, ctx.l10n),
        ctx.l10n.text("A final result can no longer be challenged or changed."),
        yes=ctx.l10n.words("Make result final"),
    )
    make_final(ctx.tx, vote, ctx.seals, ctx.after_vote, ctx.member.id)
    return show_outcome(ctx, vote)


def _build_not_ready_refusal(why: history.CertificationState, vote: Vote, tx: Transaction) -> Refusal:
    match why:
        case history.CertificationState.UNSETTLED:
            return Refusal("Vote {number} has no final result yet.", number=vote.id)
        case history.CertificationState.CHALLENGED:
            return Refusal(
                "Vote {number} has a pending challenge.",
                number=vote.id,
                remedy="The result can be made final once the challenge has been decided.",
            )
        case history.CertificationState.CHALLENGEABLE:
            until = history.find_challenge_deadline(vote, tx.vote_history.steps(vote.id))
            return Refusal(
                "The result of vote {number} cannot be made final yet. It can be challenged until {at}. "
                "Try again after that.",
                number=vote.id,
                at=until or vote.closes_at,
            )
        case _:
            return Refusal(
                "Vote {number} does not have a result that needs to be made final.", number=vote.id
            )
