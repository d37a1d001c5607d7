"""Two people share a browser. A text that one of them sends while signed out returns only to them."""

import secrets

import pytest

from adapters.web import unsent_forms
from bot.ports import Transaction
from tests.adapters.web.rig import SECRETARY, Browser, Website

ANA, OMAR = "Ana Reyes", "Omar Haddad"
TEXT = "Our driver is held in Zanzibar"


def find_cookie(browser: Browser) -> str:
    (name,) = (name for name in browser.cookies if name.startswith(unsent_forms.COOKIE_PREFIX))
    return name


def test_the_next_person_does_not_get_the_text_and_its_author_still_does(site: Website) -> None:
    browser = site.send_signed_out(ANA, {"text": TEXT})

    assert TEXT not in site.sign_in(browser, OMAR).html
    assert TEXT not in browser.get("/chat").html
    assert TEXT in site.sign_in(browser, ANA).html


def test_a_page_that_was_left_open_does_not_pass_its_text_to_the_next_person(site: Website) -> None:
    browser = site.member(ANA)
    form = browser.get("/chat").form("text")
    site.sign_in(browser, OMAR)

    assert TEXT not in browser.post(form.action, form.fields | {"text": TEXT}).html
    assert TEXT in site.sign_in(browser, ANA).html


def test_each_author_gets_their_own_text_and_the_cookies_fit_through_a_proxy(site: Website) -> None:
    browser = site.visitor()
    for name in (ANA, OMAR):
        form = site.sign_in(browser, name).form("text")
        del browser.cookies["plenary"]
        browser.post(form.action, form.fields | {"text": f"From {name} {secrets.token_urlsafe(2500)}"})
    site.sign_in(browser, SECRETARY)
    form = browser.get("/chat").form("text")
    del browser.cookies["plenary"]
    browser.post(form.action, form.fields | {"text": secrets.token_urlsafe(2500)})

    assert sum(map(len, browser.cookies.values())) < 7500
    for name in (ANA, OMAR):
        assert site.sign_in(browser, name).form("text").fields["text"].startswith(f"From {name}")


def test_the_author_gets_the_text_after_a_merge(site: Website) -> None:
    browser = site.send_signed_out(ANA, {"text": TEXT})
    site.run(lambda tx: tx.people.add("Anita Listed", "en", "UTC"))
    site.member("Anita Listed")

    def merge(tx: Transaction) -> str:
        (ana,), (anita,) = tx.people.find_by_name(ANA), tx.people.find_by_name("Anita Listed")
        tx.merge_members(ana.id, anita.id)
        return tx.people.member(anita.id).name

    assert TEXT in site.sign_in(browser, site.run(merge)).html


def test_a_cookie_that_is_copied_to_another_author_cannot_be_read(site: Website) -> None:
    ana = site.send_signed_out(ANA, {"text": TEXT})
    omar = site.send_signed_out(OMAR, {"text": "help"})
    omar.cookies[find_cookie(omar)] = ana.cookies[find_cookie(ana)]

    page = site.sign_in(omar, OMAR)

    assert (page.status, TEXT in page.html) == (200, False)


@pytest.mark.parametrize("made_up", ["x", "e30=", "é", "a" * 3000], ids=lambda text: text[:4])
def test_an_invalid_cookie_is_ignored(site: Website, made_up: str) -> None:
    browser = site.send_signed_out(ANA, {"text": TEXT})
    browser.cookies[find_cookie(browser)] = made_up

    assert "to do" in site.sign_in(browser, ANA).text


def test_a_form_without_an_author_is_kept_for_nobody(site: Website) -> None:
    browser = site.visitor()

    assert "will be restored" not in browser.post("/chat", {"text": TEXT}).text
    assert TEXT not in site.sign_in(browser, ANA).html
