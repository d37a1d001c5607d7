"""A club in Slack that stores files, and the platform from which it downloads them."""

from dataclasses import dataclass, field, replace
from pathlib import Path

from sqlalchemy import func, select

from adapters.uploads.storage import DatabaseFiles
from bot.args import Args, split_command
from bot.domain.files import MEGABYTE, StoredFile
from bot.domain.people.people import IdentityKey, Platform
from bot.domain.prose import Run, parse_plain_text
from bot.files.downloads import FileDownloader
from bot.ports.files import ByteStream
from bot.ports.messenger import Connection
from bot.requests import ConversationKey, Download, Reply, Request, Written
from bot.views import Button, Form
from store.schema.files import file_chunks
from tests.rigs.chat_club import ChatClub
from tests.rigs.club import CLUB
from tests.rigs.office import read_untouched
from tests.rigs.recorder import Recorder


@dataclass
class FileHost(Recorder):
    """Implements `FileSource`."""

    contents: dict[str, bytes] = field(default_factory=dict)
    downloaded: list[str] = field(default_factory=list)
    download_failures: list[BaseException] = field(default_factory=list)
    """exceptions for the next downloads"""

    async def download(self, _: Connection, source: str) -> ByteStream:
        self.downloaded.append(source)
        if self.download_failures:
            raise self.download_failures.pop()
        yield self.contents[source]


class FileClub(ChatClub):
    def __init__(self, folder: Path, file: str = CLUB, quota: int = 100 * MEGABYTE) -> None:
        super().__init__(folder, file)
        self.host = FileHost(lambda: self.now)
        self.storage = DatabaseFiles(self.store, quota)
        self.downloader = FileDownloader(self.store, self.storage, lambda _: self.host)
        self._dispatch = replace(self._dispatch, downloader=self.downloader)

    def write_message(
        self, name: str, text: str, files: dict[str, bytes], *, channel: str = "", expires: bool = False
    ) -> Request:
        """A chat message with files, by their names. Each file's source is its name too."""
        if self.do(lambda tx: tx.accounts.get(IdentityKey(Platform.SLACK, "T1", name))) is None:
            self.chats(name, "me")
        self.host.contents |= files
        links = tuple(Run(one, url=f"https://files.example/{one}") for one in files)
        downloads = tuple(
            Download(link, link.text, link.text, len(files[link.text]), expires) for link in links
        )
        written = Written(text, parse_plain_text(text), links, downloads)
        request = self._build_request(name, *split_command(text), channel)
        return replace(request, written=written, origin=f"message-{request.id}")

    def sends(
        self, name: str, text: str, files: dict[str, bytes], *, channel: str = "", expires: bool = False
    ) -> Reply:
        return self.replies(self.write_message(name, text, files, channel=channel, expires=expires))

    def clicks(self, name: str, button: Button) -> Reply:
        return self.replies(self._build_request(name, button.command, Args.from_button(*button.args)))

    def fills_in(self, name: str, form: Form, **touched: str) -> Reply:
        """Submits a form in the chat."""
        args = Args.from_form(read_untouched(form) | touched)
        return self.replies(self._build_request(name, form.command, args))

    def _build_request(self, name: str, command: str, args: Args, channel: str = "") -> Request:
        self._asked += 1
        here = ConversationKey(Platform.SLACK, "T1", channel or f"D{name}", personal=not channel)
        return Request(str(self._asked), IdentityKey(Platform.SLACK, "T1", name), here, command, args)

    def list_files(self, subject: str = "update:1") -> list[StoredFile]:
        return self.do(lambda tx: tx.files.list_attached(subject))

    def read_file(self, file: StoredFile) -> bytes:
        async def read() -> bytes:
            return b"".join([chunk async for chunk in self.storage.read(file)])

        return self._runner.run(read())

    def count_stored_bytes(self) -> int:
        stored = select(func.coalesce(func.sum(func.length(file_chunks.c.content)), 0))
        return self.do(lambda tx: tx._sql.execute(stored).scalar_one())

    def run_downloads(self) -> None:
        """One round of the background job."""

        async def run() -> None:
            await self.downloader.round()
            await self.downloader.finish()

        self._runner.run(run())
