"""The button *Write an update*."""

from __future__ import annotations

from bot.domain.groups.groups import Group, can_be_joined
from bot.domain.people.people import Member
from bot.facts.groups import list_postable_groups
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Button, Style


def offer_update(
    tx: Transaction, reader: Member, group: Group | None, l10n: Localizer, style: Style = Style.NORMAL
) -> Button:
    """The button for a group, or for any. A reader who cannot post there gets the way into a group."""
    own = [postable.id for postable in list_postable_groups(tx, reader)]
    if group is None and own:
        return l10n.button("Write an update", "update", style=style)
    if group and group.id in own:
        return l10n.button("Write an update", "update", group.slug, style=style)
    if group and can_be_joined(group):
        return l10n.button("Join", "join", group.slug, style=style)
    return l10n.button("See groups", "groups")
