"""Commands to challenge a result, to decide on a challenge, and to make a result final.

Under some voting rules, a result is provisional at first. Until a deadline, the delegate of any unit that
could vote (such as an organisation) can challenge it. If the challenge is upheld, the vote is cancelled. Once
the deadline has passed and no challenge is pending, the result can be certified, which makes it final.

- The *mover* is the member who proposed the vote, and never decides on a challenge to it.
- The *judges* decide on a challenge. They are the chairs of an advisory group. If no such group has a chair
  other than the mover, they are the community's chairs.
- The *certifiers* are the secretaries, or the community's chairs if there is no secretary.
- A *step* is an entry in the vote's history, such as a challenge or a ruling.
"""

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.params import build_translated_options
from bot.commands.registry import Router
from bot.domain.keys import Key
from bot.domain.people.delegations import Rank
from bot.domain.policy import Action, Target
from bot.domain.refusal import NotAllowed, Refusal
from bot.domain.votes import history
from bot.domain.votes.stamps import parse_vote_number
from bot.domain.votes.votes import Unit, Vote, VoteState
from bot.facts.privacy import find_private_group_id
from bot.facts.routine import replan_routine_steps
from bot.facts.votes import lock_vote
from bot.ports import Transaction
from bot.requests import Reply
from bot.views import Text
from bot.votes import notifying, officers
from bot.votes.cards.notices import ChallengeDecided
from bot.votes.cards.officers import ResultChallenged
from bot.votes.cards.questions import quote_question
from bot.votes.closing import announce_result, void_vote
from bot.votes.commands.closing import REASON_PARAM
from bot.votes.commands.votes import show_outcome
from bot.votes.finality import certify_result
from bot.votes.lookup import require_vote
from bot.votes.vote_parameter import build_vote_param

router = Router()

_RULINGS = ("upheld", "dismissed")
"""The decisions on a challenge. People read and type “rejected” for the second."""
_CLOSED_VOTE_PARAM = build_vote_param(VoteState.CLOSED)


def _require_challengeable(ctx: Context) -> None:
    vote = lock_vote(ctx.tx, require_vote(ctx).id)
    unit = _require_delegate_unit(ctx, vote)
    _refuse_unchallengeable(ctx, vote)
    open_challenges = history.list_open_challenges(ctx.tx.vote_history.steps(vote.id))
    if any(step.unit == unit.id for step in open_challenges):
        raise Refusal("{organisation} has already challenged this result.", organisation=unit.name)


@router.command(
    "challenge",
    Action.TAKE_PART,
    summary="Challenge the result of a vote before it is final",
    example="challenge 12 An organisation that had signed up could not vote.",
    params=(_CLOSED_VOTE_PARAM, REASON_PARAM),
    title="Challenge a result",
    submit="Challenge result",
    never_asks=True,
    requires=_require_challengeable,
)
def challenge(ctx: Context) -> Reply:
    vote = require_vote(ctx)
    unit = _require_delegate_unit(ctx, vote)
    reason = history.check_reason(ctx.text("reason"))
    ctx.tx.vote_history.add_step(vote.id, history.StepKind.CHALLENGED, ctx.member.id, unit.id, reason)
    recipients = (*officers.list_certifiers_of(ctx.tx, vote), ctx.tx.people.member(vote.mover_id))
    # The judges are asked to decide. The certifiers and the mover are only informed, once for each unit that
    # challenges.
    notifying.ask_judges(ctx.tx, vote)
    notifying.inform_members(ctx.tx, ResultChallenged(vote.id, is_asked=False), recipients, unit.id)
    announce_result(ctx.tx, vote, ctx.after_vote)
    # Plenary may have planned to make the result final automatically, which a challenge prevents.
    replan_routine_steps(ctx.tx)
    ctx.log("vote-challenged", Key.VOTE.of(vote.id), unit=unit.id)
    return ctx.done(
        "Challenged",
        ctx.l10n.text(
            "{organisation} has challenged the result of vote {number}.",
            organisation=unit.name,
            number=vote.id,
        ),
        _render_next_step(ctx, vote),
        ctx.button("View result", "result", str(vote.id)),
    )


def _render_next_step(ctx: Context, vote: Vote) -> Text:
    if officers.list_judges(ctx.tx, vote):
        return ctx.l10n.text(
            "The result will not be final until the challenge has been decided. "
            "The people responsible for the decision have been notified."
        )
    if find_private_group_id(ctx.tx, vote):
        return ctx.l10n.text(
            "The result will not be final until a lead who did not propose the vote has decided on the "
            "challenge. Ask the secretariat to appoint a co-lead."
        )
    return ctx.l10n.text(
        "The result will not be final until the challenge has been decided. "
        "The secretariat has been notified."
    )


def _require_delegate_unit(ctx: Context, vote: Vote) -> Unit:
    """Returns the unit whose delegate the sender is in this vote. Refuses anybody else, even an alternate."""
    unit_and_rank = ctx.tx.voters.find_unit_of(vote, ctx.member.id) if vote.opened_at else None
    if unit_and_rank is not None:
        unit, rank = unit_and_rank
        if rank is Rank.DELEGATE:
            return unit
    raise NotAllowed(
        "Only delegates who were eligible to take part in vote {number} can challenge the result.",
        number=vote.id,
    )


def _refuse_unchallengeable(ctx: Context, vote: Vote) -> None:
    deadline = history.find_challenge_deadline(vote, ctx.tx.vote_history.steps(vote.id))
    # The rule must require certification, and `challenge`, the period for challenges, must not be zero.
    allows_challenges = vote.rule.certified and vote.rule.challenge
    if not allows_challenges or deadline is None:
        raise Refusal(
            "Vote {number} cannot be challenged. Challenges are only possible if the rules allow them and "
            "the vote has a result that is not yet final. Any tie must be broken first.",
            number=vote.id,
        )
    if ctx.now >= deadline:
        raise Refusal(
            "The deadline for challenges has passed. Vote {number} could be challenged until {at}.",
            number=vote.id,
            at=deadline,
        )


def _require_challenge_to_judge(ctx: Context) -> None:
    """Refuses unless the vote has a pending challenge, and the sender is one of its judges."""
    vote = require_vote(ctx)
    judging_group_id = officers.find_judging_body(ctx.tx, vote)
    if judging_group_id is None:
        ctx.authorise(Action.RULE_AS_CHAIR, Target(group_id=find_private_group_id(ctx.tx, vote)))
    else:
        ctx.authorise(Action.RULE_ON_CHALLENGE, Target(group_id=judging_group_id))
    if vote.mover_id == ctx.member.id:
        raise NotAllowed("You proposed this vote, so someone else must decide on the challenge.")
    vote = lock_vote(ctx.tx, vote.id)
    open_challenges = history.list_open_challenges(ctx.tx.vote_history.steps(vote.id))
    if vote.state is not VoteState.CLOSED or not open_challenges:
        raise Refusal("Vote {number} has no pending challenge.", number=vote.id)


@router.command(
    "ruling",
    Action.RULE_ON_CHALLENGE,
    Action.RULE_AS_CHAIR,
    summary="Record the decision on a challenge",
    example="ruling 12 rejected Everybody who had signed up could vote.",
    params=(
        _CLOSED_VOTE_PARAM,
        Param("decision", Takes.WORD, "Decision", options=build_translated_options("ruling", _RULINGS)),
        REASON_PARAM,
    ),
    title="Decide on a challenge",
    submit="Record decision",
    requires=_require_challenge_to_judge,
)
def ruling(ctx: Context) -> Reply:
    """Records the decision on a challenge. If the challenge is upheld, the vote is cancelled."""
    vote = require_vote(ctx)
    is_upheld = _is_upheld(ctx)
    reason = history.check_reason(ctx.text("reason"))
    open_challenges = history.list_open_challenges(ctx.tx.vote_history.steps(vote.id))
    _confirm_ruling(ctx, vote, reason, is_upheld=is_upheld)
    if is_upheld:
        void_vote(ctx.tx, vote, ctx.after_vote, ctx.member.id, reason, history.StepKind.UPHELD)
    else:
        ctx.tx.vote_history.add_step(vote.id, history.StepKind.DISMISSED, ctx.member.id, reason=reason)
        ctx.log("challenge-dismissed", Key.VOTE.of(vote.id), reason=ctx.quote_for_log(reason))
        announce_result(ctx.tx, vote, ctx.after_vote)
    _notify_of_ruling(ctx, vote, [step.member_id for step in open_challenges])
    return show_outcome(ctx, vote)


def _confirm_ruling(ctx: Context, vote: Vote, reason: str, *, is_upheld: bool) -> None:
    l10n = ctx.l10n
    if is_upheld:
        title = l10n.words("Uphold the challenge to vote {number}?", number=vote.id)
        effect = l10n.text("The vote will be cancelled. You cannot undo this.")
        button_label = l10n.words("Uphold challenge")
    else:
        title = l10n.words("Reject the challenge to vote {number}?", number=vote.id)
        effect = l10n.text("You cannot undo this.")
        button_label = l10n.words("Reject challenge")
    reason_line = l10n.text("Reason: {reason}", reason=reason)
    ctx.confirm(title, quote_question(vote, l10n), reason_line, effect, yes=button_label, erases=is_upheld)


def _is_upheld(ctx: Context) -> bool:
    """Whether the sender's decision is to uphold the challenge. Refuses an unknown decision."""
    if decision := ctx.find_choice("ruling", _RULINGS, ctx.text("decision")):
        return decision == "upheld"
    raise Refusal(
        "“{word}” is not a valid decision on a challenge.",
        word=ctx.text("decision"),
        remedy="Type “upheld” or “rejected”, followed by the reason.",
    )


def _notify_of_ruling(ctx: Context, vote: Vote, challenger_ids: list[int | None]) -> None:
    """Notifies the vote's proposer, the challengers and the people who certify results, except the sender."""
    party_ids = (vote.mover_id, *challenger_ids)
    parties = [ctx.tx.people.member(member_id) for member_id in party_ids if member_id is not None]
    certifiers = officers.list_certifiers_of(ctx.tx, vote)
    recipients = (member for member in (*parties, *certifiers) if member.id != ctx.member.id)
    # The step's number becomes part of the message's key, so each ruling gets a message of its own.
    step_number = len(ctx.tx.vote_history.steps(vote.id))
    notifying.inform_members(ctx.tx, ChallengeDecided(vote.id), recipients, step_number)


def _require_certifiable(ctx: Context) -> None:
    named_vote = ctx.tx.votes.get(parse_vote_number(ctx.text("vote")))
    private_group_id = find_private_group_id(ctx.tx, named_vote) if named_vote else None
    if private_group_id or ctx.tx.people.list_with_role("secretary"):
        ctx.authorise(Action.CERTIFY, Target(group_id=private_group_id))
    else:
        ctx.authorise(Action.CERTIFY_AS_CHAIR)
    vote = lock_vote(ctx.tx, require_vote(ctx).id)
    readiness = history.determine_certification_state(vote, ctx.tx.vote_history.steps(vote.id), ctx.now)
    if readiness is not history.CertificationState.READY:
        raise _build_not_ready_refusal(readiness, vote, ctx.tx)


@router.command(
    "certify",
    Action.CERTIFY,
    Action.CERTIFY_AS_CHAIR,
    summary="Make the result of a vote final once it can no longer be challenged",
    example="make final 12",
    # With `key=False`, Plenary asks which vote is meant even if there is only one to choose from.
    params=(build_vote_param(VoteState.CLOSED, key=False),),
    title="Make a result final",
    submit="Make result final",
    requires=_require_certifiable,
)
def certify(ctx: Context) -> Reply:
    """Makes a result final. If the plenary has voted to endorse a document, that takes effect only now."""
    vote = require_vote(ctx)
    ctx.confirm(
        ctx.l10n.words("Make the result of vote {number} final?", number=vote.id),
        quote_question(vote, ctx.l10n),
        ctx.l10n.text("A final result can no longer be challenged or changed."),
        yes=ctx.l10n.words("Make result final"),
    )
    certify_result(ctx.tx, vote, ctx.seals, ctx.after_vote, ctx.member.id)
    return show_outcome(ctx, vote)


def _build_not_ready_refusal(readiness: history.CertificationState, vote: Vote, tx: Transaction) -> Refusal:
    match readiness:
        case history.CertificationState.UNSETTLED:
            return Refusal("Vote {number} has no final result yet.", number=vote.id)
        case history.CertificationState.CHALLENGED:
            return Refusal(
                "Vote {number} has a pending challenge.",
                number=vote.id,
                remedy="The result can be made final once the challenge has been decided.",
            )
        case history.CertificationState.CHALLENGEABLE:
            deadline = history.find_challenge_deadline(vote, tx.vote_history.steps(vote.id))
            return Refusal(
                "The result of vote {number} cannot be made final yet. It can be challenged until {at}. "
                "Try again after that.",
                number=vote.id,
                at=deadline or vote.closes_at,
            )
        case _:
            return Refusal(
                "Vote {number} does not have a result that needs to be made final.", number=vote.id
            )
