"""The secretariat changes a whole agenda in one form."""

from dataclasses import dataclass
from datetime import timedelta

import pytest
from playwright.sync_api import Browser as Chromium

from bot.domain.expecting import expect
from bot.domain.meetings.agenda import Item
from bot.facts.agenda import list_agenda_items
from bot.minutes.cards.item_names import name_item
from bot.ports import Transaction
from tests.adapters.web.browsers import assert_accessible, context, signed_in
from tests.adapters.web.rig import SECRETARY, Browser, Page, Website
from tests.rigs.office import WORDS

OPENING, OTHER = "Opening and adoption of the agenda", "Any other business"
DELEGATE = "Lucia Ferrante"
CHAIR = "Helena Brandt"


@dataclass
class Editor:
    site: Website
    browser: Browser
    number: int
    sessions: list[int]

    @property
    def path(self) -> str:
        return f"/meetings/{self.number}"

    def open(self) -> Page:
        return self.browser.get(self.path)

    def send(self, page: Page, fields: dict[str, str]) -> Page:
        form = page.form("rows")
        return self.browser.post(form.action, form.fields | fields)

    def read(self) -> list[tuple[str, Item]]:
        def read(tx: Transaction) -> list[tuple[str, Item]]:
            items = list_agenda_items(tx, expect(tx.meetings.get(self.number)))
            return [(name_item(tx, item, WORDS("en")), item) for item in items]

        return self.site.run(read)

    def item(self, title: str) -> Item:
        return dict(self.read())[title]

    def titles(self, day: int) -> list[str]:
        return [title for title, item in self.read() if item.session_id == self.sessions[day - 1]]

    def new(self, day: int, *titles: str) -> dict[str, str]:
        return {f"t{self.sessions[day - 1]}-{row}": title for row, title in enumerate(titles)}


@pytest.fixture
def editor(site: Website, secretary: Browser) -> Editor:
    """A meeting of two days that is the next one."""
    form = secretary.press(secretary.get("/meetings"), "Schedule a meeting").form("form")
    fields = {"field-title": "Extra", "field-date": "in 120h", "field-days": "2"}
    secretary.post(form.action, form.fields | fields)
    meeting = expect(site.run(lambda tx: tx.meetings.current_or_next()))
    sessions = site.run(lambda tx: tx.sessions.of_meeting(meeting.id))
    assert sessions[1].starts_at - sessions[0].starts_at == timedelta(days=1)
    return Editor(site, secretary, meeting.id, [session.id for session in sessions])


def test_one_press_adds_eight_items_and_changes_titles_and_lengths(editor: Editor) -> None:
    page, opening = editor.open(), editor.item(OPENING)
    new = editor.new(2, *"ABCDEFG", "A")
    assert new.keys() <= page.form("rows").fields.keys()

    changes = {f"t{opening.id}": "Welcome", f"m{opening.id}": "5", f"m{editor.sessions[1]}-0": "40"}
    saved = editor.send(page, new | changes)

    assert "Agenda saved" in saved.text
    assert editor.titles(2) == [*"ABCDEFG", "A", OTHER]
    assert editor.item("Welcome").minutes == 5
    assert f"{240 - 40 - 8 * 15} minutes are still available." in saved.text
    longer = editor.send(saved, {f"m{editor.item('B').id}": "96"})
    assert "The agenda runs 1 minute over." in longer.text


def test_the_box_under_more_lets_an_item_repeat_and_stops_it(editor: Editor) -> None:
    editor.send(editor.open(), editor.new(1, "Accounts"))
    item_id = editor.item("Accounts").id
    box = f"r{item_id}"
    later = f"/meetings/{editor.site.run(lambda tx: tx.meetings.upcoming())[1].id}"
    opened = editor.send(editor.open(), {"do": f"more-{item_id}"})

    refused = editor.send(opened, {box: "yes", f"m{item_id}": "soon"})
    assert refused.form("rows").fields[box] == "yes"
    saved = editor.send(refused, {f"m{item_id}": "10"})
    assert "Recurring" in saved.text
    editor.send(saved, {f"m{item_id}": "20"})  # the box is not in this form
    assert "Accounts" in editor.browser.get(later).form("rows").fields.values()

    form = editor.send(editor.open(), {"do": f"more-{item_id}"}).form("rows")
    stopped = editor.browser.post(
        form.action, {name: text for name, text in form.fields.items() if name != box}
    )

    assert "Agenda saved" in stopped.text
    assert "Accounts" not in editor.browser.get(later).form("rows").fields.values()


def test_a_form_that_is_sent_again_adds_and_moves_nothing_twice(editor: Editor) -> None:
    page, (first, second, third, *_) = editor.open(), editor.titles(1)
    fields = editor.new(2, "Fuel") | {"do": f"up-{editor.item(third).id}"}

    for more in ({}, {}, {f"m{editor.item(first).id}": "7"}):
        editor.send(page, fields | more)

    assert editor.titles(2) == ["Fuel", OTHER]
    assert editor.titles(1)[:3] == [first, third, second]


def test_an_item_moves_between_sessions_and_its_button_keeps_the_focus(editor: Editor) -> None:
    last = editor.titles(1)[-1]
    number = editor.item(last).id

    moved = editor.send(editor.open(), {"do": f"down-{number}"})
    assert editor.titles(2) == [last, OTHER]
    assert [b["value"] for b in moved.elements.of("button") if "autofocus" in b] == [f"down-{number}"]
    back = editor.send(moved, {"do": f"up-{number}"})
    assert editor.titles(1)[-1] == last

    more = editor.send(back, {"do": f"more-{number}"})
    place = f"{editor.sessions[1]}.{editor.item(OTHER).id}"
    assert place in [option["value"] for option in more.elements.of("option")]
    editor.send(more, {f"p{number}": place})
    assert editor.titles(2) == [OTHER, last]


@pytest.mark.parametrize(
    ("label", "words"),
    [("More", "New position"), ("Enter report", "report"), ("Add a session", "Add session"), ("↓", "Extra")],
)
def test_every_button_first_saves_what_was_typed(editor: Editor, label: str, words: str) -> None:
    page = editor.open()
    button = next(given for text, given in page.form("rows").buttons if text.strip() == label)

    answer = editor.send(page, editor.new(1, "Fuel") | {button["name"]: button["value"]})

    assert words in answer.text
    assert "Fuel" in editor.titles(1)


def test_only_touched_fields_are_saved_and_a_clash_shows_both_versions(editor: Editor) -> None:
    mine, opening, other = editor.open(), editor.item(OPENING).id, editor.item(OTHER).id
    editor.send(editor.open(), {f"t{opening}": "Welcome", f"m{other}": "30"})

    editor.send(mine, {f"m{opening}": "5"})
    assert (editor.item("Welcome").minutes, editor.item(OTHER).minutes) == (5, 30)

    clash = editor.send(mine, {f"t{opening}": "Hello", f"t{other}": "Last words"})
    assert "Someone else has changed this field to “Welcome”." in clash.text.replace("“ ", "“").replace(
        " ”", "”"
    )
    assert editor.titles(2) == [OTHER]
    editor.send(clash, {})
    assert (editor.item("Hello").minutes, editor.item("Last words").minutes) == (5, 30)


def test_a_refusal_keeps_everything_that_was_typed(editor: Editor) -> None:
    before, opening = editor.read(), editor.item(OPENING).id
    typed = editor.new(2, "Fuel", "x" * 201) | {f"t{opening}": "Welcome", f"m{opening}": "999"}

    refused = editor.send(editor.open(), typed)

    assert typed.items() <= refused.form("rows").fields.items()
    assert len([given for given in refused.elements.of("input") if "aria-invalid" in given]) == 2
    assert editor.read() == before


def test_the_address_of_a_refused_form_leads_to_the_agenda(editor: Editor) -> None:
    page = editor.open()

    refused = editor.send(page, {f"m{editor.item(OPENING).id}": "0"})

    assert "The duration must be between 1 and 480 minutes" in refused.text
    assert "Save agenda" in editor.browser.get(page.form("rows").action).text


@pytest.mark.parametrize("path", ["/meetings/2/desk", "/language", "/sign-out"])
def test_the_addresses_of_other_forms_lead_to_a_page_and_change_nothing(
    secretary: Browser, path: str
) -> None:
    assert secretary.get(path).status == 200
    assert "Sign out" in secretary.get("/chat").text


def test_a_form_survives_the_end_of_its_session(editor: Editor) -> None:
    page = editor.open()
    editor.browser = editor.site.visitor()
    held = editor.send(page, editor.new(2, "Fuel"))
    assert "You have been signed out" in held.text

    editor.browser = editor.site.member(SECRETARY)
    again = editor.send(held, {})
    assert editor.titles(2) == [OTHER]
    editor.send(again, {})
    assert editor.titles(2) == ["Fuel", OTHER]


def test_the_next_person_on_the_browser_cannot_take_over_an_unsaved_agenda(editor: Editor) -> None:
    page = editor.open()
    editor.browser.cookies.clear()
    held = editor.send(page, editor.new(2, "Fuel"))

    editor.site.sign_in(editor.browser, CHAIR)
    held = editor.send(editor.send(held, {}), {})
    assert "You have been signed out" in held.text
    assert editor.titles(2) == [OTHER]

    editor.site.sign_in(editor.browser, SECRETARY)
    editor.send(editor.send(held, {}), {})
    assert editor.titles(2) == ["Fuel", OTHER]


def test_a_proposal_is_accepted_in_its_row_and_a_prepared_vote_needs_no_acceptance(editor: Editor) -> None:
    browser = editor.browser
    editor.site.member(DELEGATE).says("item “Customs delays”")
    page = editor.open()
    accept = next(given for text, given in page.form("rows").buttons if text.strip() == "Add to agenda")
    editor.send(page, {"press": accept["value"]})

    editor.site.member(DELEGATE).says(f"attend {editor.number} in")
    form = browser.press(editor.open(), "Start a vote")
    group = next(option["value"] for option in form.elements.of("option") if "selected" in option)
    draft = browser.fills(form, "question", question="Nairobi?", group=group)
    labels = [text.strip() for shown in draft.elements.forms for text, _ in shown.buttons]
    assert labels.index("Add vote to agenda") < labels.index("Open voting")
    browser.press(draft, "Add vote to agenda")

    assert not editor.item("Customs delays").is_pending
    assert not editor.item("Nairobi?").is_pending
    runs_itself = editor.site.run(lambda tx: tx.community.runs_itself)
    assert ("opens when this item starts" in editor.open().text) is runs_itself


def test_eighty_items_fit_on_the_page_and_can_be_changed_during_the_meeting(editor: Editor) -> None:
    titles = [f"Customs delays at border post {number}" for number in range(80 - len(editor.read()))]
    editor.send(editor.open(), editor.new(1, *titles))
    meeting = expect(editor.site.run(lambda tx: tx.meetings.get(editor.number)))
    editor.site.clock.advance_to(meeting.starts_at + timedelta(minutes=5))
    editor.browser = editor.site.member(SECRETARY)

    page = editor.browser.press(editor.open(), "Edit agenda")
    saved = editor.send(page, {f"t{editor.item(titles[-1]).id}": "Ports"})

    assert len(page.body) < 50_000
    assert editor.titles(1)[-1] == "Ports"
    assert "Back to meeting" in saved.text


def test_the_chair_changes_the_agenda_only_while_the_meeting_runs(editor: Editor) -> None:
    form = editor.open().form("rows")
    editor.browser = editor.site.member(CHAIR)
    before = editor.open()
    assert "Save agenda" not in before.text
    editor.browser.post(form.action, form.fields | before.form("token").fields | editor.new(2, "Early"))
    meeting = expect(editor.site.run(lambda tx: tx.meetings.get(editor.number)))
    editor.site.clock.advance_to(meeting.starts_at + timedelta(minutes=5))
    editor.site.wait(editor.site.jobs.tick())
    chair = editor.browser = editor.site.member(CHAIR)

    page = chair.press(editor.open(), "Edit agenda")
    editor.send(page, editor.new(2, "Fuel"))
    assert editor.titles(2) == ["Fuel", OTHER]
    more = editor.send(page, {"do": f"more-{editor.item('Fuel').id}"})
    assert "Save background" in chair.press(more, "Add background").text
    chair.press(more, "Remove item")
    chair.says("item “Roads”")

    assert "Fuel" not in editor.titles(2)
    assert not editor.item("Roads").is_pending
    assert [words for words in ("Edit session", "Add a session", "Enter report") if words in page.text] == []


def test_the_keyboard_is_enough_without_scripts(editor: Editor, chromium: Chromium) -> None:
    with context(chromium, "en", java_script_enabled=False) as plain:
        page = signed_in(editor.site, plain, SECRETARY)
        page.goto(f"{editor.site.url}{editor.path}")
        page.locator(f"[name=t{editor.sessions[1]}-0]").focus()
        for title in ("Fuel", "Roads"):
            page.keyboard.type(title)
            page.keyboard.press("Tab")
            page.keyboard.press("Tab")
        with page.expect_navigation():
            page.keyboard.press("Enter")
        page.locator(f"[value=down-{editor.item('Fuel').id}]").focus()
        for _ in range(2):
            with page.expect_navigation():
                page.keyboard.press("Enter")
            page.wait_for_selector("[autofocus]:focus")

    assert editor.titles(2) == ["Roads", OTHER, "Fuel"]


def test_the_form_is_accessible_on_a_phone(editor: Editor, chromium: Chromium) -> None:
    with context(chromium, "en", viewport={"width": 320, "height": 640}) as phone:
        page = signed_in(editor.site, phone, SECRETARY)
        page.goto(f"{editor.site.url}{editor.path}?focus=more-{editor.item(OTHER).id}")
        assert page.evaluate("document.documentElement.scrollWidth") == 320
        assert_accessible(page)
