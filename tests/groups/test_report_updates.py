"""A report points to the group's updates and copies none."""

import pytest

from bot.args import Args
from bot.domain.expecting import expect
from bot.domain.groups import reports
from bot.domain.groups.updates import Update
from bot.facts.reports import list_attached_updates, list_reports
from bot.meetings.cards.briefing import collect_briefing
from bot.meetings.cards.briefing_document import render_briefing_document
from bot.requests import Reply
from bot.views import Button, Card, Form, Several
from tests.groups.steps import open_form, save_form
from tests.rigs.office import WORDS, as_form, read_untouched
from tests.rigs.outgoing import deliver
from tests.rigs.reading import lines
from tests.rigs.room import DAY, Room, words

pytestmark = pytest.mark.slow

GUARD = "The night guard of our depot answers on +243 555 0100."
COPY = f"- {GUARD} (Blue Ridge Relief)"
"""As earlier versions drafted it."""


def send(room: Room, **fields: str) -> Reply:
    return save_form(room.office, "lead", open_form(room.office, "lead", "report training"), **fields)


def find_report(room: Room) -> Update:
    return room.office.do(lambda tx: list_reports(tx, room.first))[0]


def list_texts(room: Room) -> list[str]:
    report = find_report(room)
    return [update.text for update in room.office.do(lambda tx: list_attached_updates(tx, report))]


def tell_of_copies(room: Room) -> dict[str, Card]:
    return {name: card for kind, name, card in room.office.do(deliver) if kind == "update-copied"}


def test_later_updates_join_until_the_meeting_begins_and_changes_follow(room: Room) -> None:
    for text in ("One.", "Two.", "Three."):
        room.says("ana", f"update training: {text}")
    room.says("ana", "no-news training")
    room.says("bob", "update procurement: Elsewhere.")
    send(room, state="on-track")

    room.says("ana", "update training: Four.")
    room.says("ana", "edit 1 One, corrected.")
    room.says("ana", "withdraw 2 yes")
    room.office.confirms("lead", "hide update 3 It names a person.")
    room.begins(room.first)
    room.says("ana", "update training Too late.")

    assert list_texts(room) == ["Four.", "One, corrected."]
    assert words(room.shown(f"update:{find_report(room).id}").body) == ["2 updates"]


def test_only_the_updates_since_the_last_meeting_are_offered(room: Room) -> None:
    room.says("ana", "update We met in spring.")
    room.office.now = room.first.ends_at
    room.says("ana", "update We met in autumn.")

    form = lines(open_form(room.office, "lead", "report training"))

    assert "1 update posted since" in form
    assert "What you write will be made public with the minutes." in form
    assert "autumn" in repr(open_form(room.office, "lead", "report training"))
    assert "spring" not in repr(open_form(room.office, "lead", "report training"))


def test_an_update_stays_left_out_in_a_draft_in_a_typed_report_and_in_an_old_form(room: Room) -> None:
    for text in ("One.", "Two."):
        room.says("ana", f"update training: {text}")

    assert "left out" not in lines(send(room, keep="yes", **{"left-out": "1,x,99"}).view)
    send(room, state="on-track")
    room.says("lead", "report training on track: We met.")
    room.reports("lead", "We met twice.")
    assert list_texts(room) == ["Two."]

    send(room, **{"left-out": ""})
    assert list_texts(room) == ["Two.", "One."]


@pytest.mark.slow
def test_a_chat_form_keeps_an_update_left_out_that_is_older_than_those_it_offers(room: Room) -> None:
    for number in range(52):
        room.says("ana", f"update training Step {number}.")
    send(room, keep="yes", **{"left-out": "1"})

    form = as_form(room.office.chats_form("lead", "report training"))

    choice = next(field for field in form.inputs if isinstance(field, Several))
    assert [number for number, _ in choice.options][-2:] == ["3", "1"]


def test_an_update_that_is_used_as_the_report_is_not_attached_as_well(room: Room) -> None:
    offer = room.office.chats("lead", "update: We met twice in Goma and in Dakar.").buttons[0]

    sent = save_form(room.office, "lead", as_form(room.office.chats_form("lead", offer)), state="on-track")

    assert list_texts(room) == []
    assert "shown to the public" not in lines(sent.view)


def test_a_state_alone_is_a_report_and_nothing_to_report_has_no_updates(room: Room) -> None:
    room.says("ana", "update training: One.")
    send(room, state="on-track")
    assert "1 report." in room.says("ana", "briefing")
    assert "1 update" in room.says("ana", "digest")
    assert "othing to report" not in room.says("ana", "report training") + room.says("ana", "digest")

    room.office.confirms("lead", "report training nothing to report")

    assert list_texts(room) == []
    assert words(room.shown("update:2").body) == ["Nothing to report."]
    assert "No reports yet." in room.says("ana", "briefing")
    send(room, state="on-track")
    assert list_texts(room) == ["One."]


def test_the_words_nothing_to_report_in_the_form_are_nothing_to_report(room: Room) -> None:
    send(room, state="on-track", text="Nothing to report")

    assert find_report(room).is_nothing_to_report


def test_the_summary_of_a_report_can_be_cleared(room: Room) -> None:
    send(room, state="on-track", text="We met.")

    send(room, text=" ")

    assert find_report(room).text == ""


def test_the_briefing_has_the_attached_updates_with_their_dates_after_everything_else(room: Room) -> None:
    room.says("ana", "update training: One.")
    send(room, state="on-track", text="We met.")

    briefing = room.office.do(lambda tx: collect_briefing(tx, room.first, WORDS("en"), ""))
    document = room.office.do(lambda tx: render_briefing_document(tx, room.first, "UTC", WORDS("en"), ""))

    assert [update.text for update in briefing.reports[0].updates] == ["One."]
    day = WORDS("en").day(room.office.now.date())
    assert words(document.body)[-3:] == ["Training", f"{day} · ana, Blue Ridge Relief", "One."]


@pytest.mark.parametrize(
    ("lines", "printed"), [(39, [10, 1, 2, 0]), (38, [9, 1, 2, 0]), (15, [2, 1, 2, 0]), (1, [1, 1, 1, 0])]
)
def test_reports_share_the_lines_of_a_file_and_each_keeps_an_update(
    room: Room, monkeypatch: pytest.MonkeyPatch, lines: int, printed: list[int]
) -> None:
    room.says("ana", "update training Three lines with the author.")
    update = expect(room.office.do(lambda tx: tx.updates.get(1)))
    monkeypatch.setattr(reports, "MAX_PRINTED_LINES", lines)

    chosen = reports.choose_printed_updates([[update] * count for count in (10, 1, 2, 0)])

    assert list(map(len, chosen)) == printed


def test_the_briefing_in_a_chat_has_the_updates_for_which_a_file_has_no_room(
    room: Room, monkeypatch: pytest.MonkeyPatch
) -> None:
    room.says("ana", "update training: One.")
    room.says("ana", "update training: Two.")
    send(room, state="on-track", text="We met.")
    monkeypatch.setattr(reports, "MAX_PRINTED_LINES", 3)

    chat = room.office.do(lambda tx: render_briefing_document(tx, room.first, "UTC", WORDS("en"), ""))
    file = room.office.do(
        lambda tx: render_briefing_document(tx, room.first, "UTC", WORDS("en"), "", is_file=True)
    )

    assert {"One.", "Two."} <= set(words(chat.body))
    assert {"One.", "Two."} & set(words(file.body)) == {"Two."}


def save_in_chat(room: Room, form: Form, **fields: str) -> object:
    args = Args.from_form(read_untouched(form) | fields).to_button()
    return room.office.chats_form("lead", Button("", form.command, args))


@pytest.mark.parametrize("keep", ["yes", ""])
def test_a_chat_form_without_room_for_the_text_keeps_it(room: Room, keep: str) -> None:
    long = "word " * 3998 + "The end."
    send(room, state="on-track", text=long, keep=keep)
    form = as_form(room.office.chats_form("lead", "report training"))
    assert "text" not in [field.name for field in form.inputs]

    save_in_chat(room, form, state="stalled")

    assert (find_report(room).state, find_report(room).text) == ("stalled", long)


@pytest.mark.parametrize("keep", ["yes", ""])
@pytest.mark.parametrize(
    ("name", "line"), [("clerk", "hide update 1 It is private."), ("ana", "withdraw 1 yes")]
)
def test_the_lead_hears_of_a_copy_of_an_update_that_is_gone(
    room: Room, keep: str, name: str, line: str
) -> None:
    room.says("ana", f"update training {GUARD}")
    room.office.now += DAY
    send(room, state="on-track", text=COPY, keep=keep)
    room.says("ana", "edit 1 We have a guard.")

    room.office.does(name, line)

    told = tell_of_copies(room)
    assert list(told) == ["lead"]
    assert told["lead"].title == "Training’s report contains text from update 1"
    assert "555" not in lines(told["lead"])
    form = as_form(room.office.presses("lead", told["lead"], "Edit report"))
    assert "Remove that text." in lines(form)
    assert read_untouched(form)["text"] == COPY
    send(room, text="All is well.")
    assert room.office.shows("lead", "update-copied", 1, room.office.now) is None


def test_a_copy_that_was_taken_out_is_not_among_the_earlier_versions(room: Room) -> None:
    room.says("ana", f"update training {GUARD}")
    send(room, state="on-track", text=COPY)
    send(room, text="We have a guard.")
    send(room, text="All is well.")
    assert "555" in room.says("bob", "history 2")

    room.office.confirms("clerk", "hide update 1 It is private.")

    history = room.says("bob", "history 2")
    assert "555" not in history
    assert "This version is not shown because it contains text from a hidden or withdrawn update." in history
    assert "We have a guard." in history


def test_a_leads_own_withdrawn_update_is_not_among_the_earlier_versions(room: Room) -> None:
    room.says("lead", f"update training {GUARD}")
    send(room, state="on-track", text=GUARD)
    send(room, text="All is well.")
    assert "555" in room.says("bob", "history 2")

    room.office.does("lead", "withdraw 1 yes")

    assert "555" not in room.says("bob", "history 2")


def test_a_draft_that_repeats_a_hidden_update_cannot_be_sent(room: Room) -> None:
    room.says("ana", f"update training {GUARD}")
    send(room, state="on-track", text=COPY, keep="yes")
    room.office.confirms("clerk", "hide update 1 It is private.")

    refused = send(room)

    assert (refused.refused, refused.about) == (True, "text")
    assert room.office.do(lambda tx: list_reports(tx, room.first)) == []


def test_the_lead_hears_of_a_copy_in_the_report_for_a_past_meeting(room: Room) -> None:
    room.says("ana", f"update training {GUARD}")
    assert "it will not be shown to the public" in lines(send(room, state="on-track", text=COPY).view)
    room.begins(room.first)

    room.office.confirms("clerk", "hide update 1 It is private.")

    assert "the report can only be withdrawn, not edited" in lines(expect(tell_of_copies(room).get("lead")))


def test_nobody_hears_of_a_hidden_update_that_was_not_copied(room: Room) -> None:
    room.says("ana", f"update training {GUARD}")
    send(room, state="on-track", text="Our depot has a night guard now.")

    room.office.confirms("clerk", "hide update 1 It is private.")

    assert tell_of_copies(room) == {}


def test_the_form_counts_the_updates_next_to_a_closed_menu(room: Room) -> None:
    for text in ("One.", "Two."):
        room.says("ana", f"update training: {text}")

    form = open_form(room.office, "lead", "report training")

    (left_out,) = (field for field in form.inputs if field.name == "left-out")
    assert isinstance(left_out, Several)
    assert left_out.menu == "Choose updates"
    assert left_out.hint.startswith("2 updates posted since")
