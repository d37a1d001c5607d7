"""Reads chat messages that are not new lines for Plenary: edits, and what people say to each other."""

from __future__ import annotations

from contextlib import suppress

from bot.commands.context import Context
from bot.commands.fitting import Fitter
from bot.commands.registry import Registry
from bot.commands.rich_text import refuse_edit
from bot.domain.refusal import Refusal
from bot.domain.votes.remarks import is_discussed, shorten_comment
from bot.domain.votes.stamps import stamp_number
from bot.reading.line import Line
from bot.reading.reader import read_line
from bot.requests import Args, Meant
from bot.votes.choices import build_ballot_reader
from bot.votes.remarks import find_discussed_vote, find_place
from bot.votes.replies import find_answered_vote, is_awaited, read_reply

_LONGEST_BALLOT, _LONGEST_CHOICE = 5, 2
"""In words. A longer line is for the other people."""


def read_edit(typed: str, ctx: Context, registry: Registry) -> Meant:
    """The command that changes the message's update, preview, comment or ballot. Refuses all other edits.

    The ballot is refused later, unless this message has cast the one that counts.
    """
    name, args = _try_to_read(typed, ctx, registry)
    source = ctx.member.id, ctx.request.origin
    if ctx.tx.updates.find_by_origin(*source) or ctx.tx.update_drafts.find_by_origin(*source):
        is_update = name in ("update", "preview-update")
        return (name, args) if is_update else ("preview-update", Args.from_form({"text": typed}))
    place = find_place(ctx)
    if name == "vote" or (name in ("comment", "unclear") and place and ctx.tx.remarks.find_by_message(place)):
        return name, args
    raise refuse_edit()


def read_overheard(typed: str, ctx: Context, registry: Registry) -> Meant | None:
    """An edit of a comment, a ballot or a comment. Other messages mean nothing to Plenary."""
    place, line = find_place(ctx), Line(typed, Fitter(ctx, registry))
    if remark := ctx.tx.remarks.find_by_message(place) if place else None:
        text = [shorten_comment(typed)] if typed.strip() else []
        return "reword" if text else "unsay", Args.from_button(str(remark.id), *text)
    return (None if line.is_unclear else read_reply(typed, ctx)) or _read_ballot(line) or _read_comment(line)


def _read_ballot(line: Line) -> Meant | None:
    """“vote 12 yes” anywhere, or “yes” under a vote from somebody who has not voted yet."""
    is_answer = not line.numbers and is_awaited(find_answered_vote(line.ctx), line.ctx)
    if len(line.words) > _LONGEST_BALLOT or not (is_answer or (line.votes and line.vote)):
        return None
    name, args = _try_to_read(line.text, line.ctx, line.fitter.registry)
    return (name, args) if name == "vote" and len(args.tokens) > 1 else None


def _read_comment(line: Line) -> Meant | None:
    """A comment under a vote. A choice alone may answer anything there."""
    vote = find_discussed_vote(line.ctx) if line.ctx.request.message and line.text.strip() else None
    if vote is None or not is_discussed(vote):
        return None
    reader = build_ballot_reader(line.ctx, vote.rule)
    if len(line.words) <= _LONGEST_CHOICE and reader.read(line.ballot, mended=False).choice:
        return None
    return "comment", Args.from_button(stamp_number(vote), shorten_comment(line.text))


def _try_to_read(typed: str, ctx: Context, registry: Registry) -> Meant:
    """The name is "" if the words are no command."""
    with suppress(Refusal):
        command, args = registry.resolve(*read_line(typed, ctx, registry))
        return command.name if command else "", args
    return "", Args()
