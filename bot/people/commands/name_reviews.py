"""The buttons with which a secretary reviews the texts that have an erased member's first or last name."""

from bot.commands.command import Effect, Param, Takes
from bot.commands.context import Context
from bot.commands.registry import Router
from bot.domain.people.name_reviews import NameHit
from bot.domain.policy import Action
from bot.domain.refusal import Refusal
from bot.people.cards.name_reviews import render_hit, render_name_review
from bot.people.name_reviews import remove_name_part
from bot.requests import Reply

router = Router()

_MEMBER_PARAM = Param("member", Takes.NUMBER, "Person", key=True)


@router.command(
    "left-names",
    Action.ADMINISTER,
    effect=Effect.READS,
    hidden=True,
    summary="View the texts that may still name a former member",
    example="left-names 2",
    title="Review texts",
    params=(_MEMBER_PARAM, Param("skip", Takes.NUMBER, "Number", optional=True, key=True)),
)
def show_name_review(ctx: Context) -> Reply:
    return Reply(render_name_review(ctx.tx, ctx.number("member"), ctx.l10n, ctx.url, ctx.number("skip")))


def _find_hit(ctx: Context) -> NameHit:
    member_id = ctx.number("member")
    for hit in ctx.tx.name_reviews.iterate_hits(member_id):
        if hit.code == ctx.text("code"):
            return hit
    refusal = Refusal("This text has changed, or has already been reviewed.")
    raise refusal.offer("Review texts", "left-names", str(member_id))


@router.command(
    "remove-name",
    Action.ADMINISTER,
    hidden=True,
    summary="Remove a former member’s name from a text",
    example="remove-name 2 5d41402a",
    title="Review texts",
    params=(_MEMBER_PARAM, Param("code", Takes.WORD, "Code", key=True)),
)
def remove_name(ctx: Context) -> Reply:
    hit = _find_hit(ctx)
    main_l10n = ctx.localizers(ctx.tx.community.languages[0])
    ctx.confirm(
        ctx.l10n.words("Remove the name from this text?"),
        render_hit(hit, ctx.l10n, ctx.url),
        ctx.muted(
            "The words in bold will be replaced with “{label}”. You cannot undo this.",
            label=main_l10n.words("Former member"),
        ),
        yes=ctx.l10n.words("Remove name"),
        erases=True,
    )
    remove_name_part(ctx.tx, hit, main_l10n, ctx.member.id)
    return Reply(
        render_name_review(ctx.tx, hit.member_id, ctx.l10n, ctx.url).add_notes(
            ctx.muted("The name has been removed.")
        )
    )


@router.command(
    "keep-names",
    Action.ADMINISTER,
    hidden=True,
    summary="Keep the remaining texts that may name a former member",
    example="keep-names 2",
    title="Review texts",
    params=(_MEMBER_PARAM,),
)
def keep_names(ctx: Context) -> Reply:
    """Ends the review for the texts that the sender can read. Another secretary may be able to read more."""
    member_id = ctx.number("member")
    subjects = {hit.subject for hit in ctx.tx.name_reviews.iterate_hits(member_id)}
    if subjects:
        ctx.confirm(
            ctx.l10n.words("Keep the remaining texts as they are?"),
            ctx.l10n.text("They will no longer be listed. You cannot undo this."),
            yes=ctx.l10n.words("Keep texts"),
        )
    ctx.tx.name_reviews.close(member_id, subjects)
    return Reply(render_name_review(ctx.tx, member_id, ctx.l10n, ctx.url))
