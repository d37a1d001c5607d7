"""Minutes print only the texts with their own `msgctxt`, and those keep their words."""

from dataclasses import dataclass, replace
from pathlib import Path

import pytest

from adapters.text.catalogues import list_shipped_languages
from adapters.web.parts.minutes_sheet import _split_sections
from bot.domain.expecting import expect
from bot.domain.meetings.minutes import Edition
from bot.minutes.cards.full_text import render_edition
from bot.minutes.drafts import draft_content
from bot.minutes.final_results import mark_results_final
from bot.phrases import Catalogue, Localizer
from bot.ports import Transaction
from tests import texts
from tests.meetings.noting import HeldMeeting
from tests.people.club_life import SECRETARY
from tests.released import minutes_words
from tests.released.old_clubs import PACKED, OldClub
from tests.rigs.office import WORDS

pytestmark = pytest.mark.slow


@dataclass(frozen=True)
class Reworded:
    """A catalogue in which every text has other words, except the `kept` ones."""

    usual: Catalogue
    kept: frozenset[str] = frozenset()

    def gettext(self, message: str) -> str:
        return self._mark(message) + self.usual.gettext(message)

    def ngettext(self, one: str, many: str, count: int) -> str:
        return self._mark(one) + self.usual.ngettext(one, many, count)

    def pgettext(self, context: str, message: str) -> str:
        return self.usual.pgettext(context, message)

    def _mark(self, message: str) -> str:
        return "" if message in self.kept else "Reworded: "


def reword_other_texts(l10n: Localizer) -> Localizer:
    kept = frozenset(message[0] for message in texts.found().minutes)
    for_minutes = replace(l10n.minutes, catalogue=Reworded(l10n.minutes.catalogue, kept))
    return replace(l10n, catalogue=Reworded(l10n.catalogue), for_minutes=for_minutes)


def render_minutes(tx: Transaction, l10n: Localizer) -> list[object]:
    """The content as drafted and with final results, and each edition as a card and as a page's sections."""
    meeting = expect(tx.meetings.get(1))
    minutes = expect(tx.minutes.get(1))
    drafted = draft_content(tx, meeting, minutes, [l10n])
    final = mark_results_final(tx, meeting, drafted, lambda _: l10n)
    cards = [
        render_edition(tx, minutes, final, minutes.latest, edition, l10n, url=url)
        for edition in Edition
        for url in (None, "https://x.test")
    ]
    return [drafted.to_json(), final.to_json(), *cards, *_split_sections(cards[0].body, l10n)]


def assert_unaffected(tx: Transaction) -> None:
    for language in list_shipped_languages():
        l10n = WORDS(language).fit(tx.community)

        assert render_minutes(tx, reword_other_texts(l10n)) == render_minutes(tx, l10n)


def test_rewording_other_texts_does_not_change_a_coalitions_minutes(held: HeldMeeting) -> None:
    held.does("clerk", "decide 1 “Alba asks ana@x.test for prices.”")
    held.circulate()

    held.office.do(assert_unaffected)


@pytest.mark.parametrize(
    ("name", "archive"), [("setup", PACKED), ("going-round", PACKED.with_name("more_clubs.tar.xz"))]
)
def test_rewording_other_texts_does_not_change_a_clubs_minutes(
    tmp_path: Path, name: str, archive: Path
) -> None:
    with OldClub(tmp_path, name, archive) as club:
        club.does(SECRETARY, "decide 1 We buy a lathe.")

        club.do(assert_unaffected)


def test_the_texts_of_minutes_keep_their_words_in_every_language() -> None:
    frozen = minutes_words.read_frozen()

    assert len(frozen) > 600
    assert sorted(frozen - minutes_words.list_current()) == [], "See bot/locales/README.md."
