"""The two windows of a tour: their channels and private chats, and what can be typed there."""

import re
from datetime import timedelta

import pytest

from tests.adapters.web.rig import Browser, Page, Website
from tests.rigs.waiting import until

CHANNEL = "1"
PRIVATE_CHAT = "0"


def send(browser: Browser, persona: str, chat: str, **fields: str) -> Page:
    """Sends a form of a persona's window. Without further fields, it is that of the tabs."""
    token = browser.get("/").form("token").fields["token"]
    return browser.post(
        "/demo/press", {"token": token, "as": persona, "chat": chat, "message": "0", **fields}
    )


def go_to_step(browser: Browser, number: int) -> Page:
    browser.post(f"/demo/tour/{number}", browser.get("/").form("token").fields)
    until(lambda: "refresh" not in browser.get("/").headers)
    return browser.get("/")


@pytest.mark.parametrize(("story", "lead"), [("demo", "3"), ("club", "1")])
def test_the_five_main_commands_work_for_the_lead_in_the_channel(
    request: pytest.FixtureRequest, story: str, lead: str
) -> None:
    browser = request.getfixturevalue(story).visitor()
    answers = {
        "/wg join training": "Welcome to Training",
        "/wg update The course in Goma is confirmed": "Posted to Training",
        '/wg poll "Where do we meet?" "Nairobi" "Online"': "Nairobi Choose",
        "/wg meetings": "October 2026",
        "/wg vote Adopt the work plan?": "Preview",
    }
    for line, answer in answers.items():
        assert answer not in browser.get("/").text
        assert answer in send(browser, lead, CHANNEL, text=line).text


def test_a_channel_and_the_private_chat_are_shown_one_at_a_time(club: Website) -> None:
    browser = club.visitor()

    private = send(browser, "2", PRIVATE_CHAT, text="/wg groups")
    channel = send(browser, "2", CHANNEL)

    assert "Join Boathouse" in private.text
    assert private.text.count("Who wants to row?") == 1  # in the other window
    assert "Join Boathouse" not in channel.text
    assert channel.text.count("Who wants to row?") == 2


def test_a_tab_counts_the_messages_that_arrive_while_it_is_closed(club: Website) -> None:
    browser = club.visitor()
    send(browser, "2", PRIVATE_CHAT)

    assert "#training 1 #general" in send(browser, "1", CHANNEL, text="update All boats are in.").text
    assert "#training 1 #general" not in send(browser, "2", CHANNEL).text


def test_the_tab_of_the_task_is_marked_while_another_is_open(club: Website) -> None:
    page = send(club.visitor(), "1", PRIVATE_CHAT)

    (marked,) = [button for button in page.elements.of("button") if button.get("id") == "marked"]
    assert (marked["name"], marked["value"]) == ("chat", CHANNEL)


def test_every_message_has_an_avatar(club: Website) -> None:
    assert "KT Kim Tanaka" in club.visitor().get("/").text


def test_the_others_still_answer_the_poll_of_a_visitor_who_took_an_hour(club: Website) -> None:
    browser = club.visitor()
    club.clock.offset += timedelta(hours=1)

    page = send(browser, "1", CHANNEL, text="poll Lunch? Pizza, Curry")

    assert "7 responses" in page.text


def test_a_visitor_who_changes_the_language_keeps_their_poll(club: Website) -> None:
    send(club.visitor(), "1", CHANNEL, text="poll Lunch? Pizza, Curry")

    assert "Pizza" in club.visitor("fr").get("/").text


def test_the_club_votes_on_its_boat_after_a_visitor_has_drafted_another_vote(club: Website) -> None:
    browser = club.visitor()
    send(browser, "1", CHANNEL, text="motion training “Adopt the work plan?”")

    page = go_to_step(browser, 5)

    assert "Vote 2 passed Buy a second-hand boat" in page.text


def test_the_tour_ends_without_minutes_if_a_visitor_has_cancelled_the_meeting(club: Website) -> None:
    browser = club.visitor()
    club.run(lambda tx: tx.meetings.cancel(1))

    page = go_to_step(browser, 5)

    assert "Start again" in page.text
    assert "Minutes:" not in page.text


def test_the_button_that_confirms_a_visitors_own_line_is_marked(club: Website) -> None:
    browser = club.visitor()
    go_to_step(browser, 2)

    page = send(browser, "2", PRIVATE_CHAT, text="update The altos have learned the anthem")

    assert re.search(r'id="marked"[^>]*>Post<', page.html)
    assert "first outing" not in page.text
