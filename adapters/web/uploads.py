"""Stores the files of one upload, and attaches them to their subject."""

from __future__ import annotations

import asyncio
import secrets
from collections import Counter
from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager
from dataclasses import dataclass, field

from adapters.uploads.recognition import HEAD, check_head
from adapters.web.file_subjects import FileSubject
from adapters.web.multipart_body import MultipartBody
from adapters.web.site import Site
from adapters.web.visits import Visit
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
from bot.requests import FILE_IDS_FIELD, Args, Reply

AT_ONCE = 3
"""Uploads that one member can have in progress. A retry must not have to wait for a stalled one."""
_PROBLEMS = {problem.value: problem for problem in FileProblem}


class Uploads:
    """The uploads that are in progress in this process."""

    def __init__(self, site: Site) -> None:
        self._site = site
        self._running: Counter[int] = Counter()
        self._attaching = asyncio.Lock()

    def is_busy(self, visit: Visit) -> bool:
        return self._running[expect(visit.member).id] >= AT_ONCE

    @asynccontextmanager
    async def begin(self, visit: Visit, subject: FileSubject) -> AsyncIterator[Upload]:
        """At the end of the block, every file that is not attached is deleted."""
        member_id = expect(visit.member).id
        upload = Upload(self._site, visit, subject, self._attaching)
        self._running[member_id] += 1
        try:
            yield upload
        finally:
            self._running -= Counter([member_id])
            await asyncio.shield(upload.delete_unattached())


@dataclass(slots=True)
class Upload:
    site: Site
    visit: Visit
    subject: FileSubject
    attaching: asyncio.Lock
    files: list[StoredFile] = field(default_factory=list)
    """what has become of each file that was sent, except those in `repeated`"""
    repeated: list[tuple[str, str]] = field(default_factory=list)
    """for each file whose content the subject already has: the name that was sent, and the name there"""
    _added: list[int] = field(default_factory=list)

    async def receive(self, body: MultipartBody) -> None:
        """Stores the files of a form. The page's script replaces a file with a problem by its name."""
        while part := await body.read_part():
            if part.filename:
                self.files.append(await self._save(clean_file_name(part.filename), body))
            elif part.name in _PROBLEMS:
                self.files.append(self._describe_refused(await body.read_text(), _PROBLEMS[part.name]))

    async def _save(self, name: str, body: MultipartBody) -> StoredFile:
        is_full = len({file.sha256 for file in self.files if file.is_kept}) >= self.subject.most
        if problem := predict_file_problem(name, 0) or (FileProblem.TOO_MANY if is_full else None):
            return self._describe_refused(name, problem)
        member_id = expect(self.visit.member).id
        file = await self.site.store.run(lambda tx: tx.files.add(member_id, name))
        self._added.append(file.id)
        try:
            await self.site.files.save(file, body.read_content())
        except FileNotKept as error:
            return self._describe_refused(name, error.problem)
        return await self.site.find(lambda tx: tx.files.get(file.id))

    def _describe_refused(self, name: str, problem: FileProblem) -> StoredFile:
        """A file that has no row."""
        member_id = expect(self.visit.member).id
        now = expect(self.visit.now)
        return StoredFile(0, member_id, clean_file_name(name), FileState.NOT_KEPT, now, problem=problem)

    async def attach(self) -> Reply | None:
        """Attaches the files that are kept. Returns the refusal, if the member may no longer add any."""
        async with self.attaching:  # a retry must see what the attempt before it has attached
            self._compare_with(await self._list_attached())
            new = [file.id for file in self.files if file.id in self._added]
            if not new:
                return None
            args = Args.from_names({"subject": self.subject.key, FILE_IDS_FIELD: format_file_ids(new)})
            reply = await self.site.dispatch(
                self.visit.request(secrets.token_hex(16), ADD_FILE_COMMAND, args)
            )
        by_id = {file.id: file for file in await self._list_attached()}
        if not by_id.keys() >= set(new):
            return reply
        self.files = [by_id.get(file.id, file) for file in self.files]  # a chat may have taken the last place
        return None

    async def _list_attached(self) -> Sequence[StoredFile]:
        return await self.site.store.read(lambda tx: tx.files.list_attached(self.subject.key))

    def _compare_with(self, attached: Sequence[StoredFile]) -> None:
        """Leaves out files whose content is already there, and refuses those above the limit."""
        known = {file.sha256: file for file in attached if file.is_kept}
        room = self.subject.most - sum(file.is_kept_or_waiting for file in attached)
        files = []
        for file in self.files:
            if not file.is_kept:
                files.append(file)
            elif file.sha256 in known:
                self.repeated.append((file.name, known[file.sha256].name))
            elif room > 0:
                room -= 1
                known[file.sha256] = file
                files.append(file)
            else:
                files.append(self._describe_refused(file.name, FileProblem.TOO_MANY))
        self.files = list(dict.fromkeys(files))

    async def delete_unattached(self) -> None:
        def delete(tx: Transaction) -> None:
            for file_id in self._added:
                if tx.files.lock(file_id) and not tx.files.list_subjects(file_id):
                    tx.files.delete(file_id)

        if self._added:
            await self.site.store.run(delete)


async def predict_problems(body: MultipartBody) -> list[FileProblem | None]:
    """Checks the name and the first bytes of each file, so that a browser need not send a useless one."""
    problems = []
    while part := await body.read_part():
        if part.filename:
            name = clean_file_name(part.filename)
            problems.append(predict_file_problem(name, 0) or await _check_beginning(name, body))
    return problems


async def _check_beginning(name: str, body: MultipartBody) -> FileProblem | None:
    head = b"".join([piece async for piece in body.read_content()])[:HEAD]
    try:
        if len(head) == HEAD:
            check_head(name, head)
    except FileNotKept as error:
        return error.problem
    return None
