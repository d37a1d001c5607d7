"""Sends somebody to the secretariat, with the words that they have typed."""

from __future__ import annotations

from bot.commands.context import Context
from bot.commands.forms import name_form
from bot.domain.policy import Action
from bot.domain.refusal import Refusal, phrase
from bot.domain.text_limits import LONGEST_ARGUMENT


def offer_secretariat(refusal: Refusal, words: str) -> Refusal:
    """Adds the button that passes the words on. Without any, or with too many, it opens a form."""
    args = (words,) if 0 < len(words) <= LONGEST_ARGUMENT else ()
    return refusal.offer("Contact the secretariat", "contact", *args)


def refer_to_secretariat(ctx: Context, refusal: Refusal) -> Refusal:
    """Tells a member who is in the secretariat, and offers to pass their request on."""
    names = ", ".join(member.name for member in ctx.tx.people.list_with_role("secretary"))
    if not (names and ctx.is_allowed(Action.TAKE_PART)):
        return refusal
    refusal.remedy = phrase("Secretariat contacts: {names}.", names=names)
    values = " · ".join(filter(None, ctx.words.values()))
    return offer_secretariat(refusal, f"{name_form(ctx.command, ctx.l10n)}: {values}" if values else "")
