"""The command with which a club's member agrees to lose their vote, and what other commands share with it."""

from bot.commands.context import Context
from bot.commands.registry import Router
from bot.domain.expecting import expect
from bot.domain.people.organisations import Organisation
from bot.domain.people.people import Member
from bot.domain.policy import Action
from bot.domain.refusal import Refusal
from bot.facts.voting_rights import find_club_membership
from bot.groups.cards.voting_rights import GIVE_UP_COMMAND, describe_voting_right, render_own_voting_right
from bot.groups.voting_rights import give_vote, remove_vote
from bot.requests import Reply
from bot.views import Text

router = Router()


def change_voting_right(ctx: Context, person: Member, *, votes: bool) -> Text:
    """Lets a secretary give or remove a vote, and returns the sentence that says what now applies."""
    ctx.authorise(Action.ADMINISTER)
    if not ctx.tx.community.is_club:
        raise Refusal("Voting rights depend on the membership category, which is set by the secretariat.")
    membership = find_club_membership(ctx.tx, person)
    if membership is None:
        raise Refusal("{person} is not a member yet.", person=person.name)
    change = give_vote if votes else remove_vote
    change(ctx.tx, membership, ctx.member.id)
    return describe_voting_right(ctx.tx, ctx.tx.organisations.get(membership.id), ctx.l10n)


def _require_ending_vote(ctx: Context) -> Organisation:
    membership = find_club_membership(ctx.tx, ctx.member)
    if membership is None or membership.vote_ends_at is None:
        raise Refusal("You have not been asked to give up your vote.")
    return membership


@router.command(
    GIVE_UP_COMMAND,
    Action.TAKE_PART,
    hidden=True,
    summary="Agree to become a member without a vote",
    example="give-up-vote",
    requires=_require_ending_vote,
)
def give_up_vote(ctx: Context) -> Reply:
    remove_vote(ctx.tx, _require_ending_vote(ctx), ctx.member.id)
    ctx.confirm(
        ctx.l10n.words("Give up your vote now?"),
        ctx.l10n.text("Only the secretariat can give it back to you."),
        yes=ctx.l10n.words("Give up my vote now"),
        erases=True,
    )
    return Reply(render_own_voting_right(ctx.tx, expect(find_club_membership(ctx.tx, ctx.member)), ctx.l10n))
