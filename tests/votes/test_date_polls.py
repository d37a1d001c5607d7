"""A lead finds a date with a quick poll. The whole group can answer, and the result offers the call."""

from dataclasses import replace

import pytest

from bot.domain.expecting import expect
from bot.domain.groups.groups import Role
from bot.domain.people.people import Platform
from bot.ports import EMAIL_TENANT
from bot.views import Card
from tests.people.post import Mailbox, Post
from tests.rigs.office import as_form, find_group
from tests.rigs.timely import Timely

POLL = "poll training Next call? 2026-09-17 15:00, 2026-09-18 10:00"


@pytest.fixture
def led(timely: Timely) -> Timely:
    """Ana leads Training, Ben and Cleo are in it, and Eva is not."""
    timely.add_voting_lead("ana")
    timely.members("ben", "cleo", "eva")
    for name in ("ben", "cleo"):
        timely.joins(name, Role.REPRESENTATIVE)
    return timely


def list_labels(card: Card) -> list[str]:
    return [button.label for button in card.buttons]


@pytest.mark.parametrize(
    "line",
    [
        POLL,
        "poll training Next call? 17 September 3pm, 18 September 10am",
        "poll training Next call? Friday 3:30, Monday 4:30",
        "poll training Next call? 17 September, 2026-09-18",
    ],
)
def test_a_leads_dates_go_once_to_the_people_of_the_group(led: Timely, line: str) -> None:
    for _ in range(2):
        led.does("ana", line)

    poll = expect(led.do(lambda tx: tx.quick_polls.get(1)))
    assert poll.group_id == led.do(find_group).id
    assert line.startswith(f"poll training {poll.question}")
    assert led.do(lambda tx: (tx.votes.get(1), tx.quick_polls.get(2))) == (None, None)
    assert [led.told(name).count("[answer 1 2]") for name in ("ana", "ben", "eva")] == [0, 1, 0]


def test_somebody_who_has_left_the_group_is_no_longer_offered_its_dates(led: Timely) -> None:
    led.does("ana", POLL)
    assert led.shows("ben", "date-asked", 1, led.now)

    led.does("ben", "leave training")

    assert "This poll was not found" in led.says("ben", "answer 1 2")
    assert led.shows("ben", "date-asked", 1, led.now) is None


def test_the_lead_hears_the_result_and_only_a_lead_is_offered_the_call(led: Timely) -> None:
    led.does("ana", POLL)
    led.says("ben", "answer 1 2")

    led.later(days=3)

    result = led.told("ana")
    assert "Next call: the top choice is 2026-09-18" in result
    assert "[call training 2026-09-18 10:00 UTC]" in result
    assert "Schedule call" not in led.says("ben", "answers 1 own")


def test_a_tie_offers_each_of_its_dates(led: Timely) -> None:
    led.does("ana", f"{POLL}, 2026-09-19 10:00")
    led.says("ben", "answer 1 1")
    led.says("cleo", "answer 1 3")

    assert "Next call: there is a tie between" in led.reads("ana", "endpoll 1")
    result = led.chats("ana", "answers 1 own")

    assert list_labels(result) == [
        "Schedule call: Thu, 17 Sept, 15:00 UTC",
        "Schedule call: Sat, 19 Sept, 10:00 UTC",
        "See who answered",
        "Reopen",
        "Download answers",
        "Delete poll",
    ]
    assert "2026-09-19" in str(as_form(led.presses("ana", result, "Schedule call: Sat, 19 Sept, 10:00 UTC")))
    led.later(days=3)
    assert "tie" not in led.told("ana")


def test_a_member_asks_a_group_for_a_date_too(led: Timely) -> None:
    led.confirms("ben", POLL)

    assert led.do(lambda tx: tx.quick_polls.get(1))
    assert "[answer 1 2]" in led.told("cleo")


def test_somebody_with_only_mail_gets_the_dates_and_their_buttons(led: Timely) -> None:
    led._dispatch = replace(led._dispatch, mails=True)
    post = Post(led, Mailbox(), Mailbox(), led.do(lambda tx: tx.people.find_by_name("ana")[0]))
    led.connect({(Platform.WEB, EMAIL_TENANT): post.mailbox, (Platform.WEB, "web"): post.page}, lambda: 0.0)
    post.prove("ana@example.org")
    led.joins("ben", Role.COLEAD)

    led.does("ben", POLL)
    led.later(days=1)

    assert "ana@example.org: Next call?" in post.sent()
    first, second, *others = list_labels(post.mailbox.taken[-1][1])
    assert (first, second) == ("Thu, 17 Sept, 15:00 UTC", "Fri, 18 Sept, 10:00 UTC")
    assert others == ["See who answered"]


@pytest.mark.parametrize(
    ("dates", "close"),
    [("Thursday 09:00, Friday 15:00", "09-02 21:00"), ("3 September, 4 September", "09-02 14:15")],
)
def test_a_poll_closes_in_good_time_before_its_first_date(led: Timely, dates: str, close: str) -> None:
    led.does("ana", f"poll training When? {dates}")

    assert f"{expect(led.do(lambda tx: tx.quick_polls.get(1))).closes_at:%m-%d %R}" == close


@pytest.mark.parametrize(
    ("choice", "result"),
    [
        (1, "All the dates that people chose have already passed"),
        (2, "(2026-09-02 15:00 UTC) has already passed. Most popular of the remaining dates: 2026-09-18"),
    ],
)
def test_a_date_that_has_passed_cannot_be_chosen_or_win(led: Timely, choice: int, result: str) -> None:
    led.does("ana", "poll training When? 2026-09-02 15:00, 2026-09-18 10:00 closes in 3d")
    led.says("ben", "answer 1 1")
    led.says("cleo", "answer 1 1")
    led.says("ana", f"answer 1 {choice}")
    led.later(days=2)
    assert "This date has passed" in led.says("ben", "answer 1 1")

    led.later(days=1)

    assert result in led.told("ana")


def test_people_choose_several_dates_or_none_of_them(led: Timely) -> None:
    proposal = led.chats("ana", "poll training When? Tue 10:00, Wed 15:00, none of these")
    poll = led.presses("ana", proposal, "Post")
    assert list_labels(poll)[:3] == ["Tue, 8 Sept, 10:00 UTC", "Wed, 2 Sept, 15:00 UTC", "none of these"]
    first = "2026-09-08 10:00 UTC"
    second = "2026-09-02 15:00 UTC"
    none = "none of these"

    for option, answer in ((1, first), (2, f"{first} and {second}"), (3, none), (2, second), (3, none)):
        assert f"You chose {answer}." in led.reads("ben", f"answer 1 {option}")

    result = led.reads("ana", "endpoll 1")
    assert "top choice is none of these" in result
    assert "[call" not in result
