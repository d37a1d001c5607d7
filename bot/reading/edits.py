"""Reads an edited chat message. It may correct what the message did, but never repeats it."""

from __future__ import annotations

from contextlib import suppress

from bot.commands.context import Context
from bot.commands.registry import Registry
from bot.commands.shaping import refuse_edit
from bot.domain.refusal import Refusal
from bot.reading.reader import read_line
from bot.requests import Args, Meant
from bot.votes.remarks import find_place


def read_edit(line: str, ctx: Context, registry: Registry) -> Meant:
    """The command that changes the message's update, preview, comment or ballot. Refuses all other edits.

    The ballot is refused later, unless this message has cast the one that counts.
    """
    name, args = "", Args()
    with suppress(Refusal):
        command, args = registry.resolve(*read_line(line, ctx, registry))
        name = command.name if command else ""
    source = ctx.member.id, ctx.request.origin
    if ctx.tx.updates.find_by_origin(*source) or ctx.tx.drafts.find_by_origin(*source):
        is_update = name in ("update", "preview-update")
        return (name, args) if is_update else ("preview-update", Args.from_form({"text": line}))
    place = find_place(ctx)
    if name == "vote" or (name in ("comment", "unclear") and place and ctx.tx.remarks.find_by_message(place)):
        return name, args
    raise refuse_edit()
