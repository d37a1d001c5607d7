"""A decision changes only in its own form. A correction of the minutes opens that form."""

import pytest

from bot.args import Args, split_command
from bot.facts.decisions import list_decisions
from bot.reply_json import encode_reply
from bot.requests import Reply
from bot.views import Form
from tests.meetings.noting import HeldMeeting, read
from tests.rigs.office import as_form, read_untouched

pytestmark = pytest.mark.slow

RECORDED = ["We meet in Nairobi.", "Buy three forklifts"]
ENGLISH = ["1.1. We meet in Nairobi.", "1.2. Buy three forklifts"]
FRENCH = ["1.1. Rendez-vous au Kenya.", "1.2. Acheter trois chariots"]


def list_recorded(held: HeldMeeting) -> list[str]:
    return [entry.text for entry in held.office.do(lambda tx: list_decisions(tx, held.first))]


def submit(held: HeldMeeting, text: str, language: str = "en", **more: str) -> Reply:
    fields = {"meeting": "1", "language": language, "text-decisions": text, **more}
    return held.office.asks("clerk", "correct-parts", Args.from_form(fields))


def send(held: HeldMeeting, form: Form) -> None:
    held.office.agrees("clerk", held.office.asks("clerk", form.command, Args.from_form(read_untouched(form))))


def read_again(held: HeldMeeting, language: str) -> str:
    held.says("clerk", "note 1 draft")
    return read(held.edition(language=language))


@pytest.fixture
def translated(minuted: HeldMeeting) -> HeldMeeting:
    minuted.does("clerk", "decide 1 “Buy three forklifts”")
    assert "This is version" in encode_reply(submit(minuted, "\n".join(FRENCH), "fr", translation="yes"))
    return minuted


@pytest.mark.parametrize(
    ("start", "text", "language"),
    [
        ("1.1. ", "We meet in Dakar.", "en"),
        ("1.1. ", "Dakar will host us next year.", "en"),
        ("1.1. ", "We meet in Nairobi.\nDakar is next.", "en"),
        ("1.1. ", "Rendez-vous à Dakar.", "fr"),
        ("", "Dakar will host us.", "en"),
        ("", "1.1: Dakar will host us.", "en"),
    ],
)
def test_other_words_open_the_form_of_the_decision(
    minuted: HeldMeeting, start: str, text: str, language: str
) -> None:
    form = as_form(submit(minuted, start + text, language).view)

    assert (form.command, read_untouched(form)["text"]) == ("correct-decision", text)
    assert list_recorded(minuted) == RECORDED[:1]
    assert len(minuted.note().versions) == 1
    send(minuted, form)
    assert list_recorded(minuted) == [text]
    assert "Dakar" in minuted.says("Alba", "decisions 1")
    assert text in read_again(minuted, "es")


def test_a_typed_correction_opens_that_form_too(minuted: HeldMeeting) -> None:
    answer = minuted.office.asks("clerk", *split_command("correct 1 decisions en We meet in Dakar."))

    assert read_untouched(as_form(answer.view))["text"] == "We meet in Dakar."
    assert list_recorded(minuted) == RECORDED[:1]


def test_the_form_shows_all_that_was_typed_and_other_parts_are_saved(translated: HeldMeeting) -> None:
    text = "1.1. We meet in Dakar.\n1.2. Buy two forklifts"

    form = as_form(submit(translated, text, **{"text-actions": "One action."}).view)

    assert "Buy two forklifts" in str(form.intro)
    assert "Your other changes have been saved." in str(form.intro)
    assert "One action." in read(translated.edition())
    assert list_recorded(translated) == RECORDED


def test_an_added_line_opens_the_form_for_a_new_decision(translated: HeldMeeting) -> None:
    form = as_form(submit(translated, "\n".join([*ENGLISH, "1.9. Hire a guard"])).view)
    assert list_recorded(translated) == RECORDED

    send(translated, form)

    assert list_recorded(translated) == [*RECORDED, "Hire a guard"]


@pytest.mark.parametrize("text", [ENGLISH[1], ""])
def test_a_deleted_line_only_offers_to_withdraw_its_decision(translated: HeldMeeting, text: str) -> None:
    (withdraw,) = as_form(submit(translated, text).view).others
    question = translated.office.chats("clerk", withdraw)
    assert "We meet in Nairobi." in read(question)
    assert list_recorded(translated) == RECORDED

    assert "Decision 1.1 has been withdrawn." in read(
        translated.office.presses("clerk", question, "Withdraw")
    )

    assert list_recorded(translated) == RECORDED[1:]
    assert "We meet" not in translated.says("Alba", "search Nairobi") + translated.says("Alba", "decisions 1")
    assert "Kenya" not in read_again(translated, "fr")
    translated.says("clerk", f"decide 1.1 “{RECORDED[0]}”")
    assert "Kenya" in read_again(translated, "fr")


def test_an_emptied_box_withdraws_nothing(minuted: HeldMeeting) -> None:
    box = {"text-decisions": ""}

    assert (
        "Decisions can only be edited in the decision form, so this text was not saved:"
        in minuted.office.fills("clerk", "correct-parts", {"meeting": "1", "language": "en", **box})
    )
    assert list_recorded(minuted) == RECORDED[:1]


def test_a_decision_that_is_changed_during_the_round_needs_no_second_round(held: HeldMeeting) -> None:
    held.does("clerk", "decide 1 “Buy three forklifts”")
    held.circulate()
    send(held, as_form(submit(held, f"{ENGLISH[0]}\n1.2. Buy two forklifts").view))
    question = held.office.chats("clerk", "withdraw-decision 1.1")
    held.office.presses("clerk", held.office.presses("clerk", question, "Withdraw"), "Send corrections")
    held.passes(days=10)

    held.office.confirms("clerk", "note 1 publish")

    assert "Buy two forklifts" in read(held.edition())
    assert "Nairobi" not in read(held.edition())


def test_a_translation_leaves_the_decision_and_the_other_languages_alone(translated: HeldMeeting) -> None:
    assert list_recorded(translated) == RECORDED
    assert "Acheter trois chariots |" in read(translated.edition(language="fr"))
    assert "Buy three forklifts (sin traducir) |" in read(translated.edition(language="es"))
    assert "Buy three forklifts |" in read(translated.edition())


def test_an_outdated_translation_gives_way_to_the_original(translated: HeldMeeting) -> None:
    translated.office.fills("clerk", "correct-decision", {"entry": "1.2", "text": "Buy two forklifts"})

    french = read_again(translated, "fr")

    assert "Rendez-vous au Kenya. |" in french
    assert "Buy two forklifts (non traduit) |" in french


def test_a_decision_in_another_language_is_translated_into_the_first(minuted: HeldMeeting) -> None:
    minuted.office.fills("clerk", "correct-decision", {"entry": "1.1", "text": "Acheter trois chariots"})

    submit(minuted, "1.1. Buy three forklifts", translation="yes")

    assert "Buy three forklifts |" in read(minuted.edition())
    assert list_recorded(minuted) == ["Acheter trois chariots"]


@pytest.mark.parametrize(("text", "mark"), [("", "yes"), ("-", "yes"), ("-", "")])
def test_undoing_takes_back_only_the_translation(translated: HeldMeeting, text: str, mark: str) -> None:
    submit(translated, text, "fr", translation=mark)

    assert "Kenya" not in read(translated.edition(language="fr"))
    assert list_recorded(translated) == RECORDED


@pytest.mark.parametrize("text", ["1.2. Tres carretillas", "Nos vemos en Kenia.\nTres carretillas"])
def test_a_translation_needs_every_decision_with_its_number(translated: HeldMeeting, text: str) -> None:
    assert "must include each decision exactly once" in encode_reply(
        submit(translated, text, "es", translation="yes")
    )
