"""Uploads files as a browser without scripts does, or puts them into the store directly."""

import http.client
from collections.abc import Iterator, Mapping
from contextlib import closing, contextmanager
from urllib.parse import urlsplit

from sqlalchemy import func, select

from adapters.uploads.storage import DatabaseFiles
from bot.domain.expecting import expect
from bot.domain.files import MEGABYTE, StoredFile
from bot.ports import Store, Transaction
from bot.ports.files import ByteStream
from bot.ports.viewed_store import viewed_by
from bot.ports.viewers import EVERYTHING
from store.schema.files import file_chunks, files
from tests.adapters.web.rig import HTML, Browser, Page, Website
from tests.rigs.waiting import PATIENCE

QUOTA = 200 * MEGABYTE
AUTHOR = "Lucia Ferrante"
MULTIPART = "multipart/form-data; boundary=x7part"


def post_update(site: Website) -> Browser:
    """Lets `AUTHOR` post update 8."""
    author = site.member(AUTHOR)
    author.says("language en")
    author.says("update training: The tents have arrived.")
    assert "The tents have arrived." in author.get("/updates/8").text
    return author


def withdraw_update(author: Browser) -> None:
    author.press(author.says("withdraw 8"), "Yes, withdraw it")


def write_form(browser: Browser, contents: Mapping[str, bytes], token: str | None = None) -> bytes:
    """The body of the upload form with these files, by their names."""
    token = browser.get("/privacy").form("token").fields["token"] if token is None else token
    parts = [f'name="token"\r\n\r\n{token}'.encode()]
    parts += [f'name="file"; filename="{name}"\r\n\r\n'.encode() + data for name, data in contents.items()]
    body = b"".join(b"--x7part\r\nContent-Disposition: form-data; %b\r\n" % part for part in parts)
    return body + b"--x7part--\r\n"


def send_form(browser: Browser, subject: str, body: bytes, **headers: str) -> Page:
    return browser.request("POST", f"/files/add/{subject}", body, {"content-type": MULTIPART, **headers})


def upload(browser: Browser, subject: str, contents: Mapping[str, bytes]) -> Page:
    return send_form(browser, subject, write_form(browser, contents))


def connect(browser: Browser, method: str, path: str, **headers: str) -> http.client.HTTPConnection:
    """Sends only the head of a request."""
    connection = http.client.HTTPConnection(urlsplit(browser.url).netloc, timeout=PATIENCE)
    connection.putrequest(method, path)
    cookie = "; ".join(f"{name}={value}" for name, value in browser.cookies.items())
    for name, value in {"cookie": cookie, "accept": HTML, **headers}.items():
        connection.putheader(name.replace("_", "-"), value)
    connection.endheaders()
    return connection


@contextmanager
def begin_upload(browser: Browser, subject: str, length: int) -> Iterator[http.client.HTTPConnection]:
    """An upload whose body the test sends itself."""
    path = f"/files/add/{subject}"
    with closing(connect(browser, "POST", path, content_type=MULTIPART, content_length=str(length))) as open_:
        yield open_


async def keep_file(store: Store, subject: str, name: str, content: bytes, author: str) -> StoredFile:
    """Stores a file without a check of rights, and attaches it if there is a `subject`."""

    async def read() -> ByteStream:
        yield content

    file = await store.run(lambda tx: tx.files.add(tx.people.find_by_name(author)[0].id, name))
    await DatabaseFiles(store, QUOTA).save(file, read())
    if subject:
        await store.run(lambda tx: tx.files.attach(subject, file.id))
    return expect(await store.read(viewed_by(EVERYTHING, lambda tx: tx.files.get(file.id))))


def store_file(site: Website, subject: str, name: str, content: bytes, author: str = AUTHOR) -> StoredFile:
    return site.wait(keep_file(site._store, subject, name, content, author))


def list_names(site: Website) -> list[str]:
    """The names of all rows, whether they are attached or not."""
    return site.run(lambda tx: list(tx._sql.execute(select(files.c.name).order_by(files.c.id)).scalars()))


def count_chunks(tx: Transaction) -> int:
    return tx._sql.execute(select(func.count()).select_from(file_chunks)).scalar_one()
