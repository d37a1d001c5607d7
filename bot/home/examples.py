"""Finds the examples of the help that work for their reader now, with a real group or number."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping
from dataclasses import replace
from itertools import islice

from bot.commands.command import Command, Takes
from bot.commands.context import Context
from bot.commands.params import format_example, format_one_word_name, list_own_group_ids
from bot.commands.preconditions import predict_refusal
from bot.domain.community import GroupKind
from bot.domain.groups.groups import can_be_joined
from bot.facts.agenda import can_edit_agenda
from bot.groups.destinations import list_sender_groups
from bot.home.grammar import NOUNS, Route, Verb, list_things, list_usable, write_line
from bot.requests import Args

MOST_TRIED = 20
"""Groups or numbers for one example, because each needs some queries."""
_FIRST_NUMBER = re.compile(r"\D+ (\d+)(?!\S)")


def can_post(ctx: Context) -> bool:
    """Somebody without a group is asked to join one."""
    return bool(list_sender_groups(ctx)) or any(map(can_be_joined, ctx.tx.groups.all()))


def _can_add_item(ctx: Context) -> bool:
    meeting = ctx.tx.meetings.current_or_next()
    return meeting is not None and can_edit_agenda(ctx.tx, ctx.actor, meeting.id)


_IS_READY: Mapping[tuple[str, Verb], Callable[[Context], bool]] = {
    ("update", Verb.NEW): can_post,
    ("agenda", Verb.NEW): _can_add_item,
    ("report", Verb.NEW): lambda ctx: find_example(ctx, "report", Verb.EDIT) is not None,
    ("minutes", Verb.LIST): lambda ctx: bool(ctx.tx.minutes.list_latest(1)),
    ("minutes", Verb.NEW): lambda ctx: ctx.tx.meetings.current_or_last() is not None,
}
"""What these pairs need beyond their command's preconditions, which hold for all uses of the command."""


def find_example(ctx: Context, noun: str, verb: Verb) -> str | None:
    """A line for this pair that Plenary would accept from the reader. None if there is none now."""
    is_ready = _IS_READY.get((noun, verb))
    if is_ready and not is_ready(ctx):
        return None
    lines = (
        line for route in list_usable(ctx, NOUNS[noun][verb]) for line in _list_lines(ctx, noun, verb, route)
    )
    return next(lines, None)


def _list_lines(ctx: Context, noun: str, verb: Verb, route: Route) -> Iterator[str]:
    line = write_line(noun, verb, replace(route, sample=""), "", ctx.l10n)
    trial = _prepare_trial(ctx, route.command, line)
    if "{group}" in route.sample:
        for name in _list_groups(trial):
            yield write_line(noun, verb, route, name, ctx.l10n)
    elif route.sample.isdecimal() or route.things:
        for number in _list_numbers(trial, route):
            yield f"{line} {number}"
    elif _can_begin(trial, route):
        yield write_line(noun, verb, route, "", ctx.l10n)


def write_command_example(ctx: Context, command: Command) -> str:
    """The command's own example, with the number of a real vote, meeting or other subject if there is one."""
    line = format_example(ctx.l10n, command, ctx.tx.community)
    subject = command.subject
    sample = _FIRST_NUMBER.match(line)
    has_picker = subject is not None and subject.options and subject.takes in (Takes.NUMBER, Takes.MEETING)
    if not (sample and has_picker and command.is_open_to(ctx.actor)):
        return line
    numbers = _list_numbers(_prepare_trial(ctx, command.name, line), Route(command.name))
    return line[: sample.start(1)] + next(numbers, sample[1]) + line[sample.end(1) :]


def has_subject(ctx: Context, name: str) -> bool:
    """Whether the reader could pick something for this command."""
    return _can_begin(_prepare_trial(ctx, name, name), Route(name))


def _prepare_trial(ctx: Context, name: str, line: str) -> Context:
    """The request counts as typed, because a typed number of an item is its place on the agenda."""
    request = replace(ctx.request, args=Args(line=line))
    return replace(ctx, command=ctx.commands[name], request=request, values={}, raw_values={})


def _list_groups(ctx: Context) -> Iterator[str]:
    """The names of the groups that the command accepts: working groups first, and of these the reader's."""
    own = list_own_group_ids(ctx)
    options = ctx.command.params[0].options
    offered = dict(options(ctx)) if options else None
    groups = [group for group in ctx.tx.groups.all() if offered is None or group.slug in offered]
    groups.sort(key=lambda group: (group.kind is not GroupKind.WORKING, group.id not in own))
    for group in groups[:MOST_TRIED]:
        if _is_accepted(ctx, group.slug):
            yield format_one_word_name(group.entry, ctx.language)


def _list_numbers(ctx: Context, route: Route) -> Iterator[str]:
    if route.command == "read-update":  # it has no picker
        return (str(update.id) for update in ctx.tx.updates.list_latest(None, 1))
    things = islice(list_things(route, ctx, is_named=True), MOST_TRIED)
    return (value for value, _ in things if _is_accepted(ctx, value))


def _can_begin(ctx: Context, route: Route) -> bool:
    """Whether the command is accepted without a subject, and has one to offer if it needs one."""
    subject = ctx.command.subject
    if predict_refusal(ctx, {}):
        return False
    if subject is None or subject.optional or subject.options is None:
        return True
    return any(_list_numbers(ctx, route))


def _is_accepted(ctx: Context, value: str) -> bool:
    return predict_refusal(ctx, {ctx.command.params[0].name: value}) is None
