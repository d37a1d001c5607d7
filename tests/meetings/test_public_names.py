"""What visitors read in place of a member's name."""

from __future__ import annotations

from collections.abc import Iterator

import pytest

from bot.minutes.typed_names import render_for_visitors
from bot.ports import Transaction
from bot.views import Prose
from tests.meetings.planning import DAY, HOUR
from tests.rigs.office import WORDS, Office, add_person


def hold_meeting(tx: Transaction) -> None:
    cordillera = tx.organisations.add("Cordillera Relief", "ngo", votes=True).id
    harbour = tx.organisations.add("Harbour Aid", "ngo", votes=True).id
    for name in ("Ana Reyes", "Luis Mora", "José Díaz", "Bo Lind"):
        add_person(tx, name, cordillera)
    for name in ("Jose Diaz", "Ana Reyes López"):
        add_person(tx, name, harbour)
    add_person(tx, "Una Stray", None)
    tx.people.grant(add_person(tx, "Ingrid Berg", harbour).id, "chair")
    tx.people.grant(add_person(tx, "Sol Vega", None).id, "secretary")
    tx.meetings.add("Spring", tx.now - DAY, tx.now - DAY + HOUR, "UTC", "spring")
    tx.days.keep_ended()
    tx.people.set(tx.people.find_by_name("Bo Lind")[0].id, organisation_id=harbour)


@pytest.fixture(scope="module")
def held(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Office]:
    with Office(tmp_path_factory.mktemp("names")) as office:
        office.do(hold_meeting)
        yield office


@pytest.mark.parametrize(
    ("language", "note", "public"),
    [
        ("en", "Ingrid Berg began. We thank Ingrid Berg.", "The chair began. We thank the chair."),
        ("en", "- **Ingrid** Berg asked, e.g. Una Stray.", "The chair asked, e.g. a member."),
        ("en", "The chair, Ingrid Berg, began.", "The chair began."),
        ("en", "Ingrid Berg of Harbour Aid (chair) began.", "The chair began."),
        ("en", "Ingrid Berg, Harbour Aid, and others left.", "The chair, Harbour Aid, and others left."),
        ("en", "**Ana Reyes** (Cordillera) objected.", "Cordillera Relief objected."),
        ("en", "Dr Ana Reyes of Cordillera Relief objected.", "Cordillera Relief objected."),
        ("en", "Ana Reyes, Cordillera Relief, objected.", "Cordillera Relief objected."),
        ("en", "Cordillera Relief (Ana Reyes) objected.", "Cordillera Relief objected."),
        ("en", "Ana Reyes and Luis Mora objected.", "Cordillera Relief objected."),
        ("en", "For Ana Reyes, Luis Mora spoke.", "For Cordillera Relief, Cordillera Relief spoke."),
        ("en", "Ana Reyes López answered Ana Reyes.", "Harbour Aid answered Cordillera Relief."),
        ("en", "José Díaz (Harbour Aid) and Una Stray left.", "A member (Harbour Aid) and a member left."),
        ("en", "Sol Vega asked Bo Lind.", "The secretariat asked Cordillera Relief."),
        ("fr", "La présidente Ingrid Berg rit d’Ana Reyes.", "La présidence rit de Cordillera Relief."),
        ("fr", "Mme Ana Reyes López, de Harbour Aid, écrit à Sol Vega.", "Harbour Aid écrit au secrétariat."),
        ("fr", "L’avis de José Díaz, demande Sol Vega.", "L’avis d’un membre, demande le secrétariat."),
        ("es", "¿Ingrid Berg leyó la nota de José Díaz?", "¿La presidencia leyó la nota de un miembro?"),
    ],
)  # fmt: skip
def test_a_name_becomes_words_that_fit_the_sentence(
    held: Office, language: str, note: str, public: str
) -> None:
    (shown,) = held.do(lambda tx: render_for_visitors(tx, 1, [note], WORDS(language)))

    assert isinstance(shown, Prose)
    assert shown.words == public
