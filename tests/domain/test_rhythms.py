"""Rhythms as people write them, and their days."""

from datetime import date
from itertools import islice

import pytest

from bot.domain.rhythm_grammar import Repetition, find_rhythm_spans, parse_repetition
from bot.domain.rhythms import Rhythm, iterate_days
from tests.rigs.office import WORDS

MEANT = {
    Rhythm.WEEKDAYS: "every weekday | on weekdays | each working day | every Monday to Friday | "
    "chaque jour ouvré | tous les jours de semaine | cada día laborable | todos los días hábiles",
    Rhythm.WEEKLY: "weekly | every week | once a week | each Thursday | on Thursdays | every 7 days | "
    "tous les jeudis | chaque semaine | hebdomadaire | los jueves | todas las semanas | cada ocho días",
    Rhythm.FORTNIGHTLY: "every two weeks | every other Thursday | fortnightly | bi-weekly | every 2nd week | "
    "alternate Thursdays | once a fortnight | toutes les deux semaines | un jeudi sur deux | "
    "tous les 15 jours | une semaine sur deux | cada quince días | quincenal | un jueves sí y otro no",
    Rhythm.FOUR_WEEKLY: "every 4 weeks on Monday | toutes les quatre semaines | cada cuatro semanas",
    Rhythm.MONTHLY: "monthly | first Monday of the month | every second Tuesday of the month | "
    "monthly on the 3rd Friday | le 2e mardi du mois | tous les premiers lundis | "
    "el primer lunes de cada mes",
    Rhythm.MONTHLY_LAST: "every last Friday | le dernier vendredi du mois | el último viernes del mes",
}
REFUSED = (
    "quarterly | every 3 weeks | every 2 or 3 weeks | twice a month | every other month | every 2 days | "
    "Mondays and Thursdays | first and third Monday of the month | monthly on the 15th | recurring | "
    "fifth Monday of the month | un jeudi sur trois | le 15 de chaque mois | dos veces al mes"
)


def read(line: str) -> Repetition:
    vocabulary = WORDS("en").vocabulary
    (place,) = find_rhythm_spans(f"24 Sept 16:00 {line} 17:00", vocabulary)
    assert len(place) == len(line)
    return parse_repetition(line, vocabulary)


@pytest.mark.parametrize("rhythm", Rhythm)
def test_a_rhythm_is_understood_in_every_language(rhythm: Rhythm) -> None:
    for line in MEANT[rhythm].split(" | "):
        assert (read(line).rhythms, read(line).is_clear) == ((rhythm,), True), line


def test_an_unsupported_rhythm_is_detected_but_yields_no_schedule() -> None:
    for line in REFUSED.split(" | "):
        assert not read(line).rhythms, line


@pytest.mark.parametrize("line", ["every second Tuesday", "chaque deuxième mardi", "cada segundo martes"])
def test_every_second_tuesday_has_two_meanings(line: str) -> None:
    assert read(line) == Repetition((Rhythm.FORTNIGHTLY, Rhythm.MONTHLY), 1, 2, is_clear=False)


@pytest.mark.parametrize("line", ["daily", "every day", "tous les jours", "todos los días"])
def test_every_day_may_or_may_not_mean_every_weekday(line: str) -> None:
    assert read(line) == Repetition((Rhythm.WEEKDAYS,), is_clear=False)


@pytest.mark.parametrize("line", ["last Friday", "in two weeks", "el jueves a las 16:00", "le 2 mars à 15h"])
def test_a_date_is_no_rhythm(line: str) -> None:
    assert not find_rhythm_spans(line, WORDS("en").vocabulary)


@pytest.mark.parametrize(
    ("rhythm", "days"),
    [
        (Rhythm.FOUR_WEEKLY, "09-24 10-22 11-19 12-17"),
        (Rhythm.MONTHLY, "09-24 10-22 11-26 12-24"),
        (Rhythm.MONTHLY_LAST, "09-24 10-29 11-26 12-31"),
    ],
)
def test_the_days_of_a_rhythm_follow_from_the_first(rhythm: Rhythm, days: str) -> None:
    assert [f"{day:%m-%d}" for day in islice(iterate_days(rhythm, date(2026, 9, 24)), 4)] == days.split()
