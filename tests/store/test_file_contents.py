"""Saving and reading the content of files."""

from __future__ import annotations

import asyncio
import hashlib

from adapters.uploads.storage import CHUNK, DatabaseFiles
from bot.domain.files import MEGABYTE
from bot.domain.people.people import Member
from tests.rigs.sample_files import make_pdf, stream
from tests.store.scene import Database, on_both


@on_both
def test_a_saved_file_is_read_with_the_same_bytes(database: Database, ann: Member) -> None:
    files = DatabaseFiles(database.store, MEGABYTE)
    content = make_pdf(size=2 * CHUNK + 1)
    file = database.run(lambda tx: tx.files.add(ann.id, "guide"))

    async def save_and_read() -> bytes:
        await files.save(file, stream(content))
        kept = await database.store.read(lambda tx: tx.files.get(file.id))
        assert (kept.name, kept.sha256) == ("guide.pdf", hashlib.sha256(content).hexdigest())
        return b"".join([chunk async for chunk in files.read(kept)])

    assert asyncio.run(save_and_read()) == content
