"""Finds examples for the help that its reader can run right now, with a real group or number.

An example is for a noun and a verb of `grammar.py`, such as “vote close 12”. This module tries groups or
numbers against the command's preconditions, without running it, and uses the first that would not be refused.

- A command's *subject* is the thing that it is about, such as a vote. `Command.subject` is the parameter for
  it.
- A *picker* is the list of `options` that a form offers for a parameter.
- A `Route` names the command behind a noun and a verb. Its `example_args` are sample arguments: “{group}”, a
  number or a text. Its `subject_options`, if it has any, replace the command's picker.
"""

import re
from collections.abc import Callable, Iterator, Mapping
from dataclasses import replace
from itertools import islice

from bot.args import Args
from bot.commands.command import Command, Takes
from bot.commands.context import Context
from bot.commands.params import format_current_example, format_one_word_name, list_own_group_ids
from bot.commands.preconditions import predict_refusal
from bot.domain.community import GroupKind
from bot.domain.groups.groups import can_be_joined
from bot.domain.profiles import BallotForm
from bot.facts.agenda import can_edit_agenda
from bot.facts.to_do import list_votes_awaiting_ballot
from bot.groups.destinations import list_sender_groups
from bot.home.grammar import NOUNS, Route, Verb, format_example_line, list_subject_options, list_usable_routes
from bot.votes.cards.ballots import format_example_command

MAX_CANDIDATES = 20
"""How many groups or numbers are tried for one example. Each try needs some queries."""
_FIRST_NUMBER = re.compile(r"\D+ (\d+)(?!\S)")
"""Matches an example up to its first number, if that is a word of its own: the 12 in “close 12”."""


def can_post(ctx: Context) -> bool:
    """Whether the reader can post an update.

    A group that they could join is enough, as they are then asked to join it.
    """
    return bool(list_sender_groups(ctx)) or any(map(can_be_joined, ctx.tx.groups.all()))


def _can_add_item(ctx: Context) -> bool:
    meeting = ctx.tx.meetings.current_or_next()
    if meeting is None:
        return False
    is_agenda_open = ctx.tx.agenda.get_freeze(meeting.id) is None
    return is_agenda_open or can_edit_agenda(ctx.tx, ctx.actor, meeting.id)


_EXTRA_CONDITIONS: Mapping[tuple[str, Verb], Callable[[Context], bool]] = {
    ("update", Verb.NEW): can_post,
    ("agenda", Verb.NEW): _can_add_item,
    ("report", Verb.NEW): lambda ctx: find_example(ctx, "report", Verb.EDIT) is not None,
    ("minutes", Verb.LIST): lambda ctx: bool(ctx.tx.minutes.list_latest(1)),
    ("minutes", Verb.NEW): lambda ctx: ctx.tx.meetings.current_or_last() is not None,
}
"""Further conditions for the examples of these nouns and verbs.

They are not among the command's preconditions, because those apply to every use of the command.
"""


def find_example(ctx: Context, noun: str, verb: Verb) -> str | None:
    """Returns a line with this noun and verb that Plenary would accept from the reader now, or None."""
    extra_condition = _EXTRA_CONDITIONS.get((noun, verb))
    if extra_condition and not extra_condition(ctx):
        return None
    routes = list_usable_routes(ctx, NOUNS[noun][verb])
    lines = (line for route in routes for line in _list_examples(ctx, noun, verb, route))
    return next(lines, None)


def _list_examples(ctx: Context, noun: str, verb: Verb, route: Route) -> Iterator[str]:
    """Yields the route's examples that would be accepted, one for each suitable group or number."""
    noun_and_verb = format_example_line(noun, verb, replace(route, example_args=""), group="", l10n=ctx.l10n)
    trial_ctx = _build_trial_context(ctx, route.command, noun_and_verb)
    takes_number = route.example_args.isdecimal() or route.subject_options
    if "{group}" in route.example_args:
        for name in _list_accepted_groups(trial_ctx):
            yield format_example_line(noun, verb, route, group=name, l10n=ctx.l10n)
    elif takes_number:
        for number in _list_accepted_numbers(trial_ctx, route):
            yield f"{noun_and_verb} {number}"
    elif _can_begin(trial_ctx, route):
        yield format_example_line(noun, verb, route, group="", l10n=ctx.l10n)


def format_command_example(ctx: Context, command: Command) -> str:
    """Returns the command's own example.

    It names a group, vote or other subject with which the reader can use the command, if there is one.
    """
    line = format_current_example(ctx, command)
    if not command.is_open_to(ctx.actor):
        return line
    if command.name == "vote":
        return find_ballot_example(ctx) or line
    trial_ctx = _build_trial_context(ctx, command.name, line)
    if "{group}" in command.example and any(param.takes is Takes.GROUP for param in command.params):
        return format_current_example(ctx, command, group_name=next(_list_accepted_groups(trial_ctx), ""))
    match = _FIRST_NUMBER.match(line)
    if not (match and command.subject and command.subject.options):
        return line
    real_numbers = filter(str.isdecimal, _list_accepted_numbers(trial_ctx, Route(command.name)))
    example_number = match[1]
    start, end = match.span(1)
    return line[:start] + next(real_numbers, example_number) + line[end:]


def find_ballot_example(ctx: Context) -> str | None:
    """Returns the command that casts a ballot in the reader's first pending vote that has ballots."""
    for vote in list_votes_awaiting_ballot(ctx.tx, ctx.member):
        if vote.rule.kind.ballot_form is not BallotForm.NOTHING:
            return format_example_command(vote, ctx.l10n)
    return None


def can_pick_subject(ctx: Context, command_name: str) -> bool:
    """Whether the reader could start this command now, and has something to choose if it needs a subject."""
    return _can_begin(_build_trial_context(ctx, command_name, line=command_name), Route(command_name))


def _build_trial_context(ctx: Context, command_name: str, line: str) -> Context:
    """Returns a context in which the reader seems to have typed this line for the command.

    The line matters for agenda items: their number only means the position on the agenda if it was typed.
    """
    request = replace(ctx.request, args=Args(line=line))
    return replace(ctx, command=ctx.commands[command_name], request=request, values={}, raw_values={})


def _list_accepted_groups(ctx: Context) -> Iterator[str]:
    """Yields the names of the groups that the command accepts.

    Working groups come first, beginning with the reader's own.
    """
    own_group_ids = list_own_group_ids(ctx)
    group_param = next(param for param in ctx.command.params if param.takes is Takes.GROUP)
    # A parameter without a picker allows every group.
    offered_slugs = {slug for slug, _ in group_param.options(ctx)} if group_param.options else None
    groups = [group for group in ctx.tx.groups.all() if offered_slugs is None or group.slug in offered_slugs]
    groups.sort(key=lambda group: (group.kind is not GroupKind.WORKING, group.id not in own_group_ids))
    for group in groups[:MAX_CANDIDATES]:
        if predict_refusal(ctx, {group_param.name: group.slug}) is None:
            yield format_one_word_name(group.entry, ctx.language)


def _list_accepted_numbers(ctx: Context, route: Route) -> Iterator[str]:
    """Yields the numbers of the votes, meetings or other things that the command accepts."""
    if route.command == "read-update":  # it has no picker
        return (str(update.id) for update in ctx.tx.updates.list_latest(group_id=None, limit=1))
    # With `is_named`, the options are also listed if the parameter is optional.
    options = islice(list_subject_options(route, ctx, is_named=True), MAX_CANDIDATES)
    return (value for value, _ in options if _is_accepted(ctx, value))


def _can_begin(ctx: Context, route: Route) -> bool:
    """Whether the command is accepted without arguments, and has a subject to offer if it needs one."""
    subject = ctx.command.subject
    if predict_refusal(ctx, {}):
        return False
    if subject is None or subject.optional or subject.options is None:
        return True
    return any(_list_accepted_numbers(ctx, route))


def _is_accepted(ctx: Context, value: str) -> bool:
    """Whether the command's preconditions hold with this value as its first argument."""
    return predict_refusal(ctx, {ctx.command.params[0].name: value}) is None
