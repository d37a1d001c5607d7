"""The forms for an update, an announcement, a reply and a document take files, without a script."""

from collections.abc import Iterator, Mapping
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from bot.domain.files import MAX_ATTACHED_FILES, MAX_FILE_BYTES
from bot.domain.groups.updates import Update
from bot.ports import Transaction
from tests.adapters.web.rig import SECRETARY, Browser, Form, Page, Website, website
from tests.adapters.web.uploading import (
    AUTHOR,
    MULTIPART,
    QUOTA,
    count_chunks,
    list_names,
    post_update,
    upload,
)
from tests.crowd.screens import read_view
from tests.rigs.office import add_person
from tests.rigs.recorder import Recorder
from tests.rigs.sample_files import make_docx, make_pdf

NEWS = "The blankets have arrived."
GUIDE = {"guide.pdf": make_pdf()}
TELL = "Notify by email"


def sign_in(site: Website, name: str = AUTHOR) -> Browser:
    browser = site.member(name)
    browser.says("language en")
    return browser


def find_form(page: Page, command: str) -> Form:
    """The page's first form for this command, which must take files."""
    form = next(form for form in page.elements.forms if form.fields.get("form") == command)
    assert (form.action, "file" in form.fields) == ("/files/add/form", True)
    return form


def send_with_files(browser: Browser, form: Form, contents: Mapping[str, bytes], **typed: str) -> Page:
    """Sends the inputs in the order of the page. An input without a file sends an empty part."""
    parts: list[bytes] = []
    for name, value in (form.fields | {f"field-{key}": text for key, text in typed.items()}).items():
        if name == "file":
            chosen = (contents or {"": b""}).items()
            parts += [f'name="file"; filename="{one}"\r\n\r\n'.encode() + data for one, data in chosen]
        else:
            parts.append(f'name="{name}"\r\n\r\n{value}'.encode())
    body = b"".join(b"--x7part\r\nContent-Disposition: form-data; %b\r\n" % part for part in parts)
    return browser.request("POST", form.action, body + b"--x7part--\r\n", {"content-type": MULTIPART})


def open_update_form(browser: Browser) -> Form:
    return find_form(browser.get("/groups/training"), "update")


def list_new_updates(site: Website) -> list[Update]:
    """The story has seven."""
    return site.run(lambda tx: [one for one in tx.updates.list_latest(None, 5) if one.id > 7])


def list_kept(site: Website, subject: str = "update:8") -> list[str]:
    return site.run(lambda tx: [file.name for file in tx.files.list_attached(subject) if file.is_kept])


def test_an_update_is_posted_with_its_files(file_site: Website) -> None:
    author = sign_in(file_site)

    page = send_with_files(author, open_update_form(author), {**GUIDE, "plan.docx": make_docx()}, text=NEWS)

    assert "Files saved: guide.pdf, plan.docx." in page.text
    assert [one.text for one in list_new_updates(file_site)] == [NEWS]
    assert list_kept(file_site) == ["guide.pdf", "plan.docx"]
    assert file_site.member("Omar Haddad").get("/files/1").body == GUIDE["guide.pdf"]


def test_the_files_are_optional(file_site: Website) -> None:
    author = sign_in(file_site)

    page = send_with_files(author, open_update_form(author), {}, text=NEWS)

    assert "saved" not in page.text
    assert [one.text for one in list_new_updates(file_site)] == [NEWS]
    assert list_names(file_site) == []


def test_without_storage_no_form_takes_files(site: Website) -> None:
    page = sign_in(site).get("/groups/training")

    assert page.form("field-text").action == "/chat"
    assert 'type="file"' not in page.html


@pytest.mark.parametrize(
    ("path", "command", "subject"),
    [
        ("/groups/training", "update", "update:9"),
        ("/updates/8", "reply update", "remark:{reply}"),
        ("/groups/training/documents", "add document", "update:9"),
    ],
)
def test_a_form_that_is_sent_twice_posts_once(
    file_site: Website, path: str, command: str, subject: str
) -> None:
    author = post_update(file_site)
    form = find_form(author.get(path), command)

    pages = [send_with_files(author, form, GUIDE, text=NEWS) for _ in range(2)]

    assert ["File saved: guide.pdf." in page.text for page in pages] == [True, True]
    replies = file_site.run(lambda tx: tx.remarks.of_update(8))
    assert [one.text for one in (*list_new_updates(file_site), *replies)].count(NEWS) == 1
    assert list_kept(file_site, subject.format(reply=replies and replies[0].id)) == ["guide.pdf"]
    assert (list_names(file_site), file_site.run(count_chunks)) == (["guide.pdf"], 1)


def test_each_refused_file_is_named_and_the_rest_is_posted(file_site: Website) -> None:
    author = sign_in(file_site)
    contents = {
        "drone.mp4": b"\0\0\0\x18ftypmp42",
        "plan.pdf": make_docx(),
        "huge.pdf": make_pdf(size=MAX_FILE_BYTES + 1),
        **GUIDE,
    }

    page = send_with_files(author, open_update_form(author), contents, text=NEWS)

    for words in (
        "File saved: guide.pdf.",
        "drone.mp4 was not saved because Plenary does not store videos.",
        "plan.pdf was not saved because its content does not match its file extension.",
        "huge.pdf was not saved because it is larger than 20 MB.",
    ):
        assert words in page.text
    assert "shared as a link" not in page.text
    assert list_kept(file_site) == ["guide.pdf"]
    assert "drone.mp4" not in sign_in(file_site, "Omar Haddad").get("/updates/8").text


def test_a_sixth_file_is_named_as_not_saved(file_site: Website) -> None:
    author = sign_in(file_site)
    contents = {f"part-{number}.pdf": make_pdf(str(number)) for number in range(1, MAX_ATTACHED_FILES + 2)}

    page = send_with_files(author, open_update_form(author), contents, text=NEWS)

    assert "part-6.pdf was not saved" in page.text
    assert list_kept(file_site) == [*contents][:MAX_ATTACHED_FILES]


def test_the_file_of_a_refused_text_is_named_as_lost_and_can_be_sent_again(file_site: Website) -> None:
    author = sign_in(file_site)

    refusal = send_with_files(author, open_update_form(author), GUIDE, text="Too long. " * 1000)

    assert "Your message was not posted, so guide.pdf could not be saved." in refusal.text
    assert (list_new_updates(file_site), list_names(file_site)) == ([], [])
    send_with_files(author, find_form(refusal, "update"), GUIDE, text=NEWS)
    assert list_kept(file_site) == ["guide.pdf"]


def test_a_signed_out_sender_keeps_the_text_and_learns_that_the_files_are_lost(file_site: Website) -> None:
    author = sign_in(file_site)
    form = open_update_form(author)
    author.press(author.get("/chat"), "Sign out")

    send_with_files(author, form, GUIDE, text=NEWS)
    page = file_site.sign_in(author, AUTHOR)

    assert NEWS in page.text
    assert "Your files were not saved. You can add them after submitting." in page.text
    assert (list_new_updates(file_site), list_names(file_site)) == ([], [])
    receipt = author.press(page, "Send")
    assert [one.text for one in list_new_updates(file_site)] == [NEWS]
    assert "/files/add/update-8" in [link.get("href") for link in receipt.elements.of("a")]


def test_a_form_without_its_token_stores_nothing(file_site: Website) -> None:
    author = sign_in(file_site)
    form = open_update_form(author)
    form.fields["token"] = "outdated"

    send_with_files(author, form, GUIDE, text=NEWS)

    assert (list_new_updates(file_site), list_names(file_site)) == ([], [])


def test_a_reply_shows_its_file_under_the_update(file_site: Website) -> None:
    author = post_update(file_site)
    reader = sign_in(file_site, "Omar Haddad")
    copy = {"comments.docx": make_docx()}

    page = send_with_files(
        reader, find_form(reader.get("/updates/8"), "reply update"), copy, text="See p. 3."
    )

    assert "File saved: comments.docx." in page.text
    shown = author.get("/updates/8")
    assert shown.text.index("See p. 3.") < shown.text.index("comments.docx")
    assert "/files/1" in [link.get("href") for link in shown.elements.of("a")]
    assert author.get("/files/1").body == copy["comments.docx"]
    assert list_kept(file_site) == []


def test_a_document_needs_no_description(file_site: Website) -> None:
    author = sign_in(file_site)

    send_with_files(author, find_form(author.get("/groups/training/documents"), "add document"), GUIDE)

    assert [one.text for one in list_new_updates(file_site)] == ["New document"]
    assert f"guide.pdf · {AUTHOR}" in author.get("/groups/training/documents").text


class MailSite:
    """The story at ten in the morning, with a member who has only email."""

    def __init__(self, site: Website, mail: Recorder) -> None:
        self.site, self._mail = site, mail
        site.run(self._add_reader)
        site.clock.advance_to((site.clock.now() + timedelta(days=1)).replace(hour=10))
        self.secretary = sign_in(site, SECRETARY)
        self.read_new_emails()

    @staticmethod
    def _add_reader(tx: Transaction) -> None:
        (secretary,) = tx.people.find_by_name(SECRETARY)
        tx.mailboxes.confirm(add_person(tx, "Mei Tan", secretary.organisation_id).id, "mei@example.org")

    def read_new_emails(self) -> str:
        """Lets an hour pass."""
        self._mail.sent.clear()
        for _ in range(2):
            self.site.clock.advance_to(self.site.clock.now() + timedelta(minutes=30))
            self.site.sends_what_is_due()
        return "\n".join(read_view(sent.card) for sent in self._mail.sent)


@pytest.fixture
def mailed(story: Path) -> Iterator[MailSite]:
    mail = Recorder(lambda: datetime.now(UTC))
    with website(story, quota=QUOTA, mail=mail) as site:
        yield MailSite(site, mail)


def test_an_announcement_has_its_file_in_the_preview_and_in_the_email(mailed: MailSite) -> None:
    secretary = mailed.secretary

    preview = send_with_files(secretary, find_form(secretary.says("announce"), "announce"), GUIDE, text=NEWS)
    assert "guide.pdf" in preview.text
    assert list_new_updates(mailed.site) == []
    assert mailed.site.member("Omar Haddad").get("/files/1").status == 404
    receipt = secretary.press(preview, "Send")

    assert "File saved: guide.pdf." in receipt.text
    assert TELL not in receipt.text
    emails = mailed.read_new_emails()
    assert NEWS in emails
    assert "guide.pdf" in emails


def test_each_later_file_of_an_announcement_can_be_sent_by_email(mailed: MailSite) -> None:
    secretary = mailed.secretary
    secretary.press(secretary.says(f"announce everybody: {NEWS}"), "Send")
    assert NEWS in mailed.read_new_emails()

    for name in ("programme.pdf", "map.pdf"):
        receipt = upload(secretary, "update-8", {name: make_pdf(name)})
        secretary.press(receipt, TELL)

        assert name in mailed.read_new_emails()


@pytest.mark.parametrize("notifies", [False, True])
def test_a_document_of_the_community_is_mailed_only_if_the_box_is_ticked(
    mailed: MailSite, notifies: bool
) -> None:
    secretary = mailed.secretary
    form = find_form(secretary.get("/groups/global-meeting/documents"), "add document")

    page = send_with_files(secretary, form, GUIDE, **({"notify": "yes"} if notifies else {}))
    if notifies:
        secretary.press(page, "Send")

    assert ("guide.pdf" in mailed.read_new_emails()) == notifies
    assert "guide.pdf" in mailed.site.member("Omar Haddad").get("/groups/global-meeting/documents").text


def test_the_choice_between_versions_stays_after_a_file_is_added(file_site: Website) -> None:
    lead = sign_in(file_site)
    publish = "output procurement “Tender guide” https://example.org/tender"
    lead.press(lead.press(lead.says(publish), "Request endorsement"), "Add vote to agenda")
    receipt = lead.press(lead.says(f"{publish}-2"), "Publish new version")
    assert "Vote on version 2" in receipt.text

    page = upload(lead, "output-3-2", GUIDE)

    for shown in (page, lead.get("/outputs/3")):
        assert "guide.pdf" in shown.text
        assert "Vote on version 2" in shown.text
        assert "Keep version 1" in shown.text
        assert "Request endorsement" not in shown.text
    lead.press(page, "Vote on version 2")
    votes = file_site.run(lambda tx: tx.votes.about_subject("output:3"))
    assert [vote.rule.subject for vote in votes] == ["output:3:2"]
