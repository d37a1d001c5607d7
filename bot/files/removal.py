"""Removes one file, and notes that in the record."""

from __future__ import annotations

from bot.commands.context import Context
from bot.domain.files import StoredFile
from bot.domain.keys import Key


def remove_file(ctx: Context, file: StoredFile, reason: str = "") -> None:
    """Readers see a secretary's `reason` in the file's place. Its author needs none."""
    ctx.tx.files.remove(file.id, reason)
    quoted = {"reason": ctx.quote_for_log(reason)} if reason else {}
    ctx.log("file-removed", Key.FILE.of(file.id), sha256=file.sha256, **quoted)
