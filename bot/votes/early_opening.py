"""The warning before somebody opens a vote ahead of its agenda item."""

from __future__ import annotations

from dataclasses import replace

from bot.commands.context import Context
from bot.domain.profiles import Body, Profile, Roll
from bot.domain.votes.votes import Vote
from bot.facts.item_votes import is_before_item
from bot.ports import Transaction
from bot.views import Style
from bot.votes.cards.questions import quote_question
from bot.votes.opening import build_roll, read_profile


def warn_of_early_opening(ctx: Context, draft: Vote) -> None:
    """Asks first if somebody who comes in time for the vote's item could no longer vote."""
    l10n = ctx.l10n
    profile = read_profile(ctx.tx, draft)
    if not (is_before_item(ctx.tx, draft) and _leaves_out_members(ctx.tx, draft, profile)):
        return
    if profile.roll is Roll.PRESENT:
        loss = l10n.text("Members who arrive after the vote opens will not be able to vote.", Style.NOTICE)
    else:
        loss = l10n.text(
            "People who sign up for the meeting after the vote opens will not be able to vote.", Style.NOTICE
        )
    ctx.confirm(
        l10n.words("Open vote {number} before its agenda item?", number=draft.id),
        quote_question(draft, l10n),
        loss,
        yes=l10n.words("Open voting"),
    )


def _leaves_out_members(tx: Transaction, draft: Vote, profile: Profile) -> bool:
    if profile.body is not Body.PLENARY:
        return False
    everybody = build_roll(tx, draft, replace(profile, roll=Roll.EVERYBODY))
    return len(build_roll(tx, draft, profile)) < len(everybody)
