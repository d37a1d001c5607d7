"""The limit on a message's edits holds for each card that it bundles."""

from bot.views import Card, Divider
from tests.crowd.tap import list_changed_parts
from tests.rigs.office import WORDS


def bundle(first: str, second: str) -> Card:
    l10n = WORDS("en")
    return l10n.card("Polls", l10n.paragraph(first), Divider(), l10n.paragraph(second))


def test_an_edit_counts_only_for_the_card_that_it_changes() -> None:
    assert list_changed_parts(bundle("open", "open"), bundle("open", "closed")) == (1,)


def test_an_edit_that_changes_nothing_counts_for_every_card() -> None:
    assert list_changed_parts(bundle("open", "open"), bundle("open", "open")) == (0, 1)
