"""Forms on all pages: answers can be reloaded, and people never lose what they wrote."""

import json
from dataclasses import replace
from datetime import timedelta
from urllib.parse import urlencode

import pytest

from adapters.web import forms, submissions, unsent_forms
from bot.args import Args
from bot.requests import Reply, Request
from bot.views import Button, Form, Line, Paragraph
from tests.adapters.web.rendered import written
from tests.adapters.web.rig import Browser, Page, Website


def sent(browser: Browser, path: str, fields: dict[str, str]) -> str:
    """Sends a form and returns the address of its answer."""
    page = browser.request("POST", path, urlencode(fields).encode(), {}, follow=False)
    assert page.status == 303
    return str(page.headers["location"])


def beside(page: Page, name: str) -> tuple[str, str]:
    """The message next to an input, and the input's value."""
    return page.error_at(name), page.form(f"field-{name}").fields[f"field-{name}"]


def test_reloading_the_answer_page_does_not_repeat_the_command(site: Website) -> None:
    ana = site.member("Ana Reyes")
    form = ana.get("/chat").form("text")
    address = sent(ana, "/chat", form.fields | {"text": "update training: Loaded twice."})

    assert all("Posted to" in ana.get(address).text for _ in range(3))
    assert [u.text for u in site.run(lambda tx: tx.updates.list_latest(None, 9))].count("Loaded twice.") == 1


def test_a_confirmation_expires_after_two_minutes(site: Website) -> None:
    ana = site.member("Ana Reyes")
    form = ana.get("/groups/training").form("field-text")
    address = sent(ana, form.action, form.fields | {"field-text": "The depot is open."})

    site.clock.advance_to(site.clock.now() + timedelta(minutes=1))
    assert "Posted to Training" in ana.get(address).text
    site.clock.advance_to(site.clock.now() + timedelta(minutes=1))
    assert "Posted to Training" not in ana.get(address).text


def test_an_answer_is_its_readers_alone_and_unreadable_in_the_database(site: Website) -> None:
    ana, grace = site.member("Ana Reyes"), site.member("Grace Wanjiru")
    address = sent(ana, "/chat", ana.get("/chat").form("text").fields | {"text": "vote 3 yes"})

    assert "You can change your vote until" in ana.get(address).text
    assert "You can change your vote until" not in grace.get(address).text
    assert "You can change your vote until" not in site.visitor().get(address).text
    token = address.rpartition("/")[2]
    stored = site.run(lambda tx: tx.codes.peek(token, "answer"))
    assert stored
    assert "voted" not in str(stored)
    assert token not in str(stored)


def test_an_error_stands_beside_its_field_and_what_was_typed_stays(site: Website) -> None:
    ingrid = site.member("Ingrid Solberg")
    form = ingrid.says("action").form("field-text")
    fields = {"text": "Translate <the> module", "person": "Nobody Atall", "due": "2027-01-10"}
    page = ingrid.post(form.action, form.fields | {f"field-{name}": value for name, value in fields.items()})

    said, stands = beside(page, "person")
    assert "Nobody Atall" in said
    assert stands == "Nobody Atall"
    assert beside(page, "text") == ("", "Translate <the> module")
    mended = page.form("field-text")
    page = ingrid.post(mended.action, mended.fields | {"field-person": "Ana Reyes"})
    assert [action.text for action in site.run(lambda tx: tx.actions.list_open())] == [
        "Translate <the> module"
    ]
    assert "Ana Reyes" in page.text


def test_a_refused_comment_or_typed_line_stays_in_its_field(site: Website) -> None:
    ana, text = site.member("Ana Reyes"), "Who pays? " * 200
    for command in ("comment", "unclear"):
        form = next(f for f in ana.get("/votes/3").elements.forms if f.fields.get("form") == command)
        page = ana.post(form.action, form.fields | {"field-text": text})
        assert "The text is too long" in page.text
        assert page.form("field-text").fields["field-text"].strip() == text.strip()

    assert ana.says("vote 99 yes").form("text").fields["text"] == "vote 99 yes"
    assert ana.says("vote 3 yes").form("text").fields["text"] == ""


def test_what_is_missing_is_said_where_it_is_missing(site: Website) -> None:
    ingrid = site.member("Ingrid Solberg")
    form = ingrid.says("action").form("field-text")
    page = ingrid.post(form.action, form.fields | {"field-text": "Translate it", "field-person": "  "})

    assert beside(page, "person")[0] == "This field is required."
    assert beside(page, "text") == ("", "Translate it")


def test_an_empty_ranking_comes_back_with_what_is_missing(site: Website) -> None:
    ana = site.member("Ana Reyes")
    form = ana.get("/votes/5").form("form")
    page = ana.post(form.action, form.fields)

    assert "Where do we hold the next joint exercise?" in page.text
    assert "This field is required." in page.text
    assert page.form("form").fields["form"] == "cast"


def ballots(site: Website, vote: int) -> int:
    return site.run(lambda tx: tx.ballots.count_turnout(vote).cast)


@pytest.mark.parametrize("button", [{}, {"arg-look": "1"}])
def test_a_ranking_without_a_rank_casts_nothing(site: Website, button: dict[str, str]) -> None:
    ana, before = site.member("Ana Reyes"), ballots(site, 5)
    form = ana.get("/votes/5").form("form")

    page = ana.post(form.action, form.fields | button)

    assert "This field is required." in page.text
    assert ballots(site, 5) == before


def test_a_ranking_is_shown_in_words_before_it_is_cast(site: Website) -> None:
    ana, before = site.member("Ana Reyes"), ballots(site, 5)
    form = ana.get("/votes/5").form("form")
    ranks = {"field-vote5#a": "2", "field-vote5#c": "1", "field-reason5": "No visa is needed"}

    page = ana.post(form.action, form.fields | ranks | {"arg-look": "1"})
    assert "1 Panama City 2 Bangkok Not ranked Dakar" in page.text
    assert "No visa is needed" in page.text
    assert ballots(site, 5) == before
    again = page.elements.forms[-2 if "text" in page.elements.forms[-1].fields else -1]
    assert {name: again.fields[name].strip() for name in ranks} == ranks

    assert "You voted Panama City > Bangkok" in ana.press(page, "Submit vote").text
    assert ballots(site, 5) == before + 1


def test_what_was_written_when_the_session_had_ended_comes_back(site: Website) -> None:
    ana = site.member("Ana Reyes")
    form = ana.says("update").form("field-text")
    other = Browser(site.url, cookies=dict(ana.cookies))
    ana.press(ana.get("/chat"), "Sign out")
    text = "Two trucks & “one” boat.\nMore tomorrow."

    page = other.post(form.action, form.fields | {"field-group": "training", "field-text": text})
    assert "Your text will be restored after you sign in" in page.text
    assert site.run(lambda tx: tx.updates.list_latest(None, 1)[0].text) != text

    enter = other.get(f"/sign-in?code={site.code('Ana Reyes')}").form("code")
    page = other.post(enter.action, enter.fields)
    again = page.form("field-text")
    assert again.fields["field-text"].strip("\n") == text
    assert 'value="training" selected' in page.html
    sent_at_last = other.post(again.action, again.fields | {"field-group": "training"})
    assert "Posted to" in sent_at_last.text
    assert list(other.cookies) == ["plenary"]
    assert site.run(lambda tx: tx.updates.list_latest(None, 1)[0].text) == text


def test_a_page_from_before_one_signed_in_again_gives_the_text_back(site: Website) -> None:
    ana = site.member("Ana Reyes")
    form = ana.says("update").form("field-text")
    enter = ana.get(f"/sign-in?code={site.code('Ana Reyes')}").form("code")
    ana.post(enter.action, enter.fields)

    page = ana.post(form.action, form.fields | {"field-group": "training", "field-text": "Written before."})
    assert page.status == 403
    again = page.form("field-text")
    assert again.fields["field-text"].strip() == "Written before."
    assert "Posted to" in ana.post(again.action, again.fields | {"field-group": "training"}).text


def test_the_box_of_a_page_from_before_one_signed_in_again_can_still_be_sent(site: Website) -> None:
    ana = site.member("Ana Reyes")
    form = ana.get("/groups/training").form("field-text")
    enter = ana.get(f"/sign-in?code={site.code('Ana Reyes')}").form("code")
    ana.post(enter.action, enter.fields)
    text = "Two trucks & “one” boat.\nMore tomorrow."

    page = ana.post(form.action, form.fields | {"field-text": text})
    assert page.text.count("Two trucks") == 1
    ana.press(page, "Send")

    assert site.run(lambda tx: tx.updates.list_latest(None, 1)[0].text) == text


def test_a_refused_form_that_its_page_no_longer_has_gives_its_lines_back(site: Website) -> None:
    ana = site.member("Ana Reyes")
    form = ana.says("update").form("field-text")
    hidden = {name: value for name, value in form.fields.items() if not name.startswith("field-")}
    written = {
        "form": "ask-room",
        "back": "/groups",
        "field-question": "Where?",
        "field-options": "Goma\nBunia",
    }

    page = ana.post(form.action, hidden | written)

    assert "Bunia" in page.text


def test_an_unsent_line_or_button_press_is_restored_after_signing_in(site: Website) -> None:
    for fields, shown in (
        ({"text": "vote 3 no"}, 'value="vote 3 no"'),
        ({"press": '["vote", "3", "2"]'}, "vote 3 2"),
    ):
        visitor = site.send_signed_out("Ana Reyes", fields)
        enter = visitor.get(f"/sign-in?code={site.code('Ana Reyes')}").form("code")
        page = visitor.post(enter.action, enter.fields)
        assert "Not sent yet" in page.text
        assert "Your text was too long, so the end was cut off" not in page.text
        assert shown in page.html
    assert "You have not voted yet" in site.member("Ana Reyes").get("/votes/3").text


def test_a_text_too_long_for_a_cookie_keeps_its_beginning(site: Website) -> None:
    text = "".join(chr(0x4E00 + (7919 * at) % 20000) for at in range(3000))
    visitor = site.send_signed_out("Ana Reyes", {"text": text})

    assert max(map(len, visitor.cookies.values())) <= unsent_forms.MAX_COOKIE_LENGTH
    enter = visitor.get(f"/sign-in?code={site.code('Ana Reyes')}").form("code")
    page = visitor.post(enter.action, enter.fields)
    kept = page.form("text").fields["text"]
    assert len(kept) > 500
    assert text.startswith(kept)
    assert "Your text was too long, so the end was cut off" in page.text


CALL = Form(
    "Change the call",
    "call",
    (Line("when", "When", "2027-05-14 15:00-16:30", holds="period"), Paragraph("text", "Topic", "Mine")),
    "Save the call",
    "en",
    others=(Button("Keep that version", "never mind"),),
)


def test_a_period_is_picked_and_comes_back_as_it_was() -> None:
    page = written(CALL)
    fields = page.forms[0].fields

    def send(changed: dict[str, str]) -> str:
        return forms.parse_form(fields | changed)[1].fields["when"]

    pickers = [(one["type"], one["value"]) for one in page.of("input") if one.get("type") in ("date", "time")]
    assert pickers == [("date", "2027-05-14"), ("time", "15:00"), ("time", "16:30")]
    assert send({}) == "2027-05-14 15:00-16:30"
    assert send({"field-when.picked.to": "17:00"}) == "2027-05-14 15:00-17:00"
    assert send({"field-when": "2027-06-01 09:00"}) == "2027-06-01 09:00"


def test_people_and_days_are_picked_and_no_line_for_commands_is_next_to_a_form(site: Website) -> None:
    ingrid = site.member("Ingrid Solberg")
    ana = site.run(lambda tx: tx.people.find_by_name("Ana Reyes")[0])

    page = ingrid.says("action")

    assert f'<option value="#{ana.id}">Ana Reyes' in page.html
    assert "Message Plenary" not in page.text
    picked = {"text": "Book a room", "person": f"#{ana.id}", "due.picked": "2027-01-10"}
    assert "Ana Reyes" in ingrid.fills(page, "text", **picked).text


def test_an_overtaken_form_keeps_its_text_and_offers_the_other_version(
    site: Website, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def overtake(_request: Request) -> Reply:
        return Reply(replace(CALL, args=(("seen", "newer"),)), refused=True)

    ingrid = site.member("Ingrid Solberg")
    first = ingrid.says("action")
    carry_out = submissions.run_and_respond
    with monkeypatch.context() as patch:
        patch.setattr(
            submissions,
            "run_and_respond",
            lambda ours, *rest: carry_out(replace(ours, dispatch=overtake), *rest),
        )
        page = ingrid.fills(first, "text", text="Mine")

    fields = page.form("field-text").fields
    assert (fields["field-text"].strip(), fields["arg-seen"]) == ("Mine", "newer")
    assert "Nothing has been changed" in ingrid.press(page, "Keep that version").text


def test_a_question_has_its_own_page_with_a_way_back(site: Website) -> None:
    page = site.member("Ingrid Solberg").says("/wg void 3 It was a test.")

    assert "Cancel vote 3?" in page.text
    assert '<a class="link" href="/chat">Not now</a>' in page.html
    assert "Message Plenary" not in page.text


def test_a_button_with_named_values_can_be_sent_after_signing_in_again(site: Website) -> None:
    ana = site.member("Ana Reyes")
    press = json.dumps(("name", *Args.from_names({"name": "Ana R. Reyes"}).to_button()))

    page = ana.post("/chat", {"press": press, "token": "of an older session", "once": "0" * 16})
    ana.press(page, "Send")

    assert site.run(lambda tx: tx.people.find_by_name("Ana R. Reyes"))
