"""The options of a quick poll in words."""

from __future__ import annotations

from collections.abc import Mapping

from bot.domain.votes.quick_polls import QuickPoll
from bot.phrases import Localizer
from bot.ports import Transaction


def name_options(poll: QuickPoll, l10n: Localizer, zone: str) -> Mapping[int, str]:
    """The options by their numbers, for places that only take plain text. Dates name their zone."""
    dates = {number: l10n.day_and_hour(at, zone) for number, at in poll.instants.items()}
    return {**poll.by_number, **dates}


def name_addition(tx: Transaction, option: str, member_id: int | None, l10n: Localizer) -> str:
    """An option with the person who added it, if that is known."""
    if member_id is None:
        return option
    return l10n.words("{option} (added by {person})", option=option, person=tx.people.member(member_id).name)
