"""Published minutes are true on that day, and words that are struck vanish from all their languages."""

import pytest

from bot.domain.meetings.minutes import Edition, MinutesPart
from bot.domain.votes.history import StepKind
from bot.facts.minutes import PublicationBlocker, find_publication_obstacle
from bot.reply_json import decode_reply
from bot.views import Button, Card, Style
from tests.meetings.noting import HeldMeeting, read
from tests.rigs.office import as_form, find_group, read_untouched

pytestmark = pytest.mark.slow

NOTE = "Alba Aid asked for lower prices."


def find_wait(held: HeldMeeting) -> PublicationBlocker | None:
    minutes = held.note()
    obstacle = held.office.do(lambda tx: find_publication_obstacle(tx, minutes))
    return obstacle.wait if obstacle else None


def read_editions(held: HeldMeeting) -> list[str]:
    return [read(held.edition(which, code)) for which in Edition for code in ("en", "fr", "es")]


def reword(
    held: HeldMeeting, part: MinutesPart, old: str, new: str, language: str = "en", **more: str
) -> str:
    text = held.open_box(part, language)
    assert old in text
    fields = {"meeting": "1", "language": language, f"text-{part}": text.replace(old, new), **more}
    answer = decode_reply(held.office.fills("clerk", "correct-parts", fields)).view
    assert isinstance(answer, Card)
    return "\n".join([read(answer), *(button.label for button in answer.buttons)])


def test_a_result_that_becomes_final_is_published_as_final_after_one_round(held: HeldMeeting) -> None:
    held.circulate()
    assert "not final" in read(held.edition()).lower()
    assert find_wait(held) is PublicationBlocker.AGREEMENT
    held.passes(days=10)
    assert find_wait(held) is PublicationBlocker.FINALITY
    assert "This text is from" not in read(held.edition())
    held.office.confirms("clerk", "make final 1")
    assert find_wait(held) is None
    assert "Final since then: Vote 1." in read(held.edition())

    held.office.confirms("clerk", "note 1 publish")

    assert len(held.note().calls) == 1
    assert "This text is from" not in read(held.edition())
    for minutes in read_editions(held):
        assert not any(words in minutes.lower() for words in ("not final", "pas encore", "aún no"))


def test_publishing_makes_an_unchallenged_result_final_and_says_so_first(held: HeldMeeting) -> None:
    held.circulate()
    held.passes(days=10)

    question = held.office.chats_form("clerk", Button("Publish", "note", ("1", "publish")))
    assert "The result of the following vote will also become final" in str(question)
    assert find_wait(held) is PublicationBlocker.FINALITY
    held.office.confirms("clerk", "note 1 publish")

    assert "became final on" in held.says("clerk", "result 1")
    assert "not final" not in read(held.edition()).lower()


def test_agreed_minutes_wait_for_a_challenge_and_go_round_again_if_it_is_upheld(held: HeldMeeting) -> None:
    held.circulate()
    held.office.do(lambda tx: tx.vote_history.add_step(1, StepKind.CHALLENGED, None))
    held.passes(days=10)

    assert "The result of vote 1 is not final yet" in held.says("clerk", "note 1 publish")
    assert "The minutes are on hold until the result of vote 1 is final" in held.says("clerk", "note 1")
    held.office.confirms("chair", "ruling 1 upheld “The roll was wrong.”")

    assert find_wait(held) is PublicationBlocker.NEW_VERSION
    assert "The result of a vote has changed" in held.says("clerk", "note 1 publish")


def test_a_decision_that_is_corrected_after_the_agreement_goes_round_again(held: HeldMeeting) -> None:
    held.circulate()
    held.passes(days=10)
    held.office.fills("clerk", "correct-decision", {"entry": "1.1", "text": "We meet in Dakar."})

    assert "A decision or a note has changed" in held.says("clerk", "note 1 publish")
    assert "a decision or a note has changed since then" in read(held.edition())
    held.office.does("clerk", "note 1 draft")

    assert find_wait(held) is PublicationBlocker.AGREEMENT
    assert "Nairobi" not in read(held.edition())


@pytest.mark.parametrize("is_replaced", [False, True])
def test_a_report_that_is_withdrawn_after_the_agreement_is_not_published(
    minuted: HeldMeeting, is_replaced: bool
) -> None:
    (item,) = (
        one
        for one in minuted.office.do(lambda tx: tx.agenda.of_meeting(1))
        if one.group_id == minuted.office.do(find_group).id
    )
    fields = {"meeting": "1", "passage": f"item-{item.id}", "report": "All is well."}
    assert "Correction saved" in minuted.office.fills("clerk", "edit-minutes", fields)
    if is_replaced:
        reword(minuted, MinutesPart.AGENDA, NOTE, "Fuel was discussed.")
    minuted.circulate()
    minuted.passes(days=10)
    (report,) = (one for one in minuted.office.do(lambda tx: tx.updates.list_reports(1)) if one.is_report)
    minuted.office.confirms("ana", f"withdraw {report.id}")

    minuted.office.confirms("clerk", "note 1 publish")

    assert not any("well." in minutes for minutes in read_editions(minuted))


@pytest.mark.parametrize(("name", "line"), [("ana", "withdraw {}"), ("clerk", "hide update {} It is wrong.")])
def test_a_report_stays_in_published_minutes_and_the_question_says_so(
    minuted: HeldMeeting, name: str, line: str
) -> None:
    (report,) = (one for one in minuted.office.do(lambda tx: tx.updates.list_reports(1)) if one.is_report)
    line = line.format(report.id)
    assert "from the database after 30 days" in minuted.says(name, line)
    minuted.circulate()
    minuted.passes(days=10)
    minuted.office.confirms("clerk", "note 1 publish")

    assert "The text will remain in the published minutes." in minuted.says(name, line)
    minuted.office.confirms(name, line)
    assert "All well." in read(minuted.edition())


def test_struck_words_are_in_no_edition_up_to_the_published_one(minuted: HeldMeeting) -> None:
    words = " for lower prices"
    reword(minuted, MinutesPart.AGENDA, "Alba Aid asked", "Alba Aid a demandé", "fr", translation="yes")
    reword(minuted, MinutesPart.AGENDA, words, "")
    minuted.circulate()
    minuted.passes(days=10)
    minuted.office.confirms("clerk", "note 1 publish")

    assert not any(words in minutes for minutes in read_editions(minuted))


def test_other_languages_get_new_words_with_a_remark_until_they_are_translated(minuted: HeldMeeting) -> None:
    assert "Translate: French" in reword(minuted, MinutesPart.AGENDA, NOTE, "Fuel was discussed.")
    assert "Vous lisez ici l’original" in read(minuted.edition(language="fr"))

    answer = reword(minuted, MinutesPart.AGENDA, "Fuel was discussed.", "On a parlé du carburant.", "fr")

    assert "Translate: French" not in answer
    assert all("Fuel was discussed." in read(minuted.edition(language=code)) for code in ("en", "es"))
    assert "On a parlé du carburant." in read(minuted.edition(language="fr"))
    assert "Vous lisez ici l’original" not in read(minuted.edition(language="fr"))


def test_a_correction_that_is_no_translation_becomes_the_original(minuted: HeldMeeting) -> None:
    reword(minuted, MinutesPart.AGENDA, NOTE, "Fuel was discussed.")

    reword(minuted, MinutesPart.AGENDA, "Fuel was discussed.", "Rien.", "fr", translation="")

    assert not any("Fuel was discussed." in minutes for minutes in read_editions(minuted))


def test_a_corrected_date_is_asked_for_until_every_language_has_it(minuted: HeldMeeting) -> None:
    assert "Translate: French" in minuted.says("clerk", "correct 1 meeting en 30 and 31 May.")
    form = as_form(minuted.office.chats_form("clerk", Button("", "correct", ("1", "meeting", "fr"))))
    assert read_untouched(form).items() >= {"text-meeting": "30 and 31 May.", "translation": "yes"}.items()

    assert "Translate: Spanish" in minuted.says("clerk", "correct 1 meeting fr 30 et 31 mai.")
    assert "Translate" not in minuted.says("clerk", "correct 1 meeting es 30 y 31 de mayo.")
    assert "30 et 31 mai." in read(minuted.edition(language="fr"))


def test_the_secretary_is_warned_of_a_replaced_part_before_it_goes_round(minuted: HeldMeeting) -> None:
    minuted.says("clerk", "correct 1 agenda en Fuel was discussed.")

    question = read(minuted.office.chats("clerk", Button("", "note", ("1", "circulate"))))

    assert "The “Agenda and discussion” section was replaced in full" in question


def test_an_undone_correction_needs_no_translation(minuted: HeldMeeting) -> None:
    assert "Translate" in minuted.says("clerk", "correct 1 actions en One action was agreed.")

    assert "Translate" not in minuted.says("clerk", "correct 1 actions en -")


def test_a_translation_leaves_the_other_languages_alone(minuted: HeldMeeting) -> None:
    reword(minuted, MinutesPart.AGENDA, NOTE, "Des prix plus bas sont demandés.", "fr", translation="yes")

    assert NOTE in read(minuted.edition())
    assert NOTE not in read(minuted.edition(language="fr"))


def test_voters_are_asked_to_read_the_minutes_and_may_object(held: HeldMeeting) -> None:
    held.circulate()

    card = held.messages("called")["Alba"]

    assert card.title == "The October minutes are ready"
    assert "The minutes will be agreed unless someone objects by" in read(card)
    assert [(button.label, button.style) for button in card.buttons] == [
        ("Read the minutes", Style.PRIMARY),
        ("Suggest a correction", Style.NORMAL),
        ("Object", Style.NORMAL),
    ]
