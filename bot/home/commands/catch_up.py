"""The command to see what is new since the last visit."""

from __future__ import annotations

from datetime import datetime, timedelta

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.registry import Router
from bot.domain.policy import Action
from bot.domain.refusal import Refusal, phrase
from bot.domain.spelling import read_number
from bot.facts.news import find_last_visit
from bot.prompts.cards import news
from bot.requests import Reply

router = Router()


LONGEST = 366
"""Most days to look back."""


@router.command(
    "catch up",
    Action.SEE,
    summary="See what is new since your last visit",
    example="catch up",
    params=(
        Param(
            "days",
            Takes.WORD,
            "Days",
            optional=True,
            hint="How many days to look back. Leave empty to see everything since your last visit.",
        ),
    ),
    submit="Show what is new",
    only_shows=True,
)
def catch_up(ctx: Context) -> Reply:
    """Shows the news. Afterwards only later events are new."""
    card = news.render_whats_new(ctx.tx, ctx.member, _read_since(ctx), ctx.l10n, ctx.url)
    ctx.tx.last_visits.record_visit(ctx.member.id)
    return Reply(card)


def _read_since(ctx: Context) -> datetime:
    word = ctx.text("days").strip()
    if not word:
        return find_last_visit(ctx.tx, ctx.member)
    days = read_number(word.rstrip("dDjJ"))
    if not 1 <= days <= LONGEST:
        raise Refusal(
            "“{word}” is not a valid number of days.",
            word=word,
            remedy=phrase("Enter a number from 1 to {limit}.", limit=LONGEST),
        )
    return ctx.now - timedelta(days=days)
