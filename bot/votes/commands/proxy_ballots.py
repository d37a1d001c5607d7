"""Commands with which the holder of proxies votes for their givers, in one form.

Such a ballot has the rank of an alternate, so that the giver's own ballot always wins.
"""

from bot.commands.command import Effect
from bot.commands.context import Context
from bot.commands.params import VOTE_PARAM
from bot.commands.registry import Router
from bot.domain.expecting import expect
from bot.domain.policy import Action
from bot.domain.refusal import Refusal, blame_parameter
from bot.domain.votes.stamps import format_stamped_number
from bot.domain.votes.votes import Unit, Vote
from bot.facts.proxies import map_holders
from bot.facts.votes import find_silent_unit
from bot.requests import Reply
from bot.votes.cards import proxies as cards
from bot.votes.cards.questions import describe_deadline, name_question
from bot.votes.casting import build_recusal_refusal, cast_ballot, require_open_vote
from bot.votes.eligibility import read_casting_facts
from bot.votes.lookup import require_visible_vote

router = Router()


def _require_givers(ctx: Context, vote: Vote) -> list[Unit]:
    require_open_vote(vote, ctx.now)
    units = cards.list_represented_by(ctx.tx, vote, ctx.member.id)
    if not units:
        raise Refusal(
            "You cannot vote for anyone else in vote {number}.",
            number=vote.id,
            remedy="A proxy does not apply if its giver is present, has revoked it or has voted.",
        )
    return units


@router.command(
    cards.FILL_COMMAND,
    Action.SEE,
    effect=Effect.READS,
    hidden=True,
    summary="Vote as a proxy",
    example="fill-proxies 12",
    params=(VOTE_PARAM,),
    is_part_of_ballot=True,
)
def fill_proxy_ballots(ctx: Context) -> Reply:
    vote = require_visible_vote(ctx)
    return Reply(cards.build_proxy_form(ctx.tx, vote, _require_givers(ctx, vote), ctx.l10n))


@router.command(
    cards.CAST_COMMAND,
    Action.SEE,
    Action.CAST,
    effect=Effect.REPEATS,
    hidden=True,
    summary="Submit the votes you entered as a proxy",
    example="cast-proxies 12",
    title="Vote as a proxy",
    params=(VOTE_PARAM,),
    never_asks=True,
    is_part_of_ballot=True,
)
def cast_proxy_ballots(ctx: Context) -> Reply:
    """Casts a ballot for each giver whose input is filled in. If one is invalid, none is cast."""
    tx = ctx.tx
    ctx.authorise(Action.SEE)
    own_facts = expect(read_casting_facts(ctx, require_visible_vote(ctx).id))
    vote = own_facts.vote
    if own_facts.is_recused:
        raise build_recusal_refusal(vote, expect(own_facts.unit))
    units = _require_givers(ctx, vote)
    fields = ctx.request.args.fields
    chosen_ids = {
        name.removeprefix(cards.FIELD_PREFIX)
        for name, text in fields.items()
        if name.startswith(cards.FIELD_PREFIX) and text.strip()
    }
    number = format_stamped_number(vote)
    if not chosen_ids:
        with blame_parameter(cards.FIELD_PREFIX + units[0].id):
            raise Refusal("You have not chosen anything yet.").offer("Try again", cards.FILL_COMMAND, number)
    for unit in units:
        if unit.id in chosen_ids:
            facts = tx.casting.read_proxy_facts(vote, unit.id, ctx.member.id, ctx.identity.id)
            with blame_parameter(cards.FIELD_PREFIX + unit.id):
                cast_ballot(ctx, facts, fields[cards.FIELD_PREFIX + unit.id])
    # While the form was open, a giver may have voted or revoked her proxy.
    held_ids = {unit for unit, holder_id in map_holders(tx, vote).items() if holder_id == ctx.member.id}
    lost_ids = (chosen_ids & held_ids) - {unit.id for unit in units}
    lost_names = [unit.name for unit in tx.rolls.of_vote(vote.id) if unit.id in lost_ids]
    has_own_ballot = find_silent_unit(tx, vote, expect(own_facts.unit).id) is None
    return ctx.show(
        name_question(vote.rule, ctx.l10n),
        *(cards.render_held_ballot(tx, vote, unit, ctx.l10n) for unit in units),
        *(
            ctx.l10n.text("You can no longer vote for {person}, so that vote was not counted.", person=name)
            for name in lost_names
        ),
        ctx.muted("You can change these votes until {at}.", at=describe_deadline(tx, vote, ctx.l10n)),
        None if has_own_ballot else ctx.button("Your vote", "own", number),
        ctx.button("Change", cards.FILL_COMMAND, number, form=True),
    )
