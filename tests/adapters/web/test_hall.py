"""A running meeting, on its page and on the screen in the room."""

from datetime import timedelta

import pytest
from playwright.sync_api import Browser

from adapters.web.parts.hall import describe_attendance
from bot.domain.expecting import expect
from bot.domain.meetings.meetings import Meeting
from bot.facts.minutes import find_most_relevant_meeting
from bot.ports import Transaction
from tests.adapters.web.browsers import assert_accessible, context, signed_in
from tests.adapters.web.rig import NUMBER, PAGE, Website
from tests.adapters.web.story import CAST
from tests.rigs.finding import find_in
from tests.rigs.office import WORDS
from tests.rigs.waiting import until


def test_one_of_400_organisations_walks_in_and_is_marked_from_a_light_page(hall: Website) -> None:
    names = [f"Zone {number:03} Humanitarian Logistics Association" for number in range(400)]
    last = hall.run(lambda tx: [tx.organisations.add(name, "ngo", votes=True) for name in names])[-1]
    secretary = hall.member("Ingrid Solberg")

    first_part = secretary.press(secretary.get(PAGE), "Take attendance")
    last_part = secretary.press(first_part, find_in(first_part.text, r"(Zone \d+ Hum – Zone 399 Hum)"))
    form = last_part.form("form")
    fields = {name: value for name, value in form.fields.items() if not name.startswith("tick-")}
    answer = secretary.post(form.action, fields | {"tick-1-called": f"#{last.id}", "field-how": "in"})

    assert len(first_part.html.encode()) < 50_000
    assert names[-1] in last_part.text
    assert f"Marked as in the room: {names[-1]}" in answer.text
    assert hall.run(lambda tx: tx.sign_ups.registration(NUMBER, last.id)) is not None


def test_the_page_says_what_is_dealt_with_who_is_here_and_what_i_can_do(hall: Website) -> None:
    omar, helena = hall.member("Omar Haddad"), hall.member("Helena Brandt")

    assert "Nobody has checked in yet" in omar.get(PAGE).text
    filled = [b for b in omar.get(PAGE).elements.of("button") if b.get("class") == "primary"]
    assert len(filled) == 1
    omar.press(omar.get(PAGE), "In the room")
    helena.press(helena.get(PAGE), "Next item")
    page = omar.get(PAGE)

    assert "Opening and adoption of the agenda Next: Report of Strategic Advisory Group" in page.text
    assert "1 of 6 voting organisations is present 3 more are needed for a quorum." in page.text
    assert "You are checked in to Session 1 (in the room" in page.text
    (vote,) = (a for a in page.elements.of("a") if "primary" in a.get("class", ""))
    assert vote["href"] == "/votes/4"
    assert "Next item" not in page.text


def test_what_the_meeting_decides_stands_on_its_page_now_and_afterwards(hall: Website) -> None:
    chair = hall.member("Helena Brandt")
    chair.press(chair.says(f"decide {NUMBER} “The next meeting is in Nairobi.”"), "Agreed")
    ana = hall.member("Ana Reyes")
    assert "The next meeting is in Nairobi." in ana.get(PAGE).text

    hall.clock.advance_to(hall.clock.now() + timedelta(days=9))
    hall.wait(hall.jobs.tick())
    hall.member("Ingrid Solberg").says(f"note {NUMBER} draft")
    page = ana.get(PAGE)

    assert "Decided Passed." in page.text or "Too few votes" in page.text
    assert "The next meeting is in Nairobi." in page.text
    assert f"/notes/{NUMBER}" not in page.html
    assert f"/notes/{NUMBER}" in hall.member("Helena Brandt").get(PAGE).html
    assert "Who is present" not in page.text


def test_before_the_meeting_the_page_asks_for_the_readers_sign_up_and_report(site: Website) -> None:
    mamadou = site.member("Mamadou Sarr")  # leads Partnerships, which has not sent an update
    site.run(lambda tx: tx.people.set(tx.people.find_by_name("Mamadou Sarr")[0].id, language="en"))

    page = mamadou.get(PAGE)

    assert "Are you coming?" in page.text
    assert "No report from Partnerships yet." in page.text
    assert "Report of Service Provision" in page.text


def test_the_screen_names_nobody_and_has_nothing_to_press(hall: Website) -> None:
    for name in ("Omar Haddad", "Ana Reyes"):
        hall.member(name).says(f"attend {NUMBER} in")
    hall.member("Omar Haddad").says("vote 4 yes")

    page = hall.member("Ana Reyes").get(f"{PAGE}/screen")

    assert "Does the global meeting endorse" in page.text
    assert "1 of 6 have voted" in page.text
    assert "until Sun, 25 Oct, 13:" in page.text  # in the meeting's time zone, not in Panama's
    assert not {"form", "button", "input", "a"} & {name for name, _ in page.elements.tags}
    for persona in CAST:
        assert persona.name not in page.html
        assert persona.organisation not in page.html
    assert "Sign in" in hall.visitor().get(f"{PAGE}/screen").text


def test_strangers_learn_nothing_of_what_happens_in_the_room(hall: Website) -> None:
    hall.member("Helena Brandt").press(hall.member("Helena Brandt").get(PAGE), "Next item")

    page = hall.visitor().get(PAGE)

    assert page.status == 200
    for words in ("Report of", "Service Provision", "Who is present", "data-events"):
        assert words not in page.html


def test_an_open_page_follows_the_room_by_itself(hall: Website, chromium: Browser) -> None:
    with context(chromium, "en") as member:
        page = signed_in(hall, member, "Ana Reyes")
        page.goto(hall.url + PAGE)
        until(lambda: hall.app._hub._pages)
        helena = hall.member("Helena Brandt")
        helena.press(helena.get(PAGE), "Next item")
        hall.wait(hall.jobs.tick())
        page.locator("h1", has_text="Opening and adoption of the agenda").wait_for()

        page.get_by_role("link", name="Vote now").first.focus()  # an element with the focus does not change
        helena.says("item 2 now")
        hall.wait(hall.jobs.tick())
        page.wait_for_selector("#news", state="visible")
        assert page.evaluate("document.activeElement.textContent") == "Vote now"
        assert_accessible(page)


def test_a_page_and_the_screen_count_who_is_here_without_loading(hall: Website, chromium: Browser) -> None:
    with context(chromium, "en") as member:
        page, screen = signed_in(hall, member, "Ana Reyes"), member.new_page()
        page.goto(hall.url + PAGE)
        screen.goto(f"{hall.url}{PAGE}/screen")
        until(lambda: len(hall.app._hub._pages) == 2)
        assert page.locator("summary:visible", has_text="Participants").count() == 1
        loaded: list[str] = []
        member.on("request", lambda request: loaded.append(request.url))

        hall.member("Omar Haddad").says(f"attend {NUMBER} in")
        hall.member("Helena Brandt").says("item 1 now")
        hall.wait(hall.jobs.tick())

        for one in (page, screen):
            one.get_by_text("1 of 6 voting organisations is present").wait_for()
        page.get_by_text("1 person is present").wait_for()
        assert loaded == []
        page.get_by_role("button", name="In the room").click()
        screen.get_by_text("2 of 6 voting organisations are present").wait_for()


def test_a_page_that_is_cut_off_says_so_and_comes_back(hall: Website, chromium: Browser) -> None:
    with context(chromium, "en") as member:
        page = signed_in(hall, member, "Ana Reyes")
        page.clock.install()
        page.goto(hall.url + PAGE)
        until(lambda: hall.app._hub._pages)
        member.set_offline(True)
        page.clock.run_for(60_000)
        page.wait_for_selector("#stale", state="visible")

        helena = hall.member("Helena Brandt")
        helena.press(helena.get(PAGE), "Next item")
        member.set_offline(False)
        until(lambda: page.clock.run_for(20_000) or page.locator("#stale").is_hidden())
        page.locator("h1", has_text="Opening and adoption of the agenda").wait_for()


def test_the_screen_fits_its_wall_and_renews_itself_without_scripts(hall: Website, chromium: Browser) -> None:
    wall = {"width": 1280, "height": 720}
    with context(chromium, "en", java_script_enabled=False, viewport=wall) as member:
        page = signed_in(hall, member, "Ingrid Solberg")
        page.goto(f"{hall.url}{PAGE}/screen")
        assert (
            page.evaluate("document.documentElement.scrollHeight") == 720
        )  # the screen on the wall cannot scroll
        assert "30" in (page.locator("meta[http-equiv=refresh]").get_attribute("content") or "")


def end_with_open_vote(hall: Website) -> Meeting:
    """Returns the next meeting."""
    chair = hall.member("Helena Brandt")
    chair.press(chair.says("motion plenary “Adopt the budget?”"), "Open voting")
    chair.press(chair.says(f"end-meeting {NUMBER}"), "End meeting")
    hall.clock.advance_to(hall.clock.now() + timedelta(minutes=1))
    return expect(hall.run(lambda tx: tx.meetings.current_or_next()))


def test_the_tab_stays_with_an_ended_meeting_and_shows_its_open_votes(hall: Website) -> None:
    coming = end_with_open_vote(hall)

    page = hall.member("Omar Haddad").get("/meetings")

    assert "Adopt the budget?" in page.text.partition("Agenda")[0]
    assert "Vote now" in page.text
    assert f'href="/meetings/{coming.id}">Next meeting: ' in page.html
    assert "Adopt the budget?" not in hall.visitor().get("/meetings").text


@pytest.mark.parametrize(
    ("days", "is_published", "stays"),
    [(1, True, True), (20, False, True), (20, True, False), (120, False, False)],
)
def test_the_tab_goes_on_once_the_minutes_are_published_or_the_next_meeting_is_nearer(
    hall: Website, days: int, is_published: bool, stays: bool
) -> None:
    coming = end_with_open_vote(hall)
    hall.clock.advance_to(hall.clock.now() + timedelta(days=days))
    hall.wait(hall.jobs.tick())
    if is_published:
        hall.member("Ingrid Solberg").says(f"note {NUMBER} draft")
        hall.run(lambda tx: tx.minutes.publish(int(NUMBER), 2026))

    assert expect(hall.run(find_most_relevant_meeting)).id == (int(NUMBER) if stays else coming.id)


def test_no_quorum_is_named_while_nobody_is_signed_up(site: Website) -> None:
    def describe_quorum(tx: Transaction) -> object:
        meeting = tx.meetings.add("Extra meeting", tx.now, tx.now + timedelta(hours=1), "UTC", "extra")
        return describe_attendance(tx, meeting, WORDS("en"))["enough"]

    assert site.run(describe_quorum) == ""
