"""Every typed word has a place, or nothing changes."""

from collections.abc import Iterator
from datetime import UTC, datetime

import pytest

from bot.args import Args, split_command
from bot.commands.params import format_example
from bot.views import Card, Form
from tests.crowd.screens import read_view
from tests.rigs.office import REGISTRY, WORDS, as_form
from tests.rigs.timely import Timely
from tests.typed.stage import Stage

ODD = "xyzzy"


def add_word(line: str) -> Iterator[str]:
    """The line with one more word, at each place after the command."""
    word, args = split_command(line)
    for start in (*args.starts, len(args.source)):
        yield f"{word} {args.source[:start]} {ODD} {args.source[start:]}"


@pytest.mark.parametrize("name", [name for name, command in REGISTRY.commands.items() if not command.reads])
def test_a_word_that_is_added_to_an_example_is_stored_or_stops_the_command(stage: Stage, name: str) -> None:
    example = stage.office.do(lambda tx: format_example(WORDS("en"), REGISTRY.commands[name], tx.community))
    lines = add_word(example.replace(" 12", " 1"))

    answers = {
        (who, line): stage.types(who, line, is_addressed=True)
        for line in lines
        for who in ("lead", "secretary")
    }

    assert [
        typed
        for typed, answer in answers.items()
        if answer.changed and ODD not in answer.written + answer.text
    ] == []


@pytest.mark.parametrize(
    ("line", "rest"),
    [
        ("delegate “Blue Ridge Relief” ana@example.org deputy", "deputy"),
        ("delegate “Blue Ridge Relief” ana@example.org from 1 March", "from 1 March"),
        ("delegate “Blue Ridge Relief” ana@example.org alternate from March", "from March"),
        ("delegate “Blue Ridge Relief” ana@example.org in training until May", "until May"),
    ],
)
def test_the_form_has_what_was_understood_and_names_the_rest(stage: Stage, line: str, rest: str) -> None:
    answer = stage.types("secretary", line)

    assert isinstance(answer.reply.view, Form)
    assert f"“{rest}”" in answer.text.replace('","', "")
    assert not answer.changed


@pytest.mark.parametrize(
    ("line", "name", "value"),
    [
        ("poll training --several", "several", ("several",)),
        ("poll Where? --anonymous", "anonymous", ("anonymous",)),
        ("motion as “Straw poll”", "profile", "straw-poll"),
        ("join as chief", "role", "chief"),
        ("standing inactive because They left", "reason", "They left"),
    ],
)
def test_the_form_for_a_missing_value_keeps_the_others(
    stage: Stage, line: str, name: str, value: object
) -> None:
    (field,) = (one for one in as_form(stage.types("secretary", line).reply.view).inputs if one.name == name)

    assert getattr(field, "values" if isinstance(value, tuple) else "value") == value


@pytest.mark.parametrize(
    "text",
    [
        '“Send the "final" list to all”',
        '"Send the "final" list to all"',
        "“Send the “final” list to all”",
        "“Lire « Les 72 heures » à tous”",
    ],
)
def test_a_quoted_text_may_contain_quotation_marks(stage: Stage, text: str) -> None:
    answer = stage.types("secretary", f"action {text} ana@example.org in 9d")

    assert answer.changed
    assert text[1:-1] in answer.text.replace("\\", "")


def test_an_absence_may_begin_later(timely: Timely) -> None:
    ana = timely.member("Ana")

    def find_end() -> datetime | None:
        return timely.do(lambda tx: tx.people.member(ana.id).find_absence_end(tx.now))

    assert "2027-02-01 00:00" in timely.reads("Ana", "away from 1 February until 10 February")
    timely.reads("Ana", "away from 3 September until 10 September")
    assert find_end() is None
    timely.later(days=2)
    assert find_end() == datetime(2026, 9, 10, 17, tzinfo=UTC)
    timely.later(days=153)
    assert find_end() is None


@pytest.mark.parametrize(
    ("line", "answer"),
    [
        ("away from Monday until Friday", "2026-09-07 00:00 UTC until 2026-09-11"),
        ("away from 5 September until 2 weeks", "2026-09-05 00:00 UTC until 2026-09-19"),
        ("away from 25 August until 10 September", "You are away until 2026-09-10"),
        ("away from 1 February until 10 January", "The end date is before the start date"),
        ("away from 1 March until 5 March", "This replaces the away dates you had set from 2027-06-01"),
    ],
)
def test_the_end_of_an_absence_counts_from_its_first_day(timely: Timely, line: str, answer: str) -> None:
    timely.member("Ana")
    timely.says("Ana", "away from 1 June until 10 June")

    assert answer in timely.reads("Ana", line)


def test_words_after_an_address_are_no_part_of_an_invited_name(stage: Stage) -> None:
    answer = stage.types("secretary", "invite “Blue Ridge Relief” Tom Weber tom@example.org as delegate")

    assert not answer.changed
    assert "“as delegate” was not recognised" in answer.text


def test_a_city_with_another_place_after_it_sets_no_time_zone(stage: Stage) -> None:
    assert not stage.types("secretary", "timezone Paris, Texas").changed


@pytest.mark.parametrize(
    ("line", "remark"),
    [
        ("away until Friday, Ben votes for me", "Ben votes for me"),
        ("motion training “Buy a van?” closes Friday (secret)", "secret"),
        ("meeting 1 date 9 November, in Rome", "in Rome"),
    ],
)
def test_a_remark_after_a_date_stops_the_command(stage: Stage, line: str, remark: str) -> None:
    answer = stage.types("secretary", line)

    assert not answer.changed
    assert isinstance(answer.reply.view, Card)
    assert answer.reply.view.title == f"“{remark}” was not recognised"
    (button,) = answer.reply.view.buttons
    assert not stage.office.asks("secretary", button.command, Args.from_button(*button.args)).refused


def test_letters_within_a_name_do_not_name_somebody(stage: Stage) -> None:
    answer = stage.types("secretary", "delegate “Blue Ridge Relief” yes")

    assert not answer.changed
    assert "Ana Reyes" in answer.text


def test_a_value_that_the_command_does_not_read_stops_it(stage: Stage) -> None:
    """Only a check-in reads the session, and this meeting has not begun."""
    answer = stage.types("delegate", f"attend 1 online session {ODD}", is_addressed=True)

    assert stage.types("delegate", "attend 1 online", is_addressed=True).changed
    assert not answer.changed
    assert isinstance(answer.reply.view, Form)
    assert f"“{ODD}” was not recognised" in read_view(answer.reply.view)
