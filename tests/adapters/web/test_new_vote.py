"""Asking quickly and starting a vote on the web: forms, a preview, drafts, and earlier votes as templates."""

import re

import pytest
from playwright.sync_api import Browser as Chromium
from playwright.sync_api import Page as Tab

from bot.domain.community import choose_name
from bot.domain.votes.votes import Vote, VoteState
from bot.ports import Transaction
from tests.adapters.web.browsers import assert_accessible, context, signed_in
from tests.adapters.web.rig import NAMES, SECRETARY, Browser, Website
from tests.rigs.office import find_group

LEAD = "Aïssa Moussa"
MEMBER = "Grace Wanjiru"


def prepare_site(tx: Transaction) -> None:
    """The tests share their site, so each uses its own question."""
    tx.people.set(tx.people.find_by_name(LEAD)[0].id, language="en")


def asking(site: Website, question: str) -> list[Vote]:
    """The votes with this question, in any state."""
    states = tuple(VoteState)
    votes = site.run(lambda tx: tx.votes.list_in_state(states=states, limit=500))
    return [vote for vote in votes if choose_name(vote.rule.question, "en") == question]


def outsider(tx: Transaction) -> str:
    """Somebody who is not in Training."""
    training = find_group(tx).id
    inside = {one.member_id for one in tx.memberships.of_group(training)}
    return next(name for name in NAMES if tx.people.find_by_name(name)[0].id not in inside)


def test_only_those_who_may_start_a_vote_see_the_doors(prepared_site: Website) -> None:
    lead = prepared_site.member(LEAD)
    member = prepared_site.member(MEMBER)
    assert 'href="/start"' in lead.get("/chat").html
    assert 'href="/start?group=training"' in lead.get("/groups/training").html
    assert 'href="/start/decide?group=training"' in lead.get("/start?group=training").html

    assert 'href="/start"' not in member.get("/chat").html + member.get("/groups/training").html
    assert 'href="/start/ask"' in member.get("/chat").html
    told = member.get("/start")
    assert re.findall('href="/start/([a-z]+)', told.html) == ["ask"]
    assert "Only the lead or co-lead of the group or the secretariat" in told.text
    assert LEAD in told.text
    assert "can do that" in member.get("/start/decide").text
    assert "Sign in" in prepared_site.visitor().get("/start").text


@pytest.mark.parametrize(
    ("door", "said", "shown"),
    [
        ("decide", {}, "Yes No Abstain"),
        (
            "choose",
            {"options": "Dakar\nNairobi"},
            "The winning option will be adopted as a decision of Training.",
        ),
    ],
)
def test_a_vote_is_started_and_previewed_as_it_will_be_seen(
    prepared_site: Website, door: str, said: dict[str, str], shown: str
) -> None:
    lead = prepared_site.member(LEAD)
    question = f"Started by {door}?"

    page = lead.get(f"/start/{door}?group=training")
    preview = lead.fills(page, "question", group="training", question=question, **said)

    (vote,) = asking(prepared_site, question)
    assert "Check the details" in preview.text
    assert question in preview.text
    assert shown in preview.text
    assert "Open for" in preview.text
    assert "will be notified" in preview.text
    assert "Currently eligible to vote: 9" in preview.text
    assert question not in prepared_site.member(MEMBER).get("/chat").text
    assert prepared_site.member(MEMBER).get(f"/drafts/{vote.id}").status == 404
    assert "is open until" in lead.press(preview, "Open voting").text
    assert question in prepared_site.member(MEMBER).get("/chat").text


@pytest.mark.parametrize(
    ("door", "field", "value", "said"),
    [
        ("decide", "question", " ", "This field is required."),
        ("decide", "closes", "2026-09-16T10:00", "too soon"),
        ("decide", "closes", "2020-01-01T10:00", "in the past"),
        ("decide", "closes", "whenever", "“whenever” is not a valid date or time"),
        ("choose", "options", "Dakar", "needs between 2 and 50 options"),
        ("choose", "options", "", "needs between 2 and 50 options"),
        ("choose", "seats", "many", "is not a valid number of winners"),
    ],
)
def test_an_error_stands_beside_its_field_and_is_corrected_there(
    prepared_site: Website, door: str, field: str, value: str, said: str
) -> None:
    lead = prepared_site.member(SECRETARY)
    question = f"Mended {door} {field} {value}?"
    whole = {"group": "training", "question": question, "options": "Dakar\nNairobi", "closes": ""}
    if door == "decide":
        del whole["options"]
    if door == "choose":
        whole["profile"] = "group-choice"

    wrong = lead.fills(lead.get(f"/start/{door}"), "question", **whole | {field: value})

    assert said in wrong.error_at(field)
    stands = wrong.form("field-question").fields
    assert stands[f"field-{field}"].strip() == value.strip()
    assert 'value="training" selected' in wrong.html or field == "group"
    assert not asking(prepared_site, question)
    mended = lead.fills(wrong, "question", **whole | {field: whole.get(field, "")})
    assert "Check the details" in mended.text
    assert len(asking(prepared_site, question)) == 1


def test_a_member_asks_a_group_after_a_preview_and_everybody_answers_once(prepared_site: Website) -> None:
    asker = prepared_site.member(MEMBER)
    lead = prepared_site.member(LEAD)

    page = asker.get("/start/ask?group=training")
    preview = asker.fills(page, "question", group="training", question="Which day?", options="Mon\nFri")
    assert re.search("(person|people) will be notified", preview.text)
    asked = asker.press(preview, "Post")
    assert "Which day?" in asked.text
    assert "Withdraw my answer" not in asked.text

    assert "Remind non-responders" in asker.get("/chat").text

    for day in ("Mon", "Fri"):
        lead.press(lead.get("/chat"), day)
    answered = asker.press(asker.get("/chat"), "Mon")
    assert "You chose Mon" in answered.text
    assert answered.text.count("Which day?") == 1
    assert "Mon 1" in answered.text
    assert "Fri 1" in answered.text
    assert "Aïssa Moussa" in asker.press(answered, "See who answered").text
    assert "Which day?" not in prepared_site.member(prepared_site.run(outsider)).get("/chat").text
    asker.press(asker.get("/chat"), "Close poll")
    assert "with 1 of 2 responses." in lead.get("/chat").text


@pytest.mark.parametrize("name", [MEMBER, LEAD])
def test_the_form_of_a_typed_poll_shows_and_keeps_its_flags(prepared_site: Website, name: str) -> None:
    asker = prepared_site.member(name)

    form = asker.says("poll Which hotel? Ibis, Novotel --several --anonymous")
    before_fold = form.html.partition("<summary>More<")[0]
    assert all(label in before_fold for label in ("Allow multiple answers", "Hide voters’ names"))
    asked = asker.press(asker.fills(form, "question", group="training"), "Post")
    answered = asker.press(asked, "Ibis")
    answered = asker.press(answered, "Novotel")

    assert "Ibis 1 · Your answer Novotel 1 · Your answer" in answered.text
    assert "Deselect Ibis" in answered.text
    assert "See who answered" not in answered.text
    asker.press(asker.get("/chat"), "Close poll")


@pytest.mark.parametrize(
    ("field", "value", "said"),
    [("options", "Dakar", "at least two options"), ("closes", "2020-01-01T10:00", "in the past")],
)
def test_an_error_in_a_quick_poll_is_corrected_in_its_form(
    prepared_site: Website, field: str, value: str, said: str
) -> None:
    member = prepared_site.member(MEMBER)
    whole = {"group": "training", "question": f"Mended {field}?", "options": "Dakar\nNairobi", "closes": ""}

    wrong = member.fills(member.get("/start/ask"), "question", **whole | {field: value})

    assert said in wrong.error_at(field)
    asked = member.press(member.fills(wrong, "question", **whole), "Post")
    _, second = asked.form("press").buttons[1]
    assert second["aria-label"] == "Choose Nairobi"


def test_naming_what_is_to_be_endorsed_is_enough_for_its_rules(prepared_site: Website) -> None:
    secretary = prepared_site.member(SECRETARY)
    question = "Endorse the mandate of Training?"
    door = secretary.get("/start/decide?group=global-meeting")
    assert 'value="global-meeting" selected' in door.html

    preview = secretary.fills(
        door, "question", group="global-meeting", question=question, on="mandate:training:1"
    )

    (vote,) = asking(prepared_site, question)
    assert (vote.rule.profile, vote.rule.subject) == ("endorsement", "mandate:training:1")
    assert "Opens " in preview.text


def test_the_page_of_a_groups_vote_lets_its_lead_send_a_reminder(prepared_site: Website) -> None:
    lead = prepared_site.member(LEAD)
    question = "Remind them?"
    preview = lead.fills(
        lead.get("/start/decide?group=training"), "question", group="training", question=question
    )
    opened = lead.press(preview, "Open voting")
    (vote,) = asking(prepared_site, question)
    label = "Remind non-responders"

    assert label in lead.get(f"/votes/{vote.id}").text, opened.text
    assert label not in prepared_site.member(MEMBER).get(f"/votes/{vote.id}").text


def test_a_form_sent_twice_makes_one_draft(prepared_site: Website) -> None:
    lead = prepared_site.member(LEAD)
    form = lead.get("/start/decide?group=training").form("field-question")
    fields = form.fields | {"field-group": "training", "field-question": "Pressed twice?"}

    first, second = (lead.post(form.action, fields) for _ in range(2))

    assert len(asking(prepared_site, "Pressed twice?")) == 1
    assert first.text == second.text


def test_what_was_written_when_the_session_had_ended_comes_back(prepared_site: Website) -> None:
    lead = prepared_site.member(LEAD)
    page = lead.get("/start/choose?group=training")
    other = Browser(prepared_site.url, cookies=dict(lead.cookies))
    lead.press(lead.get("/chat"), "Sign out")

    other.fills(page, "question", group="training", question="Written too late?", options="Dakar\nNairobi")
    enter = other.get(f"/sign-in?code={prepared_site.code(LEAD)}").form("code")
    back = other.post(enter.action, enter.fields)

    assert "Your session expired" in back.text
    assert back.form("field-options").fields["field-options"].split() == ["Dakar", "Nairobi"]
    assert "Check the details" in other.fills(back, "question", group="training").text
    assert len(asking(prepared_site, "Written too late?")) == 1


def test_a_draft_is_listed_changed_and_discarded(prepared_site: Website) -> None:
    lead = prepared_site.member(LEAD)
    lead.fills(
        lead.get("/start/decide?group=training"), "question", group="training", question="First words?"
    )
    (vote,) = asking(prepared_site, "First words?")
    assert "First words?" in lead.get("/start").text
    assert "First words?" not in prepared_site.member(SECRETARY).get("/start").text

    form = lead.get(f"/drafts/{vote.id}/change")
    assert form.form("field-question").fields["field-question"].strip() == "First words?"
    wrong = lead.fills(form, "question", closes="2026-09-16T10:00")
    assert "too soon" in wrong.error_at("closes")
    changed = lead.fills(wrong, "question", question="Better words?", closes="2026-09-25T16:30")
    assert "Better words?" in changed.text
    assert "25 Sept, 16:30" in changed.text
    assert [found.id for found in asking(prepared_site, "Better words?")] == [vote.id]

    assert "Draft discarded" in lead.press(lead.press(changed, "Discard"), "Discard draft").text
    assert "Better words?" not in lead.get("/start").text
    assert prepared_site.member(MEMBER).get(f"/votes/{vote.id}").status == 404
    assert lead.get(f"/drafts/{vote.id}/change").text == lead.get("/start").text


def test_an_older_page_does_not_overwrite_a_changed_draft(prepared_site: Website) -> None:
    lead = prepared_site.member(LEAD)
    lead.says("motion training “Old words?”")
    (vote,) = asking(prepared_site, "Old words?")
    older = lead.get(f"/drafts/{vote.id}/change")
    lead.says(f"redraft {vote.id} “Newer words?”")

    both = lead.fills(older, "question", question="My words?")

    assert "Newer words?" in both.text
    assert asking(prepared_site, "Newer words?")
    lead.fills(both, "question")
    assert asking(prepared_site, "My words?")


def test_an_earlier_vote_is_a_template(prepared_site: Website) -> None:
    secretary = prepared_site.member(SECRETARY)
    number = 1
    before = prepared_site.run(lambda tx: tx.votes.get(number))
    assert before
    address = f"/start/decide?like={number}"
    assert f'href="{address}"' in secretary.get(f"/votes/{number}").html
    assert f'href="{address}"' in secretary.get("/start").html
    assert f'href="{address}"' not in prepared_site.member(MEMBER).get(f"/votes/{number}").html

    form = secretary.get(address)
    assert form.form("field-question").fields["field-question"].strip() == choose_name(
        before.rule.question, "en"
    )
    assert f'value="{before.rule.profile}" selected' in form.html


def _looked_at(site: Website, tab: Tab, lead: str) -> list[str]:
    """Opens the pages, one of them with an error."""
    browser = site.member(lead)
    question = f"Is {'a very long word ' * 6} {'x' * 60} in the way?"
    browser.fills(
        browser.get("/start/decide?group=training"), "question", group="training", question=question
    )
    (vote, *_) = site.run(lambda tx: tx.votes.drafts_of(tx.people.find_by_name(lead)[0].id))
    tab.goto(f"{site.url}/start/choose?group=training")
    tab.locator("[name=field-question]").fill("Where?")
    tab.locator("[name=field-options]").fill("Dakar")
    tab.locator("main form button").last.click()
    tab.locator(".error").wait_for()
    doors = ("start", "start/ask", "start/decide", "start/choose")
    return [
        tab.url,
        *(f"{site.url}/{path}" for path in (*doors, f"drafts/{vote.id}", f"drafts/{vote.id}/change")),
    ]


@pytest.mark.lab
@pytest.mark.parametrize(("language", "scheme"), [("en", "dark"), ("fr", "light")])
def test_the_pages_are_accessible_and_fit_every_screen(
    prepared_site: Website, chromium: Chromium, language: str, scheme: str
) -> None:
    prepared_site.run(lambda tx: tx.people.set(tx.people.find_by_name(SECRETARY)[0].id, language=language))
    with context(chromium, language, color_scheme=scheme) as member:
        tab = signed_in(prepared_site, member, SECRETARY)
        for address in _looked_at(prepared_site, tab, SECRETARY):
            tab.goto(address)
            assert_accessible(tab)  # this check opens everything that is folded
            for width in (360, 768, 1280):
                tab.set_viewport_size({"width": width, "height": 740})
                assert tab.evaluate("document.documentElement.scrollWidth") <= width, address
                cut = tab.locator("main :is(h1, h2, h3, p, button, a, label, summary)").evaluate_all(
                    "all => all.filter(one => one.checkVisibility() && one.scrollWidth > one.clientWidth + 1"
                    " && getComputedStyle(one).display !== 'inline').map(one => one.outerHTML)"
                )
                assert cut == [], address
            low = tab.locator("main :is(button, input:not([type=hidden]), select, summary, .button, .link)")
            heights = low.evaluate_all(
                "all => all.filter(one => one.checkVisibility())"
                ".map(one => (one.closest('label') ?? one).getBoundingClientRect().height)"
            )
            assert min(heights) >= 44, address


def _tabs_to(tab: Tab, label: str) -> None:
    """Presses Tab until an element with this label has the focus. The focus must be visible."""
    for _ in range(40):
        tab.keyboard.press("Tab")
        if tab.evaluate(
            "(document.activeElement.labels?.[0] ?? document.activeElement).textContent"
        ).startswith(label):
            assert tab.evaluate("getComputedStyle(document.activeElement).outlineStyle") != "none"
            return
    raise AssertionError(f"no way to {label!r}")


def test_a_vote_is_started_by_keyboard_alone(prepared_site: Website, chromium: Chromium) -> None:
    with context(chromium, "en") as member:
        tab = signed_in(prepared_site, member, LEAD)
        for link, then in (
            ("Start a vote", "a.link[href*=decide]"),
            ("New formal vote", "[name=field-question]"),
        ):
            _tabs_to(tab, link)
            tab.keyboard.press("Enter")
            tab.locator(then).wait_for()
        _tabs_to(tab, "Question")
        tab.keyboard.type("By keyboard?")
        _tabs_to(tab, "Who decides?")
        tab.keyboard.type("Training")
        _tabs_to(tab, "Preview")
        tab.keyboard.press("Enter")
        tab.locator("h1", has_text="Check the details").wait_for()
        _tabs_to(tab, "Open voting")
        tab.keyboard.press("Enter")
        tab.locator(".answer", has_text="is open until").wait_for()

        assert [vote.state for vote in asking(prepared_site, "By keyboard?")] == [VoteState.OPEN]


def test_without_scripts_an_error_is_corrected_and_the_vote_opened(
    prepared_site: Website, chromium: Chromium
) -> None:
    with context(chromium, "en", java_script_enabled=False) as member:
        tab = signed_in(prepared_site, member, LEAD)
        tab.goto(f"{prepared_site.url}/start/decide?group=training")
        tab.get_by_label("Question").fill("Without scripts?")
        tab.locator("form summary", has_text="More").click()
        tab.get_by_label("Closes").fill("2026-09-16T10:00")
        tab.get_by_role("button", name="Preview").click()
        tab.locator(".error", has_text="too soon").wait_for()
        assert tab.get_by_label("Question").input_value() == "Without scripts?"
        assert tab.get_by_label("Closes").input_value() == "2026-09-16T10:00"
        tab.get_by_label("Closes").fill("2026-09-25T10:00")
        tab.get_by_role("button", name="Preview").click()
        tab.get_by_role("button", name="Open voting").click()
        tab.locator(".answer", has_text="is open until").wait_for()

        assert [vote.state for vote in asking(prepared_site, "Without scripts?")] == [VoteState.OPEN]
