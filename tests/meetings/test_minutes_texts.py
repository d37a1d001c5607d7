"""Each text of the minutes has one editor, and a translation holds only as long as its original."""

import pytest

from bot.args import Args
from bot.domain.meetings.decisions import EntryKind
from bot.domain.meetings.minutes import Edition
from bot.views import Button, Choice, Form
from tests.meetings.noting import HeldMeeting, read
from tests.rigs.office import WORDS, as_form, read_untouched

pytestmark = pytest.mark.slow

NOTE = "Alba Aid asked for lower prices."
FRENCH = "Alba Aid demande des prix plus bas."
REMARK = "Vous lisez ici l’original"
DISCUSSION = "text-agenda"


def open_editor(held: HeldMeeting, name: str) -> Form:
    """Presses “Correct it”, and chooses the passage that has these words in its name."""
    menu = as_form(held.office.chats_form("clerk", Button("", "edit-minutes", ("1",))))
    (choice,) = menu.inputs
    assert isinstance(choice, Choice)
    key = next(key for key, label in choice.options if name in label)
    fields = read_untouched(menu) | {choice.name: key}
    return as_form(held.office.asks("clerk", menu.command, Args.from_form(fields)).view)


def open_translation(held: HeldMeeting, name: str) -> Form:
    button = next(one for one in open_editor(held, name).others if one.label == "Translate: French")
    return as_form(held.office.chats_form("clerk", button))


def save(held: HeldMeeting, form: Form, boxes: dict[str, str]) -> str:
    assert boxes.keys() <= {box.name for box in form.inputs}
    return held.office.fills("clerk", form.command, read_untouched(form) | boxes)


def read_item(held: HeldMeeting, language: str) -> str:
    """The item about fuel, up to the next one."""
    return read(held.edition(language=language)).partition(". Fuel")[2].partition("Adopt the plan?")[0]


def test_a_corrected_word_keeps_the_list_and_the_bold_words_in_every_language(minuted: HeldMeeting) -> None:
    note = "Two points:\n- Diesel is **dear**.\n- Roads are shut."
    save(minuted, open_editor(minuted, "Fuel"), {DISCUSSION: note})
    form = open_editor(minuted, "Fuel")
    assert read_untouched(form)[DISCUSSION] == note

    assert "Correction saved" in save(minuted, form, {DISCUSSION: note.replace("shut", "closed")})

    for code in ("en", "fr"):
        assert WORDS(code).prose(note.replace("shut", "closed")) in minuted.edition(language=code).body


def test_the_desk_the_chat_and_the_editor_write_one_text(held: HeldMeeting) -> None:
    key = dict(open_editor(held, "Fuel").args)["passage"]
    item = key.removeprefix("item-")
    held.office.do(lambda tx: tx.decisions.add(1, EntryKind.DISCUSSION, "An old point.", 1, int(item)))
    held.office.fills("chair", "discussion", {"item": item, "text": "From the chat."})
    notes = f"{NOTE}\n\nAn old point.\n\nFrom the chat."
    held.office.fills("chair", "save-notes", {"item": item, "base": notes, "text": f"{notes} From the desk."})

    form = open_editor(held, "Fuel")
    assert read_untouched(form)[DISCUSSION] == f"{notes} From the desk."
    assert "Correction saved" in save(held, form, {DISCUSSION: "Only this."})

    assert [entry.text for entry in held.office.do(lambda tx: tx.decisions.list_notes(int(item)))] == [
        "Only this.",
        "",
    ]
    assert held.office.do(lambda tx: tx.minutes.get(1)) is None


def test_a_report_is_minuted_in_other_words_and_the_groups_text_stays(minuted: HeldMeeting) -> None:
    save(
        minuted, open_editor(minuted, "Training"), {"title": "The courses", "report": "Nearly **all** done."}
    )

    for which in Edition:
        assert "The courses — On track\nNearly all done." in read(minuted.edition(which))
    assert "All well." not in minuted.note().latest.content
    assert minuted.office.do(lambda tx: tx.updates.list_reports(1))[-1].text == "All well."
    save(minuted, open_editor(minuted, "The courses"), {"title": "", "report": "-"})
    assert "Report of Training — On track\nAll well." in read(minuted.edition())


def test_an_untouched_box_stores_nothing(minuted: HeldMeeting) -> None:
    """The French title has a no-break space, which a typed title loses."""
    minuted.says("clerk", "language fr")

    save(minuted, open_editor(minuted, "Formation"), {DISCUSSION: "Thanks."})

    assert "Report of Training — On track\nAll well." in read(minuted.edition())


def test_correct_alone_leads_to_the_editor(minuted: HeldMeeting) -> None:
    assert as_form(minuted.office.chats_form("clerk", "correct")).command == "edit-minutes"


def test_a_title_with_a_number_moves_no_result(minuted: HeldMeeting) -> None:
    save(
        minuted, open_editor(minuted, "Adopt"), {"title": "1. The plan", DISCUSSION: "9. Any other business"}
    )

    assert "1. The plan\n9. Any other business\nVote 1: Adopt the plan?\nPassed" in read(minuted.edition())


def test_an_item_is_added_after_the_meeting(minuted: HeldMeeting) -> None:
    form = open_editor(minuted, "New agenda item")
    assert "Enter some text first" in save(minuted, form, {"title": "Keys"})

    save(minuted, form, {"title": "Keys", DISCUSSION: "Dede asked for one."})

    assert ". Keys\nDede asked for one.\n" in read(minuted.edition())


def test_other_business_is_proposed_as_a_title_until_there_is_such_an_item(minuted: HeldMeeting) -> None:
    save(minuted, open_editor(minuted, "Any other business"), {"title": "Keys"})
    form = open_editor(minuted, "New agenda item")
    assert form.inputs[0].value == "Any other business"

    save(minuted, form, {"title": "Any other business", DISCUSSION: "Dede asked for a key."})

    assert open_editor(minuted, "New agenda item").inputs[0].value == ""


def test_readers_get_the_original_with_a_remark_until_it_is_translated(minuted: HeldMeeting) -> None:
    assert f"{NOTE}\n{REMARK}" in read_item(minuted, "fr")
    assert "original" not in read(minuted.edition())

    save(minuted, open_translation(minuted, "Fuel"), {"title": "Fuel et prix", DISCUSSION: FRENCH})

    assert read_item(minuted, "fr").startswith(f" et prix\n{FRENCH}")
    assert f"{FRENCH}\n{REMARK}" not in read_item(minuted, "fr")
    assert all(NOTE in read_item(minuted, code) for code in ("en", "es"))


def test_struck_words_vanish_from_a_translation_until_it_is_saved_again(minuted: HeldMeeting) -> None:
    save(minuted, open_translation(minuted, "Fuel"), {DISCUSSION: FRENCH})

    answer = save(minuted, open_editor(minuted, "Fuel"), {DISCUSSION: "Somebody asked for lower prices."})

    assert "Translate: French" in answer
    assert f"Somebody asked for lower prices.\n{REMARK}" in read_item(minuted, "fr")
    assert "demande des prix" not in minuted.note().latest.content
    form = open_translation(minuted, "Fuel")
    assert "The original has changed since it was translated." in str(form)
    save(minuted, form, {})
    assert FRENCH in read_item(minuted, "fr")


def test_a_translation_is_outdated_if_its_original_changes_while_it_is_written(minuted: HeldMeeting) -> None:
    form = open_translation(minuted, "Fuel")
    save(minuted, open_editor(minuted, "Fuel"), {DISCUSSION: "Somebody asked."})

    save(minuted, form, {DISCUSSION: FRENCH})

    assert "Somebody asked." in read_item(minuted, "fr")


def test_decisions_and_actions_are_translated_and_only_their_own_forms_change_them(
    minuted: HeldMeeting,
) -> None:
    assert not open_editor(minuted, "Other decisions").inputs
    assert "We meet in Nairobi. (non traduit)" in read(minuted.edition(language="fr"))

    boxes = {"decision-1.1": "Rendez-vous à Nairobi.", "action-1": "Envoyer la liste"}
    save(minuted, open_translation(minuted, "Other decisions"), boxes)

    assert all(f"{text} |" in read(minuted.edition(language="fr")) for text in boxes.values())
    assert "We meet in Nairobi." in minuted.says("Alba", "decisions 1")


def test_an_edit_during_the_round_reaches_the_voters_and_needs_no_second_round(held: HeldMeeting) -> None:
    held.circulate()
    form = open_editor(held, "Fuel")
    assert "are saved as a draft until you send them" in str(form.intro)

    save(held, form, {DISCUSSION: "Prices were discussed."})

    held.office.does("clerk", "note 1 draft")
    assert held.told("note-corrected") == {"Alba", "Beni", "Cora", "Dede"}
    held.passes(days=10)
    held.office.confirms("clerk", "note 1 publish")
    assert "cannot be changed" in save(held, form, {DISCUSSION: "Too late."})
    assert "Prices were discussed." in read(held.edition(Edition.PUBLIC))


def test_a_replaced_part_has_one_editor_and_a_way_back(minuted: HeldMeeting) -> None:
    answer = minuted.says("clerk", "correct 1 agenda en We **talked**.")
    assert "later changes to notes and reports" in answer
    with pytest.raises(StopIteration):
        open_editor(minuted, "Fuel")
    form = open_editor(minuted, "Agenda and discussion")
    assert read_untouched(form)["text-agenda"] == "We **talked**."

    save(minuted, form, {"text-agenda": "-"})

    assert read_untouched(open_editor(minuted, "Fuel"))[DISCUSSION] == NOTE


def test_an_erased_name_leaves_the_wordings_and_translations(minuted: HeldMeeting) -> None:
    fay = minuted.office.member("Fay Byrne")
    save(minuted, open_editor(minuted, "Training"), {"report": "Fay Byrne has left."})
    save(minuted, open_translation(minuted, "Training"), {"report": "Fay Byrne est partie."})

    minuted.office.do(lambda tx: tx.erasures.schedule(fay.id, fay.id, tx.now))
    minuted.office.forget()

    texts = minuted.office.do(lambda tx: tx.minute_texts.of_meeting(1))
    assert [("Fay" in str(one.text), one.language) for one in texts] == [(False, ""), (False, "fr")]
