"""The demonstration: its story, voting in it, moving its clock, and its size."""

from __future__ import annotations

import re
import threading
from pathlib import Path

import pytest

from adapters.demo.cast import CAST, PARTS
from adapters.demo.stage import HalfPlayed
from bot.people import leaving
from tests.adapters.web_rig import WORDS, Browser, Page, Website, events, website
from tests.rigs.waiting import PATIENCE, until

LARGEST = 50_000


def become(site: Website, number: int) -> tuple[Browser, Page]:
    browser = site.visitor()
    form = browser.get("/").elements.forms[0]
    return browser, browser.post(f"/demo/as/{number}", form.fields)


def step(browser: Browser, to: str) -> Page:
    page = browser.post(f"/demo/step/{to}", {"token": browser.get("/").form("token").fields["token"]})
    while "refresh" in page.headers:
        page = browser.get("/demo/stepping")
    return page


@pytest.fixture
def demo(story: Path):  # type: ignore[no-untyped-def]
    with website(story, demo=True) as site:
        yield site


def weight(browser: Browser, page: Page) -> int:
    loaded = set(re.findall(r'(?:src|href)="(/static/[^"]+)"', page.html))
    return len(page.body) + sum(len(browser.get(path).body) for path in loaded)


def test_the_first_page_asks_who_one_wants_to_be_and_one_press_later_one_votes(demo: Website) -> None:
    browser = demo.visitor()
    page = browser.get("/")
    assert "Plenary Working groups, updates and votes in Slack and Microsoft Teams" in page.text
    assert "Open vote:" in page.text
    assert all(persona.name in page.text for persona in CAST)

    form = page.elements.forms[0]
    page = browser.post("/demo/as/10", form.fields)
    assert "You are Wei Lin Tan" in page.text
    assert "You vote for Tamarind Freight" in page.text
    page = browser.press(page, "Yes")
    assert "You voted Yes" in page.text
    assert "5 of 9 have voted" in page.text


def test_everybody_of_the_cast_has_pages_that_load_little(demo: Website) -> None:
    for number, persona in enumerate(CAST, 1):
        browser, page = become(demo, number)
        assert page.status == 200
        assert persona.name in page.text
        assert persona.organisation in page.text
        assert page.elements.of("html")[0]["lang"] == persona.language
        assert weight(browser, page) <= LARGEST
        assert weight(browser, browser.get("/")) <= LARGEST


CHANNEL = "/demo?chat=1&program="


@pytest.mark.parametrize("program", ["slack", "teams"])
def test_a_press_in_the_chat_counts_and_changes_the_message(demo: Website, program: str) -> None:
    browser, _ = become(demo, 1)
    other, _ = become(demo, 12)
    assert "4 of 9 have voted" in other.get(CHANNEL + program).text

    page = browser.press(browser.get(CHANNEL + program), "Yes")

    assert "You voted Yes for Cordillera Relief" in page.text
    theirs = other.get(CHANNEL + program).text
    assert "5 of 9 have voted" in theirs
    assert "You voted" not in theirs
    assert "5 of 9 have voted" in browser.get("/votes/3").text


@pytest.mark.parametrize("program", ["slack", "teams"])
def test_a_form_opens_over_the_chat_and_its_ballot_counts(demo: Website, program: str) -> None:
    browser, _ = become(demo, 1)
    page = browser.press(browser.get(CHANNEL + program), "Rank 3 options")
    form = next(form for form in page.elements.forms if any("#" in name for name in form.fields))
    ranks = {name: str(place) for place, name in enumerate((n for n in form.fields if "#" in n), 1)}
    send = next(given["value"] for _, given in form.buttons if given.get("name") == "press")

    page = browser.post("/demo/press", {**form.fields, **ranks, "press": send})
    if program == "teams":
        page = browser.press(page, "Send my vote")

    assert "for Cordillera Relief" in page.text
    assert demo.run(lambda tx: tx.ballots.turnout(5)).cast == 4


def test_a_text_in_a_form_is_not_taken_for_a_typed_line(demo: Website) -> None:
    browser, _ = become(demo, 4)
    typed = browser.get("/demo").form("text")
    form = browser.post(typed.action, {**typed.fields, "text": "update"}).form("text")
    filled = {**form.fields, "group": "training", "text": "All well.", "press": "{}"}

    assert "update posted" in browser.post(form.action, filled).text


def test_people_who_have_only_a_browser_read_short_answers_in_the_chat(demo: Website) -> None:
    browser, _ = become(demo, 10)
    assert "See a vote" not in browser.says("votes").text
    typed = browser.get("/demo?program=teams").form("text")
    assert "See a vote" in browser.post(typed.action, {**typed.fields, "text": "votes"}).text


@pytest.mark.parametrize(
    ("program", "filled"),
    [
        ("slack", {"meeting": "1", "text": "Meet in May"}),
        ("teams", {"input.meeting": "1", "input.text": "Meet in May"}),
    ],
)
def test_a_form_that_is_sent_twice_in_the_chat_is_carried_out_once(
    demo: Website, program: str, filled: dict[str, str]
) -> None:
    browser, _ = become(demo, 11)
    typed = browser.get(f"/demo?program={program}").form("text")
    form = browser.post(typed.action, {**typed.fields, "text": "decide 1"}).form(next(iter(filled)))
    (send,) = [given["value"] for label, given in form.buttons if label.strip() == "Send"]

    for _ in range(2):
        page = browser.post(form.action, {**form.fields, **filled, "press": send})
        assert "Meet in May" in page.text

    assert len(demo.run(lambda tx: tx.decisions.of_meeting(1))) == 1


def test_nonsense_in_a_date_field_is_refused(demo: Website) -> None:
    browser, _ = become(demo, 4)
    typed = browser.get("/demo?program=slack").form("text")
    form = browser.post(typed.action, {**typed.fields, "text": "poll"}).form("closes")

    assert browser.post(form.action, {**form.fields, "closes.picked": "soon", "press": "{}"}).status == 400


@pytest.mark.parametrize("program", ["slack", "teams"])
def test_a_typed_poll_appears_in_the_channel_and_counts_presses(demo: Website, program: str) -> None:
    browser, _ = become(demo, 4)
    asked = browser.get(CHANNEL + program).form("text")
    page = browser.post("/demo/press", {**asked.fields, "text": "poll Where do we meet? Monday, Friday"})
    assert "Where do we meet?" in page.text

    other, _ = become(demo, 3)
    other.press(other.get(CHANNEL + program), "Friday")

    assert "1 answer" in browser.get(CHANNEL + program).text


def test_every_conversation_can_be_drawn_as_in_both_programs(demo: Website) -> None:
    for number in range(1, len(CAST) + 1):
        browser, _ = become(demo, number)
        for chat in range(4):
            for program in ("slack", "teams"):
                assert browser.get(f"/demo?chat={chat}&program={program}").status == 200
    assert browser.get("/demo?chat=9").status == 404
    assert browser.get("/demo?program=web&chat=x").status == 404


def test_the_clock_steps_to_the_next_message_the_close_and_the_meeting(demo: Website) -> None:
    browser, _ = become(demo, 10)
    step(browser, "prompt")
    assert "Tamarind Freight has not voted yet." in browser.get("/messages").text

    step(browser, "close")
    assert "Too few votes: nothing is decided." in browser.get("/demo?chat=1").text
    assert "4 of 9 voted" in browser.get("/votes/3").text
    assert weight(browser, step(browser, "meeting")) <= LARGEST
    page = browser.get("/votes/4")
    assert "Does the global meeting endorse the induction module" in page.text
    assert "2. The first 72 hours , version 1 (Training). Shared, not endorsed." in page.text
    assert "If this passes and the result is final, the global meeting endorses this version." in page.text


def test_a_page_says_that_the_clock_is_moving(demo: Website, monkeypatch: pytest.MonkeyPatch) -> None:
    browser, _ = become(demo, 10)
    token = browser.get("/").form("token").fields["token"]
    with monkeypatch.context() as patch:
        patch.setattr("adapters.demo.stage.AT_ONCE", 0)
        page = browser.post("/demo/step/close", {"token": token})

    assert "The clock is moving" in page.text
    assert page.headers["refresh"] == "0"
    while "refresh" in page.headers:
        page = browser.get("/demo/stepping")
    assert "4 of 9 voted" in browser.get("/votes/3").text


def test_the_first_page_says_who_is_who_and_what_to_try_with_each(demo: Website) -> None:
    page = demo.visitor().get("/")

    for part in PARTS:
        _, first = part.first
        place = f"{first.name} {first.organisation} {first.platform.value.capitalize()} · {first.place}"
        assert f"{part.title} {place} What to try {' '.join(part.tries)}" in page.text
    assert sorted(number for part in PARTS for number, _ in (part.first, *part.others)) == [*range(1, 13)]


def test_pages_in_other_tabs_go_on_working_and_stay_small_while_the_clock_is_stepped(demo: Website) -> None:
    browser, page = become(demo, 10)
    other, _ = become(demo, 1)
    assert "You voted Yes" in browser.press(page, "Yes").text
    live: list[str] = []
    listening = threading.Thread(target=lambda: live.extend(events(other, 3)))
    listening.start()
    until(lambda: demo.app._hub._pages)

    for _ in range(2):  # more than half a year
        step(browser, "meeting")
    listening.join(PATIENCE)

    assert len(live) == 3
    assert "Too late" in browser.press(page, "No").text  # the session must still be valid
    assert browser.get("/chat").text.count("Wei Lin Tan")
    assert "Ana Reyes" in other.get("/chat").text
    for number in range(1, len(CAST) + 1):
        assert weight(*become(demo, number)) <= LARGEST


def test_a_private_request_in_slack_becomes_the_answer(demo: Website) -> None:
    browser, _ = become(demo, 1)

    page = browser.press(browser.get("/demo?program=slack"), "Yes")

    assert page.text.count("You voted Yes") == 1


def test_a_second_start_goes_on_where_the_first_stood(played: Path, story: Path) -> None:
    with website(story, demo=True) as site:
        browser, _ = become(site, 1)
        step(browser, "close")
        at = site.clock.now()
    with website(story, demo=True) as site:
        assert abs((site.clock.now() - at).total_seconds()) < 60
        browser, page = become(site, 10)
        assert "Too few votes: nothing is decided." in browser.get(CHANNEL + "slack").text
        assert len(site.run(lambda tx: tx.organisations.all())) == 10
        assert "Adopt “The first 72 hours”" not in page.text.partition("Latest results")[0]


def test_an_interrupted_first_start_says_so(story: Path) -> None:
    with website(story) as site:
        site.run(lambda tx: tx.codes.use("demonstration", "demonstration"))

    with pytest.raises(HalfPlayed), website(story, demo=True):
        pass


def test_only_a_demonstration_answers_to_its_paths(site: Website) -> None:
    ana = site.member("Ana Reyes")
    token = ana.get("/chat").form("text").fields["token"]
    assert ana.get("/demo").status == 404
    for path in ("/demo/as/1", "/demo/step/close"):
        assert ana.post(path, {"token": token}).status == 404


@pytest.mark.parametrize(
    "path", ["/demo/as/0", "/demo/as/13", "/demo/as/x", "/demo/step/back", "/demo/step/"]
)
def test_the_demonstration_refuses_what_it_has_not(demo: Website, path: str) -> None:
    browser, _ = become(demo, 1)
    token = browser.get("/").form("token").fields["token"]

    assert browser.post(path, {"token": token}).status == 404
    assert browser.post("/demo/as/2", {"token": "x"}).status == 403
    assert browser.get("/demo/as/2").status == 405


def test_nobody_can_be_who_was_forgotten(demo: Website) -> None:
    browser, _ = become(demo, 10)
    page = browser.says("forget yes")
    assert "Until then you can change your mind" in page.text
    demo.run(lambda tx: leaving.erase_member(tx, tx.people.find_by_name("Wei Lin Tan")[0].id, WORDS))

    _, page = become(demo, 10)
    assert page.status == 410
    assert "This person is forgotten already." in page.text
    assert "Go on" in page.text
