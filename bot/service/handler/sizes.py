"""Refuses a request with a value that is far too long, before anything parses or renders that value.

This only bounds the work. Each command still checks its own, lower limits.
"""

from collections.abc import Mapping
from dataclasses import dataclass, replace

from bot.args import Args, split_command
from bot.commands.command import Command, Param, Takes
from bot.commands.context import Context
from bot.commands.registry import Registry
from bot.domain.text_limits import (
    LENGTH_ALLOWANCE,
    MAX_VALUE_LENGTH,
    build_length_refusal,
    truncate_refused_text,
)
from bot.requests import Reply, Request
from bot.service.handler.error_replies import build_refusal_reply
from bot.service.handler.unsaved_texts import list_quotable_texts, quote_texts

_WHOLE_LINE = ""
"""The value name that means a whole typed line, or all arguments of a button."""
_MAX_PREFIX_LENGTH = 500
"""How many characters of each value are read to find the command."""


@dataclass(frozen=True, slots=True)
class OversizedValue:
    """A value in a request that is too long."""

    command: Command | None
    """None if the request names no known command."""
    name: str
    """The name of the field or parameter; "" for a whole line."""
    length: int


def find_oversized_value(registry: Registry, request: Request) -> OversizedValue | None:
    """Returns the first value that is above its limit, or None.

    `args.line` is a typed line, and `args.source` has the joined arguments of a button. No limit is below
    `MAX_VALUE_LENGTH`, so the command is only looked up if a value is longer than that.
    """
    args = request.args
    values = {**args.by_name, _WHOLE_LINE: args.line or args.source}
    lengths = {name: len(text) for name, text in values.items() if len(text) > MAX_VALUE_LENGTH}
    if not lengths:
        return None
    command = _find_command(registry, request)
    for name, length in lengths.items():
        if length > _find_limit(command, name):
            return OversizedValue(command, name, length)
    return None


def _find_command(registry: Registry, request: Request) -> Command | None:
    """Finds the request's command from only the beginning of each value."""
    args = request.args
    command_name = request.command
    if args.line:
        command_name, prefixes = split_command(args.line[:_MAX_PREFIX_LENGTH])
    elif args.pressed:
        prefixes = Args.from_button(*(token[:_MAX_PREFIX_LENGTH] for token in args.tokens))
    else:
        fields = {name: text[:_MAX_PREFIX_LENGTH] for name, text in args.fields.items()}
        named = {name: text[:_MAX_PREFIX_LENGTH] for name, text in args.named.items()}
        prefixes = Args(fields=fields, named=named)
    command, _ = registry.resolve(command_name, prefixes)
    return command


def _list_params(command: Command | None, name: str) -> tuple[Param, ...]:
    """Returns the parameter with this name, or all of them for a line or a field that is no parameter."""
    params = command.params if command else ()
    return tuple(param for param in params if param.name == name) or params


def _find_limit(command: Command | None, name: str) -> int:
    """Returns the greatest length for the value `name`, with a margin for spaces and the command's name."""
    default_limit = MAX_VALUE_LENGTH + LENGTH_ALLOWANCE if name == _WHOLE_LINE else MAX_VALUE_LENGTH
    param_limits = [param.limit + LENGTH_ALLOWANCE for param in _list_params(command, name)]
    return max([default_limit, *param_limits])


def build_oversized_reply(ctx: Context, oversized: OversizedValue) -> Reply:
    """Returns the refusal of a value that is too long.

    It names the parameter's own limit if there is one, so that the writer need not shorten the text twice.
    """
    params = _list_params(oversized.command, oversized.name)
    # Of the free-text parameters that the value may be for, take the one with the highest limit.
    text_params = (param for param in params if param.is_rich_text or param.takes is Takes.TEXT)
    text_param = max(text_params, key=lambda param: param.limit, default=None)
    if text_param and text_param.explain_length:
        refusal = text_param.explain_length(ctx, oversized.length)
    else:
        limit = text_param.limit if text_param else MAX_VALUE_LENGTH
        refusal = build_length_refusal(oversized.length, limit)
    refusal.about = oversized.name
    reply = build_refusal_reply(refusal, ctx.l10n)
    # The refused texts are quoted, so that the sender does not lose them. The step `present` does that for a
    # typed line or a form, but not for the named values of a button.
    return quote_texts(reply, list_quotable_texts(oversized.command, ctx.request.args.named), ctx.l10n)


def truncate_oversized_values(command: Command | None, values: Mapping[str, str]) -> dict[str, str]:
    """Returns the values of a form, with only the beginning of each one that is too long."""
    return {
        name: truncate_refused_text(text) if len(text) > _find_limit(command, name) else text
        for name, text in values.items()
    }


def truncate_overheard(request: Request) -> Request:
    """Truncates a very long message that was not addressed to the bot.

    Such a message is never refused. Only its beginning can become a comment or a reply.
    """
    if request.awaits_answer or len(request.args.line) <= MAX_VALUE_LENGTH:
        return request
    command, args = split_command(request.args.line[:MAX_VALUE_LENGTH])
    return replace(request, command=command, args=args)
