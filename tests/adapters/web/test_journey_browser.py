"""A secretary goes from an empty community to the published minutes, without a command and in few presses."""

from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from pathlib import Path

from playwright.sync_api import Browser, Locator, Page

from adapters.program.setup_community import NewCommunity
from tests.adapters.web.browsers import context
from tests.rigs.finding import find_in
from tests.rigs.forker import Forker
from tests.rigs.waiting import until
from tests.scenarios.installation import LIST, PEOPLE, Week, install
from tests.scenarios.web_person import WebPerson
from tests.standins.mail import read_text

MOST_PRESSES, MOST_FOR_AGENDA = 60, 10
DAYS_AHEAD = 10
MOTION = "Hold the next meeting in Mombasa?"
ADDED = ("Budget for 2027", "Customs delays", "New members", "Thanks to the hosts")
AGENDA = ["Welcome", "Report of Training", ADDED[0], MOTION, *ADDED[1:], "Any other business"]
NOTES, DECISION, ACTION = "Two donors ask for tenders.", "We write a common letter.", "Draft the letter"
HANDS = "Shall we sign the letter today?"


@dataclass
class Secretary:
    """Counts every link, button and tick. Only typing in a field is free."""

    page: Page
    presses: list[str] = field(default_factory=list)

    def press(self, *names: str) -> None:
        for name in names:
            found = self.page.get_by_role("button", name=name).or_(self.page.get_by_role("link", name=name))
            self.follow(found.first, name)

    def follow(self, control: Locator, name: str) -> None:
        self.presses.append(name)
        with self.page.expect_navigation():
            control.click()

    def open_tab(self, name: str) -> None:
        self.follow(self.page.get_by_role("navigation").get_by_role("link", name=name, exact=True), name)

    def tick(self, label: str) -> None:
        self.presses.append(label)
        self.page.get_by_label(label).check()

    def choose(self, name: str, option: str) -> None:
        self.presses += [name, option]  # one press opens the list
        self.page.select_option(f"[name=field-{name}]", label=option)

    def upload(self, content: str) -> None:
        self.presses += ["File", "list.csv"]
        file = self.page.locator("input[type=file]:visible")
        file.set_input_files({"name": "list.csv", "mimeType": "text/csv", "buffer": content.encode()})

    def write(self, **fields: str) -> None:
        for name, text in fields.items():
            self.page.fill(f'[name="field-{name}"]', text)

    def read(self) -> str:
        return self.page.inner_text("main")


def test_a_secretary_needs_no_command_and_few_presses(
    forker: Forker, tmp_path: Path, chromium: Browser
) -> None:
    community = NewCommunity("River Health", "organisations").format_file(datetime.now(UTC).date())
    with install(forker, tmp_path, community) as (office, printed), context(chromium, "en") as window:
        sol = Secretary(window.new_page())
        sol.page.goto(office.server.url + find_in(printed, r"(/sign-in\?code=[\w-]+)"))
        sol.follow(sol.page.locator("main form button").first, "Sign in")
        people = bring_in_people(office, sol)
        plan_meeting(office, sol)
        before = len(sol.presses)
        write_agenda(sol)
        for_agenda = sol.presses[before:]
        hold_meeting(office, sol, people)
        publish_minutes(office, sol, people[2])

    assert len(for_agenda) <= MOST_FOR_AGENDA, for_agenda
    assert len(sol.presses) <= MOST_PRESSES, sol.presses


def bring_in_people(office: Week, sol: Secretary) -> list[WebPerson]:
    sol.upload(LIST)
    sol.press("Preview import", "Import now", "Invite everyone", "Send invitations")
    until(lambda: len(office.host.received) == len(PEOPLE))
    letters = dict(zip(office.host.recipients, office.host.received, strict=True))
    mails = {f"{short}@example.org": name for short, name in PEOPLE.items()}
    people = [office.person(name, mail, read_text(letters[mail])) for mail, name in mails.items()]
    sol.press("Create a group")
    sol.write(name="Training")
    sol.choose("lead", "Ana Reyes (Blue Ridge Relief)")
    sol.press("Create group")
    return people


def plan_meeting(office: Week, sol: Secretary) -> None:
    day = datetime.now(UTC) + timedelta(days=office.days + DAYS_AHEAD)
    sol.press("Schedule a meeting")
    sol.write(title="General Assembly", place="Nairobi", link="https://meet.example.org/a", chair="Ana Reyes")
    sol.write(**{"date.picked": f"{day:%Y-%m-%d}", "date.picked.from": "14:00", "date.picked.to": "17:00"})
    sol.press("Schedule meeting")
    sol.open_tab("Home")
    sol.press("Add my name")
    sol.write(name="Sol Okoro")
    sol.press("Change my name")


def write_agenda(sol: Secretary) -> None:
    page = sol.page
    titles = page.get_by_label("Title", exact=True)
    sol.open_tab("Meeting")
    assert "Nairobi and online · chaired by Ana Reyes" in sol.read()
    assert page.locator("main .primary").all_inner_texts() == ["Save agenda"]
    titles.first.fill("Welcome")
    sol.press("Send reminder")  # it is outside the agenda's form, and must not lose the new title
    sol.press("Start a vote")
    sol.write(question=MOTION)
    sol.press("Preview", "Add vote to agenda")
    for title in ADDED:
        page.get_by_label("Add an item").locator("visible=true").last.fill(title)
    sol.presses.append("Enter")
    with page.expect_navigation():
        page.keyboard.press("Enter")
    assert "Agenda saved" in sol.read()
    sol.follow(page.get_by_role("button", name="Move up", exact=True).nth(3), "Move up")
    assert [title.input_value() for title in titles.all()] == AGENDA


def hold_meeting(office: Week, sol: Secretary, people: list[WebPerson]) -> None:
    """Ana and Marie have signed up. Tom walks in."""
    for person in people[:2]:
        office.presses(office.sees(person, "/meetings/1"), "In the room")
    office.later(DAYS_AHEAD + 5.1 / 24)  # the clock begins at 09:00
    sol.open_tab("Meeting")
    sol.press("Take attendance")
    sol.tick(", Otter Logistics")
    sol.press("Save attendance", "Next item", "Next: Report of Training")
    sol.page.fill("#notes", NOTES)
    sol.press("Record a decision")
    sol.page.locator("main [name^=field-]:visible").first.fill(DECISION)
    sol.press("Record decision", "Agreed", "Assign action item")
    give_action(sol)
    sol.press("Ask the room")
    sol.write(question=HANDS)
    sol.press("Preview", "Open voting")
    vote(office, people, 2)
    sol.press(f"Next: {AGENDA[2]}", f"Next: open the vote on “{MOTION}”")
    office.later(0)  # Plenary opens the motion at its item
    vote(office, people, 1)
    sol.press(*(f"Next: {title}" for title in AGENDA[4:]))
    sol.press("End meeting", "End meeting")


def give_action(sol: Secretary) -> None:
    sol.page.locator("main [name^=field-]:visible").first.fill(ACTION)
    sol.choose("person", "Marie Faye (Harbour Aid)")
    sol.page.fill("main input[type=date]", f"{datetime.now(UTC) + timedelta(days=90):%Y-%m-%d}")
    sol.press("Assign")


def vote(office: Week, people: list[WebPerson], number: int) -> None:
    for person in people:
        office.presses(office.sees(person, f"/votes/{number}"), "Yes")


def publish_minutes(office: Week, sol: Secretary, reader: WebPerson) -> None:
    """The secretary only sends the minutes round. Plenary drafts and publishes them."""
    for days in (5.1, 5.1, 1.1):
        office.later(days)
    office.later(0)
    sol.open_tab("Meeting")
    sol.press("Send for review", "Send for review")
    for days in (10.1, 1.1, 0):
        office.later(days)
    minutes = reader.opens("/notes/1").whole.text
    expected = ("Published", "Nairobi", "Ana Reyes", "Sol Okoro", "Otter Logistics", NOTES, DECISION, ACTION)
    results = (f"{question} Passed, with 3 for" for question in (MOTION, HANDS))
    assert [words for words in (*expected, *results) if words not in minutes] == [], minutes
    assert [words for words in ("Not final", "not final", "sol@example.org") if words in minutes] == [], (
        minutes
    )
