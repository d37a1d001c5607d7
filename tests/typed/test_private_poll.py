"""A poll that somebody types in a private Slack conversation keeps its question and its options."""

from pathlib import Path

import pytest

from tests.rigs.makers import FILE, Makers
from tests.rigs.office import Office, as_form, read_untouched


@pytest.mark.parametrize(
    ("typed", "question", "options"),
    [
        ("poll Where do we meet? Monday, Tuesday", "Where do we meet?", ["Monday", "Tuesday"]),
        ("sondage Où se voit-on ? lundi ou mardi", "Où se voit-on ?", ["lundi", "mardi"]),
        ("encuesta ¿Dónde nos vemos? Lima, Quito", "¿Dónde nos vemos?", ["Lima", "Quito"]),
        ("poll Wann? 1. Mai, 2. Mai", "Wann?", ["1. Mai", "2. Mai"]),
        ("poll Wann? 1. Mai, 2. Juni", "Wann?", ["1. Mai", "2. Juni"]),
        ("poll Wann?\n1. Mai\n2. Juni", "Wann?", ["1. Mai", "2. Juni"]),
        ("poll Where? 1. Dakar, 2. Lima", "Where?", ["Dakar", "Lima"]),
        ("poll What closes first? Bar, Shop closes in 5d", "What closes first?", ["Bar", "Shop"]),
        ("poll Training needs? Customs, Fleet", "Training needs?", ["Customs", "Fleet"]),
        ("encuesta ¿Lunes o martes?", "¿Lunes o martes?", ["Lunes", "martes"]),
    ],
)
def test_the_question_ends_at_its_mark(office: Office, typed: str, question: str, options: list[str]) -> None:
    office.member("Clerk", "secretary")
    office.member("Lea")
    office.says("Clerk", "role training Lea as lead")

    fields = read_untouched(as_form(office.chats_form("Lea", typed)))

    assert (fields["question"], fields["options"].splitlines()) == (question, options)


def test_a_date_poll_is_not_started_where_nobody_else_can_answer(tmp_path: Path) -> None:
    rules = "profiles:\n  straw: {name: Straw poll, body: plenary, certified: no, straw: yes}\n"
    with Makers(tmp_path, FILE + rules) as club:
        answer = club.chats_form("Sam", "poll When? 7 September 10:00, 8 September 10:00")

    assert as_form(answer).command == "askgroup"
