"""Signing in by mail: a real mail server, the same answer for every address, and GET changes nothing."""

import json
import re
import sqlite3
from contextlib import closing
from datetime import timedelta
from email.message import EmailMessage
from pathlib import Path
from urllib.parse import quote

import pytest
from playwright.sync_api import Browser as Chromium

from bot.domain.people.people import UnreachableReason
from bot.people.code_mails import send_invitation
from bot.people.sign_in_links import send_sign_in_link
from bot.people.unreachable import find_unreachable_reason
from bot.ports import Transaction
from bot.ports.messenger import EMAIL_CONNECTION
from tests.adapters.web.browsers import assert_accessible, context
from tests.adapters.web.rig import Browser, Page, Website, website
from tests.adapters.web.uploading import store_file
from tests.rigs.finding import find_in
from tests.rigs.sample_files import make_pdf
from tests.scenarios.names import SOL
from tests.standins.mail import MailHost, read_text


def asked(site: Website, browser: Browser, address: str) -> Page:
    """Enters a mail address, sends all due mail and returns the page."""
    form = browser.get("/sign-in").form("mail")
    answer = browser.post(form.action, {**form.fields, "mail": address})
    site.sends_what_is_due()
    return answer


def code(host: MailHost) -> str:
    """The code in the newest link to sign in. Reminders may have come after it."""
    bodies = (letter.get_body(("plain",)) for letter in reversed(host.received))
    links = (re.search(r"http://testing/sign-in\?code=(\S+)>", body.get_content()) for body in bodies if body)
    return next(link.group(1) for link in links if link)


def test_a_secretary_named_by_an_address_signs_in_with_the_letter_sent_there(
    mail_site: Website, host: MailHost
) -> None:
    browser = mail_site.visitor()
    assert "a sign-in link is on its way" in asked(mail_site, browser, SOL.upper()).text
    assert (host.recipients, host.received[0]["Subject"]) == ([SOL], "Your sign-in link")

    page = browser.get(f"/sign-in?code={code(host)}")
    assert "Sign out" not in browser.get("/sign-in").text
    signed_in = browser.press(page, "Sign in")

    assert SOL in signed_in.text
    assert "Sign out" in signed_in.text
    again = mail_site.visitor()
    assert "is not valid" in again.press(again.get(f"/sign-in?code={code(host)}"), "Sign in").text


def test_a_link_is_no_good_after_ten_minutes(mail_site: Website, host: MailHost) -> None:
    browser = mail_site.visitor()
    asked(mail_site, browser, SOL)
    mail_site.clock.advance_to(mail_site.clock.now() + timedelta(minutes=10))

    assert "expired" in browser.press(browser.get(f"/sign-in?code={code(host)}"), "Sign in").text


def test_whether_an_address_is_known_cannot_be_told_from_the_answer(
    mail_site: Website, host: MailHost
) -> None:
    known, unknown = (
        re.sub(rb"[0-9a-f]{48}", b"", asked(mail_site, mail_site.visitor(), address).body).replace(
            address.encode(), b"X"
        )
        for address in (SOL, "eve@example.org")
    )

    assert known == unknown
    assert host.recipients == [SOL]


def test_an_address_gets_few_letters_however_often_it_is_asked_for(
    mail_site: Website, host: MailHost
) -> None:
    for _ in range(5):
        assert "a sign-in link is on its way" in asked(mail_site, mail_site.visitor(), SOL).text

    assert len(host.received) == 3


def test_accents_do_not_get_around_the_limit(mail_site: Website, host: MailHost) -> None:
    for letter in "oóòôö":
        asked(mail_site, mail_site.visitor(), SOL.replace("o", letter, 1))

    assert len(host.received) == 3


@pytest.mark.parametrize("address", ["sol", "sol@example.org\nbcc:eve@example.org", ""])
def test_what_is_no_address_is_said_to_be_none(mail_site: Website, host: MailHost, address: str) -> None:
    answer = asked(mail_site, mail_site.visitor(), address)

    assert "Enter a valid email address" in answer.text
    assert answer.form("mail").fields["mail"] == address.strip()
    assert host.received == []


def test_a_matching_address_of_somebody_with_an_account_is_only_a_hint(
    mail_site: Website, host: MailHost
) -> None:
    def hinted(tx: Transaction) -> None:
        tx.people.set(tx.people.find_by_name("Ana Reyes")[0].id, mail="ana@example.org")

    mail_site.run(hinted)
    asked(mail_site, mail_site.visitor(), "ana@example.org")

    assert host.received == []


def test_somebody_listed_with_an_address_and_no_account_yet_comes_in_by_it(
    mail_site: Website, host: MailHost
) -> None:
    def listed(tx: Transaction) -> None:
        member = tx.people.add("Lena Listed", "en", "UTC")
        tx.people.set(member.id, mail="lena@example.org", organisation_id=tx.organisations.all_listed()[0].id)

    mail_site.run(listed)
    browser = mail_site.visitor()
    asked(mail_site, browser, "lena@example.org")

    assert "Lena Listed" in browser.press(browser.get(f"/sign-in?code={code(host)}"), "Sign in").text


def test_a_button_of_a_letter_leads_over_signing_in_to_a_page_that_asks_again(mail_site: Website) -> None:
    press = quote('["timezone","Africa/Nairobi"]')
    browser = mail_site.visitor()
    page = browser.get(f"/chat?press={press}")
    form = page.form("code")
    asked_again = browser.post(form.action, {**form.fields, "code": mail_site.code("Ana Reyes")})

    def zone(tx: Transaction) -> str:
        return tx.people.find_by_name("Ana Reyes")[0].zone

    assert "Time zone Africa/Nairobi" in asked_again.text
    assert mail_site.run(zone) != "Africa/Nairobi"
    browser.press(asked_again, "Send")
    assert mail_site.run(zone) == "Africa/Nairobi"


def follow(reader: Browser, *press: str) -> Page:
    return reader.get(f"/chat?press={quote(json.dumps(press))}")


@pytest.mark.parametrize(
    ("press", "shown", "asks"),
    [
        (("show", "training"), "What’s new?", False),
        (("update", "training"), "A couple of lines is enough", False),
        (("agenda", "2"), "Agenda", False),
        (("vote", "1", "1"), "Vote 1 has already closed", False),
        (("attend", "1", "online"), "was not found among the upcoming meetings", False),
        (("no-news", "training"), "nothing to report Group Training", True),
        (("leave", "training"), "Group Training", True),
    ],
)
def test_a_link_changes_nothing_and_asks_only_if_its_button_would(
    site: Website, story: Path, press: tuple[str, ...], shown: str, asks: bool
) -> None:
    ana = site.member("Ana Reyes")
    with closing(sqlite3.connect(story)) as database:
        before = list(database.iterdump())
        page = follow(ana, *press)
        assert list(database.iterdump()) == before
    assert shown in page.text
    assert ("Nothing has been sent yet." in page.text) is asks
    assert "does not count" not in page.text
    assert "was not counted" not in page.text


def test_a_form_that_a_link_has_opened_keeps_a_refused_text(site: Website) -> None:
    ana = site.member("Ana Reyes")
    text = "word " * 700
    form = follow(ana, "update", "training").form("field-text")
    refused = ana.post(form.action, form.fields | {"field-group": "training", "field-text": text})
    assert text.strip() in refused.html.partition("<textarea")[2]


@pytest.mark.parametrize("press", ["{}", "[]", "[1]", "nonsense", "[" * 5000])
def test_a_link_with_nonsense_is_refused(mail_site: Website, press: str) -> None:
    assert mail_site.member("Ana Reyes").get(f"/chat?press={quote(press)}").status == 400


def test_the_email_sign_in_page_is_accessible(mail_site: Website, chromium: Chromium) -> None:
    with context(chromium, "en") as visitor:
        page = visitor.new_page()
        page.goto(f"{mail_site.url}/sign-in")
        assert_accessible(page)
        page.get_by_label("Email address").fill(SOL)
        page.keyboard.press("Enter")
        page.get_by_role("status").wait_for()
        assert_accessible(page)


def test_without_mail_or_chat_there_is_nothing_to_ask_by(story: Path) -> None:
    with website(story) as site:
        assert 'name="mail"' not in site.visitor().get("/sign-in").body.decode()
        assert site.visitor().post("/sign-in/mail", {"mail": SOL}).status in (404, 405)


def test_while_the_mail_server_refuses_us_no_link_is_promised(mail_site: Website) -> None:
    mail_site.run(lambda tx: tx.senders.mark_broken(EMAIL_CONNECTION, "535"))

    page = mail_site.visitor().get("/sign-in")

    assert 'name="mail"' not in page.body.decode()
    assert "ask the secretariat" in page.text


def test_everybody_listed_is_invited_comes_in_by_the_letter_and_comes_back_by_the_address(
    mail_site: Website, host: MailHost
) -> None:
    def listed(tx: Transaction) -> None:
        organisation = tx.organisations.all_listed()[0]
        for name, mail in (("Lena Listed", "lena@example.org"), ("Noa Nowhere", "")):
            member = tx.people.add(name, "fr", "UTC")
            tx.people.set(member.id, mail=mail, organisation_id=organisation.id)

    mail_site.run(listed)
    secretary = mail_site.visitor()
    asked(mail_site, secretary, SOL)
    secretary.press(secretary.get(f"/sign-in?code={code(host)}"), "Sign in")
    shown = secretary.says("invitations")
    assert "Noa Nowhere" in shown.text
    assert "Lena Listed" in shown.text
    assert "Invitations: 0 of 1 sent" in secretary.press(shown, "Send invitations").text
    mail_site.sends_what_is_due()

    assert host.recipients[1:] == ["lena@example.org"] * 2  # the request to sign up is due as well
    assert "Invitations: 1 of 1 sent" in secretary.get("/desk").text
    assert sum("Votre invitation" in mail["Subject"] for mail in host.received) == 1
    assert "Invited, not joined yet" in secretary.says("invitations").text
    lena = mail_site.visitor()
    assert "Lena Listed" in lena.press(lena.get(f"/sign-in?code={code(host)}"), "Sign in").text
    assert "Joined" in secretary.says("invitations").text

    for days in (100, 100):  # each visit extends the session
        mail_site.clock.advance_to(mail_site.clock.now() + timedelta(days=days))
        assert "Lena Listed" in lena.get("/chat").text
    mail_site.clock.advance_to(mail_site.clock.now() + timedelta(days=200))
    assert "Lena Listed" not in lena.get("/chat").text
    asked(mail_site, lena, "lena@example.org")
    assert "Lena Listed" in lena.press(lena.get(f"/sign-in?code={code(host)}"), "Sign in").text


def test_the_link_for_fewer_mails_needs_no_sign_in(mail_site: Website, host: MailHost) -> None:
    secretary = mail_site.visitor()
    reader = mail_site.visitor()
    asked(mail_site, secretary, SOL)
    secretary.press(secretary.get(f"/sign-in?code={code(host)}"), "Sign in")
    (sol,) = mail_site.run(lambda tx: tx.people.find_by_name(SOL))
    for _ in range(14):  # until the secretary gets a reminder
        if len(host.received) == 1:
            mail_site.clock.advance_to(mail_site.clock.now() + timedelta(days=1))
            mail_site.wait(mail_site.jobs.tick())
    link = find_in(read_text(host.received[1]), r"/chat\?fewer=\S+")

    assert "Fewer messages" in reader.get(link).text
    assert "Sign in" in reader.post(f"{link}0", {}).text
    assert not mail_site.run(lambda tx: tx.people.member(sol.id).wants_fewer)
    assert "You will receive fewer messages" in reader.post(link, {"List-Unsubscribe": "One-Click"}).text
    assert mail_site.run(lambda tx: tx.people.member(sol.id).wants_fewer)

    mail_site.run(lambda tx: tx.mailboxes.confirm(sol.id, "new@example.org"))
    assert "Fewer messages" not in reader.get(link).text


def test_somebody_who_was_only_invited_stops_all_mails_with_one_press(
    mail_site: Website, host: MailHost
) -> None:
    def invite(tx: Transaction) -> int:
        ida = tx.people.find_by_email("ida@example.org") or [tx.people.add("Ida", "en", "UTC")]
        tx.people.set(ida[0].id, mail="ida@example.org", organisation_id=tx.organisations.all_listed()[0].id)
        send_invitation(tx, ida[0].id, ida[0].id)
        return ida[0].id

    def list_mails() -> list[EmailMessage]:
        mail_site.clock.advance_to(mail_site.clock.now() + timedelta(minutes=2))
        mail_site.wait(mail_site.jobs.tick())
        return [mail for mail in host.received if mail["To"] == "ida@example.org"]

    number = mail_site.run(invite)
    by_subject = {mail["Subject"]: mail for mail in list_mails()}
    del by_subject["Are you coming to the global meeting?"]  # it is due as well
    (invitation,) = by_subject.values()
    link = invitation["List-Unsubscribe"].strip("<>").removeprefix("http://testing")
    reader = mail_site.visitor()

    assert SOL in invitation["Reply-To"]
    assert link in read_text(invitation)
    assert "You will not be notified about votes" in reader.get(link).text
    assert (
        mail_site.run(lambda tx: find_unreachable_reason(tx, tx.people.member(number)))
        is UnreachableReason.INVITED
    )
    assert reader.post(f"{link}0", {}).status == 404
    assert reader.get("/mails?reader=99999999999999999999999.%C3%A9").status == 404
    stopped = reader.post(link, {"List-Unsubscribe": "One-Click"})
    assert (
        mail_site.run(lambda tx: find_unreachable_reason(tx, tx.people.member(number)))
        is UnreachableReason.STOPPED
    )
    mail_site.run(invite)
    assert len(list_mails()) == 2
    mail_site.run(lambda tx: send_sign_in_link(tx, "ida@example.org"))
    assert list_mails()[-1]["Subject"] == "Your sign-in link"
    assert "You will receive emails again" in reader.press(stopped, "Turn emails back on").text
    mail_site.run(invite)
    subjects = {mail["Subject"] for mail in list_mails()[3:]}
    assert subjects == {invitation["Subject"]}


def test_the_address_of_the_form_leads_to_its_page(mail_site: Website) -> None:
    assert 'name="mail"' in mail_site.visitor().get("/sign-in/mail").html


def test_a_mailed_link_leads_to_the_file_in_another_browser(mail_site: Website, host: MailHost) -> None:
    file = store_file(mail_site, "update:3", "guide.pdf", make_pdf())
    asking = mail_site.visitor()
    form = asking.get(file.path).form("mail")
    asking.post(form.action, {**form.fields, "mail": SOL})
    mail_site.sends_what_is_due()
    other = mail_site.visitor()

    page = other.press(other.get(f"/sign-in?code={code(host)}"), "Sign in")

    assert page.headers["refresh"] == f"0; url={file.path}"
    assert other.get(file.path).body == make_pdf()
