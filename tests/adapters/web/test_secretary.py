"""A secretary runs a meeting in the browser, and types no command."""

from datetime import timedelta

from tests.adapters.web.rig import Browser, Page, Website

SECRETARY, DELEGATE = "Ingrid Solberg", "Lucia Ferrante"


def fill(browser: Browser, page: Page, **values: str) -> Page:
    """Sends the form of a command, with no box ticked."""
    form = page.form("form")
    fields = {name: value for name, value in form.fields.items() if not name.startswith("tick-")}
    return browser.post(form.action, fields | {f"field-{name}": value for name, value in values.items()})


def wait(site: Website, **span: int) -> Browser:
    """Moves the clock, and signs the secretary in again."""
    site.clock.advance_to(site.clock.now() + timedelta(**span))
    site.wait(site.jobs.tick())
    return site.member(SECRETARY)


def test_buttons_lead_from_planning_a_meeting_to_its_published_minutes(site: Website) -> None:
    def press(label: str) -> Page:
        return secretary.press(secretary.get(here), label)

    secretary, here = site.member(SECRETARY), "/meetings"
    fill(secretary, press("Schedule a meeting"), title="Extra", date="in 120h")
    (meeting,) = site.run(lambda tx: [m for m in tx.meetings.upcoming() if m.title == "Extra"])
    here = f"/meetings/{meeting.id}"
    fill(secretary, press("Add link"), link="https://meet.test/1")
    draft = fill(secretary, press("Start a vote"), group="global-meeting", question="Meet in Nairobi?")
    secretary.press(draft, "Add vote to agenda")
    question = press("Close agenda")
    assert (
        "The briefing will be posted in the channels and sent to everyone who has not declined"
        in question.text
    )  # to the delegates, although nobody has signed up
    secretary.press(question, "Close agenda")
    site.member(DELEGATE).says(f"attend {meeting.id} online")

    secretary = wait(site, hours=120, minutes=5)
    press("Next item")
    fill(secretary, press("Record a decision"), text="We meet again in May.", outcome="agreed")
    secretary.press(press("Meet in Nairobi?"), "Start this item")
    press("Open voting")
    (vote,) = site.run(lambda tx: tx.votes.of_meeting(meeting.id))
    site.member(DELEGATE).says(f"vote {vote.id} yes")

    wait(site, days=6)
    secretary = wait(site, days=6)
    assert "Decided" in secretary.press(press(f"Make vote {vote.id} final"), "Make result final").text
    press("Create draft")
    secretary.press(press("Send for review"), "Send for review")
    wait(site, days=11)  # the jump is an outage, which extends the call
    secretary = wait(site, hours=48)
    secretary.press(press("Publish"), "Publish the minutes")

    minutes = site.member(DELEGATE).get(f"/notes/{meeting.id}").text
    assert all(
        words in minutes for words in ("NFR 2026/", "Meet in Nairobi? Passed", "We meet again in May.")
    )


def test_a_session_is_changed_from_the_page_of_its_meeting(site: Website) -> None:
    secretary = site.member(SECRETARY)
    secretary.says("meeting new “Extra” date 2030-03-07 09:00")
    (meeting,) = site.run(lambda tx: [m for m in tx.meetings.upcoming() if m.title == "Extra"])

    form = secretary.press(secretary.get(f"/meetings/{meeting.id}"), "Edit session")
    fill(secretary, form, title="Opening")

    assert "Edit Thursday’s session" in form.text
    (session,) = site.run(lambda tx: tx.sessions.of_meeting(meeting.id))
    assert (session.sitting.title, session.ends_at) == ("Opening", meeting.ends_at)


def test_buttons_create_rename_and_close_a_group(site: Website) -> None:
    secretary = site.member(SECRETARY)
    assert "Create a group" not in site.member(DELEGATE).get("/groups").text

    form = secretary.press(secretary.get("/groups"), "Create a group")
    fill(secretary, form, name="Drones", purpose="Fly safely", lead=DELEGATE)
    assert "Drones Fly safely" in secretary.get("/groups").text
    page = secretary.get("/groups/drones/about")
    assert "Mandate" not in page.text
    assert "Edit group" not in site.member(DELEGATE).get("/groups/drones/about").text

    fill(secretary, secretary.press(page, "Edit group"), name="Aircraft")
    question = secretary.press(secretary.get("/groups/drones/about"), "Close group")
    secretary.press(question, "Close group")

    assert "Aircraft Closed" in secretary.get("/groups/drones/about").text


def test_home_secretariat_and_meeting_show_a_task_once_and_in_the_same_words(site: Website) -> None:
    secretary = site.member(SECRETARY)
    site.member(DELEGATE).says("item “Customs delays”")

    pages = [secretary.get(path) for path in ("/chat", "/desk", "/meetings/2")]

    assert [page.text.count("has proposed “Customs delays” Add to agenda Decline") for page in pages] == [
        1,
        1,
        1,
    ]
    assert all("Reports due" in page.text for page in pages[1:])


def test_one_press_declines_a_proposal(site: Website) -> None:
    secretary = site.member(SECRETARY)
    site.member(DELEGATE).says("item “Customs delays”")
    before = secretary.get("/desk").text.count(" has proposed “")

    secretary.press(secretary.get("/desk"), "Decline")

    assert secretary.get("/desk").text.count(" has proposed “") == before - 1
