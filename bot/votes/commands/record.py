"""Commands to find a ballot in the record, and to export the record."""

from __future__ import annotations

from dataclasses import replace

from bot.commands.command import Effect, Param, Takes
from bot.commands.context import Context
from bot.commands.params import VOTE
from bot.commands.registry import Router
from bot.domain.policy import Action
from bot.domain.refusal import Refusal
from bot.domain.votes.receipts import read_receipt, write_receipt
from bot.requests import Reply
from bot.votes.cards import receipts
from bot.votes.lookup import find_visible_vote

router = Router()


@router.command(
    "receipt",
    Action.SEE,
    effect=Effect.READS,
    summary="Find your vote in the record",
    example="receipt 3NP5-P4NY-E5MJ",
    params=(Param("code", Takes.LINE, "Receipt"),),
    title="Your receipt",
    submit="Find my vote",
)
def receipt(ctx: Context) -> Reply:
    if read_receipt(ctx.text("code")) is None:
        raise Refusal(
            "“{code}” is not a receipt.",
            code=ctx.text("code"),
            remedy="It has 12 letters and digits. Compare them once more.",
        )
    vote_and_entry = receipts.find_by_receipt(ctx.tx, ctx.text("code"))
    if vote_and_entry is None:
        raise Refusal(
            "I cannot find this receipt in the record.",
            remedy="If you have just voted, try again in a minute.",
        )
    vote, entry = vote_and_entry
    return ctx.done(
        "Your vote is in the record",
        *receipts.render_entry(ctx.tx, vote, entry, ctx.member, ctx.l10n),
        ctx.l10n.text("Check it yourself: {page}", page=ctx.page(f"/receipts/{write_receipt(entry.nonce)}")),
    )


@router.command(
    "export",
    Action.SEE,
    effect=Effect.READS,
    summary="Get the record of votes, to check it yourself",
    example="export 12",
    params=(replace(VOTE, optional=True),),
    title="The record of votes",
)
def export(ctx: Context) -> Reply:
    vote = find_visible_vote(ctx) if ctx.text("vote") else None
    page = f"/votes/{vote.id}/check" if vote and vote.opened_at else "/record"
    return ctx.done(
        "The record of votes",
        ctx.l10n.text(
            "Download what you may see of it, and check it without me: {page}", page=ctx.page(page)
        ),
    )
