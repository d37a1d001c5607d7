"""The page *Add a file*, without its script."""

from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path

import pytest

from adapters.uploads import storage
from adapters.web import multipart_body, uploads
from bot.domain.files import KILOBYTE, MAX_ATTACHED_FILES, MAX_FILE_BYTES
from tests.adapters.web.rig import SECRETARY, Browser, Page, Website, website
from tests.adapters.web.uploading import (
    begin_upload,
    count_chunks,
    list_names,
    post_update,
    send_form,
    store_file,
    upload,
    withdraw_update,
    write_form,
)
from tests.rigs.sample_files import make_docx, make_jpeg, make_pdf, make_text
from tests.rigs.waiting import until

PAGE = "/files/add/update-8"


@pytest.fixture
def author(file_site: Website) -> Browser:
    return post_update(file_site)


def sign_in(site: Website, name: str) -> Browser:
    browser = site.member(name)
    browser.says("language en")
    return browser


def has_form(page: Page) -> bool:
    return any(given.get("type") == "file" for given in page.elements.of("input"))


def assert_nothing_is_stored(site: Website) -> None:
    until(lambda: site._requests.count == 0)
    assert (list_names(site), site.run(count_chunks)) == ([], 0)


def test_the_page_names_its_subject_its_files_and_the_limits(file_site: Website, author: Browser) -> None:
    store_file(file_site, "update:8", "guide.pdf", make_pdf())

    page = author.get(PAGE)

    assert has_form(page)
    for words in (
        "Training",
        "guide.pdf",
        "PDF, Office",
        "Each file can be up to 20 MB. You can add up to 5 files.",
    ):
        assert words in page.text
    assert "Remove" not in sign_in(file_site, "Omar Haddad").get(PAGE).text
    assert "cannot replace" not in page.text


def test_every_file_is_named_as_kept_or_not_kept_on_the_subjects_page(
    file_site: Website, author: Browser
) -> None:
    guide = make_pdf(size=700 * KILOBYTE)
    contents = {
        "drone.mp4": b"\0\0\0\x18ftypmp42",
        "Guía %22verde%22.pdf": guide,
        "plan.pdf": make_docx(),
        "huge.pdf": make_pdf(size=MAX_FILE_BYTES + 1),
        "C:\\photos\\tents.jpg": make_jpeg(),
        "empty.txt": b"",
    }

    page = upload(author, "update-8", contents)

    for words in (
        "The tents have arrived.",
        'Files saved: Guía "verde".pdf, tents.jpg.',
        "drone.mp4 was not saved because Plenary does not store videos.",
        "plan.pdf was not saved because its content does not match its file extension.",
        "huge.pdf was not saved because it is larger than 20 MB.",
        "empty.txt was not saved because it is empty.",
    ):
        assert words in page.text
    assert list_names(file_site) == ['Guía "verde".pdf', "tents.jpg"]
    assert author.get("/files/1").body == guide
    assert [picture["alt"] for picture in page.elements.of("img")] == ["tents.jpg"]


@pytest.mark.parametrize(
    ("contents", "words"),
    [
        (
            {"page.html": b"<html>"},
            (
                "page.html was not saved because Plenary does not store this type of file. "
                "Use JPEG, PNG, WebP, PDF, Office, OpenDocument, CSV or plain text."
            ),
        ),
        ({"": b""}, "Choose a file first"),
    ],
)
def test_without_a_kept_file_the_form_comes_again(
    file_site: Website, author: Browser, contents: dict[str, bytes], words: str
) -> None:
    page = upload(author, "update-8", contents)

    assert words in page.text
    assert has_form(page)
    assert_nothing_is_stored(file_site)


def test_files_above_the_limit_are_named_and_then_the_page_has_no_form(
    file_site: Website, author: Browser
) -> None:
    store_file(file_site, "update:8", "0.txt", make_text("0"))

    page = upload(
        author, "update-8", {f"{n}.txt": make_text(str(n)) for n in range(1, MAX_ATTACHED_FILES + 2)}
    )

    for name in ("5.txt", "6.txt"):
        assert (
            f"{name} was not saved because you can attach no more than 5 files (only one for an output)."
            in page.text
        )
    assert list_names(file_site) == [f"{n}.txt" for n in range(MAX_ATTACHED_FILES)]
    assert "The file limit has been reached" in author.get(PAGE).text
    assert not has_form(author.get(PAGE))
    with begin_upload(author, "update-8", 1000) as connection:
        assert connection.getresponse().status == 409


def test_a_file_that_is_sent_again_is_attached_once(file_site: Website, author: Browser) -> None:
    body = write_form(author, {"guide.pdf": make_pdf(), "copy.pdf": make_pdf(), "tents.jpg": make_jpeg()})

    with ThreadPoolExecutor() as pool:
        pages = list(
            pool.map(lambda _: send_form(author, "update-8", body), range(uploads.MAX_UPLOADS_PER_MEMBER))
        )
    pages.append(send_form(author, "update-8", body))

    (first,) = [page for page in pages if "2 files added Files saved: guide.pdf, tents.jpg." in page.text]
    for page in pages:
        assert "copy.pdf is the same file as guide.pdf" in page.text
        assert ("No file was added guide.pdf has already been added." in page.text) is (page is not first)
    assert sorted(list_names(file_site)) == ["guide.pdf", "tents.jpg"]


def test_a_file_that_is_already_there_does_not_count_as_added(file_site: Website, author: Browser) -> None:
    store_file(file_site, "update:8", "guide.pdf", make_pdf())

    page = upload(author, "update-8", {"guide.pdf": make_pdf(), "a.txt": b"a", "b.txt": b"b"})

    assert "2 files added Files saved: a.txt, b.txt. guide.pdf has already been added." in page.text


@pytest.mark.parametrize(
    ("name", "subject", "length", "status"),
    [
        ("", "update-8", 1000, 303),
        ("Omar Haddad", "update-8", 1000, 403),
        ("Lucia Ferrante", "update-99", 1000, 404),
        ("Lucia Ferrante", "update-8", (MAX_ATTACHED_FILES + 1) * MAX_FILE_BYTES, 413),
    ],
)
@pytest.mark.usefixtures("author")
def test_an_upload_is_refused_before_its_first_byte(
    file_site: Website, name: str, subject: str, length: int, status: int
) -> None:
    browser = file_site.member(name) if name else file_site.visitor()

    with begin_upload(browser, subject, length) as connection:
        assert connection.getresponse().status == status


def test_an_upload_that_does_not_fit_the_quota_is_refused_before_its_first_byte(story: Path) -> None:
    with website(story, quota=100 * KILOBYTE) as site:
        author = post_update(site)
        with begin_upload(author, "update-8", 101 * KILOBYTE) as connection:
            assert b"File storage is full" in connection.getresponse().read()
        assert has_form(author.get(PAGE))

        store_file(site, "update:5", "guide.pdf", make_pdf(size=100 * KILOBYTE))

        assert "File storage is full" in author.get(PAGE).text
        assert not has_form(author.get(PAGE))


def test_a_full_disk_refuses_an_upload_before_its_first_byte(
    author: Browser, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(storage, "MIN_FREE_DISK_BYTES", 2**62)

    with begin_upload(author, "update-8", 1000) as connection:
        assert "disk is almost full" in connection.getresponse().read().decode()


def test_without_storage_the_page_says_so_and_no_page_offers_it(site: Website) -> None:
    author = post_update(site)

    assert "File storage is turned off for this community" in author.get(PAGE).text
    assert not has_form(author.get(PAGE))
    assert upload(author, "update-8", {"guide.pdf": make_pdf()}).status == 403
    assert "/files/add" not in author.get("/updates/8").html
    lead = sign_in(site, "Omar Haddad")
    assert (
        "add a file" not in lead.press(lead.get("/groups/service-provision/about"), "Publish an output").text
    )
    assert_nothing_is_stored(site)


def test_a_form_from_elsewhere_is_refused(file_site: Website, author: Browser) -> None:
    contents = {"guide.pdf": make_pdf()}
    others = write_form(file_site.member(SECRETARY), contents)

    assert (
        send_form(author, "update-8", write_form(author, contents), sec_fetch_site="cross-site").status == 403
    )
    assert send_form(author, "update-8", write_form(author, contents, token="")).status == 403
    assert send_form(author, "update-8", others).status == 403
    assert_nothing_is_stored(file_site)


def test_a_malformed_form_gets_a_message_and_leaves_nothing(file_site: Website, author: Browser) -> None:
    body = write_form(author, {"guide.pdf": make_pdf(), "second.pdf": make_pdf("Second")})
    many = write_form(author, {f"{n}.mp4": b"" for n in range(multipart_body.MAX_PARTS)})

    for broken in (body[:-40], body.replace(b'Disposition: form-data; name="file"', b"\0"), many, b""):
        assert send_form(author, "update-8", broken).status == 400
    assert author.post(PAGE, {"token": "x"}).status == 415
    for subject in ("update", "update-8-1", "output-1", "output-1-9", "poll-1", f"item-{'9' * 30}", "%00"):
        assert author.get(f"/files/add/{subject}").status == 404
    assert_nothing_is_stored(file_site)


def test_an_aborted_upload_leaves_nothing(file_site: Website, author: Browser) -> None:
    body = write_form(author, {"guide.pdf": make_pdf(), "second.pdf": make_pdf(size=100 * KILOBYTE)})

    with begin_upload(author, "update-8", len(body)) as connection:
        connection.send(body[:-1000])
        until(lambda: len(list_names(file_site)) == 2)

    assert_nothing_is_stored(file_site)


def test_a_stalled_upload_ends_and_leaves_nothing(
    file_site: Website, author: Browser, monkeypatch: pytest.MonkeyPatch
) -> None:
    body = write_form(author, {"guide.pdf": make_pdf(size=100 * KILOBYTE)})
    with begin_upload(author, "update-8", len(body)) as connection:
        connection.send(body[:-1000])
        until(lambda: list_names(file_site))

        monkeypatch.setattr(multipart_body, "STALL_SECONDS", 0.01)  # for the wait after the next byte
        connection.send(body[-1000:-999])

        response = connection.getresponse()
        assert response.status == 408
        assert b"The connection was interrupted." in response.read()
    assert_nothing_is_stored(file_site)


def test_a_refusal_at_the_end_of_an_upload_names_the_files_and_leaves_nothing(
    file_site: Website, author: Browser
) -> None:
    body = write_form(author, {"guide.pdf": make_pdf(size=100 * KILOBYTE)})
    with begin_upload(author, "update-8", len(body)) as connection:
        connection.send(body[:-1000])
        until(lambda: list_names(file_site))
        withdraw_update(author)

        connection.send(body[-1000:])

        page = author.get(connection.getresponse().headers["location"])
    assert "Update 8 was withdrawn" in page.text
    assert "Not saved: guide.pdf." in page.text
    assert_nothing_is_stored(file_site)


def test_a_member_has_only_a_few_uploads_in_progress(file_site: Website, author: Browser) -> None:
    body = write_form(author, {"guide.pdf": make_pdf(size=100 * KILOBYTE)})
    with ExitStack() as stack:
        for _ in range(uploads.MAX_UPLOADS_PER_MEMBER):
            stack.enter_context(begin_upload(author, "update-8", len(body))).send(body[:-1000])
        until(lambda: len(list_names(file_site)) == uploads.MAX_UPLOADS_PER_MEMBER)

        assert "too many uploads in progress" in send_form(author, "update-8", body).text
        assert (
            "File saved: a.pdf"
            in upload(sign_in(file_site, SECRETARY), "meeting-2", {"a.pdf": make_pdf()}).text
        )

    until(lambda: file_site._requests.count == 0)
    assert "File saved: guide.pdf" in send_form(author, "update-8", body).text


def test_a_secretary_removes_a_file_although_they_cannot_add_one(file_site: Website, author: Browser) -> None:
    upload(author, "update-8", {"guide.pdf": make_pdf()})
    secretary = sign_in(file_site, SECRETARY)
    assert PAGE in secretary.get("/updates/8").html
    page = secretary.get(PAGE)
    assert not has_form(page)

    page = secretary.fills(secretary.press(page, "Remove"), "reason", reason="It names a patient.")

    assert "The secretariat has removed a file. Reason: It names a patient." in page.text
    assert author.get("/files/1").status == 410


def find_offers(page: Page) -> list[str]:
    return [link["href"] for link in page.elements.of("a") if link["href"].startswith("/files/add/")]


def test_only_the_author_of_an_update_or_report_is_offered_to_add_a_file(
    file_site: Website, author: Browser
) -> None:
    lead = file_site.member("Omar Haddad")

    assert find_offers(author.get("/updates/8")) == [PAGE]
    assert find_offers(author.get("/groups/training")) == [PAGE]
    assert find_offers(lead.get("/updates/8")) == []
    assert find_offers(lead.get("/updates/5")) == ["/files/add/update-5"]
    assert find_offers(lead.get("/groups/service-provision/report")) == ["/files/add/update-5"]
    assert find_offers(lead.get("/updates/3")) == []  # its meeting is over


def test_an_author_removes_a_file_to_make_room_for_another(file_site: Website, author: Browser) -> None:
    upload(author, "update-8", {f"{n}.txt": make_text(str(n)) for n in range(MAX_ATTACHED_FILES)})
    for path in ("/updates/8", "/groups/training"):
        page = author.get(path)
        assert find_offers(page) == [PAGE]
        assert "Remove a file" in page.text
        assert "Add a file" not in page.text
    page = author.get(PAGE)
    assert "To add another file, remove one first." in page.text

    page = author.press(author.press(page, "Remove"), "Remove file")

    assert has_form(page)
    assert "0.txt" not in page.text
    assert "Add a file" in author.get("/updates/8").text


def test_a_report_with_five_files_is_not_offered_another(file_site: Website) -> None:
    for n in range(MAX_ATTACHED_FILES):
        store_file(file_site, "update:5", f"{n}.txt", make_text(str(n)))

    assert find_offers(file_site.member("Omar Haddad").get("/groups/service-provision/report")) == []


def test_the_proposer_of_an_item_adds_a_file_from_the_meetings_page(file_site: Website) -> None:
    author = sign_in(file_site, "Grace Wanjiru")
    author.says("item “Customs delays”")
    (offer,) = find_offers(author.get("/meetings/2"))
    assert find_offers(file_site.member("Wei Lin Tan").get("/meetings/2")) == []

    page = upload(author, offer.removeprefix("/files/add/"), {"customs.pdf": make_pdf()})

    assert "File saved: customs.pdf." in page.text
    assert "with 1 paper" in page.text


def test_the_mover_of_a_draft_adds_a_file_from_its_page(file_site: Website) -> None:
    lead = sign_in(file_site, "Aïssa Moussa")
    lead.says("motion training “Adopt the budget?”")
    assert find_offers(lead.get("/drafts/6")) == ["/files/add/vote-6"]

    page = upload(lead, "vote-6", {"budget.pdf": make_pdf()})

    assert "Check the details" in page.text
    assert "/files/1" in [link["href"] for link in page.elements.of("a")]


def test_a_lead_adds_the_file_of_a_version_once(file_site: Website) -> None:
    lead = file_site.member("Omar Haddad")
    page = "/files/add/output-3-1"
    lead.says("output service-provision “Fleet guide”")
    assert find_offers(lead.get("/groups/service-provision/about")) == [page]

    answer = upload(lead, "output-3-1", {"fleet.pdf": make_pdf(), "annex.pdf": make_pdf("Annex")})

    assert (
        "File saved: fleet.pdf. annex.pdf was not saved because you can attach no more than 5 files "
        "(only one for an output)"
    ) in answer.text
    assert "A file has already been added to version 1" in lead.get(page).text
    for path in ("/groups/service-provision/about", "/groups/service-provision"):
        assert "fleet.pdf" in lead.get(path).text
        assert page not in find_offers(lead.get(path))
        assert "fleet.pdf" not in file_site.visitor().get(path).text
    assert "Withdraw version 1" in lead.get("/updates/8").text


def test_a_lead_adds_the_one_file_of_a_version_from_the_outputs_page(file_site: Website) -> None:
    lead = sign_in(file_site, "Omar Haddad")
    assert find_offers(lead.get("/outputs/1")) == []  # it is endorsed
    lead.says("output service-provision “Storage standard” https://example.org/storage")
    assert find_offers(lead.get("/outputs/3")) == ["/files/add/output-3-1"]
    assert find_offers(file_site.member("Wei Lin Tan").get("/outputs/3")) == []

    page = upload(lead, "output-3-1", {"standard.pdf": make_pdf(), "annex.pdf": make_pdf("Annex")})

    assert (
        "File saved: standard.pdf. "
        "annex.pdf was not saved because you can attach no more than 5 files (only one for an output)."
    ) in page.text
    assert "/files/1" in [link["href"] for link in page.elements.of("a")]
    assert find_offers(page) == []
    assert "already been added to version 1" in lead.get("/files/add/output-3-1").text
    assert "Remove" not in lead.get("/files/add/output-3-1").text
    secretary = sign_in(file_site, SECRETARY)
    secretary.fills(
        secretary.press(secretary.get("/outputs/3"), "Remove a file"), "reason", reason="It is wrong."
    )
    assert lead.get("/files/1").status == 410


def test_the_pages_lead_from_publishing_an_output_to_asking_for_endorsement(file_site: Website) -> None:
    lead = sign_in(file_site, "Omar Haddad")
    form = lead.press(lead.get("/groups/service-provision/about"), "Publish an output")
    assert "You can also add a file in the next step." in form.text
    lead.fills(form, "title", title="Fleet guide")
    before = lead.get("/files/add/output-3-1")
    assert "Each version can have only one file. You cannot replace this file afterwards." in before.text

    page = upload(lead, "output-3-1", {"fleet.pdf": make_pdf()})

    assert "fleet.pdf" in lead.press(page, "Request endorsement").text
    for reader in (sign_in(file_site, "Wei Lin Tan"), file_site.visitor()):
        assert "Request endorsement" not in reader.get("/outputs/3").text


def test_the_draft_of_an_endorsement_offers_to_add_the_missing_file(file_site: Website) -> None:
    lead = sign_in(file_site, "Omar Haddad")
    form = lead.press(lead.get("/groups/service-provision/about"), "Publish an output")
    lead.fills(form, "title", title="Fleet guide")

    preview = lead.press(lead.get("/groups/service-provision/about"), "Request endorsement")

    (vote,) = file_site.run(lambda tx: tx.votes.about_subject("output:3:1"))
    for page in (preview, lead.get(f"/drafts/{vote.id}")):
        assert "Version 1 has no file attached." in page.text
        assert "its file will become public" in page.text
        assert "/files/add/output-3-1" in find_offers(page)
