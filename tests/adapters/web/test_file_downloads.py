"""Downloads of members' files and pictures. `tests/rights` checks every kind of reader."""

import hashlib
import http.client
import logging
from contextlib import ExitStack, closing
from io import BytesIO
from pathlib import Path

import pytest
from PIL import Image

from adapters.mail.render import EmailRenderer
from adapters.program.logs import JsonFormatter
from adapters.uploads.storage import CHUNK_BYTES
from bot.domain.files import MAX_FILE_BYTES, FileProblem
from bot.files.cards import render_files
from store.file_contents import FileContents
from tests.adapters.web.rig import Page, Website, website
from tests.adapters.web.uploading import AUTHOR, connect, post_update, store_file, withdraw_update
from tests.rigs.finding import find_in
from tests.rigs.office import WORDS
from tests.rigs.sample_files import make_jpeg, make_pdf, make_png, make_text
from tests.rigs.waiting import until

SIZE = 2 * CHUNK_BYTES + 1000
READER = "Omar Haddad"
ENGLISH = WORDS("en")


def test_a_document_is_sent_whole_as_an_attachment_that_cannot_run(site: Website) -> None:
    content = make_text("Tents: 40\n" * 1000)
    file = store_file(site, "update:5", 'Отчёт "é"; x.txt', content)

    page = site.member(READER).get(file.path)

    assert page.body == content
    assert page.headers["content-encoding"] is None
    assert page.headers["content-length"] == str(len(content))
    assert page.headers["content-type"] == "text/plain"
    assert page.headers["content-disposition"] == (
        'attachment; filename="e-x.txt"; '
        "filename*=UTF-8''%D0%9E%D1%82%D1%87%D1%91%D1%82%20%22%C3%A9%22%3B%20x.txt"
    )
    assert page.headers["x-content-type-options"] == "nosniff"
    (policy,) = page.headers.get_all("content-security-policy") or ()
    assert policy.startswith("sandbox;")
    assert page.headers["cache-control"] == "private, no-cache"
    assert page.headers["cross-origin-resource-policy"] == "same-origin"


def test_a_rewritten_picture_is_shown_and_head_has_only_its_headers(site: Website) -> None:
    file = store_file(site, "update:5", "tents.jpg", make_jpeg())

    page = site.member(READER).request("HEAD", file.path, None, {})

    assert (page.status, page.body) == (200, b"")
    assert page.headers["content-length"] == str(file.size)
    assert page.headers["content-disposition"] == 'inline; filename="tents.jpg"'


def test_a_download_continues_at_any_byte(site: Website) -> None:
    content = make_pdf(size=SIZE)
    file = store_file(site, "update:5", "guide.pdf", content)
    reader = site.member(READER)
    parts = {
        "0-0": range(1),
        f"{CHUNK_BYTES - 1}-{CHUNK_BYTES}": range(CHUNK_BYTES - 1, CHUNK_BYTES + 1),
        f"{CHUNK_BYTES}-": range(CHUNK_BYTES, SIZE),
        f"5-{SIZE + 9}": range(5, SIZE),
        "-7": range(SIZE - 7, SIZE),
        f"-{SIZE + 9}": range(SIZE),
    }

    for asked, part in parts.items():
        page = reader.get(file.path, range=f"bytes={asked}", if_range=f'"{file.sha256}"')
        assert (page.status, page.body) == (206, content[part.start : part.stop]), asked
        assert page.headers["content-range"] == f"bytes {part.start}-{part.stop - 1}/{SIZE}"
    for beyond in (f"bytes={SIZE}-", "bytes=-0"):
        assert reader.get(file.path, range=beyond).status == 416
    for ignored in ("bytes=9-3", "bytes=0-1,5-6", "bytes=x", "lines=1-2", f"bytes={'9' * 5000}-"):
        page = reader.get(file.path, range=ignored)
        assert (page.status, page.body) == (200, content)
    assert reader.get(file.path, range="bytes=5-", if_range='"another"').body == content


def test_a_browsers_copy_is_only_confirmed_while_its_reader_has_the_right(site: Website) -> None:
    author = post_update(site)
    file = store_file(site, "update:8", "guide.pdf", make_pdf())
    tag = author.get(file.path).headers["etag"]
    assert author.get(file.path, if_none_match=tag).status == 304
    assert "Sign in" in site.visitor().get(file.path, if_none_match=tag).text

    withdraw_update(author)

    page = author.get(file.path, if_none_match=tag)
    assert page.status == 404
    assert "This file is not available" in page.text


def test_a_file_without_content_gets_a_page_that_says_why(site: Website) -> None:
    removed = store_file(site, "update:5", "list.pdf", make_pdf())
    site.run(lambda tx: tx.files.remove(removed.id, "It names a patient."))
    waiting = site.run(lambda tx: tx.files.add(removed.member_id, "late.pdf"))
    video = site.run(lambda tx: tx.files.add(removed.member_id, "drone.mp4", link="https://files.example/d"))
    site.run(lambda tx: tx.files.refuse(video.id, FileProblem.VIDEO))
    site.run(lambda tx: [tx.files.attach("update:5", file.id) for file in (waiting, video)])
    reader = site.member(READER)
    reader.says("language en")
    expected = {
        removed.path: (410, "It names a patient.", removed.sha256),
        waiting.path: (409, "late.pdf", "not ready yet"),
        video.path: (404, "does not store videos", 'href="https://files.example/d"'),
        f"/files/{'9' * 30}": (404, "This file is not available"),
    }

    for path, (status, *words) in expected.items():
        page = reader.get(path)
        assert page.status == status, path
        assert [missing for missing in words if missing not in page.html] == []
        for address in (path, f"{path}/download"):
            assert reader.press(reader.get(address), "Français").status == 200, address
            reader.says("language en")
    assert "list.pdf" not in reader.get(removed.path).html


def test_a_former_member_reads_that_files_are_only_for_members(site: Website) -> None:
    file = store_file(site, "update:5", "guide.pdf", make_pdf())
    former = post_update(site)
    question = former.says("left me")
    former.press(question, "Yes, I have left")

    for path in (file.path, f"{file.path}/download", "/files/99"):
        page = former.get(path)
        assert page.status == 403
        assert "Only members can open files" in page.text
        assert "guide.pdf" not in page.html
    assert former.press(page, "Français").status == 200


def test_a_visitor_cannot_tell_a_members_file_from_a_missing_one(site: Website) -> None:
    file = store_file(site, "update:5", "guide.pdf", make_pdf())

    def ask(path: str) -> tuple[int, str, bytes]:
        page = site.visitor().request("GET", path, None, {}, follow=False)
        return page.status, page.headers["location"].removesuffix(path), page.body

    assert ask(file.path) == ask("/files/99") == (303, "/sign-in?to=", b"")


def assert_starts_download(page: Page, path: str) -> None:
    assert page.headers["refresh"] == f"0; url={path}"
    assert {path, "/updates/5"} <= {link["href"] for link in page.elements.of("a")}


def test_after_signing_in_a_page_names_the_file_and_starts_its_download(site: Website) -> None:
    file = store_file(site, "update:5", "guide.pdf", make_pdf())
    browser = site.visitor()

    page = browser.get(file.path)
    assert "Only members can open files." in page.text
    assert "web files/1" in page.text
    form = page.form("code")
    page = browser.post(form.action, form.fields | {"code": site.code(READER)})

    assert "guide.pdf" in page.text
    assert_starts_download(page, file.path)


def test_a_private_link_leads_to_a_file(site: Website) -> None:
    file = store_file(site, "update:5", "guide.pdf", make_pdf())
    answer = post_update(site).says("web files/1")
    assert "Open the file" in answer.text
    browser = site.visitor()

    link = find_in(answer.html, r'http://testing(/sign-in[^"]+)').replace("&amp;", "&")

    assert_starts_download(browser.press(browser.get(link), "Sign in"), file.path)


def test_files_can_still_be_downloaded_after_storage_is_turned_off(story: Path) -> None:
    with website(story, quota=0) as site:
        file = store_file(site, "update:5", "guide.pdf", make_pdf())

        assert site.member(READER).get(file.path).body == make_pdf()


def test_slow_downloads_read_only_as_much_as_they_can_send(
    site: Website, monkeypatch: pytest.MonkeyPatch
) -> None:
    file = store_file(site, "update:5", "guide.pdf", make_pdf(size=MAX_FILE_BYTES))
    reader = site.member(READER)
    numbers: list[int] = []
    read_chunk = FileContents.read_chunk

    def note(contents: FileContents, file_id: int, number: int) -> bytes | None:
        numbers.append(number)
        return read_chunk(contents, file_id, number)

    monkeypatch.setattr(FileContents, "read_chunk", note)
    with ExitStack() as stack:
        connections = [stack.enter_context(closing(connect(reader, "GET", file.path))) for _ in range(30)]
        responses = [stack.enter_context(connection.getresponse()) for connection in connections]
        assert all(response.read(4) == b"%PDF" for response in responses)

        assert reader.get("/chat").status == 200
        assert len(reader.get(file.path).body) == MAX_FILE_BYTES
        assert numbers.count(MAX_FILE_BYTES // CHUNK_BYTES - 1) == 1

    until(lambda: site._requests.count == 0)
    assert numbers.count(MAX_FILE_BYTES // CHUNK_BYTES - 1) == 1


def test_a_download_of_a_file_that_is_removed_on_the_way_is_visibly_incomplete(site: Website) -> None:
    file = store_file(site, "update:5", "guide.pdf", make_pdf(size=MAX_FILE_BYTES))
    with closing(connect(site.member(READER), "GET", file.path)) as connection:
        response = connection.getresponse()

        site.run(lambda tx: tx.files.remove(file.id, "It names a patient."))

        with pytest.raises(http.client.IncompleteRead):
            response.read()


def test_a_chat_gets_a_picture_without_its_name_until_it_is_withdrawn(site: Website) -> None:
    author = post_update(site)
    picture = store_file(site, "update:8", "tents.png", make_png())

    page = site.visitor().get(picture.picture_path)

    assert page.body == author.get(picture.path).body
    assert page.headers["cross-origin-resource-policy"] == "cross-origin"
    assert "tents" not in str(page.headers)
    withdraw_update(author)
    assert site.visitor().get(picture.picture_path).status == 404


def test_only_the_thumbnail_of_a_photo_needs_no_sign_in(site: Website) -> None:
    author = post_update(site)
    photo = store_file(site, "update:8", "tents.jpg", make_jpeg(3000, 2000))

    thumbnail = site.visitor().get(photo.picture_path)

    assert Image.open(BytesIO(thumbnail.body)).size == (683, 1024)
    assert thumbnail.headers["content-type"] == "image/jpeg"
    assert author.get(f"{photo.path}/thumbnail").body == thumbnail.body
    assert site.visitor().get(f"{photo.path}/thumbnail").status == 404
    whole = author.get(photo.path).body
    assert Image.open(BytesIO(whole)).size == (2000, 3000)
    assert hashlib.sha256(whole).hexdigest() == photo.sha256
    assert site.run(lambda tx: tx.file_contents.count_bytes()) == len(whole) + len(thumbnail.body)


def test_a_part_of_a_thumbnail_can_be_requested(site: Website) -> None:
    author = post_update(site)
    path = store_file(site, "update:8", "tents.jpg", make_jpeg(3000, 2000)).picture_path

    part = author.request("GET", path, None, {"range": "bytes=2-9"})

    assert (part.status, part.body) == (206, author.get(path).body[2:10])


def test_a_picture_that_is_not_posted_or_is_removed_has_no_public_url(site: Website) -> None:
    unposted = store_file(site, "", "tents.png", make_png())
    removed = store_file(site, "update:5", "tents.png", make_png())
    site.run(lambda tx: tx.files.remove(removed.id, "It shows a child."))

    for path in (unposted.picture_path, removed.picture_path, "/pictures/%00", "/pictures/%ff"):
        assert site.member(AUTHOR).get(path).status == 404


def test_the_log_never_has_the_secret_of_a_picture(site: Website, caplog: pytest.LogCaptureFixture) -> None:
    picture = store_file(site, "", "tents.png", make_png())
    caplog.set_level(logging.INFO, "plenary")

    site.visitor().get(picture.picture_path)
    logging.getLogger("plenary").warning("Slack cannot fetch https://x.test%s", picture.picture_path)

    lines = [JsonFormatter().format(record) for record in caplog.records]
    assert len(lines) >= 2
    assert picture.secret[:16] not in "".join(lines)


def test_an_email_links_to_a_picture_and_has_no_secret(site: Website) -> None:
    picture = store_file(site, "update:5", "tents.png", make_png())
    card = ENGLISH.card("Update", *render_files([picture], ENGLISH, "https://x.test"))

    mail = EmailRenderer(WORDS, "https://x.test", "UTC").render_email(card)

    assert "tents.png <https://x.test/files/1>" in mail.text
    assert 'href="https://x.test/files/1"' in mail.html
    assert picture.secret not in mail.text + mail.html
