"""Uploads, downloads and pictures in a real browser."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Page, Route

from adapters.chat import asgi
from adapters.uploads.storage import DatabaseFiles
from bot.domain.files import MAX_FILE_BYTES, MEGABYTE, StoredFile
from bot.ports.files import ByteStream
from tests.adapters.web.browsers import assert_accessible, context, signed_in
from tests.adapters.web.rig import Website
from tests.adapters.web.uploading import AUTHOR, list_names, post_update, store_file, withdraw_update
from tests.rigs.sample_files import make_jpeg, make_pdf
from tests.rigs.waiting import until

PHONE = {"width": 360, "height": 740}
IS_UNDER_WAY = "() => { const { value } = document.querySelector('progress'); return value > 0 && value < 1 }"


@pytest.fixture
def page(file_site: Website, chromium: Browser) -> Iterator[Page]:
    """The upload page of an update, on its author's phone."""
    post_update(file_site)
    with context(chromium, "en", viewport=PHONE) as phone:
        page = signed_in(file_site, phone, AUTHOR)
        page.goto(f"{file_site.url}/updates/8")
        page.get_by_role("link", name="Add a file").click()
        page.wait_for_url("**/files/add/update-8")
        yield page


def send(page: Page, contents: dict[str, bytes]) -> None:
    files = [{"name": name, "mimeType": "text/html", "buffer": data} for name, data in contents.items()]
    page.locator("#file").set_input_files(files)  # type: ignore[arg-type]
    page.get_by_role("button", name="Upload").click()


def limit_upload(page: Page, bytes_per_second: int) -> None:
    network = page.context.new_cdp_session(page)
    conditions = {"offline": False, "latency": 0, "downloadThroughput": -1}
    network.send("Network.enable")
    network.send("Network.emulateNetworkConditions", {**conditions, "uploadThroughput": bytes_per_second})


def test_a_slow_upload_shows_its_progress_and_leads_back_to_the_update(
    file_site: Website, page: Page, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(asgi, "READ_TIMEOUT_SECONDS", 0)  # the limit of other forms
    limit_upload(page, MEGABYTE // 2)
    guide = make_pdf(size=2 * MEGABYTE)
    assert_accessible(page)

    send(page, {"guide.pdf": guide, "tents.jpg": make_jpeg()})

    until(lambda: page.evaluate(IS_UNDER_WAY))
    assert "%" in page.inner_text("#sending")
    page.wait_for_url("**/updates/8*")
    assert "Files saved: guide.pdf, tents.jpg." in page.inner_text("#answer")
    picture = page.get_by_alt_text("tents.jpg")
    picture.scroll_into_view_if_needed()
    until(lambda: picture.evaluate("picture => picture.naturalWidth"))
    assert page.evaluate("document.documentElement.scrollWidth") == PHONE["width"]
    assert file_site.member(AUTHOR).get("/files/1").body == guide


def test_a_file_that_would_be_refused_is_named_without_being_sent(
    page: Page, monkeypatch: pytest.MonkeyPatch
) -> None:
    saved = []
    save = DatabaseFiles.save

    async def note(storage: DatabaseFiles, file: StoredFile, content: ByteStream) -> None:
        saved.append(file.name)
        await save(storage, file, content)

    monkeypatch.setattr(DatabaseFiles, "save", note)

    send(
        page,
        {"huge.pdf": bytes(MAX_FILE_BYTES + 1), "plan.docx": make_pdf(size=MEGABYTE), "a.pdf": make_pdf()},
    )

    page.wait_for_url("**/updates/8*")
    answer = page.inner_text("#answer")
    assert "huge.pdf was not saved because it is larger than 20 MB." in answer
    assert "plan.docx was not saved because its content does not match its file extension." in answer
    assert saved == ["a.pdf"]


def test_an_upload_can_be_cancelled(file_site: Website, page: Page) -> None:
    limit_upload(page, MEGABYTE // 10)
    send(page, {"guide.pdf": make_pdf(size=MAX_FILE_BYTES)})
    until(lambda: list_names(file_site))

    page.get_by_role("button", name="Cancel").click()

    until(lambda: not list_names(file_site))
    assert page.get_by_role("button", name="Upload").is_visible()


def test_after_an_interruption_the_same_button_sends_the_file_again(file_site: Website, page: Page) -> None:
    page.route("**/files/add/update-8", lambda route: route.abort(), times=1)
    send(page, {"guide.pdf": make_pdf()})
    page.locator("#failure", has_text="The upload was interrupted.").wait_for()

    page.get_by_role("button", name="Upload").click()

    page.wait_for_url("**/updates/8*")
    assert list_names(file_site) == ["guide.pdf"]


def test_a_refusal_appears_above_the_form_also_that_of_a_proxy(file_site: Website, page: Page) -> None:
    def refuse(route: Route) -> None:
        route.fulfill(status=413, content_type="text/html", body="<h1>413 Request Entity Too Large</h1>")

    page.route("**/files/add/update-8", refuse, times=1)
    send(page, {"guide.pdf": make_pdf()})
    page.locator("#failure", has_text="Try one file at a time").wait_for()
    withdraw_update(file_site.member(AUTHOR))

    page.get_by_role("button", name="Upload").click()

    page.locator("#failure", has_text="Update 8 was withdrawn").wait_for()


def test_the_form_works_without_scripts(file_site: Website, chromium: Browser) -> None:
    post_update(file_site)
    with context(chromium, "en", java_script_enabled=False) as plain:
        page = signed_in(file_site, plain, AUTHOR)
        page.goto(f"{file_site.url}/files/add/update-8")

        send(page, {'Guía "verde".pdf': make_pdf(), "page.html": b"<html>"})

        assert 'File saved: Guía "verde".pdf.' in page.inner_text("#answer")
        assert (
            "page.html was not saved because Plenary does not store this type of file. "
            "Use JPEG, PNG, WebP, PDF, Office, OpenDocument, CSV or plain text."
        ) in page.inner_text("#answer")


def test_signing_in_for_a_file_downloads_it_and_stays_on_a_page_about_it(
    site: Website, chromium: Browser
) -> None:
    document = store_file(site, "update:5", "Guía verde.pdf", make_pdf())
    picture = store_file(site, "update:5", "tents.jpg", make_jpeg())
    with context(chromium, "en") as visitor:
        page = visitor.new_page()
        page.goto(site.url + document.path)
        page.get_by_label("Code").fill(site.code(AUTHOR))

        with page.expect_download() as download:
            page.locator("main form button").first.click()

        assert download.value.suggested_filename == "Guía verde.pdf"
        assert Path(download.value.path()).read_bytes() == make_pdf()
        assert page.inner_text("h1") == "Guía verde.pdf"
        page.goto(site.url + picture.path)
        assert page.locator("img").is_visible()
