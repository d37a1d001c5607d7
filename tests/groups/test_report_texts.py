"""A text that somebody has written for a report is never lost without a question."""

import pytest

from bot.args import split_command
from bot.domain.groups.groups import Role
from bot.domain.groups.updates import ReportContent, ReportState
from bot.groups.report_drafts import list_saved_reports
from bot.requests import Reply
from tests.groups.steps import guess, open_form, save_form
from tests.rigs.office import as_card, as_form, find_group, read_untouched
from tests.rigs.reading import lines
from tests.rigs.room import Room

GOMA = "We trained 24 people in Goma."


@pytest.fixture(autouse=True)
def co_lead(room: Room) -> None:
    room.office.member("eve")
    room.office.joins("eve", Role.COLEAD)


def send(room: Room, name: str, **fields: str) -> Reply:
    return save_form(room.office, name, open_form(room.office, name, "report training"), **fields)


def list_stored(room: Room) -> list[ReportContent]:
    return [
        saved.content
        for saved in room.office.do(lambda tx: list_saved_reports(tx, find_group(tx), room.first))
    ]


def list_texts(room: Room) -> list[str]:
    return [content.text for content in list_stored(room)]


@pytest.mark.parametrize(
    ("fields", "stored"),
    [
        (
            {"state": "needs-help", "request": "A co-lead"},
            ReportContent("Nothing to report", ReportState.NEEDS_HELP, "A co-lead"),
        ),
        (
            {"state": "on-track", "links": "https://x.test/a"},
            ReportContent("Nothing to report", ReportState.ON_TRACK, links=("https://x.test/a",)),
        ),
    ],
)
def test_a_report_without_news_keeps_everything_else(
    room: Room, fields: dict[str, str], stored: ReportContent
) -> None:
    send(room, "lead", text="Nothing to report", **fields)

    assert list_stored(room) == [stored]
    assert send(room, "lead").view.title == "No changes were made"


@pytest.mark.parametrize(
    ("line", "keep"),
    [
        ("report training nothing to report", "yes"),
        ("report training nothing to report", ""),
        ("update training nothing to report", "yes"),
        ("report training stalled: No trainer.", "yes"),
        ("report training stalled: No trainer.", ""),
    ],
)
def test_a_line_asks_before_it_discards_a_draft_or_a_report(room: Room, line: str, keep: str) -> None:
    send(room, "eve", state="on-track", text=GOMA, keep=keep)

    question = room.office.asks("lead", *split_command(line))

    assert GOMA in lines(question.view)
    assert list_texts(room) == [GOMA]
    assert "report has been sent" in room.office.agrees("lead", question).view.title
    assert GOMA not in list_texts(room)


def test_a_yes_does_not_delete_a_draft_that_was_changed_after_the_question(room: Room) -> None:
    send(room, "eve", text="Half.", keep="yes")
    question = room.office.asks("lead", *split_command("report training nothing to report"))
    send(room, "eve", text=GOMA, keep="yes")

    assert room.office.agrees("lead", question).refused
    assert list_texts(room) == [GOMA]


def test_editing_a_report_asks_only_if_there_is_a_draft(room: Room) -> None:
    send(room, "lead", state="on-track", text="First.")
    assert "report has been sent" in room.says("lead", "edit 1 Second.")
    send(room, "eve", text=GOMA, keep="yes")

    assert "instead of Training’s saved draft" in room.says("lead", "edit 1 Third.")
    assert list_texts(room) == [GOMA, "Second."]


@pytest.mark.parametrize("keep", ["yes", ""])
def test_an_older_form_shows_the_newer_text_and_replaces_it_only_on_request(room: Room, keep: str) -> None:
    older = open_form(room.office, "lead", "report training")
    send(room, "eve", state="needs-help", text=GOMA, keep=keep)

    both = as_form(save_form(room.office, "lead", older, state="on-track", text="More later.").view)

    assert all(words in lines(both) for words in ("eve saved changes on", GOMA, "More later."))
    assert list_texts(room) == [GOMA]
    save_form(room.office, "lead", both)
    assert list_texts(room) == ["More later."]


@pytest.mark.parametrize("keep", ["yes", ""])
def test_a_form_of_an_earlier_version_asks_before_it_replaces_another_text(room: Room, keep: str) -> None:
    send(room, "eve", text=GOMA, keep="yes")
    fields = {"group": "training", "meeting": "1", "state": "on-track", "text": "More later.", "keep": keep}

    assert GOMA in room.office.fills("lead", "send-report", fields)
    assert list_texts(room) == [GOMA]


def test_a_new_update_does_not_stop_a_form_that_is_open(room: Room) -> None:
    room.says("ana", "update We met.")
    form = open_form(room.office, "lead", "report training")
    room.says("ana", "update We met again.")

    assert "report has been sent" in save_form(room.office, "lead", form, state="on-track").view.title


@pytest.mark.parametrize("line", ["report training We met.", "report-from training update 1"])
def test_a_new_text_is_added_to_the_draft(room: Room, line: str) -> None:
    room.says("ana", "update We met.")
    send(room, "eve", text=GOMA, keep="yes")

    assert read_untouched(open_form(room.office, "lead", line))["text"] == f"{GOMA}\n\nWe met."


def test_a_new_text_that_does_not_fit_below_the_draft_asks_first(room: Room) -> None:
    send(room, "eve", text="word " * 3999, keep="yes")

    question = room.office.asks("lead", *split_command("report training We met."))

    assert question.is_question
    assert read_untouched(as_form(room.office.agrees("lead", question).view))["text"] == "We met."


def test_a_guessed_report_is_proposed_and_can_be_edited_in_the_reports_form(room: Room) -> None:
    card = as_card(guess(room.office, "lead", "report", text="stalled: No trainer.").view)

    form = as_form(room.office.presses("lead", card, "Edit"))

    assert (card.title, form.command) == ("Send Training’s report?", "send-report")
    assert {"state": "stalled", "text": "No trainer."}.items() <= read_untouched(form).items()
    assert list_stored(room) == []
