"""Signing in, staying signed in, and signing out. Other sites and strangers cannot use a session."""

import hashlib
from datetime import timedelta
from pathlib import Path
from urllib.parse import urlencode

import pytest

from adapters.encryption.signer import Signer
from bot.domain.expecting import expect
from bot.domain.people.account_changes import ChangeKind, ChangeState
from bot.ports import Transaction
from tests.adapters.web.rig import Browser, Website, website
from tests.rigs.digest import digest
from tests.rigs.finding import code_in


def test_looking_at_a_private_link_does_not_use_it_up(site: Website) -> None:
    code = site.code("Ana Reyes")
    before = digest(site.database)
    for _ in range(3):
        page = site.visitor().get(f"/sign-in?code={code}")
        assert page.form("code").fields["code"] == code

    assert digest(site.database) == before
    browser = site.visitor()
    form = browser.get(f"/sign-in?code={code}").form("code")
    assert "Cordillera Relief" in browser.post("/sign-in", form.fields).text


def test_a_code_signs_in_once(site: Website) -> None:
    code = site.code("Ana Reyes")
    first, second = site.visitor(), site.visitor()
    for browser, words in ((first, "4 things to do"), (second, "This code is not valid")):
        form = browser.get(f"/sign-in?code={code}").form("code")
        assert words in browser.post("/sign-in", form.fields).text

    assert "Sign in" in second.get("/chat").text


@pytest.mark.parametrize("code", ["", " ", "x" * 5000, "\0", "ABCDE-FGHJK", "<script>"])
def test_a_made_up_code_signs_nobody_in(site: Website, code: str) -> None:
    browser = site.visitor()
    form = browser.get("/sign-in").form("code").fields | {"code": code}
    sent = browser.request("POST", "/sign-in", urlencode(form).encode(), {}, follow=False)
    page = browser.get(sent.headers["location"])

    assert sent.status == 303  # so that reloading the page does not send the form again
    assert "This code is not valid" in page.text
    assert page.form("code").fields["code"] == code.replace("\0", "").strip()[:100]


def test_an_invitation_signs_somebody_new_in(site: Website) -> None:
    def invite(tx):  # type: ignore[no-untyped-def]
        organisation = tx.organisations.find_by_name("Mekong Bridge")
        payload = {"organisation": organisation.id, "name": "Nim Sok", "mail": ""}
        tx.codes.issue("ABCDE-FGHJK", "invitation", payload, tx.now + timedelta(days=7))

    site.run(invite)
    browser = site.visitor("fr")
    form = browser.get("/sign-in").form("code")
    page = browser.post("/sign-in", form.fields | {"code": "abcde-fghjk", "zone": "Asia/Phnom_Penh"})

    assert "Nim Sok" in page.text
    assert "Mekong Bridge" in page.text
    assert "Asia/Phnom_Penh" in browser.get("/me").text
    assert page.elements.of("html")[0]["lang"] == "fr"


def test_the_cookie_is_for_this_browser_and_this_site_only(site: Website) -> None:
    browser = site.visitor()
    form = browser.get(f"/sign-in?code={site.code('Ana Reyes')}").form("code")
    page = browser.request("POST", "/sign-in", urlencode(form.fields).encode(), {}, follow=False)
    cookie = page.headers["set-cookie"]

    assert cookie.startswith("plenary=")
    for part in ("HttpOnly", "SameSite=lax", "Path=/", "Max-Age=15552000"):
        assert part in cookie
    assert "Domain" not in cookie


def test_over_https_the_cookie_is_bound_to_it_and_to_the_host(story: Path) -> None:
    with website(story, url="https://plenary.example") as site:
        cookie = site.visitor().get("/sign-in").headers["set-cookie"]

    assert cookie.startswith("__Host-plenary=")
    assert "Secure" in cookie


def test_only_the_hash_of_a_session_is_stored(site: Website) -> None:
    ana = site.member("Ana Reyes")
    token = ana.cookies["plenary"]
    everything = b"".join(
        file.read_bytes()
        for file in Path(site.database.removeprefix("sqlite:///")).parent.rglob("*")
        if file.is_file()
    )

    assert token.encode() not in everything
    assert hashlib.sha256(token.encode()).hexdigest().encode() in everything
    assert token not in ana.get("/chat").html


def test_signing_in_changes_the_token(site: Website) -> None:
    browser = site.visitor()
    planted = browser.get("/sign-in") and browser.cookies["plenary"]
    form = browser.get(f"/sign-in?code={site.code('Ana Reyes')}").form("code")
    browser.post("/sign-in", form.fields)

    assert browser.cookies["plenary"] != planted
    assert Browser(site.url, cookies={"plenary": planted}).get("/chat").form("code")


def test_after_signing_out_the_token_is_worth_nothing(site: Website) -> None:
    ana = site.member("Ana Reyes")
    kept = dict(ana.cookies)
    page = ana.press(ana.get("/chat"), "Sign out")

    assert page.form("code")
    assert "plenary" not in ana.cookies or ana.cookies != kept
    assert Browser(site.url, cookies=kept).get("/chat").form("code")


def test_a_session_ends_half_a_year_after_it_was_last_used(site: Website) -> None:
    ana = site.member("Ana Reyes")
    for _ in range(2):
        site.clock.offset += timedelta(days=179)
        page = ana.get("/chat")
        assert "Cordillera Relief" in page.text
        assert "Max-Age=15552000" in page.headers["set-cookie"]
    assert page.headers["set-cookie"]
    assert ana.get("/chat").headers["set-cookie"] is None
    site.clock.offset += timedelta(days=180)

    assert ana.get("/chat").form("code")


@pytest.mark.parametrize("token", ["", "x", "a" * 43, "../../etc", "a" * 5000, "%00"])
def test_a_made_up_token_is_nobody(site: Website, token: str) -> None:
    assert Browser(site.url, cookies={"plenary": token}).get("/chat").form("code")


def _refused_and_nothing_changed(site: Website, ana: Browser, fields: dict[str, str], **headers: str) -> None:
    before = digest(site.database)
    page = ana.post("/chat", fields, **headers)

    assert page.status == 403
    assert digest(site.database) == before


@pytest.mark.parametrize(
    "headers",
    [
        {"sec_fetch_site": "cross-site"},
        {"sec_fetch_site": "same-site"},
        {"sec_fetch_site": "", "origin": "https://evil.example"},
        {"sec_fetch_site": "", "origin": "http://127.0.0.1.evil.example"},
    ],
)
def test_a_form_of_another_site_is_refused(site: Website, headers: dict[str, str]) -> None:
    ana = site.member("Ana Reyes")
    fields = ana.get("/chat").form("text").fields | {"text": "vote 3 yes"}

    _refused_and_nothing_changed(site, ana, fields, **headers)


def test_no_two_pages_share_a_form_token_and_both_are_good(site: Website) -> None:
    ana = site.member("Ana Reyes")
    first, second = (ana.get("/chat").form("text").fields for _ in range(2))

    assert first["token"] != second["token"]
    for fields, choice in ((first, "yes"), (second, "no")):
        answer = ana.post("/chat", fields | {"text": f"vote 3 {choice}"}).text
        assert f"vote {choice}" in answer.casefold() or f"voted {choice}" in answer.casefold()


@pytest.mark.parametrize("token", [None, "", "0" * 16, "0" * 32, "0" * 48, "é"])
def test_a_form_without_our_token_is_refused(site: Website, token: str | None) -> None:
    ana = site.member("Ana Reyes")
    fields = ana.get("/chat").form("text").fields | {"text": "vote 3 yes"}
    del fields["token"]

    _refused_and_nothing_changed(site, ana, fields | ({"token": token} if token is not None else {}))


def test_the_form_token_of_another_member_is_refused(site: Website) -> None:
    ana, grace = site.member("Ana Reyes"), site.member("Grace Wanjiru")
    theirs = grace.get("/chat").form("text").fields
    before = digest(site.database)

    page = ana.post("/chat", theirs | {"text": "vote 3 yes"})

    assert page.form("code")  # the sign-in page, where the form waits for its author
    assert digest(site.database) == before


def test_a_form_with_a_null_origin_is_accepted_if_its_token_is_valid(site: Website) -> None:
    """Without Referer, browsers send “Origin: null” for our own forms, and with plain http nothing else."""
    ana = site.member("Ana Reyes")
    fields = ana.get("/chat").form("text").fields | {"text": "vote 3 yes"}

    assert "You voted Yes" in ana.post("/chat", fields, sec_fetch_site="", origin="null").text


def test_nobody_can_be_signed_in_by_another_site(site: Website) -> None:
    victim, code = site.visitor(), site.code("Grace Wanjiru")
    page = victim.post("/sign-in", {"code": code}, sec_fetch_site="", origin="null")

    assert page.status == 403
    assert victim.get("/chat").form("code")


def test_a_signed_in_secretary_who_enters_her_own_code_stays_herself(secretary: Browser) -> None:
    code = code_in(secretary.says("/wg invite “Mekong Bridge” Nim Sok").text)
    before = secretary.get("/me").text

    page = secretary.post("/sign-in", secretary.get("/sign-in").form("code").fields | {"code": code})

    assert "you have issued it yourself" in page.text
    assert secretary.get("/me").text == before


@pytest.mark.parametrize(
    ("kind", "signed_address", "query", "state"),
    [
        (ChangeKind.LINK, "ana@example.org", "", ChangeState.AGREED),
        (ChangeKind.LINK, "ana@example.org", "&no=yes", ChangeState.DECLINED),
        (ChangeKind.LINK, "old@example.org", "", ChangeState.OPEN),
        (ChangeKind.MERGE, "ana@example.org", "", ChangeState.OPEN),
    ],
)
def test_only_a_request_to_link_can_be_answered_without_signing_in(
    story: Path, kind: ChangeKind, signed_address: str, query: str, state: ChangeState
) -> None:
    def ask(tx: Transaction) -> int:
        (ana,) = tx.people.find_by_name("Ana Reyes")
        tx.mailboxes.confirm(ana.id, "ana@example.org")
        return tx.account_changes.add(kind, ana.id, other_id=tx.people.add("Annie", "en", "UTC").id).id

    signer = Signer.temporary()
    with website(story, signer=signer) as site:
        change_id = site.run(ask)
        proof = signer.build_answer_proof(change_id, signed_address)

        for _ in range(2):
            site.visitor().post(f"/link-request?change={change_id}&proof={proof}{query}", {})

        assert site.run(lambda tx: expect(tx.account_changes.get(change_id)).state) is state
