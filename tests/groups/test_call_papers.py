"""A group's call has an agenda, notes and action items, and one page shows them all."""

from datetime import UTC, datetime, timedelta

import pytest

from bot.args import split_command
from bot.domain.expecting import expect
from bot.domain.groups.groups import Role
from bot.domain.people.people import IdentityKey, Platform
from bot.requests import ConversationKey, Reply, Request
from bot.sources import Edited, Sent
from tests.groups.steps import receive
from tests.rigs.office import as_form, read_untouched
from tests.rigs.reading import lines
from tests.rigs.timely import Timely

START = datetime(2026, 9, 17, 15, tzinfo=UTC)
AGENDA = "1. Budget for Dakar"
NOTES = "We agreed on the budget"


@pytest.fixture
def call(timely: Timely, training: int) -> Timely:
    timely.chats("ben", "calls")
    timely.does("ana", "call training 2026-09-17 15:00 https://meet.test/j/1")
    return timely


def test_the_lead_is_offered_an_agenda_and_the_reminders_quote_it(call: Timely) -> None:
    form = as_form(call.presses("ana", call.chats("ana", "calls"), "Add agenda"))
    assert "Posted to Training" in call.fills("ana", form.command, {**dict(form.args), "text": AGENDA})
    assert "Add agenda" not in lines(call.chats("ben", "calls"))

    for kind, before in (("call", timedelta(days=1)), ("call-begins", timedelta(minutes=5))):
        call.now = START - before
        assert "Budget for Dakar" in lines(receive(call, kind)["ben"])


def test_an_agenda_is_an_update_with_versions_and_can_be_found(call: Timely) -> None:
    call.says("ana", "call-agenda 1 Fuel")
    assert "Replace the agenda?" in call.says("ana", f"call-agenda 1 {AGENDA}")
    call.confirms("ana", f"call-agenda 1 {AGENDA}")

    assert "Fuel" in call.says("ben", "history 1")
    assert "Agenda for the call on" in call.reads("ben", "updates training")
    assert "Update 1" in call.says("ben", "find Dakar")


def test_another_leads_agenda_takes_the_place_of_the_first_until_it_is_withdrawn(call: Timely) -> None:
    call.joins("eva", Role.COLEAD)
    call.says("ana", "call-agenda 1 Fuel")
    call.confirms("eva", f"call-agenda 1 {AGENDA}")
    assert "Fuel" not in call.reads("ben", "show-call 1")

    call.confirms("eva", "withdraw 2")

    assert "Fuel" in call.reads("ben", "show-call 1")


def test_the_answer_to_the_follow_up_becomes_the_notes(call: Timely) -> None:
    call.chats("ana", "calls")
    call.now = START + timedelta(hours=2)
    question = receive(call, "call-over")["ana"]

    assert (question.asks.text.command, question.asks.text.args) == ("call-notes", (("call", "1"),))
    form = as_form(call.presses("ana", question, "Assign action item"))
    fields = {"text": "Book the room", "person": "ben", "due": "2026-10-01"}
    call.fills("ana", form.command, {**dict(form.args), **fields})

    assert call.do(lambda tx: [(one.text, one.group_id) for one in tx.actions.of_call(1)]) == [
        ("Book the room", call.do(lambda tx: tx.calls.get(1).group_id))
    ]


def test_a_later_text_can_still_become_the_notes(call: Timely) -> None:
    call.now = START + timedelta(hours=2)
    assert receive(call, "call-over")

    preview = call.chats("ana", f"{NOTES} and will send it to Dakar tomorrow")
    form = as_form(call.presses("ana", preview, "Use as notes of the Training call"))
    call.fills("ana", form.command, read_untouched(form))

    assert NOTES in call.reads("ben", "show-call 1")
    call.presses("ana", preview, "Post")
    assert len(call.do(lambda tx: tx.updates.list_latest(None, 5))) == 1


def test_the_page_has_the_agenda_the_people_the_notes_and_the_action_items(call: Timely) -> None:
    call.says("ana", f"call-agenda 1 {AGENDA}")
    for text in ("Count the tents", "Sell the van"):
        call.says("ana", f"action “{text}” ben 2026-12-01")
    call.says("ben", "done 2")
    call.now = START
    call.says("ben", "in call 1")
    call.now = START + timedelta(hours=2)
    call.says("ana", f"call-notes 1 {NOTES}")
    call.says("ana", "call-action 1 “Book the room” ben 2026-10-01")
    call.says("ana", "action “Paint the shed” ben 2026-12-01")

    page = call.reads("eva", "show-call 1")

    parts = ("Budget for Dakar", "Who was there ben", NOTES, "Book the room", "Still open", "Count the tents")
    assert [page.index(part) for part in parts] == sorted(map(page.index, parts))
    assert "Sell the van" not in page
    assert "Paint the shed" not in page


@pytest.mark.parametrize(
    ("name", "line", "hours", "reason"),
    [
        ("ben", "call-agenda 1 Fuel", -24, "Only the lead"),
        ("ana", "call-agenda 1 Fuel", 2, "This call has ended"),
        ("ana", "call-notes 1 Fuel", -24, "once the call has started"),
        ("ana", "call-action 1 Fuel ben 2026-12-01", -24, "has not taken place"),
        ("ana", "call-action 1 Fuel eva 2026-12-01", 2, "eva is not a member of Training"),
    ],
)
def test_what_does_not_fit_the_call_is_refused(
    call: Timely, name: str, line: str, hours: int, reason: str
) -> None:
    call.now = START + timedelta(hours=hours)

    assert reason in call.says(name, line)
    assert not call.do(lambda tx: tx.updates.list_latest(None, 1) or tx.actions.list_open())


def test_a_private_groups_call_has_no_page_for_outsiders(call: Timely) -> None:
    call.says("ana", f"call-agenda 1 {AGENDA}")
    call.confirms("ana", "make private training")

    assert "Call 1 was not found" in call.says("eva", "show-call 1")
    assert "Budget for Dakar" in call.says("ben", "show-call 1")


def write_message(office: Timely, line: str, *, is_edit: bool = False) -> Reply:
    """Ana sends her one private message, or edits it."""
    ana = IdentityKey(Platform.WEB, "web", "ana")
    chat = ConversationKey(Platform.WEB, "web", "ana", personal=True)
    return office.replies(
        Request(
            line, ana, chat, *split_command(line), origin="message-1", source=Edited() if is_edit else Sent()
        )
    )


def read_paper(office: Timely) -> str:
    return office.do(lambda tx: expect(tx.updates.get(1)).text)


@pytest.mark.parametrize(("command", "hours"), [("call-agenda", -1), ("call-notes", 2)])
def test_editing_the_message_changes_the_text_without_the_commands_words(
    call: Timely, command: str, hours: int
) -> None:
    call.now = START + timedelta(hours=hours)
    write_message(call, f"{command} 1 “Fuel”")
    long_text = "\n".join(f"- Item {number}: **fuel** for the trucks" for number in range(70))

    for typed, text in (
        (f"{command} 1 “Fuel and tyres”", "Fuel and tyres"),
        (f"{command} 1 Fuel for 2 trucks", "Fuel for 2 trucks"),
        (f"{command} 1 {long_text}", long_text),
        ("Report from Goma: the trucks are here", "Report from Goma: the trucks are here"),
        ("Output of the workshop is ready", "Output of the workshop is ready"),
    ):
        write_message(call, typed, is_edit=True)
        assert read_paper(call) == text


def test_an_edit_that_is_another_or_a_faulty_command_changes_no_text(call: Timely) -> None:
    write_message(call, "call-agenda 1 “Fuel”")

    for typed in (
        "call-agenda 1",
        "call-agenda Fuel and tyres",
        "preview-report training All is well",
        "report training on track: All is well",
        "announce training: The office is closed",
        'poll "Lunch?" "Pizza" "Curry"',
    ):
        reply = write_message(call, typed, is_edit=True)
        assert (reply.view.title, read_paper(call)) == ("Editing your message had no effect", "Fuel"), typed
