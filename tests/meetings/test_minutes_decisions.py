"""A decision that is reworded in the minutes has these words everywhere."""

from __future__ import annotations

import pytest

from bot.domain.meetings.minutes import Part
from bot.facts.decisions import list_decisions
from bot.meetings.cards.minutes_corrections import digest_text, list_lines
from bot.meetings.cards.minutes_versions import read_content
from bot.reply_json import encode_reply
from bot.requests import Args, Reply, split_command
from bot.views import Button
from tests.meetings.noting import HeldMeeting, read
from tests.rigs.office import as_card, as_form, read_untouched

pytestmark = pytest.mark.slow


def list_recorded(held: HeldMeeting) -> list[str]:
    return [entry.text for entry in held.office.do(lambda tx: list_decisions(tx, held.first))]


def submit(held: HeldMeeting, text: str, language: str = "en", **more: str) -> Reply:
    fields = {"meeting": "1", "language": language, "text-decisions": text, **more}
    return held.office.asks("clerk", "correct-parts", Args.from_form(fields))


def correct(held: HeldMeeting, text: str, language: str = "en", **more: str) -> str:
    answer = encode_reply(held.office.agrees("clerk", submit(held, text, language, **more)))
    assert "This is version" in answer
    return answer


@pytest.mark.parametrize(
    "text", ["We meet in Dakar.", "Dakar will host us next year.", "We meet in Nairobi.\nDakar is next."]
)
def test_a_decision_takes_the_words_of_its_correction(minuted: HeldMeeting, text: str) -> None:
    correct(minuted, f"1.1. {text}")

    assert list_recorded(minuted) == [text]
    assert "Dakar" in minuted.says("Alba", "decisions 1")
    assert "1.1" in minuted.says("Alba", "search Dakar")
    assert "Nothing has changed" in minuted.says("clerk", "note 1 draft")
    assert read_content(minuted.note().latest.content).corrections == {}


def test_a_decision_is_recognised_without_its_number(minuted: HeldMeeting) -> None:
    minuted.says("clerk", "correct 1 decisions en We meet in Dakar.")

    assert list_recorded(minuted) == ["We meet in Dakar."]


def test_a_correction_during_the_round_needs_no_second_round(held: HeldMeeting) -> None:
    held.circulate()
    correct(held, "1.1. We meet in Dakar.")
    held.passes(days=10)
    held.office.confirms("clerk", "note 1 publish")

    assert held.note().number
    assert list_recorded(held) == ["We meet in Dakar."]
    assert "Nairobi" not in read(held.edition())


def test_a_translation_and_its_undoing_leave_the_decision_alone(minuted: HeldMeeting) -> None:
    correct(minuted, "1.1. Dakar will host us next year.")
    correct(minuted, "1.1. La prochaine réunion aura lieu au Sénégal.", "fr", translation="yes")
    correct(minuted, "1.1. La próxima reunión será en Senegal.", "es", translation="yes")
    correct(minuted, "1.1. Nos vemos en Dakar.", "es", translation="yes")
    assert list_recorded(minuted) == ["Dakar will host us next year."]

    correct(minuted, "-", "es", translation="yes")

    assert list_recorded(minuted) == ["Dakar will host us next year."]
    assert "Sénégal" in read(minuted.edition(language="fr"))


def test_undoing_takes_back_only_what_was_corrected_in_the_minutes(minuted: HeldMeeting) -> None:
    minuted.office.fills("clerk", "correct-decision", {"entry": "1.1", "text": "We meet in Lima."})
    correct(minuted, "1.1. We meet in Dakar.")
    correct(minuted, "1.1. We meet in Dakar in May.")

    correct(minuted, "-")

    assert list_recorded(minuted) == ["We meet in Lima."]
    assert all("Dakar" not in read(minuted.edition(language=code)) for code in ("en", "fr", "es"))


def list_minuted(held: HeldMeeting, language: str) -> list[str]:
    held.says("clerk", "note 1 draft")
    return list_lines(read_content(held.note().latest.content).part(Part.DECISIONS, language))


def list_uncorrected(held: HeldMeeting) -> list[str]:
    return [language for _, language in read_content(held.note().latest.content).uncorrected]


def test_an_outdated_translation_gives_way_and_is_asked_for_again(minuted: HeldMeeting) -> None:
    minuted.says("clerk", "decide 1 “Buy three forklifts”")
    correct(minuted, "1.1. Rendez-vous à Nairobi.\n1.2. Acheter trois\nchariots", "fr", translation="yes")

    minuted.office.fills("clerk", "correct-decision", {"entry": "1.2", "text": "Buy two forklifts"})

    assert list_minuted(minuted, "fr") == ["1.1. Rendez-vous à Nairobi.", "1.2. Buy two forklifts"]
    assert list_uncorrected(minuted) == ["fr"]
    correct(minuted, "1.1. Rendez-vous à Nairobi.\n1.2. Acheter deux chariots", "fr", translation="yes")
    assert list_uncorrected(minuted) == []
    assert list_recorded(minuted) == ["We meet in Nairobi.", "Buy two forklifts"]


def test_a_translation_also_gives_way_to_words_that_are_added_in_the_minutes(minuted: HeldMeeting) -> None:
    correct(minuted, "1.1. La prochaine réunion sera au Kenya.", "fr", translation="yes")

    correct(minuted, "1.1. We never meet in Nairobi.")

    assert list_minuted(minuted, "fr") == ["1.1. We never meet in Nairobi."]
    assert list_uncorrected(minuted) == ["fr"]


def test_a_decision_that_has_changed_its_language_twice_is_listed_once(minuted: HeldMeeting) -> None:
    correct(minuted, "1.1. Tenir le prochain cours à Goma", "fr")
    correct(minuted, "1.1. Hold the next course in Goma", translation="yes")

    minuted.office.fills("clerk", "correct-decision", {"entry": "1.1", "text": "Hold it in Kisangani"})

    assert list_minuted(minuted, "en") == ["1.1. Hold it in Kisangani"]
    form = as_form(minuted.office.chats_form("clerk", Button("", "correct", ("1", "decisions", "en"))))
    correct(minuted, "1.1. Hold it in Kisangani", **dict(form.args))
    assert list_uncorrected(minuted) == []


def test_a_deleted_line_withdraws_its_decision_until_that_is_undone(minuted: HeldMeeting) -> None:
    minuted.says("clerk", "decide 1 “Buy three forklifts”")
    correct(minuted, "1.1. Rendez-vous au Kenya.\n1.2. Acheter trois chariots", "fr", translation="yes")

    question = minuted.office.chats("clerk", "correct 1 decisions en “1.2. Buy three forklifts”")
    assert "We meet in Nairobi." in read(question)
    answer = read(minuted.office.presses("clerk", question, "Save the correction"))

    assert list_recorded(minuted) == ["Buy three forklifts"]
    assert "Decision 1.1 is withdrawn." in answer
    assert "We meet" not in minuted.says("Alba", "search Nairobi") + minuted.says("Alba", "decisions 1")
    assert list_minuted(minuted, "fr") == ["1.2. Acheter trois chariots"]

    correct(minuted, "-")

    assert list_recorded(minuted) == ["We meet in Nairobi.", "Buy three forklifts"]
    assert list_minuted(minuted, "fr") == ["1.1. We meet in Nairobi.", "1.2. Acheter trois chariots"]


def test_a_decision_that_is_withdrawn_during_the_round_needs_no_second_round(held: HeldMeeting) -> None:
    held.says("clerk", "decide 1 “Buy three forklifts”")
    held.circulate()
    correct(held, "1.2. Buy three forklifts")
    held.passes(days=10)
    held.office.confirms("clerk", "note 1 publish")

    assert held.note().number
    assert "Nairobi" not in read(held.edition()) + held.says("Alba", "decisions 1")


def test_a_translation_cannot_have_a_deleted_line(minuted: HeldMeeting) -> None:
    minuted.says("clerk", "decide 1 “Buy three forklifts”")
    fields = {"meeting": "1", "language": "fr", "text-decisions": "1.2. Trois chariots", "translation": "yes"}

    assert "Decision 1.1 is missing" in minuted.office.fills("clerk", "correct-parts", fields)


@pytest.mark.parametrize("start", ["", "1.1 ", "1.1: ", "1.1."])
def test_a_lost_or_mistyped_reference_withdraws_nothing(minuted: HeldMeeting, start: str) -> None:
    correct(minuted, f"{start}Dakar will host us.")

    assert list_recorded(minuted) == ["Dakar will host us."]


ENGLISH = ["1.1. We meet in Nairobi.", "1.2. Buy three forklifts"]
FRENCH = ["1.1. Rendez-vous au Kenya.", "1.2. Acheter trois chariots"]


@pytest.fixture
def translated(minuted: HeldMeeting) -> HeldMeeting:
    minuted.says("clerk", "decide 1 “Buy three forklifts”")
    correct(minuted, "\n".join(FRENCH), "fr", translation="yes")
    return minuted


@pytest.mark.parametrize(("mark", "english"), [("yes", ENGLISH[1]), ("", "1.2. Acheter six chariots")])
def test_the_writer_says_whether_a_changed_translation_corrects_the_decision(
    translated: HeldMeeting, mark: str, english: str
) -> None:
    form = as_form(submit(translated, f"{FRENCH[0]}\n1.2. Acheter six chariots", "fr").view)

    translated.office.fills("clerk", form.command, {**read_untouched(form), "translation": mark})

    assert list_minuted(translated, "en") == [ENGLISH[0], english]
    assert list_minuted(translated, "fr") == [FRENCH[0], "1.2. Acheter six chariots"]


def test_undoing_in_one_language_asks_before_it_changes_a_decision(minuted: HeldMeeting) -> None:
    correct(minuted, "1.1. We meet in Dakar.")
    correct(minuted, "1.1. Rendez-vous à Dakar.", "fr", translation="yes")

    question = submit(minuted, "-", "fr")

    assert "1.1. We meet in Nairobi." in encode_reply(question)
    assert list_recorded(minuted) == ["We meet in Dakar."]


def test_the_answer_says_that_a_line_without_a_number_is_no_new_decision(minuted: HeldMeeting) -> None:
    assert "needs its own number" in correct(minuted, f"{ENGLISH[0]}\nOpen a depot in Goma")


@pytest.mark.parametrize(("text", "language"), [("\n".join(reversed(ENGLISH)), "en"), ("-", "es")])
def test_translations_stay_if_no_decision_changes(translated: HeldMeeting, text: str, language: str) -> None:
    correct(translated, "1.1. Nos vemos en Kenia.\n1.2. Tres carretillas", "es", translation="yes")

    correct(translated, text, language)

    assert list_minuted(translated, "fr") == FRENCH


def test_an_added_decision_is_recorded_until_that_is_undone(translated: HeldMeeting) -> None:
    correct(translated, "\n".join([*ENGLISH, "1.9. Hire a guard"]))
    assert list_recorded(translated)[2:] == ["Hire a guard"]

    correct(translated, f"{ENGLISH[0]}\n1.2 Buy four forklifts\n1.3. Hire a guard")
    assert list_minuted(translated, "fr") == [FRENCH[0], "1.2. Buy four forklifts", "1.3. Hire a guard"]

    correct(translated, "-")
    assert list_minuted(translated, "en") == ENGLISH
    assert len(list_recorded(translated)) == len(ENGLISH)


@pytest.mark.parametrize("is_typed", [False, True])
@pytest.mark.parametrize("is_translation", [False, True])
def test_plenary_asks_before_an_unmarked_translation_replaces_a_decision(
    minuted: HeldMeeting, is_typed: bool, is_translation: bool
) -> None:
    typed = split_command(f"correct 1 decisions fr “{FRENCH[0]}”")
    question = minuted.office.asks("clerk", *typed) if is_typed else submit(minuted, FRENCH[0], "fr")
    assert list_recorded(minuted) == ["We meet in Nairobi."]
    assert "We meet in Nairobi." in encode_reply(question)
    form = as_form(question.view)
    (choice,) = form.inputs

    minuted.office.fills(
        "clerk", form.command, {**read_untouched(form), choice.name: "yes" if is_translation else ""}
    )

    assert list_minuted(minuted, "fr") == FRENCH[:1]
    assert list_minuted(minuted, "en") == (ENGLISH if is_translation else FRENCH)[:1]


@pytest.mark.parametrize(
    ("original", "text", "language", "asks"),
    [
        ("Acheter trois chariots", "Buy three forklifts", "en", True),
        ("Budget 2027: 5000 EUR", "Presupuesto 2027: 5000 EUR", "es", True),
        ("Buy three forklifts", "Buy two forklifts", "en", False),
    ],
)
def test_only_a_small_change_in_the_first_language_needs_no_question(
    minuted: HeldMeeting, original: str, text: str, language: str, asks: bool
) -> None:
    minuted.office.fills("clerk", "correct-decision", {"entry": "1.1", "text": original})

    assert submit(minuted, f"1.1. {text}", language).is_question is asks


def test_the_question_about_a_translation_also_names_a_missing_decision(minuted: HeldMeeting) -> None:
    minuted.says("clerk", "decide 1 “Buy three forklifts”")

    question = encode_reply(submit(minuted, FRENCH[0], "fr"))

    assert "We meet in Nairobi." in question
    assert "Buy three forklifts" in question


def test_an_emptied_box_withdraws_the_only_decision_after_a_question(minuted: HeldMeeting) -> None:
    form = as_form(minuted.office.chats_form("clerk", Button("", "correct", ("1", "decisions", "en"))))
    question = submit(minuted, "", **dict(form.args))
    assert question.is_question
    assert list_recorded(minuted) == ["We meet in Nairobi."]

    answer = minuted.office.agrees("clerk", question)

    assert "Decision 1.1 is withdrawn." in read(as_card(answer.view))
    assert list_recorded(minuted) == []
    assert all("Nairobi" not in read(minuted.edition(language=code)) for code in ("en", "fr", "es"))
    correct(minuted, "-")
    assert list_recorded(minuted) == ["We meet in Nairobi."]


def test_an_emptied_translation_withdraws_nothing(translated: HeldMeeting) -> None:
    correct(translated, "", "fr", translation="yes")

    assert list_minuted(translated, "fr") == ENGLISH


def test_an_emptied_box_of_a_released_form_still_undoes_the_correction(minuted: HeldMeeting) -> None:
    correct(minuted, "1.1. We meet in Dakar.")
    box = {"text-decisions": "", "decisions-was": digest_text("1.1. We meet in Dakar.")}

    minuted.office.fills("clerk", "correct", {"meeting": "1", "language": "en", **box})

    assert list_recorded(minuted) == ["We meet in Nairobi."]


def test_a_translation_without_numbers_withdraws_nothing_unasked(translated: HeldMeeting) -> None:
    question = submit(translated, "Nos vemos en Kenia.\nTres carretillas\npara el almacén", "es")

    assert question.is_question
    assert len(list_recorded(translated)) == len(ENGLISH)
