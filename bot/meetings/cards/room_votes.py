"""Names the organisations that have arrived at a meeting too late to take part in an open vote."""

from collections.abc import Iterable, Iterator

from bot.domain.people.delegations import read_unit_id
from bot.domain.profiles import Body
from bot.domain.votes.rolls import build_members_roll
from bot.domain.votes.votes import Vote
from bot.facts.votes import map_organisation_units
from bot.meetings.cards.meetings import MAX_LISTED_NAMES
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Style, Text


def render_latecomers(
    tx: Transaction, vote: Vote, present_ids: Iterable[int], l10n: Localizer
) -> Iterator[Text]:
    """Names the organisations that are present and may vote at the meeting, but not in this vote.

    A vote's voters (its “units”) are fixed when it opens. It yields nothing if there are no latecomers.
    """
    if vote.rule.body != Body.PLENARY:
        return
    units = build_members_roll(present_ids, tx.organisations.by_id())
    places = map_organisation_units(tx, vote, (read_unit_id(unit.id) for unit in units))
    if names := [unit.name for unit in units if places[read_unit_id(unit.id)] not in vote.rule.units]:
        yield l10n.text(
            "Vote {number} has already opened, so the following cannot take part: {names}.",
            Style.NOTICE,
            number=vote.id,
            names=l10n.join_some(names[:MAX_LISTED_NAMES], len(names)),
        )
