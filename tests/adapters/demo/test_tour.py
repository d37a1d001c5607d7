"""The demonstration's tour in a real browser. If it fails, its pictures stay in the test's folder."""

from __future__ import annotations

import re
from html import unescape
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Locator, Page, expect

from tests.adapters.web.browsers import assert_accessible, context
from tests.adapters.web.rig import Website
from tests.rigs.finding import find_in
from tests.rigs.waiting import PATIENCE, until

expect.set_options(timeout=PATIENCE * 1000)


def press(page: Page, button: Locator) -> None:
    with page.expect_response(lambda response: response.request.method == "POST"):
        button.click()
    page.wait_for_selector(".demo, .show:not([aria-busy], [data-version=moving])")


@pytest.mark.parametrize(
    ("width", "language", "has_scripts", "news", "reply", "endorsed"),
    [
        pytest.param(
            1280, "en", True, "a course in Goma", "two trainers", "was endorsed", marks=pytest.mark.lab
        ),
        (360, "fr", True, "un cours à Goma", "deux formateurs", "est approuvé"),
        pytest.param(
            360, "es", False, "un curso en Goma", "dos formadores", "queda respaldado", marks=pytest.mark.lab
        ),
    ],
)
@pytest.mark.timeout(600)
def test_the_marked_buttons_lead_from_joining_to_an_endorsement(
    demo: Website,
    chromium: Browser,
    tmp_path: Path,
    width: int,
    language: str,
    has_scripts: bool,
    news: str,
    reply: str,
    endorsed: str,
) -> None:
    size = {"width": width, "height": 800}
    with context(chromium, language, viewport=size, java_script_enabled=has_scripts) as visitor:
        page, loads, presses = visitor.new_page(), [], 0
        page.on("load", lambda _: loads.append(page.url))
        page.goto(demo.url)
        marked, slack, teams = (page.locator(name) for name in ("#marked", "#slack", "#teams"))
        while marked.count():
            page.screenshot(path=tmp_path / f"{presses:02}.png")
            assert page.evaluate("document.documentElement.scrollWidth") <= width
            tops = {pane: pane.bounding_box()["y"] for pane in (slack, teams)}  # type: ignore[index]
            assert all(tops[pane] == min(tops.values()) for pane in tops if pane.locator("#marked").count())
            press(page, marked)
            presses += 1
            assert presses <= 14
            if presses == 2:
                expect(slack).to_contain_text(news)
            if presses == 4:
                expect(teams).to_contain_text(reply)
                expect(page.locator("#step h2")).to_contain_text(re.compile("Slack.+Teams"))
            if "/briefing" in page.url:
                assert not (has_scripts and loads[1:-1]), "the page has reloaded"
                expect(page.locator("main")).to_contain_text(news)
                page.locator(".demo a").first.click()
                page.wait_for_selector(".show")

        page.screenshot(path=tmp_path / "end.png")
        assert_ended(demo, page, endorsed)
        press(page, page.locator("#step button"))
        expect(teams.locator("#marked")).to_be_visible()
        expect(slack).not_to_contain_text(news)


def assert_ended(demo: Website, page: Page, endorsed: str) -> None:
    expect(page.locator("#step")).to_contain_text("plenary setup")
    assert demo.run(lambda tx: tx.ballots.count_turnout(3)).cast == 9
    for pane in ("#slack", "#teams"):
        expect(page.locator(f"{pane} li").last).to_contain_text(endorsed)


def test_an_open_page_shows_what_somebody_else_does(demo: Website, chromium: Browser) -> None:
    with context(chromium, "en") as visitor:
        page, other = visitor.new_page(), demo.visitor()
        page.goto(demo.url)
        assert_accessible(page)
        page.locator("#teams .say [name=text]").fill("half a sentence")
        slack = other.get("/").form("text")

        other.post(slack.action, {**slack.fields, "text": "/wg update The French course is ready."})

        expect(page.locator("#teams")).to_contain_text("The French course is ready.")
        expect(page.locator("#teams .say [name=text]")).to_have_value("half a sentence")
        page.keyboard.type(" and the rest")
        expect(page.locator("#teams .say [name=text]")).to_have_value("half a sentence and the rest")


def test_a_line_that_the_server_refuses_stays_in_its_field(demo: Website, chromium: Browser) -> None:
    with context(chromium, "en") as visitor:
        page = visitor.new_page()
        page.goto(demo.url)
        line = page.locator("#slack .say [name=text]")
        page.route("**/demo/press", lambda route: route.fulfill(status=503))
        line.fill("groups")

        with page.expect_event("load"):
            line.press("Enter")

        expect(line).to_have_value("groups")


def test_a_line_that_is_sent_during_a_step_appears_once(demo: Website, chromium: Browser) -> None:
    with context(chromium, "en") as visitor:
        page = visitor.new_page()
        page.goto(demo.url)
        page.locator("#steps button").first.click()
        page.locator("#slack .say [name=text]").fill("/wg groups")

        page.keyboard.press("Enter")
        page.keyboard.press("Enter")

        expect(page.locator("#slack li").last).to_contain_text("Procurement")
        expect(page.locator("#slack .typed")).to_have_count(1)


@pytest.mark.parametrize(
    ("number", "program", "prefix"), [("3", "slack", "/wg"), ("10", "teams", "@Plenary")]
)
def test_a_typed_line_may_begin_with_the_slash_command_or_a_mention(
    demo: Website, number: str, program: str, prefix: str
) -> None:
    browser = demo.visitor()
    fields = {**browser.get("/").form("text").fields, "as": number, "program": program}

    browser.post("/demo/press", {**fields, "text": f"{prefix} join procurement"})

    group = demo.run(lambda tx: tx.groups.find_by_slug("procurement"))
    assert group
    assert group.id in demo.run(lambda tx: tx.memberships.list_group_ids(int(number)))


@pytest.mark.lab
def test_a_visitor_who_skips_to_the_end_sees_the_result(demo: Website) -> None:
    browser = demo.visitor()

    browser.post("/demo/tour/6", browser.get("/").form("token").fields)

    until(lambda: "Start again" in browser.get("/").text)
    assert re.search("8 for, 1 against|was endorsed by 8 votes to 1", browser.get("/").text)


@pytest.mark.parametrize("pane", [{"as": "3", "program": "slack"}, {"as": "10", "program": "teams"}])
def test_a_page_of_the_tour_works_after_a_download_and_after_nonsense(
    demo: Website, pane: dict[str, str]
) -> None:
    browser = demo.visitor()
    page = browser.get("/")
    fields = {**page.form("text").fields, **pane}

    offered = browser.press(page, "Add to calendar")
    link = unescape(find_in(offered.html, r'(/sign-in\?code=[^"]+\.ics)"'))
    phone = demo.visitor()
    form = phone.get(link).form("code")
    assert b"BEGIN:VCALENDAR" in phone.post(form.action, form.fields).body

    assert browser.post("/demo/press", {**fields, "text": "  "}).status == 200
    for action in ("1", '{"data": 1}', '{"action_id": "a", "value": "x"}'):
        assert browser.post("/demo/press", {**fields, "press": action}).status == 400
