"""The demonstration: looking around in it, its chats, its clock, and its size."""

import re
import threading
from datetime import timedelta
from pathlib import Path

import pytest

from adapters.demo.coalition.story import CAST, COALITION
from adapters.demo.coalition.tour import COALITION_TOUR
from bot.people import erasure
from store.engine.inline import BEGINNING_FILE_NAME, move_aside_if_not_rewindable
from tests.adapters.web.rig import Browser, Page, Website, events, website
from tests.adapters.web.uploading import QUOTA, upload
from tests.rigs.office import WORDS
from tests.rigs.sample_files import make_png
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


def open_vote(site: Website, words: str = "“Adopt the common vocabulary?”") -> None:
    """Lets the lead of Training open vote 5."""
    lead, _ = become(site, 3)
    lead.says(f"motion training {words}")
    lead.says("open 5")
    site.wait(site.jobs.tick())


def weight(browser: Browser, page: Page) -> int:
    loaded = set(re.findall(r'(?:src|href)="(/static/[^"]+)"', page.html))
    return len(page.body) + sum(len(browser.get(path).body) for path in loaded)


def test_the_community_is_healthy_and_everybody_has_something_to_do(demo: Website) -> None:
    delegate, lead, secretary = (demo.visitor() for _ in range(3))

    page = delegate.press(delegate.get("/"), "a delegate")
    assert "Are you coming" in page.text
    assert "You voted Yes" in delegate.press(page, "Yes").text
    assert "Finish report" in lead.press(lead.get("/"), "a lead").text
    desk = secretary.press(secretary.get("/"), "the secretary").text
    assert "Send reminder" in desk
    assert "dormant" not in desk
    assert "NFR 2026/1" in secretary.get("/notes/1").text
    assert "Endorsed" in demo.visitor().get("/demo/board").text


def test_every_persona_gets_pages_in_their_language_within_the_size_limit(demo: Website) -> None:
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
    open_vote(demo)
    browser, _ = become(demo, 4)
    other, _ = become(demo, 12)
    assert "1 of 4 " not in other.get(CHANNEL + program).text

    page = browser.press(browser.get(CHANNEL + program), "Yes")

    assert "You voted Yes on behalf of Lakeshore Medical Aid" in page.text
    theirs = other.get(CHANNEL + program).text
    assert "1 of 4 " in theirs
    assert "You voted" not in theirs
    assert "1 of 4 " in browser.get("/votes/5").text


@pytest.mark.parametrize("program", ["slack", "teams"])
def test_a_form_opens_over_the_chat_and_its_ballot_counts(demo: Website, program: str) -> None:
    open_vote(demo, "“Where do we meet?” “Bangkok” “Dakar” “Panama” as group-ranking")
    browser, _ = become(demo, 4)
    page = browser.press(browser.get(CHANNEL + program), "Rank 3 options")
    form = next(form for form in page.elements.forms if any("#" in name for name in form.fields))
    ranks = {name: str(place) for place, name in enumerate((n for n in form.fields if "#" in n), 1)}
    send = next(given["value"] for _, given in form.buttons if given.get("name") == "press")

    page = browser.post("/demo/press", {**form.fields, **ranks, "press": send})
    if program == "teams":
        page = browser.press(page, "Submit vote")

    assert "on behalf of Lakeshore Medical Aid" in page.text
    assert demo.run(lambda tx: tx.ballots.count_turnout(5)).cast == 1


def test_a_text_in_a_form_is_not_taken_for_a_typed_line(demo: Website) -> None:
    browser, _ = become(demo, 4)
    typed = browser.get("/demo").form("text")
    form = browser.post(typed.action, {**typed.fields, "text": "update"}).form("text")
    filled = {**form.fields, "group": "training", "text": "All well.", "press": "{}"}

    assert "Posted to" in browser.post(form.action, filled).text


@pytest.mark.parametrize("program", ["slack", "teams"])
def test_only_a_line_after_the_slash_command_is_posted_at_once(demo: Website, program: str) -> None:
    browser, _ = become(demo, 4)
    typed = browser.get(f"/demo?program={program}").form("text")

    asked = browser.post(typed.action, {**typed.fields, "text": "Update on the training course: postponed"})
    posted = browser.post(typed.action, {**typed.fields, "text": "/wg update training: We met in Goma"})

    assert "Post this to Training? Update on the training course" in asked.text
    assert posted.text.count("Posted to") == asked.text.count("Posted to") + 1


def test_people_who_have_only_a_browser_read_short_answers_in_the_chat(demo: Website) -> None:
    browser, _ = become(demo, 6)
    assert "View a vote" not in browser.says("votes").text
    typed = browser.get("/demo?program=teams").form("text")
    assert "View a vote" in browser.post(typed.action, {**typed.fields, "text": "votes"}).text


@pytest.mark.parametrize(
    ("program", "filled"),
    [
        ("slack", {"meeting": "1", "text": "Meet in May", "outcome": "agreed"}),
        ("teams", {"input.meeting": "1", "input.text": "Meet in May", "input.outcome": "agreed"}),
    ],
)
def test_a_form_that_is_sent_twice_in_the_chat_is_carried_out_once(
    demo: Website, program: str, filled: dict[str, str]
) -> None:
    browser, _ = become(demo, 11)
    typed = browser.get(f"/demo?program={program}").form("text")
    form = browser.post(typed.action, {**typed.fields, "text": "decide 1"}).form(next(iter(filled)))
    (send,) = [given["value"] for _, given in form.buttons if given.get("class") == "primary"]

    for _ in range(2):
        page = browser.post(form.action, {**form.fields, **filled, "press": send})
        assert "Meet in May" in page.text

    assert len(demo.run(lambda tx: tx.decisions.of_meeting(1))) == 2  # the story has recorded one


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

    assert "1 response" in browser.get(CHANNEL + program).text


@pytest.mark.parametrize("program", ["slack", "teams"])
def test_a_members_tables_headings_and_boxes_are_drawn(demo: Website, program: str) -> None:
    browser, _ = become(demo, 3)
    tables = (
        "Depot\tTents\nGoma\t120\n\nDepot\tVans\nJuba\t45\n\n" + "Warehouse\t" * 5 + "\nKisumu" + "\t7" * 4
    )
    browser.says(f"update training Stock\n## Depots\n{tables}\n- [x] Counted")
    demo.wait(demo.jobs.tick())

    page = browser.get(CHANNEL + program)

    assert re.search(r"<td[^>]*>\s*<p[^>]*>(<span[^>]*>)?120<", page.html)
    assert all(word in page.text for word in ("Depots", "Juba", "Kisumu", "☑ Counted"))
    assert "##" not in page.text


def test_every_conversation_can_be_drawn_as_in_both_programs(demo: Website) -> None:
    for number in range(1, len(CAST) + 1):
        browser, _ = become(demo, number)
        for chat in range(4):
            for program in ("slack", "teams"):
                assert browser.get(f"/demo?chat={chat}&program={program}").status == 200
    assert browser.get("/demo?chat=9").status == 404
    assert browser.get("/demo?program=web&chat=x").status == 404


@pytest.mark.lab
def test_the_clock_steps_to_the_next_message_the_close_and_the_meeting(demo: Website) -> None:
    browser, _ = become(demo, 4)
    step(browser, "prompt")
    assert "Lakeshore Medical Aid has not voted yet." in browser.get("/messages").text
    assert demo.clock.now() - COALITION.visitor_arrives_at < timedelta(days=1)

    step(browser, "close")
    assert "4 of 4 voted" in browser.get("/votes/4").text
    assert weight(browser, step(browser, "meeting")) <= LARGEST
    page = browser.get("/votes/3")
    assert "The first 72 hours , version 1 (Training). Shared, not endorsed." in page.text
    assert (
        "If this vote passes and the result becomes final, "
        "this version will be endorsed by the global meeting."
    ) in page.text

    def list_days(member: int, *kinds: str) -> list[str]:
        sent = demo.run(lambda tx: tx.messages.list_sent_to(member, 20, kinds))
        return [f"{at:%d %b}" for at in sorted(at for _, at in sent if at > COALITION.visitor_arrives_at)]

    assert list_days(3, "update") == ["22 Sep", "04 Oct"]  # the second reminder and the last one
    assert list_days(10, "registration") == ["22 Sep", "18 Oct"]
    assert list_days(10, "last-call") == ["18 Oct"]


def test_a_page_says_that_the_clock_is_moving(demo: Website, monkeypatch: pytest.MonkeyPatch) -> None:
    browser, _ = become(demo, 10)
    token = browser.get("/").form("token").fields["token"]
    with monkeypatch.context() as patch:
        patch.setattr("adapters.demo.web_stage.MOVE_WAIT_SECONDS", 0)
        page = browser.post("/demo/step/close", {"token": token})

    assert "Moving the clock forward" in page.text
    assert page.headers["refresh"] == "0"
    while "refresh" in page.headers:
        page = browser.get("/demo/stepping")
    assert "4 of 4 voted" in browser.get("/votes/4").text


@pytest.mark.lab
def test_pages_in_other_tabs_go_on_working_and_stay_small_while_the_clock_is_stepped(demo: Website) -> None:
    browser, _ = become(demo, 4)
    page = browser.get("/chat")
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
    assert "has already closed" in browser.press(page, "No").text  # the session must still be valid
    assert browser.get("/chat").text.count("Grace Wanjiru")
    assert "Ana Reyes" in other.get("/chat").text
    for number in range(1, len(CAST) + 1):
        assert weight(*become(demo, number)) <= LARGEST


def test_a_private_request_in_slack_becomes_the_answer(demo: Website) -> None:
    browser, _ = become(demo, 4)

    page = browser.press(browser.get("/demo?program=slack"), "Yes")

    assert page.text.count("You voted Yes") == 1


def test_the_demo_resumes_after_a_restart_and_can_be_reset(demo_file: Path) -> None:
    with website(demo_file, demo=COALITION_TOUR) as site:
        browser, _ = become(site, 1)
        step(browser, "close")
        at = site.clock.now()
    move_aside_if_not_rewindable(demo_file)
    with website(demo_file, demo=COALITION_TOUR) as site:
        assert abs((site.clock.now() - at).total_seconds()) < 60
        browser, _ = become(site, 4)
        assert "Passed. 4 for" in browser.get("/demo").text

        browser.post("/demo/tour/1", browser.get("/").form("token").fields)
        until(lambda: "Join Training" in browser.get("/").text)
        assert site.run(lambda tx: tx.ballots.count_turnout(4)).cast == 2


def test_a_demonstration_that_cannot_start_again_is_set_aside(demo_file: Path) -> None:
    demo_file.with_name(BEGINNING_FILE_NAME).unlink()

    move_aside_if_not_rewindable(demo_file)

    assert not demo_file.exists()
    assert len(list(demo_file.parent.parent.glob("coalition-*/plenary.sqlite"))) == 1


def test_only_a_demonstration_answers_to_its_paths(site: Website) -> None:
    ana = site.member("Ana Reyes")
    token = ana.get("/chat").form("text").fields["token"]
    assert ana.get("/demo").status == 404
    for path in ("/demo/as/1", "/demo/step/close", "/demo/tour/1"):
        assert ana.post(path, {"token": token}).status == 404


@pytest.mark.parametrize(
    "path", ["/demo/as/0", "/demo/as/13", "/demo/as/x", "/demo/step/back", "/demo/step/", "/demo/tour/7"]
)
def test_unknown_demo_paths_wrong_tokens_and_wrong_methods_are_refused(demo: Website, path: str) -> None:
    browser, _ = become(demo, 1)
    token = browser.get("/").form("token").fields["token"]

    assert browser.post(path, {"token": token}).status == 404
    assert browser.post("/demo/as/2", {"token": "x"}).status == 403
    assert browser.get("/demo/as/2").status == 405


def test_switching_to_an_erased_persona_gets_410(demo: Website) -> None:
    browser, _ = become(demo, 10)
    page = browser.says("forget yes")
    assert "You can cancel the erasure at any time before it takes place" in page.text
    demo.run(lambda tx: erasure.erase_member(tx, tx.people.find_by_name("Wei Lin Tan")[0].id, WORDS))

    _, page = become(demo, 10)
    assert page.status == 410
    assert "This person’s data has already been erased." in page.text
    assert "Go to home page" in page.text
    assert demo.visitor().get("/").status == 200


@pytest.mark.parametrize("program", ["slack", "teams"])
def test_a_voter_still_sees_their_choice_after_a_poll_is_redrawn(demo: Website, program: str) -> None:
    browser, _ = become(demo, 1)
    form = browser.get(CHANNEL + program).form("text")
    browser.post(form.action, form.fields | {"text": 'poll "Lunch?" "Soup" "Rice" anonymous'})
    demo.sends_what_is_due()

    browser.press(browser.get(CHANNEL + program), "Rice")

    other, _ = become(demo, 12)
    assert "1 response" in other.get(CHANNEL + program).text
    assert "You chose" not in other.get(CHANNEL + program).text
    assert "You chose Rice" in browser.get(CHANNEL + program).text


@pytest.mark.parametrize("program", ["slack", "teams"])
def test_a_chat_shows_the_first_picture_of_an_update(demo_file: Path, program: str) -> None:
    with website(demo_file, demo=COALITION_TOUR, quota=QUOTA) as demo:
        lead, _ = become(demo, 3)
        lead.says("update training: The tents have arrived.")
        update = demo.run(lambda tx: tx.updates.list_latest(None, 1)[0])
        upload(lead, f"update-{update.id}", {"tents.png": make_png(), "roof.png": make_png(colour="red")})
        demo.wait(demo.jobs.tick())

        page = lead.get(CHANNEL + program)

        (picture,) = [image for image in page.elements.of("img") if image["alt"]]  # avatars have no text
        assert picture["alt"] == "tents.png"
        assert demo.visitor().get(picture["src"]).headers["content-type"].startswith("image/")
        assert "roof.png" in page.text
