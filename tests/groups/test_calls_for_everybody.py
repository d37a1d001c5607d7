"""A call for all members, and calls with a place."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from bot.args import Args, split_command
from tests.crowd.screens import read_view
from tests.rigs.chat_club import ChatClub
from tests.rigs.mail_office import MailOffice
from tests.rigs.office import as_form, read_untouched

SERIES = "call everybody 2026-09-10 18:00-20:00 “Rehearsal” place The Old Mill weekly"
LINK = "https://meet.test/j/1"


@pytest.fixture
def club(tmp_path: Path) -> Iterator[ChatClub]:
    """Max is in no group."""
    with ChatClub(tmp_path) as club:
        club.member("Max")
        club.chats("Max", "me")
        yield club


@pytest.fixture
def choir(club: ChatClub) -> ChatClub:
    club.does("Sam", SERIES)
    club.settle()
    return club


def receive(club: ChatClub, *moments: str, name: str = "Max") -> list[str]:
    before = len(club.platform.sent)
    for moment in moments:
        club.jump_to(moment)
    return [read_view(one.card) for one in club.platform.sent[before:] if one.user == name]


def test_everybody_hears_of_it_and_it_is_no_meeting(choir: ChatClub) -> None:
    sent = choir.find_sent("Rehearsal, every Thursday")

    assert {one.user for one in sent} == {"Jo", "Kim", "Lee", "Max"}
    assert "The Old Mill" in read_view(sent[0].card)
    assert not choir.do(lambda tx: tx.meetings.all())


@pytest.mark.parametrize(
    "line", ["calls", "calls plenary", "calls expected", "meetings", "home everything", "miss call 1"]
)
def test_lists_have_its_title_and_place(choir: ChatClub, line: str) -> None:
    text = read_view(choir.chats("Max", line))

    assert "Rehearsal" in text
    assert "The Old Mill" in text
    assert "Join the call" not in text
    assert "meeting’s" not in text
    assert "meeting call" not in text


def test_a_channel_shows_it_once(club: ChatClub) -> None:
    club.chats("Sam", "follow plenary", channel="C1")
    club.does("Sam", SERIES)

    receive(club, "09-01 10:00", "09-10 17:45", "09-10 17:55", "09-10 18:00")

    (post,) = (
        one for one in club.find_sent("Rehearsal") if one.user not in ("Sam", "Jo", "Kim", "Lee", "Max")
    )
    assert "The Old Mill" in read_view(post.card)


@pytest.mark.parametrize("name", ["Jo", "Kim"])
@pytest.mark.parametrize(
    "line", [SERIES.replace("09-10", "09-11"), "move call 1 place Pub", "cancel calls 1"]
)
def test_only_a_secretary_plans_or_changes_it(choir: ChatClub, name: str, line: str) -> None:
    def list_calls() -> object:
        return choir.do(lambda tx: tx.calls.list_upcoming([tx.groups.plenary.id]))

    before = list_calls()

    assert "secretar" in choir.does(name, line)
    assert list_calls() == before
    assert "Schedule a call for everyone" not in read_view(choir.chats(name, "calls"))


@pytest.mark.parametrize("by_button", [False, True])
def test_a_form_plans_it(club: ChatClub, by_button: bool) -> None:
    if by_button:
        form = club.presses("Sam", club.chats("Sam", "calls"), "Schedule a call for everyone")
    else:
        form = club.chats_form("Sam", "call everybody")

    preview = club.submits("Sam", as_form(form), date="2026-09-10 18:00", place="Hall", topic="Concert")
    planned = read_view(club.agrees("Sam", preview).view)

    assert "Scheduled: Concert" in planned
    assert "Hall" in planned
    assert "not have a link" not in planned


def test_words_after_the_time_go_into_the_form(club: ChatClub) -> None:
    refusal = club.chats("Sam", "call everybody Sunday 19:00 Town Hall")

    form = as_form(club.chats_form("Sam", refusal.buttons[0]))

    assert read_untouched(form)["date"] == "Sunday 19:00 Town Hall"


def test_a_reminder_comes_the_day_before_and_nothing_else(choir: ChatClub) -> None:
    (reminder,) = receive(choir, "09-09 18:00", "09-10 17:45", "09-10 17:55", "09-10 20:00", "09-11 09:00")

    assert "Reminder: Rehearsal" in reminder
    assert "The Old Mill" in reminder
    assert not choir.find_sent("What came out of")


def test_a_member_turns_its_reminders_off_but_hears_of_changes(choir: ChatClub) -> None:
    answer = choir.presses("Max", choir.chats("Max", "calls plenary"), "Turn off call reminders")
    assert "You will no longer receive reminders about calls for all members" in read_view(answer)
    assert receive(choir, "09-09 18:00") == []

    choir.does("Sam", "cancel call 2")

    assert "Cancelled: Rehearsal" in receive(choir, "09-09 18:30")[0]


def test_the_planner_hears_who_cannot_come(choir: ChatClub) -> None:
    choir.chats("Max", "miss call 1")

    assert "Max cannot come to “Rehearsal”" in receive(choir, "09-01 10:00", name="Sam")[0]


@pytest.mark.parametrize(
    ("line", "places", "words"),
    [
        ("move call 2 place Barn", ["The Old Mill", "Barn", "The Old Mill"], "The location is now Barn."),
        ("move calls 2 place Barn", ["The Old Mill", "Barn", "Barn"], "This change applies from 2026-09-17"),
        ("move calls 1 19:00", ["The Old Mill"] * 3, "The Old Mill"),
    ],
)
def test_everybody_hears_of_a_change(choir: ChatClub, line: str, places: list[str], words: str) -> None:
    choir.does("Sam", line)

    (change,) = receive(choir, "09-01 10:00")
    assert "Changed: Rehearsal" in change
    assert words in change
    assert [call.place for call in choir.do(lambda tx: tx.calls.list_remaining_in_series(1))][:3] == places


def test_another_event_does_not_replace_a_cancelled_one(choir: ChatClub) -> None:
    choir.does("Sam", "cancel call 1")
    choir.does("Sam", "call everybody 2026-09-12 18:00 “Concert” place Hall")

    text = "\n".join(receive(choir, "09-01 10:00"))

    assert "Cancelled: Rehearsal" in text
    assert "A new call has been scheduled" not in text


@pytest.mark.parametrize(
    ("words", "topic", "place"),
    [
        ("place The shed", "", "The shed"),
        (f"{LINK} place The shed", "", "The shed"),
        (f"{LINK} “Saws” place The shed", "Saws", "The shed"),
        (f"{LINK} Our meeting place next year", "Our meeting place next year", ""),
    ],
)
def test_a_groups_call_can_have_a_place(club: ChatClub, words: str, topic: str, place: str) -> None:
    assert "Scheduled: Woodwork call" in club.does("Jo", f"call woodwork 2026-09-10 18:00 {words}")

    call = club.do(lambda tx: tx.calls.get(1))
    assert call is not None
    assert (call.topic, call.place) == (topic, place)


def test_a_calendar_gets_its_title_and_follows_its_place(tmp_path: Path) -> None:
    with MailOffice(tmp_path) as office:
        office.member("sam", "secretary")
        office.reader("ben")
        events = []
        for line in (SERIES.removesuffix(" weekly"), "move call 1 place Barn", "cancel call 1"):
            office.does("sam", line)
            events += [letter.event for letter in office.waits("ben") if letter.calendar]

    assert [event.summary.value for event in events] == ["Rehearsal"] * 3
    assert [event.location.value for event in events[:2]] == ["The Old Mill", "Barn"]


def test_a_calendar_email_does_not_take_a_removed_place_for_a_link(tmp_path: Path) -> None:
    with MailOffice(tmp_path) as office:
        office.member("sam", "secretary")
        office.reader("ben")
        office.does("sam", SERIES)
        office.waits("ben")
        form = as_form(office.asks("sam", *split_command("move calls 1")).view)
        fields = read_untouched(form) | {"place": ""}

        office.agrees("sam", office.asks("sam", form.command, Args.from_form(fields)))

        texts = [letter.text for letter in office.waits("ben")]
    assert any("The call no longer has a location or a link." in text for text in texts)
