"""Reads words for Plenary as a reply to an update."""

from __future__ import annotations

from bot.commands.context import Context
from bot.domain.keys import Key, split_key
from bot.groups.cards.replies import REPLY
from bot.reading.readings import Reading
from bot.requests import Args
from bot.votes.remarks import find_discussed


def read_under_update(typed: str, ctx: Context) -> Reading | None:
    """A reply, if somebody mentions Plenary in the thread of an update and writes no command."""
    kind, number = split_key(find_discussed(ctx))
    return Reading(REPLY, Args.from_button(number, typed), is_certain=True) if kind == Key.UPDATE else None


def read_under_notice(typed: str, ctx: Context) -> Reading | None:
    """Proposes any words that quote the private message about a reply: “Thanks” is then not for Plenary."""
    asked = ctx.question.text if ctx.request.answers and not ctx.request.is_addressed else None
    if (
        asked is None
        or asked.command != REPLY
        or not ctx.tx.messages.find(ctx.request.answers, ctx.member.id)
    ):
        return None
    return Reading(REPLY, Args.from_names({**dict(asked.args), asked.field: typed}))
