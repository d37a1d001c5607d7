"""Each form of a meeting has one job, begins with what is stored, and overwrites nothing newer."""

from dataclasses import replace

import pytest

from bot.args import Args, split_command
from bot.reply_json import decode_reply
from bot.requests import Reply
from tests.meetings.noting import HeldMeeting
from tests.rigs.digest import digests
from tests.rigs.office import Office, as_card, as_form, read_untouched
from tests.rigs.reading import lines
from tests.rigs.room import Room

pytestmark = pytest.mark.slow


def types(office: Office, line: str) -> Reply:
    return office.asks("clerk", *split_command(line))


def submits(office: Office, opened: Reply, **changes: str) -> Reply:
    form = as_form(opened.view)
    return office.asks("clerk", form.command, Args.from_form({**read_untouched(form), **changes}))


def edits(office: Office, question: Reply) -> Reply:
    edit = next(button for button in as_card(question.view).buttons if button.label == "Edit")
    return office.asks("clerk", edit.command, Args.from_button(*edit.args))


def read_state(office: Office) -> dict[str, str]:
    return digests(office.url, {"requests", "conversations", "identities", "questions"})


def list_sessions(office: Office) -> list[str]:
    sessions = office.do(lambda tx: tx.sessions.of_meeting(1))
    return [f"{s.sitting.title} {s.starts_at:%d %H:%M}–{s.ends_at:%d %H:%M}".strip() for s in sessions]


@pytest.fixture
def three_days(office: Office) -> Office:
    """A meeting in Rome with three untitled sessions, the last on Thursday from 09:00 to 12:00."""
    office.member("clerk", "secretary")
    office.delegate("ana")
    office.says("clerk", "meeting new “Autumn” date 2026-10-20 09:00 zone Europe/Rome")
    for day in (21, 22):
        office.fills("clerk", "session", {"meeting": "1", "date": f"2026-10-{day} 09:00", "lasts": "3h"})
    office.signs_up("ana")
    return office


def open_thursday(office: Office) -> Reply:
    card = as_card(types(office, "session 1 3").view)
    return office.asks("clerk", card.buttons[0].command, Args.from_button(*card.buttons[0].args))


def test_the_form_of_a_session_names_it_and_begins_with_its_times(three_days: Office) -> None:
    form = as_form(open_thursday(three_days).view)

    assert (form.title, form.submit) == ("Edit Thursday’s session", "Save session")
    assert read_untouched(form).items() >= {"title": "Session 3", "date": "2026-10-22 09:00-12:00"}.items()
    assert "Times are shown in Rome time. 1 person will be notified" in lines(form)
    assert [button.label for button in form.others] == ["Cancel session"]


def test_a_new_end_changes_the_session_and_gives_it_no_title(three_days: Office) -> None:
    submits(three_days, open_thursday(three_days), date="2026-10-22 09:00-13:30")

    assert list_sessions(three_days)[2:] == ["22 07:00–22 11:30"]


def test_a_form_keeps_its_session_when_the_order_changes(three_days: Office) -> None:
    opened = open_thursday(three_days)
    three_days.says("clerk", "session 1 Dinner date 2026-10-20 19:00")

    three_days.agrees("clerk", submits(three_days, opened, date="2026-10-22 10:00-12:00"))

    assert list_sessions(three_days)[2:] == ["21 07:00–21 10:00", "22 08:00–22 10:00"]


def test_a_question_keeps_its_session_when_the_order_changes(three_days: Office) -> None:
    question = types(three_days, "session 1 3 drop")
    three_days.says("clerk", "session 1 Dinner date 2026-10-20 19:00")

    renumbered = three_days.agrees("clerk", question)
    three_days.agrees("clerk", renumbered)

    assert list_sessions(three_days)[2:] == ["21 07:00–21 10:00"]


def test_a_session_of_several_days_keeps_them_when_it_gets_a_title(room: Room) -> None:
    (before,) = list_sessions(room.office)

    submits(room.office, types(room.office, "change-session 1"), title="Opening")

    assert list_sessions(room.office) == [f"Opening {before}"]


def test_the_button_next_to_a_session_cancels_it_after_a_question(three_days: Office) -> None:
    (cancel,) = as_form(open_thursday(three_days).view).others
    question = three_days.asks("clerk", cancel.command, Args.from_button(*cancel.args))
    assert (question.view.title, len(list_sessions(three_days))) == ("Cancel “Session 3”?", 3)

    three_days.agrees("clerk", question)

    assert len(list_sessions(three_days)) == 2


@pytest.mark.parametrize("name", ["Session 3", "“session 3”", "Séance 3", "#3"])
def test_a_session_that_is_named_as_in_messages_is_changed(three_days: Office, name: str) -> None:
    three_days.confirms("clerk", f"session 1 {name} date 2026-10-22 10:00")

    assert list_sessions(three_days)[2:] == ["22 08:00–22 11:00"]


@pytest.mark.parametrize("words", ["1 7", "1 Votes titled Ballots", "1", "1 Openning"])
def test_words_that_may_mean_a_change_add_no_session_at_once(three_days: Office, words: str) -> None:
    three_days.says("clerk", "session 1 1 titled Opening")

    three_days.says("clerk", f"session {words} date 2026-10-22 14:00")

    assert len(list_sessions(three_days)) == 3


def test_the_form_that_adds_a_session_changes_none(three_days: Office) -> None:
    before = list_sessions(three_days)

    submits(three_days, types(three_days, "session 1"), title="2", date="2026-10-23 09:00-10:00")

    assert list_sessions(three_days) == [*before, "2 23 07:00–23 08:00"]


@pytest.mark.parametrize(
    ("line", "command", "date"),
    [
        ("session 1 3 date 10:00 lasts 1h", "change-session", "2026-10-22 10:00-11:00"),
        ("session 1 date 2026-10-23 09:00 lasts 1h", "add-session", "2026-10-23 09:00-10:00"),
        ("meeting 1 date earlier by 1 day", "move-meeting", "2026-10-19 09:00"),
    ],
)
def test_edit_opens_one_job_with_what_was_typed(
    three_days: Office, line: str, command: str, date: str
) -> None:
    form = as_form(edits(three_days, types(three_days, line)).view)

    assert (form.command, read_untouched(form)["date"]) == (command, date)


def test_a_meeting_is_planned_from_one_hour_to_another(three_days: Office) -> None:
    opened = types(three_days, "meeting new")

    submits(three_days, opened, title="Winter", date="2027-01-12 09:00-10:30", zone="UTC")

    assert "2027-01-12 10:30" in lines(types(three_days, "meeting 2").view)


def test_adding_a_site_changes_no_other_and_naming_one_keeps_its_zone(three_days: Office) -> None:
    three_days.says("clerk", "site 1 Lima zone America/Lima")

    assert submits(three_days, types(three_days, "site 1"), name="lima").refused
    three_days.says("clerk", "site 1 Lima")

    assert [site.zone for site in three_days.do(lambda tx: tx.sites.of_meeting(1))] == ["America/Lima"]


def test_an_answer_without_a_meeting_opens_the_form_for_the_next_one(three_days: Office) -> None:
    form = as_form(types(three_days, "attend online").view)

    assert read_untouched(form).items() >= {"meeting": "1", "how": "online"}.items()


STORED = [
    ("move-meeting 1", "meeting 1 date 2026-10-19 09:00", {"date": "2026-10-18 09:00"}),
    ("meeting 1 link", "meeting 1 link https://x.test/a", {"link": "https://x.test/b"}),
    ("meeting 1 phase papers", "meeting 1 phase papers 2026-10-10", {"when": "2026-10-11 12:00"}),
    ("change-session 1 3", "session 1 3 lasts 1h", {"date": "2026-10-22 09:00-11:00"}),
    ("change-site 1 Lima", "site 1 Lima zone Europe/Oslo", {"zone": "Asia/Tokyo"}),
    ("item 2 lasts", "item 2 lasts 20", {"minutes": "30"}),
    ("background item 2", "background item 2 Theirs.", {"text": "Mine."}),
    ("decide 1.1", "decide 1.1 Theirs.", {"text": "Mine."}),
    ("discussion 1.1", "discussion 1.1 Theirs.", {"text": "Mine."}),
    ("reassign 1", "reassign 1 clerk", {"person": "ben"}),
    ("attend 1", "attend 1 online", {"how": "no"}),
]


@pytest.mark.parametrize(("opens", "theirs", "mine"), STORED, ids=[row[0] for row in STORED])
def test_a_form_saves_nothing_untouched_and_overwrites_nothing_newer(
    three_days: Office, opens: str, theirs: str, mine: dict[str, str]
) -> None:
    three_days.member("ben")
    prepared = (
        "site 1 Lima",
        "item “Fleet”",
        "decide 1 Old.",
        "discussion 2 Old.",
        "action “Call” ana in 5d",
    )
    for line in prepared:
        three_days.does("clerk", line)
    opened = types(three_days, opens)
    before = read_state(three_days)

    assert submits(three_days, opened).view.title == "No changes were made"
    assert read_state(three_days) == before

    three_days.does("clerk", theirs)
    newer = read_state(three_days)
    conflict = submits(three_days, opened, **mine)

    assert read_state(three_days) == newer != before
    assert read_untouched(as_form(conflict.view)).items() >= mine.items()
    three_days.agrees("clerk", submits(three_days, conflict))
    assert read_untouched(as_form(types(three_days, opens).view)).items() >= mine.items()


def test_a_correction_of_the_minutes_shows_a_newer_one_and_keeps_its_text(minuted: HeldMeeting) -> None:
    opened = types(minuted.office, "correct 1 agenda en")
    minuted.says("clerk", "correct 1 agenda en Their words.")

    conflict = submits(minuted.office, opened, **{"text-agenda": "My words."})

    assert "Their words." in lines(conflict.view)
    assert read_untouched(as_form(conflict.view))["text-agenda"] == "My words."


@pytest.mark.parametrize(
    ("command", "values", "title"),
    [
        ("attend", {"how": "no"}, "Not coming to Autumn?"),
        ("item", {"title": "Trucks"}, "Propose this item for Autumn?"),
        ("action", {"text": "Call", "person": "ana", "due": "in 5d"}, "Assign this action item to ana?"),
        ("done", {"action": "1"}, "Mark this action item as done?"),
        ("decide", {"meeting": "1", "text": "We meet."}, "What did the meeting decide?"),
        ("paper", {"link": "https://x.test/a", "title": "Plan"}, "Submit this paper for Autumn?"),
    ],
)
def test_a_guess_is_proposed_in_words_and_its_button_does_it(
    three_days: Office, command: str, values: dict[str, str], title: str
) -> None:
    three_days.says("clerk", "action “Write” ana in 5d")
    before = read_state(three_days)
    guess = replace(three_days.last, id="g", command=command, args=Args.from_names(values), is_guess=True)

    question = decode_reply(three_days.gets(guess))

    assert (question.view.title, read_state(three_days)) == (title, before)
    assert not three_days.agrees("clerk", question).refused
    assert read_state(three_days) != before
