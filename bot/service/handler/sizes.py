"""Refuses a request with a value that is far too long, before anything parses or renders that value.

This only bounds the work. Each command still checks its own, lower limits.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace

from bot.commands.command import Command, Param, Takes
from bot.commands.context import Context
from bot.commands.registry import Registry
from bot.domain.text_limits import LONGEST_VALUE, ROOM, build_length_refusal, cut_text
from bot.requests import Args, Reply, Request, split_command
from bot.service.handler.error_replies import answer_refusal
from bot.service.handler.unsaved_texts import list_texts, quote_texts

_LINE = ""
"""Stands for a whole typed line, or for all arguments of a button."""
_LONGEST_OPENING = 500
"""Characters of each value that are read to find the command."""


@dataclass(frozen=True, slots=True)
class Excess:
    """A value that is too long."""

    command: Command | None
    name: str
    length: int


def find_excess(registry: Registry, request: Request) -> Excess | None:
    args = request.args
    values = {**args.by_name, _LINE: args.line or args.source}
    long = {name: len(text) for name, text in values.items() if len(text) > LONGEST_VALUE}
    if not long:
        return None
    command = _find_command(registry, request)
    for name, length in long.items():
        if length > _find_limit(command, name):
            return Excess(command, name, length)
    return None


def _find_command(registry: Registry, request: Request) -> Command | None:
    args = request.args
    if args.line:
        return registry.resolve(*split_command(args.line[:_LONGEST_OPENING]))[0]
    if args.pressed:
        openings = Args.from_button(*(token[:_LONGEST_OPENING] for token in args.tokens))
    else:
        fields = {name: text[:_LONGEST_OPENING] for name, text in args.fields.items()}
        named = {name: text[:_LONGEST_OPENING] for name, text in args.named.items()}
        openings = Args(fields=fields, named=named)
    return registry.resolve(request.command, openings)[0]


def _list_params(command: Command | None, name: str) -> tuple[Param, ...]:
    """The parameter with this name. A line, or a field that is no parameter, may be for any of them."""
    params = command.params if command else ()
    return tuple(param for param in params if param.name == name) or params


def _find_limit(command: Command | None, name: str) -> int:
    usual = LONGEST_VALUE + ROOM if name == _LINE else LONGEST_VALUE
    return max([usual, *(param.limit + ROOM for param in _list_params(command, name))])


def answer_excess(ctx: Context, excess: Excess) -> Reply:
    """Names the text's own limit if it has one, so that its writer need not shorten it twice."""
    params = _list_params(excess.command, excess.name)
    texts = (param for param in params if param.is_rich_text or param.takes is Takes.TEXT)
    text = max(texts, key=lambda param: param.limit, default=None)
    if text and text.explain_length:
        refusal = text.explain_length(ctx, excess.length)
    else:
        refusal = build_length_refusal(excess.length, text.limit if text else LONGEST_VALUE)
    refusal.about = excess.name
    reply = answer_refusal(refusal, ctx.l10n)
    # `present` quotes a line or a form, but not these values.
    return quote_texts(reply, list_texts(excess.command, ctx.request.args.named), ctx.l10n)


def cut_excess(command: Command | None, values: Mapping[str, str]) -> dict[str, str]:
    """The values of a form, with only the beginning of each that is refused for its size."""
    return {
        name: cut_text(text) if len(text) > _find_limit(command, name) else text
        for name, text in values.items()
    }


def cut_overheard(request: Request) -> Request:
    """A message between people is never refused. Only its beginning can become a comment or a reply."""
    if not request.unasked or len(request.args.line) <= LONGEST_VALUE:
        return request
    command, args = split_command(request.args.line[:LONGEST_VALUE])
    return replace(request, command=command, args=args)
