"""A poll repeats by itself. It is Tuesday, 1 September 2026, and Rome's clocks go back on 25 October."""

from collections.abc import Iterator, Sequence
from pathlib import Path

import pytest

from bot.domain.prompts.prompts import BEGINNING_OF_TIME
from bot.domain.votes.poll_schedules import PollSchedule
from bot.domain.votes.quick_polls import QuickPoll
from bot.views import Form
from tests.crowd.screens import read_view
from tests.rigs.chat_club import ChatClub
from tests.rigs.office import as_form, read_untouched

OFFICE = 'poll "Who is in the office?" "Yes" "No"'
ROTA = 'poll woodwork "Who helps?" "Saturday 10:00" "Saturday 14:00" places 1 every Monday 9:00'
STOPPED = "Your recurring poll has stopped"


@pytest.fixture
def club(tmp_path: Path) -> Iterator[ChatClub]:
    with ChatClub(tmp_path) as club:
        yield club


def start(club: ChatClub, name: str, line: str, channel: str = "") -> None:
    saved = club.presses(name, club.chats(name, line, channel), "Start", channel)
    assert saved.title == "Recurring poll saved"
    club.settle()


def read_schedules(club: ChatClub) -> Sequence[PollSchedule]:
    return club.do(lambda tx: tx.poll_schedules.list_running())


def read_rounds(club: ChatClub) -> list[QuickPoll]:
    return club.do(lambda tx: [*tx.quick_polls.list_rounds(1, BEGINNING_OF_TIME, 100)][::-1])


def list_periods(club: ChatClub) -> list[str]:
    return [f"{one.opened_at:%m-%d %H:%M} to {one.closes_at:%m-%d %H:%M}" for one in read_rounds(club)]


def list_readers(club: ChatClub, words: str) -> list[str]:
    return sorted(one.user for one in club.find_sent(words))


def test_the_preview_names_two_dates_and_stores_nothing(club: ChatClub) -> None:
    club.chats("Kim", "timezone Europe/Rome")

    preview = club.chats("Kim", f"{OFFICE} every Monday 9:00", "C1")

    assert read_view(preview) == (
        "Repeat this poll every Monday at 09:00?\nWho is in the office? Yes · No\n"
        "In this conversation, first on Mon, 7 Sept, and then on Mon, 14 Sept (Rome time).\n[Start] [Edit]"
    )
    assert not read_schedules(club)
    values = read_untouched(as_form(club.presses("Kim", preview, "Edit", "C1")))
    assert (values["repeat"], values["weekday"], values["hour"]) == ("1-week", "0", "9:00")


def test_a_weekly_rota_keeps_its_hour_when_the_clocks_change(club: ChatClub) -> None:
    club.chats("Jo", "timezone Europe/Rome")
    club.jump_to("10-13 09:00")
    start(club, "Jo", ROTA)

    for number, monday in enumerate(("10-19", "10-26", "11-02", "11-09"), 1):
        for hour in ("07:00", "08:00"):
            club.jump_to(f"{monday} {hour}")
        club.chats("Kim", f"answer {number} 1")

    assert list_periods(club) == [
        "10-19 07:00 to 10-26 08:00",
        "10-26 08:00 to 11-02 08:00",
        "11-02 08:00 to 11-09 08:00",
        "11-09 08:00 to 11-16 08:00",
    ]
    last = read_rounds(club)[-1]
    assert (last.options, last.dates, last.places) == (("Saturday 10:00", "Saturday 14:00"), False, 1)
    assert list_readers(club, "Who helps?").count("Lee") == 4


@pytest.mark.parametrize(
    ("words", "periods"),
    [
        ("every weekday 10:00", ["09-04 10:00 to 09-07 10:00", "09-07 10:00 to 09-08 10:00"]),
        ("every Friday 10:00 closes in 2h", ["09-04 10:00 to 09-04 12:00"]),
        ("every Friday 10:00 closes 11:30", ["09-04 10:00 to 09-04 11:30"]),
        ("every Friday 10:00 closes Wednesday 17:00", ["09-04 10:00 to 09-09 17:00"]),
    ],
)
def test_how_long_a_round_stays_open(club: ChatClub, words: str, periods: list[str]) -> None:
    club.jump_to("09-03 12:00")
    start(club, "Kim", f"{OFFICE} {words}", "C1")

    for day in ("04", "05", "06", "07"):
        club.jump_to(f"09-{day} 10:00")

    assert list_periods(club) == periods
    assert list_readers(club, "Who is in") == ["C1"] * len(periods)


@pytest.mark.parametrize(("closes", "periods"), [("", ["09-23 12:00 to 09-28 09:00"]), ("closes in 2d", [])])
def test_after_an_outage_only_a_round_that_would_still_be_open_is_posted(
    club: ChatClub, closes: str, periods: list[str]
) -> None:
    start(club, "Kim", f"{OFFICE} every Monday 9:00 {closes}", "C1")

    club.jump_to("09-23 12:00")

    assert list_periods(club) == periods
    club.jump_to("09-28 09:00")
    assert len(read_rounds(club)) == len(periods) + 1


def test_it_goes_on_after_the_clock_was_ahead(club: ChatClub) -> None:
    start(club, "Kim", f"{OFFICE} every Monday 9:00", "C1")
    club.jump_to("12-02 12:00")
    club.jump_to("09-02 12:00")

    club.jump_to("09-07 09:00")

    assert list_periods(club)[-1] == "09-07 09:00 to 09-14 09:00"


def test_three_rounds_without_an_answer_stop_it_and_the_author_can_start_again(club: ChatClub) -> None:
    start(club, "Kim", f"{OFFICE} every weekday 10:00", "C1")
    club.jump_to("09-01 10:00")
    club.chats("Lee", "answer 1 1", "C1")

    for day in ("02", "03", "04", "07", "08"):
        club.jump_to(f"09-{day} 10:00")

    assert len(read_rounds(club)) == 4
    (notice,) = club.find_sent(STOPPED)
    assert (notice.user, notice.at.day) == ("Kim", 7)
    club.agrees("Kim", club.submits("Kim", as_form(club.presses("Kim", notice.card, "Start again"))))
    club.jump_to("09-09 10:00")
    assert len(read_rounds(club)) == 5


@pytest.mark.parametrize("line", ["end role woodwork Jo as lead", "end role woodwork Jo"])
def test_it_stops_when_its_author_loses_the_right(club: ChatClub, line: str) -> None:
    start(club, "Jo", ROTA)
    club.does("Sam", line)

    club.jump_to("09-07 09:00")

    assert not read_rounds(club)
    assert list_readers(club, "You no longer have the right to post it.") == ["Jo"]


def test_it_stops_when_its_author_has_left_the_channel(club: ChatClub) -> None:
    club.chats("Jo", "follow woodwork", "C1")
    start(club, "Kim", f"{OFFICE} every weekday 10:00", "C1")
    club.platform.channels["C1"] = ["Jo", "Lee"]
    club.outside_channels = {"Kim"}
    club.chats("Jo", "me", "C1")

    club.jump_to("09-01 10:00")

    assert not read_rounds(club)
    assert list_readers(club, STOPPED) == ["Kim"]


def test_it_stops_when_its_author_is_erased(club: ChatClub) -> None:
    start(club, "Kim", f"{OFFICE} every Monday 9:00", "C1")
    club.do(lambda tx: tx.erasures.erase(tx.people.find_by_name("Kim")[0].id, "Gone"))

    club.jump_to("09-07 09:00")

    assert not read_rounds(club)
    assert not read_schedules(club)


def test_a_member_repeats_a_groups_poll_only_without_private_messages(club: ChatClub) -> None:
    assert "Only the group’s leads and the secretariat" in read_view(club.chats("Kim", ROTA))
    club.chats("Jo", "follow woodwork", "C1")
    start(club, "Kim", ROTA)
    club.outside_channels = {"Lee"}
    club.chats("Jo", "me", "C1")

    club.jump_to("09-07 09:00")

    assert list_readers(club, "Who helps?") == ["C1"]


@pytest.mark.parametrize("line", ["away until 2026-09-09", "snooze 7d", "mute-poll 1"])
def test_somebody_gets_no_message(club: ChatClub, line: str) -> None:
    start(club, "Jo", ROTA)
    club.does("Kim", line)

    club.jump_to("09-07 09:00")
    club.jump_to("09-10 09:00")

    assert list_readers(club, "Who helps?") == ["Jo", "Lee"]


def test_stop_asking_me_also_holds_for_reminders_until_it_is_undone(club: ChatClub) -> None:
    start(club, "Jo", ROTA)
    club.jump_to("09-07 09:00")

    club.presses("Kim", club.find_sent("Who helps?")[0].card, "Stop asking me")
    club.does("Jo", "remindpoll 1")
    club.settle()
    assert list_readers(club, "Reminder: Who helps?") == ["Lee"]

    club.presses("Kim", club.chats("Kim", "polls"), "Resume messages")
    club.jump_to("09-14 09:00")
    assert list_readers(club, "Who helps?").count("Kim") == 2


def test_an_author_can_have_twenty_recurring_polls(club: ChatClub) -> None:
    for number in range(20):
        start(club, "Kim", f'poll "Who has desk {number}?" "Me" "Not me" every Monday 9:00', "C1")

    refusal = club.chats("Kim", f"{OFFICE} every Monday 9:00", "C1")

    assert "You can have up to 20 recurring polls" in read_view(refusal)
    assert len(read_schedules(club)) == 20


def test_the_author_changes_it_and_keeps_the_rest(club: ChatClub) -> None:
    start(club, "Jo", f"{ROTA} multiple anonymous closes Friday 17:00")
    (before,) = read_schedules(club)

    form = as_form(club.presses("Jo", club.chats("Jo", "polls"), "Change"))
    club.agrees("Jo", club.submits("Jo", form, weekday="1"))

    (after,) = read_schedules(club)
    assert (after.options, after.settings) == (before.options, before.settings)
    club.jump_to("09-08 09:00")
    assert list_periods(club) == ["09-08 09:00 to 09-11 17:00"]


@pytest.mark.parametrize(("name", "told"), [("Jo", []), ("Sam", ["Jo"])])
def test_the_author_or_a_secretary_stops_it(club: ChatClub, name: str, told: list[str]) -> None:
    start(club, "Jo", ROTA)
    assert "[Stop]" not in read_view(club.chats("Kim", "polls"))
    assert "Only Jo" in read_view(club.chats("Kim", "stop-recurring-poll 1"))

    club.presses(name, club.presses(name, club.chats(name, "polls"), "Stop"), "Stop")
    club.jump_to("09-07 09:00")

    assert not read_rounds(club)
    assert list_readers(club, STOPPED) == told


def test_the_schedule_of_a_conversation_is_not_shown_elsewhere(club: ChatClub) -> None:
    start(club, "Kim", f"{OFFICE} every Monday 9:00", "C1")

    assert "office" in read_view(club.chats("Lee", "polls", "C1"))
    for name in ("Lee", "Sam"):
        for line in ("polls", "stop-recurring-poll 1", "edit-recurring-poll 1", "mute-poll 1"):
            assert "office" not in read_view(club.chats_form(name, line, "C2"))


def test_setting_it_up_twice_posts_it_once(club: ChatClub) -> None:
    start(club, "Jo", ROTA)

    assert club.chats("Jo", ROTA).title == "Recurring poll saved"
    assert len(read_schedules(club)) == 1


def test_deleting_a_round_says_that_the_poll_repeats(club: ChatClub) -> None:
    start(club, "Jo", ROTA)
    club.jump_to("09-07 09:00")

    assert "[Stop repeating]" in read_view(club.chats("Jo", "deletepoll 1"))
    assert "Who helps?" not in read_view(club.chats("Jo", "undo"))


@pytest.mark.parametrize(
    ("line", "values"),
    [
        (f"{OFFICE} weekly", "Yes|No|1-week"),
        (f"{OFFICE} daily", "Yes|No|working-days"),
        (f"{OFFICE} every 3 weeks", "Yes|No|every 3 weeks"),
        (f"{OFFICE} every Monday until June", "Yes|No|1-week|0"),
        ("poll every Friday at 5pm Who rows? Ana, Ben", "Ana|Ben|1-week|4|at 5pm"),
        ("poll woodwork weekly Who rows? Ana, Ben", "Ana|Ben|1-week"),
        ("poll Who rows? Ana, Ben every friday 18:00", "Ana|Ben|1-week|4|18:00"),
    ],
)
def test_a_doubtful_schedule_opens_the_form(club: ChatClub, line: str, values: str) -> None:
    shown = read_untouched(as_form(club.chats_form("Kim", line, "C1")))

    parts = (*shown["options"].splitlines(), *(shown[name] for name in ("repeat", "weekday", "hour")))
    assert "|".join(filter(None, parts)) == values


@pytest.mark.parametrize(
    "line",
    [
        "poll How often? Weekly, Monthly",
        "poll When? Mondays or Friday",
        "poll When? Friday, every Monday",
        "poll Shall we meet every Monday?",
        "poll weekly meeting on Fridays?",
        'poll Do we meet every Monday? "Yes" "No"',
        'poll "When?" "every Monday" "every Friday"',
    ],
)
def test_a_rhythm_in_the_question_or_an_option_is_no_schedule(club: ChatClub, line: str) -> None:
    view = club.chats_form("Kim", line, "C1")

    assert not isinstance(view, Form)
    assert not view.title.startswith("Repeat")


@pytest.mark.parametrize(
    ("touched", "about"),
    [
        ({"repeat": "1-week"}, "weekday"),
        ({"hour": "9:00"}, "repeat"),
        ({"repeat": "working-days", "hour": "25:00"}, "hour"),
        ({"repeat": "1-week", "weekday": "0", "closes": "2026-09-03 10:00"}, "closes"),
    ],
)
def test_the_form_refuses_at_the_input_that_is_wrong(
    club: ChatClub, touched: dict[str, str], about: str
) -> None:
    form = as_form(club.chats_form("Jo", "poll"))

    reply = club.submits("Jo", form, group="woodwork", question="Who?", **touched)

    assert (reply.refused, reply.about) == (True, about)


def test_stop_asking_me_can_still_be_typed_for_update_requests(club: ChatClub) -> None:
    view = club.chats_form("Kim", "Stop asking me")

    assert view.title == "Stop asking me"
