"""A member's page: buttons, typed commands and forms have the same effect."""

import pytest

from bot.ports import Transaction
from tests.adapters.web.rig import Website
from tests.rigs.finding import find_in


def test_pressing_a_button_casts_the_ballot(site: Website) -> None:
    ana = site.member("Ana Reyes")
    page = ana.get("/chat")
    assert "You vote on behalf of Cordillera Relief" in page.text
    assert "4 of 9 have voted" in page.text

    answer = ana.press(page, "Yes")

    assert "What else you can do" in answer.text  # back on the home page
    assert "You voted Yes" in answer.text
    assert "5 of 9 have voted" in answer.text


def test_a_form_leads_back_to_the_page_whose_button_opened_it(site: Website) -> None:
    ana = site.member("Ana Reyes")
    asked = ana.press(ana.get("/me"), "Time zone")
    assert "/me" in [link["href"] for link in asked.elements.of("a") if link.get("class") == "link"]

    form = asked.form("field-zone")
    answer = ana.post(form.action, form.fields | {"field-zone": "Nairobi"})

    assert "<h1>About you</h1>" in answer.html
    assert "Nairobi" in answer.text
    assert answer.headers["content-encoding"] == "gzip"


@pytest.mark.parametrize("back", ["//example.org", "https://example.org", "/votes/999"])
def test_the_answer_is_shown_even_if_there_is_no_page_to_go_back_to(site: Website, back: str) -> None:
    ana = site.member("Ana Reyes")
    page = ana.get("/chat")
    page.body = page.body.replace(b'name="back" value="/chat"', f'name="back" value="{back}"'.encode())

    assert back in page.html
    assert "You voted Yes" in ana.press(page, "Yes").text


def test_a_number_of_any_length_in_an_address_is_no_error(site: Website) -> None:
    ingrid, long = site.member("Ingrid Solberg"), "9" * 5000
    pages = ("votes", "drafts", "meetings", "notes", "notes/1", "updates", "outputs")

    assert {ingrid.get(f"/{page}/{long}").status for page in pages} == {404}
    assert ingrid.get(f"/decisions?when={long}&page={long}").status == 200


def test_typing_casts_it_too_in_the_members_language(site: Website) -> None:
    page = site.member("Mamadou Sarr").says("voter 3 oui")

    assert "Vous avez voté Oui" in page.text
    assert page.elements.of("html")[0]["lang"] == "fr"


def test_the_answer_is_first_and_has_the_focus(site: Website) -> None:
    page = site.member("Ana Reyes").says("groups").elements
    sections = [given for tag, given in page.tags if tag == "section"]

    assert "autofocus" in sections[0]
    assert sections[0]["aria-live"] == "polite"


def test_a_command_without_its_arguments_opens_a_form_that_sends_it(site: Website) -> None:
    ana = site.member("Ana Reyes")
    form = ana.says("update").form("field-text")
    page = ana.post(
        form.action,
        form.fields | {"field-group": "training", "field-text": "First line\r\nsecond <b>line</b>"},
    )

    assert "Posted to" in page.text
    assert "First line second <b>line</b>" in page.text
    assert site.run(lambda tx: tx.updates.list_latest(None, 1)[0].text) == "First line\nsecond <b>line</b>"


def test_a_form_sent_twice_is_done_once_and_gets_its_first_answer(site: Website) -> None:
    ana = site.member("Ana Reyes")
    form = ana.says("update").form("field-text")
    filled = form.fields | {"field-group": "training", "field-text": "Only once."}
    pages = [ana.post(form.action, filled) for _ in range(3)]

    assert {page.status for page in pages} == {200}
    assert all("Posted to" in page.text for page in pages)
    assert [u.text for u in site.run(lambda tx: tx.updates.list_latest(None, 20))].count("Only once.") == 1


@pytest.mark.parametrize("stored_reply", [{"is": "Renamed"}, {"is": "Reply", "renamed": True}])
def test_an_answer_in_an_unknown_format_leads_home(
    site: Website, monkeypatch: pytest.MonkeyPatch, stored_reply: dict[str, object]
) -> None:
    ana = site.member("Ana Reyes")
    monkeypatch.setattr("adapters.web.stored_answers.to_json", lambda _: stored_reply)

    page = ana.says("help")

    assert page.status == 200
    assert "You vote on behalf of Cordillera Relief" in page.text


def test_another_text_in_the_same_form_is_another_request(site: Website) -> None:
    ana = site.member("Ana Reyes")
    form = ana.says("update").form("field-text")
    for words in ("One.", "Two."):
        ana.post(form.action, form.fields | {"field-group": "training", "field-text": words})

    assert {u.text for u in site.run(lambda tx: tx.updates.list_latest(None, 2))} == {"One.", "Two."}


def test_a_report_reminder_disappears_once_the_report_is_sent(site: Website) -> None:
    aissa = site.member("Aïssa Moussa")
    page = aissa.get("/chat")
    assert "rapport attendu" in page.text

    aissa.says("rapport formation en bonne voie: Le module est prêt.")
    assert "rapport attendu" not in aissa.get("/chat").text


def test_somebody_who_does_not_vote_is_told_and_may_ask_why(site: Website) -> None:
    helena = site.member("Helena Brandt")
    assert "You are not on the voter list for this vote" in helena.get("/chat").text
    page = helena.get("/votes/3")

    answer = helena.press(page, "Why?")
    assert answer.status == 200
    assert "Open Corridor Programme" in answer.text


def test_an_unconfirmed_person_has_a_page_without_votes(site: Website) -> None:
    def leave(tx: Transaction) -> None:
        wei = tx.people.find_by_name("Wei Lin Tan")[0].id
        tx.people.set(wei, organisation_id=None)
        tx.delegations.end_all(wei)

    wei = site.member("Wei Lin Tan")
    site.run(leave)
    page = wei.get("/chat")

    assert "72 hours" not in page.text
    assert "My organisation" in page.text
    assert wei.get("/votes/3").status == 403
    assert "72 hours" not in wei.get("/").text
    assert wei.get("/chat/events").status == 403


def test_a_result_sheet_has_its_arithmetic_and_who_voted_how(site: Website) -> None:
    page = site.member("Ana Reyes").get("/votes/1")

    assert "6 for, 1 against, 1 abstained" in page.text
    assert "Cordillera Relief No" in page.text
    assert site.visitor().get("/votes/3").form("code")


def test_a_draft_vote_has_no_page_even_for_its_author(site: Website) -> None:
    omar = site.member("Omar Haddad")
    page = omar.says("motion service-provision “Keep the storage standard?”")
    number = find_in(page.html.replace("&#34;", '"'), r'\["open", "(\d+)"\]')

    assert omar.get(f"/votes/{number}").status == 404


def test_the_page_of_an_announcement_offers_no_edit_after_the_office(site: Website) -> None:
    ana = site.member("Ana Reyes")
    (member,) = site.run(lambda tx: tx.people.find_by_name("Ana Reyes"))
    site.run(lambda tx: tx.people.grant_role(member.id, "secretary"))
    ana.press(ana.says("announce everybody: The hall is closed"), "Send")
    (update,) = site.run(lambda tx: tx.updates.list_by_author(member.id, 1))
    assert "Edit" in ana.get(f"/updates/{update.id}").text

    site.run(lambda tx: tx.people.remove_roles(member.id))

    page = ana.get(f"/updates/{update.id}")
    assert "Withdraw" in page.text
    assert "Edit" not in page.text
