"""The page “About you” shows which emails and reminders a member gets, and changes that."""

from datetime import timedelta

from bot.domain.people.codes import EMAIL_CODE_LIFETIME
from tests.adapters.web.rig import Browser, Website
from tests.rigs.finding import find_in
from tests.standins.mail import MailHost, read_text

READER = "Chloé Bernard"
"""She has only a browser."""
ADDRESS = "chloe@example.org"


def sign_in(site: Website) -> Browser:
    (member,) = site.run(lambda tx: tx.people.find_by_name(READER))
    site.run(lambda tx: tx.people.override_profile(member.id, language="en"))
    site.run(lambda tx: tx.mailboxes.confirm(member.id, ADDRESS))
    return site.member(READER)


def test_a_member_sees_her_address_and_stops_and_resumes_her_emails(mail_site: Website) -> None:
    chloe = sign_in(mail_site)
    assert f"{ADDRESS} You receive your messages by email." in chloe.get("/me").text

    chloe.press(chloe.get("/me"), "Stop all emails")

    page = chloe.get("/me")
    assert ADDRESS in page.text
    assert "You have unsubscribed from all emails." in page.text
    assert "Stop all emails" not in page.text

    chloe.press(page, "Turn emails back on")

    assert "unsubscribed" not in chloe.get("/me").text


def test_a_member_changes_her_address_and_enters_its_code(mail_site: Website, host: MailHost) -> None:
    chloe = sign_in(mail_site)
    mail_site.clock.advance_to(mail_site.clock.now() + timedelta(minutes=10))
    assert "Submit code" not in chloe.get("/me").text

    page = chloe.fills(chloe.press(chloe.get("/me"), "Change address"), "address", address="new@example.org")
    mail_site.sends_what_is_due()
    letter = next(letter for letter in host.received if "new@example.org" in letter["To"])

    assert "<h1>About you</h1>" in page.html
    refused = chloe.fills(page, "address", address="WRONG")
    assert "This code is not valid" in refused.text
    chloe.fills(refused, "address", address=find_in(read_text(letter), r"\b[A-Z0-9]{5}-[A-Z0-9]{5}\b"))

    text = chloe.get("/me").text
    assert "new@example.org You receive your messages by email." in text
    assert "Submit code" not in text


def test_the_page_does_not_ask_for_an_expired_code(mail_site: Website) -> None:
    chloe = sign_in(mail_site)
    mail_site.run(lambda tx: tx.mailboxes.request(tx.people.find_by_name(READER)[0].id, "new@example.org"))
    assert "Submit code" in chloe.get("/me").text

    mail_site.clock.advance_to(mail_site.clock.now() + EMAIL_CODE_LIFETIME)

    assert "Submit code" not in chloe.get("/me").text


def test_without_an_email_server_the_page_promises_no_emails(site: Website) -> None:
    text = sign_in(site).get("/me").text

    assert ADDRESS in text
    assert "Email is not set up for this community." in text
    for words in ("by email", "Stop all emails", "Change address"):
        assert words not in text


def test_a_member_sees_which_reminders_are_stopped_and_resumes_them(site: Website) -> None:
    chloe = sign_in(site)
    before = chloe.get("/me")
    assert "Reminders are on." in before.text

    chloe.fills(chloe.press(before, "Pause reminders"), "until", until="2026-09-20")
    page = chloe.get("/me")
    assert "Reminders paused until" in page.text
    assert "Reminders are on." not in page.text
    chloe.press(page, "Resume reminders")

    chloe.press(chloe.get("/me"), "Fewer messages")
    page = chloe.get("/me")
    assert "You do not receive the weekly digest" in page.text
    chloe.press(page, "Receive all messages")

    chloe.says("call-reminders-off training")
    page = chloe.get("/me")
    assert "Call reminders are off: Training" in page.text
    chloe.press(page, "Turn on reminders")
    chloe.says("mute-news training")
    chloe.press(chloe.get("/me"), "Resume update requests")

    assert chloe.get("/me").text == before.text
