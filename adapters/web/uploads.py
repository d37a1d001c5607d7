"""Stores the files of one upload, and attaches them to their subject, such as an update or a meeting.

The page *Add a file* opens `Uploads.begin`, and calls `receive` and then `attach`. Before that, its script
sends only the beginning of each file, which `predict_problems` checks.

A file is kept if its content is stored, and waiting while its content is on its way, for example from a chat
platform. A rejected file is not kept, and has a `FileProblem` that says why.
"""

import asyncio
import secrets
from collections import Counter
from collections.abc import AsyncIterator, Iterator, Sequence
from contextlib import asynccontextmanager, contextmanager
from dataclasses import dataclass, field, replace

from adapters.uploads.recognition import HEAD_BYTES, check_head
from adapters.web.file_subjects import FileSubject
from adapters.web.multipart_body import MultipartBody
from adapters.web.site import Site
from adapters.web.visits import Visit
from bot.args import FILE_IDS_FIELD, Args
from bot.domain.expecting import expect
from bot.domain.files import (
    FileProblem,
    FileState,
    StoredFile,
    clean_file_name,
    format_file_ids,
    predict_file_problem,
)
from bot.home.commands.files import ADD_FILE_COMMAND
from bot.ports import Transaction
from bot.ports.files import FileNotKept
from bot.ports.viewed_store import viewed_by
from bot.ports.viewers import EVERYTHING
from bot.requests import Reply

MAX_UPLOADS_PER_MEMBER = 3
"""How many uploads a member can have in progress. A retry must not have to wait for a stalled one."""
_PROBLEM_BY_NAME = {problem.value: problem for problem in FileProblem}


class Uploads:
    """The uploads that are in progress in this process."""

    def __init__(self, site: Site) -> None:
        self._site = site
        self._count_by_member: Counter[int] = Counter()
        self._attach_lock = asyncio.Lock()

    def is_at_limit(self, visit: Visit) -> bool:
        """Whether this member already has as many uploads in progress as they may."""
        return self._count_by_member[expect(visit.member).id] >= MAX_UPLOADS_PER_MEMBER

    @contextmanager
    def counting(self, visit: Visit) -> Iterator[None]:
        """Counts the block as one of this member's uploads."""
        member_id = expect(visit.member).id
        self._count_by_member[member_id] += 1
        try:
            yield
        finally:
            self._count_by_member -= Counter([member_id])  # also removes members without uploads

    @asynccontextmanager
    async def begin(self, visit: Visit, subject: FileSubject) -> AsyncIterator[Upload]:
        """Yields a new upload. At the end of the block, each of its files that is not attached is deleted."""
        upload = Upload(self._site, visit, subject, self._attach_lock)
        try:
            with self.counting(visit):
                yield upload
        finally:
            await asyncio.shield(delete_unattached(self._site, upload.added_ids))


@dataclass(slots=True)
class Upload:
    """The files that a member sends in one request."""

    site: Site
    visit: Visit
    subject: FileSubject
    attach_lock: asyncio.Lock
    """Shared by all uploads of the process, so that only one attaches files at a time."""
    files: list[StoredFile] = field(default_factory=list)
    """Each file that was sent, whether it was stored or rejected, except those in `duplicates`."""
    duplicates: list[tuple[str, str]] = field(default_factory=list)
    """For each file whose content the subject already has: its name, and the name of the existing file."""
    added_ids: list[int] = field(default_factory=list)
    """The ids of the rows that this upload has created."""

    async def receive(self, body: MultipartBody) -> None:
        """Stores the files of a form.

        If the page's script already knows that a file has a problem, it does not send the content. It sends a
        field that is named after the problem, with the file's name as its value.
        """
        while part := await body.read_part():
            if part.filename:
                self.files.append(await self._save(clean_file_name(part.filename), body))
            elif part.name in _PROBLEM_BY_NAME:
                file_name = await body.read_text()
                self.files.append(self._build_rejected_file(file_name, _PROBLEM_BY_NAME[part.name]))

    async def _save(self, name: str, body: MultipartBody) -> StoredFile:
        """Stores the current part of `body` as a file. A rejected file is returned with its problem."""
        if problem := predict_file_problem(name, size=0):  # the size is not known yet
            return self._build_rejected_file(name, problem)
        stored_hashes = {file.sha256 for file in self.files if file.is_kept}
        if len(stored_hashes) >= self.subject.max_files:
            return self._build_rejected_file(name, FileProblem.TOO_MANY)
        member_id = expect(self.visit.member).id
        file = await self.site.store.run(lambda tx: tx.files.add(member_id, name))
        self.added_ids.append(file.id)
        try:
            await self.site.file_storage.save(file, body.read_content())
        except FileNotKept as error:
            return self._build_rejected_file(name, error.problem)
        return await self.site.read_or_404(self.visit.viewer, lambda tx: tx.files.get(file.id))

    def _build_rejected_file(self, name: str, problem: FileProblem) -> StoredFile:
        """Returns a placeholder for a rejected file. It has the id 0, and no row in the database."""
        member_id = expect(self.visit.member).id
        now = expect(self.visit.now)
        return StoredFile(0, member_id, clean_file_name(name), FileState.NOT_KEPT, now, problem=problem)

    async def attach(self) -> Reply | None:
        """Attaches the stored files, and returns the command's reply. It is None if no file is new."""
        async with self.attach_lock:  # a retry must see what the attempt before it has attached
            self._drop_duplicates_and_excess(await self._list_attached())
            new_ids = [file.id for file in self.files if file.id in self.added_ids]
            if not new_ids:
                return None
            args = Args.from_names({"subject": self.subject.key, FILE_IDS_FIELD: format_file_ids(new_ids)})
            request = self.visit.build_request(secrets.token_hex(16), ADD_FILE_COMMAND, args)
            reply = await self.site.dispatch(request)
        attached_by_id = {file.id: file for file in await self._list_attached()}
        # Use the files as they are stored now. In the meantime a file from a chat may have taken the
        # subject's last free slot, so that one of these was not kept after all.
        self.files = [attached_by_id.get(file.id, file) for file in self.files]
        return replace(reply, refused=any(file_id not in attached_by_id for file_id in new_ids))

    async def _list_attached(self) -> Sequence[StoredFile]:
        return await self.site.read(self.visit.viewer, lambda tx: tx.files.list_attached(self.subject.key))

    def _drop_duplicates_and_excess(self, attached: Sequence[StoredFile]) -> None:
        """Moves files whose content is already attached to `duplicates`, and rejects any over the limit."""
        files_by_hash = {file.sha256: file for file in attached if file.is_kept}
        free_slots = self.subject.max_files - sum(file.is_kept_or_waiting for file in attached)
        files = []
        for file in self.files:
            if not file.is_kept:
                files.append(file)
            elif file.sha256 in files_by_hash:
                self.duplicates.append((file.name, files_by_hash[file.sha256].name))
            elif free_slots > 0:
                free_slots -= 1
                files_by_hash[file.sha256] = file
                files.append(file)
            else:
                files.append(self._build_rejected_file(file.name, FileProblem.TOO_MANY))
        # Rejected files with the same name and problem are equal, and are listed once.
        self.files = list(dict.fromkeys(files))


async def delete_unattached(site: Site, file_ids: Sequence[int]) -> None:
    def delete(tx: Transaction) -> None:
        for file_id in file_ids:
            # `lock` finds nothing if the row is gone.
            if tx.files.lock(file_id) and not tx.files.list_subjects(file_id):
                tx.files.delete(file_id)

    if file_ids:
        await site.store.run(viewed_by(EVERYTHING, delete))  # a file may be attached to anything


async def predict_problems(body: MultipartBody) -> list[FileProblem | None]:
    """Returns each file's problem or None, judging by its name and first bytes.

    The browser then need not send a file that would be rejected.
    """
    problems = []
    while part := await body.read_part():
        if part.filename:
            name = clean_file_name(part.filename)
            problems.append(predict_file_problem(name, size=0) or await _find_problem_in_head(name, body))
    return problems


async def _find_problem_in_head(name: str, body: MultipartBody) -> FileProblem | None:
    """Returns the problem that a file's first `HEAD_BYTES` bytes show, if any.

    Shorter files are not checked.
    """
    head = b"".join([chunk async for chunk in body.read_content()])[:HEAD_BYTES]
    try:
        if len(head) == HEAD_BYTES:
            check_head(name, head)
    except FileNotKept as error:
        return error.problem
    return None
