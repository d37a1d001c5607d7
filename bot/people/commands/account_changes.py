"""The answers to a change of somebody's accounts or address: theirs, or a secretary's who stops it."""

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.registry import Router
from bot.domain.people.account_changes import AccountChange
from bot.domain.policy import Action
from bot.domain.refusal import Refusal
from bot.people import identity_rules
from bot.people.cards import account_changes as cards
from bot.requests import Reply
from bot.views import plain

router = Router()

CHANGE_PARAM = Param("change", Takes.NUMBER, "Number", key=True)


def _build_settled_refusal() -> Refusal:
    return Refusal("This question has been settled.").offer("My to-do list", "home")


def _require_own_change(ctx: Context) -> AccountChange:
    change = identity_rules.lock_change(ctx.tx, ctx.number("change"))
    if change is None or change.member_id != ctx.member.id or not change.is_pending:
        raise _build_settled_refusal()
    return change


@router.command(
    cards.AGREE_COMMAND,
    Action.BASICS,
    summary="Agree to a change of your accounts or your email address",
    example="agree-change 12",
    params=(CHANGE_PARAM,),
    title="Your profile",
    requires=_require_own_change,
    hidden=True,
    never_asks=True,
)
def agree_to_change(ctx: Context) -> Reply:
    change = _require_own_change(ctx)
    title, *body = cards.describe_question(ctx.tx, change, ctx.l10n)
    yes, _ = cards.label_answers(change, ctx.l10n)
    # A guess needs a press, because a stray “ok” must not give a stranger this member's vote.
    ctx.propose(plain(title.spans), *body, yes=yes, erases=True)
    return Reply(cards.render_answer(identity_rules.agree(ctx.tx, change, ctx.identity), ctx.l10n))


@router.command(
    cards.DECLINE_COMMAND,
    Action.HELP,
    summary="Object to a change of your accounts or your email address",
    example="decline-change 12",
    params=(CHANGE_PARAM,),
    title="Your profile",
    requires=_require_own_change,
    hidden=True,
    never_asks=True,
)
def decline_change(ctx: Context) -> Reply:
    change = _require_own_change(ctx)
    title, *body = cards.describe_question(ctx.tx, change, ctx.l10n)
    _, no = cards.label_answers(change, ctx.l10n)
    ctx.propose(plain(title.spans), *body, yes=no)
    identity_rules.decline(ctx.tx, change)
    return ctx.show(ctx.l10n.words("Nothing has changed in your profile"))


def _require_proposal(ctx: Context) -> AccountChange:
    change = identity_rules.lock_change(ctx.tx, ctx.number("change"))
    if change is None or change.proposer_id is None or not change.is_pending:
        raise _build_settled_refusal()
    return change


@router.command(
    cards.WITHDRAW_COMMAND,
    Action.ADMINISTER,
    summary="Stop a proposed change of somebody’s accounts or email address",
    example="stop-change 12",
    params=(CHANGE_PARAM,),
    title="Secretariat",
    requires=_require_proposal,
    hidden=True,
)
def stop_change(ctx: Context) -> Reply:
    change = _require_proposal(ctx)
    proposal = cards.describe_proposal(ctx.tx, change, ctx.l10n)
    label = ctx.l10n.words("Stop this change")
    ctx.propose(label, proposal, yes=label)
    identity_rules.withdraw(ctx.tx, change)
    return ctx.show(ctx.l10n.words("The proposal has been withdrawn"), proposal)
