"""Members' lines become a mandate and can be written back."""

from dataclasses import replace
from datetime import date, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.domain.community import Charter, Deliverable, MandateSource, Objective
from bot.domain.groups.mandate_text import (
    EMPTY_CHARTER,
    MAX_MANDATE_ITEMS,
    MAX_MANDATE_TEXT_LENGTH,
    MAX_REVIEW_WEEKS,
    revise_charter,
    translate_charter,
    write_charter_fields,
)
from tests.domain.groups.examples import BASE
from tests.domain.refusals import refusal_of

WORDS = st.text(st.characters(categories=["L"]), min_size=1, max_size=8)
TEXTS = st.lists(WORDS, min_size=1, max_size=3).map(" ".join)
DAYS = st.dates(date(2000, 1, 1), date(2090, 1, 1))
NUMBERS = st.lists(st.integers(1, 99), min_size=1, max_size=4, unique=True)
CHARTERS = st.builds(
    Charter,
    purpose=TEXTS.map(lambda text: (("en", text),)),
    objectives=NUMBERS.flatmap(
        lambda numbers: st.tuples(
            *(st.builds(Objective, st.just(n), TEXTS.map(lambda t: (("en", t),))) for n in numbers)
        )
    ),
    start=DAYS,
    end=st.just(date(2099, 12, 31)),
    review=st.integers(1, 500).map(lambda weeks: timedelta(weeks=weeks)),
    minimum_units=st.integers(1, 999),
    deliverables=NUMBERS.flatmap(
        lambda numbers: st.tuples(
            *(st.builds(Deliverable, st.just(n), TEXTS.map(lambda t: (("en", t),)), DAYS) for n in numbers)
        )
    ),
)


@given(CHARTERS)
def test_saving_an_untouched_form_leaves_the_mandate_unchanged(charter: Charter) -> None:
    assert revise_charter(charter, write_charter_fields(charter, "en"), "en") == charter


def test_omitted_fields_keep_their_values() -> None:
    assert revise_charter(BASE, {}, "en") == BASE
    assert revise_charter(BASE, {"end": "2028-12-31"}, "en") == replace(BASE, end=date(2028, 12, 31))


def test_an_objective_keeps_its_number_and_a_new_one_gets_one_never_used() -> None:
    lines = "3. Share a common vocabulary\n\n• Train early\n1. Evaluate\nMeasure"
    earlier = replace(BASE, objectives=(Objective(7, (("en", "Travel"),)),))

    drafted = revise_charter(BASE, {"objectives": lines}, "en", [earlier])

    assert [(o.number, o.texts) for o in drafted.objectives] == [
        (3, (("en", "Share a common vocabulary"),)),
        (1, BASE.objectives[0].texts),
        (8, (("en", "Evaluate"),)),
        (9, (("en", "Measure"),)),
    ]


def test_a_text_that_changes_loses_its_translations_and_another_keeps_them() -> None:
    drafted = revise_charter(
        BASE, {"purpose": "Train everybody", "pillar": "Strategy https://example.org/2"}, "en"
    )

    assert drafted.purpose == (("en", "Train everybody"),)
    assert drafted.pillar == MandateSource(BASE.pillar.titles if BASE.pillar else (), "https://example.org/2")


def test_deliverables_are_lines_that_end_with_a_day_or_follow_each_other() -> None:
    said = "2. A module, 2026-09-30\nA glossary — 2027-01-31"

    for text in (said, said.replace("\n", " ")):
        assert revise_charter(BASE, {"deliverables": text}, "en").deliverables == (
            replace(BASE.deliverables[0], due=date(2026, 9, 30)),
            Deliverable(3, (("en", "A glossary"),), date(2027, 1, 31)),
        )
    assert revise_charter(BASE, {"deliverables": "", "pillar": ""}, "en") == replace(
        BASE, deliverables=(), pillar=None
    )


@pytest.mark.parametrize(
    ("said", "words"),
    [
        ({"purpose": " "}, "needs a purpose"),
        ({"objectives": "\n •\n"}, "needs at least one objective"),
        ({"objectives": "x" * 501}, "too long"),
        ({"objectives": "\n".join(f"Goal {n}" for n in range(MAX_MANDATE_ITEMS + 1))}, "You can enter up to"),
        ({"deliverables": "A module"}, "has no due date"),
        ({"deliverables": "A module 2026-06-30 and more"}, "has no due date"),
        ({"deliverables": "A module 2026-02-30"}, "is not a valid date"),
        ({"end": "soon"}, "is not a valid date"),
        ({"end": "2025-12-31"}, "cannot end before"),
        ({"review": "0"}, "not a number between"),
        ({"review": "²"}, "not a number between"),
        ({"units": "9" * 5000}, "not a number between"),
    ],
)
def test_what_cannot_be_a_mandate_is_refused(said: dict[str, str], words: str) -> None:
    refusal = refusal_of(revise_charter, BASE, said, "en")

    assert words in refusal.phrase.message
    assert refusal.remedy is not None or words.startswith(("not a number", "You can enter up to"))


def test_a_first_mandate_needs_what_every_mandate_has() -> None:
    said = {
        "purpose": "Pay in cash",
        "objectives": "Compare\nAgree",
        "start": "2026-01-01",
        "end": "2027-01-01",
    }

    drafted = revise_charter(EMPTY_CHARTER, said, "en")

    assert [o.number for o in drafted.objectives] == [1, 2]
    assert (drafted.review, drafted.minimum_units) == (timedelta(weeks=26), 3)
    for needed in said:
        refusal_of(
            revise_charter,
            EMPTY_CHARTER,
            {name: words for name, words in said.items() if name != needed},
            "en",
        )


def test_a_translation_is_set_line_by_line_and_an_empty_one_taken_out() -> None:
    bare = revise_charter(BASE, {"objectives": "1. Train late\n3. Share"}, "en")

    for lines in ("3. Partager\n1. Former tard", "Former tard\nPartager"):
        french = translate_charter(bare, {"purpose": "Se former", "objectives": lines, "plan": "x"}, "fr")

        assert french.purpose == (("en", "Train together"), ("fr", "Se former"))
        assert [o.texts for o in french.objectives] == [
            (("en", "Train late"), ("fr", "Former tard")),
            (("en", "Share"), ("fr", "Partager")),
        ]
        assert french.deliverables[0].titles == (("en", "A module"),)
        assert (french.pillar, french.plan) == (
            MandateSource((("en", "Strategy"),), "https://example.org/s"),
            None,
        )
    assert translate_charter(BASE, write_charter_fields(BASE, "fr"), "fr") == BASE
    for lines in ("2. Rien", "Un\nDeux\nTrois", "1. Un\n1. Encore"):
        refusal = refusal_of(translate_charter, BASE, {"objectives": lines}, "fr")
        assert "does not match any line in the original" in refusal.phrase.message
        assert refusal.about == "objectives"
        assert refusal.remedy is not None


def test_without_any_words_all_translations_are_taken_out() -> None:
    bare = translate_charter(BASE, {}, "fr")

    assert write_charter_fields(bare, "fr") == write_charter_fields(BASE, "fr") | {
        "purpose": "", "objectives": "", "deliverables": "",
        "pillar": write_charter_fields(bare, "fr")["pillar"],
        "plan": write_charter_fields(bare, "fr")["plan"],
    }  # fmt: skip
    assert write_charter_fields(bare, "en") == write_charter_fields(BASE, "en")


def test_a_paper_is_called_otherwise_in_another_language_and_keeps_its_link() -> None:
    plan = MandateSource((("en", "Plan"),), "https://example.org/p")

    found = translate_charter(replace(BASE, plan=plan), {"plan": "Plan  de travail"}, "fr").plan

    assert found == MandateSource((("en", "Plan"), ("fr", "Plan de travail")), "https://example.org/p")
    assert translate_charter(replace(BASE, plan=found), {}, "fr").plan == plan


def test_a_form_shows_what_is_there_and_leaves_empty_what_is_not() -> None:
    assert write_charter_fields(EMPTY_CHARTER, "en") == {
        "purpose": "", "objectives": "", "deliverables": "", "start": "", "end": "", "review": "26",
        "units": "3", "pillar": "", "plan": "",
    }  # fmt: skip
    planned = replace(BASE, plan=MandateSource((("en", "Plan"),), "https://example.org/p"))
    assert write_charter_fields(planned, "en") == {
        "purpose": "Train together", "objectives": "1. Train early\n3. Share words",
        "deliverables": "2. A module 2026-06-30", "start": "2026-01-01", "end": "2026-12-31", "review": "26",
        "units": "3", "pillar": "Strategy https://example.org/s", "plan": "Plan https://example.org/p",
    }  # fmt: skip
    assert write_charter_fields(planned, "fr")["plan"] == "https://example.org/p"


def test_a_plan_is_named_renamed_kept_and_taken_out() -> None:
    named = revise_charter(BASE, {"plan": "Plan https://example.org/p"}, "en")

    assert named.plan == MandateSource((("en", "Plan"),), "https://example.org/p")
    assert revise_charter(named, {}, "en").plan == named.plan
    french = translate_charter(named, {"plan": "Plan de travail"}, "fr")
    assert revise_charter(french, {"plan": "Plan https://example.org/q"}, "en").plan == replace(
        french.plan or MandateSource((), ""), url="https://example.org/q"
    )
    assert revise_charter(named, {"plan": " "}, "en").plan is None
    assert revise_charter(BASE, {"plan": "On paper"}, "en").plan == MandateSource((("en", "On paper"),), "")


def test_values_exactly_at_their_limits_are_accepted() -> None:
    objectives = "\n".join(f"Aim {number}" for number in range(MAX_MANDATE_ITEMS))

    assert len(revise_charter(BASE, {"objectives": objectives}, "en").objectives) == MAX_MANDATE_ITEMS
    assert revise_charter(BASE, {"purpose": "é" * MAX_MANDATE_TEXT_LENGTH}, "en").purpose == (
        ("en", "é" * MAX_MANDATE_TEXT_LENGTH),
    )
    assert revise_charter(BASE, {"review": str(MAX_REVIEW_WEEKS)}, "en").review == timedelta(
        weeks=MAX_REVIEW_WEEKS
    )


def test_a_mandate_lasts_longer_than_a_day() -> None:
    refusal_of(revise_charter, BASE, {"end": "2026-01-01"}, "en")


def test_a_review_interval_that_is_not_whole_weeks_is_kept_if_omitted() -> None:
    odd = replace(BASE, review=timedelta(days=100))

    assert revise_charter(odd, {}, "en").review == timedelta(days=100)


def test_first_deliverables_are_numbered_from_one_and_those_of_the_same_title_keep_their_number() -> None:
    bare = replace(BASE, deliverables=())
    said = {"deliverables": "A module 2026-06-30\nA glossary 2026-10-31"}

    assert [d.number for d in revise_charter(bare, said, "en").deliverables] == [1, 2]
    assert [d.number for d in revise_charter(BASE, said, "en").deliverables] == [2, 3]
    assert revise_charter(BASE, said, "en").deliverables[0] == BASE.deliverables[0]


def test_words_before_the_first_deliverable_or_between_two_are_no_deliverable() -> None:
    for text in ("Soon\nA module 2026-06-30 or later", "A module 2026-06-30\nA glossary"):
        refusal = refusal_of(revise_charter, BASE, {"deliverables": text}, "en")
        assert "has no due date" in refusal.phrase.message
        assert refusal.remedy is not None


def test_a_new_objective_gets_an_unused_number_even_if_it_is_listed_first() -> None:
    drafted = revise_charter(BASE, {"objectives": "• X-rays for all\nTrain early"}, "en")

    assert [(o.number, o.texts[0][1]) for o in drafted.objectives] == [
        (4, "X-rays for all"),
        (1, "Train early"),
    ]
