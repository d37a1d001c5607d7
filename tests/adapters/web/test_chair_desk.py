"""The chair's desk without scripts: its buttons, and notes that are never lost."""

import json
from datetime import timedelta

import pytest
from sqlalchemy import func, select

from adapters.formats import community
from bot.domain.expecting import expect
from bot.domain.meetings.agenda import Source, SourceKind
from bot.domain.meetings.notes import MAX_NOTES_LENGTH
from bot.people.founding import load_community
from store.schema.record import events
from tests.adapters.web.rig import NUMBER, PAGE, Browser, Page, Website, begins
from tests.rigs.communities import described

CHAIR, SECRETARY = "Helena Brandt", "Ingrid Solberg"
FIRST, SECOND = "Opening and adoption of the agenda", "Report of Strategic Advisory Group"
NEXT = f"Next: {SECOND}"


@pytest.fixture
def chair(hall: Website) -> Browser:
    """The chair, at the first item."""
    chair = hall.member(CHAIR)
    chair.press(chair.get(PAGE), "Next item")
    wait(hall, minutes=2)
    return chair


def wait(hall: Website, **span: int) -> None:
    hall.clock.advance_to(hall.clock.now() + timedelta(**span))


def write(browser: Browser, page: Page, notes: str, label: str = "Save notes") -> Page:
    """Types notes, and presses a button."""
    form = page.form("base")
    area = next(name for name in form.fields if name.startswith("notes"))
    button = next(given for words, given in form.buttons if words.strip() == label)
    pressed = {button["name"]: button["value"]} if "name" in button else {}
    return browser.post(form.action, {**form.fields, area: notes, **pressed})


def read_area(page: Page) -> str:
    return next(text for name, text in page.form("base").fields.items() if name.startswith("notes")).strip()


def list_notes(hall: Website) -> list[str]:
    return [
        entry.text for entry in hall.run(lambda tx: tx.decisions.of_meeting(int(NUMBER))) if entry.saved_at
    ]


def test_the_next_item_is_confirmed_in_one_line_that_repeats_no_button_of_the_desk(chair: Browser) -> None:
    page = chair.press(chair.get(PAGE), NEXT)

    answer = page.html.partition('id="answer"')[2].partition("</section>")[0]
    assert f"Now: {SECOND}" in answer
    assert "<p" not in answer
    assert "<button" not in answer


def test_a_refusal_gives_back_the_words_of_a_form_that_has_expired(chair: Browser) -> None:
    form = chair.press(chair.get(PAGE), "Assign action item").form("field-text")
    typed = {"field-text": "Count the trucks", "field-person": "Omar Haddad", "field-due": "2020-01-01"}

    page = chair.post(form.action, {**form.fields, **typed, "at": "answers/expired"})

    notice = page.html.partition('id="answer"')[2].partition("</section>")[0]
    assert "Notes for the minutes" in page.text
    assert "You wrote: Count the trucks" in page.text
    assert notice.count("<button") == notice.count(' form="desk"')


def test_only_those_who_lead_the_meeting_have_the_desk(hall: Website, chair: Browser) -> None:
    page = hall.member(SECRETARY).get(PAGE)

    assert f"1. {FIRST}" in page.text
    assert [
        words.strip() for words, given in page.form("base").buttons if given.get("class") == "primary"
    ] == [NEXT]
    assert all(
        words in page.text for words in ("Notes for the minutes", "Assign action item", "Minutes so far")
    )
    assert "Notes for the minutes" not in hall.member("Omar Haddad").get(PAGE).text
    assert "Notes for the minutes" not in chair.get(f"{PAGE}?view=agenda").text


def test_the_chair_reads_the_minutes_so_far_before_there_is_a_draft(hall: Website, chair: Browser) -> None:
    assert "Costs differ." in write(chair, chair.get(PAGE), "Costs differ.", "Minutes so far").text
    assert hall.member("Omar Haddad").get(f"/notes/{NUMBER}").status == 404


def test_every_button_saves_the_notes(hall: Website, chair: Browser) -> None:
    clerk = hall.member(SECRETARY)
    page = clerk.get(PAGE)
    desk = page.form("base")
    others = [
        form for form in page.elements.forms if form.action not in (desk.action, "/language", "/sign-out")
    ]
    assert others == []

    for label in ("Record a decision", "Take attendance", "Edit agenda", "Minutes so far", NEXT):
        assert write(clerk, clerk.get(PAGE), label, label).status == 200
        assert list_notes(hall) == [label]


def test_going_back_shows_the_notes_and_the_item_that_was_left_comes_again(
    hall: Website, chair: Browser
) -> None:
    second = write(chair, chair.get(PAGE), "First.", NEXT)
    assert read_area(second) == ""
    wait(hall, minutes=5)

    first = write(chair, second, "Second.", f"← {FIRST}")

    assert read_area(first) == "First."
    assert read_area(chair.press(first, NEXT)) == "Second."


def test_a_title_shows_its_item_for_notes_and_leaves_the_room_where_it_is(
    hall: Website, chair: Browser
) -> None:
    shown = write(chair, chair.get(PAGE), "First.", SECOND)
    assert f"2. {SECOND} This is not the current agenda item. Now: {FIRST}" in shown.text
    assert "Ask the room" not in shown.text

    shown = chair.fills(
        write(chair, shown, "Ahead.", "Record a decision"), "text", text="We wait.", outcome="agreed"
    )

    assert (read_area(shown), "Decided We wait." in shown.text) == ("Ahead.", True)
    assert read_area(chair.press(shown, "Back to meeting")) == "First."
    assert read_area(chair.press(shown, "Start this item")) == "Ahead."
    assert read_area(chair.get(PAGE)) == "Ahead."


def test_notes_and_decisions_stay_with_their_item_when_somebody_else_goes_on(
    hall: Website, chair: Browser
) -> None:
    clerk = hall.member(SECRETARY)
    page = clerk.get(PAGE)
    chair.press(chair.get(PAGE), NEXT)

    form = write(clerk, page, "Late.", "Record a decision")
    second = clerk.fills(form, "text", text="We write a letter.", outcome="agreed")

    assert "Decision recorded" in second.text
    assert (read_area(second), "We write a letter." in second.text) == ("", False)
    first = clerk.press(second, f"← {FIRST}")
    assert read_area(first) == "Late."
    assert "Decided We write a letter. Change" in first.text


def test_two_writers_both_keep_their_text_also_if_a_form_comes_twice(hall: Website, chair: Browser) -> None:
    clerk = hall.member(SECRETARY)
    own, other = chair.get(PAGE), clerk.get(PAGE)

    write(chair, own, "By Helena.")
    write(clerk, other, "By Ingrid.")
    write(clerk, other, "By Ingrid.")
    write(chair, own, "By Helena.")

    assert list_notes(hall) == ["By Helena.\nBy Ingrid."]


def test_two_writers_in_one_paragraph_read_only_the_words_of_the_other(hall: Website, chair: Browser) -> None:
    clerk = hall.member(SECRETARY)
    own = write(chair, chair.get(PAGE), "Base line.")
    form = clerk.get(PAGE).form("base")
    write(chair, own, "Base line. Helena adds two.")
    fields = {name: form.fields[name] for name in ("token", "once", "item", "base")}

    answer = clerk.post(form.action, {**fields, "script": "", "notes": "Base line. Ingrid adds one."})

    assert json.loads(answer.html)["others"] == ["Helena adds two."]
    assert list_notes(hall) == ["Base line. Ingrid adds one. Helena adds two."]


def test_notes_that_are_too_long_come_back_and_the_meeting_stays(hall: Website, chair: Browser) -> None:
    long = "word " * (MAX_NOTES_LENGTH // 5) + "end"

    refused = write(chair, chair.get(PAGE), long, NEXT)

    assert "The text is too long" in refused.text
    assert read_area(refused) == long
    assert f"1. {FIRST}" in write(chair, refused, "Short.").text
    assert list_notes(hall) == ["Short."]


def test_notes_come_back_after_the_end_of_a_sign_in(hall: Website, chair: Browser) -> None:
    page = chair.get(PAGE)
    chair.cookies.clear()

    refused = write(chair, page, "Still here.", NEXT)
    assert "You have been signed out." in refused.text
    again = hall.member(CHAIR)
    checked = again.press(refused, "Save notes")
    assert list_notes(hall) == []
    again.press(checked, "Save notes")

    assert list_notes(hall) == ["Still here."]


def test_the_next_person_on_the_browser_cannot_take_over_unsaved_notes(hall: Website, chair: Browser) -> None:
    page = chair.get(PAGE)
    chair.cookies.clear()
    held = write(chair, page, "Still here.")

    hall.sign_in(chair, SECRETARY)
    held = chair.press(chair.press(held, "Save notes"), "Save notes")
    assert held.status == 401  # after 403, the page's script would send the notes with a new token
    assert list_notes(hall) == []

    hall.sign_in(chair, CHAIR)
    chair.press(chair.press(held, "Save notes"), "Save notes")
    assert list_notes(hall) == ["Still here."]


def test_many_saves_leave_one_version_and_reach_the_minutes_with_their_shape(
    hall: Website, chair: Browser
) -> None:
    def count_events() -> int:
        return int(
            hall.run(lambda tx: tx.log._sql.execute(select(func.count()).select_from(events)).scalar_one())
        )  # type: ignore[attr-defined]

    text, before = "**Costs** differ:\n- Goma", count_events()
    for length in range(1, len(text) + 1, 4):
        write(chair, chair.get(PAGE), text[:length])
    write(chair, chair.get(PAGE), text)

    assert count_events() == before + 1
    assert [entry.version for entry in hall.run(lambda tx: tx.decisions.of_meeting(int(NUMBER)))] == [1]
    minutes = hall.member(SECRETARY).get(f"/notes/{NUMBER}")
    assert "<strong>Costs</strong>" in minutes.html
    assert "<li>Goma" in minutes.html.replace(' dir="auto"', "")


def test_a_secretary_without_organisation_gets_an_action_that_can_be_changed(
    hall: Website, chair: Browser
) -> None:
    (clerk,) = hall.run(lambda tx: tx.people.find_by_name(SECRETARY))
    hall.run(lambda tx: tx.people.set(clerk.id, organisation_id=None))

    form = chair.press(chair.get(PAGE), "Assign action item")
    assert f'value="#{clerk.id}"' in form.html
    page = chair.fills(form, "text", text="Draft it", person=f"#{clerk.id}", due="in 9d")
    assert f"Action item Draft it — {SECRETARY}" in page.text
    form = chair.press(page, "Change")
    assert f'value="#{clerk.id}" selected' in form.html
    (given,) = hall.run(lambda tx: tx.actions.of_meeting(int(NUMBER)))
    page = chair.fills(form, "text", text="Send it", person=f"#{clerk.id}")

    assert f"Action item Send it — {SECRETARY}" in page.text
    assert expect(hall.run(lambda tx: tx.actions.get(given.id))).due_at == given.due_at


def test_a_question_to_the_room_returns_from_the_roll_call(hall: Website, chair: Browser) -> None:
    clerk = hall.member(SECRETARY)
    form = clerk.press(clerk.get(PAGE), "Ask the room")
    roll_call = clerk.press(clerk.fills(form, "question", question="Take a break?"), "Take attendance")

    preview = clerk.fills(roll_call, "how", called="#1", how="in")
    page = clerk.press(preview, "Open voting")

    assert "Take a break?" in preview.text
    assert 'form="desk">Open voting' in preview.html  # so it saves the notes
    assert "Notes for the minutes" in page.text
    assert "Take a break?" in chair.get(PAGE).text


def test_the_room_is_asked_and_the_result_appears_under_the_item(hall: Website, chair: Browser) -> None:
    form = chair.press(chair.get(PAGE), "Ask the room")
    preview = chair.fills(form, "question", question="Take a break?", closes="in 2 min")
    assert "The question will be sent to" in preview.text
    page = chair.press(preview, "Open voting")
    assert "Take a break? " in page.text
    vote = hall.run(lambda tx: tx.votes.of_meeting(int(NUMBER)))[-1]
    assert vote.closes_at - expect(vote.opened_at) == pytest.approx(
        timedelta(minutes=2), abs=timedelta(seconds=60)
    )

    clerk = hall.member(SECRETARY)  # she votes for her organisation
    clerk.press(clerk.get(PAGE), "Yes")
    assert hall.run(lambda tx: tx.ballots.count_turnout(vote.id)).cast == 1
    wait(hall, minutes=3)
    hall.wait(hall.jobs.tick())

    assert "Take a break? Too few votes" in chair.get(PAGE).text
    assert "Take a break? Too few votes" in chair.press(chair.get(PAGE), NEXT).text
    wait(hall, minutes=5)
    assert "Take a break?" not in chair.get(PAGE).text


def test_a_prepared_motion_is_open_when_the_desk_arrives_at_its_item(site: Website) -> None:
    shipped = community.load_community_text("logistics")[0]
    site.run(lambda tx: load_community(tx, described(shipped), shipped))
    site.member(CHAIR).says("motion plenary “Adopt the budget?”")
    number = site.run(lambda tx: tx.votes.of_meeting(int(NUMBER)))[-1].id
    site.member(CHAIR).says(f"hand in {number}")
    source = Source(SourceKind.VOTE, number)
    (item,) = site.run(lambda tx: [one for one in tx.agenda.of_meeting(int(NUMBER)) if one.source == source])
    begins(site)
    chair = site.member(CHAIR)
    chair.press(chair.get(PAGE), "Next item")
    shown = chair.get(f"{PAGE}?item={item.id}")
    assert "Nobody has voted yet Adopt the budget?" not in shown.text

    page = chair.press(shown, "Start item and open voting")

    assert "Nobody has voted yet Adopt the budget?" in page.text
    assert "Open voting" not in page.text


def test_the_vote_of_another_item_does_not_look_like_a_part_of_this_one(chair: Browser) -> None:
    own, _, others = chair.get(PAGE).text.partition("Other open votes")

    assert "Nobody has voted yet" not in own
    assert "Nobody has voted yet Does the global meeting endorse" in others


def test_the_desk_warns_that_notes_become_public(chair: Browser) -> None:
    page = chair.get(PAGE)

    assert "These notes will appear in the public minutes" in page.text
    assert 'aria-describedby="saved audience"' in page.html


def test_the_meeting_ends_after_its_last_item(hall: Website, chair: Browser) -> None:
    page = chair.get(PAGE)
    while label := next((w for w, _ in page.form("base").buttons if w.startswith("Next: ")), "").strip():
        page = chair.press(page, label)

    question = write(chair, page, "Thanks to the host.", "End meeting")
    assert "will be cancelled" in question.text
    ended = chair.press(question, "End meeting")

    assert "The meeting has ended" in ended.text
    assert "Notes for the minutes" not in ended.text
    assert "The meeting has ended" in chair.get(f"{PAGE}/screen").text
    assert list_notes(hall) == ["Thanks to the host."]
    assert expect(hall.run(lambda tx: tx.meetings.get(int(NUMBER)))).ends_at <= hall.clock.now()


def test_the_pages_show_that_counted_hands_have_rejected_a_proposal(hall: Website, chair: Browser) -> None:
    form = chair.press(chair.get(PAGE), "Record a decision")
    refused = chair.fills(form, "text", text="We buy a crane.", hands_for="1")
    assert "all three numbers" in refused.error_at("hands_against")

    desk = chair.fills(refused, "text", hands_against="4", abstentions="0")

    assert "Rejected We buy a crane. · Vote by show of hands: 1 for, 4 against, 0 abstained." in desk.text
    member = hall.member("Omar Haddad")
    assert (
        "Rejected by show of hands: 1 for, 4 against, 0 abstained. We buy a crane." in member.get(PAGE).text
    )
    for path in ("/decisions", "/decisions?q=crane"):
        assert "Rejected: We buy a crane" in member.get(path).text.replace(" :", ":")
    assert "Rejected We buy a crane." in hall.member(SECRETARY).get(f"/notes/{NUMBER}").text


def test_the_desk_asks_for_a_missing_outcome_and_the_pages_show_it(hall: Website, chair: Browser) -> None:
    form = chair.press(chair.get(PAGE), "Record a decision")
    question = chair.fills(form, "text", text="We buy a crane.")
    assert "What did the meeting decide? We buy a crane." in question.text
    assert (
        chair.press(question, "Count hands").form("field-text").fields["field-text"].strip()
        == "We buy a crane."
    )

    chair.press(question, "Rejected")

    assert "Rejected We buy a crane." in chair.get(PAGE).text
    member = hall.member("Omar Haddad")
    assert "Rejected We buy a crane." in member.get(PAGE).text
    assert "Rejected: We buy a crane" in member.get("/decisions").text.replace(" :", ":")
