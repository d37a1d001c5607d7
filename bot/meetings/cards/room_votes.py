"""Who has come too late for an open vote."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from bot.domain.profiles import Body
from bot.domain.votes.rolls import build_members_roll
from bot.domain.votes.votes import Vote
from bot.meetings.cards.meetings import MOST_NAMED
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Style, Text


def render_latecomers(tx: Transaction, vote: Vote, present: Iterable[int], l10n: Localizer) -> Iterator[Text]:
    """Those among the `present` organisations that have a vote in the meeting, but are not in this one."""
    units = build_members_roll(present, tx.organisations.by_id()) if vote.rule.body == Body.PLENARY else ()
    if names := [unit.name for unit in units if unit.id not in vote.rule.units]:
        yield l10n.text(
            "Vote {number} has already opened, so the following cannot take part: {names}.",
            Style.NOTICE,
            number=vote.id,
            names=l10n.join_some(names[:MOST_NAMED], len(names)),
        )
